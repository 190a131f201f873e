//! The format of a drawing in the browser's storage: the content of a link, with a title and the time of the last edit.

use crate::state::{Disclosure, SavedState};
use kubeloupe_engine::document::UserAction;
use serde_json::{Value, json};

/// The size of a drawing in the browser's storage.
pub(super) const MAX_STORED_BYTES: usize = 1 << 20;

pub struct StoredDrawing {
    pub saved: SavedState,
    pub title: String,
    /// The number of objects that the cluster starts with or the user creates, without Namespaces that are not
    /// Terminating.
    pub object_count: usize,
    /// Whether the user has edited its objects or moved its boxes.
    pub is_drawn: bool,
    /// Milliseconds since 1970, or 0 if it is unknown.
    pub updated: u64,
}

impl StoredDrawing {
    pub fn new(saved: SavedState, title: String, updated: u64) -> Self {
        let objects = saved
            .cluster
            .iter()
            .filter_map(|cluster| cluster.scenario["objects"].as_array())
            .flatten();
        let is_namespace = |object: &Value| object["apiVersion"] == "v1" && object["kind"] == "Namespace";
        let listed = objects
            .filter(|object| !is_namespace(object) || !object["metadata"]["deletionTimestamp"].is_null());
        StoredDrawing {
            object_count: listed.count() + created_count(&saved),
            is_drawn: true,
            saved,
            title,
            updated,
        }
    }

    /// The number of the user's actions that send requests.
    pub fn action_count(&self) -> usize {
        actions(&self.saved)
            .filter(|action| !action.requests().is_empty())
            .count()
    }

    /// The drawing without its private values. Returns `None` if it is too large to store, or has nothing that can be.
    pub fn text(&self) -> Option<String> {
        let filtered = self.saved.clone().filtered(Disclosure::Public);
        if filtered.cluster.is_none() && filtered.hash.is_none() {
            return None;
        }
        let mut stored = filtered.to_json()?;
        stored["drawn"] = self.is_drawn.into();
        (stored["title"], stored["objectCount"], stored["updated"]) =
            (json!(self.title), json!(self.object_count), json!(self.updated));
        Some(stored.to_string()).filter(|text| text.len() <= MAX_STORED_BYTES)
    }

    /// A stored text with another title.
    pub fn with_title(text: &str, title: &str) -> Option<String> {
        let mut stored: Value = serde_json::from_str(text).ok()?;
        stored.as_object_mut()?.insert("title".into(), title.into());
        Some(stored.to_string())
    }
}

/// The number of different objects that the user's actions create.
fn created_count(saved: &SavedState) -> usize {
    let created = actions(saved)
        .flat_map(UserAction::requests)
        .filter_map(|request| request.get("create"))
        .filter(|object| object["kind"] != "Namespace");
    let keys = created.map(|object| {
        ["/kind", "/metadata/namespace", "/metadata/name"]
            .map(|field| object.pointer(field).and_then(Value::as_str))
    });
    kubeloupe_core::Set::from_iter(keys).len()
}

fn actions(saved: &SavedState) -> impl Iterator<Item = &UserAction> {
    saved.cluster.iter().flat_map(|cluster| &cluster.run.actions)
}
