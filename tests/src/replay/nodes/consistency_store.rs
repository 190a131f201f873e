//! Replays recordings of the consistency store, which a controller uses to check whether its caches have caught up with
//! its own writes (CB-3, CB-4).

use super::compare::{check_eq, require_str};
use kubeloupe_core::controllers::node_lifecycle::{ConsistencyStore, Owner};
use kubeloupe_core::object::{Name, Names};
use serde_json::{Map, Value, json};

/// Replays a consistency store recording. Returns the number of steps, or the first difference.
pub fn replay_consistency_store(recording: &Value) -> Result<usize, String> {
    let mut names = Names::default();
    let mut store = ConsistencyStore::default();
    let mut last_sync_versions: Vec<(Name, String)> = Vec::new();
    for entry in recording["stores"].as_array().into_iter().flatten() {
        last_sync_versions.push((names.intern(require_str(entry, "store")?), String::new()));
    }
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    for (index, step) in steps.iter().enumerate() {
        let mut intern_field = |field: &str| names.intern(step[field].as_str().unwrap_or_default());
        let (uid, resource) = (intern_field("uid"), intern_field("resource"));
        let (namespace, owner_name) = step["owner"]
            .as_str()
            .and_then(|owner| owner.split_once('/'))
            .unwrap_or_default();
        let owner = Owner {
            namespace: names.intern(namespace),
            name: names.intern(owner_name),
        };
        let version = step["rv"].as_str().unwrap_or_default();
        let mut ready = Value::Null;
        match require_str(&step["op"], "op")? {
            "wroteAt" => store.wrote_at(owner, uid, resource, version),
            "clear" => store.clear(owner, uid),
            "ensureReady" => {
                let synced_version = |resource: Name| {
                    let found = last_sync_versions
                        .iter()
                        .find(|(store_resource, _)| *store_resource == resource);
                    found.map(|(_, version)| version.clone())
                };
                ready = json!(store.ensure_ready(owner, synced_version));
            }
            "lastSync" => {
                for (store_resource, synced_version) in &mut last_sync_versions {
                    if resource == Name::EMPTY || *store_resource == resource {
                        *synced_version = version.to_owned();
                    }
                }
            }
            other => return Err(format!("unknown operation {other}")),
        }
        let with_context = |difference: String| format!("step {index}, {}: {difference}", step["op"]);
        check_eq("ready", &ready, &step["ready"]).map_err(with_context)?;
        let format_owner =
            |owner: Owner| format!("{}/{}", names.text(owner.namespace), names.text(owner.name));
        let mut records = Map::new();
        for (owner, _, resource, version) in store.records() {
            let versions = records.entry(format_owner(owner)).or_insert_with(|| json!({}));
            versions[names.text(resource)] = json!(version);
        }
        let uids: Map<String, Value> = store
            .owners()
            .map(|(owner, uid)| (format_owner(owner), json!(names.text(uid))))
            .collect();
        check_eq("records", &Value::Object(records), &step["records"]).map_err(with_context)?;
        check_eq("uids", &Value::Object(uids), &step["uids"]).map_err(with_context)?;
    }
    Ok(steps.len())
}
