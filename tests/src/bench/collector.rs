use super::clusters::{empty_cluster, owner_with_dependents};
use super::memory::resident_memory;
use kubeloupe_core::analyse::internal::warm_up;
use kubeloupe_core::apiserver::{DeleteOptions, Policy, Request, Target, Verb};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::Flags;
use kubeloupe_core::sim::Latency;
use kubeloupe_core::sim::{Action, Config, Schedule, World};
use std::time::Instant;

/// The cost of collecting the dependents of one owner.
pub struct CollectionCost {
    pub dependent_count: u32,
    /// The time from deleting the owner until the cluster is idle.
    pub seconds: f64,
    /// The simulation steps in that time.
    pub steps: u64,
    /// The time to load the objects and build the garbage collector's graph.
    pub warm_up_seconds: f64,
    /// The memory per object after warm-up, for storage, the informer caches and the graph.
    pub bytes_per_object: Option<f64>,
}

/// Measures the background cascading deletion of an owner that has `dependent_count` dependents, without latency or rate
/// limits.
pub fn measure_collection(dependent_count: u32) -> CollectionCost {
    let mut cluster = empty_cluster();
    let objects = owner_with_dependents(&mut cluster, dependent_count);
    let config = Config {
        controllers: ControllerSet::of(&[ControllerId::GarbageCollector, ControllerId::Kubelet]),
        flags: Flags {
            kube_api_qps_milli: 0,
            ..Flags::default()
        },
        latency: Latency {
            watch: Duration::ZERO,
            api: Duration::ZERO,
            pod_start: None,
        },
        ..Config::default()
    };
    let owner_key = objects[0].key();
    let memory_before = resident_memory();
    let start = Instant::now();
    let mut world = World::new(config, cluster, 1);
    world.load(objects);
    warm_up(&mut world);
    let warm_up_seconds = start.elapsed().as_secs_f64();
    let bytes_per_object = match (memory_before, resident_memory()) {
        (Some((before, _)), Some((after, _))) => {
            Some(after.saturating_sub(before) as f64 / f64::from(dependent_count))
        }
        _ => None,
    };
    let start = Instant::now();
    let target = Target::object(
        owner_key,
        world.cluster().kinds.get(owner_key.kind).preferred_api_version(),
    );
    let options = DeleteOptions {
        policy: Some(Policy::Background),
        ..DeleteOptions::default()
    };
    let steps_before = world.steps();
    world
        .apply_silently(&Action::Client(Box::new(Request {
            target,
            verb: Verb::Delete(options),
        })))
        .expect("a client request is valid in any state");
    let is_idle = world.run_silently(Schedule::Fair, None, u64::MAX);
    let seconds = start.elapsed().as_secs_f64();
    assert!(is_idle && world.api().is_empty(), "everything was collected");
    CollectionCost {
        dependent_count,
        seconds,
        steps: world.steps() - steps_before,
        warm_up_seconds,
        bytes_per_object,
    }
}
