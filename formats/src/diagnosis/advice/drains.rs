//! Budgets that keep pods on a node that is cordoned or being removed.

use super::Context;
use super::finalizers::abandoned_finalizer_cause;
use crate::diagnosis::cause::{Message, Remedy, RootCause, message};
use crate::snapshot::view::SnapshotView;
use crate::text::{Lang, describe_holds};
use kubeloupe_core::analyse::diagnosis::{Blocker, Outcome, Wait};
use kubeloupe_core::controllers::eviction::{BUDGET, Hold, MACHINE};
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{Facts, Object, ObjectKey};
use kubeloupe_core::sim::World;
use std::sync::Arc;

/// The taints with which Karpenter and the Cluster Autoscaler mark a node that they drain, instead of a cordon.
const DRAIN_TAINTS: [&str; 2] = ["karpenter.sh/disrupted", "ToBeDeletedByClusterAutoscaler"];

/// A node that appears to be drained, with the pods whose eviction the API server refuses.
pub(in crate::diagnosis) struct BlockedDrain {
    pub(in crate::diagnosis) node: Arc<Object>,
    /// The terminating Machine of the node, or else the Node itself if it is terminating.
    pub(in crate::diagnosis) machine: Option<ObjectKey>,
    pub(in crate::diagnosis) holds: Vec<(ObjectKey, Hold)>,
}

pub(in crate::diagnosis) fn find_blocked_drains(
    input: &SnapshotView<'_>,
    world: &World,
) -> Vec<BlockedDrain> {
    let mut blocked = Vec::new();
    if input.list(BUDGET).next().is_none() {
        return blocked;
    }
    let terminating_machines = input.list(MACHINE).filter(|machine| machine.meta.is_deleting());
    let machines = Vec::from_iter(terminating_machines.map(|machine| (machine.key(), input.fields(machine))));
    let mut copy = None;
    for node in input.list(NODE) {
        let machine = machines
            .iter()
            .find(|(_, fields)| fields["status"]["nodeRef"]["name"] == input.text(node.meta.name));
        let is_drained = matches!(&node.facts, Facts::Node(facts) if facts.unschedulable
            || facts.taints.iter().any(|taint| DRAIN_TAINTS.contains(&input.text(taint.key))));
        // A controller that holds a terminating Node with its finalizer is draining it.
        let machine = machine
            .map(|(key, _)| *key)
            .or(node.meta.is_deleting().then(|| node.key()));
        if machine.is_some() || is_drained {
            let holds = copy.get_or_insert_with(|| world.clone()).refused_evictions(node);
            blocked.extend((!holds.is_empty()).then(|| BlockedDrain {
                node: node.clone(),
                machine,
                holds,
            }));
        }
    }
    blocked
}

/// Explains a blocked drain. `waits` are those of its Machine, if it has one.
pub(in crate::diagnosis) fn blocked_drain_cause(
    cx: &Context<'_>,
    drain: &BlockedDrain,
    waits: &[&Wait],
) -> RootCause {
    let (mut budgets, mut unready_pods) = (Vec::new(), Vec::new());
    for (_, hold) in &drain.holds {
        match hold {
            Hold::Budget(budget) => {
                budgets.push(budget.status.key);
                unready_pods.extend(&budget.unready_pods);
            }
            Hold::SeveralBudgets(keys) => budgets.extend(keys),
            Hold::Filter(_) | Hold::Terminating => {}
        }
    }
    let stored = |keys: &[ObjectKey]| Vec::from_iter(keys.iter().filter_map(|key| cx.input.get(*key)));
    let mut checks = cx.read_only_commands("describe", stored(&budgets), "");
    checks.extend(cx.read_only_commands("describe", stored(&unready_pods), ""));
    let title = message!(drain_cause, node = cx.input.text(drain.node.meta.name));
    let [english, chinese] =
        Lang::ALL.map(|lang| describe_holds(cx.baseline.world().cluster(), &drain.holds, lang));
    let evidence = english
        .into_iter()
        .zip(chinese)
        .map(|(english, chinese)| Message([english.into(), chinese.into()]));
    let mut cause =
        RootCause::stuck("disruption-budget", title, message!(drain_confirm), checks).with_evidence(evidence);
    let instruction = match &drain.holds[0].1 {
        Hold::SeveralBudgets(_) => message!(drain_fix_overlap),
        _ if cx.input.list(NODE).count() == 1 => message!(drain_fix_only_node),
        _ if unready_pods.is_empty() => message!(drain_fix_replicas),
        _ => message!(drain_fix_unready),
    };
    let Some(Wait {
        object: machine,
        blocker: Blocker::Finalizer(finalizer),
        ..
    }) = waits.first()
    else {
        cause.outcome = Outcome::Stays;
        let bypass = Remedy {
            is_forced: true,
            risk: Some(message!(drain_risk_bypass)),
            ..Remedy::manual(message!(drain_force_bypass), Vec::new())
        };
        return cause
            .with_remedy(Remedy::manual(instruction, Vec::new()))
            .with_remedy(bypass);
    };
    let mut machine_cause = abandoned_finalizer_cause(cx, *finalizer, std::slice::from_ref(machine));
    machine_cause.remedies[0].instruction = instruction;
    for forced_remedy in &mut machine_cause.remedies[1..] {
        forced_remedy.instruction = message!(advice_force_finalizer_fallback);
        forced_remedy.risk = Some(message!(drain_risk_machine));
    }
    cause.confirm_commands.append(&mut machine_cause.confirm_commands);
    cause.evidence.append(&mut machine_cause.evidence);
    RootCause {
        remedies: machine_cause.remedies,
        resolving_edits: machine_cause.resolving_edits,
        ..cause
    }
}
