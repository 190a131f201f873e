//! A *hold* makes the API server fail some requests for one object. It reproduces a failure that is visible in a dump
//! of a cluster, without simulating the cause, such as a broken admission webhook.

use super::ApiServer;
use crate::model::{Actor, Cluster, Request, Verb};
use crate::object::{Name, ObjectKey};

/// The type of request that fails because of a hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum HeldRequest {
    /// Any update of the object's metadata.
    Update,
    /// Updates by the controllers that own the object's finalizers.
    ControllerUpdate,
    /// A DELETE of the object.
    Delete,
    /// The namespace controller's deletion of this namespace's content.
    ContentDeletion,
    /// The namespace controller's removal of its own finalizer.
    Finalize,
}

/// Makes the API server fail some requests for one object with an internal error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Hold {
    pub(crate) requests: HeldRequest,
    /// The hold ends when this object, such as a webhook configuration, is deleted.
    pub(crate) source: Option<ObjectKey>,
}

impl ApiServer {
    /// Whether a [`Hold`] makes this request fail.
    pub(super) fn is_held(&self, cluster: &Cluster, by: Actor, request: &Request) -> bool {
        if self.holds.is_empty() {
            return false;
        }
        let held = |key: ObjectKey, requests| {
            let mut holds = self.holds.get(&key).into_iter().flatten();
            holds.any(|hold| {
                hold.requests == requests && hold.source.is_none_or(|source| self.get(&source).is_some())
            })
        };
        let key = request.target.key();
        match (&request.verb, by) {
            (Verb::DeleteCollection(_), Actor::NamespaceController) => {
                let kind = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE);
                kind.is_some_and(|kind| {
                    held(
                        ObjectKey {
                            kind,
                            namespace: Name::EMPTY,
                            name: key.namespace,
                        },
                        HeldRequest::ContentDeletion,
                    )
                })
            }
            (Verb::Finalize(_), Actor::NamespaceController) => held(key, HeldRequest::Finalize),
            (Verb::Delete(_), _) => held(key, HeldRequest::Delete),
            (Verb::Patch(patch), _) if !patch.status => {
                held(key, HeldRequest::Update)
                    || by == Actor::FinalizerController && held(key, HeldRequest::ControllerUpdate)
            }
            _ => false,
        }
    }
}
