## Key events

expectations_event_end = End of the scenario. Active Pods: { $count }. Desired: { $desired }. Created in total: { $created }.

## Picture

expectations_figure_with_expectations = With expectations
expectations_figure_version = { $check ->
    [on] and the stale cache check of Kubernetes 1.{ $minor }
    [off] Kubernetes 1.{ $minor }, stale cache check off
   *[equal] Kubernetes 1.{ $minor }
    }
expectations_figure_without_expectations = Without expectations
expectations_figure_hypothetical = { $omitted ->
    [both] and without that check (hypothetical)
   *[expectations] Hypothetical
    }
expectations_figure_replica_set_summary = ReplicaSet { $name }: { $desired } desired, { $stored } in the API server, { $cached } in the cache
expectations_figure_replicas = replicas: { $count }
expectations_figure_scale = Scale { $name } to { $count }
expectations_figure_quota = Quota: { $count }
expectations_figure_active_pods = { $count ->
    [one] { $count } Pod
   *[other] { $count } Pods
    }
expectations_figure_pods_in_state = { $state ->
    [extra] { $count } too many
    [terminating] +{ $count } terminating
   *[unowned] +{ $count } unowned
    }
expectations_figure_pod = Pod { $name }: { $state }
expectations_figure_requests = Requests
expectations_figure_rejected = { $count } rejected
expectations_figure_watch = Watch
expectations_figure_delay = delayed by { $time }
expectations_figure_arrival = { $event_type } in { $time }
expectations_figure_drops_events = { $count ->
    [1] drops next event
   *[other] drops next { $count } events
    }
expectations_figure_drops_add = drops next add
expectations_figure_drops_deletion = drops next deletion
expectations_figure_lost = lost
expectations_figure_event = Watch event for { $name }: { $event_type }
expectations_figure_controller = ReplicaSet controller
expectations_figure_cache = Cache
expectations_figure_expectations = Expectations
expectations_figure_creations = creations
expectations_figure_deletions = deletions
expectations_figure_expiry = until expiry
expectations_figure_work_queue = Work queue
expectations_figure_worker = Worker
expectations_figure_desired = Desired: { $count }
expectations_figure_actual = Found in the cache: { $count }
expectations_figure_sync = Last sync
expectations_figure_no_sync = None yet
expectations_figure_retry = retry in { $time }
expectations_figure_check_result = { $verdict ->
    [fulfilled] Expectations were satisfied
    [expired] Expectations expired
    [waiting] Expectations not satisfied
    [ignored] Expectations ignored
    [stale] Stale cache
   *[unset] Began with no expectations
    }
expectations_figure_pod_counts = { $cached } cached, { $desired } desired
expectations_figure_decision = { $decision ->
    [create] Create { $count }
    [delete] Delete { $count }
    [wait] Wait
    [requeue] Requeue
   *[nothing] Nothing to do
    }
expectations_figure_slow_start = Slow start
expectations_figure_created = { $created } of { $planned } created
expectations_figure_delete_requests = { $count ->
    [one] { $count } delete request sent
   *[other] { $count } delete requests sent
    }
expectations_figure_totals = { $created } created, { $rejected } rejected, { $unsent } not sent

## Labels

expectations_label_api_server = API server
expectations_label_watch_events = Watch events
expectations_label_informer_cache = Informer cache
expectations_figure_dated_sync = { $part ->
    [worker] Worker: sync at { $time }
   *[sync] Sync at { $time }
    }
expectations_figure_idle = Waiting for work
