//! The rollouts that have not finished, and the pods that cannot start.

use super::World;
use crate::controllers::kinds::{DAEMON_SET, POD, STATEFUL_SET};
use crate::controllers::reconcile::pods;
use crate::controllers::storage::volumes;
use crate::controllers::workloads::controller_of;
use crate::controllers::workloads::deployment::{has_finished_rollout, replica_set_with_stale_annotation};
use crate::controllers::{ReconcileContext, daemon_set, stateful_set};
use crate::hash::CONTROLLER_REVISION_HASH_LABEL;
use crate::kubelet::containers;
use crate::kubelet::startup::{StartupBlocker, startup_blocker};
use crate::model::ControllerId;
use crate::object::{Facts, Name, Object, ObjectKey, PodPhase};
use crate::scheduler::Shortage;
use crate::{Map, scheduler};
use alloc::vec::Vec;

pub use crate::scheduler::{FilterFailure, MissingRequirement};

/// A workload whose pods do not all run its current template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UnfinishedRollout {
    pub workload: ObjectKey,
    /// The number of pods that should have the current template.
    pub desired: usize,
    pub updated: usize,
    /// The number of pods with an earlier template.
    pub old: usize,
    /// The number of available pods, of any template.
    pub available: usize,
    pub blocker: Option<RolloutBlocker>,
}

/// Why a controller does not advance a rollout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RolloutBlocker {
    Paused,
    /// This ReplicaSet's `desired-replicas` annotation is stale, so every sync is taken for a scaling event.
    StaleDesiredReplicas(ObjectKey),
    /// The strategy is `OnDelete`.
    OnDelete,
    /// The strategy is `Recreate`, which this version does not enable.
    StrategyDisabled,
    /// The scenario starts no pods.
    NoKubelet,
}

/// Why a pod stays Pending.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PendingReason {
    ClaimGone(ObjectKey),
    ClaimTerminating(ObjectKey),
    Unschedulable,
    VolumeUnreachable,
    /// A volume is still attached to a node that is gone or unresponsive.
    VolumeAttached,
    /// This pod, on another node, uses a volume that only one node can attach.
    VolumeInUse(ObjectKey),
    NodeMissing,
    KeyMissing,
    /// No node has room for the pod's requests.
    NoRoom,
    AntiAffinity,
    ConfigurationMissing,
    /// The kubelet of the pod's node does not respond.
    NodeUnresponsive,
    Other,
}

#[doc(hidden)]
impl World {
    /// The unfinished rollouts of the Deployments, StatefulSets and DaemonSets whose controllers run. Takes no step.
    pub fn unfinished_rollouts(&self) -> Vec<UnfinishedRollout> {
        let config = self.config();
        let mut dependents: Map<Name, Vec<&Object>> = Map::default();
        for object in self.api().objects() {
            if let Some(owner) = controller_of(object) {
                dependents.entry(owner.uid).or_default().push(object);
            }
        }
        let mut rollouts: Vec<UnfinishedRollout> = self.clone().with_reconcile_context(|cx| {
            let workloads = self.api().objects().filter(|object| !object.meta.is_deleting());
            let rollouts = workloads.filter_map(|workload| {
                let dependents_of =
                    |owner: &Object| dependents.get(&owner.meta.uid).map_or(&[][..], Vec::as_slice);
                let dependents = dependents_of(workload);
                if cx.is_kind(workload.kind, STATEFUL_SET) && config.runs(ControllerId::StatefulSet) {
                    stateful_set_rollout(cx, workload, dependents)
                } else if cx.is_kind(workload.kind, DAEMON_SET) && config.runs(ControllerId::DaemonSet) {
                    daemon_set_rollout(cx, workload, dependents)
                } else if config.runs(ControllerId::Deployment) && config.runs(ControllerId::ReplicaSet) {
                    let rollout = deployment_rollout(cx, workload, dependents)?;
                    match config.is_snapshot() {
                        true => recount_rollout(cx, rollout, dependents, &dependents_of),
                        false => Some(rollout),
                    }
                } else {
                    None
                }
            });
            rollouts.collect()
        });
        if config.latency.pod_start.is_none() {
            // No pod becomes available in such a scenario, so only a rollout that has pods to replace is unfinished.
            rollouts.retain(|rollout| rollout.old > 0);
            for rollout in &mut rollouts {
                rollout.blocker.get_or_insert(RolloutBlocker::NoKubelet);
            }
        }
        rollouts
    }

