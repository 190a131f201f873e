//! `kubectl patch`.
//!
//! A patch of any type is applied to the object's JSON. The difference becomes a merge `patch` action, and a `scale`
//! action for `spec.replicas`. A Deployment's `spec.template` is passed on as it is, because its JSON is incomplete.

use super::args::Args;
use super::client::Client;
use super::manifest::{array_items, manifest, omit_empty};
use super::select::select;
use super::{Error, Result, scale, strategic, template, usage_error};
use kubeloupe_core::apiserver::PatchForm;
use kubeloupe_core::controllers::eviction::BUDGET;
use kubeloupe_core::controllers::kinds::VOLUME;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::World;
use kubeloupe_formats::scenario::{is_budget_amount, is_template_patch_applied};
use serde_json::{Map, Value, json};

pub(super) const TYPES: [&str; 3] = ["strategic", "merge", "json"];
const METADATA_FIELDS: [&str; 3] = [
    "metadata.finalizers",
    "metadata.ownerReferences",
    "metadata.labels",
];
/// The fields that a patch may contain, but only with their stored values.
const PRECONDITION_FIELDS: [&str; 4] = [
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "metadata.resourceVersion",
];
/// The most `copy` operations in a JSON patch. Each can double the size of the object.
const MAX_COPIES: usize = 8;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let lang = client.context.lang;
    let Some(patch) = args.string_flag("patch") else {
        return usage_error("must specify --patch or --patch-file containing the contents of the patch");
    };
    let patch_type = args.string_flag("type").unwrap_or("strategic").to_lowercase();
    if !TYPES.contains(&patch_type.as_str()) {
        return usage_error(&format!(
            "--type must be one of [json merge strategic], not {patch_type:?}"
        ));
    }
    let patch: Value = serde_json::from_str(patch).map_err(|error| {
        Error::Simulator(tr!(lang, kubectl_patch_invalid_json, detail = error.to_string()))
    })?;
    for object in select(client, args, &args.positionals)?.objects {
        let result = apply(client, object, &patch_type, patch.clone());
        client.record_result(result);
    }
    Ok(())
}

fn apply(client: &mut Client<'_>, object: &Object, patch_type: &str, mut patch: Value) -> Result {
    if patch_type == "strategic" && client.cluster().kinds.get(object.kind).custom {
        // The API server rejects a strategic merge patch of a custom resource, whatever the body is.
        return client.send("patch", object, json!({ "type": patch_type }));
    }
    check_body_type(client, patch_type, &patch)?;
    let template_changes = take_template_changes(client, object, patch_type, &mut patch)?;
    let before = manifest(client, object);
    if patch_type == "strategic"
        && let Some(metadata) = patch.get_mut("metadata")
    {
        strategic::resolve_lists(metadata, &before["metadata"]);
    }
    check_fields(client, object, accessed_fields(&patch, &before))?;
    let mut after = before.clone();
    if patch_type == "json" {
        let operations =
            serde_json::from_value::<json_patch::Patch>(patch).map_err(|error| error.to_string());
        let result = operations.and_then(|operations| {
            json_patch::patch(&mut after, &operations).map_err(|error| error.to_string())
        });
        if let Err(reason) = result {
            client.add_note(&reason);
            return Err(Error::Kubectl(
                "The request is invalid: the server rejected our request due to an error in our request"
                    .into(),
            ));
        }
    } else {
        json_patch::merge(&mut after, &patch);
    }
    omit_empty(&mut after);
    let mut changed = send_diff(client, object, &before, &after)?;
    if let Some(changes) = template_changes {
        changed |= template::patch(client, object, changes)?;
    }
    let suffix = if changed { "" } else { " (no change)" };
    client.print(format!("{} patched{suffix}", client.qualified_name(object)));
    Ok(())
}

/// Removes `spec.template` from a patch of a Deployment, and returns it.
fn take_template_changes(
    client: &Client<'_>,
    object: &Object,
    patch_type: &str,
    patch: &mut Value,
) -> Result<Option<Value>> {
    let spec = patch
        .get_mut("spec")
        .and_then(Value::as_object_mut)
        .filter(|_| matches!(object.facts, Facts::Deployment(_)));
    let Some(changes) = spec.and_then(|spec| spec.remove("template")) else {
        return Ok(None);
    };
    let form = if patch_type == "merge" {
        PatchForm::Merge
    } else {
        PatchForm::Strategic
    };
    if !is_template_patch_applied(form, &changes) {
        return Err(Error::Simulator(
            tr!(client.context.lang, kubectl_patch_unsupported_template).into(),
        ));
    }
    Ok(Some(changes))
}

fn check_body_type(client: &Client<'_>, patch_type: &str, patch: &Value) -> Result {
    if array_items(patch)
        .iter()
        .filter(|operation| operation["op"] == "copy")
        .count()
        > MAX_COPIES
    {
        return Err(Error::Simulator(tr!(
            client.context.lang,
            kubectl_patch_too_many_copies,
            limit = MAX_COPIES
        )));
    }
    let message = match patch {
        Value::Array(_) if patch_type == "json" => return Ok(()),
        Value::Object(_) if patch_type != "json" => return Ok(()),
        Value::Array(_) => "json: cannot unmarshal array into Go value of type map[string]interface {}",
        Value::Object(_) => {
            "error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp"
        }
        _ => return Err(wrong_type_error(client, "--patch")),
    };
    Err(Error::Kubectl(format!(
        "Error from server (BadRequest): {message}"
    )))
}

