//! `kubectl patch`.
//!
//! A patch of any type is applied to the object's JSON. The difference becomes a merge `patch` action, and a `scale`
//! action for `spec.replicas`.

use super::args::Args;
use super::client::Client;
use super::manifest::{items, manifest, omit_empty};
use super::select::select;
use super::{Error, Result, invalid, scale, strategic};
use kubeloupe_core::controllers::kinds::VOLUME;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::World;
use serde_json::{Map, Value, json};

pub(super) const TYPES: [&str; 3] = ["strategic", "merge", "json"];
const METADATA: [&str; 3] = [
    "metadata.finalizers",
    "metadata.ownerReferences",
    "metadata.labels",
];
/// The fields that a patch may contain, but that the API server refuses to change.
const PRECONDITIONS: [&str; 4] = [
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "metadata.resourceVersion",
];
/// The most `copy` operations in a JSON patch. Each can double the size of the object.
const MAX_COPIES: usize = 8;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let lang = client.context.lang;
    let Some(patch) = args.text("patch") else {
        return invalid("must specify --patch or --patch-file containing the contents of the patch");
    };
    let form = args.text("type").unwrap_or("strategic").to_lowercase();
    if !TYPES.contains(&form.as_str()) {
        return invalid(&format!(
            "--type must be one of [json merge strategic], not {form:?}"
        ));
    }
    let patch: Value = serde_json::from_str(patch)
        .map_err(|error| Error::Simulator(tr!(lang, kubectl_patch_json, detail = error.to_string())))?;
    for object in select(client, args, &args.words)?.objects {
        let result = apply(client, object, &form, patch.clone());
        client.report(result);
    }
    Ok(())
}

fn apply(client: &mut Client<'_>, object: &Object, form: &str, mut patch: Value) -> Result {
    if form == "strategic" && client.cluster().kinds.get(object.kind).custom {
        // The API server rejects a strategic merge patch of a custom resource, whatever the body is.
        return client.send("patch", object, json!({ "type": form }));
    }
    check_body_type(client, form, &patch)?;
    let before = manifest(client.context, object);
    if form == "strategic"
        && let Some(metadata) = patch.get_mut("metadata")
    {
        strategic::resolve_lists(metadata, &before["metadata"]);
    }
    check_fields(client, object, touched_fields(&patch, &before))?;
    let mut after = before.clone();
    if form == "json" {
        let operations =
            serde_json::from_value::<json_patch::Patch>(patch).map_err(|error| error.to_string());
        let applied = operations.and_then(|operations| {
            json_patch::patch(&mut after, &operations).map_err(|error| error.to_string())
        });
        if let Err(reason) = applied {
            client.note(&reason);
            return Err(Error::Kubectl(
                "The request is invalid: the server rejected our request due to an error in our request"
                    .into(),
            ));
        }
    } else {
        json_patch::merge(&mut after, &patch);
    }
    omit_empty(&mut after);
    let suffix = if send(client, object, &before, &after)? {
        ""
    } else {
        " (no change)"
    };
    client.print(format!("{} patched{suffix}", client.name(object)));
    Ok(())
}

fn check_body_type(client: &Client<'_>, form: &str, patch: &Value) -> Result {
    if items(patch)
        .iter()
        .filter(|operation| operation["op"] == "copy")
        .count()
        > MAX_COPIES
    {
        return Err(Error::Simulator(tr!(
            client.context.lang,
            kubectl_patch_copies,
            count = MAX_COPIES
        )));
    }
    let message = match patch {
        Value::Array(_) if form == "json" => return Ok(()),
        Value::Object(_) if form != "json" => return Ok(()),
        Value::Array(_) => "json: cannot unmarshal array into Go value of type map[string]interface {}",
        Value::Object(_) => {
            "error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp"
        }
        _ => return Err(wrong_type(client, "--patch")),
    };
    Err(Error::Kubectl(format!(
        "Error from server (BadRequest): {message}"
    )))
}

/// The fields that a patch writes, and those that its `test` and `copy` operations read but `stored` lacks. Paths are
/// cut to two levels, such as `spec.replicas`.
fn touched_fields(patch: &Value, stored: &Value) -> Vec<String> {
    let mut fields = Vec::new();
    for (key, value) in patch.as_object().into_iter().flatten() {
        match value {
            Value::Object(inner) => fields.extend(inner.keys().map(|inner| format!("{key}.{inner}"))),
            Value::String(_) if stored[key] == *value => {}
            _ => fields.push(key.clone()),
        }
    }
    for operation in items(patch) {
        for (key, reader) in [("path", "test"), ("from", "copy")] {
            let path = operation[key]
                .as_str()
                .filter(|path| operation["op"] != reader || stored.pointer(path).is_none());
            fields.extend(
                path.map(|path| Vec::from_iter(path.trim_start_matches('/').split('/').take(2)).join(".")),
            );
        }
    }
    fields
}

