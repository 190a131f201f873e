//! Former names of items in [`crate::nodes`].

use crate::nodes::{Mark, NodeStateFlags, evicted_pod_node, zone_state_label};
use kubeloupe_core::model::{Effect, ZoneState};
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::World;
use kubeloupe_formats::catalogue::Lang;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeStateFlags`")]
pub use crate::nodes::NodeStateFlags as Bits;

impl NodeStateFlags {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_world`")]
    pub fn of(world: &World, name: Name, draining: bool, skipped: bool) -> Option<Self> {
        Self::from_world(world, name, draining, skipped)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `DEGRADED`")]
    pub const LAMED: u16 = Self::DEGRADED;
}

impl Mark {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `symbol`")]
    pub fn sign(self) -> &'static str {
        self.symbol()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `zone_state_label`")]
pub fn zone_state(lang: Lang, state: Option<ZoneState>) -> &'static str {
    zone_state_label(lang, state)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `evicted_pod_node`")]
pub fn evicted_from(effect: &Effect) -> Option<Name> {
    evicted_pod_node(effect)
}
