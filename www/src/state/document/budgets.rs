//! The PodDisruptionBudget that a workload's menu adds or changes.

use super::EditableStart;
use super::fields::{meta, remove_fields};
use serde_json::{Value, json};

/// A budget for the Pods of a workload, which is given as its manifest. `None` if that has no label selector.
pub fn new_budget(workload: &Value, max_unavailable: u32) -> Option<Value> {
    let selector = &workload["spec"]["selector"];
    let is_supported = matches!(
        workload["kind"].as_str()?,
        "Deployment" | "StatefulSet" | "ReplicaSet"
    );
    (is_supported && selector.is_object()).then(|| {
        json!({
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": { "name": meta(workload, "name"), "namespace": namespace(workload) },
            "spec": { "maxUnavailable": max_unavailable, "selector": selector },
        })
    })
}

/// Whether a manifest is a budget that selects the Pods of a workload.
pub fn is_budget_of(budget: &Value, workload: &Value) -> bool {
    let (selector, labels) = (
        &budget["spec"]["selector"],
        &workload["spec"]["template"]["metadata"]["labels"],
    );
    let has_label = |(key, value): (&String, &Value)| labels[key] == *value;
    let meets = |rule: &Value| {
        let label = &labels[rule["key"].as_str().unwrap_or_default()];
        let is_listed = rule["values"]
            .as_array()
            .is_some_and(|values| values.contains(label));
        match rule["operator"].as_str() {
            Some("In") => is_listed,
            Some("NotIn") => !is_listed,
            operator => label.is_null() == (operator == Some("DoesNotExist")),
        }
    };
    budget["kind"] == "PodDisruptionBudget"
        && namespace(budget) == namespace(workload)
        && selector.is_object()
        && selector["matchLabels"]
            .as_object()
            .into_iter()
            .flatten()
            .all(has_label)
        && selector["matchExpressions"]
            .as_array()
            .into_iter()
            .flatten()
            .all(meets)
}

fn namespace(manifest: &Value) -> &str {
    manifest["metadata"]["namespace"].as_str().unwrap_or("default")
}

impl EditableStart {
    /// The budget that selects a workload's Pods, where the cluster lists it or an action creates it.
    pub(super) fn budget_mut(&mut self, workload: &Value) -> Option<&mut Value> {
        self.last_manifest_mut(|manifest| is_budget_of(manifest, workload))
    }

    /// Changes the budget of a workload. It gets one if it has none, because the API server evicts no Pod that has two.
    pub fn set_budget(&mut self, workload: &Value, max_unavailable: u32) {
        match self.budget_mut(workload) {
            Some(budget) => {
                remove_fields(budget, "/spec", &["minAvailable"]);
                budget["spec"]["maxUnavailable"] = max_unavailable.into();
            }
            None => self.objects_mut().extend(new_budget(workload, max_unavailable)),
        }
        self.settle();
    }
}
