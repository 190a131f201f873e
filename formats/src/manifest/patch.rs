//! Applies JSON patches, merge patches and strategic merge patches.

use super::diff::{items, merge_patch};
use json_patch::PatchOperation;
use kubeloupe_core::apiserver::{PatchForm, Reason};
use kubeloupe_core::sim::client::Refusal;
use serde_json::{Map, Value, json};

/// The API server's limit for a request, which also limits what patches can make of a manifest.
const MAX_BYTES: usize = 3 << 20;

/// The most `copy` and `move` operations in a JSON patch. Each can double the size or the depth of the manifest.
const MAX_COPIES: usize = 100;

/// Patches a manifest. A list is a JSON patch, whatever `form` is. After an error, the manifest can be partly patched.
pub fn apply_patch(manifest: &mut Value, form: PatchForm, patch: &Value) -> Result<(), Refusal> {
    match form {
        _ if patch.is_array() => apply_operations(manifest, patch)?,
        PatchForm::Merge => json_patch::merge(manifest, patch),
        PatchForm::Strategic => merge(manifest, patch, "", "")?,
    }
    check_size(manifest)
}

/// The merge patch with which `kubectl apply` turns `live` into `applied`. It removes only what `last_applied` had
/// (upstream: `CreateThreeWayMergePatch`).
pub fn three_way_patch(
    live: &Value,
    last_applied: &Value,
    applied: &Value,
    form: PatchForm,
) -> Result<Value, Refusal> {
    let mut result = live.clone();
    remove_dropped(&mut result, last_applied, applied, form, ["", ""]);
    apply_patch(&mut result, form, applied)?;
    if form == PatchForm::Strategic {
        set_element_order(&mut result, live, applied, ["", ""]);
    }
    Ok(merge_patch(live, &result))
}

/// Puts the entries that `applied` lists into its order (upstream: `$setElementOrder`). Each other entry goes before
/// the next listed entry that followed it in `live` (`mergeSortedSlice`). A list with duplicate keys is left alone.
fn set_element_order(target: &mut Value, live: &Value, applied: &Value, [parent, field]: [&str; 2]) {
    match (target, merge_key(parent, field).filter(|key| !key.is_empty())) {
        (Value::Object(fields), _) if applied.is_object() => {
            for (key, value) in fields {
                set_element_order(value, &live[key], &applied[key], [field, key]);
            }
        }
        (Value::Array(entries), Some(key)) => {
            let position =
                |list: &[Value], entry: &Value| list.iter().position(|other| other[key] == entry[key]);
            if (0..entries.len()).any(|index| position(entries, &entries[index]) != Some(index)) {
                return;
            }
            let (mut others, applied) = (std::mem::take(entries), items(applied));
            let listed = Vec::from_iter(applied.iter().filter_map(|wanted| {
                let index = position(&others, wanted)?;
                Some((others.remove(index), wanted))
            }));
            let mut others = others.into_iter().peekable();
            for (mut entry, wanted) in listed {
                let live_index = position(items(live), &entry);
                let precedes = |other: &Value| position(items(live), other) < live_index;
                entries.extend(std::iter::from_fn(|| others.next_if(precedes)));
                let live_entry = live_index.map_or(&Value::Null, |index| &live[index]);
                set_element_order(&mut entry, live_entry, wanted, ["", field]);
                entries.push(entry);
            }
            entries.extend(others);
        }
        _ => {}
    }
}

/// Removes from `target` what `old` has and `new` lacks. All are values of `field` in `parent`.
fn remove_dropped(target: &mut Value, old: &Value, new: &Value, form: PatchForm, [parent, field]: [&str; 2]) {
    match (
        target,
        merge_key(parent, field).filter(|_| form == PatchForm::Strategic),
    ) {
        (Value::Object(fields), _) => {
            // If a value with the patch strategy `retainKeys` changes, it keeps only the applied keys.
            let retains_keys = form == PatchForm::Strategic
                && matches!((parent, field), ("spec", "strategy") | ("", "volumes"))
                && new
                    .as_object()
                    .into_iter()
                    .flatten()
                    .any(|(key, value)| fields.get(key) != Some(value));
            fields.retain(|key, value| {
                remove_dropped(value, &old[key], &new[key], form, [field, key]);
                old[key].is_null() && !retains_keys || !new[key].is_null()
            });
        }
        (Value::Array(entries), Some(key)) => entries.retain_mut(|entry| {
            let is_same = |other: &&Value| {
                if key.is_empty() {
                    *other == entry
                } else {
                    other[key] == entry[key]
                }
            };
            match (items(old).iter().find(is_same), items(new).iter().find(is_same)) {
                (old, Some(new)) => {
                    remove_dropped(entry, old.unwrap_or(&Value::Null), new, form, ["", field])
                }
                (Some(_), None) => return false,
                (None, None) => {}
            }
            true
        }),
        _ => {}
    }
}

