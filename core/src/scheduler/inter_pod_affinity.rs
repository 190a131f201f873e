//! The plugin InterPodAffinity (upstream: `interpodaffinity`).

use super::node_info::{NodeInfo, PodRules};
use super::{FilterFailure, MAX_SCORE, PREFERRED, REQUIRED};
use crate::controllers::reconcile::kinds::NAMESPACE;
use crate::controllers::reconcile::placement::selects;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str};
use crate::object::{Name, Object};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// The default of `hardPodAffinityWeight`.
const HARD_AFFINITY_WEIGHT: i64 = 1;

/// The label that the nodes of a topology domain share.
type Domain = (Name, Name);

#[derive(Default)]
pub(super) struct InterPodAffinity {
    /// The topology keys of the pod's required affinity.
    required_keys: Vec<Name>,
    /// Whether the pod matches its own required affinity, so that the first of its kind can go anywhere.
    attracts_itself: bool,
    attracting: Set<Domain>,
    /// The domains that the pod's anti-affinity excludes, and those that the anti-affinity of other pods excludes.
    excluded: [Set<Domain>; 2],
    weights: Map<Domain, i64>,
}

/// Whether an affinity term of `pod` selects `other`.
pub(super) fn term_selects(cx: &ReconcileContext<'_>, term: &Value, pod: &Object, other: &Object) -> bool {
    let is_in_scope = || {
        let (namespace, listed) = (other.meta.namespace, json_array(&term["namespaces"]));
        if listed.is_empty() && term["namespaceSelector"].is_null() {
            return namespace == pod.meta.namespace;
        }
        let object = cx
            .key(NAMESPACE, Name::EMPTY, namespace)
            .and_then(|key| cx.get(key));
        listed.iter().any(|name| name == cx.text(namespace))
            || object.is_some_and(|object| selects(cx, &term["namespaceSelector"], object))
    };
    let labels_compare = |field: &str, must_be_equal: bool| {
        json_array(&term[field]).iter().map(json_str).all(|key| {
            let own = cx.label(pod, key);
            own.is_none() || (own == cx.label(other, key)) == must_be_equal
        })
    };
    selects(cx, &term["labelSelector"], other)
        && is_in_scope()
        && labels_compare("matchLabelKeys", true)
        && labels_compare("mismatchLabelKeys", false)
}

impl InterPodAffinity {
    /// Upstream: `PreFilter` and `PreScore`. Terminating pods count.
    pub(super) fn new(
        cx: &mut ReconcileContext<'_>,
        pod: &Object,
        rules: &PodRules,
        nodes: &[Arc<NodeInfo>],
    ) -> Self {
        let required = json_array(&rules.affinity["podAffinity"][REQUIRED]);
        let required_keys = required
            .iter()
            .map(|term| cx.intern(json_str(&term["topologyKey"])))
            .collect();
        let is_attracted_by = |other: &Object| required.iter().all(|term| term_selects(cx, term, pod, other));
        let mut state = InterPodAffinity {
            required_keys,
            attracts_itself: is_attracted_by(pod),
            ..Self::default()
        };
        for node in nodes
            .iter()
            .filter(|node| node.has_affinity || !rules.affinity.is_null())
        {
            for (other, other_rules, count) in node.replicas() {
                if !required.is_empty() && is_attracted_by(other) {
                    let domains = state
                        .required_keys
                        .iter()
                        .filter_map(|&key| Some((key, node.label(key)?)));
                    state.attracting.extend(domains);
                }
                if !rules.affinity.is_null() {
                    state.add_terms(cx, node, &rules.affinity, [pod, other], count, false);
                }
                if !other_rules.affinity.is_null() {
                    state.add_terms(cx, node, &other_rules.affinity, [other, pod], count, true);
                }
            }
        }
        state
    }

    /// Adds the terms of `owner` that select `target`. One of the two has `count` replicas on `node`, and
    /// `is_existing` says that it is the owner.
    fn add_terms(
        &mut self,
        cx: &ReconcileContext<'_>,
        node: &NodeInfo,
        affinity: &Value,
        [owner, target]: [&Object; 2],
        count: i64,
        is_existing: bool,
    ) {
        let domain = |term: &Value| {
            let key = term_selects(cx, term, owner, target)
                .then(|| cx.cluster.names.find(json_str(&term["topologyKey"])))??;
            Some((key, node.label(key)?))
        };
        let (attraction, repulsion) = (&affinity["podAffinity"], &affinity["podAntiAffinity"]);
        self.excluded[usize::from(is_existing)]
            .extend(json_array(&repulsion[REQUIRED]).iter().filter_map(domain));
        let preferred = [(attraction, 1), (repulsion, -1)]
            .into_iter()
            .flat_map(|(rules, sign)| {
                json_array(&rules[PREFERRED])
                    .iter()
                    .map(move |entry| (&entry["podAffinityTerm"], sign * super::weight_of(entry)))
            });
        let hard = json_array(&attraction[REQUIRED]).iter().filter(|_| is_existing);
        for (term, weight) in preferred.chain(hard.map(|term| (term, HARD_AFFINITY_WEIGHT))) {
            if let Some(domain) = domain(term) {
                *self.weights.entry(domain).or_default() += weight * count;
            }
        }
    }

    pub(super) fn filter(&self, node: &NodeInfo) -> Option<FilterFailure> {
        let is_first = self.attracting.is_empty() && self.attracts_itself;
        let is_met = |&key: &Name| {
            node.label(key)
                .is_some_and(|value| is_first || self.attracting.contains(&(key, value)))
        };
        if !self.required_keys.iter().all(is_met) {
            return Some(FilterFailure::PodAffinity);
        }
        let is_in = |domains: &Set<Domain>| {
            !domains.is_empty() && node.node.meta.labels.iter().any(|label| domains.contains(label))
        };
        let side = self.excluded.iter().position(is_in)?;
        Some(
            [
                FilterFailure::PodAntiAffinity,
                FilterFailure::ExistingAntiAffinity,
            ][side],
        )
    }

    pub(super) fn scores(&self, nodes: &[&NodeInfo]) -> Vec<i64> {
        if self.weights.is_empty() {
            return alloc::vec![0; nodes.len()];
        }
        let sum = |node: &&NodeInfo| {
            node.node
                .meta
                .labels
                .iter()
                .filter_map(|label| self.weights.get(label))
                .sum::<i64>()
        };
        let sums = Vec::from_iter(nodes.iter().map(sum));
        let [min, max] = [sums.iter().min(), sums.iter().max()].map(|sum| sum.copied().unwrap_or(0));
        sums.iter()
            .map(|sum| (MAX_SCORE as f64 * ((sum - min) as f64 / (max - min).max(1) as f64)) as i64)
            .collect()
    }
}
