//! Tells which runs must take the steps that they took in earlier releases.
//!
//! No object is whole in such a run, and an absent object is missing only if the run has deleted it. Controllers ask
//! those two questions, so most of them need not know about this module.

use crate::model::Config;
use crate::versions::Overrides;

impl Overrides {
    pub(crate) fn is_legacy(&self) -> bool {
        !self.authored && !self.resumed
    }
}

impl Config {
    /// Whether a user wrote the initial objects, and they were applied to an empty cluster.
    #[doc(hidden)]
    pub fn is_authored(&self) -> bool {
        self.overrides.authored
    }

    /// Sets [`Config::is_authored`].
    #[doc(hidden)]
    pub fn set_authored(&mut self, is_authored: bool) {
        self.overrides.authored = is_authored;
    }

    /// Whether the cluster is neither authored nor a snapshot. Only stored input and the released API make such a one.
    #[doc(hidden)]
    pub fn is_long_form(&self) -> bool {
        !self.overrides.authored && !self.overrides.snapshot
    }

    /// Whether the run keeps its released steps. The long form always does, and a snapshot does for as long as a
    /// forecast covers its changes.
    #[doc(hidden)]
    pub fn is_legacy(&self) -> bool {
        self.overrides.is_legacy()
    }
}
