//! Strategic merge of `finalizers` and `ownerReferences`, the two patchable lists that are merged instead of
//! replaced.

use super::manifest::array_items;
use serde_json::Value;

pub(super) const DELETE_FINALIZERS: &str = "$deleteFromPrimitiveList/finalizers";

/// Rewrites the `metadata` of a strategic merge patch as that of a merge patch. New entries come before stored ones.
pub(super) fn resolve_lists(patch: &mut Value, stored: &Value) {
    let Some(patch) = patch.as_object_mut() else {
        return;
    };
    let deleted_finalizers = patch.remove(DELETE_FINALIZERS).unwrap_or_default();
    if let Value::Array(list) = patch.entry("finalizers").or_insert(Value::Array(Vec::new())) {
        merge(list, array_items(&stored["finalizers"]), |finalizer| finalizer);
        list.retain(|finalizer| !array_items(&deleted_finalizers).contains(finalizer));
    }
    if let Some(Value::Array(list)) = patch.get_mut("ownerReferences") {
        if list.extract_if(.., |entry| entry["$patch"] == "replace").count() == 0 {
            merge(list, array_items(&stored["ownerReferences"]), |reference| {
                &reference["uid"]
            });
        }
        list.retain(|entry| entry["$patch"] != "delete");
    }
}

/// Merges each entry of `list` into the stored entry with the same `key`. Afterwards, `list` holds the new entries,
/// followed by all stored ones.
fn merge(list: &mut Vec<Value>, stored: &[Value], key: fn(&Value) -> &Value) {
    let mut stored = stored.to_vec();
    list.retain(|entry| {
        let existing = stored.iter_mut().find(|existing| key(existing) == key(entry));
        existing
            .map(|existing| json_patch::merge(existing, entry))
            .is_none()
    });
    list.extend(stored);
}
