### Root causes, their evidence and their fixes.

advice_cause_finalizer = No controller has removed the finalizer { $finalizer }.
advice_cause_finalizing = Recent deletions are waiting for the finalizer { $finalizer }. Its controller is assumed to be working.
advice_cause_spec_finalizer = No controller has removed { $finalizer } from a Namespace's spec.finalizers.
advice_cause_job_retry = { $job } holds failed pods that it cannot replace.
advice_cause_claim_in_use = { $pod } still uses { $claim }.
advice_cause_snapshot = A VolumeSnapshot that is not ready keeps its source claim from being deleted.
advice_cause_node_unreachable = Node { $node } is unreachable: its kubelet has stopped sending heartbeats.
advice_cause_node_not_ready = Node { $node } is not ready.
advice_cause_kubelet = The kubelet of Node { $node } has not finished stopping pods.
advice_cause_webhook = The admission webhook { $webhook } cannot be called.
advice_cause_webhooks = { $count } admission webhooks cannot be called through their Service { $namespace }/{ $name }.
advice_cause_policy = The admission policy { $policy } probably refuses the garbage collector's DELETE of { $object }.
advice_cause_device_users_unknown = A ResourceClaim is deleted only when no pod reserves it, and the pods that reserve these claims could not be determined.
advice_cause_api_unavailable = The API { $group_version } is unavailable, so no namespace deletion can finish.
advice_cause_discovery = API discovery fails, so no namespace deletion can finish: { $error }
advice_cause_content_not_in_input = Namespace { $namespace } still contains { $resources }, which the input does not include.
advice_cause_content_finalizers = Namespace { $namespace } is waiting for the finalizer { $finalizers }. The input does not include its { $resources }.
advice_cause_content_error = The API server refuses to delete the content of Namespace { $namespace }.
advice_cause_owner_absent = An owner of kind { $kind } was deleted, or was left out of the input.
advice_cause_owner_recreated = An owner of kind { $kind } was deleted and created again, and the dependents of the old one remain.
advice_cause_invalid_reference = Owner references of kind { $kind } cannot be resolved.
advice_cause_in_progress = These deletions are proceeding normally.
advice_cause_maybe_in_progress = These deletions are proceeding normally only if the input was taken just after they started.
advice_cause_recreated = Something is creating dependents of { $object }. Its foreground deletion does not end while that continues.
advice_cause_unexplained = The input does not show what blocks these deletions.
advice_cause_interrupted = These deletions were interrupted: no finalizer or kubelet is left to complete them.
advice_cause_claim_users_unknown = A claim is deleted only when no pod uses it, and the pods that use these claims could not be determined.
advice_cause_volume_bound = Deleted volumes are still bound to claims.
advice_cause_cycle = { $object } is in a cycle of deletions that wait for each other.
advice_cause_invalid_dependent = A dependent of { $object } has an invalid owner reference.
advice_cause_ownership_cycle = Objects own each other in a cycle.
advice_cause_two_controllers = Objects have more than one controller.
advice_cause_incomplete_input = The input lacks objects that these checks need.
advice_cause_overwritten_uids = The uids in the input are not the cluster's own, so owners cannot be verified.
advice_cause_shared_uid = Another object has the same UID as { $object }, which can keep the garbage collector from deleting it.

## Evidence

