//! The zones of drawings, manifests and the first sample.

use super::runs::assert_matches_run;
use super::*;
use crate::cluster::Sample;
use crate::lenses::deletion::model::{Edit, MenuAction, edited};
use crate::lenses::nodes::text::caption;
use crate::ui::Move;
use kubeloupe_engine::document::ChangeName;

pub const WEB: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'web:1', resources: { requests: { cpu: 2 } } }] }
";
const OWN_NODES: &str = "
---
{ apiVersion: v1, kind: Node, metadata: { name: one, labels: { topology.kubernetes.io/zone: zone-a } } }
---
{ apiVersion: v1, kind: Node, metadata: { name: two, labels: { topology.kubernetes.io/zone: zone-b } } }
";
const BOUND_POD: &str = "
---
{ apiVersion: v1, kind: Pod, metadata: { name: bound }, spec: { nodeName: two, containers: [{ name: a, image: a }] } }
";

pub fn manifests(text: &str) -> NodesState {
    opened_setup(Setup::new(Start::of_manifests(text, true).unwrap()))
}

pub fn sample() -> NodesState {
    opened_setup(Setup::new(Start::of_sample(Sample::BASIC, MINOR).unwrap()))
}

fn sample_without_nodes() -> NodesState {
    opened_setup(Setup::new(Start::sample_without_nodes()))
}

pub fn edit(change: impl FnOnce(&mut EditableStart)) -> impl FnOnce(&mut NodesState) {
    |state| state.edit_start(ChangeName::Tidy, change)
}

/// The number of Pods in each zone at the start.
pub fn pod_counts(state: &NodesState) -> Vec<usize> {
    let history = &state.shown().history;
    let count = |node| history.pods_at(node, Time::START).count();
    history
        .roster
        .zones
        .iter()
        .map(|zone| zone.nodes.clone().map(count).sum())
        .collect()
}

fn node_counts(state: &NodesState) -> Vec<usize> {
    state
        .shown()
        .history
        .roster
        .zones
        .iter()
        .map(|zone| zone.nodes.len())
        .collect()
}

fn resize(zone: &str, count: u32) -> impl FnOnce(&mut NodesState) {
    move |state| state.resize_zone(zone, count, Lang::En).unwrap()
}

#[test]
fn only_a_cluster_without_nodes_gets_three_zones() {
    let blank = opened_setup(Setup::new(Start::blank("new".to_owned(), MINOR)));
    for (state, count) in [(blank, 1), (sample(), 4), (manifests(WEB), 4)] {
        assert_eq!(node_counts(&state), [count; 3]);
        assert!(caption(Lang::En, &state, state.shown()).starts_with("Each node has 4 CPUs and 16Gi"));
        assert!(!state.can_add_default_zones());
    }
    assert_eq!(node_counts(&manifests(&[WEB, OWN_NODES].concat())), [1, 1]);
}

#[test]
fn next_fails_the_suggested_zone_once() {
    let failed = sample().then(|state| state.go(Move::Next));
    assert_eq!(failed.totals(), [4, 4, 1]);
    let later = failed.then(|state| state.go(Move::Next));
    assert!(later.cursor() > Time::START && later.document().actions.len() == 1);
    assert_eq!(preset("two-outages").suggestion(), None);
}

#[test]
fn the_suggestion_takes_back_a_deletion_that_has_left_no_pod() {
    let deletion = json!({ "delete": { "kind": "Deployment", "namespace": "shop", "name": "web" } });
    let deleted = sample().then(|state| state.add_requests(vec![deletion]));
    assert_eq!(deleted.suggestion(), None, "the deletion has steps left");
    let failed = deleted
        .after(|state| state.jump_to(at(60)))
        .then(|state| state.go(Move::Next));
    assert_eq!(
        failed
            .after(NodesState::undo)
            .after(NodesState::undo)
            .document()
            .actions,
        deleted.document().actions
    );
    assert_eq!(failed.totals(), [4, 4, 1]);
}

#[test]
fn added_nodes_get_the_assumed_labels() {
    let agent = "{ apiVersion: apps/v1, kind: DaemonSet, metadata: { name: a }, spec: { selector: { matchLabels: { app: a } }, template: {
        metadata: { labels: { app: a } }, spec: { nodeSelector: { pool: a }, containers: [{ name: a, image: a }] } } } }";
    let state = manifests(agent).then(|state| state.resize_zone("zone-a", 5, Lang::En).unwrap());
    let state = state.then(|state| state.add_zone("zone-d", Lang::En).unwrap());
    assert_eq!(pod_counts(&state).iter().sum::<usize>(), 17);
}