    /// The pods that the scheduler or a kubelet has tried and failed to start. Takes no step.
    pub fn pending_pods(&self) -> Vec<(ObjectKey, PendingReason)> {
        let blocked_pods = self.api().objects().filter(|pod| self.is_left_pending(pod));
        self.clone().with_reconcile_context(|cx| {
            blocked_pods
                .map(|pod| (pod.key(), pending_reason(cx, pod)))
                .collect()
        })
    }

    /// Like [`World::pending_pods`] for one pod, even if its kubelet has yet to try it. Takes no step.
    #[doc(hidden)]
    pub fn pending_reason(&self, pod: &Object) -> Option<PendingReason> {
        (self.is_left_pending(pod) || self.is_with_kubelet(pod))
            .then(|| self.clone().with_reconcile_context(|cx| pending_reason(cx, pod)))
    }

    fn is_left_pending(&self, pod: &Object) -> bool {
        pods::phase(pod) == PodPhase::Pending && !pod.meta.is_deleting() && self.is_start_blocked(pod)
    }

    /// The number of nodes that should run a pod of a DaemonSet. Takes no step.
    pub fn desired_daemon_count(&self, set: &Object) -> usize {
        self.clone()
            .with_reconcile_context(|cx| daemon_set::eligible_nodes(cx, set).len())
    }

    /// Keeps those of a DaemonSet's pods that its status counts. Takes no step.
    pub fn retain_counted_daemons(&self, set: &Object, pods: &mut Vec<&Object>) {
        self.clone()
            .with_reconcile_context(|cx| daemon_set::retain_counted(cx, set, pods));
    }
}

fn deployment_rollout(
    cx: &ReconcileContext<'_>,
    deployment: &Object,
    dependents: &[&Object],
) -> Option<UnfinishedRollout> {
    let Facts::Deployment(facts) = &deployment.facts else {
        return None;
    };
    if has_finished_rollout(cx.cluster, deployment, facts) {
        return None;
    }
    let (spec, status) = (&facts.spec, &facts.status);
    let count = |replicas: i32| usize::try_from(replicas).unwrap_or(0);
    let stale_replica_set =
        replica_set_with_stale_annotation(cx.cluster, deployment, spec.replicas, dependents);
    Some(UnfinishedRollout {
        workload: deployment.key(),
        desired: count(spec.replicas),
        updated: count(status.updated_replicas),
        old: count(status.replicas.saturating_sub(status.updated_replicas)),
        available: count(status.available_replicas),
        blocker: if spec.paused {
            Some(RolloutBlocker::Paused)
        } else {
            stale_replica_set.map(|replica_set| RolloutBlocker::StaleDesiredReplicas(replica_set.key()))
        },
    })
}

/// Counts a Deployment's pods, because a snapshot does not keep the counters of its status.
fn recount_rollout<'a>(
    cx: &ReconcileContext<'_>,
    rollout: UnfinishedRollout,
    replica_sets: &[&Object],
    pods_of: &dyn Fn(&Object) -> &'a [&'a Object],
) -> Option<UnfinishedRollout> {
    let deployment = cx.get(rollout.workload)?;
    let (Facts::Deployment(facts), false) = (
        &deployment.facts,
        cx.snapshot_gaps?.incomplete.contains(&deployment.meta.uid),
    ) else {
        return None;
    };
    let (mut updated, mut old, mut available) = (0, 0, 0);
    for set in replica_sets {
        let is_new = matches!(&set.facts, Facts::ReplicaSet(own) if own.spec.template.content == facts.spec.template.content);
        for pod in pods_of(set)
            .iter()
            .filter(|pod| !pod.meta.is_deleting() && !pods::phase(pod).is_finished())
        {
            *(if is_new { &mut updated } else { &mut old }) += 1;
            available += usize::from(pods::is_healthy(pod));
        }
    }
    (old > 0 || available < rollout.desired).then_some(UnfinishedRollout {
        updated,
        old,
        available,
        ..rollout
    })
}

