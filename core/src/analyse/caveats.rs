//! Derives the warnings and assumptions that accompany the forecast of a deletion on a snapshot (a dump of a cluster).

use super::endangered_data::add_endangered_claims;
use super::outages::{add_service_outages, may_recover, outages};
use super::{Cascade, Impact, ObjectOutcome, Verdict};
use crate::analyse::limits;
use crate::analyse::limits::{Changes, ReadinessChange, ServiceState, add_ons};
use crate::controllers::kinds::{CLAIM, NAMESPACE, POD, STATEFUL_SET, VOLUME};
use crate::controllers::reconcile::pods;
use crate::controllers::reconcile::references::{Purpose, is_missing_config_map, required_objects};
use crate::controllers::storage::{disks, volumes};
use crate::controllers::{
    ControllerSet, ReconcileContext, RetentionReason, operators, skips_reclaim_policy, stateful_set,
};
use crate::kubelet::startup;
use crate::kubelet::startup::StartupBlocker;
use crate::model::{ControllerId, Rule};
use crate::object::{CrdFacts, Facts, Name, Object, ObjectKey, PodPhase};
use crate::scheduler::{Cycle, FilterFailure, Shortage};
use crate::sim::World;
use crate::{Set, scheduler};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A warning about a deletion, or an assumption about something that the snapshot does not show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Caveat {
    /// The deletion removes the operator that must remove a finalizer.
    OperatorRemoved {
        /// The operator's workload.
        operator: Arc<Object>,
        /// One of the objects that have the finalizer.
        object: Arc<Object>,
        /// The finalizer.
        finalizer: Name,
    },
    /// Argo CD or Flux leaves objects in place. Holds the reason, the object being finalized, and the objects that
    /// remain.
    Retained(RetentionReason, ObjectKey, Vec<ObjectKey>),
    /// A fact about one object.
    About(Concern, ObjectKey),
    /// A node controller was selected by name, but node controllers do not run on snapshots.
    NodeControllersIgnored,
}

