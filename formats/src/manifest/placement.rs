//! Validates the rules that place a Pod, with the messages in `tests/scripts/faults/placement-values.txt`.

use super::diff::items;
use serde_json::Value;

/// The path in the struct and the cause of its first fault. `name` is its Go type.
pub(super) fn check(name: &str, value: &Value) -> Result<(), (String, String)> {
    let fault = |key: &str, cause: &str| Err((key.to_owned(), cause.to_owned()));
    let invalid = |key: &str, cause: &str| fault(key, &format!("Invalid value: {}: {cause}", value[key]));
    let is_below_one = |key: &str| value[key].as_i64().is_some_and(|number| number < 1);
    match name {
        "TopologySpreadConstraint" if is_below_one("maxSkew") => {
            invalid("maxSkew", "must be greater than zero")
        }
        "TopologySpreadConstraint" if is_below_one("minDomains") => {
            invalid("minDomains", "must be greater than zero")
        }
        "TopologySpreadConstraint"
            if value["minDomains"].is_number() && value["whenUnsatisfiable"] == "ScheduleAnyway" =>
        {
            invalid(
                "minDomains",
                "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ScheduleAnyway",
            )
        }
        "PodAffinityTerm" | "TopologySpreadConstraint"
            if value["matchLabelKeys"][0].is_string() && value["labelSelector"].is_null() =>
        {
            fault(
                "matchLabelKeys",
                "Forbidden: must not be specified when labelSelector is not set",
            )
        }
        "PreferredSchedulingTerm" | "WeightedPodAffinityTerm"
            if is_below_one("weight") || value["weight"].as_i64() > Some(100) =>
        {
            invalid("weight", "must be in the range 1-100")
        }
        "LabelSelectorRequirement" | "NodeSelectorRequirement" => {
            match (value["operator"].as_str(), items(&value["values"]).len()) {
                (Some("In" | "NotIn"), 0) => fault(
                    "values",
                    "Required value: must be specified when `operator` is 'In' or 'NotIn'",
                ),
                (Some("Exists" | "DoesNotExist"), 1..) => fault(
                    "values",
                    "Forbidden: may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
                ),
                (Some("Gt" | "Lt"), 0 | 2..) => fault(
                    "values",
                    "Required value: must be specified single value when `operator` is 'Lt' or 'Gt'",
                ),
                _ => Ok(()),
            }
        }
        "Toleration"
            if value["operator"] == "Exists"
                && value["value"].as_str().is_some_and(|text| !text.is_empty()) =>
        {
            fault(
                "operator",
                &format!(
                    "Invalid value: {}: value must be empty when `operator` is 'Exists'",
                    value["value"]
                ),
            )
        }
        "PodSpec" => {
            let pairs = items(&value["topologySpreadConstraints"])
                .iter()
                .map(|constraint| {
                    ["topologyKey", "whenUnsatisfiable"]
                        .map(|key| constraint[key].as_str().unwrap_or_default())
                });
            let last_indexes = std::collections::BTreeMap::from_iter(pairs.clone().zip(0..));
            match pairs
                .zip(0_usize..)
                .find(|(pair, index)| last_indexes[pair] != *index)
            {
                Some((pair, index)) => fault(
                    &format!("topologySpreadConstraints[{index}].{{topologyKey, whenUnsatisfiable}}"),
                    &format!("Duplicate value: \"{{{}}}\"", pair.join(", ")),
                ),
                None => Ok(()),
            }
        }
        _ => Ok(()),
    }
}
