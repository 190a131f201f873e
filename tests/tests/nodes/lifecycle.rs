//! How the node lifecycle controller detects failed nodes, and its Lease circuit breaker.
//!
//! A pass is one check of all nodes. A node's health entry is the controller's copy of its last status and Lease.

use super::{CONTROLLERS, change_times, changes, parse_seconds, read, run, scenario_yaml};
use kubeloupe_core::object::Time;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::RunOptions;
use kubeloupe_formats::scenario::internal::ScenarioRun;

#[test]
fn node_whose_clock_is_set_back_is_marked_unknown_at_most_once() {
    let run_with_clock_set_back = |version: &str| {
        let settings = format!("kubernetes: \"{version}\"\n{CONTROLLERS}");
        let fault = "{at: 100s, fault: {clockBack: {node: a, by: 10m}}}";
        run(&scenario_yaml(
            &format!("{settings}\nactions: [{fault}]\nuntil: 30m"),
            &["a", "b"],
        ))
    };
    let result = run_with_clock_set_back("1.36");
    let unknown_times = change_times(&result, "a", "ready", "Unknown");
    let ready_times = change_times(&result, "a", "ready", "True");
    assert_eq!(
        (unknown_times.len(), ready_times.len()),
        (1, 1),
        "{:?}",
        changes(&result)
    );
    assert!((140.0..156.0).contains(&unknown_times[0]), "{unknown_times:?}");
    // The kubelet posts its status when it sees that its node is Unknown. That update drops the old Lease from the
    // health entry (NL-10), and the next pass accepts the new Lease despite its earlier `renewTime` (NL-11a), long
    // before the node's clock has caught up.
    assert!(ready_times[0] - unknown_times[0] <= 10.1, "{ready_times:?}");
    assert!(result.nodes.iter().all(|change| change.node == "a"));
    // CB-7: since 1.37 the node is never marked Unknown, because the live Lease differs from that in the health entry.
    let result = run_with_clock_set_back("1.37");
    assert_eq!(changes(&result), Vec::<String>::new());
    let is_lease_read =
        |call: &&kubeloupe_formats::result::CallResult| call.by == "nodelifecycle" && call.verb == "get";
    let read_count = result.calls.iter().filter(is_lease_read).count();
    // Each pass reads the Lease from the API server, until the kubelet's next status update.
    assert!(read_count >= 5, "{read_count}");
}

#[test]
fn stalled_lease_cache_marks_all_nodes_unknown_unless_the_breaker_is_on() {
    let settings = |version: &str| {
        format!(
            "kubernetes: \"{version}\"\n{CONTROLLERS}\nactions:\n- {{at: 30s, fault: {{cacheStalls: {{kind: Lease}}}}}}\n- {{at: 210s, fault: {{cacheResumes: {{kind: Lease}}}}}}\nuntil: 6m"
        )
    };
    let nodes = ["a", "b", "c"];
    let breaker_on = run(&scenario_yaml(&settings("1.37"), &nodes));
    assert_eq!(changes(&breaker_on), Vec::<String>::new());
    let count_lease_reads = |result: &ScenarioResult| {
        let gets = result.calls.iter().filter(|call| {
            call.by == "nodelifecycle" && call.verb == "get" && call.reference.starts_with("Lease")
        });
        gets.count()
    };
    assert!(
        (1..=3).contains(&count_lease_reads(&breaker_on)),
        "{}",
        count_lease_reads(&breaker_on)
    );
    let breaker_off = run(&scenario_yaml(&settings("1.36"), &nodes));
    assert_eq!(count_lease_reads(&breaker_off), 0);
    for node in nodes {
        assert!(
            !change_times(&breaker_off, node, "ready", "Unknown").is_empty(),
            "{node}"
        );
    }
    let gate_off = run(&scenario_yaml(
        &format!(
            "featureGates: {{NodeControllerLeaseCircuitBreaker: false}}\n{}",
            settings("1.37")
        ),
        &nodes,
    ));
    assert_eq!(changes(&gate_off), changes(&breaker_off));
}

#[test]
fn failed_lease_read_delays_marking_the_node_unknown() {
    let fault = "{at: 20s, fault: {nodeOutage: {node: a}}}";
    let errors =
        "{at: 20s, fault: {apiErrors: {verb: get, kind: Lease, name: a, times: 4, reason: Timeout}}}";
    let unknown_times = |actions: &str| {
        let text = scenario_yaml(
            &format!("{CONTROLLERS}\nactions: [{actions}]\nuntil: 3m"),
            &["a", "b", "c", "e"],
        );
        change_times(&run(&text), "a", "ready", "Unknown")
    };
    let (baseline, delayed) = (unknown_times(fault), unknown_times(&format!("{fault}, {errors}")));
    assert_eq!((baseline.len(), delayed.len()), (1, 1));
    // Vector V59 in `tests/vectors/nodes.jsonl`: the four failed reads make four passes skip node `a`. Passes start
    // just over five seconds apart.
    let delay = delayed[0] - baseline[0];
    assert!((20.0..20.1).contains(&delay), "{delay}");
}

