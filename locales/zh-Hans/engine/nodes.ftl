## Key events

node_event_start = 每个 kubelet 通过续约 Lease 发送心跳，节点控制器监视这些 Lease。
node_event_end = 场景结束。共添加 { $taints } 个 NoExecute 污点，驱逐 { $pods } 个 Pod。
node_event_heartbeat = { $name } 上的 kubelet 续约 Lease，每 { $time }一次。
node_event_missed = { $name } 错过了一次心跳。节点控制器的宽限期为 { $time }。
node_event_down = { $count ->
    [1] { $name } 宕机，心跳停止。
   *[other] { $count } 个节点宕机，心跳停止。
    }
node_event_up = { $count ->
    [1] { $name } 恢复运行。
   *[other] { $count } 个节点恢复运行。
    }
node_event_nodes = { $count ->
    [1] 节点 { $name }
   *[other] { $count } 个节点
    }
node_event_fault = { $fault ->
    [leaseStops] { $nodes }：停止续租。
    [leaseResumes] { $nodes }：恢复续租。
    [statusStops] { $nodes }：停止上报状态。
    [statusResumes] { $nodes }：恢复上报状态。
    [clockBack] { $nodes }：时钟被调整。
    [kubeletReports] { $nodes }：kubelet 上报的就绪状态发生变化。
   *[apiErrors] 节点控制器接下来的部分 API 请求将会失败。
    }
node_event_cache = { $stalls ->
    [yes] 节点控制器的 { $kind } 缓存不再收到监视事件。
   *[no] 节点控制器的 { $kind } 缓存重新收到监视事件。
    }
node_event_restart = 控制器重启，队列和计时器全部丢失。
node_event_request = 用户发送请求：{ $request }。
node_event_unknown = { $count ->
    [1] 控制器在宽限期内没有看到 { $name } 的心跳，将其 Ready 状况设为 Unknown。
   *[other] 由于宽限期内没有看到心跳，控制器至此已将 { $count } 个节点标记为 Unknown。
    }
node_event_not_ready = { $count ->
    [1] { $name } 上报未就绪。
   *[other] 已有 { $count } 个节点上报未就绪。
    }
node_event_ready = { $count ->
    [1] { $name } 上的 kubelet 上报 Ready。
   *[other] 已有 { $count } 个节点上报 Ready。
    }
node_event_tainted = { $count ->
    [1] { $name } 离开污点队列，被添加 NoExecute 污点。
   *[other] 至此已有 { $count } 个节点通过限速器，被添加 NoExecute 污点。
    }
node_event_untainted = { $count ->
    [1] 控制器移除 { $name } 的 NoExecute 污点，尚未执行的驱逐随之取消。
   *[other] 控制器已移除 { $count } 个节点的 NoExecute 污点，尚未执行的驱逐随之取消。
    }
node_event_zone = { $state ->
    [PartialDisruption] { $name } 部分中断：{ $size } 个节点中有 { $count } 个未就绪。{ $rate }
    [FullDisruption] { $name } 完全中断：没有就绪节点。{ $rate }
   *[Normal] { $name } 恢复正常。{ $rate }
    }
node_event_rate = { $paused ->
    [yes] 停止添加污点。
   *[no] 污点速率为每秒 { $rate } 个节点。
    }
node_event_all_down = 所有可用区都没有就绪节点。控制器认为是自身的连接出了问题，停止所有驱逐。
node_event_breaker_opened = 缓存中 { $name } 的 Lease 已过期，但 API 服务器上有更新的版本。断路器暂停健康检查。
node_event_breaker_closed = Lease 缓存已追上，健康检查恢复。
node_event_pod_not_ready = 节点控制器将 Pod { $name } 标记为未就绪。
node_event_scheduled = 驱逐计时开始。除非污点被移除，Pod { $name } 将在 { $time }后被驱逐。
node_event_cancelled = { $count ->
    [1] Pod { $name } 的驱逐被取消。
   *[other] 已取消 { $count } 个 Pod 的驱逐。
    }
node_event_evicted = { $count ->
    [1] Pod { $name } 不再容忍该污点，被驱逐。
   *[other] 至此已有 { $count } 个 Pod 因不再容忍该污点而被驱逐。
    }
node_event_removed = { $count ->
    [1] Pod { $name } 从 API 服务器中移除。
   *[other] 已有 { $count } 个 Pod 从 API 服务器中移除。
    }
node_event_created = { $count ->
    [1] Pod { $name } 被创建。
   *[other] 已创建 { $count } 个新 Pod。
    }

## Figure

node_figure_title = 各可用区的节点
node_figure_lease = 距上次续租
node_figure_cached = 缓存中
node_figure_age = { $age } / { $grace } 秒
node_figure_eviction = { $time }后驱逐
node_figure_not_ready = 未就绪
node_figure_queue = 污点队列
node_figure_rate = 污点速率
node_figure_per_second = { $rate }/秒
node_figure_cache = { $stalled ->
    [yes] Lease 缓存：停止更新
   *[no] Lease 缓存：正常更新
    }
node_figure_breaker = { $state ->
    [open] 断路器：已暂停健康检查
    [closed] 断路器：已启用
   *[disabled] 断路器：已禁用
    }

## Labels

nodes_mark_evicted = Pod 已驱逐
nodes_described = { $name }：{ $marks }
nodes_mark_excluded = 不计入可用区健康状况
nodes_mark_silent = 没有心跳
nodes_mark_skipped = 已跳过健康检查
nodes_mark_tainted = NoExecute 污点
nodes_mark_absent = 节点不存在
nodes_mark_degraded = 部分心跳缺失或时间有误
nodes_state_none = 未评估
nodes_state_initial = 初始
nodes_state_normal = 正常
nodes_state_partial = 部分中断
nodes_state_full = 完全中断
