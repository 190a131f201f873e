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

node_rate_as_interval = 1 node every { $seconds } s
node_rate_per_second = { $rate } nodes per second
nodes_no_zone = (no zone)

## Labels

nodes_mark_evicted = Pods evicted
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
node_event_end_other_taint = { $count ->
    [0] No Pod was evicted for a taint.
    [1] 1 Pod was evicted for a NoExecute taint of its node.
   *[other] { $count } Pods were evicted for a NoExecute taint of their node.
    }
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