/// What a [`Caveat::About`] reports about its object.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Concern {
    /// The APIService loses its backend, which blocks the deletion of every namespace.
    DiscoveryBroken,
    /// The claim stays terminating while a pod uses it. Its volume is destroyed once the claim is removed.
    DataLossDeferred,
    /// The Namespace is not in the snapshot.
    NamespaceAssumed,
    /// The snapshot lacks the workload's spec, ReplicaSets or pods, so its deleted dependents are not recreated.
    WorkloadIncomplete,
    /// The claim is assumed to be in use, because pods or their specs are missing.
    ClaimUsersUnknown,
    /// The claim is deleted, and the snapshot lacks the claim or its volume.
    VolumeUnknown,
    /// The snapshot lacks some of the resources that this Argo CD or Flux object manages.
    InventoryIncomplete,
    /// The snapshot may lack objects that are deleted with this workload or CRD.
    DependentsMissing,
    /// The Namespace is deleted, and the snapshot has no claims at all.
    ClaimsNotDumped,
    /// The claim is deleted, but its volume's reclaim policy was not applied in the simulation.
    VolumeNotReclaimed,
    /// The new pod cannot be scheduled.
    Unschedulable,
    /// The claim's data may be destroyed if Argo CD or Flux deletes objects that it is expected to leave in place.
    DataLossPossible,
    /// The Application is assumed to remain, because its ApplicationSet's policy forbids deleting it.
    ApplicationRetained,
    /// `kubectl delete -f` deletes the object, but `helm uninstall` would not.
    HelmWouldKeep,
    /// `helm uninstall` does not delete the object.
    HelmKeeps,
    /// The object has the `helm.sh/resource-policy` annotation in the cluster but not in the manifest, so Helm ignores
    /// the annotation.
    HelmIgnoresPolicy,
    /// Like [`Concern::VolumeUnknown`], where the cause is that the user is not allowed to list claims or volumes.
    VolumeForbidden,
    /// The new pod is on a node whose kubelet does not respond.
    NodeUnresponsive,
    /// None of the nodes that the new pod could run on can reach the pod's volume.
    VolumeUnreachable,
    /// The new pod needs a ConfigMap or Secret that is deleted or does not exist.
    ConfigurationMissing,
    /// The new pod is assumed not to become ready, because no existing pod with the same template is ready.
    TemplateUnready,
    /// The claim's data is stored on a Node that is deleted.
    VolumeOnDeletedNode,
    /// A pod on a deleted Node uses the claim, and the snapshot lacks its volume.
    VolumeMayBeLocal,
    /// An operator's finalizer appears to delete the claim.
    OperatorMayDeleteClaim,
    /// The deletion of the claim's namespace is stuck and has not reached the claim yet. The claim's data is destroyed
    /// when that deletion continues.
    ClaimInStuckNamespace,
    /// A new pod needs this ConfigMap or Secret. It is assumed to exist, although the snapshot lists others of its kind
    /// and not this one.
    ConfigurationAssumed,
    /// Argo CD or Flux deletes the Namespace, and the snapshot lacks it and its claims.
    NamespaceUnknown,
    /// The data of this VolumeSnapshot or VolumeSnapshotContent is destroyed.
    SnapshotDestroyed,
    /// The storage system keeps the data of this VolumeSnapshot or VolumeSnapshotContent.
    SnapshotKept,
    /// No node has room for the requests of the new pod.
    NoRoom,
    /// Anti-affinity keeps the new pod off every node that it could use.
    AntiAffinity,
    /// The new pod would break a topology spread constraint on every node that has room for it.
    Spread,
    /// Pod affinity or a host port keeps the new pod off every node that has room for it.
    PodRules,
    /// The new pod's volume stays attached to a node that is gone or unresponsive.
    VolumeAttached,
    /// A claim of the new pod is gone or terminating.
    ClaimUnavailable,
    /// The cluster has one node, and the new pod does not tolerate its cordon.
    OnlyNodeCordoned,
    /// Like [`Concern::OnlyNodeCordoned`], for several nodes.
    AllNodesCordoned,
    /// Like [`Concern::ClaimUsersUnknown`], for a claim whose volume keeps its data.
    RetainedClaimUsersUnknown,
    /// All pods of this PodDisruptionBudget are deleted together, which it does not allow.
    BudgetBypassed,
    /// The volume is deleted before its claim, so its storage stays although its reclaim policy is `Delete`.
    StorageLeftBehind,
}

impl Caveat {
    /// Whether this is a warning rather than an assumption.
    pub fn is_warning(&self) -> bool {
        match self {
            Caveat::Retained(RetentionReason::HelmPolicy | RetentionReason::ApplicationOption, ..) => {
                return false;
            }
            Caveat::Retained(..)
            | Caveat::About(Concern::HelmWouldKeep | Concern::HelmKeeps | Concern::HelmIgnoresPolicy, _) => {
                return true;
            }
            _ => {}
        }
        matches!(
            self,
            Caveat::OperatorRemoved { .. }
                | Caveat::About(
                    Concern::DiscoveryBroken
                        | Concern::DataLossDeferred
                        | Concern::ClaimInStuckNamespace
                        | Concern::VolumeOnDeletedNode
                        | Concern::VolumeMayBeLocal
                        | Concern::OperatorMayDeleteClaim
                        | Concern::BudgetBypassed
                        | Concern::StorageLeftBehind
                        | Concern::SnapshotDestroyed,
                    _
                )
        ) || self.unready_pod().is_some()
    }

