//! The kubelet's reports about containers that initialize, wait, exit or crash. It runs for whole pods. A pod that just
//! runs and becomes ready needs only the write of [`pod_start`](super::pod_start).

use super::report::{PodProgram, has_report};
use super::startup;
use crate::controllers::job;
use crate::controllers::reconcile::{
    ReconcileContext, Reconciler, json_array, json_str, kinds::*, placement, pods,
};
use crate::model::{Actor, ControllerId, Rule, Verb};
use crate::object::{
    ConditionStatus, Duration, Facts, Name, Object, ObjectKey, PodCondition, PodFacts, PodPhase, Time,
};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::{Value, json};

pub(crate) const CONTAINERS: Reconciler = Reconciler {
    id: ControllerId::Kubelet,
    part_of: Some(Actor::Kubelet),
    related_keys: |cx, object| {
        if matches!(object.facts, Facts::Pod(_)) {
            return Vec::from([object.key()]);
        }
        let mut affected = match &object.facts {
            Facts::Node(_) => pods::on_node(cx, object),
            _ if [("", "ConfigMap"), ("", "Secret"), VOLUME_ATTACHMENT]
                .iter()
                .any(|&kind| cx.is_kind(object.kind, kind)) =>
            {
                cx.list(
                    POD,
                    Some(object.meta.namespace).filter(|name| *name != Name::EMPTY),
                )
                .collect()
            }
            _ => Vec::new(),
        };
        affected.retain(|pod| {
            pods::phase(pod) == PodPhase::Pending
                || pod.meta.is_deleting()
                || has_report(cx, pod)
                || has_node_returned(cx, object, pod)
        });
        affected.into_iter().map(Object::key).collect()
    },
    sync,
    ..Reconciler::DEFAULT
};

/// Whether a running pod was marked as not ready during an outage of its node, which has since ended. The node
/// lifecycle controller marks new pods too, until its next pass sees that the node is ready.
fn has_node_returned(cx: &ReconcileContext<'_>, node: &Object, pod: &Object) -> bool {
    let (Facts::Node(node), Facts::Pod(pod)) = (&node.facts, &pod.facts) else {
        return false;
    };
    let pod_ready = pod
        .detail
        .as_ref()
        .and_then(|detail| detail.condition(Name::READY));
    pod.phase == PodPhase::Running
        && node
            .condition(Name::READY)
            .zip(pod_ready)
            .is_some_and(|(node, pod)| {
                (node.status, pod.status) == (ConditionStatus::True, ConditionStatus::False)
                    && Some(Time::START) < pod.last_transition
                    && pod.last_transition
                        <= node
                            .last_transition
                            .filter(|&time| time > Time::START)
                            .map(|time| time + cx.config.nodes.flags.monitor_period)
            })
}

/// Whether this reconciler reports the pod's status.
pub(crate) fn is_managed(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    (cx.is_whole(pod) || cx.stored_manifest(pod).is_some()) && PodProgram::of(cx, pod).is_some()
}

/// Whether the containers of a pod that is not ready yet will all become ready.
pub(crate) fn becomes_ready(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    PodProgram::of(cx, pod).map_or(pods::phase(pod) == PodPhase::Pending, |program| {
        program.becomes_ready()
    })
}

fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let pod = cx.get(key)?;
    let Facts::Pod(facts) = &pod.facts else {
        return None;
    };
    if facts.node == Name::EMPTY || facts.phase.is_finished() {
        return None;
    } else if pod.meta.is_deleting() {
        return report_stop(cx, pod, facts);
    }
    let Some(program) = PodProgram::of(cx, pod) else {
        // The kubelet replaces a status that differs from its own (upstream: `needsReconcile` in `pkg/kubelet/status`).
        pods::node_of(cx, pod).filter(|node| has_node_returned(cx, node, pod))?;
        let ready = reported_facts(cx, facts, (PodPhase::Running, true), &Value::Null);
        let updated = Object {
            facts: Facts::Pod(ready),
            ..pod.clone()
        };
        cx.request(Rule("CTL-49"), key, Verb::UpdateStatus(Box::new(updated)), None);
        return Some(());
    };
    if is_node_unready(cx, pod)
        || facts.phase == PodPhase::Pending && startup::startup_blocker(cx, pod).is_some()
    {
        return None;
    }

    let (fields, now) = (cx.fields(pod), cx.workload_time());
    let planned_start = cx.pod_start_times.get(&pod.meta.uid).copied();
    let first_start = planned_start.filter(|_| !has_report(cx, pod)).unwrap_or(cx.now);
    cx.wait_until(first_start + Duration(-program.lead()))?;
    let lacks_image = program.lacks_image();
    let new_start = if cx.config.is_settling || facts.phase == PodPhase::Running || lacks_image {
        now + Duration(-program.init_time())
    } else {
        first_start.max(now)
    };
    let start = fields["status"]["startedAt"]
        .as_i64()
        .filter(|_| !lacks_image)
        .map_or(new_start, Time);
    // The start delay counts towards the probes' delays, unless something else has held the containers back.
    let latency = cx.config.latency;
    let is_on_time = planned_start.is_some_and(|planned| start <= planned + latency.watch);
    let head_start = latency.pod_start.filter(|_| is_on_time).unwrap_or_default();
    let report = program.report((now - start).0, head_start.0);
    if let Some(&time) = report.changes.iter().min().filter(|_| !lacks_image) {
        cx.wake_at(start + Duration(time));
    }

    // The field `status.failingProbe` exists only in the simulation.
    let status = json!({
        "startedAt": if lacks_image { json!(false) } else { json!(start.0) },
        "failingProbe": program.failing_probe().filter(|_| report.phase != PodPhase::Pending),
        "containerStatuses": report.statuses[0], "initContainerStatuses": report.statuses[1],
    });
    let new_facts = reported_facts(
        cx,
        facts,
        (report.phase, report.are_containers_ready),
        &program.readiness_gates,
    );
    let is_changed = new_facts != *facts;
    if status
        .as_object()?
        .iter()
        .any(|(key, value)| fields["status"][key] != *value)
    {
        cx.update_fields(
            (!is_changed).then_some(Rule("CTL-49")),
            pod,
            &json!({ "status": status }),
        );
    }
    if is_changed {
        let updated = Object {
            facts: Facts::Pod(new_facts),
            ..pod.clone()
        };
        cx.request(Rule("CTL-49"), key, Verb::UpdateStatus(Box::new(updated)), None);
    }
    Some(())
}

