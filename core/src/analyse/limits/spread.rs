//! Decides whether a hard topology spread constraint can keep a displaced pod from getting a node (upstream: `Filter`
//! in the PodTopologySpread plugin). One run shows only one of the scheduler's choices.

use super::Changes;
use super::placement::{always_fits, is_unready, new_pods};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, placement, pods};
use crate::object::{Name, Object};
use crate::scheduler::Demand;
use crate::{Map, Set};
use alloc::vec::Vec;
use serde_json::Value;

pub(super) const TEMPLATE_FIELDS: &[&str] = &[
    "spec.template.spec.topologySpreadConstraints.labelSelector",
    "spec.template.spec.topologySpreadConstraints.matchLabelKeys",
    "spec.template.spec.topologySpreadConstraints.maxSkew",
    "spec.template.spec.topologySpreadConstraints.minDomains",
    "spec.template.spec.topologySpreadConstraints.nodeAffinityPolicy",
    "spec.template.spec.topologySpreadConstraints.topologyKey",
    // Only the scheduler reads the rest.
    "spec.template.spec.topologySpreadConstraints.nodeTaintsPolicy",
    "spec.template.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution",
    "spec.template.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution",
    "spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution",
    "spec.template.spec.containers.ports.containerPort",
    "spec.template.spec.containers.ports.hostIP",
    "spec.template.spec.containers.ports.protocol",
];

#[derive(Default)]
struct Domain<'a> {
    pod_count: u64,
    /// The nodes that can take the new pod.
    free_nodes: Vec<&'a Object>,
    is_open: bool,
}

/// Whether the workload of the new `pod` has hard constraints that may or may not hold a replacement.
pub(super) fn may_hold(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    pod_spec: &Value,
    pod: &Object,
) -> bool {
    let constraints = json_array(&pod_spec["topologySpreadConstraints"]).iter();
    let mut hard = constraints.filter(|constraint| constraint["whenUnsatisfiable"] == "DoNotSchedule");
    // If no new pod has got a node, the scheduler had no choice to make.
    let has_placed_none = changes.created_pods.iter().all(|created| {
        cx.get_active(created.key())
            .is_some_and(|pod| pods::node_name(pod) == Name::EMPTY)
    });
    match (hard.next(), hard.next()) {
        (None, _) => false,
        _ if has_placed_none => false,
        (Some(constraint), None) => always_allows(cx, changes, pod_spec, constraint, pod) != Some(true),
        // Two constraints can contradict each other.
        _ => true,
    }
}

/// Puts each new pod into the open domain that has the fewest. If that keeps the skew, so does any order that the
/// scheduler chooses.
fn always_allows(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    pod_spec: &Value,
    constraint: &Value,
    pod: &Object,
) -> Option<bool> {
    let (key, max_skew) = (
        cx.intern(constraint["topologyKey"].as_str()?),
        constraint["maxSkew"].as_u64()?,
    );
    let domain_of = |node: &Object| Some(node.meta.labels.iter().find(|label| label.0 == key)?.1);
    let all_new_pods = new_pods(cx, changes);
    let new_uids = Set::from_iter(all_new_pods.iter().map(|pod| pod.meta.uid));
    let is_old = |pod: &Object| !new_uids.contains(&pod.meta.uid);
    let (demand, mut domains) = (Demand::new(cx, pod, &is_old), Map::<Name, Domain<'_>>::default());
    let mut counted_nodes = Map::<Name, Name>::default();
    for node in cx.list(NODE, None) {
        // Cordoned and tainted nodes count too.
        let is_counted =
            constraint["nodeAffinityPolicy"] == "Ignore" || placement::pod_fits_node(cx, pod_spec, node, &[]);
        if let Some(name) = domain_of(node).filter(|_| is_counted) {
            let is_free = demand.matches(cx, node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
                && demand.shortage_on(cx, node).is_none()
                && !is_unready(cx, node);
            domains
                .entry(name)
                .or_default()
                .free_nodes
                .extend(is_free.then_some(node));
            counted_nodes.insert(node.meta.name, name);
        }
    }
    let mut unplaced_count = 0;
    for other in cx.list(POD, Some(pod.meta.namespace)) {
        let mut keys = json_array(&constraint["matchLabelKeys"]).iter().map(json_str);
        let is_counted = placement::selects(cx, &constraint["labelSelector"], other)
            && keys.all(|key| {
                cx.label(pod, key)
                    .is_none_or(|own| cx.label(other, key) == Some(own))
            })
            && !other.meta.is_deleting()
            && !pods::phase(other).is_finished();
        match counted_nodes.get(&pods::node_name(other)) {
            _ if !is_counted => {}
            _ if !is_old(other) => unplaced_count += 1,
            Some(name) => domains.get_mut(name)?.pod_count += 1,
            None => {}
        }
    }
    for domain in domains.values_mut() {
        domain.is_open =
            !domain.free_nodes.is_empty() && always_fits(cx, pod, &all_new_pods, &domain.free_nodes, &is_old);
    }
    let has_too_few_domains = constraint["minDomains"].as_u64() > Some(domains.len() as u64);
    // A pod that its own constraint does not select still needs one domain.
    for _ in 0..unplaced_count.max(1) {
        let minimum = domains
            .values()
            .map(|domain| domain.pod_count)
            .min()
            .filter(|_| !has_too_few_domains);
        let domain = domains
            .values_mut()
            .filter(|domain| domain.is_open)
            .min_by_key(|domain| domain.pod_count)?;
        domain.pod_count += 1;
        if domain.pod_count - minimum.unwrap_or(0) > max_skew {
            return Some(false);
        }
    }
    Some(true)
}
