//! Finds the keys that a pod needs and that its ConfigMaps and Secrets lack (upstream: `makeEnvironmentVariables` in
//! the kubelet, and `MakePayload` in its volume plugins).

use crate::controllers::reconcile::references::references_in;
use crate::controllers::reconcile::{ReconcileContext, json_array};
use crate::controllers::storage::volumes;
use crate::object::Object;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

/// The names are text, because that of a missing key may not be interned.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MissingKey {
    /// `ConfigMap` or `Secret`.
    pub kind: &'static str,
    pub name: String,
    pub key: String,
    /// The volume that selects the key. Without one, an environment variable does.
    pub volume: Option<String>,
}

/// Only a whole manifest shows that a key is missing. An object that is drawn, or that comes from a dump, may have any.
pub(crate) fn missing_key(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<MissingKey> {
    let stored = cx.stored_manifest(pod)?;
    if !["KeyRef\"", "\"items\""]
        .iter()
        .any(|field| stored.json.contains(field))
    {
        return None;
    }
    let mut spec = cx.manifest(pod).get_mut("spec")?.take();
    let all_volumes = spec.as_object_mut()?.remove("volumes").unwrap_or_default();
    let mounted = volumes::mounted_names(cx, pod);
    let is_mounted = |volume: &&Value| {
        mounted
            .as_ref()
            .is_none_or(|names| names.contains(&volume["name"]))
    };
    let from_volume = json_array(&all_volumes)
        .iter()
        .filter(is_mounted)
        .find_map(|volume| {
            Some(MissingKey {
                volume: volume["name"].as_str().map(String::from),
                ..first_missing(cx, pod, &serde_json::json!({ "volumes": [volume] }))?
            })
        });
    from_volume.or_else(|| first_missing(cx, pod, &spec))
}

fn first_missing(cx: &mut ReconcileContext<'_>, pod: &Object, spec: &Value) -> Option<MissingKey> {
    references_in(spec).find_map(|(kind, name, reference)| {
        let selectors = json_array(&reference["items"]).iter().chain([reference]);
        let keys = Vec::from_iter(selectors.filter_map(|selector| selector["key"].as_str()));
        keys.first()?;
        let source = cx
            .key_named(kind, pod.meta.namespace, name)
            .and_then(|key| cx.get(key))?;
        cx.stored_manifest(source).filter(|manifest| manifest.is_whole)?;
        let manifest = cx.manifest(source);
        let sections = ["data", "binaryData"].map(|section| &manifest[section]);
        // A drawn object has no section at all.
        sections.iter().find(|section| section.is_object())?;
        // A variable cannot have binary data.
        let sections = &sections[..if reference["key"].is_string() { 1 } else { 2 }];
        let key = keys
            .into_iter()
            .find(|key| sections.iter().all(|section| section.get(key).is_none()))?;
        Some(MissingKey {
            kind: kind.1,
            name: name.into(),
            key: key.into(),
            volume: None,
        })
    })
}
