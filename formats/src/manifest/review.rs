//! Says where a manifest would behave differently in a real cluster.

pub use super::coverage::uncovered_fields;
pub use super::faults::{FaultKind, FieldFault, field_faults};
use crate::catalogue::Lang;
use crate::error::WarningKind;
use crate::error::imported::is_assumed;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::sim::Config;
use serde_json::Value;

/// A note names at most this many fields.
const MAX_FIELDS: usize = 3;

/// A note about an object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    /// The first field that it names.
    pub path: String,
    pub warning: WarningKind,
}

impl Remark {
    pub fn of_faults(manifest: &Value, faults: &[FieldFault]) -> Option<Self> {
        let messages = Vec::from_iter(faults.iter().map(|fault| fault.message.clone()));
        Some(Self::of_refusal(manifest, &faults.first()?.path, &messages))
    }

    pub fn of_refusal(manifest: &Value, path: &str, messages: &[String]) -> Self {
        Remark {
            path: path.to_owned(),
            warning: WarningKind::InvalidFields {
                object: kind_and_name(manifest),
                cause: first_few(messages),
            },
        }
    }

    pub fn of_uncovered(manifest: &Value, paths: &[String]) -> Option<Self> {
        let short_paths = Vec::from_iter(
            paths
                .iter()
                .map(|path| path.trim_start_matches("spec.template.spec.").to_owned()),
        );
        Some(Remark {
            path: paths.first()?.clone(),
            warning: WarningKind::UncoveredFields {
                object: kind_and_name(manifest),
                fields: first_few(&short_paths),
            },
        })
    }

    /// The note for a workload that [lacks its controller](lacks_controller).
    pub fn of_unselected_controller(manifest: &Value) -> Self {
        let controller = manifest["kind"].as_str().unwrap_or_default().to_lowercase();
        Remark {
            path: "spec".to_owned(),
            warning: WarningKind::UnselectedController {
                object: kind_and_name(manifest),
                controller,
            },
        }
    }

    pub fn describe(&self, lang: Lang) -> String {
        self.warning.describe(lang)
    }
}

fn kind_and_name(manifest: &Value) -> String {
    let [kind, name] = [
        &manifest["kind"],
        manifest["metadata"]
            .get("name")
            .unwrap_or(&manifest["metadata"]["generateName"]),
    ]
    .map(|text| text.as_str().unwrap_or_default());
    format!("{kind} {name}")
}

fn first_few(details: &[String]) -> String {
    let more = if details.len() > MAX_FIELDS { ", …" } else { "" };
    details[..details.len().min(MAX_FIELDS)].join(", ") + more
}

/// Whether an object is only drawn: it has none of the fields that would make it a manifest for a real cluster.
fn is_sketch(value: &Value) -> bool {
    const KEYS: [&str; 6] = [
        "accessModes",
        "capacity",
        "containers",
        "image",
        "ports",
        "resources",
    ];
    match value {
        Value::Object(fields) => fields
            .iter()
            .all(|(key, field)| !KEYS.contains(&key.as_str()) && is_sketch(field)),
        Value::Array(items) => items.iter().all(is_sketch),
        _ => true,
    }
}

pub(crate) fn has_removed_version(manifest: &Value) -> bool {
    let [version, kind] = ["apiVersion", "kind"].map(|key| manifest[key].as_str().unwrap_or_default());
    ["extensions/v1beta1", "apps/v1beta1", "apps/v1beta2"].contains(&version)
        && ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"].contains(&kind)
}

/// The note for one of the objects of a file. Unless it is applied, an object can state only the fields that matter, so
/// only its wrong fields are reported.
pub fn review(manifest: &Value, minor: u32, is_applied: bool, has_nodes: bool) -> Option<Remark> {
    (!is_assumed(manifest)).then_some(())?;
    if is_applied && has_removed_version(manifest) {
        let version = manifest["apiVersion"].as_str()?;
        return Some(Remark {
            path: "apiVersion".into(),
            warning: WarningKind::RemovedApiVersion {
                object: kind_and_name(manifest),
                version: version.into(),
            },
        });
    }
    let mut faults = field_faults(manifest, minor);
    let is_complete = is_applied && !is_sketch(&manifest["spec"]);
    faults.retain(|fault| fault.kind != FaultKind::Missing || is_complete);
    let uncovered = || is_applied.then(|| uncovered_fields(manifest, has_nodes));
    Remark::of_faults(manifest, &faults).or_else(|| Remark::of_uncovered(manifest, &uncovered()?))
}

/// Whether the manifest is that of a workload whose controller does not run. That has the name of its kind.
pub fn lacks_controller(manifest: &Value, config: &Config) -> bool {
    let controller = manifest["kind"].as_str().unwrap_or_default().to_lowercase();
    manifest["spec"]["template"].is_object()
        && ControllerId::from_name(&controller).is_some_and(|id| !config.runs(id))
}
