//! Supplies what an application's manifests refer to and lack, on the assumption that it runs today.
//!
//! The results are ordinary objects and settings of the scenario. Its field `imported` records each of them.

mod demand;
mod nodes;
mod objects;
mod pools;
mod storage;

use super::entry::{pod_template, remove};
use super::namespaces::{Scopes, name_of, namespace_of, text};
use super::reader::{add_notes, append};
use crate::error::imported::{
    Assumption, ImportNote, MAX_REPLICAS, Subject, hook_events, is_assumed, object_name,
};
use crate::manifest::kinds::group_of;
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn note(subject: Subject, needed_by: Vec<String>) -> ImportNote {
    ImportNote::Assumed(Assumption {
        subject,
        needed_by,
        enabled: true,
    })
}

fn objects_mut(file: &mut Value) -> &mut Vec<Value> {
    append(file, "objects", Vec::new());
    file["objects"].as_array_mut().expect("the list exists")
}

fn kind_and_name(manifest: &Value) -> String {
    format!("{} {}", text(&manifest["kind"]), name_of(manifest))
}

/// Adds the assumptions to an applied scenario that lists all its objects, in place of its field `assume`.
pub fn assume(file: &mut Value) {
    remove(file, "", &["assume"]);
    place_in_namespaces(file);
    let objects = objects_mut(file);
    let hooks = Vec::from_iter(objects.extract_if(.., |object| is_idle_hook(object)));
    let scaled = scale_to_minimum(objects);
    let classes = storage::match_named_volumes(objects);
    let mut notes = objects::supply(objects);
    notes.extend(classes);
    let has_nodes = objects
        .iter()
        .any(|object| object["kind"] == "Node" && group_of(object).is_empty());
    if !has_nodes && file["generate"].is_null() {
        notes.extend(file.get("zones").cloned().map(ImportNote::WrittenZones));
        notes.extend(nodes::supply(file, &BTreeSet::new()));
    }
    notes.extend(scaled);
    notes.extend(
        hooks
            .into_iter()
            .map(|hook| note(Subject::Hook(hook), Vec::new())),
    );
    add_notes(file, notes);
}

/// Gives a namespace to each listed object that needs one.
pub(in crate::scenario) fn place_in_namespaces(file: &mut Value) {
    let objects = objects_mut(file);
    let (scopes, mut placed) = (Scopes::new(objects.iter()), Vec::new());
    for object in objects {
        if object["metadata"].is_object() && namespace_of(object).is_empty() && scopes.needs_namespace(object)
        {
            object["metadata"]["namespace"] = scopes.own_namespace.as_str().into();
            placed.push(kind_and_name(object));
        }
    }
    if scopes.own_namespace != "default" && !placed.is_empty() {
        let subject = Subject::TargetNamespace {
            name: scopes.own_namespace,
            objects: placed.clone(),
        };
        add_notes(file, vec![note(subject, placed)]);
    }
}

/// Whether it is a hook that no installation creates. Upstream: `events` in Helm's `manifest_sorter.go`. Helm 2 also had
/// `test-failure`.
fn is_idle_hook(manifest: &Value) -> bool {
    hook_events(manifest).split(',').all(|event| {
        let event = event.trim().to_lowercase();
        matches!(
            event.split_once('-').unwrap_or((&event, "")),
            ("test", "" | "success" | "failure") | ("pre" | "post", "upgrade" | "rollback" | "delete")
        )
    })
}

/// Sets the replicas of each workload to the minimum of its autoscaler, which ignores a workload that has none.
fn scale_to_minimum(objects: &mut [Value]) -> Vec<ImportNote> {
    let minimums = kubeloupe_core::Map::from_iter(objects.iter().filter_map(|object| {
        let (spec, target) = (&object["spec"], &object["spec"]["scaleTargetRef"]);
        let minimum = match (group_of(object), text(&object["kind"])) {
            ("autoscaling", "HorizontalPodAutoscaler") => spec["minReplicas"].as_u64(),
            ("keda.sh", "ScaledObject") => {
                let paused = text(&object["metadata"]["annotations"]["autoscaling.keda.sh/paused-replicas"]);
                paused.parse().ok().or(spec["minReplicaCount"].as_u64())
            }
            _ => return None,
        };
        // Without its CRD, a custom resource may have got no namespace.
        let key = format!(
            "{} {}",
            target["kind"].as_str().unwrap_or("Deployment"),
            text(&target["name"])
        );
        Some((
            (namespace_of(object).to_owned(), key),
            (minimum.unwrap_or(1).clamp(1, MAX_REPLICAS), object_name(object)),
        ))
    }));
    let notes = objects.iter_mut().filter_map(|object| {
        pod_template(object)
            .filter(|_| object["spec"]["replicas"].as_i64().is_none_or(|count| count >= 0))?;
        let find = |namespace: &str| minimums.get(&(namespace.to_owned(), kind_and_name(object)));
        let (assumed, autoscaler) = find(namespace_of(object)).or(find(""))?.clone();
        let written = object["spec"]["replicas"].as_u64();
        (![0, assumed].contains(&written.unwrap_or(1))).then(|| {
            object["spec"]["replicas"] = assumed.into();
            note(
                Subject::Replicas {
                    workload: object_name(object),
                    written,
                    assumed,
                },
                vec![autoscaler],
            )
        })
    });
    notes.collect()
}

