use super::clusters::{builtin_kind, empty_cluster};
use super::memory::resident_memory;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::node_lifecycle::{NodeFault, ZoneKey};
use kubeloupe_core::object::{
    ConditionStatus, Duration, Facts, List, Name, NodeCondition, NodeFacts, Object, ObjectMeta, PodCondition,
    PodDetail, PodFacts, PodPhase, Time, Toleration, TolerationOperator,
};
use kubeloupe_core::sim::{Action, Config, Fault, Schedule, World};
use std::sync::Arc;
use std::time::Instant;

/// The size of the cluster and the length of the simulation.
#[derive(Clone, Copy)]
pub struct Outage {
    /// The number of nodes. They are spread over three zones, one of which fails after 30 seconds.
    pub node_count: u32,
    /// The number of running pods, spread evenly over the nodes.
    pub pod_count: u32,
    /// The total virtual time to simulate.
    pub duration: Duration,
}

/// The cost of simulating an [`Outage`].
pub struct OutageCost {
    /// The time to load the objects and start the controllers.
    pub load_seconds: f64,
    /// The time to simulate the outage.
    pub seconds: f64,
    /// The simulation steps during the outage.
    pub steps: u64,
    /// The number of node monitor passes.
    pub monitor_passes: u64,
    /// The number of nodes that got a NoExecute taint.
    pub tainted_nodes: u64,
    /// The number of pods that taint eviction deleted.
    pub deleted_pods: u64,
    /// The growth in resident memory, and the peak resident memory of the process.
    pub growth_and_peak_bytes: Option<(u64, u64)>,
}

/// Simulates the outage with the garbage collector, the node controllers and the kubelets.
pub fn measure_outage(outage: Outage) -> OutageCost {
    let memory_before = resident_memory();
    let mut cluster = empty_cluster();
    let objects = nodes_and_pods(&mut cluster, outage);
    let config = Config {
        controllers: kubeloupe_core::controllers::ControllerSet::BASIC
            .with(ControllerId::NodeLifecycle)
            .with(ControllerId::TaintEviction),
        ..Config::default()
    };
    let zone = ZoneKey {
        region: Name::EMPTY,
        zone: cluster.names.find("zone-0").expect("the first zone has nodes"),
    };
    let start = Instant::now();
    let mut world = World::new(config, cluster, 1);
    world.assume_namespaces();
    world.load(objects);
    let outage_start = Time::START + Duration::from_secs(30);
    world.run_silently(Schedule::Fair, Some(outage_start), u64::MAX);
    let load_seconds = start.elapsed().as_secs_f64();
    let (steps_before, start) = (world.steps(), Instant::now());
    let fault = Action::Fault(Fault::Nodes(NodeFault::Zone { zone, down: true }));
    world
        .apply_silently(&fault)
        .expect("a fault can be injected in any state");
    world.run_silently(Schedule::Fair, Some(Time::START + outage.duration), u64::MAX);
    let seconds = start.elapsed().as_secs_f64();
    let node_controllers = world.nodes().expect("the node controllers are enabled");
    let zones = node_controllers
        .lifecycle()
        .expect("the controller is enabled")
        .zones();
    OutageCost {
        load_seconds,
        seconds,
        steps: world.steps() - steps_before,
        monitor_passes: node_controllers.next_pass_time_and_count().1,
        tainted_nodes: zones.iter().map(|zone| zone.metrics.evictions).sum(),
        deleted_pods: node_controllers
            .eviction()
            .expect("the controller is enabled")
            .deletion_count(),
        growth_and_peak_bytes: resident_memory()
            .zip(memory_before)
            .map(|((now, peak), (before, _))| (now.saturating_sub(before), peak)),
    }
}

fn nodes_and_pods(cluster: &mut Cluster, outage: Outage) -> Vec<Arc<Object>> {
    let (node_kind, pod_kind) = (
        builtin_kind(cluster, "v1", "Node"),
        builtin_kind(cluster, "v1", "Pod"),
    );
    let names = Arc::make_mut(&mut cluster.names);
    let namespace = names.intern("bench");
    let zones = ["zone-0", "zone-1", "zone-2"].map(|zone| names.intern(zone));
    let true_condition = |kind| NodeCondition {
        kind,
        status: ConditionStatus::True,
        reason: Name::KUBELET_READY,
        last_heartbeat: Some(Time::START),
        last_transition: Some(Time::START),
    };
    let node_facts = Arc::new(NodeFacts {
        conditions: [true_condition(Name::READY)].into_iter().collect(),
        ..NodeFacts::default()
    });
    let toleration = |key| Toleration {
        key,
        operator: TolerationOperator::Exists,
        value: Name::EMPTY,
        effect: Name::NO_EXECUTE,
        seconds: Some(300),
    };
    let detail = Arc::new(PodDetail {
        conditions: [PodCondition {
            kind: Name::READY,
            status: ConditionStatus::True,
            reason: Name::EMPTY,
            message: Name::EMPTY,
            last_transition: Some(Time::START),
            observed_generation: 0,
        }]
        .into_iter()
        .collect(),
        tolerations: [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE]
            .into_iter()
            .map(toleration)
            .collect(),
        ..PodDetail::default()
    });
    let mut resource_version = 0;
    let mut meta = |name: Name, uid: Name, namespace: Name, labels: List<(Name, Name)>| {
        resource_version += 1;
        ObjectMeta {
            name,
            namespace,
            uid,
            labels,
            resource_version,
            creation_timestamp: Some(Time::START),
            ..ObjectMeta::default()
        }
    };
    let mut node_names = Vec::new();
    let mut objects = Vec::new();
    for number in 0..outage.node_count {
        let name = names.intern(&format!("node-{number}"));
        let uid = names.intern(&format!("uid-node-{number}"));
        let labels = List::from(vec![(Name::ZONE_LABEL, zones[number as usize % 3])]);
        node_names.push(name);
        objects.push(Arc::new(Object {
            kind: node_kind,
            meta: meta(name, uid, Name::EMPTY, labels),
            facts: Facts::Node(node_facts.clone()),
        }));
    }
    for number in 0..outage.pod_count {
        let name = names.intern(&format!("pod-{number}"));
        let uid = names.intern(&format!("uid-pod-{number}"));
        objects.push(Arc::new(Object {
            kind: pod_kind,
            meta: meta(name, uid, namespace, List::EMPTY),
            facts: Facts::Pod(PodFacts {
                node: node_names[number as usize % node_names.len()],
                phase: PodPhase::Running,
                termination_grace_period_s: 30,
                detail: Some(detail.clone()),
            }),
        }));
    }
    objects
}
