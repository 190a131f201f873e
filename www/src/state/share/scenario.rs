//! Exports a cluster as a scenario file.

use crate::cluster::{ObjectId, Source};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_formats::wire::{kind_declaration, object_json};
use serde_json::{Value, json};

/// The objects, and the deletion of `targets` at time 0.
pub fn scenario(source: &Source, targets: &[ObjectId], cascade: Cascade) -> Value {
    let cluster = &source.cluster;
    let objects = source.catalog.opened();
    let objects = objects.filter_map(|id| source.catalog.get(id).object.as_deref());
    let deletions = targets
        .iter()
        .filter_map(|&id| source.catalog.get(id).object.as_deref());
    let kinds = cluster.kinds.ids();
    let kinds: Vec<Value> = kinds
        .filter_map(|id| kind_declaration(cluster, cluster.kinds.get(id)))
        .collect();
    let mut scenario = json!({
        "kubeloupe": "v1",
        "title": source.name,
        "kubernetes": format!("1.{}", cluster.minor),
        "kinds": kinds,
        "objects": objects
            .map(|object| object_json(cluster, source.epoch, &source.silent_nodes, object))
            .collect::<Vec<Value>>(),
        "actions": deletions
            .map(|object| json!({ "at": "0s", "delete": deletion(cluster, object.key(), cascade) }))
            .collect::<Vec<Value>>(),
    });
    if let Some(controllers) = source.controllers {
        scenario["snapshot"] = true.into();
        // Not "*": a release with more controllers must replay the same steps.
        scenario["controllers"] = controllers.names().collect();
    }
    scenario
}

/// The controllers of a snapshot that [`scenario`] wrote. `None` if it is no snapshot or the selection is invalid.
pub fn snapshot_controllers(scenario: &Value) -> Option<ControllerSet> {
    let names = scenario["controllers"]
        .as_array()
        .filter(|_| scenario["snapshot"] == true)?;
    ControllerSet::from_names(names.iter().map(|name| name.as_str().unwrap_or_default())).ok()
}

/// The fields that identify an object in a scenario action.
pub fn target(cluster: &Cluster, key: ObjectKey) -> Value {
    let (names, kind) = (&cluster.names, cluster.kinds.get(key.kind));
    let mut target = json!({
        "apiVersion": names.text(kind.preferred_api_version()),
        "kind": names.text(kind.kind),
        "name": names.text(key.name),
    });
    if key.namespace != Name::EMPTY {
        target["namespace"] = names.text(key.namespace).into();
    }
    target
}

/// The value of a `delete` action.
pub fn deletion(cluster: &Cluster, key: ObjectKey, cascade: Cascade) -> Value {
    let mut deletion = target(cluster, key);
    deletion["propagationPolicy"] = match cascade {
        Cascade::Background => "Background".into(),
        Cascade::Foreground => "Foreground".into(),
        Cascade::Orphan => "Orphan".into(),
        Cascade::ApiDefault => return deletion,
    };
    deletion
}
