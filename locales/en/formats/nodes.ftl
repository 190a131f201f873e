### Captions of node health checks and evictions.

node_monitor_pass_finished =
    { $count ->
        [one] The node lifecycle controller finishes its health check of { $count } node.
       *[other] The node lifecycle controller finishes its health check of { $count } nodes.
    }
node_monitor_pass_finished_with_skips =
    { $count ->
        [one] The node lifecycle controller finishes its health check of { $count } node ({ $skipped } skipped).
       *[other] The node lifecycle controller finishes its health check of { $count } nodes ({ $skipped } skipped).
    }
node_no_heartbeat = No heartbeat from Node { $node } has been seen since { $time }, which exceeds the grace period of { $grace }.
node_skipped = The health check skips Node { $node } because { $reason }.
node_skip_lease_cache_stale = the Lease cache is stale
node_skip_lease_lookup_failed = its Lease could not be read
node_skip_retries_exhausted = its status could not be updated
node_skip_node_lookup_failed = the Node could not be read from the API server
node_lease_recorded = The API server has a newer Lease for Node { $node } (resourceVersion { $version }) than the cache. Health checks pause until the cache catches up.
node_queued = Node { $node } is queued for a NoExecute taint in zone { $zone }.
node_unqueued = Node { $node } is removed from the taint queue of zone { $zone }.
node_tainted = Node { $node } gets a NoExecute taint, now that the eviction rate limit of zone { $zone } allows it.
node_token_spent_without_taint = The eviction rate limit of zone { $zone } allows tainting Node { $node }, but no taint is added.
node_zone_added = Zone { $zone } is registered with an eviction rate of { $rate } nodes per second.
node_zone_forgotten = The health check counted no nodes in zone { $zone }, so the zone's state is discarded.
node_zone_changed = Zone { $zone } changes from { $from } to { $to } (nodes not ready: { $not_ready } of { $count }). { $rate }
node_zone_initial = Initial
node_zone_normal = Normal
node_zone_partial_disruption = PartialDisruption
node_zone_full_disruption = FullDisruption
node_zone_state_unknown = an unknown state
node_zone_rate = Its eviction rate is now { $rate } nodes per second.
node_zone_rate_unchanged = Its eviction rate stays at { $rate } nodes per second.
node_zone_paused = NoExecute tainting is paused in this zone.
node_master_disruption_entered = No zone has a ready node. The controller assumes that the control plane has lost connectivity, removes its NoExecute taints and stops evictions.
node_master_disruption_left = A node is ready again, so the node lifecycle controller restarts the heartbeat grace period of every node.
node_ready_set_to_unknown = The Ready condition of Node { $node } is set to Unknown.
node_pod_eviction_scheduled = Pod { $pod } will be evicted at { $time } unless its node's NoExecute taints are removed.
node_eviction_keeps_deadline = The toleration time of Pod { $pod } changes, but an eviction that is already scheduled keeps its deadline, which is at { $time }.
node_eviction_cancelled = The eviction of Pod { $pod } is cancelled.
node_heartbeats = Kubelets send heartbeats (Lease renewals: { $leases }, status updates: { $statuses }).
node_no_heartbeats = A heartbeat is due, but the API server receives none.
node_kubelet_unreachable = Pod { $pod } stays Terminating because the kubelet on Node { $node } is unreachable and cannot confirm that it has stopped.
node_controller_would_crash = A real controller would crash here while processing Node { $node }.
