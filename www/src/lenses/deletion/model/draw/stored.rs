//! The format of a drawing in the browser's storage: a scenario file, with its epoch, the time of the last edit and
//! the positions of its boxes.

use super::{Document, MAX_STORED_BYTES};
use crate::cluster::Source;
use crate::state::{SharedCluster, scenario};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_formats::dump::Epoch;
use serde_json::{Value, json};

/// A lower bound for the size of a stored object, which avoids serializing clusters that cannot fit.
const MIN_OBJECT_BYTES: usize = 100;

pub struct StoredDrawing {
    pub cluster: SharedCluster,
    /// Milliseconds since 1970. Earlier releases did not store it.
    pub updated: u64,
}

impl StoredDrawing {
    /// Serializes a drawing. Returns `None` if it is too large to store.
    pub fn text(document: &Document, updated: u64) -> Option<String> {
        if document.objects.len() > MAX_STORED_BYTES / MIN_OBJECT_BYTES {
            return None;
        }
        let source = Source {
            controllers: document
                .config
                .selected()
                .filter(|_| document.config.is_snapshot()),
            ..document.source()
        };
        let scenario = scenario(&source, &[], Cascade::Background);
        let mut stored = json!({ "epoch": source.epoch.unix_s, "updated": updated, "scenario": scenario });
        if !document.positions.is_empty() {
            stored["positions"] = json!(document.positions);
        }
        let text = stored.to_string();
        (text.len() <= MAX_STORED_BYTES).then_some(text)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let mut stored: Value = serde_json::from_str(text).ok()?;
        let unix_s = stored["epoch"].as_i64()?;
        let scenario = Some(stored["scenario"].take()).filter(Value::is_object)?;
        Some(StoredDrawing {
            updated: stored["updated"].as_u64().unwrap_or(0),
            cluster: SharedCluster {
                epoch: Some(Epoch { unix_s }),
                // Damaged positions must not hide the objects.
                positions: SharedCluster::read_positions(&stored).unwrap_or_default(),
                ..SharedCluster::of_scenario(scenario)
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

    /// See [`Document::object_count`].
    pub fn object_count(&self) -> usize {
        let objects = self.cluster.scenario["objects"].as_array().into_iter().flatten();
        let is_namespace = |object: &Value| object["apiVersion"] == "v1" && object["kind"] == "Namespace";
        objects
            .filter(|object| !is_namespace(object) || !object["metadata"]["deletionTimestamp"].is_null())
            .count()
    }
}
