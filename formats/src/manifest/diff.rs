//! Compares JSON values, and addresses their parts by dotted paths.

use serde_json::{Map, Value, json};

/// A value that differs. An absent value is `null`.
pub(crate) struct Change<'v> {
    /// Dotted, without the indexes of lists.
    pub(crate) path: String,
    pub(crate) old: &'v Value,
    pub(crate) new: &'v Value,
}

impl Change<'_> {
    /// Whether the value is `field` or a part of it.
    pub(crate) fn is_in(&self, field: &str) -> bool {
        let rest = self.path.strip_prefix(field);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    }

    pub(super) fn overlaps(&self, other: &Change<'_>) -> bool {
        self.is_in(&other.path) || other.is_in(&self.path)
    }
}

/// The innermost values that differ. A list whose length changes is one value.
pub(crate) fn changes<'v>(old: &'v Value, new: &'v Value) -> Vec<Change<'v>> {
    let mut found = Vec::new();
    add_changes(String::new(), old, new, &mut found);
    found
}

/// The dotted paths of the fields that differ, without the indexes of lists.
pub fn changed_paths(old: &Value, new: &Value) -> Vec<String> {
    changes(old, new).into_iter().map(|change| change.path).collect()
}

fn add_changes<'v>(path: String, old: &'v Value, new: &'v Value, found: &mut Vec<Change<'v>>) {
    let keys = keys(old, new);
    match (old, new) {
        _ if old == new => {}
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (old, new) in old.iter().zip(new) {
                add_changes(path.clone(), old, new, found);
            }
        }
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) if !keys.is_empty() => {
            let dot = if path.is_empty() { "" } else { "." };
            for key in keys {
                add_changes(format!("{path}{dot}{key}"), &old[key], &new[key], found);
            }
        }
        _ => found.push(Change { path, old, new }),
    }
}

/// The merge patch that turns `old` into `new`.
pub fn merge_patch(old: &Value, new: &Value) -> Value {
    if !new.is_object() || !old.is_object() {
        return new.clone();
    }
    let changed_keys = keys(old, new).into_iter().filter(|key| old[key] != new[key]);
    let fields = changed_keys.map(|key| (key.to_owned(), merge_patch(&old[key], &new[key])));
    Value::Object(fields.collect())
}

/// The keys of either mapping.
pub(super) fn keys<'v>(old: &'v Value, new: &'v Value) -> Vec<&'v str> {
    let of = |value: &'v Value| value.as_object().into_iter().flat_map(Map::keys);
    let added_keys = of(new).filter(|key| old.get(key).is_none());
    of(old).chain(added_keys).map(String::as_str).collect()
}

/// The value at a dotted path, or `null`.
pub(crate) fn at<'v>(value: &'v Value, path: &str) -> &'v Value {
    path.split('.').fold(value, |value, key| &value[key])
}

/// Sets the value at a dotted path. A parent that is not a mapping becomes one, unless `new` is `null`.
pub(super) fn set(value: &mut Value, path: &str, new: Value) {
    if *at(value, path) == new {
        return;
    }
    *path.split('.').fold(value, |value, key| {
        if !value.is_object() {
            *value = json!({});
        }
        &mut value[key]
    }) = new;
}

/// Gives `target` the value that `source` has at a dotted path.
pub(super) fn copy(source: &Value, target: &mut Value, path: &str) {
    set(target, path, at(source, path).clone());
}

/// The elements of a list, or an empty slice for any other value.
pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