#[test]
fn failure_detection_delay_depends_on_the_version() {
    // The grace period is 40 s up to 1.31. Up to 1.33, a node gets the NoExecute taint one pass after it becomes
    // Unknown.
    let unknown_time_and_taint_delay = |version: &str| {
        let text = scenario_yaml(
            &format!(
                "kubernetes: \"{version}\"\n{CONTROLLERS}\nactions: [{{at: 60s, fault: {{nodeOutage: {{node: a}}}}}}]\nuntil: 5m"
            ),
            &["a", "b", "c", "e"],
        );
        let result = run(&text);
        let unknown_times = change_times(&result, "a", "ready", "Unknown");
        let taint_times = change_times(&result, "a", "taint", "unreachable:NoExecute");
        assert_eq!((unknown_times.len(), taint_times.len()), (1, 1), "{version}");
        (unknown_times[0], taint_times[0] - unknown_times[0])
    };
    let (unknown_time_v1_31, taint_delay_v1_31) = unknown_time_and_taint_delay("1.31");
    let (unknown_time_v1_32, taint_delay_v1_32) = unknown_time_and_taint_delay("1.32");
    let (unknown_time_v1_34, taint_delay_v1_34) = unknown_time_and_taint_delay("1.34");
    let (unknown_time_v1_37, taint_delay_v1_37) = unknown_time_and_taint_delay("1.37");
    assert!(
        (unknown_time_v1_32 - unknown_time_v1_31 - 10.0).abs() < 0.1,
        "{unknown_time_v1_31} {unknown_time_v1_32}"
    );
    assert_eq!(
        (unknown_time_v1_32, unknown_time_v1_34),
        (unknown_time_v1_34, unknown_time_v1_37)
    );
    for delay in [taint_delay_v1_31, taint_delay_v1_32] {
        assert!((4.9..5.3).contains(&delay), "{delay}");
    }
    for delay in [taint_delay_v1_34, taint_delay_v1_37] {
        assert!(delay < 0.3, "{delay}");
    }
    // A switch turns one version-specific behavior on or off. Turning one off restores the timing of older versions.
    let times_with_switches = |switches: &str| {
        let text = scenario_yaml(
            &format!(
                "switches: {{{switches}}}\n{CONTROLLERS}\nactions: [{{at: 60s, fault: {{nodeOutage: {{node: a}}}}}}]\nuntil: 5m"
            ),
            &["a", "b", "c", "e"],
        );
        let result = run(&text);
        let unknown_at = change_times(&result, "a", "ready", "Unknown")[0];
        (
            unknown_at,
            change_times(&result, "a", "taint", "unreachable:NoExecute")[0] - unknown_at,
        )
    };
    assert_eq!(times_with_switches("node_grace_50s: false").0, unknown_time_v1_31);
    let (unknown_at, taint_delay) = times_with_switches("node_noexecute_by_current_condition: false");
    assert!(
        unknown_at == unknown_time_v1_37 && (4.9..5.3).contains(&taint_delay),
        "{unknown_at} {taint_delay}"
    );
}

