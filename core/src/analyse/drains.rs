//! What a forecast reports about the drains of its run.

use super::Impact;
use crate::Set;
use crate::controllers::eviction::{BUDGET, DrainEnd, Hold};
use crate::controllers::reconcile::pods;
use crate::model::DrainOptions;
use crate::object::{Duration, Name, ObjectKey};
use crate::sim::World;
use alloc::vec::Vec;

/// The limits under which a replacement may become ready although the simulation says otherwise.
const REPLACEMENT_LIMITS: [&str; 5] = [
    "node-capacity",
    "pod-placement",
    "preemption",
    "incomplete-workload",
    "other-controller",
];

/// How the drain of one node ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DrainResult {
    Drained,
    /// kubectl waits forever.
    Blocked,
    /// kubectl rejects a pod before it evicts any.
    Refused,
    /// kubectl exits after an eviction has failed.
    Failed,
    /// An earlier drain does not succeed.
    NotStarted,
    /// The simulated drain is blocked, but the real one may not be.
    Unknown,
}

impl DrainResult {
    /// Whether the node is known to keep pods that the drain should remove.
    pub fn is_stuck(self) -> bool {
        matches!(self, Self::Blocked | Self::Refused | Self::Failed)
    }
}

#[derive(Clone, Debug)]
pub struct DrainOutcome {
    pub node: ObjectKey,
    pub result: DrainResult,
    /// How long kubectl runs, if it exits.
    pub duration: Option<Duration>,
    pub evicted: Vec<ObjectKey>,
    /// The evicted pods whose `emptyDir` volumes are discarded.
    pub discarded: Vec<ObjectKey>,
    pub holds: Vec<(ObjectKey, Hold)>,
}

/// The limits that come from what the snapshot lacks for draining `nodes`. `world` has not changed yet.
pub(super) fn input_limits(
    world: &mut World,
    nodes: &[ObjectKey],
    options: DrainOptions,
) -> Vec<(&'static str, Vec<ObjectKey>)> {
    let mut limits = Vec::new();
    let namespaces = world.with_reconcile_context(|cx| {
        if cx.may_lack_namespaces() {
            limits.push(("partial-cluster", nodes.to_vec()));
        }
        if !cx.knows_kind(BUDGET) && !options.disable_eviction {
            limits.push(("unseen-budgets", nodes.to_vec()));
        }
        limits.extend(crate::analyse::limits::drain_limits(cx, nodes));
        let pods = nodes
            .iter()
            .filter_map(|node| cx.get(*node))
            .flat_map(|node| pods::on_node(cx, node));
        Set::<Name>::from_iter(pods.map(|pod| pod.meta.namespace))
    });
    let mut doubtful_budgets = Vec::new();
    for &namespace in &namespaces {
        for status in world
            .budgets(Some(namespace))
            .into_iter()
            .map(|budget| budget.status)
        {
            let fields = world
                .api()
                .get(&status.key)
                .map(|budget| world.fields(budget))
                .unwrap_or_default();
            let differs = |field, count| {
                fields["status"][field]
                    .as_u64()
                    .is_some_and(|stored| stored != count as u64)
            };
            let is_doubtful = fields["spec"].is_null()
                || status.is_estimated
                || ["minAvailable", "maxUnavailable"].iter().any(|field| {
                    let text = fields["spec"][field].as_str();
                    text.is_some_and(|text| !text.ends_with('%'))
                })
                || differs("currentHealthy", status.healthy)
                || differs("desiredHealthy", status.desired_healthy);
            doubtful_budgets.extend(is_doubtful.then_some(status.key));
        }
    }
    limits.push(("budget-status", doubtful_budgets));
    limits
}

/// Adds the outcome of each drain to `impact`, whose limits are already known. `world` has the final state.
pub fn add_outcomes(world: &mut World, impact: &mut Impact, nodes: &[ObjectKey]) {
    let all_drains = world.drains().to_vec();
    let answers = all_drains
        .iter()
        .flat_map(|drain| &drain.log)
        .filter_map(|entry| entry.answer);
    let (mut consulted_budgets, mut used_budgets) = (Set::default(), Set::default());
    for (status, outcome) in answers.filter_map(|answer| Some((answer.budget?, answer.outcome))) {
        consulted_budgets.insert(status.key);
        used_budgets.extend(outcome.is_accepted().then_some(status.key));
    }
    for (_, keys) in impact
        .simulation_limits
        .iter_mut()
        .filter(|(limit, _)| *limit == "budget-status")
    {
        keys.retain(|key| {
            consulted_budgets.contains(key)
                || world
                    .api()
                    .get(key)
                    .is_some_and(|budget| world.fields(budget).is_null())
        });
    }
    let is_doubtful = |budget: ObjectKey| {
        impact.simulation_limits.iter().any(|(limit, keys)| {
            *limit == "budget-status" && keys.contains(&budget)
                || *limit == "controllers-off" && used_budgets.contains(&budget)
                || REPLACEMENT_LIMITS.contains(limit)
                    && used_budgets.contains(&budget)
                    && keys.iter().any(|key| key.namespace == budget.namespace)
        })
    };
    let mut outcomes = Vec::new();
    for (index, &node) in nodes.iter().enumerate() {
        let drain = all_drains.get(index);
        let holds = drain.map(|_| world.drain_holds(index)).unwrap_or_default();
        let is_certain = |(_, hold): &(ObjectKey, Hold)| !matches!(hold, Hold::Budget(budget) if is_doubtful(budget.status.key));
        let result = match drain.map(|drain| drain.end) {
            None => DrainResult::NotStarted,
            Some(Some((DrainEnd::Drained, _))) => DrainResult::Drained,
            Some(Some((DrainEnd::Rejected, _))) => DrainResult::Refused,
            // Real pods can stop before the end of their grace period.
            Some(Some((DrainEnd::TimedOut, _)))
                if impact.is_assessed
                    && !holds
                        .iter()
                        .any(|hold| matches!(hold.1, Hold::Budget(_)) && is_certain(hold)) =>
            {
                DrainResult::Unknown
            }
            Some(Some(_)) => DrainResult::Failed,
            Some(None) if impact.forecast.quiescent && holds.iter().any(is_certain) => DrainResult::Blocked,
            Some(None) => DrainResult::Unknown,
        };
        let evicted_pods = || {
            drain
                .iter()
                .flat_map(|drain| &drain.pods)
                .filter(|pod| pod.is_evicted())
        };
        outcomes.push(DrainOutcome {
            node,
            result,
            duration: drain.and_then(|drain| Some(drain.end?.1 - drain.started_at?)),
            evicted: evicted_pods().map(|pod| pod.key).collect(),
            discarded: evicted_pods()
                .filter(|pod| pod.has_empty_dir)
                .map(|pod| pod.key)
                .collect(),
            holds,
        });
    }
    impact.drains = outcomes;
}
