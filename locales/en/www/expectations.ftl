## Toolbar and captions

ex_settings = Settings
ex_charts = Charts
ex_charts_label = Expectations and Pods over simulated time. Idle periods are compressed.
ex_reset_help = Discard your actions and restart the scenario
ex_reset = Reset
ex_picture = The ReplicaSet controller and the API server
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
    [behind] The cache sees 3 new Pods 5 seconds late. Expectations count them, so the next sync does not create them again.
    [lost-add] The watch event for one new Pod is lost. Any later update of that Pod would repair the cache, but here none follows. After expectations expire in 5 minutes, the next sync creates an extra Pod. A relist corrects the cache.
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
ex_cluster_summary = This ReplicaSet and its Pods run alone, without a Deployment. Try delaying the watch events and then scaling up.
ex_step_limit = The simulation stopped at its limit of { $count } steps.
ex_sets_in = ReplicaSets in { $name }
ex_more = { $count } more
ex_presets = Examples
ex_failed = The simulation stopped because of an internal error. Choose an example to start again.
ex_no_replica_set = The open cluster has no ReplicaSet { $name } with a selector and a Pod template. Open a dump that includes its spec.
ex_too_many_actions = A simulation can have at most { $count } of your actions. Select Reset to start again.

## Menus in the picture

ex_quota = Pod quota
ex_no_quota = No quota
ex_quota_of = At most { $count } Pods
ex_create_pod = Create a matching Pod
ex_create_pod_help = It matches the selector and has no owner
ex_copy = Add a second ReplicaSet
ex_copy_help = It has the same selector
ex_api_server = API server
ex_annotate = Trigger a sync
ex_wait = Wait 5 minutes
ex_wait_help = Advances the clock until the current expectations have expired
ex_restart = Restart the controller
ex_restart_help = Clears the cache, work queue and expectations, and removes watch delays
ex_controller = ReplicaSet controller
ex_scale = Scale { $name } to { $count }
ex_delete_all = Delete all Pods
ex_delete_all_help = Deletes its active Pods with a grace period of 0 seconds
ex_delete = Delete Pod
ex_recreate = Recreate Pod
ex_recreate_help = Deletes it, then creates one with the same name and no owner
ex_unlabel = Remove labels
ex_lose_next = Drop the next event
ex_lose_named = Drop the next event: { $kind } for { $name }
ex_lose_next_help = The first Pod event to arrive is lost, even if it is already in flight
ex_lose_add = Drop the next ADDED event
ex_lose_deletion = Drop the next deletion's events
ex_lose_deletion_help = Both the deletionTimestamp update and the DELETED event are lost
ex_relist = Relist Pods
ex_relist_help = Discards the events in flight and lists all Pods again
ex_watch = Watch events
ex_delay = Delay of { $kind } events sent from now on
ex_no_delay = No delay

## Settings

ex_compare = Compare without expectations
ex_compare_help = Also run the scenario with a controller that ignores expectations
ex_all_steps = All steps
ex_all_steps_help = Back and Next stop at every step, not only at key steps
ex_by_request = Step by API request
ex_by_request_help = Each step is one API request instead of a whole sync
ex_consistency = Stale cache check (1.36+)
ex_consistency_help = Since 1.36, a sync is requeued while the cache is behind the controller's own writes. The examples turn this off to show expectations alone.
ex_choose_set = Choose a ReplicaSet
ex_cancel = Cancel: { $action }
ex_upcoming = Upcoming actions
ex_lag = Set the { $kind } watch delay to { $delay }
ex_set_quota = Set the Pod quota to { $count }
ex_remove_quota = Remove the Pod quota

## Charts and sync log

ex_desired = desired
ex_stored = in API server
ex_cached = in cache
ex_chart_without = without expectations
ex_counters = Expectations
ex_chart_pods = Pods
ex_sync_time = Time
ex_sync_pods = Cached / desired
ex_sync_result = Result
ex_syncs = Syncs
ex_earlier = { $count ->
    [one] { $count } earlier entry
   *[other] { $count } earlier entries
    }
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
ex_sync_failed = Failed and requeued.
ex_sync_stale = Requeued because the cache is stale.
ex_sync_nothing = No changes.
