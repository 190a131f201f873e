//! READY, STATUS and RESTARTS of a pod (upstream: `printPod`).
//!
//! A pod's row comes from its container statuses for as long as they apply, and otherwise from its phase. The simulated
//! kubelet writes them only for containers that wait, exit or crash.

use super::client::Client;
use super::columns::{Cell, age_since};
use super::manifest::{array_items, is_whole};
use super::pod_stages::waiting_reason;
use super::template;
use kubeloupe_core::controllers::internal::milli_value;
use kubeloupe_core::object::{ConditionStatus, Name, Object, PodFacts, PodPhase};
use serde_json::Value;

pub(super) fn cells(
    client: &Client<'_>,
    pod: &Object,
    facts: &PodFacts,
    manifest: &Value,
) -> [Cell<'static>; 3] {
    let world = client.context.world;
    let mut fields = current_fields(client, pod, facts);
    if is_whole(client, pod) && manifest["spec"]["containers"].is_array() {
        fields["spec"] = manifest["spec"].clone();
        if facts.phase == PodPhase::Pending {
            fields["status"] = manifest["status"].clone();
        }
    }
    let (spec, status) = (&fields["spec"], &fields["status"]);
    let is_ready = is_ready(facts, status);
    let mut summary = Summary::of(spec, status, facts.phase, is_ready);
    let has_statuses = !array_items(&status["containerStatuses"]).is_empty();
    let total =
        container_count(spec).or_else(|| template::pod_spec(client, pod).as_ref().and_then(container_count));
    if facts.phase.is_finished() {
        summary.ready = 0;
    } else if !has_statuses
        && facts.phase == PodPhase::Running
        && (is_ready || world.is_kubelet_down(facts.node))
    {
        // Only a kubelet reports containers as not ready, so they stay ready while their node is unreachable.
        summary.ready = total.unwrap_or(0);
    }
    let reason = match summary.reason.as_str() {
        _ if pod.meta.is_deleting() && status["reason"] == "NodeLost" => "Unknown",
        _ if pod.meta.is_deleting() && !facts.phase.is_finished() => "Terminating",
        "Pending" if facts.node != Name::EMPTY => waiting_reason(client, pod).unwrap_or("Pending"),
        "Pending" if spec["schedulingGates"].is_array() => "SchedulingGated",
        // This is the reason that a kubelet gives for a container that has succeeded.
        "Succeeded" => "Completed",
        reason => reason,
    };
    let restarts = match age_since(client, summary.last_restart) {
        Some(age) if summary.restarts != 0 => format!("{} ({age} ago)", summary.restarts),
        _ => summary.restarts.to_string(),
    };
    [
        ("READY", total.map(|total| format!("{}/{total}", summary.ready))),
        ("STATUS", Some(reason.to_owned())),
        ("RESTARTS", (total.is_some() || has_statuses).then_some(restarts)),
    ]
}

/// Upstream: `ComputePodQOS`. `None` if the pod is only drawn.
pub(super) fn qos_class(spec: &Value) -> Option<&'static str> {
    spec["containers"][0]["image"].as_str()?;
    let containers = ["containers", "initContainers"]
        .iter()
        .flat_map(|list| array_items(&spec[list]));
    let holders = if spec["resources"].is_object() {
        vec![spec]
    } else {
        containers.collect()
    };
    let amounts = holders.iter().flat_map(|holder| {
        let amount =
            |list: &str, resource: &str| milli_value(&holder["resources"][list][resource]).unwrap_or(0);
        ["cpu", "memory"].map(|resource| (amount("requests", resource), amount("limits", resource)))
    });
    Some(if amounts.clone().all(|pair| pair == (0, 0)) {
        "BestEffort"
    } else if amounts
        .clone()
        .all(|(request, limit)| limit > 0 && request == limit)
    {
        "Guaranteed"
    } else {
        "Burstable"
    })
}

/// Whether a pod counts as ready. A running pod whose input says nothing about its readiness does.
pub(super) fn counts_as_ready(client: &Client<'_>, pod: &Object, facts: &PodFacts) -> bool {
    ready_condition(facts).unwrap_or_else(|| is_ready(facts, &client.context.world.fields(pod)["status"]))
}

fn is_ready(facts: &PodFacts, status: &Value) -> bool {
    let stated = ready_condition(facts).or_else(|| Some(condition(status, "Ready")?["status"] == "True"));
    let mut containers = array_items(&status["containerStatuses"]).iter();
    stated.unwrap_or_else(|| {
        facts.phase == PodPhase::Running && containers.all(|container| container["ready"] != false)
    })
}

fn ready_condition(facts: &PodFacts) -> Option<bool> {
    Some(facts.detail.as_ref()?.condition(Name::READY)?.status == ConditionStatus::True)
}

