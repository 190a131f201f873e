//! Compares the simulated response to one request, and its watch events, with the recorded ones.

use super::SymbolTable;
use kubeloupe_core::apiserver::{Change, Cluster, Response, WatchEvent};
use kubeloupe_core::object::Object;
use kubeloupe_formats::wire;
use serde_json::{Value, json};

/// Renders metadata in the format of the recordings, where a `deletionTimestamp` is `true` instead of a time.
pub fn render_metadata(cluster: &Cluster, object: &Object) -> Value {
    wire::metadata(&cluster.names, &object.meta, |_| Value::Bool(true))
}

/// Renders an object in the format of the recordings: its kind and metadata.
pub fn render_object(cluster: &Cluster, object: &Object) -> Value {
    let kind = cluster.names.text(cluster.kinds.get(object.kind).kind);
    json!({ "kind": kind, "metadata": render_metadata(cluster, object) })
}

/// Renders a watch event in the format of the recordings.
pub fn render_watch_event(cluster: &Cluster, event: &WatchEvent) -> Value {
    let change = match event.change {
        Change::Added => "ADDED",
        Change::Modified => "MODIFIED",
        Change::Deleted => "DELETED",
    };
    let mut rendered = render_object(cluster, &event.object);
    rendered["type"] = change.into();
    rendered
}

/// Compares a response, and the watch events that the request caused, with the recorded ones. `symbols` maps the
/// recording's placeholders for UIDs and resource versions to the simulated values.
pub fn compare_response_and_events(
    symbols: &mut SymbolTable,
    cluster: &Cluster,
    recorded: &Value,
    response: &Response,
    events: &[WatchEvent],
) -> Result<(), String> {
    compare_status(recorded, response)?;
    let events: Vec<Value> = events
        .iter()
        .map(|event| render_watch_event(cluster, event))
        .collect();
    compare_result(symbols, cluster, recorded, response, &events)?;
    let no_events = Value::Array(Vec::new());
    let recorded_events = recorded.get("watch").unwrap_or(&no_events);
    symbols.compare("watch", recorded_events, &Value::Array(events))
}

/// Compares the status code, the reason, and the reason and field of each cause.
fn compare_status(recorded: &Value, response: &Response) -> Result<(), String> {
    let rendered = response.as_status().map_or_else(|| json!({}), wire::status);
    let simulated = json!({
        "code": response.code,
        "reason": rendered.get("reason"),
        "causes": rendered.get("causes"),
    });
    let status = &recorded["status"];
    let causes = status["causes"].as_array().map(|causes| {
        causes
            .iter()
            .map(|cause| json!({ "reason": cause["reason"], "field": cause["field"] }))
            .collect::<Value>()
    });
    let recorded = json!({ "code": recorded["code"], "reason": status["reason"], "causes": causes });
    if recorded == simulated {
        Ok(())
    } else {
        Err(format!(
            "response\n  recorded {recorded}\n  simulated {simulated}"
        ))
    }
}

/// Compares the returned object. Recordings omit `result` if it equals the metadata of the only watch event, or if the
/// response is not an object.
fn compare_result(
    symbols: &mut SymbolTable,
    cluster: &Cluster,
    recorded: &Value,
    response: &Response,
    events: &[Value],
) -> Result<(), String> {
    let simulated = response
        .as_object()
        .map(|object| render_metadata(cluster, object));
    match (recorded.get("result"), simulated) {
        (None, None) => Ok(()),
        (Some(recorded), Some(simulated)) => symbols.compare("result", recorded, &simulated),
        (Some(recorded), None) => Err(format!("result: {recorded} recorded, none simulated")),
        (None, Some(simulated)) => match events {
            [event] if event["metadata"] == simulated => Ok(()),
            _ => Err(format!("result: none recorded, {simulated} simulated")),
        },
    }
}
