//! Faults, settings, links and the shown time.

use super::*;
use crate::ui::Move;

#[test]
fn a_generated_cluster_has_the_requested_size_within_the_limits() {
    let roster = preset("one-node").loaded.unwrap().roster.clone();
    assert_eq!(
        (roster.zones.len(), roster.nodes.len(), roster.pod_count),
        (3, 60, 600)
    );
    assert_eq!(
        [0, 59].map(|node| roster.nodes[node].name.as_str()),
        ["zone-a-01", "zone-c-20"]
    );
    assert_eq!(roster.zones[1].nodes, 20..40);
    assert_eq!(check_size(Lang::En, 3 * 1667, 3 * 1667 * 30), Ok(()));
    let check = |size| earlier_preset("one-node", json!({ "generate": size })).map(drop);
    for (size, error) in [
        (topology(0, 1, 1), "no Nodes"),
        (topology(10, 1, 1), "9 zones"),
        (topology(2, 6_000, 1), "6,000 nodes"),
        (topology(1, 6_000, 31), "180,000 pods"),
        (topology(9, u32::MAX, u32::MAX), "6,000 nodes"),
    ] {
        assert!(check(size).unwrap_err().contains(error));
    }
}

#[test]
fn sliders_offer_the_defaults_and_keep_each_value() {
    let settings = NodeSettings::of(MINOR);
    for flag in Flag::ALL {
        assert_eq!(
            flag.stops()[flag.nearest_stop(&settings)],
            flag.get(&settings),
            "{flag:?}"
        );
        for &stop in flag.stops() {
            assert_eq!(flag.get(&flag.set(settings, stop)), stop, "{flag:?}");
        }
    }
    assert!(settings.breaker && !NodeSettings::of(36).breaker);
    assert_eq!(Flag::GracePeriod.get(&NodeSettings::of(31)), 40.0);
}

#[test]
fn invalid_options_of_a_link_are_rejected() {
    for options in [
        json!({ "side": 1 }),
        json!({ "until": -1 }),
        json!({ "generate": { "nodesPerZone": 7000 } }),
        json!({ "changes": [{ "flags": { "node-monitor-period": 0 } }, {}] }),
        json!({ "faults": [{ "at": -1, "what": "down", "place": "all" }] }),
        json!({ "requests": [{ "at": -1, "action": { "create": {} } }] }),
    ] {
        assert!(earlier_preset("one-node", options).is_err());
    }
    let state = preset("two-outages").then(|state| state.add_requests(vec![json!({ "explode": {} })]));
    assert!(state.skipped[0].cause(Lang::En).contains("explode"));
    assert_eq!(state.then(NodesState::undo).skipped, []);
}

#[test]
fn edits_keep_what_still_applies() {
    let state = preset("half-zone");
    let more = state.after(add(3, FaultKind::Down, FaultTarget::Zone(2)));
    assert_eq!(
        (
            more.is_complete(0),
            FaultPlan::of_action(&more.document().actions[0], state.loaded.as_ref().unwrap())
                .map(|fault| fault.target)
        ),
        (false, Some(FaultTarget::Zone(2)))
    );
    assert_eq!(more.fault_times().count(), 3);
    assert!(
        more.after(|state| state.remove_action(0))
            .document()
            .actions
            .is_empty()
    );
    let resized = earlier_preset("half-zone", json!({ "generate": topology(1, 3, 0) })).unwrap();
    assert_eq!(resized.fault_times().count(), 0);

    let faster = state.after(|state| state.set_settings("", Flag::EvictionRate.set(state.settings(), 1.0)));
    let older = faster.then(|state| {
        state
            .store
            .change(|editor| editor.edit_all_versions(|setup| setup.minor = Some(31)))
    });
    assert_eq!(
        older.settings(),
        Flag::EvictionRate.set(NodeSettings::of(31), 1.0)
    );
    let compared = faster.after(|state| state.compare(true));
    assert_eq!(
        (compared.options().side, compared.settings()),
        (1, faster.settings())
    );
}