#[test]
fn missing_ready_condition_is_retried_without_a_crash_since_1_30() {
    // NT-8: the node cache stalls before it shows the condition that the pass has written.
    let crashes = |settings: &str| {
        let text = format!(
            "kubeloupe: v1
{settings}
controllers: [kubelet, nodelifecycle, tainteviction]
actions:
- {{at: 1s, fault: {{nodeOutage: {{node: a}}}}}}
- {{at: 30s, fault: {{cacheStalls: {{kind: Node}}}}}}
- {{at: 90s, fault: {{cacheResumes: {{kind: Node}}}}}}
until: 2m
objects:
- {{apiVersion: v1, kind: Node, metadata: {{name: a, uid: a}}}}
- {{apiVersion: v1, kind: Node, metadata: {{name: b, uid: b}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- {{apiVersion: v1, kind: Node, metadata: {{name: c, uid: c}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
"
        );
        let scenario = read(&text);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        let lifecycle = run
            .world()
            .nodes()
            .and_then(|nodes| nodes.lifecycle())
            .expect("the node lifecycle controller runs");
        let crashed = lifecycle.crash().is_some();
        let result = run.finish();
        let unknown_times = change_times(&result, "a", "ready", "Unknown");
        let taint_times = change_times(&result, "a", "taint", "unreachable:NoExecute");
        assert_eq!((unknown_times.len(), taint_times.len()), (1, 1), "{settings}");
        assert!(
            unknown_times[0] < 90.0 && taint_times[0] > 90.0,
            "{settings} {unknown_times:?} {taint_times:?}"
        );
        crashed
    };
    assert!(crashes("kubernetes: \"1.29\""));
    assert!(!crashes("kubernetes: \"1.30\""));
    assert!(!crashes("kubernetes: \"1.37\""));
    assert!(crashes("switches: {node_missing_ready_retries: false}"));
    assert!(!crashes(
        "kubernetes: \"1.29\"\nswitches: {node_missing_ready_retries: true}"
    ));
}

#[test]
fn events_have_the_upstream_messages() {
    let text = scenario_yaml(
        &format!(
            "{CONTROLLERS}\nactions:\n- {{at: 30s, fault: {{nodeOutage: {{node: a}}}}}}\n- {{at: 2m, fault: {{nodeRecovers: {{node: a}}}}}}\n- {{at: 4m, delete: {{kind: Node, name: b}}}}\nuntil: 5m"
        ),
        &["a", "b", "c", "e"],
    );
    let result = run(&text);
    let events_of = |reason: &str, reference: &str| {
        let matching = result
            .events
            .iter()
            .filter(|event| event.reason == reason && event.reference == reference);
        matching
            .map(|event| (event.event_type, event.message.as_str()))
            .collect::<Vec<_>>()
    };
    // Checks the rules EV-1 to EV-6.
    assert_eq!(
        events_of("RegisteredNode", "Node a"),
        [("Normal", "Node a event: Registered Node a in Controller")]
    );
    assert_eq!(
        events_of("RemovingNode", "Node b"),
        [("Normal", "Node b event: Removing Node b from Controller")]
    );
    assert_eq!(
        events_of("NodeNotReady", "Node a"),
        [("Normal", "Node a status is now: NodeNotReady")]
    );
    assert_eq!(
        events_of("NodeNotReady", "Pod d/pod-a"),
        [("Warning", "Node is not ready")]
    );
    assert_eq!(
        events_of("TaintManagerEviction", "Pod d/pod-a"),
        [("Normal", "Cancelling deletion of Pod d/pod-a")]
    );
}

#[test]
fn monitor_period_starts_at_the_end_of_a_pass() {
    // NL-2, NL-3: a pass of a few nodes takes a millisecond.
    for (flags, period_ms) in [("", 5_000), ("flags: {node-monitor-period: 2s}", 2_000)] {
        // The fault changes nothing, but keeps the run from ending early.
        let fault = "actions: [{fault: {nodeRecovers: {node: a}}}]";
        let text = scenario_yaml(
            &format!("{CONTROLLERS}\n{flags}\n{fault}\nuntil: 1m"),
            &["a", "b"],
        );
        let scenario = read(&text);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        let (next_pass, pass_count) = run
            .world()
            .nodes()
            .expect("nodes are simulated")
            .next_pass_time_and_count();
        assert!(pass_count >= 10, "{pass_count}");
        assert_eq!(
            next_pass,
            Time(pass_count.cast_signed() * (period_ms + 1) * 1_000_000),
            "{flags}"
        );
    }
}

#[test]
fn failed_node_causes_a_lease_read_per_pass_and_counts_as_unhealthy() {
    // CB-8, CB-15: once the node is Unknown, its health entry has the cached Lease, which equals the live one.
    let text = scenario_yaml(
        &format!("{CONTROLLERS}\nactions: [{{at: 30s, fault: {{nodeOutage: {{node: a}}}}}}]\nuntil: 4m"),
        &["a west", "b west", "c west", "e west"],
    );
    let result = run(&text);
    let unknown_times = change_times(&result, "a", "ready", "Unknown");
    assert_eq!(unknown_times.len(), 1);
    let read_calls = result.calls.iter().filter(|call| {
        call.by == "nodelifecycle" && call.verb == "get" && call.reference == "Lease kube-node-lease/a"
    });
    let read_times: Vec<f64> = read_calls.map(|call| parse_seconds(&call.at)).collect();
    assert!((read_times[0] - unknown_times[0]).abs() < 0.1, "{read_times:?}");
    assert!(
        read_times
            .windows(2)
            .all(|pair| (5.0..5.1).contains(&(pair[1] - pair[0]))),
        "{read_times:?}"
    );
    assert!(read_times.len() >= 20, "{read_times:?}");
    let zones = result.metrics.node_collector.expect("the controller runs");
    assert_eq!((zones[0].zone_size, zones[0].unhealthy_nodes_in_zone), (4, 1));
    // CB-12: the circuit breaker records no Events.
    assert!(
        result
            .events
            .iter()
            .all(|event| !event.message.to_lowercase().contains("lease"))
    );
}
