//! An action keeps its Pod when the cluster is edited, and when a link of an earlier release is opened.

use super::*;
use kubeloupe_engine::document::RunMoment;
use kubeloupe_formats::scenario::pod_names::CreatedPod;
use std::collections::BTreeMap;

fn reopened(editor: &Editor<Setup>) -> Editor<Setup> {
    let shared = SharedCluster::of_document(editor.document(), editor.moment).unwrap();
    Opened::of_shared(&read_link(&link(&shared).unwrap()).unwrap().unwrap()).editor
}

pub(super) fn edit_objects(editor: &mut Editor<Setup>, change: impl Fn(&mut Vec<Value>)) {
    editor.edit_all_versions(|setup| {
        let mut file = setup.applied_file().unwrap();
        change(file["objects"].as_array_mut().unwrap());
        setup.start = Start::of_applied_file(file).into();
    });
    editor.moment = RunMoment::START;
}

fn ended(lens: Lens, editor: Editor<Setup>) -> View {
    let mut view = View::new(lens, editor);
    view.seek(usize::MAX);
    view
}

/// The labels and the finalizers of each Pod, by its name.
fn pods(world: &World) -> BTreeMap<String, Value> {
    let text = |name| world.cluster().names.text(name);
    let pods = world
        .api()
        .objects()
        .filter(|object| world.cluster().is_kind(object.kind, ("", "Pod")));
    let pods = pods.map(|pod| {
        let labels = Value::from_iter(
            pod.meta
                .labels
                .iter()
                .map(|&(key, value)| (text(key), text(value))),
        );
        let finalizers = Value::from_iter(pod.meta.finalizers.iter().map(|&name| text(name)));
        (text(pod.meta.name).to_owned(), json!([labels, finalizers]))
    });
    pods.collect()
}

fn created(world: &World) -> Vec<String> {
    CreatedPod::all_in(world)
        .into_iter()
        .map(|pod| pod.shown_name)
        .collect()
}

fn assert_released_actions_find_their_pods(recordings: &str) {
    for (name, case) in serde_json::from_str::<BTreeMap<String, Value>>(recordings).unwrap() {
        println!("{name}");
        let lens = Lens::from_slug(case["lens"].as_str().unwrap()).unwrap();
        let recorded = || {
            case["pods"]
                .as_array()
                .unwrap()
                .iter()
                .map(|pod| (pod["name"].as_str().unwrap().to_owned(), pod))
        };
        let remaining = recorded().filter(|(_, pod)| pod["existsAtEnd"] == true);
        let remaining = BTreeMap::from_iter(remaining.map(|(pod_name, pod)| {
            let mut labels = pod["labels"].clone();
            // In an applied cluster, 83ed94b2 omitted this label of real Pods; see tests/upgrade/differences.md.
            if name.starts_with("manifests with Nodes: the second Pod of a DaemonSet")
                && case["hash"].as_str().unwrap().starts_with("#v4/")
            {
                labels["pod-template-generation"] = "1".into();
            }
            (pod_name, json!([labels, pod["finalizers"]]))
        }));
        // The sample's autoscaler allows five replicas, so it takes steps of its own and removes the sixth. The released
        // export lacks its bounds.
        let (mut at_end, is_autoscaled) = (remaining.clone(), name.starts_with("shop-cluster"));
        at_end.retain(|pod, _| !is_autoscaled || pod != "web-58c44d967-pf2rs");
        let assert_same_end = |editor, form: &str| {
            let world = ended(lens, editor).world();
            assert!(
                pods(&world).keys().eq(at_end.keys()),
                "{form}: {:?}",
                pods(&world)
            );
            let order = Vec::from_iter(recorded().map(|(name, _)| name));
            assert!(order.ends_with(&created(&world)), "{form}: {:?}", created(&world));
            world
        };

        let mut editor = restored(&of_link(case["hash"].as_str().unwrap()));
        let shown = pods(&View::new(lens, editor.clone()).world());
        if !is_autoscaled {
            assert_eq!(Value::from_iter(shown.into_keys()), case["podsAtLink"]);
        }
        assert_eq!(pods(&assert_same_end(editor.clone(), "link")), at_end);
        for (key, text) in case["storage"]["local"].as_object().unwrap() {
            if let Some(stored) = of_key(key, text) {
                assert_same_end(restored(&stored), key);
            }
        }
        if editor.document().scenario.applied_file().is_some() {
            let service = json!({ "apiVersion": "v1", "kind": "Service", "metadata": { "namespace": "default", "name": "added" }, "spec": { "selector": { "app": "added" }, "ports": [{ "port": 80 }] } });
            edit_objects(&mut editor, |objects| objects.push(service.clone()));
            assert_same_end(reopened(&editor), "edited link");
        }
        // The Expectations lens exports a Pod by its index.
        if lens != Lens::Expectations {
            let file = ScenarioSource::new("export.json", case["scenario"].as_str().unwrap());
            let mut run = ScenarioRun::owned(file.read(Lang::En).unwrap(), RunOptions::default());
            run.advance(u64::MAX);
            let (mut exported, mut remaining) = (pods(run.world()), remaining.clone());
            // If the file names no generated Pod, the last replacement has today's name.
            if run.world().api().generated_names().replacements.is_empty()
                && let Some(replacement) = created(run.world()).pop()
            {
                let recorded_name = recorded().next_back().unwrap().0;
                assert_eq!(exported.remove(&replacement), remaining.remove(&recorded_name));
            }
            assert_eq!(exported, remaining, "export");
        }
    }
}

#[test]
fn actions_of_5a8a844f_find_their_pods_after_an_upgrade() {
    assert_released_actions_find_their_pods(include_str!(
        "../../../../tests/compat/5a8a844f/pod-actions.json"
    ));
}

#[test]
fn actions_of_83ed94b2_find_their_pods_after_an_upgrade() {
    assert_released_actions_find_their_pods(include_str!(
        "../../../../tests/compat/83ed94b2/pod-actions.json"
    ));
}

#[test]
fn a_deletion_keeps_its_pod_until_that_is_edited_away() {
    let mut view = View::new(Lens::Deletion, cluster());
    let pod = created(&view.world()).remove(1);
    assert!(view.kubectl(&format!("kubectl delete pod {pod}")));
    view.seek(usize::MAX);
    let (mut editor, expected) = (view.editor(), pods(&view.world()));
    assert!(!expected.contains_key(&pod));

    let node = json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "added" } });
    edit_objects(&mut editor, |objects| objects.insert(0, node.clone()));
    for lens in LENSES {
        assert_eq!(pods(&ended(lens, reopened(&editor)).world()), expected);
    }

    edit_objects(&mut editor, |objects| {
        let deployment = objects.iter_mut().find(|object| object["kind"] == "Deployment");
        deployment.unwrap()["spec"]["replicas"] = 1.into();
    });
    for lens in LENSES {
        let skipped = match ended(lens, reopened(&editor)) {
            View::Deletion(lens) => lens.run().unwrap().skipped_actions(),
            View::Nodes(lens) => lens.skipped,
            View::Expectations(lens) => lens.session.skipped_actions(),
        };
        let causes = Vec::from_iter(skipped.iter().map(|action| action.cause(Lang::En)));
        assert_eq!(
            causes,
            [format!("Pod default/{pod} does not exist at that moment.")]
        );
    }
}
