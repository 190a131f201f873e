scenario_title = Scenario
scenario_examples = Example scenarios
scenario_actions = Scheduled actions
scenario_no_actions = This scenario has no actions. Only the controllers run.
scenario_try_deletion = Try a deletion
scenario_back = Back to the scenario
scenario_needs_file = Open the scenario together with the files it references
scenario_checks_passed = { $count ->
    [one] { $passed } of { $count } check passed
   *[other] { $passed } of { $count } checks passed
}
scenario_passed = ✓ passed
scenario_failed = ✗ failed

example_foreground = Foreground deletion waits for blocking dependents
example_foreground_about = The Deployment waits for its ReplicaSet, which waits for its Pod. The ConfigMap is deleted immediately and does not block its owner.
example_finalizer = A finalizer blocks deletion until it is removed
example_finalizer_about = The ConfigMap stays in Terminating until its finalizer is removed after one minute. The Secret it owns is then garbage collected.
example_recreated = A re-created owner has a different UID
example_recreated_about = Owner references match by UID. The orphaned Secret is kept, but a restored Secret that references the old UID is garbage collected.
example_namespace = A namespace is deleted only when it is empty
example_namespace_about = Everything in the namespace is deleted except a Secret with a finalizer. The namespace controller retries until that Secret is deleted.
example_rollout = A Deployment is rolled out, scaled down and deleted
example_rollout_about = The controllers create a ReplicaSet and three Pods. Scaling down deletes two Pods, and deleting the Deployment removes the rest.
example_outage = A Pod evicted from an unreachable node stays in Terminating
example_outage_about = The node is tainted after its grace period, and the Pod is evicted 300 s later. The Pod remains until the kubelet responds. The Nodes view shows node health in detail.
