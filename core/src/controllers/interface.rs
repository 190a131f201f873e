use crate::informer::{Delivery, Informers};
use crate::model::{
    Action, Actor, Cluster, Config, DueReason, Effects, InformerId, Item, QueueName, Request, Response,
    RestMapper, WatchEvent, WorkerId,
};
use crate::object::{Manifest, Name, Time};
use alloc::vec::Vec;

/// The parts of the [`World`](crate::sim::World) that a controller can access. The API server's storage is not one of
/// them.
pub(crate) struct Context<'a> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) config: &'a Config,
    pub(crate) now: Time,
    /// Receives the effects of the step.
    pub(crate) effects: &'a mut Effects,
    pub(crate) mapper: &'a RestMapper,
    pub(crate) informers: &'a Informers,
    /// The manifests that were written during the run, by UID.
    pub(crate) manifests: &'a crate::Map<Name, Manifest>,
}

/// A state machine that the world drives with watch events and time.
pub(crate) trait Controller {
    /// The informers to start with the controller.
    fn informers(&self, _cluster: &Cluster, _config: &Config) -> Vec<InformerId> {
        Vec::new()
    }

    /// Handles an event from one of the controller's informers. `relisted` means that a relist produced it.
    fn on_delivery(&mut self, _id: InformerId, _delivery: Delivery, _relisted: bool, _cx: &mut Context<'_>) {}

    /// Handles a write, for controllers whose watches are not simulated as separate steps. `is_initial` means that the
    /// object is part of the initial state.
    fn on_write(&mut self, _event: &WatchEvent, _is_initial: bool, _cx: &mut Context<'_>) {}

    /// Moves delayed items that are due into their queues.
    fn on_clock(&mut self, _cx: &mut Context<'_>) {}

    /// Discards the state that a restart of the controller manager loses.
    fn on_restart(&mut self, _cx: &mut Context<'_>) {}

    /// Up to `limit` timer-driven actions that are possible now, in the order in which
    /// [`Schedule::Fair`](crate::sim::Schedule::Fair) takes them.
    fn actions(&self, _now: Time, _limit: usize) -> Vec<Action> {
        Vec::new()
    }

    /// The next time after `now` at which the controller has work.
    fn deadline(&self, now: Time) -> Option<(Time, DueReason)>;

    /// Whether no timer or retry can change anything. `is_retry_futile` returns whether an item was already attempted
    /// since the last change to the cluster, so that a retry would have the same result.
    fn is_quiescent(&self, now: Time, is_retry_futile: &dyn Fn(&Item) -> bool) -> bool;
}

/// A controller whose syncs can be interleaved one API request at a time. The world schedules the workers of its
/// queues.
pub(crate) trait Workers: Controller {
    /// The identity under which the queue's workers make requests.
    fn actor(&self, queue: QueueName) -> Actor;

    /// The number of workers of the queue.
    fn concurrency(&self, queue: QueueName, config: &Config) -> u32;

    /// Whether a worker can take an item.
    fn has_work(&self, queue: QueueName) -> bool;

    /// The item at the head of the queue.
    fn peek(&self, queue: QueueName) -> Option<Item>;

    /// Takes the head of the queue and runs until the first request.
    fn start(&mut self, worker: WorkerId, cx: &mut Context<'_>);

    /// The request that the worker makes next.
    fn pending_request(&self, worker: WorkerId) -> Option<&Request>;

    /// Passes the response to the worker, which runs until its next request.
    fn resume(&mut self, worker: WorkerId, response: &Response, cx: &mut Context<'_>);

    /// The end of the worker's back-off within a sync.
    fn backoff_deadline(&self, _worker: WorkerId) -> Option<Time> {
        None
    }

    /// Whether the pending request is sent together with the previous one, and so adds no latency.
    fn is_batched(&self, _worker: WorkerId) -> bool {
        false
    }

    /// Whether a retry can have a different result when only time has passed.
    fn is_time_dependent(&self, _item: &Item) -> bool {
        false
    }
}

/// A callback that sends a request to the API server and returns the response.
pub(crate) type SendRequest<'a> = &'a mut dyn FnMut(Request) -> Response;
