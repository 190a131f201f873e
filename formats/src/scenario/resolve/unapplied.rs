//! Reports the fields of `create`, `update` and `patch` actions that have no effect.

use super::Resolver;
use crate::dump::{Draft, DraftFacts, Note};
use crate::error::Issue;
use kubeloupe_core::controllers::annotations_read;
use kubeloupe_core::object::{Facts, NamespacePhase, PodPhase};
use serde_json::Value;

/// The keys of a patch's `metadata` that need no [`Note`] for the user, because either the simulation applies them, or
/// a real API server would ignore them too.
const METADATA_KEYS_WITHOUT_NOTE: [&str; 11] = [
    "creationTimestamp",
    "deletionTimestamp",
    "finalizers",
    "generation",
    "labels",
    "managedFields",
    "name",
    "namespace",
    "ownerReferences",
    "resourceVersion",
    "uid",
];

/// No further fields are reported once a scenario has this many notes.
const MAX_NOTES: usize = 100;

impl Resolver<'_> {
    /// Adds a note that the action at `action_path` does not apply `field`, unless an earlier action has a note for that
    /// field.
    pub(super) fn note_unapplied(&mut self, action_path: &str, field: &str) {
        let error = self.error_at(action_path, Issue::FieldNotApplied(field.to_owned()).into());
        // `Note::FileSkipped` also carries warnings about a file that was read.
        let is_same_note =
            |note: &Note| matches!(note, Note::FileSkipped(other) if other.problem == error.problem);
        if self.notes.len() < MAX_NOTES && !self.notes.iter().any(is_same_note) {
            self.notes.push(Note::FileSkipped(error));
        }
    }

    /// Reports the parts of a `create` or `update` body that are not applied. `facts` has the body's typed fields, and
    /// `fields_json` has the other fields that controllers read.
    pub(super) fn note_unapplied_body(
        &mut self,
        action_path: &str,
        facts: &Facts,
        fields_json: &str,
        is_update: bool,
    ) {
        let has_status = match facts {
            Facts::Pod(pod) => {
                let has_status_details = pod.detail.as_deref().is_some_and(|detail| {
                    !detail.conditions.is_empty() || detail.restarts > 0 || detail.sidecar_restarts > 0
                });
                pod.phase != PodPhase::Pending || is_update && has_status_details
            }
            Facts::Namespace(namespace) => {
                namespace.phase != NamespacePhase::Active || !namespace.conditions.is_empty()
            }
            Facts::Node(node) => is_update && !node.conditions.is_empty(),
            Facts::ReplicaSet(set) => set.status != Default::default(),
            Facts::Deployment(deployment) => deployment.status != Default::default(),
            // A StatefulSet or DaemonSet.
            Facts::RevisedSet(set) => set.status != Default::default(),
            _ => false,
        };
        let fields: Value = serde_json::from_str(fields_json).unwrap_or_default();
        if has_status || is_update && is_non_empty_object(&fields["status"]) {
            self.note_unapplied(action_path, "status");
        }
        let immutable_field = match facts {
            Facts::Namespace(namespace) if !namespace.spec_finalizers.is_empty() => "spec.finalizers",
            Facts::Crd(_) => "spec",
            Facts::IpAddress(_) => "spec.parentRef",
            _ => return,
        };
        if is_update {
            self.note_unapplied(action_path, immutable_field);
        }
    }

    /// Reports the `status` of an unavailable APIService as not applied. Such a status makes discovery fail only if the
    /// APIService is among the scenario's initial objects.
    pub(super) fn note_unavailable_api(&mut self, action_path: &str, draft: &Draft) {
        if matches!(draft.facts, DraftFacts::UnavailableApiService { .. }) {
            self.note_unapplied(action_path, "status");
        }
    }

    /// Reports the keys of a patch's `metadata` that are not applied. Annotations are reported only if a controller
    /// reads one of them.
    pub(super) fn note_unapplied_metadata(&mut self, action_path: &str, metadata: &Value) {
        for (key, value) in metadata.as_object().into_iter().flatten() {
            if key != "annotations" {
                if !METADATA_KEYS_WITHOUT_NOTE.contains(&key.as_str()) {
                    self.note_unapplied(action_path, &format!("metadata.{key}"));
                }
                continue;
            }
            let is_read_by_controller = |key: &String| {
                annotations_read().any(|known_key| known_key == key)
                    || crate::wire::is_workload_annotation(key)
            };
            if value
                .as_object()
                .is_none_or(|keys| keys.keys().any(is_read_by_controller))
            {
                self.note_unapplied(action_path, "metadata.annotations");
            }
        }
    }
}

/// Whether `value` is a mapping with at least one key.
pub(super) fn is_non_empty_object(value: &Value) -> bool {
    value.as_object().is_some_and(|fields| !fields.is_empty())
}
