### The diagnosis report.

diagnosis_title = Diagnosis for Kubernetes 1.{ $minor } (objects: { $object_count }, terminating: { $terminating_count })
diagnosis_no_objects_read = No object could be read, so nothing was checked. Check that the input is the output of kubectl get -o json or -o yaml, and that you have permission to list the resources.
diagnosis_no_such_namespace = The input has no namespace "{ $namespace }". Check the name, or diagnose all namespaces (-A).
diagnosis_no_problems = No problems were found in deletions, owner references, drains or pods on failed nodes. Nothing else was checked.
diagnosis_no_problems_rollouts_lack_time = No problems were found in deletions, owner references, drains or pods on failed nodes. Some rollouts could not be checked, because the current time is unknown. Nothing else was checked.
diagnosis_no_problems_rollouts_lack_objects = No problems were found in deletions, owner references, drains or pods on failed nodes. Some rollouts could not be checked, because the input has only a part of their workloads, ReplicaSets and pods. Nothing else was checked.
diagnosis_no_problems_with_rollouts = No problems were found in deletions, owner references, drains, pods on failed nodes, or rollouts past their deadline. Nothing else was checked.
diagnosis_approximated_version = Kubernetes 1.{ $minor } was simulated as 1.{ $simulated }, so this diagnosis cannot tell whether the cluster has problems that are specific to 1.{ $minor }.
diagnosis_no_problems_some_unchecked = { $sentence } Some objects could not be checked.
diagnosis_nothing_stuck = Deletions are in progress, and none is blocked.
diagnosis_findings_elsewhere = Findings outside the namespace { $namespace } are not shown ({ $count }). Use --all-namespaces to see them.
diagnosis_pod_age_unknown = Warning: the input does not show when it was taken, so unready pods that appear to be new may have passed their deadline. Include Nodes and Leases in the input, or pass --now.
diagnosis_time_unknown = Warning: the input does not show when it was taken, so blocked deletions can appear to be in progress. Include Nodes and Leases in the input, or pass --now.
diagnosis_future_timestamps = Warning: the input has timestamps after the given time, so blocked deletions can appear to be in progress.
diagnosis_collector_not_started = The garbage collector has not started, because it cannot list { $resources } (GC-73).
diagnosis_snapshot_time = The input shows the cluster at { $time }.
diagnosis_terminating_for = terminating for { $duration }
diagnosis_expected_in = expected within { $duration }
diagnosis_if_collector_works = if the garbage collector is working
diagnosis_more_in_json = The JSON report has { $count } more.
diagnosis_step_confirm = Confirm
diagnosis_step_fix = Fix
diagnosis_step_force = Last resort
diagnosis_step_risk = Risk: { $risk }

## The simulated effects of a fix

diagnosis_effect_completes_deletion = This completes the deletion of { $objects }.
diagnosis_effect_completes_if_admitted = If the webhooks admit it, this completes the deletion of { $objects }.
diagnosis_effect_deletes = It deletes { $objects }.
diagnosis_effect_deletes_nothing = On its own, this removes no object in the input.
diagnosis_effect_deletes_later = Once nothing else blocks these deletions, they also delete { $objects }.
diagnosis_effect_data_loss = DATA LOSS: Completing these deletions destroys the data in { $objects }. To keep it, first set persistentVolumeReclaimPolicy to Retain.
diagnosis_effect_possible_data_loss = POSSIBLE DATA LOSS: The reclaim policy is not known for { $objects }. Unless it is Retain, completing these deletions destroys the data.
diagnosis_effect_cleanup_data_loss = DATA LOSS: The cleanup by { $owner } destroys the data behind { $objects }. { $advice }
diagnosis_effect_possible_cleanup_data_loss = POSSIBLE DATA LOSS: The deletion policy is not known for { $objects }, so the cleanup by { $owner } may destroy the data. { $advice }
diagnosis_effect_skips_cleanup = If the controller is stopped, this keeps the data behind { $objects }, because the cleanup does not run.
diagnosis_effect_keep_workloads = A deletion cannot be cancelled. If it was a mistake, you can still keep { $objects } and the other dependents, unless the controller's own cleanup deletes them. Before this step, orphan them, and wait until their owner references are gone: { $commands }
diagnosis_effect_no_uid_check = kubectl delete cannot test the uid, so it would also delete a newer object with the same name.
## The answer

