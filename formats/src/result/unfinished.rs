//! What a run leaves unfinished. [`ScenarioResult`] cannot gain fields, so [`RunReport`] adds these to its JSON.

use super::ScenarioResult;
use super::owners::OwnerChange;
use crate::diagnosis::UnfinishedRollout;
use crate::forecast::{DrainReport, drain_reports};
use crate::scenario::Scenario;
use crate::scenario::application::{Lack, find_lacks};
use crate::survival::{Cause, WorkloadReport};
use crate::text::Lang;
use crate::wire::json::to_json;
use crate::wire::reference::key_display_name;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Forecast, ForecastQuery, Impact};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::eviction::DrainEnd;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::unfinished::PendingReason;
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

/// What is unfinished when a run ends, and how owners changed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UnfinishedWork {
    /// The workloads whose rollout has not finished, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) unfinished_rollouts: Vec<UnfinishedRollout>,
    /// The pods that cannot start, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) pending_pods: Vec<PendingPod>,
    /// The ReplicaSets that have fewer pods than they want, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) missing_pods: Vec<MissingPods>,
    /// What a node failure or a drain did to each workload, with the worst first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) workloads: Vec<WorkloadReport>,
    /// What those results assume.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) workload_notes: Vec<String>,
    /// The drains, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    drains: Vec<DrainReport>,
    /// The adoptions and the removed owner references, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    owner_changes: Vec<OwnerChange>,
}

/// A ReplicaSet that has fewer pods than it wants.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct MissingPods {
    #[serde(rename = "ref")]
    pub(crate) reference: String,
    pub(crate) desired: usize,
    pub(crate) current: usize,
    /// If the API server refuses the others, a sentence in English that says why.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    #[serde(skip)]
    explanation: Explanation,
}

impl MissingPods {
    pub(super) fn describe_cause(&self, lang: Lang) -> Option<String> {
        self.explanation.describe(lang)
    }
}

/// Why a Pod is missing or Pending, and whether `assume` would supply what the cluster lacks.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Explanation {
    cause: Option<Cause>,
    lack: Option<Lack>,
}

impl Explanation {
    fn describe(&self, lang: Lang) -> Option<String> {
        let lack = self.lack.as_ref().map(|lack| lack.describe_cause(lang));
        lack.or_else(|| Some(self.cause.as_ref()?.describe(lang)))
    }
}

fn missing_pods(world: &World, lacks: &[Lack]) -> Vec<MissingPods> {
    let mut counts = Map::<_, usize>::default();
    for object in world.api().objects().filter(|object| !object.meta.is_deleting()) {
        if let (Facts::Pod(pod), Some(owner)) = (
            &object.facts,
            kubeloupe_core::controllers::workloads::controller_of(object),
        ) {
            *counts.entry(owner.uid).or_default() += usize::from(!pod.phase.is_finished());
        }
    }
    let sets = world.api().objects().filter_map(|set| {
        let Facts::ReplicaSet(facts) = &set.facts else {
            return None;
        };
        let (desired, current) = (
            usize::try_from(facts.spec.replicas).ok()?,
            counts.get(&set.meta.uid).copied().unwrap_or(0),
        );
        let is_synced = world.config().runs(ControllerId::ReplicaSet)
            && !set.meta.is_deleting()
            && world
                .gaps()
                .is_none_or(|gaps| !gaps.incomplete.contains(&set.meta.uid));
        (is_synced && current < desired).then_some(())?;
        let owner = kubeloupe_core::controllers::workloads::controller_of(set)
            .map_or(set.meta.name, |owner| owner.name);
        let is_own = |lack: &&Lack| (lack.pod.namespace, lack.pod.name) == (set.meta.namespace, owner);
        let explanation = Explanation {
            cause: world
                .has_refused_pods()
                .then(|| Cause::of_refusal(world, set))
                .flatten(),
            lack: lacks.iter().find(is_own).cloned(),
        };
        Some(MissingPods {
            reference: key_display_name(world.cluster(), set.key()),
            desired,
            current,
            message: explanation.describe(Lang::En),
            explanation,
        })
    });
    sets.collect()
}