/// The fields that a patch writes, and those that its `test` and `copy` operations read but `stored` lacks. Paths are
/// cut to two levels, such as `spec.replicas`.
fn accessed_fields(patch: &Value, stored: &Value) -> Vec<String> {
    let mut fields = Vec::new();
    for (key, value) in patch.as_object().into_iter().flatten() {
        match value {
            Value::Object(nested) => fields.extend(nested.keys().map(|nested| format!("{key}.{nested}"))),
            Value::String(_) if stored[key] == *value => {}
            _ => fields.push(key.clone()),
        }
    }
    for operation in array_items(patch) {
        for (key, read_op) in [("path", "test"), ("from", "copy")] {
            let path = operation[key]
                .as_str()
                .filter(|path| operation["op"] != read_op || stored.pointer(path).is_none());
            fields.extend(
                path.map(|path| Vec::from_iter(path.trim_start_matches('/').split('/').take(2)).join(".")),
            );
        }
    }
    fields
}

/// The fields of `spec` that the simulation can change.
fn patchable_spec_fields(world: &World, object: &Object) -> &'static [&'static str] {
    match object.facts {
        _ if scale::is_scalable(world, object) => &["spec.replicas"],
        Facts::Node(_) => &["spec.taints", "spec.unschedulable"],
        _ if world.cluster().is_kind(object.kind, VOLUME) && world.config().runs_reconcilers() => {
            &["spec.persistentVolumeReclaimPolicy"]
        }
        _ if world.cluster().is_kind(object.kind, BUDGET) => &["spec.minAvailable", "spec.maxUnavailable"],
        _ => &[],
    }
}

/// Common patches for this object, for completion.
pub(super) fn example_patches(world: &World, object: &Object) -> impl Iterator<Item = &'static str> {
    METADATA_FIELDS
        .iter()
        .chain(patchable_spec_fields(world, object))
        .filter_map(|field| match *field {
            "metadata.finalizers" => Some(r#"{"metadata":{"finalizers":null}}"#),
            "metadata.ownerReferences" => Some(r#"{"metadata":{"ownerReferences":null}}"#),
            "spec.persistentVolumeReclaimPolicy" => {
                Some(r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#)
            }
            _ => None,
        })
}

fn check_fields(client: &mut Client<'_>, object: &Object, patched_fields: Vec<String>) -> Result {
    let lang = client.context.lang;
    let supported_fields = [
        &METADATA_FIELDS,
        patchable_spec_fields(client.context.world, object),
    ]
    .concat();
    for field in patched_fields {
        if field == "spec.finalizers" && matches!(object.facts, Facts::Namespace(_)) {
            client.add_note(tr!(lang, kubectl_namespace_finalizers_ignored));
        } else if field == "spec.template" && matches!(object.facts, Facts::Deployment(_)) {
            return Err(Error::Simulator(
                tr!(lang, kubectl_patch_unsupported_template).into(),
            ));
        } else if !supported_fields
            .iter()
            .chain(&PRECONDITION_FIELDS)
            .any(|known| *known == field)
        {
            let fields = supported_fields.join(lang.comma());
            return Err(Error::Simulator(tr!(
                lang,
                kubectl_patch_unsupported_field,
                field = field,
                supported_fields = fields
            )));
        }
    }
    Ok(())
}

/// Sends the difference between two states of an object. Returns whether the states differ.
fn send_diff(client: &mut Client<'_>, object: &Object, before: &Value, after: &Value) -> Result<bool> {
    let (mut body, mut replicas) = (Value::Null, None);
    for field in METADATA_FIELDS
        .iter()
        .chain(&PRECONDITION_FIELDS)
        .chain(patchable_spec_fields(client.context.world, object))
    {
        let (section, key) = field.split_once('.').unwrap_or_default();
        let (old, new) = (&before[section][key], &after[section][key]);
        let reject = |reason: String| {
            let (kind, name) = (
                before["kind"].as_str().unwrap_or_default(),
                &before["metadata"]["name"],
            );
            Err(Error::Kubectl(format!(
                "The {kind} {name} is invalid: {field}: {reason}"
            )))
        };
        body[section][key] = match (key, new) {
            _ if old == new => continue,
            ("replicas", _) => {
                let count = new
                    .as_i64()
                    .or(new.is_null().then_some(1))
                    .ok_or_else(|| wrong_type_error(client, field))?;
                if count < 0 {
                    return reject(format!(
                        "Invalid value: {count}: must be greater than or equal to 0"
                    ));
                }
                scale::check_replicas(client, object, count)?;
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
                return reject(format!(
                    r#"Unsupported value: {new}: supported values: "Delete", "Recycle", "Retain""#
                ));
            }
            ("minAvailable" | "maxUnavailable", _) if !is_budget_amount(new) => {
                return Err(wrong_type_error(client, field));
            }
            ("minAvailable" | "maxUnavailable", _)
                if !after["spec"]["minAvailable"].is_null() && !after["spec"]["maxUnavailable"].is_null() =>
            {
                return reject("minAvailable and maxUnavailable cannot be both set".to_owned());
            }
            ("unschedulable", Value::Bool(false)) if old.is_null() => continue,
            ("unschedulable", Value::Null | Value::Bool(_)) => (*new == true).into(),
            ("taints" | "finalizers" | "ownerReferences", Value::Null | Value::Array(_)) => new.clone(),
            ("taints" | "finalizers" | "ownerReferences" | "labels" | "unschedulable", _) => {
                return Err(wrong_type_error(client, field));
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

fn wrong_type_error(client: &Client<'_>, field: &str) -> Error {
    Error::Simulator(tr!(
        client.context.lang,
        kubectl_patch_wrong_value_type,
        field = field
    ))
}
