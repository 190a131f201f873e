## Marks on objects

deletion_will_be_deleted = 将被删除
deletion_deleted_regardless = 本就会被删除
deletion_will_be_stuck = 将会卡住
deletion_stuck = 卡住
deletion_never_collected = 永不回收
deletion_will_terminate = 将开始终止
deletion_root_blocker = { $state }：根本阻塞点
deletion_blocker = { $state }：阻塞点
deletion_will_be_orphaned = 将被孤立
deletion_loses_owner = 失去一个属主
deletion_will_be_replaced = 将被替换
deletion_will_change = 将有变更
deletion_data_at_risk = 数据将丢失
deletion_data_lost = 数据已丢失
deletion_data_kept = 数据已保留
deletion_condition = 原因：{ $reason }
deletion_countdown =
    { $purpose ->
        [grace] 宽限期 { $seconds } 秒
        [grace-over] 宽限期已过
        [cleanup] 清理 { $seconds } 秒
        [eviction] { $seconds } 秒后驱逐
        [namespace] 下一轮 { $seconds } 秒
       *[other] { $seconds } 秒
    }
deletion_container = { $pod } 正在运行
deletion_event_powered_off = { $node } 已断电，其上的容器随之停止。控制平面看不到这一点。
deletion_event_second_copy = 新的 Pod { $name } 启动了，而旧 Pod 的容器仍在 { $node } 上运行。
deletion_warning =
    { $warning ->
        [silent] 没有心跳
        [unconfirmed] 未确认已停止
        [unconfirmed-short] 未确认
        [network] 网络中断
        [power] 已断电
        [running] 仍在运行
        [watch] 监视已中断
        [stale] 仍在图中
        [event] 警告事件
       *[reference] OwnerRefInvalidNamespace
    }

## Requests

deletion_request = 来自 { $sender } 的请求：{ $verb } { $object }
deletion_sender =
    { $sender ->
        [collector] 垃圾收集器
        [namespace] 命名空间控制器
        [apiServer] API 服务器
        [node] 节点控制器
        [eviction] 污点驱逐
        [client] API 客户端
        [operator] Operator
       *[other] { $sender } 控制器
    }

deletion_namespace_controller = 命名空间控制器
deletion_namespace_discover = 发现资源类别
deletion_namespace_answers =
    { $count ->
        [0] 所有 API 均有应答
       *[other] { $count } 个 API 失败
    }
deletion_namespace_delete = 删除其中的对象
deletion_namespace_objects_left =
    { $count ->
        [0] 已删完
       *[other] 还剩 { $count } 个
    }
deletion_namespace_pods_left = 还剩 { $count } 个 Pod
deletion_namespace_finalize = 移除 finalizer
deletion_built_in_apis = 内置 API
deletion_api_unavailable = 无应答
deletion_operator = Operator
deletion_operator_holds = 等待 { $object } 被删除
deletion_operator_cleans = 正在为 { $object } 做清理
deletion_operator_bypassed = 清理工作没有完成
deletion_operator_released = 未持有任何对象
deletion_deployment_controller = Deployment 控制器
deletion_rollout_pods =
    { $limit ->
        [surge] 全部 Pod
       *[floor] 可用的 Pod
    }
deletion_rollout_bound =
    { $limit ->
        [surge] 最多 { $count } 个
       *[floor] 至少 { $count } 个
    }
deletion_rollout_room =
    { $count ->
        [0] 不能再创建 Pod
       *[other] 还能创建 { $count } 个
    }
deletion_rollout_spare =
    { $count ->
        [0] 没有多余的 Pod
       *[other] 多出 { $count } 个
    }
deletion_rollout_limit = { $title }：{ $count } 个，{ $bound }。{ $verdict }

## The garbage collector

deletion_collector = 垃圾收集器
deletion_memory = 属主图
deletion_memory_stale = 过时
deletion_memory_node = 垃圾收集器的图中：{ $name } { $note }
deletion_watch_broken = 对 { $kind } 的监视已中断
deletion_graph_builder = 图构建器
deletion_worker = 工作线程
deletion_workers = 工作线程
deletion_idle = 空闲
deletion_busy = 忙碌
deletion_worker_label =
    { $count ->
        [0] 工作线程空闲
       *[other] 工作线程：{ $operations }
    }
deletion_event_added = 已添加
deletion_event_updated = 已更新
deletion_more_items = 另 { $count } 项
deletion_collector_unused = 空闲
deletion_collector_unfold = { $title }：{ $state }。显示它的队列。
deletion_scale = 将 { $name } 扩缩到 { $count }
deletion_category = { $category ->
    [namespaces] 命名空间与节点
    [workloads] 工作负载
    [network] 网络
    [configuration] 配置
    [storage] 存储
    [access] 访问控制
   *[other] 其他对象
    }
