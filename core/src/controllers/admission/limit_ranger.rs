//! The defaults and bounds of LimitRanges (upstream: `plugin/pkg/admission/limitranger`).

use super::LIMIT_RANGE;
use crate::controllers::reconcile::resources::{self, format_amount, milli_value};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str};
use crate::object::Name;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// The annotation with which the plugin lists the defaults that it has set.
pub const LIMIT_RANGER_ANNOTATION: &str = "kubernetes.io/limit-ranger";
const CONTAINER_LISTS: [(&str, &str); 2] =
    [("containers", "container"), ("initContainers", "init container")];

/// Gives an entry of a LimitRange's `spec.limits` the API server's defaults (upstream: `SetDefaults_LimitRangeItem`).
pub fn complete_limit(limit: &mut Value) {
    if limit["type"] == "Container" {
        for (to, from) in [
            ("default", "max"),
            ("defaultRequest", "default"),
            ("defaultRequest", "min"),
        ] {
            let values = limit[from].clone();
            add_missing(limit, to, &values);
        }
    }
}

/// The entries of all LimitRanges of a namespace.
pub(super) fn limits(cx: &mut ReconcileContext<'_>, namespace: Name) -> Vec<Value> {
    let mut limits = Vec::new();
    for range in cx.list(LIMIT_RANGE, Some(namespace)) {
        limits.extend_from_slice(json_array(&cx.fields(range)["spec"]["limits"]));
    }
    limits.iter_mut().for_each(complete_limit);
    limits
}

/// Gives the containers of a pod or a template the requests and limits that they omit (upstream:
/// `mergePodResourceRequirements`). Returns whether a LimitRange has set any.
pub(super) fn set_defaults(limits: &[Value], pod: &mut Value) -> bool {
    let mut changes = Vec::new();
    for (list, noun) in CONTAINER_LISTS {
        let containers = pod
            .get_mut("spec")
            .and_then(|spec| spec.get_mut(list)?.as_array_mut());
        for container in containers
            .into_iter()
            .flatten()
            .filter(|container| container.is_object())
        {
            let mut resources = Some(container["resources"].clone())
                .filter(Value::is_object)
                .unwrap_or(json!({}));
            // The API server has made each limit the default of its request before.
            let own_limits = resources["limits"].clone();
            add_missing(&mut resources, "requests", &own_limits);
            for (to, from, what) in [
                ("requests", "defaultRequest", "request"),
                ("limits", "default", "limit"),
            ] {
                let defaults = limits.iter().filter(|limit| limit["type"] == "Container");
                let added =
                    Vec::from_iter(defaults.flat_map(|limit| add_missing(&mut resources, to, &limit[from])));
                if !added.is_empty() {
                    changes.push(format!(
                        "{} {what} for {noun} {}",
                        added.join(", "),
                        json_str(&container["name"])
                    ));
                }
            }
            container["resources"] = resources;
        }
    }
    if !changes.is_empty() {
        let annotations =
            json!({ LIMIT_RANGER_ANNOTATION: format!("LimitRanger plugin set: {}", changes.join("; ")) });
        crate::object::merge_fields(pod, &json!({ "metadata": { "annotations": annotations } }));
    }
    !changes.is_empty()
}

/// The field error of a container whose request exceeds its limit, which a default can cause.
pub(super) fn request_above_limit(spec: &Value) -> Option<String> {
    CONTAINER_LISTS.iter().find_map(|(list, _)| {
        json_array(&spec[list]).iter().enumerate().find_map(|(index, container)| {
            container["resources"]["limits"].as_object()?.iter().find_map(|(resource, limit)| {
                let limit = milli_value(limit)?;
                let request = milli_value(container["resources"]["requests"].get(resource)?)?;
                (request > limit).then(|| {
                    let [request, limit] = [request, limit].map(|amount| format_amount(resource, amount));
                    format!(
                        "spec.{list}[{index}].resources.requests: Invalid value: \"{request}\": must be less than or \
                         equal to {resource} limit of {limit}"
                    )
                })
            })
        })
    })
}

