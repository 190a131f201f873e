//! Properties of random simulated clusters ([`World`]s) under random actions: wrong owner references, lost events,
//! conflicts and restarts.
//!
//! `PROPTEST_CASES` sets the number of worlds, and `PROPTEST_RNG_SEED` the seed.

mod action_spec;
mod invariants;
mod node_cluster_spec;
mod world_spec;

use action_spec::{ActionSpec, action_specs};
use invariants::InvariantChecker;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::{Coverage, Diagnosis, FixGoal, Outcome};
use kubeloupe_core::analyse::internal::{ForecastLimits, ForecastQuery, ForecastRun};
use kubeloupe_core::controllers::garbage_collector::{DotForm, DotNode, dot_nodes, write_dot};
use kubeloupe_core::object::{ConditionStatus, Facts, Name, ObjectKey, Time};
use kubeloupe_core::sim::{Action, BranchId, History, Schedule, World};
use kubeloupe_formats::dot::{self, DotGraph};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::text::Lang;
use node_cluster_spec::{FaultSpec, NodeClusterSpec, fault_specs, node_cluster_spec};
use proptest::prelude::*;
use proptest::test_runner::{FileFailurePersistence, RngSeed};
use std::collections::BTreeSet;
use world_spec::{WorldSpec, world_spec};

/// The step limit within which a world of a few objects must become quiescent.
const MAX_STEPS: u32 = 20_000;

pub(crate) fn config() -> ProptestConfig {
    let default = ProptestConfig::default();
    let no_persistence: Option<Box<FileFailurePersistence>> = None;
    ProptestConfig {
        // A fixed seed, unless the environment sets one, keeps the tests from being flaky.
        rng_seed: match default.rng_seed {
            RngSeed::Random => RngSeed::Fixed(20_261_130),
            fixed => fixed,
        },
        cases: match std::env::var_os("PROPTEST_CASES") {
            Some(_) => default.cases,
            None => crate::support::sample(0..default.cases, 2).count() as u32,
        },
        failure_persistence: no_persistence.map(|file| file as _),
        ..default
    }
}

/// Builds the world and applies the actions, checking each step. Returns the world and the accepted actions.
fn apply_actions(
    spec: &WorldSpec,
    planned_actions: &[ActionSpec],
    checker: &mut InvariantChecker,
) -> Result<(World, Vec<Action>), String> {
    let mut world = spec.world();
    let mut actions = Vec::new();
    for action_spec in planned_actions {
        let Some(action) = action_spec.resolve(spec, &mut world) else {
            continue;
        };
        if checker.apply(&mut world, &action)?.is_some() {
            actions.push(action);
        }
    }
    Ok((world, actions))
}

fn settle(world: &mut World, checker: &mut InvariantChecker) -> Result<(), String> {
    for _ in 0..MAX_STEPS {
        let Some(action) = world.next(Schedule::Fair) else {
            return Ok(());
        };
        if checker.apply(world, &action)?.is_none() {
            return Err(format!("a schedule chose an action that is rejected: {action:?}"));
        }
    }
    Err(format!("not quiescent after {MAX_STEPS} steps"))
}

/// Runs a random schedule and injects the faults during it. Returns the world and the applied actions.
fn run_with_faults(
    spec: &NodeClusterSpec,
    faults: &[FaultSpec],
    steps: usize,
    checker: &mut InvariantChecker,
) -> Result<(World, Vec<Action>), String> {
    let mut world = spec.world();
    let mut actions = Vec::new();
    let mut pending = faults.iter();
    let mut next_fault = pending.next();
    for step_index in 0..steps {
        let action = match next_fault {
            Some(fault_spec) if fault_spec.after_steps <= step_index => {
                next_fault = pending.next();
                spec.fault_action(&world, fault_spec)
            }
            _ => match world.next(Schedule::Random) {
                Some(action) => action,
                None => break,
            },
        };
        if checker.apply(&mut world, &action)?.is_none() {
            return Err(format!("a schedule chose an action that is rejected: {action:?}"));
        }
        actions.push(action);
    }
    Ok((world, actions))
}

