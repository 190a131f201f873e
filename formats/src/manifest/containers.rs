//! Validates containers, with the messages in `tests/scripts/faults/container-values.txt`.

use super::diff::items;
use super::schema::Struct;
use serde_json::Value;

const MAX_PORT_NAME: usize = 15;
const HANDLERS: [&str; 4] = ["exec", "httpGet", "tcpSocket", "grpc"];
const PROBES: [&str; 3] = ["livenessProbe", "readinessProbe", "startupProbe"];

/// The path in the struct and the cause of each fault.
pub(super) fn faults(part: &Struct<'_>) -> Vec<(String, String)> {
    let (value, mut faults) = (part.value, Vec::new());
    let mut add = |key: &str, cause: &str| faults.push((key.to_owned(), cause.to_owned()));
    match part.name {
        "Container" => {
            let is_init = part.path.contains("initContainers[") && value["restartPolicy"] != "Always";
            for key in PROBES.into_iter().filter(|key| value[key].is_object()) {
                check_probe(key, &value[key], is_init, &mut add);
            }
        }
        "ContainerPort" => {
            if value["name"]
                .as_str()
                .is_some_and(|name| name.len() > MAX_PORT_NAME)
            {
                add(
                    "name",
                    &format!(
                        "Invalid value: {}: must be no more than {MAX_PORT_NAME} characters",
                        value["name"]
                    ),
                );
            }
            if let Some(port) = value["containerPort"]
                .as_i64()
                .filter(|&port| u16::try_from(port).is_err())
            {
                add(
                    "containerPort",
                    &format!("Invalid value: {port}: must be between 1 and 65535, inclusive"),
                );
            }
        }
        "EnvVar" => {
            let sources = value["valueFrom"]
                .as_object()
                .into_iter()
                .flatten()
                .filter(|source| !source.1.is_null())
                .count();
            if sources > 0 && value["value"].as_str().is_some_and(|text| !text.is_empty()) {
                add(
                    "valueFrom",
                    r#"Invalid value: "": may not be specified when `value` is not empty"#,
                );
            } else if sources > 1 {
                add(
                    "valueFrom",
                    r#"Invalid value: "": may not have more than one field specified at a time"#,
                );
            }
        }
        "PodSpec" => {
            for (index, name) in items(&value["initContainers"])
                .iter()
                .map(|container| &container["name"])
                .enumerate()
            {
                if name.is_string()
                    && items(&value["containers"])
                        .iter()
                        .any(|other| other["name"] == *name)
                {
                    add(
                        &format!("initContainers[{index}].name"),
                        &format!("Duplicate value: {name}"),
                    );
                }
            }
        }
        "ResourceRequirements" => {
            let mut requested = value["requests"]
                .as_object()
                .into_iter()
                .flat_map(|requests| requests.keys());
            if requested.any(|name| {
                name.contains('/') && !name.contains("kubernetes.io/") && value["limits"][name].is_null()
            }) {
                add(
                    "limits",
                    "Required value: Limit must be set for non overcommitable resources",
                );
            }
        }
        "DaemonSetSpec" | "DeploymentSpec" | "ReplicaSetSpec" | "StatefulSetSpec"
            if value["template"]["spec"]["activeDeadlineSeconds"].is_number() =>
        {
            let kind = part
                .name
                .trim_end_matches("Spec")
                .replace("Deployment", "ReplicaSet");
            add(
                "template.spec.activeDeadlineSeconds",
                &format!("Forbidden: activeDeadlineSeconds in {kind} is not Supported"),
            );
        }
        _ => {}
    }
    faults
}

fn check_probe(key: &str, probe: &Value, is_init: bool, add: &mut dyn FnMut(&str, &str)) {
    let mut handlers = HANDLERS.iter().filter(|handler| probe[handler].is_object());
    if is_init {
        add(
            key,
            "Forbidden: may not be set for init containers without restartPolicy=Always",
        );
    } else if handlers.next().is_none() {
        add(key, "Required value: must specify a handler type");
    } else if let Some(second) = handlers.next() {
        add(
            &format!("{key}.{second}"),
            "Forbidden: may not specify more than 1 handler type",
        );
    } else if key != "readinessProbe" && probe["successThreshold"].as_i64() > Some(1) {
        add(
            &format!("{key}.successThreshold"),
            &format!("Invalid value: {}: must be 1", probe["successThreshold"]),
        );
    }
}