advice_evidence_condition = { $namespace } reports { $condition }: { $message }
advice_evidence_resource_condition = { $object } reports { $condition }
advice_evidence_policy = { $binding } denies requests that fail the policy { $policy }, and matches { $operation } of { $object }. The policy's expressions are not evaluated.
advice_evidence_policy_not_read = { $binding } denies requests that fail the policy { $policy }, and may match { $operation } of { $object }. The input does not include that ValidatingAdmissionPolicy.
advice_evidence_reserved = { $claim } lists { $pod } ({ $phase }, on Node { $node }) in status.reservedFor.
advice_evidence_known_finalizer = { $finalizer } belongs to { $owner }. { $description } Source: { $source }
advice_evidence_job_retry = With backoffLimitPerIndex, a failed pod keeps its finalizer until it is replaced. The terminating namespace refuses new pods, and deletes the Job only after its pods.
advice_evidence_mount = { $pod } ({ $phase }, on Node { $node }) lists { $claim } in spec.volumes.
advice_evidence_controller = { $kind } { $name } controls the pod. If it creates a replacement, that pod cannot start until the claim exists again.
advice_evidence_bound = { $volume } is bound to the claim { $claim }, and its reclaim policy is { $policy }.
advice_evidence_snapshot = { $snapshot } has { $claim } as its source, and is not ready to use.
advice_evidence_gc_would_delete = A working garbage collector deletes such objects within seconds.
advice_evidence_shared_uid = { $object } and { $other } share a UID, so the garbage collector takes them for one object.
advice_evidence_owner_recreated = The new { $owner } was created { $duration } ago, so the dependents of the old one should be gone by now.
advice_evidence_lease = The node's Lease was last renewed { $duration } ago.
advice_evidence_ready = The node's Ready condition is { $status }.
advice_evidence_ready_since = The node's Ready condition has been { $status } for { $duration }.
advice_evidence_api_unavailable = APIService { $name } is not available.
advice_evidence_api_backend_deleted = A deletion in progress removes the backend of APIService { $name }.
advice_evidence_time_unknown = The input does not show when it was taken, so this deletion may have only just started. Include Leases in the input, or pass --now.
advice_evidence_no_node = The input does not include the node's status. The Node was not read, or has been deleted.
advice_evidence_no_service = Its Service { $namespace }/{ $name } is not among the Services in the input.
advice_evidence_no_ready_pod = Its Service { $namespace }/{ $name } selects no ready pod in the input.
advice_evidence_blocking_reference = { $dependent } refers to { $owner } with blockOwnerDeletion: true, and also waits for it.
advice_evidence_created_later = { $dependent } blocks the deletion, and was created { $duration } after it began.
advice_evidence_terminating = { $object } has been terminating for at least { $duration }.
advice_evidence_stale_ready = Its Ready condition is still True, because the node lifecycle controller has not updated it.
advice_evidence_grace_ended = The grace period of { $object } ended { $duration } ago.
advice_evidence_webhook = { $object } defines { $webhooks } with failurePolicy Fail, so the API server rejects the intercepted requests.
advice_evidence_unverified_webhook = { $backend ->
    [no-service] { $object } can intercept the requests that are needed here, and its Service { $service } is not in the input. If that webhook does not work, the API server rejects them.
    [no-pod] { $object } can intercept the requests that are needed here, and the input shows no ready pod of its Service { $service }. If that webhook does not work, the API server rejects them.
   *[url] { $object } can intercept the requests that are needed here, and calls a URL that cannot be checked. If that webhook does not work, the API server rejects them.
    }
advice_withheld_unverified = Some commands are not offered, because the objects that they would change cannot be verified from the input.
advice_withheld_not_started = No commands are offered for deletions that have not started in the input.
advice_withheld_failed = Some commands are not offered, because they did not work in the simulation.
advice_withheld_limit = Fixes are simulated for the first { $count } causes only. Fix those first, or select one namespace.

## Why a pod remains on a failed node

advice_not_evicted_zone_rate_zero = it is not evicted from Node { $node }: { $not_ready_count } of { $count } nodes in the zone are not ready (PartialDisruption), which by default stops eviction in zones of up to 50 nodes
advice_not_evicted_zone_rate_reduced = Node { $node } has no NoExecute taint yet: { $not_ready_count } of { $count } nodes in the zone are not ready (PartialDisruption), so by default one node is tainted every 100 seconds
advice_not_evicted_tolerates_taint = it is never evicted from Node { $node }, because it tolerates the NoExecute taint { $taint } without tolerationSeconds
advice_not_evicted_toleration_pending = it will be evicted from Node { $node } in { $duration }, when its tolerationSeconds for { $taint } expire
advice_not_evicted_toleration_expired = its toleration of { $taint } on Node { $node } expired { $duration } ago; check the taint eviction controller, whose timers reset when it restarts
advice_not_evicted_tolerations_unknown = Node { $node } has the taint { $taint }, and the pod's tolerations are not known
advice_not_evicted_all_zones_down = it is not evicted from Node { $node }, because no node in the input is ready, and eviction stops when all zones are down
advice_not_evicted_taint_queued = Node { $node } has no NoExecute taint yet; by default the node lifecycle controller taints one node per zone every 10 seconds

## Steps

