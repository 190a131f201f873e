//! The controllers keep a drawing in the state in which it was drawn.

use super::*;
use crate::cluster::ObjectStatus;
use crate::lenses::deletion::model::{MenuAction, owner_of};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_engine::document::{Editor, Operation};
use kubeloupe_figures::figure::{DeletionPicture, Overlays, Scope, Step, Viewport};
use kubeloupe_figures::picture::{Ink, Shape};
use serde_json::json;

/// Draws each object below the previous one of another kind, and loads the cluster after each edit.
fn drawn(objects: &[(&str, &str)]) -> Opened {
    let (mut opened, mut owners) = (
        Opened::new(Start::blank("drawn".to_owned(), 37)),
        Vec::<(&str, &str)>::new(),
    );
    for &(kind, name) in objects {
        owners.pop_if(|owner| owner.0 == kind);
        let owner = owners
            .last()
            .map(|&(kind, name)| owner_of(opened.source(), find(&opened, kind, name)));
        let node = if kind == "Pod" {
            opened.source().node_for_drawn_pod()
        } else {
            ""
        }
        .to_owned();
        let draft = Draft {
            owner,
            node,
            ..draft(&opened.initial_state(), kind, "default", name)
        };
        opened = edit(&opened, Edit::Add(draft.into())).unwrap();
        owners.push((kind, name));
    }
    opened
}

fn edit(opened: &Opened, edit: Edit) -> Result<Opened, Rejection> {
    let setup = edited(&opened.editor.document().scenario, opened.source(), edit)?.setup;
    Ok(Opened::of_editor(Editor::new(Document::new(setup))))
}

fn find(opened: &Opened, kind: &str, name: &str) -> ObjectId {
    opened.source().catalog.find(kind, "default", name).expect(name)
}

/// The names of the Pods at the end of the run.
fn final_pods(opened: &mut Opened) -> Vec<String> {
    opened.play(|run| while !run.run_ahead(64).unwrap() {});
    opened.show(usize::MAX, None, 1).unwrap();
    let catalog = &opened.source().catalog;
    let pods = catalog
        .objects()
        .filter(|&id| catalog.kind_of(id) == "Pod" && opened.status(id) == ObjectStatus::Exists);
    pods.map(|id| catalog.name_of(id).to_owned()).collect()
}

const TREE: [(&str, &str); 4] = [
    ("Deployment", "web"),
    ("ReplicaSet", "web-1"),
    ("Pod", "web-1-a"),
    ("Pod", "web-1-b"),
];

#[test]
fn drawing_shows_only_what_was_drawn() {
    for count in 1..=TREE.len() {
        let opened = drawn(&TREE[..count]);
        let catalog = &opened.source().catalog;
        let shown = catalog.objects().filter(|&id| catalog.kind_of(id) != "Namespace");
        assert_eq!(
            Vec::from_iter(shown.map(|id| (catalog.kind_of(id), catalog.name_of(id)))),
            TREE[..count]
        );
        assert!(opened.source().notes.is_empty() && opened.findings().unwrap().list().is_empty());
    }
}

#[test]
fn scaling_adds_one_pod_and_a_deleted_pod_comes_back() {
    let mut opened = drawn(&TREE);
    let scale =
        json!({ "scale": { "kind": "Deployment", "namespace": "default", "name": "web", "replicas": 3 } });
    opened.act(Operation::Requests(vec![scale]));
    let pods = final_pods(&mut opened);
    assert!(
        pods.len() == 3 && pods.starts_with(&["web-1-a", "web-1-b"].map(String::from)),
        "{pods:?}"
    );

    opened.start_deletion(&[find(&opened, "Pod", "web-1-a")], Cascade::Background);
    let pods = final_pods(&mut opened);
    assert!(pods.len() == 2 && pods[0] == "web-1-b", "{pods:?}");
}

#[test]
fn object_that_a_controller_created_cannot_be_edited() {
    let template = json!({ "metadata": { "labels": { "a": "b" } }, "spec": { "containers": [{ "name": "a", "image": "a" }] } });
    let set = json!({ "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": { "name": "db", "namespace": "default" }, "spec": { "selector": { "matchLabels": { "a": "b" } }, "template": template } });
    let opened = Opened::new(Start::of_applied_file(
        json!({ "kubeloupe": "v2", "objects": [set] }),
    ));
    let rename = |kind, name| {
        let key = MenuAction::key(opened.source(), find(&opened, kind, name)).unwrap();
        edit(&opened, Edit::Change(key, Change::Name("cache".to_owned())))
    };
    assert_eq!(
        rename("Pod", "db-0").err().unwrap().reason,
        RejectionReason::NotDrawn
    );
    assert_eq!(final_pods(&mut rename("StatefulSet", "db").unwrap()), ["cache-0"]);
}

