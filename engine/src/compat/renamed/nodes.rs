//! Former names of items in [`crate::nodes`].

use crate::nodes::{Mark, NodeStateFlags};

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeStateFlags`")]
pub use crate::nodes::NodeStateFlags as Bits;

impl NodeStateFlags {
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
