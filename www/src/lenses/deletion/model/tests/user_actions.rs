use super::*;
use kubeloupe_core::object::ObjectMeta;
use kubeloupe_engine::document::initial::apply;
use serde_json::json;

const FINALIZER: &str = "example.com/hold";

/// The ConfigMaps `a`, `b` and `c`. `a` has a finalizer.
fn config_maps() -> (Opened, [ObjectId; 3]) {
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

fn stored(workspace: &Opened, id: ObjectId) -> ObjectMeta {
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
        let edited = Opened::of_state(edited.state);
        assert!(
            workspace
                .kubectl_for(&action)
                .unwrap()
                .starts_with("kubectl patch configmap a -n n")
        );
        perform(&mut workspace, &action).unwrap();
        let metadata = |workspace: &Opened, meta: ObjectMeta| {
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
    let shared = workspace.shared();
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
    workspace.start_over();
    assert_eq!(workspace.source().catalog.object_count(), count);
}

#[test]
fn action_at_an_earlier_step_keeps_later_ones_in_the_export() {
    let (mut workspace, [a, b, c]) = config_maps();
    workspace.start_deletion(&[a], Cascade::Background);
    for (position, id, expected, repeated) in
        [(usize::MAX, b, &["a", "b"][..], 0), (1, c, &["a", "c", "b"], 1)]
    {
        simulate(&mut workspace, position);
        perform(&mut workspace, &MenuAction::Delete(id, Cascade::Background)).unwrap();
        let file: serde_json::Value = workspace.export().parse().unwrap();
        let deleted = file["actions"]
            .as_array()
            .unwrap()
            .iter()
            .map(|action| &action["delete"]["name"]);
        assert_eq!(Vec::from_iter(deleted), expected);
        assert_eq!(workspace.editor.repeated_actions().len(), repeated);
    }
    play_to_end(&mut workspace);
    assert_eq!([b, c].map(|id| workspace.status(id)), [ObjectStatus::Deleted; 2]);
    assert_eq!(digest(&open_link(&workspace.shared())), digest(&workspace));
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
        simulate(&mut workspace, position);
        workspace.act(Operation::Requests(vec![request.clone()]));
        let text = workspace.export();
        let scenario = kubeloupe_engine::scenario_file::ScenarioFile::new("", text)
            .read()
            .unwrap();
        let mut run = kubeloupe_engine::Run::from_scenario(scenario.into(), ());
        while !run.advance(1000).unwrap() {}
        run.seek(run.action_positions()[1]).unwrap();
        assert_eq!(progress(run.world()), progress(workspace.world()), "{position}");
        workspace.start_deletion(&[web], Cascade::Foreground);
    }
}

#[test]
fn link_keeps_a_change_of_the_schedule() {
    let (mut workspace, _) = delete_web(Cascade::Foreground);
    let fair = {
        simulate(&mut workspace, 60);
        digest(&workspace)
    };
    seek(&mut workspace, 20);
    workspace.act(Operation::Schedule(Schedule::Random));
    simulate(&mut workspace, 60);
    let shared = workspace.shared();
    assert_ne!(digest(&workspace), fair);
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}

fn failed_web() -> Opened {
    let start = Start::of_sample(Sample::BASIC, 37).unwrap();
    let mut opened = Opened::new(start);
    let outage = serde_json::json!({ "fault": { "zoneOutage": { "zone": "zone-a" } } });
    opened.act(Operation::Requests(vec![outage]));
    play_to_end(&mut opened);
    opened
}

#[test]
fn a_failure_that_the_user_has_caused_is_diagnosed_only_as_the_cause_of_another_problem() {
    let mut opened = failed_web();
    let revised = revise(&opened).unwrap();
    assert!(revised.omission(Lang::En).is_some() && revised.findings.unwrap().list().is_empty());

    let web = target_of(&opened, Sample::BASIC);
    perform(&mut opened, &MenuAction::Delete(web, Cascade::Foreground)).unwrap();
    play_to_end(&mut opened);
    let text = revise(&opened).unwrap().findings.unwrap().findings.text(Lang::En);
    assert!(
        text.contains("Unknown") && !text.contains("was not read"),
        "{text}"
    );
}

#[test]
fn a_workload_gets_one_budget_from_its_menu() {
    let mut opened = failed_web();
    let add = MenuAction::AddBudget(target_of(&opened, Sample::BASIC));
    perform(&mut opened, &add).unwrap();
    assert_eq!(opened.world().clone().budgets(None)[0].status.desired_healthy, 1);
    assert!(perform(&mut opened, &add).is_err());
}

#[test]
fn an_unrelated_action_keeps_the_outage_of_a_deletion() {
    let (mut opened, web) = delete_web(Cascade::Background);
    let expected = forecast(&opened, web, Cascade::Background).impact.outages.len();
    play_to_end(&mut opened);
    let scale = serde_json::json!({ "scale": { "kind": "Deployment", "namespace": "shop", "name": "api", "replicas": 4 } });
    opened.act(Operation::Requests(vec![scale]));
    play_to_end(&mut opened);
    assert_eq!(
        (revise(&opened).unwrap().outcomes.impact.outages.len(), expected),
        (1, 1)
    );
}

#[test]
fn the_verdict_covers_all_of_the_users_deletions() {
    use crate::lenses::deletion::panel::revised_verdict;
    use kubeloupe_formats::forecast::internal::HarmVerdict::{CannotTell, Harmful};

    let mut workspace = open_full_dump();
    let catalog = &workspace.source().catalog;
    let redis = catalog.find("StatefulSet", "db", "redis").unwrap();
    let mut configs = catalog.objects().filter(|&id| {
        catalog.kind_of(id) == "ConfigMap"
            && catalog.namespace_of(id).starts_with("kube-")
            && catalog.name_of(id) == "kube-root-ca.crt"
    });
    let [one, other] = [(); 2].map(|()| configs.next().unwrap());
    drop(configs);
    for (first, second, expected) in [
        (redis, one, Harmful),
        (one, redis, Harmful),
        (one, other, CannotTell),
    ] {
        workspace.start_deletion(&[first], Cascade::Background);
        let planned = forecast(&workspace, first, Cascade::Background);
        play_to_end(&mut workspace);
        perform(&mut workspace, &MenuAction::Delete(second, Cascade::Background)).unwrap();
        play_to_end(&mut workspace);
        let revised = revise(&workspace).unwrap().outcomes;
        let (badge, reasons) = revised_verdict(&revised, Some(&planned), Lang::En).unwrap();
        assert_eq!(badge.0, expected, "{reasons}");
        assert_eq!(
            revised_verdict(&revised, None, Lang::En).is_some(),
            expected == Harmful
        );
    }
}
