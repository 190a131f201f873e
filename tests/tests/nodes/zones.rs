//! Zone states and eviction rates.

use super::{CONTROLLERS, change_times, run, scenario_yaml};

#[test]
fn each_zone_has_its_own_eviction_rate() {
    // RQ-8: two nodes in zone `a` and one node in zone `b` go down at the same time.
    let outages =
        ["a1", "a2", "b1"].map(|node| format!("- {{at: 30s, fault: {{nodeOutage: {{node: {node}}}}}}}\n"));
    let text = scenario_yaml(
        &format!("{CONTROLLERS}\nuntil: 3m\nactions:\n{}", outages.concat()),
        &[
            "a1 a", "a2 a", "a3 a", "a4 a", "a5 a", "b1 b", "b2 b", "b3 b", "b4 b",
        ],
    );
    let result = run(&text);
    let taint_times = |node: &str| change_times(&result, node, "taint", "unreachable:NoExecute");
    assert_eq!(["a1", "a2", "b1"].map(taint_times), [[75.1], [85.1], [75.1]]);
}

/// A scenario with three zones, in which the four nodes of zone `a` fail at 30 s and recover at 400 s.
fn zone_outage() -> String {
    let mut text = "kubeloupe: v1
controllers: [garbagecollector, namespace, kubelet, nodelifecycle, tainteviction]
actions:
- {at: 30s, fault: {zoneOutage: {zone: a}}}
- {at: 400s, fault: {zoneRecovers: {zone: a}}}
until: quiescent
objects:
"
    .to_owned();
    for zone in ["a", "b", "c"] {
        for number in 0..4 {
            let node = format!("{zone}{number}");
            text.push_str(&format!(
                "- {{apiVersion: v1, kind: Node, metadata: {{name: {node}, uid: u{node}, labels: {{topology.kubernetes.io/zone: {zone}}}}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: p{node}, namespace: d, uid: p{node}}}, spec: {{nodeName: {node}, tolerations: [{{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}}]}}, status: {{phase: Running, conditions: [{{type: Ready, status: \"True\"}}]}}}}
"
            ));
        }
    }
    text
}

#[test]
fn gradual_zone_outage_goes_from_partial_to_full_disruption() {
    let result = run(&zone_outage());
    assert!(result.quiescent);
    // A zone's key is `region::zone`, and these nodes have no region.
    let zones: Vec<(&str, Option<&str>, f64)> = result
        .zones
        .iter()
        .filter(|change| change.zone == "::a" && change.state != Some("Initial"))
        .map(|change| (change.at.as_str(), change.state, change.qps))
        .collect();
    // One monitor pass marks three of four nodes Unknown, which stops evictions. The next pass marks the fourth node,
    // so the zone is in FullDisruption. That restores the normal eviction rate, starting with an empty token bucket.
    assert_eq!(
        zones[..3],
        [
            ("0s", Some("Normal"), 0.1),
            ("75.015s", Some("PartialDisruption"), 0.0),
            ("80.016s", Some("FullDisruption"), 0.1),
        ]
    );
    // The zone's state is never unset, even while the zone recovers.
    assert!(zones.iter().all(|(_, state, _)| state.is_some()), "{zones:?}");
    assert_eq!(zones.last().map(|zone| zone.1), Some(Some("Normal")));
    let taints: Vec<(&str, &str)> = result
        .nodes
        .iter()
        .filter(|change| change.change == "taint")
        .filter(|change| change.taint.as_deref() == Some("node.kubernetes.io/unreachable:NoExecute"))
        .map(|change| (change.at.as_str(), change.node.as_str()))
        .collect();
    assert_eq!(
        taints,
        [
            ("90.1s", "a0"),
            ("100.1s", "a1"),
            ("110.1s", "a2"),
            ("120.1s", "a3")
        ]
    );
    let evictions: Vec<(&str, &str)> = result
        .events
        .iter()
        .filter(|event| event.reason == "TaintManagerEviction")
        .map(|event| (event.at.as_str(), event.reference.as_str()))
        .collect();
    assert_eq!(
        evictions,
        [
            ("150.12s", "Pod d/pa0"),
            ("160.12s", "Pod d/pa1"),
            ("170.12s", "Pod d/pa2"),
            ("180.12s", "Pod d/pa3"),
        ]
    );
    let untainted = result.nodes.iter().filter(|change| change.change == "untaint");
    assert_eq!(untainted.count(), 8);
}
