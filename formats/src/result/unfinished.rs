//! What a run leaves unfinished. [`ScenarioResult`] cannot gain fields, so [`RunReport`] adds these to its JSON.

use super::ScenarioResult;
use crate::json::to_json;
use crate::reference::key_display_name;
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::unfinished::{PendingReason, RolloutBlocker};
use serde::Serialize;

/// The whole JSON result of a run.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct RunReport {
    #[serde(flatten)]
    pub result: ScenarioResult,
    #[serde(flatten)]
    pub unfinished: UnfinishedWork,
}

impl RunReport {
    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

/// What is unfinished when a run ends.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UnfinishedWork {
    /// The workloads whose rollout has not finished, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    unfinished_rollouts: Vec<UnfinishedRollout>,
    /// The pods that cannot start, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pending_pods: Vec<PendingPod>,
}

/// A Deployment, StatefulSet or DaemonSet whose rollout has not finished.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct UnfinishedRollout {
    #[serde(rename = "ref")]
    reference: String,
    /// The number of pods that should have the current template. A StatefulSet's counts start at its partition.
    desired: usize,
    /// The number of pods with the current template.
    updated: usize,
    /// The number of pods with an earlier template.
    old: usize,
    /// The number of available pods, of any template.
    available: usize,
    /// Why the controller does not continue, unless it only waits for pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(as = "Option<String>"))]
    reason: Option<&'static str>,
    /// For `stale-desired-replicas`, the ReplicaSet with the stale annotation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    blocked_by: Option<String>,
}

/// A pod that cannot start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct PendingPod {
    #[serde(rename = "ref")]
    reference: String,
    /// Why it stays Pending, such as `claim-gone` or `unschedulable`.
    reason: &'static str,
    /// For `claim-gone` and `claim-terminating`, the PersistentVolumeClaim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    blocked_by: Option<String>,
}

impl UnfinishedWork {
    pub(super) fn of(world: &World) -> Self {
        let name = |key| key_display_name(world.cluster(), key);
        let rollouts = world.unfinished_rollouts().into_iter().map(|rollout| {
            let blocker = rollout.blocker.map(|blocker| match blocker {
                RolloutBlocker::Paused => ("paused", None),
                RolloutBlocker::StaleDesiredReplicas(replica_set) => {
                    ("stale-desired-replicas", Some(replica_set))
                }
                RolloutBlocker::OnDelete => ("on-delete", None),
                RolloutBlocker::StrategyDisabled => ("strategy-disabled", None),
                RolloutBlocker::NoKubelet => ("no-kubelet", None),
            });
            UnfinishedRollout {
                reference: name(rollout.workload),
                desired: rollout.desired,
                updated: rollout.updated,
                old: rollout.old,
                available: rollout.available,
                reason: blocker.map(|(reason, _)| reason),
                blocked_by: blocker.and_then(|(_, object)| object).map(name),
            }
        });
        let pods = world.pending_pods().into_iter().map(|(pod, reason)| {
            let (reason, claim) = match reason {
                PendingReason::ClaimGone(claim) => ("claim-gone", Some(claim)),
                PendingReason::ClaimTerminating(claim) => ("claim-terminating", Some(claim)),
                PendingReason::Unschedulable => ("unschedulable", None),
                PendingReason::VolumeUnreachable => ("volume-unreachable", None),
                PendingReason::ConfigurationMissing => ("configuration-missing", None),
                PendingReason::NodeUnresponsive => ("node-unresponsive", None),
                PendingReason::VolumeAttached => ("volume-attached", None),
                PendingReason::NoRoom => ("no-room", None),
                PendingReason::AntiAffinity => ("anti-affinity", None),
                PendingReason::Other => ("other", None),
            };
            PendingPod {
                reference: name(pod),
                reason,
                blocked_by: claim.map(name),
            }
        });
        UnfinishedWork {
            unfinished_rollouts: rollouts.collect(),
            pending_pods: pods.collect(),
        }
    }
}
