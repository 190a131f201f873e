//! Finds what a pod needs and the whole cluster lacks.

use super::REQUIRED;
use super::node_info::PodRules;
use super::volume_binding::{PodVolumes, is_in_zone};
use crate::controllers::reconcile::kinds::{NODE, VOLUME};
use crate::controllers::reconcile::placement::{matches_node_selector, matches_requirement};
use crate::controllers::reconcile::references::{Purpose, required_objects};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, pods, resources};
use crate::controllers::storage::volume_matching::STORAGE_CLASS;
use crate::controllers::storage::{volume_matching, volumes};
use crate::object::{Name, Object, ObjectKey};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// Something without which a pod cannot start. Labels are in the syntax of a label selector. The variants hold
/// text, because the name of a missing thing may not be interned.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MissingRequirement {
    /// A ConfigMap or a Secret, as `Kind name`.
    Configuration(String),
    Claim(String),
    /// The StorageClass or PersistentVolume that an unbound claim names, as `Kind name`.
    Storage(String),
    /// A volume that matches this claim.
    VolumeFor(String),
    /// A Node with the labels of the pod's node selector or node affinity.
    NodeLabel(String),
    /// A Node with the labels that one of the pod's volumes requires.
    VolumeLabel(String),
    /// A Node with the topology key of a spread constraint.
    SpreadKey(String),
    /// A Node with the topology key of a pod affinity term.
    AffinityKey(String),
    /// A Node that offers this resource.
    Resource(String),
}

impl MissingRequirement {
    pub(crate) fn of(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<Self> {
        if pods::node_name(pod) != Name::EMPTY {
            let mut required = required_objects(cx, pod, Some(Purpose::Startup)).into_iter();
            return required
                .find(|&(key, _)| cx.is_absent(key) || cx.is_missing(key))
                .map(|(key, _)| Self::Configuration(kind_and_name(cx, key)));
        }
        let mut unbound_claim = None;
        for mount in volumes::mounts(cx, pod) {
            match cx.get(mount.claim) {
                _ if cx.is_missing(mount.claim) => {
                    return Some(Self::Claim(cx.text(mount.claim.name).into()));
                }
                Some(claim)
                    if volume_matching::is_unbound(cx, claim)
                        && !volume_matching::can_bind_later(cx, claim, pod) =>
                {
                    unbound_claim.get_or_insert(claim);
                }
                _ => {}
            }
        }
        Self::of_nodes(cx, pod).or_else(|| {
            let (key, fields) = unbound_claim.map(|claim| (claim.key(), cx.fields(claim)))?;
            let named = [(VOLUME, "volumeName"), (STORAGE_CLASS, "storageClassName")]
                .into_iter()
                .find_map(|(kind, field)| {
                    cx.key_named(
                        kind,
                        Name::EMPTY,
                        fields["spec"][field].as_str().filter(|name| !name.is_empty())?,
                    )
                });
            Some(named.filter(|&named| cx.is_missing(named)).map_or_else(
                || Self::VolumeFor(cx.text(key.name).into()),
                |named| Self::Storage(kind_and_name(cx, named)),
            ))
        })
    }

    /// A Node that has failed or was deleted still counts, because its loss is then the cause.
    fn of_nodes(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<Self> {
        let nodes = Vec::from_iter(cx.list_including_deleted(NODE, None));
        nodes.first()?;
        let (fields, rules, volumes) = (cx.fields(pod), PodRules::of(cx, pod), PodVolumes::of(cx, pod));
        let labels = fields["spec"]["nodeSelector"].as_object().into_iter().flatten();
        let expressions =
            labels.map(|(key, value)| json!({ "key": key, "operator": "In", "values": [value] }));
        let selector =
            json!({ "nodeSelectorTerms": [{ "matchExpressions": Value::from_iter(expressions) }] });
        let affinity = &fields["spec"]["affinity"]["nodeAffinity"][REQUIRED];
        let absent_key = |term: &Value| {
            let key = json_str(&term["topologyKey"]);
            (term["whenUnsatisfiable"] != "ScheduleAnyway"
                && nodes.iter().all(|node| cx.label(node, key).is_none()))
            .then(|| String::from(key))
        };
        let is_unknown_zone = |label: &&(Name, Name)| !nodes.iter().any(|node| is_in_zone(cx, **label, node));
        if let Some(labels) = unmatched_labels(cx, &[&selector, affinity], &nodes) {
            Some(Self::NodeLabel(labels))
        } else if let Some(labels) = unmatched_labels(cx, &Vec::from_iter(&volumes.selectors), &nodes) {
            Some(Self::VolumeLabel(labels))
        } else if let Some(&(key, zones)) = volumes.labels.iter().find(is_unknown_zone) {
            Some(Self::VolumeLabel(format!("{}={}", cx.text(key), cx.text(zones))))
        } else if let Some(key) = json_array(&rules.spread_constraints).iter().find_map(absent_key) {
            Some(Self::SpreadKey(key))
        } else if let Some(key) = json_array(&rules.affinity["podAffinity"][REQUIRED])
            .iter()
            .find_map(absent_key)
        {
            Some(Self::AffinityKey(key))
        } else {
            let mut requested = rules.requests.iter().map(|request| request.0);
            let lacking = requested.find(|&resource| {
                nodes.iter().all(|node| {
                    resources::allocatable(cx, node).is_some_and(|amounts| amounts.get(resource) == 0)
                })
            });
            lacking.map(|resource| Self::Resource(cx.text(resource).into()))
        }
    }
}

fn kind_and_name(cx: &ReconcileContext<'_>, key: ObjectKey) -> String {
    format!(
        "{} {}",
        cx.text(cx.cluster.kinds.get(key.kind).kind),
        cx.text(key.name)
    )
}

/// If no node matches all these node selectors, the first requirement that none meets, or else their combination. Of
/// a selector's alternative terms, the first stands for all.
fn unmatched_labels(cx: &ReconcileContext<'_>, selectors: &[&Value], nodes: &[&Object]) -> Option<String> {
    if nodes.iter().any(|node| {
        selectors
            .iter()
            .all(|selector| matches_node_selector(cx, selector, node))
    }) {
        return None;
    }
    let requirements = Vec::from_iter(
        selectors
            .iter()
            .flat_map(|selector| json_array(&selector["nodeSelectorTerms"][0]["matchExpressions"])),
    );
    let is_met = |requirement: &Value, node| {
        matches_requirement(cx.label(node, json_str(&requirement["key"])), requirement)
    };
    // Otherwise, the cause is a requirement on the node's name.
    nodes
        .iter()
        .all(|node| !requirements.iter().all(|one| is_met(one, node)))
        .then_some(())?;
    let unmet = requirements
        .iter()
        .find(|one| !nodes.iter().any(|node| is_met(one, node)));
    let texts = unmet
        .map_or(&requirements[..], core::slice::from_ref)
        .iter()
        .map(|requirement| {
            let (key, values) = (json_str(&requirement["key"]), json_array(&requirement["values"]));
            let list = Vec::from_iter(values.iter().map(json_str)).join(",");
            match json_str(&requirement["operator"]) {
                "In" if values.len() == 1 => format!("{key}={list}"),
                "Exists" => key.into(),
                "DoesNotExist" => format!("!{key}"),
                "Gt" => format!("{key}>{list}"),
                "Lt" => format!("{key}<{list}"),
                operator => format!("{key} {} ({list})", operator.to_ascii_lowercase()),
            }
        });
    Some(Vec::from_iter(texts).join(","))
}
