//! A stored cluster opens as it was left, but without its private values.

use super::*;
use crate::lenses::deletion::model::StoredDrawing;
use crate::stored::read_drawing;
use kubeloupe_engine::document::UserAction;

const PRIVATE_VALUE: &str = "canary";
const MANIFESTS: &str = "
apiVersion: apps/v1
kind: Deployment
metadata: { name: first, annotations: { example.com/token: canary-1 } }
spec:
  replicas: 2
  selector: { matchLabels: { app: first } }
  template:
    metadata: { labels: { app: first } }
    spec: { containers: [{ name: first, image: 'first:1', env: [{ name: PASSWORD, value: canary-2 }] }] }
";
const INPUTS: [&str; 9] = [
    "kubectl create deployment web --image=web:1 --replicas=2",
    "kubectl scale deployment first --replicas=3",
    "kubectl set env deployment/first PASSWORD=canary-NUMBER",
    "kubectl annotate deployment first --overwrite kubernetes.io/change-cause=canary-NUMBER",
    "kubectl run box-NUMBER --image=busybox -- echo canary-NUMBER",
    "kubectl create secret generic login-NUMBER --from-literal=password=canary-NUMBER",
    "kubectl create configmap settings-NUMBER --from-literal=key=canary-NUMBER; sleep 3; kubectl delete pods -l app=first",
    "kubectl delete deployment web --cascade=foreground",
    "kubectl taint node zone-a-01 a=b:NoExecute",
];

fn manifests() -> Editor<Setup> {
    let mut setup = Setup::new(Start::of_manifests(MANIFESTS, true).unwrap());
    setup.settings.expectations.single = true;
    Editor::new(Document::new(setup))
}

fn stored_text(editor: &Editor<Setup>) -> String {
    let saved = SavedState {
        cluster: SharedCluster::of_document(editor.document(), editor.moment).ok(),
        ..SavedState::default()
    };
    StoredDrawing::new(saved, "Mine".to_owned(), 1).text().unwrap()
}

fn reopen(text: &str) -> Editor<Setup> {
    let shared = read_drawing(text).unwrap().0.saved.cluster.unwrap();
    shared.editor(shared.start().unwrap(), Lang::En).unwrap()
}

/// The objects at the shown moment and at the end of the run.
fn shown_and_last_objects(lens: Lens, editor: Editor<Setup>) -> [Vec<String>; 2] {
    let mut view = View::new(lens, editor);
    let shown = objects(&view.world(), true);
    view.seek(usize::MAX);
    [shown, objects(&view.world(), true)]
}

#[test]
fn random_work_survives_reloads_without_its_private_values() {
    let is_exhaustive = std::env::var_os("KUBELOUPE_EXHAUSTIVE").is_some();
    let mut compared_actions = 0;
    for seed in 0..if is_exhaustive { 30 } else { 3 } {
        let mut random = Random::new(seed);
        let mut lens = LENSES[seed as usize % 3];
        let mut view = View::new(lens, manifests());
        for number in 0..20 {
            let mut editor = view.editor();
            match if number % 5 == 4 { 8 } else { random.below(8) } {
                0..4 => {
                    let input = INPUTS[random.below(INPUTS.len())];
                    view.kubectl(&input.replace("NUMBER", &number.to_string()));
                }
                4 => view.click(&mut random),
                5 => view.seek([random.below(200), usize::MAX][random.below(2)]),
                6 => {
                    lens = LENSES[random.below(3)];
                    view = View::new(lens, editor);
                }
                7 => {
                    editor.undo();
                    view = View::new(lens, editor);
                }
                _ => {
                    let text = stored_text(&editor);
                    let context = format!("seed {seed}, gesture {number}, {lens:?}: {text}");
                    assert!(!text.contains(PRIVATE_VALUE), "{context}");
                    let reopened = reopen(&text);
                    let places = |editor: &Editor<Setup>| {
                        let actions = editor.document().actions.iter();
                        (Vec::from_iter(actions.map(UserAction::moment)), editor.moment)
                    };
                    assert_eq!(places(&reopened), places(&editor), "{context}");
                    compared_actions += editor.document().actions.len();
                    assert_eq!(
                        shown_and_last_objects(lens, reopened.clone()),
                        shown_and_last_objects(lens, editor),
                        "{context}"
                    );
                    view = View::new(lens, reopened);
                }
            }
        }
    }
    assert!(compared_actions > 20, "{compared_actions}");
}

#[test]
fn a_stored_cluster_counts_the_objects_that_commands_create() {
    let blank = Setup::new(Start::blank(
        String::new(),
        kubeloupe_core::versions::DEFAULT_MINOR,
    ));
    let mut view = View::new(Lens::Deletion, Editor::new(Document::new(blank)));
    for command in [
        "kubectl create deployment web --image=web:1",
        "kubectl create configmap settings",
        "kubectl delete configmap settings",
        "kubectl create configmap settings",
    ] {
        assert!(view.kubectl(command), "{command}");
        view.seek(usize::MAX);
    }
    let stored = read_drawing(&stored_text(&view.editor())).unwrap().0;
    assert_eq!((stored.object_count, stored.action_count()), (2, 4));
}
