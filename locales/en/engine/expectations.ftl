## Key events

expectations_event_fault = { $fault ->
    [loseEvents] The cache will miss that change.
    [relist] This corrects its cache.
    [ignoreExpectations] A real controller never ignores them.
   *[restartControllers] The controller loses its expectations, and lists all Pods again.
    }
expectations_event_expects_creations = { $count ->
    [1] A sync of { $name } counts { $cached } of { $desired } Pods in the cache. It expects 1 creation, and then sends the request.
   *[other] A sync of { $name } counts { $cached } of { $desired } Pods in the cache. It expects { $count } creations, and then sends the requests in batches.
    }
expectations_event_expects_deletions = The cached Pod count of { $name } is { $cached } instead of { $desired }. The sync picks { $count } to delete, and expects each deletion by name.
expectations_event_creates_without_expectations = A sync of { $name } counts { $cached } of { $desired } Pods in the cache, and requests { $count } more.
expectations_event_deletes_without_expectations = The cached Pod count of { $name } is { $cached } instead of { $desired }, so the sync deletes { $count }.
expectations_event_sync_waits = A sync counts the Pods: { $cached } cached, { $desired } desired. Its expectations are not satisfied, so it creates and deletes nothing.
expectations_event_stale_cache = The sync is requeued, because the cache is behind the controller's own writes.
expectations_event_expired = The previous expectations were over 5 minutes old, so this sync trusts the cache again.
expectations_event_watch_event_lost = A watch event for { $name } is lost, so the cache misses this change.
expectations_event_add_event_lost = A watch event is lost, so the cache lacks { $name }. If a MODIFIED event follows, it adds the Pod and counts as its creation.
expectations_event_observed = { $change ->
    [creation] The watch events arrive, and the controller handles them one by one. Unobserved creations drop to { $count }.
   *[deletion] The watch events arrive, and the controller handles them one by one. Unobserved deletions drop to { $count }.
    }
expectations_event_queued = A change reaches the cache, and { $name } enters the work queue.
expectations_event_dequeued = A worker takes { $name } from the work queue.
expectations_event_delivered = A watch event reaches the cache.
expectations_event_fulfilled = The controller observes the last expected change, so the next sync of { $name } can scale again.
expectations_event_scaled = The replica count of ReplicaSet { $name } is set to { $count }.
expectations_pod_name_or_count = { $count ->
    [1] Pod { $name }
   *[other] { $count } Pods
    }
expectations_event_pod_change = { $change ->
    [created] The API server has stored { $pods }.
    [removed] The API server has removed { $pods }.
    [terminating] The API server has marked { $pods } for deletion. Terminating Pods do not count as active.
    [adopted] A ReplicaSet with a matching selector has adopted { $pods }.
   *[released] The ReplicaSet no longer owns { $pods }.
    }
expectations_event_batch = { $number ->
    [1] Slow start sends 1 create request first. After each batch that succeeds, the next is twice as large.
   *[other] { $count ->
        [1] Slow start batch { $number } sends 1 create request.
       *[other] Slow start batch { $number } sends { $count } create requests.
        }
    }
expectations_event_batch_over_quota = In a batch of { $size }, the API server rejects { $count }, because the Pod quota of { $quota } is used up. The sync skips the remaining { $skipped } and is retried later.
expectations_event_batch_failed = In a batch of { $size }, the API server rejects { $count }. The sync skips the remaining { $skipped } and is retried later.

## Status and outcome

expectations_event_in_comparison_run = { $omitted ->
    [both] With neither safeguard: { $event }
   *[expectations] Without expectations: { $event }
    }
expectations_status_absent = The ReplicaSet does not exist at this step.
expectations_status_waiting = { $count ->
    [one] The controller will not scale until it observes { $count } more Pod change. The next watch event arrives in { $delay }.
   *[other] The controller will not scale until it observes { $count } more Pod changes. The next watch event arrives in { $delay }.
    }
expectations_status_no_pending_event = { $count ->
    [one] The controller expects { $count } more Pod change, but no watch event is pending. The expectations expire in { $delay }.
   *[other] The controller expects { $count } more Pod changes, but no watch event is pending. The expectations expire in { $delay }.
    }
