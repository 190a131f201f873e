//! The request sequences that both workers use to patch owner references and remove finalizers.

use super::GcContext;
use crate::model::{
    Actor, Effect, Identity, OwnerDirective, OwnerPatch, Patch, PatchForm, Request, Response, RestMapper,
    Rule, Target, Verb,
};
use crate::object::{Duration, List, Name, Object, ObjectKey, OwnerReference};
use alloc::boxed::Box;
use alloc::vec::Vec;

/// The delays between attempts to remove a finalizer (C-9), without upstream's jitter.
const BACKOFF: [Duration; 3] = [
    Duration::from_millis(10),
    Duration::from_millis(50),
    Duration::from_millis(250),
];

/// Why no request path can be built for an object (GC-33).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TargetError {
    /// The REST mapper does not know the kind.
    Unmapped,
    /// The kind is namespaced, but the identity has no namespace.
    MissingNamespace,
}

/// Builds the request path of an object, dropping the namespace if the kind is cluster-scoped (GC-33).
pub(super) fn request_target(identity: &Identity, mapper: &RestMapper) -> Result<Target, TargetError> {
    let kind = mapper
        .find_served(identity.api_version, identity.kind)
        .ok_or(TargetError::Unmapped)?;
    let is_namespaced = mapper.kinds().get(kind).is_namespaced();
    if is_namespaced && identity.namespace == Name::EMPTY {
        return Err(TargetError::MissingNamespace);
    }
    let namespace = if is_namespaced {
        identity.namespace
    } else {
        Name::EMPTY
    };
    Ok(Target {
        kind,
        api_version: identity.api_version,
        namespace,
        name: identity.name,
    })
}

/// The next step of a request sequence.
#[derive(Debug)]
pub(super) enum Progress {
    Call(Request),
    CallAfter(Duration, Request),
    Done,
    Failed {
        /// Whether the response was a 404.
        not_found: bool,
    },
}

fn failure_from_response(response: &Response) -> Progress {
    Progress::Failed {
        not_found: response.code == 404,
    }
}

/// A change to an object's owner references.
#[derive(Clone, Copy, Debug)]
pub(super) enum ReferenceChange<'a> {
    /// Removes the references with these UIDs.
    Strip(&'a [Name]),
    /// Sets `blockOwnerDeletion` to false. The slice contains the references as recorded in the graph.
    Unblock(&'a [OwnerReference]),
}

/// Patches owner references with a strategic merge patch, falling back to a JSON merge patch if the server does not
/// support strategic merge (GC-58, GC-59).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct ReferencePatch {
    identity: Identity,
    stage: PatchStage,
}

/// The pending request: the strategic merge patch, the GET for the fallback, or the JSON merge patch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum PatchStage {
    Strategic,
    Read,
    Merge,
}

impl ReferencePatch {
    pub(super) fn begin(
        identity: Identity,
        change: ReferenceChange,
        mapper: &RestMapper,
    ) -> (Self, Progress) {
        let patch = ReferencePatch {
            identity,
            stage: PatchStage::Strategic,
        };
        let Ok(target) = request_target(&identity, mapper) else {
            return (patch, Progress::Failed { not_found: false });
        };
        let body = Patch {
            form: PatchForm::Strategic,
            uid: Some(identity.uid),
            owner_references: change.to_strategic_patch(),
            ..Patch::default()
        };
        (
            patch,
            Progress::Call(Request {
                target,
                verb: Verb::Patch(Box::new(body)),
            }),
        )
    }

    /// Returns whether the first request is still pending.
    pub(super) fn is_at_first_request(&self) -> bool {
        self.stage == PatchStage::Strategic
    }

    /// The progress of the patch, as a number to add to a digest of the simulation's state.
    pub(super) fn digest_state(&self) -> u64 {
        self.stage as u64
    }

    pub(super) fn handle_response(
        &mut self,
        response: &Response,
        change: ReferenceChange,
        cx: &GcContext,
    ) -> Progress {
        match self.stage {
            PatchStage::Strategic if response.code == 415 => self.fall_back_to_merge_patch(change, cx),
            PatchStage::Strategic | PatchStage::Merge if response.is_success() => Progress::Done,
            PatchStage::Read if response.is_success() => match response.as_object() {
                Some(object) => self.merge_patch_request(object, change, cx),
                None => Progress::Failed { not_found: false },
            },
            _ => failure_from_response(response),
        }
    }

    /// Reads the object for a merge patch: from the cache of the collector's informer (monitor) if possible, otherwise
    /// with a GET. Both use the graph node's namespace, even if the kind is cluster-scoped.
    fn fall_back_to_merge_patch(&mut self, change: ReferenceChange, cx: &GcContext) -> Progress {
        let Identity {
            api_version,
            namespace,
            name,
            ..
        } = self.identity;
        let Some(kind) = cx.mapper.find_served(api_version, self.identity.kind) else {
            return Progress::Failed { not_found: false };
        };
        // Only the preferred version of a kind has a monitor.
        if cx.mapper.kinds().get(kind).preferred_api_version() == api_version
            && let Some(object) = cx.monitors.monitored(&ObjectKey {
                kind,
                namespace,
                name,
            })
        {
            return self.merge_patch_request(object, change, cx);
        }
        self.stage = PatchStage::Read;
        Progress::Call(Request {
            target: Target {
                kind,
                api_version,
                namespace,
                name,
            },
            verb: Verb::Get,
        })
    }

