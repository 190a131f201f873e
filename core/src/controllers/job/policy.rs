//! How a Job handles a failed pod: `podFailurePolicy` and `backoffLimitPerIndex` (upstream:
//! `matchPodFailurePolicy`, `isIndexFailed` and `getPodCreationInfoForIndependentIndexes` in `job`).

use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, pods};
use crate::model::Rule;
use crate::object::{Facts, Name, Object, PodPhase};
use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// The label with the index of a pod.
pub(super) const INDEX_LABEL: &str = "batch.kubernetes.io/job-completion-index";
/// The annotation with the number of earlier failures of a pod's index.
pub(super) const INDEX_FAILURES_ANNOTATION: &str = "batch.kubernetes.io/job-index-failure-count";
/// The exit code after SIGKILL. Every simulated container runs until its grace period ends.
const SIGKILL_EXIT_CODE: i64 = 137;

/// The action of the first rule of `podFailurePolicy` that matches the failed pod, or an empty string.
fn failure_policy_action<'v>(cx: &mut ReconcileContext<'_>, pod: &Object, spec: &'v Value) -> &'v str {
    let rules = json_array(&spec["podFailurePolicy"]["rules"]);
    let (Facts::Pod(facts), false) = (&pod.facts, rules.is_empty()) else {
        return "";
    };
    let was_running = facts.node != Name::EMPTY && !facts.phase.is_finished();
    // Pod GC adds `DisruptionTarget` to the pods of a removed Node. No kubelet reports their exit codes.
    let node = cx.key(NODE, Name::EMPTY, facts.node);
    let is_node_removed =
        was_running && node.is_some_and(|node| cx.get(node).is_none() && cx.last_known(node).is_some());
    let is_disruption_target = facts
        .detail
        .as_ref()
        .is_some_and(|detail| detail.condition(Name::DISRUPTION_TARGET).is_some());
    let fields = cx.fields(pod);
    let has_condition = |pattern: &Value| {
        let status = pattern["status"].as_str().unwrap_or("True");
        (is_node_removed || is_disruption_target) && pattern["type"] == "DisruptionTarget" && status == "True"
            || json_array(&fields["status"]["conditions"])
                .iter()
                .any(|condition| condition["type"] == pattern["type"] && condition["status"] == status)
    };
    let rule_matches = |rule: &&Value| match &rule["onExitCodes"] {
        Value::Null => json_array(&rule["onPodConditions"]).iter().any(has_condition),
        codes if cx.is_whole(pod) && facts.phase.is_finished() => {
            let statuses = ["containerStatuses", "initContainerStatuses"]
                .iter()
                .flat_map(|list| json_array(&fields["status"][list]));
            let named = statuses.filter(|status| {
                codes["containerName"].is_null() || codes["containerName"] == status["name"]
            });
            named
                .map(|status| &status["state"]["terminated"]["exitCode"])
                .any(|code| {
                    code.as_i64() > Some(0)
                        && json_array(&codes["values"]).contains(code) == (codes["operator"] == "In")
                })
        }
        codes => {
            let is_listed = json_array(&codes["values"])
                .iter()
                .any(|code| *code == SIGKILL_EXIT_CODE);
            was_running && !is_node_removed && is_listed == (codes["operator"] == "In")
        }
    };
    rules
        .iter()
        .find(rule_matches)
        .map_or("", |rule| json_str(&rule["action"]))
}

pub(super) fn has_backoff_limit_per_index(spec: &Value) -> bool {
    spec["backoffLimitPerIndex"].is_number()
}

fn completion_index(cx: &ReconcileContext<'_>, pod: &Object) -> Option<usize> {
    cx.label(pod, INDEX_LABEL)?.parse().ok()
}

/// Parses a list of indexes such as `1,3-5` into inclusive ranges.
fn parse_index_ranges(list: &Value) -> impl Iterator<Item = (usize, usize)> {
    json_str(list).split(',').filter_map(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some((
            first.parse::<u32>().ok()? as usize,
            last.parse::<u32>().ok()? as usize,
        ))
    })
}

