//! What users and the backup controller do to the objects of a puzzle.

use crate::format::Action;
use crate::level::Level;
use crate::state::State;
use kubeloupe_core::apiserver::{Create, DeleteOptions, Patch, Policy, Request, Verb};

/// Whether the objects are in the state that the action waits for.
pub(crate) fn is_ready(level: &Level, state: &State, action: Action) -> bool {
    let cluster = &level.cluster;
    let is_absent = |key| state.api.get(key).is_none();
    match action {
        Action::ReuseName => is_absent(&cluster.object_key) && cluster.child_key.iter().all(is_absent),
        Action::Recreate => is_absent(&cluster.object_key),
        Action::DeleteChild => state.stored_child(cluster).is_some(),
        Action::Delete | Action::DeleteForeground => !state.is_deletion_delayed,
        _ => true,
    }
}

/// Returns `None` if the action needs a child that does not exist.
pub(crate) fn request(level: &Level, state: &State, action: Action) -> Option<Request> {
    let cluster = &level.cluster;
    let delete = |policy| {
        Verb::Delete(DeleteOptions {
            policy: Some(policy),
            ..DeleteOptions::default()
        })
    };
    let verb = match action {
        Action::Delete => delete(Policy::Background),
        Action::DeleteForeground => delete(Policy::Foreground),
        Action::Edit => Verb::Patch(Box::new(Patch {
            // `touches` forces a write. It stands for a change to the spec, which is not simulated.
            touches: true,
            ..Patch::default()
        })),
        Action::Recreate => Verb::Create(Create::new(level.new_object.clone()).into()),
        Action::ReuseName => return cluster.foreign_create_request(),
        Action::DeleteChild => {
            let child = state.stored_child(cluster)?;
            return Some(cluster.request(child.key(), delete(Policy::Background)));
        }
        // These have no race: they read the stored finalizers, and add or remove only one.
        Action::AddFinalizer | Action::RemoveFinalizer | Action::StripFinalizer => {
            let finalizer = match action {
                Action::StripFinalizer => cluster.finalizer,
                _ => cluster.backup_finalizer,
            };
            let stored_meta = state.api.get(&cluster.object_key).map(|object| &object.meta);
            let finalizers = stored_meta
                .iter()
                .flat_map(|meta| meta.finalizers.iter().copied());
            let other_finalizers = finalizers.filter(|&name| name != finalizer);
            let added_finalizer = (action == Action::AddFinalizer).then_some(finalizer);
            Verb::Patch(Box::new(Patch {
                finalizers: Some(other_finalizers.chain(added_finalizer).collect()),
                resource_version: stored_meta.map(|meta| meta.resource_version),
                ..Patch::default()
            }))
        }
    };
    Some(cluster.request(cluster.object_key, verb))
}
