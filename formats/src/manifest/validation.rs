//! Checks the values that a request changes, with the API server's messages. Only common mistakes are detected.

use super::current::CONTAINER_LISTS;
use super::diff::{Change, at, changes, items};
use crate::text::label_key_errors;
use crate::wire::selector_matches;
use kubeloupe_core::object::Names;
use kubeloupe_core::object::internal::merge_fields;
use serde_json::{Map, Value, json};

/// The keys of `spec` whose values are counts.
const COUNTS: &str = "backoffLimit completions failedJobsHistoryLimit maxUnavailable minAvailable minReadySeconds \
    parallelism replicas revisionHistoryLimit successfulJobsHistoryLimit ttlSecondsAfterFinished";

/// Checks the values that objects of every kind have.
pub(super) fn check_metadata(old: &Value, new: &Value) -> Result<(), String> {
    if !new.is_object() {
        return Err("Invalid value: the object must be a mapping".into());
    }
    for field in ["metadata", "metadata.annotations", "spec", "status"] {
        let value = at(new, field);
        if !value.is_object() && !value.is_null() {
            return Err(format!("{field}: Invalid value: must be a mapping"));
        }
    }
    let annotations = new["metadata"]["annotations"].as_object().into_iter().flatten();
    for (key, value) in annotations.filter(|(key, value)| old["metadata"]["annotations"][key] != **value) {
        let type_error = (!value.is_string()).then(|| "the annotation's value must be a string".to_owned());
        if let Some(error) = label_key_errors(&key.to_lowercase())
            .into_iter()
            .chain(type_error)
            .next()
        {
            return Err(format!("metadata.annotations: Invalid value: {key:?}: {error}"));
        }
    }
    Ok(())
}

/// Checks the `spec` of a new object of a built-in kind.
///
/// # Errors
///
/// Returns the API server's cause.
pub fn check_new_spec(manifest: &Value) -> Result<(), String> {
    let old = json!({ "spec": { "template": { "metadata": {} } } });
    let mut changes = changes(&old, manifest);
    // The API server generates a missing selector of a Job or ReplicationController.
    changes.retain(|change| {
        manifest["spec"]["selector"]["matchLabels"].is_object() || !change.is_in("spec.template")
    });
    check_spec(&old, manifest, &changes)
}

/// Checks that a new Job agrees with the selector and labels that it gets (upstream: `validateGeneratedSelector`).
///
/// # Errors
///
/// Returns the API server's cause. It has a placeholder for the UID, because a refused Job gets none here.
pub fn check_job_selector(job: &Value) -> Result<(), String> {
    const UID_LABEL: &str = "batch.kubernetes.io/controller-uid";
    let (spec, name) = (&job["spec"], &job["metadata"]["name"]);
    if spec["manualSelector"] == true || !name.is_string() {
        return Ok(());
    }
    let uid = &json!("00000000-0000-0000-0000-000000000000");
    let generated = [
        ("controller-uid", uid),
        ("job-name", name),
        (UID_LABEL, uid),
        ("batch.kubernetes.io/job-name", name),
    ];
    let expected = Value::from_iter(generated.map(|(key, value)| (key, value.clone())));
    let mut labels = expected.clone();
    merge_fields(
        &mut labels,
        &json!(
            spec["template"]["metadata"]["labels"]
                .as_object()
                .unwrap_or(&Map::new())
        ),
    );
    labels.sort_all_objects();
    if let Some((key, value)) = generated.iter().find(|(key, value)| labels[key] != **value) {
        let value = value.as_str().unwrap_or_default();
        return Err(format!(
            "spec.template.metadata.labels[{key}]: Invalid value: {labels}: must be '{value}'"
        ));
    }
    let mut selector = json!({ "matchLabels": { UID_LABEL: uid } });
    if spec["selector"].is_object() {
        merge_fields(&mut selector, &spec["selector"]);
    }
    selector.sort_all_objects();
    match selects(&selector, &expected) {
        true => Ok(()),
        false => Err(format!(
            "spec.selector: Invalid value: {selector}: `selector` not auto-generated"
        )),
    }
}

