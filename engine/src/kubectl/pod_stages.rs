//! The container statuses and the conditions that a kubelet reports (upstream: `generateAPIPodStatus`). The simulation
//! stores them only as far as controllers act on them.

use super::client::Client;
use super::manifest::array_items;
use super::pod_status::counts_as_ready;
use kubeloupe_core::object::{Name, Object, PodFacts, PodPhase};
use serde_json::{Value, json};

const CREATING: &str = "ContainerCreating";

/// Why the containers of a Pending pod wait, if a kubelet knows of the pod.
pub(super) fn waiting_reason(client: &Client<'_>, pod: &Object) -> Option<&'static str> {
    let world = client.context.world;
    let reports = if world.is_start_blocked(pod) {
        client.pending_reports()
    } else {
        &[]
    };
    let report = reports.iter().find(|report| report.pod.key() == pod.key());
    report
        .and_then(|report| report.waiting_reason)
        .or_else(|| world.is_with_kubelet(pod).then_some(CREATING))
}

/// Completes the status in the manifest of a pod that has a node.
pub(super) fn complete(client: &Client<'_>, pod: &Object, facts: &PodFacts, manifest: &mut Value) {
    let world = client.context.world;
    let waiting = (facts.phase == PodPhase::Pending)
        .then(|| waiting_reason(client, pod))
        .flatten();
    let is_simulated = world.is_whole(pod) || waiting.is_some();
    if facts.node == Name::EMPTY || !is_simulated || manifest["spec"]["containers"][0]["name"].is_null() {
        return;
    }
    if facts.phase == PodPhase::Pending
        && manifest["status"]["containerStatuses"].is_null()
        && waiting.is_none_or(|reason| reason == CREATING)
    {
        // It has no sandbox yet.
        manifest["status"]["podIP"] = Value::Null;
    }
    if manifest["status"]["containerStatuses"].is_null()
        && (facts.phase == PodPhase::Running || waiting.is_some())
    {
        // Only a kubelet reports containers as not ready, so they stay ready while their node is unreachable.
        let is_ready = counts_as_ready(client, pod, facts) || world.is_kubelet_down(facts.node);
        add_statuses(manifest, waiting, is_ready);
    }
    if world.is_whole(pod) && manifest["status"]["containerStatuses"].is_array() {
        add_conditions(
            manifest,
            facts.phase,
            waiting != Some(CREATING) || world.awaits_containers(pod),
        );
    }
}

fn add_statuses(manifest: &mut Value, waiting: Option<&str>, is_ready: bool) {
    let is_initializing = waiting == Some(CREATING) && manifest["spec"]["initContainers"][0].is_object();
    for (list, statuses) in [
        ("initContainers", "initContainerStatuses"),
        ("containers", "containerStatuses"),
    ] {
        let status = |container: &Value| {
            let (state, is_ready) = match waiting {
                _ if is_initializing => (json!({ "waiting": { "reason": "PodInitializing" } }), false),
                Some(reason) if list == "containers" => (json!({ "waiting": { "reason": reason } }), false),
                _ if list == "containers" || container["restartPolicy"] == "Always" => {
                    (json!({ "running": {} }), is_ready)
                }
                _ => (
                    json!({ "terminated": { "exitCode": 0, "reason": "Completed" } }),
                    true,
                ),
            };
            let is_started = state["running"].is_object();
            json!({ "name": container["name"], "ready": is_ready, "restartCount": 0, "started": is_started, "state": state })
        };
        manifest["status"][statuses] = array_items(&manifest["spec"][list]).iter().map(status).collect();
    }
}

fn add_conditions(manifest: &mut Value, phase: PodPhase, has_sandbox: bool) {
    let status = &mut manifest["status"];
    if array_items(&status["conditions"])
        .iter()
        .any(|condition| condition["type"] == "ContainersReady")
    {
        // The input has those of a real kubelet.
        return;
    }
    let has_run =
        |container: &Value| container["state"]["terminated"]["exitCode"] == 0 || container["ready"] == true;
    let is_initialized =
        phase == PodPhase::Running || array_items(&status["initContainerStatuses"]).iter().all(has_run);
    let is_ready = array_items(&status["containerStatuses"])
        .iter()
        .all(|container| container["ready"] == true);
    let derived = [
        ("PodReadyToStartContainers", has_sandbox && !phase.is_finished()),
        ("Initialized", is_initialized),
        ("Ready", is_ready),
        ("ContainersReady", is_ready),
        ("PodScheduled", true),
    ];
    let mut conditions = array_items(&status["conditions"]).to_vec();
    for (kind, holds) in derived {
        let stored = conditions.iter().position(|condition| condition["type"] == kind);
        let condition = stored.map(|index| conditions.remove(index));
        conditions.push(
            condition
                .unwrap_or_else(|| json!({ "type": kind, "status": if holds { "True" } else { "False" } })),
        );
    }
    status["conditions"] = conditions.into();
}
