goal = Goal: { $failure }
goal_any = Goal: Find any order that makes this reconciler fail.
failure_leaked_bucket = The { $kind } is gone, but its bucket stays forever.
failure_leaked_child = The { $kind } is gone, but its { $child } stays forever.
failure_duplicate_buckets = One { $kind } has two buckets.
failure_duplicate_children = One { $kind } has two { $child }s.
failure_recreated_child = The operator creates the { $child } twice while the { $kind } is Terminating.
failure_foreign_deletion = The operator deletes a { $child } that belongs to someone else.
failure_dropped_finalizer = The operator removes another controller's finalizer.
failure_early_cleanup = The operator cleans up although the { $kind } is not being deleted.
failure_invalid_write = The API server refuses a write of the operator as invalid.
failure_invalid_owner = The { $child } still has an invalid owner reference, because the { $kind } is namespaced.
failure_missing_object = A line uses { $variable }, which is missing or has not been read.
failure_no_bucket = The { $kind } never gets its bucket.
failure_no_child = The { $kind } never gets its { $child }.
failure_no_bucket_or_child = The { $kind } never gets both its bucket and its { $child }.
failure_unrecorded_bucket = The program has a line that records the bucket's ID, but the status of the { $kind } never gets it.
failure_stuck = The deletion of the { $kind } never finishes.
failure_never_settles = The operator never settles: it keeps making changes, or keeps reconciling after the { $kind } is gone.
search_no_failure = No order breaks this reconciler within the bounds of the search. States searched: { $states }.
search_limit_reached = The search stopped without a result at its limit of { $max } states. Remove lines that repeat work.
search_still_fails = This program can still fail.
search_other_bug = The puzzle's failure no longer happens in Break it, but this program has another bug.
search_same_failure = This holds in Break it, but the same failure has another cause.
search_hazards = This order includes { $hazards }.
hazard_list = { $first } and { $last }
hazard_empty_start = a new { $kind } that has nothing yet
hazard_name_taken = someone else's { $child } with the same name
hazard_crash = a crash
hazard_cloud_error = a cloud error
hazard_lost_response = a lost response
hazard_delete_child = a user who deletes the operator's { $child }
hazard_delete_foreground = a foreground deletion
hazard_recreate = a re-created { $kind }
hazard_second_finalizer = a second finalizer
hazard_separate_watches = an event that overtakes one of another kind
hazard_cloud_refusal = a cloud that keeps refusing new buckets
hazard_finalizer_removed = a user who removes the operator's finalizer
bound_no_actions = In Break it, nobody else changes the objects.
bound_actions = In Break it, others do only this, in this order and at any pace: { $actions }.
bound_crash = In Break it, the operator crashes at most once, and no call fails at random.
bound_cloud_error = In Break it, at most one call to the cloud fails, and the operator does not crash.
bound_lost_response = In Break it, at most one response is lost, and the operator does not crash.
bound_no_fault = In Break it, the operator does not crash, and no call fails at random.
bound_hazards = Check also tries { $hazards }. It adds at most one crash, error, refusal, deletion or change of finalizers to each order.
bound_watch =
    { $single_watch ->
        [yes] At most { $max } watch events are in transit, and they arrive in the order of their writes. In a real cluster, events for different kinds can overtake each other.
       *[no] At most { $max } watch events are in transit. Those for one kind arrive in the order of their writes.
    }
bound_worker = One reconcile runs at a time, and the garbage collector's caches are up to date.
move_run = Run line { $line }
move_run_lines = Run lines { $first } to { $last }
move_dequeue = Start a reconcile
move_deliver = Deliver { $kind } { $change }
move_collect_garbage = Let the garbage collector work
move_crash = Crash the operator
move_fail_cloud_call = Make line { $line } fail
move_reuse_name = Reuse the name of the { $child }
move_add_finalizer = Add the backup finalizer
move_remove_finalizer = Finish the backup
move_strip_finalizer = Remove the operator's finalizer
move_refuse_bucket = Refuse new buckets, starting with line { $line }
move_deliver_out_of_order = Deliver { $kind } { $change } first
move_lose_response = Lose the response to line { $line }
move_delete_child = Delete the { $child }
move_recreate = Create { $name } again
move_start_empty = Start empty
start_empty = This run starts with a new { $kind }, for which the operator has done nothing yet.
turn_start = The operator has started, and { $name } is in its work queue. You decide what happens next.
turn_too_many_moves = An order can have at most { $max } moves. Try a shorter one.
turn_impossible_move = Move { $number } is not possible with this program. Start the puzzle again.
turn_pending_event_limit = The cache cannot lag by more than { $max } events, so the next one arrives now.
turn_leak_not_certain = This is not a failure yet: if nothing goes wrong, the cleanup still happens.
reconcile_starts = The operator takes { $name } from its work queue. From now on, any event queues it again.
reconcile_ends =
    { $queued ->
        [yes] The reconcile ends, and { $name } is in the queue again.
       *[no] The reconcile ends.
    }
