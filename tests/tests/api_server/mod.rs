//! API server behavior that the recordings do not cover, including that of older versions.

mod deletion;
mod namespaces;
mod validation;
mod writes;

use kubeloupe_core::apiserver::{ApiServer, Change, Cluster, Request, Response, Target, WatchEvent};
use kubeloupe_core::object::{Facts, KindId, Name, Object, ObjectKey, ObjectMeta, Time};
use kubeloupe_core::sim::Actor;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_formats::wire;
use kubeloupe_tests::recording_cluster;
use kubeloupe_tests::replay::render_metadata;
use serde_json::{Value, json};
use std::sync::Arc;

/// An API server with the namespaces `a` and `b`.
struct Server {
    cluster: Cluster,
    api: ApiServer,
    now: Time,
    effects: Effects,
}

impl Server {
    fn new(minor: u32) -> Self {
        let (cluster, api) = (recording_cluster(minor), ApiServer::default());
        let mut server = Server {
            cluster,
            api,
            now: Time::START,
            effects: Effects::default(),
        };
        for name in ["a", "b"] {
            server.create("Namespace", json!({ "metadata": { "name": name } }));
        }
        server.api.take_watch_events();
        server
    }

    fn send(&mut self, request: &Request) -> Response {
        self.api.handle(
            &mut self.cluster,
            self.now,
            Actor::Client,
            request,
            &mut self.effects,
        )
    }

    fn send_json(&mut self, request: Value) -> Response {
        let request = wire::read_request(&mut self.cluster, &request).expect("a well-formed request");
        self.send(&request)
    }

    fn create(&mut self, kind: &str, body: Value) -> Response {
        self.send_json(json!({ "verb": "create", "kind": kind, "namespace": body["metadata"]["namespace"], "body": body }))
    }

    fn delete(&mut self, kind: &str, namespace: &str, name: &str, body: Value) -> Response {
        self.send_json(
            json!({ "verb": "delete", "kind": kind, "namespace": namespace, "name": name, "body": body }),
        )
    }

    fn patch(&mut self, kind: &str, namespace: &str, name: &str, patch_type: &str, body: Value) -> Response {
        self.send_json(json!({
            "verb": "patch", "kind": kind, "namespace": namespace, "name": name, "patchType": patch_type, "body": body,
        }))
    }

    fn intern(&mut self, text: &str) -> Name {
        Arc::make_mut(&mut self.cluster.names).intern(text)
    }

    /// Returns the ID and the API version of the kind with this name.
    fn resolve_kind(&self, kind: &str) -> (KindId, Name) {
        wire::resolve_kind(&self.cluster, None, |names, kind_info| {
            names.text(kind_info.kind) == kind
        })
        .expect("a known kind")
    }

    fn key(&mut self, kind: &str, namespace: &str, name: &str) -> ObjectKey {
        ObjectKey {
            kind: self.resolve_kind(kind).0,
            namespace: self.intern(namespace),
            name: self.intern(name),
        }
    }

    fn target(&mut self, kind: &str, namespace: &str, name: &str) -> Target {
        Target::object(self.key(kind, namespace, name), self.resolve_kind(kind).1)
    }

    /// The stored metadata, or `null`.
    fn stored_metadata(&mut self, kind: &str, namespace: &str, name: &str) -> Value {
        let key = self.key(kind, namespace, name);
        self.api
            .get(&key)
            .map_or(Value::Null, |object| render_metadata(&self.cluster, object))
    }

    /// Inserts an object into storage without validation, as loading a dump does.
    fn insert_object(&mut self, kind: &str, namespace: &str, name: &str, facts: Facts) -> Object {
        let key = self.key(kind, namespace, name);
        let meta = ObjectMeta {
            name: key.name,
            namespace: key.namespace,
            uid: self.intern(&format!("uid-of-{name}")),
            resource_version: self.api.last_version() + 1,
            generation: 1,
            ..ObjectMeta::default()
        };
        let object = Object {
            kind: key.kind,
            meta,
            facts,
        };
        self.api.insert(Arc::new(object.clone()));
        object
    }

    /// The watch events since the last call, as `TYPE name`.
    fn take_watch_events(&mut self) -> Vec<String> {
        let events = self.api.take_watch_events();
        let format_event = |event: &WatchEvent| {
            let change = match event.change {
                Change::Added => "ADDED",
                Change::Modified => "MODIFIED",
                Change::Deleted => "DELETED",
            };
            format!("{change} {}", self.cluster.names.text(event.object.meta.name))
        };
        events.iter().map(format_event).collect()
    }
}

fn status_causes(response: &Response) -> Vec<String> {
    let causes = &response.as_status().expect("an error status").causes;
    causes
        .iter()
        .map(|cause| {
            format!(
                "{} {}",
                wire::cause_reason(cause.reason),
                wire::field_path(cause.field)
            )
        })
        .collect()
}
