//! The simulations behind the table.

use crate::document::{Performance, UserAction};
use crate::lenses::nodes::run_end;
use crate::{Run, Session};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::controllers::node_lifecycle::{NodeFault, ZoneKey};
use kubeloupe_core::object::{Duration, Name, Time};
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, Fault, Schedule, World};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::scenario::{Scenario, Until};
use kubeloupe_formats::survival::Survival;
use std::collections::BTreeMap;
use tiny_sort::stable::sort_by_key;

/// The most time that the user's actions get to have their effects, because a cluster need not come to rest.
const MAX_TIME_FOR_ACTIONS: Duration = Duration::from_secs(2 * 3600);
/// The same for a patch that is tried out.
const MAX_TIME_FOR_PATCH: Duration = Duration::from_secs(15 * 60);
/// What one step costs, in the units of a [`WorkBudget`].
const STEP_COST: usize = 512;

/// The Nodes of each zone, ordered by their names.
pub(super) fn zones(world: &World) -> BTreeMap<String, Vec<Name>> {
    let (cluster, mut zones) = (world.cluster(), BTreeMap::<String, Vec<Name>>::new());
    let nodes = cluster.kind_named(NODE).into_iter();
    let mut nodes = Vec::from_iter(nodes.flat_map(|kind| world.api().of_kind(kind)));
    sort_by_key(&mut nodes, |node| cluster.names.text(node.meta.name));
    for node in nodes {
        let zone = cluster.names.text(ZoneKey::of(node).zone);
        zones.entry(zone.to_owned()).or_default().push(node.meta.name);
    }
    zones.remove("");
    zones
}

/// The cluster as it starts, or once the user's actions have had their effects.
pub(super) async fn at_rest(
    mut scenario: Scenario,
    actions: &[UserAction],
    budget: &mut WorkBudget,
) -> World {
    scenario.until = Until::Quiescent;
    // The result must not depend on the time of day.
    scenario.config.controllers = scenario.config.controllers.without(ControllerId::CronJob);
    if scenario.config.is_snapshot() {
        scenario.config.nodes.found_running = true;
    }
    let run = Run::without_history(scenario.world(scenario.seed), ()).with_scenario(scenario.into());
    let mut performance = Performance::new(Session::new(run), None);
    // A run that has not started accepts any actions.
    _ = performance.follow(actions);
    let run = &mut performance.runs_mut()[0];
    let limit = actions.last().map(|last| last.time() + MAX_TIME_FOR_ACTIONS);
    while limit.is_some_and(|limit| run.world().now() < limit) && run.advance(1) == Ok(false) {
        budget.record_work(STEP_COST).await;
    }
    let time = whole_second(run.world().now());
    while run.advance_to(time, 1) == Ok(false) {
        budget.record_work(STEP_COST).await;
    }
    run.world_at(time)
}

fn whole_second(time: Time) -> Time {
    (time + Duration(Duration::from_secs(1).0 - 1)).truncate_to_seconds()
}

/// Takes steps until the cluster is at rest.
pub(super) async fn settle(world: &mut World, budget: &mut WorkBudget) {
    let limit = world.now() + MAX_TIME_FOR_PATCH;
    while world.now() < limit
        && let Some(action) = world.next(Schedule::Fair)
        && world.apply_silently(&action).is_ok()
    {
        budget.record_work(STEP_COST).await;
    }
}

/// Fails some nodes, and follows the workloads to the end. `survival` has sampled `world`. Returns the last time.
pub(super) async fn fail(
    (mut world, survival): (World, &mut Survival),
    nodes: &[Name],
    schedule: Schedule,
    budget: &mut WorkBudget,
) -> Time {
    let mut end = run_end::after_action(world.now());
    let mut position = 0;
    let mut faults = nodes
        .iter()
        .map(|&node| Action::Fault(Fault::Nodes(NodeFault::Node { node, down: true })));
    while let Some(action) = faults.next().or_else(|| world.next(schedule)) {
        if action == Action::Advance {
            survival.sample(&world, position, world.now());
            if world.next_due().is_some_and(|due| due > end) {
                break;
            }
        }
        let mut effects = Effects::default();
        if world.apply_with(&action, &mut effects).is_err() {
            break;
        }
        survival.observe(&action, effects.as_slice());
        if action == Action::Advance {
            end = run_end::postponed(end, &world, survival);
        }
        position += 1;
        budget.record_work(STEP_COST).await;
    }
    survival.sample(&world, position, world.now());
    world.now()
}
