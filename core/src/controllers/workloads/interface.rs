//! Implements `Controller` and `Workers` for [`Workloads`]. The simulation runs controllers through these traits.

use super::driver::actor_of;
use super::{WorkloadContext, Workloads};
use crate::controllers::interface::{Context, Controller, Workers};
use crate::informer::Delivery;
use crate::model::{
    Actor, Change, Cluster, Config, ControllerId, DueReason, InformerId, Item, QueueName, Request, Response,
    WatchEvent, Watcher, WorkerId,
};
use crate::object::Time;
use alloc::vec::Vec;

impl<'a> From<&'a mut Context<'_>> for WorkloadContext<'a> {
    fn from(cx: &'a mut Context<'_>) -> Self {
        WorkloadContext {
            cluster: cx.cluster,
            now: cx.now,
            fx: cx.effects,
        }
    }
}

impl Controller for Workloads {
    fn informers(&self, _: &Cluster, _: &Config) -> Vec<InformerId> {
        let watcher = Watcher::Workloads;
        self.watched().map(|kind| InformerId { watcher, kind }).collect()
    }

    fn on_delivery(&mut self, _: InformerId, delivery: Delivery, relisted: bool, cx: &mut Context<'_>) {
        self.observe(delivery, relisted, &mut cx.into());
    }

    fn on_write(&mut self, event: &WatchEvent, _: bool, _: &mut Context<'_>) {
        // An object has its rank even if its watch event is lost.
        if event.change == Change::Added
            && self.watched().any(|kind| kind == event.object.kind)
            && let Some(collection) = self.collection_mut(event.object.kind)
        {
            collection.assign_key(&event.object);
        }
    }

    fn on_clock(&mut self, cx: &mut Context<'_>) {
        self.enqueue_due_keys(&mut cx.into());
    }

    fn on_restart(&mut self, cx: &mut Context<'_>) {
        let cache = self.cache.emptied().into();
        *self = Workloads {
            cache,
            ..Self::new(cx.config, cx.cluster)
        };
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        Some((self.next_due().filter(|due| *due > now)?, DueReason::Workloads))
    }

    // `is_futile` returns whether retrying a queue item cannot change the cluster.
    fn is_quiescent(&self, _: Time, is_futile: &dyn Fn(&Item) -> bool) -> bool {
        // A delayed key without failures is waiting for a deadline, so its next sync can still change the cluster.
        let are_deadlines_met = self
            .cache
            .deployments
            .iter()
            .all(|deployment| super::deployment::is_at_rest(deployment));
        self.delayed().all(|(queue, delayed)| {
            are_deadlines_met && queue == QueueName::Deployment && delayed.failures == 0
                || delayed.failures > 0
                    && is_futile(&Item::Key {
                        queue,
                        key: delayed.item,
                    })
        })
    }
}

impl Workers for Workloads {
    fn actor(&self, queue: QueueName) -> Actor {
        actor_of(queue)
    }

    fn concurrency(&self, queue: QueueName, config: &Config) -> u32 {
        match queue {
            QueueName::ReplicaSet if config.runs(ControllerId::ReplicaSet) => {
                config.flags.concurrent_replica_set_syncs
            }
            QueueName::Deployment if config.runs(ControllerId::Deployment) => {
                config.flags.concurrent_deployment_syncs
            }
            QueueName::StatefulSet if config.keeps_revisions(ControllerId::StatefulSet) => {
                config.flags.concurrent_stateful_set_syncs
            }
            QueueName::DaemonSet if config.keeps_revisions(ControllerId::DaemonSet) => {
                config.flags.concurrent_daemon_set_syncs
            }
            _ => 0,
        }
    }

    fn has_work(&self, queue: QueueName) -> bool {
        self.can_take(queue)
    }

    fn peek(&self, queue: QueueName) -> Option<Item> {
        self.head(queue)
    }

    fn start(&mut self, worker: WorkerId, cx: &mut Context<'_>) {
        self.take(worker, &mut cx.into());
    }

    fn pending_request(&self, worker: WorkerId) -> Option<&Request> {
        self.request(worker)
    }

    fn resume(&mut self, worker: WorkerId, response: &Response, cx: &mut Context<'_>) {
        self.respond(worker, response, &mut cx.into());
    }

    fn is_batched(&self, worker: WorkerId) -> bool {
        !self.is_first_in_batch(worker)
    }
}
