//! Runs that start from the open cluster.

use super::*;
use crate::lenses::deletion::model::read_state;
use kubeloupe_engine::lenses::nodes::Mark;

/// The node `dead` was marked Unknown long ago, and `mute` has just stopped renewing its Lease.
const DUMP: &str = r#"
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: dead, uid: n1, labels: {topology.kubernetes.io/zone: west}}
  spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: "2026-01-31T09:58:00Z"}, {key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
  status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, lastHeartbeatTime: "2026-01-31T09:55:00Z", lastTransitionTime: "2026-01-31T09:57:55Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: mute, uid: n2, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:58:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: well, uid: n3, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: also, uid: n4, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: apart, uid: n5, labels: {failure-domain.beta.kubernetes.io/zone: east, node.kubernetes.io/exclude-disruption: ""}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: dead, namespace: kube-node-lease, uid: l1}, spec: {renewTime: "2026-01-31T09:57:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: mute, namespace: kube-node-lease, uid: l2}, spec: {renewTime: "2026-01-31T09:59:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: well, namespace: kube-node-lease, uid: l3}, spec: {renewTime: "2026-01-31T10:00:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: also, namespace: kube-node-lease, uid: l4}, spec: {renewTime: "2026-01-31T09:59:58.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: apart, namespace: kube-node-lease, uid: l5}, spec: {renewTime: "2026-01-31T09:59:55.000000Z"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: brief, namespace: shop, uid: p1}
  spec: {nodeName: dead, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 150}]}
  status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: daemon, namespace: shop, uid: p2, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: d, controller: true}]}
  spec: {nodeName: dead, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: usual, namespace: shop, uid: p3}
  spec: {nodeName: mute, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
"#;

/// With `replaces`, only a part of the dump is simulated, as in a large one.
fn opened(text: &str, replaces: Option<bool>) -> NodesState {
    let mut inputs = Inputs::one("dump.yaml", text.as_bytes().to_vec());
    inputs.controllers.take_if(|_| replaces.is_some());
    let mut setup = Setup::new(Start::Observed(read_state(inputs).into()));
    setup.settings.nodes.replaces = replaces;
    opened_setup(setup)
}

#[test]
fn a_dump_continues_from_when_it_was_taken() {
    let state = opened(DUMP, None);
    let (loaded, history) = (state.loaded.as_ref().unwrap(), &state.shown().history);
    let snapshot = loaded.snapshot.as_ref().unwrap();
    assert!(!snapshot.assumes_ready && !snapshot.assumes_tolerations);
    let zones: Vec<_> = loaded
        .roster
        .zones
        .iter()
        .map(|zone| zone.name(Lang::En))
        .collect();
    assert_eq!((zones, loaded.roster.pod_count), (vec!["east", "west"], 3));
    let mark = |name: &str, seconds| {
        let node = loaded.roster.nodes.iter().position(|node| node.name == name);
        history.node_at(node.unwrap(), at(seconds)).mark()
    };
    // The first health check finds that the Lease of `mute` is older than the grace period.
    let marks = ["dead", "mute", "well", "apart"].map(|name| mark(name, 0));
    assert_eq!(marks, [Mark::Tainted, Mark::Unknown, Mark::Ready, Mark::Excluded]);
    assert_eq!(
        [0, 1].map(|seconds| state.zone_at(1, seconds).tainted_count),
        [0, 1]
    );
    // The taint is two minutes old, and `brief` tolerates it for 30 seconds more. The DaemonSet's Pod stays.
    assert_eq!(
        [29, 31, 299, 302].map(|seconds| state.zone_at(1, seconds).evicted_count),
        [0, 1, 1, 2]
    );
    assert_eq!(mark("well", 900), Mark::Ready);

    assert_eq!(file(&scenario_file(&state)).totals(), state.totals());
}

#[test]
fn a_dump_without_statuses_reports_its_assumptions() {
    let text = "
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a, uid: a}}
- {apiVersion: v1, kind: Node, metadata: {name: b, uid: b}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: d, uid: p}, spec: {nodeName: a}, status: {phase: Running}}
";
    let state = opened(text, None).then(add(5, FaultKind::Down, FaultTarget::Node(0)));
    let snapshot = state.loaded.as_ref().unwrap().snapshot.as_ref().unwrap();
    assert!(snapshot.assumes_ready && snapshot.assumes_tolerations);
    assert_eq!(state.zone_at(0, 4).counts.ready, 2);
    assert_eq!(
        [300, 499].map(|seconds| state.zone_at(0, seconds).evicted_count),
        [0, 1]
    );
    let none = "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: d}}]}";
    assert!(opened(none, None).error.unwrap().contains("no Nodes"));
}

