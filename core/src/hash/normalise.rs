//! The changes that the API server makes when it stores a template, apart from defaulting: quantities become canonical,
//! and empty collections become nil because protobuf cannot distinguish the two (DF-12, DF-24 … DF-26).

use super::decode::json_field_type;
use super::leaf::{Leaf, leaf_type};
use super::schema::{self, Kind, Type, type_at};
use super::{Quantity, Value};

/// Annotations that predate the `initContainers` field. The API server drops them from templates (DF-26).
const LEGACY_ANNOTATIONS: [&str; 4] = [
    "pod.alpha.kubernetes.io/init-container-statuses",
    "pod.alpha.kubernetes.io/init-containers",
    "pod.beta.kubernetes.io/init-container-statuses",
    "pod.beta.kubernetes.io/init-containers",
];

/// Rewrites quantities in canonical form. Those in resource lists are first rounded up to milli-units (QT-8, QT-11).
pub(super) fn canonicalise_quantities(template: &mut Value, minor: u32) {
    canonicalise_value(type_at(schema::ROOT), template, minor, false);
}

fn canonicalise_value(ty: &Type, value: &mut Value, minor: u32, in_resource_list: bool) {
    if leaf_type(ty) == Some(Leaf::Quantity) {
        // An unset quantity becomes 0.
        let mut quantity = Quantity::decode(value.as_text(), minor);
        if in_resource_list {
            quantity.round_up_to_milli();
        }
        *value = Value::text(&quantity.canonical());
        return;
    }
    match (ty.kind, value) {
        (Kind::Pointer(target), value) => canonicalise_value(type_at(target), value, minor, in_resource_list),
        (Kind::Struct(..), Value::Map(map)) => {
            for (name, value) in map.iter_mut() {
                if let Some(ty) = json_field_type(ty, name, minor) {
                    canonicalise_value(ty, value, minor, in_resource_list);
                }
            }
        }
        (Kind::Slice(element), Value::List(elements)) => {
            for value in elements {
                canonicalise_value(type_at(element), value, minor, in_resource_list);
            }
        }
        (Kind::Map(_, element), Value::Map(map)) => {
            // `ty.printed` is the type's Go name.
            let in_resource_list = ty.printed == "v1.ResourceList";
            for (_, value) in map.iter_mut() {
                canonicalise_value(type_at(element), value, minor, in_resource_list);
            }
        }
        _ => {}
    }
}

/// Makes empty lists and maps nil (DF-25).
pub(super) fn drop_empty_collections(template: &mut Value, minor: u32) {
    drop_empty_in(type_at(schema::ROOT), template, minor);
}

/// Removes empty collections nested in `value`. Returns whether `value` itself is an empty list or map.
fn drop_empty_in(ty: &Type, value: &mut Value, minor: u32) -> bool {
    if leaf_type(ty).is_some() {
        return false;
    }
    match (ty.kind, value) {
        (Kind::Pointer(target), value) => {
            drop_empty_in(type_at(target), value, minor);
            false
        }
        (Kind::Struct(..), Value::Map(map)) => {
            map.retain(|name, value| {
                json_field_type(ty, name, minor).is_some_and(|ty| !drop_empty_in(ty, value, minor))
            });
            false
        }
        (Kind::Slice(element), Value::List(elements)) => {
            for value in elements.iter_mut() {
                drop_empty_in(type_at(element), value, minor);
            }
            elements.is_empty()
        }
        (Kind::Map(_, element), Value::Map(map)) => {
            for (_, value) in map.iter_mut() {
                drop_empty_in(type_at(element), value, minor);
            }
            map.is_empty()
        }
        _ => false,
    }
}

/// Applies upstream's API conversion: syncs `serviceAccount` with `serviceAccountName`, and drops legacy annotations.
pub(super) fn apply_api_conversion(template: &mut Value) {
    if let Some(Value::Map(spec)) = template.get_mut("spec") {
        let name = spec
            .get("serviceAccountName")
            .or_else(|| spec.get("serviceAccount"));
        if let Some(name) = name.cloned() {
            spec.set("serviceAccountName", name.clone());
            spec.set("serviceAccount", name);
        }
    }
    if let Some(Value::Map(annotations)) = annotations(template) {
        annotations.retain(|name, _| !LEGACY_ANNOTATIONS.contains(&name));
    }
}

fn annotations(template: &mut Value) -> Option<&mut Value> {
    template.get_mut("metadata")?.get_mut("annotations")
}

/// Removes the `pod-template-hash` label, which the Deployment controller adds after hashing (HS-7, DF-29).
pub(super) fn drop_hash_label(template: &mut Value) {
    let labels = template
        .get_mut("metadata")
        .and_then(|metadata| metadata.get_mut("labels"));
    if let Some(Value::Map(labels)) = labels {
        labels.remove("pod-template-hash");
    }
}
