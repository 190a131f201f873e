//! Why a workload lacks a working Pod.

use super::Wait;
use super::census::{Members, SIMULATED_KINDS, node_of};
use super::nodes::{NodeState, NodeStates, is_ready};
use kubeloupe_core::controllers::node_lifecycle::{
    Limiter, ZoneState, names_if_comparison_operators_enabled, tolerated_for,
};
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::object::{Duration, Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::admission::Refusal;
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
    /// After a longer wait, a replacement took this long to start.
    SlowStart(Box<Cause>, Duration),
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
            let is_stuck = world.is_start_blocked(pod) && !world.awaits_containers(pod);
            return if world.is_always_evicted(pod) && members.is_pinned_replacement(pod) {
                Cause::Pinned(cluster.names.text(name).to_owned())
            } else if is_stuck || Cause::of_failing_probe(world, pod).is_some() {
                Cause::Pending("", String::new())
            } else {
                Cause::Starting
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
        let (cluster, key) = (world.cluster(), world.missing_configuration(pod)?);
        let [kind, name] = [cluster.kinds.get(key.kind).kind, key.name].map(|name| cluster.names.text(name));
        Some(Cause::Pending("configuration", format!("{kind} {name}")))
    }

    /// Why the API server refuses the next Pod of a workload.
    pub(crate) fn of_refusal(world: &World, workload: &Object) -> Option<Self> {
        let (refusal, subject) = world.refusal_of(workload)?;
        let id = match refusal {
            Refusal::MissingObject(_) | Refusal::MissingParameter(_) => "refused-reference",
            Refusal::LimitRange | Refusal::DefaultBelowRequest => "refused-bounds",
            Refusal::PodSecurity => "refused-security",
            Refusal::MissingResources(_) => "refused-resources",
            Refusal::QuotaUsedUp(_) => "refused-quota",
        };
        Some(Cause::Pending(id, subject))
    }

    fn of_failing_probe(world: &World, pod: &Object) -> Option<Self> {
        world
            .cluster()
            .names
            .text(world.fields_json(pod))
            .contains("failingProbe\":\"")
            .then_some(())?;
        Some(Cause::Pending(
            "probe",
            world.fields(pod)["status"]["failingProbe"]
                .as_str()?
                .to_lowercase(),
        ))
    }

    /// What keeps the kubelet from starting a Pod, unless that is a missing object.
    pub(crate) fn of_obstacle(world: &World, pod: &Object, reason: PendingReason) -> Option<Self> {
        let text = |name| world.cluster().names.text(name).to_owned();
        Some(match reason {
            PendingReason::VolumeInUse(holder) => Cause::Pending("in-use", text(holder.name)),
            PendingReason::NodeMissing => Cause::Pending("missing-node", text(node_of(pod))),
            PendingReason::Other if world.is_always_evicted(pod) => {
                Cause::Pending("evicted", text(node_of(pod)))
            }
            PendingReason::KeyMissing => {
                let missing = world.missing_key(pod)?;
                Cause::Pending(
                    "missing-key",
                    format!("{} {}/{}", missing.kind, missing.name, missing.key),
                )
            }
            _ => return None,
        })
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
        let missing = || world.missing_requirements(&[pod.key()]).pop().flatten();
        if let Some(cause) = Cause::of_failing_probe(world, pod).or_else(|| Cause::of_requirement(missing()?))
        {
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
        let (id, name) = match reason {
            Some((_, id, name)) => (id, name),
            None => match world.pending_reason(pod) {
                Some(reason) if let Some(cause) = Cause::of_obstacle(world, pod, reason) => return cause,
                Some(PendingReason::ClaimGone(claim) | PendingReason::ClaimTerminating(claim)) => {
                    ("claim", claim.name)
                }
                Some(PendingReason::VolumeAttached) => ("attached", Name::EMPTY),
                Some(PendingReason::Unschedulable) => ("unbound", Name::EMPTY),
                _ if world.fields(pod)["spec"]["schedulingGates"][0].is_object() => ("unbound", Name::EMPTY),
                _ => ("unready", Name::EMPTY),
            },
        };
        Cause::Pending(id, world.cluster().names.text(name).to_owned())
    }
}
