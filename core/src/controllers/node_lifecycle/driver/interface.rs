//! Implements [`Controller`], the trait through which the simulation runs a controller, for [`Nodes`].

use super::Nodes;
use crate::controllers::interface::{Context, Controller};
use crate::informer::Delivery;
use crate::model::{Action, Cluster, Config, DueReason, InformerId, Item, WatchEvent};
use crate::object::Time;
use alloc::boxed::Box;
use alloc::vec::Vec;

/// `None` if no node controller is enabled.
impl Controller for Option<Box<Nodes>> {
    fn informers(&self, _: &Cluster, _: &Config) -> Vec<InformerId> {
        self.as_deref().map(Nodes::watches).unwrap_or_default()
    }

    fn on_delivery(&mut self, id: InformerId, delivery: Delivery, _: bool, cx: &mut Context<'_>) {
        if let Some(nodes) = self {
            nodes.observe(cx.cluster, id, &delivery);
        }
    }

    fn on_write(&mut self, event: &WatchEvent, is_initial: bool, cx: &mut Context<'_>) {
        if let Some(nodes) = self {
            nodes.observe_write(cx.cluster, event, cx.now, is_initial);
        }
    }

    fn on_restart(&mut self, cx: &mut Context<'_>) {
        if let Some(nodes) = self {
            nodes.restart(cx.now);
        }
    }

    fn actions(&self, now: Time, limit: usize) -> Vec<Action> {
        self.iter()
            .flat_map(|nodes| nodes.ready_actions(now))
            .take(limit)
            .map(Action::Nodes)
            .collect()
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        Some((self.as_ref()?.next_due_after(now)?, DueReason::Nodes))
    }

    fn is_quiescent(&self, now: Time, _: &dyn Fn(&Item) -> bool) -> bool {
        self.as_ref().is_none_or(|nodes| nodes.is_quiescent(now))
    }
}
