//! Converts the fields that were kept from a dump ([`Cluster::fields`]) into the data that the node controllers read.

use super::view::{array_items, manifest_fields, str_or_empty};
use super::workloads::workload_reader;
use crate::wire::epoch::{Epoch, parse_timestamp};
use crate::wire::read_pod;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{
    ConditionStatus, Facts, LeaseFacts, Name, Names, NodeCondition, NodeFacts, Object, PodDetail, PodFacts,
    Taint, Time,
};
use kubeloupe_core::sim::{Config, World};
use kubeloupe_core::{Map, Set};
use serde_json::{Value, json};
use std::sync::Arc;

/// Prepares the Nodes, Leases and pods of a dump for the node controllers, one object at a time.
#[derive(Clone, Debug)]
pub struct NodeSnapshot {
    /// Whether all Nodes are assumed to be ready, because none in the dump has conditions.
    pub assumes_ready: bool,
    /// Whether all pods get the default tolerations, because none in the dump has any.
    pub assumes_tolerations: bool,
    epoch: Epoch,
    /// Parsed pod details, keyed by their interned fields, so that pods with equal fields share one.
    details: Map<Option<Name>, Option<Arc<PodDetail>>>,
}

impl NodeSnapshot {
    /// Checks whether any Node in the dump has conditions, and whether any pod has tolerations.
    pub fn new<'a>(
        cluster: &Cluster,
        epoch: Epoch,
        objects: impl Iterator<Item = &'a Object> + Clone,
    ) -> Self {
        let all_lack_field = |kind, field| {
            let kind = cluster.kind_named(("", kind));
            let mut objects_of_kind = objects.clone().filter(|object| Some(object.kind) == kind);
            !objects_of_kind.any(|object| {
                is_prepared(object)
                    || cluster
                        .fields(object.meta.uid)
                        .is_some_and(|json| json.contains(field))
            })
        };
        NodeSnapshot {
            assumes_ready: all_lack_field("Node", r#""conditions":[{"#),
            assumes_tolerations: all_lack_field("Pod", r#""tolerations":[{"#),
            epoch,
            details: Map::default(),
        }
    }

    /// The new typed `spec` and `status` fields ([`Facts`]) of an object, or `None` if it needs no change.
    pub fn facts(&mut self, cluster: &mut Cluster, object: &Object) -> Option<Facts> {
        let kind = cluster.kinds.get(object.kind);
        match (
            cluster.names.text(kind.group),
            cluster.names.text(kind.kind),
            &object.facts,
        ) {
            _ if is_prepared(object) => None,
            (.., Facts::Pod(pod)) => {
                let detail = self
                    .details
                    .entry(cluster.contents.fields_json(object.meta.uid))
                    .or_insert_with(|| {
                        let mut fields = manifest_fields(cluster, object);
                        if self.assumes_tolerations {
                            fields["spec"]["tolerations"] = default_tolerations(300);
                        }
                        let mut reader = workload_reader(Arc::make_mut(&mut cluster.names), Name::EMPTY);
                        reader.epoch = self.epoch;
                        read_pod(&mut reader, &fields).ok()?.detail
                    });
                Some(Facts::Pod(PodFacts {
                    detail: detail.clone(),
                    ..*pod
                }))
            }
            ("", "Node", _) if self.assumes_ready => Some(ready_node_facts()),
            ("", "Node", _) => Some(self.read_node_facts(
                &manifest_fields(cluster, object),
                Arc::make_mut(&mut cluster.names),
            )),
            ("coordination.k8s.io", "Lease", Facts::None) => Some(Facts::Lease(LeaseFacts {
                renew_time: self.parse_time(&manifest_fields(cluster, object)["spec"]["renewTime"]),
            })),
            _ => None,
        }
    }

    fn read_node_facts(&self, fields: &Value, names: &mut Names) -> Facts {
        let time = |value| self.parse_time(value).map(Time::truncate_to_seconds);
        let taints = array_items(&fields["spec"]["taints"]).iter().map(|taint| Taint {
            key: names.intern(str_or_empty(&taint["key"])),
            value: names.intern(str_or_empty(&taint["value"])),
            effect: names.intern(str_or_empty(&taint["effect"])),
            time_added: time(&taint["timeAdded"]),
        });
        let taints = taints.collect();
        let conditions = array_items(&fields["status"]["conditions"])
            .iter()
            .map(|condition| NodeCondition {
                kind: names.intern(str_or_empty(&condition["type"])),
                status: ConditionStatus::parse(str_or_empty(&condition["status"])),
                reason: Name::EMPTY,
                last_heartbeat: time(&condition["lastHeartbeatTime"]),
                last_transition: time(&condition["lastTransitionTime"]),
            });
        Facts::Node(Arc::new(NodeFacts {
            taints,
            conditions: conditions.collect(),
            unschedulable: fields["spec"]["unschedulable"] == true,
        }))
    }

    fn parse_time(&self, value: &Value) -> Option<Time> {
        Some(self.epoch.time(parse_timestamp(value.as_str()?).ok()??))
    }
}

/// Gives the Nodes, Leases and Pods of a dump the facts that the node controllers read.
pub fn read_nodes(world: &mut World, objects: &mut [Arc<Object>], unix_s: i64) {
    let cluster = world.cluster_mut();
    let mut snapshot = NodeSnapshot::new(cluster, Epoch { unix_s }, objects.iter().map(Arc::as_ref));
    for object in &mut *objects {
        let Some(read) = snapshot.facts(cluster, object) else {
            continue;
        };
        // The other facts have been read before, and the run may have changed them.
        match (&mut Arc::make_mut(object).facts, read) {
            (
                Facts::Pod(PodFacts {
                    detail: Some(detail), ..
                }),
                Facts::Pod(read),
            ) => {
                Arc::make_mut(detail).tolerations = read.detail.unwrap_or_default().tolerations.clone();
            }
            (Facts::Node(node), Facts::Node(read)) => {
                let node = Arc::make_mut(node);
                let with_time = |own: &Taint| {
                    *read
                        .taints
                        .iter()
                        .find(|taint| {
                            Taint {
                                time_added: None,
                                ..**taint
                            } == *own
                        })
                        .unwrap_or(own)
                };
                (node.taints, node.conditions) = (
                    node.taints.iter().map(with_time).collect(),
                    read.conditions.clone(),
                );
            }
            (facts, read) => *facts = read,
        }
    }
    assume_recent_heartbeats(objects, world.config());
}

/// Gives each node that is up a heartbeat within one renewal interval before the start. A dump can lack Leases, or
/// list them long before its last object, and a Node's status is posted only every few minutes.
pub fn assume_recent_heartbeats(objects: &mut [Arc<Object>], config: &Config) {
    if !config.has_kubelets() {
        return;
    }
    let oldest = Some(Time(-config.nodes.renew_interval.0));
    let is_up = |object: &&Arc<Object>| {
        matches!(&object.facts, Facts::Node(node) if node.condition(Name::READY).is_some_and(|ready| ready.status != ConditionStatus::Unknown))
            && !config.silent_nodes.contains(&object.meta.name)
    };
    let names = Set::from_iter(objects.iter().filter(is_up).map(|node| node.meta.name));
    for object in objects
        .iter_mut()
        .filter(|object| names.contains(&object.meta.name))
    {
        let Object { meta, facts, .. } = Arc::make_mut(object);
        match facts {
            Facts::Lease(lease) if meta.namespace == Name::NODE_LEASE_NAMESPACE => {
                lease.renew_time = lease.renew_time.max(oldest)
            }
            Facts::Node(node) => {
                let renewed = |&condition: &NodeCondition| NodeCondition {
                    last_heartbeat: condition.last_heartbeat.max(oldest),
                    ..condition
                };
                Arc::make_mut(node).conditions = node.conditions.iter().map(renewed).collect();
            }
            _ => {}
        }
    }
}

/// Whether a Node already has its conditions, or a pod its tolerations.
fn is_prepared(object: &Object) -> bool {
    match &object.facts {
        Facts::Node(node) => !node.conditions.is_empty(),
        Facts::Pod(pod) => pod
            .detail
            .as_ref()
            .is_some_and(|detail| !detail.tolerations.is_empty()),
        _ => false,
    }
}

pub(crate) fn ready_node_facts() -> Facts {
    let conditions = [
        (Name::MEMORY_PRESSURE, ConditionStatus::False, Name::EMPTY),
        (Name::DISK_PRESSURE, ConditionStatus::False, Name::EMPTY),
        (Name::PID_PRESSURE, ConditionStatus::False, Name::EMPTY),
        (Name::READY, ConditionStatus::True, Name::KUBELET_READY),
    ];
    let conditions = conditions
        .into_iter()
        .map(|(kind, status, reason)| NodeCondition {
            kind,
            status,
            reason,
            last_heartbeat: Some(Time::START),
            last_transition: Some(Time::START),
        });
    Facts::Node(Arc::new(NodeFacts {
        conditions: conditions.collect(),
        ..NodeFacts::default()
    }))
}

pub(crate) fn ready_pod_facts(names: &mut Names, toleration_seconds: u32) -> Option<PodFacts> {
    let pod = json!({
        "spec": { "terminationGracePeriodSeconds": 30, "tolerations": default_tolerations(toleration_seconds) },
        "status": { "phase": "Running", "conditions": [{ "type": "Ready", "status": "True" }] }
    });
    read_pod(&mut workload_reader(names, Name::EMPTY), &pod).ok()
}

/// The tolerations that the DefaultTolerationSeconds admission plugin adds.
pub(crate) fn default_tolerations(seconds: u32) -> Value {
    let toleration = |key| json!({ "key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds });
    json!(["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"].map(toleration))
}