#[test]
fn default_sample_is_at_rest_and_has_no_verdict() {
    let opened = Opened::new(Start::of_sample(Sample::BASIC, 37).unwrap());
    assert!(opened.source().notes.is_empty() && !opened.source().is_snapshot());
    assert!(!crate::state::is_private(opened.editor.document()));
    let catalog = &opened.source().catalog;
    assert_eq!(
        catalog
            .objects()
            .filter(|&id| catalog.kind_of(id) != "Namespace")
            .count(),
        7
    );
}

#[test]
fn drawn_pods_run_on_existing_nodes() {
    let opened = drawn(&TREE);
    let key = MenuAction::key(opened.source(), find(&opened, "Pod", "web-1-a")).unwrap();
    let opened = edit(&opened, Edit::Change(key, Change::UseClaim("data".to_owned()))).unwrap();
    for name in ["web-1-a", "web-1-b"] {
        let source = opened.source();
        let object = source
            .catalog
            .get(find(&opened, "Pod", name))
            .object
            .as_ref()
            .unwrap();
        let pod = kubeloupe_formats::wire::object_json(&source.cluster, source.epoch, &[], object);
        assert_eq!(pod["status"]["phase"], "Running", "{pod}");
        assert!(
            pod["spec"]["nodeName"].as_str().unwrap().starts_with("zone-"),
            "{pod}"
        );
    }
}

#[test]
fn zones_add_no_key_step_and_no_time_to_a_deletion() {
    for cascade in [Cascade::Background, Cascade::Foreground, Cascade::Orphan] {
        let [without, with] = [
            Start::sample_without_nodes(),
            Start::of_sample(Sample::BASIC, 37).unwrap(),
        ]
        .map(|start| {
            let mut opened = Opened::new(start);
            let web = opened.source().catalog.find("Deployment", "shop", "web").unwrap();
            opened.start_deletion(&[web], cascade);
            let (pods, run) = (final_pods(&mut opened), opened.run().unwrap());
            (
                pods,
                run.key_steps().count(run.length()),
                run.now(),
                opened.source().catalog.object_count(),
            )
        });
        assert_eq!(with, without, "{cascade:?}");
    }
}

#[test]
fn a_provided_node_is_shown_once_an_action_names_it() {
    let node = json!({ "node": "zone-a-01" });
    let scale = json!({ "kind": "Deployment", "namespace": "shop", "name": "web", "replicas": 3 });
    for (request, expected) in [
        (json!({ "scale": scale }), &[][..]),
        (json!({ "cordon": node }), &["zone-a-01"]),
        (json!({ "fault": { "nodeOutage": node } }), &["zone-a-01"]),
    ] {
        let mut opened = Opened::new(Start::of_sample(Sample::BASIC, 37).unwrap());
        let is_down = request["fault"].is_object();
        opened.act(Operation::Requests(vec![request]));
        final_pods(&mut opened);
        let (mut picture, run, catalog) = (
            DeletionPicture::default(),
            opened.run().unwrap(),
            &opened.source().catalog,
        );
        picture.select(opened.initial_world(), Scope::default()).unwrap();
        picture.include_run(run.world(), run.key_steps()).unwrap();
        let nodes = picture
            .uids()
            .map(|uid| catalog.by_uid(uid).unwrap())
            .filter(|&id| catalog.kind_of(id) == "Node");
        assert_eq!(Vec::from_iter(nodes.map(|id| catalog.name_of(id))), expected);

        let viewport = Viewport {
            width: 1280.0,
            height: None,
            interactive: true,
        };
        let drawing = picture.draw(
            Step::before_playback(run.world()),
            &Overlays::default(),
            viewport,
            Lang::En,
        );
        for name in expected {
            let mut groups = drawing.groups.iter();
            let node = groups
                .find(|group| group.subject == Some(format!("Node {name}")))
                .unwrap();
            let is_heartbeat = |shape: &Shape| matches!(shape, Shape::Path { stroke: Some(stroke), .. } if stroke.ink == Ink::Kept);
            assert_eq!(node.shapes.iter().any(is_heartbeat), !is_down);
        }
    }
}

#[test]
fn a_pod_that_is_added_during_a_run_is_scheduled() {
    let mut opened = drawn(&[]);
    let pod = Draft {
        node: opened.source().node_for_drawn_pod().to_owned(),
        ..draft(&opened.initial_state(), "Pod", "default", "late")
    };
    let operation = opened.menu_request(&MenuAction::Create(pod.into())).unwrap();
    opened.act(operation);
    assert_eq!(final_pods(&mut opened), ["late"]);
    let (source, world) = (opened.source(), opened.world());
    let key = MenuAction::key(source, find(&opened, "Pod", "late")).unwrap();
    let pod = kubeloupe_formats::manifest::current(world, source.epoch, world.api().get(&key).unwrap());
    assert_eq!(pod["spec"]["nodeName"], "zone-a-01");
}