fn or_fail<T>(result: Result<T, String>) -> Result<T, TestCaseError> {
    result.map_err(TestCaseError::fail)
}

proptest! {
    #![proptest_config(config())]

    /// The graph stays consistent, the garbage collector deletes no object while it has an owner that exists and is not
    /// in foreground deletion (GC-40), and no owner loses its `foregroundDeletion` finalizer too early.
    #[test]
    fn invariants_hold_and_the_world_settles(spec in world_spec(), planned_actions in action_specs()) {
        let mut checker = InvariantChecker::default();
        let (mut world, _) = or_fail(apply_actions(&spec, &planned_actions, &mut checker))?;
        or_fail(settle(&mut world, &mut checker))?;
        prop_assert!(world.is_quiescent());
    }

    #[test]
    fn enabled_actions_are_accepted(spec in world_spec(), planned_actions in action_specs()) {
        let (world, _) = or_fail(apply_actions(&spec, &planned_actions, &mut InvariantChecker::default()))?;
        for action in world.enabled() {
            prop_assert!(world.clone().apply(&action).is_ok(), "{:?}", action);
        }
    }

    /// The digest is the same whether or not effects are recorded.
    #[test]
    fn same_actions_give_the_same_digest(spec in world_spec(), planned_actions in action_specs()) {
        let (world, actions) = or_fail(apply_actions(&spec, &planned_actions, &mut InvariantChecker::default()))?;
        let mut replayed = spec.world();
        let mut without_effects = spec.world();
        for action in &actions {
            // Names in a client's request are interned when the request is built, so copy them to both worlds.
            let names = world.cluster().names.clone();
            replayed.cluster_mut().names = names.clone();
            without_effects.cluster_mut().names = names;
            prop_assert!(replayed.apply(action).is_ok());
            prop_assert!(without_effects.apply_silently(action).is_ok());
            prop_assert_eq!(replayed.digest(), without_effects.digest());
        }
        prop_assert_eq!(replayed.digest(), world.digest());
    }

    /// Any subset of the graph's nodes can be written and read back. Edges that upstream's output attaches to the wrong
    /// owner (GC-62) do not count as differences.
    #[test]
    fn graph_round_trips_through_dot(spec in world_spec(), planned_actions in action_specs(), omit_mask in any::<u64>()) {
        let (world, _) = or_fail(apply_actions(&spec, &planned_actions, &mut InvariantChecker::default()))?;
        let names = &world.cluster().names;
        let mut nodes = dot_nodes(world.gc().graph());
        let mut node_number = 0;
        nodes.retain(|_| {
            node_number += 1;
            omit_mask >> (node_number % 64) & 1 == 0
        });
        let retained_nodes: Vec<&DotNode> = nodes.iter().collect();
        let simulated = DotGraph::from_nodes(names, &nodes);
        let read = |form| {
            let text = write_dot(names, &retained_nodes, form);
            dot::read("dump", &text, &Limits::default()).map_err(|error| TestCaseError::fail(error.to_string()))
        };
        let corrected = read(DotForm::Corrected)?;
        prop_assert_eq!(&corrected.vertices, &simulated.vertices);
        // No node is defined twice.
        prop_assert_eq!(corrected.repeated, 0);
        let differences = dot::diff(&corrected, &simulated);
        prop_assert!(differences.is_empty(), "{}", differences.text(Lang::En));
        // No edge needed a correction.
        prop_assert_eq!(differences.edges_put_right, 0);
        let upstream = read(DotForm::Upstream)?;
        let differences = dot::diff(&upstream, &simulated);
        prop_assert!(differences.is_empty(), "{}", differences.text(Lang::En));
        // `diff` detects a change to the graph.
        let mut other = simulated.clone();
        let vertex = other.vertices.values_mut().next();
        if let Some(vertex) = vertex {
            vertex.being_deleted = !vertex.being_deleted;
            prop_assert_eq!(dot::diff(&corrected, &other).differences.len(), 1);
        }
    }

    /// Any random schedule keeps the invariants, and the fair schedule reaches quiescence afterwards.
    #[test]
    fn world_settles_after_a_random_schedule(spec in world_spec(), planned_actions in action_specs(), steps in 0_usize..200) {
        let mut checker = InvariantChecker::default();
        let (mut world, _) = or_fail(apply_actions(&spec, &planned_actions, &mut checker))?;
        for _ in 0..steps {
            let Some(action) = world.next(Schedule::Random) else { break };
            prop_assert!(or_fail(checker.apply(&mut world, &action))?.is_some(), "rejected: {:?}", action);
        }
        or_fail(settle(&mut world, &mut checker))?;
    }

    /// A [`History`] of applied actions can restore the state after any step. An action applied there starts a new branch,
    /// and leaves the original branch unchanged.
    #[test]
    fn history_restores_every_step_and_branch(spec in world_spec(), planned_actions in action_specs(), seek_choice in any::<usize>(), action_choice in any::<usize>()) {
        let (final_world, actions) = or_fail(apply_actions(&spec, &planned_actions, &mut InvariantChecker::default()))?;
        let mut history = History::new(spec.world());
        history.world_mut().cluster_mut().names = final_world.cluster().names.clone();
        let mut digests = vec![history.world().digest()];
        for action in &actions {
            prop_assert!(history.apply(action).is_ok());
            digests.push(history.world().digest());
        }
        prop_assert_eq!(history.position(), actions.len());
        prop_assert!(history.seek(0).is_ok());
        prop_assert_eq!(history.world().digest(), digests[0]);
        prop_assert!(history.seek(actions.len()).is_ok());
        prop_assert_eq!(history.world().digest(), digests[actions.len()]);
        for (position, digest) in digests.iter().enumerate().rev() {
            prop_assert!(history.seek(position).is_ok());
            prop_assert_eq!(history.world().digest(), *digest);
        }
        let position = seek_choice % digests.len();
        prop_assert!(history.seek(position).is_ok());
        let enabled = history.world().enabled();
        if !enabled.is_empty() {
            prop_assert!(history.apply(&enabled[action_choice % enabled.len()]).is_ok());
            prop_assert_eq!(history.position(), position + 1);
        }
        prop_assert!(history.switch(BranchId::default(), actions.len()).is_ok());
        prop_assert_eq!(history.path(), actions);
        for (position, digest) in digests.iter().enumerate() {
            prop_assert!(history.seek(position).is_ok());
            prop_assert_eq!(history.world().digest(), *digest);
        }
    }

    /// Exactly the objects that are still terminating at quiescence are diagnosed as stuck, and their fixes let the
    /// deletion finish.
    #[test]
    fn permanently_terminating_objects_are_diagnosed_as_stuck(spec in world_spec(), planned_actions in action_specs()) {
        let mut checker = InvariantChecker::default();
        let (world, _) = or_fail(apply_actions(&spec, &planned_actions, &mut checker))?;
        let mut settled = world.clone();
        or_fail(settle(&mut settled, &mut checker))?;
        let terminating: BTreeSet<ObjectKey> = settled
            .api()
            .objects()
            .filter(|object| object.meta.is_deleting())
            .map(|object| object.key())
            .collect();
        // Diagnose both before and after the world settles.
        for start_world in [&world, &settled] {
            let diagnosis = diagnosis(start_world);
            let stuck: BTreeSet<ObjectKey> = diagnosis
                .findings
                .iter()
                .filter(|finding| finding.outcome == Outcome::Stuck)
                .map(|finding| finding.object.key())
                .collect();
            prop_assert_eq!(&stuck, &terminating);
        }
        // Apply each fix whose goal is the removal of the object.
        for finding in diagnosis(&settled).findings {
            for fix in finding.fixes.iter().filter(|fix| fix.aim == FixGoal::Frees) {
                let mut fixed = settled.clone();
                for action in fix.actions(&settled) {
                    prop_assert!(fixed.apply_silently(&action).is_ok(), "{:?}", action);
                }
                prop_assert!(fixed.run_silently(Schedule::Fair, None, u64::from(MAX_STEPS)));
                let remaining = fixed.api().get(&finding.object.key());
                let remaining = remaining.filter(|object| object.meta.uid == finding.object.meta.uid);
                prop_assert!(remaining.is_none(), "{:?} leaves {:?}", fix, remaining);
            }
        }
    }
}