#[test]
fn a_fault_at_the_end_extends_the_run_and_next_waits_for_it() {
    let ended = preset("two-outages").after(|state| state.go(Move::End));
    let failed = ended.after(|state| state.inject(FaultKind::Down, FaultTarget::Node(0)));
    assert_eq!((failed.cursor(), failed.until()), (at(480), at(960)));
    assert_eq!(failed.after(|state| state.go(Move::Next)).cursor(), at(480));
    let stepped = failed.then(|state| state.go(Move::Next));
    assert!(stepped.cursor() > at(480) && stepped.stepped_from == Some(at(480)));
    assert!(stepped.zone_at(0, 960).evicted_count > 0);
}

#[test]
fn an_early_fault_replaces_those_of_a_preset_until_the_user_starts_over() {
    let (state, fail) = (preset("two-outages"), |zone| {
        move |state: &mut NodesState| state.inject(FaultKind::Down, FaultTarget::Zone(zone))
    });
    let early = state.then(fail(0));
    assert_eq!((early.fault_times().count(), early.totals()), (1, [6, 6, 18]));
    assert_eq!(early.after(fail(1)).fault_times().count(), 2);
    assert_eq!(
        state
            .after(|state| state.jump_to(at(11)))
            .after(fail(0))
            .fault_times()
            .count(),
        3
    );
    let restarted = early
        .after(|state| state.jump_to(at(400)))
        .after(fail(1))
        .after(NodesState::start_over);
    assert_eq!(
        (restarted.cursor(), restarted.document().actions.len()),
        (Time::START, 0)
    );
    let undone = restarted.after(NodesState::undo);
    assert_eq!((undone.cursor(), undone.fault_times().count()), (at(400), 2));
}

#[test]
fn a_recovery_reports_only_what_it_changes() {
    let state = preset("two-outages").then(add(200, FaultKind::Recovers, FaultTarget::Zone(2)));
    assert_eq!(
        state.shown().caption(at(200), Lang::En),
        "You recover zone-c. The heartbeats resume."
    );
}

#[test]
fn back_retraces_the_key_steps() {
    let step = |state: &NodesState, command| state.after(|state| state.go(command));
    let (mut state, mut stops) = (preset("one-zone"), 0);
    while state.cursor() < state.until() {
        let next = step(&state, Move::Next);
        assert_eq!(step(&next, Move::Back).cursor(), state.cursor());
        (state, stops) = (next, stops + 1);
    }
    assert!((8..=20).contains(&stops), "{stops}");
    assert_eq!(
        state.after(|state| state.jump_to(at(1_000_000))).cursor(),
        at(900)
    );
}

#[test]
fn each_fault_of_an_example_can_be_removed_and_the_export_agrees() {
    let state = preset("two-outages");
    for ((_, indexes), not_ready) in state.own_actions().zip([4, 6]) {
        let without = state.then(|state| state.skip_actions(indexes.clone()));
        assert_eq!(
            (without.fault_times().count(), without.totals()[0]),
            (1, not_ready)
        );
        assert_eq!(file(&scenario_file(&without)).totals(), without.totals());
    }
}

#[test]
fn a_command_continues_the_run_of_the_previous_one() {
    let mut state = preset("two-outages");
    for (seconds, node) in [
        (20, "zone-a-01"),
        (20, "zone-a-02"),
        (400, "zone-a-03"),
        (100, "zone-a-04"),
    ] {
        state.jump_to(at(seconds));
        let request = state.request(0).unwrap();
        let continued = request
            .world_at(at(seconds), &mut state.shown_run.borrow_mut())
            .unwrap();
        assert_eq!(
            continued.digest(),
            request.world_at(at(seconds), &mut None).unwrap().digest()
        );
        state = state
            .then(|state| state.add_requests(vec![json!({ "fault": { "nodeOutage": { "node": node } } })]));
        let restarted = NodesState::of_editor(state.editor());
        assert_eq!(state.totals(), restarted.totals());
        assert!(state.shown().key_times().eq(restarted.shown().key_times()));
    }
}

#[test]
fn a_node_that_the_user_creates_gets_a_place() {
    let node = json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "new" } });
    let state = preset("two-outages").then(|state| state.add_requests(vec![json!({ "create": node })]));
    assert_eq!(state.shown().history.roster.nodes.len(), 19);
}
