//! Routes informer events and responses to the Deployment controller, and converts its events into effects.

use super::{ControllerEvent, DeploymentController, SyncAction};
use crate::controllers::workloads::Payload;
use crate::controllers::workloads::driver::{Driver, DriverContext};
use crate::informer::Delivery;
use crate::model::{Change, QueueReason, Request, Response, Rule, WorkloadEffectKind, WorkloadEvent};
use crate::object::{Duration, Name};
use crate::queue::WorkQueue;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Driver for DeploymentController {
    fn work_queue(&self) -> &WorkQueue<Name> {
        self.queue()
    }

    fn work_queue_mut(&mut self) -> &mut WorkQueue<Name> {
        self.queue_mut()
    }

    fn next_request(&self, worker: u32) -> Option<&Request> {
        self.request(worker)
    }

    fn handle_event(&mut self, delivery: &Delivery, payload: &Payload, cx: &mut DriverContext<'_>) {
        let (cluster, object) = (&mut *cx.cluster, &delivery.object);
        let is_pod = object.kind == self.config.pods;
        let is_replica_set = object.kind == self.config.replica_sets;
        let events = match (delivery.change, &delivery.old) {
            (Change::Deleted, _) if is_pod => self.pod_deleted(cluster, cx.cache, payload),
            _ if is_pod => return,
            (Change::Deleted, _) if is_replica_set => self.replica_set_deleted(cluster, cx.cache, payload),
            (_, Some(old)) if is_replica_set => self.replica_set_updated(cluster, cx.cache, old, object),
            (_, None) if is_replica_set => self.replica_set_added(cluster, cx.cache, object),
            (Change::Deleted, _) => self.deployment_deleted(cluster, payload),
            _ => self.deployment_changed(cluster, object),
        };
        report_events(events, self.queue(), cx);
    }

    fn run_worker(&mut self, worker: u32, response: Option<&Response>, cx: &mut DriverContext<'_>) {
        let events = match response {
            Some(response) => self.respond(cx.cluster, worker, response.clone(), cx.now),
            None => {
                self.take(cx.cluster, cx.cache, worker, cx.now)
                    .unwrap_or_default()
                    .1
            }
        };
        // `Did` holds a side effect of the sync. If the sync has finished, the last one is `Ends`.
        let sync_result = match events.last() {
            Some(ControllerEvent::Did(key, SyncAction::Ends(error))) => Some((*key, error.clone())),
            _ => None,
        };
        // Report first, because `finish_sync` changes the key's failure count in the work queue.
        report_events(events, self.queue(), cx);
        if let Some((key, error)) = sync_result {
            let events = self.finish_sync(worker, key, error, cx.now);
            report_events(events, self.queue(), cx);
        }
    }
}

fn report_events(events: Vec<ControllerEvent>, queue: &WorkQueue<Name>, cx: &mut DriverContext<'_>) {
    use WorkloadEffectKind as EffectKind;
    let rule = Rule("DP-15");
    for event in events {
        match event {
            ControllerEvent::Added(key) => cx.report_add(key, Rule("DP-16")),
            ControllerEvent::AddedRateLimited { key, delay, failures } => {
                cx.report_retry(key, delay, failures, rule);
            }
            ControllerEvent::Forgot(key) => cx.report_forget(key, rule),
            ControllerEvent::Reported(error) => {
                cx.report(Name::EMPTY, EffectKind::Reported(Arc::new(error)), rule)
            }
            ControllerEvent::Failed(key, error) => cx.report(key, EffectKind::Failed(Arc::new(error)), rule),
            // A side effect of the sync of `key`.
            ControllerEvent::Did(key, action) => report_action(key, action, queue, cx),
        }
    }
}

fn report_action(key: Name, action: SyncAction, queue: &WorkQueue<Name>, cx: &mut DriverContext<'_>) {
    use WorkloadEffectKind as EffectKind;
    let reason = QueueReason::ProgressDeadline;
    match action {
        // The sync computed the name of the new ReplicaSet.
        SyncAction::Names {
            name,
            collision_count,
        } => cx.report(
            key,
            EffectKind::Named {
                name,
                collision_count,
            },
            Rule("HS-7"),
        ),
        SyncAction::Collides {
            name,
            collision_count,
        } => cx.report(
            key,
            EffectKind::Collided {
                name,
                collision_count,
            },
            Rule("HS-9"),
        ),
        // The sync recorded a Kubernetes Event.
        SyncAction::Records(event) => cx.report(
            key,
            EffectKind::Event(WorkloadEvent::Deployment(event)),
            Rule("DP-3"),
        ),
        SyncAction::EnqueuesAfter(delay) => cx.report_enqueued(key, Some(delay), None, reason, Rule("DP-14")),
        SyncAction::EnqueuesRateLimited => {
            let delayed_entry = queue.delayed().find(|delayed| delayed.item == key);
            let delay = delayed_entry.map_or(Duration::ZERO, |delayed| delayed.due - cx.now);
            cx.report_enqueued(key, Some(delay), Some(queue.failures(key)), reason, Rule("DP-14"));
        }
        // Not reported here. `finish_sync` returns the events that requeue or forget the key.
        SyncAction::Ends(_) => {}
    }
}
