//! Adoption and release of dependents.

use super::{Pending, SyncContext};
use crate::model::{OwnerDirective, OwnerPatch, Patch, PatchForm, Verb};
use crate::object::{
    ApiError, CannotAdopt, KindId, LabelSelector, List, Name, Object, OwnerReference, Reason, SyncError,
};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Adopts and releases the dependents of one controller (upstream: `BaseControllerRefManager`).
#[derive(Clone, Debug)]
pub struct Claimer<'a> {
    /// The cached controller object.
    pub controller: &'a Arc<Object>,
    /// `None` selects nothing.
    pub selector: Option<&'a LabelSelector>,
    /// The owner reference to add on adoption.
    pub reference: OwnerReference,
    /// Finalizers to add on adoption and remove on release.
    pub finalizers: List<Name>,
    /// Whether to fetch the controller from the API server before the first adoption (CR-5, CR-6).
    pub rechecks: bool,
}

/// The result of [`Claimer::claim`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claimed {
    /// The objects that the controller now owns, in input order.
    pub owned: Vec<Arc<Object>>,
    /// The errors, in order. An error does not stop the remaining objects from being claimed (CR-3).
    pub errors: Vec<SyncError>,
}

/// The decision for one object (CR-2).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Claim {
    /// The object has another controller, does not match, or cannot be adopted.
    Ignore,
    /// The object is owned and still matches.
    Keep,
    /// The object is owned but no longer matches.
    Release,
    /// The object has no controller and matches.
    Adopt,
}

/// Returns the first owner reference with `controller: true` (CR-1).
pub fn controller_of(object: &Object) -> Option<&OwnerReference> {
    let references = &object.meta.owner_references;
    references
        .iter()
        .find(|reference| reference.controller == Some(true))
}

