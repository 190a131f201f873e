//! Lease renewals and status reports of kubelets.

use super::{CONTROLLERS, change_times, changes, read, read_generated, run, scenario_yaml};
use kubeloupe_core::object::{Facts, Name, Time};
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

#[test]
fn lease_renewals_alone_keep_a_node_ready_but_status_updates_alone_do_not() {
    // Vector V14 in `tests/vectors/nodes.jsonl`: status updates stop, and Lease renewals continue.
    let text = scenario_yaml(
        &format!("{CONTROLLERS}\nactions: [{{at: 10s, fault: {{statusStops: {{node: a}}}}}}]\nuntil: 20m"),
        &["a", "b"],
    );
    assert_eq!(changes(&run(&text)), Vec::<String>::new());
    // Lease renewals stop. Status updates come only every five minutes, which exceeds the grace period.
    let text = scenario_yaml(
        &format!("{CONTROLLERS}\nactions: [{{at: 10s, fault: {{leaseStops: {{node: a}}}}}}]\nuntil: 20m"),
        &["a", "b"],
    );
    let result = run(&text);
    let unknown_times = change_times(&result, "a", "ready", "Unknown");
    let ready_times = change_times(&result, "a", "ready", "True");
    assert!(
        unknown_times.len() >= 2 && ready_times.len() >= 2,
        "{:?}",
        changes(&result)
    );
    // The kubelet sees that its node is Unknown and posts its status at once.
    assert!(
        ready_times[0] - unknown_times[0] <= 10.1,
        "{ready_times:?} {unknown_times:?}"
    );
    assert!(result.nodes.iter().all(|change| change.node == "a"));
}

/// For each node, the seconds between its last status report and its next one. All nodes are down from 30 s to 200 s,
/// and the interval is sampled at 230 s and at 830 s.
fn report_intervals(settings: &str) -> Vec<(f64, f64)> {
    let nodes: Vec<String> = (0..12).map(|number| format!("n{number}")).collect();
    let nodes: Vec<&str> = nodes.iter().map(String::as_str).collect();
    let intervals_at = |until: &str| -> Vec<f64> {
        let outages = nodes.iter().map(|node| {
            format!("- {{at: 30s, fault: {{nodeOutage: {{node: {node}}}}}}}\n- {{at: 200s, fault: {{nodeRecovers: {{node: {node}}}}}}}\n")
        });
        let outages: String = outages.collect();
        // A final action keeps the run from ending early.
        let final_action = format!("- {{at: {until}, delete: {{kind: Pod, namespace: d, name: absent}}}}");
        let text = scenario_yaml(
            &format!("{settings}\n{CONTROLLERS}\nuntil: {until}\nactions:\n{outages}{final_action}"),
            &nodes,
        );
        let scenario = read(&text);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(10_000) {}
        let world = run.world();
        let kubelets = world
            .nodes()
            .and_then(|nodes| nodes.kubelets())
            .expect("there are kubelets");
        let intervals = world.api().objects().filter_map(|object| match &object.facts {
            Facts::Node(node) => {
                let last = node.condition(Name::READY)?.last_heartbeat?;
                let next = kubelets.get(object.meta.name)?.next_report;
                Some((
                    world.cluster().names.text(object.meta.name).to_owned(),
                    (next - last).0 as f64 / 1e9,
                ))
            }
            _ => None,
        });
        let mut intervals: Vec<(String, f64)> = intervals.collect();
        intervals.sort_by(|left, right| left.0.cmp(&right.0));
        intervals.into_iter().map(|(_, interval)| interval).collect()
    };
    intervals_at("230s")
        .into_iter()
        .zip(intervals_at("830s"))
        .collect()
}

#[test]
fn kubelet_jitters_only_the_first_report_interval_after_a_status_change_since_1_34() {
    // KL-3: the nodes were Unknown, so their first report after the outage changes their status.
    for settings in ["kubernetes: \"1.33\"", "switches: {kubelet_status_offset: false}"] {
        let report_intervals = report_intervals(settings);
        assert_eq!(report_intervals.len(), 12);
        assert!(
            report_intervals
                .iter()
                .all(|interval| *interval == (300.0, 300.0)),
            "{settings} {report_intervals:?}"
        );
    }
    for settings in ["kubernetes: \"1.34\"", "kubernetes: \"1.37\""] {
        let report_intervals = report_intervals(settings);
        let first_intervals: Vec<f64> = report_intervals.iter().map(|interval| interval.0).collect();
        assert!(
            first_intervals
                .iter()
                .all(|interval| (150.0..=450.0).contains(interval)),
            "{settings} {first_intervals:?}"
        );
        let (early, late) = (
            first_intervals.iter().filter(|interval| **interval < 250.0),
            first_intervals.iter().filter(|interval| **interval > 350.0),
        );
        assert!(
            early.count() > 0 && late.count() > 0,
            "{settings} {first_intervals:?}"
        );
        assert!(
            report_intervals.iter().all(|interval| interval.1 == 300.0),
            "{settings} {report_intervals:?}"
        );
    }
}

