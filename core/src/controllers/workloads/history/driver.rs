//! Routes informer events and responses to the history controller, and converts its events into effects.

use super::{ControllerEvent, HistoryController, SyncAction};
use crate::controllers::workloads::Payload;
use crate::controllers::workloads::driver::{Driver, DriverContext};
use crate::informer::Delivery;
use crate::model::{QueueName, Request, Response, Rule, WorkloadEffectKind};
use crate::object::Name;
use crate::queue::WorkQueue;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Driver for HistoryController {
    fn work_queue(&self) -> &WorkQueue<Name> {
        self.queue()
    }

    fn work_queue_mut(&mut self) -> &mut WorkQueue<Name> {
        self.queue_mut()
    }

    fn next_request(&self, worker: u32) -> Option<&Request> {
        self.request(worker)
    }

    fn handle_event(&mut self, delivery: &Delivery, _: &Payload, cx: &mut DriverContext<'_>) {
        let events = self.observe(cx.cluster, cx.cache, delivery);
        report_events(events, cx);
    }

    fn run_worker(&mut self, worker: u32, response: Option<&Response>, cx: &mut DriverContext<'_>) {
        let mut events = match response {
            Some(response) => self.respond(cx.cluster, worker, response),
            None => self.take(cx.cluster, cx.cache, worker).unwrap_or_default(),
        };
        // If the last event is the end of the sync, requeue its key or reset the key's failure count.
        if let Some(ControllerEvent::Did(key, SyncAction::Ends(error))) = events.last() {
            events.push(self.finish_sync(worker, *key, error.clone(), cx.now));
        }
        report_events(events, cx);
    }
}

fn report_events(events: Vec<ControllerEvent>, cx: &mut DriverContext<'_>) {
    // The id of the documented behaviour that the effects cite.
    let rule = match cx.queue {
        QueueName::DaemonSet => Rule("HS-14"),
        _ => Rule("HS-24"),
    };
    for event in events {
        match event {
            ControllerEvent::Added(key) => cx.report_add(key, rule),
            ControllerEvent::Failed(key, error, delay, failures) => {
                cx.report(key, WorkloadEffectKind::Failed(Arc::new(error)), rule);
                cx.report_retry(key, delay, failures, rule);
            }
            ControllerEvent::Forgot(key) => cx.report_forget(key, rule),
            ControllerEvent::Did(key, SyncAction::Chooses { name, number }) => {
                cx.report(key, WorkloadEffectKind::RevisionChosen { name, number }, rule);
            }
            // The end of a sync is reported as a queue operation.
            ControllerEvent::Did(_, SyncAction::Ends(_)) => {}
        }
    }
}
