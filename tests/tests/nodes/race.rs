//! The race between two loops of the node lifecycle controller (ND-4). A monitor pass (`monitorNodeHealth`) can stop a
//! zone's evictions just before or just after the taint loop (`doNoExecuteTaintingPass`) taints a node there. The
//! scenario setting `taintDuringPass` chooses the order. The expected values are what Kubernetes 1.34.3 does in `cargo
//! xtask conformance nodes`.

use super::{CONTROLLERS, parse_seconds, read, run};
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

const THREE_OF_FOUR_FAIL: &str = "[{at: 22s, fault: {zoneOutage: {zone: zone-b, count: 3}}}]";
const TWO_OF_FOUR_FAIL: &str = "[{at: 22s, fault: {zoneOutage: {zone: zone-b, count: 2}}}]";
const ALL_ZONES_FAIL: &str =
    "[{at: 22s, fault: {zoneOutage: {zone: zone-a}}}, {at: 22s, fault: {zoneOutage: {zone: zone-b}}}]";
const TAINT_DURING_PASS_OFF: &str = ", taintDuringPass: false";

fn outage_scenario(actions: &str, setting: &str) -> String {
    format!(
        "kubeloupe: v2
start: listed
kubernetes: '1.34'
{CONTROLLERS}
generate: {{zones: 2, nodesPerZone: 4, podsPerNode: 5, tolerationSeconds: 30}}
nodes: {{leaseRenewInterval: 1s{setting}}}
until: 180s
actions: {actions}
"
    )
}

/// The whole seconds at which NoExecute taints were added, and at which pods were evicted.
fn taints_and_evictions(result: &ScenarioResult) -> (Vec<u32>, Vec<u32>) {
    let is_no_execute =
        |taint: &Option<String>| taint.as_ref().is_some_and(|taint| taint.ends_with("NoExecute"));
    let taints = result
        .nodes
        .iter()
        .filter(|change| change.change == "taint" && is_no_execute(&change.taint));
    let evictions = result
        .calls
        .iter()
        .filter(|call| (call.by, call.verb) == ("tainteviction", "delete"));
    (
        taints.map(|change| parse_seconds(&change.at) as u32).collect(),
        evictions.map(|call| parse_seconds(&call.at) as u32).collect(),
    )
}

fn race_note(result: &ScenarioResult) -> Option<&str> {
    let mut notes = result.notes.iter().map(String::as_str);
    notes.find(|note| note.contains("taintDuringPass"))
}

#[test]
fn one_node_is_tainted_before_a_partial_disruption_stops_evictions() {
    let result = run(&outage_scenario(THREE_OF_FOUR_FAIL, ""));
    assert_eq!(taints_and_evictions(&result), (vec![75], vec![105; 5]));
    assert_eq!(result.zones.last().unwrap().state, Some("PartialDisruption"));
}

#[test]
fn result_says_which_node_won_the_race() {
    let result = run(&outage_scenario(THREE_OF_FOUR_FAIL, ""));
    let note = race_note(&result).unwrap();
    assert!(
        note.starts_with("At 75.2s, node zone-b-01 gets") && note.contains("race"),
        "{note}"
    );
}

#[test]
fn one_node_per_zone_is_tainted_in_a_total_outage() {
    let result = run(&outage_scenario(ALL_ZONES_FAIL, ""));
    assert_eq!(taints_and_evictions(&result), (vec![75; 2], vec![105; 10]));
}

#[test]
fn without_taint_during_pass_no_node_is_tainted_and_a_note_names_the_usual_outcome() {
    let result = run(&outage_scenario(THREE_OF_FOUR_FAIL, TAINT_DURING_PASS_OFF));
    assert_eq!(taints_and_evictions(&result), (vec![], vec![]));
    let note = race_note(&result).unwrap();
    assert!(
        note.starts_with("At 75.015s, evictions stop in zone zone-b"),
        "{note}"
    );
}

#[test]
fn taint_during_pass_setting_has_no_effect_where_the_race_cannot_occur() {
    // Before 1.34, a node is queued one pass after it becomes Unknown.
    for (actions, version) in [(TWO_OF_FOUR_FAIL, "1.34"), (THREE_OF_FOUR_FAIL, "1.33")] {
        let [setting_unset, setting_off] = ["", TAINT_DURING_PASS_OFF]
            .map(|setting| run(&outage_scenario(actions, setting).replace("1.34", version)));
        assert_eq!(
            (&setting_unset.digest, setting_unset.steps),
            (&setting_off.digest, setting_off.steps)
        );
        assert_eq!([race_note(&setting_unset), race_note(&setting_off)], [None; 2]);
    }
}

#[test]
fn random_schedule_follows_the_setting() {
    let run_seeds = |setting| {
        let scenario = read(&outage_scenario(THREE_OF_FOUR_FAIL, setting));
        Vec::from_iter((1..=8).map(|seed| {
            let options = RunOptions {
                schedule: Some(Schedule::Random),
                seed: Some(seed),
                ..RunOptions::default()
            };
            let result = run_scenario(&scenario, options);
            (
                taints_and_evictions(&result).0.len(),
                race_note(&result).is_some(),
            )
        }))
    };
    // As in a real cluster, the taint loop can spend the zone's token on a node that its cache still shows as ready.
    let usual = run_seeds("");
    assert!(
        usual
            .iter()
            .all(|outcome| [(1, true), (1, false), (0, false)].contains(outcome)),
        "{usual:?}"
    );
    assert!(
        usual.iter().filter(|(taints, _)| *taints == 1).count() > 4,
        "{usual:?}"
    );
    assert!(
        run_seeds(TAINT_DURING_PASS_OFF)
            .iter()
            .all(|(taints, _)| *taints == 0)
    );
}
