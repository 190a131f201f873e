policy_title = Propagation policy
policy_background = Background
policy_foreground = Foreground
policy_orphan = Orphan
policy_api_default = API default
policy_background_about = The owner is deleted first, then its dependents. This is the default for kubectl delete.
policy_foreground_about = The owner stays in Terminating until its blocking dependents are deleted.
policy_orphan_about = Dependents are kept, and their references to the owner are removed.
policy_api_default_about = The request sets no propagationPolicy, so the API server uses the default for the kind.
policy_container_about = A Namespace or CRD is removed after its content is deleted, under every policy. The policy applies only to objects that name it as their owner.
policy_target_gone = { $count ->
    [one] target gone at { $time }
   *[other] targets gone at { $time }
}
policy_never_ends = never completes
policy_rejected = rejected
policy_outages = { $count ->
    [one] causes { $count } outage
   *[other] causes { $count } outages
}
policy_volumes_destroyed = { $count ->
    [one] destroys { $count } volume
   *[other] destroys { $count } volumes
}
policy_deleted_later = { $count } deleted if finalized

summary_back = Summary
objects_title = Objects
objects_cluster_scoped = cluster-scoped
objects_no_match = No objects match this filter.

outcome_deleted = deleted
outcome_orphaned = loses an owner
outcome_kept = kept
outcome_stuck = stuck
outcome_will_be_stuck = will be stuck
outcome_uncollectable = never collected
outcome_deleting = terminating
outcome_created = created
outcome_changed = changed
outcome_untouched = unaffected

forecast_if_finalized = Once operators remove their finalizers

findings_title = Findings
findings_count = { $count ->
    [one] { $count } finding
   *[other] { $count } findings
}
findings_omit_failed_nodes = The Pods on the nodes that you have failed are not diagnosed. The Nodes lens shows what happens to them.
findings_after_changes = { $count ->
    [one] Findings after the simulated changes: { $resolved } resolved, { $count } remains.
   *[other] Findings after the simulated changes: { $resolved } resolved, { $count } remain.
}
findings_after_data_loss = Volumes destroyed: { $count }.
findings_related = { $count ->
    [one] { $count } related finding
   *[other] { $count } related findings
}
findings_copy_report = Copy report (Markdown)
findings_copy_command = Copy command
findings_simulate_fix = Simulate this fix
