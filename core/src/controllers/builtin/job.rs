//! The Job controller (upstream: `syncJob`, `isPodFailed`, `canRemoveFinalizer` and `handleSingleOrphanPod` in `job`).

use super::pods;
use crate::controllers::reconcile::{Reconciler, Sync, items, kinds::*, text};
use crate::model::Rule;
use crate::object::{Duration, Object, ObjectKey, PodPhase, Time, merge_fields};
use crate::workloads::controller_of;
use alloc::vec::Vec;
use serde_json::{Value, json};

const TRACKING: &str = "batch.kubernetes.io/job-tracking";

pub(super) const JOBS: Reconciler = Reconciler {
    name: "job",
    reads: &[
        (JOB, pods::WORKLOAD),
        (
            JOB,
            &[
                "spec.backoffLimit",
                "spec.completions",
                "spec.managedBy",
                "spec.parallelism",
                "spec.podFailurePolicy!",
                "spec.podReplacementPolicy",
                "spec.suspend",
                "status.active",
                "status.conditions.status",
                "status.conditions.type",
                "status.failed",
                "status.succeeded",
            ],
        ),
    ],
    finalizers: &[TRACKING],
    creates_pods: true,
    keys: |cx, object| {
        let tracked = cx.has_finalizer(object, TRACKING).then(|| object.key());
        tracked
            .into_iter()
            .chain(cx.self_or_controller(object, JOB))
            .collect()
    },
    fan_out: |cx, object| {
        let is_over =
            cx.is(object.kind, JOB) && (cx.active(object.key()).is_none() || is_finished(&cx.fields(object)));
        if is_over {
            cx.related(object.key()).map(Object::key).collect()
        } else {
            Vec::new()
        }
    },
    sync: |cx, key| {
        if cx.is(key.kind, POD) {
            sync_pod(cx, key)
        } else if cx.is(key.kind, JOB) {
            sync_job(cx, key)
        } else {
            None
        }
    },
    ..Reconciler::DEFAULT
};

fn is_finished(job: &Value) -> bool {
    items(&job["status"]["conditions"]).iter().any(|condition| {
        condition["status"] == "True"
            && matches!(
                text(&condition["type"]),
                "Complete" | "Failed" | "FailureTarget" | "SuccessCriteriaMet"
            )
    })
}

/// Whether `spec.managedBy` assigns the Job to another controller.
fn is_external(job: &Value) -> bool {
    !matches!(
        text(&job["spec"]["managedBy"]),
        "" | "kubernetes.io/job-controller"
    )
}

/// Whether the Job counts the pod as succeeded or failed.
fn has_ended(pod: &Object, job: &Value) -> bool {
    let spec = &job["spec"];
    let waits_for_kubelet = spec["podReplacementPolicy"] == "Failed" || !spec["podFailurePolicy"].is_null();
    pods::phase(pod).is_finished()
        || pod.meta.is_deleting() && (!waits_for_kubelet || pod.meta.grace_period_is_zero())
}

/// Counts a pod that has ended, and removes its finalizer.
fn sync_pod(cx: &mut Sync<'_>, key: ObjectKey) -> Option<()> {
    let pod = cx.get(key).filter(|pod| cx.has_finalizer(pod, TRACKING))?;
    if controller_of(pod).is_some() {
        cx.self_or_controller(pod, JOB)?;
    }
    if let Some(job) = cx.controller(pod) {
        let fields = cx.fields(job);
        let running = !job.meta.is_deleting() && !is_finished(&fields);
        if is_external(&fields) || running && !has_ended(pod, &fields) {
            return None;
        }
        let next = |counter: &str| pods::count(&fields["status"][counter], 0) + 1;
        // `backoff` models the controller's in-memory count of failures since the last success.
        let status = match pods::phase(pod) {
            PodPhase::Succeeded => json!({ "succeeded": next("succeeded"), "backoff": 0 }),
            _ => json!({ "failed": next("failed"), "backoff": next("backoff"), "failedAt": cx.now.0 }),
        };
        if running {
            cx.update(None, job, &json!({ "status": status }));
        }
    }
    cx.remove_finalizers(Rule("CTL-7"), pod, |one| one == TRACKING);
    Some(())
}

fn sync_job(cx: &mut Sync<'_>, key: ObjectKey) -> Option<()> {
    let (job, fields) =
        pods::managed(cx, key).filter(|(_, fields)| !is_finished(fields) && !is_external(fields))?;
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let owned = cx
        .related(key)
        .filter(|pod| cx.is(pod.kind, POD) && pods::is_controlled(pod, job));
    let (ended, active): (Vec<&Object>, Vec<&Object>) = owned.partition(|pod| has_ended(pod, &fields));
    if ended.iter().any(|pod| cx.has_finalizer(pod, TRACKING)) {
        return None;
    }
    if pods::count(&status["failed"], 0) > pods::count(&spec["backoffLimit"], 6) {
        active.iter().for_each(|pod| cx.delete(Rule("CTL-8"), pod));
        cx.update(
            None,
            job,
            &json!({ "status": { "conditions": [{ "type": "Failed", "status": "True" }] } }),
        );
        return None;
    }
    let (parallelism, succeeded) = (
        pods::count(&spec["parallelism"], 1),
        pods::count(&status["succeeded"], 0),
    );
    let desired = match &spec["completions"] {
        _ if spec["suspend"] == true => 0,
        Value::Null if succeeded > 0 => active.len(),
        Value::Null => parallelism,
        completions => pods::count(completions, 1)
            .saturating_sub(succeeded)
            .min(parallelism),
    };
    for pod in active.iter().skip(desired) {
        cx.remove_finalizers(Rule("CTL-7"), pod, |one| one == TRACKING);
        cx.delete(Rule("CTL-4"), pod);
    }
    if active.len() >= desired {
        return None;
    }
    if let Some(doublings) = pods::count(&status["backoff"], 0).checked_sub(1) {
        let delay = Duration::from_secs((10 << doublings.min(6)).min(600));
        cx.wait_until(Time(status["failedAt"].as_i64()?) + delay)?;
    }
    let mut template = spec["template"].clone();
    let finalizers = [items(&template["metadata"]["finalizers"]), &[TRACKING.into()]].concat();
    merge_fields(
        &mut template,
        &json!({ "metadata": { "finalizers": finalizers } }),
    );
    (active.len()..desired)
        .take(pods::BURST)
        .try_for_each(|_| pods::create(cx, job, &template, ""))
}
