//! A stand-in for operators. It removes every finalizer that no built-in controller owns, after deleting what Argo CD
//! or Flux would delete. The *inventory* of an Application, Kustomization or HelmRelease is the set of resources that
//! the object manages.
//!
//! The stand-in runs only in the second stage of an analysis, after the built-in controllers have finished; see
//! [`ImpactRun`](crate::analyse::ImpactRun).

mod argo_cd;
mod flux;

use crate::controllers::reconcile::{ReconcileContext, Reconciler};
use crate::model::{ControllerId, DeleteOptions, Policy, Rule};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use argo_cd::{APPLICATION, APPLICATION_SET};
use flux::{HELM_RELEASE, KUSTOMIZATION};

/// The annotation with which a Helm chart keeps an object when its release is uninstalled.
pub const HELM_POLICY_ANNOTATION: &str = "helm.sh/resource-policy";

pub(in crate::controllers) const OPERATORS: Reconciler = Reconciler {
    id: ControllerId::Operators,
    reads: &[
        (APPLICATION, argo_cd::READS),
        (APPLICATION_SET, &["spec.syncPolicy.applicationsSync"]),
        (KUSTOMIZATION, flux::READS),
        (KUSTOMIZATION, &["spec.prune", "spec.deletionPolicy"]),
        (HELM_RELEASE, flux::READS),
        (HELM_RELEASE, &["spec.uninstall.deletionPropagation"]),
    ],
    annotations: &[
        HELM_POLICY_ANNOTATION,
        argo_cd::SYNC_OPTIONS,
        argo_cd::TRACKING_ID,
        argo_cd::DELETION_APPROVED,
        flux::EXCLUSIONS[0].0,
        flux::EXCLUSIONS[1].0,
        flux::EXCLUSIONS[2].0,
    ],
    index_keys: |cx, object| {
        if !object.meta.is_deleting() {
            return Vec::new();
        }
        let mut keys = argo_cd::blocking_keys(cx, object);
        keys.push(object.key());
        keys
    },
    related_keys: |cx, object| match cx.known_absent_since(object.key()) {
        Some(_) => cx.objects_indexed_under(object.key()).map(Object::key).collect(),
        None => Vec::new(),
    },
    sync,
    ..Reconciler::DEFAULT
};

/// Why Argo CD or Flux does not delete an object, or does not finish a deletion.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RetentionReason {
    /// The live object has Helm's resource policy, and the release's manifest is assumed to have it too.
    HelmPolicy,
    /// The live object has Helm's resource policy, but a client other than Helm set it.
    HelmPolicyNotFromChart,
    /// The Application has the sync option `Delete=false`, and the version of Argo CD is unknown.
    ApplicationOption,
    /// The ApplicationSet's policy forbids deleting its Applications.
    ApplicationSetPolicy,
    /// The Application waits for a user to approve the deletion.
    ApprovalRequired,
    /// The Application's AppProject does not exist.
    ProjectMissing,
    /// The Application waits for a resource that is already terminating, before it deletes the others.
    ResourceTerminating,
    /// The AppProject waits until no Application belongs to it.
    ProjectInUse,
    /// The ServiceAccount that Flux impersonates does not exist.
    AccountMissing,
    /// The same deletion also removes the ServiceAccount that Flux impersonates, so the result depends on whether Flux
    /// finishes before the account is removed.
    AccountDeleted,
}

impl RetentionReason {
    /// Whether the snapshot suggests that the objects may be deleted despite the retention reason.
    pub fn may_not_prevent_deletion(self) -> bool {
        use RetentionReason::*;
        matches!(
            self,
            HelmPolicyNotFromChart | ApprovalRequired | ProjectMissing | ResourceTerminating | AccountDeleted
        )
    }

    /// Whether the retention reason blocks the finalization, so that the Argo CD or Flux object stays terminating.
    pub fn blocks_finalization(self) -> bool {
        use RetentionReason::*;
        matches!(
            self,
            ApprovalRequired | ProjectMissing | ResourceTerminating | ProjectInUse
        )
    }
}

