//! Handles the order of a deleted namespace's finalizers, which is the only nondeterministic order in the real API
//! server.

use kubeloupe_core::apiserver::{ApiServer, Body, Cluster, Response, WatchEvent};
use kubeloupe_core::object::{List, Name, Object};
use serde_json::Value;
use std::sync::Arc;

/// Reorders the finalizers in the response, the watch events and the stored object to match the recording.
pub fn apply_recorded_finalizer_order(
    cluster: &Cluster,
    api: &mut ApiServer,
    recorded_request: &Value,
    response: &mut Response,
    events: &mut [WatchEvent],
) {
    let recorded_events = recorded_request["watch"]
        .as_array()
        .map_or(&[][..], Vec::as_slice);
    for (recorded_event, event) in recorded_events.iter().zip(events.iter_mut()) {
        if let Some(reordered) =
            with_recorded_finalizer_order(cluster, &recorded_event["metadata"], &event.object)
        {
            if api
                .get(&reordered.key())
                .is_some_and(|stored| *stored == event.object)
            {
                api.insert(reordered.clone());
            }
            event.object = reordered;
        }
    }
    // Recordings omit `result` if it equals the metadata of the only event.
    let result = recorded_request
        .get("result")
        .or(recorded_events.last().map(|event| &event["metadata"]));
    if let (Some(result), Body::Object(object)) = (result, &mut response.body)
        && let Some(reordered) = with_recorded_finalizer_order(cluster, result, object)
    {
        *object = reordered;
    }
}

/// Returns a copy of `object` with its finalizers in the order recorded in `metadata`. Returns `None` if they are
/// already in that order, or if `metadata` lists different finalizers.
fn with_recorded_finalizer_order(
    cluster: &Cluster,
    metadata: &Value,
    object: &Object,
) -> Option<Arc<Object>> {
    let recorded = metadata["finalizers"].as_array()?.iter();
    let recorded: Vec<Name> = recorded
        .map(|finalizer| cluster.names.find(finalizer.as_str()?))
        .collect::<Option<_>>()?;
    let sorted = |list: &[Name]| {
        let mut list = list.to_vec();
        list.sort();
        list
    };
    let has_same_finalizers = sorted(&recorded) == sorted(&object.meta.finalizers);
    (has_same_finalizers && recorded[..] != object.meta.finalizers[..]).then(|| {
        let mut object = object.clone();
        object.meta.finalizers = List::from(recorded);
        Arc::new(object)
    })
}
