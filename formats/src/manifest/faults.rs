//! Finds the fields for which the API server refuses a manifest, with its messages.

use super::diff::items;
use super::schema::{Struct, is_later, structs};
use crate::error::imported::Defect;
use crate::text::label_error;
use base64::DecodeError;
use base64::prelude::{BASE64_STANDARD, Engine};
use kubeloupe_core::Set;
use kubeloupe_core::apiserver::internal::NameForm;
use kubeloupe_core::hash::internal::Quantity;
use serde_json::Value;

const MAX_FAULTS: usize = 20;

/// The order is that in which the API server finds them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FaultKind {
    WrongType,
    Unknown,
    Missing,
    Unsupported,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FieldFault {
    pub kind: FaultKind,
    pub path: String,
    pub message: String,
    /// The cause in a form that quotes no value.
    pub(crate) defect: Defect,
}

/// The faults of a manifest in version 1.`minor`. Like the API server, this reports only those of the first stage that
/// fails: decoding, the search for unknown fields, or validation.
pub fn field_faults(manifest: &Value, minor: u32) -> Vec<FieldFault> {
    let mut faults = Vec::from_iter(undecodable_data(manifest));
    for part in &structs(manifest) {
        for (key, value) in part.value.as_object().into_iter().flatten() {
            let path = format!("{}{key}", part.path);
            match (faults.len() < MAX_FAULTS).then(|| part.type_of(key, minor)) {
                Some(Some(field_type)) => faults.extend(check_value(part.name, &path, field_type, value)),
                Some(None) => faults.push(FieldFault {
                    kind: FaultKind::Unknown,
                    defect: Defect::Invalid,
                    message: format!("unknown field {path:?}"),
                    path,
                }),
                None => break,
            }
        }
        let strategy = super::strategy::check(part.name, part.value, is_later(minor));
        if let Err((key, cause)) = strategy.and_then(|()| super::placement::check(part)) {
            let path = format!("{}{key}", part.path);
            faults.push(FieldFault {
                kind: FaultKind::Unsupported,
                defect: Defect::Invalid,
                message: format!("{path}: {cause}"),
                path,
            });
        }
        let required = part
            .fields
            .iter()
            .filter(|(_, field_type)| field_type.as_str().is_some_and(|text| text.starts_with('!')));
        let missing = required
            .filter(|(key, _)| is_empty(&part.value[key]))
            .map(|(key, _)| (key.clone(), REQUIRED.to_owned()));
        faults.extend(
            missing
                .chain(dependent_faults(manifest, part))
                .chain(super::containers::faults(part))
                .map(|(key, cause)| {
                    let path = format!("{}{key}", part.path);
                    FieldFault {
                        kind: FaultKind::Missing,
                        defect: Defect::Missing,
                        message: format!("{path}: {cause}"),
                        path,
                    }
                }),
        );
    }
    faults.extend(
        super::bounds::check(manifest)
            .into_iter()
            .map(|(path, cause)| FieldFault {
                kind: FaultKind::Unsupported,
                defect: Defect::Invalid,
                message: format!("{path}: {cause}"),
                path,
            }),
    );
    let stage = |fault: &FieldFault| fault.kind.min(FaultKind::Missing);
    let first_stage = faults.iter().map(stage).min();
    faults.retain(|fault| Some(stage(fault)) == first_stage);
    faults.truncate(MAX_FAULTS);
    faults
}

/// The first value of a Secret's `data` that is not base64.
fn undecodable_data(manifest: &Value) -> Option<FieldFault> {
    let data = manifest["data"]
        .as_object()
        .filter(|_| manifest["kind"] == "Secret" && manifest["apiVersion"] == "v1")?;
    data.iter().find_map(|(key, value)| {
        let text = value.as_str()?.replace(['\r', '\n'], "");
        let offset = match BASE64_STANDARD.decode(&text).err()? {
            DecodeError::InvalidByte(offset, _) => offset,
            // Go ignores trailing bits.
            DecodeError::InvalidLastSymbol { .. } => return None,
            _ => text.len() / 4 * 4,
        };
        Some(FieldFault {
            kind: FaultKind::WrongType,
            defect: Defect::NotBase64,
            path: format!("data.{key}"),
            message: format!("illegal base64 data at input byte {offset}"),
        })
    })
}

