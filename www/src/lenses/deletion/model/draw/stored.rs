//! The format of a drawing in the browser's storage: the content of a link, with a title and the time of the last edit.

use crate::state::{Disclosure, Lens, Plan, SavedState, SharedCluster, SharedPosition};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_engine::document::UserAction;
use kubeloupe_formats::dump::Epoch;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The size of a drawing in the browser's storage.
pub(super) const MAX_STORED_BYTES: usize = 1 << 20;

pub struct StoredDrawing {
    pub saved: SavedState,
    pub title: String,
    /// The number of objects that the cluster starts with or the user creates, without Namespaces that are not
    /// Terminating.
    pub object_count: usize,
    /// Whether the user has edited its objects or moved its boxes. Earlier releases took every stored cluster as drawn.
    pub is_drawn: bool,
    /// Milliseconds since 1970. The first releases did not store it.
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
        let plan = saved.cluster.as_ref().and_then(|cluster| cluster.plan.as_ref());
        StoredDrawing {
            object_count: listed.count() + plan.map_or(0, Plan::object_count) + created_count(&saved),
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
        if filtered.cluster.is_none() && filtered.lenses.is_empty() {
            return None;
        }
        let mut stored = filtered.to_json()?;
        stored["drawn"] = self.is_drawn.into();
        (stored["title"], stored["objectCount"], stored["updated"]) =
            (json!(self.title), json!(self.object_count), json!(self.updated));
        Some(stored.to_string()).filter(|text| text.len() <= MAX_STORED_BYTES)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let stored: Value = serde_json::from_str(text).ok()?;
        let (updated, Some(object_count)) = (
            stored["updated"].as_u64().unwrap_or(0),
            stored["objectCount"].as_u64(),
        ) else {
            return Self::of_earlier_drawing(stored);
        };
        Some(StoredDrawing {
            saved: SavedState::from_json(&stored)?,
            title: stored["title"].as_str()?.to_owned(),
            object_count: object_count.try_into().ok()?,
            is_drawn: stored["drawn"] != false,
            updated,
        })
    }

    /// Earlier releases stored a scenario with its epoch, and the user's actions by their steps.
    fn of_earlier_drawing(mut stored: Value) -> Option<Self> {
        let (unix_s, updated) = (stored["epoch"].as_i64()?, stored["updated"].as_u64().unwrap_or(0));
        let scenario = Some(stored["scenario"].take()).filter(Value::is_object)?;
        let title = stored["title"]
            .as_str()
            .or(scenario["title"].as_str())
            .unwrap_or_default()
            .to_owned();
        // The first releases selected Foreground by default.
        let cascade = if updated == 0 {
            Cascade::Foreground
        } else {
            Cascade::Background
        };
        // Damaged positions or actions must not hide the objects.
        let mut place =
            SharedPosition::of_json(&stored["place"]).unwrap_or(SharedPosition::before_playback(cascade));
        place.step = place.chosen.last().and_then(|action| action.step?.checked_add(1));
        let cluster = SharedCluster {
            epoch: Some(Epoch { unix_s }),
            positions: SharedCluster::read_positions(&stored).unwrap_or_default(),
            saved_position: place,
            ..SharedCluster::of_scenario(scenario)
        };
        Some(Self::new(
            SavedState {
                cluster: Some(cluster),
                ..SavedState::default()
            },
            title,
            updated,
        ))
    }

    /// Earlier releases stored a cluster that was built in the Nodes lens as the options of that lens.
    pub fn of_earlier_node_cluster(text: &str) -> Option<Self> {
        let stored: Value = serde_json::from_str(text).ok()?;
        let plan: Plan = serde_json::from_value(stored["options"]["cluster"].clone()).ok()?;
        let lens = json!({ "preset": "two-outages", "at": 0, "options": stored["options"] });
        Some(StoredDrawing {
            saved: SavedState::from_json(&json!({ Lens::Nodes.slug(): lens }))?,
            title: stored["title"].as_str()?.to_owned(),
            object_count: plan.object_count(),
            is_drawn: true,
            updated: stored["updated"].as_u64()?,
        })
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
    BTreeSet::from_iter(keys).len()
}

fn actions(saved: &SavedState) -> impl Iterator<Item = &UserAction> {
    let run = saved.cluster.as_ref().and_then(|cluster| cluster.run.as_ref());
    run.into_iter().flat_map(|run| &run.actions)
}
