//! The queue and worker bookkeeping that all workload controllers share.

use super::{ResponseBatch, SyncContext};
use crate::model::{Cluster, Digester, Request, Response};
use crate::object::{Name, Names, Time};
use crate::queue::{QueueConfig, RateLimited, WorkQueue};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// A controller's work queue and the syncs that its workers have in flight. `S` is the state of one sync.
#[derive(Clone, Debug)]
pub(super) struct SyncQueue<S> {
    pub(super) queue: WorkQueue<Name>,
    /// By worker number.
    pub(super) in_flight: BTreeMap<u32, InFlightSync<S>>,
}

#[derive(Clone, Debug)]
pub(super) struct InFlightSync<S> {
    pub(super) key: Name,
    /// The current batch of concurrent requests.
    pub(super) requests: Vec<Request>,
    /// The responses received so far for the current batch.
    pub(super) responses: Vec<Response>,
    pub(super) state: S,
}

impl<S> SyncQueue<S> {
    pub(super) fn new(config: QueueConfig) -> Self {
        SyncQueue {
            queue: WorkQueue::new(config),
            in_flight: BTreeMap::new(),
        }
    }

    pub(super) fn start(&mut self, worker: u32, key: Name, state: S) {
        let sync = InFlightSync {
            key,
            requests: Vec::new(),
            responses: Vec::new(),
            state,
        };
        self.in_flight.insert(worker, sync);
    }

    pub(super) fn key(&self, worker: u32) -> Option<Name> {
        self.in_flight.get(&worker).map(|sync| sync.key)
    }

    /// The worker's first request that has no response yet.
    pub(super) fn request(&self, worker: u32) -> Option<&Request> {
        let sync = self.in_flight.get(&worker)?;
        sync.requests.get(sync.responses.len())
    }

    /// Ends the worker's sync and requeues its key with rate limiting.
    pub(super) fn retry(&mut self, worker: u32, key: Name, now: Time) -> RateLimited {
        self.in_flight.remove(&worker);
        let rate_limited = self.queue.add_rate_limited(key, now);
        self.queue.done(key);
        rate_limited
    }

    /// Ends the worker's sync and resets the failure count of its key.
    pub(super) fn forget(&mut self, worker: u32, key: Name) {
        self.in_flight.remove(&worker);
        self.queue.forget(key);
        self.queue.done(key);
    }

    /// Adds the worker and key of each in-flight sync to a digest (a hash of the simulation's state), followed by whatever
    /// `digest_sync` adds.
    pub(super) fn digest_in_flight(
        &self,
        names: &Names,
        digester: &mut Digester,
        digest_sync: impl Fn(&InFlightSync<S>, &mut Digester),
    ) {
        for (&worker, sync) in &self.in_flight {
            digester.number(u64::from(worker));
            digester.name(names, sync.key);
            digest_sync(sync, digester);
        }
    }
}

/// The state of a sync that is rerun through a [`SyncContext`]. `I` is the input that it captured at its start.
#[derive(Clone, Debug)]
pub(super) struct Replay<I> {
    input: I,
    start_time: Time,
    batches: Vec<ResponseBatch>,
    /// The number of actions that earlier runs emitted.
    emitted_count: usize,
}

impl<I> Replay<I> {
    pub(super) fn new(input: I, start_time: Time) -> Self {
        Replay {
            input,
            start_time,
            batches: Vec::new(),
            emitted_count: 0,
        }
    }

    pub(super) fn digest(&self, digester: &mut Digester) {
        digester.signed(self.start_time.0);
        digester.number(self.batches.len() as u64);
    }
}

impl<I> SyncQueue<Replay<I>> {
    /// Records a response. Returns whether it completes the worker's batch, so that the sync can resume.
    pub(super) fn receive(&mut self, worker: u32, response: Response, now: Time) -> bool {
        let Some(sync) = self.in_flight.get_mut(&worker) else {
            return false;
        };
        sync.responses.push(response);
        let is_complete = sync.responses.len() >= sync.requests.len();
        if is_complete {
            let responses = core::mem::take(&mut sync.responses);
            sync.state.batches.push(ResponseBatch { responses, at: now });
        }
        is_complete
    }

    /// Runs the worker's sync from the start until it ends or needs more responses. Returns its key, the time of its
    /// last response (or its start time if it has none), and the actions that no earlier run emitted.
    pub(super) fn run<A>(
        &mut self,
        cluster: &mut Cluster,
        worker: u32,
        sync_fn: impl FnOnce(&mut SyncContext<'_, A>, &I),
    ) -> Option<(Name, Time, Vec<A>)> {
        let sync = self.in_flight.get_mut(&worker)?;
        let replay = &mut sync.state;
        let mut cx = SyncContext::new(cluster, replay.start_time, &replay.batches);
        sync_fn(&mut cx, &replay.input);
        let now = cx.now();
        let output = cx.finish();
        // `wanted` holds the requests to send next, and `deeds` all actions since the start of the sync.
        sync.requests = output.wanted;
        let actions: Vec<A> = output.deeds.into_iter().skip(replay.emitted_count).collect();
        replay.emitted_count += actions.len();
        Some((sync.key, now, actions))
    }
}