#[test]
fn replica_sets_of_a_dump_replace_evicted_pods() {
    let text = r#"
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a, uid: a}, status: {conditions: [{type: Ready, status: "True"}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b, uid: b}, status: {conditions: [{type: Ready, status: "True"}]}}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web, namespace: shop, uid: rs}
  spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-1, namespace: shop, uid: p, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: rs, controller: true}]}
  spec: {nodeName: a, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}], containers: [{name: c, image: i}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
"#;
    for replaces in [None, Some(false), Some(true)] {
        let state = opened(text, replaces).then(add(5, FaultKind::Down, FaultTarget::Node(0)));
        let replacements = state.shown().history.pods_at(1, state.until()).count();
        assert_eq!(
            (state.totals()[2], replacements),
            (1, usize::from(replaces != Some(false)))
        );
    }
}

#[test]
fn healthy_nodes_renew_their_leases_after_the_run_is_quiescent() {
    let state = opened(DUMP, None);
    let history = &state.shown().history;
    let renewal = |name: &str, seconds| {
        let node = history.roster.nodes.iter().position(|node| node.name == name);
        history.lease_renewal(node.unwrap(), at(seconds)).unwrap()
    };
    for seconds in 100..=900 {
        // The kubelet keeps the 10 s rhythm of its simulated heartbeats.
        let expected = renewal("well", 90 + seconds % 10).0 + at(seconds / 10 * 10 - 90).0;
        assert_eq!(renewal("well", seconds), Time(expected), "at {seconds} s");
        assert!(renewal("well", seconds) > at(seconds - 10));
    }
    assert_eq!(renewal("mute", 900), at(-60));
}

#[test]
fn the_last_caption_says_why_the_pods_of_a_large_dump_are_not_replaced() {
    let caption = |state: &NodesState| crate::lenses::nodes::text::caption(Lang::En, state, state.shown());
    let state = opened(DUMP, Some(false));
    assert!(!caption(&state).contains("workload controllers"));
    let last = caption(&state.after(|state| state.jump_to(state.until())));
    assert!(last.starts_with("2 Pods were evicted. This view does not run a dump's workload controllers"));
}

#[test]
fn healthy_nodes_stay_ready_if_their_leases_are_old_or_missing() {
    let newer = "- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop, uid: c, creationTimestamp: '2026-01-31T10:03:00Z'}}";
    for (omitted, replaces) in ["kind: Lease", "nothing"]
        .into_iter()
        .flat_map(|text| [(text, None), (text, Some(false))])
    {
        let lines = DUMP.lines().filter(|line| !line.contains(omitted)).chain([newer]);
        let state = opened(&Vec::from_iter(lines).join("\n"), replaces);
        for state in [file(&scenario_file(&state)), state] {
            let history = &state.shown().history;
            let node = history
                .roster
                .nodes
                .iter()
                .position(|node| node.name == "well")
                .unwrap();
            let is_ready = |seconds| history.node_at(node, at(seconds)).mark() == Mark::Ready;
            assert!((0..120).all(is_ready), "{omitted}, {replaces:?}");
        }
    }
}
