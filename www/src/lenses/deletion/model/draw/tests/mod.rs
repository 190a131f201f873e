//! Tests of editing, and their helpers.

mod alive;
mod edits;
mod export;
mod rejections;

use super::*;
use crate::cluster::{ObjectId, Sample};
use crate::lenses::deletion::model::Opened;
use crate::state::{SavedState, Setup, SharedCluster, Start};
use kubeloupe_core::object::{Facts, KindId, KindSource, Name, ObjectKey};
use kubeloupe_engine::document::initial::*;
use kubeloupe_engine::document::{ChangeName, Document, RunMoment};
use kubeloupe_formats::text::Lang;

fn blank() -> InitialState {
    InitialState::blank("drawn".to_owned(), 37)
}

fn source_of(state: &InitialState) -> std::rc::Rc<crate::cluster::Source> {
    Opened::of_state(state.clone()).source().clone()
}

fn stored_text(state: &InitialState, updated: u64) -> Option<String> {
    let document = Document::new(Setup::new(Start::of_state(state.clone())));
    let cluster = SharedCluster::of_document(&document, RunMoment::START).ok();
    StoredDrawing::new(
        SavedState {
            cluster,
            ..SavedState::default()
        },
        state.title.clone(),
        updated,
    )
    .text()
}

fn kind(document: &InitialState, word: &str) -> KindId {
    kind_choices(&document.cluster, word)
        .into_iter()
        .find(|choice| choice.kind == word)
        .unwrap_or_else(|| panic!("{word} is known"))
        .id
}

fn draft(document: &InitialState, word: &str, namespace: &str, name: &str) -> Draft {
    Draft {
        kind: KindDraft::Known(kind(document, word)),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        node: String::new(),
        owner: None,
        makes_namespace: false,
    }
}

fn add(document: &mut InitialState, word: &str, name: &str, owner: Option<ObjectKey>) -> ObjectKey {
    let draft = Draft {
        owner: owner.map(Owner::Object),
        ..draft(document, word, "default", name)
    };
    make(document, &Edit::Add(Box::new(draft))).unwrap()
}

fn make(document: &mut InitialState, edit: &Edit) -> Option<ObjectKey> {
    let applied = apply(document, edit).unwrap_or_else(|rejection| panic!("{edit:?}: {rejection:?}"));
    *document = applied.state;
    applied.focus
}

fn change(document: &mut InitialState, key: ObjectKey, change: Change) -> ObjectKey {
    make(document, &Edit::Change(key, change)).unwrap()
}

fn rejected(document: &InitialState, edit: &Edit) -> Rejection {
    apply(document, edit).unwrap_err()
}

fn message(rejection: &Rejection) -> &str {
    match &rejection.reason {
        RejectionReason::Api { message, .. } => message,
        other => panic!("{other:?}"),
    }
}

fn text(document: &InitialState, name: Name) -> &str {
    document.cluster.names.text(name)
}

/// Deployment web owns ReplicaSet web-1, which owns Pod web-1-a. ConfigMap a has no owner.
fn chain() -> (InitialState, [ObjectKey; 4]) {
    let mut document = blank();
    let web = add(&mut document, "Deployment", "web", None);
    let set = add(&mut document, "ReplicaSet", "web-1", Some(web));
    let pod = add(&mut document, "Pod", "web-1-a", Some(set));
    let map = add(&mut document, "ConfigMap", "a", None);
    (document, [web, set, pod, map])
}
