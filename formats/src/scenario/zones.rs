//! The `zones` field, which provides an applied cluster with Nodes.

use crate::error::Problem;
use kubeloupe_core::apiserver::internal::NameForm;
use kubeloupe_core::hash::internal::Quantity;
use serde_json::{Value, json};

pub const MAX_ZONES: usize = 26;
/// The limit for all zones together.
pub const MAX_NODES: u32 = 1_000;
/// The number of a Node must fit in the label that holds its name.
const MAX_NAME_LENGTH: usize = 58;

/// A zone of identical Nodes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Zone {
    pub name: String,
    pub nodes: u32,
    /// What each Node can allocate.
    pub cpu: String,
    pub memory: String,
}

impl Zone {
    /// A zone of the default size.
    pub fn new(name: impl Into<String>) -> Self {
        Zone {
            name: name.into(),
            nodes: 4,
            cpu: "4".into(),
            memory: "16Gi".into(),
        }
    }

    pub(crate) fn node_manifests(&self) -> impl Iterator<Item = Value> {
        let room =
            json!({ "cpu": self.cpu, "memory": self.memory, "pods": "110", "ephemeral-storage": "100Gi" });
        (1..=self.nodes).map(move |number| {
            let name = format!("{}-{number:02}", node_stem(&self.name));
            json!({
                "apiVersion": "v1", "kind": "Node",
                "metadata": { "name": name, "uid": format!("node-{name}"), "labels": { "topology.kubernetes.io/zone": self.name } },
                "status": { "allocatable": room, "capacity": room, "conditions": [{ "type": "Ready", "status": "True" }] },
            })
        })
    }

    fn read(name: &str, value: &Value) -> Option<Self> {
        let count = |value: &Value| u32::try_from(value.as_u64()?).ok().filter(|&count| count > 0);
        let quantity = |value: &Value| {
            let text = value.as_str().map_or_else(|| value.to_string(), String::from);
            (Quantity::parse(&text).ok()?.sign() > 0).then_some(text)
        };
        let mut zone = Zone::new(name);
        if !value.is_object() {
            zone.nodes = count(value)?;
        }
        for (key, value) in value.as_object().into_iter().flatten() {
            match key.as_str() {
                "nodes" => zone.nodes = count(value)?,
                "cpu" => zone.cpu = quantity(value)?,
                "memory" => zone.memory = quantity(value)?,
                _ => return None,
            }
        }
        is_valid_name(name).then_some(zone)
    }
}

/// The value of a label can have characters that the name of a Node cannot.
pub fn node_stem(label: &str) -> String {
    label.to_ascii_lowercase().replace('_', "-")
}

pub(super) fn is_valid_name(name: &str) -> bool {
    name.len() <= MAX_NAME_LENGTH && NameForm::Subdomain.has_valid_syntax(&node_stem(name))
}

pub(super) fn default_zones(count: usize) -> Vec<Zone> {
    ('a'..='z')
        .take(count)
        .map(|letter| Zone::new(format!("zone-{letter}")))
        .collect()
}

/// Reads the value of `zones`. `null` gives no zones.
pub fn read(value: &Value) -> Result<Vec<Zone>, Problem> {
    let zones = match (value, value.as_u64()) {
        (Value::Null, _) => Vec::new(),
        (_, Some(count)) if (1..=MAX_ZONES as u64).contains(&count) => default_zones(count as usize),
        (Value::Object(zones), _) if (1..=MAX_ZONES).contains(&zones.len()) => zones
            .iter()
            .map(|(name, value)| Zone::read(name, value).ok_or_else(|| Problem::InvalidZone(name.clone())))
            .collect::<Result<_, _>>()?,
        _ => return Err(Problem::InvalidZones),
    };
    let node_count = zones.iter().map(|zone| zone.nodes).fold(0, u32::saturating_add);
    (node_count <= MAX_NODES)
        .then_some(zones)
        .ok_or(Problem::InvalidZones)
}

/// The shortest value of `zones` for these zones.
pub fn write(zones: &[Zone]) -> Value {
    let entry = |zone: &Zone| {
        let value = match *zone
            == (Zone {
                nodes: zone.nodes,
                ..Zone::new(&zone.name)
            }) {
            true => json!(zone.nodes),
            false => json!({ "nodes": zone.nodes, "cpu": zone.cpu, "memory": zone.memory }),
        };
        (zone.name.clone(), value)
    };
    match zones {
        [] => Value::Null,
        _ if zones == default_zones(zones.len()) => zones.len().into(),
        _ => zones.iter().map(entry).collect(),
    }
}
