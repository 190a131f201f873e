//! Former names of items in [`crate::nodes`].

use crate::model::{Cluster, InformerId, NodeAction, NodeFault, PodId, WatchEvent, ZoneKey};
use crate::nodes::{
    Kubelets, NodeContext, NodeEnvironment, NodeLifecycle, NodeWrites, Nodes, RateLimitedQueue,
    TaintEviction, TryOutcome, UniqueQueue, names_if_comparison_operators_enabled,
};
use crate::object::{Duration, Name, Names, Object, Taint, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `TryOutcome`")]
pub use crate::nodes::TryOutcome as Turn;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeEnvironment`")]
pub type Surroundings<'a> = NodeEnvironment<'a>;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeWrites`")]
pub type Written = NodeWrites;

#[doc(hidden)]
#[deprecated(note = "renamed to `names_if_comparison_operators_enabled`")]
pub fn comparing(cluster: &Cluster) -> Option<&Names> {
    names_if_comparison_operators_enabled(cluster)
}

impl NodeLifecycle {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `halt_on_crash`")]
    pub fn strict(self) -> Self {
        self.halt_on_crash()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_pod_retry_time`")]
    pub fn next_due_pod(&self) -> Option<Time> {
        self.next_pod_retry_time()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `pod_queue_len`")]
    pub fn pods_waiting(&self) -> usize {
        self.pod_queue_len()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `unclaimed_nodes`")]
    pub fn unevaluated(&self) -> &[Arc<Object>] {
        self.unclaimed_nodes()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `node_names`")]
    pub fn listed(&self) -> &[Name] {
        self.node_names()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_pass_in_progress`")]
    pub fn is_passing(&self) -> bool {
        self.is_pass_in_progress()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `claimed_nodes`")]
    pub fn taken_up(&self) -> impl ExactSizeIterator<Item = &Arc<Object>> {
        self.claimed_nodes()
    }
}

impl Nodes {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `ready_actions`")]
    pub fn ready(&self, now: Time) -> impl Iterator<Item = NodeAction> {
        self.ready_actions(now)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_pass_time_and_count`")]
    pub fn passes(&self) -> (Time, u64) {
        self.next_pass_time_and_count()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `stalled_informers`")]
    pub fn stalled(&self) -> impl Iterator<Item = InformerId> {
        self.stalled_informers()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `change_count`")]
    pub fn changes(&self) -> u64 {
        self.change_count()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_ready_action`")]
    pub fn next_now(&self, now: Time) -> Option<NodeAction> {
        self.next_ready_action(now)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `apply_fault`")]
    pub fn fault(&mut self, node_fault: NodeFault, env: &mut NodeEnvironment<'_>) -> Vec<Name> {
        self.apply_fault(node_fault, env)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `node_if_down`")]
    pub fn silent_kubelet(&self, pod: &Object) -> Option<Name> {
        self.node_if_down(pod)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `observe_write`")]
    pub fn follow(&mut self, cluster: &Cluster, event: &WatchEvent, now: Time, loaded: bool) {
        self.observe_write(cluster, event, now, loaded)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_quiescent`")]
    pub fn is_at_rest(&self, now: Time) -> bool {
        self.is_quiescent(now)
    }
}

impl RateLimitedQueue {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `try_next`")]
    pub fn turn(&mut self, now: Time) -> TryOutcome {
        self.try_next(now)
    }
}

impl Kubelets {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `apply_fault`")]
    pub fn fault(
        &mut self,
        node_fault: NodeFault,
        nodes_in_zone: impl Fn(ZoneKey) -> Vec<Name>,
    ) -> Vec<Name> {
        self.apply_fault(node_fault, nodes_in_zone)
    }
}

impl UniqueQueue {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `processed_values`")]
    pub fn set_only(&self) -> impl Iterator<Item = Name> {
        self.processed_values()
    }
}

impl TaintEviction {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `deletion_count`")]
    pub fn deletions(&self) -> u64 {
        self.deletion_count()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `tainted_nodes`")]
    pub fn tainted(&self) -> impl Iterator<Item = (Name, &[Taint])> {
        self.tainted_nodes()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `queued_pods`")]
    pub fn pod_items(&self) -> impl ExactSizeIterator<Item = (PodId, Name)> {
        self.queued_pods()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `queued_nodes`")]
    pub fn node_items(&self) -> impl ExactSizeIterator<Item = Name> {
        self.queued_nodes()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `run_started_deletion`")]
    pub fn run_started(&mut self, cx: &mut NodeContext<'_>) -> Option<(PodId, Duration)> {
        self.run_started_deletion(cx)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `scheduled_deletions`")]
    pub fn due(&self) -> impl Iterator<Item = (Time, PodId)> {
        self.scheduled_deletions()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `started_deletions`")]
    pub fn started(&self) -> impl ExactSizeIterator<Item = PodId> {
        self.started_deletions()
    }
}
