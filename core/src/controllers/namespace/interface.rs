use super::{NamespaceContext, NamespaceController};
use crate::controllers::interface::{Context, Controller, Workers};
use crate::informer::Delivery;
use crate::model::{
    Actor, Cluster, Config, ControllerId, DueReason, InformerId, Item, QueueName, Request, Response, Watcher,
    WorkerId,
};
use crate::object::{Name, Time};
use alloc::vec::Vec;

impl<'a> From<&'a mut Context<'_>> for NamespaceContext<'a> {
    fn from(cx: &'a mut Context<'_>) -> Self {
        NamespaceContext {
            cluster: cx.cluster,
            now: cx.now,
            fx: cx.effects,
        }
    }
}

impl Controller for NamespaceController {
    fn informers(&self, cluster: &Cluster, config: &Config) -> Vec<InformerId> {
        let kind = cluster
            .kinds
            .find_by_group(Name::EMPTY, Name::NAMESPACE)
            .filter(|_| config.runs(ControllerId::Namespace));
        let watcher = Watcher::NamespaceController;
        Vec::from_iter(kind.map(|kind| InformerId { watcher, kind }))
    }

    fn on_delivery(&mut self, _: InformerId, delivery: Delivery, _: bool, cx: &mut Context<'_>) {
        self.observe(delivery.change, &delivery.object, &mut cx.into());
    }

    fn on_clock(&mut self, cx: &mut Context<'_>) {
        self.advance(&mut cx.into());
    }

    fn on_restart(&mut self, cx: &mut Context<'_>) {
        *self = Self::new(cx.config);
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        Some((self.next_due().filter(|due| *due > now)?, DueReason::Namespace))
    }

    fn is_quiescent(&self, _: Time, is_retry_futile: &dyn Fn(&Item) -> bool) -> bool {
        self.delayed_items().all(|item| is_retry_futile(&item))
    }
}

impl Workers for NamespaceController {
    fn actor(&self, _: QueueName) -> Actor {
        Actor::NamespaceController
    }

    fn concurrency(&self, _: QueueName, config: &Config) -> u32 {
        config.flags.concurrent_namespace_syncs
    }

    fn has_work(&self, _: QueueName) -> bool {
        self.can_take()
    }

    fn peek(&self, _: QueueName) -> Option<Item> {
        self.head()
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

    fn is_time_dependent(&self, item: &Item) -> bool {
        self.depends_on_time(item)
    }
}