advice_confirm_state = Check that this is still the current state.
advice_confirm_finalizer = Check that the finalizer is still there. Some controllers need several minutes.
advice_confirm_later = If these deletions are intended, check later that the objects are gone.
advice_confirm_recreated = Check that the dependents are new, and which program has written them.
advice_confirm_unexplained = If the objects still exist, the input probably lacks their dependents or content. Diagnose the whole cluster with kubectl loupe, then check the control plane's logs.
advice_confirm_claim = The field Used By lists the pods that hold a claim. The claim is deleted when they are gone.
advice_confirm_device_claim = The field Reserved For lists the pods that hold a ResourceClaim. The claim is deleted when they have stopped.
advice_confirm_policy = Read the policy's validations, and check that the object still has no deletionTimestamp.
advice_confirm_volume = Check which claim is bound. The volume is removed when that claim is deleted, so forecast that deletion first.
advice_confirm_snapshot = Find the reason in the snapshot's status and events.
advice_confirm_node = Check the node's conditions, Lease and events.
advice_confirm_backend = Check whether the backend has any endpoints.
advice_confirm_find_webhook = Find the webhook's configuration. Diagnose again with it in the input for more steps.
advice_confirm_missing_input = List these objects, and diagnose again with them in the input. If listing them is forbidden, ask a user who has that permission.
advice_confirm_references = Check the owner references in the cluster.
advice_confirm_shared_uid = Check that both objects have the same UID in the cluster. If they do not, the UIDs in the input were anonymized.
advice_fix_discovery = Resolve the discovery error.
advice_fix_operator = Restore the controller that owns the finalizer. If it is running, resolve the error in its logs.
advice_fix_operator_conditions = If the controller that owns the finalizer is running, resolve what the conditions or its logs report. Otherwise, restore it.
advice_fix_policy = If the objects are meant to be deleted, ask the policy's owner to exempt them. The garbage collector retries automatically.
advice_fix_garbage_collector = If the owner does not exist and the objects are still there, the garbage collector is not working. Check that kube-controller-manager is running, read its logs, and repair any API group that kubectl api-resources reports as failing.
advice_fix_collector_after_recreation = If the objects are still there, the garbage collector is not working. Check that kube-controller-manager is running, read its logs, and repair any API group that kubectl api-resources reports as failing.
advice_fix_delete_leftovers = To remove the old owner's dependents now, delete them.
advice_fix_shared_uid = Upgrade or correct the aggregated API server that reuses UIDs, so that each object has its own. Until then, delete by hand what the garbage collector leaves behind.
advice_fix_snapshot = Repair the snapshot so that it becomes ready, or delete it.
advice_fix_approve = If the resources are meant to be deleted, approve the deletion in Argo CD, or set the annotation argocd.argoproj.io/deletion-approved to the current time.
advice_fix_restore_project = If the resources are meant to be deleted, re-create the AppProject that the Application's spec.project names.
advice_fix_finish_resources = Find out why the Application's terminating resources remain. Once they are gone, Argo CD deletes the others.
advice_fix_move_applications = Move these Applications to another AppProject. If you delete them instead, forecast that first.
advice_fix_delete_job = Delete the Job.
advice_fix_stop_pod = If the claim is meant to be deleted, stop the pods that use it.
advice_fix_node = Restore the node, its network connection or its kubelet.
advice_fix_kubelet = Find in the kubelet's logs why it cannot stop the containers or unmount the volumes, and resolve that.
advice_fix_evict = If the node stays down, delete the pods that tolerate its NoExecute taint. They remain Terminating until its kubelet responds. Set tolerationSeconds in their templates to prevent this.
advice_fix_webhook = Restore the webhook's Service and pods. This is not possible if their own namespace is terminating.
advice_fix_api = Restore the Service and the pods behind the APIService.
advice_fix_content_error = Resolve the error that the condition reports. The namespace controller retries automatically.
advice_fix_unblock = Break the cycle by making one owner reference non-blocking.
advice_fix_recreated = Stop the controller that creates the dependents until their owner is gone. If you maintain it, make it create nothing for an owner that has a deletionTimestamp.
advice_fix_dependent = Change the dependent's owner references so that it no longer blocks its owner.
advice_fix_break_cycle = Remove one owner reference of the cycle.
advice_fix_reference = Correct the owner reference, also in the tool that wrote it.
advice_fix_remove_reference = To keep the object without this owner, remove the reference.
advice_force_finalizer = If the controller cannot be restored, remove the finalizer.
advice_force_finalizer_fallback = If that is not possible, remove the finalizer.
advice_force_after_webhook = If objects are still terminating after the webhook is fixed, and their controller cannot be restored, remove their finalizers.
advice_force_delete_again = Delete the objects again.
advice_force_pod = After you have verified that the containers are no longer running, force-delete the pods.
advice_force_webhook = If the webhook was uninstalled, delete its configuration. Controllers can take a minute or more to retry.
advice_force_api = If the API was uninstalled, delete its APIService. The namespace controller retries within a minute.

