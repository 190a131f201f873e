timeline_state = { $state ->
    [ready] Ready on { $detail }
    [notReady] Not ready
    [starts] { $detail } is pending
    [tolerates] Tolerates the taint for { $detail } s
    [grace] Terminating, in its grace period
    [unconfirmed] Terminating, waits for the kubelet
    [finalizer] Waits for { $detail }
    [tainted] { $detail }, with a NoExecute taint
    [cordoned] { $detail }, cordoned
    [rolledOut] Rolled out
    [exists] Exists
    [removed] Removed
    [runs] Runs { $detail }
    [copy] Runs one of two copies of { $detail }
    [off] Powered off
    [unknown] Unknown, because it is silent
    [idle] Runs nothing
   *[word] { $detail }
    }
timeline_state_short = { $state ->
    [ready] Ready
    [notReady] Not ready
    [waiting] Not ready
    [starts] Pending
    [tolerates] Tolerates it
    [grace] Terminating
    [unconfirmed] Terminating
    [finalizer] Finalizer
    [tainted] Tainted
    [cordoned] Cordoned
    [deadline] Timed out
    [rolledOut] Done
    [exists] Exists
    [removed] Gone
    [runs] Running
    [copy] Two copies
    [off] Off
    [unknown] Unknown
    [idle] Idle
   *[word] { $detail }
    }
timeline_pods_change = { $change ->
    [waits] A Pod cannot start
    [ready] A Pod becomes ready
    [lost] A Pod stops serving
    [created] A new Pod is created
   *[removed] A Pod that is not ready leaves
    }
timeline_limit_unit = { $limit ->
    [surge] Pods
   *[floor] available
    }
timeline_deadline = Progress deadline
timeline_machine = The machine
timeline_pods = Pods of { $name }
timeline_ready = { $count } ready
timeline_empty_range = The timeline would be empty. Make `until` later than `from`.
timeline_too_many_lanes = These entries match more than { $max } objects. Name fewer, or put the Pods of a workload into one lane with `pods`.
timeline_no_lane = { $kind ->
    [pods] No object that matches `{ $name }` has Pods in this run. Name a workload, as in `Deployment default/web`.
    [containers] No Node of this run matches `{ $name }`. Name one, as in `Node node-1`.
   *[object] No object of this run matches `{ $name }`. Write a kind, or `Kind namespace/name`.
    }
pin_too_many_fields = This step pins more than { $max } fields. Name fewer objects or paths.
pin_not_found = No object that matches `{ $name }` has the field `{ $path }` in this run. Write a kind or `Kind namespace/name`, and a path that `kubectl get -o json` shows.
code_in_hash_view = The hash view has no listing. Remove `code`, or choose the view `deletion`, `nodes` or `expectations`.
picture_of_later_step = Step { $step } does not come before this one. Give the number that the player shows for an earlier step.
timeline_history = { $omitted ->
    [0] Timeline of { $name }.
   *[other] Timeline of { $name }, without its earliest states.
    }
timeline_state_since = From { $time }: { $state }.
timeline_mark_at = At { $time }: { $title }
timeline_lane_name = { $name } ({ $note })
