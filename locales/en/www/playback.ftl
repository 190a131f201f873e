playback_title = Playback
playback_advanced = Advanced
playback_all_steps = All steps
playback_all_steps_about = Stop at every step instead of only at key steps
playback_key_step = key step { $position } of { $length }
playback_not_started = not started
playback_next_timer = Next timer
playback_next_timer_about = Skip to the next timer

schedule_title = Step order
schedule_fair = Fair
schedule_random = Random
schedule_manual = Manual
schedule_fair_about = Process each controller queue in turn, then advance the clock
schedule_random_about = Pick each step at random, using a fixed seed
schedule_manual_about = Choose each step yourself, or inject a fault

caption_start = The controllers are running. The delete request has not been sent yet.
caption_not_started = Choose Step or Play to follow the deletion.
caption_no_target = Select an object above, or press Delete on one in the list, to preview what would be deleted.

queue_title = Queues and calls
queue_graph_changes_about = Events for the graph builder
queue_delete_about = Objects that a worker checks and may delete
queue_orphan_about = Owners to detach from dependents
queue_namespaces_about = Namespaces to empty
queue_absent_about = Cached as not found
queue_taken = taken
queue_delayed = delayed
queue_processing = processing
queue_empty = empty
queue_retry = in { $duration }, attempt { $attempt }
queue_calls = API calls in this step
queue_calls_none = none
queue_absent = Absent owners
queue_absent_of = { $count } of { $limit }

jump_button = Jump…
jump_title = Jump to
jump_next = Next step
jump_previous = Previous step
jump_into = Step into
jump_into_about = Process the next queue item one API call at a time
jump_over = Step over
jump_over_about = Continue until the worker finishes its current queue item
jump_next_decision = Next controller decision about { $object }
jump_previous_decision = Previous controller decision about { $object }
jump_decision_about = The step where the garbage collector or namespace controller decides how to handle the object
jump_decision_unselected = Select an object to jump to a decision about it
jump_timer = Next timer
jump_timer_about = At { $time }: { $event }
jump_no_timer = No timers are pending
jump_continue = Continue
jump_continue_about = { $count ->
    [0] Run to the end (no breakpoints enabled)
   *[other] Run to the next breakpoint ({ $count } enabled)
}
jump_reverse = Run backward
jump_reverse_about = Run to the previous breakpoint, or to the start
jump_no_decision = There is no further controller decision about { $object } on this branch.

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

breakpoint_title = Breakpoints
breakpoint_about = Playback pauses at any step that matches a breakpoint, in either direction.
breakpoint_none = No breakpoints. Add one below, or use the round button next to an object, rule or queue.
breakpoint_limit = The limit of { $limit } breakpoints has been reached. Remove one first.
breakpoint_object = Object
breakpoint_rule = Rule
breakpoint_queue = Queue
breakpoint_step_type = Step type
breakpoint_set = Set a breakpoint on { $target }
breakpoint_enable = Enable the breakpoint on { $target }
breakpoint_rule_id = Rule ID, such as GC-41
breakpoint_rule_hint = A rule is one simulated behavior. Its ID appears next to the description of each step that applies it.
breakpoint_add = Add
breakpoint_unknown_rule = Unknown rule { $rule }.
breakpoint_remove = Remove the breakpoint on { $target }
breakpoint_enable_all = Enable all
breakpoint_disable_all = Disable all
breakpoint_remove_all = Remove all
breakpoint_hit = breakpoint: { $targets }
breakpoint_decision = decision about { $object }
breakpoint_deleted = object deleted
breakpoint_written = object changed
breakpoint_refused = API call rejected
breakpoint_decided = controller decision
breakpoint_event = Event recorded
breakpoint_virtual = unobserved owner added to graph
breakpoint_cache_hit = absent owner cache hit
breakpoint_failed = sync failed
breakpoint_delivered = watch event delivered
breakpoint_dropped = watch event lost
breakpoint_throttled = API call throttled
breakpoint_clock = clock advanced

metrics_button = Metrics
metrics_title = Garbage collector metrics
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
