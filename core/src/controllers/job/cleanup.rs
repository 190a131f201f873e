//! The controllers that delete finished Jobs (upstream: `processJob` in `ttlafterfinished`, and `cleanupFinishedJobs`
//! in `cronjob`). In a snapshot, they react only to what changes during the simulation.

use super::policy;
use crate::controllers::reconcile::{ReconcileContext, Reconciler, json_array, json_str, kinds::*, pods};
use crate::model::{ControllerId, DeleteOptions, Policy, Rule};
use crate::object::{Duration, Object, ObjectKey, Time, parse_api_time};
use alloc::vec::Vec;
use serde_json::json;

const HISTORY_LIMITS: [&str; 2] = ["failedJobsHistoryLimit", "successfulJobsHistoryLimit"];
const TTL: &str = "ttlSecondsAfterFinished";
/// The longest TTL that is simulated. A longer one would outlast the default time limit of a simulation run.
const MAX_TTL_S: i64 = 28 * 24 * 3600;

pub(crate) const TTL_AFTER_FINISHED: Reconciler = Reconciler {
    id: ControllerId::TtlAfterFinished,
    reads: &[(
        JOB,
        &[
            "spec.ttlSecondsAfterFinished",
            "status.conditions.lastTransitionTime",
        ],
    )],
    related_keys: job_key,
    sync: delete_after_ttl,
    ..Reconciler::DEFAULT
};

fn job_key(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    Vec::from_iter(cx.own_or_controller_key(object, JOB))
}

/// Like [`job_key`], and for a CronJob with a changed limit, its Jobs.
pub(super) fn history_keys(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    if !cx.is_kind(object.kind, CRON_JOB) || !has_changed(cx, object, &HISTORY_LIMITS) {
        return job_key(cx, object);
    }
    let jobs = cx.list(JOB, Some(object.meta.namespace));
    Vec::from_iter(
        jobs.filter(|job| pods::is_controlled_by(job, object))
            .map(Object::key),
    )
}

/// Whether one of these fields of `spec` differs from what was loaded.
fn has_changed(cx: &mut ReconcileContext<'_>, object: &Object, keys: &[&str]) -> bool {
    let (initial, current) = (cx.initial_fields(object), cx.fields(object));
    keys.iter()
        .any(|key| initial["spec"][key] != current["spec"][key])
}

/// Returns `Some(true)` if the Job failed, `Some(false)` if it succeeded, and `None` if it has not finished. A Job is
/// not finished until all its pods have stopped.
pub(super) fn has_failed_if_finished(cx: &mut ReconcileContext<'_>, job: &Object) -> Option<bool> {
    let fields = cx.fields(job);
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let has_condition = |condition_type: &str| {
        json_array(&status["conditions"])
            .iter()
            .any(|condition| condition["type"] == condition_type && condition["status"] == "True")
    };
    // The Job controller writes `Complete` only for a whole Job, and no `Failed` in a terminating namespace.
    let failed =
        has_condition("Failed") || !has_condition("Complete") && policy::failure_rule(&fields).is_some();
    let succeeded = pods::count_or(&status["succeeded"], 0) >= pods::count_or(&spec["completions"], 1);
    if !(failed || succeeded || has_condition("Complete")) {
        return None;
    }
    let mut related_pods = cx.pods_indexed_by_reconciler(ControllerId::Job, job.key());
    let is_unfinished =
        |pod: &Object| !pods::has_stopped(pod) || cx.has_finalizer(pod, super::TRACKING_FINALIZER);
    (!related_pods.any(|pod| pods::is_controlled_by(pod, job) && is_unfinished(pod))).then_some(failed)
}

/// Whether the Job is not from a snapshot, or one of its pods has ended during the run.
fn has_run(cx: &mut ReconcileContext<'_>, job: &Object) -> bool {
    // The Job controller sets the simulation-only field `status.backoff` when it records a finished pod in the status.
    !cx.is_from_snapshot(job) || cx.fields(job)["status"]["backoff"].is_number()
}

