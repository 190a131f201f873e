//! The states through which the containers of a pod go (upstream: `getPhase` in `pkg/kubelet`).

use super::probes::Probes;
use super::program::{Behaviour, MISSING_IMAGE_ANNOTATION, marks_as_missing};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, pods};
use crate::object::{Duration, Object, PodPhase};
use alloc::vec::Vec;
use serde_json::{Value, json};

/// Restarts are counted only for a Job, which acts on their number, and only up to this one, so that every run ends.
const MAX_JOB_RESTARTS: u32 = 20;
/// The exit code of a container that the kubelet has killed.
const KILLED: u8 = 137;
const SECOND: i64 = Duration::from_secs(1).0;

struct Container {
    name: Value,
    is_init: bool,
    is_sidecar: bool,
    behaviour: Behaviour,
    probes: Probes,
}

/// The containers of a pod, in the order in which they start. Times are in nanoseconds, and count from the end of the
/// start delay.
pub(super) struct PodProgram {
    containers: Vec<Container>,
    pub(super) readiness_gates: Value,
    max_restarts: u32,
    /// The time from the end of an init container to the start of the next container. These gaps are a part of the
    /// start delay, so that init containers which take no time can be seen and yet delay nothing.
    gap: i64,
}

/// The state of a pod at one time.
pub(super) struct Report {
    pub(super) phase: PodPhase,
    pub(super) are_containers_ready: bool,
    /// Those of the containers, and those of the init containers.
    pub(super) statuses: [Vec<Value>; 2],
    /// The times of later changes.
    pub(super) changes: Vec<i64>,
}

/// The field `status.startedAt` exists only in the simulation. It is `false` while an image is missing.
pub(super) fn has_report(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    !cx.fields(pod)["status"]["startedAt"].is_null()
}

impl PodProgram {
    /// Returns `None` for a pod that just runs and becomes ready.
    pub(super) fn of(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<Self> {
        let manifest = cx.manifest(pod);
        let fields = cx.fields(pod);
        let has_report = has_report(cx, pod);
        // Only a Job's template can have these policies, so they also identify its orphans.
        let has_job_template = cx.stored_manifest(pod).is_some_and(|stored| stored.is_inherited)
            && matches!(
                json_str(&manifest["spec"]["restartPolicy"]),
                "Never" | "OnFailure"
            );
        // A pod that is written as Running has no default run time.
        let is_started_by_run = has_report || pods::phase(pod) == PodPhase::Pending;
        let is_in_job =
            (has_job_template || cx.own_or_controller_key(pod, JOB).is_some()) && is_started_by_run;
        let is_new = is_started_by_run && !cx.config.is_settling;
        let workloads = marked_workloads(cx, pod);
        let mut containers = Vec::new();
        for (list, statuses, is_init) in [
            ("initContainers", "initContainerStatuses", true),
            ("containers", "containerStatuses", false),
        ] {
            for (index, container) in json_array(&manifest["spec"][list]).iter().enumerate() {
                let mut behaviour = Behaviour::of(&manifest, container, is_init, is_in_job);
                let image = json_str(&container["image"]);
                behaviour.lacks_image |= workloads.iter().any(|workload| marks_as_missing(workload, image));
                let is_sidecar = is_init && container["restartPolicy"] == "Always";
                let mut probes = Probes::of(container);
                // The pods that a cluster starts with have had the time to pass their probes.
                if !is_new || fields["status"][statuses][index]["ready"] == true {
                    probes.ready_after = probes.ready_after.and(Some(0));
                }
                if let Some(seconds) = probes.killed_after
                    && behaviour.exit.is_none_or(|exit| seconds < exit.0)
                {
                    behaviour.exit = Some((seconds, KILLED));
                    behaviour.restarts = is_sidecar || manifest["spec"]["restartPolicy"] != "Never";
                }
                let name = container["name"].clone();
                containers.push(Container {
                    name,
                    is_init,
                    is_sidecar,
                    behaviour,
                    probes,
                });
            }
        }
        let start_delay = cx.config.latency.pod_start.unwrap_or_default().0;
        let mut program = PodProgram {
            containers,
            readiness_gates: manifest["spec"]["readinessGates"].clone(),
            max_restarts: if is_in_job { MAX_JOB_RESTARTS } else { 1 },
            gap: 0,
        };
        if is_new && !program.lacks_image() {
            program.gap = start_delay / (program.init_count() + 1);
        }
        let is_usual = |one: &Container| {
            !one.behaviour.lacks_image
                && one
                    .probes
                    .ready_after
                    .is_some_and(|seconds| i64::from(seconds) * SECOND <= start_delay)
                && one.behaviour.exit == (one.is_init && !one.is_sidecar).then_some((0, 0))
        };
        let just_runs = program.readiness_gates[0].is_null()
            && program.lead() == 0
            && program.containers.iter().all(is_usual);
        (has_report || !just_runs).then_some(program)
    }

    pub(super) fn lacks_image(&self) -> bool {
        self.containers.iter().any(|one| one.behaviour.lacks_image)
    }

    /// The type of the first probe that fails.
    pub(super) fn failing_probe(&self) -> Option<&'static str> {
        self.containers.iter().find_map(|one| one.probes.failing)
    }