    /// If this caveat is about a new pod that does not become ready, that pod.
    pub fn unready_pod(&self) -> Option<ObjectKey> {
        match *self {
            Caveat::About(
                Concern::Unschedulable
                | Concern::ClaimUnavailable
                | Concern::OnlyNodeCordoned
                | Concern::AllNodesCordoned
                | Concern::NodeUnresponsive
                | Concern::VolumeUnreachable
                | Concern::ConfigurationMissing
                | Concern::NoRoom
                | Concern::AntiAffinity
                | Concern::Spread
                | Concern::PodRules
                | Concern::VolumeAttached
                | Concern::TemplateUnready,
                pod,
            ) => Some(pod),
            _ => None,
        }
    }

    /// The claim whose data may be lost, although no volume is forecast to be destroyed. If the claims are unknown,
    /// returns their Namespace instead.
    pub fn claim_at_risk(&self) -> Option<ObjectKey> {
        match *self {
            Caveat::About(
                Concern::DataLossDeferred
                | Concern::DataLossPossible
                | Concern::VolumeForbidden
                | Concern::ClaimUsersUnknown
                | Concern::VolumeUnknown
                | Concern::ClaimInStuckNamespace
                | Concern::VolumeOnDeletedNode
                | Concern::VolumeMayBeLocal
                | Concern::OperatorMayDeleteClaim
                | Concern::NamespaceUnknown
                | Concern::VolumeNotReclaimed,
                claim,
            ) => Some(claim),
            _ => None,
        }
    }
}

