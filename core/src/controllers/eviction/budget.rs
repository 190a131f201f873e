//! PodDisruptionBudgets, and the Eviction API's decision (upstream: `trySync` in `pkg/controller/disruption`, and
//! `Create` in `pkg/registry/core/pod/storage/eviction.go`).
//!
//! A budget's status is computed when it is needed, so it never lags behind the pods.

use super::BUDGET;
use crate::controllers::reconcile::kinds::{DAEMON_SET, DEPLOYMENT, JOB, NODE, POD};
use crate::controllers::reconcile::{ReconcileContext, json_array, placement, pods};
use crate::controllers::workloads::controller_of;
use crate::object::{Facts, Name, Object, ObjectKey, PodPhase};
use crate::{Map, Set};
use alloc::vec::Vec;
use serde_json::Value;

/// What the disruption controller writes to a budget's status.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BudgetStatus {
    pub key: ObjectKey,
    pub healthy: usize,
    pub desired_healthy: usize,
    pub allowed: usize,
    /// The controller cannot count the expected pods, so it allows no disruption.
    pub has_failed: bool,
    /// The number of expected pods is that of the input, because a controller's scale is unknown.
    pub is_estimated: bool,
}

/// A budget with the pods that it selects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Budget {
    pub status: BudgetStatus,
    pub healthy_pods: Vec<ObjectKey>,
    /// The pods that are not ready, and are neither terminating nor finished.
    pub unready_pods: Vec<ObjectKey>,
}

/// Why the API server accepts or refuses an eviction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EvictionOutcome {
    /// The pod is pending, finished or terminating, so no budget is consulted.
    NotRunning,
    NoBudget,
    /// The pod is not ready, and its budget's policy lets it go without using a disruption.
    Unhealthy,
    WithinBudget,
    /// The client deletes the pod instead of evicting it.
    Deleted,
    Refused,
    SeveralBudgets,
    NamespaceTerminating,
}

impl EvictionOutcome {
    /// The HTTP status code.
    pub fn code(self) -> u16 {
        match self {
            Self::NotRunning | Self::NoBudget | Self::Unhealthy | Self::WithinBudget => 201,
            Self::Deleted => 200,
            Self::Refused => 429,
            Self::SeveralBudgets => 500,
            Self::NamespaceTerminating => 403,
        }
    }

    /// The API server's message, or an empty string if it has none of its own.
    pub fn message(self) -> &'static str {
        match self {
            Self::Refused => "Cannot evict pod as it would violate the pod's disruption budget.",
            Self::SeveralBudgets => {
                "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
            }
            _ => "",
        }
    }

    pub fn is_accepted(self) -> bool {
        self.code() < 300
    }
}

/// The API server's answer to an eviction, and what it is based on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Answer {
    pub outcome: EvictionOutcome,
    pub is_pod_ready: bool,
    /// The budget that was consulted, before the eviction.
    pub budget: Option<BudgetStatus>,
}

pub(crate) fn is_ready(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    // A scenario without workload controllers keeps the conditions only among the fields.
    let is_unready = |condition: &Value| condition["type"] == "Ready" && condition["status"] != "True";
    pods::is_healthy(pod)
        && !(matches!(&pod.facts, Facts::Pod(facts) if facts.detail.is_none())
            && json_array(&cx.fields(pod)["status"]["conditions"])
                .iter()
                .any(is_unready))
}

/// The budgets that select a pod.
pub(crate) fn budgets_of<'a>(cx: &mut ReconcileContext<'a>, pod: &Object) -> Vec<&'a Object> {
    let budgets = cx.list(BUDGET, Some(pod.meta.namespace)).filter(|budget| {
        let fields = cx.fields(budget);
        placement::selects(cx, &fields["spec"]["selector"], pod)
    });
    budgets.collect()
}

/// The scale of a pod's controller.
enum Scale {
    /// The UID of the controller, and its replicas.
    Known(Name, usize),
    /// The controller is gone, or has no scale subresource.
    None,
    Unknown,
}

fn scale_of_controller(cx: &mut ReconcileContext<'_>, pod: &Object) -> Scale {
    if [DAEMON_SET, JOB, NODE]
        .iter()
        .any(|kind| cx.own_or_controller_key(pod, *kind).is_some())
    {
        return Scale::None;
    }
    let Some(owner) = cx.controller(pod) else {
        return if cx.snapshot_gaps.is_some() {
            Scale::Unknown
        } else {
            Scale::None
        };
    };
    let deployment = cx
        .controller(owner)
        .filter(|parent| cx.is_kind(parent.kind, DEPLOYMENT));
    let owner = deployment.unwrap_or(owner);
    let fields = cx.fields(owner);
    let replicas = match &owner.facts {
        Facts::Deployment(facts) => facts.spec.replicas as usize,
        Facts::ReplicaSet(facts) => facts.spec.replicas as usize,
        _ if cx.cluster.kinds.get(owner.kind).custom || fields["spec"].is_null() => return Scale::Unknown,
        _ => pods::count_or(&fields["spec"]["replicas"], 1),
    };
    Scale::Known(owner.meta.uid, replicas)
}

