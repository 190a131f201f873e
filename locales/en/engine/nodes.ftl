## Key events

node_event_start = Each kubelet sends heartbeats by renewing a Lease. The node controller watches these Leases.
node_event_end = { $evicted_count ->
    [0] { $tainted_count ->
        [0] No node got a NoExecute taint, so no Pod was evicted.
       *[other] No Pod was evicted, because no taint lasted longer than a Pod's toleration.
        }
    [1] 1 Pod was evicted when its toleration of a taint ended.
   *[other] { $evicted_count } Pods were evicted when their tolerations of a taint ended.
    }
node_event_end_eviction_disabled = No Pod was evicted, because the controller tainteviction is switched off. To run it, add it to the setting "controllers".
node_event_heartbeat = The kubelet on { $name } renews its Lease, as it does every { $time }.
node_event_heartbeat_missed = { $name } misses a heartbeat. The node controller allows a grace period of { $time }.
node_event_cache_fault = { $stalls ->
    [yes] The node controller's { $kind } cache stops receiving watch events.
   *[no] The node controller's { $kind } cache receives watch events again.
    }
node_event_cache_behind = Kubelets still renew their Leases, but the cached Leases only get older. They look expired after { $time }.
node_event_restart = They lose their queues and timers.
node_event_queued = { $count ->
    [1] { $name } joins the taint queue of its zone.
   *[other] { $count } nodes have joined the taint queues of their zones.
    }
node_event_breaker_opened = The cached Lease of { $name } has expired, but the API server has a newer one. The circuit breaker pauses health checks.
node_event_breaker_closed = The Lease cache has caught up, so health checks resume.
node_event_pod_not_ready = The node controller marks Pod { $name } as not ready.
node_event_eviction_scheduled = Eviction timers start. Pod { $name } will be evicted in { $time } unless the taint is removed.
node_event_eviction_cancelled = { $count ->
    [1] The eviction of Pod { $name } is cancelled.
   *[other] The evictions of { $count } Pods have been cancelled.
    }
node_pod_not_replaced = Pod { $name } has no controller, so it is not replaced.

## Captions between key events

node_caption_pair = { $first } { $second }
node_caption_next_taint = Each token taints one node: { $name } is next, in { $time }.
node_caption_avoided_taint = A real cluster usually taints one node first.
node_wait_breaker = Health checks are paused until the Lease cache catches up.
node_wait_stale_cache = The cached Leases get older, because the cache receives no watch events.
node_wait_grace_period = { $count ->
    [one] { $count } node sends no heartbeats, but stays Ready until the grace period ends.
   *[other] { $count } nodes send no heartbeats, but stay Ready until the grace period ends.
    }
node_wait_toleration = Pods tolerate the taint for a limited time. The next eviction is in { $time }.
node_wait_not_ready = Time passes. Nodes that are not ready: { $count }. Nodes with a NoExecute taint: { $tainted }.
node_wait_healthy = Time passes, and all nodes are Ready.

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
node_rate_as_interval = 1 node every { $seconds } s
node_rate_per_second = { $rate } nodes per second
node_rate_stopped = Stopped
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
nodes_no_zone = (no zone)

## Labels

nodes_mark_evicted = Pods evicted
nodes_name_with_detail = { $name }: { $detail }
nodes_mark_excluded = Excluded from zone health
nodes_mark_silent = No heartbeats
nodes_mark_skipped = Health check skipped
nodes_mark_tainted = NoExecute taint
nodes_mark_absent = Node does not exist
nodes_mark_degraded = Some heartbeats are missing or have the wrong time
nodes_state_none = Not evaluated
nodes_state_initial = Initial
nodes_state_normal = Normal
nodes_state_partial = Partial disruption
nodes_state_full = Full disruption
nodes_state_partial_short = Partial
nodes_state_full_short = Full
node_event_end_other_taint = { $count ->
    [0] No Pod was evicted for a taint.
    [1] 1 Pod was evicted for a NoExecute taint of its node.
   *[other] { $count } Pods were evicted for a NoExecute taint of their node.
    }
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
node_event_end_pods = { $state ->
    [pending] { $count ->
        [1] 1 Pod is Pending, and has no node.
       *[other] { $count } Pods are Pending, and have no node.
        }
   *[terminating] { $count ->
        [1] 1 Pod stays Terminating, because no kubelet confirms that it has stopped.
       *[other] { $count } Pods stay Terminating, because no kubelet confirms that they have stopped.
        }
    }
node_zone_strip = { $name }: { $count } of { $total } ready
node_queue_title = Waiting for a taint
node_queue_passed = These nodes have passed the gate and are tainted: { $names }.
