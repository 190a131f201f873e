//! The events of a deletion: which are marked `important`, what their captions say, and how a run is summarised.

use crate::common::run_to_end;
use expect_test::expect_file;
use kubeloupe_engine::Run;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::events::{EdgeState, EventLog, KeyEvent, names};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_formats::text::Lang;
use std::fmt::Write;

/// Simulates the scenario to its end, and seeks to its last step.
fn play(file: &ScenarioFile) -> Run<EventLog> {
    let mut run = run_to_end(Run::from_scenario(
        file.read().unwrap().into(),
        EventLog::default(),
    ));
    run.seek(usize::MAX).unwrap();
    run
}

fn play_example(name: &str) -> Run<EventLog> {
    play(&Example::find(name).unwrap().file())
}

fn play_scenario(objects: &[&str], extra_yaml: &str) -> Run<EventLog> {
    play(&ScenarioFile::new(
        "test.yaml",
        format!("kubeloupe: v1\nobjects: [{}]\n{extra_yaml}", objects.join(", ")),
    ))
}

/// A ConfigMap whose UID is its name, with blocking references to other ConfigMaps.
fn config_map(namespace: &str, name: &str, owners: &[&str], finalizer: &str) -> String {
    let reference = |owner| {
        format!("{{apiVersion: v1, kind: ConfigMap, name: {owner}, uid: {owner}, blockOwnerDeletion: true}}")
    };
    let owners = owners.iter().map(reference).collect::<Vec<_>>().join(", ");
    format!(
        "{{apiVersion: v1, kind: ConfigMap, metadata: {{namespace: {namespace}, name: {name}, uid: {name}, ownerReferences: [{owners}], finalizers: [{finalizer}]}}}}"
    )
}

fn delete_action(policy: &str) -> String {
    format!("actions: [{{delete: {{kind: ConfigMap, namespace: ns, name: a, propagationPolicy: {policy}}}}}]")
}

fn end_event(run: &Run<EventLog>) -> KeyEvent {
    run.recorder.end_event(run.world(), run.position())
}

/// Deletes `a` in the foreground, where `a`, `b` and `c` own each other in a cycle. A finalizer on `d`, a dependent of
/// `b`, blocks the deletion.
fn blocked_cycle() -> Run<EventLog> {
    play_scenario(
        &[
            &config_map("ns", "a", &["c"], ""),
            &config_map("ns", "b", &["a"], ""),
            &config_map("ns", "c", &["b"], ""),
            &config_map("ns", "d", &["b"], "example.com/hold"),
        ],
        &delete_action("Foreground"),
    )
}

const NAMESPACE: &str =
    "{apiVersion: v1, kind: Namespace, metadata: {name: ns}, spec: {finalizers: [kubernetes]}}";
const STORAGE_OBJECTS: &str = "{apiVersion: v1, kind: Pod, metadata: {namespace: ns, name: db},
    spec: {nodeName: node, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}},
  {apiVersion: v1, kind: PersistentVolumeClaim, spec: {volumeName: disk},
    metadata: {namespace: ns, name: data, uid: data, finalizers: [kubernetes.io/pvc-protection]}},
  {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk, finalizers: [kubernetes.io/pv-protection]},
    spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: ns, name: data, uid: data}}, status: {phase: Bound}}";

