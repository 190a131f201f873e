//! What an update does, according to the object's manifests before and after it.

use super::Operation;
use crate::manifest::diff::{Change, at, changes, items};
use kubeloupe_core::apiserver::{Request, Verb};
use kubeloupe_core::object::Facts;
use kubeloupe_core::sim::World;
use serde_json::Value;

/// The fields that the API server or kubectl changes along with others.
const SIDE_EFFECTS: [&str; 4] = [
    "metadata.resourceVersion",
    "metadata.generation",
    "metadata.annotations.kubectl.kubernetes.io/last-applied-configuration",
    "metadata.annotations.deprecated.daemonset.template.generation",
];
/// Titles appear in reports, so they omit the values below these keys.
const PRIVATE_KEYS: [&str; 7] = [
    "data",
    "stringData",
    "binaryData",
    "env",
    "args",
    "command",
    "httpHeaders",
];
const MAX_VALUE_LENGTH: usize = 40;

/// Whether a request gives a Deployment another template without a manifest, as only `rollback` does.
pub(super) fn is_rollback(world: &World, request: &Request) -> bool {
    let stored = world.api().get(&request.target.key());
    let (Verb::Update(new), Some(old)) = (&request.verb, stored) else {
        return false;
    };
    matches!((&old.facts, &new.object.facts), (Facts::Deployment(old), Facts::Deployment(new)) if old.spec.template != new.spec.template)
        && new.json.is_none()
}

/// Describes the most telling change. `new` is `None` if the object has gone with its last finalizer.
pub(super) fn describe(old: &Value, new: Option<&Value>, is_rollback: bool) -> Operation {
    let Some(new) = new else {
        let finalizers = ["metadata", "spec"]
            .into_iter()
            .flat_map(|key| items(&old[key]["finalizers"]));
        return Operation {
            old: Vec::from_iter(finalizers.map(text)).join(", "),
            ..Operation::new("release")
        };
    };
    let mut changes = changes(old, new);
    changes.retain(|change| !SIDE_EFFECTS.contains(&change.path.as_str()));
    let mut operations = Vec::from_iter(
        changes
            .iter()
            .map(|change| of_list(change, [old, new]).unwrap_or_else(|| of_value(change))),
    );
    operations.dedup();
    let other_change_count = operations.len().saturating_sub(1);
    let main = operations
        .into_iter()
        .min_by_key(|operation| match operation.verb {
            "imageOf" => 0,
            "set" | "unset" | "edit" => 2,
            "label" | "unlabel" | "annotate" => 3,
            _ => 1,
        });
    match main {
        Some(main) if is_rollback && main.verb == "imageOf" => Operation {
            verb: "rollback",
            ..main
        },
        _ if is_rollback => Operation::new("undo"),
        Some(main) => Operation {
            other_change_count,
            ..main
        },
        None => Operation::new("same"),
    }
}

fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), String::from)
}

/// The entries that a list of finalizers, owners, taints, conditions or variables gains or loses.
fn of_list(change: &Change<'_>, manifests: [&Value; 2]) -> Option<Operation> {
    const CONTAINERS: &str = "spec.template.spec.containers";
    let difference = |entries: &dyn Fn(&Value) -> Vec<String>| {
        let [old, new] = manifests.map(entries);
        [(&old, &new), (&new, &old)].map(|(with, without)| {
            Vec::from_iter(with.iter().filter(|entry| !without.contains(entry)).cloned())
        })
    };
    if change.is_in(&format!("{CONTAINERS}.env")) {
        let [removed, added] = difference(&|manifest| {
            let variables = items(at(manifest, CONTAINERS))
                .iter()
                .flat_map(|container| items(&container["env"]));
            variables
                .map(|variable| format!("{}={variable}", text(&variable["name"])))
                .collect()
        });
        let (name, _) = added.first().or(removed.first())?.split_once('=')?;
        return Some(Operation {
            field: name.to_owned(),
            ..Operation::new("environment")
        });
    }
    // The verbs are for a loss, a gain, and both.
    let lists = [
        ("metadata.finalizers", ["release", "hold", "hold"]),
        ("spec.finalizers", ["release", "hold", "hold"]),
        ("metadata.ownerReferences", ["disown", "own", "move"]),
        ("spec.taints", ["untaint", "taint", "taint"]),
        ("status.conditions", ["edit", "set", "set"]),
    ];
    let (path, verbs) = lists.into_iter().find(|list| change.is_in(list.0))?;
    let name = |entry: &Value| match verbs[1] {
        "own" => format!("{} {}", text(&entry["kind"]), text(&entry["name"])),
        "taint" => format!(
            "{}:{}",
            text(&entry["key"]).trim_start_matches("node.kubernetes.io/"),
            text(&entry["effect"])
        ),
        "set" => format!("{}={}", text(&entry["type"]), text(&entry["status"])),
        _ => text(entry),
    };
    let [old, new] = difference(&|manifest| items(at(manifest, path)).iter().map(name).collect())
        .map(|names| names.join(", "));
    let verb = verbs[(usize::from(!old.is_empty()) + 2 * usize::from(!new.is_empty())).checked_sub(1)?];
    Some(Operation {
        field: path.to_owned(),
        old,
        new,
        ..Operation::new(verb)
    })
}

fn of_value(change: &Change<'_>) -> Operation {
    let (path, mut old, mut new) = (change.path.as_str(), String::new(), text(change.new));
    let is_shown = !change.new.is_array()
        && !change.new.is_object()
        && (1..=MAX_VALUE_LENGTH).contains(&new.len())
        && !path.split('.').any(|key| PRIVATE_KEYS.contains(&key));
    // The last two keys are enough to recognize a field. A label's key can itself contain dots.
    let start = path
        .find("labels.")
        .or(path.find("annotations."))
        .or(path.find("nodeSelector."));
    let start = start
        .or(path.rmatch_indices('.').nth(1).map(|dot| dot.0 + 1))
        .unwrap_or(0);
    let (verb, field) = match path {
        "spec.replicas" if change.old.is_number() && change.new.is_number() => {
            old = text(change.old);
            ("scale", "")
        }
        "spec.paused" => (if *change.new == true { "pause" } else { "resume" }, ""),
        "spec.unschedulable" => (if *change.new == true { "cordon" } else { "uncordon" }, ""),
        "spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt" if is_shown => ("restart", ""),
        _ if path.ends_with("ontainers.image") && change.new.is_string() => {
            new = new.rsplit('/').next().unwrap_or_default().to_owned();
            ("imageOf", "")
        }
        _ if let Some(key) = path.strip_prefix("metadata.labels.") => {
            (if change.new.is_null() { "unlabel" } else { "label" }, key)
        }
        _ if change.new.is_null() => ("unset", &path[start..]),
        _ if !is_shown => {
            new.clear();
            ("edit", &path[start..])
        }
        _ if let Some(key) = path.strip_prefix("metadata.annotations.") => ("annotate", key),
        _ => ("set", &path[start..]),
    };
    Operation {
        field: field.to_owned(),
        old,
        new,
        ..Operation::new(verb)
    }
}
