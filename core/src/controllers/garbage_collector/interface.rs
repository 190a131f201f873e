//! Implements the `Controller` and `Workers` traits for the garbage collector.

use super::{GarbageCollector, GcContext};
use crate::controllers::interface::{Context, Controller, Workers};
use crate::informer::Delivery;
use crate::model::{Actor, Config, DueReason, InformerId, Item, QueueName, Request, Response, WorkerId};
use crate::object::Time;

impl<'a> From<&'a mut Context<'_>> for GcContext<'a> {
    fn from(cx: &'a mut Context<'_>) -> Self {
        GcContext {
            cluster: cx.cluster,
            now: cx.now,
            fx: cx.effects,
            mapper: cx.mapper,
            monitors: cx.informers,
        }
    }
}

impl Controller for GarbageCollector {
    fn on_delivery(&mut self, _: InformerId, delivery: Delivery, _: bool, _: &mut Context<'_>) {
        self.observe(delivery.change, delivery.old, delivery.object);
    }

    fn on_clock(&mut self, cx: &mut Context<'_>) {
        self.advance(&mut cx.into());
    }

    fn on_restart(&mut self, cx: &mut Context<'_>) {
        *self = Self::new(cx.config);
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        Some((self.next_due().filter(|due| *due > now)?, DueReason::Collector))
    }

    fn is_quiescent(&self, _: Time, is_retry_futile: &dyn Fn(&Item) -> bool) -> bool {
        self.delayed_items().all(|item| is_retry_futile(&item))
    }
}

impl Workers for GarbageCollector {
    fn actor(&self, _: QueueName) -> Actor {
        Actor::GarbageCollector
    }

    fn concurrency(&self, queue: QueueName, config: &Config) -> u32 {
        if queue == QueueName::GraphChanges {
            0
        } else {
            config.flags.concurrent_gc_syncs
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
        self.handle_response(worker, response, &mut cx.into());
    }

    fn backoff_deadline(&self, worker: WorkerId) -> Option<Time> {
        self.backoff_until(worker)
    }
}
