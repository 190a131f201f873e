## Key events

node_event_start = 每个 kubelet 通过续约 Lease 发送心跳，节点控制器监视这些 Lease。
node_event_end = { $evicted_count ->
    [0] { $tainted_count ->
        [0] 没有节点被添加 NoExecute 污点，因此没有 Pod 被驱逐。
       *[other] 污点的持续时间都没有超过 Pod 的容忍时间，因此没有 Pod 被驱逐。
        }
   *[other] 共有 { $evicted_count } 个 Pod 在对污点的容忍到期后被驱逐。
    }
node_event_heartbeat = { $name } 上的 kubelet 续约 Lease，每 { $time }一次。
node_event_heartbeat_missed = { $name } 错过了一次心跳。节点控制器的宽限期为 { $time }。
node_event_cache_fault = { $stalls ->
    [yes] 节点控制器的 { $kind } 缓存不再收到监视事件。
   *[no] 节点控制器的 { $kind } 缓存重新收到监视事件。
    }
node_event_cache_behind = kubelet 仍在续约，但缓存中的 Lease 越来越旧，超过 { $time }后就会显得已过期。
node_event_restart = 它们的队列和计时器全部丢失。
node_event_queued = { $count ->
    [1] { $name } 进入所在可用区的污点队列。
   *[other] 已有 { $count } 个节点进入各自可用区的污点队列。
    }
node_event_breaker_opened = 缓存中 { $name } 的 Lease 已过期，但 API 服务器上有更新的版本。断路器暂停健康检查。
node_event_breaker_closed = Lease 缓存已追上，健康检查恢复。
node_event_pod_not_ready = 节点控制器将 Pod { $name } 标记为未就绪。
node_event_eviction_scheduled = 驱逐计时开始。除非污点被移除，Pod { $name } 将在 { $time }后被驱逐。
node_event_eviction_cancelled = { $count ->
    [1] Pod { $name } 的驱逐被取消。
   *[other] 已取消 { $count } 个 Pod 的驱逐。
    }

## Captions between key events

node_caption_pair = { $first }{ $second }
node_caption_next_taint = 每个令牌可为一个节点添加污点。{ $time }后轮到 { $name }。
node_caption_avoided_taint = 真实集群通常会先给一个节点添加污点。
node_wait_breaker = 健康检查已暂停，直到 Lease 缓存追上为止。
node_wait_stale_cache = 缓存收不到监视事件，缓存中的 Lease 越来越旧。
node_wait_grace_period = { $count } 个节点没有发送心跳，但在宽限期结束前仍为 Ready。
node_wait_toleration = Pod 只在有限时间内容忍该污点。下一次驱逐将在 { $time }后发生。
node_wait_not_ready = 时间流逝。未就绪的节点：{ $count } 个。带有 NoExecute 污点的节点：{ $tainted } 个。
node_wait_healthy = 时间流逝，所有节点都处于 Ready 状态。

## Picture

node_rate_as_interval = 每 { $seconds } 秒 1 个节点
node_rate_per_second = 每秒 { $rate } 个节点
nodes_no_zone = （无可用区）

## Labels

nodes_mark_evicted = Pod 已驱逐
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
node_event_end_other_taint = { $count ->
    [0] 没有 Pod 因污点被驱逐。
    [1] 1 个 Pod 因所在节点的 NoExecute 污点而被驱逐。
   *[other] { $count } 个 Pod 因所在节点的 NoExecute 污点而被驱逐。
    }
node_event_end_pods = { $state ->
    [pending] { $count } 个 Pod 处于 Pending 状态，没有节点。
   *[terminating] { $count } 个 Pod 一直处于 Terminating 状态，因为没有 kubelet 确认它们已停止。
    }
