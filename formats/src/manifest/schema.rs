//! The fields that the API server knows, as `cargo xtask conformance --record-schema` records them.
//!
//! `schema.json` gives each struct the types of its fields, in Go's notation. A leading `!` marks a required field,
//! `=A|B` is an enum, and a value of the type `any` is not checked.

use super::diff::items;
use kubeloupe_core::hash::schema::{self as templates, Kind};
use serde_json::{Map, Value};
use std::sync::LazyLock;

/// The fields that the API server validates differently from what its OpenAPI documents say.
const CORRECTIONS: [(&str, &str, &str); 16] = [
    // `strategy` checks these three.
    ("DaemonSetUpdateStrategy", "type", "string"),
    ("DeploymentStrategy", "type", "string"),
    ("StatefulSetUpdateStrategy", "type", "string"),
    // `placement` checks these two.
    ("NodeSelector", "nodeSelectorTerms", "[]NodeSelectorTerm"),
    ("NodeSelectorRequirement", "operator", "!string"),
    ("Container", "image", "!string"),
    ("Container", "restartPolicy", "=Always|Never|OnFailure"),
    ("HTTPHeader", "value", "string"),
    ("ObjectMeta", "ownerReferences", "[]any"),
    ("PersistentVolumeSpec", "capacity", "!map[string]Quantity"),
    ("PodFailurePolicyOnPodConditionsPattern", "status", "string"),
    ("PodSpec", "restartPolicy", "=Always|OnFailure|Never"),
    (
        "StatefulSetPersistentVolumeClaimRetentionPolicy",
        "whenDeleted",
        "=Retain|Delete",
    ),
    (
        "StatefulSetPersistentVolumeClaimRetentionPolicy",
        "whenScaled",
        "=Retain|Delete",
    ),
    ("StorageClass", "reclaimPolicy", "=Delete|Retain"),
    ("Sysctl", "value", "string"),
];

/// The enums that have more values in later versions than in the recorded one.
const LATER_ENUMS: [(&str, &str, &str); 1] = [("Toleration", "operator", "=Equal|Exists|Gt|Lt")];

static SCHEMA: LazyLock<Value> = LazyLock::new(|| {
    let mut schema: Value = serde_json::from_str(include_str!("schema.json")).expect("the schema is JSON");
    for (name, field, field_type) in CORRECTIONS {
        schema["types"][name][field] = field_type.into();
    }
    schema
});

/// Whether 1.`minor` is newer than the recorded version.
pub(super) fn is_later(minor: u32) -> bool {
    SCHEMA["minor"].as_u64() < Some(minor.into())
}

/// The recorded kinds, each with its API version.
pub(crate) fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let kinds = SCHEMA["kinds"].as_object().into_iter().flatten();
    kinds.map(|(kind, version)| (kind.as_str(), version.as_str().unwrap_or_default()))
}

pub(crate) fn struct_names() -> impl Iterator<Item = &'static str> {
    keys(&SCHEMA["types"])
}

pub(crate) fn field_names(name: &str) -> impl Iterator<Item = &'static str> + use<> {
    keys(&SCHEMA["types"][name])
}

fn keys(value: &'static Value) -> impl Iterator<Item = &'static str> {
    value
        .as_object()
        .into_iter()
        .flat_map(Map::keys)
        .map(String::as_str)
}

/// The type of a struct's field in the newest version, without the mark `!`.
pub(crate) fn field_type(name: &str, key: &str) -> Option<&'static str> {
    match SCHEMA["types"][name][key].as_str() {
        Some(recorded) => Some(recorded.trim_start_matches('!')),
        None => is_template_field(templates::ROOT, name, key, templates::NEWEST_MINOR).then_some("any"),
    }
}

/// A part of a manifest that the API server reads as a struct.
pub(super) struct Struct<'m> {
    pub(super) name: &'static str,
    /// Empty for the whole manifest, and otherwise ends with a dot.
    pub(super) path: String,
    pub(super) value: &'m Value,
    pub(super) fields: &'static Map<String, Value>,
}

impl Struct<'_> {
    /// The type of a field in version 1.`minor`, without the mark `!`.
    pub(super) fn type_of(&self, key: &str, minor: u32) -> Option<&'static str> {
        let is_later = is_later(minor);
        match (
            LATER_ENUMS
                .iter()
                .find(|row| is_later && (row.0, row.1) == (self.name, key)),
            self.fields.get(key),
        ) {
            (Some(row), _) => Some(row.2),
            (None, Some(recorded)) => Some(recorded.as_str()?.trim_start_matches('!')),
            (None, None) => is_template_field(templates::ROOT, self.name, key, minor).then_some("any"),
        }
    }
}

/// Whether a struct in a pod template has this field in 1.`minor`. Their types are known for every version.
fn is_template_field(index: u16, name: &str, key: &str, minor: u32) -> bool {
    let found = templates::type_at(index);
    match found.kind {
        Kind::Pointer(inner) | Kind::Slice(inner) => is_template_field(inner, name, key, minor),
        _ => templates::fields(found, minor).any(|field| {
            field.json == key && found.printed.strip_prefix("v1.") == Some(name)
                || is_template_field(field.of, name, key, minor)
        }),
    }
}

/// The structs of a manifest, outermost first. There are none if its kind is not recorded.
pub(super) fn structs(manifest: &Value) -> Vec<Struct<'_>> {
    let (mut found, kind) = (Vec::new(), manifest["kind"].as_str().unwrap_or_default());
    if SCHEMA["kinds"].get(kind) == Some(&manifest["apiVersion"]) {
        add_structs(&mut found, kind, String::new(), manifest);
    }
    found
}

fn add_structs<'m>(found: &mut Vec<Struct<'m>>, name: &str, path: String, value: &'m Value) {
    let Some((name, Value::Object(fields))) = SCHEMA["types"]
        .as_object()
        .and_then(|types| types.get_key_value(name))
    else {
        return;
    };
    found.push(Struct {
        name,
        path: path.clone(),
        value,
        fields,
    });
    for (key, field_type) in fields {
        let (field_type, field) = (
            field_type.as_str().unwrap_or_default().trim_start_matches('!'),
            &value[key],
        );
        if let Some(item_type) = field_type.strip_prefix("[]") {
            for (index, item) in items(field).iter().enumerate() {
                add_structs(found, item_type, format!("{path}{key}[{index}]."), item);
            }
        } else if field.is_object() || key == "spec" {
            // The API server reads a missing `spec` as an empty one.
            add_structs(found, field_type, format!("{path}{key}."), field);
        }
    }
}
