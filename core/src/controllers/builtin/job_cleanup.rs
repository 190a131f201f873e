//! The controllers that delete finished Jobs (upstream: `processJob` in `ttlafterfinished`, and `cleanupFinishedJobs`
//! in `cronjob`). They react only to Jobs that finish during the simulation. CronJob schedules do not fire.

use super::{job, job_policy, pods};
use crate::controllers::reconcile::{ReconcileContext, Reconciler, items, kinds::*, text};
use crate::model::{DeleteOptions, Policy, Rule};
use crate::object::{Duration, Object, ObjectKey, Time};
use alloc::vec::Vec;
use serde_json::json;

const CRON_JOB: GroupKind = ("batch", "CronJob");
/// The longest TTL that is simulated. A longer one would outlast the time limit of a forecast.
const MAX_TTL_S: i64 = 28 * 24 * 3600;

pub(super) const TTL_AFTER_FINISHED: Reconciler = Reconciler {
    name: "ttl-after-finished",
    reads: &[(JOB, &["spec.ttlSecondsAfterFinished"])],
    fan_out: job_key,
    sync: expire,
    ..Reconciler::DEFAULT
};

pub(super) const CRON_JOBS: Reconciler = Reconciler {
    name: "cronjob",
    reads: &[
        (
            CRON_JOB,
            &["spec.failedJobsHistoryLimit", "spec.successfulJobsHistoryLimit"],
        ),
        (JOB, &["status.startTime"]),
    ],
    fan_out: job_key,
    sync: trim_history,
    ..Reconciler::DEFAULT
};

fn job_key(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    Vec::from_iter(cx.self_or_controller(object, JOB))
}

/// Returns `Some(true)` if the Job failed, `Some(false)` if it succeeded, and `None` if it has not finished. A Job is
/// not finished until all its pods have stopped.
fn finished_as_failed(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<bool> {
    let fields = cx.fields(object);
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let has = |kind: &str| {
        items(&status["conditions"])
            .iter()
            .any(|one| one["type"] == kind && one["status"] == "True")
    };
    // The simulated Job controller never writes `Complete`, and writes no `Failed` in a terminating namespace.
    let failed = has("Failed") || !has("Complete") && job_policy::failure_rule(&fields).is_some();
    let succeeded = pods::count_or(&status["succeeded"], 0) >= pods::count_or(&spec["completions"], 1);
    if !(failed || succeeded || has("Complete")) {
        return None;
    }
    let mut owned = cx.pods_related_by(job::JOBS.name, object.key());
    let is_pending = |pod: &Object| !pods::has_stopped(pod) || cx.has_finalizer(pod, job::TRACKING_FINALIZER);
    (!owned.any(|pod| pods::is_controlled(pod, object) && is_pending(pod))).then_some(failed)
}

/// The Job, if it was created during the run or one of its pods has ended during the run.
fn changed_job<'a>(cx: &mut ReconcileContext<'a>, key: ObjectKey) -> Option<&'a Object> {
    // The Job controller sets the simulation-only field `status.backoff` when it counts a pod.
    cx.active(key)
        .filter(|job| !cx.is_from_snapshot(job) || cx.fields(job)["status"]["backoff"].is_number())
}

fn expire(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let job = changed_job(cx, key)?;
    let fields = cx.fields(job);
    let ttl = fields["spec"]["ttlSecondsAfterFinished"]
        .as_i64()
        .filter(|ttl| (0..=MAX_TTL_S).contains(ttl))?;
    finished_as_failed(cx, job)?;
    // `status.finishedAt` exists only in the simulation. It records when the TTL starts.
    let Some(finished) = fields["status"]["finishedAt"].as_i64() else {
        cx.update(None, job, &json!({ "status": { "finishedAt": cx.now.0 } }));
        return None;
    };
    cx.wait_until(Time(finished) + Duration::from_secs(ttl))?;
    delete(cx, Rule("CTL-29"), job, Policy::Foreground);
    Some(())
}

fn trim_history(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let job = changed_job(cx, key)?;
    let cron_job = cx.controller(job).filter(|owner| cx.is(owner.kind, CRON_JOB))?;
    let fields = cx.fields(cron_job);
    fields["spec"].as_object()?;
    let failed = finished_as_failed(cx, job)?;
    let limit = if failed {
        pods::count_or(&fields["spec"]["failedJobsHistoryLimit"], 1)
    } else {
        pods::count_or(&fields["spec"]["successfulJobsHistoryLimit"], 3)
    };
    let mut history = Vec::new();
    for other in cx.list(JOB, Some(key.namespace)) {
        if pods::is_controlled(other, cron_job) && finished_as_failed(cx, other) == Some(failed) {
            history.push((cx.fields(other), other));
        }
    }
    // Start times are in UTC, so they sort as text. A Job without a start time counts as the newest.
    let order = |position: usize| {
        let (fields, job) = &history[position];
        let started = text(&fields["status"]["startTime"]);
        (started.is_empty(), started, cx.text(job.meta.name))
    };
    let is_surplus = |one: &usize| {
        (0..history.len())
            .filter(|other| order(*other) > order(*one))
            .count()
            >= limit
    };
    let surplus: Vec<usize> = (0..history.len()).filter(is_surplus).collect();
    for position in surplus {
        delete(cx, Rule("CTL-30"), history[position].1, Policy::Background);
    }
    Some(())
}

fn delete(cx: &mut ReconcileContext<'_>, rule: Rule, job: &Object, policy: Policy) {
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