    /// How long before the end of the start delay the first init container starts.
    pub(super) fn lead(&self) -> i64 {
        self.init_count() * self.gap
    }

    /// The time that the successful init containers take.
    pub(super) fn init_time(&self) -> i64 {
        let exits = self
            .containers
            .iter()
            .filter(|one| one.is_init)
            .filter_map(|one| one.behaviour.exit);
        exits
            .filter(|exit| exit.1 == 0)
            .map(|exit| i64::from(exit.0) * SECOND)
            .sum()
    }

    /// Whether all containers become ready, and stay so.
    pub(super) fn becomes_ready(&self) -> bool {
        let delay = self
            .containers
            .iter()
            .filter_map(|one| one.probes.ready_after)
            .max();
        let report = self.report(self.init_time() + i64::from(delay.unwrap_or(0)) * SECOND, 0);
        self.readiness_gates[0].is_null() && report.are_containers_ready && report.changes.is_empty()
    }

    fn init_count(&self) -> i64 {
        self.containers
            .iter()
            .filter(|one| one.is_init && !one.is_sidecar)
            .count() as i64
    }

    /// `head_start` is the part of the probes' delays that had passed when `elapsed` was zero.
    pub(super) fn report(&self, elapsed: i64, head_start: i64) -> Report {
        let mut statuses = [Vec::new(), Vec::new()];
        let mut changes = Vec::new();
        // When the next container starts, unless an init container holds it back.
        let mut next_start = Some(-self.lead());
        let mut is_waiting = false;
        let mut is_active = false;
        let mut has_failed = false;
        let mut has_init_failed = false;
        let mut are_containers_ready = true;
        for &Container {
            ref name,
            is_init,
            is_sidecar,
            behaviour,
            probes,
        } in &self.containers
        {
            let mut status = json!({ "name": name, "ready": false, "restartCount": 0 });
            let blocks = is_init && (!is_sidecar || behaviour.lacks_image);
            let start = if blocks { next_start.take() } else { next_start };
            changes.extend(start.filter(|&start| start > elapsed));
            let start = start.filter(|&start| start <= elapsed);
            let exit = start.zip(behaviour.exit).map(|(start, (seconds, code))| {
                // Even the shortest container is seen to run.
                let length = i64::from(seconds).max((!is_init || code != 0).into()) * SECOND;
                (start + length, length, code)
            });
            status["state"] = match (start, exit) {
                (None, _) => {
                    is_waiting = true;
                    json!({ "waiting": { "reason": "PodInitializing" } })
                }
                _ if behaviour.lacks_image => {
                    is_waiting = true;
                    json!({ "waiting": { "reason": "ImagePullBackOff" } })
                }
                (_, Some((end, length, _))) if end <= elapsed && behaviour.restarts => {
                    // The first restart is immediate. The delay then doubles from 10 seconds to 5 minutes.
                    let later = (0..self.max_restarts - 1).scan(end, |time, count| {
                        *time = time.saturating_add(length + (10 << count).min(300) * SECOND);
                        Some(*time)
                    });
                    changes.extend(later.clone().find(|time| *time > elapsed));
                    status["restartCount"] = (1 + later.filter(|time| *time <= elapsed).count()).into();
                    is_active = true;
                    json!({ "waiting": { "reason": "CrashLoopBackOff" } })
                }
                (_, Some((end, _, code))) if end <= elapsed => {
                    has_failed |= code != 0;
                    has_init_failed |= is_init && code != 0;
                    if is_init && code == 0 {
                        next_start = Some(end + self.gap);
                        status["ready"] = true.into();
                    }
                    json!({ "terminated": { "exitCode": code, "reason": if code == 0 { "Completed" } else { "Error" } } })
                }
                (Some(start), _) => {
                    changes.extend(exit.map(|exit| exit.0));
                    is_active |= !is_sidecar;
                    let ready_at = probes
                        .ready_after
                        .map(|seconds| start + i64::from(seconds) * SECOND - head_start);
                    changes.extend(ready_at.filter(|&time| time > elapsed));
                    status["ready"] = (!blocks && ready_at.is_some_and(|time| time <= elapsed)).into();
                    status["started"] = true.into();
                    json!({ "running": {} })
                }
            };
            are_containers_ready &= status["ready"] == true;
            statuses[usize::from(is_init)].push(status);
        }
        let phase = match (is_waiting, is_active, has_failed) {
            _ if has_init_failed => PodPhase::Failed,
            (true, ..) => PodPhase::Pending,
            (_, true, _) => PodPhase::Running,
            (.., true) => PodPhase::Failed,
            _ => PodPhase::Succeeded,
        };
        Report {
            phase,
            are_containers_ready,
            statuses,
            changes,
        }
    }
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
