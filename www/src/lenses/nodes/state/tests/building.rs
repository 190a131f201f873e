//! Clusters that the user builds.

use super::runs::assert_matches_run;
use super::*;
use kubeloupe_engine::document::ChangeName;

fn build(change: impl FnOnce(&mut Plan)) -> impl FnOnce(&mut NodesState) {
    |state| {
        state
            .build(ChangeName::Edit(String::new()), change, Lang::En)
            .unwrap()
    }
}

fn new_cluster() -> NodesState {
    built(Plan::default())
}

#[test]
fn a_new_cluster_and_an_edited_example_are_healthy() {
    assert_eq!(new_cluster().totals(), [0, 0, 0]);
    let example = preset("two-outages");
    let edited = example.then(build(|plan| plan.resize_zone('d', 2)));
    assert_eq!(
        (
            edited.totals(),
            edited.loaded.as_ref().unwrap().roster.nodes.len()
        ),
        ([0, 0, 0], 20)
    );
    assert_eq!(edited.then(NodesState::start_over).totals(), [0, 0, 0]);
    assert_eq!(edited.then(NodesState::undo).totals(), example.totals());
}

#[test]
fn a_built_cluster_behaves_like_a_generated_one() {
    let example = preset("two-outages");
    let faults = Vec::from_iter(example.own_actions().map(|own| match own.0 {
        ScriptedAction::Fault(fault) => fault,
        other => panic!("{other:?}"),
    }));
    let built = (example.then(build(|_| ())))
        .after(|state| state.add_faults(&faults))
        .then(|state| state.set("until", |options| options.until = Some(480)));
    assert_eq!(built.totals(), example.totals());
    assert!(built.shown().key_times().eq(example.shown().key_times()));
}

#[test]
fn a_large_zone_slows_down_while_a_small_one_stops() {
    let state = (new_cluster().then(build(|plan| plan.resize_zone('a', 60))))
        .after(add(0, FaultKind::Down, FaultTarget::First { zone: 0, count: 40 }))
        .then(add(0, FaultKind::Down, FaultTarget::First { zone: 1, count: 4 }));
    let tainted = |zone, seconds| state.zone_at(zone, seconds).tainted_count;
    // `--secondary-node-eviction-rate` is one node in 100 seconds.
    assert_eq!(tainted(0, 580) - tainted(0, 80), 5);
    assert_eq!(tainted(1, 580), tainted(1, 80));
    assert_matches_run(&state, &scenario_file(&state));
}

#[test]
fn a_budget_of_zero_blocks_a_drain() {
    let drained = |budgets: Vec<(u32, u32)>| {
        let state = new_cluster().then(build(|plan| plan.budgets = budgets));
        state
            .then(|state| state.toggle_drain(0))
            .count_events("evictionRefused")
    };
    assert_eq!(drained(Vec::new()), 0);
    assert!(drained(vec![(1, 0)]) > 0);
}

#[test]
fn removing_nodes_skips_only_the_actions_that_name_them() {
    let state = (new_cluster().after(add(0, FaultKind::Down, FaultTarget::Node(5))))
        .after(add(1, FaultKind::Down, FaultTarget::First { zone: 0, count: 6 }))
        .after(add(2, FaultKind::Down, FaultTarget::Zone(1)));
    let smaller = state.then(build(|plan| plan.resize_zone('a', 5)));
    let skipped = |state: &NodesState| Vec::from_iter(state.skipped.iter().map(|action| action.index));
    // The outage of six nodes takes the five that are left.
    assert_eq!((skipped(&smaller), smaller.totals()[0]), (vec![0], 11));
    assert_eq!(
        skipped(&smaller.then(build(|plan| plan.resize_zone('b', 0)))),
        [0, 2]
    );
    assert_eq!(
        smaller.skipped[0].cause(Lang::En),
        "Node zone-a-06 does not exist at that moment."
    );
    assert_matches_run(&smaller, &scenario_file(&smaller));
    let restored = smaller.then(build(|plan| plan.resize_zone('a', 6)));
    assert_eq!((restored.skipped.len(), restored.totals()[0]), (0, 12));
}

#[test]
fn a_cluster_beyond_the_limits_is_refused_and_stays_as_it_was() {
    type Change = fn(&mut Plan);
    let changes: [(Change, &str); 3] = [
        (|plan| plan.nodes.clear(), "at least one node"),
        (|plan| plan.resize_zone('a', u32::MAX), "at most 1,000 nodes"),
        (|plan| plan.nodes[0].zone = 'z', "cluster"),
    ];
    for (change, message) in changes {
        let mut state = new_cluster();
        let error = state.build(ChangeName::Action, change, Lang::En).unwrap_err();
        assert!(error.contains(message), "{error}");
        assert_eq!(state.plan(), Some(&Plan::default()));
    }
}
