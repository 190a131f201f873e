# The lines of the listings in engine/src/lenses/code/listings.rs.
code_line =
    { $line ->
        [delete] object = the stored object
        [delete-missing] if there is none: answer 404
        [delete-precondition] if a precondition fails: answer 409
        [delete-container] if a Namespace or CRD must be emptied:
        [delete-container-mark] set deletionTimestamp, and stop
        [delete-pending] if in a grace period, not shortened: stop
        [delete-grace] grace = Pods only: request's, else its own
        [delete-policy] policy = request's, finalizer's, or default
        [delete-finalizers] finalizers = its own, adjusted for policy
        [delete-marks] if it has a grace period or finalizers:
        [delete-mark] store it with deletionTimestamp
        [delete-held] if it has finalizers: keep it, and stop
        [delete-waits] if grace > 0: keep it, and stop
        [delete-remove] remove it from storage
        [update] object = the updated object
        [update-finalizers] finalizers = those that it has now
        [update-empty] if finalizers is empty,
        [update-deleting] and deletionTimestamp is set,
        [update-grace] and its grace period is 0 or unset,
        [update-namespace] and no spec.finalizers remain:
        [update-remove] remove it from storage
        [update-else] else:
        [update-store] store the update
        [graph] event = next in graphChanges
        [graph-type] type = what happened to the object
        [graph-virtual] if a real event meets a virtual node:
        [graph-observe] mark the node as observed
        [graph-exists] if type is added or updated:
        [graph-new] if the graph has no node for it:
        [graph-insert] add a node
        [graph-link] link it; queue unknown owners as virtual
        [graph-update] else:
        [graph-relink] relink it, and queue unblocked owners
        [graph-orphans] if it starts to orphan:
        [graph-queue-orphan] add it to attemptToOrphan
        [graph-waits] else if it starts to wait for dependents:
        [graph-queue-waiting] add them and it to attemptToDelete
        [graph-unknown] else if the graph has no node: stop
        [graph-disputed] else if a virtual delete is disputed:
        [graph-queue-matching] queue only the dependents that match
        [graph-remove] else: remove the node
        [graph-absent] if it has dependents: cache it as absent
        [graph-queue-dependents] add its dependents to attemptToDelete
        [graph-queue-owners] add its owners that wait, too
        [item] item = next in attemptToDelete
        [item-stale] if it is an outdated virtual node: stop
        [item-terminating] if it is terminating, not waiting: stop
        [item-get] GET item
        [item-gone] if it is gone, or has another UID:
        [item-virtual-delete] send a virtual delete event, and stop
        [item-waits] if it waits for its dependents:
        [item-dependents] processDeletingDependentsItem, and stop
        [item-unowned] if it has no owners: stop
        [item-owner] for each owner:
        [item-cached] if absentOwnerCache has it: dangling
        [item-get-owner] else: GET owner
        [item-dangling] dangling: gone, or another UID
        [item-waiting] waiting: in foreground deletion
        [item-solid] solid: any other owner
        [item-has-solid] if an owner is solid:
        [item-keep] keep item; PATCH away non-solid owners
        [item-has-waiting] else if one waits, and item has dependents:
        [item-unblock] if a dependent waits: PATCH item to unblock
        [item-delete-foreground] DELETE item in the foreground
        [item-delete] else: DELETE item
        [item-conflict] on 409: GET; repeat if owners are the same
        [item-not-found] if DELETE got 404: send a virtual delete
        [item-retry] if it failed or is still virtual: retry
        [dependents] owner = the item that waits
        [dependents-blockers] blockers = its blocking dependents
        [dependents-none] if there are no blockers:
        [dependents-finalize] GET owner; PATCH away foregroundDeletion
        [dependents-each] else, for each blocker that does not wait:
        [dependents-queue] add it to attemptToDelete
        [orphan] owner = next in attemptToOrphan
        [orphan-dependents] dependents = those in the graph
        [orphan-each] for each dependent, in parallel:
        [orphan-patch] PATCH away its reference to owner
        [orphan-failed] if one failed, except with 404: fail
        [orphan-finalize] GET owner; PATCH away the orphan finalizer
        [orphan-retry] after a failure: retry
        [monitor] for each node:
        [monitor-behind] if the Lease cache is behind: skip it
        [monitor-silence] silence = time since a heartbeat was seen
        [monitor-silent] if silence > the grace period:
        [monitor-lease] GET its Lease
        [monitor-stale] if the cached one differs: skip it
        [monitor-unknown] PUT Ready=Unknown, if that is new
        [monitor-count] if not excluded: count it in its zone
        [monitor-current] ready = Ready after this check
        [monitor-observed] ready = Ready before this check
        [monitor-ready] if ready is True:
        [monitor-reachable] untaint it, and take it off the queue
        [monitor-opposite] else if it has the opposite taint:
        [monitor-swap] swap the two taints at once
        [monitor-queue] else: queue it anew, unless it is tainted
        [monitor-lost] if this check changed Ready from True:
        [monitor-pods] mark its Pods as not ready
        [zone] zone = its nodes that were counted
        [zone-ready] ready = nodes with Ready=True
        [zone-not-ready] notReady = the other nodes
        [zone-share] share = notReady / all nodes
        [zone-down] if ready = 0, and notReady > 0:
        [zone-full] return FullDisruption
        [zone-many] if notReady > 2,
        [zone-threshold] and share ≥ the threshold:
        [zone-partial] return PartialDisruption
        [zone-normal] return Normal
        [disruption] for each zone:
        [disruption-state] ComputeZoneState
        [disruption-all] allDown = no zone has a ready node
        [disruption-were] wereDown = that was so last time
        [disruption-still] if allDown and wereDown: stop
        [disruption-enters] if allDown:
        [disruption-untaint] untaint and unqueue every node
        [disruption-stop-all] set every zone's rate to 0, and stop
        [disruption-leaves] if wereDown:
        [disruption-restart] restart every node's grace period
        [disruption-zone] for each changed zone (all, if wereDown):
        [disruption-partial] if its state is partial:
        [disruption-size] size = its number of counted nodes
        [disruption-large] if size > the large-zone limit:
        [disruption-slow] rate = the secondary rate
        [disruption-stop] else: rate = 0
        [disruption-normal] else: rate = the normal rate
        [taint] for each zone:
        [taint-waiting] while nodes wait in its queue:
        [taint-no-token] if its rate limiter has no token:
        [taint-wait] skip the zone until it has a token
        [taint-node] take a token; node = first in the queue
        [taint-needed] if it exists, and is not Ready:
        [taint-key] key = not-ready or unreachable
        [taint-patch] GET it, and PATCH in the NoExecute taint
        [taint-failed] if that failed: keep it; else: dequeue it
        [sync] set = next in the queue
        [sync-stale] if the cache lacks our own writes: fail
        [sync-gone] if the cache does not have set:
        [sync-forget] delete its expectations, and stop
        [sync-expected] SatisfiedExpectations:
        [sync-unset] if set has none: satisfied
        [sync-fulfilled] else if all were observed: satisfied
        [sync-expired] else if over 5 minutes old: satisfied
        [sync-waiting] else: not satisfied
        [sync-claim] adopt and release active Pods by selector
        [sync-pods] pods = its active Pods in the cache
        [sync-satisfied] if the expectations are satisfied,
        [sync-alive] and set is not being deleted:
        [sync-manage] manageReplicas
        [sync-status] PUT its status, if that has changed
        [sync-retry] after a failure: retry
        [manage] have = active Pods in the cache
        [manage-replicas] want = spec.replicas
        [manage-few] if have < want:
        [manage-missing] n = want − have, at most 500
        [manage-expect-add] expect n creations
        [manage-batch] for batches of 1, 2, 4 and so on:
        [manage-create] POST its Pods in parallel
        [manage-failed] if one failed: skip the rest
        [manage-skipped] stop expecting the Pods not created
        [manage-many] else if have > want:
        [manage-surplus] n = have − want, at most 500
        [manage-choose] choose n Pods by their rank
        [manage-expect-del] expect their deletions
        [manage-delete] DELETE them in parallel
        [manage-undeleted] stop expecting those that failed
       *[other] { $line }
    }
