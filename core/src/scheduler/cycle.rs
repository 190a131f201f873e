//! The scheduling cycle of one pod. The order of the filters and the weights are those of `getDefaultPlugins`.

use super::inter_pod_affinity::InterPodAffinity;
use super::node_info::{NodeInfo, PodRules};
use super::pod_topology_spread::{Inclusion, PodTopologySpread};
use super::{FilterFailure, MAX_SCORE, PREFERRED, node_resources, volume_binding};
use crate::controllers::node_lifecycle::{names_if_comparison_operators_enabled, tolerates};
use crate::controllers::reconcile::{ReconcileContext, json_array, placement, resources};
use crate::object::{Facts, List, Name, Object, ObjectKey, Taint, Toleration};
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

pub(crate) struct Cycle<'a> {
    pod: &'a Object,
    rules: PodRules,
    tolerations: List<Toleration>,
    nodes: Vec<Arc<NodeInfo>>,
    inclusions: Vec<Inclusion>,
    affinity: InterPodAffinity,
    /// For each node, the reasons of the first filter that rejects it.
    pub(crate) failures: Vec<Vec<FilterFailure>>,
}

impl<'a> Cycle<'a> {
    /// Runs the filters. `nodes` are all Nodes of the cluster.
    pub(crate) fn filter(cx: &mut ReconcileContext<'_>, pod: &'a Object, nodes: &[&Object]) -> Self {
        let nodes = Vec::from_iter(nodes.iter().map(|node| NodeInfo::of(cx, node)));
        let rules = PodRules::of(cx, pod);
        let (inclusions, tolerations) = inclusions(cx, pod, &nodes);
        let (target, volumes) = (
            placement::target_node(cx, pod),
            volume_binding::PodVolumes::of(cx, pod),
        );
        let spread = PodTopologySpread::new(cx, (pod, &rules), (&nodes, &inclusions), true);
        let affinity = InterPodAffinity::new(cx, pod, &rules, &nodes);
        let failures = nodes.iter().zip(&inclusions).map(|(info, inclusion)| {
            let (node, shortages) = (&*info.node, node_resources::filter(&rules, info));
            let used_ports = || info.pods.iter().flat_map(|(_, other)| &other.host_ports);
            if target != Name::EMPTY && target != node.meta.name {
                vec![FilterFailure::OtherNode]
            } else if placement::is_cordoned(node) && !is_tolerated(cx, &tolerations, &placement::CORDON) {
                vec![FilterFailure::Cordoned]
            } else if !inclusion.tolerates_taints {
                vec![FilterFailure::Taint]
            } else if !inclusion.matches_affinity {
                vec![FilterFailure::NodeAffinity]
            } else if rules
                .host_ports
                .iter()
                .any(|port| used_ports().any(|used| port.conflicts_with(used)))
            {
                vec![FilterFailure::HostPort]
            } else if !shortages.is_empty() {
                shortages
            } else if let conflicts = volumes.filter(cx, pod, node)
                && !conflicts.is_empty()
            {
                conflicts
            } else {
                Vec::from_iter(spread.filter(info).or_else(|| affinity.filter(info)))
            }
        });
        Cycle {
            failures: failures.collect(),
            pod,
            rules,
            tolerations,
            nodes,
            inclusions,
            affinity,
        }
    }

