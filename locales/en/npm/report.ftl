run_passed = ok      { $title }
run_failed = FAILED  { $title }
run_quiescent = Steady state after { $time }, { $steps ->
        [one] 1 step
       *[other] { $steps } steps
    }
run_stopped = Simulation stopped at { $time }, { $steps ->
        [one] 1 step
       *[other] { $steps } steps
    }
run_checks = { $passed } of { $total ->
        [one] 1 check
       *[other] { $total } checks
    } passed
run_mismatch = { $ref }: expected { $expected }, got { $actual }
run_keeps_an_owner = left with another owner
run_zone_stopped = Zone { $zone } is in the state { $state } from { $time }, with { $notReady } of { $size } nodes not ready. Its eviction rate is 0, so pods on nodes without a NoExecute taint are not evicted.
run_zone_rate = Zone { $zone } is in the state { $state } from { $time }, with { $notReady } of { $size } nodes not ready. Its eviction rate is { $rate } nodes per second.
run_evicted = { $ref } was evicted at { $time }.
run_peak = The number of pods peaks at { $count }, at { $time }. This includes terminating pods.
run_peak_surge = The number of pods peaks at { $count }, at { $time }. This includes terminating pods, which do not count against a Deployment's maxSurge.
run_more = The JSON output lists { $count } more.
run_outcome = { $fate }
run_lesson_columns = passed | line | field | result
run_check_heading = Expected results
run_check_columns = passed | object | expected | actual
run_zone_heading = Zones
run_zone_columns = time | zone | state | nodes not ready | nodes tainted per second
run_object_heading = Objects
run_object_columns = object | outcome | time | cause | blocked by
run_rejected_heading = Rejected requests
run_rejected_columns = time | request | status code | message | rule
run_notes_heading = Notes
hash_heading = Template hashes
hash_columns = object | Kubernetes | hash | ReplicaSet
hash_label_matches = The label { $label } matches the hash computed by { $versions }.
hash_label_unexplained = No supported Kubernetes version produces the label { $label } from this template with a collisionCount up to { $max }. The labels of a newer cluster cannot be checked.
hash_label_newer_cluster = The label { $label } cannot be checked, because the cluster runs Kubernetes { $version }, which is newer than every supported version.
hash_version_with_count = Kubernetes { $version } with collisionCount { $count }
hash_comparison = { $first } compared with { $second }
hash_comparison_columns = field | first template | second template
hash_hidden = (hidden)
revision_heading = Revisions of { $ref }
revision_numbered = { $name } (revision { $revision })
revision_unmatched = { $kind } { $name } (no matching { $revisionKind })
revision_columns = field | change | before | after
revision_change = { $change }
revision_equal = The templates are equal.
revision_not_compared = The templates cannot be compared: one has invalid or unknown fields.
revision_no_earlier = The input has no earlier revision to compare with for { $refs }.
run_unchecked = { $title }
run_trace_heading = Trace
run_and_more = { $names } and { $count } more
run_action = At { $time }, { $title }.
run_controller_request = { $verb ->
    [conflict] At { $time }, the API server refuses the garbage collector's deletion of { $objects } with status 409, because of a change since the collector's decision.
    [evict] At { $time }, the drain evicts { $objects }.
    [create] At { $time }, the { $by } controller creates { $objects }.
   *[delete] At { $time }, the { $by } controller deletes { $objects }.
    }
run_removed = At { $time }, the deletion of { $objects } ends.
run_repeated = { $sentence } The same happens for { $count } more pods, the last at { $time }.
run_owner_change = { $cause ->
    [added-controller] At { $time }, { $owner } adopts { $objects }.
    [removed-controller] At { $time }, { $owner } releases { $objects }.
    [removed-garbagecollector] At { $time }, the garbage collector removes the reference from { $objects } to { $owner }.
    [removed-client] At { $time }, your request leaves out the reference from { $objects } to { $owner }, which removes it.
   *[added-client] At { $time }, your request makes { $owner } an owner of { $objects }.
    }
run_warning = At { $time }, the Warning { $reason } is recorded for { $objects }: { $message }
run_evictions_refused = { $count ->
    [one] The API server refused the eviction of { $ref } once.
   *[other] The API server refused the eviction of { $ref } { $count } times.
    }
