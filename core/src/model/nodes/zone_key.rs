use super::flags::NodeFlags;
use crate::model::{Effects, LineValue, Rate};
use crate::object::{Name, Names, Object};
use alloc::string::String;
use core::cmp::Ordering;

/// The region and zone of a node, either of which may be empty (upstream: `GetZoneKey`, ZN-1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ZoneKey {
    pub region: Name,
    pub zone: Name,
}

impl ZoneKey {
    /// The zone of a node.
    pub fn of(node: &Object) -> Self {
        Self::of_labels(&node.meta.labels)
    }
}

#[doc(hidden)]
impl ZoneKey {
    /// Reads the key from a node's labels. The beta labels take precedence over the stable ones (ZN-1).
    pub fn of_labels(labels: &[(Name, Name)]) -> Self {
        let label_value = |key: Name| {
            let found = labels.iter().find(|&&(label, _)| label == key);
            found.map(|&(_, value)| value)
        };
        let beta_or_stable = |beta_key: Name, stable_key: Name| {
            label_value(beta_key)
                .or_else(|| label_value(stable_key))
                .unwrap_or(Name::EMPTY)
        };
        ZoneKey {
            region: beta_or_stable(Name::BETA_REGION_LABEL, Name::REGION_LABEL),
            zone: beta_or_stable(Name::BETA_ZONE_LABEL, Name::ZONE_LABEL),
        }
    }

    /// The key in upstream's format: `region:\0:zone`, or an empty string if both are empty.
    pub fn text(self, names: &Names) -> String {
        self.text_chars(names).collect()
    }

    /// Compares two keys by their [`text`](Self::text).
    pub fn compare(self, other: Self, names: &Names) -> Ordering {
        if self == other {
            return Ordering::Equal;
        }
        self.text_chars(names).cmp(other.text_chars(names))
    }

    fn text_chars(self, names: &Names) -> impl Iterator<Item = char> {
        let separator = if self == ZoneKey::default() { "" } else { ":\0:" };
        let parts = [names.text(self.region), separator, names.text(self.zone)];
        parts.into_iter().flat_map(str::chars)
    }
}

/// The health of a zone as of the last monitor pass, the periodic health check of all nodes (ZN-3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ZoneState {
    /// No pass has computed the state yet.
    Initial,
    /// Enough nodes are ready.
    Normal,
    /// At least three nodes are not ready, and their fraction has reached `unhealthy-zone-threshold`.
    PartialDisruption,
    /// No node is ready.
    FullDisruption,
    /// The empty string, which upstream can store for a zone in which the pass counted no node (ZN-12).
    Empty,
}

impl ZoneState {
    /// Upstream: `ComputeZoneState` (ZN-3). Like upstream, it compares the fraction with the threshold as `f32`.
    pub fn from_counts(ready: u32, not_ready: u32, flags: &NodeFlags) -> Self {
        Self::compute(ready, not_ready, flags, &mut Effects::off())
    }

    /// Like [`Self::from_counts`], and reports its lines.
    pub(crate) fn compute(ready: u32, not_ready: u32, flags: &NodeFlags, effects: &mut Effects) -> Self {
        let fraction = not_ready as f32 / (not_ready + ready) as f32;
        let threshold = flags.unhealthy_zone_threshold;
        effects.line("zone-ready", || LineValue::Count(ready.into()));
        effects.line("zone-not-ready", || LineValue::Count(not_ready.into()));
        effects.line("zone-share", || LineValue::Share(Rate::new(fraction)));
        let (line, state) = if effects.test("zone-down", ready == 0 && not_ready > 0) {
            ("zone-full", ZoneState::FullDisruption)
        } else if effects.test("zone-many", not_ready > 2)
            && effects.test_of("zone-threshold", fraction >= threshold.get(), || {
                LineValue::Share(threshold)
            })
        {
            ("zone-partial", ZoneState::PartialDisruption)
        } else {
            ("zone-normal", ZoneState::Normal)
        };
        effects.line(line, LineValue::default);
        state
    }

    /// Upstream's name for the state.
    pub fn text(self) -> &'static str {
        match self {
            ZoneState::Initial => "Initial",
            ZoneState::Normal => "Normal",
            ZoneState::PartialDisruption => "PartialDisruption",
            ZoneState::FullDisruption => "FullDisruption",
            ZoneState::Empty => "",
        }
    }
}