fn stateful_set_rollout(
    cx: &mut ReconcileContext<'_>,
    set: &Object,
    dependents: &[&Object],
) -> Option<UnfinishedRollout> {
    let (pods, desired, [current_revision, update_revision]) =
        stateful_set::rollout_scope(cx, set, dependents)?;
    let mut rollout = count_pods(cx, set, &pods, desired, &update_revision);
    if cx.fields(set)["spec"]["updateStrategy"]["type"] == "Recreate"
        && !stateful_set::is_recreate_enabled(cx, set)
    {
        rollout.blocker = Some(RolloutBlocker::StrategyDisabled);
    }
    let awaits_pods = current_revision != update_revision && rollout.available < desired;
    (rollout.updated < desired || awaits_pods).then_some(rollout)
}

fn daemon_set_rollout(
    cx: &mut ReconcileContext<'_>,
    set: &Object,
    dependents: &[&Object],
) -> Option<UnfinishedRollout> {
    let Facts::RevisedSet(facts) = &set.facts else {
        return None;
    };
    let revision = dependents.iter().find(
        |object| matches!(&object.facts, Facts::Revision(revision) if revision.data == facts.spec.data),
    )?;
    let hash = alloc::string::String::from(cx.label(revision, CONTROLLER_REVISION_HASH_LABEL)?);
    let pods: Vec<&Object> = dependents
        .iter()
        .copied()
        .filter(|object| cx.is_kind(object.kind, POD))
        .collect();
    let nodes: crate::Set<Name> = pods.iter().map(|pod| pods::node_name(pod)).collect();
    Some(count_pods(cx, set, &pods, nodes.len(), &hash)).filter(|rollout| rollout.old > 0)
}

/// Counts the pods of a StatefulSet or DaemonSet. Those with the label of `revision` are updated.
fn count_pods(
    cx: &mut ReconcileContext<'_>,
    set: &Object,
    pods: &[&Object],
    desired: usize,
    revision: &str,
) -> UnfinishedRollout {
    let is_updated = |pod: &Object| cx.label(pod, CONTROLLER_REVISION_HASH_LABEL) == Some(revision);
    let updated = pods.iter().filter(|pod| is_updated(pod)).count();
    let old = pods.len() - updated;
    let is_on_delete = cx.fields(set)["spec"]["updateStrategy"]["type"] == "OnDelete";
    UnfinishedRollout {
        workload: set.key(),
        desired,
        updated,
        old,
        available: pods.iter().filter(|pod| pods::is_healthy(pod)).count(),
        blocker: (is_on_delete && old > 0).then_some(RolloutBlocker::OnDelete),
    }
}

fn pending_reason(cx: &mut ReconcileContext<'_>, pod: &Object) -> PendingReason {
    let has_node = pods::node_name(pod) != Name::EMPTY;
    for mount in volumes::mounts(cx, pod).iter().filter(|_| !has_node) {
        match cx.get(mount.claim) {
            Some(claim) if claim.meta.is_deleting() => return PendingReason::ClaimTerminating(mount.claim),
            _ if cx.is_missing(mount.claim) => {
                return PendingReason::ClaimGone(mount.claim);
            }
            Some(_) | None => {}
        }
    }
    match startup_blocker(cx, pod) {
        None if has_node && containers::is_managed(cx, pod) => PendingReason::Other,
        None if has_node => PendingReason::NodeUnresponsive,
        None => match scheduler::shortage(cx, pod) {
            Some(Shortage::Resources) => PendingReason::NoRoom,
            Some(Shortage::AntiAffinity) => PendingReason::AntiAffinity,
            None => PendingReason::Unschedulable,
        },
        Some(StartupBlocker::Unschedulable) => PendingReason::Unschedulable,
        Some(StartupBlocker::VolumeAttached) => PendingReason::VolumeAttached,
        Some(StartupBlocker::VolumeUnreachable) => PendingReason::VolumeUnreachable,
        Some(StartupBlocker::ConfigurationMissing) => PendingReason::ConfigurationMissing,
        Some(StartupBlocker::VolumeInUse(holder)) => PendingReason::VolumeInUse(holder),
        Some(StartupBlocker::NodeMissing) => PendingReason::NodeMissing,
        Some(StartupBlocker::KeyMissing) => PendingReason::KeyMissing,
        Some(StartupBlocker::AlwaysEvicted | StartupBlocker::TemplateUnready { .. }) => PendingReason::Other,
    }
}
