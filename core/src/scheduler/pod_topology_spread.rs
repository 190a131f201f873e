//! The plugin PodTopologySpread (upstream: `podtopologyspread`).

use super::node_info::{NodeInfo, PodRules};
use super::{FilterFailure, MAX_SCORE};
use crate::controllers::reconcile::kinds::{REPLICATION_CONTROLLER, SERVICE, STATEFUL_SET};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, placement, pods};
use crate::object::{Facts, LabelSelector, Name, Object};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::{Value, json};

const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";
/// The topology key and `maxSkew` of each of the `systemDefaultConstraints`.
const SYSTEM_DEFAULTS: [(&str, i64); 2] = [(HOSTNAME_LABEL, 3), ("topology.kubernetes.io/zone", 5)];

/// What the node inclusion policies ask about a node.
#[derive(Clone, Copy)]
pub(super) struct Inclusion {
    pub matches_affinity: bool,
    pub tolerates_taints: bool,
}

/// Either the required or the preferred constraints of one pod.
pub(super) struct PodTopologySpread {
    constraints: Vec<Constraint>,
    /// Whether a node takes part only if it has every topology key. The system's defaults do not require that.
    requires_all_keys: bool,
}

struct Constraint {
    key: Name,
    max_skew: usize,
    selects_itself: bool,
    /// The number of selected pods in each eligible domain.
    counts: Map<Name, usize>,
    /// The emptiest domain and its count. It has no name and no pods if there are fewer domains than `minDomains`.
    minimum: (Name, usize),
}

impl PodTopologySpread {
    /// Upstream: `calPreFilterState` if `is_required`, and otherwise `PreScore`. Terminating pods do not count.
    pub(super) fn new(
        cx: &mut ReconcileContext<'_>,
        (pod, rules): (&Object, &PodRules),
        (nodes, inclusions): (&[Arc<NodeInfo>], &[Inclusion]),
        is_required: bool,
    ) -> Self {
        let stated = json_array(&rules.spread_constraints);
        let own = stated
            .iter()
            .filter(|spec| (spec["whenUnsatisfiable"] != "ScheduleAnyway") == is_required);
        let mut specs = Vec::from_iter(own.map(|spec| (spec.clone(), stated_selectors(cx, spec, pod))));
        if stated.is_empty() && !is_required {
            let selectors = default_selectors(cx, pod);
            let defaults = SYSTEM_DEFAULTS.iter().filter(|_| !selectors.is_empty());
            specs.extend(
                defaults
                    .map(|(key, skew)| (json!({ "topologyKey": key, "maxSkew": skew }), selectors.clone())),
            );
        }
        let keys = Vec::from_iter(
            specs
                .iter()
                .map(|(spec, _)| cx.intern(json_str(&spec["topologyKey"]))),
        );
        let constraints = specs.iter().zip(&keys).map(|((spec, selectors), &key)| {
            let is_selected = |other: &Object| {
                !selectors.is_empty()
                    && !other.meta.is_deleting()
                    && selectors
                        .iter()
                        .all(|selector| selector.matches(&other.meta.labels))
            };
            let (ignores_affinity, ignores_taints) = (
                spec["nodeAffinityPolicy"] == "Ignore",
                spec["nodeTaintsPolicy"] != "Honor",
            );
            let mut counts = Map::<Name, usize>::default();
            for (node, inclusion) in nodes.iter().zip(inclusions) {
                if (stated.is_empty() || keys.iter().all(|&key| node.label(key).is_some()))
                    && (ignores_affinity || inclusion.matches_affinity)
                    && (ignores_taints || inclusion.tolerates_taints)
                {
                    let neighbours = node
                        .pods
                        .iter()
                        .filter(|(_, other)| other.namespace == rules.namespace);
                    *counts.entry(node.label(key).unwrap_or_default()).or_default() +=
                        neighbours.filter(|(other, _)| is_selected(other)).count();
                }
            }
            let minimum = counts
                .iter()
                .map(|(&domain, &count)| (domain, count))
                .min_by_key(|entry| entry.1);
            Constraint {
                key,
                max_skew: pods::count_or(&spec["maxSkew"], 1).max(1),
                selects_itself: is_selected(pod),
                minimum: minimum
                    .filter(|_| counts.len() >= pods::count_or(&spec["minDomains"], 1))
                    .unwrap_or_default(),
                counts,
            }
        });
        PodTopologySpread {
            constraints: constraints.collect(),
            requires_all_keys: !stated.is_empty(),
        }
    }

