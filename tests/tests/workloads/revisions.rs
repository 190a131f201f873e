//! ControllerRevisions of StatefulSets and DaemonSets in a whole cluster: duplicate revisions and null timestamps
//! (cases 54 and 56 in `tests/cases`), template changes, adoption, name collisions and cascading deletion.

use super::parse_scenario;
use super::trace_text;
use crate::support::data_path;
use kubeloupe_core::object::Facts;
use kubeloupe_core::sim::World;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::RunOptions;
use kubeloupe_formats::scenario::internal::ScenarioRun;

#[derive(Debug, PartialEq)]
struct FinalState {
    /// `currentRevision`, `updateRevision` and `collisionCount` of the only StatefulSet or DaemonSet.
    status: Option<(String, String, Option<i32>)>,
    /// Number, name and controller's name of each revision, sorted.
    revisions: Vec<(i64, String, String)>,
}

impl FinalState {
    fn revision_numbers(&self) -> Vec<i64> {
        self.revisions.iter().map(|(number, ..)| *number).collect()
    }
}

fn final_state(world: &World) -> FinalState {
    let name_text = |name| world.cluster().names.text(name).to_owned();
    let mut state = FinalState {
        status: None,
        revisions: Vec::new(),
    };
    for object in world.api().objects() {
        match &object.facts {
            // A StatefulSet or DaemonSet.
            Facts::RevisedSet(facts) => {
                let status = facts.status;
                state.status = Some((
                    name_text(status.current_revision),
                    name_text(status.update_revision),
                    status.collision_count,
                ));
            }
            Facts::Revision(facts) => {
                let owner = object.meta.owner_references.first();
                let owner = owner.map_or(String::new(), |owner| name_text(owner.name));
                state
                    .revisions
                    .push((facts.number, name_text(object.meta.name), owner));
            }
            _ => {}
        }
    }
    state.revisions.sort();
    state
}

fn run(text: &str) -> (FinalState, ScenarioResult) {
    let scenario = parse_scenario(text);
    let options = RunOptions {
        trace: true,
        ..RunOptions::default()
    };
    let mut run = ScenarioRun::new(&scenario, options);
    while !run.advance(100) {}
    (final_state(run.world()), run.finish())
}

fn run_case(name: &str) -> (FinalState, ScenarioResult) {
    let path = data_path("cases").join(format!("{name}.scenario.yaml"));
    run(&std::fs::read_to_string(path).expect("the case is readable"))
}

/// The calls of the StatefulSet and DaemonSet controllers, as `verb ref code`.
fn controller_calls(result: &ScenarioResult) -> Vec<String> {
    let calls = result
        .calls
        .iter()
        .filter(|call| ["statefulset", "daemonset"].contains(&call.by));
    calls
        .map(|call| format!("{} {} {}", call.verb, call.reference, call.code))
        .collect()
}

/// A StatefulSet or DaemonSet as one line of YAML.
fn workload_yaml(kind: &str, image: &str, history_limit: u32) -> String {
    format!(
        "{{ apiVersion: apps/v1, kind: {kind}, metadata: {{ name: db, namespace: default }}, spec: {{ \
         revisionHistoryLimit: {history_limit}, selector: {{ matchLabels: {{ app: db }} }}, template: {{ metadata: {{ labels: \
         {{ app: db }} }}, spec: {{ containers: [{{ name: c, image: \"{image}\" }}] }} }} }} }}"
    )
}

fn scenario_yaml(kind: &str, actions: &[(&str, &str, String)]) -> String {
    let controller = kind.to_lowercase();
    let mut text =
        format!("kubeloupe: v1\ncontrollers: [garbagecollector, namespace, {controller}]\nactions:\n");
    for (at, verb, body) in actions {
        text.push_str(&format!("  - {{ at: {at}, {verb}: {body} }}\n"));
    }
    text + "until: quiescent\n"
}

#[test]
fn newer_duplicate_revision_is_rolled_out_once() {
    let (state, result) = run_case("54-twin-revisions-same-number.a");
    let status = ("db-7c9f".to_owned(), "db-7c9f".to_owned(), Some(0));
    assert_eq!(state.status, Some(status));
    assert_eq!(state.revision_numbers(), [1, 1]);
    let mut create_calls = controller_calls(&result);
    create_calls.retain(|call| call.starts_with("create"));
    assert_eq!(
        create_calls,
        [2, 1, 0].map(|ordinal| format!("create Pod data/db-{ordinal} 201"))
    );
}

