//! The interface through which [`Workloads`](super::Workloads) runs each controller and reports its effects.

use super::{Payload, WorkloadCache};
use crate::informer::Delivery;
use crate::model::{
    Actor, Cluster, Effect, Effects, Item, QueueName, QueueReason, Request, Response, Rule, WorkloadEffect,
    WorkloadEffectKind,
};
use crate::object::{Duration, Name, Time};
use crate::queue::WorkQueue;
use alloc::boxed::Box;

pub(super) trait Driver {
    fn work_queue(&self) -> &WorkQueue<Name>;

    fn work_queue_mut(&mut self) -> &mut WorkQueue<Name>;

    fn next_request(&self, worker: u32) -> Option<&Request>;

    /// Runs the handler for an informer event. `payload` is the argument for a delete handler.
    fn handle_event(&mut self, delivery: &Delivery, payload: &Payload, cx: &mut DriverContext<'_>);

    /// Resumes the worker's sync with `response`. If `response` is `None`, starts syncing the head of the queue. If the
    /// sync ends, its key is requeued or forgotten.
    fn run_worker(&mut self, worker: u32, response: Option<&Response>, cx: &mut DriverContext<'_>);
}

/// The controller that serves a workload queue.
pub(super) fn actor_of(queue: QueueName) -> Actor {
    match queue {
        QueueName::Deployment => Actor::DeploymentController,
        QueueName::StatefulSet => Actor::StatefulSetController,
        QueueName::DaemonSet => Actor::DaemonSetController,
        _ => Actor::ReplicaSetController,
    }
}

/// The parts of the world that a [`Driver`] can access, with methods that report effects on behalf of `queue`.
pub(super) struct DriverContext<'a> {
    pub(super) queue: QueueName,
    pub(super) cache: &'a WorkloadCache,
    pub(super) cluster: &'a mut Cluster,
    pub(super) now: Time,
    pub(super) effects: &'a mut Effects,
}

impl DriverContext<'_> {
    /// Reports an effect of the controller's work on `key`. `rule` is the id of the documented rule that describes it.
    pub(super) fn report(&mut self, key: Name, kind: WorkloadEffectKind, rule: Rule) {
        let (actor, queue) = (actor_of(self.queue), self.queue);
        let is_event = matches!(kind, WorkloadEffectKind::Event(_));
        let build_effect = || {
            Effect::Workload(Box::new(WorkloadEffect {
                by: actor,
                queue,
                key,
                what: kind,
                rule,
            }))
        };
        if is_event {
            self.effects.push_event(build_effect());
        } else {
            self.effects.push(build_effect);
        }
    }

    pub(super) fn report_add(&mut self, key: Name, rule: Rule) {
        self.report_enqueued(key, None, None, QueueReason::Observed, rule);
    }

    pub(super) fn report_retry(&mut self, key: Name, delay: Duration, failures: u32, rule: Rule) {
        self.report_enqueued(key, Some(delay), Some(failures), QueueReason::Failed, rule);
    }

    pub(super) fn report_enqueued(
        &mut self,
        key: Name,
        delay: Option<Duration>,
        failures: Option<u32>,
        reason: QueueReason,
        rule: Rule,
    ) {
        let queue = self.queue;
        self.effects.push(|| Effect::Enqueued {
            queue,
            item: Item::Key { queue, key },
            due: delay.map(|delay| self.now + delay),
            failures,
            why: reason,
            rule,
        });
    }

    pub(super) fn report_forget(&mut self, key: Name, rule: Rule) {
        let queue = self.queue;
        self.effects.push(|| Effect::Forgotten {
            queue,
            item: Item::Key { queue, key },
            why: QueueReason::Done,
            rule,
        });
    }
}
