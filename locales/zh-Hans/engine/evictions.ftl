### Cordons, drains and memory pressure in the nodes view.

eviction_refused = { $unready_count ->
    [1] { $budget } 拒绝驱逐 { $name }：它需要 { $desired } 个就绪的 Pod，而 { $unready } 未就绪，所以只有 { $healthy } 个。
    [0] { $budget } 拒绝驱逐 { $name }：它需要 { $desired } 个就绪的 Pod，现在有 { $healthy } 个。
   *[other] { $budget } 拒绝驱逐 { $name }：它需要 { $desired } 个就绪的 Pod，现在有 { $healthy } 个。{ $unready } 等 Pod 未就绪。
    }
eviction_drain_end = { $end ->
    [drained] { $node } 腾空完成。
    [refused] kubectl 拒绝腾空 { $node }。
    [failed] { $node } 腾空失败。
    [timedOut] { $node } 腾空超时。腾空不会解除节点的封锁。
    [stopped] { $node } 的腾空被中止。腾空不会解除节点的封锁。
    [blocked] { $node } 的腾空不会结束，因为 { $budget } 不允许任何干扰。
   *[waits] { $node } 的腾空仍在等待 Pod 被移除。
    }
eviction_memory_use = { $restarts ->
    [yes] { $name } 的内存用量达到 { $quantity }，超过了上限。容器被杀死，并在同一个 Pod 中重启。
   *[no] { $name } 现在使用 { $quantity } 内存。
    }
eviction_outcome_memory = kubelet 因内存不足驱逐了 { $count } 个 Pod。
eviction_wait = kubectl 每 5 秒重试一次被拒绝的驱逐，并等待已驱逐的 Pod 被移除。
eviction_start = PodDisruptionBudget 规定了必须保持就绪的 Pod 数量。有富余时才能驱逐。