#[test]
fn adding_zones_moves_the_pods_there_and_can_be_undone() {
    let tree = "kubeloupe: v1\ntree: |\n  Deployment/web\n    ReplicaSet/web-1\n      Pod/web-1-a\n";
    let long_form = r#"{"kubeloupe": "v1", "objects": [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "namespace": "default"}}]}"#;
    for (state, pods) in [
        (sample_without_nodes(), 2),
        (
            opened_setup(Setup::new(
                Start::of_manifests(&[WEB, BOUND_POD].concat(), false).unwrap(),
            )),
            4,
        ),
        (file(tree), 1),
        (file(long_form), 1),
    ] {
        assert!(state.error.is_some() && state.can_add_default_zones());
        let zoned = state.then(edit(EditableStart::add_default_zones));
        assert_eq!(pod_counts(&zoned).iter().sum::<usize>(), pods);
        assert!(zoned.then(NodesState::undo).error.is_some());
    }
}

#[test]
fn provided_and_listed_zones_are_resized_added_and_removed() {
    for (state, pods, expected) in [
        (manifests(WEB), 3, vec![5, 4, 4]),
        (manifests(&[WEB, OWN_NODES, BOUND_POD].concat()), 4, vec![5, 4]),
    ] {
        let zone = state.unused_zone().unwrap();
        let edited = state
            .after(resize("zone-a", 7))
            .after(resize("zone-a", 5))
            .after(resize("zone-b", 0))
            .then(|state| state.add_zone(&zone, Lang::En).unwrap());
        assert_eq!(node_counts(&edited), expected);
        assert_eq!(pod_counts(&edited).iter().sum::<usize>(), pods);
        let failed = edited.then(add(0, FaultKind::Down, FaultTarget::Zone(0)));
        assert_eq!(failed.totals()[0], 5);
        assert_matches_run(&failed, &scenario_file(&failed));
    }
}

#[test]
fn pods_avoid_nodes_that_were_made_too_small() {
    for state in [manifests(WEB), manifests(&[WEB, OWN_NODES].concat())] {
        assert!(pod_counts(&state)[0] > 0);
        let small = state.then(edit(|start| start.set_node_size("zone-a", NodeSize::Cpus(1))));
        assert_eq!(pod_counts(&small)[0], 0);
        let loaded = small.loaded.unwrap();
        assert_eq!(
            [Some(0), None].map(|zone| loaded.node_size(zone, "cpu")),
            [Some("1".to_owned()), None]
        );
        let large = state.then(edit(|start| {
            start.set_node_size("zone-a", NodeSize::MemoryGib(64))
        }));
        assert_eq!(pod_counts(&large).iter().sum::<usize>(), 3);
        assert!(pod_counts(&large)[0] > 0);
    }
}

#[test]
fn refused_edits_of_zones_change_nothing() {
    let mut state = sample().after(resize("zone-b", 0)).after(resize("zone-c", 0));
    for (result, message) in [
        (state.resize_zone("zone-a", 0, Lang::En), "at least one node"),
        (
            state.resize_zone("zone-a", u32::MAX, Lang::En),
            "at most 1,000 nodes",
        ),
        (state.remove_node("zone-a-02", Lang::En), "numbered without gaps"),
    ] {
        assert!(result.unwrap_err().contains(message), "{message}");
    }
    assert_eq!(node_counts(&state.then(|_| ())), [4]);
}

#[test]
fn drawing_keeps_the_zones_and_their_setting() {
    let has_zonal_volumes =
        |state: &NodesState| state.loaded.as_ref().unwrap().scenario.config.has_zonal_volumes();
    let state = sample().then(resize("zone-a", 2));
    assert!(has_zonal_volumes(&state));
    let state = state.after(edit(|start| start.set_zonal_volumes(false)));
    let source = state.open.cluster.source.as_ref().unwrap();
    let key = MenuAction::key(source, source.catalog.find("Pod", "shop", "web-1-a").unwrap()).unwrap();
    let drawn = opened_setup(
        edited(&state.document().scenario, source, Edit::Duplicate(key))
            .unwrap()
            .setup,
    );
    assert!(!has_zonal_volumes(&drawn));
    assert_eq!(pod_counts(&drawn).iter().sum::<usize>(), 3);
    assert_eq!(node_counts(&drawn.then(resize("zone-b", 3))), [2, 3, 4]);
}

