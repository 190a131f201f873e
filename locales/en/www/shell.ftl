app_views = Views
app_objects = { $count ->
    [one] { $count } object
   *[other] { $count } objects
}
app_close = Close
app_cancel = Cancel
app_copy = Copy
app_copied = Copied
app_copy_failed = The browser blocked access to the clipboard.
app_save_failed = The browser blocked the download.
app_more = { $count } more
app_sentence = { $text }.
app_sentence_with_objects = { $text } ({ $objects }).

progress_computing = Simulating…
progress_cancelled = Cancelled
progress_resume = Resume simulation
progress_reading = Reading…
progress_discovering = Discovering API resources…
progress_listing = { $count ->
    [one] Reading the cluster… { $done } of { $total } resources, { $count } object
   *[other] Reading the cluster… { $done } of { $total } resources, { $count } objects
}
progress_syncing = Syncing controller caches…
progress_forecasting = { $count ->
    [one] Forecasting… { $count } step
   *[other] Forecasting… { $count } steps
}
progress_simulating = { $count ->
    [one] Simulating… { $count } step
   *[other] Simulating… { $count } steps
}

duration_ago = { $duration } ago
duration_from_now = in { $duration }

version_title = Kubernetes version
version_lead = The simulation follows the behavior of this Kubernetes version. Selecting another version runs it again.
version_older = Results for 1.{ $minor } may be less accurate: only newer versions were compared with the Kubernetes source line by line.
version_hint = Select another version to see the differences.
version_changes = Changes from 1.{ $from } to 1.{ $to }
version_same = No known differences.
version_outcomes = Outcomes and timing
version_requests = Requests, retries, status codes and messages
version_not_simulated = Not simulated
version_inferred = inferred

controllers_selected = Controllers: { $selected } of { $total }
controllers_about = The selection applies to the open cluster. For a dump, the node controllers run only in the Nodes view.
controllers_of_scenario = The scenario file selects the controllers.
controllers_select_all = Select all

rule_title = Rule { $rule }
rule_upstream = Source in Kubernetes { $version }:
rule_simulator = This rule is defined by the simulator, not by Kubernetes.
lesson_link = The lesson that explains this
article_link = Read why this happens