delivered_added = The cache learns that { $object } exists.
delivered_modified = The cache receives the next version of { $object }.
delivered_marked_for_deletion = The API server marked { $object } as Terminating before it removed it, so DELETED follows this event.
delivered_deleted = The cache learns that { $object } is gone.
delivered_queues_reconcile = The event puts { $name } in the work queue.
collector_deletes_child = The garbage collector deletes { $object }, because its owner is being deleted or is gone.
collector_removes_finalizer = No dependent blocks the { $kind }, so the garbage collector removes foregroundDeletion.
action_rejected = The API server refuses the request with { $status }.
action_delete =
    { $still_exists ->
        [yes] A user deletes the { $kind }. It has a finalizer, so it becomes Terminating. The cache does not know yet.
       *[no] A user deletes the { $kind }. It has no finalizer, so it is gone at once.
    }
action_edit = A user edits the { $kind }. The watch event for that is on its way.
action_reuse_name = A user creates an unrelated { $child } with the name that the operator uses.
action_delete_child = A user deletes the { $child }. The cache does not know yet.
action_recreate = A user creates the { $kind } again. It has the old name, but a new UID.
action_add_finalizer = A backup controller adds its own finalizer. The cache does not know yet.
action_remove_finalizer = The backup controller is done, and removes its finalizer.
action_strip_finalizer = A user removes the operator's finalizer, as kubectl replace can. The { $kind } is not being deleted.
action_delete_foreground = A user deletes the { $kind } in the foreground. The API server adds the finalizer foregroundDeletion, and it becomes Terminating.
operator_crashed =
    { $queued ->
        [yes] The operator restarts with a fresh cache. It has lost its variables, and queues { $name } again.
       *[no] The operator restarts with a fresh cache. That has no { $name }, so nothing is queued.
    }
line_read_cache =
    { $stale ->
        [yes] Line { $line } reads the { $kind } from the cache, whose copy is stale.
       *[no] Line { $line } reads the { $kind } from the cache.
    }
line_read_api = Line { $line } reads the { $kind } from the API server.
line_read_not_found =
    { $cached ->
        [yes] Line { $line } finds no { $kind } in the cache.
       *[no] Line { $line } finds no { $kind } on the API server.
    }
line_request_rejected =
    { $conflict ->
        [yes] The API server refuses line { $line } with { $status }, because its copy is stale.
       *[no] The API server refuses line { $line } with { $status }.
    }
line_cloud_error = The cloud returns an error to line { $line }.
line_cloud_refuses = The cloud refuses the new bucket of line { $line }, as it does when a quota is used up. No retry will succeed.
line_response_lost = The call on line { $line } arrives, but its response is lost, so the operator sees an error.
line_name_taken = Someone else's { $child } has that name, so line { $line } returns an error.
line_if_missing =
    { $missing ->
        [yes] Line { $line } finds that { $variable } is missing.
       *[no] Line { $line } finds that { $variable } is not missing.
    }
line_if_terminating =
    { $terminating ->
        [yes] Line { $line } finds that { $variable } is Terminating.
       *[no] Line { $line } finds that { $variable } is not Terminating.
    }
line_if_finalizer =
    { $present ->
        [yes] Line { $line } finds that { $variable } has the finalizer.
       *[no] Line { $line } finds that { $variable } lacks the finalizer.
    }
line_if_status =
    { $present ->
        [yes] Line { $line } finds a bucket in the status.
       *[no] Line { $line } finds no bucket in the status.
    }
line_if_expectations =
    { $pending ->
        [yes] Line { $line } finds that expectations are pending.
       *[no] Line { $line } finds that no expectation is pending.
    }
line_add_finalizer =
    { $had_effect ->
        [yes] Line { $line } adds the finalizer.
       *[no] Line { $line } sends nothing, because its copy already has the finalizer.
    }
line_remove_finalizer =
    { $had_effect ->
        [yes] Line { $line } removes the finalizer.
       *[no] Line { $line } sends nothing, because its copy lacks the finalizer.
    }