/// What a GitOps tool deletes when it finalizes an object.
pub(crate) struct Inventory<'a> {
    /// The objects that the tool deletes, once no retention reason [blocks](RetentionReason::blocks_finalization) the finalization.
    pub(crate) objects: Vec<&'a Object>,
    /// Every object that an Application tracks, including those that it keeps. Argo CD waits while one is terminating.
    tracked_objects: Vec<&'a Object>,
    pub(crate) policy: Policy,
    /// Whether some of the managed resources are in another cluster or missing from the snapshot.
    pub(crate) incomplete: bool,
    /// The objects that the inventory lists but the snapshot lacks.
    pub(crate) missing: Vec<ObjectKey>,
    /// The retention reasons to report to the user, each with the objects that it concerns.
    pub(crate) retention_reasons: Vec<(RetentionReason, Vec<&'a Object>)>,
}

impl<'a> Inventory<'a> {
    fn empty(policy: Policy, incomplete: bool) -> Self {
        Inventory {
            objects: Vec::new(),
            tracked_objects: Vec::new(),
            policy,
            incomplete,
            missing: Vec::new(),
            retention_reasons: Vec::new(),
        }
    }

    /// Builds the inventory of `owner` from the keys of the resources that it lists. An entry is `None` if its kind is
    /// unknown.
    fn from_entries(
        cx: &ReconcileContext<'a>,
        owner: &Object,
        policy: Policy,
        entries: &[Option<ObjectKey>],
    ) -> Self {
        let mut inventory = Inventory::empty(policy, entries.is_empty() || entries.contains(&None));
        for &key in entries.iter().flatten() {
            if cx.last_known(key).is_none() {
                inventory.missing.push(key);
                inventory.incomplete = true;
            }
            // Skip an object that a controller has recreated during the run, because Argo CD or Flux did not apply it.
            let was_applied = |object: &&Object| key != owner.key() && cx.is_from_snapshot(object);
            inventory.objects.extend(cx.get(key).filter(was_applied));
        }
        inventory
    }

    fn has_terminating_object(&self) -> bool {
        self.tracked_objects
            .iter()
            .any(|object| object.meta.is_deleting())
    }

    /// Moves the matching objects out of `objects`, and records why.
    fn keep_because(&mut self, retention_reason: RetentionReason, matches: &mut dyn FnMut(&Object) -> bool) {
        let mut retained_objects = Vec::new();
        self.objects.retain(|&object| {
            let is_exempt = matches(object);
            retained_objects.extend(is_exempt.then_some(object));
            !is_exempt
        });
        if !retained_objects.is_empty() {
            self.retention_reasons.push((retention_reason, retained_objects));
        }
    }
}

/// Whether no built-in controller removes this finalizer.
pub fn is_operator_finalizer(finalizer: &str) -> bool {
    !matches!(
        finalizer,
        "orphan" | "foregroundDeletion" | "customresourcecleanup.apiextensions.k8s.io"
    ) && super::registry::finalizer_owner(finalizer).is_none()
}

fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let object = cx
        .get(key)
        .filter(|object| object.meta.is_deleting() && !cx.unfinalizable_uids.contains(&object.meta.uid))?;
    if let Some(inventory) = inventory(cx, object) {
        for (retention_reason, objects) in &inventory.retention_reasons {
            if retention_reason.blocks_finalization() {
                return None;
            }
            if *retention_reason == RetentionReason::ApplicationSetPolicy {
                argo_cd::orphan_applications(cx, objects);
            }
        }
        for managed_object in inventory
            .objects
            .iter()
            .filter(|object| !object.meta.is_deleting())
        {
            cx.delete_with(
                Rule("CTL-25"),
                managed_object,
                DeleteOptions {
                    policy: Some(inventory.policy),
                    ..DeleteOptions::default()
                },
            );
        }
        // Argo CD keeps its finalizer until the resources are gone.
        if cx.is_kind(key.kind, APPLICATION)
            && (!inventory.objects.is_empty() || inventory.has_terminating_object())
        {
            return None;
        }
    }
    cx.remove_finalizers(Rule("CTL-26"), object, is_operator_finalizer);
    Some(())
}

/// What finalizing `object` deletes; `None` if `object` has no inventory or its inventory is left in place.
pub(crate) fn inventory<'a>(cx: &mut ReconcileContext<'a>, object: &Object) -> Option<Inventory<'a>> {
    argo_cd::inventory(cx, object).or_else(|| flux::inventory(cx, object))
}