/// Adds to `impact` the caveats and outages of a finished simulation run, and the limits of the simulation that affect
/// the result.
pub(super) fn assess_impact(
    world: &mut World,
    impact: &mut Impact,
    drained_nodes: &[ObjectKey],
    timeline: &[ReadinessChange],
) {
    let mut concerns = Set::default();
    let (query, starts_pods) = (
        &impact.forecast.question,
        world.config().latency.pod_start.is_some(),
    );
    let selected_controllers = world.config().controllers;
    let mut unscheduled_pods = Vec::new();
    let (mut risks, mut ephemeral_claims) = (Vec::new(), Set::default());
    let mut known_effects = Vec::new();
    (
        impact.outages,
        impact.simulation_limits,
        impact.services,
        impact.restored_secrets,
    ) = world.with_reconcile_context(|cx| {
        for verdict in impact.relevant_verdicts() {
            let key = verdict.object.key();
            if starts_pods && verdict.fate == ObjectOutcome::Created {
                let concern = startup_concern(cx, key);
                concerns.extend(concern.map(|concern| (concern, key)));
                let has_no_node = cx.get(key).is_some_and(|pod| pods::node_name(pod) == Name::EMPTY);
                unscheduled_pods.extend((concern.is_some() && has_no_node).then_some(key));
                for (required_key, _) in required_objects(cx, &verdict.object, Some(Purpose::Startup)) {
                    if cx.is_absent(required_key)
                        && cx.known_absent_since(required_key).is_none()
                        && !is_missing_config_map(cx, required_key)
                    {
                        concerns.insert((Concern::ConfigurationAssumed, required_key));
                    }
                }
            }
            let orphans_dependents = query.cascade == Cascade::Orphan && query.delete.contains(&key);
            collect_concerns(cx, verdict, orphans_dependents, &mut concerns);
        }
        let objects_with_outcome = |outcomes: &'static [ObjectOutcome]| {
            impact
                .relevant_verdicts()
                .filter(move |verdict| outcomes.contains(&verdict.fate))
                .map(|verdict| &*verdict.object)
        };
        let (mut deleted_objects, mut created_objects) = (
            objects_with_outcome(&[
                ObjectOutcome::Deleted,
                ObjectOutcome::Deleting,
                ObjectOutcome::Stuck,
            ]),
            objects_with_outcome(&[ObjectOutcome::Created]),
        );
        let mut changes = Changes::new(cx, &query.delete, &mut deleted_objects, &mut created_objects);
        changes.changed = objects_with_outcome(&[ObjectOutcome::Changed, ObjectOutcome::Orphaned]).collect();
        for &(concern, key) in concerns.iter() {
            match concern {
                Concern::DependentsMissing | Concern::InventoryIncomplete => {
                    changes.with_unseen_dependents.push(key)
                }
                Concern::DiscoveryBroken => changes.broken_apis.push(key),
                _ => {}
            }
        }
        for object in &changes.deleted {
            let mounts = volumes::mounts(cx, object).into_iter();
            ephemeral_claims.extend(
                mounts
                    .filter(|mount| mount.template.is_some())
                    .map(|mount| mount.claim),
            );
            concerns.extend(
                limits::destroys_snapshot(cx, object).map(|is_destroyed| match is_destroyed {
                    true => (Concern::SnapshotDestroyed, object.key()),
                    false => (Concern::SnapshotKept, object.key()),
                }),
            );
        }
        add_endangered_claims(cx, &changes, &mut concerns);
        changes.timeline = timeline;
        (changes.services, changes.possible_outages) = limits::follow_services(cx, &changes);
        for (budget, is_effect_known) in limits::budgets::bypassed(cx, &changes) {
            concerns.extend(is_effect_known.then_some((Concern::BudgetBypassed, budget)));
        }
        // Unless the input shows that a Secret returns as it was, the limits about it still apply.
        let restored_secrets = add_ons::restored_secrets(cx, &changes);
        changes.restored_secrets.clone_from(&restored_secrets);
        changes
            .restored_secrets
            .retain(|(_, source)| add_ons::is_known_to_restore(cx, *source));
        changes.recreated_secrets.clone_from(&restored_secrets);
        let relevant_limits = limits::relevant_limits(cx, &changes, &mut risks);
        let mut services = core::mem::take(&mut changes.services);
        for impact in &mut services {
            if impact.state == ServiceState::Down
                && may_recover(cx, &changes, impact.service, selected_controllers)
            {
                impact.state = ServiceState::PossiblyDown;
            }
        }
        for object in &changes.deleted {
            known_effects.extend(add_ons::known_effect(cx, object).map(|effect| (effect, object.key())));
        }
        let outages = outages(cx, &changes, selected_controllers, &risks);
        (outages, relevant_limits, services, restored_secrets)
    });
    // An ephemeral volume is meant to end with its pod, so it does not matter what the input shows of it.
    concerns.retain(|(_, key)| !ephemeral_claims.contains(key));
    (impact.admission_risks, impact.ephemeral_claims) = (risks, ephemeral_claims);
    (impact.unscheduled_pods, impact.is_assessed) = (unscheduled_pods, true);
    // A workload whose pods may get a node after all is not known to stop working.
    let limits = impact.simulation_limits.iter();
    let placement_limits = Vec::from_iter(
        limits.filter(|(limit, _)| matches!(*limit, "node-capacity" | "preemption" | "pod-placement")),
    );
    let lacks_room = |namespace| {
        concerns.iter().any(|(concern, key)| {
            matches!(
                concern,
                Concern::NoRoom | Concern::AntiAffinity | Concern::Spread | Concern::PodRules
            ) && key.namespace == namespace
        })
    };
    impact.outages.retain(|outage| match outage.reason {
        "no-ready-pod" => {
            !lacks_room(outage.object.namespace)
                || placement_limits
                    .iter()
                    .all(|(_, keys)| !keys.contains(&outage.object))
        }
        _ => true,
    });
    for service in &mut impact.services {
        if service.state == ServiceState::Down
            && lacks_room(service.service.namespace)
            && !placement_limits.is_empty()
        {
            service.state = ServiceState::PossiblyDown;
        }
    }
    impact.known_effects = known_effects;
    separate_harm_from_doubt(impact);
    let operators = Vec::from_iter(impact.caveats.iter().filter_map(|caveat| match caveat {
        Caveat::OperatorRemoved { object, .. } => Some(object.key()),
        _ => None,
    }));
    impact
        .simulation_limits
        .extend((!operators.is_empty()).then_some(("operator-removed", operators)));
    let is_off = |id| {
        !selected_controllers.contains(id)
            && !matches!(id, ControllerId::NodeLifecycle | ControllerId::TaintEviction)
    };
    if ControllerSet::all().iter().any(is_off) {
        impact.simulation_limits.push((
            "controllers-off",
            [&impact.forecast.question.delete[..], drained_nodes].concat(),
        ));
    }
    let ignores_node_controllers = selected_controllers != ControllerSet::all()
        && (selected_controllers.contains(ControllerId::NodeLifecycle)
            || selected_controllers.contains(ControllerId::TaintEviction));
    let object_caveats = concerns
        .drain(..)
        .map(|(concern, key)| Caveat::About(concern, key));
    impact
        .caveats
        .extend(object_caveats.chain(ignores_node_controllers.then_some(Caveat::NodeControllersIgnored)));
}

