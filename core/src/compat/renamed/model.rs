//! Former names of items in [`crate::model`].

use crate::model::{
    Config, ControlleeExpectations, InjectedError, NodeFlags, Response, RestMapper, Rule, Watcher, ZoneState,
};
use crate::object::{ApiError, Cause, KindId, Name, Reason};
use crate::versions::Switches;
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `QueueReason`")]
pub use crate::model::QueueReason as Why;

#[doc(hidden)]
#[deprecated(note = "renamed to `WorkloadEffectKind`")]
pub use crate::model::WorkloadEffectKind as WorkloadWhat;

impl Config {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `set_default_pod_start`")]
    pub fn start_pods_by_default(&mut self) {
        self.set_default_pod_start()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `manages_replica_sets`")]
    pub fn makes_pods(&self) -> bool {
        self.manages_replica_sets()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `manages_revisions`")]
    pub fn keeps_histories(&self) -> bool {
        self.manages_revisions()
    }
}

impl Rule {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_reconciler_rule`")]
    pub fn is_of_reconciler(self) -> bool {
        self.is_reconciler_rule()
    }
}

impl Watcher {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_node_controller`")]
    pub fn is_of_nodes(self) -> bool {
        self.is_node_controller()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `InjectedError`")]
pub type Injected = InjectedError;

impl Response {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `failure_with_causes`")]
    pub fn refused_because(reason: Reason, causes: Vec<Cause>) -> Self {
        Self::failure_with_causes(reason, causes)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `failure`")]
    pub fn refused(reason: Reason) -> Self {
        Self::failure(reason)
    }
}

impl ApiError {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_response`")]
    pub fn of(response: &Response, kind: KindId, namespace: Name, name: Name) -> Option<ApiError> {
        Self::from_response(response, kind, namespace, name)
    }
}

impl NodeFlags {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `defaults_for`")]
    pub fn of(switches: Switches) -> Self {
        Self::defaults_for(switches)
    }
}

impl ZoneState {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_counts`")]
    pub fn of(ready: u32, not_ready: u32, flags: &NodeFlags) -> Self {
        Self::from_counts(ready, not_ready, flags)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ControlleeExpectations`")]
pub type Expected = ControlleeExpectations;

impl RestMapper {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `find_served`")]
    pub fn served(&self, api_version: Name, kind: Name) -> Option<KindId> {
        self.find_served(api_version, kind)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ResyncOutcome`")]
pub use crate::model::ResyncOutcome as Round;

#[doc(hidden)]
#[deprecated(note = "renamed to `ReferenceClassReason`")]
pub use crate::model::ReferenceClassReason as ClassReason;

#[doc(hidden)]
#[deprecated(note = "renamed to `ExpectationsCheck`")]
pub use crate::model::ExpectationsCheck as Verdict;