code_about =
    { $function ->
        [Delete] The API server runs this for every DELETE request.
        [Update] The API server runs this for every update that has no conflict. It is shown when finalizers change.
        [processGraphChanges] The graph builder runs this for each event in graphChanges.
        [attemptToDeleteItem] A worker runs this for each item in attemptToDelete.
        [processDeletingDependentsItem] A worker runs this for an owner that is being deleted in the foreground.
        [attemptToOrphanWorker] A worker runs this for each owner in attemptToOrphan.
        [monitorNodeHealth] The node lifecycle controller runs this in every monitor pass, and then handleDisruption.
        [ComputeZoneState] handleDisruption runs this for each zone.
        [handleDisruption] Every monitor pass ends with this. A rate is the number of nodes that a zone may taint each second.
        [doNoExecuteTaintingPass] The node lifecycle controller runs this every 100 ms. Another controller evicts the Pods of a tainted node when their tolerations end.
        [syncReplicaSet] A worker runs this for each ReplicaSet in the controller's queue.
        [manageReplicas] syncReplicaSet runs this if the expectations are satisfied, and the ReplicaSet is not being deleted.
       *[other] { $function }
    }
code_word =
    { $word ->
        [default] not in the request
        [none] none
        [yes] yes
        [no] no
        [no-request] no request
        [nothing-new] nothing new
        [added] added
        [updated] updated
        [deleted] deleted
        [virtual] virtual delete
        [unknown-kind] unknown kind
        [wrong-scope] wrong scope: give up
        [queued] added
        [already-queued] queued before
        [never] never: the rate is 0
        [ignored] ignored
       *[other] { $word }
    }
code_outstanding = { $add } to create, { $del } to delete
code_answer = { $answer } ({ $value })
code_rate = { $rate }/s
code_more = { $values }, and { $count } more
code_call = { $function } for { $subject }
code_caption_test = { $call } checks “{ $line }”, and the answer is { $answer }.
code_caption_value = { $call } runs “{ $line }”, which gives { $value }.
code_caption = { $call } runs “{ $line }”.
code_collector_waits =
    { $state ->
        [event] An event waits in graphChanges, and the graph builder will take it next.
        [item] An item waits in { $queue } until a worker takes it.
        [request] A worker waits until it can send its next request.
        [back-off] An item of { $queue } waits for its back-off to end.
       *[idle] The garbage collector's queues are empty. It waits for a watch event.
    }
