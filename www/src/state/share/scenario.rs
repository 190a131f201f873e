use crate::cluster::{Source, ThingId};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::Object;
use kubeloupe_formats::wire::{kind_declaration, object_json};
use serde_json::{Map, Value, json};

/// What is open and what is asked, as a scenario file.
pub fn scenario(source: &Source, question: &[ThingId], cascade: Cascade) -> Value {
    let cluster = &source.cluster;
    let objects = source.catalog.opened();
    let objects = objects.filter_map(|id| source.catalog.get(id).object.as_deref());
    let deletions = question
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
            .map(|object| json!({ "at": "0s", "delete": deletion(source, object, cascade) }))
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

fn deletion(source: &Source, object: &Object, cascade: Cascade) -> Value {
    let cluster = &source.cluster;
    let mut shown = Map::new();
    let mut set = |key: &str, text: &str| {
        if !text.is_empty() {
            shown.insert(key.to_owned(), text.into());
        }
    };
    let kind = cluster.kinds.get(object.kind);
    set("apiVersion", cluster.names.text(kind.preferred()));
    set("kind", cluster.names.text(kind.kind));
    set("namespace", cluster.names.text(object.meta.namespace));
    set("name", cluster.names.text(object.meta.name));
    let policy = match cascade {
        Cascade::Background => "Background",
        Cascade::Foreground => "Foreground",
        Cascade::Orphan => "Orphan",
        Cascade::ApiDefault => "",
    };
    set("propagationPolicy", policy);
    Value::Object(shown)
}