#[test]
fn null_timestamp_creates_a_new_revision_only_with_bytewise_comparison() {
    let (state, _) = run_case("56-null-timestamp-in-revision-data.a");
    assert_eq!(state.revision_numbers(), [1, 2]);
    let (current_revision, update_revision, collision_count) =
        state.status.clone().expect("the workload exists");
    assert_eq!((&current_revision, collision_count), (&update_revision, Some(0)));
    assert_eq!(update_revision, state.revisions[1].1);
    assert_ne!(update_revision, "cache-84d9");
    let (state, result) = run_case("56-null-timestamp-in-revision-data.b");
    assert_eq!(state.revision_numbers(), [1]);
    let (_, update_revision, _) = state.status.expect("the workload exists");
    assert_eq!(update_revision, "cache-84d9");
    assert!(
        !controller_calls(&result)
            .iter()
            .any(|call| call.starts_with("create"))
    );
}

#[test]
fn old_revisions_are_truncated_to_the_history_limit() {
    // No Pod runs here, so only a StatefulSet without replicas finishes its rollouts and releases its first revision.
    for (kind, spec) in [
        ("StatefulSet", "spec: { replicas: 0, rev"),
        ("DaemonSet", "spec: { rev"),
    ] {
        let workload = |image| workload_yaml(kind, image, 1).replace("spec: { rev", spec);
        let (state, result) = run(&scenario_yaml(
            kind,
            &[
                ("0s", "create", workload("db:1")),
                ("10s", "update", workload("db:2")),
                ("20s", "update", workload("db:3")),
            ],
        ));
        assert_eq!(
            state.revision_numbers(),
            [2, 3],
            "{kind} {:?}",
            controller_calls(&result)
        );
        assert!(state.revisions.iter().all(|(_, _, owner)| owner == "db"));
        let calls = controller_calls(&result);
        let count = |verb: &str| calls.iter().filter(|call| call.starts_with(verb)).count();
        assert_eq!((count("create"), count("delete")), (3, 1), "{calls:?}");
        if kind == "StatefulSet" {
            let newest = state.revisions[1].1.clone();
            assert_eq!(state.status, Some((newest.clone(), newest, Some(0))));
        }
        let trace = trace_text(&result);
        assert!(trace.contains("(revision 3)."), "{trace}");
    }
}

#[test]
fn rollback_reuses_the_old_revision_with_a_new_number() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let (state, result) = run(&scenario_yaml(
            kind,
            &[
                ("0s", "create", workload_yaml(kind, "db:1", 10)),
                ("10s", "update", workload_yaml(kind, "db:2", 10)),
                ("20s", "update", workload_yaml(kind, "db:1", 10)),
            ],
        ));
        assert_eq!(state.revision_numbers(), [2, 3], "{kind}");
        let calls = controller_calls(&result);
        let create_count = calls
            .iter()
            .filter(|call| call.starts_with("create ControllerRevision"))
            .count();
        assert_eq!(create_count, 2, "{kind} {calls:?}");
        assert!(
            calls
                .iter()
                .any(|call| call.starts_with("put ControllerRevision ")),
            "{calls:?}"
        );
    }
}

#[test]
fn revisions_are_garbage_collected_with_their_owner() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let (state, result) = run(&scenario_yaml(
            kind,
            &[
                ("0s", "create", workload_yaml(kind, "db:1", 10)),
                ("10s", "update", workload_yaml(kind, "db:2", 10)),
                (
                    "20s",
                    "delete",
                    format!("{{ kind: {kind}, namespace: default, name: db }}"),
                ),
            ],
        ));
        assert_eq!(state.revisions, [], "{kind}");
        assert_eq!(state.status, None);
        let gc_deletions = result
            .calls
            .iter()
            .filter(|call| call.by == "garbagecollector" && call.verb == "delete" && call.code == 200)
            .filter(|call| call.reference.starts_with("ControllerRevision "));
        assert_eq!(gc_deletions.count(), 2, "{kind}");
    }
}

