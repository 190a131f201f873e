use super::*;
use kubeloupe_core::object::ObjectMeta;
use serde_json::json;

const FINALIZER: &str = "example.com/hold";

/// The ConfigMaps `a`, `b` and `c`. `a` has a finalizer.
fn config_maps() -> (Workspace, [ObjectId; 3]) {
    let config_map = |name: &str, finalizers: &[&str]| {
        let metadata = json!({ "name": name, "namespace": "n", "uid": name, "finalizers": finalizers, "labels": { "old": "1" } });
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata })
    };
    let items = [
        config_map("a", &[FINALIZER]),
        config_map("b", &[]),
        config_map("c", &[]),
    ];
    let list = json!({ "apiVersion": "v1", "kind": "List", "items": items });
    let workspace = open(Inputs::one("dump", list.to_string().into_bytes()));
    let ids = ["a", "b", "c"].map(|name| workspace.source().catalog.find("ConfigMap", "n", name).unwrap());
    (workspace, ids)
}

fn stored(workspace: &Workspace, id: ObjectId) -> ObjectMeta {
    let key = MenuAction::key(workspace.source(), id).unwrap();
    workspace.world().api().get(&key).unwrap().meta.clone()
}

#[test]
fn request_has_the_same_result_as_the_edit() {
    let (initial, [a, b, _]) = config_maps();
    for change in [
        Change::AddFinalizer("example.com/more".to_owned()),
        Change::RemoveFinalizer(FINALIZER.to_owned()),
        Change::Labels(vec![("new".to_owned(), "2".to_owned())]),
        Change::AddOwner(owner_of(initial.source(), b)),
    ] {
        let (mut workspace, _) = config_maps();
        let (action, before) = (MenuAction::Change(a, change), stored(&workspace, a));
        let edited = apply(
            &workspace.initial_state(),
            &action.to_edit(workspace.source()).unwrap(),
        )
        .unwrap();
        let edited = prepare(Workspace::from_initial_state(edited.state));
        assert!(
            workspace
                .kubectl_for(&action)
                .unwrap()
                .starts_with("kubectl patch configmap a -n n")
        );
        perform(&mut workspace, &action).unwrap();
        let metadata = |workspace: &Workspace, meta: ObjectMeta| {
            let meta = ObjectMeta {
                resource_version: 0,
                ..meta
            };
            kubeloupe_formats::wire::metadata(&workspace.world().cluster().names, &meta, |_| json!(null))
        };
        let requested = metadata(&workspace, stored(&workspace, a));
        assert_eq!(requested, metadata(&edited, stored(&edited, a)), "{action:?}");
        assert_ne!(requested, metadata(&workspace, before));
    }
}

#[test]
fn created_dependent_is_collected_with_its_owner() {
    let (mut workspace, [_, b, _]) = config_maps();
    let draft = Draft {
        kind: KindDraft::Known(kind_choices(&workspace.source().cluster, "Secret")[0].id),
        namespace: "n".to_owned(),
        name: "new".to_owned(),
        node: String::new(),
        owner: Some(owner_of(workspace.source(), b)),
        makes_namespace: false,
    };
    perform(&mut workspace, &MenuAction::Create(Box::new(draft))).unwrap();
    let created = workspace.last_written().unwrap();
    assert_eq!(
        stored(&workspace, created).owner_references[0].controller,
        Some(true)
    );
    perform(&mut workspace, &MenuAction::Delete(b, Cascade::Background)).unwrap();
    play_to_end(&mut workspace);
    assert_eq!(workspace.status(created), ObjectStatus::Deleted);
    let shared = workspace
        .shared(&[], Cascade::Background, Schedule::Fair)
        .unwrap();
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}

#[test]
fn rejected_action_starts_no_run() {
    let (mut workspace, [a, ..]) = config_maps();
    let mut message = |action| {
        perform(&mut workspace, &action)
            .unwrap_err()
            .reason
            .message(Lang::En)
    };
    assert_eq!(
        message(MenuAction::Recreate(a)),
        "configmaps \"a\" already exists"
    );
    assert!(message(MenuAction::Change(a, Change::Name("z".to_owned()))).contains("not an API request"));
    assert!(message(MenuAction::Change(a, Change::RemoveOwner(0))).contains("no longer exists"));
    assert!(message(MenuAction::Delete(ObjectId(99), Cascade::Orphan)).contains("no longer exists"));
    assert!(workspace.run().is_none());
}

