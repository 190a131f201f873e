//! Replays recordings of client requests to an API server with no controllers running.

use super::finalizer_order::apply_recorded_finalizer_order;
use super::response::{compare_response_and_events, render_object};
use super::{SymbolTable, minor_of};
use crate::recording_cluster;
use kubeloupe_core::apiserver::{ApiServer, Change, Cluster, Response, WatchEvent};
use kubeloupe_core::object::{Name, Object, ObjectKey, Time};
use kubeloupe_core::sim::Actor;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_formats::wire;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Replays an API server recording. Returns the number of requests, or the first difference.
pub fn replay_api(recording: &Value) -> Result<usize, String> {
    let requests = recording["requests"].as_array().ok_or("no requests")?;
    let mut replay = Replay {
        cluster: recording_cluster(minor_of(recording)?),
        api: ApiServer::default(),
        symbols: SymbolTable::default(),
        watched_objects: BTreeMap::new(),
    };
    let mut earlier_events = replay.create_namespaces()?;
    if recording["kind"] != "Namespace" {
        earlier_events.clear();
    }
    for (index, request) in requests.iter().enumerate() {
        let add_context = |difference| {
            let (verb, kind, name) = (&request["verb"], &request["kind"], &request["name"]);
            format!(
                "request {index}, {verb} {kind} {name} {}: {difference}",
                request["body"]
            )
        };
        replay
            .replay_request(request, std::mem::take(&mut earlier_events))
            .map_err(add_context)?;
    }
    replay.compare_final_objects(&recording["kind"], &recording["final"])?;
    replay.check_watched_objects()?;
    Ok(requests.len())
}

struct Replay {
    cluster: Cluster,
    api: ApiServer,
    /// Maps the recording's placeholders for UIDs and resource versions, such as `u1` and `r1`, to the simulated values.
    symbols: SymbolTable,
    /// The objects as reconstructed from all watch events.
    watched_objects: BTreeMap<ObjectKey, Arc<Object>>,
}

impl Replay {
    /// Creates the namespaces that exist at the start of every recording. Returns their watch events.
    fn create_namespaces(&mut self) -> Result<Vec<WatchEvent>, String> {
        for name in ["a", "b"] {
            let create = json!({
                "verb": "create",
                "kind": "Namespace",
                "body": { "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": name } },
            });
            self.send(&create)?;
        }
        let events = self.api.take_watch_events();
        self.apply_events(&events);
        Ok(events)
    }

    fn send(&mut self, request: &Value) -> Result<Response, String> {
        let request = wire::read_request(&mut self.cluster, request).map_err(|error| error.to_string())?;
        let mut fx = Effects::off();
        Ok(self
            .api
            .handle(&mut self.cluster, Time::START, Actor::Client, &request, &mut fx))
    }

    /// Sends one request and compares the result. `earlier_events` are watch events that the recording lists under this
    /// request although they occurred before it.
    fn replay_request(
        &mut self,
        recorded_request: &Value,
        earlier_events: Vec<WatchEvent>,
    ) -> Result<(), String> {
        let request = self.symbols.resolve_request(recorded_request);
        let mut response = self.send(&request)?;
        let mut events = earlier_events;
        let first_new_index = events.len();
        events.extend(self.api.take_watch_events());
        if recorded_request["kind"] == "Namespace" && recorded_request["verb"] == "delete" {
            apply_recorded_finalizer_order(
                &self.cluster,
                &mut self.api,
                recorded_request,
                &mut response,
                &mut events,
            );
        }
        self.apply_events(&events[first_new_index..]);
        compare_response_and_events(
            &mut self.symbols,
            &self.cluster,
            recorded_request,
            &response,
            &events,
        )
    }

    fn apply_events(&mut self, events: &[WatchEvent]) {
        for event in events {
            let key = event.object.key();
            match event.change {
                Change::Added | Change::Modified => self.watched_objects.insert(key, event.object.clone()),
                Change::Deleted => self.watched_objects.remove(&key),
            };
        }
    }

    /// Checks that the watch events reproduce the stored objects.
    fn check_watched_objects(&self) -> Result<(), String> {
        let stored: BTreeMap<ObjectKey, Arc<Object>> = self
            .api
            .objects()
            .map(|object| (object.key(), object.clone()))
            .collect();
        if stored.len() == self.api.len() && stored == self.watched_objects {
            Ok(())
        } else {
            Err("the watch events do not reproduce the stored objects".to_owned())
        }
    }

    fn compare_final_objects(&mut self, kind: &Value, recorded: &Value) -> Result<(), String> {
        let kind_name = kind.as_str().ok_or("no kind")?;
        let (kind, _) = wire::resolve_kind(&self.cluster, None, |names, kind| {
            names.text(kind.kind) == kind_name
        })
        .ok_or_else(|| format!("{kind_name}: unknown kind"))?;
        let stored = self.api.list(&self.cluster.names, kind, Name::EMPTY);
        let stored = stored
            .iter()
            .map(|object| render_object(&self.cluster, object))
            .collect();
        self.symbols.compare("final", &sorted_objects(recorded), &stored)
    }
}

/// Sorts the objects in a recording's `final` field, which are in no particular order.
fn sorted_objects(recorded: &Value) -> Value {
    let mut objects: Vec<Value> = recorded.as_array().cloned().unwrap_or_default();
    let namespaced_name = |object: &Value| {
        let text = |field: &str| object["metadata"][field].as_str().unwrap_or_default().to_owned();
        format!("{}/{}", text("namespace"), text("name"))
    };
    objects.sort_by_key(namespaced_name);
    objects.into()
}
