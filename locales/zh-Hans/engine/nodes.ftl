## Key events

node_event_start = 每个 kubelet 通过续约 Lease 发送心跳，节点控制器监视这些 Lease。
node_event_end = { $evicted_count ->
    [0] { $tainted_count ->
        [0] 没有节点被添加 NoExecute 污点，因此没有 Pod 被驱逐。
       *[other] 污点的持续时间都没有超过 Pod 的容忍时间，因此没有 Pod 被驱逐。
        }
   *[other] 共有 { $evicted_count } 个 Pod 在对污点的容忍到期后被驱逐。
    }
node_event_end_eviction_disabled = 控制器 tainteviction 已被关闭，因此没有 Pod 被驱逐。要运行它，请把它加入 "controllers" 设置。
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
node_pod_not_replaced = Pod { $name } 没有控制器，因此不会被替换。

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

node_seconds = { $seconds } 秒
node_clock = { $minutes } 分 { $seconds } 秒
node_api_server = API 服务器
node_cache = { $stalled ->
    [yes] Lease 缓存：停止更新
   *[no] Lease 缓存：正常更新
    }
node_breaker = { $state ->
    [open] 断路器：已暂停健康检查
    [closed] 断路器：已启用
   *[disabled] 断路器：已禁用
    }
node_zone_fail = 全区宕机
node_zone_recover = 恢复
node_zone_menu = { $name } 的故障
node_zone_paused = 检查已暂停
node_zone_not_ready_count = { $count } / { $total } 未就绪
node_zone_evicted = 已驱逐 { $count } 个
node_pending_pods = 没有节点：{ $count } 个 Pending
node_tile_lease = 距上次续约
node_tile_cached = 缓存中
node_tile_age = { $age } / { $grace } 秒
node_tile_eviction = { $seconds } 秒后驱逐
node_tile_terminating = { $count } 个正在终止
node_tile_silent = 没有心跳
node_tile_skipped = 未检查
node_tile_degraded = kubelet 故障
node_tile_excluded = 不计入
node_count_draining = NoExecute 污点，Pod 已驱逐
node_pod_not_ready = 未就绪
node_limiter_description = 限速器：{ $state }
node_rate_as_interval = 每 { $seconds } 秒 1 个节点
node_rate_per_second = 每秒 { $rate } 个节点
node_rate_stopped = 已停止
node_rate_reason = { $cause ->
    [all] 所有可用区都没有就绪节点。
    [large] 大型可用区，未就绪比例达到 { $percent }。
    [small] 小型可用区，未就绪比例达到 { $percent }。
    [stopped] 限速器不再获得新令牌。
    [full] 仍有其他可用区在运行。
    [below] 未就绪比例低于 { $percent }。
    [few] 未就绪的节点不足 3 个。
    [pending] 速率将由下一次健康检查决定。
   *[idle] 所有节点都已就绪。
    }
node_legend_cached = 缓存中距上次续约
nodes_no_zone = （无可用区）

## Labels

nodes_mark_evicted = Pod 已驱逐
nodes_name_with_detail = { $name }：{ $detail }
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
nodes_state_partial_short = 部分
nodes_state_full_short = 完全
node_event_end_other_taint = { $count ->
    [0] 没有 Pod 因污点被驱逐。
    [1] 1 个 Pod 因所在节点的 NoExecute 污点而被驱逐。
   *[other] { $count } 个 Pod 因所在节点的 NoExecute 污点而被驱逐。
    }
node_gate = { $state ->
    [closed] 关闭
    [open] 开启
    [slow] 慢速：{ $time }
    [next] { $time }后放行
   *[short] { $time }
    }
node_queue_due = { $form ->
    [long] { $count } 个在等待，最后一个污点将在 { $time }添加。
    [medium] { $count } 个在等待，直到 { $time }
   *[short] 最晚 { $time }
    }
node_queue_stopped = { $form ->
    [long] { $count } 个节点在关闭的闸门前等待。
   *[short] { $count } 个节点在等待
    }
node_queue_empty = { $form ->
    [long] 没有节点在等待污点。
   *[short] 污点队列
    }
node_custom_taint = 有污点
node_event_end_pods = { $state ->
    [pending] { $count } 个 Pod 处于 Pending 状态，没有节点。
   *[terminating] { $count } 个 Pod 一直处于 Terminating 状态，因为没有 kubelet 确认它们已停止。
    }
node_zone_strip = { $name }：{ $count }/{ $total } 就绪
node_queue_title = 等待添加污点
node_queue_passed = 这些节点已通过闸门并被添加污点：{ $names }。