#[test]
fn recreated_object_gets_its_own_entry_until_the_run_ends() {
    let (mut workspace, [a, b, _]) = config_maps();
    let count = workspace.source().catalog.object_count();
    perform(&mut workspace, &MenuAction::Delete(a, Cascade::Background)).unwrap();
    play_to_end(&mut workspace);
    assert_eq!(workspace.status(a), ObjectStatus::Finalizing);
    perform(
        &mut workspace,
        &MenuAction::Change(a, Change::RemoveFinalizer(FINALIZER.to_owned())),
    )
    .unwrap();
    let before = workspace.run().unwrap().position();
    perform(&mut workspace, &MenuAction::Recreate(a)).unwrap();
    let new = workspace.last_written().unwrap();
    assert_eq!(
        (workspace.status(a), workspace.status(new)),
        (ObjectStatus::Deleted, ObjectStatus::Exists)
    );
    assert_eq!(workspace.source().catalog.object_count(), count + 1);
    assert_eq!(workspace.initial_state().objects.len(), count);
    seek(&mut workspace, before);
    assert_eq!(workspace.status(new), ObjectStatus::NotCreated);
    let add_deleted_owner = MenuAction::Change(b, Change::AddOwner(owner_of(workspace.source(), a)));
    assert_eq!(
        perform(&mut workspace, &add_deleted_owner).unwrap_err().reason,
        RejectionReason::Gone
    );
    workspace.end_run();
    assert_eq!(workspace.source().catalog.object_count(), count);
}

#[test]
fn action_at_an_earlier_step_replaces_later_ones_in_the_export() {
    let (mut workspace, [a, b, c]) = config_maps();
    let deleted = |workspace: &Workspace| -> Vec<_> {
        let text = scenario_text(&workspace.document(&[a], Cascade::Background, Schedule::Fair));
        serde_json::from_str::<serde_json::Value>(&text).unwrap()["actions"]
            .as_array()
            .unwrap()
            .iter()
            .map(|action| action["delete"]["name"].clone())
            .collect()
    };
    workspace.start_deletion(&[a], Cascade::Background).unwrap();
    for (position, id, expected) in [
        (usize::MAX, b, &["a", "b"][..]),
        (1, c, &["a", "c"]),
        (0, b, &["b"]),
    ] {
        simulate(&mut workspace, Schedule::Fair, position);
        perform(&mut workspace, &MenuAction::Delete(id, Cascade::Background)).unwrap();
        assert_eq!(deleted(&workspace), expected);
    }
}

#[test]
fn a_request_in_place_of_the_planned_deletion_survives_a_link() {
    let (mut workspace, [a, b, _]) = config_maps();
    let create = |workspace: &Workspace, name: &str| {
        MenuAction::Create(Box::new(Draft {
            kind: KindDraft::Known(kind_choices(&workspace.source().cluster, "Secret")[0].id),
            namespace: "n".to_owned(),
            name: name.to_owned(),
            node: String::new(),
            owner: None,
            makes_namespace: false,
        }))
    };
    workspace.start_deletion(&[b], Cascade::Orphan).unwrap();
    play_to_end(&mut workspace);
    for (position, name) in [(usize::MAX, "late"), (0, "early")] {
        seek(&mut workspace, position);
        let action = create(&workspace, name);
        perform(&mut workspace, &action).unwrap();
        play_to_end(&mut workspace);
    }
    assert_eq!(workspace.added_objects().len(), 1);
    assert!(!workspace.has_changed_initial_objects());
    let shared = workspace.shared(&[b], Cascade::Orphan, Schedule::Fair).unwrap();
    let opened = open_link(&shared);
    assert_eq!(opened.added_objects().len(), 1);
    assert_eq!(
        opened.run().unwrap().position(),
        workspace.run().unwrap().position()
    );

    perform(
        &mut workspace,
        &MenuAction::Change(a, Change::RemoveFinalizer(FINALIZER.to_owned())),
    )
    .unwrap();
    assert!(workspace.has_changed_initial_objects());
}

#[test]
fn export_keeps_a_request_at_each_step_of_a_deletion() {
    let (mut workspace, web) = delete_web(Cascade::Foreground);
    let request =
        json!({ "scale": { "kind": "Deployment", "namespace": "shop", "name": "api", "replicas": 1 } });
    let progress = |world: &kubeloupe_core::sim::World| {
        let text = |name| world.cluster().names.text(name).to_owned();
        let objects = world.api().objects();
        let objects = objects.map(|object| (text(object.meta.name), object.meta.finalizers.len()));
        std::collections::BTreeSet::from_iter(objects)
    };
    for position in 1..40 {
        simulate(&mut workspace, Schedule::Fair, position);
        workspace.perform(&request).unwrap();
        let text = scenario_text(&workspace.document(&[web], Cascade::Foreground, Schedule::Fair));
        let scenario = kubeloupe_engine::ScenarioFile::new("", text).read().unwrap();
        let mut run = kubeloupe_engine::Run::from_scenario(scenario.into(), ());
        while !run.advance(1000).unwrap() {}
        run.seek(run.action_positions()[1]).unwrap();
        assert_eq!(progress(run.world()), progress(workspace.world()), "{position}");
        workspace.start_deletion(&[web], Cascade::Foreground).unwrap();
    }
}

#[test]
fn link_keeps_a_change_of_the_schedule() {
    let (mut workspace, web) = delete_web(Cascade::Foreground);
    seek(&mut workspace, 20);
    workspace
        .play(|run| run.change_schedule(Schedule::Random))
        .unwrap()
        .unwrap();
    simulate(&mut workspace, Schedule::Random, 60);
    let shared = workspace
        .shared(&[web], Cascade::Foreground, Schedule::Random)
        .unwrap();
    assert_eq!(chosen(&shared), json!([[20, { "schedule": "random" }]]));
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}