fn condition<'v>(status: &'v Value, condition_type: &str) -> Option<&'v Value> {
    array_items(&status["conditions"])
        .iter()
        .find(|condition| condition["type"] == condition_type)
}

/// The pod's fields from the input, without their status if the simulated kubelet has started the pod since.
pub(super) fn current_fields(client: &Client<'_>, pod: &Object, facts: &PodFacts) -> Value {
    let mut fields = client.context.world.fields(pod);
    let mut containers = array_items(&fields["status"]["containerStatuses"]).iter();
    let was_ready = condition(&fields["status"], "Ready").is_some_and(|ready| ready["status"] == "True")
        || containers.len() > 0 && containers.all(|container| container["ready"] == true);
    if ready_condition(facts) == Some(true)
        && !was_ready
        && let Some(fields) = fields.as_object_mut()
    {
        fields.remove("status");
    }
    fields
}

/// The number of containers and sidecars. `None` unless `spec` lists them all, which it does if they have a `name` key.
fn container_count(spec: &Value) -> Option<usize> {
    let containers = array_items(&spec["containers"]);
    let sidecars = array_items(&spec["initContainers"])
        .iter()
        .filter(|container| container["restartPolicy"] == "Always");
    containers
        .first()?
        .get("name")
        .map(|_| containers.len() + sidecars.count())
}

#[derive(Clone)]
struct Summary<'v> {
    reason: String,
    ready: usize,
    restarts: i64,
    /// When the most recently restarted container stopped, or `null`.
    last_restart: &'v Value,
}

impl<'v> Summary<'v> {
    fn of(spec: &Value, status: &'v Value, phase: PodPhase, is_ready: bool) -> Self {
        let is_gated = condition(status, "PodScheduled")
            .is_some_and(|scheduled| scheduled["reason"] == "SchedulingGated");
        let reason = is_gated
            .then_some("SchedulingGated")
            .or(non_empty(&status["reason"]));
        let mut summary = Summary {
            // The variants of `PodPhase` are named as in the API.
            reason: reason.map_or_else(|| format!("{phase:?}"), str::to_owned),
            ready: 0,
            restarts: 0,
            last_restart: &Value::Null,
        };
        let (mut sidecars, mut is_initializing) = (summary.clone(), false);
        let init_containers = array_items(&spec["initContainers"]);
        for (index, container) in array_items(&status["initContainerStatuses"]).iter().enumerate() {
            let is_sidecar = (init_containers.iter())
                .any(|spec| spec["name"] == container["name"] && spec["restartPolicy"] == "Always");
            summary.add_restarts(container);
            if is_sidecar {
                sidecars.add_restarts(container);
            }
            if container["state"]["terminated"]["exitCode"] == 0 {
                continue;
            }
            if is_sidecar && container["started"] == true {
                summary.ready += usize::from(container["ready"] == true);
                continue;
            }
            let reason = stopped_reason(container).filter(|reason| reason != "PodInitializing");
            summary.reason = format!(
                "Init:{}",
                reason.unwrap_or_else(|| format!("{index}/{}", init_containers.len()))
            );
            is_initializing = true;
            break;
        }
        if is_initializing
            && condition(status, "Initialized").is_none_or(|initialized| initialized["status"] != "True")
        {
            return summary;
        }
        (summary.restarts, summary.last_restart) = (sidecars.restarts, sidecars.last_restart);
        let ready_sidecars = summary.ready;
        for container in array_items(&status["containerStatuses"]).iter().rev() {
            summary.add_restarts(container);
            match stopped_reason(container) {
                Some(reason) => summary.reason = reason,
                None => summary.ready += usize::from(container["ready"] == true),
            }
        }
        if summary.reason == "Completed" && summary.ready > ready_sidecars {
            summary.reason = if is_ready { "Running" } else { "NotReady" }.into();
        }
        summary
    }

    fn add_restarts(&mut self, container: &'v Value) {
        self.restarts = self
            .restarts
            .saturating_add(container["restartCount"].as_i64().unwrap_or(0));
        // API timestamps sort as text.
        let finished_at = &container["lastState"]["terminated"]["finishedAt"];
        if finished_at.as_str() > self.last_restart.as_str() {
            self.last_restart = finished_at;
        }
    }
}

/// Why a container is waiting or has terminated.
fn stopped_reason(container: &Value) -> Option<String> {
    let (waiting, terminated) = (&container["state"]["waiting"], &container["state"]["terminated"]);
    if let Some(reason) = non_empty(&waiting["reason"]).or(non_empty(&terminated["reason"])) {
        return Some(reason.to_owned());
    }
    match terminated["signal"].as_i64() {
        None | Some(0) => Some(format!("ExitCode:{}", terminated["exitCode"].as_i64()?)),
        Some(signal) => Some(format!("Signal:{signal}")),
    }
}

fn non_empty(value: &Value) -> Option<&str> {
    value.as_str().filter(|text| !text.is_empty())
}
