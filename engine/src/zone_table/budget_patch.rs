//! The change that adds or repairs a PodDisruptionBudget.

use super::patch::{NoPatch, Patch};
use super::row::{Column, Outcome, Row};
use super::rules::selects;
use super::{ZoneTable, diff};
use crate::kubectl::internal::selector_text;
use kubeloupe_core::controllers::eviction::BUDGET;
use kubeloupe_formats::diagnosis::internal::shell_word;
use serde_json::{Value, json};

impl ZoneTable {
    /// Lets one Pod of the workload with this `spec` be evicted at a time. A single Pod gets a second, if it may.
    pub(super) fn budget_patch(&self, row: &Row, spec: &Value) -> Result<Patch, NoPatch> {
        let count = match row.no_replica {
            None => 2,
            Some(obstacle) if row.wanted == 1 && row.upgrade.outcome != Outcome::Blocked => {
                return Err(obstacle);
            }
            Some(_) => 1,
        };
        let mut patch = self.scaling_patch(row, Column::Upgrade, count, Value::Null);
        match &row.budgets[..] {
            // A budget for the other workload would then keep its Pods from being evicted at all.
            [] if self.selects_others(row, &spec["selector"]) => return Err(NoPatch::SharedSelector),
            [] => self.add_budget(&mut patch, row, &spec["selector"]),
            // With the further Pod, the budget is right as it is.
            [budget]
                if count > row.wanted
                    && ["minAvailable", "maxUnavailable"]
                        .iter()
                        .any(|field| budget.spec[field] == 1) => {}
            [budget] if budget.is_controlled => return Err(NoPatch::Operator),
            [budget] => {
                let body = json!({ "spec": { "minAvailable": null, "maxUnavailable": 1 } });
                self.add_change(&mut patch, "pdb", &budget.object, &body);
                patch.diff.push(diff::heading(&budget.object));
                for field in ["minAvailable", "maxUnavailable"] {
                    let old = budget.spec.get(field).map(|old| json!({ field: old }));
                    patch
                        .diff
                        .extend(old.iter().flat_map(|old| diff::lines('-', old)));
                }
                patch.diff.push("+ maxUnavailable: 1".to_owned());
            }
            _ => return Err(NoPatch::SeveralBudgets),
        }
        Ok(patch)
    }

    fn selects_others(&self, row: &Row, selector: &Value) -> bool {
        let (names, others) = (&self.world.cluster().names, self.rows.iter());
        let others = others
            .filter(|other| other.object != row.object && other.object.namespace == row.object.namespace);
        others
            .filter_map(|other| self.world.api().get(other.pods.first()?))
            .any(|pod| {
                let mut labels = json!({});
                for &(key, value) in pod.meta.labels.iter() {
                    labels[names.text(key)] = names.text(value).into();
                }
                selects(selector, &labels)
            })
    }

    fn add_budget(&self, patch: &mut Patch, row: &Row, selector: &Value) {
        let (cluster, mut name) = (self.world.cluster(), row.object.name.clone());
        let budgets = cluster.kind_named(BUDGET).into_iter();
        let mut budgets = budgets.flat_map(|kind| self.world.api().of_kind(kind));
        if budgets.any(|budget| cluster.names.text(budget.meta.name) == name) {
            name += "-budget";
        }
        patch.commands.push(format!(
            "kubectl create pdb {}{} --selector {} --max-unavailable 1",
            shell_word(&name),
            self.namespace_option(&row.object),
            shell_word(&selector_text(selector))
        ));
        let mut budget = json!({
            "apiVersion": "policy/v1", "kind": BUDGET.1, "metadata": { "name": name },
            "spec": { "maxUnavailable": 1, "selector": selector },
        });
        let namespace = Value::from(row.object.namespace.as_str());
        if !self.namespace_option(&row.object).is_empty() {
            budget["metadata"]["namespace"] = namespace.clone();
        }
        patch
            .diff
            .extend((!patch.diff.is_empty()).then(|| "+ ---".to_owned()));
        patch.diff.extend(diff::lines('+', &budget));
        budget["metadata"]["namespace"] = namespace;
        patch.requests.push(json!({ "create": budget }));
    }
}
