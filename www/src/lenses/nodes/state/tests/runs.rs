//! What the lens records agrees with `kubeloupe run`.

use super::*;
use crate::lenses::nodes::charts::chart_data;
use crate::lenses::nodes::text::outcome;
use kubeloupe_core::controllers::node_lifecycle::{Limiter, ZoneState};
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

/// Compares the report with the result of `kubeloupe run` for `text`.
pub(super) fn assert_matches_run(state: &NodesState, text: &str) {
    let (history, source) = (
        &state.shown().history,
        state.document().scenario.start.preset().map(Preset::slug),
    );
    let result = run_scenario(&script(text).read(Lang::En).unwrap(), RunOptions::default());
    assert!(
        result.expectations.iter().all(|check| check.ok),
        "{source:?} {:?}",
        result.expectations
    );
    let changes = || {
        result.nodes.iter().filter(|node| {
            node.taint
                .as_ref()
                .is_some_and(|taint| taint.ends_with("NoExecute"))
        })
    };
    // Swapping `not-ready` and `unreachable` leaves the node tainted.
    let added = changes().filter(|added| {
        let is_swap = changes()
            .any(|other| other.change == "untaint" && (&other.at, &other.node) == (&added.at, &added.node));
        added.change == "taint" && !is_swap
    });
    let mut expected: Vec<String> = added.map(|node| node.at.clone()).collect();
    expected.dedup();
    let taints = state
        .shown()
        .key_events
        .iter()
        .filter(|event| event.name == "tainted");
    assert_eq!(
        Vec::from_iter(taints.map(|event| event.time.to_string())),
        expected,
        "{source:?}"
    );

    let evictions = result
        .events
        .iter()
        .filter(|event| event.reason == "TaintManagerEviction" && event.message.starts_with("Marking"));
    assert_eq!(state.totals()[2], evictions.count(), "{source:?}");
    for (index, zone) in history.roster.zones.iter().enumerate() {
        let changes = result
            .zones
            .iter()
            .filter(|change| history.roster.zones.len() == 1 || change.zone.ends_with(zone.name(Lang::En)));
        let expected: Vec<Option<&str>> = changes.map(|change| change.state).collect();
        let mut states: Vec<_> = history
            .zone_samples(index)
            .map(|(_, zone)| zone.state.map(ZoneState::text))
            .collect();
        states.dedup();
        // Of two changes within a pass, only the last is sampled.
        let mut rest = expected.iter();
        assert!(
            states.iter().all(|state| rest.any(|other| other == state)),
            "{source:?}: {states:?} in {expected:?}"
        );
        assert_eq!(states.last(), expected.last(), "{source:?}");
    }
}

#[test]
fn presets_match_the_command_line_and_show_their_subject() {
    let mut outcomes = Vec::new();
    for slug in Preset::of_lens(Lens::Nodes).map(Preset::slug) {
        let state = preset(slug);
        assert_matches_run(&state, &scenario_file(&state));
        outcomes.push(format!(
            "{slug} {:?} {}",
            state.totals(),
            outcome(Lang::En, &state.shown().history)
        ));
    }
    let expected = [
        // 6 + 4 nodes fail. Zone-b is fully down, so its 6 nodes are tainted 10 s apart, and each loses 3 Pods 300 s
        // later. Zone-c is small and partially disrupted (4 of 6 is at least 55%), so tainting stops after one node.
        "two-outages [10, 7, 21] Outcome: 21 Pods evicted from zone-b and zone-c",
        "one-node [1, 1, 10] Outcome: 10 Pods evicted from zone-b",
        "half-zone [12, 1, 0] Outcome: up to 12 nodes not ready, no Pods evicted",
        "half-large-zone [36, 7, 20] Outcome: 20 Pods evicted from zone-b",
        "one-zone [20, 20, 200] Outcome: 200 Pods evicted from zone-b",
        "all-zones [60, 43, 0] Outcome: up to 60 nodes not ready, no Pods evicted",
        "stale-breaker [0, 0, 0] Outcome: all nodes stay ready",
        "stale-no-breaker [44, 14, 0] Outcome: up to 44 nodes not ready, no Pods evicted",
        "drain [0, 0, 0] The drain of node-1 has ended.",
        "blocked-drain [0, 0, 0] Budget web-budget still blocks the drain of node-1.",
        "memory-pressure [0, 0, 0] The kubelet evicts 1 Pod for lack of memory.",
    ];
    assert_eq!(outcomes, expected);
}

#[test]
fn the_default_preset_stops_at_the_first_taints_one_by_one() {
    let state = preset("two-outages");
    let report = state.shown();
    let seconds: Vec<i64> = report.key_times().map(|time| time.0 / at(1).0).collect();
    // The replacements are ready 2 s after the evictions.
    assert_eq!(seconds, [11, 55, 55, 60, 65, 75, 105, 355, 357, 405, 407]);
    let next = "Each token taints one node: zone-b-04 is next, in 4 s.";
    assert_eq!(report.caption(at(81), Lang::En), next);
    let eviction = "Pods tolerate the taint for a limited time. The next eviction is in 2 min 30 s.";
    assert_eq!(report.caption(at(205), Lang::En), eviction);
}