const REQUIRED: &str = "Required value";

fn is_empty(value: &Value) -> bool {
    value.is_null() || value == "" || value.as_array().is_some_and(Vec::is_empty)
}

fn check_value(owner: &str, path: &str, field_type: &str, value: &Value) -> Option<FieldFault> {
    let fault = |kind, message| {
        Some(FieldFault {
            kind,
            path: path.to_owned(),
            message,
            defect: match (field_type, value) {
                ("string", Value::Number(_) | Value::Bool(_)) => Defect::NotText,
                ("Quantity", _) => Defect::NotQuantity,
                _ => Defect::Invalid,
            },
        })
    };
    let found = match (value, field_type) {
        (Value::Null, _)
        | (_, "any")
        | (Value::Bool(_), "bool")
        | (Value::String(_), "string")
        | (Value::Number(_), "Quantity") => return None,
        (Value::Number(number), "int32" | "int64") if number.is_i64() => return None,
        (Value::String(text), "Quantity") => {
            Quantity::parse(text).err()?;
            let pattern = "^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$";
            return fault(
                FaultKind::WrongType,
                format!("quantities must match the regular expression '{pattern}'"),
            );
        }
        (Value::String(text), _) if let Some(values) = field_type.strip_prefix('=') => {
            (!text.is_empty() && values.split('|').all(|known| known != text)).then_some(())?;
            let values = values.replace('|', "\", \"");
            return fault(
                FaultKind::Unsupported,
                format!("{path}: Unsupported value: {value}: supported values: \"{values}\""),
            );
        }
        (Value::Array(list), _) if let Some(item_type) = field_type.strip_prefix("[]") => {
            return list
                .iter()
                .find_map(|item| check_value(owner, path, item_type, item));
        }
        (Value::Object(map), _) if let Some(item_type) = field_type.strip_prefix("map[string]") => {
            return map
                .values()
                .find_map(|item| check_value(owner, path, item_type, item));
        }
        (Value::Object(_), _) if field_type.starts_with(char::is_uppercase) => return None,
        (Value::Object(_), _) => "object",
        (Value::Array(_), _) => "array",
        (Value::String(_), _) => "string",
        (Value::Number(_), _) => "number",
        (Value::Bool(_), _) => "bool",
    };
    let keys = Vec::from_iter(path.split('.').filter_map(|key| key.split('[').next())).join(".");
    let go_type = match (field_type.split_once('='), field_type.find(char::is_uppercase)) {
        (Some((prefix, _)), _) => format!("{prefix}string"),
        (None, Some(start)) => format!("{}v1.{}", &field_type[..start], &field_type[start..]),
        (None, None) => field_type.to_owned(),
    };
    fault(
        FaultKind::WrongType,
        format!("json: cannot unmarshal {found} into Go struct field {owner}.{keys} of type {go_type}"),
    )
}

