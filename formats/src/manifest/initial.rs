//! Reads the manifests of initial objects.

use super::stored::to_text;
use super::{omit_empty, without_defaults};
use crate::dump::{
    Accumulator, Draft, DraftFacts, NameGenerator, draft_to_object, intern_draft_fields, read_listed_file,
};
use crate::error::{LoadError, Place, Problem};
use crate::input::{Context, Source};
use crate::limits::Limits;
use crate::wire::epoch::Epoch;
use crate::wire::{core_json, object_json};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::internal::{Contents, merge_fields};
use kubeloupe_core::object::{Facts, Kinds, Name, Names, Object};
use kubeloupe_core::sim::World;
use kubeloupe_core::{Map, Set};
use serde_json::Value;
use std::sync::Arc;

/// A manifest whose object is not known yet.
#[derive(Clone)]
pub(crate) struct ListedManifest {
    /// The kind, namespace and name.
    key: [String; 3],
    api_version: String,
    generate_name: String,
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
        let generate_name = text("/metadata/generateName");
        if !key[2].is_empty() || !generate_name.is_empty() {
            let text = to_text(document);
            return vec![ListedManifest {
                key,
                api_version,
                generate_name,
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
    let contents = Arc::make_mut(&mut cluster.contents);
    keep_listed(
        contents,
        &cluster.names,
        &cluster.kinds,
        objects,
        &ListedManifest::all_in(documents),
    );
}

pub(crate) fn keep_listed<'o>(
    contents: &mut Contents,
    names: &Names,
    kinds: &Kinds,
    objects: impl IntoIterator<Item = &'o Object>,
    manifests: &[ListedManifest],
) {
    let mut generator = NameGenerator::default();
    let generated = Vec::from_iter(manifests.iter().map(|manifest| {
        manifest.key[2]
            .is_empty()
            .then(|| generator.next(&manifest.generate_name))
    }));
    let by_key = manifests.iter().zip(&generated).map(|(manifest, generated)| {
        let [kind, namespace, name] = manifest.key.each_ref().map(String::as_str);
        ([kind, namespace, generated.as_deref().unwrap_or(name)], manifest)
    });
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
            contents.set_manifest(object.meta.uid, text, true);
        }
    }
}

/// Gives the Nodes and Pods that a snapshot lists the fields that they have in a dump. The reader of scenarios puts their
/// conditions only into their facts, which a snapshot replaces.
pub(crate) fn keep_conditions(cluster: &mut Cluster, epoch: Epoch, objects: &[Arc<Object>]) {
    for object in objects
        .iter()
        .filter(|object| matches!(object.facts, Facts::Node(_) | Facts::Pod(_)))
    {
        if let Some(listed) = cluster.contents.manifest(object.meta.uid).cloned()
            && let Ok((_, Some(fields))) =
                read(cluster, epoch, &object_json(cluster, epoch, &[], object), false)
        {
            let contents = cluster.contents_mut();
            contents.set_fields(object.meta.uid, fields);
            contents.set_manifest(object.meta.uid, listed.json, listed.is_whole);
        }
    }
}

/// Makes the fields and the manifest that `object` has in `world` the initial ones of the object with this UID.
pub fn keep_current(cluster: &mut Cluster, world: &World, epoch: Epoch, object: &Object, uid: Name) {
    let contents = Arc::make_mut(&mut cluster.contents);
    let fields = world.fields(object);
    if !fields.is_null() {
        let fields = Arc::make_mut(&mut cluster.names).intern(&fields.to_string());
        contents.set_fields(uid, fields);
    }
    if let Some(manifest) = world.manifest(object) {
        contents.set_manifest(
            uid,
            to_text(without_defaults(world, epoch, object)),
            manifest.is_whole,
        );
    }
}

/// Whether an initial object's manifest has a field that it would not have in a dump.
pub fn has_unread_fields(cluster: &Cluster, epoch: Epoch, object: &Object) -> bool {
    let uid = object.meta.uid;
    let parse = |text| serde_json::from_str::<Value>(text).ok();
    let Some(mut manifest) = cluster
        .contents
        .manifest(uid)
        .and_then(|manifest| parse(&manifest.json))
    else {
        return false;
    };
    let mut read = core_json(cluster, epoch, &[], object);
    cluster
        .fields(uid)
        .and_then(parse)
        .inspect(|fields| merge_fields(&mut read, fields));
    omit_empty(&mut manifest);
    !has_fields_of(&read, &manifest)
}

fn has_fields_of(value: &Value, other: &Value) -> bool {
    match other {
        Value::Object(fields) => fields
            .iter()
            .all(|(key, field)| has_fields_of(&value[key], field)),
        Value::Array(items) => (0..)
            .zip(items)
            .all(|(index, item)| has_fields_of(&value[index], item)),
        _ => other.is_null() || !value.is_null(),
    }
}

/// Reads a manifest as an object of a dump. Also returns the interned JSON of the fields that controllers read.
pub(super) fn read(
    cluster: &mut Cluster,
    epoch: Epoch,
    manifest: &Value,
    keep_node_fields: bool,
) -> Result<(Object, Option<Name>), LoadError> {
    read_with(cluster, epoch, manifest, (keep_node_fields, false), &|_, _| ())
}

/// Like [`read`], which can also keep the fields of workloads. `trim` removes what the controllers do not need.
pub(crate) fn read_with(
    cluster: &mut Cluster,
    epoch: Epoch,
    manifest: &Value,
    (keep_node_fields, keep_workload_fields): (bool, bool),
    trim: &dyn Fn(&mut Draft, &Names),
) -> Result<(Object, Option<Name>), LoadError> {
    let (names, kinds) = (Arc::make_mut(&mut cluster.names), &*cluster.kinds);
    let (mut context, mut accumulator) = (Context::new(names, Limits::default()), Accumulator::default());
    (context.keep_node_fields, context.keep_workload_fields) = (keep_node_fields, keep_workload_fields);
    let text = manifest.to_string();
    let source = Source {
        name: "manifest",
        bytes: text.as_bytes(),
    };
    read_listed_file(source, &mut context, &mut accumulator)?;
    let mut draft = accumulator
        .drafts
        .pop()
        .ok_or_else(|| error(Problem::NotAnObject))?;
    trim(&mut draft, names);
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
        draft_to_object(
            draft,
            kind,
            defined_kind,
            epoch,
            names,
            kinds,
            Arc::make_mut(&mut cluster.contents),
        ),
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
