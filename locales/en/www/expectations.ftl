## Toolbar and captions

expectations_charts_label = Expectations and Pods over simulated time. Idle periods are compressed.
expectations_picture = The ReplicaSet controller and the API server
expectations_preset_title = { $slug ->
    [behind] Stale cache
    [lost-add] Lost add event
    [expiry] Expectations expire
    [quota] Quota and slow start
    [scale-down] Scale down
    [lost-deletion] Lost deletion events
    [same-name] Pod recreated with the same name
    [two-sets] Overlapping selectors
    [label-away] Pod no longer matches the selector
    [adoption] Live read before adoption
    [restart] Controller restart
   *[burst] Burst of 600 Pods
    }
expectations_preset_summary = { $slug ->
    [behind] The ReplicaSet needs 3 Pods and has none. Each sync counts the Pods in the informer cache, a local copy that watch events update. Here they arrive 5 seconds late.
    [lost-add] The watch event for one new Pod is lost. Any later update of that Pod would repair the cache, but here none follows. After expectations expire in 5 minutes, the next sync creates an extra Pod. A relist corrects the cache.
    [expiry] Watch events take 6 minutes, but expectations expire after 5. The next sync then creates the Pods again. Expiry itself does not trigger a sync.
    [quota] The ReplicaSet needs 100 Pods, but for 20 seconds a quota allows only 10. Pods are created in batches that double in size until a request fails.
    [scale-down] The ReplicaSet scales from 6 to 3. Each deletion causes two watch events, so the controller tracks Pods by name to count it only once.
    [lost-deletion] The watch events for a deleted Pod are lost. While the controller waits for them, another Pod is deleted and is not replaced for almost 5 minutes.
    [same-name] A Pod is deleted and recreated with the same name before its watch events arrive. The controller still counts the deletion once.
    [two-sets] Two ReplicaSets have the same selector. Each ignores the other's Pods, and the first to patch a Pod without an owner adopts it.
    [label-away] A Pod's labels change so that the selector no longer matches. The ReplicaSet releases and replaces the Pod, which keeps running.
    [adoption] Before it adopts a Pod, the controller reads the ReplicaSet from the API server. The first Pod is adopted. The second is not, because the ReplicaSet then exists only in the cache.
    [restart] Expectations are kept in memory, so a restart clears them. No extra Pods are created, because the controller first lists all Pods again.
   *[burst] One sync creates at most 500 Pods, in batches of 1, 2, 4, 8 and so on.
    }
expectations_cluster_summary = This ReplicaSet is at rest. Select it, a Pod or the watch events to act on them.
expectations_step_limit = The simulation stopped at its limit of { $count } steps.
expectations_sets_in = ReplicaSets in { $name }
expectations_more = { $count } more
expectations_failed = The simulation stopped because of an internal error. Choose an example to start again.
expectations_no_replica_set = This cluster has no ReplicaSet with a selector and a Pod template. Open a dump that includes the spec of one.
expectations_none = This cluster has no ReplicaSet. Add a Deployment or a ReplicaSet in the Deletion view.
expectations_too_many_actions = A simulation can have at most { $count } of your actions. Select Start over to discard them.

## Menus in the picture

expectations_quota = Pod quota
expectations_no_quota = No quota
expectations_quota_of = At most { $count } Pods
expectations_create_pod = Create a matching Pod
expectations_create_pod_help = It matches the selector and has no owner
expectations_copy = Add a second ReplicaSet
expectations_copy_help = It has the same selector
expectations_api_server = API server
expectations_annotate = Trigger a sync
expectations_wait = Wait 5 minutes
expectations_wait_help = Advances the clock until the current expectations have expired
expectations_controller = ReplicaSet controller
expectations_scale = Scale { $name } to { $count }
expectations_delete_all = Delete all Pods
expectations_delete_all_help = Deletes its active Pods with a grace period of 0 seconds
expectations_delete = Delete Pod
expectations_recreate = Recreate Pod
expectations_recreate_help = Deletes it, then creates one with the same name and no owner
expectations_unlabel = Remove labels
expectations_lose_next = Drop the next event
expectations_lose_named = Drop the next event: { $kind } for { $name }
expectations_lose_next_help = The first Pod event to arrive is lost, even if it is already in flight
expectations_lose_add = Drop the next ADDED event
expectations_lose_deletion = Drop the next deletion's events
expectations_lose_deletion_help = Both the deletionTimestamp update and the DELETED event are lost
expectations_relist = Relist Pods
expectations_relist_help = Discards the events in flight and lists all Pods again
expectations_watch = Watch events
expectations_delay = Delay of { $kind } events sent from now on
expectations_no_delay = No delay