/// The fields that are required or restricted because of another field, which a schema cannot express.
fn dependent_faults(manifest: &Value, &Struct { name, value, .. }: &Struct<'_>) -> Vec<(String, String)> {
    let mut faults = Vec::new();
    let mut check = |is_wrong: bool, key: &str, cause: &str| {
        faults.extend(is_wrong.then(|| (key.to_owned(), cause.to_owned())))
    };
    let (policy, policy_path) = (
        &value["template"]["spec"]["restartPolicy"],
        "template.spec.restartPolicy",
    );
    match name {
        "JobSpec" if policy == "OnFailure" => check(
            value["podFailurePolicy"].is_object(),
            policy_path,
            r#"Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is specified"#,
        ),
        "JobSpec" => check(
            is_empty(policy) || policy == "Always",
            policy_path,
            r#"Required value: valid values: "OnFailure", "Never""#,
        ),
        "DaemonSetSpec" | "DeploymentSpec" | "ReplicaSetSpec" | "StatefulSetSpec" => {
            let labels = &value["template"]["metadata"]["labels"];
            let mismatch = format!("Invalid value: {labels}: `selector` does not match template `labels`");
            check(
                value["selector"].is_null() || labels.is_null(),
                "template.metadata.labels",
                &mismatch,
            );
            check(
                policy == "Never" || policy == "OnFailure",
                policy_path,
                &format!(r#"Unsupported value: {policy}: supported values: "Always""#),
            );
        }
        "ReplicationControllerSpec" => {
            let (selector, labels) = (&value["selector"], &value["template"]["metadata"]["labels"]);
            check(selector.is_null() && labels.is_null(), "selector", REQUIRED);
            check(
                selector
                    .as_object()
                    .into_iter()
                    .flatten()
                    .any(|(key, value)| labels[key] != *value),
                "template.metadata.labels",
                &format!("Invalid value: {labels}: `selector` does not match template `labels`"),
            );
        }
        "PersistentVolumeClaimSpec" => {
            check(
                is_empty(&value["accessModes"]),
                "accessModes",
                "Required value: at least 1 access mode is required",
            );
            check(
                value["resources"]["requests"]["storage"].is_null(),
                "resources[storage]",
                REQUIRED,
            );
        }
        "PersistentVolumeSpec" => {
            check(is_empty(&value["accessModes"]), "accessModes", REQUIRED);
            check(
                value["local"].is_object() && value["nodeAffinity"].is_null(),
                "nodeAffinity",
                "Required value: Local volume requires node affinity",
            );
        }
        "ServiceSpec" => check(
            is_empty(&value["ports"]) && value["clusterIP"] != "None" && value["type"] != "ExternalName",
            "ports",
            REQUIRED,
        ),
        "ServicePort" => check(
            is_empty(&value["name"]) && items(&manifest["spec"]["ports"]).len() > 1,
            "name",
            REQUIRED,
        ),
        "ResourceRequirements" => {
            let quantity = |value: &Value| Quantity::parse(value.to_string().trim_matches('"')).ok();
            for (resource, request) in value["requests"].as_object().into_iter().flatten() {
                if let Some((request, limit)) = quantity(request).zip(quantity(&value["limits"][resource])) {
                    let [own, most] = [&request, &limit].map(Quantity::canonical);
                    check(
                        request.milli_value() > limit.milli_value(),
                        "requests",
                        &format!(
                            "Invalid value: {own:?}: must be less than or equal to {resource} limit of {most}"
                        ),
                    );
                }
            }
        }
        "Container" | "Volume" if let Some(own) = value["name"].as_str() => check(
            !own.is_empty() && !NameForm::Label.has_valid_syntax(own),
            "name",
            &format!("Invalid value: {own:?}: {}", label_error(own)),
        ),
        "PodSpec" => {
            for list in ["containers", "initContainers", "volumes"] {
                let mut seen = Set::default();
                for (index, own) in items(&value[list]).iter().map(|item| &item["name"]).enumerate() {
                    check(
                        own.is_string() && !seen.insert(own.as_str()),
                        &format!("{list}[{index}].name"),
                        &format!("Duplicate value: {own}"),
                    );
                }
            }
            let claims = items(&manifest["spec"]["volumeClaimTemplates"])
                .iter()
                .map(|claim| &claim["metadata"]);
            let volumes = Vec::from_iter(
                items(&value["volumes"])
                    .iter()
                    .chain(claims)
                    .map(|volume| &volume["name"]),
            );
            for list in ["containers", "initContainers"] {
                for (index, container) in items(&value[list]).iter().enumerate() {
                    for (number, mount) in items(&container["volumeMounts"]).iter().enumerate() {
                        let (key, name) = (
                            format!("{list}[{index}].volumeMounts[{number}].name"),
                            &mount["name"],
                        );
                        check(
                            name.is_string() && !volumes.contains(&name),
                            &key,
                            &format!("Not found: {name}"),
                        );
                    }
                }
            }
        }
        _ => {}
    }
    faults
}