line_remove_last_finalizer = Line { $line } removes the last finalizer, so the { $kind } is gone.
line_create_child =
    { $had_effect ->
        [yes] Line { $line } creates a { $child }.
       *[no] The { $child } already exists. Line { $line } ignores that error.
    }
line_delete_child =
    { $had_effect ->
        [yes] Line { $line } deletes the { $child }.
       *[no] Line { $line } has no { $child } to delete.
    }
line_update_status =
    { $had_effect ->
        [yes] Line { $line } records the bucket's ID in the status.
       *[no] Line { $line } sends nothing, because this reconcile has no bucket ID.
    }
line_create_bucket =
    { $had_effect ->
        [yes] Line { $line } creates a bucket.
       *[no] Line { $line } finds that the bucket already exists.
    }
line_delete_bucket =
    { $had_effect ->
        [yes] Line { $line } deletes the bucket.
       *[no] Line { $line } knows of no bucket to delete.
    }
line_expect_child = Line { $line } notes that the watch event for a new { $child } is expected.
line_create_child_while_terminating = Line { $line } creates a { $child } although the { $kind } is Terminating. That is the first time.
line_delete_child_without_uid = Line { $line } sends nothing: the variable child is empty, so there is no UID. A Find line sets it.
statement_get =
    { $cached ->
        [yes] Reads the { $kind } from the operator's cache, which can lag.
       *[no] Reads the { $kind } from the API server, as it is now.
    }
statement_find_child =
    { $cached ->
        [yes] Looks for this operator's { $child } in the cache, which can lag.
       *[no] Looks for this operator's { $child } on the API server.
    }
statement_if = Runs the indented lines below it only if the condition is true.
statement_exit_if =
    { $requeue ->
        [yes] If the condition is true, ends this reconcile and queues another.
       *[no] If the condition is true, ends this reconcile.
    }
statement_exit =
    { $requeue ->
        [yes] Ends this reconcile, and queues another.
       *[no] Ends this reconcile. The next one needs a watch event.
    }
statement_change_finalizer =
    { $is_add ->
        [yes] Adds the operator's finalizer.
       *[no] Removes the operator's finalizer.
    }
statement_update = An update from a stale copy is refused, and the reconcile is requeued.
statement_patch = A merge patch replaces the whole list with that of the copy, even a stale one.
statement_patch_with_lock = The patch includes the resourceVersion, so one from a stale copy is refused, and the reconcile is requeued.
statement_create_child =
    { $generate_name ->
        [yes] Creates a { $child } with a new name each time.
       *[no] Creates the { $child } with a fixed name, unless it exists. If someone else's has that name, the line fails.
    }
statement_owner_reference =
    { $owned ->
        [yes] It has an owner reference to the { $kind }.
       *[no] It has no owner reference.
    }
statement_delete_child =
    { $by_uid ->
        [yes] Deletes the { $child } in the variable child, with its UID as a precondition.
       *[no] Deletes whichever { $child } has the fixed name.
    }
statement_update_status = Records the ID that the cloud returned in this reconcile. An update from a stale copy is refused, and the reconcile is requeued.
statement_create_bucket =
    { $idempotent ->
        [yes] Creates the bucket that has the { $kind }'s namespace and name, unless it exists.
       *[no] Creates a bucket with a new ID each time.
    }
statement_delete_bucket = Deletes the bucket in the status, or else the one that Ensure creates.
statement_expect_child = Makes expectations pending until the cache sees a new { $child }, or its creation fails.
cause_unresolvable_owner = The garbage collector skips the { $child }: it has no namespace, so its reference to a namespaced { $kind } is invalid.
cause_leak =
    { $cached ->
        [yes] No retry can clean up: writes to the { $kind } now fail, and the cache will soon drop it.
       *[no] Nothing can clean up any more, because the operator finds no { $kind }.
    }
cause_dropped_finalizer = The patch replaced the whole list with one from a stale copy, so { $finalizer } is lost.
cause_new_finalizer = A Terminating object takes no new finalizers.
cause_recreated = The { $kind } was created again after the operator read it, so this cleanup deletes what the new one needs. Only a finalizer keeps the old { $kind } until its cleanup is done.
cause_cycle_starts = From here, the same moves repeat forever.
cause_last_line =
    { $repeats ->
        [yes] This reconcile repeats forever, and ends at line { $line } each time.
       *[no] The operator stops at line { $line }, and nothing queues another reconcile.
    }