    fn merge_patch_request(&mut self, object: &Object, change: ReferenceChange, cx: &GcContext) -> Progress {
        let Ok(target) = request_target(&self.identity, cx.mapper) else {
            return Progress::Failed { not_found: false };
        };
        self.stage = PatchStage::Merge;
        let body = Patch {
            form: PatchForm::Merge,
            resource_version: Some(object.meta.resource_version),
            owner_references: Some(OwnerPatch::Replace(
                change.apply_to(&object.meta.owner_references),
            )),
            ..Patch::default()
        };
        Progress::Call(Request {
            target,
            verb: Verb::Patch(Box::new(body)),
        })
    }
}

impl ReferenceChange<'_> {
    fn to_strategic_patch(self) -> Option<OwnerPatch> {
        let directives: Vec<OwnerDirective> = match self {
            ReferenceChange::Strip(uids) => uids.iter().map(|&uid| OwnerDirective::Delete(uid)).collect(),
            ReferenceChange::Unblock(owners) => {
                let blocking = owners
                    .iter()
                    .filter(|reference| reference.blocks_owner_deletion());
                blocking
                    .map(|&reference| OwnerDirective::Set(unblocked(reference)))
                    .collect()
            }
        };
        (!directives.is_empty()).then_some(OwnerPatch::Merge(directives))
    }

    fn apply_to(self, current: &[OwnerReference]) -> List<OwnerReference> {
        match self {
            ReferenceChange::Strip(uids) => current
                .iter()
                .filter(|reference| !uids.contains(&reference.uid))
                .copied()
                .collect(),
            ReferenceChange::Unblock(owners) => owners.iter().copied().map(unblocked).collect(),
        }
    }
}

fn unblocked(reference: OwnerReference) -> OwnerReference {
    OwnerReference {
        block_owner_deletion: Some(false),
        ..reference
    }
}

/// Removes one of the collector's finalizers, with up to four attempts on conflict (upstream: `removeFinalizer`;
/// GC-52).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct FinalizerRemoval {
    identity: Identity,
    finalizer: Name,
    conflict_count: usize,
    /// Whether the pending request is the PATCH, rather than the GET that precedes it.
    is_patch_pending: bool,
}

impl FinalizerRemoval {
    pub(super) fn begin(identity: Identity, finalizer: Name, cx: &GcContext) -> (Self, Progress) {
        let removal = FinalizerRemoval {
            identity,
            finalizer,
            conflict_count: 0,
            is_patch_pending: false,
        };
        (removal, removal.read_request(cx))
    }

    fn read_request(&self, cx: &GcContext) -> Progress {
        match request_target(&self.identity, cx.mapper) {
            Ok(target) => Progress::Call(Request {
                target,
                verb: Verb::Get,
            }),
            Err(_) => Progress::Failed { not_found: false },
        }
    }

    pub(super) fn handle_response(&mut self, response: &Response, cx: &mut GcContext) -> Progress {
        if self.is_patch_pending {
            return self.on_patch_response(response, cx);
        }
        if response.code == 404 {
            return Progress::Done;
        }
        let Some(object) = response.as_object().filter(|_| response.is_success()) else {
            return failure_from_response(response);
        };
        if !object.meta.has_finalizer(self.finalizer) {
            return Progress::Done;
        }
        let Ok(target) = request_target(&self.identity, cx.mapper) else {
            return Progress::Failed { not_found: false };
        };
        let remaining = object
            .meta
            .finalizers
            .iter()
            .copied()
            .filter(|&other| other != self.finalizer)
            .collect();
        let body = Patch {
            form: PatchForm::Merge,
            resource_version: Some(object.meta.resource_version),
            finalizers: Some(remaining),
            ..Patch::default()
        };
        self.is_patch_pending = true;
        Progress::Call(Request {
            target,
            verb: Verb::Patch(Box::new(body)),
        })
    }

    fn on_patch_response(&mut self, response: &Response, cx: &mut GcContext) -> Progress {
        if response.is_success() {
            return Progress::Done;
        }
        if response.code != 409 {
            return failure_from_response(response);
        }
        let Some(&delay) = BACKOFF.get(self.conflict_count) else {
            return failure_from_response(response);
        };
        self.conflict_count += 1;
        self.is_patch_pending = false;
        match self.read_request(cx) {
            Progress::Call(request) => {
                let actor = Actor::GarbageCollector;
                cx.fx.push(|| Effect::Waits {
                    by: actor,
                    delay,
                    rule: Rule("GC-52"),
                });
                Progress::CallAfter(delay, request)
            }
            other => other,
        }
    }

    /// The progress of the removal, for a digest of the simulation's state.
    pub(super) fn digest_state(&self) -> (usize, bool) {
        (self.conflict_count, self.is_patch_pending)
    }
}