/// Turns one of a scenario's assumptions on or off. `index` counts only the assumptions in `imported`.
pub fn set_assumption(file: &mut Value, index: usize, enabled: bool) -> Option<()> {
    let mut notes: Vec<ImportNote> = serde_json::from_value(file["imported"].clone()).ok()?;
    let assumption = assumptions(&mut notes)
        .nth(index)
        .filter(|assumption| assumption.enabled != enabled)?;
    assumption.enabled = enabled;
    let is_listed = enabled != matches!(assumption.subject, Subject::Hook(_));
    let objects = objects_mut(file);
    match &mut assumption.subject {
        Subject::Object(manifest) | Subject::Hook(manifest) => {
            let name = object_name(manifest);
            objects.retain(|object| object_name(object) != name);
            objects.extend(is_listed.then(|| manifest.clone()));
        }
        Subject::Namespace { held, .. } if enabled => objects.append(held),
        Subject::Namespace { name, held } => held.extend(objects.extract_if(.., |object| {
            namespace_of(object) == name || object["kind"] == "Namespace" && name_of(object) == name
        })),
        Subject::Replicas {
            workload,
            written,
            assumed,
        } => {
            for object in objects
                .iter_mut()
                .filter(|object| object["spec"].is_object() && object_name(object) == *workload)
            {
                object["spec"]["replicas"] = if enabled { *assumed } else { written.unwrap_or(1) }.into();
            }
        }
        Subject::ClaimClass { claim, class } => {
            let object = objects.iter_mut().find(|object| object_name(object) == *claim)?;
            let spec = object["spec"].as_object_mut()?;
            spec.remove("storageClassName");
            spec.extend(enabled.then(|| ("storageClassName".into(), json!(class))));
        }
        Subject::TargetNamespace {
            name,
            objects: placed,
        } => {
            let (name, placed) = (name.clone(), BTreeSet::from_iter(placed.clone()));
            let namespaces = if enabled {
                ["default", &name]
            } else {
                [&name, "default"]
            };
            move_objects(objects, &mut notes, &placed, namespaces);
        }
        Subject::Nodes(_) => replace_nodes(file, &mut notes),
    }
    file["imported"] = json!(notes);
    Some(())
}

/// The scenario with its Nodes as they were planned, before any edit. `None` unless the assumption with this index is
/// about Nodes, so that [`set_assumption`] plans them again.
pub fn with_planned_nodes(file: &Value, index: usize) -> Option<Value> {
    let mut notes: Vec<ImportNote> = serde_json::from_value(file["imported"].clone()).ok()?;
    let is_about_nodes = matches!(assumptions(&mut notes).nth(index)?.subject, Subject::Nodes(_));
    is_about_nodes.then(|| {
        let mut planned = file.clone();
        replace_nodes(&mut planned, &mut notes);
        planned
    })
}

fn assumptions(notes: &mut [ImportNote]) -> impl Iterator<Item = &mut Assumption> {
    notes.iter_mut().filter_map(|note| match note {
        ImportNote::Assumed(assumption) => Some(assumption),
        _ => None,
    })
}

/// Moves the objects that are `placed` to another namespace, with the assumed objects that only they need.
fn move_objects(
    objects: &mut [Value],
    notes: &mut [ImportNote],
    placed: &BTreeSet<String>,
    [from, to]: [&str; 2],
) {
    let mut moved = BTreeSet::from_iter(
        placed
            .iter()
            .map(|name| name.replacen(' ', &format!(" {from}/"), 1)),
    );
    let move_object = |object: &mut Value, moved: &BTreeSet<String>| {
        if namespace_of(object) == from
            && object["metadata"].is_object()
            && moved.contains(&object_name(object))
        {
            object["metadata"]["namespace"] = to.into();
        }
    };
    for Assumption {
        subject, needed_by, ..
    } in assumptions(notes)
    {
        let mut names = Vec::from_iter(needed_by);
        match subject {
            Subject::Object(manifest) if names.iter().all(|name| moved.contains(*name)) => {
                moved.insert(object_name(manifest));
                move_object(manifest, &moved);
            }
            Subject::Hook(manifest) => move_object(manifest, &moved),
            Subject::Replicas { workload: name, .. } | Subject::ClaimClass { claim: name, .. } => {
                names.push(name)
            }
            _ => {}
        }
        for name in names.into_iter().filter(|name| moved.contains(*name)) {
            *name = name.replacen(&format!(" {from}/"), &format!(" {to}/"), 1);
        }
    }
    objects.iter_mut().for_each(|object| move_object(object, &moved));
}

/// Plans the Nodes again, because their features depend on each other.
fn replace_nodes(file: &mut Value, notes: &mut Vec<ImportNote>) {
    let (mut disabled, mut position) = (BTreeSet::new(), notes.len());
    remove(file, "", &["zones"]);
    for (index, note) in notes.iter().enumerate() {
        match note {
            ImportNote::WrittenZones(zones) => file["zones"] = zones.clone(),
            ImportNote::Assumed(Assumption {
                subject: Subject::Nodes(feature),
                enabled,
                ..
            }) => {
                disabled.extend((!enabled).then(|| feature.clone()));
                position = position.min(index);
            }
            _ => {}
        }
    }
    notes.retain(|note| {
        !matches!(
            note,
            ImportNote::Assumed(Assumption {
                subject: Subject::Nodes(_),
                ..
            })
        )
    });
    objects_mut(file).retain(|object| object["kind"] != "Node" || !is_assumed(object));
    notes.splice(position..position, nodes::supply(file, &disabled));
}
