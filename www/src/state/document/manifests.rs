//! Makes an authored cluster of manifests that someone wrote.

use super::Start;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_engine::document::initial::InitialState;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::{Note, Skipped, are_manifests};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::redact_secret;
use kubeloupe_formats::scenario::read_trees;
use serde_json::{Value, json};

/// The authored cluster that has the manifests in `files`, without the values of Secrets. `dump` is what the reader of
/// dumps has found in them. Returns `None` if an object comes from an API server, or if all have UIDs.
pub fn authored_manifests(files: &[(String, Vec<u8>)], dump: &InitialState) -> Option<Start> {
    let mut documents = Vec::new();
    let sources = Vec::from_iter(files.iter().map(|(name, bytes)| Source { name, bytes }));
    for source in &sources {
        // The notes of the dump name each file that cannot be read.
        let trees = read_trees(*source, Limits::default());
        trees
            .into_iter()
            .flatten()
            .for_each(|tree| add_items(tree, &mut documents));
    }
    let has_field = |document: &Value, field: &str| !document["metadata"][field].is_null();
    if documents.is_empty() || !are_manifests(&sources) {
        return None;
    }

    let key = |document: &Value| {
        [
            &document["kind"],
            &document["metadata"]["namespace"],
            &document["metadata"]["name"],
        ]
        .map(|field| field.as_str().unwrap_or_default().to_owned())
    };
    // As with `kubectl apply`, the last manifest of an object counts.
    let by_key = Map::from_iter(documents.iter().map(|document| (key(document), document)));
    let mut read = dump.to_scenario(&[], Cascade::Background);
    let objects = read["objects"].as_array()?.iter().map(|object| {
        let [kind, namespace, name] = key(object);
        let namespaces = [namespace, String::new()];
        let mut document = Value::clone(
            namespaces
                .into_iter()
                .find_map(|namespace| by_key.get(&[kind.clone(), namespace, name.clone()]))?,
        );
        // The reader of dumps supplies what is missing, and resolves owner references that have no UID.
        document["apiVersion"] = object["apiVersion"].clone();
        for field in ["namespace", "uid", "ownerReferences"] {
            document["metadata"][field] = object["metadata"][field].clone();
        }
        document["metadata"]
            .as_object_mut()?
            .retain(|_, value| !value.is_null());
        Some(document)
    });
    // The reader of dumps skips an object that has only `generateName`, which the scenario's reader names.
    let unnamed = documents
        .iter()
        .filter(|document| !has_field(document, "name"))
        .cloned()
        .map(Some);
    let mut objects: Vec<Value> = objects.chain(unnamed.clone()).collect::<Option<_>>()?;
    for secret in objects.iter_mut().filter(|object| object["kind"] == "Secret") {
        redact_secret(secret, "");
    }
    let is_about_name = |note: &&Note| {
        matches!(
            note,
            Note::Skipped {
                why: Skipped::NoName,
                ..
            }
        )
    };
    let are_all_named = dump.notes.iter().filter(is_about_name).count() <= unnamed.count();
    let file = json!({
        "kubeloupe": "v1", "title": dump.title, "kubernetes": read["kubernetes"].take(), "authored": true,
        "kinds": read["kinds"].take(), "objects": objects,
    });
    Some(Start::Authored(
        file,
        dump.notes
            .iter()
            .filter(|note| is_about_files(note) && !(are_all_named && is_about_name(note)))
            .cloned()
            .collect(),
    ))
}

fn add_items(mut tree: Value, documents: &mut Vec<Value>) {
    if tree["metadata"]["name"].is_string() || tree["metadata"]["generateName"].is_string() {
        return documents.push(tree);
    }
    if let Value::Array(items) = tree.get_mut("items").map(Value::take).unwrap_or(tree) {
        items.into_iter().for_each(|item| add_items(item, documents));
    }
}

fn is_about_files(note: &Note) -> bool {
    matches!(
        note,
        Note::Skipped { .. }
            | Note::MoreSkipped(_)
            | Note::FileSkipped(_)
            | Note::FilesPassedOver { .. }
            | Note::StrayText { .. }
            | Note::TextPassedOver { .. }
    )
}
