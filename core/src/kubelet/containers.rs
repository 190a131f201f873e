//! The kubelet's reports about containers that wait, exit or crash (upstream: `getPhase` in `pkg/kubelet`). It runs for
//! whole pods. Pods that just run and become ready are started by `agents::pod_start` alone.

use super::program::{Behaviour, MISSING_IMAGE_ANNOTATION, marks_as_missing};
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

/// Restarts are counted only for a Job, which acts on their number, and only up to this one, so that every run ends.
const MAX_JOB_RESTARTS: u32 = 20;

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

struct Container {
    name: Value,
    is_init: bool,
    is_sidecar: bool,
    behaviour: Behaviour,
    /// For how many seconds it runs before it is ready.
    probe_delay: i64,
}

/// The containers of a pod, in the order in which they start.
struct PodProgram {
    containers: Vec<Container>,
    readiness_gates: Value,
    max_restarts: u32,
}

/// The state of a pod at one time.
struct Report {
    phase: PodPhase,
    are_containers_ready: bool,
    /// Those of the containers, and those of the init containers.
    statuses: [Vec<Value>; 2],
    /// The times of later changes, in seconds since the start.
    changes: Vec<i64>,
}

/// The field `status.startedAt` exists only in the simulation. It is `false` while an image is missing.
fn has_report(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    !cx.fields(pod)["status"]["startedAt"].is_null()
}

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
    let Some(program) = PodProgram::of(cx, pod) else {
        return pods::phase(pod) == PodPhase::Pending;
    };
    let delays = program.containers.iter().map(|one| one.probe_delay);
    let report = program.report(program.init_seconds() + delays.max().unwrap_or(0), 0);
    program.readiness_gates[0].is_null() && report.are_containers_ready && report.changes.is_empty()
}

/// The manifests of a pod's controller and of the one above it, if they can mark an image as missing.
fn marked_workloads(cx: &ReconcileContext<'_>, pod: &Object) -> Vec<Value> {
    let parent = [REPLICA_SET, JOB]
        .into_iter()
        .find_map(|kind| cx.get(cx.own_or_controller_key(pod, kind)?));
    let owners = parent
        .into_iter()
        .chain([pod])
        .filter_map(crate::controllers::workloads::controller_of);
    let manifests = owners.filter_map(|owner| cx.latest_manifest(owner.uid));
    let marked = manifests.filter(|manifest| manifest.json.contains(MISSING_IMAGE_ANNOTATION));
    marked
        .filter_map(|manifest| serde_json::from_str(&manifest.json).ok())
        .collect()
}

/// Both initial delays count from the container's start, and the first probe succeeds (upstream: `doProbe` in
/// `pkg/kubelet/prober`).
fn probe_delay(container: &Value) -> i64 {
    let delay = |probe: &str| pods::count_or(&container[probe]["initialDelaySeconds"], 0);
    delay("startupProbe").max(delay("readinessProbe")) as i64
}

fn start_delay_seconds(cx: &ReconcileContext<'_>) -> i64 {
    cx.config.latency.pod_start.unwrap_or_default().0 / Duration::from_secs(1).0
}

