playback_all_steps = All steps
playback_all_steps_about = Stop at every step that changes the picture, and name the rules that it follows

schedule_title = Step order
schedule_fair = Fair
schedule_random = Random
schedule_manual = Manual
schedule_fair_about = Process each controller queue in turn, then advance the clock
schedule_random_about = Pick each step at random, using a fixed seed
schedule_manual_about = Choose each step yourself under Steps, or inject a fault


timer_watch_event = a watch event arrives
timer_collector = the garbage collector retries a requeued item
timer_namespace = the namespace controller syncs a namespace again
timer_workloads = a workload controller syncs a requeued object
timer_agent = a kubelet or controller runs a scheduled action
timer_worker = a worker receives its API response
timer_start_gate = the garbage collector starts its workers before all informers have synced
timer_discovery = the garbage collector refreshes API discovery
timer_client = the client rate limiter allows the next API call
timer_nodes = a Lease renewal, node health check or eviction is due

caption_still_terminating = { $count ->
    [one] 1 other object is still Terminating.
   *[other] { $count } other objects are still Terminating.
}

wait_grace_period = { $count ->
    [0] { $pod } is in its grace period, in which the kubelet stops its containers.
    [one] { $pod } and 1 other Pod are in their grace periods, in which the kubelet stops their containers.
   *[other] { $pod } and { $count } other Pods are in their grace periods, in which the kubelet stops their containers.
}
wait_cleanup = { $object } waits while the controller of its finalizer { $finalizer } cleans up.
wait_pod_gc = The Pod garbage collector waits before it deletes the Pods of { $node }.
wait_reconciler = The { $controller } controller waits before it processes { $object }.
wait_namespace = Namespace { $namespace } waits for the next pass of the namespace controller.
wait_toleration = { $pod } stays until its node has a NoExecute taint for longer than the Pod tolerates.
wait_back_off = The garbage collector waits for the back-off of a requeued item to end.
wait_timer = Time passes until { $event }.
wait_action = Time passes until the next action.
wait_remaining_timers = Time passes while the controllers run their remaining timers and retries.

metrics_queue = Queue
metrics_depth = depth
metrics_delayed = delayed
metrics_adds = adds
metrics_retries = retries
metrics_dequeued = dequeued
metrics_graph_size = Graph size
metrics_absent_cache = Absent owner cache
metrics_monitors = Resources watched
metrics_discovery_errors = Discovery sync errors
metrics_throttling = Client-side throttling
metrics_nodes = { $count ->
    [one] { $count } node, { $unobserved } of them virtual (unobserved owners)
   *[other] { $count } nodes, { $unobserved } of them virtual (unobserved owners)
}
metrics_cache_counts = Entries: { $entries }, hits: { $hits }, misses: { $misses }
metrics_throttled = { $count ->
    [one] { $count } call delayed, { $duration } in total
   *[other] { $count } calls delayed, { $duration } in total
}
metrics_graph = Dependency graph
metrics_graph_about = When profiling is enabled, kube-controller-manager serves this graph at /debug/controllers/garbage-collector/graph. That output can repeat a missing owner and point edges at it by mistake; the corrected file does not.
metrics_save_upstream = Save as DOT (Kubernetes format)
metrics_save_corrected = Save as DOT (corrected edges)
metrics_compare = Compare with a cluster's graph…

status_exists = exists
status_orphaned = exists, with an owner reference removed
status_waits_for_dependents = waiting for dependents to be deleted
status_orphaning = waiting for dependents to be orphaned
status_grace_period = in its termination grace period
status_finalizer = blocked by a finalizer
status_deleted = deleted
status_absent = never existed
status_not_created = not created yet
