//! A node's state as bit flags, and its *mark*: the one state that a drawing shows for it.

use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;

/// The state of a node at one time. The lowest two bits hold its Ready status, and the associated constants name the
/// other bits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct NodeStateFlags(pub u16);

/// The one state that is drawn for a node. If several apply, the later variant takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Mark {
    Ready,
    /// Ready, but excluded from its zone's health by the `exclude-disruption` label (K-16).
    Excluded,
    /// Still Ready in the API server, but the kubelet sends no heartbeats.
    Silent,
    /// Skipped by the last health check, because the Lease cache is stale.
    Skipped,
    /// The kubelet reports that the node is not ready.
    NotReady,
    /// The controller has set Ready to Unknown.
    Unknown,
    /// Tainted with `NoExecute`, so the `tolerationSeconds` of its Pods are counting down.
    Tainted,
    /// Pods are being evicted from the node.
    Draining,
    /// The Node was deleted, or has not been created yet.
    Absent,
}

const STATUS_MASK: u16 = 0b11;

/// The taints that follow from a node's conditions, or from its cordon.
const MANAGED_TAINTS: [Name; 7] = [
    Name::TAINT_NOT_READY,
    Name::TAINT_UNREACHABLE,
    Name::TAINT_MEMORY_PRESSURE,
    Name::TAINT_DISK_PRESSURE,
    Name::TAINT_PID_PRESSURE,
    Name::TAINT_NETWORK_UNAVAILABLE,
    Name::TAINT_UNSCHEDULABLE,
];

/// A node's other taints, as kubectl writes them.
pub(super) fn custom_taints(world: &World, node: &Object) -> Vec<String> {
    let Facts::Node(facts) = &node.facts else {
        return Vec::new();
    };
    let taints = facts
        .taints
        .iter()
        .filter(|taint| !MANAGED_TAINTS.contains(&taint.key));
    Vec::from_iter(taints.map(|taint| {
        match [taint.key, taint.value, taint.effect].map(|name| world.cluster().names.text(name)) {
            [key, "", effect] => format!("{key}:{effect}"),
            [key, value, effect] => format!("{key}={value}:{effect}"),
        }
    }))
}

impl NodeStateFlags {
    /// The kubelet sends no heartbeats.
    pub const SILENT: u16 = 1 << 2;
    /// The node has the `unreachable` or `not-ready` taint with the effect `NoExecute`.
    pub const TAINTED: u16 = 1 << 3;
    /// Pods were evicted from the node.
    pub(crate) const DRAINING: u16 = 1 << 4;
    /// The node is excluded from its zone's health.
    pub const EXCLUDED: u16 = 1 << 5;
    /// The last health check skipped the node.
    pub const SKIPPED: u16 = 1 << 6;
    /// The kubelet does not renew its Lease or does not update its status, or its clock is behind.
    pub const DEGRADED: u16 = 1 << 7;
    /// The Node does not exist.
    pub const ABSENT: u16 = 1 << 8;
    /// The node is unschedulable.
    pub const CORDONED: u16 = 1 << 9;
    pub const MEMORY_PRESSURE: u16 = 1 << 10;

    /// The state of a node and its kubelet. `has_evicted_pods` is whether Pods were evicted from it, and `is_skipped`
    /// whether the last health check skipped it.
    pub fn from_world(world: &World, name: Name, has_evicted_pods: bool, is_skipped: bool) -> Option<Self> {
        let (kind, namespace) = (world.nodes()?.kinds().node, Name::EMPTY);
        let stored_flags = NodeStateFlags::from_node(world.api().get(&ObjectKey {
            kind,
            namespace,
            name,
        })?);
        let kubelet = world.nodes()?.kubelets()?.get(name)?;
        // The kubelet does not renew its Lease or does not post its status, or its clock is behind.
        let is_degraded = !kubelet.renews || !kubelet.posts || kubelet.behind != Duration::ZERO;
        let flags = stored_flags
            .with(
                NodeStateFlags::SILENT,
                kubelet.down || !(kubelet.renews || kubelet.posts),
            )
            .with(NodeStateFlags::DEGRADED, is_degraded)
            .with(
                NodeStateFlags::DRAINING,
                has_evicted_pods && stored_flags.has(NodeStateFlags::TAINTED),
            )
            .with(NodeStateFlags::SKIPPED, is_skipped);
        Some(flags)
    }

    /// Returns the flags that can be derived from the Node object alone.
    pub(crate) fn from_node(node: &Object) -> Self {
        let excluded = node
            .meta
            .labels
            .iter()
            .any(|label| label.0 == Name::EXCLUDE_DISRUPTION);
        let Facts::Node(facts) = &node.facts else {
            return NodeStateFlags::of_status(None).with(NodeStateFlags::EXCLUDED, excluded);
        };
        let tainted = [Name::TAINT_UNREACHABLE, Name::TAINT_NOT_READY]
            .into_iter()
            .any(|key| facts.has_taint(key, Name::NO_EXECUTE));
        NodeStateFlags::of_status(facts.condition(Name::READY).map(|ready| ready.status))
            .with(NodeStateFlags::TAINTED, tainted)
            .with(NodeStateFlags::CORDONED, facts.unschedulable)
            .with(
                NodeStateFlags::MEMORY_PRESSURE,
                facts
                    .condition(Name::MEMORY_PRESSURE)
                    .is_some_and(|pressure| pressure.status == ConditionStatus::True),
            )
            .with(NodeStateFlags::EXCLUDED, excluded)
    }