impl PodProgram {
    /// Returns `None` for a pod that just runs and becomes ready.
    fn of(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<Self> {
        let (manifest, fields, has_report) = (cx.manifest(pod), cx.fields(pod), has_report(cx, pod));
        // Only a Job's template can have these policies, so they also identify its orphans.
        let has_job_template = cx.stored_manifest(pod).is_some_and(|stored| stored.is_inherited)
            && matches!(
                json_str(&manifest["spec"]["restartPolicy"]),
                "Never" | "OnFailure"
            );
        // A pod that is written as Running has no default run time.
        let is_in_job = (has_job_template || cx.own_or_controller_key(pod, JOB).is_some())
            && (has_report || pods::phase(pod) == PodPhase::Pending);
        let (mut containers, workloads) = (Vec::new(), marked_workloads(cx, pod));
        let behaviour = |container: &Value, is_init| {
            let mut behaviour = Behaviour::of(&manifest, container, is_init, is_in_job);
            behaviour.lacks_image |= workloads
                .iter()
                .any(|workload| marks_as_missing(workload, json_str(&container["image"])));
            behaviour
        };
        // The pods that a cluster starts with have passed their probes.
        let is_new = !cx.config.is_settling && (has_report || pods::phase(pod) == PodPhase::Pending);
        for (list, statuses, is_init) in [
            ("initContainers", "initContainerStatuses", true),
            ("containers", "containerStatuses", false),
        ] {
            containers.extend(json_array(&manifest["spec"][list]).iter().enumerate().map(
                |(index, container)| Container {
                    name: container["name"].clone(),
                    is_init,
                    is_sidecar: is_init && container["restartPolicy"] == "Always",
                    behaviour: behaviour(container, is_init),
                    probe_delay: match is_new && fields["status"][statuses][index]["ready"] != true {
                        true => probe_delay(container),
                        false => 0,
                    },
                },
            ));
        }
        let is_usual = |one: &Container| {
            !one.behaviour.lacks_image
                && one.probe_delay <= start_delay_seconds(cx)
                && one.behaviour.exit == (one.is_init && !one.is_sidecar).then_some((0, 0))
        };
        let readiness_gates = manifest["spec"]["readinessGates"].clone();
        (has_report || !readiness_gates[0].is_null() || !containers.iter().all(is_usual)).then_some(
            PodProgram {
                containers,
                readiness_gates,
                max_restarts: if is_in_job { MAX_JOB_RESTARTS } else { 1 },
            },
        )
    }

    /// The seconds that the successful init containers take.
    fn init_seconds(&self) -> i64 {
        let exits = self
            .containers
            .iter()
            .filter(|one| one.is_init)
            .filter_map(|one| one.behaviour.exit);
        exits
            .filter(|exit| exit.1 == 0)
            .map(|exit| i64::from(exit.0))
            .sum()
    }

    /// `head_start` is the part of the probes' delays that had passed when `elapsed` was zero.
    fn report(&self, elapsed: i64, head_start: i64) -> Report {
        let mut awaits_probe = false;
        let (mut statuses, mut changes) = ([Vec::new(), Vec::new()], Vec::new());
        // When the next container starts, unless an init container holds it back.
        let mut next_start = Some(0);
        let (mut is_waiting, mut is_active, mut has_failed, mut has_init_failed) =
            (false, false, false, false);
        for &Container {
            ref name,
            is_init,
            is_sidecar,
            behaviour,
            probe_delay,
        } in &self.containers
        {
            let mut status = json!({ "name": name, "ready": false, "restartCount": 0 });
            let blocks = is_init && (!is_sidecar || behaviour.lacks_image);
            let start = if blocks { next_start.take() } else { next_start };
            let exit = start.zip(behaviour.exit).map(|(start, (seconds, code))| {
                // Even the shortest container is seen to run.
                let seconds = i64::from(seconds).max((!is_init || code != 0).into());
                (start + seconds, seconds, code)
            });
            status["state"] = match exit {
                _ if start.is_none() || behaviour.lacks_image => {
                    is_waiting = true;
                    json!({ "waiting": { "reason": if start.is_none() { "PodInitializing" } else { "ImagePullBackOff" } } })
                }
                Some((end, seconds, _)) if end <= elapsed && behaviour.restarts => {
                    // The first restart is immediate. The delay then doubles from 10 seconds to 5 minutes.
                    let later = (0..self.max_restarts - 1).scan(end, |time, count| {
                        *time += seconds + (10 << count).min(300);
                        Some(*time)
                    });
                    changes.extend(later.clone().find(|time| *time > elapsed));
                    status["restartCount"] = (1 + later.filter(|time| *time <= elapsed).count()).into();
                    is_active = true;
                    json!({ "waiting": { "reason": "CrashLoopBackOff" } })
                }
                Some((end, _, code)) if end <= elapsed => {
                    has_failed |= code != 0;
                    has_init_failed |= is_init && code != 0;
                    next_start = if is_init && code == 0 {
                        Some(end)
                    } else {
                        next_start
                    };
                    json!({ "terminated": { "exitCode": code, "reason": if code == 0 { "Completed" } else { "Error" } } })
                }
                _ => {
                    changes.extend(exit.map(|exit| exit.0));
                    is_active |= !is_sidecar;
                    let first_probe = start
                        .map(|start| start + probe_delay - head_start)
                        .filter(|&time| probe_delay > 0 && time > elapsed);
                    changes.extend(first_probe);
                    awaits_probe |= first_probe.is_some();
                    (status["ready"], status["started"]) =
                        ((!blocks && first_probe.is_none()).into(), true.into());
                    json!({ "running": {} })
                }
            };
            statuses[usize::from(is_init)].push(status);
        }
        let phase = match (is_waiting, is_active, has_failed) {
            _ if has_init_failed => PodPhase::Failed,
            (true, ..) => PodPhase::Pending,
            (_, true, _) => PodPhase::Running,
            (.., true) => PodPhase::Failed,
            _ => PodPhase::Succeeded,
        };
        let are_containers_ready = !awaits_probe && statuses[0].iter().all(|status| status["ready"] == true);
        Report {
            phase,
            are_containers_ready,
            statuses,
            changes,
        }
    }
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

    let planned_start = cx.pod_start_times.get(&pod.meta.uid).copied().flatten();
    cx.wait_until(planned_start.unwrap_or(cx.now))?;
    let (fields, now) = (cx.fields(pod), cx.workload_time());
    let lacks_image = program.containers.iter().any(|one| one.behaviour.lacks_image);
    let is_initialized = cx.config.is_settling || facts.phase == PodPhase::Running || lacks_image;
    let new_start = now + Duration::from_secs(-program.init_seconds() * i64::from(is_initialized));
    let start = fields["status"]["startedAt"]
        .as_i64()
        .filter(|_| !lacks_image)
        .map_or(new_start, Time);
    // The start delay counts towards the probes' delays, unless something else has held the containers back.
    let is_on_time = planned_start.is_some_and(|planned| start <= planned + cx.config.latency.watch);
    let head_start = if is_on_time { start_delay_seconds(cx) } else { 0 };
    let report = program.report((now - start).0 / Duration::from_secs(1).0, head_start);
    if let Some(&seconds) = report.changes.iter().min().filter(|_| !lacks_image) {
        cx.wake_at(start + Duration::from_secs(seconds));
    }

    let status = json!({
        "startedAt": if lacks_image { json!(false) } else { json!(start.0) },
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