fn apply_operations(manifest: &mut Value, patch: &Value) -> Result<(), Refusal> {
    let invalid = |cause: String| {
        let message = format!("the server rejected our request due to an error in our request: {cause}");
        (Reason::Invalid, message)
    };
    let operations = serde_json::from_value::<json_patch::Patch>(patch.clone());
    let mut copy_count = 0;
    for operation in operations.map_err(|error| invalid(error.to_string()))?.0 {
        let is_copy = matches!(operation, PatchOperation::Copy(_) | PatchOperation::Move(_));
        json_patch::patch(manifest, &[operation])
            .map_err(|error| invalid(format!("{}: {}", error.path, error.kind)))?;
        copy_count += usize::from(is_copy);
        if copy_count > MAX_COPIES {
            return Err(invalid(format!(
                "use at most {MAX_COPIES} copy and move operations"
            )));
        } else if is_copy {
            check_size(manifest)?;
        }
    }
    Ok(())
}

/// Fails if the manifest is too large, or nested too deeply to be read again.
fn check_size(manifest: &Value) -> Result<(), Refusal> {
    let text = manifest.to_string();
    if text.len() > MAX_BYTES || serde_json::from_str::<Value>(&text).is_err() {
        let message = format!("Request entity too large: limit is {MAX_BYTES}");
        return Err((Reason::BadRequest, message));
    }
    Ok(())
}

/// The `patchMergeKey` of the list `field` in `parent`, if a strategic patch merges it. Strings have an empty key.
fn merge_key(parent: &str, field: &str) -> Option<&'static str> {
    Some(match (parent, field) {
        ("metadata", "finalizers") => "",
        ("metadata", "ownerReferences") => "uid",
        ("spec", "ports") => "port",
        ("containers" | "initContainers", "ports") => "containerPort",
        (_, "volumeMounts") => "mountPath",
        (_, "volumeDevices") => "devicePath",
        (_, "hostAliases") => "ip",
        (_, "topologySpreadConstraints") => "topologyKey",
        ("status", "conditions") => "type",
        ("spec", "containers" | "initContainers" | "volumes" | "imagePullSecrets")
        | ("spec", "resourceClaims" | "schedulingGates")
        | ("", "secrets" | "webhooks")
        | (_, "env") => "name",
        _ => return None,
    })
}

/// Applies a strategic merge patch to the value of `field` in `parent` (upstream: `strategicpatch`).
fn merge(target: &mut Value, patch: &Value, parent: &str, field: &str) -> Result<(), Refusal> {
    match (patch, merge_key(parent, field)) {
        (Value::Object(changes), _) => {
            let fields = match target.take() {
                Value::Object(fields) if patch["$patch"].is_null() => fields,
                _ => Map::new(),
            };
            *target = merge_mapping(fields, changes, field)?.into();
        }
        (Value::Array(entries), Some(key)) => {
            *target = merge_list(items(target), entries, key, field)?.into()
        }
        _ => target.clone_from(patch),
    }
    Ok(())
}

fn merge_mapping(
    mut fields: Map<String, Value>,
    changes: &Map<String, Value>,
    field: &str,
) -> Result<Map<String, Value>, Refusal> {
    for (key, change) in changes {
        if key == "$retainKeys" {
            fields.retain(|key, _| items(change).iter().any(|kept| kept == key));
        } else if let Some(list) = key.strip_prefix("$deleteFromPrimitiveList/") {
            if let Some(Value::Array(list)) = fields.get_mut(list) {
                list.retain(|entry| !items(change).contains(entry));
            }
        } else if change.is_null() || change["$patch"] == "delete" {
            fields.remove(key);
        } else if key != "$patch" && !key.starts_with("$setElementOrder/") {
            merge(fields.entry(key).or_insert(Value::Null), change, field, key)?;
        }
    }
    Ok(fields)
}

/// The stored entries keep their order. A new entry follows the one before it in the patch, or else comes first.
fn merge_list(stored: &[Value], entries: &[Value], key: &str, field: &str) -> Result<Vec<Value>, Refusal> {
    let is_replace = |entry: &Value| *entry == json!({ "$patch": "replace" });
    let mut list = stored.to_vec();
    list.retain(|_| !entries.iter().any(is_replace));
    let mut position = 0;
    for entry in entries.iter().filter(|entry| !is_replace(entry)) {
        if !key.is_empty() && entry[key].is_null() {
            let message = format!("an entry of {field} does not contain declared merge key: {key}");
            return Err((Reason::BadRequest, message));
        }
        let is_same = |other: &Value| {
            if key.is_empty() {
                other == entry
            } else {
                other[key] == entry[key]
            }
        };
        // A dump does not keep the names of a pod's containers, so assume that the patch means the first.
        let is_unnamed =
            |other: &Value| field == "containers" && other["name"].as_str().is_none_or(str::is_empty);
        // Entries can share a key, as a port for TCP and UDP does, so prefer one after the previous match.
        let index = (position..list.len())
            .chain(0..position)
            .find(|&index| is_same(&list[index]))
            .or_else(|| list.iter().position(is_unnamed));
        if entry["$patch"] == "delete" {
            list.retain(|other| !is_same(other));
            position = position.min(list.len());
            continue;
        }
        let index = index.unwrap_or_else(|| {
            list.insert(position, Value::Null);
            position
        });
        merge(&mut list[index], entry, "", field)?;
        position = index + 1;
    }
    Ok(list)
}