/// Removes the limits about objects whose harm is known, and sets aside the outages that a known operator undoes.
fn separate_harm_from_doubt(impact: &mut Impact) {
    add_service_outages(&impact.services, &mut impact.outages);
    for outage in core::mem::take(&mut impact.outages) {
        match impact
            .restored_secrets
            .iter()
            .any(|(secret, _)| outage.missing == Some(*secret))
        {
            true => impact.conditional_outages.push(outage),
            false => impact.outages.push(outage),
        }
    }
    let broken = Set::from_iter(
        impact
            .outages
            .iter()
            .flat_map(|outage| [Some(outage.object), outage.missing]),
    );
    for (limit, keys) in &mut impact.simulation_limits {
        if matches!(*limit, "traffic" | "load-balancer") {
            keys.retain(|key| !broken.contains(&Some(*key)));
        }
    }
}

/// Why a new pod cannot be scheduled, if neither resources nor anti-affinity are the reason.
fn scheduling_concern(cx: &mut ReconcileContext<'_>, pod: &Object) -> Concern {
    let mounts = volumes::mounts(cx, pod);
    if mounts
        .iter()
        .any(|mount| cx.last_known(mount.claim).is_some() && cx.get_active(mount.claim).is_none())
    {
        return Concern::ClaimUnavailable;
    }
    let (fields, nodes) = (
        cx.fields(pod),
        Vec::from_iter(cx.list(crate::controllers::kinds::NODE, None)),
    );
    for failure in Cycle::filter(cx, pod, &nodes).failures.concat() {
        match failure {
            FilterFailure::Spread(_) | FilterFailure::SpreadLabel => return Concern::Spread,
            FilterFailure::PodAffinity | FilterFailure::HostPort => return Concern::PodRules,
            _ => {}
        }
    }
    let is_cordoned = |node: &&Object| {
        crate::controllers::reconcile::placement::untolerated_taint(
            cx,
            &fields["spec"],
            node,
            &[Name::NO_SCHEDULE, Name::NO_EXECUTE],
        )
        .is_some_and(|taint| taint.key == Name::TAINT_UNSCHEDULABLE)
    };
    let are_cordoned = nodes.iter().all(is_cordoned);
    match nodes.len() {
        _ if !are_cordoned => Concern::Unschedulable,
        0 => Concern::Unschedulable,
        1 => Concern::OnlyNodeCordoned,
        _ => Concern::AllNodesCordoned,
    }
}

