//! The first sample's zone failure, and the lines of code that it runs.

use super::*;
use crate::cluster::Sample;
use crate::ui::Move;
use kubeloupe_core::object::Duration;
use kubeloupe_engine::lenses::code::LineMove;

fn failed_zone() -> NodesState {
    let start = Start::of_sample(Sample::DEFAULT, MINOR).unwrap();
    opened_setup(Setup::new(start)).then(add(20, FaultKind::Down, FaultTarget::Zone(0)))
}

#[test]
fn the_first_sample_evicts_a_pod_from_each_node_in_turn() {
    let state = failed_zone();
    assert_eq!(state.totals(), [4, 4, 4]);
    let events = state.shown().key_events.iter();
    let times = Vec::from_iter(
        events
            .filter(|event| event.name == "evicted")
            .map(|event| event.time),
    );
    assert_eq!(times.len(), 4);
    assert!(
        times.is_sorted_by(|&one, &next| next - one >= Duration::from_secs(10)),
        "{times:?}"
    );
}

#[test]
fn lines_lead_to_the_first_taint_and_back() {
    let mut state = failed_zone();
    state.seek(at(21));
    let shown = |state: &NodesState| {
        state
            .shown_line()
            .map(|(time, line)| (time, line.visit().line.id))
    };
    let mut lines = Vec::new();
    while lines.last().is_none_or(|&(_, id)| id != "taint-patch") {
        state.move_line(LineMove::Forward);
        lines.push(shown(&state).unwrap());
    }
    let order = ["monitor-unknown", "monitor-queue", "taint-patch"];
    assert!(
        order.iter().all(|id| lines.iter().any(|line| line.1 == *id)),
        "{lines:?}"
    );
    for &line in lines.iter().rev().skip(1) {
        state.move_line(LineMove::Back);
        assert_eq!(shown(&state), Some(line));
    }
    state.go(Move::Next);
    assert_eq!(shown(&state), None);
}

#[test]
fn a_pass_opens_at_the_zones_rate_only_if_that_changes() {
    let start = || opened_setup(Setup::new(Start::of_sample(Sample::DEFAULT, MINOR).unwrap()));
    let at_step = |mut state: NodesState, title: &str| {
        let time = state
            .shown()
            .steps()
            .iter()
            .find(|step| step.title(Lang::En) == title)
            .unwrap()
            .time;
        state.seek(time);
        let (_, trace) = state.shown_code().unwrap();
        (
            trace.visits[trace.main_index()].listing.name,
            state.shown().caption(time, Lang::En),
        )
    };
    let whole = start().then(add(0, FaultKind::Down, FaultTarget::Zone(0)));
    assert_eq!(at_step(whole, "4 nodes are Unknown").0, "monitorNodeHealth");
    let most = start().then(add(0, FaultKind::Down, FaultTarget::First { zone: 0, count: 3 }));
    let (function, caption) = at_step(most, "zone-a stops tainting");
    assert_eq!(function, "handleDisruption");
    assert!(
        caption.contains("It wins a race") && caption.contains("api stays at 8 of 10"),
        "{caption}"
    );
}
