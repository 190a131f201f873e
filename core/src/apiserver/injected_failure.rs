//! Injected failures make the API server fail some requests for one object. They reproduce a failure that is visible
//! in a dump of a cluster, without simulating its cause (for example, a broken admission webhook).

use super::ApiServer;
use crate::model::{Actor, Cluster, Request, Verb};
use crate::object::{Name, ObjectKey};

/// The type of request that an injected failure applies to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FailingRequest {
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
pub(crate) struct InjectedFailure {
    pub(crate) request_type: FailingRequest,
    /// The failure ends when this object, such as a webhook configuration, is deleted.
    pub(crate) source: Option<ObjectKey>,
}

impl ApiServer {
    /// Whether an [`InjectedFailure`] makes this request fail.
    pub(super) fn has_injected_failure(&self, cluster: &Cluster, actor: Actor, request: &Request) -> bool {
        if self.injected_failures.is_empty() {
            return false;
        }
        let should_fail = |key: ObjectKey, request_type| {
            let mut failures = self.injected_failures.get(&key).into_iter().flatten();
            failures.any(|failure| {
                failure.request_type == request_type
                    && failure.source.is_none_or(|source| self.get(&source).is_some())
            })
        };
        let key = request.target.key();
        match (&request.verb, actor) {
            (Verb::DeleteCollection(_), Actor::NamespaceController) => {
                let kind = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE);
                kind.is_some_and(|kind| {
                    should_fail(
                        ObjectKey {
                            kind,
                            namespace: Name::EMPTY,
                            name: key.namespace,
                        },
                        FailingRequest::ContentDeletion,
                    )
                })
            }
            (Verb::Finalize(_), Actor::NamespaceController) => should_fail(key, FailingRequest::Finalize),
            (Verb::Delete(_), _) => should_fail(key, FailingRequest::Delete),
            // `patch.status` means that the patch targets the status subresource.
            (Verb::Patch(patch), _) if !patch.status => {
                should_fail(key, FailingRequest::Update)
                    || matches!(actor, Actor::FinalizerController | Actor::Reconciler(_))
                        && should_fail(key, FailingRequest::ControllerUpdate)
            }
            _ => false,
        }
    }
}
