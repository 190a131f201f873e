//! The reasons for which the scheduler rejects a node.

use crate::object::{Name, Names};
use alloc::format;
use alloc::string::String;

/// Why a filter rejects a node for a pod. The variants are in the order in which the filters run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FilterFailure {
    /// The pod's node affinity names another node, as that of a DaemonSet's pod does.
    OtherNode,
    Cordoned,
    Taint,
    NodeAffinity,
    HostPort,
    /// The node has too little of this resource left.
    Insufficient(Name),
    /// The request for this resource would not fit on the empty node either.
    ExceedsNode(Name),
    VolumeAffinity,
    /// The node can reach no Available volume that matches the claim with this name.
    VolumeBinding(Name),
    /// The node does not match the zone or region label of a volume.
    VolumeZone,
    /// The node lacks the topology key of a spread constraint.
    SpreadLabel,
    /// The pod would exceed `maxSkew`. Holds the emptiest domain, or no name if `minDomains` is not met.
    Spread(Name),
    PodAffinity,
    PodAntiAffinity,
    /// The anti-affinity of another pod.
    ExistingAntiAffinity,
}

impl FilterFailure {
    /// The reason in a `FailedScheduling` Event.
    pub fn message(self, names: &Names) -> String {
        let predicate = match self {
            Self::Insufficient(name) | Self::ExceedsNode(name) => {
                return match names.text(name) {
                    "pods" => "Too many pods".into(),
                    name => format!("Insufficient {name}"),
                };
            }
            Self::OtherNode => "didn't satisfy plugin(s) [NodeAffinity]",
            Self::Cordoned => "were unschedulable",
            Self::Taint => "had untolerated taint(s)",
            Self::NodeAffinity => "didn't match Pod's node affinity/selector",
            Self::HostPort => "didn't have free ports for the requested pod ports",
            Self::VolumeAffinity => "didn't match PersistentVolume's node affinity",
            Self::VolumeBinding(_) => "didn't find available persistent volumes to bind",
            Self::VolumeZone => "had no available volume zone",
            Self::SpreadLabel => "didn't match pod topology spread constraints (missing required label)",
            Self::Spread(_) => "didn't match pod topology spread constraints",
            Self::PodAffinity => "didn't match pod affinity rules",
            Self::PodAntiAffinity => "didn't match pod anti-affinity rules",
            Self::ExistingAntiAffinity => "didn't satisfy existing pods anti-affinity rules",
        };
        format!("node(s) {predicate}")
    }

    /// Whether removing pods can help. Upstream's status is then `Unschedulable`, and otherwise
    /// `UnschedulableAndUnresolvable`.
    pub fn is_resolvable(self) -> bool {
        matches!(
            self,
            Self::HostPort
                | Self::Insufficient(_)
                | Self::Spread(_)
                | Self::PodAntiAffinity
                | Self::ExistingAntiAffinity
        )
    }
}