proptest! {
    // Each case takes hundreds of steps, so run fewer.
    #![proptest_config(ProptestConfig { cases: config().cases.div_ceil(4), ..config() })]

    /// After any order of steps, enabled actions are accepted. Once the faults end, every node becomes Ready and
    /// loses its NoExecute taints.
    #[test]
    fn nodes_recover_after_any_schedule(spec in node_cluster_spec(), faults in fault_specs(), steps in 0_usize..250) {
        let mut checker = InvariantChecker::default();
        let (mut world, _) = or_fail(run_with_faults(&spec, &faults, steps, &mut checker))?;
        for action in world.enabled() {
            prop_assert!(world.clone().apply(&action).is_ok(), "{:?}", action);
        }
        for action in spec.recovery_actions(&world) {
            or_fail(checker.apply(&mut world, &action))?;
        }
        world.run_silently(Schedule::Fair, Some(Time(world.now().0 + 400_000_000_000)), u64::from(MAX_STEPS));
        let kinds = world.nodes().expect("nodes are simulated").kinds();
        for node in world.api().of_kind(kinds.node) {
            let Facts::Node(facts) = &node.facts else { continue };
            let ready = facts.condition(Name::READY).map(|ready| ready.status);
            prop_assert_eq!(ready, Some(ConditionStatus::True));
            let taints: Vec<_> = facts.taints.iter().filter(|taint| taint.effect == Name::NO_EXECUTE).collect();
            prop_assert!(taints.is_empty(), "{:?}", taints);
        }
        let zones = world.nodes().and_then(|nodes| nodes.lifecycle()).map(|lifecycle| lifecycle.zones());
        for zone in zones.into_iter().flatten() {
            let queue = zone.queue.as_ref().map(|queue| queue.queue());
            // No healthy node is waiting for a taint. Check only the heap: the queue's set of known nodes may keep
            // nodes that were already processed.
            prop_assert!(queue.is_none_or(|queue| queue.heap().is_empty()), "{:?}", zone);
        }
    }

    /// The digest is the same whether or not effects are recorded.
    #[test]
    fn same_node_actions_give_the_same_digest(spec in node_cluster_spec(), faults in fault_specs(), steps in 0_usize..150) {
        let (world, actions) = or_fail(run_with_faults(&spec, &faults, steps, &mut InvariantChecker::default()))?;
        let (mut replayed, mut without_effects) = (spec.world(), spec.world());
        for action in &actions {
            prop_assert!(replayed.apply(action).is_ok());
            prop_assert!(without_effects.apply_silently(action).is_ok());
            prop_assert_eq!(replayed.digest(), without_effects.digest());
        }
        prop_assert_eq!(replayed.digest(), world.digest());
    }
}

fn diagnosis(world: &World) -> Diagnosis {
    let empty_query = ForecastQuery {
        delete: Vec::new(),
        cascade: Cascade::ApiDefault,
    };
    let mut run = ForecastRun::new(world, empty_query, Set::default(), ForecastLimits::default());
    while !run.advance(u64::MAX) {}
    run.diagnosis(Coverage::Cluster)
}
