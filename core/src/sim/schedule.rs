//! Lists the possible actions, selects the next one, and detects quiescence.

use super::{Action, DueReason, Item, QueueName, Random, WorkerId, World};
use crate::object::Time;
use alloc::vec::Vec;

/// A policy for selecting the next action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Schedule {
    /// Delivers events, updates the garbage collector's graph, runs workers and then timer-driven actors such as
    /// kubelets, and only then advances the clock.
    Fair,
    /// Selects a possible action at random, using the world's seed.
    Random,
    /// Selects nothing. The caller chooses each action.
    Manual,
}

/// The order in which a fair schedule serves the queues.
const QUEUE_ORDER: [QueueName; 7] = [
    QueueName::AttemptToOrphan,
    QueueName::AttemptToDelete,
    QueueName::Namespace,
    QueueName::Deployment,
    QueueName::ReplicaSet,
    QueueName::StatefulSet,
    QueueName::DaemonSet,
];

/// After this many futile retries (repeats of an attempt that had no effect), a namespace queue that has not drained
/// is assumed never to drain. Below this limit no step is skipped, so that existing links to a run replay unchanged.
const SATURATION_RETRIES: u64 = 256;

/// After this many futile retries, an analysis (see `crate::analyse`) skips to the next timer.
const SKIP_AHEAD_RETRIES: u64 = 4_096;

impl World {
    /// Lists the actions that are possible now, in a fixed order.
    ///
    /// Faults and client requests are always possible, and are not listed. A worker can run a whole sync
    /// ([`Action::Attempt`]) or stop before each request ([`Action::Take`], [`Action::Call`]). Alternatives to the node
    /// controllers' default order come last.
    pub fn enabled(&self) -> Vec<Action> {
        let mut actions: Vec<Action> = self
            .informers
            .ready(self.now)
            .map(|id| self.delivery_action(id))
            .collect();
        if self.controllers.gc.graph_changes_len() > 0 {
            actions.push(Action::Graph);
        }
        if self.is_discovery_round_due() {
            actions.push(Action::Discover);
        }
        for queue in QUEUE_ORDER {
            // `answer: None` sends the request to the API server instead of injecting an error.
            actions.extend(
                self.workers_ready_to_call(queue)
                    .map(|worker| Action::Call { worker, answer: None }),
            );
            if let Some(worker) = self.idle_worker(queue) {
                actions.push(Action::Attempt(worker));
                actions.push(Action::Take(worker));
            }
        }
        for controller in self.controllers.all() {
            actions.append(&mut controller.actions(self.now, usize::MAX));
        }
        if self.next_due().is_some() {
            actions.push(Action::Advance);
        }
        actions.append(&mut self.alternative_node_actions());
        actions
    }

    /// The action that `schedule` selects. Returns `None` if the world is quiescent, and for [`Schedule::Manual`].
    pub fn next(&self, schedule: Schedule) -> Option<Action> {
        match schedule {
            Schedule::Fair => self.next_fair(),
            Schedule::Random => self.next_random(),
            Schedule::Manual => None,
        }
    }

    /// Whether nothing will change any more: no work is in progress, no timer is pending, and every requeued item has
    /// been retried without effect since the last change. The future firings of CronJobs do not count.
    pub fn is_quiescent(&self) -> bool {
        let is_futile = |item: &Item| {
            let key = self.attempt_key(item);
            self.futile_attempts.contains(&key)
                || self
                    .futile_despite_schedule
                    .as_ref()
                    .is_some_and(|attempts| attempts.contains(&key))
        };
        self.is_settled()
            && !self.awaits_discovery()
            && self.has_only_background_timers()
            && (self.controllers.with_own_queues().iter())
                .all(|controller| controller.is_quiescent(self.now, &is_futile))
    }
}