#[test]
fn jittered_report_interval_can_exceed_a_tight_grace_period() {
    // KL-3: only status updates arrive, five minutes apart, and the grace period is ten seconds longer than that.
    let count_unknown_nodes = |settings: &str| {
        let nodes = ["a", "b", "c", "e", "f", "g"];
        let mut actions = String::new();
        for node in nodes {
            for (time, fault) in [
                ("30s", "nodeOutage"),
                ("400s", "nodeRecovers"),
                ("440s", "leaseStops"),
            ] {
                actions.push_str(&format!(
                    "- {{at: {time}, fault: {{{fault}: {{node: {node}}}}}}}\n"
                ));
            }
        }
        let flags = "flags: {node-monitor-grace-period: 310s}";
        let text = scenario_yaml(
            &format!("{settings}\n{flags}\n{CONTROLLERS}\nuntil: 15m\nactions:\n{actions}"),
            &nodes,
        );
        let result = run(&text);
        let is_unknown_after_recovery = |node: &&str| {
            change_times(&result, node, "ready", "Unknown")
                .last()
                .is_some_and(|time| *time > 440.0)
        };
        nodes
            .iter()
            .filter(|node| is_unknown_after_recovery(node))
            .count()
    };
    assert_eq!(count_unknown_nodes("kubernetes: \"1.33\""), 0);
    assert_eq!(count_unknown_nodes("switches: {kubelet_status_offset: false}"), 0);
    assert!((1..6).contains(&count_unknown_nodes("kubernetes: \"1.34\"")));
}

#[test]
fn kubelets_renew_leases_every_ten_seconds_at_different_offsets() {
    // KL-1, KL-2: the renewal interval is a quarter of the Lease duration of 40 s.
    let nodes: Vec<String> = (0..20).map(|number| format!("n{number}")).collect();
    let nodes: Vec<&str> = nodes.iter().map(String::as_str).collect();
    let renew_times_at = |until: i64| -> Vec<i64> {
        let final_action = format!("[{{at: {until}s, delete: {{kind: Pod, namespace: d, name: absent}}}}]");
        let text = scenario_yaml(
            &format!("{CONTROLLERS}\nuntil: {until}s\nactions: {final_action}"),
            &nodes,
        );
        let scenario = read(&text);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(10_000) {}
        let world = run.world();
        let mut leases: Vec<(String, i64)> = world
            .api()
            .objects()
            .filter_map(|object| match object.facts {
                Facts::Lease(lease) => {
                    let name = world.cluster().names.text(object.meta.name);
                    Some((name.to_owned(), lease.renew_time?.0 / 1_000_000_000))
                }
                _ => None,
            })
            .collect();
        leases.sort();
        leases.into_iter().map(|(_, time)| time).collect()
    };
    let (renew_times, later_renew_times) = (renew_times_at(95), renew_times_at(105));
    assert_eq!(renew_times.len(), nodes.len());
    assert!(
        renew_times.iter().all(|time| (85..=95).contains(time)),
        "{renew_times:?}"
    );
    assert!(
        renew_times
            .iter()
            .zip(&later_renew_times)
            .all(|(time, later_time)| later_time - time == 10),
        "{renew_times:?} {later_renew_times:?}"
    );
    let mut offsets: Vec<i64> = renew_times.iter().map(|time| time % 10).collect();
    offsets.sort_unstable();
    offsets.dedup();
    assert!(offsets.len() >= 5, "{offsets:?}");
}

#[test]
fn a_lease_interval_above_the_grace_period_makes_a_healthy_node_unknown() {
    for (interval, changes_readiness) in [("10s", false), ("70s", true)] {
        let text =
            format!("generate: {{nodesPerZone: 5}}\nnodes: {{leaseRenewInterval: {interval}}}\nuntil: 5m");
        let result = run_scenario(&read_generated(&text).unwrap(), RunOptions::default());
        assert_eq!(
            result.nodes.iter().any(|change| change.change == "ready"),
            changes_readiness
        );
    }
}

#[test]
fn recreated_node_has_one_heartbeat_per_interval() {
    let actions = "actions:
- {at: 1s, delete: {kind: Node, name: a}}
- {at: 1s, create: {apiVersion: v1, kind: Node, metadata: {name: a}}}
- {at: 1m, delete: {kind: Pod, namespace: d, name: absent}}";
    let scenario = read(&scenario_yaml(
        &format!("{CONTROLLERS}\n{actions}\nuntil: 1m"),
        &["a"],
    ));
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    while !run.advance(10_000) {}
    let nodes = run.world().nodes().expect("the node controllers run");
    let kubelets = nodes.kubelets().expect("there are kubelets");
    // Count all scheduled heartbeats.
    assert_eq!(kubelets.due_at(Time(i64::MAX)).count(), 1);
}