/// A forecast that has only the drains of a run.
pub(super) fn drain_impact(world: &World, quiescent: bool) -> Impact {
    let forecast = Forecast {
        question: ForecastQuery {
            delete: Vec::new(),
            cascade: Cascade::ApiDefault,
        },
        verdicts: Vec::new(),
        end: Time::START,
        quiescent,
        unchanged: Vec::new(),
        steps: 0,
        digest: 0,
    };
    let mut impact = Impact::new(world.cluster().clone(), forecast);
    let nodes = Vec::from_iter(world.drains().iter().map(|drain| drain.node));
    let timed_out = world
        .drains()
        .iter()
        .find(|drain| matches!(drain.end, Some((DrainEnd::TimedOut, _))));
    impact.drain_options.timeout = timed_out.map(|drain| drain.options.timeout).unwrap_or_default();
    if !nodes.is_empty() {
        kubeloupe_core::analyse::drains::add_outcomes(&mut world.clone(), &mut impact, &nodes);
    }
    impact
}

/// A pod that cannot start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct PendingPod {
    #[serde(rename = "ref")]
    pub(crate) reference: String,
    /// Why it stays Pending, such as `claim-gone` or `unschedulable`.
    pub(crate) reason: &'static str,
    /// For `claim-gone` and `claim-terminating`, the PersistentVolumeClaim.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) blocked_by: Option<String>,
    /// For another reason, a sentence in English that names the object, label or resource that the cluster lacks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    #[serde(skip)]
    explanation: Explanation,
}

impl PendingPod {
    pub(super) fn describe_cause(&self, lang: Lang) -> Option<String> {
        self.explanation.describe(lang)
    }
}

impl UnfinishedWork {
    pub(super) fn of(
        scenario: &Scenario,
        world: &World,
        owner_changes: &[OwnerChange],
        quiescent: bool,
    ) -> Self {
        let name = |key| key_display_name(world.cluster(), key);
        let rollouts = world
            .unfinished_rollouts()
            .into_iter()
            .map(|rollout| UnfinishedRollout::of(world, rollout));
        let pods = world.pending_pods();
        let lacks = if pods.is_empty() && !world.has_refused_pods() {
            Vec::new()
        } else {
            find_lacks(scenario, world)
        };
        let lacks_by_pod: Map<_, _> = lacks.iter().map(|lack| (lack.pod, lack)).collect();
        let missing = world.missing_requirements(&Vec::from_iter(pods.iter().map(|pod| pod.0)));
        let pods = pods.into_iter().zip(missing).map(|((pod, reason), missing)| {
            let obstacle = world
                .api()
                .get(&pod)
                .and_then(|pod| Cause::of_obstacle(world, pod, reason));
            let (reason, claim) = match reason {
                PendingReason::ClaimGone(claim) => ("claim-gone", Some(claim)),
                PendingReason::ClaimTerminating(claim) => ("claim-terminating", Some(claim)),
                PendingReason::Unschedulable => ("unschedulable", None),
                PendingReason::VolumeUnreachable => ("volume-unreachable", None),
                PendingReason::ConfigurationMissing => ("configuration-missing", None),
                PendingReason::NodeUnresponsive => ("node-unresponsive", None),
                PendingReason::VolumeAttached => ("volume-attached", None),
                PendingReason::VolumeInUse(_) => ("volume-in-use", None),
                PendingReason::NodeMissing => ("node-missing", None),
                PendingReason::KeyMissing => ("key-missing", None),
                PendingReason::NoRoom => ("no-room", None),
                PendingReason::AntiAffinity => ("anti-affinity", None),
                PendingReason::Other => ("other", None),
            };
            let missing = missing.filter(|_| claim.is_none());
            let explanation = Explanation {
                cause: missing.and_then(Cause::of_requirement).or(obstacle),
                lack: lacks_by_pod.get(&pod).map(|&lack| lack.clone()),
            };
            PendingPod {
                reference: name(pod),
                reason,
                blocked_by: claim.map(name),
                message: explanation.describe(Lang::En),
                explanation,
            }
        });
        UnfinishedWork {
            unfinished_rollouts: rollouts.collect(),
            pending_pods: pods.collect(),
            workloads: Vec::new(),
            workload_notes: Vec::new(),
            missing_pods: missing_pods(world, &lacks),
            drains: drain_reports(&drain_impact(world, quiescent)),
            owner_changes: owner_changes.to_vec(),
        }
    }
}
