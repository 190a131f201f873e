//! Tells which runs follow the rules of earlier releases.
//!
//! No object is whole in such a run, and an absent object is missing only if the run has deleted it. Controllers ask
//! those two questions, so most of them need not know about this module.

use crate::model::{Config, ControllerId, ControllerSet};

#[doc(hidden)]
impl Config {
    /// Whether the cluster is neither authored nor a snapshot.
    pub fn is_long_form(&self) -> bool {
        !self.start.is_authored && !self.is_snapshot()
    }

    /// Whether the run follows the earlier rules. The long form always does, and a snapshot does for as long as a
    /// forecast covers its changes.
    pub fn is_legacy(&self) -> bool {
        !self.start.is_authored && !self.start.has_resumed
    }

    /// The controllers that the input lists. A file without `controllers` and a `#v1/` link list none.
    pub fn listed_controllers(&self) -> Option<ControllerSet> {
        let is_listed = self.start.lists_controllers || self.controllers != ControllerSet::BASIC;
        (is_listed && !self.start.without_reconcilers).then_some(self.controllers)
    }

    /// Disables the reconcilers. Also unsets the delay of a pod's start if it has its default value and no other
    /// controller creates pods. `#v1/` links refer to actions by index, so they must be replayed without the actions of
    /// reconcilers.
    pub fn disable_reconcilers(&mut self) {
        if self.reconcilers_create_pods() && !self.manages_replica_sets() {
            self.latency
                .pod_start
                .take_if(|delay| *delay == Config::DEFAULT_POD_START);
        }
        self.start.without_reconcilers = true;
    }
}

impl ControllerSet {
    /// Whether this set is equivalent to `*`. Earlier releases had fewer controllers, and their links list them by name.
    pub(crate) fn is_wildcard(self) -> bool {
        let up_to = |last| ControllerSet::all().iter().filter(move |id| *id <= last);
        self == Self::all()
            || [ControllerId::ApiServiceAvailability, ControllerId::CronJob]
                .into_iter()
                .any(|last| self.iter().eq(up_to(last)))
    }
}
