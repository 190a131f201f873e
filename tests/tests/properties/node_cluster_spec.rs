//! Random clusters of nodes, and faults to inject into them.

use kubeloupe_core::apiserver::Reason;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::node_lifecycle::{NodeFault, RefusedCalls, RefusedVerb};
use kubeloupe_core::object::{
    ConditionStatus, Duration, Facts, Name, NodeCondition, NodeFacts, Object, ObjectMeta, PodDetail,
    PodFacts, PodPhase, Time, Toleration, TolerationOperator,
};
use kubeloupe_core::sim::{Action, Config, Fault, World};
use kubeloupe_tests::recording_cluster;
use proptest::collection::vec;
use proptest::prelude::*;
use std::sync::Arc;

/// A few nodes with pods, described by numbers so that proptest can shrink them.
#[derive(Clone, Debug)]
pub(crate) struct NodeClusterSpec {
    /// The zone of each node.
    zones: Vec<usize>,
    pods_per_node: usize,
    minor: u32,
    seed: u64,
}

/// A fault that is injected after `after_steps` steps of a random schedule.
#[derive(Clone, Debug)]
pub(crate) struct FaultSpec {
    pub(crate) after_steps: usize,
    fault_type: usize,
    /// The index of the affected node. For a fault that affects no single node, it selects the kind and the verb.
    node: usize,
}

const ZONES: [&str; 3] = ["y", "z", ""];
/// The number of fault types that [`NodeClusterSpec::fault_action`] distinguishes.
const FAULT_TYPES: usize = 7;

pub(crate) fn node_cluster_spec() -> impl Strategy<Value = NodeClusterSpec> {
    (
        vec(0..ZONES.len(), 1..7),
        0_usize..3,
        prop_oneof![Just(37_u32), Just(31), Just(29)],
        any::<u64>(),
    )
        .prop_map(|(zones, pods_per_node, minor, seed)| NodeClusterSpec {
            zones,
            pods_per_node,
            minor,
            seed,
        })
}

pub(crate) fn fault_specs() -> impl Strategy<Value = Vec<FaultSpec>> {
    let fault_spec =
        (0_usize..60, 0..FAULT_TYPES, 0_usize..6).prop_map(|(after_steps, fault_type, node)| FaultSpec {
            after_steps,
            fault_type,
            node,
        });
    vec(fault_spec, 0..6)
}

impl NodeClusterSpec {
    pub(crate) fn world(&self) -> World {
        let mut cluster = recording_cluster(self.minor);
        let names = Arc::make_mut(&mut cluster.names);
        let kind = |group: Name, kind: Name| {
            cluster
                .kinds
                .find_by_group(group, kind)
                .expect("the kind is built in")
        };
        let (node_kind, pod_kind) = (kind(Name::EMPTY, Name::NODE), kind(Name::EMPTY, Name::POD));
        let mut objects = Vec::new();
        for (number, &zone) in self.zones.iter().enumerate() {
            let node = names.intern(&format!("n{number}"));
            let ready = NodeCondition {
                kind: Name::READY,
                status: ConditionStatus::True,
                reason: Name::KUBELET_READY,
                last_heartbeat: Some(Time::START),
                last_transition: Some(Time::START),
            };
            objects.push(Arc::new(Object {
                kind: node_kind,
                meta: ObjectMeta {
                    name: node,
                    uid: node,
                    resource_version: objects.len() as u64 + 1,
                    creation_timestamp: Some(Time::START),
                    labels: vec![(Name::ZONE_LABEL, names.intern(ZONES[zone]))].into(),
                    ..ObjectMeta::default()
                },
                facts: Facts::Node(Arc::new(NodeFacts {
                    conditions: vec![ready].into(),
                    ..NodeFacts::default()
                })),
            }));
            for pod_index in 0..self.pods_per_node {
                let name = names.intern(&format!("n{number}-p{pod_index}"));
                // Pods with an even number get this toleration. The others have none.
                let toleration = Toleration {
                    key: Name::EMPTY,
                    operator: TolerationOperator::Exists,
                    value: Name::EMPTY,
                    effect: Name::NO_EXECUTE,
                    seconds: Some(20),
                };
                let tolerations = if pod_index % 2 == 0 {
                    vec![toleration]
                } else {
                    Vec::new()
                };
                objects.push(Arc::new(Object {
                    kind: pod_kind,
                    meta: ObjectMeta {
                        name,
                        namespace: names.intern("d"),
                        uid: name,
                        resource_version: objects.len() as u64 + 1,
                        creation_timestamp: Some(Time::START),
                        ..ObjectMeta::default()
                    },
                    facts: Facts::Pod(PodFacts {
                        node,
                        phase: PodPhase::Running,
                        termination_grace_period_s: 30,
                        detail: Some(Arc::new(PodDetail {
                            tolerations: tolerations.into(),
                            ..PodDetail::default()
                        })),
                    }),
                }));
            }
        }
        let mut config = Config {
            minor: self.minor,
            ..Config::default()
        };
        config.controllers = config
            .controllers
            .with(ControllerId::NodeLifecycle)
            .with(ControllerId::TaintEviction);
        // Use a short grace period, so that a fault has consequences within a few hundred steps.
        config.nodes.flags.monitor_grace_period = Duration::from_secs(12);
        let mut world = World::new(config, cluster, self.seed);
        world.assume_namespaces();
        world.load(objects);
        world
    }

    fn node_name(&self, world: &World, node_index: usize) -> Name {
        let name = format!("n{}", node_index % self.zones.len());
        world.cluster().names.find(&name).expect("the name is interned")
    }

    pub(crate) fn fault_action(&self, world: &World, fault_spec: &FaultSpec) -> Action {
        let node = self.node_name(world, fault_spec.node);
        let kinds = world.nodes().expect("nodes are simulated").kinds();
        let fault = match fault_spec.fault_type {
            0 => NodeFault::Node { node, down: true },
            1 => NodeFault::Lease { node, stops: true },
            2 => NodeFault::Status { node, stops: true },
            3 => NodeFault::Ready {
                node,
                ready: ConditionStatus::False,
            },
            4 => NodeFault::Cache {
                kind: [kinds.node, kinds.lease, kinds.pod][fault_spec.node % 3],
                stalls: true,
            },
            5 => NodeFault::Refuse(RefusedCalls {
                verb: [RefusedVerb::Update, RefusedVerb::Patch, RefusedVerb::Get][fault_spec.node % 3],
                kind: [kinds.node, kinds.node, kinds.lease][fault_spec.node % 3],
                name: Name::EMPTY,
                times: 7,
                reason: Reason::InternalError,
            }),
            _ => return Action::Fault(Fault::RestartControllers),
        };
        Action::Fault(Fault::Nodes(fault))
    }

    /// Actions that resume every cache and restore every node.
    pub(crate) fn recovery_actions(&self, world: &World) -> Vec<Action> {
        let kinds = world.nodes().expect("nodes are simulated").kinds();
        let caches =
            [kinds.node, kinds.lease, kinds.pod].map(|kind| NodeFault::Cache { kind, stalls: false });
        let nodes = (0..self.zones.len()).flat_map(|number| {
            let node = self.node_name(world, number);
            [
                NodeFault::Node { node, down: false },
                NodeFault::Lease { node, stops: false },
                NodeFault::Status { node, stops: false },
                NodeFault::Ready {
                    node,
                    ready: ConditionStatus::True,
                },
            ]
        });
        let faults = caches.into_iter().chain(nodes);
        faults.map(|fault| Action::Fault(Fault::Nodes(fault))).collect()
    }
}
