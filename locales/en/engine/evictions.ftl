### Cordons, drains and memory pressure in the nodes view.

eviction_refused = { $unready_count ->
    [1] Budget { $budget } refuses the eviction of { $name }: it needs { $desired } ready and has { $healthy }, because { $unready } is not ready.
    [0] Budget { $budget } refuses the eviction of { $name }: it needs { $desired } ready and has { $healthy }.
   *[other] Budget { $budget } refuses the eviction of { $name }: it needs { $desired } ready and has { $healthy }. { $unready } and others are not ready.
    }
eviction_drain_end = { $end ->
    [drained] The drain of { $node } has ended.
    [refused] kubectl refuses to drain { $node }.
    [failed] The drain of { $node } fails.
    [timedOut] The drain of { $node } times out. A drain does not uncordon its node.
    [stopped] The drain of { $node } is stopped. A drain does not uncordon its node.
    [blocked] Budget { $budget } still blocks the drain of { $node }.
   *[waits] The drain of { $node } is still waiting for a Pod to be removed.
    }
eviction_memory_use = { $restarts ->
    [yes] { $name } exceeds its memory limit at { $quantity }. Its container is killed and restarts in the same Pod.
   *[no] { $name } now uses { $quantity } of memory.
    }
eviction_outcome_memory = { $count ->
    [one] The kubelet evicts 1 Pod for lack of memory.
   *[other] The kubelet evicts { $count } Pods for lack of memory.
    }
eviction_wait = kubectl repeats each refused eviction every 5 seconds, and waits for evicted Pods to be removed.
eviction_start = A PodDisruptionBudget says how many of its Pods must stay ready. An eviction needs one to spare.
