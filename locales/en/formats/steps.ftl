### Captions of simulation steps.

## Actors. Each is the subject of a caption.

step_client = A client
step_garbage_collector = The garbage collector
step_namespace_controller = The namespace controller
step_kubelet = The kubelet
step_scheduler = The scheduler
step_finalizer_controller = A controller
step_crd_cleanup = The CRD finalizer controller
step_api_server = The API server
step_node_lifecycle = The node lifecycle controller
step_taint_eviction = The taint eviction controller
step_replica_set_controller = The ReplicaSet controller
step_deployment_controller = The Deployment controller
step_stateful_set_controller = The StatefulSet controller
step_daemon_set_controller = The DaemonSet controller
step_workload_informer = The workload controllers' informer

## Writes and requests

step_object_created = { $actor } creates { $object }.
step_object_removed = { $actor } removes { $object }.
step_object_changed = { $actor } updates { $object }: { $changes }.
step_object_updated = { $actor } updates { $object }.
step_request_sent = { $actor } sends { $request } and receives { $response }.
step_request_fault_injected = { $actor } sends { $request }, and an injected fault returns { $response }.
step_list_response =
    { $count ->
        [one] { $status } with { $count } object
       *[other] { $status } with { $count } objects
    }

## Items of the list in $changes

step_change_deletion_timestamp = deletionTimestamp set
step_change_deletion_timestamp_with_grace_period = deletionTimestamp set, with a grace period of { $seconds }s
step_change_grace_period = grace period set to { $seconds }s
step_change_finalizers_added = finalizer { $finalizers } added
step_change_finalizers_removed = finalizer { $finalizers } removed
step_change_owners_added = owner reference to { $owners } added
step_change_owners_removed = owner reference to { $owners } removed
step_change_owners_blocking = blockOwnerDeletion set to true for { $owners }
step_change_owners_non_blocking = blockOwnerDeletion set to false for { $owners }
step_change_owners_modified = owner reference to { $owners } changed
step_change_labels = labels changed
step_change_phase = phase set to { $phase }
step_change_ready = Ready condition set to { $status }
step_change_taint_added = taint { $taints } added
step_change_taint_removed = taint { $taints } removed
step_change_renew_time = renewTime set to { $time }
step_change_conditions = status conditions changed
step_change_spec_finalizers = spec.finalizers set to { $finalizers }
step_change_spec_finalizers_cleared = spec.finalizers cleared
step_change_being_deleted = marked as being deleted
step_change_deleting_dependents = marked as waiting for its dependents

## Watch events

step_watch_added = { $actor } receives a watch event: { $object } was added.
step_watch_modified = { $actor } receives a watch event: { $object } was modified.
step_watch_deleted = { $actor } receives a watch event: { $object } was deleted.
step_watch_batch =
    { $count ->
        [one] { $actor } applies { $count } watch event to its cache before any event handler runs.
       *[other] { $actor } applies { $count } watch events to its cache before any event handler runs.
    }
step_watch_missed = { $actor } misses a watch event for { $object }.

## Work queues

step_event_add = add event
step_event_update = update event
step_event_delete = delete event
step_event_virtual_delete = virtual delete event
step_item_event = The { $event } for { $object }
step_item_namespace = Namespace { $name }
step_graph_event_handled = The graph builder handles the { $event } for { $object }.
step_queued = { $item } is added to the { $queue } queue because { $reason }.
step_queued_with_delay = { $item } will be added to the { $queue } queue at { $time } because { $reason }.
step_requeued =
    { $failures ->
        [one] { $item } will be requeued in { $queue } at { $time } because { $reason } ({ $failures } failure so far).
       *[other] { $item } will be requeued in { $queue } at { $time } because { $reason } ({ $failures } failures so far).
    }
step_queue_delay_elapsed = { $item } is added to the { $queue } queue now that its delay has passed.
step_dequeued = A worker takes { $item } from the { $queue } queue.
step_queue_item_forgotten = { $item } leaves the { $queue } queue because { $reason }.

## The $reason of a work queue caption

step_queue_reason_virtual_owner = the garbage collector must check whether this owner exists
step_queue_reason_reference_mismatch = an owner reference does not match the object with that uid
step_queue_reason_owner_removed = one of its owners no longer exists
step_queue_reason_owner_deleted_in_foreground = its owner is being deleted in the foreground
step_queue_reason_foreground_deletion_started = its foreground deletion has started
step_queue_reason_orphaning_started = its dependents must be orphaned
step_queue_reason_deletion_unblocked = a dependent no longer blocks its deletion
step_queue_reason_dependent_removed = one of its dependents was deleted
step_queue_reason_identity_changed = another owner reference gives its uid a different kind, name or namespace
step_queue_reason_still_virtual = no watch event for it has arrived yet
step_queue_reason_attempt_failed = the last attempt failed
step_queue_reason_unmapped_kind = the API server does not serve its kind or an owner's kind
step_queue_reason_processed = it has been processed
step_queue_reason_stale_virtual_node = this virtual node (a placeholder for an unobserved owner) is no longer in the ownership graph
step_queue_reason_already_deleting = it is already being deleted
step_queue_reason_object_gone = it no longer exists
step_queue_reason_scope_mismatch = a cluster-scoped object cannot have a namespaced owner
step_queue_reason_content_remaining = it still has objects or finalizers
step_queue_reason_namespace_deleting = it is terminating
step_queue_reason_watch_event = a watch event affects it
step_queue_reason_pod_becomes_available = a pod is due to become available (minReadySeconds)
step_queue_reason_progress_deadline = its progress deadline must be checked

## The ownership graph