/// Checks the `spec` of a built-in kind.
pub(super) fn check_spec(old: &Value, new: &Value, changes: &[Change<'_>]) -> Result<(), String> {
    let spec = &new["spec"];
    for Change { path, new: value, .. } in changes.iter().filter(|change| !change.new.is_null()) {
        let key = path.strip_prefix("spec.").unwrap_or_default();
        let is_amount = matches!(key, "minAvailable" | "maxUnavailable");
        let percentage = value
            .as_str()
            .and_then(|text| text.strip_suffix('%')?.parse::<u64>().ok());
        let count = value.as_i64().filter(|count| i32::try_from(*count).is_ok());
        let error = match (key, percentage.filter(|_| is_amount), count) {
            ("persistentVolumeReclaimPolicy", ..)
                if !matches!(value.as_str(), Some("Delete" | "Recycle" | "Retain")) =>
            {
                return Err(format!(
                    r#"{path}: Unsupported value: {value}: supported values: "Delete", "Recycle", "Retain""#
                ));
            }
            ("taints" | "tolerations", ..) if !value.is_array() => "must be a list of mappings",
            ("unschedulable", ..) if !value.is_boolean() => "must be true or false",
            _ if COUNTS.split(' ').all(|known| known != key) => continue,
            (_, Some(101..), _) => "must not be greater than 100%",
            (_, _, Some(..0)) => "must be greater than or equal to 0",
            (_, None, None) => "must be a 32-bit integer",
            _ if is_amount && !spec["minAvailable"].is_null() && !spec["maxUnavailable"].is_null() => {
                return Err(format!(
                    "spec: Invalid value: {spec}: minAvailable and maxUnavailable cannot be both set"
                ));
            }
            _ => continue,
        };
        return Err(format!("{path}: Invalid value: {value}: {error}"));
    }
    let is_changed = |field| changes.iter().any(|change| change.is_in(field));
    if is_changed("spec.strategy")
        && spec["strategy"]["type"] == "Recreate"
        && spec["strategy"]["rollingUpdate"].is_object()
    {
        return Err(
            "spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'"
                .into(),
        );
    }
    let labels = &spec["template"]["metadata"]["labels"];
    if is_changed("spec.template.metadata.labels") && !selects(&spec["selector"], labels) {
        return Err(format!(
            "spec.template.metadata.labels: Invalid value: {labels}: `selector` does not match template `labels`"
        ));
    }
    for path in ["spec.tolerations", "spec.template.spec.tolerations"] {
        if at(old, path) != at(new, path) {
            check_tolerations(path, at(new, path))?;
        }
    }
    check_containers(&old["spec"]["template"], &spec["template"])
}

/// Upstream: `ValidateTolerations`.
fn check_tolerations(path: &str, tolerations: &Value) -> Result<(), String> {
    for (index, toleration) in items(tolerations).iter().enumerate() {
        let text = |key: &str| toleration[key].as_str().unwrap_or_default();
        let (key, error) = if text("key").is_empty() && text("operator") != "Exists" {
            (
                "operator",
                r#"operator must be Exists when `key` is empty, which means "match all values and all keys""#,
            )
        } else if !toleration["tolerationSeconds"].is_null() && text("effect") != "NoExecute" {
            (
                "effect",
                "effect must be 'NoExecute' when `tolerationSeconds` is set",
            )
        } else {
            continue;
        };
        return Err(format!(
            "{path}[{index}].{key}: Invalid value: {:?}: {error}",
            text(key)
        ));
    }
    Ok(())
}

/// A template that had no images, as in a dump, needs none.
fn check_containers(old: &Value, new: &Value) -> Result<(), String> {
    let has_image = |container: &Value| container["image"].as_str().is_some_and(|image| !image.is_empty());
    let old_containers = items(&old["spec"]["containers"]);
    if old_containers.is_empty() || !old_containers.iter().all(has_image) {
        return Ok(());
    } else if items(&new["spec"]["containers"]).is_empty() {
        return Err("spec.template.spec.containers: Required value".into());
    }
    for list in CONTAINER_LISTS
        .into_iter()
        .filter(|list| at(old, list) != at(new, list))
    {
        if let Some(index) = items(at(new, list))
            .iter()
            .position(|container| !has_image(container))
        {
            return Err(format!("spec.template.{list}[{index}].image: Required value"));
        }
    }
    Ok(())
}

fn selects(selector: &Value, labels: &Value) -> bool {
    let names = &mut Names::default();
    let labels = labels.as_object().into_iter().flatten();
    let labels = Vec::from_iter(labels.map(|(key, value)| {
        (
            names.intern(key),
            names.intern(value.as_str().unwrap_or_default()),
        )
    }));
    selector_matches(names, selector, &labels)
}
