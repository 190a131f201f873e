use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;

/// What is known of a node at one time.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Bits(pub u16);

/// What a node is drawn as. Where several things are true of it, the later one wins.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Mark {
    /// Ready.
    Ready,
    /// Ready, and left out of its zone's count (K-16).
    Excluded,
    /// Reported as Ready, but no heartbeat comes from it.
    Silent,
    /// Not looked at in the last pass: the lease cache is stale.
    Skipped,
    /// It says itself that it is not ready.
    NotReady,
    /// The controller has set Ready to Unknown.
    Unknown,
    /// Tainted NoExecute: the time of its pods' tolerations runs.
    Tainted,
    /// Its pods are being deleted.
    Draining,
    /// It was deleted, or is created later.
    Absent,
}

const STATUS: u16 = 0b11;

impl Bits {
    /// No heartbeat comes from its kubelet.
    pub const SILENT: u16 = 1 << 2;
    /// Tainted NoExecute.
    pub const TAINTED: u16 = 1 << 3;
    /// Pods of it were evicted.
    pub const DRAINING: u16 = 1 << 4;
    /// It is left out of its zone's count.
    pub const EXCLUDED: u16 = 1 << 5;
    /// It was skipped in the last pass.
    pub const SKIPPED: u16 = 1 << 6;
    /// Some of its heartbeats are missing or late.
    pub const LAMED: u16 = 1 << 7;
    /// The Node does not exist.
    pub const ABSENT: u16 = 1 << 8;

    /// The state of a node and its kubelet. `draining` is whether pods were evicted from it, and `skipped` whether the
    /// last health check skipped it.
    pub fn of(world: &World, name: Name, draining: bool, skipped: bool) -> Option<Self> {
        let (kind, namespace) = (world.nodes()?.kinds().node, Name::EMPTY);
        let stored = Bits::of_node(world.api().get(&ObjectKey {
            kind,
            namespace,
            name,
        })?);
        let kubelet = world.nodes()?.kubelets()?.get(name)?;
        let is_degraded = !kubelet.renews || !kubelet.posts || kubelet.behind != Duration::ZERO;
        let bits = stored
            .with(Bits::SILENT, kubelet.down || !(kubelet.renews || kubelet.posts))
            .with(Bits::LAMED, is_degraded)
            .with(Bits::DRAINING, draining && stored.has(Bits::TAINTED))
            .with(Bits::SKIPPED, skipped);
        Some(bits)
    }

    /// What the Node object alone shows.
    pub(crate) fn of_node(node: &Object) -> Self {
        let excluded = node
            .meta
            .labels
            .iter()
            .any(|label| label.0 == Name::EXCLUDE_DISRUPTION);
        let Facts::Node(facts) = &node.facts else {
            return Bits::of_status(None).with(Bits::EXCLUDED, excluded);
        };
        let tainted = [Name::TAINT_UNREACHABLE, Name::TAINT_NOT_READY]
            .into_iter()
            .any(|key| facts.has_taint(key, Name::NO_EXECUTE));
        Bits::of_status(facts.condition(Name::READY).map(|ready| ready.status))
            .with(Bits::TAINTED, tainted)
            .with(Bits::EXCLUDED, excluded)
    }

    /// The mark of the Ready condition alone.
    pub(crate) fn status(self) -> Mark {
        Bits(self.0 & STATUS).mark()
    }

    /// The accessible name of a node.
    pub fn describe(self, lang: Lang, name: &str) -> String {
        let hidden = [
            (Bits::SILENT, Mark::Silent),
            (Bits::EXCLUDED, Mark::Excluded),
            (Bits::SKIPPED, Mark::Skipped),
        ];
        let hidden = hidden
            .into_iter()
            .filter(|&(bit, other)| self.has(bit) && other != self.mark());
        let mut labels = vec![self.mark().label(lang)];
        labels.extend(hidden.map(|(_, other)| other.label(lang)));
        labels.extend(
            (self.has(Bits::LAMED) && !self.has(Bits::SILENT)).then(|| tr!(lang, nodes_mark_degraded)),
        );
        tr!(lang, nodes_described, name = name, marks = labels.join(", "))
    }

    /// The bits of this Ready condition alone.
    pub fn of_status(status: Option<ConditionStatus>) -> Self {
        Bits(match status {
            Some(ConditionStatus::True) => 0,
            Some(ConditionStatus::False) => 1,
            Some(ConditionStatus::Unknown) => 2,
            None => 3,
        })
    }

    /// With this bit set, if `is` so.
    #[must_use]
    pub fn with(self, bit: u16, is: bool) -> Self {
        Bits(if is { self.0 | bit } else { self.0 })
    }

    /// Whether this bit is set.
    pub fn has(self, bit: u16) -> bool {
        self.0 & bit != 0
    }

    /// Whether Ready is True.
    pub fn is_ready(self) -> bool {
        self.0 & STATUS == 0
    }

    /// What it is drawn as.
    pub fn mark(self) -> Mark {
        if self.has(Self::ABSENT) {
            Mark::Absent
        } else if self.has(Self::DRAINING) {
            Mark::Draining
        } else if self.has(Self::TAINTED) {
            Mark::Tainted
        } else if self.0 & STATUS >= 2 {
            Mark::Unknown
        } else if self.0 & STATUS == 1 {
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
    /// All of them, from well to unwell.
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

    /// Its label in legends.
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

    /// Its class in the style sheet.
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

    /// The sign in its cell: the shape tells it apart without colour.
    pub fn sign(self) -> &'static str {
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
