total_number = { $count }
total_list = { $first }, { $second }
total_outcome = Outcome: { $totals }
total_deleted = { $count } deleted
total_lose_owner = { $count ->
    [one] { $count } loses an owner
   *[other] { $count } lose an owner
}
total_created = { $count } created
total_changed = { $count } changed
total_terminating = { $count } terminating
total_stuck = { $count } stuck
total_will_be_stuck = { $count } will be stuck
total_never_collected = { $count } never collected
total_stuck_elsewhere = { $count } stuck elsewhere

forecast_targets = If you delete
forecast_remove_target = Do not delete { $object }
forecast_empty = Delete an object to see a forecast.
forecast_revised = With your actions during the run
forecast_revised_verdict = After your further actions, the run is checked only for lost data and outages. Neither was found, but other harm is possible.
forecast_of_scenario = At the end of the run
forecast_scope = The counts cover only what you delete and the objects that this affects.
forecast_unrelated = { $count ->
    [one] They omit { $count } object that is deleted, changed or stuck even if you delete nothing.
   *[other] They omit { $count } objects that are deleted, changed or stuck even if you delete nothing.
}
forecast_list_objects = List the affected objects
forecast_released = These volumes lose their claim and keep their data.
data_loss_named = { $count } ({ $names })
data_loss_abbreviated = { $count } ({ $names } and { $more } more)
data_loss_later = { $now }, and { $later } more once operators remove their finalizers
forecast_warnings = Warnings

objects_search = Search, or filter: kind:pod ns:shop fate:stuck
objects_search_label = Search objects by name, kind, namespace or UID
objects_found = { $count ->
    [one] { $count } match
   *[other] { $count } matches
}
objects_truncated = The first { $count } of { $total } objects. Search to find the others.
objects_outcome_later = { $outcome } if finalized
objects_reason_unrelated = Not caused by this deletion. { $reason }

findings_affected = Affected objects
findings_remedies = What to do

details_title = Details
details_overview = Overview
details_history = History
details_absent = This object appears in owner references but is not among the loaded objects.
details_created = This object is created during the run.
details_implied_namespace = This Namespace is not in the dump. It is assumed to exist because it contains objects.
details_unaffected = This object is not affected.
details_unrelated = This happens even if you delete nothing.
details_reasons = Reasons and assumptions
details_now = { $terminating ->
    [yes] Now: Terminating, { $state }.
   *[no] Now: { $state }.
}
details_preview = Preview deletion
details_add_target = Add to the deletion
details_compare_policies = Compare policies
details_delete = Delete ({ $policy })
details_recreate = Re-create with the same name
details_add_owner = Add an owner by name…
details_manual_owner = Enter a reference manually
details_add_reference = Add reference
details_remove_owner = Remove the reference to { $owner }
details_add_finalizer = Add a finalizer, such as example.com/hold…
details_remove_finalizer = Remove finalizer { $finalizer }
details_labels = Labels
details_labels_about = One key=value per line
details_uid_about = Normally set by the API server. Owner references are updated to match.
details_duplicate = Duplicate
details_erase = Remove from the start
details_history_empty = No step of this run affects this object.
details_history_hint = Play a deletion to see the steps that affect this object.

scenario_expected_outcome = Expected: { $outcome }
scenario_actual_outcome = Actual: { $outcome }

collector_backlog = { $count ->
    [one] In this run, attemptToDelete holds at most 1 item, which takes { $time }.
   *[other] In this run, attemptToDelete fills to { $count } items, and the workers need { $time } for them.
}
collector_no_limit = No limit
collector_flags_about = The workers share one limit: the collector may send twice --kube-api-qps requests per second, after a first burst. Each dependent takes two requests.
advanced_collector = Collector metrics

summary_title = Cluster summary
summary_question = What would a deletion remove?
summary_suggestions = Choose an object to see its graph and forecast. Deletions are only simulated.
summary_no_suggestions = Search for an object to see its graph and forecast. Deletions are only simulated.
summary_search = Find another object
summary_whole_cluster = Show the whole cluster
summary_read = { $count ->
    [0] { $objects }
    [one] { $objects } in { $count } namespace
   *[other] { $objects } in { $count } namespaces
}
summary_more_kinds = { $count ->
    [one] and { $count } more kind
   *[other] and { $count } more kinds
}
summary_open_findings = Show causes and fixes
suggestion_namespace = { $count ->
    [one] Contains { $count } object
   *[other] Contains { $count } objects
}
suggestion_namespace_claims = { $count ->
    [one] Contains { $objects }, including { $count } volume claim
   *[other] Contains { $objects }, including { $count } volume claims
}
suggestion_claims = { $count ->
    [one] Owns { $count } volume claim
   *[other] Owns { $count } volume claims
}
suggestion_dependents = { $count ->
    [one] Has { $count } dependent
   *[other] Has { $count } direct and indirect dependents
}
suggestion_crd = { $count ->
    [one] Defines { $count } custom resource
   *[other] Defines { $count } custom resources
}
