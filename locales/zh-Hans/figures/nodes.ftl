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
node_rate_stopped = 已停止
node_controller = 节点生命周期控制器
node_rate_stopped_because = { $cause ->
    [all] 已停止：所有可用区都已失效
    [small] 已停止：未就绪节点过多
    [large] 已停止：未就绪节点过多
   *[other] 已停止：速率为 0
    }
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

## Labels

nodes_state_partial_short = 部分
nodes_state_full_short = 完全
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
node_zone_strip = { $name }：{ $count }/{ $total } 就绪
node_queue_title = 等待添加污点
node_queue_passed = 这些节点已通过闸门并被添加污点：{ $names }。
