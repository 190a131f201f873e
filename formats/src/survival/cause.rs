//! Why a workload lacks a working Pod.

use super::Wait;
use super::census::{Members, SIMULATED_KINDS, node_of};
use super::nodes::{NodeState, NodeStates, is_ready};
use kubeloupe_core::controllers::node_lifecycle::{
    Limiter, ZoneState, names_if_comparison_operators_enabled, tolerated_for,
};
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::object::{Duration, Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::unfinished::{FilterFailure, MissingRequirement, PendingReason};

/// If the Pods of a workload have several causes, the one that comes last here stands for all.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Cause {
    /// The workload has lost no Pod.
    Untouched,
    /// It has lost none because all its Pods are in this zone.
    OneZone(String),
    NoneWanted,
    Replaced,
    /// Its Pods were replaced after a toleration of this length.
    ReplacedAfter(Duration),
    /// Its Pods were replaced, and had to wait longest for something other than a toleration.
    Waited(Wait, Duration),
    /// This Pod stayed Terminating until something else removed it.
    Removed(String),
    Returned,
    /// It has no Pod in this zone, whose nodes have returned.
    NotMovedBack(String),

    NotCreated,
    Starting,
    Toleration(Duration),
    Gate,
    Noticing,

    /// The scheduler or the kubelet cannot start a Pod. Holds the id of the reason, and a name that it mentions.
    Pending(&'static str, String),
    Daemon,
    /// The `nodeName` of its template sends each replacement to this failed node.
    Pinned(String),
    NeverEvicted,
    GateClosed,
    AllZonesDown,
    /// This Pod of a StatefulSet, or of a rollout with the Recreate strategy, stays Terminating.
    Terminating(String),
    JobFailed,
    /// The Pod's controller is not simulated.
    Operator,
    /// The dump does not have enough of the workload to simulate its controller.
    Incomplete,
    NoController,
}

impl Cause {
    /// Whether this is one of the waits between a failure and an eviction.
    pub fn is_wait(&self) -> bool {
        matches!(
            self,
            Cause::Noticing | Cause::Gate | Cause::GateClosed | Cause::AllZonesDown | Cause::Toleration(_)
        )
    }

    /// Whether no timer ends it.
    pub fn can_last(&self) -> bool {
        *self > Cause::Noticing
    }

    pub(super) fn of_missing_pod(kind: &str) -> Self {
        match kind {
            "Pod" => Cause::NoController,
            _ if SIMULATED_KINDS.iter().any(|known| known.1 == kind) => Cause::NotCreated,
            _ => Cause::Operator,
        }
    }

    /// Why a Pod of a workload of this kind does not work. [`Cause::of_pending_pod`] completes a [`Cause::Pending`].
    pub(super) fn of_pod(
        world: &World,
        nodes: &NodeStates,
        members: &Members<'_>,
        kind: &str,
        pod: &Object,
    ) -> Self {
        let (name, cluster) = (node_of(pod), world.cluster());
        let is_down = nodes.state(name) == NodeState::Down;
        if is_down
            && pod.meta.is_deleting()
            && (kind == "StatefulSet" || members.waits_to_recreate(world, pod))
        {
            return Cause::Terminating(cluster.names.text(pod.meta.name).to_owned());
        } else if !is_active(pod) || nodes.state(name) == NodeState::Deleted {
            return Cause::of_missing_pod(kind);
        }
        let Some(node) = nodes
            .get(name)
            .filter(|node| is_down || !is_ready(&node.facts) && !nodes.has_returned(name))
        else {
            return match world.is_start_blocked(pod) && !world.awaits_containers(pod) {
                true => Cause::Pending("", String::new()),
                false => Cause::Starting,
            };
        };
        let taints = Vec::from_iter(
            node.facts
                .taints
                .iter()
                .copied()
                .filter(|taint| taint.effect == Name::NO_EXECUTE),
        );
        let zone = world
            .nodes()
            .and_then(|nodes| nodes.lifecycle()?.zone(node.zone_key));
        let is_closed = zone
            .and_then(|zone| zone.queue.as_ref())
            .is_some_and(|queue| matches!(queue.limiter(), Limiter::Never));
        let has_passed_gate = taints
            .iter()
            .any(|taint| [Name::TAINT_UNREACHABLE, Name::TAINT_NOT_READY].contains(&taint.key));
        if kind == "DaemonSet" {
            Cause::Daemon
        } else if members.is_pinned_replacement(pod) {
            Cause::Pinned(cluster.names.text(name).to_owned())
        } else if is_ready(&node.facts) {
            Cause::Noticing
        } else if has_passed_gate {
            let tolerations = match &pod.facts {
                Facts::Pod(facts) if let Some(detail) = &facts.detail => &detail.tolerations[..],
                _ => &[],
            };
            let duration = tolerated_for(
                tolerations,
                &taints,
                names_if_comparison_operators_enabled(cluster),
            )
            .unwrap_or_default();
            if duration < Duration::ZERO {
                Cause::NeverEvicted
            } else {
                Cause::Toleration(duration)
            }
        } else if !is_closed {
            Cause::Gate
        } else if zone.is_some_and(|zone| zone.state == Some(ZoneState::FullDisruption))
            && world.config().nodes.flags.eviction_rate.get() > 0.0
        {
            Cause::AllZonesDown
        } else {
            Cause::GateClosed
        }
    }

    pub(super) fn of_missing_configuration(world: &World, pod: &Object) -> Option<Self> {
        Some(Cause::of_missing_object(
            world,
            "configuration",
            world.missing_configuration(pod)?,
        ))
    }

    pub(super) fn of_missing_object(world: &World, id: &'static str, key: ObjectKey) -> Self {
        let cluster = world.cluster();
        let [kind, name] = [cluster.kinds.get(key.kind).kind, key.name].map(|name| cluster.names.text(name));
        Cause::Pending(id, format!("{kind} {name}"))
    }

    pub(crate) fn of_requirement(missing: MissingRequirement) -> Option<Self> {
        Some(match missing {
            MissingRequirement::Configuration(object) => Cause::Pending("configuration", object),
            MissingRequirement::Storage(object) => Cause::Pending("missing-storage", object),
            MissingRequirement::Claim(claim) => Cause::Pending("claim", claim),
            MissingRequirement::VolumeFor(claim) => Cause::Pending("missing-volume", claim),
            MissingRequirement::Resource(resource) => Cause::Pending("missing-resource", resource),
            MissingRequirement::NodeLabel(label) => Cause::Pending("missing-label", label),
            MissingRequirement::VolumeLabel(label) => Cause::Pending("missing-volume-label", label),
            MissingRequirement::SpreadKey(key) => Cause::Pending("missing-spread-key", key),
            MissingRequirement::AffinityKey(key) => Cause::Pending("missing-affinity-key", key),
        })
    }

    /// What the cluster lacks, or else the reason of the node that passes the most filters.
    pub(super) fn of_pending_pod(world: &World, nodes: &NodeStates, pod: &Object) -> Self {
        let missing = world.missing_requirements(&[pod.key()]).pop().flatten();
        if let Some(cause) = missing.and_then(Cause::of_requirement) {
            return cause;
        }
        let failures = match node_of(pod) {
            Name::EMPTY => world.filter_failures(&[pod]).concat(),
            _ => Vec::new(),
        };
        let reasons = failures.iter().flatten().map(|failure| match *failure {
            FilterFailure::NodeAffinity => (1, "selector", Name::EMPTY),
            FilterFailure::HostPort => (2, "port", Name::EMPTY),
            FilterFailure::Insufficient(resource) | FilterFailure::ExceedsNode(resource) => {
                (3, "room", resource)
            }
            FilterFailure::VolumeAffinity | FilterFailure::VolumeZone => (4, "volume", Name::EMPTY),
            FilterFailure::VolumeBinding(claim) => (4, "missing-volume", claim),
            FilterFailure::SpreadLabel => (5, "spread-label", Name::EMPTY),
            FilterFailure::Spread(Name::EMPTY) => (6, "spread-domains", Name::EMPTY),
            FilterFailure::Spread(domain) if nodes.is_unavailable(domain) => (6, "spread-failed", domain),
            FilterFailure::Spread(domain) => (6, "spread", domain),
            FilterFailure::PodAffinity => (7, "affinity", Name::EMPTY),
            FilterFailure::PodAntiAffinity | FilterFailure::ExistingAntiAffinity => {
                (8, "anti-affinity", Name::EMPTY)
            }
            _ => (0, "taints", Name::EMPTY),
        });
        let reason = reasons
            .max_by_key(|reason| reason.0)
            .filter(|_| !failures.iter().any(Vec::is_empty));
        let (_, id, name) = reason.unwrap_or_else(|| {
            match world
                .pending_pods()
                .iter()
                .find(|pending| pending.0 == pod.key())
                .map(|pending| pending.1)
            {
                Some(PendingReason::ClaimGone(claim) | PendingReason::ClaimTerminating(claim)) => {
                    (0, "claim", claim.name)
                }
                Some(PendingReason::VolumeAttached) => (0, "attached", Name::EMPTY),
                Some(PendingReason::Unschedulable) => (0, "unbound", Name::EMPTY),
                _ => (0, "unready", Name::EMPTY),
            }
        });
        Cause::Pending(id, world.cluster().names.text(name).to_owned())
    }
}