/// The fields of `spec` that the simulation can change.
fn spec_fields(world: &World, object: &Object) -> &'static [&'static str] {
    match object.facts {
        _ if scale::is_scalable(world, object) => &["spec.replicas"],
        Facts::Node(_) => &["spec.taints", "spec.unschedulable"],
        _ if world.cluster().is_kind(object.kind, VOLUME) && world.config().runs_reconcilers() => {
            &["spec.persistentVolumeReclaimPolicy"]
        }
        _ => &[],
    }
}

/// Common patches for this object, for completion.
pub(super) fn examples(world: &World, object: &Object) -> impl Iterator<Item = &'static str> {
    METADATA
        .iter()
        .chain(spec_fields(world, object))
        .filter_map(|field| match *field {
            "metadata.finalizers" => Some(r#"{"metadata":{"finalizers":null}}"#),
            "metadata.ownerReferences" => Some(r#"{"metadata":{"ownerReferences":null}}"#),
            "spec.persistentVolumeReclaimPolicy" => {
                Some(r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#)
            }
            _ => None,
        })
}

fn check_fields(client: &mut Client<'_>, object: &Object, touched: Vec<String>) -> Result {
    let lang = client.context.lang;
    let supported = [&METADATA, spec_fields(client.context.world, object)].concat();
    for field in touched {
        if field == "spec.finalizers" && matches!(object.facts, Facts::Namespace(_)) {
            client.note(tr!(lang, kubectl_namespace_finalizers));
        } else if !supported
            .iter()
            .chain(&PRECONDITIONS)
            .any(|known| *known == field)
        {
            let fields = supported.join(lang.comma());
            return Err(Error::Simulator(tr!(
                lang,
                kubectl_patch_field,
                field = field,
                fields = fields
            )));
        }
    }
    Ok(())
}

/// Sends the difference between two states of an object. Returns whether the states differ.
fn send(client: &mut Client<'_>, object: &Object, before: &Value, after: &Value) -> Result<bool> {
    let (mut body, mut replicas) = (Value::Null, None);
    for field in METADATA
        .iter()
        .chain(&PRECONDITIONS)
        .chain(spec_fields(client.context.world, object))
    {
        let (part, key) = field.split_once('.').unwrap_or_default();
        let (old, new) = (&before[part][key], &after[part][key]);
        let refuse = |reason: String| {
            let (kind, name) = (
                before["kind"].as_str().unwrap_or_default(),
                &before["metadata"]["name"],
            );
            Err(Error::Kubectl(format!(
                "The {kind} {name} is invalid: {field}: {reason}"
            )))
        };
        body[part][key] = match (key, new) {
            _ if old == new => continue,
            ("replicas", _) => {
                let count = new
                    .as_i64()
                    .or(new.is_null().then_some(1))
                    .ok_or_else(|| wrong_type(client, field))?;
                if count < 0 {
                    return refuse(format!(
                        "Invalid value: {count}: must be greater than or equal to 0"
                    ));
                }
                scale::check(client, object, count)?;
                replicas = Some(count);
                continue;
            }
            ("labels", Value::Null | Value::Object(_)) => match changed_labels(old, new) {
                labels if labels.is_empty() => continue,
                labels => labels.into(),
            },
            ("persistentVolumeReclaimPolicy", Value::Null) => "Retain".into(),
            ("persistentVolumeReclaimPolicy", _)
                if !matches!(new.as_str(), Some("Delete" | "Recycle" | "Retain")) =>
            {
                return refuse(format!(
                    r#"Unsupported value: {new}: supported values: "Delete", "Recycle", "Retain""#
                ));
            }
            ("unschedulable", Value::Bool(false)) if old.is_null() => continue,
            ("unschedulable", Value::Null | Value::Bool(_)) => (*new == true).into(),
            ("taints" | "finalizers" | "ownerReferences", Value::Null | Value::Array(_)) => new.clone(),
            ("taints" | "finalizers" | "ownerReferences" | "labels" | "unschedulable", _) => {
                return Err(wrong_type(client, field));
            }
            _ => new.clone(),
        };
    }
    let changed = !body.is_null() || replicas.is_some();
    if !body.is_null() {
        client.send("patch", object, body)?;
    }
    if let Some(replicas) = replicas {
        client.send("scale", object, json!({ "replicas": replicas }))?;
    }
    Ok(changed)
}

fn changed_labels(old: &Value, new: &Value) -> Map<String, Value> {
    let keys = [old, new]
        .into_iter()
        .filter_map(Value::as_object)
        .flat_map(Map::keys);
    keys.filter(|key| old[key] != new[key])
        .map(|key| (key.clone(), new[key].clone()))
        .collect()
}

fn wrong_type(client: &Client<'_>, field: &str) -> Error {
    Error::Simulator(tr!(client.context.lang, kubectl_patch_type, field = field))
}