fn is_node_unready(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    let node_status = pods::node_of(cx, pod).and_then(|node| placement::ready_status(cx, node));
    node_status.is_some_and(|status| status != ConditionStatus::True)
}

/// Reports the end of a deleted pod that a finalizer holds after its grace period (upstream: `SyncTerminatingPod`). A
/// server is assumed to exit with code 0, and any other program to end by SIGTERM. A pod that only its Job holds is about
/// to be removed, so it gets no report.
fn report_stop(cx: &mut ReconcileContext<'_>, pod: &Object, facts: &PodFacts) -> Option<()> {
    let is_held = pod
        .meta
        .finalizers
        .iter()
        .any(|&name| cx.text(name) != job::TRACKING_FINALIZER);
    if !is_held || !pod.meta.grace_period_is_zero() || is_node_unready(cx, pod) {
        return None;
    }
    let spec = &cx.manifest(pod)["spec"];
    let (phase, exit_code, reason) = match json_str(&spec["restartPolicy"]) {
        "" | "Always" if cx.own_or_controller_key(pod, JOB).is_none() => {
            (PodPhase::Succeeded, 0, "Completed")
        }
        _ => (PodPhase::Failed, 143, "Error"),
    };
    let state = json!({ "terminated": { "exitCode": exit_code, "reason": reason } });
    let statuses = json_array(&spec["containers"]).iter().map(
        |container| json!({ "name": container["name"], "ready": false, "restartCount": 0, "state": state }),
    );
    cx.update_fields(None, pod, &json!({ "status": { "containerStatuses": Value::from_iter(statuses), "initContainerStatuses": [] } }));
    let updated = Object {
        facts: Facts::Pod(reported_facts(cx, facts, (phase, false), &Value::Null)),
        ..pod.clone()
    };
    cx.request(
        Rule("CTL-49"),
        pod.key(),
        Verb::UpdateStatus(Box::new(updated)),
        None,
    );
    Some(())
}

/// The pod with its new phase and Ready condition. A pod that has run never becomes Pending again.
fn reported_facts(
    cx: &ReconcileContext<'_>,
    facts: &PodFacts,
    (phase, are_containers_ready): (PodPhase, bool),
    readiness_gates: &Value,
) -> PodFacts {
    let phase = if phase == PodPhase::Pending {
        facts.phase
    } else {
        phase
    };
    let mut detail = facts.detail.as_deref().cloned().unwrap_or_default();
    let are_gates_open = json_array(readiness_gates).iter().all(|gate| {
        let mut conditions = detail.conditions.iter();
        conditions.any(|found| {
            gate["conditionType"] == cx.text(found.kind) && found.status == ConditionStatus::True
        })
    });
    let status = if are_containers_ready && are_gates_open {
        ConditionStatus::True
    } else {
        ConditionStatus::False
    };
    if phase == PodPhase::Pending
        || detail
            .condition(Name::READY)
            .is_some_and(|ready| ready.status == status)
    {
        return PodFacts {
            phase,
            ..facts.clone()
        };
    }
    let ready = PodCondition {
        kind: Name::READY,
        status,
        reason: Name::EMPTY,
        message: Name::EMPTY,
        last_transition: Some(cx.now.truncate_to_seconds()),
        observed_generation: 0,
    };
    let others = detail
        .conditions
        .iter()
        .copied()
        .filter(|found| found.kind != Name::READY);
    detail.conditions = others.chain([ready]).collect();
    PodFacts {
        phase,
        detail: Some(Arc::new(detail)),
        ..facts.clone()
    }
}
