## Picture

eviction_node_pressure = 内存不足
eviction_pod_starts_in = 启动中，{ $time }
eviction_pod_restarts = 重启 { $count } 次
eviction_budget_counts = { $healthy } 个就绪，需要 { $desired } 个
eviction_budget_opens = { $counts }；等待 { $pod }
eviction_budget_allowed = 允许 { $count } 次
eviction_idle = 尚未开始驱逐。
eviction_retries = 腾空被阻塞，{ $time }后重试。
eviction_drain_state = { $end ->
    [drained] 节点已腾空。
    [refused] kubectl 需要额外的参数才会驱逐这些 Pod。
    [failed] kubectl 报错退出。
    [timedOut] kubectl 超时后放弃。
    [stopped] 腾空已中止。
   *[running] kubectl 等待已驱逐的 Pod 消失。
    }
eviction_memory_title = { $node } 已用 { $used }，共 { $allocatable }
eviction_memory_title_unused = { $node } 共有 { $allocatable }
eviction_memory_pod = 已用 { $used }
eviction_memory_rule = 内存耗尽时，kubelet 从上往下驱逐，并且不考虑预算。
eviction_budget = 预算
eviction_more_budgets = 未显示的预算：{ $count } 个
eviction_more_pods = 以及另外 { $count } 个 Pod
eviction_budget_refuses = 允许 0 个：拒绝 { $pod }
eviction_request_state = { $state ->
    [evicted] 已驱逐
    [terminating] Terminating
    [rejected] 需要额外参数
    [refused] 被拒绝（{ $code }）
   *[waits] 等待中
    }
eviction_blocker = { $form ->
    [named] { $name } 阻塞了腾空
    [long] 阻塞了腾空
   *[short] 阻塞
    }
eviction_budget_failed = 副本数未知
eviction_memory_pod_evicted = 用到 { $used } 时被驱逐
eviction_memory_pod_killed = 达到上限时被杀死
eviction_memory_request = 请求 { $quantity }
eviction_memory_limit = 上限 { $quantity }
