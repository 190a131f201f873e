### The forecast report.

forecast_title = Deleting { $objects } (Kubernetes 1.{ $minor }, --cascade={ $cascade })
forecast_volumes_destroyed = Volumes destroyed
forecast_volumes_at_risk = Volumes at risk
forecast_volumes_released = Volumes released
forecast_objects_deleted = Objects deleted
forecast_objects_created = Objects re-created
forecast_objects_orphaned = Objects orphaned
forecast_objects_keeping_another_owner = Objects that lose one of their owners
forecast_objects_stuck = Objects stuck
forecast_count_with_names = { $count } ({ $names })
forecast_count_by_stage = { $initial_count }, and { $additional_count } more once operators remove their finalizers
forecast_stuck_count_by_stage = { $initial_count }, then { $final_count } once operators remove their finalizers
forecast_stuck_without_operator = { $count }, and they stay stuck unless their operator acts before it is deleted
forecast_outcome_with_duration = { $outcome } after { $duration }
forecast_keeps_another_owner = loses one of its owners
forecast_row_with_reason = { $object }: { $outcome } ({ $reason })
forecast_row_blockers = It waits for { $blockers }
forecast_tree_title_built_in = What the built-in controllers do
forecast_tree_title_if_finalized = Once operators remove their finalizers
forecast_warnings = Warnings
forecast_skipped_input = Skipped input
forecast_lines_omitted = The JSON output lists the remaining { $count }.
forecast_unrelated_objects = Objects with problems or pending deletions of their own: { $count }. The diagnose command lists them.
forecast_no_targets = No object matches, so nothing is deleted.
forecast_other_policies = The verdict changes with the policy: { $verdicts }.
forecast_policy_verdict = --cascade={ $policy } gives "{ $verdict }"

## Warnings and assumptions

forecast_simulation_unfinished = The cluster was still changing when the simulation stopped after { $duration }.
forecast_deletion_rejected = The API server refuses to delete { $object }.
forecast_already_terminating = { $object } is already terminating; deleting it again with --cascade={ $cascade } changes nothing.
forecast_operator_removed = This deletion removes { $operator }, which appears to be the operator that must remove finalizer { $finalizer } from { $object }. Delete the objects with that finalizer first.
forecast_discovery_broken = { $object } loses its backend, so API discovery fails and no namespace can finish terminating. Delete the APIService too.
forecast_data_loss_deferred = { $object } stays terminating for now. Its volume's data is destroyed as soon as nothing holds the claim.
forecast_claim_in_stuck_namespace = { $object } remains only while its namespace is stuck. Its volume's data is destroyed when the deletion continues.
forecast_namespace_implied = { $object } is not in the input. It is assumed to exist, because the input has objects in it.
forecast_workload_incomplete = The input lacks the spec or some dependents of { $object }, so the simulation does not re-create its deleted dependents. A real controller would re-create them.
forecast_claim_users_unknown = { $object } is assumed to be in use, because the input lacks pods or their specs. If it is not, it is deleted and its data may be destroyed.
forecast_retained_claim_users_unknown = { $object } is assumed to be in use, because the input lacks pods or their specs. If it is not, it is deleted, and its volume keeps the data.
forecast_volume_unknown = The input lacks { $object } or its volume. With reclaim policy Delete, its data is destroyed. Include pvc,pv in the input.
forecast_namespace_unknown = { $object } is deleted, but is not in the input. The data of any claims in it may be destroyed. Include ns,pvc,pv in the input.
forecast_volume_forbidden = Listing claims or volumes is forbidden, so the reclaim policy of a deleted claim is unknown. With Delete, its data is destroyed.
forecast_inventory_incomplete = { $object } may also delete objects that are not in the input or are in another cluster.
forecast_node_controllers_ignored = The nodelifecycle and tainteviction controllers are simulated only for scenario files. Node conditions are assumed not to change.
forecast_dependents_missing = The input may lack objects that are deleted with { $object }. They are not counted.
forecast_claims_not_in_input = The input has no PersistentVolumeClaims, so { $object } is assumed to contain only those that its workloads name.
forecast_volume_not_reclaimed = The volume bound to { $object } has a reclaim policy that destroys its data. Reclaiming was not simulated: the persistentvolume-binder controller is disabled in this simulation, or the volume has no claimRef.
forecast_storage_left_behind = { $object } is deleted before its claim, and has no finalizer of its provisioner, so its reclaim policy Delete is not applied. Its disk stays without a PersistentVolume, and must be removed by hand.
forecast_unschedulable = The new { $object } stays Pending: every node is cordoned, has a taint that it does not tolerate, or does not match its selectors.
