//! The Job controller (upstream: `syncJob`, `isPodFailed`, `canRemoveFinalizer` and `handleSingleOrphanPod` in `job`).

pub(super) mod cleanup;
pub(crate) mod cron_job;
mod policy;
mod progress;
pub(crate) mod schedule;

use super::reconcile::{placement, pods};
use crate::controllers::reconcile::{ReconcileContext, Reconciler, json_array, json_str, kinds::*};
use crate::controllers::workloads::controller_of;
use crate::model::{ControllerId, Rule};
use crate::object::{Duration, Object, ObjectKey, Time, merge_fields};
use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use policy::{INDEX_FAILURES_ANNOTATION, INDEX_LABEL};
use serde_json::{Value, json};

pub(crate) const TRACKING_FINALIZER: &str = "batch.kubernetes.io/job-tracking";

pub(super) const JOBS: Reconciler = Reconciler {
    id: ControllerId::Job,
    reads: &[
        (JOB, pods::WORKLOAD_FIELDS),
        (
            JOB,
            &[
                "spec.backoffLimit",
                "spec.backoffLimitPerIndex",
                "spec.completions",
                "spec.managedBy",
                "spec.maxFailedIndexes",
                "spec.parallelism",
                "spec.podFailurePolicy",
                "spec.podReplacementPolicy",
                "spec.suspend",
                "status.active",
                "status.completedIndexes",
                "status.conditions.status",
                "status.conditions.type",
                "status.failed",
                "status.failedIndexes",
                "status.succeeded",
            ],
        ),
    ],
    annotations: &[INDEX_FAILURES_ANNOTATION],
    finalizers: &[TRACKING_FINALIZER],
    index_keys: |cx, object| {
        let tracked_pod_key = cx.has_finalizer(object, TRACKING_FINALIZER).then(|| object.key());
        tracked_pod_key
            .into_iter()
            .chain(pods::workload_keys(cx, object, JOB))
            .collect()
    },
    related_keys: |cx, object| {
        let is_job_done = cx.is_kind(object.kind, JOB)
            && (cx.get_active(object.key()).is_none() || should_remove_pod_finalizers(&cx.fields(object)));
        if is_job_done {
            cx.objects_indexed_under(object.key()).map(Object::key).collect()
        } else {
            pods::potential_adopters(cx, object, JOB)
        }
    },
    sync: |cx, key| {
        if cx.is_kind(key.kind, POD) {
            sync_pod(cx, key)
        } else if cx.is_kind(key.kind, JOB) {
            sync_job(cx, key);
            progress::watch_deadline(cx, key)
        } else {
            None
        }
    },
    ..Reconciler::DEFAULT
};

pub(crate) fn is_finished(job: &Value) -> bool {
    json_array(&job["status"]["conditions"]).iter().any(|condition| {
        condition["status"] == "True"
            && matches!(
                json_str(&condition["type"]),
                "Complete" | "Failed" | "FailureTarget" | "SuccessCriteriaMet"
            )
    })
}

/// Whether the Job controller removes the tracking finalizer from all of the Job's pods. It removes them once the Job
/// has finished. With `backoffLimitPerIndex`, it removes them as soon as the Job meets a failure condition, even in a
/// terminating namespace, where [`sync_job`] does nothing.
fn should_remove_pod_finalizers(job: &Value) -> bool {
    is_finished(job)
        || policy::has_backoff_limit_per_index(&job["spec"]) && policy::failure_rule(job).is_some()
}

/// Whether the failed pod is waiting for a replacement with the same index. The Job has already counted such a pod's
/// failure, but the pod keeps its tracking finalizer until it is replaced. The pod's simulation-only field
/// `status.held` records this state.
fn awaits_index_replacement(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    cx.fields(pod)["status"]["held"] == true
}

/// Whether `spec.managedBy` assigns the Job to another controller.
pub(crate) fn is_managed_externally(job: &Value) -> bool {
    !matches!(
        json_str(&job["spec"]["managedBy"]),
        "" | "kubernetes.io/job-controller"
    )
}

/// Whether the Job considers the pod finished, either successfully or not.
fn has_ended(pod: &Object, job: &Value) -> bool {
    let spec = &job["spec"];
    let waits_for_kubelet = spec["podReplacementPolicy"] == "Failed" || !spec["podFailurePolicy"].is_null();
    pods::has_stopped(pod) || pod.meta.is_deleting() && !waits_for_kubelet
}

/// Adds a finished pod to the counts in its Job's status, and removes the pod's tracking finalizer.
fn sync_pod(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let pod = cx
        .get(key)
        .filter(|pod| cx.has_finalizer(pod, TRACKING_FINALIZER))?;
    if controller_of(pod).is_some() {
        cx.own_or_controller_key(pod, JOB)?;
    }
    if let Some(job) = cx.controller(pod) {
        let fields = cx.fields(job);
        let is_job_running = !job.meta.is_deleting() && !should_remove_pod_finalizers(&fields);
        if is_managed_externally(&fields)
            || is_job_running && (!has_ended(pod, &fields) || awaits_index_replacement(cx, pod))
        {
            return None;
        }
        if is_job_running {
            let status = policy::status_patch_for_pod(cx, pod, &fields);
            cx.update_fields(None, job, &json!({ "status": status }));
            // The simulation-only field `status.retries` is set if the pod's index will be retried. For `status.held`,
            // see `awaits_index_replacement`.
            if status["retries"].is_object() && pods::is_fully_known(cx, job, &fields) {
                cx.update_fields(None, pod, &json!({ "status": { "held": true } }));
                return None;
            }
        }
    }
    cx.remove_finalizers(Rule("CTL-7"), pod, |finalizer| finalizer == TRACKING_FINALIZER);
    Some(())
}