#[doc(hidden)]
impl World {
    /// The next due delivery or graph change. Applying these until none is left fills the caches and the garbage
    /// collector's graph without running any worker.
    pub fn next_startup_action(&self) -> Option<Action> {
        match self.informers.next_arrival() {
            Some((due, informer)) if due <= self.now => Some(self.delivery_action(informer)),
            _ => (self.controllers.gc.graph_changes_len() > 0).then_some(Action::Graph),
        }
    }

    fn next_fair(&self) -> Option<Action> {
        if let Some(action) = self.next_immediate_action() {
            return Some(action);
        }
        (self.next_due().is_some() && !self.is_quiescent()).then_some(Action::Advance)
    }

    /// The next action of the fair schedule that does not advance the clock.
    fn next_immediate_action(&self) -> Option<Action> {
        if let Some((due, informer)) = self.informers.next_arrival()
            && due <= self.now
        {
            return Some(self.delivery_action(informer));
        }
        if self.controllers.gc.graph_changes_len() > 0 {
            return Some(Action::Graph);
        }
        if self.is_discovery_round_due() {
            return Some(Action::Discover);
        }
        for queue in QUEUE_ORDER {
            if !self.in_flight.is_empty()
                && let Some(worker) = self.workers_ready_to_call(queue).next()
            {
                return Some(Action::Call { worker, answer: None });
            }
            if let Some(worker) = self.idle_worker(queue) {
                // Either make each request of the sync a separate step, or run the whole sync in one step.
                return Some(if self.config.steps_by_request {
                    Action::Take(worker)
                } else {
                    Action::Attempt(worker)
                });
            }
        }
        self.controllers
            .all()
            .iter()
            .find_map(|controller| controller.actions(self.now, 1).pop())
    }

    fn next_random(&self) -> Option<Action> {
        let mut actions = self.enabled();
        if self.next_immediate_action().is_none() && self.is_quiescent() {
            return None;
        }
        // Seed a new generator for each step, so that the choice depends only on the seed and the step number. A
        // rewound state then makes the same choice again.
        let mut random = Random::new(
            self.seed
                .wrapping_add(self.steps.wrapping_mul(0xd134_2543_de82_ef95)),
        );
        // As in a real cluster, time rarely passes while work is ready: drop `Advance` seven times out of eight.
        if actions.len() > 1
            && random.below(8) > 0
            && let Some(index) = actions.iter().position(|action| *action == Action::Advance)
        {
            actions.remove(index);
        }
        if actions.is_empty() {
            return None;
        }
        let choice = random.below(actions.len());
        Some(actions.swap_remove(choice))
    }

    /// The workers of the queue that can send a request now, in ascending order.
    fn workers_ready_to_call(&self, queue: QueueName) -> impl Iterator<Item = WorkerId> {
        self.in_flight
            .range(WorkerId { queue, number: 0 }..)
            .map(|(worker, _)| *worker)
            .take_while(move |worker| worker.queue == queue)
            // Check the rate limit first: it is cheaper, and it excludes most waiting workers.
            .filter(|worker| {
                self.throttle
                    .waits_until(*worker)
                    .is_none_or(|send_time| send_time <= self.now)
            })
            .filter(|worker| {
                self.blocked_until(*worker)
                    .is_none_or(|unblock_time| unblock_time <= self.now)
            })
    }

    /// The first free worker of the queue, if the queue has an item to take.
    fn idle_worker(&self, queue: QueueName) -> Option<WorkerId> {
        if !self.can_take(queue) {
            return None;
        }
        (0..self.workers(queue))
            .map(|number| WorkerId { queue, number })
            .find(|worker| {
                self.throttle.waits_until(*worker).is_none()
                    && self.pending_request(*worker).is_none()
                    && self
                        .busy_until
                        .get(worker)
                        .is_none_or(|free_time| *free_time <= self.now)
            })
    }

