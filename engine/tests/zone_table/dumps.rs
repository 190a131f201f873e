//! Failures in the dump of a cluster.

use super::*;
use crate::scheduler::{finish, yaml};
use crate::zone_recordings::pods_by_app;
use kubeloupe_engine::scenario_file::ScenarioFile;
use serde_json::json;

const SPREAD: &str = include_str!("spread-dump.json");

#[test]
fn strict_constraint_of_a_dump_is_repaired() {
    let report = report(&table_of_text(SPREAD).unwrap(), true);
    let web = entry(&report, "web");
    assert_eq!(
        [&web["result"], &web["patch"]["result"]],
        ["degraded", "stayed-up"]
    );
}

#[test]
fn claim_that_the_dump_lacks_makes_the_result_unknown() {
    let report = report(
        &table_of_text(include_str!("dump-without-claims.json")).unwrap(),
        false,
    );
    let cms = entry(&report, "cms");
    assert_eq!([&cms["result"], &cms["cause"]], ["unknown", "missing-claim"]);
}

#[test]
fn unrelated_object_changes_no_placement_in_a_resumed_dump() {
    let actions = yaml(
        "[{create: {apiVersion: v1, kind: ConfigMap, metadata: {name: unrelated, namespace: shop}}},
          {patch: {kind: Node, name: node-2, type: merge, body: {spec: {unschedulable: true}}}},
          {delete: {kind: Pod, namespace: shop, name: web-5d8f7c9b64-p2}}]",
    );
    for first in [0, 1] {
        let file = json!({
            "kubeloupe": "v1", "snapshot": true, "resume": true, "controllers": ["*"],
            "objects": SPREAD.parse::<Value>().unwrap()["items"], "actions": actions.as_array().unwrap()[first..],
        });
        let scenario = ScenarioFile::new("a.json", file.to_string()).read().unwrap();
        assert_eq!(
            pods_by_app(&scenario, finish(&scenario).world())["web"]["pending"],
            1
        );
    }
}
