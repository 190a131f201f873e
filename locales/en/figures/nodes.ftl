## Picture

node_seconds = { $seconds } s
node_clock = { $minutes } min { $seconds } s
node_api_server = API server
node_cache = { $stalled ->
    [yes] Lease cache: stalled
   *[no] Lease cache: updating
    }
node_breaker = { $state ->
    [open] Circuit breaker: health checks paused
    [closed] Circuit breaker: enabled
   *[disabled] Circuit breaker: disabled
    }
node_zone_fail = Fail zone
node_zone_recover = Recover
node_zone_menu = Faults in { $name }
node_zone_paused = Checks paused
node_zone_not_ready_count = { $count } of { $total } not ready
node_zone_evicted = { $count } evicted
node_pending_pods = No node: { $count } Pending
node_tile_lease = Lease age
node_tile_cached = In cache
node_tile_age = { $age } / { $grace } s
node_tile_eviction = evicted in { $seconds } s
node_tile_terminating = { $count } Terminating
node_tile_silent = no heartbeats
node_tile_skipped = not checked
node_tile_degraded = kubelet fault
node_tile_excluded = excluded
node_count_draining = NoExecute taint, Pods evicted
node_pod_not_ready = Not ready
node_limiter_description = Rate limiter: { $state }
node_rate_stopped = Stopped
node_controller = Node lifecycle controller
node_rate_stopped_because = { $cause ->
    [all] Stopped: all zones down
    [small] Stopped: too many down
    [large] Stopped: too many down
   *[other] Stopped: the rate is 0
    }
node_rate_reason = { $cause ->
    [all] No zone has a ready node.
    [large] A large zone with { $percent } or more not ready.
    [small] A small zone with { $percent } or more not ready.
    [stopped] The rate limiter gets no new tokens.
    [full] Another zone is still up.
    [below] Less than { $percent } of the zone is not ready.
    [few] Fewer than 3 nodes are not ready.
    [pending] The next health check decides the rate.
   *[idle] All nodes are ready.
    }
node_legend_cached = Lease age in the cache

## Labels

nodes_state_partial_short = Partial
nodes_state_full_short = Full
node_gate = { $state ->
    [closed] Closed
    [open] Open
    [slow] Slow: { $time }
    [next] Next in { $time }
   *[short] { $time }
    }
node_queue_due = { $form ->
    [long] { $count ->
        [1] 1 node waits. Its taint is due at { $time }.
       *[other] { $count } wait. The last taint is due at { $time }.
        }
    [medium] { $count ->
        [1] 1 waits until { $time }
       *[other] { $count } wait, the last until { $time }
        }
   *[short] Last at { $time }
    }
node_queue_stopped = { $form ->
    [long] { $count ->
        [1] 1 node waits at the closed gate.
       *[other] { $count } nodes wait at the closed gate.
        }
   *[short] { $count ->
        [1] 1 node waits
       *[other] { $count } nodes wait
        }
    }
node_queue_empty = { $form ->
    [long] No node waits for a taint.
   *[short] Taint queue
    }
node_custom_taint = Tainted
node_zone_strip = { $name }: { $count } of { $total } ready
node_queue_title = Waiting for a taint
node_queue_passed = These nodes have passed the gate and are tainted: { $names }.