/// The time at which a Job finished, from its `Complete` or `Failed` condition (upstream: `jobFinishTime`).
///
/// If no condition has a time, this is when the controller first saw that the Job had finished. For a Job that had
/// already finished in the snapshot, it is the start of the simulation.
fn finish_time(cx: &mut ReconcileContext<'_>, job: &Object) -> Time {
    let fields = cx.fields(job);
    let stated_time = json_array(&fields["status"]["conditions"])
        .iter()
        .find_map(|condition| {
            let is_final = ["Complete", "Failed"].contains(&json_str(&condition["type"]))
                && condition["status"] == "True";
            let unix_s = parse_api_time(condition["lastTransitionTime"].as_str().filter(|_| is_final)?)?;
            Some(Time::START + Duration::from_secs(unix_s.saturating_sub(cx.epoch_unix_s?)))
        });
    let first_seen = if has_run(cx, job) { cx.now } else { Time::START };
    stated_time.unwrap_or(*cx.job_finish_times.entry(job.meta.uid).or_insert(first_seen))
}

fn delete_after_ttl(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let job = cx
        .get_active(key)
        .filter(|job| has_run(cx, job) || has_changed(cx, job, &[TTL]))?;
    has_failed_if_finished(cx, job)?;
    // The time is needed if a TTL is added later.
    let (finish_time, fields) = (finish_time(cx, job), cx.fields(job));
    let ttl_s = fields["spec"][TTL]
        .as_i64()
        .filter(|ttl_s| (0..=MAX_TTL_S).contains(ttl_s))?;
    // `status.finishedAt` exists only in the simulation. It records when the TTL starts.
    let Some(finished_at) = fields["status"]["finishedAt"].as_i64() else {
        cx.update_fields(None, job, &json!({ "status": { "finishedAt": finish_time.0 } }));
        return None;
    };
    cx.wait_until(Time(finished_at) + Duration::from_secs(ttl_s))?;
    delete(cx, Rule("CTL-29"), job, Policy::Foreground);
    Some(())
}

pub(super) fn trim_history(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let job = cx.get_active(key)?;
    let cron_job = cx
        .controller(job)
        .filter(|owner| cx.is_kind(owner.kind, CRON_JOB))?;
    if !has_run(cx, job) && !has_changed(cx, cron_job, &HISTORY_LIMITS) {
        return None;
    }
    let fields = cx.fields(cron_job);
    // The API server sets both limits, so a snapshot that has neither has only the CronJob's metadata.
    if fields["spec"].is_null() && cx.is_from_snapshot(cron_job) {
        return None;
    }
    let failed = has_failed_if_finished(cx, job)?;
    let limit = if failed {
        pods::count_or(&fields["spec"]["failedJobsHistoryLimit"], 1)
    } else {
        pods::count_or(&fields["spec"]["successfulJobsHistoryLimit"], 3)
    };
    let mut history = Vec::new();
    for other in cx.list(JOB, Some(key.namespace)) {
        if pods::is_controlled_by(other, cron_job) && has_failed_if_finished(cx, other) == Some(failed) {
            history.push((cx.fields(other), other));
        }
    }
    // Start times are in UTC, so they sort as text. A Job without a start time counts as the newest.
    let sort_key = |position: usize| {
        let (fields, job) = &history[position];
        let start_time = json_str(&fields["status"]["startTime"]);
        let started_in_run = fields["status"]["startedAt"].as_i64();
        (
            start_time.is_empty(),
            start_time,
            started_in_run,
            cx.text(job.meta.name),
        )
    };
    let is_surplus = |position: &usize| {
        (0..history.len())
            .filter(|other| sort_key(*other) > sort_key(*position))
            .count()
            >= limit
    };
    let surplus_positions: Vec<usize> = (0..history.len()).filter(is_surplus).collect();
    for position in surplus_positions {
        delete(cx, Rule("CTL-30"), history[position].1, Policy::Background);
    }
    Some(())
}

pub(super) fn delete(cx: &mut ReconcileContext<'_>, rule: Rule, job: &Object, policy: Policy) {
    if !job.meta.is_deleting() {
        cx.delete_with(
            rule,
            job,
            DeleteOptions {
                policy: Some(policy),
                ..DeleteOptions::default()
            },
        );
    }
}
