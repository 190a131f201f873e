//! A stand-in for a third-party controller that removes its finalizer after a delay.

use crate::controllers::interface::SendRequest;
use crate::model::{Cluster, Patch, Request, Target, Verb};
use crate::object::{Name, ObjectKey};
use alloc::boxed::Box;

/// Removes `finalizer` from the object, unless the object was recreated with another UID.
pub(crate) fn remove_finalizer(
    cluster: &Cluster,
    key: ObjectKey,
    uid: Name,
    finalizer: Name,
    send: SendRequest<'_>,
) {
    let target = Target::object(key, cluster.kinds.get(key.kind).preferred_api_version());
    let response = send(Request {
        target,
        verb: Verb::Get,
    });
    let Some(object) = response.as_object() else {
        return;
    };
    if object.meta.uid == uid && object.meta.has_finalizer(finalizer) {
        send(Request {
            target,
            verb: remove_finalizer_patch(&object.meta, finalizer),
        });
    }
}

/// Builds a patch that removes one finalizer, with `meta`'s resourceVersion as a precondition.
pub(super) fn remove_finalizer_patch(meta: &crate::object::ObjectMeta, finalizer: Name) -> Verb {
    let remaining = meta
        .finalizers
        .iter()
        .copied()
        .filter(|&other| other != finalizer)
        .collect();
    Verb::Patch(Box::new(Patch {
        resource_version: Some(meta.resource_version),
        finalizers: Some(remaining),
        ..Patch::default()
    }))
}