    /// The index of the feasible node with the highest score. Upstream breaks a tie at random, and here the first wins.
    pub(crate) fn select(&self, cx: &mut ReconcileContext<'_>) -> Option<usize> {
        let indexes = Vec::from_iter((0..self.nodes.len()).filter(|&index| self.failures[index].is_empty()));
        if indexes.len() < 2 {
            return indexes.first().copied();
        }
        let (feasible, rules) = (
            Vec::from_iter(indexes.iter().map(|&index| &*self.nodes[index])),
            &self.rules,
        );
        let spread = PodTopologySpread::new(cx, (self.pod, rules), (&self.nodes, &self.inclusions), false)
            .scores(&feasible);
        let pod_affinity = self.affinity.scores(&feasible);
        let taints = normalized_scores(&feasible, |node| {
            let taints = placement::taints(node).iter();
            taints
                .filter(|taint| !is_tolerated(cx, &self.tolerations, taint))
                .count() as i64
        });
        let preferences = json_array(&rules.affinity["nodeAffinity"][PREFERRED]);
        let node_affinity = normalized_scores(&feasible, |node| {
            let met = preferences
                .iter()
                .filter(|entry| placement::matches_term(cx, &entry["preference"], node));
            met.map(super::weight_of).sum()
        });
        let scored = ["cpu", "memory"].map(|resource| cx.intern(resource));
        let total = |&place: &usize| {
            3 * (MAX_SCORE - taints[place])
                + 2 * (node_affinity[place] + spread[place] + pod_affinity[place])
                + node_resources::least_allocated(rules, feasible[place], scored)
                + node_resources::balanced_allocation(rules, feasible[place], scored, cx.cluster.minor)
        };
        (0..feasible.len())
            .rev()
            .max_by_key(total)
            .map(|place| indexes[place])
    }

    /// The pods of lower priority on the nodes that lack room for the pod. The real scheduler could preempt them.
    pub(crate) fn possible_victims(&self, cx: &mut ReconcileContext<'_>) -> Vec<ObjectKey> {
        let priority = resources::priority(cx, self.pod);
        let full_nodes = self
            .nodes
            .iter()
            .zip(&self.failures)
            .filter(|(_, failures)| failures.iter().all(|failure| failure.is_resolvable()));
        let has_classes = priority != 0
            || cx
                .list(crate::controllers::reconcile::references::PRIORITY_CLASS, None)
                .next()
                .is_some();
        if !has_classes {
            return Vec::new();
        }
        let others = full_nodes
            .flat_map(|(info, _)| &info.pods)
            .map(|(other, _)| other);
        Vec::from_iter(
            others
                .filter(|other| resources::priority(cx, other) < priority)
                .map(|other| other.key()),
        )
    }
}

/// For each node, whether the pod selects it and tolerates its taints. Also returns the pod's tolerations.
pub(super) fn inclusions(
    cx: &mut ReconcileContext<'_>,
    pod: &Object,
    nodes: &[Arc<NodeInfo>],
) -> (Vec<Inclusion>, List<Toleration>) {
    let fields = cx.fields(pod);
    let tolerations = match &pod.facts {
        Facts::Pod(facts)
            if let Some(detail) = &facts.detail
                && !detail.tolerations.is_empty() =>
        {
            detail.tolerations.clone()
        }
        _ => placement::tolerations(cx, &fields["spec"]),
    };
    let selects_nodes =
        fields["spec"]["nodeSelector"].is_object() || fields["spec"]["affinity"]["nodeAffinity"].is_object();
    let inclusions = Vec::from_iter(nodes.iter().map(|info| {
        Inclusion {
            matches_affinity: !selects_nodes
                || placement::pod_fits_node(cx, &fields["spec"], &info.node, &[]),
            tolerates_taints: placement::taints(&info.node)
                .iter()
                .all(|taint| !blocks(taint) || is_tolerated(cx, &tolerations, taint)),
        }
    }));
    (inclusions, tolerations)
}

/// Whether the effect is not `PreferNoSchedule`.
fn blocks(taint: &Taint) -> bool {
    [Name::NO_SCHEDULE, Name::NO_EXECUTE].contains(&taint.effect)
}

fn is_tolerated(cx: &ReconcileContext<'_>, tolerations: &[Toleration], taint: &Taint) -> bool {
    let names = names_if_comparison_operators_enabled(cx.cluster);
    tolerations
        .iter()
        .any(|toleration| tolerates(toleration, taint, names))
}

/// Upstream: `DefaultNormalizeScore`.
fn normalized_scores(nodes: &[&NodeInfo], score: impl Fn(&Object) -> i64) -> Vec<i64> {
    let scores = Vec::from_iter(nodes.iter().map(|info| score(&info.node)));
    let max = scores.iter().copied().fold(1, i64::max);
    scores.iter().map(|score| MAX_SCORE * score / max).collect()
}
