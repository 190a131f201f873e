//! The CronJob controller (upstream: `syncCronJob` in `cronjob`). Only a whole CronJob fires.
//!
//! A Job's fields `status.isScheduled` and `status.isBackground` exist only in the simulation. The timers of a
//! *background* Job do not keep a run going. Otherwise, Jobs that overlap would do so forever.

use super::cleanup::{self, has_failed_if_finished};
use super::schedule::CronSchedule;
use crate::controllers::reconcile::{ReconcileContext, Reconciler, json_str, kinds::*, pods};
use crate::controllers::workloads::controller_reference;
use crate::model::{ControllerId, Policy, Rule, Verb};
use crate::object::{Duration, List, Object, ObjectKey, Time, format_api_time, merge_fields, parse_api_time};
use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use serde_json::{Value, json};

const SCHEDULED_ANNOTATION: &str = "batch.kubernetes.io/cronjob-scheduled-timestamp";

pub(crate) const CRON_JOBS: Reconciler = Reconciler {
    id: ControllerId::CronJob,
    reads: &[
        (
            CRON_JOB,
            &["spec.failedJobsHistoryLimit", "spec.successfulJobsHistoryLimit"],
        ),
        (JOB, &["status.startTime"]),
    ],
    related_keys: |cx, object| {
        let job = cx
            .own_or_controller_key(object, JOB)
            .and_then(|key| cx.last_known(key));
        let cron_job = cx.own_or_controller_key(job.unwrap_or(object), CRON_JOB);
        cleanup::history_keys(cx, object)
            .into_iter()
            .chain(cron_job)
            .collect()
    },
    sync: |cx, key| {
        if cx.is_kind(key.kind, CRON_JOB) {
            sync_cron_job(cx, key)
        } else {
            cleanup::trim_history(cx, key)
        }
    },
    ..Reconciler::DEFAULT
};

fn sync_cron_job(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let cron_job = cx.get_active(key).filter(|_| !cx.is_terminating(key.namespace))?;
    cx.stored_manifest(cron_job)
        .filter(|manifest| manifest.is_whole && !cx.is_drawn(cron_job))?;
    let manifest = cx.manifest(cron_job);
    let spec = Some(&manifest["spec"]).filter(|spec| spec["suspend"] != true)?;
    spec["jobTemplate"]["spec"]["template"]["spec"].get("containers")?;
    let schedule = CronSchedule::parse(json_str(&spec["schedule"])).ok()?;

    let epoch = cx.epoch_unix_s.unwrap_or_default();
    let unix_s = |time: Time| epoch + time.0.div_euclid(Duration::from_secs(1).0);
    let last = parse_api_time(json_str(&cx.fields(cron_job)["status"]["lastScheduleTime"]));
    let created = cron_job
        .meta
        .creation_timestamp
        .unwrap_or(Time::START)
        .max(Time::START);
    let now = unix_s(cx.now);
    let (due, next) = schedule.around(last.unwrap_or(unix_s(created)), now);
    if let Some(next) = next {
        cx.wake_at(Time::START + Duration::from_secs(next - epoch));
    }
    let deadline = spec["startingDeadlineSeconds"].as_i64();
    let due = due.filter(|due| deadline.is_none_or(|deadline| now - due <= deadline))?;

    let mut active = Vec::from_iter(cx.list(JOB, None));
    active.retain(|job| cx.fields(job)["status"]["isScheduled"] == true);
    let awaits_expiry = active
        .iter()
        .any(|job| cx.fields(job)["spec"]["ttlSecondsAfterFinished"].is_number());
    active.retain(|job| has_failed_if_finished(cx, job).is_none());
    let is_background =
        awaits_expiry || !active.is_empty() || due < now && spec["concurrencyPolicy"] == "Forbid";
    active.retain(|job| pods::is_controlled_by(job, cron_job));
    if spec["concurrencyPolicy"] == "Forbid" && !active.is_empty() {
        return None;
    }
    let name = format!("{}-{}", cx.text(key.name), due / 60);
    let job_key = cx
        .key_named(JOB, key.namespace, &name)
        .filter(|&key| cx.get(key).is_none())?;
    if spec["concurrencyPolicy"] == "Replace" {
        for job in active {
            cleanup::delete(cx, Rule("CTL-58"), job, Policy::Background);
        }
    }
    if depends_on_time_zone(spec) {
        cx.plan.unsimulated = Some("zone");
    }
    create_job(cx, cron_job, job_key, &spec["jobTemplate"], due, is_background)?;
    let status = json!({ "lastScheduleTime": format_api_time(due) });
    cx.update_fields(Some(Rule("CTL-57")), cron_job, &json!({ "status": status }));
    Some(())
}

/// Schedules are read in UTC. This tells whether that can make a difference to the one in this `spec`.
pub fn depends_on_time_zone(spec: &Value) -> bool {
    let mut hours_and_days = json_str(&spec["schedule"]).split_whitespace().skip(1);
    let is_daily = [
        "@daily",
        "@midnight",
        "@weekly",
        "@monthly",
        "@yearly",
        "@annually",
    ]
    .contains(&json_str(&spec["schedule"]));
    !spec["timeZone"].as_str().unwrap_or("UTC").ends_with("UTC")
        && (is_daily || !hours_and_days.all(|field| field == "*"))
}

/// Upstream: `getJobFromTemplate2`.
fn create_job(
    cx: &mut ReconcileContext<'_>,
    cron_job: &Object,
    key: ObjectKey,
    template: &Value,
    scheduled_unix_s: i64,
    is_background: bool,
) -> Option<()> {
    let mut job = cx.new_object(key, template);
    job.meta.owner_references = List::from_iter([controller_reference(cx.cluster, cron_job)]);
    let pod_labels = cx.new_object(key, &template["spec"]["template"]).meta.labels;
    let mut manifest = json!({ "metadata": { "annotations": template["metadata"]["annotations"] }, "spec": template["spec"] });
    merge_fields(
        &mut manifest["metadata"]["annotations"],
        &json!({ SCHEDULED_ANNOTATION: format_api_time(scheduled_unix_s) }),
    );
    let status = json!({ "isScheduled": true, "isBackground": is_background });
    cx.create(
        Rule("CTL-57"),
        job,
        &json!({ "spec": template["spec"], "status": status }),
    );
    let write = cx.plan.writes.last_mut()?;
    write.manifest = Some(manifest.to_string().into());
    if let Verb::Create(create) = &mut write.request.verb {
        create.template_labels = pod_labels;
    }
    Some(())
}
