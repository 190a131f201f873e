//! The filters that the fields of a dump can decide: resources, volumes and required anti-affinity. They look at one
//! node at a time, and can leave pods out, which lets a forecast find bounds for any placement.

use super::inter_pod_affinity::term_selects;
use crate::controllers::reconcile::kinds::{NODE, POD};
use crate::controllers::reconcile::placement::{matches_node_selector, pod_fits_node};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, pods, resources};
use crate::controllers::storage::{disks, volumes};
use crate::object::{List, Name, Object};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// What a pod needs from a node.
pub(crate) struct Demand<'a> {
    fields: Arc<Value>,
    pub(crate) requests: List<(Name, i64)>,
    /// The fields of the pod's volumes that only some nodes can reach.
    volumes: Vec<Arc<Value>>,
    /// The node labels that anti-affinity excludes.
    excluded_labels: Vec<(Name, Name)>,
    /// Selects the other pods that are taken into account.
    counts: &'a dyn Fn(&Object) -> bool,
}

/// What keeps a pod off the nodes that it could otherwise use.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Shortage {
    Resources,
    AntiAffinity,
}

fn anti_affinity_terms(fields: &Value) -> &[Value] {
    json_array(
        &fields["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"],
    )
}

/// The topology keys by which the anti-affinity of `pod` keeps it apart from `other`.
pub(crate) fn separating_keys(cx: &mut ReconcileContext<'_>, pod: &Object, other: &Object) -> Vec<Name> {
    let mut keys = Vec::new();
    for term in anti_affinity_terms(&cx.fields(pod)) {
        if term_selects(cx, term, pod, other) {
            keys.push(cx.intern(json_str(&term["topologyKey"])));
        }
    }
    keys
}

impl<'a> Demand<'a> {
    pub(crate) fn new(
        cx: &mut ReconcileContext<'_>,
        pod: &Object,
        counts: &'a dyn Fn(&Object) -> bool,
    ) -> Self {
        let mut demand = Demand {
            fields: cx.fields(pod),
            requests: resources::requests(cx, pod),
            volumes: Vec::new(),
            excluded_labels: Vec::new(),
            counts,
        };
        for mount in volumes::mounts(cx, pod) {
            let volume = cx.get(mount.claim).and_then(|claim| disks::volume_of(cx, claim));
            let fields = volume.map(|volume| cx.fields(volume)).unwrap_or_default();
            let selector = disks::node_affinity(&fields);
            // If no known node matches, the snapshot may just omit the node that does.
            let mut nodes = cx.list_including_deleted(NODE, None);
            if selector.is_object() && nodes.any(|node| matches_node_selector(cx, selector, node)) {
                demand.volumes.push(fields);
            }
        }
        for other in cx.pods_with_anti_affinity(pod.meta.namespace) {
            let keys = separating_keys(cx, other, pod);
            demand.exclude_domains(cx, other, &keys);
        }
        let terms = anti_affinity_terms(&demand.fields);
        if !terms.is_empty() {
            let is_local = |term: &Value| term["namespaces"].is_null() && term["namespaceSelector"].is_null();
            let namespace = terms.iter().all(is_local).then_some(pod.meta.namespace);
            for other in cx.list(POD, namespace) {
                let keys = separating_keys(cx, pod, other);
                demand.exclude_domains(cx, other, &keys);
            }
        }
        demand
    }

    /// Excludes the nodes that share one of these labels with the node of `other`. A terminating pod still counts.
    fn exclude_domains(&mut self, cx: &ReconcileContext<'_>, other: &Object, keys: &[Name]) {
        if keys.is_empty() || pods::phase(other).is_finished() || !(self.counts)(other) {
            return;
        }
        if let Some(node) = pods::node_of(cx, other) {
            let labels = node.meta.labels.iter().filter(|(key, _)| keys.contains(key));
            self.excluded_labels.extend(labels);
        }
    }

    /// Whether the pod could use the node if it were empty. Only taints with one of `effects` are checked.
    pub(crate) fn matches(&self, cx: &mut ReconcileContext<'_>, node: &Object, effects: &[Name]) -> bool {
        let is_reachable =
            |volume: &Arc<Value>| matches_node_selector(cx, disks::node_affinity(volume), node);
        self.volumes.iter().all(is_reachable) && pod_fits_node(cx, &self.fields["spec"], node, effects)
    }

    /// The nodes that the pod could use if they were empty.
    pub(crate) fn candidates<'c>(&self, cx: &mut ReconcileContext<'c>) -> Vec<&'c Object> {
        let nodes = cx.list(NODE, None);
        nodes
            .filter(|node| self.matches(cx, node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE]))
            .collect()
    }

    pub(crate) fn shortage_on(&self, cx: &mut ReconcileContext<'_>, node: &Object) -> Option<Shortage> {
        if node
            .meta
            .labels
            .iter()
            .any(|label| self.excluded_labels.contains(label))
        {
            return Some(Shortage::AntiAffinity);
        }
        let free = resources::free(cx, node, self.counts)?;
        (!free.covers(&self.requests)).then_some(Shortage::Resources)
    }
}

/// Why no node has room for a pod. `None` if one has, or if the pod could not even use an empty node.
pub(crate) fn shortage(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<Shortage> {
    let demand = Demand::new(cx, pod, &|_| true);
    let mut found = None;
    for node in demand.candidates(cx) {
        let shortage = demand.shortage_on(cx, node)?;
        found = found
            .filter(|found| *found == Shortage::Resources)
            .or(Some(shortage));
    }
    found
}
