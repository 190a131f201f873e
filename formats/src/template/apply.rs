//! Merges a manifest into a running workload, as `kubectl apply` does.

use super::TemplateObject;
use super::lineage::Lineage;
use super::revisions::{RevisionComparison, TemplateChange};
use crate::manifest::three_way_patch;
use crate::wire::to_hashable_value;
use kubeloupe_core::apiserver::PatchForm;
use kubeloupe_core::hash::internal::{Form, IntegerFormat, go_json};
use kubeloupe_core::hash::{self, Template};
use serde_json::{Value, json};

/// A workload after `kubectl apply`.
pub(super) struct AppliedWorkload {
    pub(super) object: TemplateObject,
    /// The template, and the fields of [`Lineage::spec`].
    pub(super) spec: Value,
    /// The changes from the running template.
    pub(super) changes: Vec<TemplateChange>,
}

/// Returns `None` if a template is invalid, or kubectl cannot merge it.
pub(super) fn apply(
    running: (&TemplateObject, &Lineage),
    manifest: (&TemplateObject, &Lineage),
) -> Option<AppliedWorkload> {
    let to_manifest = |(object, lineage): (&TemplateObject, &Lineage)| {
        let mut spec = lineage.spec.clone();
        spec["template"] = to_json_value(object.hashed_template().ok()?.value());
        Some(json!({ "spec": spec }))
    };
    let mut live = to_manifest(running)?;
    let last_applied = running.1.last_applied.parse().unwrap_or_default();
    let patch = three_way_patch(
        &live,
        &last_applied,
        &to_manifest(manifest)?,
        PatchForm::Strategic,
    )
    .ok()?;
    json_patch::merge(&mut live, &patch);
    let spec = live["spec"].take();
    // Both sides get the same defaults, so that a default of a newer version does not appear as a change.
    let before = TemplateObject {
        form: Form::Manifest,
        ..running.0.clone()
    };
    let object = TemplateObject {
        template: Template::new(to_hashable_value(&spec["template"])),
        form: Form::Manifest,
        ..manifest.0.clone()
    };
    let changes = RevisionComparison::new((&before, running.1), (&object, manifest.1)).changes?;
    Some(AppliedWorkload {
        object,
        spec,
        changes,
    })
}

pub(super) fn to_json_value(value: &hash::internal::Value) -> Value {
    go_json(value, IntegerFormat::Exact).parse().unwrap_or_default()
}