#[test]
fn added_workloads_get_unused_names_and_run() {
    let state = sample().then(edit(|start| {
        ["Deployment", "StatefulSet", "StatefulSet"]
            .into_iter()
            .for_each(|kind| start.add_workload(kind))
    }));
    assert_eq!(pod_counts(&state).iter().sum::<usize>(), 11);
    assert!(state.open.cluster.source.as_ref().unwrap().notes.is_empty());
}

#[test]
fn an_edited_file_keeps_the_faults_that_were_not_removed() {
    let example = preset("two-outages");
    let first = example.own_actions().next().unwrap().1.clone();
    for state in [example.then(|state| state.skip_actions(first)), example] {
        let edited = state.then(edit(|start| start.set_node_size("zone-a", NodeSize::Cpus(8))));
        assert_eq!(edited.totals(), state.totals());
    }
}

#[test]
fn a_relabelled_node_fails_with_its_new_zone() {
    let labels = json!({ "topology.kubernetes.io/zone": "edge" });
    let patch = json!({ "patch": { "kind": "Node", "name": "zone-a-01", "metadata": { "labels": labels } } });
    let state = manifests(WEB)
        .then(|state| state.add_requests(vec![patch]))
        .after(|state| state.jump_to(at(10)));
    for (zone, count) in [(0, 3), (3, 1)] {
        assert_eq!(
            state
                .then(|state| state.inject(FaultKind::Down, FaultTarget::Zone(zone)))
                .totals()[0],
            count
        );
    }
}

#[test]
fn running_pods_are_not_called_pending_when_a_node_is_added() {
    let node = json!({ "create": { "apiVersion": "v1", "kind": "Node", "metadata": { "name": "added" } } });
    for state in [sample_without_nodes(), manifests(WEB)] {
        let state = state.then(|state| state.add_requests(vec![node.clone()]));
        let fates = state
            .shown()
            .history
            .pod_fates(at(10), Lang::En)
            .map(|pod| pod.fate);
        let text = String::from_iter(fates) + &state.shown().end_caption(Lang::En);
        assert!(!text.contains("Pending"), "{text}");
    }
}

#[test]
fn a_changed_assumption_keeps_the_edits_to_zones_and_the_actions() {
    let needs_gpu = WEB.replace("requests: { cpu: 2 }", "limits: { example.com/gpu: 1 }");
    let needs_label = WEB.replace(
        "spec: { containers",
        "spec: { nodeSelector: { pool: a }, containers",
    );
    let needs_pool = WEB.replace(
        "spec: { containers",
        "spec: { nodeSelector: { kubernetes.io/os: windows }, containers",
    );
    for text in [needs_gpu, needs_label, needs_pool] {
        let scale = json!({ "scale": { "kind": "Deployment", "namespace": "default", "name": "web", "replicas": 4 } });
        let edited = manifests(&text)
            .then(resize("zone-c", 0))
            .then(resize("zone-a", 7))
            .then(resize("zone-b", 3))
            .then(|state| state.add_zone("zone-e", Lang::En).unwrap())
            .then(edit(|start| start.set_node_size("zone-b", NodeSize::Cpus(16))))
            .then(|state| state.add_requests(vec![scale]));
        let cleared = edited.then(edit(|start| start.set_assumption(0, false)));
        let restored = cleared.then(edit(|start| start.set_assumption(0, true)));
        for (state, pod_count) in [(&cleared, 0), (&restored, 3)] {
            assert_eq!(node_counts(state), node_counts(&edited), "{text}");
            let cpus = state.loaded.as_ref().unwrap().node_size(Some(1), "cpu");
            assert_eq!(cpus.as_deref(), Some("16"));
            assert_eq!(state.document().actions, edited.document().actions);
            assert_eq!(pod_counts(state).iter().sum::<usize>(), pod_count, "{text}");
        }
        assert_eq!(pod_counts(&restored), pod_counts(&edited));
    }
}