#[test]
fn key_steps_have_short_captions() {
    let play_storage_deletion = |target| {
        play_scenario(
            &[NAMESPACE, STORAGE_OBJECTS],
            &format!(
                "controllers: [namespace, kubelet, pvc-protection, pv-protection, persistentvolume-binder]\nactions: [{{delete: {{{target}}}}}]"
            ),
        )
    };
    let owner = config_map("ns", "a", &[], "");
    let examples =
        ["foreground", "finalizer", "recreated", "namespace"].map(|name| (name, play_example(name)));
    let custom_runs = [
        (
            "two owners",
            play_scenario(
                &[
                    &owner,
                    &config_map("ns", "b", &[], ""),
                    &config_map("ns", "c", &["a", "b"], ""),
                ],
                &delete_action("Background"),
            ),
        ),
        ("cycle", blocked_cycle()),
        (
            "owner in another namespace",
            play_scenario(&[&owner, &config_map("other", "b", &["a"], "")], ""),
        ),
        (
            "missing target",
            play_scenario(&[NAMESPACE], &delete_action("Orphan")),
        ),
        (
            "claim in use",
            play_storage_deletion("kind: PersistentVolumeClaim, namespace: ns, name: data"),
        ),
        ("lost volume", play_storage_deletion("kind: Namespace, name: ns")),
        (
            "discovery",
            play_scenario(
                &[NAMESPACE],
                "actions: [{fault: {discoveryFails: {groupVersions: [metrics.k8s.io/v1beta1]}}}, {delete: {kind: Namespace, name: ns}}]",
            ),
        ),
    ];
    let mut transcript = String::new();
    for (title, run) in examples.into_iter().chain(custom_runs) {
        writeln!(transcript, "# {title}").unwrap();
        for event in run.recorder.events()[1..].iter().chain([&end_event(&run)]) {
            // `names()` lists all valid event names.
            assert!(names().any(|name| name == event.name), "{event:?}");
            for caption in Lang::ALL.map(|lang| event.caption(lang)) {
                assert!((1..=170).contains(&caption.chars().count()), "{caption}");
            }
            if event.important {
                writeln!(
                    transcript,
                    "{}({}) {}",
                    event.name,
                    event.detail,
                    event.caption(Lang::En)
                )
                .unwrap();
            }
        }
    }
    expect_file!["events.txt"].assert_eq(&transcript);
}

#[test]
fn a_blocker_that_only_the_graph_still_has_is_reported_as_stale() {
    let cycle =
        [("a", "c"), ("b", "a"), ("c", "b")].map(|(name, owner)| config_map("ns", name, &[owner], ""));
    let run = play_scenario(
        &cycle.each_ref().map(String::as_str),
        &delete_action("Foreground"),
    );
    let blocked = run
        .recorder
        .events()
        .iter()
        .filter(|event| event.name == "blocked" && event.important);
    let captions: Vec<_> = blocked.map(|event| event.caption(Lang::En)).collect();
    assert!(
        captions[0].ends_with("with blockOwnerDeletion still exists."),
        "{captions:?}"
    );
    assert!(
        captions[1].ends_with("The graph is stale: ConfigMap c no longer blocks it."),
        "{captions:?}"
    );
}

#[test]
fn the_end_event_names_the_root_blocker() {
    let end = end_event(&blocked_cycle());
    assert_eq!((&*end.subject, &*end.detail), ("ConfigMap ns/d", "stuck"));
    assert!(end.caption(Lang::Zh).contains("example.com/hold"));
}

#[test]
fn an_edge_changes_state_at_the_step_that_classifies_its_owner_reference() {
    let run = play_example("foreground");
    let find_event = |name| {
        run.recorder
            .events()
            .iter()
            .find(|event| event.name == name)
            .unwrap()
    };
    let (owner_uid, classified_event) = (find_event("request").uid.unwrap(), find_event("classified"));
    let edge_state_at = |position| {
        run.recorder
            .edges()
            .at(position, classified_event.uid.unwrap(), owner_uid)
    };
    assert_eq!(
        edge_state_at(classified_event.position - 1),
        EdgeState::Unclassified
    );
    assert_eq!(edge_state_at(classified_event.position), EdgeState::Waiting);
}

#[test]
fn a_truncated_run_records_the_same_events_again() {
    let full_run = play_example("foreground");
    for position in (0..full_run.length()).step_by(5) {
        let mut run = full_run.clone();
        run.seek(position).unwrap();
        run.truncate().unwrap();
        let mut run = run_to_end(run);
        run.seek(usize::MAX).unwrap();
        assert_eq!(run.recorder.events(), full_run.recorder.events());
        assert_eq!(end_event(&run), end_event(&full_run));
    }
}
