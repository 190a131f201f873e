//! Implements `settle: true`, which lets the controllers create missing objects, such as the pods of a Deployment,
//! before the scenario starts.

use super::{NextStep, Scenario, ScenarioProgress, Until, next_step};
use crate::manifest::keep_current;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::{Action, Config, Schedule};

/// The step limit for settling. The controllers do any remaining work after the scenario has started.
const MAX_STEPS: usize = 50_000;

/// Runs the scenario with `config` and without its actions, and makes the resulting objects its initial ones.
pub(super) fn settle(scenario: &mut Scenario, config: Config) {
    let mut setup_scenario = Scenario {
        config,
        actions: Vec::new(),
        ..scenario.clone()
    };
    // Start pods without delay. The scenario's own run starts again at time 0, so any later timestamp written while
    // settling would then lie in the future.
    let config = &mut setup_scenario.config;
    config.latency.pod_start = config.latency.pod_start.map(|_| Duration(0));
    // Taint eviction stays on, because Pods get their default tolerations only if a node controller runs.
    config.controllers = config.controllers.without(ControllerId::NodeLifecycle);
    config.nodes.heartbeats = false;
    let (mut world, mut progress) = (
        setup_scenario.world(setup_scenario.seed),
        ScenarioProgress::default(),
    );
    for _ in 0..MAX_STEPS {
        let next_eviction = world.nodes().and_then(|nodes| nodes.eviction()?.next_due());
        let only_evictions_remain = next_eviction.is_some() && world.next_due() == next_eviction;
        match next_step(
            &setup_scenario,
            Until::Quiescent,
            &world,
            Schedule::Fair,
            &mut progress,
        ) {
            // `Own` is a step that the simulation takes by itself, and `Asked` is an action from the scenario file.
            NextStep::Own(Action::Advance) if only_evictions_remain => break,
            NextStep::Own(action) if world.apply_silently(&action).is_ok() => {}
            NextStep::Own(_) | NextStep::Asked(_) | NextStep::End { .. } => break,
        }
    }
    // Put the objects that the scenario lists before the created ones, because diagrams lay out objects in this order.
    let api = world.api();
    let listed_keys: kubeloupe_core::Set<_> =
        setup_scenario.objects.iter().map(|object| object.key()).collect();
    let listed_objects = setup_scenario
        .objects
        .iter()
        .filter_map(|object| api.get(&object.key()));
    let created_objects = api
        .objects()
        .filter(|object| !listed_keys.contains(&object.key()));
    scenario.objects = listed_objects.chain(created_objects).cloned().collect();
    scenario.cluster = world.cluster().clone();
    scenario.cluster.contents_mut().generated = api.generated_names().clone();
    // Also copy the fields that controllers wrote, such as a Pod's volumes, which are stored outside the `Object`.
    for object in &scenario.objects {
        keep_current(
            &mut scenario.cluster,
            &world,
            scenario.epoch,
            object,
            object.meta.uid,
        );
    }
}
