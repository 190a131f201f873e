//! The lens follows the open document, and Next changes it.

use super::*;
use crate::cluster::Sample;
use crate::lenses::deletion::model::read_state;
use crate::lenses::nodes::loaded;
use crate::state::{Inputs, LensSource, Setup, Start};
use kubeloupe_engine::document::{Document, Editor, Operation};
use kubeloupe_formats::text::Lang::En;
use serde_json::json;
use std::rc::Rc;

struct HashLens {
    state: HashState,
    following: Following,
    editor: Editor<Setup>,
    /// The dump whose files can be read again.
    sample: Option<Sample>,
}

fn editor_of(start: Start) -> Editor<Setup> {
    Editor::new(Document::new(Setup::opened(start, false)))
}

fn first_sample() -> Start {
    Start::of_sample(Sample::BASIC, 37).unwrap()
}

fn shop() -> Start {
    Start::Observed(read_state(Inputs::of_sample(Sample::SHOP)).into())
}

impl HashLens {
    fn new(start: Start, sample: Option<Sample>) -> Self {
        let mut lens = HashLens {
            state: HashState::default(),
            following: Following::default(),
            editor: editor_of(start),
            sample,
        };
        lens.show();
        lens
    }

    /// Does what the hooks and the job do when the lens is shown.
    fn show(&mut self) {
        let (open, state) = (loaded(&self.editor), &mut self.state);
        self.following.show(&open.document, state, false);
        if state.load.is_none() {
            return;
        }
        let mut cluster = SimulatedCluster::new(&open).unwrap();
        while !cluster.advance() {}
        let load = LoadRequest::of_cluster(&open, Some(&cluster), self.sample.map(Inputs::of_sample), En);
        match load.and_then(|load| load.start(En).0.read_all()) {
            Ok(read) => state.open_cluster(Rc::new(cluster), read.workloads, read.notes),
            Err(cause) => state.show_absence(&cause),
        }
    }

    fn next(&mut self) {
        let Some(Suggestion::SetImage(requests)) = self.state.suggestion() else {
            panic!("Next does not act on the cluster");
        };
        self.state
            .cluster
            .clone()
            .unwrap()
            .act(&mut self.editor, requests);
        self.show();
    }

    fn try_image(&mut self, image: &str) {
        let workload = self.state.workload().unwrap();
        let old = format!("image: {}", workload.first_container("image").unwrap());
        let text = workload
            .text
            .as_ref()
            .unwrap()
            .replace(&old, &format!("image: {image}"));
        self.state.enter_text(&text, En);
        assert_eq!(self.image(), image);
    }

    fn image(&self) -> &str {
        self.state.workload().unwrap().first_container("image").unwrap()
    }

    fn relation(&self) -> Option<Relation> {
        let hashed = HashedTemplate::new(self.state.workload().unwrap(), self.state.minor, None).unwrap();
        Relation::of(&self.state, &hashed.result)
    }
}

#[test]
fn next_rolls_the_first_sample_out_to_the_name_that_is_shown() {
    let mut lens = HashLens::new(first_sample(), None);
    assert_eq!(lens.state.workload().unwrap().title(), "Deployment shop/web");
    assert_eq!(lens.relation(), Some(Relation::OtherName("web-1".into())));
    let image = lens.image().to_owned();

    lens.next();
    assert!(lens.image().ends_with(":next") && !lens.state.has_edits());
    assert_eq!(lens.relation(), Some(Relation::Replaces("web-1".into())));
    let Some(CompareWith::Workload(other)) = lens.state.compare_with else {
        panic!("the new template is not compared");
    };
    assert_eq!(lens.state.workloads[other].title(), "ReplicaSet shop/web-1");
    let text = |index: usize| saved::manifest_json(&lens.state.workloads[index])["spec"].to_string();
    assert_eq!(
        text(other).replace(&image, lens.image()),
        text(lens.state.selected)
    );
    assert_eq!(lens.state.suggestion(), None);

    lens.editor.undo();
    lens.show();
    assert_eq!(lens.image(), image);
}

