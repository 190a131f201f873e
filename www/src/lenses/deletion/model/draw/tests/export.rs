use super::*;
use crate::lenses::deletion::model::tests::open;
use crate::state::{Inputs, SharedCluster};
use crate::stored::read_drawing;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Duration;
use kubeloupe_core::object::{Object, builtin_kinds};
use kubeloupe_formats::Source as File;
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::read_scenario;
use std::sync::Arc;

/// The parts of an object that a manifest contains.
fn written(cluster: &Cluster, object: &Object) -> String {
    let text = |name: Name| cluster.names.text(name);
    let kind = cluster.kinds.get(object.kind);
    let meta = &object.meta;
    let owners: Vec<String> = meta
        .owner_references
        .iter()
        .map(|one| {
            format!(
                "{} {} {} {:?} {:?}",
                text(one.api_version),
                text(one.kind),
                text(one.name),
                one.controller,
                one.block_owner_deletion
            )
        })
        .collect();
    let finalizers: Vec<&str> = meta.finalizers.iter().map(|&name| text(name)).collect();
    let labels: Vec<String> = meta
        .labels
        .iter()
        .map(|&(key, value)| format!("{}={}", text(key), text(value)))
        .collect();
    let node = match &object.facts {
        Facts::Pod(pod) => text(pod.node),
        _ => "",
    };
    format!(
        "{} {} {}/{} {owners:?} {finalizers:?} {labels:?} {node} {:?}",
        text(kind.group),
        text(kind.kind),
        text(meta.namespace),
        text(meta.name),
        kind.scope
    )
}

fn all_written(cluster: &Cluster, objects: &[Arc<Object>]) -> Vec<String> {
    let mut all: Vec<String> = objects.iter().map(|object| written(cluster, object)).collect();
    all.sort();
    all
}

/// A document that uses every type of edit.
fn rich() -> InitialState {
    let (mut document, [web, set, pod, map]) = chain();
    change(
        &mut document,
        map,
        Change::AddFinalizer("example.com/hold".to_owned()),
    );
    change(
        &mut document,
        web,
        Change::Labels(vec![
            ("app".to_owned(), "true".to_owned()),
            ("example.com/n".to_owned(), "1.0".to_owned()),
        ]),
    );
    change(&mut document, pod, Change::AddOwner(Owner::Object(map)));
    change(&mut document, set, Change::Blocks(0, false));
    let custom = CustomDraft {
        api_version: "db.example.com/v1beta1".to_owned(),
        kind: "Datum".to_owned(),
        resource: "data".to_owned(),
        namespaced: false,
    };
    let datum = Draft {
        kind: KindDraft::Custom(custom),
        namespace: String::new(),
        name: "orders".to_owned(),
        node: String::new(),
        owner: None,
        makes_namespace: false,
    };
    make(&mut document, &Edit::Add(Box::new(datum)));
    let placed = Draft {
        node: "node-1".to_owned(),
        makes_namespace: true,
        ..draft(&document, "Pod", "shop", "on-a-node")
    };
    make(&mut document, &Edit::Add(Box::new(placed)));
    document
}

#[test]
fn exported_scenario_has_the_same_objects() {
    let document = rich();
    let saved = document.to_scenario(&[], Cascade::Background).to_string();
    let file = File {
        name: "drawn.json",
        bytes: saved.as_bytes(),
    };
    let read = read_scenario(file, &mut |name| Err(name.to_owned()), Limits::default()).unwrap();
    assert_eq!(read.notes.len(), 0, "{:?}", read.notes);
    assert_eq!(
        all_written(&read.cluster, &read.objects),
        all_written(&document.cluster, &document.objects)
    );
    let identity = |cluster: &Cluster, object: &Object| {
        let meta = &object.meta;
        let text = |name: Name| cluster.names.text(name).to_owned();
        let owners: Vec<String> = meta.owner_references.iter().map(|one| text(one.uid)).collect();
        (
            text(meta.uid),
            meta.resource_version,
            meta.creation_timestamp,
            owners,
            cluster.kinds.get(object.kind).known_from,
        )
    };
    for (one, other) in read.objects.iter().zip(&document.objects) {
        assert_eq!(identity(&read.cluster, one), identity(&document.cluster, other));
    }
    // The stored form is the same scenario.
    let stored = read_drawing(&stored_text(&document, 7).unwrap()).unwrap().0;
    assert_eq!((stored.title.as_str(), stored.updated), ("drawn", 7));
    assert_eq!(
        stored.saved.cluster.unwrap().scenario["objects"],
        document.to_scenario(&[], Cascade::Background)["objects"]
    );
    assert!(read_drawing("{}").is_none() && read_drawing("no JSON").is_none());
    let large = InitialState {
        title: "x".repeat(stored::MAX_STORED_BYTES),
        ..document
    };
    assert_eq!(stored_text(&large, 7), None);
}

