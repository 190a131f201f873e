//! Validates the update strategy of a workload, with the messages in `tests/scripts/faults/strategies.txt`.

use serde_json::{Value, json};

/// The path in the spec and the cause of the first fault. `name` is the Go type of the spec.
pub(super) fn check(name: &str, spec: &Value, knows_recreate: bool) -> Result<(), (String, String)> {
    let (field, other_type, defaults) = match name {
        "DaemonSetSpec" => ("updateStrategy", "OnDelete", [json!(0), json!(1)]),
        "DeploymentSpec" => ("strategy", "Recreate", [json!("25%"), json!("25%")]),
        "StatefulSetSpec" => ("updateStrategy", "OnDelete", [json!(0), json!(1)]),
        _ => return Ok(()),
    };
    let (own_type, rolling) = (
        spec[field]["type"].as_str().unwrap_or_default(),
        &spec[field]["rollingUpdate"],
    );
    let fault = |path: &str, cause: String| Err((format!("{field}{path}"), cause));
    let deadline = spec["progressDeadlineSeconds"].as_i64().unwrap_or(600);
    if name == "DeploymentSpec" && deadline <= spec["minReadySeconds"].as_i64().unwrap_or(0) {
        return Err((
            "progressDeadlineSeconds".into(),
            format!("Invalid value: {deadline}: must be greater than minReadySeconds"),
        ));
    }
    let is_stateful_set = name == "StatefulSetSpec";
    if own_type == other_type || is_stateful_set && knows_recreate && own_type == "Recreate" {
        if !is_stateful_set || !rolling.is_object() {
            return Ok(());
        }
        let value = format!(
            r#"{{"Partition":{},"MaxUnavailable":{}}}"#,
            rolling["partition"].as_i64().unwrap_or(0),
            rolling["maxUnavailable"]
        );
        return fault(
            ".rollingUpdate",
            format!("Invalid value: {value}: only allowed for updateStrategy 'RollingUpdate'"),
        );
    } else if !["", "RollingUpdate"].contains(&own_type) {
        let value = format!(r#"{{"Type":{own_type:?},"RollingUpdate":{rolling}}}"#);
        return fault(
            "",
            match name {
                "DaemonSetSpec" => {
                    format!(r#"Unsupported value: {value}: supported values: "RollingUpdate", "OnDelete""#)
                }
                "DeploymentSpec" => {
                    format!(r#"Unsupported value: {value}: supported values: "Recreate", "RollingUpdate""#)
                }
                _ => format!("Invalid value: {value}: must be 'RollingUpdate' or 'OnDelete'"),
            },
        );
    }

    let invalid = |key: &str, cause: &str| {
        fault(
            &format!(".rollingUpdate.{key}"),
            format!("Invalid value: {}: {cause}", rolling[key]),
        )
    };
    for key in ["maxUnavailable", "maxSurge", "partition"] {
        match (amount(&rolling[key]), rolling[key].is_string()) {
            (Some(..0), _) => invalid(key, "must be greater than or equal to 0")?,
            (Some(101..), true) if (name, key) != ("DeploymentSpec", "maxSurge") => {
                invalid(key, "must not be greater than 100%")?
            }
            (None, true) => invalid(
                key,
                "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex \
                 used for validation is '[0-9]+%')",
            )?,
            _ => {}
        }
    }
    let is_zero = |key: &str, default| amount(&rolling[key]).or(amount(default)) == Some(0);
    match (
        name,
        is_zero("maxSurge", &defaults[0]),
        is_zero("maxUnavailable", &defaults[1]),
    ) {
        ("DeploymentSpec", true, true) => invalid("maxUnavailable", "may not be 0 when `maxSurge` is 0"),
        ("DaemonSetSpec", false, false) => {
            invalid("maxSurge", "may not be set when maxUnavailable is non-zero")
        }
        ("DaemonSetSpec", true, true) => fault(
            ".rollingUpdate.maxUnavailable",
            "Required value: cannot be 0 when maxSurge is 0".into(),
        ),
        _ => Ok(()),
    }
}

/// The number in a count or a percentage.
fn amount(value: &Value) -> Option<i64> {
    value.as_i64().or_else(|| {
        value
            .as_str()?
            .strip_suffix('%')?
            .parse::<u32>()
            .ok()
            .map(i64::from)
    })
}
