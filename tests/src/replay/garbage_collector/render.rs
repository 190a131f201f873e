//! Renders the garbage collector's calls, queue items and Events in the format of the recordings.

use super::{Replay, milliseconds_json};
use kubeloupe_core::apiserver::{Body, PatchForm, Request, Response, Verb};
use kubeloupe_core::controllers::garbage_collector::NodeId;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::{Call, EventReason, EventRecord, Item, QueueName};
use kubeloupe_formats::wire;
use serde_json::{Map, Value, json};

impl Replay {
    pub(super) fn render_call(&self, call: &Call) -> Value {
        let names = &self.world.cluster().names;
        let target = call.request.target;
        let kind = self.world.cluster().kinds.get(target.kind);
        let mut rendered = Map::new();
        let mut set_field = |key: &str, value: Value| drop(rendered.insert(key.to_owned(), value));
        set_field("verb", wire::verb(&call.request.verb).into());
        set_field("apiVersion", names.text(target.api_version).into());
        set_field("resource", names.text(kind.resource).into());
        if target.namespace != Name::EMPTY {
            set_field("namespace", names.text(target.namespace).into());
        }
        set_field("name", names.text(target.name).into());
        if let Some(body) = wire::body(names, &call.request.verb) {
            set_field("body", body);
        }
        if let Verb::Patch(patch) = &call.request.verb {
            set_field(
                "patchType",
                match patch.form {
                    PatchForm::Merge => "merge".into(),
                    PatchForm::Strategic => "strategic".into(),
                },
            );
        }
        set_field("code", call.response.code.into());
        if let Some(reason) = failure_reason(&call.response) {
            set_field("reason", reason.into());
        }
        if call.injected {
            set_field("injected", true.into());
        }
        if let (Verb::Get, Body::Object(object)) = (&call.request.verb, &call.response.body) {
            set_field("uid", names.text(object.meta.uid).into());
            set_field("resourceVersion", object.meta.resource_version.to_string().into());
        }
        Value::Object(rendered)
    }

    pub(super) fn request_path(&self, request: &Request) -> [String; 4] {
        let cluster = self.world.cluster();
        let target = request.target;
        let resource = cluster.kinds.get(target.kind).resource;
        [target.api_version, resource, target.namespace, target.name]
            .map(|name| cluster.names.text(name).to_owned())
    }

    pub(super) fn queued_items(&self, queue: QueueName) -> Vec<String> {
        let queue = self.world.gc().queue(queue);
        queue
            .into_iter()
            .flat_map(|queue| queue.queued())
            .map(|node| self.format_node(node))
            .collect()
    }

    pub(super) fn render_delayed_items(&self, queue: QueueName) -> Vec<Value> {
        let queue = self.world.gc().queue(queue);
        let rendered = queue
            .into_iter()
            .flat_map(|queue| queue.delayed())
            .map(|delayed| {
                json!({
                    "item": self.format_node(delayed.item),
                    "dueMs": milliseconds_json(delayed.due.0),
                    "failures": delayed.failures,
                })
            });
        rendered.collect()
    }

    pub(super) fn render_event(&self, event: &EventRecord) -> Value {
        let names = &self.world.cluster().names;
        let regarding = event.regarding;
        let EventReason::OwnerRefInvalidNamespace { owner } = event.reason else {
            return json!("not a garbage collector Event");
        };
        let (api_version, kind) = (names.text(owner.api_version), names.text(owner.kind));
        let (namespace, name) = (names.text(owner.namespace), names.text(owner.name));
        let identity = format!(
            "[{api_version}/{kind}, namespace: {namespace}, name: {name}, uid: {}]",
            self.uid_symbol(owner.uid)
        );
        json!({
            "type": "Warning",
            "reason": "OwnerRefInvalidNamespace",
            "message": format!("ownerRef {identity} does not exist in namespace {namespace:?}"),
            "regarding": format!(
                "{} {}/{}#{}",
                names.text(regarding.kind),
                names.text(regarding.namespace),
                names.text(regarding.name),
                self.uid_symbol(regarding.uid),
            ),
        })
    }

    /// Formats an object as `Kind namespace/name#uid`.
    pub(super) fn format_object(&self, object: &Object) -> String {
        let cluster = self.world.cluster();
        let names = &cluster.names;
        let meta = &object.meta;
        let kind = names.text(cluster.kinds.get(object.kind).kind);
        let slash = if meta.namespace == Name::EMPTY { "" } else { "/" };
        let (namespace, name) = (names.text(meta.namespace), names.text(meta.name));
        format!("{kind} {namespace}{slash}{name}#{}", self.uid_symbol(meta.uid))
    }

    pub(super) fn format_item(&self, item: &Item) -> String {
        match item {
            Item::Node { node, .. } => self.format_node(*node),
            other => format!("{other:?}"),
        }
    }

    /// Formats a node as the symbol of its UID (such as `u1`), followed by `!` if the graph no longer contains it.
    pub(super) fn format_node(&self, node: NodeId) -> String {
        let graph = self.world.gc().graph();
        let removed_marker = if graph.contains(node) { "" } else { "!" };
        format!("{}{removed_marker}", self.uid_symbol(graph[node].identity().uid))
    }

    /// Returns the recording's placeholder for a UID, such as `u1`, or the UID itself if it has none.
    pub(super) fn uid_symbol(&self, uid: Name) -> String {
        let text = self.world.cluster().names.text(uid);
        self.symbols.symbol_of_uid(text).unwrap_or(text).to_owned()
    }
}

fn failure_reason(response: &Response) -> Option<&'static str> {
    response.reason().map(wire::reason)
}
