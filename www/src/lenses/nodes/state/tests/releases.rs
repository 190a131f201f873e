//! Replays the links and stored states of each release.

use super::*;

use kubeloupe_figures::figure::{Viewport, ZonePicture};

const VIEWPORT: Viewport = Viewport {
    width: 1440.0,
    height: Some(600.0),
    interactive: true,
};

fn run_totals(state: &NodesState, side: usize) -> Option<Value> {
    let history = &state.report(side)?.history;
    Some(json!({
        "complete": state.is_complete(side),
        "shown": side == state.options().side,
        "notReady": history.peak_not_ready,
        "tainted": history.last_zone_samples().map(|zone| zone.tainted_count).sum::<usize>(),
        "evicted": history.last_zone_samples().map(|zone| zone.evicted_count).sum::<usize>(),
    }))
}

#[test]
fn released_links_and_stored_states_open_in_the_same_state() {
    assert_released_states(Lens::Nodes, |stored| {
        let state = NodesState::of_editor(restored(&stored));
        let picture = ZonePicture::with_limiter(&state.shown().history, VIEWPORT, Lang::En, true);
        let groups = picture.draw(state.cursor()).groups;
        // A zone's key is `zone:INDEX:STATE`.
        let zones = groups.iter().filter_map(|group| {
            let (_, zone_state) = group.key.strip_prefix("zone:")?.split_once(':')?;
            Some(format!("{} {zone_state}", group.subject.as_ref()?))
        });
        let cordoned = groups.iter().filter_map(|group| {
            let name = group.key.strip_prefix("Node ")?;
            let label = group.label.as_ref()?;
            label.contains("Cordoned").then_some(name)
        });
        json!({
            "kubernetes": format!("1.{}", state.open.cluster.minor),
            "position": { "time": state.cursor().0.to_string(), "until": state.until().0.to_string() },
            "faults": state.own_actions().filter(|own| matches!(own.0, ScriptedAction::Other(_))).count() + state.fault_times().count(),
            "runs": Value::from_iter((0..2).filter_map(|side| run_totals(&state, side))),
            "zones": Value::from_iter(zones),
            "cordoned": Value::from_iter(cordoned),
        })
    });
}
