use super::memory::resident_memory;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{Scenario, read_scenario};
use std::fmt::Write;
use std::time::Instant;

/// The cost of creating and then updating a set of Deployments.
pub struct RolloutCost {
    pub deployment_count: u32,
    pub pods_per_deployment: u32,
    /// From creating the Deployments until all pods are ready.
    pub creation: PhaseCost,
    /// From changing the templates until all new pods are ready and the old ones are gone.
    pub update: PhaseCost,
    /// The peak resident memory of the process.
    pub peak_bytes: Option<u64>,
}

/// The cost of one phase of a rollout.
pub struct PhaseCost {
    /// Wall-clock time.
    pub seconds: f64,
    pub steps: u64,
    pub virtual_seconds: f64,
}

/// Creates Deployments, then changes all their pod templates. Each phase runs until the cluster is idle.
///
/// # Panics
/// Panics if a rollout does not complete.
pub fn measure_rollout(deployment_count: u32, pods_per_deployment: u32) -> RolloutCost {
    let Scenario {
        config,
        cluster,
        objects,
        actions,
        ..
    } = rollout_scenario(deployment_count, pods_per_deployment);
    let mut world = World::new(config, cluster, 1);
    world.assume_namespaces();
    let creation = measure_phase(&mut world, |world| world.load(objects));
    assert_eq!(
        count_running_pods(&world),
        (deployment_count * pods_per_deployment) as usize,
        "all pods are ready"
    );
    let update = measure_phase(&mut world, |world| {
        for timed_action in &actions {
            world
                .apply_silently(&timed_action.action)
                .expect("a client request is valid in any state");
        }
    });
    assert_eq!(
        count_running_pods(&world),
        (deployment_count * pods_per_deployment) as usize,
        "all new pods are ready"
    );
    let old_replica_sets = world
        .api()
        .objects()
        .filter(|object| desired_replicas(object) == Some(0))
        .count();
    assert_eq!(
        old_replica_sets, deployment_count as usize,
        "each Deployment has an old, empty ReplicaSet"
    );
    RolloutCost {
        deployment_count,
        pods_per_deployment,
        creation,
        update,
        peak_bytes: resident_memory().map(|(_, peak)| peak),
    }
}

fn measure_phase(world: &mut World, start_phase: impl FnOnce(&mut World)) -> PhaseCost {
    let (steps_before, virtual_start) = (world.steps(), world.now());
    let started = Instant::now();
    start_phase(world);
    assert!(
        world.run_silently(Schedule::Fair, None, u64::MAX),
        "the cluster becomes idle"
    );
    PhaseCost {
        seconds: started.elapsed().as_secs_f64(),
        steps: world.steps() - steps_before,
        virtual_seconds: (world.now() - virtual_start).0 as f64 / 1e9,
    }
}

fn count_running_pods(world: &World) -> usize {
    let is_running = |object: &&std::sync::Arc<Object>| matches!(&object.facts, Facts::Pod(pod) if pod.phase == kubeloupe_core::object::PodPhase::Running);
    world.api().objects().filter(is_running).count()
}

fn desired_replicas(object: &Object) -> Option<i32> {
    match &object.facts {
        Facts::ReplicaSet(facts) => Some(facts.spec.replicas),
        _ => None,
    }
}

fn rollout_scenario(deployment_count: u32, pods_per_deployment: u32) -> Scenario {
    let mut text = String::from(
        "{\"kubeloupe\":\"v1\",\"controllers\":[\"replicaset\",\"deployment\",\"kubelet\"],\"objects\":[",
    );
    for number in 0..deployment_count {
        let comma = if number > 0 { "," } else { "" };
        // Writing to a `String` cannot fail.
        let _ = write!(text, "{comma}{}", deployment_json(number, pods_per_deployment, 1));
    }
    text.push_str("],\"actions\":[");
    for number in 0..deployment_count {
        let comma = if number > 0 { "," } else { "" };
        let _ = write!(
            text,
            "{comma}{{\"at\":\"0s\",\"update\":{}}}",
            deployment_json(number, pods_per_deployment, 2)
        );
    }
    text.push_str("]}");
    let source = Source {
        name: "rollout",
        bytes: text.as_bytes(),
    };
    let mut no_files = |_: &str| Err(String::new());
    read_scenario(source, &mut no_files, Limits::default()).expect("the scenario can be read")
}

fn deployment_json(number: u32, pods_per_deployment: u32, image_tag: u32) -> String {
    format!(
        "{{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{{\"name\":\"web-{number}\",\"namespace\":\"shop\",\
         \"uid\":\"5eed0600-0000-4000-8000-{number:012}\",\"generation\":1}},\"spec\":{{\"replicas\":{pods_per_deployment},\
         \"revisionHistoryLimit\":10,\"progressDeadlineSeconds\":600,\
         \"selector\":{{\"matchLabels\":{{\"app\":\"web-{number}\"}}}},\
         \"strategy\":{{\"type\":\"RollingUpdate\",\"rollingUpdate\":{{\"maxSurge\":\"25%\",\"maxUnavailable\":\"25%\"}}}},\
         \"template\":{{\"metadata\":{{\"labels\":{{\"app\":\"web-{number}\"}}}},\
         \"spec\":{{\"terminationGracePeriodSeconds\":30,\"containers\":[{{\"name\":\"c\",\"image\":\"example.com/web:{image_tag}\"}}]}}}}}}}}"
    )
}
