## Key events

expectations_event_end = 场景结束。活跃 Pod 有 { $count } 个，期望 { $desired } 个，共创建过 { $created } 个。

## Picture

expectations_figure_with_expectations = 启用预期
expectations_figure_version = { $check ->
    [on] 以及 Kubernetes 1.{ $minor } 的缓存过时检查
    [off] Kubernetes 1.{ $minor }，缓存过时检查已关闭
   *[equal] Kubernetes 1.{ $minor }
    }
expectations_figure_without_expectations = 停用预期
expectations_figure_hypothetical = { $omitted ->
    [both] 也停用该检查（假设）
   *[expectations] 假设
    }
expectations_figure_replica_set_summary = ReplicaSet { $name }：期望 { $desired } 个，API 服务器中 { $stored } 个，缓存中 { $cached } 个
expectations_figure_replicas = 副本数：{ $count }
expectations_figure_scale = 将 { $name } 扩缩到 { $count }
expectations_figure_quota = 配额：{ $count }
expectations_figure_active_pods = { $count } 个 Pod
expectations_figure_pods_in_state = { $state ->
    [extra] 多出 { $count } 个
    [terminating] 另有 { $count } 个终止中
   *[unowned] 另有 { $count } 个无属主
    }
expectations_figure_pod = Pod { $name }：{ $state }
expectations_figure_requests = 请求
expectations_figure_rejected = { $count } 个被拒绝
expectations_figure_watch = 监视
expectations_figure_delay = 延迟 { $time }
expectations_figure_arrival = { $event_type } 还有 { $time }
expectations_figure_drops_events = 将丢弃 { $count } 个事件
expectations_figure_drops_add = 将丢弃下一次添加
expectations_figure_drops_deletion = 将丢弃下一次删除
expectations_figure_lost = 丢失
expectations_figure_event = { $name } 的监视事件：{ $event_type }
expectations_figure_controller = ReplicaSet 控制器
expectations_figure_cache = 缓存
expectations_figure_expectations = 预期
expectations_figure_creations = 次创建
expectations_figure_deletions = 次删除
expectations_figure_expiry = 后过期
expectations_figure_work_queue = 工作队列
expectations_figure_worker = 工作线程
expectations_figure_desired = 期望：{ $count }
expectations_figure_actual = 当时缓存中有：{ $count }
expectations_figure_sync = 最近一次同步
expectations_figure_no_sync = 暂无
expectations_figure_retry = { $time }后重试
expectations_figure_check_result = { $verdict ->
    [fulfilled] 开始时预期已满足
    [expired] 预期已过期
    [waiting] 预期未满足
    [ignored] 预期被忽略
    [stale] 缓存已过时
   *[unset] 开始时没有预期
    }
expectations_figure_pod_counts = 缓存中 { $cached } 个，期望 { $desired } 个
expectations_figure_decision = { $decision ->
    [create] 创建 { $count } 个
    [delete] 删除 { $count } 个
    [wait] 等待
    [requeue] 重新入队
   *[nothing] 无需操作
    }
expectations_figure_slow_start = 慢启动
expectations_figure_created = 已创建 { $created } 个，共 { $planned } 个
expectations_figure_delete_requests = 已发送 { $count } 个删除请求
expectations_figure_totals = 已创建 { $created }，被拒绝 { $rejected }，未发送 { $unsent }

## Labels

expectations_label_api_server = API 服务器
expectations_label_watch_events = 监视事件
expectations_label_informer_cache = Informer 缓存
expectations_figure_dated_sync = { $part ->
    [worker] 工作线程：{ $time }时的同步
   *[sync] { $time }时的同步
    }
expectations_figure_idle = 等待任务
