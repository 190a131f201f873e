//! Reads the manifests of initial objects.

use super::stored::to_text;
use crate::dump::{Accumulator, DraftFacts, draft_to_object, intern_draft_fields, read_listed_file};
use crate::epoch::Epoch;
use crate::error::{LoadError, Place, Problem};
use crate::input::{Context, Source};
use crate::limits::Limits;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Kinds, Name, Names, Object};
use kubeloupe_core::{Map, Set};
use serde_json::Value;
use std::sync::Arc;

/// A manifest whose object is not known yet.
pub(crate) struct ListedManifest {
    /// The kind, namespace and name.
    key: [String; 3],
    api_version: String,
    text: Arc<str>,
}

impl ListedManifest {
    /// The manifests of an object, or of a list of objects.
    pub(crate) fn all_in(mut document: Value) -> Vec<Self> {
        let text = |pointer| match document.pointer(pointer) {
            Some(Value::String(text)) => text.clone(),
            // YAML reads a name such as `1` as a number.
            Some(Value::Number(number)) => number.to_string(),
            _ => String::new(),
        };
        let (key, api_version) = (
            ["/kind", "/metadata/namespace", "/metadata/name"].map(text),
            text("/apiVersion"),
        );
        if !key[2].is_empty() {
            let text = to_text(document);
            return vec![ListedManifest {
                key,
                api_version,
                text,
            }];
        }
        match document.get_mut("items").map(Value::take).unwrap_or(document) {
            Value::Array(items) => items.into_iter().flat_map(Self::all_in).collect(),
            _ => Vec::new(),
        }
    }
}

/// Gives objects that were read as a dump their whole manifests. `documents` is the JSON that they were read from.
pub fn keep<'o>(cluster: &mut Cluster, objects: impl IntoIterator<Item = &'o Object>, documents: Value) {
    let names = Arc::make_mut(&mut cluster.names);
    keep_listed(names, &cluster.kinds, objects, &ListedManifest::all_in(documents));
}

pub(crate) fn keep_listed<'o>(
    names: &mut Names,
    kinds: &Kinds,
    objects: impl IntoIterator<Item = &'o Object>,
    manifests: &[ListedManifest],
) {
    let by_key = manifests
        .iter()
        .map(|manifest| (manifest.key.each_ref().map(String::as_str), manifest));
    let by_key: Map<_, _> = by_key.collect();
    let (objects, mut uids) = (Vec::from_iter(objects), Set::default());
    // Manifests are looked up by UID, so objects that share one get none.
    let shared_uids: Set<_> = (objects
        .iter()
        .map(|object| object.meta.uid)
        .filter(|uid| !uids.insert(*uid)))
    .collect();
    for object in objects
        .iter()
        .filter(|object| !shared_uids.contains(&object.meta.uid))
    {
        let kind = kinds.get(object.kind);
        let [kind_name, namespace, name] =
            [kind.kind, object.meta.namespace, object.meta.name].map(|name| names.text(name));
        let assumed_namespace = if namespace == "default" { "" } else { namespace };
        let manifest = [namespace, assumed_namespace]
            .into_iter()
            .find_map(|namespace| by_key.get(&[kind_name, namespace, name]));
        let is_in_group =
            |version: &str| version.split_once('/').unwrap_or_default().0 == names.text(kind.group);
        let manifest =
            manifest.filter(|manifest| manifest.api_version.is_empty() || is_in_group(&manifest.api_version));
        if let Some(text) = manifest.map(|manifest| manifest.text.clone()) {
            names.set_manifest(object.meta.uid, text, true);
        }
    }
}

/// Reads an initial object of a snapshot, such as a drawing, and keeps its manifest. Its kind must be known. The manifest
/// replaces any other that has its `metadata.uid`.
pub fn load(cluster: &mut Cluster, epoch: Epoch, manifest: &Value) -> Result<Object, LoadError> {
    let (object, fields_json) = read(cluster, epoch, manifest, false)?;
    if object.meta.uid == Name::EMPTY {
        return Err(error(Problem::MissingField("metadata.uid")));
    }
    let names = Arc::make_mut(&mut cluster.names);
    let fields_json = fields_json.unwrap_or_else(|| names.intern("{}"));
    names.set_fields(object.meta.uid, fields_json);
    names.set_manifest(object.meta.uid, to_text(manifest.clone()), true);
    Ok(object)
}

/// Reads a manifest as an object of a dump. Also returns the interned JSON of the fields that controllers read.
pub(super) fn read(
    cluster: &mut Cluster,
    epoch: Epoch,
    manifest: &Value,
    keep_node_fields: bool,
) -> Result<(Object, Option<Name>), LoadError> {
    let (names, kinds) = (Arc::make_mut(&mut cluster.names), &*cluster.kinds);
    let (mut context, mut accumulator) = (Context::new(names, Limits::default()), Accumulator::default());
    context.keep_node_fields = keep_node_fields;
    let text = manifest.to_string();
    let source = Source {
        name: "manifest",
        bytes: text.as_bytes(),
    };
    read_listed_file(source, &mut context, &mut accumulator)?;
    let draft = accumulator
        .drafts
        .pop()
        .ok_or_else(|| error(Problem::NotAnObject))?;
    let kind = kinds
        .find_by_api_version(draft.api_version, draft.kind)
        .ok_or_else(|| {
            let [api_version, kind] = [draft.api_version, draft.kind].map(|name| names.text(name).to_owned());
            error(Problem::UnknownKind { api_version, kind })
        })?;
    let defined_kind = match &draft.facts {
        DraftFacts::Crd(crd) => kinds.find_by_group(crd.group, crd.kind),
        _ => None,
    };
    let fields_json = intern_draft_fields(&draft, kind, names, kinds);
    Ok((
        draft_to_object(draft, kind, defined_kind, epoch, names, kinds),
        fields_json,
    ))
}

fn error(problem: Problem) -> LoadError {
    let place = Place {
        source: "manifest".to_owned(),
        ..Place::default()
    };
    LoadError::for_document(place, problem)
}
