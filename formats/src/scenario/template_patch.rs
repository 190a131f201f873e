//! The fields of a Deployment's `spec.template` that a `patch` action applies.

use crate::wire::POD_DELETION_COST;
use kubeloupe_core::apiserver::PatchForm;
use serde_json::Value;

/// Whether a patch with this `spec.template` is applied: it sets or removes labels and annotations, or sets the `image`
/// and `imagePullPolicy` of containers. The other fields can hold secrets or change the simulated pods.
#[doc(hidden)]
pub fn is_template_patch_applied(form: PatchForm, template: &Value) -> bool {
    let is_entry =
        |key: &str, value: &Value| key != POD_DELETION_COST && (value.is_string() || value.is_null());
    let is_container = |container: &Value| {
        container["name"].is_string()
            && all_fields(container, &|key, value| {
                matches!(key, "name" | "image" | "imagePullPolicy") && value.is_string()
            })
    };
    all_fields(template, &|section, fields| {
        all_fields(fields, &|key, value| match (section, key) {
            ("metadata", "labels" | "annotations") => all_fields(value, &is_entry),
            // A merge patch would replace the whole list.
            ("spec", "containers" | "initContainers") => {
                form == PatchForm::Strategic
                    && value.as_array().is_some_and(|list| list.iter().all(is_container))
            }
            _ => false,
        })
    })
}

/// Whether `value` is a mapping whose fields are all accepted.
fn all_fields(value: &Value, accept: &dyn Fn(&str, &Value) -> bool) -> bool {
    value
        .as_object()
        .is_some_and(|fields| fields.iter().all(|(key, value)| accept(key, value)))
}
