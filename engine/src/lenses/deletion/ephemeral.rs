//! Recognizes generic ephemeral volumes. They are meant to end with their Pods, so as in a forecast, their deletion is
//! not data loss.

use crate::recorder::RecordedStep;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::internal::ephemeral_claim_name;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::{Effect, World};
use std::collections::BTreeSet;

/// The ephemeral claims of the Pods that a run has deleted, as `namespace/name`.
#[derive(Clone, Debug, Default)]
pub struct EphemeralClaims(BTreeSet<String>);

impl EphemeralClaims {
    pub(super) fn record(&mut self, step: &RecordedStep<'_>) {
        let names = &step.world.cluster().names;
        for effect in step.effects {
            if let Effect::Written {
                change, after: pod, ..
            } = effect
                && matches!(pod.facts, Facts::Pod(_))
                && (*change == Change::Deleted || pod.meta.is_deleting())
            {
                let fields = step.world.fields(pod);
                let volumes = fields["spec"]["volumes"].as_array().into_iter().flatten();
                let claims =
                    volumes.filter_map(|volume| ephemeral_claim_name(names.text(pod.meta.name), volume));
                self.0
                    .extend(claims.map(|claim| format!("{}/{claim}", names.text(pod.meta.namespace))));
            }
        }
    }

    /// Whether a PersistentVolume is or was bound to one of the claims.
    pub fn has_volume(&self, world: &World, volume: &Object) -> bool {
        !self.0.is_empty() && {
            let claim = world.fields(volume)["spec"]["claimRef"].take();
            let [namespace, name] =
                ["namespace", "name"].map(|field| claim[field].as_str().unwrap_or_default());
            self.0.contains(&format!("{namespace}/{name}"))
        }
    }
}
