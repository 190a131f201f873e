use super::Agents;
use crate::controllers::interface::{Context, Controller};
use crate::model::{Action, DueReason, Item, WatchEvent};
use crate::object::Time;
use alloc::vec::Vec;

/// Lets the simulation drive the timer-driven actors in [`Agents`], such as the scheduler and the kubelets.
impl Controller for Agents {
    fn on_write(&mut self, event: &WatchEvent, is_initial: bool, cx: &mut Context<'_>) {
        let arrival_time = if is_initial {
            cx.now
        } else {
            cx.now + cx.config.latency.watch
        };
        self.observe(cx.cluster, cx.config, event, arrival_time, is_initial);
    }

    fn actions(&self, now: Time, limit: usize) -> Vec<Action> {
        self.ready(now).take(limit).map(Action::Wake).collect()
    }

    fn deadline(&self, now: Time) -> Option<(Time, DueReason)> {
        Some((self.next_due_after(now)?, DueReason::Agent))
    }

    fn is_quiescent(&self, _: Time, _: &dyn Fn(&Item) -> bool) -> bool {
        self.next_timer().is_none()
    }
}
