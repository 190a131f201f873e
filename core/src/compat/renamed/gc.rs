//! Former names of items in [`crate::gc`].

use crate::gc::{
    DeletableResources, Discovery, DotNode, GarbageCollector, GcContext, Graph, Node, Resource, ResourceSync,
    connected_nodes,
};
use crate::model::{Identity, NodeId, Response, ResyncOutcome, WorkerId};
use crate::object::{Name, Names, Time};
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `GraphViolation`")]
pub use crate::gc::GraphViolation as BrokenGraph;

#[doc(hidden)]
#[deprecated(note = "renamed to `ResyncOutcome`")]
pub use crate::model::ResyncOutcome as Round;

impl GarbageCollector {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `backoff_until`")]
    pub fn wait(&self, worker: WorkerId) -> Option<Time> {
        self.backoff_until(worker)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_busy`")]
    pub fn is_at_work(&self) -> bool {
        self.is_busy()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `handle_response`")]
    pub fn answer(&mut self, worker: WorkerId, response: &Response, cx: &mut GcContext) {
        self.handle_response(worker, response, cx);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `dependents_to_orphan`")]
    pub fn orphaning(&self, worker: WorkerId) -> &[Identity] {
        self.dependents_to_orphan(worker)
    }
}

impl Graph {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `allocated_nodes`")]
    pub fn kept_nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.allocated_nodes()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `allocated_len`")]
    pub fn kept(&self) -> usize {
        self.allocated_len()
    }
}

impl ResourceSync {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `start_round_if_due`")]
    pub fn round(
        &mut self,
        names: &Names,
        discovered: &DeletableResources,
        is_mapped: impl FnMut(Resource) -> bool,
        now: Time,
    ) -> ResyncOutcome {
        self.start_round_if_due(names, discovered, is_mapped, now)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `monitor_wait_deadline`")]
    pub fn waits_until(&self) -> Option<Time> {
        self.monitor_wait_deadline()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `poll_monitors`")]
    pub fn look(&mut self, now: Time) -> ResyncOutcome {
        self.poll_monitors(now)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_resyncing`")]
    pub fn is_unfinished(&self) -> bool {
        self.is_resyncing()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `DeletableResources`")]
pub type Deletable = DeletableResources;

impl DeletableResources {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_discovery`")]
    pub fn of(names: &Names, discovery: &Discovery) -> Self {
        Self::from_discovery(names, discovery)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `connected_nodes`")]
pub fn reached_from<'a>(nodes: &'a [DotNode], uids: &[Name]) -> Vec<&'a DotNode> {
    connected_nodes(nodes, uids)
}