/// The bounds that a pod with its defaults breaks (upstream: `PodValidateLimitFunc`). Only the resources for which
/// `is_known` holds are checked.
pub(super) fn pod_violations(
    cx: &mut ReconcileContext<'_>,
    limits: &[Value],
    spec: &Value,
    is_known: &dyn Fn(&str) -> bool,
) -> Vec<String> {
    let mut violations = Vec::new();
    for limit in limits {
        if limit["type"] == "Pod" {
            let totals =
                [&["requests"], &["limits"]].map(|fields| resources::spec_amounts(cx, spec, fields, &[]));
            let total = |index: usize, resource: &str| {
                let mut amounts = totals[index].0.iter();
                amounts
                    .find(|amount| cx.text(amount.0) == resource)
                    .map(|amount| amount.1)
            };
            check(
                limit,
                &|resource| is_known(resource).then(|| [0, 1].map(|index| total(index, resource))),
                &mut violations,
            );
        } else if limit["type"] == "Container" {
            for container in CONTAINER_LISTS
                .iter()
                .flat_map(|(list, _)| json_array(&spec[list]))
            {
                let stated = |resource: &str| {
                    ["requests", "limits"].map(|field| milli_value(&container["resources"][field][resource]))
                };
                check(
                    limit,
                    &|resource| is_known(resource).then(|| stated(resource)),
                    &mut violations,
                );
            }
        }
    }
    violations
}

/// The bounds that a claim breaks (upstream: `PersistentVolumeClaimValidateLimitFunc`).
pub(super) fn claim_violations(limits: &[Value], spec: &Value) -> Vec<String> {
    let mut violations = Vec::new();
    for limit in limits
        .iter()
        .filter(|limit| limit["type"] == "PersistentVolumeClaim")
    {
        // A claim has no limit, so its request must also meet the maximum.
        let request =
            |resource: &str| Some([Some(milli_value(&spec["resources"]["requests"][resource])?); 2]);
        check(limit, &request, &mut violations);
    }
    violations
        .iter()
        .map(|message| message.replace("but limit is", "but request is"))
        .collect()
}

/// Checks one entry of a LimitRange. `amounts` gives the request and the limit of a resource.
fn check(limit: &Value, amounts: &dyn Fn(&str) -> Option<[Option<i64>; 2]>, violations: &mut Vec<String>) {
    let holder = json_str(&limit["type"]);
    for field in ["min", "max", "maxLimitRequestRatio"] {
        for (resource, bound) in limit[field].as_object().into_iter().flatten() {
            let Some((bound, [request, limit])) = milli_value(bound).zip(amounts(resource)) else {
                continue;
            };
            let text = |amount| format_amount(resource, amount);
            let failure = match (field, request, limit) {
                ("min", None, _) => ".  No request is specified".into(),
                ("max", _, None) => ".  No limit is specified".into(),
                ("min", Some(request), _) if request < bound => format!(", but request is {}", text(request)),
                ("max", _, Some(limit)) if limit > bound => format!(", but limit is {}", text(limit)),
                ("min" | "max", ..) => continue,
                (_, None | Some(0), _) => ", but no request is specified or request is 0".into(),
                (_, _, None | Some(0)) => ", but no limit is specified or limit is 0".into(),
                (_, Some(request), Some(limit)) => {
                    let millionths = i128::from(limit) * 1_000_000 / i128::from(request);
                    if millionths <= i128::from(bound) * 1_000 {
                        continue;
                    }
                    format!(
                        ", but provided ratio is {}.{:06}",
                        millionths / 1_000_000,
                        millionths % 1_000_000
                    )
                }
            };
            let rule = match field {
                "min" | "max" => format!("{field}imum {resource} usage"),
                _ => format!("{resource} max limit to request ratio"),
            };
            violations.push(format!("{rule} per {holder} is {}{failure}", text(bound)));
        }
    }
}

/// Adds the entries that the mapping `owner[field]` lacks, and returns their keys.
fn add_missing(owner: &mut Value, field: &str, entries: &Value) -> Vec<String> {
    let mut added = Vec::new();
    for (key, value) in entries.as_object().into_iter().flatten() {
        if owner[field].get(key).is_none() {
            crate::object::merge_fields(owner, &json!({ field: { key: value } }));
            added.push(key.clone());
        }
    }
    added
}
