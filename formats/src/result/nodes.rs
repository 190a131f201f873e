//! The changes to nodes and zones during a scenario.

use crate::text::taint_text;
use crate::wire::json::parse_decimal;
use kubeloupe_core::apiserver::{Change, Cluster};
use kubeloupe_core::controllers::node_lifecycle::{NodeEffect, Rate, ZoneKey, ZoneState};
use kubeloupe_core::object::{ConditionStatus, Facts, Name, Names, NodeFacts, Object, Time};
use kubeloupe_core::sim::Effect;
use serde::Serialize;

/// A change to a node's Ready condition or taints.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeResult {
    /// The virtual time.
    pub at: String,
    /// The node.
    pub node: String,
    /// What changed: `ready`, `taint`, `untaint`.
    #[cfg_attr(test, ts(type = "'ready' | 'taint' | 'untaint'"))]
    pub change: &'static str,
    /// The taint that was added or removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taint: Option<String>,
    /// The new status of the Ready condition.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(type = "ConditionStatus"))]
    pub status: Option<&'static str>,
}

/// A change to a zone's state.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ZoneResult {
    /// The virtual time.
    pub at: String,
    /// The zone: `region::zone`, empty for nodes without labels.
    pub zone: String,
    /// The new state, or `null` if the controller stopped tracking the zone.
    #[cfg_attr(test, ts(type = "ZoneState | null"))]
    pub state: Option<&'static str>,
    /// The new eviction rate, in nodes per second.
    pub qps: f64,
    /// The number of nodes that are not ready. Absent when the controller starts or stops tracking the zone.
    #[serde(rename = "notReady", default, skip_serializing_if = "Option::is_none")]
    pub not_ready: Option<u32>,
    /// The number of nodes. Absent when the controller starts or stops tracking the zone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
}

/// The changes to a node's Ready condition and taints that `effect` makes.
pub(crate) fn node_results(cluster: &Cluster, effect: &Effect, at: Time) -> Vec<NodeResult> {
    let Effect::Written {
        change: Change::Added | Change::Modified,
        before,
        after,
        ..
    } = effect
    else {
        return Vec::new();
    };
    let Some(new) = node_facts(after) else {
        return Vec::new();
    };
    let empty = NodeFacts::default();
    let old = before.as_deref().and_then(node_facts).unwrap_or(&empty);
    let names = &cluster.names;
    let result = |change, taint, status| NodeResult {
        at: at.to_string(),
        node: names.text(after.meta.name).to_owned(),
        change,
        taint,
        status,
    };
    let mut results = Vec::new();
    let ready_status = |facts: &NodeFacts| Some(facts.condition(Name::READY)?.status);
    if let Some(status) = ready_status(new).filter(|_| ready_status(old) != ready_status(new)) {
        results.push(result("ready", None, Some(ConditionStatus::text(status))));
    }
    let taints_only_in = |facts: &NodeFacts, other: &NodeFacts| -> Vec<String> {
        let taints = facts
            .taints
            .iter()
            .filter(|taint| !other.has_taint(taint.key, taint.effect));
        taints.map(|taint| taint_text(names, taint)).collect()
    };
    results.extend(
        taints_only_in(old, new)
            .into_iter()
            .map(|taint| result("untaint", Some(taint), None)),
    );
    results.extend(
        taints_only_in(new, old)
            .into_iter()
            .map(|taint| result("taint", Some(taint), None)),
    );
    results
}

/// The change to a zone's state that `effect` reports, if any.
pub(crate) fn zone_result(cluster: &Cluster, effect: &Effect, at: Time) -> Option<ZoneResult> {
    let Effect::Nodes { effect, .. } = effect else {
        return None;
    };
    let result =
        |zone: ZoneKey, state: Option<ZoneState>, qps: Rate, counts: Option<(u32, u32)>| ZoneResult {
            at: at.to_string(),
            zone: zone_text(zone, &cluster.names),
            state: state.map(ZoneState::text),
            // Convert through a string, so that the `f32` 0.1 is not widened to 0.10000000149011612.
            qps: parse_decimal(&qps.get().to_string()).unwrap_or(0.0),
            not_ready: counts.map(|(not_ready, _)| not_ready),
            size: counts.map(|(_, size)| size),
        };
    Some(match *effect {
        NodeEffect::ZoneAdded { zone, qps } => result(zone, Some(ZoneState::Initial), qps, None),
        NodeEffect::ZoneForgotten { zone } => result(zone, None, Rate::new(0.0), None),
        NodeEffect::ZoneChanged {
            zone,
            to,
            size,
            not_ready,
            qps,
            ..
        } => result(zone, Some(to), qps, Some((not_ready, size))),
        _ => return None,
    })
}

/// Formats a zone as the controller's zone key without the NUL separator.
pub(super) fn zone_text(zone: ZoneKey, names: &Names) -> String {
    zone.text(names).replace('\0', "")
}

fn node_facts(object: &Object) -> Option<&NodeFacts> {
    match &object.facts {
        Facts::Node(facts) => Some(facts),
        _ => None,
    }
}
