//! Limits and validation of scenarios with nodes.

use super::{CONTROLLERS, read, read_generated, run, scenario_yaml, try_read};
use kubeloupe_formats::Problem;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

#[test]
fn node_changes_beyond_the_limit_are_counted_in_a_note() {
    let text = scenario_yaml(
        &format!("{CONTROLLERS}\nactions: [{{at: 30s, fault: {{nodeOutage: {{node: a}}}}}}]\nuntil: 5m"),
        &["a", "b", "c", "e"],
    );
    let unlimited = run(&text);
    let options = RunOptions {
        // The maximum number of entries in each list of the result.
        limits: Limits::default().with(Limit::Recorded, 1),
        ..RunOptions::default()
    };
    let limited = run_scenario(&read(&text), options);
    assert_eq!((limited.nodes.len(), limited.zones.len()), (1, 1));
    assert_eq!(limited.nodes[..], unlimited.nodes[..1]);
    let omitted_count = unlimited.nodes.len() + unlimited.zones.len() - 2;
    assert!(omitted_count > 0);
    let expected_note = format!("node and zone changes: {omitted_count}.");
    assert!(
        limited.notes.iter().any(|note| note.contains(&expected_note)),
        "{:?}",
        limited.notes
    );
    assert!(
        unlimited
            .notes
            .iter()
            .all(|note| !note.contains("node and zone changes"))
    );
}

#[test]
fn node_limit_is_enforced() {
    let text = scenario_yaml(CONTROLLERS, &["a", "b", "c"]);
    let limits = Limits::default().with(Limit::Nodes, 2);
    let Err(error) = try_read(&text, limits) else {
        panic!("expected three nodes to exceed the limit");
    };
    assert!(
        matches!(
            error.problem,
            Problem::Limit {
                limit: Limit::Nodes,
                value: 2
            }
        ),
        "{error}"
    );
    assert!(try_read(&text, limits.with(Limit::Nodes, 3)).is_ok());
}

#[test]
fn faults_for_unknown_nodes_and_zones_are_rejected() {
    let problem_with_fault = |fault: &str| {
        let text = scenario_yaml(
            &format!("{CONTROLLERS}\nactions: [{{at: 0s, fault: {{{fault}}}}}]"),
            &["a zone-1"],
        );
        try_read(&text, Limits::default())
            .err()
            .map(|error| error.problem)
    };
    assert!(
        matches!(problem_with_fault("nodeOutage: {node: b}"), Some(Problem::NoSuchNode { name }) if name == "b")
    );
    assert!(
        matches!(problem_with_fault("zoneOutage: {zone: zone-2}"), Some(Problem::NoSuchZone { name }) if name == "zone-2")
    );
    assert!(problem_with_fault("nodeOutage: {node: a}").is_none());
    assert!(problem_with_fault("zoneOutage: {zone: zone-1}").is_none());
}

#[test]
fn generated_clusters_and_heartbeats_are_validated() {
    for (text, message) in [
        ("generate: {zones: 27}", "generate.zones"),
        ("generate: {nodesPerZone: 0}", "generate.nodesPerZone"),
        ("generate: {nodesPerZone: 20001}", "20,000"),
        ("generate: {zones: 26, podsPerNode: 4000000000}", "1,000,000"),
        ("nodes: {leaseRenewInterval: 0s}", "nodes.leaseRenewInterval"),
        (
            "generate: {}\nactions: [{fault: {leaseStops: {zone: zone-b}}}]",
            "zone-b",
        ),
    ] {
        let error = read_generated(text).unwrap_err().to_string();
        assert!(error.contains(message), "{error}");
    }
}
