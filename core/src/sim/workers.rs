//! The worker pool that serves the controllers' queues. An attempt is one worker's processing of one item.

use super::world::AttemptKey;
use super::{Call, Effect, Effects, InjectedError, Item, QueueName, Rejected, WorkerId, World};
use crate::model::{Request, Response};
use crate::object::{Duration, Time};
use alloc::boxed::Box;

#[doc(hidden)]
impl World {
    /// Applies `Action::Take`.
    pub(super) fn apply_take(&mut self, worker: WorkerId, effects: &mut Effects) -> Result<(), Rejected> {
        let attempt = self.start_attempt(worker, effects)?;
        self.track_attempt(worker, attempt);
        Ok(())
    }

    /// Starts the worker on the head of its queue. Returns the item, its [`AttemptKey`] and the current value of
    /// `change_count`.
    fn start_attempt(
        &mut self,
        worker: WorkerId,
        effects: &mut Effects,
    ) -> Result<(Item, AttemptKey, u64), Rejected> {
        if worker.number >= self.workers(worker.queue) {
            return Err(Rejected::NoSuchWorker);
        }
        if self.pending_request(worker).is_some() {
            return Err(Rejected::WorkerBusy);
        }
        if !self.can_take(worker.queue) {
            return Err(Rejected::QueueEmpty);
        }
        let item = self
            .controllers
            .workers_for_queue(worker.queue)
            .peek(worker.queue)
            .ok_or(Rejected::QueueEmpty)?;
        let attempt = (item, self.attempt_key(&item), self.change_count);
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers
            .workers_for_queue_mut(worker.queue)
            .start(worker, &mut cx);
        if self.pending_request(worker).is_some() {
            self.throttle.reserve(worker, self.now, effects);
        }
        Ok(attempt)
    }

    /// Records the attempt as in flight if the worker has a pending request. Otherwise the attempt has ended. If
    /// nothing changed since it began, it had no effect and is added to `futile_attempts`.
    fn track_attempt(&mut self, worker: WorkerId, attempt: (Item, AttemptKey, u64)) {
        if self.pending_request(worker).is_some() {
            self.in_flight.insert(worker, attempt);
            return;
        }
        let (item, attempt_key, initial_change_count) = attempt;
        if self.change_count == initial_change_count
            && !self
                .controllers
                .workers_for_queue(worker.queue)
                .is_time_dependent(&item)
        {
            if let Some(attempts) = &mut self.futile_despite_schedule {
                attempts.insert(attempt_key);
            }
            self.futile_retries += u64::from(!self.futile_attempts.insert(attempt_key));
        }
    }

    /// Applies `Action::Call`: sends the worker's pending request and runs the worker until its next request.
    pub(super) fn apply_call(
        &mut self,
        worker: WorkerId,
        injected_error: Option<InjectedError>,
        effects: &mut Effects,
    ) -> Result<(), Rejected> {
        let was_throttled = self.throttle.waits_until(worker).is_some();
        self.send_pending_request(worker, injected_error, effects)?;
        if was_throttled {
            // The next request cannot be sent before this response arrives.
            self.throttle
                .delay_until(worker, self.now + self.config.latency.api);
        }
        if let Some(attempt) = self.in_flight.remove(&worker) {
            self.track_attempt(worker, attempt);
        }
        Ok(())
    }

    fn send_pending_request(
        &mut self,
        worker: WorkerId,
        injected_error: Option<InjectedError>,
        effects: &mut Effects,
    ) -> Result<(), Rejected> {
        let request = self.pending_request(worker).cloned().ok_or(Rejected::NoCall)?;
        let actor = self
            .controllers
            .workers_for_queue(worker.queue)
            .actor(worker.queue);
        self.throttle.mark_sent(worker);
        let response = match injected_error {
            None => self.call(actor, request, effects),
            Some(error) => {
                let response = Response::failure(error.reason);
                effects.push(|| {
                    Effect::Call(Box::new(Call {
                        by: actor,
                        request,
                        response: response.clone(),
                        injected: true,
                    }))
                });
                response
            }
        };
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers
            .workers_for_queue_mut(worker.queue)
            .resume(worker, &response, &mut cx);
        if self.pending_request(worker).is_some() {
            self.throttle.reserve(worker, self.now, effects);
        }
        Ok(())
    }

    /// Applies `Action::Attempt`: processes the head of the queue, then keeps the worker busy for the duration of its
    /// requests and back-offs. Stops early at a request that the client's rate limit delays.
    pub(super) fn run_attempt(&mut self, worker: WorkerId, effects: &mut Effects) -> Result<(), Rejected> {
        let attempt = self.start_attempt(worker, effects)?;
        let mut elapsed = Duration::ZERO;
        while self.pending_request(worker).is_some() {
            if self.throttle.waits_until(worker).is_some() {
                self.throttle.delay_until(worker, self.now + elapsed);
                break;
            }
            if let Some(unblock_time) = self.blocked_until(worker) {
                elapsed = elapsed.max(unblock_time - self.now);
            }
            // Concurrent requests add the latency only once.
            if !self
                .controllers
                .workers_for_queue(worker.queue)
                .is_batched(worker)
            {
                elapsed = Duration(elapsed.0.saturating_add(self.config.latency.api.0));
            }
            self.send_pending_request(worker, None, effects)?;
        }
        if self.pending_request(worker).is_none() && elapsed > Duration::ZERO {
            self.busy_until.insert(worker, self.now + elapsed);
        }
        self.track_attempt(worker, attempt);
        Ok(())
    }

    /// The request that the worker sends next, if it is in the middle of an attempt.
    pub(super) fn pending_request(&self, worker: WorkerId) -> Option<&Request> {
        if worker.queue == QueueName::GraphChanges {
            return None;
        }
        self.controllers
            .workers_for_queue(worker.queue)
            .pending_request(worker)
    }

    /// The end of the worker's back-off or rate limit delay, whichever is later.
    pub(super) fn blocked_until(&self, worker: WorkerId) -> Option<Time> {
        self.controllers
            .workers_for_queue(worker.queue)
            .backoff_deadline(worker)
            .max(self.throttle.waits_until(worker))
    }

    /// Whether a worker can take an item from the queue now.
    pub(super) fn can_take(&self, queue: QueueName) -> bool {
        let waits_for_discovery = matches!(queue, QueueName::AttemptToDelete | QueueName::AttemptToOrphan);
        self.controllers.workers_for_queue(queue).has_work(queue)
            && (!waits_for_discovery || self.discovery_state.workers_may_run(self.now))
    }

    /// The number of workers that serve the queue.
    pub fn workers(&self, queue: QueueName) -> u32 {
        self.controllers
            .workers_for_queue(queue)
            .concurrency(queue, &self.config)
    }
}