/// A ControllerRevision without a controller.
fn orphan_revision_yaml(name: &str, labels: &str) -> String {
    format!(
        "{{ apiVersion: apps/v1, kind: ControllerRevision, metadata: {{ name: {name}, namespace: default, labels: \
         {labels} }}, revision: 7, data: {{ spec: {{}} }} }}"
    )
}

#[test]
fn matching_orphan_revision_is_adopted() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let (state, result) = run(&scenario_yaml(
            kind,
            &[
                ("0s", "create", orphan_revision_yaml("old", "{ app: db }")),
                ("1s", "create", orphan_revision_yaml("other", "{ app: web }")),
                ("2s", "create", workload_yaml(kind, "db:1", 10)),
            ],
        ));
        let calls = controller_calls(&result);
        let expected_first_calls = [
            format!("get {kind} default/db 200"),
            "patch ControllerRevision default/old 200".to_owned(),
        ];
        assert_eq!(calls[..2], expected_first_calls, "{calls:?}");
        let owners: Vec<(i64, &str)> = state
            .revisions
            .iter()
            .map(|(number, _, owner)| (*number, owner.as_str()))
            .collect();
        assert_eq!(owners, [(7, "db"), (7, ""), (8, "db")], "{kind}");
    }
}

/// HS-15, HS-22: after a name collision, the StatefulSet controller tries the next name at once. The DaemonSet
/// controller increments `collisionCount`, fails the sync, and tries the next name in a later sync. A sync that reads a
/// stale `collisionCount` from the informer detects that the value is stale, and does not increment the count again.
#[test]
fn name_collision_increments_the_collision_count() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let (state, _) = run(&scenario_yaml(
            kind,
            &[("0s", "create", workload_yaml(kind, "db:1", 10))],
        ));
        let name = state.revisions[0].1.clone();
        let (state, result) = run(&scenario_yaml(
            kind,
            &[
                ("0s", "create", orphan_revision_yaml(&name, "{ app: web }")),
                ("1s", "create", workload_yaml(kind, "db:1", 10)),
            ],
        ));
        let (_, _, collision_count) = state.status.clone().expect("the workload exists");
        assert_eq!(collision_count, Some(1), "{kind}");
        let calls = controller_calls(&result);
        let conflicts = calls.iter().filter(|call| call.ends_with(" 409")).count();
        let successful_creates = calls
            .iter()
            .filter(|call| call.starts_with("create ControllerRevision") && call.ends_with(" 201"));
        let expected_conflicts = if kind == "DaemonSet" { 2 } else { 1 };
        assert_eq!(
            (conflicts, successful_creates.count()),
            (expected_conflicts, 1),
            "{kind} {calls:?}"
        );
        assert_eq!(state.revision_numbers(), [1, 7], "{kind}");
        let trace = trace_text(&result);
        for text in ["already exists", "stale collision count"] {
            assert_eq!(trace.contains(text), kind == "DaemonSet", "{trace}");
        }
    }
}

/// Upstream's `UpdateStatefulSet` passes the current and update revisions to `truncateHistory` after a status error too.
#[test]
fn failed_status_write_keeps_the_current_and_update_revisions() {
    let stateful_set_yaml = |image| workload_yaml("StatefulSet", image, 0);
    // The controller sees `db:2` at 15 s, when the stored StatefulSet is newer, so its status write conflicts.
    let lag_fault = "{ lagEvents: { kind: StatefulSet, by: 5s } }".to_owned();
    let text = scenario_yaml(
        "StatefulSet",
        &[
            ("0s", "create", stateful_set_yaml("db:1")),
            ("5s", "fault", lag_fault),
            ("10s", "update", stateful_set_yaml("db:2")),
            ("14s", "update", stateful_set_yaml("db:3")),
        ],
    );
    let (state, result) = run(&text.replace("until: quiescent", "until: 18s"));
    let calls = controller_calls(&result);
    assert!(calls.iter().any(|call| call.ends_with(" 409")), "{calls:?}");
    assert!(!calls.iter().any(|call| call.starts_with("delete")), "{calls:?}");
    assert_eq!(state.revision_numbers(), [1, 2]);
}