#[test]
fn an_exported_file_reproduces_every_kind_of_change() {
    let mut state = earlier_preset(
        "half-zone",
        json!({ "replaces": true, "generate": topology(3, 14, 1) }),
    )
    .unwrap();
    let targets = [
        FaultTarget::Node(1),
        FaultTarget::Zone(2),
        FaultTarget::First { zone: 0, count: 3 },
    ];
    for (index, kind) in FaultKind::ALL.into_iter().enumerate() {
        state = state.after(add(20 * index as i64, kind, targets[(index + 1) % 3]));
    }
    let settings = Flag::ALL
        .into_iter()
        .fold(NodeSettings::of(36), |settings, flag| {
            flag.set(settings, flag.stops()[5])
        });
    let delete = json!({ "delete": { "kind": "Pod", "namespace": "default", "name": "zone-b-14-pod-1" } });
    let state = state
        .after(|state| state.add_requests(vec![delete]))
        .after(|state| state.compare(true))
        .after(|state| state.set("until", |options| options.until = Some(900)))
        .then(|state| state.set_settings("", settings));
    assert!(state.totals()[2] > 0);
    assert_matches_run(&state, &scenario_file(&state));
    let reopened = file(&scenario_file(&state));
    assert_eq!(
        (reopened.settings(), reopened.totals()),
        (settings, state.totals())
    );
    assert_eq!(
        [&state, &reopened].map(|state| state.count_events("request")),
        [1, 1]
    );
    let changed = reopened.then(add(400, FaultKind::Recovers, FaultTarget::All));
    assert_matches_run(&changed, &scenario_file(&changed));
}

#[test]
fn a_file_can_create_and_delete_nodes_and_run_until_quiescent() {
    let text = "kubeloupe: v1
controllers: [kubelet, nodelifecycle, tainteviction]
generate: {nodesPerZone: 3, podsPerNode: 1}
actions:
  - {at: 10s, delete: {kind: Node, name: zone-a-03}}
  - {at: 20s, create: {apiVersion: v1, kind: Node, metadata: {name: zz, labels: {topology.kubernetes.io/zone: zone-a}}}}
  - {at: 30s, fault: {nodeOutage: {node: zone-a-01}}}";
    let state = file(text);
    assert_eq!(
        [5, 15, 25].map(|time| state.zone_at(0, time).counts.total),
        [3, 2, 3]
    );
    assert_eq!(state.totals()[2], 1);
    assert_matches_run(&state, text);
}

#[test]
fn a_large_cluster_counts_pods_in_batches() {
    let state = earlier_preset("one-zone", json!({ "generate": topology(3, 4, 200) })).unwrap();
    assert_eq!(state.totals(), [4, 4, 800]);
    let report = state.shown();
    let steps = report
        .steps()
        .iter()
        .filter(|step| step.title(Lang::En).contains("Pods are evicted"));
    assert_eq!(steps.map(|step| step.count).sum::<usize>(), 800);
    assert_eq!(
        report
            .key_events
            .iter()
            .filter(|event| event.name == "evicted")
            .count(),
        4
    );
}

#[test]
fn charts_plot_the_samples() {
    let data = chart_data(Lang::En, &preset("one-zone"));
    let reaches = |plot: usize, value| {
        [0, 1, 2].map(|zone| {
            data.plots[plot].series[zone]
                .points
                .iter()
                .any(|point| point.1 == value)
        })
    };
    // Only zone-b has no ready nodes, a full disruption and 20 taints.
    for (plot, value) in [(0, 0.0), (1, 4.0), (3, 20.0)] {
        assert_eq!(reaches(plot, value), [false, true, false]);
    }
    assert_eq!(
        (data.end, data.ticks.last()),
        (1.0, Some(&(1.0, "15 min".to_owned())))
    );
}

/// RQ-6: a stopped limiter reports a rate of 1, so a swap to that rate does nothing.
#[test]
fn with_a_rate_of_one_a_stopped_zone_stays_stopped() {
    let state = preset("half-zone")
        .after(|state| state.set_settings("", Flag::EvictionRate.set(NodeSettings::of(MINOR), 1.0)))
        .after(|state| {
            let indexes = state.own_actions().nth(1).unwrap().1.clone();
            state.skip_actions(indexes)
        })
        .then(add(
            200,
            FaultKind::Recovers,
            FaultTarget::First { zone: 1, count: 4 },
        ));
    let zone = state.zone_at(1, 390);
    assert_eq!(
        (zone.state, &zone.limiter),
        (Some(ZoneState::Normal), &Some(Limiter::Never))
    );
    assert!(zone.queue_length > 0);
}