/// Why a new pod is still pending at the end of the run.
fn startup_concern(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<Concern> {
    let pod = cx
        .get_active(key)
        .filter(|pod| pods::phase(pod) == PodPhase::Pending)?;
    Some(match startup::startup_blocker(cx, pod) {
        None if pods::node_name(pod) != Name::EMPTY && crate::kubelet::containers::is_managed(cx, pod) => {
            return None;
        }
        None if pods::node_name(pod) != Name::EMPTY => Concern::NodeUnresponsive,
        None => match scheduler::shortage(cx, pod) {
            Some(Shortage::Resources) => Concern::NoRoom,
            Some(Shortage::AntiAffinity) => Concern::AntiAffinity,
            None => scheduling_concern(cx, pod),
        },
        Some(StartupBlocker::Unschedulable) => scheduling_concern(cx, pod),
        Some(StartupBlocker::VolumeAttached | StartupBlocker::VolumeInUse(_)) => Concern::VolumeAttached,
        Some(StartupBlocker::NodeMissing) => Concern::NodeUnresponsive,
        Some(StartupBlocker::VolumeUnreachable) => Concern::VolumeUnreachable,
        Some(StartupBlocker::ConfigurationMissing | StartupBlocker::KeyMissing) => {
            Concern::ConfigurationMissing
        }
        Some(StartupBlocker::AlwaysEvicted | StartupBlocker::TemplateUnready { .. }) => {
            Concern::TemplateUnready
        }
    })
}

/// Adds the concerns that follow from one verdict. `orphans_dependents` means that the user deletes the verdict's
/// object with the Orphan policy. The return value has no meaning: it only allows early returns with `?`.
fn collect_concerns(
    cx: &mut ReconcileContext<'_>,
    verdict: &Verdict,
    orphans_dependents: bool,
    concerns: &mut Set<(Concern, ObjectKey)>,
) -> Option<()> {
    let (object, key, snapshot_gaps) = (&*verdict.object, verdict.object.key(), cx.snapshot_gaps?);
    // The simulation-only field `status.lostBackend` marks an APIService whose Service or pods were deleted.
    if verdict.cites_rule(Rule("CTL-23"))
        && cx.get(key).is_some()
        && cx.fields(object)["status"]["lostBackend"] == true
    {
        concerns.insert((Concern::DiscoveryBroken, key));
    }
    if !matches!(
        verdict.fate,
        ObjectOutcome::Deleted | ObjectOutcome::Deleting | ObjectOutcome::Stuck
    ) {
        return None;
    }
    if verdict.releases_volume() {
        let fields = cx.fields(object);
        let is_left_behind = skips_reclaim_policy(&cx.cluster.names, object, &fields);
        concerns.extend(is_left_behind.then_some((Concern::StorageLeftBehind, key)));
    }
    // The snapshot lacks this Namespace, so it was added as a placeholder.
    if cx.is_kind(key.kind, NAMESPACE) && snapshot_gaps.assumed.contains(&object.meta.uid) {
        concerns.insert((Concern::NamespaceAssumed, key));
    }
    if let Facts::Crd(CrdFacts { defines: Some(kind) }) = object.facts
        && !cx.has_seen_kind(kind)
    {
        concerns.insert((Concern::DependentsMissing, key));
    }
    if !orphans_dependents
        && snapshot_gaps.incomplete.contains(&object.meta.uid)
        && cx.fields(object)["spec"].is_object()
    {
        concerns.insert((Concern::DependentsMissing, key));
    }
    if !orphans_dependents && cx.is_kind(key.kind, STATEFUL_SET) {
        concerns.extend(
            stateful_set::missing_claims(cx, object)
                .into_iter()
                .map(|claim| (Concern::VolumeUnknown, claim)),
        );
    }
    if cx.is_kind(key.kind, NAMESPACE) {
        if cx.list_including_deleted(CLAIM, None).next().is_none() {
            concerns.insert((Concern::ClaimsNotDumped, key));
        }
        for claim in cx
            .list(CLAIM, Some(key.name))
            .filter(|claim| !claim.meta.is_deleting())
        {
            let concern = claim_concern(cx, claim).map(|concern| match concern {
                Concern::DataLossDeferred => Concern::ClaimInStuckNamespace,
                other => other,
            });
            concerns.extend(concern.map(|concern| (concern, claim.key())));
        }
        for volume in cx.list(VOLUME, None) {
            let fields = cx.fields(volume);
            let is_destroyed_on_release = fields["spec"]["persistentVolumeReclaimPolicy"] != "Retain"
                && fields["status"]["phase"] == "Bound";
            let claim = cx
                .referenced_key(CLAIM, &fields["spec"]["claimRef"])
                .filter(|claim| {
                    is_destroyed_on_release && claim.namespace == key.name && cx.last_known(*claim).is_none()
                });
            concerns.extend(claim.map(|claim| (Concern::VolumeUnknown, claim)));
        }
    }
    let owner = cx
        .controller(object)
        .filter(|owner| !owner.meta.is_deleting() && snapshot_gaps.incomplete.contains(&owner.meta.uid));
    concerns.extend(owner.map(|owner| (Concern::WorkloadIncomplete, owner.key())));
    if !object.meta.finalizers.is_empty()
        && let Some(inventory) = operators::inventory(cx, object).filter(|inventory| inventory.incomplete)
    {
        concerns.insert((Concern::InventoryIncomplete, key));
        for missing in inventory.missing {
            if cx.is_kind(missing.kind, CLAIM) {
                concerns.insert((Concern::VolumeUnknown, missing));
            } else if cx.is_kind(missing.kind, NAMESPACE) {
                concerns.insert((Concern::NamespaceUnknown, missing));
            }
        }
    }
    if cx.is_kind(key.kind, CLAIM) {
        concerns.extend(claim_concern(cx, object).map(|concern| (concern, key)));
    }
    // Report the claims that are deleted with this pod's namespace, but are not in the snapshot.
    for mount in volumes::mounts(cx, object) {
        let claim = cx.last_known(mount.claim);
        if claim.is_none_or(|claim| cx.is_assumed(claim)) && cx.is_terminating(key.namespace) {
            concerns.insert((Concern::VolumeUnknown, mount.claim));
        }
    }
    Some(())
}

/// Returns the concern about the data of a claim that is deleted or terminating, if there is one.
pub(super) fn claim_concern(cx: &mut ReconcileContext<'_>, claim: &Object) -> Option<Concern> {
    let namespace = claim.meta.namespace;
    let remaining_claim = cx
        .get(claim.key())
        .filter(|stored| stored.meta.uid == claim.meta.uid);
    let fields = cx.fields(claim);
    if remaining_claim.is_some_and(|stored| cx.has_finalizer(stored, volumes::CLAIM_FINALIZER))
        && (volumes::may_have_unseen_user(cx, claim.key())
            || cx
                .list(POD, Some(namespace))
                .any(|pod| volumes::has_unknown_volumes(cx, pod)))
    {
        let volume = disks::volume_of(cx, claim).map(|volume| cx.fields(volume));
        return Some(
            match volume.unwrap_or_default()["spec"]["persistentVolumeReclaimPolicy"] == "Retain" {
                true => Concern::RetainedClaimUsersUnknown,
                false => Concern::ClaimUsersUnknown,
            },
        );
    }
    let Some(name) = fields["spec"]["volumeName"].as_str() else {
        return (fields["status"]["phase"] != "Pending").then_some(Concern::VolumeUnknown);
    };
    let volume = cx.key_named(VOLUME, Name::EMPTY, name)?;
    let volume_fields = cx
        .last_known(volume)
        .filter(|volume| !cx.is_assumed(volume))
        .map(|volume| cx.fields(volume))
        .unwrap_or_default();
    match volume_fields["spec"]["persistentVolumeReclaimPolicy"].as_str() {
        None => Some(Concern::VolumeUnknown),
        Some("Retain") => None,
        Some(_) if remaining_claim.is_some() => Some(Concern::DataLossDeferred),
        Some(_) => matches!(volume_fields["status"]["phase"].as_str(), None | Some("Bound"))
            .then_some(Concern::VolumeNotReclaimed),
    }
}
