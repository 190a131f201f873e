choice_title = Choose the next step
choice_default = default
choice_arrived = the watch event arrived at { $time }
choice_changes = { $count ->
    [one] { $count } event is in the garbage collector's graphChanges queue
   *[other] { $count } events are in the garbage collector's graphChanges queue
}
choice_discovery = the 30 s discovery period has elapsed and the API resources have changed
choice_head = { $count ->
    [1] a worker is idle and this is the only queued item
   *[other] a worker is idle and this is the first of { $count } queued items
}
choice_call = the worker needs this API response to continue
choice_kubelet = the grace period has ended
choice_finalizer = the finalizer's controller has finished its cleanup
choice_crd = the CRD is being deleted
choice_scheduler = the Pod has not been scheduled yet
choice_quota = the quota still counts a deleted Pod
choice_pod_start = the Pod has not started yet
choice_nodes = this action is due now
choice_client = requested by the user
choice_fault = this fault occurs only if you select it
choice_timer = next timer: { $event }
choice_sync = the object is in the controller's work queue

action_sync = The { $controller } controller syncs { $object }
action_deliver = { $watcher } receives the watch event for { $object }
action_drop = { $watcher } misses the watch event for { $object }
action_graph = The graph builder processes the next event
action_discover = The garbage collector refreshes API discovery
action_process = A worker processes { $object } from { $queue }
action_dequeue = A worker dequeues { $object } from { $queue } and pauses before its first API call
action_call = Worker { $worker } sends { $request }
action_advance = The clock advances to { $time }
action_kubelet = The kubelet confirms that { $pod } has stopped
action_finalizer = A controller removes finalizer { $finalizer } from { $object }
action_crd = The API server deletes the custom resources of { $crd }
action_schedule = The scheduler looks for a node for { $pod }
action_quota = The usage of { $quota } is counted again
action_pod_start = The kubelet tries to start { $pod }
action_node_events = A node controller's cache receives all pending watch events
action_heartbeats = Kubelets renew their Leases and report node status
action_node_work = NoSchedule taints are updated on changed nodes
action_pod_work = The node lifecycle controller checks newly scheduled Pods
action_eviction_work = The taint eviction controller checks changed nodes and Pods
action_eviction_timers = Taint eviction timers fire
action_taint_tick = The node lifecycle controller processes its NoExecute taint queues
action_health_check = The node lifecycle controller checks the health of all nodes
action_one_heartbeat = The kubelet on { $name } sends its heartbeat first
action_one_node = NoSchedule taints are updated on { $name } first
action_one_pod = The node lifecycle controller checks { $name } before other Pods
action_one_eviction = The taint eviction controller checks only { $name }
action_evict = The taint eviction controller deletes { $name }
action_one_timer = The eviction timer for { $name } fires first
action_no_zone = The taint queue for nodes without a zone is processed first
action_one_zone = The taint queue for { $name } is processed first
action_check_begins = A node health check starts; other steps can run before it ends
action_check_takes = A health check worker starts on { $name } after the Lease cache staleness check
action_check_node = The health check evaluates { $name } next
action_check_node_briefly = The health check evaluates { $name } next (6 status write attempts, not 7)
action_check_ends = The node health check ends and updates the zone states
action_check_ends_with_zones = The node health check ends; remaining zones: { $name }

watcher_garbage_collector = The garbage collector
watcher_namespace = The namespace controller
watcher_workloads = The workload informer
watcher_node_lifecycle = The node lifecycle controller
watcher_taint_eviction = The taint eviction controller