    /// The first deadline after now, with its reason.
    pub fn next_due_with_reason(&self) -> Option<(Time, DueReason)> {
        [
            (self.informers.next_due_after(self.now), DueReason::WatchEvent),
            (self.next_free_worker(), DueReason::Worker),
            (self.throttle.next_send_time_after(self.now), DueReason::Client),
        ]
        .into_iter()
        .filter_map(|(due, reason)| due.map(|due| (due, reason)))
        .chain(
            self.controllers
                .all()
                .iter()
                .filter_map(|controller| controller.deadline(self.now)),
        )
        .chain(self.next_discovery_deadline())
        .min()
    }

    /// The first deadline after now.
    pub fn next_due(&self) -> Option<Time> {
        self.next_due_with_reason().map(|(due, _)| due)
    }

    /// The workers that have handled an item, each with the time at which its last response arrives. A worker takes no
    /// other item before then.
    pub fn busy_workers(&self) -> impl Iterator<Item = (WorkerId, Time)> {
        self.busy_until
            .iter()
            .map(|(worker, free_time)| (*worker, *free_time))
    }

    fn next_free_worker(&self) -> Option<Time> {
        let has_queued_work = |worker: &WorkerId| self.can_take(worker.queue);
        self.busy_until
            .iter()
            .filter(|(worker, free_time)| **free_time > self.now && has_queued_work(worker))
            .map(|(_, free_time)| *free_time)
            .min()
    }

    /// Whether the controllers have caught up: no watch event is in transit, and no item is ready for a worker. Unlike
    /// [`World::is_quiescent`], this ignores timers and items in back-off.
    pub fn is_settled(&self) -> bool {
        self.informers.next_arrival().is_none()
            && self.controllers.gc.graph_changes_len() == 0
            && QUEUE_ORDER
                .iter()
                .all(|&queue| !self.can_take(queue) || self.is_saturated(queue))
            && !self.has_pending_request()
    }

    /// Whether the queue holds nothing but futile retries. A few hundred stuck namespaces are requeued faster than the
    /// workers can process them, so their queue is never empty.
    fn is_saturated(&self, queue: QueueName) -> bool {
        let mut queued_namespaces = self.controllers.namespaces.queue().queued();
        queue == QueueName::Namespace
            && self.futile_retries >= SATURATION_RETRIES
            && queued_namespaces.all(|name| {
                self.futile_attempts
                    .contains(&super::world::AttemptKey::Namespace(name))
            })
    }

    /// The time of the next timer, if an analysis can skip ahead to it. Skipping requires that at least
    /// `SKIP_AHEAD_RETRIES` retries have had no effect, and that only such retries would run before the timer.
    pub(crate) fn idle_until(&self) -> Option<Time> {
        if self.futile_retries < SKIP_AHEAD_RETRIES || !self.is_settled() || self.awaits_discovery() {
            return None;
        }
        let is_futile = |item: &Item| self.futile_attempts.contains(&self.attempt_key(item));
        let active_controllers = self
            .controllers
            .all()
            .into_iter()
            .filter(|controller| !controller.is_quiescent(self.now, &is_futile));
        Some(
            active_controllers
                .filter_map(|controller| controller.deadline(self.now))
                .min()?
                .0,
        )
    }

    /// Whether a worker of the garbage collector or the namespace controller has a pending request.
    fn has_pending_request(&self) -> bool {
        self.controllers.gc.is_busy() || self.controllers.namespaces.is_busy()
    }

    /// Runs `schedule` without collecting effects until the world is quiescent, the clock would pass `until`, or
    /// `max_steps` steps have run. Returns whether the world is quiescent.
    pub fn run_silently(&mut self, schedule: Schedule, until: Option<Time>, max_steps: u64) -> bool {
        for _ in 0..max_steps {
            let Some(action) = self.next(schedule) else {
                return true;
            };
            if action == Action::Advance
                && until.is_some_and(|until| self.next_due().is_none_or(|due| due > until))
            {
                return false;
            }
            if self.apply_silently(&action).is_err() {
                return false;
            }
        }
        self.is_quiescent()
    }
}
