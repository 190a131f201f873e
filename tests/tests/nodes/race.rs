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
const TAINT_DURING_PASS_ON: &str = ", taintDuringPass: true";
const TAINT_DURING_PASS_OFF: &str = ", taintDuringPass: false";

fn outage_scenario(actions: &str, setting: &str) -> String {
    format!(
        "kubeloupe: v1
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

fn has_race_note(result: &ScenarioResult) -> bool {
    result.notes.concat().contains("taintDuringPass")
}

#[test]
fn taint_during_pass_setting_lets_one_node_be_tainted_before_partial_disruption() {
    let result = run(&outage_scenario(THREE_OF_FOUR_FAIL, TAINT_DURING_PASS_ON));
    assert_eq!(taints_and_evictions(&result), (vec![75], vec![105; 5]));
    assert_eq!(result.zones.last().unwrap().state, Some("PartialDisruption"));
    assert!(!has_race_note(&result));
}

#[test]
fn taint_during_pass_setting_lets_one_node_per_zone_be_tainted_in_a_total_outage() {
    let result = run(&outage_scenario(ALL_ZONES_FAIL, TAINT_DURING_PASS_ON));
    assert_eq!(taints_and_evictions(&result), (vec![75; 2], vec![105; 10]));
}

#[test]
fn unset_taint_during_pass_runs_like_false_and_reports_the_race() {
    let result = run(&outage_scenario(THREE_OF_FOUR_FAIL, ""));
    assert_eq!(taints_and_evictions(&result), (vec![], vec![]));
    assert!(
        result.notes[0].starts_with("At 75.015s, evictions stop in zone zone-b"),
        "{:?}",
        result.notes
    );
    let explicit_off = run(&outage_scenario(THREE_OF_FOUR_FAIL, TAINT_DURING_PASS_OFF));
    assert_eq!(
        (&explicit_off.digest, explicit_off.steps),
        (&result.digest, result.steps)
    );
    assert!(!has_race_note(&explicit_off) && has_race_note(&run(&outage_scenario(ALL_ZONES_FAIL, ""))));
}

#[test]
fn taint_during_pass_setting_has_no_effect_where_the_race_cannot_occur() {
    // Before 1.34, a node is queued one pass after it becomes Unknown.
    for (actions, version) in [(TWO_OF_FOUR_FAIL, "1.34"), (THREE_OF_FOUR_FAIL, "1.33")] {
        let [setting_unset, setting_on] = ["", TAINT_DURING_PASS_ON]
            .map(|setting| run(&outage_scenario(actions, setting).replace("1.34", version)));
        assert_eq!(
            (&setting_unset.digest, setting_unset.steps),
            (&setting_on.digest, setting_on.steps)
        );
        assert!(!has_race_note(&setting_unset));
    }
}

#[test]
fn random_schedule_can_produce_either_outcome_of_the_race() {
    let count_evictions = |text: &str, schedule, seed| {
        let options = RunOptions {
            schedule,
            seed: Some(seed),
            ..RunOptions::default()
        };
        taints_and_evictions(&run_scenario(&read(text), options)).1.len()
    };
    let (fair_scenario, random_schedule) = (outage_scenario(THREE_OF_FOUR_FAIL, ""), Some(Schedule::Random));
    let random_scenario = format!("{fair_scenario}schedule: random");
    assert_eq!(
        [1, 3].map(|seed| count_evictions(&random_scenario, None, seed)),
        [0, 0]
    );
    // Try several seeds, because not all lead to an eviction. As in a real cluster, the taint loop can spend the zone's
    // rate limiter token on a node that the controller's cache still shows as ready.
    let seed = [2, 4, 6]
        .into_iter()
        .find(|&seed| count_evictions(&random_scenario, None, seed) == 5)
        .unwrap();
    assert_eq!(count_evictions(&fair_scenario, random_schedule, seed), 5);
    assert_eq!(count_evictions(&fair_scenario, None, seed), 0);
    assert_eq!(count_evictions(&random_scenario, Some(Schedule::Fair), seed), 0);
    assert_eq!(
        count_evictions(
            &outage_scenario(THREE_OF_FOUR_FAIL, TAINT_DURING_PASS_OFF),
            random_schedule,
            seed
        ),
        0
    );
}
