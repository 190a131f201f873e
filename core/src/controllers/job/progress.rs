//! The start, deadline and end of a whole Job (upstream: `syncJob`, `pastActiveDeadline` and
//! `pastBackoffLimitOnFailure` in `job`).
//!
//! The fields `status.startedAt`, `status.endedAt` and `status.indexed` exist only in the simulation.

use super::policy;
use crate::controllers::reconcile::{ReconcileContext, pods, values_at_path};
use crate::model::Rule;
use crate::object::{Duration, Object, ObjectKey, Time};
use serde_json::{Value, json};

/// When the Job has been active for too long.
fn deadline(cx: &mut ReconcileContext<'_>, job: &Object) -> Option<Time> {
    let start = Time(cx.fields(job)["status"]["startedAt"].as_i64()?);
    Some(start + Duration::from_secs(cx.manifest(job)["spec"]["activeDeadlineSeconds"].as_i64()?))
}

pub(super) fn watch_deadline(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let job = cx
        .get_active(key)
        .filter(|found| cx.is_whole(found) && !super::is_finished(&cx.fields(found)))?;
    deadline(cx, job).map(|time| cx.wake_at(time))
}

/// Starts or ends the Job. Returns `None` if this sync must not manage its pods.
pub(super) fn advance(cx: &mut ReconcileContext<'_>, job: &Object, active_pods: &[&Object]) -> Option<()> {
    let (fields, now) = (cx.fields(job), cx.workload_time());
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let is_running = spec["suspend"] != true;
    if is_running != status["startedAt"].is_number() {
        let is_indexed = cx.manifest(job)["spec"]["completionMode"] == "Indexed";
        cx.update_fields(
            None,
            job,
            &json!({ "status": { "startedAt": is_running.then_some(now.0), "indexed": is_indexed } }),
        );
        return (!is_indexed).then_some(());
    }
    let mut restart_count = 0;
    for pod in active_pods {
        for path in [
            "status.containerStatuses.restartCount",
            "status.initContainerStatuses.restartCount",
        ] {
            restart_count += values_at_path(&cx.fields(pod), path)
                .iter()
                .map(|count| pods::count_or(count, 0))
                .sum::<usize>();
        }
    }
    let has_restarted_too_often = restart_count >= pods::count_or(&spec["backoffLimit"], 6).max(1);
    let is_complete = active_pods.is_empty()
        && pods::count_or(&status["succeeded"], 0) >= pods::count_or(&spec["completions"], 1);
    let failure = policy::failure_rule(&fields).or(has_restarted_too_often.then_some(Rule("CTL-8")));
    let (rule, reason) = match failure {
        Some(rule @ Rule("CTL-8")) => (rule, "BackoffLimitExceeded"),
        Some(rule @ Rule("CTL-27")) => (rule, "PodFailurePolicy"),
        Some(rule) => (rule, "FailedIndexes"),
        None if is_complete => (Rule("CTL-50"), "CompletionsReached"),
        None if deadline(cx, job).is_some_and(|time| time <= now) => (Rule("CTL-51"), "DeadlineExceeded"),
        None => return Some(()),
    };
    active_pods.iter().for_each(|pod| cx.delete(rule, pod));
    let types = if rule == Rule("CTL-50") {
        ["SuccessCriteriaMet", "Complete"]
    } else {
        ["FailureTarget", "Failed"]
    };
    let conditions = types.map(|name| json!({ "type": name, "status": "True", "reason": reason }));
    let failed = Some(pods::count_or(&status["failed"], 0) + active_pods.len()).filter(|count| *count > 0);
    cx.update_fields(
        Some(rule),
        job,
        &json!({ "status": { "conditions": conditions, "endedAt": now.0, "failed": failed } }),
    );
    None
}

/// The labels that the API server adds to the Job's template, unless the Job has its own selector.
pub(super) fn pod_labels(cx: &ReconcileContext<'_>, job: &Object) -> Option<Value> {
    let (name, uid) = (cx.text(job.meta.name), cx.text(job.meta.uid));
    (cx.is_whole(job) && cx.manifest(job)["spec"]["manualSelector"] != true).then(|| {
        json!({ pods::JOB_UID_LABEL: uid, "batch.kubernetes.io/job-name": name, "controller-uid": uid, "job-name": name })
    })
}