step_graph_added = { $object } is added to the ownership graph.
step_graph_virtual_added = { $dependent } refers to an owner that has not been observed, so { $owner } is added to the graph as a virtual node.
step_graph_observed = { $object } has now been observed, so its graph node is no longer virtual.
step_graph_observed_with_other_identity = { $object } has now been observed and replaces the virtual node { $previous }, which had the same uid.
step_graph_reidentified = The virtual node { $previous } is replaced by { $object }, which another owner reference names with the same uid.
step_graph_updated = { $object } is updated in the ownership graph: { $changes }.
step_graph_unchanged = The ownership graph is already up to date for { $object }.
step_graph_removed = { $object } is removed from the ownership graph.
step_absent_owner_cache_added = The garbage collector records { $owner } in its cache of absent owners.
step_absent_owner_cache_hit = { $owner } is in the cache of absent owners, so no API request is needed.
step_absent_owner_cache_evicted = The cache of absent owners is full, so { $owner } is dropped from it.

## Decisions of the garbage collector. The three classes are those of classifyReferences upstream.

step_reference_classified = The owner reference from { $object } to { $owner } is classified as { $class }: { $reason }.
step_class_solid = solid
step_class_dangling = dangling
step_class_waiting = waiting
step_owner_cached_as_absent = an earlier lookup found that the owner does not exist
step_owner_not_found = the owner does not exist
step_owner_uid_mismatch = the object with that name has a different uid
step_owner_exists = the owner exists
step_owner_deleting_without_foreground = the owner is terminating, but is not waiting for its dependents
step_owner_deleting_in_foreground = the owner is being deleted in the foreground
step_decided_keep = { $object } is kept because it still has an owner.
step_decided_remove_references =
    { $count ->
        [one] { $object } is kept because it still has an owner. Its reference to a deleted owner will be removed.
       *[other] { $object } is kept because it still has an owner. Its { $count } references to deleted owners will be removed.
    }
step_decided_delete = Every owner of { $object } is gone or is waiting for its dependents, so it will be deleted with the { $policy } policy.
step_decided_unblock_owners = { $object } may be in an ownership cycle, so blockOwnerDeletion is set to false on its owner references.
step_decided_remove_finalizer = No dependent blocks { $object } any more, so its { $finalizer } finalizer can be removed.
step_decided_wait_for_dependents =
    { $count ->
        [one] { $object } is still waiting for { $count } blocking dependent to be deleted.
       *[other] { $object } is still waiting for { $count } blocking dependents to be deleted.
    }
step_decided_no_owners = { $object } has no owner references, so it is not garbage collected.
step_decided_orphan =
    { $count ->
        [one] The garbage collector orphans { $count } dependent by removing its owner reference to { $object }.
       *[other] The garbage collector orphans { $count } dependents by removing their owner references to { $object }.
    }
step_decided_unmapped_kind = The garbage collector cannot look up { $owner }, an owner of { $object }, because the API server does not serve { $kind }.
step_decided_scope_mismatch = { $object } cannot be garbage collected: it is cluster-scoped, but its owner { $owner } is namespaced.
step_decided_lookup_failed = The garbage collector cannot look up { $object }: its kind is not served, or its namespace is unknown.
step_decided_retry_with_uid_only = { $object } was modified, but its owners are unchanged, so the DELETE is retried without the resourceVersion precondition.

## Decisions of the namespace controller

step_decided_delete_pods_first =
    { $count ->
        [one] Namespace { $namespace } still has { $count } pod. Its other objects are deleted only after all pods are gone.
       *[other] Namespace { $namespace } still has { $count } pods. Its other objects are deleted only after all pods are gone.
    }
step_decided_content_remains =
    { $count ->
        [one] Namespace { $namespace } still contains { $count } object. The estimated wait is { $seconds }s.
       *[other] Namespace { $namespace } still contains { $count } objects. The estimated wait is { $seconds }s.
    }
step_decided_content_deletion_failed =
    { $count ->
        [one] Namespace { $namespace } cannot be emptied: deletion fails for { $count } resource type.
       *[other] Namespace { $namespace } cannot be emptied: deletion fails for { $count } resource types.
    }
step_decided_discovery_incomplete = Namespace { $namespace } stays Terminating because API discovery is incomplete.
step_decided_finalize = Namespace { $namespace } is empty, so the namespace controller removes the kubernetes finalizer.

## Discovery and time

step_event_recorded = An Event is recorded for { $object }: { $message }
step_actor_waits = { $actor } waits for { $duration }.
step_discovery_empty = API discovery returns no deletable resources, so the garbage collector keeps its current watches.
step_discovery_unchanged = The garbage collector checks API discovery and finds no changes.
step_discovery_monitors_fail = The garbage collector cannot watch all discovered resources and will retry.
step_discovery_waits_for_informers = The list of API resources has changed, so the garbage collector waits for its informers to sync.
step_discovery_timed_out = Some informers did not sync within 30s. The garbage collector retries discovery, and its workers stay paused.
step_discovery_accepted = The garbage collector now uses the updated list of API resources.
step_mapper_reset = The garbage collector resets its REST mapper to pick up added and removed kinds.
step_monitors_started =
    { $count ->
        [one] The garbage collector starts and watches { $count } resource type.
       *[other] The garbage collector starts and watches { $count } resource types.
    }
step_monitor_started = The garbage collector starts watching { $kind }.
step_monitor_stopped = The garbage collector stops watching { $kind }. Objects of that kind stay in the ownership graph.
step_monitor_fails = The garbage collector can no longer list or watch { $kind }.
step_monitor_recovers = The garbage collector can list and watch { $kind } again.
step_workers_start_synced = All informers have synced, so the garbage collector starts its workers.
step_workers_start_unsynced = Some informers did not sync within 30s. The garbage collector starts its workers anyway.
step_throttled = { $actor } delays its next request by { $duration } because of client-side throttling.
step_clock_moved = The clock advances to { $time }.
