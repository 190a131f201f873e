//! Tests of editing, and their helpers.

mod edits;
mod export;
mod history;
mod rejections;

use super::*;
use crate::cluster::{ObjectId, Sample};
use kubeloupe_core::object::{Facts, KindId, KindSource, Name, ObjectKey};
use kubeloupe_formats::text::Lang;

fn blank() -> Document {
    Document::blank("drawn".to_owned(), 37)
}

fn kind(document: &Document, word: &str) -> KindId {
    kind_choices(&document.cluster, word)
        .into_iter()
        .find(|choice| choice.kind == word)
        .unwrap_or_else(|| panic!("{word} is known"))
        .id
}

fn draft(document: &Document, word: &str, namespace: &str, name: &str) -> Draft {
    Draft {
        kind: KindDraft::Known(kind(document, word)),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        node: String::new(),
        owner: None,
        makes_namespace: false,
    }
}

fn add(document: &mut Document, word: &str, name: &str, owner: Option<ObjectKey>) -> ObjectKey {
    let draft = Draft {
        owner: owner.map(Owner::Object),
        ..draft(document, word, "default", name)
    };
    make(document, &Edit::Add(Box::new(draft))).unwrap()
}

fn make(document: &mut Document, edit: &Edit) -> Option<ObjectKey> {
    let applied = apply(document, edit).unwrap_or_else(|rejection| panic!("{edit:?}: {rejection:?}"));
    *document = applied.document;
    applied.focus
}

fn change(document: &mut Document, key: ObjectKey, change: Change) -> ObjectKey {
    make(document, &Edit::Change(key, change)).unwrap()
}

fn rejected(document: &Document, edit: &Edit) -> Rejection {
    apply(document, edit).unwrap_err()
}

fn message(rejection: &Rejection) -> &str {
    match &rejection.reason {
        RejectionReason::Api { message, .. } => message,
        other => panic!("{other:?}"),
    }
}

fn text(document: &Document, name: Name) -> &str {
    document.cluster.names.text(name)
}

/// Deployment web owns ReplicaSet web-1, which owns Pod web-1-a. ConfigMap a has no owner.
fn chain() -> (Document, [ObjectKey; 4]) {
    let mut document = blank();
    let web = add(&mut document, "Deployment", "web", None);
    let set = add(&mut document, "ReplicaSet", "web-1", Some(web));
    let pod = add(&mut document, "Pod", "web-1-a", Some(set));
    let map = add(&mut document, "ConfigMap", "a", None);
    (document, [web, set, pod, map])
}
