//! Converts a `v1` scenario to `v2`. No other code knows that version, or the names that earlier releases gave to Pods.

mod pod_names;

pub use pod_names::{ApproximatedName, has_released_names};
pub(super) use pod_names::{Binding, ReleasedNames};

use crate::error::{Expected, Found, Problem};
use serde_json::{Value, json};

/// The top-level fields that only `v1` has.
pub(super) const FIELDS: [&str; 2] = ["authored", "resume"];

/// The controllers that ran in a cluster that was not applied, unless its file listed some.
const DEFAULT_CONTROLLERS: [&str; 3] = ["garbagecollector", "namespace", "kubelet"];

/// Converts a `v1` file, by writing out the start, the controllers and the outcome of the taint race that it implies. A
/// file without a version gets `v2`. Any other value, and anything invalid, stays as it is for the reader to report.
pub fn migrate(file: &mut Value) {
    if !file.is_object() {
        return;
    }
    if is_v1(file) {
        write_start(file);
        write_race_outcome(file);
        if let Some(lesson) = file.get_mut("lesson") {
            migrate_overrides(lesson);
        }
        file["kubeloupe"] = "v2".into();
    } else if file["kubeloupe"].is_null() {
        file["kubeloupe"] = "v2".into();
    }
}

/// The field that [`migrate`] cannot convert in a file, or that its version does not have, and the reason.
pub(super) fn invalid_field(file: &Value) -> Option<(&'static str, Problem)> {
    if !is_v1(file) {
        let field = FIELDS.into_iter().find(|field| file.get(field).is_some())?;
        return Some((field, Problem::RemovedField(field)));
    }
    if file["authored"] == true && file["snapshot"] == true {
        return Some(("authored", Problem::StartOfSnapshot("authored")));
    }
    FIELDS.into_iter().find_map(|field| {
        let found = match file[field] {
            Value::Null | Value::Bool(_) => return None,
            Value::Number(_) => Found::Number,
            Value::String(_) => Found::Text,
            Value::Array(_) => Found::List,
            Value::Object(_) => Found::Mapping,
        };
        let expected = Expected::Bool;
        Some((field, Problem::WrongType { expected, found }))
    })
}

fn is_v1(file: &Value) -> bool {
    // Before `v2`, a figure needed no version, but only with one of these fields did it mean something else.
    let has_old_field = ["authored", "resume", "snapshot"]
        .iter()
        .any(|field| file.get(field).is_some());
    file["kubeloupe"] == "v1" || file["kubeloupe"].is_null() && has_old_field
}

fn write_start(file: &mut Value) {
    let is_snapshot = file["snapshot"] == true;
    let is_figure = file.get("tree").is_some() || file.get("steps").is_some();
    let is_authored = file["authored"].as_bool().unwrap_or(is_figure);
    let is_applied = !is_snapshot
        && file["start"]
            .as_str()
            .map_or(is_authored, |start| start == "applied");
    let Some(fields) = file.as_object_mut() else {
        return;
    };
    fields.retain(|key, _| !FIELDS.contains(&key.as_str()));
    if !is_applied {
        fields.entry("controllers").or_insert(json!(DEFAULT_CONTROLLERS));
    }
    if !is_applied && !is_snapshot {
        fields.entry("start").or_insert("listed".into());
    }
}

/// No node was tainted before evictions stopped, unless the schedule was random and its seed was even.
fn write_race_outcome(file: &mut Value) {
    let has_race = file["controllers"]
        .as_array()
        .is_none_or(|names| names.iter().any(|name| name == "*" || name == "nodelifecycle"));
    let is_unset =
        file["nodes"].is_null() || file["nodes"].is_object() && file["nodes"]["taintDuringPass"].is_null();
    if has_race && is_unset {
        let is_even = file["seed"].as_u64().is_some_and(|seed| seed.is_multiple_of(2));
        file["nodes"]["taintDuringPass"] = (file["schedule"] == "random" && is_even).into();
    }
}

/// Converts each `set` in a lesson. It is a merge patch of the scenario's fields.
fn migrate_overrides(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(migrate_overrides),
        Value::Object(fields) => {
            if let Some(Value::Object(overrides)) = fields.get_mut("set") {
                overrides.remove("resume");
                if let Some(authored) = overrides.remove("authored") {
                    let start = if authored == true { "applied" } else { "listed" };
                    overrides.insert("start".into(), start.into());
                    let controllers = json!((authored != true).then_some(DEFAULT_CONTROLLERS));
                    overrides.entry("controllers").or_insert(controllers);
                }
            }
            let others = fields
                .iter_mut()
                .filter(|(key, _)| !["set", "actions", "files"].contains(&key.as_str()));
            others.for_each(|(_, field)| migrate_overrides(field));
        }
        _ => {}
    }
}