pub(crate) fn evaluate(cx: &mut ReconcileContext<'_>, budget: &Object) -> Budget {
    let fields = cx.fields(budget);
    let (spec, stored) = (&fields["spec"], |field| {
        pods::count_or(&fields["status"][field], 0)
    });
    let (minimum, maximum) = (&spec["minAvailable"], &spec["maxUnavailable"]);
    let needs_scale = !maximum.is_null() || minimum.is_string();
    let (mut healthy_pods, mut unready_pods) = (Vec::new(), Vec::new());
    let mut scales: Map<Name, usize> = Map::default();
    let (mut pod_count, mut has_failed, mut is_estimated) = (0, false, false);
    // A drain asks this after every write, so the loop reads no JSON for most pods.
    let selector = placement::label_selector(cx, &spec["selector"], &spec["selector"]["matchLabels"]);
    let mut controllers = Set::default();
    for pod in cx.list(POD, Some(budget.meta.namespace)) {
        let is_selected = match &selector {
            Some(selector) => selector.matches(&pod.meta.labels),
            None => placement::selects(cx, &spec["selector"], pod),
        };
        if !is_selected {
            continue;
        }
        pod_count += 1;
        if is_ready(cx, pod) {
            healthy_pods.push(pod.key());
        } else if crate::controllers::workloads::is_active(pod) {
            unready_pods.push(pod.key());
        }
        if needs_scale && controller_of(pod).is_some_and(|owner| controllers.insert(owner.uid)) {
            match scale_of_controller(cx, pod) {
                Scale::Known(uid, replicas) => drop(scales.insert(uid, replicas)),
                Scale::None => has_failed = true,
                Scale::Unknown => is_estimated = true,
            }
        }
    }
    let expected = match (needs_scale, minimum.is_null()) {
        _ if is_estimated => stored("expectedPods"),
        (true, _) => scales.values().fold(0, |sum, scale| scale.saturating_add(sum)),
        (false, false) => pod_count,
        (false, true) => 0,
    };
    has_failed |= is_estimated && expected == 0;
    let (healthy, desired_healthy) = match maximum {
        // A failed sync leaves the earlier counts in place.
        _ if has_failed => (stored("currentHealthy"), stored("desiredHealthy")),
        Value::Null => (
            healthy_pods.len(),
            pods::scaled_int_or_percent(minimum, expected, 0),
        ),
        _ => (
            healthy_pods.len(),
            expected.saturating_sub(pods::scaled_int_or_percent(maximum, expected, 0)),
        ),
    };
    let status = BudgetStatus {
        key: budget.key(),
        healthy,
        desired_healthy,
        allowed: if has_failed || expected == 0 {
            0
        } else {
            healthy.saturating_sub(desired_healthy)
        },
        has_failed,
        is_estimated,
    };
    Budget {
        status,
        healthy_pods,
        unready_pods,
    }
}

/// `known` has the budgets that were evaluated since the last write, and gains the one that is consulted.
pub(crate) fn answer(cx: &mut ReconcileContext<'_>, pod: &Object, known: &mut Vec<BudgetStatus>) -> Answer {
    let (is_pod_ready, mut budget) = (is_ready(cx, pod), None);
    let outcome = match budgets_of(cx, pod)[..] {
        // An eviction is a POST, which the NamespaceLifecycle plugin refuses.
        _ if cx.is_terminating(pod.meta.namespace) => EvictionOutcome::NamespaceTerminating,
        _ if !crate::controllers::workloads::is_active(pod) || pods::phase(pod) == PodPhase::Pending => {
            EvictionOutcome::NotRunning
        }
        [] => EvictionOutcome::NoBudget,
        [object] => {
            let status = known.iter().find(|status| status.key == object.key()).copied();
            let status =
                *budget.insert(status.unwrap_or_else(|| *known.push_mut(evaluate(cx, object).status)));
            let lets_unhealthy_pods_go = cx.fields(object)["spec"]["unhealthyPodEvictionPolicy"]
                == "AlwaysAllow"
                || status.healthy >= status.desired_healthy && status.desired_healthy > 0;
            if !is_pod_ready && lets_unhealthy_pods_go {
                EvictionOutcome::Unhealthy
            } else if status.allowed > 0 {
                EvictionOutcome::WithinBudget
            } else {
                EvictionOutcome::Refused
            }
        }
        _ => EvictionOutcome::SeveralBudgets,
    };
    Answer {
        outcome,
        is_pod_ready,
        budget,
    }
}