diagnosis_stuck = { $count ->
    [one] 1 object should be gone by now, but its deletion is stuck.
   *[other] { $count } objects should be gone by now, but their deletion is stuck.
    }
diagnosis_overdue_pods = { $count ->
    [one] 1 pod should have been evicted by now, and has not.
   *[other] { $count } pods should have been evicted by now, and have not.
    }
diagnosis_remaining_pods = { $count ->
    [one] 1 pod remains on a failed node.
   *[other] { $count } pods remain on failed nodes.
    }
diagnosis_refused_pods = { $count ->
    [one] A drain cannot end, because the eviction of 1 pod is refused.
   *[other] A drain cannot end, because the eviction of { $count } pods is refused.
    }
diagnosis_invalid_references = { $count ->
    [one] 1 object has an owner reference that is invalid, or whose owner is gone.
   *[other] { $count } objects have owner references that are invalid, or whose owners are gone.
    }
diagnosis_unfinished = { $count ->
    [one] The deletion of 1 object has not finished.
   *[other] The deletion of { $count } objects has not finished.
    }
diagnosis_next = Try the steps of a cause in order, and diagnose again after each change.
diagnosis_stalled_rollouts = { $count ->
    [one] 1 workload has pods that do not become ready.
   *[other] { $count } workloads have pods that do not become ready.
    }

## What is unfinished at the end of a run

unfinished_rollout = The rollout of { $object } is unfinished: { $updated } of { $desired } pods updated, { $old } old, { $available } available.
unfinished_rollout_blocked = { $reason ->
    [paused] { $sentence } The Deployment is paused.
    [stale-desired-replicas] { $sentence } The desired-replicas annotation of { $blocker } is out of date, so the controller treats every sync as a scaling event. Scale the Deployment to continue.
    [on-delete] { $sentence } With the OnDelete strategy, a pod is updated only after you delete it.
    [strategy-disabled] { $sentence } The Recreate strategy needs Kubernetes 1.38 or later.
    [no-kubelet] { $sentence } No pod becomes ready, because the scenario does not start pods.
   *[other] { $sentence }
    }
unfinished_pod_pending = { $reason ->
    [claim-gone] { $object } stays Pending, because { $blocker } is gone.
    [claim-terminating] { $object } stays Pending, because { $blocker } is terminating.
    [unschedulable] { $object } stays Pending, because it cannot be scheduled.
    [volume-unreachable] { $object } stays Pending, because no node that can run it can reach its volume.
    [configuration-missing] { $object } stays Pending, because a ConfigMap or Secret that it needs is gone.
    [node-unresponsive] { $object } stays Pending, because the kubelet of its node does not respond.
    [volume-attached] { $object } stays Pending, because its volume is still attached to a node that is down.
    [no-room] { $object } stays Pending, because no node has room for its requests.
    [anti-affinity] { $object } stays Pending, because anti-affinity keeps it off every node.
   *[other] { $object } stays Pending.
    }
unfinished_pod_lacks = { $object } stays Pending. { $cause }
unfinished_pods_refused_because = { $object } has { $current } of { $desired } pods. { $cause }
unfinished_pods_missing = { $object } has { $current } of { $desired } pods.
unfinished_pods_refused = { $object } has { $current } of { $desired } pods, because the API server refuses the others.
unfinished_stuck = { $object } stays Terminating, and { $description }.
unfinished_pod_stays = { $object } stays on its node: { $description }.
unfinished_more = { $count } more are not listed.
