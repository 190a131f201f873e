//! The worker pool that serves the controllers' queues. An attempt is one worker's processing of one item.

use super::world::AttemptKey;
use super::{Call, Effect, Effects, Injected, Item, QueueName, Rejected, WorkerId, World};
use crate::model::{Request, Response};
use crate::object::{Duration, Time};
use alloc::boxed::Box;

impl World {
    /// Applies `Action::Take`.
    pub(super) fn take_step(&mut self, worker: WorkerId, fx: &mut Effects) -> Result<(), Rejected> {
        let attempt = self.start_attempt(worker, fx)?;
        self.track_attempt(worker, attempt);
        Ok(())
    }

    /// Starts the worker on the head of its queue. Returns the item, its [`AttemptKey`] and the current value of
    /// `changes`.
    fn start_attempt(
        &mut self,
        worker: WorkerId,
        fx: &mut Effects,
    ) -> Result<(Item, AttemptKey, u64), Rejected> {
        if worker.number >= self.workers(worker.queue) {
            return Err(Rejected::NoSuchWorker);
        }
        if self.request(worker).is_some() {
            return Err(Rejected::WorkerBusy);
        }
        if !self.can_take(worker.queue) {
            return Err(Rejected::QueueEmpty);
        }
        let item = self
            .controllers
            .serving(worker.queue)
            .peek(worker.queue)
            .ok_or(Rejected::QueueEmpty)?;
        let attempt = (item, self.attempt_key(&item), self.changes);
        let (controllers, mut cx) = self.split(fx);
        controllers.serving_mut(worker.queue).start(worker, &mut cx);
        if self.request(worker).is_some() {
            self.throttle.claim(worker, self.now, fx);
        }
        Ok(attempt)
    }

    /// Records the attempt as in flight if the worker has a pending request. Otherwise the attempt has ended, and is
    /// recorded in `futile_attempts` if nothing changed since it began.
    fn track_attempt(&mut self, worker: WorkerId, attempt: (Item, AttemptKey, u64)) {
        if self.request(worker).is_some() {
            self.in_flight.insert(worker, attempt);
            return;
        }
        let (item, attempt_key, changes) = attempt;
        if self.changes == changes && !self.controllers.serving(worker.queue).is_time_dependent(&item) {
            self.futile_retries += u64::from(!self.futile_attempts.insert(attempt_key));
        }
    }

    /// Applies `Action::Call`: sends the worker's pending request and runs the worker until its next request.
    pub(super) fn call_step(
        &mut self,
        worker: WorkerId,
        answer: Option<Injected>,
        fx: &mut Effects,
    ) -> Result<(), Rejected> {
        let waited = self.throttle.waits_until(worker).is_some();
        self.worker_call(worker, answer, fx)?;
        if waited {
            // The next request cannot be sent before this response arrives.
            self.throttle
                .delay_until(worker, self.now + self.config.api_latency);
        }
        if let Some(attempt) = self.in_flight.remove(&worker) {
            self.track_attempt(worker, attempt);
        }
        Ok(())
    }

    fn worker_call(
        &mut self,
        worker: WorkerId,
        answer: Option<Injected>,
        fx: &mut Effects,
    ) -> Result<(), Rejected> {
        let request = self.request(worker).cloned().ok_or(Rejected::NoCall)?;
        let by = self.controllers.serving(worker.queue).actor(worker.queue);
        self.throttle.sent(worker);
        let response = match answer {
            None => self.call(by, request, fx),
            Some(injected) => {
                let response = Response::refused(injected.reason);
                fx.push(|| {
                    Effect::Call(Box::new(Call {
                        by,
                        request,
                        response: response.clone(),
                        injected: true,
                    }))
                });
                response
            }
        };
        let (controllers, mut cx) = self.split(fx);
        controllers
            .serving_mut(worker.queue)
            .resume(worker, &response, &mut cx);
        if self.request(worker).is_some() {
            self.throttle.claim(worker, self.now, fx);
        }
        Ok(())
    }

    /// Applies `Action::Attempt`: processes the head of the queue, then keeps the worker busy for the duration of its
    /// requests and back-offs. Stops early at a request that the client's rate limit delays.
    pub(super) fn attempt(&mut self, worker: WorkerId, fx: &mut Effects) -> Result<(), Rejected> {
        let attempt = self.start_attempt(worker, fx)?;
        let mut spent = Duration::ZERO;
        while self.request(worker).is_some() {
            if self.throttle.waits_until(worker).is_some() {
                self.throttle.delay_until(worker, self.now + spent);
                break;
            }
            if let Some(until) = self.blocked_until(worker) {
                spent = spent.max(until - self.now);
            }
            // Concurrent requests add the latency only once.
            if !self.controllers.serving(worker.queue).is_batched(worker) {
                spent = Duration(spent.0.saturating_add(self.config.api_latency.0));
            }
            self.worker_call(worker, None, fx)?;
        }
        if self.request(worker).is_none() && spent > Duration::ZERO {
            self.busy.insert(worker, self.now + spent);
        }
        self.track_attempt(worker, attempt);
        Ok(())
    }

    /// The request that the worker sends next, if it is in the middle of an attempt.
    pub(super) fn request(&self, worker: WorkerId) -> Option<&Request> {
        if worker.queue == QueueName::GraphChanges {
            return None;
        }
        self.controllers.serving(worker.queue).pending(worker)
    }

    /// The end of the worker's back-off or rate limit delay, whichever is later.
    pub(super) fn blocked_until(&self, worker: WorkerId) -> Option<Time> {
        self.controllers
            .serving(worker.queue)
            .backoff(worker)
            .max(self.throttle.waits_until(worker))
    }

    pub(super) fn can_take(&self, queue: QueueName) -> bool {
        let gated = matches!(queue, QueueName::AttemptToDelete | QueueName::AttemptToOrphan);
        self.controllers.serving(queue).has_work(queue)
            && (!gated || self.discovery_state.workers_may_run(self.now))
    }

    /// The number of workers that serve the queue.
    pub fn workers(&self, queue: QueueName) -> u32 {
        self.controllers.serving(queue).concurrency(queue, &self.config)
    }
}