## Risks

advice_risk_cleanup = The controller then runs its own cleanup, which can delete resources that the input does not show.
advice_risk_snapshot = The claim is then deleted. A snapshot that never became ready is not a backup of its data.
advice_risk_incomplete_inventory = The controller then deletes the resources that it manages, and the input does not include all of them.
advice_risk_finalizer = The controller's cleanup is skipped, so external resources such as disks or load balancers can be left behind.
advice_risk_delete_again = The objects are removed immediately, and their dependents are deleted.
advice_risk_delete_leftovers = The deletion cannot be undone. A working garbage collector would delete these objects too.
advice_risk_delete_job = The namespace then deletes the rest of its content.
advice_risk_stop_pod = The application stops, and the claim's deletion cannot be undone. Back up the data first.
advice_risk_release_device = The application stops, and its devices can be allocated to other pods.
advice_risk_policy = The policy may exist to protect these objects, and their deletion cannot be undone.
advice_risk_evict = A pod without a controller is not replaced, and a replacement can run while the old containers are still running.
advice_risk_force_pod = The containers can keep running, so a StatefulSet can have two pods with the same identity writing to one volume.
advice_risk_webhook = Every webhook in this configuration stops checking and changing requests, in all namespaces.
advice_risk_api = The API disappears for the whole cluster, and its objects in deleted namespaces are never cleaned up.
advice_risk_unblock = The owner is removed before its dependent.
advice_risk_dependent = The dependent remains after its owner is removed.
advice_risk_reference = The object is then managed by that owner, and deleted with it.
advice_risk_remove_reference = The object is no longer managed by that owner, or deleted with it.
## What should have happened by now

advice_cause_eviction_overdue = The taint eviction controller has not evicted pods from Node { $node }.
advice_not_evicted_taint_overdue = Node { $node } should have got a NoExecute taint about { $duration } ago; the zone's rate limit does not explain that, with { $not_ready_count } of { $count } nodes not ready, so waiting does not help
advice_not_evicted_still_ready = the Ready condition of Node { $node } should have become Unknown 50 seconds after its last heartbeat, so no eviction has started
advice_not_evicted_untolerated = it should have been evicted from Node { $node } at once, because it does not tolerate the node's NoExecute taints, such as { $taint }
advice_not_evicted_untolerated_since = it does not tolerate the NoExecute taints of Node { $node }, such as { $taint }, so it should have been evicted { $duration } ago
advice_fix_node_controllers = Check that kube-controller-manager is running and renews its Lease, that its --controllers and --node-eviction-rate allow evictions, and what its logs report.
advice_fix_overdue_pods = To move the pods now, delete them. On a node that is down, they remain Terminating, and a StatefulSet does not replace them.
advice_evidence_edited_namespace = The Namespace has no spec.finalizers, which a cluster does not store, so the file appears to be edited. Sending it to /finalize leaves the remaining objects in storage.
advice_confirm_missing_owners = List the owners, and diagnose again with them in the input. If a list is empty, those owners are gone, and the garbage collector should have deleted their dependents: check that kube-controller-manager is running. If listing is forbidden, ask a user who has that permission.

## Stalled rollouts

advice_cause_rollout_stalled = The rollout of { $object } is stalled, because its pods do not become ready.
advice_cause_pods_unready = { $object } has pods that are not ready.
advice_evidence_pod_unscheduled = { $pod } has been Pending for { $duration }, because it cannot be scheduled.
advice_evidence_pod_unready = { $pod } is { $duration } old, and is not ready.
advice_evidence_pod_waiting = { $pod } is { $duration } old, and a container waits with the reason { $reason }.
advice_cause_rollout_past_deadline = The rollout of { $object } has passed its progress deadline.
advice_unready_pod_count = { $count ->
    [one] 1 of its pods is not ready.
   *[other] { $count } of its pods are not ready.
    }
advice_rollout_status = Its condition Progressing has the reason ProgressDeadlineExceeded.
advice_evidence_failed_create = The API server refuses its new pods, according to the condition ReplicaFailure. A quota or an admission policy can cause that.
advice_confirm_deployment = Find the reason in the Deployment's conditions, and in the events of its new ReplicaSet and pods.
advice_confirm_unready_pod = Find the reason in the pod's conditions and events.
advice_fix_rollout = Provide what the pods lack, or correct the template. If an earlier revision worked, you can return to it with kubectl rollout undo.