impl Claimer<'_> {
    /// Decides how to handle `object` (CR-2). The object counts as matching only if the selector matches and
    /// `passes_filter` is true.
    pub fn decide(&self, object: &Object, passes_filter: bool) -> Claim {
        let controller = &self.controller.meta;
        let selects = |selector: &LabelSelector| selector.matches(&object.meta.labels);
        let matches = self.selector.is_some_and(selects) && passes_filter;
        match controller_of(object) {
            Some(reference) if reference.uid != controller.uid => Claim::Ignore,
            Some(_) if matches => Claim::Keep,
            Some(_) if controller.is_deleting() => Claim::Ignore,
            Some(_) => Claim::Release,
            None if !matches || controller.is_deleting() || object.meta.is_deleting() => Claim::Ignore,
            None if controller.namespace != Name::EMPTY && controller.namespace != object.meta.namespace => {
                Claim::Ignore
            }
            None => Claim::Adopt,
        }
    }

    /// Claims `objects` in order. `filter` applies in addition to the selector. `on_adopted` receives each adopted
    /// object as the API server returned it, and may return an action to emit. Returns [`Pending`] while a request is
    /// waiting for its response.
    pub fn claim<A>(
        &self,
        cx: &mut SyncContext<'_, A>,
        objects: impl IntoIterator<Item = Arc<Object>>,
        filter: impl Fn(&Object) -> bool,
        on_adopted: impl Fn(&Arc<Object>) -> Option<A>,
    ) -> Result<Claimed, Pending> {
        let mut claimed = Claimed {
            owned: Vec::new(),
            errors: Vec::new(),
        };
        let mut cached_recheck: Option<Result<(), CannotAdopt>> = None;
        for object in objects {
            match self.decide(&object, filter(&object)) {
                Claim::Ignore => {}
                Claim::Keep => claimed.owned.push(object),
                Claim::Release => {
                    let result = self.patch(cx, &object, self.release_patch(&object))?;
                    if let Err(error) = result
                        && !error.is(Reason::NotFound)
                        && !error.is(Reason::Invalid)
                    {
                        claimed.errors.push(error.into());
                    }
                }
                Claim::Adopt => {
                    let recheck_result = match &cached_recheck {
                        Some(cached) => cached.clone(),
                        None => {
                            let result = self.recheck_controller(cx)?;
                            cached_recheck.insert(result).clone()
                        }
                    };
                    if let Err(cause) = recheck_result {
                        claimed.errors.push(SyncError::CannotAdopt {
                            kind: object.kind,
                            namespace: object.meta.namespace,
                            name: object.meta.name,
                            uid: object.meta.uid,
                            cause: Box::new(cause),
                        });
                        continue;
                    }
                    let patch = self.adoption_patch(&object);
                    match self.patch(cx, &object, patch)? {
                        Ok(patched) => {
                            if let Some(action) = on_adopted(&patched) {
                                cx.emit(action);
                            }
                            claimed.owned.push(object);
                        }
                        Err(error) if error.is(Reason::NotFound) => {}
                        Err(error) => claimed.errors.push(error.into()),
                    }
                }
            }
        }
        Ok(claimed)
    }

    /// Checks against the API server that the controller still exists and is not being deleted (upstream:
    /// `RecheckDeletionTimestamp`, CR-6).
    fn recheck_controller<A>(&self, cx: &mut SyncContext<'_, A>) -> Result<Result<(), CannotAdopt>, Pending> {
        if !self.rechecks {
            return Ok(Ok(()));
        }
        let (kind, meta) = (self.controller.kind, &self.controller.meta);
        let live = cx.call_for_object(kind, meta.namespace, meta.name, || Verb::Get)?;
        Ok(match live {
            Err(error) => Err(CannotAdopt::Get(error)),
            Ok(live) if live.meta.uid != meta.uid => Err(CannotAdopt::Gone {
                kind,
                namespace: meta.namespace,
                name: meta.name,
                got: live.meta.uid,
                wanted: meta.uid,
            }),
            Ok(live) => match live.meta.deletion_timestamp {
                Some(deletion_timestamp) => Err(CannotAdopt::JustDeleted {
                    namespace: live.meta.namespace,
                    name: live.meta.name,
                    at: deletion_timestamp,
                }),
                None => Ok(()),
            },
        })
    }

    fn patch<A>(
        &self,
        cx: &mut SyncContext<'_, A>,
        object: &Object,
        patch: Patch,
    ) -> Result<Result<Arc<Object>, ApiError>, Pending> {
        let (kind, meta): (KindId, _) = (object.kind, &object.meta);
        cx.call_for_object(kind, meta.namespace, meta.name, || Verb::Patch(Box::new(patch)))
    }

    /// Builds the patch that adopts `object`. The patch includes the object's UID, so that it fails if the object was
    /// replaced by another with the same name (CR-7).
    fn adoption_patch(&self, object: &Object) -> Patch {
        let finalizers = (!self.finalizers.is_empty()).then(|| self.finalizers.clone());
        Patch {
            form: PatchForm::Strategic,
            uid: Some(object.meta.uid),
            owner_references: Some(OwnerPatch::Merge([OwnerDirective::Set(self.reference)].into())),
            finalizers,
            ..Patch::default()
        }
    }

    fn release_patch(&self, object: &Object) -> Patch {
        release_patch(
            object.meta.uid,
            &[self.controller.meta.uid],
            self.finalizers.clone(),
        )
    }
}

/// Builds the owner reference that a controller sets on the objects it creates or adopts.
pub fn controller_reference(cluster: &crate::model::Cluster, controller: &Object) -> OwnerReference {
    let kind = cluster.kinds.get(controller.kind);
    OwnerReference {
        api_version: kind.preferred_api_version(),
        kind: kind.kind,
        name: controller.meta.name,
        uid: controller.meta.uid,
        controller: Some(true),
        block_owner_deletion: Some(true),
    }
}

/// Builds the patch that removes `finalizers` and the references to `owners` from the object with this UID (CR-7).
pub fn release_patch(uid: Name, owners: &[Name], finalizers: List<Name>) -> Patch {
    let directives = owners.iter().map(|&owner| OwnerDirective::Delete(owner));
    Patch {
        form: PatchForm::Strategic,
        uid: Some(uid),
        owner_references: Some(if owners.is_empty() {
            OwnerPatch::Replace(List::EMPTY)
        } else {
            OwnerPatch::Merge(directives.collect())
        }),
        removed_finalizers: finalizers,
        ..Patch::default()
    }
}
