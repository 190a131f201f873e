## Source and options

ex_scenario = Scenario
ex_presets = Examples
ex_open_cluster = ReplicaSets in { $name }
ex_preset_title = { $slug ->
    [behind] Stale cache
    [lost-add] Lost add event
    [expiry] Expectations expire
    [quota] Quota and slow start
    [scale-down] Scale down
    [lost-deletion] Lost deletion events
    [same-name] Pod recreated with the same name
    [two-sets] Overlapping selectors
    [label-away] Pod no longer matches the selector
    [restart] Controller restart
   *[burst] Burst of 600 Pods
    }
ex_preset_summary = { $slug ->
    [behind] The controller creates 3 Pods, but its cache sees them 5 seconds later. Expectations count the unobserved Pods, so the next sync does not create them again.
    [lost-add] The watch event for one new Pod is lost. After expectations expire in 5 minutes, the next sync creates an extra Pod. A relist corrects the cache.
    [expiry] Watch events take 6 minutes, but expectations expire after 5. The next sync then creates the Pods again. Expiry itself does not trigger a sync.
    [quota] The ReplicaSet needs 100 Pods, but for 20 seconds a quota allows only 10. Pods are created in batches that double in size until a request fails.
    [scale-down] The ReplicaSet scales from 6 to 3. Each deletion causes two watch events, so the controller tracks Pods by name to count it only once.
    [lost-deletion] The watch events for a deleted Pod are lost. While the controller waits for them, another Pod is deleted and is not replaced for almost 5 minutes.
    [same-name] A Pod is deleted and recreated with the same name before its watch events arrive. The controller still counts the deletion once.
    [two-sets] Two ReplicaSets have the same selector. Each ignores the other's Pods, and the first to patch a Pod without an owner adopts it.
    [label-away] A Pod's labels change so that the selector no longer matches. The ReplicaSet releases and replaces the Pod, which keeps running.
    [restart] Expectations are kept in memory, so a restart clears them. No extra Pods are created, because the controller first lists all Pods again.
   *[burst] One sync creates at most 500 Pods, in batches of 1, 2, 4, 8 and so on.
    }
ex_cluster_summary = Simulates this ReplicaSet and its Pods alone, without a Deployment. Try adding a watch delay for Pods and then scaling up.
ex_file_summary = Plays your scenario file with and without ReplicaSet expectations.
ex_no_replica_set = The open cluster has no ReplicaSet { $name } with a selector and a Pod template. Open a dump that includes its spec.
ex_too_many_actions = A simulation can have at most { $count } of your actions. Select Reset to start again.
ex_reset = Reset
ex_reset_help = Discard your actions and restart the scenario
ex_compare = Compare without expectations
ex_compare_help = Also run the scenario with a controller that ignores expectations
ex_consistency = Stale cache check (1.36+)
ex_consistency_help = Since 1.36, a sync is requeued while the cache is behind the controller's own writes. The examples turn this off to show expectations alone.
ex_by_request = Step by API request
ex_by_request_help = Each step is one API request instead of a whole sync

## Actions

ex_actions = Simulated actions
ex_replicas = Replicas
ex_replicas_of = Replicas of { $name }
ex_scale = Scale { $name } to { $count }
ex_watch_delay = Extra watch delay
ex_none = None
ex_lag = Set the { $kind } watch delay to { $delay }
ex_quota = Pod quota
ex_set_quota = Set the Pod quota to { $count }
ex_remove_quota = Remove the Pod quota
ex_lose_add = Drop the next add event
ex_lose_add_help = The informer misses the next ADDED watch event for a Pod
ex_lose_add_pending = The next add event will be dropped.
ex_lose_deletion = Drop the next deletion's events
ex_lose_deletion_help = The informer misses both the deletionTimestamp update and the DELETED event of the next deleted Pod
ex_lose_deletion_pending = The next deletion's events will be dropped.
ex_annotate = Trigger a sync
ex_annotate_help = Annotate the ReplicaSet, so that the controller syncs it
ex_wait = Wait 5 minutes
ex_wait_help = Advance the clock until the current expectations have expired
ex_relist = Relist Pods
ex_relist_help = The informer discards pending watch events and lists all Pods again
ex_restart = Restart the controller
ex_restart_help = Clears the controller's cache, work queue and expectations
ex_create_pod = Create a matching Pod
ex_create_pod_help = Create a Pod that matches the selector and has no owner
ex_copy = Add a second ReplicaSet
ex_copy_help = Create another ReplicaSet with the same selector
ex_target = Pod to act on: { $name }
ex_target_oldest = Pod to act on: the oldest. Click another to select it.
ex_delete = Delete Pod
ex_delete_all = Delete all Pods
ex_delete_help = Delete with a grace period of 0 seconds
ex_recreate = Recreate Pod
ex_recreate_help = Delete the Pod, then create one with the same name and no owner
ex_unlabel = Remove labels
ex_unlabel_help = Remove the template's labels from the Pod, so that the selector no longer matches
ex_request = { $verb ->
    [POST] Create { $kind } { $name }
    [DELETE] Delete { $kind } { $name }
   *[other] Update { $kind } { $name }
    }
ex_upcoming = Upcoming actions
ex_cancel = Cancel: { $action }
ex_more = { $count } more

## Runs

