//! Taint-based eviction, tolerations and the replacement of evicted pods.

use super::{CONTROLLERS, change_times, parse_seconds, read, run, scenario_yaml, try_read};
use kubeloupe_core::object::{Facts, Name, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::RunOptions;
use kubeloupe_formats::scenario::internal::ScenarioRun;

/// The name of each pod, its node, and whether it is terminating.
fn pods_of(world: &World) -> Vec<(String, String, bool)> {
    let names = &world.cluster().names;
    let mut pods: Vec<_> = world
        .api()
        .objects()
        .filter_map(|object| match &object.facts {
            Facts::Pod(pod) => Some((
                names.text(object.meta.name).to_owned(),
                names.text(pod.node).to_owned(),
                object.meta.is_deleting(),
            )),
            _ => None,
        })
        .collect();
    pods.sort();
    pods
}

/// A ReplicaSet with two replicas on two nodes, one of which fails.
const REPLICA_SET_SCENARIO: &str = r#"
kubeloupe: v1
controllers: [garbagecollector, namespace, kubelet, nodelifecycle, tainteviction, replicaset]
latency: { podStart: 2s }
actions:
- {at: 30s, fault: {nodeOutage: {node: n1}}}
until: 8m
objects:
- {apiVersion: v1, kind: Node, metadata: {name: n1, uid: u1}, status: {conditions: [{type: Ready, status: "True"}]}}
- {apiVersion: v1, kind: Node, metadata: {name: n2, uid: u2}, status: {conditions: [{type: Ready, status: "True"}]}}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web, namespace: shop, uid: rs}
  spec:
    replicas: 2
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: {containers: [{name: c, image: i}]}
"#;

#[test]
fn evicted_pods_are_replaced_on_healthy_nodes() {
    let scenario = read(REPLICA_SET_SCENARIO);
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    while !run.advance(1_000) {}
    let pods = pods_of(run.world());
    // The pod on the failed node stays Terminating, because no kubelet confirms its deletion. Its replacement is on
    // the other node.
    let count_pods_on = |node: &str, expect_terminating: bool| {
        let matching = pods
            .iter()
            .filter(|(_, pod_node, terminating)| pod_node == node && *terminating == expect_terminating);
        matching.count()
    };
    assert_eq!(
        (
            pods.len(),
            count_pods_on("n1", true),
            count_pods_on("n1", false),
            count_pods_on("n2", false)
        ),
        (3, 1, 0, 2),
        "{pods:?}"
    );
    let result = run.finish();
    // TE-9: created pods tolerate the taint for five minutes.
    let taint_times = change_times(&result, "n1", "taint", "unreachable:NoExecute");
    let eviction_times: Vec<f64> = result
        .calls
        .iter()
        .filter(|call| call.by == "tainteviction" && call.verb == "delete")
        .map(|call| parse_seconds(&call.at))
        .collect();
    assert_eq!(
        (taint_times.len(), eviction_times.len()),
        (1, 1),
        "{eviction_times:?}"
    );
    let delay = eviction_times[0] - taint_times[0];
    assert!((300.0..300.2).contains(&delay), "{delay}");
    // The garbage collector's graph has every object.
    let graph = run.world().gc().graph();
    assert_eq!(
        graph.nodes().count(),
        2 + 1 + 3 + 2,
        "nodes, the ReplicaSet, pods, Leases"
    );
}

#[test]
fn pods_stay_pending_until_a_tainted_node_recovers() {
    let text = REPLICA_SET_SCENARIO
        .replace("until: 8m", "- {at: 31s, fault: {nodeOutage: {node: n2}}}\n- {at: 2m, delete: {kind: Pod, namespace: shop, name: NAME, gracePeriodSeconds: 0}}\n- {at: 4m, fault: {nodeRecovers: {node: n2}}}\nuntil: 6m");
    // The API server generates pod names, so run the scenario once to learn the name of the pod to delete.
    let scenario = read(&text.replace("NAME", "none"));
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    while run.world().now() < Time::START + kubeloupe_core::object::Duration::from_secs(60) {
        run.advance(1);
    }
    let pod = pods_of(run.world())
        .into_iter()
        .find(|(_, node, _)| node == "n2")
        .expect("one pod runs on n2");
    let scenario = read(&text.replace("NAME", &pod.0));
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    let pods_at = |run: &mut ScenarioRun<'_>, seconds: i64| {
        let until = Time::START + kubeloupe_core::object::Duration::from_secs(seconds);
        while run.world().now() < until && !run.advance(1) {}
        pods_of(run.world())
    };
    let pods_during_outage = pods_at(&mut run, 180);
    assert_eq!(
        pods_during_outage
            .iter()
            .filter(|(_, node, _)| node.is_empty())
            .count(),
        1,
        "{pods_during_outage:?}"
    );
    let pods_after_recovery = pods_at(&mut run, 359);
    assert!(
        pods_after_recovery.iter().all(|(_, node, _)| !node.is_empty()),
        "{pods_after_recovery:?}"
    );
    assert_eq!(pods_after_recovery.len(), 2);
}