    /// The mark that the node would have if only its Ready condition were considered.
    pub fn status_mark(self) -> Mark {
        NodeStateFlags(self.0 & STATUS_MASK).mark()
    }

    /// The accessible name of a node.
    pub fn describe(self, lang: Lang, name: &str) -> String {
        let secondary_marks = [
            (NodeStateFlags::SILENT, Mark::Silent),
            (NodeStateFlags::EXCLUDED, Mark::Excluded),
            (NodeStateFlags::SKIPPED, Mark::Skipped),
        ];
        let secondary_marks = secondary_marks
            .into_iter()
            .filter(|&(bit, mark)| self.has(bit) && mark != self.mark());
        let mut labels = vec![self.mark().label(lang)];
        labels.extend(secondary_marks.map(|(_, mark)| mark.label(lang)));
        labels.extend(
            self.has(NodeStateFlags::CORDONED)
                .then(|| tr!(lang, eviction_node_cordoned)),
        );
        labels.extend(
            (self.has(NodeStateFlags::DEGRADED) && !self.has(NodeStateFlags::SILENT))
                .then(|| tr!(lang, nodes_mark_degraded)),
        );
        tr!(
            lang,
            nodes_name_with_detail,
            name = name,
            detail = labels.join(", ")
        )
    }

    /// Returns flags that hold only this Ready status.
    pub(crate) fn of_status(status: Option<ConditionStatus>) -> Self {
        NodeStateFlags(match status {
            Some(ConditionStatus::True) => 0,
            Some(ConditionStatus::False) => 1,
            Some(ConditionStatus::Unknown) => 2,
            None => 3,
        })
    }

    /// Returns a copy with `bit` set if `condition` is true. A bit that is already set stays set.
    #[must_use]
    pub fn with(self, bit: u16, condition: bool) -> Self {
        NodeStateFlags(if condition { self.0 | bit } else { self.0 })
    }

    /// Whether this bit is set.
    pub fn has(self, bit: u16) -> bool {
        self.0 & bit != 0
    }

    /// Whether Ready is True.
    pub fn is_ready(self) -> bool {
        self.0 & STATUS_MASK == 0
    }

    /// Whether the node has a fault that it can recover from.
    pub fn is_faulty(self) -> bool {
        self.has(Self::SILENT | Self::DEGRADED) || self.status_mark() == Mark::NotReady
    }

    /// Returns the mark with the highest precedence that applies.
    pub fn mark(self) -> Mark {
        if self.has(Self::ABSENT) {
            Mark::Absent
        } else if self.has(Self::DRAINING) {
            Mark::Draining
        } else if self.has(Self::TAINTED) {
            Mark::Tainted
        } else if self.0 & STATUS_MASK >= 2 {
            Mark::Unknown
        } else if self.0 & STATUS_MASK == 1 {
            Mark::NotReady
        } else if self.has(Self::SKIPPED) {
            Mark::Skipped
        } else if self.has(Self::SILENT) {
            Mark::Silent
        } else if self.has(Self::EXCLUDED) {
            Mark::Excluded
        } else {
            Mark::Ready
        }
    }
}

impl Mark {
    /// All marks, in order of increasing precedence.
    pub const ALL: [Mark; 9] = [
        Mark::Ready,
        Mark::Excluded,
        Mark::Silent,
        Mark::Skipped,
        Mark::NotReady,
        Mark::Unknown,
        Mark::Tainted,
        Mark::Draining,
        Mark::Absent,
    ];

    /// Returns the label in legends.
    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Mark::Ready => "Ready",
            Mark::Excluded => tr!(lang, nodes_mark_excluded),
            Mark::Silent => tr!(lang, nodes_mark_silent),
            Mark::Skipped => tr!(lang, nodes_mark_skipped),
            Mark::NotReady => "NotReady",
            Mark::Unknown => "Unknown",
            Mark::Tainted => tr!(lang, nodes_mark_tainted),
            Mark::Draining => tr!(lang, nodes_mark_evicted),
            Mark::Absent => tr!(lang, nodes_mark_absent),
        }
    }

    /// Returns the CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Mark::Ready => "ready",
            Mark::Excluded => "excluded",
            Mark::Silent => "silent",
            Mark::Skipped => "skipped",
            Mark::NotReady => "not-ready",
            Mark::Unknown => "unknown",
            Mark::Tainted => "tainted",
            Mark::Draining => "draining",
            Mark::Absent => "absent",
        }
    }

    /// Returns the symbol in the node's tile, which identifies the mark without colour.
    pub fn symbol(self) -> &'static str {
        match self {
            Mark::Ready => "",
            Mark::Excluded => "–",
            Mark::Silent => "?",
            Mark::Skipped => "≈",
            Mark::NotReady => "○",
            Mark::Unknown => "!",
            Mark::Tainted => "✕",
            Mark::Draining => "◔",
            Mark::Absent => "",
        }
    }
}
