## The messages that the crate figures uses too

duration_seconds = { $value } s
event_sentences = { $first } { $second }
reason_pending = { $pod } cannot start. { $cause }
event_end_failing = Pod { $name } stays in { $status }, and is not ready.
event_end_controller_disabled = { $blocker } waits for the controller { $controller }, which is switched off. To run it, add it to the setting "controllers".
eviction_node_cordoned = Cordoned
expectations_event_start = The ReplicaSet controller writes Pods to the API server, but counts them in its cache. Watch events update that cache.
expectations_event_pod_ready = The kubelet reports that { $name } is ready.
expectations_state = { $state ->
    [pending] Not ready
    [ready] Ready
    [terminating] Terminating
    [finished] Succeeded or failed
    [extra] Extra
    [unowned] No owner
    [added] ADDED event
    [modified] MODIFIED event
    [removed] DELETED event
   *[absent] Not present
    }
node_step_sentence = { $title }.
node_event_end_eviction_disabled = No Pod was evicted, because the controller tainteviction is switched off. To run it, add it to the setting "controllers".
node_pod_not_replaced = Pod { $name } has no controller, so it is not replaced.
nodes_name_with_detail = { $name }: { $detail }
workloads_end = In the end, { $summary }.
