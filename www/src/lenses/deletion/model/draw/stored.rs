//! The format of a drawing in the browser's storage: a scenario file, with its epoch, the time of the last edit, the
//! positions of its boxes and the user's actions.

use crate::lenses::deletion::model::DeletionDocument;
use crate::state::{SharedCluster, SharedPosition};
use kubeloupe_formats::dump::Epoch;
use serde_json::{Value, json};

/// The size of a drawing in the browser's storage.
pub(super) const MAX_STORED_BYTES: usize = 1 << 20;

/// A lower bound for the size of a stored object, which avoids serializing clusters that cannot fit.
const MIN_OBJECT_BYTES: usize = 100;

pub struct StoredDrawing {
    pub cluster: SharedCluster,
    /// Milliseconds since 1970. Earlier releases did not store it.
    pub updated: u64,
}

impl StoredDrawing {
    /// Serializes a drawing. Returns `None` if it is too large to store.
    pub fn text(document: &DeletionDocument, updated: u64) -> Option<String> {
        let (setup, initial) = (&document.scenario, &document.scenario.initial);
        if initial.objects.len() > MAX_STORED_BYTES / MIN_OBJECT_BYTES {
            return None;
        }
        // The actions in the run of a scenario file mean nothing without that file.
        let has_run = !document.actions.is_empty() && setup.file.is_none();
        let scenario = initial.to_scenario(if has_run { &setup.targets } else { &[] }, setup.cascade);
        let mut stored = json!({ "epoch": initial.epoch.unix_s, "updated": updated, "scenario": scenario });
        if !initial.positions.is_empty() {
            stored["positions"] = json!(initial.positions);
        }
        if has_run {
            stored["place"] = setup.position(&document.actions, 0).to_json();
        }
        let text = stored.to_string();
        (text.len() <= MAX_STORED_BYTES).then_some(text)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let mut stored: Value = serde_json::from_str(text).ok()?;
        let unix_s = stored["epoch"].as_i64()?;
        let scenario = Some(stored["scenario"].take()).filter(Value::is_object)?;
        let cluster = SharedCluster::of_scenario(scenario);
        Some(StoredDrawing {
            updated: stored["updated"].as_u64().unwrap_or(0),
            cluster: SharedCluster {
                epoch: Some(Epoch { unix_s }),
                // Damaged positions or actions must not hide the objects.
                positions: SharedCluster::read_positions(&stored).unwrap_or_default(),
                saved_position: SharedPosition::of_json(&stored["place"]).unwrap_or(cluster.saved_position),
                ..cluster
            },
        })
    }

    /// A stored text with another title.
    pub fn with_title(text: &str, title: &str) -> Option<String> {
        let mut stored: Value = serde_json::from_str(text).ok()?;
        stored
            .get_mut("scenario")?
            .as_object_mut()?
            .insert("title".into(), title.into());
        Some(stored.to_string())
    }

    pub fn title(&self) -> &str {
        self.cluster.scenario["title"].as_str().unwrap_or_default()
    }

    /// See [`InitialState::object_count`].
    pub fn object_count(&self) -> usize {
        let objects = self.cluster.scenario["objects"].as_array().into_iter().flatten();
        let is_namespace = |object: &Value| object["apiVersion"] == "v1" && object["kind"] == "Namespace";
        objects
            .filter(|object| !is_namespace(object) || !object["metadata"]["deletionTimestamp"].is_null())
            .count()
    }
}