#[test]
fn trial_edit_stays_until_a_later_action_or_another_cluster() {
    let mut lens = HashLens::new(first_sample(), None);
    lens.try_image("trial:1");
    lens.show();
    assert_eq!(lens.relation(), Some(Relation::Trial));

    let scale =
        json!({ "scale": { "kind": "Deployment", "namespace": "shop", "name": "web", "replicas": 3 } });
    lens.editor.act(Operation::Requests(vec![scale]));
    lens.show();
    assert!(!lens.state.has_edits());

    lens.try_image("trial:2");
    lens.editor = editor_of(Start::blank("Empty".into(), 37));
    lens.show();
    assert!(lens.state.workloads.is_empty());
    assert_eq!(lens.state.absence.as_deref(), Some(tr!(En, hash_no_workloads)));
}

#[test]
fn dump_without_its_files_says_so_and_shows_no_sample() {
    let HashLens { state, .. } = HashLens::new(shop(), None);
    assert!(state.workloads.is_empty() && state.is_from_cluster);
    assert_eq!(state.absence.as_deref(), Some(tr!(En, hash_no_cluster_templates)));
    assert!(state.saved(37).source == LensSource::Cluster);
}

#[test]
fn dump_gets_the_new_image_in_its_whole_template() {
    let mut lens = HashLens::new(shop(), Some(Sample::SHOP));
    let before = lens.state.workload().unwrap().clone();
    let (old, new) = (lens.image().to_owned(), lens.state.collision_image());
    lens.next();
    let text = |workload: &Workload| saved::manifest_json(workload)["spec"].to_string();
    assert_eq!(
        text(lens.state.workload().unwrap()),
        text(&before).replacen(
            &format!("\"image\":\"{old}\""),
            &format!("\"image\":\"{new}\""),
            1
        )
    );
    assert!(
        matches!(lens.relation(), Some(Relation::FilteredName(_))),
        "{:?}",
        lens.relation()
    );
}

#[test]
fn dump_loses_deleted_workloads_and_gains_created_ones() {
    let mut lens = HashLens::new(shop(), Some(Sample::SHOP));
    let template = json!({ "metadata": { "labels": { "app": "new" } }, "spec": { "containers": [{ "name": "new", "image": "new:1" }] } });
    lens.editor.act(Operation::Requests(vec![
        json!({ "delete": { "kind": "Deployment", "namespace": "shop", "name": "web" } }),
        json!({ "create": {
            "apiVersion": "apps/v1", "kind": "Deployment", "metadata": { "namespace": "shop", "name": "new" },
            "spec": { "selector": { "matchLabels": { "app": "new" } }, "template": template },
        } }),
    ]));
    lens.show();
    let titles = Vec::from_iter(lens.state.workloads.iter().map(|workload| workload.title()));
    let has = |title: &str| titles.iter().any(|other| other == title);
    assert!(
        has("Deployment shop/api") && !has("Deployment shop/web"),
        "{titles:?}"
    );
    assert_eq!((lens.image(), lens.relation()), ("new:1", None));
}

#[test]
fn requested_templates_stay_until_the_document_changes() {
    let mut editor = editor_of(first_sample());
    let (mut following, mut state) = (Following::after_request(), HashState::default());
    following.note(&editor.document().clone().into());
    following.show(&editor.document().clone().into(), &mut state, false);
    assert!(state.has_only_samples());
    editor.act(Operation::Wait);
    following.show(&editor.document().clone().into(), &mut state, false);
    assert!(state.is_from_cluster && !state.has_only_samples());
}

#[test]
fn trial_edit_names_a_new_replica_set_only_if_its_hash_is_new() {
    let mut lens = HashLens::new(first_sample(), None);
    let text = lens.state.workload().unwrap().text.clone().unwrap();
    lens.state
        .enter_text(&text.replacen("\nspec:\n", "\nspec:\n  replicas: 9\n", 1), En);
    assert_eq!(lens.relation(), Some(Relation::SameHash));

    lens.state.discard_edits();
    lens.next();
    let (older, workload) = (lens.image().to_owned(), lens.state.workload().unwrap());
    let cluster = lens.state.cluster.clone().unwrap();
    cluster.act(&mut lens.editor, cluster.set_image(workload, "web:3").unwrap());
    lens.show();
    for (image, relation) in [
        ("web:4", Relation::Trial),
        ("web:3", Relation::SameHash),
        (&older, Relation::OlderName),
    ] {
        lens.try_image(image);
        assert_eq!(lens.relation(), Some(relation), "{image}");
    }
}
