verdict_deleted = Will be deleted.
verdict_orphaned = Will lose an owner and remain.
verdict_kept = Will be kept.
verdict_stuck = Will be stuck.
verdict_uncollectable = Will never be garbage collected.
verdict_deleting = Still terminating when the simulation ends.
verdict_created = Will be created.
verdict_changed = Will be changed.
verdict_untouched = Not affected.
verdict_was_deleted = Was deleted.
verdict_was_orphaned = Lost an owner and remains.
verdict_was_kept = Was kept.
verdict_is_stuck = Stuck.
verdict_was_created = Was created.
verdict_was_changed = Was changed.

reason_requested = This object is the target of the delete request
reason_owners_absent = None of the object's owners exist
reason_owner_waits = The object's only remaining owners are being deleted in the foreground
reason_solid_owner = The object still has an owner
reason_orphaned_by_owner = The owner reference was removed because the owner was deleted with the Orphan policy
reason_references_stripped = Only its references to missing or foreground-deleted owners were removed, because it has another owner
reason_last_finalizer_removed = The last finalizer was removed
reason_waits_for_dependents = Deletion is waiting for blocking dependents
reason_held_by_finalizer = A finalizer blocks the deletion
reason_grace_period = The Pod's termination grace period started
reason_grace_over = The grace period ended and the kubelet confirmed that the Pod stopped
reason_namespace_deleted = The object's namespace is being deleted
reason_definition_deleted = The object's CustomResourceDefinition is being deleted
reason_evicted = The Pod does not tolerate a taint on its node, or its toleration expired
reason_scaled_down = The ReplicaSet had more Pods than desired
reason_history_cleaned_up = The Deployment had more old ReplicaSets than its revisionHistoryLimit
reason_service_removed = The object's Service was deleted
reason_unmapped_owner = The garbage collector retries forever, up to 16 min 40 s apart, because the API server does not serve the kind of an owner
reason_scope_mismatch = The garbage collector skips this cluster-scoped object because it references a namespaced owner
reason_cycle_broken = The object is in an ownership cycle, so blockOwnerDeletion was set to false on its owner references
reason_deadlock = The deletion is deadlocked with other objects
reason_refused = The API server rejected the request
reason_cycle = This object and its owners form an ownership cycle. The garbage collector keeps them until one of them is deleted.
reason_owned_by_cycle = Its chain of owners leads to an ownership cycle, which the garbage collector keeps until an object in that cycle is deleted.

waits_title = Waiting for
waits_sentence = { $now ->
    [yes] Waiting for { $blocker }.
   *[no] It will wait for { $blocker }.
}
waits_finalizer = finalizer { $finalizer }
waits_dependent = blocking dependent { $dependent }
waits_dependents = { $count ->
    [one] { $dependent } and { $count } more blocking dependent
   *[other] { $dependent } and { $count } more blocking dependents
}
waits_kubelet = the kubelet to confirm that the Pod stopped
waits_no_node = a kubelet, but the Pod is not assigned to a node
waits_unresponsive_node = the kubelet on { $node }, which is not responding
waits_refusal = { $dependent }, whose owner reference cannot be removed
waits_content = the remaining objects in the namespace
waits_content_and_apis = the remaining objects in the namespace, and for { $apis }
waits_apis = { $count ->
    [one] the unavailable API { $apis }
   *[other] the unavailable APIs { $apis }
}
waits_discovery = API discovery, which fails
waits_kind = the API server to serve { $kind }

assumes_title = Assumptions

owner_references = Owner references
owner_no_references = This object has no owner, so it is not garbage collected.
owner_dependents = { $count ->
    [one] { $count } dependent
   *[other] { $count } dependents
}
owner_class_solid = solid
owner_class_dangling = dangling
owner_class_waiting = waiting
owner_class_unknown = unknown
owner_exists = The owner exists and is not being deleted
owner_missing = The owner does not exist
owner_other_uid = An object with this name exists, but its UID is different
owner_waits = The owner is being deleted in the foreground
owner_deleting = The owner is terminating without foreground deletion, so it still counts as existing
owner_kind_unknown = { $kind } is not served by the API server
owner_elsewhere = The owner is in namespace { $namespace }, and cross-namespace owner references are not allowed
owner_scope = A cluster-scoped object cannot have a namespaced owner
owner_assumed = The owner is assumed to exist, because no objects of its kind were loaded

finalizer_title = Finalizers
finalizer_foreground = removed by the garbage collector once no blocking dependents remain
finalizer_orphan = removed by the garbage collector once the dependents are orphaned
finalizer_kubernetes = removed by the namespace controller once the namespace is empty
finalizer_crd = removed by the API server once all custom resources of this CRD are deleted
finalizer_protection = removed by a protection controller once the object is no longer in use
finalizer_custom = removed by its own controller, which is not simulated

meta_title = Metadata
meta_created = created
meta_deleting = deletionTimestamp
meta_grace = grace period
meta_kind_from = kind source
meta_kind_declared = API discovery or scenario
meta_kind_inferred = inferred from objects
meta_node = node
