//! The three ways in which a scenario's cluster can start.

use serde::Deserialize;
use serde_json::Value;

/// How the objects of a scenario are loaded. The simulation's rules are the same for all three.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Start {
    /// They are applied to an empty cluster, which has its system objects.
    #[default]
    Applied,
    /// The cluster has exactly these objects: `start: listed`.
    Listed,
    /// They are a dump of a running cluster, and can be incomplete: `snapshot: true`.
    #[serde(skip)]
    Found,
}

impl Start {
    /// The start of a `v2` file.
    pub fn of(file: &Value) -> Self {
        if file["snapshot"] == true {
            Start::Found
        } else {
            Start::deserialize(&file["start"]).unwrap_or_default()
        }
    }

    /// Whether the controllers of a `v2` file run until the cluster is at rest before the scenario starts.
    pub fn settles(file: &Value) -> bool {
        file["settle"]
            .as_bool()
            .unwrap_or(Start::of(file) == Start::Applied)
    }
}
