//! Validates the rules that place a Pod, with the messages in `tests/scripts/faults/placement-*.txt`.

use super::diff::items;
use super::schema::Struct;
use crate::text::{label_key_errors, label_value_errors};

/// The path in the struct and the cause of its first fault.
pub(super) fn check(part: &Struct<'_>) -> Result<(), (String, String)> {
    check_values(part).and_then(|()| check_label_syntax(part))
}

fn check_label_syntax(
    &Struct {
        name,
        value,
        ref path,
        ..
    }: &Struct<'_>,
) -> Result<(), (String, String)> {
    let check = |field: &str, text: Option<&str>, errors: fn(&str) -> Vec<String>| {
        let text = text.filter(|text| !text.is_empty());
        match text.and_then(|text| Some((text, errors(text).into_iter().next()?))) {
            Some((text, error)) => Err((field.to_owned(), format!("Invalid value: {text:?}: {error}"))),
            None => Ok(()),
        }
    };
    let check_key = |field: &str| check(field, value[field].as_str(), label_key_errors);
    let check_list = |field: &str, errors| {
        let mut list = items(&value[field]).iter().enumerate();
        list.try_for_each(|(index, item)| check(&format!("{field}[{index}]"), item.as_str(), errors))
    };
    let check_map = |field: &str| {
        value[field]
            .as_object()
            .into_iter()
            .flatten()
            .try_for_each(|(key, text)| {
                check(field, Some(key), label_key_errors)?;
                check(field, text.as_str(), label_value_errors)
            })
    };
    match name {
        "LabelSelector" => check_map("matchLabels"),
        "PodSpec" => check_map("nodeSelector"),
        "PodAffinityTerm" => {
            check_list("matchLabelKeys", label_key_errors)?;
            check_list("mismatchLabelKeys", label_key_errors)?;
            check_key("topologyKey")
        }
        // The API server only warns of a preference's values, and those of `matchFields` are names.
        "NodeSelectorRequirement" if path.contains(".preference.") || path.contains(".matchFields[") => {
            check_key("key")
        }
        "LabelSelectorRequirement" | "NodeSelectorRequirement" => {
            check_key("key").and_then(|()| check_list("values", label_value_errors))
        }
        "Toleration" if value["operator"] == "Gt" || value["operator"] == "Lt" => check_key("key"),
        "Toleration" => {
            check_key("key").and_then(|()| check("operator", value["value"].as_str(), label_value_errors))
        }
        _ => Ok(()),
    }
}

fn check_values(
    &Struct {
        name,
        value,
        ref path,
        ..
    }: &Struct<'_>,
) -> Result<(), (String, String)> {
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
        "NodeSelector" if items(&value["nodeSelectorTerms"]).is_empty() => fault(
            "nodeSelectorTerms",
            "Required value: must have at least one node selector term",
        ),
        "NodeSelectorRequirement" if path.contains(".matchFields[") => match value["operator"].as_str() {
            Some("In" | "NotIn") if items(&value["values"]).len() != 1 => fault(
                "values",
                "Required value: must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
            ),
            Some("In" | "NotIn") if value["key"] == "metadata.name" => Ok(()),
            Some("In" | "NotIn") => invalid("key", "not a valid field selector key"),
            _ => invalid("operator", "not a valid selector operator"),
        },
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
                (Some("In" | "NotIn" | "Exists" | "DoesNotExist") | None, _) => Ok(()),
                (Some("Gt" | "Lt"), 1) if name == "NodeSelectorRequirement" => Ok(()),
                (Some("Gt" | "Lt"), _) if name == "NodeSelectorRequirement" => fault(
                    "values",
                    "Required value: must be specified single value when `operator` is 'Lt' or 'Gt'",
                ),
                _ => invalid("operator", "not a valid selector operator"),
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
            let last_indexes = kubeloupe_core::Map::from_iter(pairs.clone().zip(0..));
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

#[cfg(test)]
mod tests {
    use crate::manifest::faults::field_faults;
    use serde_json::json;

    #[test]
    fn a_preference_can_have_a_value_that_is_no_label() {
        let term = json!({ "matchExpressions": [{ "key": "zone", "operator": "In", "values": ["a,b"] }] });
        let fault_count = |affinity| {
            let spec = json!({ "containers": [{ "name": "a", "image": "a" }], "affinity": { "nodeAffinity": affinity } });
            field_faults(&json!({ "apiVersion": "v1", "kind": "Pod", "spec": spec }), 34).len()
        };
        let preferred = json!({ "preferredDuringSchedulingIgnoredDuringExecution": [{ "weight": 1, "preference": term }] });
        let required =
            json!({ "requiredDuringSchedulingIgnoredDuringExecution": { "nodeSelectorTerms": [term] } });
        assert_eq!([preferred, required].map(fault_count), [0, 1]);
    }
}
