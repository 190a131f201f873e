### What happens to an object, and why.

verdict_outcome_deleted = deleted
verdict_outcome_orphaned = orphaned
verdict_outcome_kept = kept
verdict_outcome_stuck = stuck
verdict_outcome_uncollectable = uncollectable
verdict_outcome_deleting = being deleted
verdict_outcome_created = created
verdict_outcome_changed = changed
verdict_outcome_untouched = untouched

## Reasons. A list of objects may follow.

verdict_reason_requested = it is the target of the delete request
verdict_reason_owners_absent = none of its owners exists
verdict_reason_owner_deleted_in_foreground = its remaining owners are being deleted in the foreground
verdict_reason_owner_exists = it still has an owner
verdict_reason_orphaned_by_owner = its owner was deleted with the Orphan policy
verdict_reason_references_stripped = it has another owner, so only the owner reference was removed
verdict_reason_last_finalizer_removed = its last finalizer was removed
verdict_reason_waits_for_dependents = it is waiting for its dependents
verdict_reason_held_by_finalizer = a finalizer blocks its deletion
verdict_reason_grace_period = it has a termination grace period
verdict_reason_grace_period_ended = its grace period has ended
verdict_reason_namespace_deleted = its namespace is being deleted
verdict_reason_crd_deleted = its CRD is being deleted
verdict_reason_service_removed = its Service was deleted
verdict_reason_evicted = it was evicted because of a NoExecute taint on its node
verdict_reason_scaled_down = its ReplicaSet had more pods than desired
verdict_reason_history_cleaned_up = it exceeds the revisionHistoryLimit of its Deployment
verdict_reason_unmapped_owner = the API server does not serve the kind of one of its owners
verdict_reason_scope_mismatch = it is cluster-scoped but refers to a namespaced owner
verdict_reason_cycle_broken = blockOwnerDeletion was set to false to break a possible ownership cycle
verdict_reason_deadlock = foreground deletions are deadlocked
verdict_reason_request_rejected = the API server rejected a request

## These complete "waits for". The English text is also the value of waitsFor in JSON reports.

verdict_waits_finalizer = finalizer { $finalizer }
verdict_waits_discovery = API discovery of { $group }
verdict_waits_kubelet = the kubelet's confirmation
verdict_waits_no_node = a kubelet, but the pod is not assigned to a node
verdict_waits_unreachable_node = the kubelet of node { $node }, which is unreachable
verdict_waits_orphaning_rejected = { $object }, whose owner reference cannot be removed
verdict_waits_namespace_content = the content of the namespace
verdict_waits_unmapped_kind = the kind { $kind }, which is not served

## Assumptions

verdict_assumes_kind_inferred_from_objects = The API server serves { $kind }. Its scope is inferred from the objects in the input.
verdict_assumes_kind_not_served = The kind { $kind } is not served, because no CRD defines it.
verdict_assumes_owner_absent = The input has no { $owner } with the referenced UID, so that owner is assumed not to exist.
verdict_assumes_owner_matched_by_name = An owner reference without a uid refers to { $owner }.
verdict_assumes_owner_exists = { $owner } exists, although the input has no object of its kind.
verdict_assumes_finalizer_stays = No controller removes finalizer { $finalizer }.
verdict_assumes_pod_uses_full_grace_period = Pods with a grace period of { $seconds }s take that long to stop.
verdict_assumes_no_kubelet = No kubelet confirms that the pod stopped.
