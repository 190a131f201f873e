## Picture

eviction_node_pressure = Low memory
eviction_pod_starts_in = Starting, { $time }
eviction_pod_restarts = { $count ->
    [one] 1 restart
   *[other] { $count } restarts
    }
eviction_budget_counts = { $healthy } ready, { $desired } needed
eviction_budget_opens = { $counts }; waits for { $pod }
eviction_budget_allowed = { $count } allowed
eviction_idle = No eviction has started.
eviction_retries = It is blocked, and tries again in { $time }.
eviction_drain_state = { $end ->
    [drained] The node is drained.
    [refused] kubectl refuses to evict these Pods.
    [failed] kubectl exits with an error.
    [timedOut] kubectl gives up after its timeout.
    [stopped] The drain was stopped.
   *[running] kubectl waits until the Pods are gone.
    }
eviction_memory_title = { $node } uses { $used } of { $allocatable }
eviction_memory_title_unused = { $node } has { $allocatable }
eviction_memory_pod = uses { $used }
eviction_memory_rule = When memory runs out, the kubelet evicts from the top. It ignores budgets.
eviction_budget = Budget
eviction_more_budgets = Budgets that are not shown: { $count }
eviction_more_pods = and { $count } more Pods
eviction_budget_refuses = 0 allowed: refuses { $pod }
eviction_request_state = { $state ->
    [evicted] evicted
    [terminating] Terminating
    [rejected] needs a flag
    [refused] refused ({ $code })
   *[waits] waiting
    }
eviction_blocker = { $form ->
    [named] { $name } blocks the drain
    [long] Blocks the drain
   *[short] Blocks
    }
eviction_budget_failed = Replicas unknown
eviction_memory_pod_evicted = was evicted at { $used }
eviction_memory_pod_killed = was killed at its limit
eviction_memory_request = requests { $quantity }
eviction_memory_limit = limit { $quantity }