ex_with = With expectations
ex_with_help = Real Kubernetes
ex_without = Without expectations
ex_without_help = Hypothetical
ex_desired = desired
ex_stored = in API server
ex_cached = in cache
ex_desired_cached = (cached value: { $count })
ex_surplus = { $count ->
    [one] { $count } extra Pod
   *[other] { $count } extra Pods
    }
ex_lanes = Pods in the API server, pending watch events and the informer cache
ex_active = { $count } active
ex_active_terminating = { $count } active, { $terminating } terminating
ex_events = { $count } pending, next in { $delay }
ex_no_pods = No Pods
ex_legend = Legend
ex_tracked = Deletion expected
ex_no_owner = No owner

## Counters and batches

ex_counters = Expectations
ex_change_set = Set before sending requests
ex_change_reset_add = Reset when deletions were expected
ex_change_reset_del = Reset when creations were expected
ex_change_added = New Pod observed
ex_change_skipped = Creations failed or skipped
ex_change_deleted = Deletion of { $pod } observed
ex_change_untracked = { $pod } was already counted or not expected
ex_change_failed = Failed to delete { $pod }
ex_change_cleared = Expectations cleared
ex_earlier = { $count ->
    [one] { $count } earlier entry
   *[other] { $count } earlier entries
    }
ex_tracked_pods = Expected deletions:
ex_expires = Expectations expire in { $delay }, at { $time }
ex_expired = Expectations expired at { $time }
ex_verdict_help = { $verdict ->
    [fulfilled] The controller has observed all its creations and deletions, so a sync can create or delete Pods.
    [expired] The expectations are more than 5 minutes old, so a sync no longer waits for them.
    [waiting] A sync updates the status, but does not create or delete Pods.
    [ignored] This controller creates and deletes Pods without checking expectations.
   *[unset] This ReplicaSet has no expectations, so a sync can create or delete Pods.
    }
ex_batches = Slow start batches
ex_no_batches = The controller has not created any Pods yet.
ex_batches_of = { $count ->
    [one] { $count } Pod to create at { $time }
   *[other] { $count } Pods to create at { $time }
    }
ex_batch = Batch { $number }: { $created } created, { $rejected } rejected, { $unsent } not sent yet
ex_skipped = { $count } skipped
ex_batch_count = Batches started: { $started } of { $planned } (1 + ⌊log₂ N⌋ for N Pods)
ex_rejected = { $count ->
    [one] { $count } request was rejected in a batch of { $size }, which ended the sync. Without slow start, { $all } would have been rejected.
   *[other] { $count } requests were rejected in a batch of { $size }, which ended the sync. Without slow start, { $all } would have been rejected.
    }

## Sync log and charts

ex_syncs = Syncs
ex_no_syncs = The controller has not synced yet.
ex_sync_time = Time
ex_sync_pods = Cached / desired
ex_sync_result = Result
ex_sync_created = { $count ->
    [one] Created { $done } of { $count } Pod.
   *[other] Created { $done } of { $count } Pods.
    }
ex_sync_deleted = { $count ->
    [one] Deleted { $done } of { $count } Pod.
   *[other] Deleted { $done } of { $count } Pods.
    }
ex_sync_claimed = { $count ->
    [one] Adopted or released { $count } Pod.
   *[other] Adopted or released { $count } Pods.
    }
ex_sync_status = Updated the status.
ex_sync_nothing = No changes.
ex_sync_failed = Failed and requeued.
ex_sync_stale = Requeued because the cache is stale.
ex_charts = Expectations and Pods over simulated time. Idle periods are compressed.
ex_chart_pods = Pods
ex_chart_without = without expectations
ex_timeline = Timeline

## Captions

ex_step_limit = The simulation stopped at its limit of { $count } steps.
ex_start = Start of the scenario. Step forward to run the controller.
ex_absent = The ReplicaSet does not exist at this step.
ex_failed = The simulation stopped because of an internal error. Select Reset to start again.
ex_performed = Action: { $action }.
ex_every_step = All steps
ex_other_event = In the run without expectations: { $event }
ex_syncing = A sync is in progress.
ex_waiting = { $count ->
    [one] The controller will not scale until it observes { $count } more Pod change. The next watch event arrives in { $delay }.
   *[other] The controller will not scale until it observes { $count } more Pod changes. The next watch event arrives in { $delay }.
    }
ex_stalled = { $count ->
    [one] The controller expects { $count } more Pod change, but no watch event is pending. The expectations expire in { $delay }.
   *[other] The controller expects { $count } more Pod changes, but no watch event is pending. The expectations expire in { $delay }.
    }
ex_now_expired = The expectations have expired, so the next sync can scale. Expiry itself does not trigger a sync.
ex_mismatch = { $count ->
    [one] The ReplicaSet has { $count } active Pod instead of { $desired }.
   *[other] The ReplicaSet has { $count } active Pods instead of { $desired }.
    }
ex_retry = { $count ->
    [one] After { $count } failure, the sync is retried in { $delay }.
   *[other] After { $count } failures, the sync is retried in { $delay }.
    }
ex_stale = { $count ->
    [one] The API server has { $count } active Pod, but the cache has { $cached }.
   *[other] The API server has { $count } active Pods, but the cache has { $cached }.
    }
ex_steady = The API server and the cache both have the desired number of Pods.
ex_other_surplus = { $count ->
    [one] Without expectations, the ReplicaSet has { $count } Pod instead of { $desired }.
   *[other] Without expectations, the ReplicaSet has { $count } Pods instead of { $desired }.
    }