fn pod_template(cx: &ReconcileContext<'_>, job: &Object, spec: &Value) -> Value {
    let mut template = spec["template"].clone();
    let finalizers = [
        json_array(&template["metadata"]["finalizers"]),
        &[TRACKING_FINALIZER.into()],
    ]
    .concat();
    merge_fields(
        &mut template,
        &json!({ "metadata": { "finalizers": finalizers } }),
    );
    if let Some(labels) = progress::pod_labels(cx, job) {
        merge_fields(&mut template, &json!({ "metadata": { "labels": labels } }));
    }
    template
}

/// Upstream: `getPodsForJob`. Without a selector, the Job has the one that the API server generates.
fn claim_pods(cx: &mut ReconcileContext<'_>, job: &Object, template: &Value) -> Option<()> {
    let generated = json!({ pods::JOB_UID_LABEL: cx.text(job.meta.uid) });
    let selector = placement::spec_selector(cx, job)
        .or_else(|| placement::label_selector(cx, &Value::Null, &generated))?;
    let finalizers = [cx.intern(TRACKING_FINALIZER)].into_iter().collect();
    pods::claim_selected_pods(cx, job, &selector, template, finalizers, |_, _| true).map(drop)
}

fn sync_job(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let (job, fields) = pods::workload_to_sync(cx, key)
        .filter(|(_, fields)| !is_finished(fields) && !is_managed_externally(fields))?;
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let owned_pods = Vec::from_iter(
        cx.objects_indexed_under(key)
            .filter(|pod| cx.is_kind(pod.kind, POD) && pods::is_controlled_by(pod, job)),
    );
    let mut template = pod_template(cx, job, spec);
    // A pod that was drawn or written into a scenario lacks the labels that the API server generates, and stays owned.
    let lacks_labels = |pod: &&Object| {
        cx.cluster.contents.is_drawn(pod.meta.uid)
            || spec["selector"].is_null() && cx.label(pod, "job-name").is_none()
    };
    if !owned_pods.iter().any(lacks_labels) {
        claim_pods(cx, job, &template);
        // An adoption or a release causes another sync, which counts the pods.
        cx.plan.writes.is_empty().then_some(())?;
    }
    let (ended_pods, mut active_pods): (Vec<&Object>, Vec<&Object>) =
        owned_pods.into_iter().partition(|pod| has_ended(pod, &fields));
    let mut tracked_pods = ended_pods;
    tracked_pods.retain(|pod| cx.has_finalizer(pod, TRACKING_FINALIZER));
    if !tracked_pods.iter().all(|pod| awaits_index_replacement(cx, pod)) {
        return None;
    }
    for pod in tracked_pods {
        if active_pods
            .iter()
            .any(|other| cx.label(other, INDEX_LABEL) == cx.label(pod, INDEX_LABEL))
        {
            cx.remove_finalizers(Rule("CTL-7"), pod, |finalizer| finalizer == TRACKING_FINALIZER);
        }
    }
    if cx.is_whole(job) {
        progress::advance(cx, job, &active_pods)?;
    } else if let Some(rule) = policy::failure_rule(&fields) {
        active_pods.iter().for_each(|pod| cx.delete(rule, pod));
        cx.update_fields(
            None,
            job,
            &json!({ "status": { "conditions": [{ "type": "Failed", "status": "True" }] } }),
        );
        return None;
    }
    let (parallelism, succeeded) = (
        pods::count_or(&spec["parallelism"], 1),
        pods::count_or(&status["succeeded"], 0),
    );
    let desired_count = match &spec["completions"] {
        _ if spec["suspend"] == true => 0,
        Value::Null if succeeded > 0 => active_pods.len(),
        Value::Null => parallelism,
        completions => pods::count_or(completions, 1)
            .saturating_sub(succeeded)
            .min(parallelism),
    };
    pods::sort_by_progress(&mut active_pods);
    for pod in active_pods.iter().skip(desired_count) {
        cx.remove_finalizers(Rule("CTL-7"), pod, |finalizer| finalizer == TRACKING_FINALIZER);
        cx.delete(Rule("CTL-4"), pod);
    }
    if active_pods.len() >= desired_count {
        return None;
    }
    let missing_count = (desired_count - active_pods.len()).min(pods::BURST_REPLICAS);
    if !policy::has_backoff_limit_per_index(spec) {
        cx.wait_until(retry_time(status))?;
        if status["indexed"] != true {
            return (0..missing_count).try_for_each(|_| pods::create(cx, job, &template, ""));
        }
    }
    let mut next_retry = None;
    for index in policy::pending_indexes(cx, &fields, &active_pods, missing_count) {
        let index = index.to_string();
        let retry = &status["retries"][&index];
        let retry_at = retry_time(retry);
        if retry_at > cx.now {
            next_retry = Some(retry_at.min(next_retry.unwrap_or(retry_at)));
            continue;
        }
        let metadata = json!({ "labels": { INDEX_LABEL: index }, "annotations": { INDEX_FAILURES_ANNOTATION: retry["failures"] } });
        merge_fields(&mut template, &json!({ "metadata": metadata }));
        pods::create(cx, job, &template, &format!("{index}-"));
    }
    cx.wait_until(next_retry?)
}

/// When the Job may create the next pod after a failure. `backoff_state` is the Job's status, or one entry of its
/// `retries`; see [`policy::status_patch_for_pod`].
fn retry_time(backoff_state: &Value) -> Time {
    match (
        pods::count_or(&backoff_state["backoff"], 0).checked_sub(1),
        backoff_state["failedAt"].as_i64(),
    ) {
        (Some(doublings), Some(failed_at)) => {
            Time(failed_at) + Duration::from_secs((10 << doublings.min(6)).min(600))
        }
        _ => Time::START,
    }
}
