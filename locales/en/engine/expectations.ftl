## Key events

ex_event_start = The ReplicaSet controller writes Pods to the API server, but counts them in its cache. Watch events update that cache.
ex_event_end = End of the scenario. Active Pods: { $count }. Desired: { $desired }. Created in total: { $created }.
ex_event_lag = { $kind } watch events now reach the cache { $time } late.
ex_event_quota = A quota limits the number of Pods in the namespace to { $count }.
ex_event_fault = { $fault ->
    [lagEvents] New { $kind } watch events are no longer delayed.
    [loseEvents] A fault is injected: the informer will miss a { $kind } change.
    [relist] The informer lists every { $kind } again to correct its cache.
    [quota] The Pod quota is removed.
    [heedExpectations] The controller now checks its expectations.
    [ignoreExpectations] The controller now ignores its expectations, which a real controller never does.
   *[restartControllers] The controller restarts. It loses its expectations and lists all Pods again.
    }
ex_event_creates = { $count ->
    [1] A sync of { $name } counts { $cached } of { $desired } Pods in the cache. It expects 1 creation, and then sends the request.
   *[other] A sync of { $name } counts { $cached } of { $desired } Pods in the cache. It expects { $count } creations, and then sends the requests in batches.
    }
ex_event_deletes = The cached Pod count of { $name } is { $cached } instead of { $desired }. The sync picks { $count } to delete, and expects each deletion by name.
ex_event_waits = A sync counts the Pods: { $cached } cached, { $desired } desired. Its expectations are not satisfied, so it creates and deletes nothing.
ex_event_stale = The sync is requeued, because the cache is behind the controller's own writes.
ex_event_expired = The previous expectations were over 5 minutes old, so this sync trusts the cache again.
ex_event_lost = A watch event for { $name } is lost, so the cache misses this change.
ex_event_observed = { $change ->
    [creation] The watch events arrive, and the controller handles them one by one. Unobserved creations drop to { $count }.
   *[deletion] The watch events arrive, and the controller handles them one by one. Unobserved deletions drop to { $count }.
    }
ex_event_fulfilled = The controller observes the last expected change, so the next sync of { $name } can scale again.
ex_event_scaled = The replica count of ReplicaSet { $name } is set to { $count }.
ex_event_request = { $verb ->
    [create] A user creates { $object }.
    [delete] A user deletes { $object }.
   *[update] A user updates { $object }.
    }
ex_event_pods = { $count ->
    [1] Pod { $name }
   *[other] { $count } Pods
    }
ex_event_pod = { $change ->
    [created] The API server has stored { $pods }.
    [removed] The API server has removed { $pods }.
    [terminating] The API server has marked { $pods } for deletion. Terminating Pods do not count as active.
    [adopted] A ReplicaSet with a matching selector has adopted { $pods }.
   *[released] The ReplicaSet no longer owns { $pods }.
    }
ex_event_batch = { $count ->
    [1] Slow start batch { $number } sends 1 create request.
   *[other] Slow start batch { $number } sends { $count } create requests.
    }
ex_event_batch_failed = In a batch of { $size }, the API server rejects { $count }. The sync skips the remaining { $skipped } and is retried later.

## Figure

ex_figure_desired = { $name }: { $count } desired
ex_figure_active = { $count } active
ex_figure_in_flight = { $count } in flight
ex_figure_expectations = Expectations
ex_figure_batches = Slow start batches
ex_figure_no_batches = None yet
ex_figure_requests = { $created } created, { $rejected } rejected, { $unsent } not sent

## Labels

ex_lane_api = API server
ex_lane_watch = Watch events
ex_lane_cache = Informer cache
ex_state = { $state ->
    [pending] Not ready
    [ready] Ready
    [terminating] Terminating
    [finished] Succeeded or failed
    [added] ADDED event
    [modified] MODIFIED event
    [removed] DELETED event
   *[absent] Not present
    }
ex_counter_add = unobserved creations
ex_counter_del = unobserved deletions
ex_verdict = { $verdict ->
    [fulfilled] Satisfied
    [expired] Expired
    [waiting] Not satisfied
    [ignored] Ignored
   *[unset] Not set
    }