expectations_status_expired = The expectations have expired, so the next sync can scale. Expiry itself does not trigger a sync.
expectations_status_mismatch = { $count ->
    [one] The ReplicaSet has { $count } active Pod instead of { $desired }.
   *[other] The ReplicaSet has { $count } active Pods instead of { $desired }.
    }
expectations_status_retry = { $count ->
    [one] After { $count } failure, the sync is retried in { $delay }.
   *[other] After { $count } failures, the sync is retried in { $delay }.
    }
expectations_status_stale_cache = { $count ->
    [one] The API server has { $count } active Pod, but the cache has { $cached }.
   *[other] The API server has { $count } active Pods, but the cache has { $cached }.
    }
expectations_status_steady = The API server and the cache both have the desired number of Pods.
expectations_status_idle = Time passes. The API server and the cache both have the desired number of active Pods.
expectations_status_expecting = { $count ->
    [one] The controller will not scale again until it observes { $count } more Pod change.
   *[other] The controller will not scale again until it observes { $count } more Pod changes.
    }
expectations_outcome = { $count ->
    [one] Outcome: { $count } Pod created, { $deleted } deleted, { $rejected } rejected
   *[other] Outcome: { $count } Pods created, { $deleted } deleted, { $rejected } rejected
    }
expectations_outcome_compared = { $count ->
    [one] Outcome: { $count } Pod created
   *[other] Outcome: { $count } Pods created
    } { $omitted ->
    [both] with both safeguards, { $count_without_expectations } with neither
   *[expectations] with expectations, { $count_without_expectations } without
    }
expectations_outcome_runaway = { $count ->
    [one] Outcome: { $count } Pod created
   *[other] Outcome: { $count } Pods created
    } { $omitted ->
    [both] with both safeguards. With neither, creations and deletions repeat.
   *[expectations] with expectations. Without them, creations and deletions repeat.
    }
expectations_conclusion = { $count ->
    [one] In total, the API server created { $count } Pod and removed { $removed }.
   *[other] In total, the API server created { $count } Pods and removed { $removed }.
    }
expectations_conclusion_without = { $omitted ->
    [both] Without expectations and the stale cache check of Kubernetes 1.{ $minor }
   *[expectations] Without expectations
    }
expectations_conclusion_check = To see expectations work alone, turn that check off in Settings.
expectations_conclusion_compared = { $first } { $without }, it created { $count } and removed { $removed }.
expectations_conclusion_runaway = { $first } { $without }, the controller creates too many Pods and then deletes too many. That cycle repeats, so the run was stopped after { $count } new Pods.
expectations_conclusion_same = { $first } { $without }, these numbers are the same.
expectations_conclusion_uncounted = The Pods of StatefulSets, DaemonSets and Jobs are not counted.
expectations_conclusion_terminating = ReplicaSet { $name } is Terminating, so its Pods are not replaced.

## Labels

expectations_counter_add = unobserved creations
expectations_counter_del = unobserved deletions
expectations_verdict = { $verdict ->
    [fulfilled] Satisfied
    [expired] Expired
    [waiting] Not satisfied
    [ignored] Ignored
   *[unset] Not set
    }
expectations_event_adoption_refused = The cache still has ReplicaSet { $name }, but a live read before the adoption finds that it is gone. The Pod is not adopted.
expectations_comparison_title = { $step ->
    [expectsCreations] { $omitted ->
        [both] With neither safeguard, a sync creates Pods
       *[expectations] Without expectations, a sync creates Pods
        }
    [expectsDeletions] { $omitted ->
        [both] With neither safeguard, a sync deletes Pods
       *[expectations] Without expectations, a sync deletes Pods
        }
    [repeats] { $omitted ->
        [both] With neither safeguard, { $count } more syncs try to create or delete Pods
       *[expectations] Without expectations, { $count } more syncs try to create or delete Pods
        }
   *[differs] { $omitted ->
        [both] Only the controller with both safeguards acts now
       *[expectations] Only the controller with expectations acts now
        }
    }
expectations_comparison_first = The runs first differ. { $title }
expectations_comparison_repeats = Each sync acts on its cache, without waiting to see the results of the earlier ones.
