//! Replays recordings of how serializing an object changes its template hash.

use super::{check_eq, template_from_json};
use crate::replay::hash::RECORDED_MINOR;
use kubeloupe_core::hash::internal::{Form, prepare};
use serde_json::{Value, json};

/// Compares the hash before and after encoding, which caches the string form of some quantities (QT-10).
///
/// The recording's `id` gives the location and value of the template's only quantity, such as `size-128Mi`. Returns the
/// number of comparisons.
pub fn replay_encoding(recording: &Value) -> Result<usize, String> {
    let id = recording["id"].as_str().ok_or("no id")?;
    let (location, quantity) = id.split_once('-').ok_or("no location in the id")?;
    let mut template = json!({ "metadata": { "labels": { "app": "web" } },
        "spec": { "containers": [{ "name": "c", "image": "x:1" }] } });
    let spec = &mut template["spec"];
    match location {
        "limit" => spec["containers"][0]["resources"] = json!({ "limits": { "memory": quantity } }),
        "size" => spec["volumes"] = json!([{ "name": "v", "emptyDir": { "sizeLimit": quantity } }]),
        "div" => {
            let source = json!({ "resource": "limits.memory", "divisor": quantity });
            spec["containers"][0]["env"] =
                json!([{ "name": "R", "valueFrom": { "resourceFieldRef": source } }]);
        }
        other => return Err(format!("unknown location {other}")),
    }
    let template = template_from_json(&template).map_err(|error| format!("{error:?}"))?;
    let prepared =
        prepare(&template, Form::Manifest, RECORDED_MINOR).map_err(|error| format!("{error:?}"))?;
    let (before, after) = (prepared.hash(None), prepared.hash_after_encoding(None));
    let recorded = |field: &str| recording[field].as_str().unwrap_or_default();
    check_eq("before", before.encoded().as_str(), recorded("before"))?;
    check_eq("after JSON", after.encoded().as_str(), recorded("afterJSON"))?;
    check_eq(
        "after protobuf",
        after.encoded().as_str(),
        recorded("afterProtobuf"),
    )?;
    check_eq("changed", Some(before != after), recording["changed"].as_bool())?;
    Ok(4)
}
