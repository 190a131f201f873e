use super::{Action, Effect};
use crate::object::Time;
use alloc::vec::Vec;

/// An applied action and its effects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The index of the step, from 0.
    pub number: u64,
    /// The virtual time after the step.
    pub time: Time,
    pub action: Action,
    pub effects: Vec<Effect>,
}

/// Why an action cannot be applied now.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rejected {
    /// The informer does not exist, or has no pending event.
    NothingToDeliver,
    /// The graph builder has no queued change.
    NoGraphChange,
    /// The queue is empty, or its workers may not run yet.
    QueueEmpty,
    /// The worker does not exist, or its controller is disabled.
    NoSuchWorker,
    /// The worker is still processing an item.
    WorkerBusy,
    /// The worker has no pending request.
    NoCall,
    /// There is no future work to advance the clock to, or no resync with API discovery is due.
    NothingDue,
    /// The [`Agent`](super::Agent) has no work, or its timer has not expired.
    AgentIdle,
    /// The node controllers have no such work, or are disabled.
    NodesIdle,
    /// The request has a `JsonBody`, which this world cannot read. Use a scenario's world.
    NoBodyReader,
    /// The requested time is in the past.
    TimePassed,
}

impl core::fmt::Display for Rejected {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        core::fmt::Debug::fmt(self, f)
    }
}

impl core::error::Error for Rejected {}
