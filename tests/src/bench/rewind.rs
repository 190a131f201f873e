use super::clusters::{deployments_with_pods, empty_cluster};
use kubeloupe_core::apiserver::{DeleteOptions, Policy, Request, Target, Verb};
use kubeloupe_core::sim::{Action, Config, History, Schedule, World};
use std::time::Instant;

/// The cost of recording the [`History`] of a simulation, and of seeking to its earlier and later steps.
pub struct RewindCost {
    /// The number of steps in the history.
    pub steps: usize,
    /// The time to run the steps, including recording their effects.
    pub forward_seconds: f64,
    pub worst_seek_seconds: f64,
}

/// Runs up to `target_steps` steps of garbage collection, then seeks to positions throughout the history.
pub fn measure_rewind(target_steps: usize) -> RewindCost {
    let mut cluster = empty_cluster();
    // Create enough Deployments to reach `target_steps`. Deleting one with 50 pods takes about 350 steps.
    let deployment_count = u32::try_from(target_steps / 300 + 1).expect("a small number");
    let objects = deployments_with_pods(&mut cluster, deployment_count, 50);
    let deployment_keys: Vec<_> = objects
        .iter()
        .filter(|object| object.meta.owner_references.is_empty())
        .map(|object| object.key())
        .collect();
    let mut world = World::new(Config::default(), cluster, 1);
    world.load(objects);
    let mut history = History::new(world);
    let start = Instant::now();
    for key in deployment_keys {
        let target = Target::object(
            key,
            history
                .world()
                .cluster()
                .kinds
                .get(key.kind)
                .preferred_api_version(),
        );
        let options = DeleteOptions {
            policy: Some(Policy::Background),
            ..DeleteOptions::default()
        };
        let request = Request {
            target,
            verb: Verb::Delete(options),
        };
        history
            .apply(&Action::Client(Box::new(request)))
            .expect("a client request is valid in any state");
    }
    while history.len() < target_steps {
        let Some(action) = history.world().next(Schedule::Fair) else {
            break;
        };
        history.apply(&action).expect("the scheduled action is valid");
    }
    let forward_seconds = start.elapsed().as_secs_f64();
    let steps = history.len();
    let mut worst_seek_seconds = 0.0_f64;
    for percent in [0, 97, 3, 50, 12, 99, 25, 75, 1, 100, 63, 0] {
        let start = Instant::now();
        history.seek(steps * percent / 100).expect("the step exists");
        worst_seek_seconds = worst_seek_seconds.max(start.elapsed().as_secs_f64());
    }
    RewindCost {
        steps,
        forward_seconds,
        worst_seek_seconds,
    }
}
