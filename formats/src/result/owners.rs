//! The owner references that a run adds to existing objects, or removes from them.

use super::call::actor_id;
use crate::wire::reference::{identity_display_name, object_display_name};
use kubeloupe_core::apiserver::{Change, Cluster};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::Effect;
use serde::Serialize;

/// An object gains or loses an owner.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct OwnerChange {
    at: String,
    #[cfg_attr(test, ts(type = "Actor"))]
    by: &'static str,
    #[serde(rename = "ref")]
    reference: String,
    owner: String,
    #[cfg_attr(test, ts(type = "'added' | 'removed'"))]
    change: &'static str,
}

pub(super) fn owner_changes(cluster: &Cluster, effect: &Effect, at: Time) -> Vec<OwnerChange> {
    let mut changes = Vec::new();
    let Effect::Written {
        change: Change::Modified,
        before: Some(before),
        after,
        by,
        ..
    } = effect
    else {
        return changes;
    };
    for (change, with, without) in [("removed", before, after), ("added", after, before)] {
        for owner in with.meta.owner_references.iter() {
            if without
                .meta
                .owner_references
                .iter()
                .all(|other| other.uid != owner.uid)
            {
                changes.push(OwnerChange {
                    at: at.to_string(),
                    by: actor_id(*by),
                    reference: object_display_name(cluster, after),
                    owner: identity_display_name(
                        cluster,
                        &Identity::of_reference(owner, after.meta.namespace),
                    ),
                    change,
                });
            }
        }
    }
    changes
}
