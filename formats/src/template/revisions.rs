//! Compares the consecutive revisions of each workload.

use super::TemplateObject;
use super::lineage::{Lineage, owner_groups};
use kubeloupe_core::hash::analyse::{FieldChange, field_changes};
use kubeloupe_core::hash::internal::{IntegerFormat, Value, go_json, prepare};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use serde::Serialize;

/// The revisions of one controller of ReplicaSets or ControllerRevisions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RevisionHistory {
    /// The controller, which need not be in the input.
    #[serde(rename = "ref")]
    pub(super) reference: String,
    /// Newest first. Empty if the input has only one revision.
    pub(super) comparisons: Vec<RevisionComparison>,
}

/// What changed from one revision to the next.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RevisionComparison {
    /// The older revision.
    pub from: TemplateRevision,
    /// The newer revision.
    pub to: TemplateRevision,
    /// Empty if the templates are equal. Absent if one of them has invalid or unknown fields.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changes: Option<Vec<TemplateChange>>,
    /// Whether the newer revision reuses an object that is older than that of the other.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rollback: bool,
}

/// One side of a comparison of revisions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TemplateRevision {
    /// `ReplicaSet`, `ControllerRevision`, or the workload's kind for a template that matches no revision.
    pub kind: String,
    /// The name of the object.
    pub name: String,
    /// The `deployment.kubernetes.io/revision` annotation of a ReplicaSet, or the `revision` of a ControllerRevision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revision: Option<i64>,
}

/// A changed field of a pod template.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TemplateChange {
    /// The JSON path. Indexes refer to the newer template, except the index of a removed element.
    pub field: String,
    /// The name of the innermost named list element on the path, such as a container or an environment variable.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// `added`, `removed`, `changed` or `reordered`.
    #[cfg_attr(test, ts(type = "'added' | 'removed' | 'changed' | 'reordered'"))]
    pub change: &'static str,
    /// The older value as JSON text. A reordered list of named elements is given by their names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
    /// The newer value, in the same format.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
}

/// Builds the history of each controller. A [`Lineage`] has an object's controller and revision number.
pub(super) fn revision_histories(objects: &[(&TemplateObject, &Lineage)]) -> Vec<RevisionHistory> {
    let mut histories = Vec::new();
    for group in owner_groups(objects) {
        let revisions = &group.revisions;
        let compare = |from: usize, to: usize| RevisionComparison::new(objects[from], objects[to]);
        let mut comparisons = Vec::new();
        for &workload in &group.workloads {
            if !revisions
                .iter()
                .any(|&revision| same_template(objects[revision].0, objects[workload].0))
            {
                comparisons.push(compare(revisions[0], workload));
            }
        }
        comparisons.dedup();
        comparisons.extend(revisions.windows(2).map(|pair| compare(pair[1], pair[0])));
        histories.push(RevisionHistory {
            reference: group.owner.reference.clone(),
            comparisons,
        });
    }
    histories
}

impl RevisionComparison {
    /// Compares the template of `objects[index]` with the previous revision. Returns `None` if the input has no earlier
    /// revision.
    pub fn with_previous(objects: &[(&TemplateObject, &Lineage)], index: usize) -> Option<Self> {
        let &(object, lineage) = objects.get(index)?;
        let owner = lineage.owner.as_ref()?;
        let mut groups = owner_groups(objects).into_iter();
        let revisions = groups
            .find(|group| group.owner == owner || group.workloads.contains(&index))?
            .revisions;
        let position = revisions.iter().position(|&revision| match object.kind.as_str() {
            "Deployment" => same_template(objects[revision].0, object),
            _ => objects[revision].0.name == object.name,
        });
        let (from, to) = match position {
            Some(position) => (*revisions.get(position + 1)?, revisions[position]),
            None => (revisions[0], index),
        };
        Some(Self::new(objects[from], objects[to]))
    }

    pub(super) fn new(from: (&TemplateObject, &Lineage), to: (&TemplateObject, &Lineage)) -> Self {
        let template_revision = |(object, lineage): (&TemplateObject, &Lineage)| TemplateRevision {
            kind: object.kind.clone(),
            name: object.name.clone(),
            revision: lineage.revision,
        };
        RevisionComparison {
            rollback: to.0.is_revision()
                && !to.1.creation_timestamp.is_empty()
                && to.1.creation_timestamp < from.1.creation_timestamp,
            from: template_revision(from),
            to: template_revision(to),
            changes: compare_fields(from.0, to.0)
                .map(|changes| changes.into_iter().map(template_change).collect()),
        }
    }
}

pub(super) fn same_template(first: &TemplateObject, second: &TemplateObject) -> bool {
    compare_fields(first, second).is_some_and(|changes| changes.is_empty())
}

/// Compares two templates in the newest Kubernetes version that has every field of both, because decoding drops the
/// fields that a version does not have.
fn compare_fields(from: &TemplateObject, to: &TemplateObject) -> Option<Vec<FieldChange>> {
    for minor in (OLDEST_MINOR..=NEWEST_MINOR).rev() {
        let prepare_object =
            |object: &TemplateObject| prepare(object.template.as_ref().ok()?, object.form, minor).ok();
        let (before, after) = (prepare_object(from)?, prepare_object(to)?);
        // `unknown` lists the fields that this version does not have.
        if before.unknown.is_empty() && after.unknown.is_empty() {
            return Some(field_changes(&before, &after));
        }
    }
    None
}

fn template_change(change: FieldChange) -> TemplateChange {
    // Parse and encode the JSON again to remove Go's escapes for `&`, `<` and `>`, which are common in commands.
    let to_json_text = |value: Value| {
        let text = go_json(&value, IntegerFormat::Exact);
        serde_json::from_str::<serde_json::Value>(&text)
            .map_or(text, |value| crate::wire::json::to_json(&value))
    };
    TemplateChange {
        field: change.field,
        name: change.name,
        change: match (&change.before, &change.after) {
            (None, _) => "added",
            (_, None) => "removed",
            _ if change.reordered => "reordered",
            _ => "changed",
        },
        before: change.before.map(to_json_text),
        after: change.after.map(to_json_text),
    }
}