## Settings

expectations_compare = Compare without expectations
expectations_compare_help = Also run the scenario with a controller that ignores expectations and has no stale cache check
expectations_all_steps = All steps
expectations_all_steps_help = Back and Next stop at every step that changes the picture, not only at key steps
expectations_steps_empty = While its cache is up to date, the controller has nothing to wait for. Press Next to see what its expectations do when the cache lags.
expectations_by_request = Step by API request
expectations_by_request_help = Each step is one API request instead of a whole sync
expectations_consistency = Stale cache check (1.36+)
expectations_consistency_help = Since 1.36, a second safeguard requeues a sync while the cache is behind the controller's own writes. If you turn it off, as the examples do, the runs differ only in expectations.
expectations_choose_set = Choose a ReplicaSet
expectations_cancel = Cancel: { $action }
expectations_upcoming = Upcoming actions

## Charts and sync log

expectations_desired = desired
expectations_stored = in API server
expectations_cached = in cache
expectations_chart_without = { $omitted ->
    [both] with neither safeguard
   *[expectations] without expectations
    }
expectations_counters = Expectations
expectations_chart_pods = Pods
expectations_sync_time = Time
expectations_sync_pods = Cached / desired
expectations_sync_result = Result
expectations_syncs = Syncs
expectations_earlier = { $count ->
    [one] { $count } earlier entry
   *[other] { $count } earlier entries
    }
expectations_sync_created = { $count ->
    [one] Created { $done } of { $count } Pod.
   *[other] Created { $done } of { $count } Pods.
    }
expectations_sync_deleted = { $count ->
    [one] Deleted { $done } of { $count } Pod.
   *[other] Deleted { $done } of { $count } Pods.
    }
expectations_sync_claimed = { $count ->
    [one] Adopted or released { $count } Pod.
   *[other] Adopted or released { $count } Pods.
    }
expectations_sync_status = Updated the status.
expectations_sync_failed = Failed and requeued.
expectations_sync_stale = Requeued because the cache is stale.
expectations_sync_nothing = No changes.
expectations_step_title = { $event ->
    [request] The drain continues
    [created] Pods are created
    [terminating] Pods are Terminating
    [removed] Pods are removed
    [queued] The ReplicaSet is queued
    [dequeued] A sync starts
    [podReady] Pods are ready
    [scaled] The ReplicaSet is scaled
    [expectsCreations] Creations are expected
    [expectsDeletions] Deletions are expected
    [batch] A batch is sent
    [batchFailed] A batch fails
    [observed] Watch events arrive
    [fulfilled] Expectations are fulfilled
    [syncWaits] The sync waits
    [expired] Expectations expire
    [eventLost] A watch event is lost
    [adopted] Pods are adopted
    [adoptionRefused] A Pod is not adopted
   *[released] Pods are released
    }
expectations_step_caption = { $title }. { $cause }
expectations_suggestion = { $control ->
    [next] Press Next to delay watch events by { $delay } and scale { $name } to { $count } replicas. The controller must then count Pods that it has not seen yet.
   *[button] Delay watch events by { $delay } and scale { $name } to { $count } replicas.
    }
expectations_show_difference = Show the difference
expectations_counts_with = { $omitted ->
    [both] With both safeguards
   *[expectations] With expectations
    }
expectations_counts_without = { $omitted ->
    [both] With neither
   *[expectations] Without expectations
    }
expectations_counts_pods = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
    }
expectations_counts_surplus = { $count } too many
expectations_outcome_stopped = { $outcome }. That run was stopped after { $count } steps.
