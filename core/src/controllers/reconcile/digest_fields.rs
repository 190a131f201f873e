//! Keeps released digests valid. They cover the fields of objects, and templates now keep more of them.

use crate::object::{Name, Names};
use alloc::string::ToString;
use core::hash::Hasher;
use serde_json::Value;

/// The hash of an object's fields, without `added_paths`, which are paths in a workload, and without the progress of a
/// Deployment or the times of a Job's conditions.
pub(super) fn hash_of_fields(
    names: &Names,
    fields_json: Name,
    added_paths: impl Iterator<Item = &'static str>,
    is_job: bool,
    is_deployment: bool,
) -> u64 {
    let has_added_fields = |text: &&str| {
        ["ontainers\"", "emptyDir", "Affinity", "topologyKey"]
            .iter()
            .any(|key| text.contains(key))
            || is_job && text.contains("lastTransitionTime")
            || is_deployment
    };
    let text = Some(names.text(fields_json)).filter(has_added_fields);
    let Some(mut fields) = text.and_then(|text| serde_json::from_str::<Value>(text).ok()) else {
        return names.hash_of(fields_json);
    };
    if is_job {
        remove(&mut fields, "status.conditions.lastTransitionTime", false);
    }
    if is_deployment {
        for path in [
            "spec.progressDeadlineSeconds",
            "status.conditions",
            "status.observedGeneration",
        ] {
            remove(&mut fields, path, false);
        }
    }
    for path in added_paths {
        let path = path.trim_end_matches('!');
        remove(&mut fields, path, false);
        // A new pod's fields are those of its template.
        remove(&mut fields, path.trim_start_matches("spec.template."), false);
    }
    for spec_path in ["/spec", "/spec/template/spec"] {
        let Some(spec) = fields.pointer_mut(spec_path) else {
            continue;
        };
        for rule in ["podAffinity", "podAntiAffinity"] {
            if let Some(terms) = spec.pointer_mut(&alloc::format!(
                "/affinity/{rule}/requiredDuringSchedulingIgnoredDuringExecution"
            )) {
                *terms = Value::Array(alloc::vec::Vec::new());
            }
        }
        if let Some(Value::Array(volumes)) = spec.get_mut("volumes") {
            volumes.retain(|volume| volume.get("emptyDir").is_none());
        }
    }
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(fields.to_string().as_bytes());
    hasher.finish()
}

/// Removes the values at `path`. Within containers, also removes what is left empty, as the reader does.
fn remove(value: &mut Value, path: &str, is_in_container: bool) {
    let is_empty = |value: &Value| {
        value.as_object().is_some_and(serde_json::Map::is_empty)
            || value.as_array().is_some_and(|items| items.is_empty())
    };
    match (value, path.split_once('.')) {
        (Value::Array(items), _) => {
            items
                .iter_mut()
                .for_each(|item| remove(item, path, is_in_container));
            items.retain(|item| !is_empty(item));
        }
        (Value::Object(fields), None) => drop(fields.remove(path)),
        (Value::Object(fields), Some((key, rest))) => {
            let is_in_container = is_in_container || key.ends_with("ontainers");
            if let Some(child) = fields.get_mut(key) {
                remove(child, rest, is_in_container);
                if is_in_container && is_empty(child) {
                    fields.remove(key);
                }
            }
        }
        _ => {}
    }
}