#[test]
fn pod_bound_to_a_failed_node_starts_after_recovery() {
    let text = "kubeloupe: v1
controllers: [garbagecollector, namespace, kubelet, nodelifecycle, tainteviction, replicaset]
latency: { podStart: 2s }
actions:
- {at: 1s, fault: {nodeOutage: {node: n1}}}
- {at: 2s, create: {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: d}, spec: {containers: [{name: c, image: i}]}}}
- {at: 20s, fault: {nodeRecovers: {node: n1}}}
until: 40s
objects:
- {apiVersion: v1, kind: Node, metadata: {name: n1, uid: u1}, status: {conditions: [{type: Ready, status: \"True\"}]}}
";
    let scenario = read(text);
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    let bound_and_ready_at = |run: &mut ScenarioRun<'_>, seconds: i64| {
        let until = Time::START + kubeloupe_core::object::Duration::from_secs(seconds);
        while run.world().now() < until && !run.advance(1) {}
        let pod = run
            .world()
            .api()
            .objects()
            .find_map(|object| match &object.facts {
                Facts::Pod(pod) => Some(pod.clone()),
                _ => None,
            });
        let pod = pod.expect("the pod was created");
        let detail = pod.detail.as_deref().expect("pod details are retained");
        (pod.node != Name::EMPTY, detail.condition(Name::READY).is_some())
    };
    assert_eq!(bound_and_ready_at(&mut run, 19), (true, false));
    assert_eq!(bound_and_ready_at(&mut run, 39), (true, true));
}

#[test]
fn an_evicted_pod_that_is_still_terminating_can_be_evicted_again_since_1_33() {
    // TE-4, TE-8: the pod is terminating on its failed node when the node gets a second taint.
    let count_evictions = |version: &str| {
        let text = scenario_yaml(
            &format!(
                "kubernetes: \"{version}\"\n{CONTROLLERS}\nactions:\n- {{at: 30s, fault: {{nodeOutage: {{node: a}}}}}}\n- {{at: 5m, patch: {{kind: Node, name: a, spec: {{taints: [{{key: node.kubernetes.io/unreachable, effect: NoExecute, value: again}}]}}}}}}\nuntil: 8m"
            ),
            &["a", "b", "c", "e"],
        );
        let result = run(&text);
        let deletions = result.calls.iter().filter(|call| {
            call.by == "tainteviction" && call.verb == "delete" && call.reference.contains("pod-a")
        });
        deletions.count()
    };
    assert_eq!((count_evictions("1.32"), count_evictions("1.33")), (1, 2));
    // A switch turns one version-dependent behavior on or off, whatever the version.
    let count_evictions_with_switch = |enabled: bool| {
        count_evictions(&format!(
            "1.37\"\nswitches: {{taint_eviction_forgets_done_work: {enabled}}}\n#\""
        ))
    };
    assert_eq!(
        (
            count_evictions_with_switch(false),
            count_evictions_with_switch(true)
        ),
        (1, 2)
    );
    let metrics = run(&scenario_yaml(
        &format!("{CONTROLLERS}\nactions: [{{at: 30s, fault: {{nodeOutage: {{node: a}}}}}}]\nuntil: 5m"),
        &["a zone-1", "b zone-1", "c zone-1", "e zone-2"],
    ))
    .metrics;
    assert_eq!(metrics.pod_deletions, Some(1));
    let zones = metrics.node_collector.expect("the controller runs");
    let zones: Vec<_> = zones
        .iter()
        .map(|zone| {
            (
                zone.zone.as_str(),
                zone.zone_size,
                zone.unhealthy_nodes_in_zone,
                zone.evictions_total,
                (zone.zone_health * 100.0).round(),
            )
        })
        .collect();
    assert_eq!(
        zones,
        [("::zone-1", 3, 1, 1, 6667.0), ("::zone-2", 1, 0, 0, 10000.0)]
    );
}

/// The distinct pods that the taint eviction controller requested to delete.
fn evicted_pods(result: &ScenarioResult) -> Vec<&str> {
    let deletions = result
        .calls
        .iter()
        .filter(|call| call.by == "tainteviction" && call.verb == "delete");
    let mut pods: Vec<&str> = deletions
        .filter_map(|call| call.reference.strip_prefix("Pod d/"))
        .collect();
    pods.sort_unstable();
    pods.dedup();
    pods
}

#[test]
fn numeric_toleration_operators_need_their_feature_gate() {
    // TE-10: pod name, operator, value, and whether that tolerates a taint with the value 900.
    let tolerations = [
        ("gt-800", "Gt", "800", true),
        ("gt-900", "Gt", "900", false),
        ("gt-minus", "Gt", "-5", true),
        ("gt-zeros", "Gt", "0800", false),
        ("gt-plus", "Gt", "+800", false),
        ("gt-word", "Gt", "many", false),
        ("gt-nothing", "Gt", "", false),
        ("lt-901", "Lt", "901", true),
        ("lt-900", "Lt", "900", false),
        ("lt-huge", "Lt", "9223372036854775808", false),
        ("equal-900", "Equal", "900", true),
        ("ge-800", "Ge", "800", false),
    ];
    let scenario_text = |settings: &str, value: &str| {
        let mut text = format!(
            "kubeloupe: v1\n{settings}\n{CONTROLLERS}\nuntil: 1m\nobjects:\n- {{apiVersion: v1, kind: Node, metadata: {{name: m, uid: m}}, spec: {{taints: [{{key: sla, value: \"{value}\", effect: NoExecute}}]}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}\n"
        );
        for (name, operator, value, _) in tolerations {
            text.push_str(&format!(
                "- {{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: d, uid: {name}}}, spec: {{nodeName: m, tolerations: [{{key: sla, operator: {operator}, value: \"{value}\"}}]}}}}\n"
            ));
        }
        text
    };
    let expected_evictions = |is_gate_enabled: bool| -> Vec<&str> {
        let mut pods: Vec<&str> = tolerations
            .iter()
            .filter(|(_, operator, _, tolerated)| !(*tolerated && (is_gate_enabled || *operator == "Equal")))
            .map(|(name, ..)| *name)
            .collect();
        pods.sort_unstable();
        pods
    };
    let gate_off = run(&scenario_text("", "900"));
    assert_eq!(evicted_pods(&gate_off), expected_evictions(false));
    for settings in [
        "featureGates: {TaintTolerationComparisonOperators: true}",
        "kubernetes: \"1.35\"\nfeatureGates: {TaintTolerationComparisonOperators: true}",
        "kubernetes: \"1.30\"\nswitches: {toleration_comparison_operators: true}",
    ] {
        assert_eq!(
            evicted_pods(&run(&scenario_text(settings, "900"))),
            expected_evictions(true),
            "{settings}"
        );
    }
    let non_numeric = run(&scenario_text(
        "switches: {toleration_comparison_operators: true}",
        "many",
    ));
    assert_eq!(evicted_pods(&non_numeric).len(), tolerations.len());
    let older_version_text = scenario_text(
        "kubernetes: \"1.34\"\nfeatureGates: {TaintTolerationComparisonOperators: true}",
        "900",
    );
    assert!(try_read(&older_version_text, Limits::default()).is_err());
}

#[test]
fn scheduling_honors_numeric_tolerations() {
    let is_scheduled = |settings: &str| {
        let text = format!(
            "kubeloupe: v1\n{settings}\ncontrollers: [garbagecollector, namespace, kubelet, nodelifecycle, tainteviction, replicaset]\nuntil: 1m
objects:
- {{apiVersion: v1, kind: Node, metadata: {{name: m, uid: m}}, spec: {{taints: [{{key: sla, value: \"900\", effect: NoSchedule}}]}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {{name: web, namespace: shop, uid: rs}}
  spec:
    replicas: 1
    selector: {{matchLabels: {{app: web}}}}
    template:
      metadata: {{labels: {{app: web}}}}
      spec: {{tolerations: [{{key: sla, operator: Gt, value: \"800\"}}], containers: [{{name: c, image: i}}]}}
"
        );
        let scenario = read(&text);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        let pods = pods_of(run.world());
        assert_eq!(pods.len(), 1);
        pods[0].1 == "m"
    };
    assert!(!is_scheduled(""));
    assert!(is_scheduled("switches: {toleration_comparison_operators: true}"));
}

#[test]
fn disruption_condition_has_observed_generation_since_1_34() {
    // TE-7: the kubelet is down, so the evicted pods stay in the API server and the test can read their conditions.
    let scenario_text = |settings: &str| {
        format!(
            "kubeloupe: v1
{settings}
{CONTROLLERS}
actions:
- {{at: 1s, fault: {{nodeOutage: {{node: m}}}}}}
- {{at: 2s, patch: {{kind: Node, name: m, spec: {{taints: [{{key: k, effect: NoExecute}}]}}}}}}
until: 10s
objects:
- {{apiVersion: v1, kind: Node, metadata: {{name: m, uid: m}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: new, namespace: d, uid: new, generation: 3}}, spec: {{nodeName: m}}, status: {{phase: Running}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: old, namespace: d, uid: old}}, spec: {{nodeName: m}}, status: {{phase: Running}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: unchanged, namespace: d, uid: unchanged, generation: 7}}, spec: {{nodeName: m}}, status: {{phase: Running, conditions: [{{type: DisruptionTarget, status: \"True\", reason: DeletionByTaintManager, message: \"Taint manager: deleting due to NoExecute taint\"}}]}}}}
"
        )
    };
    let generations = |settings: &str| {
        let scenario = read(&scenario_text(settings));
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        let world = run.world();
        let mut observed: Vec<(String, i64)> = world
            .api()
            .objects()
            .filter_map(|object| match &object.facts {
                Facts::Pod(pod) => {
                    let condition = pod.detail.as_deref()?.condition(Name::DISRUPTION_TARGET)?;
                    assert!(object.meta.is_deleting());
                    let name = world.cluster().names.text(object.meta.name);
                    Some((name.to_owned(), condition.observed_generation))
                }
                _ => None,
            })
            .collect();
        observed.sort();
        let patches = run
            .finish()
            .calls
            .iter()
            .filter(|call| call.by == "tainteviction" && call.verb == "patch")
            .count();
        // A different generation alone does not cause the condition to be rewritten.
        assert_eq!(patches, 2, "{settings}");
        observed
    };
    let expected = |new_pod_generation: i64| {
        [("new", new_pod_generation), ("old", 0), ("unchanged", 0)]
            .map(|(name, generation)| (name.to_owned(), generation))
    };
    for (settings, new_pod_generation) in [
        ("kubernetes: \"1.33\"", 0),
        ("kubernetes: \"1.34\"", 3),
        ("kubernetes: \"1.37\"", 3),
        (
            "kubernetes: \"1.33\"\nfeatureGates: {PodObservedGenerationTracking: true}",
            3,
        ),
        (
            "kubernetes: \"1.34\"\nfeatureGates: {PodObservedGenerationTracking: false}",
            0,
        ),
        ("switches: {condition_observed_generation: false}", 0),
    ] {
        assert_eq!(generations(settings), expected(new_pod_generation), "{settings}");
    }
}

#[test]
fn eviction_can_be_cancelled_after_its_timer_has_fired_since_1_35() {
    // TE-8: the pod tolerates the taint for a minute, and the taint is removed after exactly one minute.
    let run_with_taint_removal = |settings: &str, removal_time: &str| {
        run(&format!(
            "kubeloupe: v1
{settings}
{CONTROLLERS}
actions:
- {{at: 10s, patch: {{kind: Node, name: m, spec: {{taints: [{{key: k, effect: NoExecute}}]}}}}}}
- {{at: {removal_time}, patch: {{kind: Node, name: m, spec: {{taints: []}}}}}}
until: 3m
objects:
- {{apiVersion: v1, kind: Node, metadata: {{name: m, uid: m}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: d, uid: p}}, spec: {{nodeName: m, tolerations: [{{key: k, operator: Exists, tolerationSeconds: 60}}]}}, status: {{phase: Running}}}}
"
        ))
    };
    let events_of = |result: &ScenarioResult| -> Vec<&'static str> {
        let events = result.events.iter().filter(|event| event.reference == "Pod d/p");
        events
            .map(|event| match event.message.split_whitespace().next() {
                Some("Cancelling") => "cancelled",
                Some("Marking") => "marked",
                other => panic!("{other:?}"),
            })
            .collect()
    };
    for (settings, evicts) in [
        ("kubernetes: \"1.34\"", true),
        ("kubernetes: \"1.35\"", false),
        ("kubernetes: \"1.37\"", false),
        ("switches: {taint_eviction_cancel_beats_fired_timer: false}", true),
        (
            "kubernetes: \"1.34\"\nswitches: {taint_eviction_cancel_beats_fired_timer: true}",
            false,
        ),
    ] {
        let removed_simultaneously = run_with_taint_removal(settings, "70s");
        let expected: &[&str] = if evicts {
            &["cancelled", "marked"]
        } else {
            &["cancelled"]
        };
        assert_eq!(events_of(&removed_simultaneously), expected, "{settings}");
        assert_eq!(
            evicted_pods(&removed_simultaneously),
            if evicts { &["p"][..] } else { &[] },
            "{settings}"
        );
        // If the taint is removed a millisecond earlier or later, there is no race with the timer.
        let removed_earlier = run_with_taint_removal(settings, "69999ms");
        assert_eq!(
            (events_of(&removed_earlier), evicted_pods(&removed_earlier)),
            (vec!["cancelled"], vec![]),
            "{settings}"
        );
        let removed_later = run_with_taint_removal(settings, "70001ms");
        assert_eq!(
            (events_of(&removed_later), evicted_pods(&removed_later)),
            (vec!["marked"], vec!["p"]),
            "{settings}"
        );
    }
}