    pub(super) fn filter(&self, node: &NodeInfo) -> Option<FilterFailure> {
        self.constraints.iter().find_map(|constraint| {
            let Some(count) = constraint.count_at(node) else {
                return Some(FilterFailure::SpreadLabel);
            };
            let (emptiest, minimum) = constraint.minimum;
            (count + usize::from(constraint.selects_itself) > minimum + constraint.max_skew)
                .then_some(FilterFailure::Spread(emptiest))
        })
    }

    /// Upstream: `Score` and `NormalizeScore`.
    pub(super) fn scores(&self, nodes: &[&NodeInfo]) -> Vec<i64> {
        let takes_part = |node: &NodeInfo| {
            !self.requires_all_keys
                || self
                    .constraints
                    .iter()
                    .all(|constraint| node.label(constraint.key).is_some())
        };
        let weights = Vec::from_iter(self.constraints.iter().map(|constraint| {
            let domains = nodes
                .iter()
                .filter(|node| takes_part(node))
                .map(|node| node.label(constraint.key));
            libm::log((Set::from_iter(domains).len() + 2) as f64)
        }));
        let penalties = Vec::from_iter(nodes.iter().map(|node| {
            let terms = self
                .constraints
                .iter()
                .zip(&weights)
                .filter_map(|(constraint, weight)| {
                    Some(constraint.count_at(node)? as f64 * weight + (constraint.max_skew - 1) as f64)
                });
            takes_part(node).then(|| libm::round(terms.sum()) as i64)
        }));
        let known = || penalties.iter().flatten().copied();
        let (min, max) = (known().min().unwrap_or(0), known().max().unwrap_or(0));
        let score = |penalty: i64| {
            (MAX_SCORE * (max + min - penalty))
                .checked_div(max)
                .unwrap_or(MAX_SCORE)
        };
        penalties.iter().map(|penalty| penalty.map_or(0, score)).collect()
    }
}

impl Constraint {
    /// The number of selected pods in the node's domain, or `None` if the node lacks the topology key.
    fn count_at(&self, node: &NodeInfo) -> Option<usize> {
        Some(self.counts.get(&node.label(self.key)?).copied().unwrap_or(0))
    }
}

/// The selectors that a pod must match to count for a constraint. If there is none, no pod counts.
pub(super) fn stated_selectors(
    cx: &mut ReconcileContext<'_>,
    spec: &Value,
    pod: &Object,
) -> Vec<LabelSelector> {
    let (selector, keys) = (&spec["labelSelector"], json_array(&spec["matchLabelKeys"]));
    let labels = pod
        .meta
        .labels
        .iter()
        .filter(|label| keys.iter().any(|key| key == cx.text(label.0)));
    let own_labels = LabelSelector {
        labels: labels.copied().collect(),
        ..LabelSelector::default()
    };
    let own_labels = Some(own_labels).filter(|labels| selector.is_object() && !labels.is_empty());
    placement::label_selector(cx, selector, &selector["matchLabels"])
        .into_iter()
        .chain(own_labels)
        .collect()
}

/// The selectors of the pod's Services and of its controller (upstream: `DefaultSelector`).
fn default_selectors(cx: &mut ReconcileContext<'_>, pod: &Object) -> Vec<LabelSelector> {
    let services = cx.list(SERVICE, Some(pod.meta.namespace));
    let mut selectors = Vec::from_iter(services.filter_map(|service| placement::spec_selector(cx, service)));
    selectors.retain(|selector| selector.matches(&pod.meta.labels));
    selectors.extend(cx.controller(pod).and_then(|owner| {
        match &owner.facts {
            Facts::ReplicaSet(set) => set.spec.selector.as_deref().cloned(),
            _ if [STATEFUL_SET, REPLICATION_CONTROLLER]
                .iter()
                .any(|&kind| cx.is_kind(owner.kind, kind)) =>
            {
                placement::spec_selector(cx, owner)
            }
            _ => None,
        }
    }));
    selectors
}