#[test]
fn manifests_have_the_same_objects_with_owners_first() {
    let document = rich();
    let text = manifest(&document, "One line.\n\n");
    assert!(text.starts_with("# One line.\n#\n"), "{text}");
    for word in [
        "resourceVersion",
        "creationTimestamp",
        "generation:",
        "\n    uid:",
        "null",
    ] {
        assert!(!text.contains(word), "{word}: {text}");
    }
    assert!(
        text.contains("# uid: kubectl get deployments.apps web -n default -o jsonpath='{.metadata.uid}'\n"),
        "{text}"
    );
    assert!(text.contains("app: \"true\""), "{text}");
    let offset = |what: &str| text.find(what).unwrap_or_else(|| panic!("{what}: {text}"));
    assert!(offset("\n    kind: Datum") < offset("\nkind: Datum"));
    assert!(offset("\nkind: Deployment") < offset("\nkind: ReplicaSet"));
    assert!(offset("\nkind: ReplicaSet") < offset("\n  name: web-1-a"));
    assert!(offset("\nkind: Namespace") < offset("\nkind: Deployment"));

    let mut cluster = Cluster {
        minor: 37,
        ..Cluster::default()
    };
    cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), 37));
    let file = File {
        name: "drawn.yaml",
        bytes: text.as_bytes(),
    };
    let dump = read_dump(&[file], &mut cluster, &Options::default()).unwrap();
    let objects: Vec<Arc<Object>> = dump.objects.into_iter().map(Arc::new).collect();
    let (definitions, objects): (Vec<_>, Vec<_>) = objects
        .into_iter()
        .partition(|object| matches!(object.facts, Facts::Crd(_)));
    assert_eq!(definitions.len(), 1);
    assert_eq!(
        all_written(&cluster, &objects),
        all_written(&document.cluster, &document.objects)
    );
    // The references resolve, although the UIDs are new.
    for object in &objects {
        for reference in &object.meta.owner_references {
            let owner = objects.iter().find(|other| other.meta.uid == reference.uid);
            assert_eq!(owner.map(|owner| owner.meta.name), Some(reference.name));
        }
    }
}

#[test]
fn manifests_include_ownership_cycles() {
    let mut document = blank();
    let one = add(&mut document, "ConfigMap", "one", None);
    let two = add(&mut document, "ConfigMap", "two", Some(one));
    change(&mut document, one, Change::AddOwner(Owner::Object(two)));
    change(&mut document, one, Change::AddOwner(Owner::Object(one)));
    let text = manifest(&document, "");
    assert_eq!(text.matches("\nkind: ConfigMap").count(), 2, "{text}");
}

#[test]
fn the_object_count_of_a_drawing_omits_its_namespace() {
    for (document, expected) in [(blank(), 0), (chain().0, 4)] {
        let stored = read_drawing(&stored_text(&document, 0).unwrap()).unwrap().0;
        assert_eq!([document.object_count(), stored.object_count], [expected; 2]);
    }
}

#[test]
fn claim_and_operator_are_exported_and_restored() {
    let (mut state, [.., pod, _]) = chain();
    change(&mut state, pod, Change::UseClaim("data".to_owned()));
    change(
        &mut state,
        pod,
        Change::TimedFinalizer("example.com/a".to_owned(), Some(Duration::from_secs(5))),
    );
    let scenario = state.to_scenario(&[], Cascade::Background);
    assert_eq!(scenario["finalizers"]["example.com/a"]["after"], "5s");

    assert!(manifest(&state, "").contains("claimName: data"));
    assert!(!state.is_unfiltered());
    let shared = SharedCluster {
        epoch: Some(state.epoch),
        ..SharedCluster::of_scenario(scenario.clone())
    };
    let restored = open(Inputs::of_shared(&shared)).initial_state();
    assert_eq!(restored.to_scenario(&[], Cascade::Background), scenario);
}

#[test]
fn environment_of_a_scenario_marks_it_as_unfiltered() {
    let is_unfiltered = |spec: serde_json::Value| {
        let pod = serde_json::json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "a", "namespace": "n" }, "spec": spec });
        let shared = SharedCluster::of_scenario(serde_json::json!({ "objects": [pod] }));
        open(Inputs::of_shared(&shared)).initial_state().is_unfiltered()
    };
    assert!(!is_unfiltered(serde_json::json!({ "nodeName": "node-1" })));
    assert!(is_unfiltered(
        serde_json::json!({ "containers": [{ "env": [{ "name": "A", "value": "b" }] }] })
    ));
}