/// Returns the changes to a Job's status after `pod` has succeeded or failed.
///
/// Some fields exist only in the simulation:
///
/// - `backoff` is the number of failures since the last success, and `failedAt` is the time of the latest failure.
///   Upstream keeps both in memory.
/// - `retries` has the same two values for each index. Upstream derives them from the failed pod.
/// - `failedByPolicy` means that a `FailJob` rule matched.
pub(super) fn status_patch_for_pod(cx: &mut ReconcileContext<'_>, pod: &Object, job: &Value) -> Value {
    let (spec, old_status) = (&job["spec"], &job["status"]);
    let increment = |counter: &Value| pods::count_or(counter, 0) + 1;
    let index = completion_index(cx, pod)
        .filter(|_| has_backoff_limit_per_index(spec) || old_status["indexed"] == true);
    let append_index = |status: &mut Value, field: &str, index: usize| {
        status[field] = format!("{},{index}", json_str(&old_status[field]))
            .trim_start_matches(',')
            .into();
    };
    if pods::phase(pod) == PodPhase::Succeeded {
        let mut status = json!({ "succeeded": increment(&old_status["succeeded"]), "backoff": 0 });
        if let Some(index) = index {
            append_index(&mut status, "completedIndexes", index);
        }
        return status;
    }
    let action = failure_policy_action(cx, pod, spec);
    let counts_as_failure = action != "Ignore";
    let mut status = json!({ "backoff": increment(&old_status["backoff"]), "failedAt": cx.now.0 });
    if counts_as_failure {
        status["failed"] = increment(&old_status["failed"]).into();
    }
    if action == "FailJob" {
        status["failedByPolicy"] = true.into();
    }
    if let Some(index) = index.filter(|_| has_backoff_limit_per_index(spec)) {
        let prior_failures =
            json_str(&cx.fields(pod)["metadata"]["annotations"][INDEX_FAILURES_ANNOTATION]).parse::<u32>();
        let (prior_failures, key) = (prior_failures.unwrap_or(0) as usize, index.to_string());
        if action == "FailIndex"
            || counts_as_failure && prior_failures >= pods::count_or(&spec["backoffLimitPerIndex"], 0)
        {
            append_index(&mut status, "failedIndexes", index);
        } else {
            let backoff =
                pods::count_or(&old_status["retries"][&key]["backoff"], prior_failures).saturating_add(1);
            let failures = prior_failures
                .saturating_add(counts_as_failure.into())
                .to_string();
            status["retries"][&key] =
                json!({ "failures": failures, "backoff": backoff, "failedAt": cx.now.0 });
        }
    }
    status
}

/// If the Job meets a failure condition, the id of the documented [`Rule`] that describes that condition.
pub(super) fn failure_rule(job: &Value) -> Option<Rule> {
    let (spec, status) = (&job["spec"], &job["status"]);
    let default_limit = if has_backoff_limit_per_index(spec) {
        usize::MAX
    } else {
        6
    };
    let failed_index_count = parse_index_ranges(&status["failedIndexes"])
        .fold(0, |sum: usize, (first, last)| {
            sum.saturating_add(last.saturating_sub(first)).saturating_add(1)
        });
    let finished_index_count = failed_index_count.saturating_add(pods::count_or(&status["succeeded"], 0));
    if status["failedByPolicy"] == true {
        Some(Rule("CTL-27"))
    } else if pods::count_or(&status["failed"], 0) > pods::count_or(&spec["backoffLimit"], default_limit) {
        Some(Rule("CTL-8"))
    } else if failed_index_count > pods::count_or(&spec["maxFailedIndexes"], usize::MAX)
        || failed_index_count > 0 && finished_index_count >= pods::count_or(&spec["completions"], 1)
    {
        Some(Rule("CTL-28"))
    } else {
        None
    }
}

/// The lowest indexes that have neither completed nor failed and have no active pod, up to `limit` of them.
pub(super) fn pending_indexes(
    cx: &ReconcileContext<'_>,
    job: &Value,
    active_pods: &[&Object],
    limit: usize,
) -> Vec<usize> {
    let status = &job["status"];
    let active_indexes = active_pods.iter().filter_map(|pod| completion_index(cx, pod));
    let mut excluded_ranges: Vec<(usize, usize)> = active_indexes.map(|index| (index, index)).collect();
    for field in ["completedIndexes", "failedIndexes"] {
        excluded_ranges.extend(parse_index_ranges(&status[field]));
    }
    let (mut pending, mut index) = (Vec::new(), 0);
    while index < pods::count_or(&job["spec"]["completions"], 1) && pending.len() < limit {
        match excluded_ranges
            .iter()
            .find(|(first, last)| (*first..=*last).contains(&index))
        {
            Some((_, last)) => index = *last,
            None => pending.push(index),
        }
        index = index.saturating_add(1);
    }
    pending
}
