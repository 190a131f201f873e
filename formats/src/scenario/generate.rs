//! The `generate` field: zones of identical nodes with pods.

use super::derive::{Record, check_limit, read_record, readers};
use super::fields::{OptionalBool, read_bounded_integer, read_integer};
use crate::input::ReadError;
use crate::limits::Limit;
use crate::snapshot::nodes::{default_tolerations, ready_node_facts, ready_pod_facts};
use crate::wire::epoch::Epoch;
use crate::wire::workload_facts;
use kubeloupe_core::object::{Facts, Kinds, List, Name, Names, Object, ObjectMeta, OwnerReference, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;

/// The size of a generated cluster. It serializes as the value of `generate`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Topology {
    /// The number of zones, at most 26.
    pub zones: u32,
    /// The number of nodes in each zone.
    pub nodes_per_zone: u32,
    /// The number of pods on each node.
    pub pods_per_node: u32,
    /// How long each pod tolerates the `not-ready` and `unreachable` taints.
    pub toleration_seconds: u32,
    /// Whether the pods belong to ReplicaSets, each with one pod on every node.
    pub replica_sets: bool,
}

impl Default for Topology {
    fn default() -> Self {
        DraftTopology::default().resolve()
    }
}

/// The value of `generate` as parsed, before defaults are applied.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct DraftTopology {
    #[serde(with = "Zones")]
    zones: Option<u64>,
    #[serde(with = "Positive")]
    nodes_per_zone: Option<u32>,
    #[serde(with = "NonNegative")]
    pods_per_node: u32,
    #[serde(with = "NonNegative")]
    toleration_seconds: Option<u32>,
    #[serde(with = "OptionalBool")]
    replica_sets: Option<bool>,
}

impl Record for DraftTopology {}

impl DraftTopology {
    fn resolve(self) -> Topology {
        Topology {
            zones: self.zones.unwrap_or(1) as u32,
            nodes_per_zone: self.nodes_per_zone.unwrap_or(1),
            pods_per_node: self.pods_per_node,
            toleration_seconds: self.toleration_seconds.unwrap_or(300),
            replica_sets: self.replica_sets == Some(true),
        }
    }
}

readers! {
    Zones(input) -> Option<u64> { read_bounded_integer(input, 1, 26) }
    Positive(input) -> u32 { read_integer(input, 1) }
    NonNegative(input) -> u32 { read_integer(input, 0) }
    Generate(input) -> Topology {
        let topology = read_record::<DraftTopology>(input)?.resolve();
        check_limit(Limit::Nodes, topology.nodes() as usize)?;
        check_limit(Limit::Objects, topology.object_count() as usize)?;
        Ok(topology)
    }
}

impl Topology {
    /// The total number of nodes.
    pub fn nodes(self) -> u32 {
        self.zones.saturating_mul(self.nodes_per_zone)
    }

    /// The total number of pods.
    pub fn pods(self) -> u32 {
        self.nodes().saturating_mul(self.pods_per_node)
    }

    fn replica_set_count(self) -> u32 {
        if self.replica_sets { self.pods_per_node } else { 0 }
    }

    fn object_count(self) -> u32 {
        self.nodes()
            .saturating_add(self.replica_set_count())
            .saturating_add(self.pods())
    }

    /// Creates the Nodes, the ReplicaSets and then the pods, lazily, so that the caller can pause between them.
    pub fn objects(self, names: &mut Names, kinds: &Kinds) -> impl Iterator<Item = Object> {
        let [
            default_namespace,
            app_label,
            apps_group,
            apps_v1,
            replica_set_kind_name,
            pod_kind_name,
        ] = ["default", "app", "apps", "apps/v1", "ReplicaSet", "Pod"].map(|text| names.intern(text));
        let [node_kind, replica_set_kind, pod_kind] = [
            (Name::EMPTY, Name::NODE),
            (apps_group, replica_set_kind_name),
            (Name::EMPTY, pod_kind_name),
        ]
        .map(|(group, kind)| kinds.find_by_group(group, kind));
        let (node_facts, pod_facts) = (
            ready_node_facts(),
            ready_pod_facts(names, self.toleration_seconds),
        );
        let digit_count = self.nodes_per_zone.to_string().len().max(2);
        let mut node_names = Vec::new();
        // The labels and owner references that each ReplicaSet gives to its pods.
        let mut pod_metadata_by_replica_set: Vec<(List<_>, List<_>)> = Vec::new();
        (0..self.object_count()).map_while(move |index| {
            let mut meta = ObjectMeta {
                namespace: default_namespace,
                resource_version: u64::from(index) + 1,
                creation_timestamp: Some(Time::START),
                ..ObjectMeta::default()
            };
            let (kind, facts) = if index < self.nodes() {
                let zone = format!(
                    "zone-{}",
                    ('a'..='z').nth((index / self.nodes_per_zone) as usize)?
                );
                meta.namespace = Name::EMPTY;
                meta.name = names.intern(&format!(
                    "{zone}-{:0digit_count$}",
                    index % self.nodes_per_zone + 1
                ));
                meta.labels = vec![(Name::ZONE_LABEL, names.intern(&zone))].into();
                node_names.push(meta.name);
                (node_kind?, node_facts.clone())
            } else if index < self.nodes() + self.replica_set_count() {
                let name = format!("app-{}", pod_metadata_by_replica_set.len() + 1);
                meta.name = names.intern(&name);
                meta.labels = vec![(app_label, meta.name)].into();
                let owner = OwnerReference {
                    api_version: apps_v1,
                    kind: replica_set_kind_name,
                    name: meta.name,
                    uid: meta.name,
                    controller: Some(true),
                    ..OwnerReference::default()
                };
                pod_metadata_by_replica_set.push((meta.labels.clone(), vec![owner].into()));
                (
                    replica_set_kind?,
                    workload_facts(
                        names,
                        kinds,
                        replica_set_kind?,
                        Epoch::DEFAULT,
                        &self.replica_set_json(&name),
                    )?,
                )
            } else {
                let index = index - self.nodes() - self.replica_set_count();
                let (mut facts, index_on_node) = (pod_facts.clone()?, index % self.pods_per_node);
                facts.node = node_names[(index / self.pods_per_node) as usize];
                meta.name = names.intern(&format!("{}-pod-{}", names.text(facts.node), index_on_node + 1));
                (meta.labels, meta.owner_references) = pod_metadata_by_replica_set
                    .get(index_on_node as usize)
                    .cloned()
                    .unwrap_or_default();
                (pod_kind?, Facts::Pod(facts))
            };
            meta.uid = meta.name;
            Some(Object { kind, meta, facts })
        })
    }

    fn replica_set_json(self, name: &str) -> serde_json::Value {
        let (labels, replicas) = (json!({ "app": name }), self.nodes());
        let pod_spec = json!({
            "containers": [{ "name": "app", "image": "app:1" }],
            "tolerations": default_tolerations(self.toleration_seconds)
        });
        json!({
            "spec": {
                "replicas": replicas,
                "selector": { "matchLabels": labels },
                "template": { "metadata": { "labels": labels }, "spec": pod_spec }
            },
            "status": {
                "replicas": replicas, "fullyLabeledReplicas": replicas, "readyReplicas": replicas, "availableReplicas": replicas
            }
        })
    }
}
