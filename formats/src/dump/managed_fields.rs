//! Finds the clients that set the annotation `helm.sh/resource-policy` on an object. Nothing else in `managedFields` is
//! kept.

use kubeloupe_core::controllers::internal::HELM_POLICY_ANNOTATION;
use serde_json::{Value, json};

/// Returns, as JSON, the entries of `managed_fields` whose manager owns the annotation. Each keeps only its manager and
/// that annotation. Returns `None` if there are no such entries.
pub(super) fn helm_policy_managed_fields(managed_fields: &[u8]) -> Option<String> {
    str::from_utf8(managed_fields)
        .ok()
        .filter(|json| json.contains(HELM_POLICY_ANNOTATION))?;
    let managed_fields: Value = serde_json::from_slice(managed_fields).ok()?;
    let field = format!("f:{HELM_POLICY_ANNOTATION}");
    let owning_entries = managed_fields
        .as_array()?
        .iter()
        .filter(|entry| entry["fieldsV1"]["f:metadata"]["f:annotations"][&field].is_object());
    let owned_fields = json!({ "f:metadata": { "f:annotations": { &field: {} } } });
    let trimmed_entries: Vec<Value> = owning_entries
        .map(|entry| json!({ "manager": entry["manager"], "fieldsV1": owned_fields }))
        .collect();
    (!trimmed_entries.is_empty()).then(|| Value::from(trimmed_entries).to_string())
}
