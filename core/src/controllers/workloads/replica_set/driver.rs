//! Routes informer events and responses to the ReplicaSet controller, and converts its events into effects.

use super::{ControllerEvent, ReplicaSetController, SyncAction};
use crate::controllers::workloads::Payload;
use crate::controllers::workloads::driver::{Driver, DriverContext};
use crate::informer::Delivery;
use crate::model::{
    Change, ControlleeExpectations, QueueReason, Request, Response, Rule, WorkloadEffectKind, WorkloadEvent,
};
use crate::object::Name;
use crate::queue::WorkQueue;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Driver for ReplicaSetController {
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
        if !is_pod && object.kind != self.config.replica_sets {
            return;
        }
        let events = match (delivery.change, &delivery.old) {
            (Change::Deleted, _) if is_pod => self.pod_deleted(cluster, cx.cache, payload),
            (Change::Deleted, _) => self.replica_set_deleted(cluster, payload),
            (_, Some(old)) if is_pod => self.pod_updated(cluster, cx.cache, old, object, cx.now),
            (_, Some(old)) => self.replica_set_updated(cluster, old, object),
            (_, None) if is_pod => self.pod_added(cluster, cx.cache, object),
            (_, None) => self.replica_set_added(cluster, object),
        };
        report_events(self, events, cx);
    }

    fn run_worker(&mut self, worker: u32, response: Option<&Response>, cx: &mut DriverContext<'_>) {
        let mut events = match response {
            Some(response) => self.respond(cx.cluster, worker, response.clone(), cx.now),
            None => {
                self.take(cx.cluster, cx.cache, worker, cx.now)
                    .unwrap_or_default()
                    .1
            }
        };
        // If the last event is the end of the sync, requeue its key or reset the key's failure count.
        if let Some(ControllerEvent::Did(key, SyncAction::Ends(error))) = events.last() {
            events.extend(self.finish_sync(worker, *key, error.clone(), cx.now));
        }
        report_events(self, events, cx);
    }
}

fn report_events(
    controller: &ReplicaSetController,
    mut events: Vec<ControllerEvent>,
    cx: &mut DriverContext<'_>,
) {
    use WorkloadEffectKind as EffectKind;
    if !cx.effects.is_on() {
        // Kubernetes Events are logged even if other effects are discarded.
        events.retain(|event| matches!(event, ControllerEvent::Did(_, SyncAction::Records(_))));
    }
    let remaining_expectations = |key| controller.expectations.counters().get(key).copied();
    for event in events {
        match event {
            ControllerEvent::Added(key) => cx.report_add(key, Rule("RS-6")),
            ControllerEvent::AddedAfter(key, delay) => {
                cx.report_enqueued(key, Some(delay), None, QueueReason::Availability, Rule("RS-6"));
            }
            ControllerEvent::AddedRateLimited { key, delay, failures } => {
                cx.report_retry(key, delay, failures, Rule("RS-10"));
            }
            ControllerEvent::Forgot(key) => cx.report_forget(key, Rule("RS-10")),
            ControllerEvent::CreationObserved(key) => {
                cx.report(
                    key,
                    EffectKind::CreationObserved {
                        left: remaining_expectations(key),
                    },
                    Rule("RS-5"),
                );
            }
            ControllerEvent::DeletionObserved(key, pod, was_tracked) => {
                let remaining = remaining_expectations(key);
                cx.report(
                    key,
                    EffectKind::DeletionObserved {
                        pod,
                        tracked: was_tracked,
                        left: remaining,
                    },
                    Rule("RS-7"),
                );
            }
            ControllerEvent::ExpectationsDeleted(key) => {
                cx.report(key, EffectKind::ExpectationsDeleted, Rule("RS-2"))
            }
            ControllerEvent::Reported(error) => {
                cx.report(Name::EMPTY, EffectKind::Reported(Arc::new(error)), Rule("RS-9"))
            }
            ControllerEvent::Failed(key, error) => {
                cx.report(key, EffectKind::Failed(Arc::new(error)), Rule("RS-10"))
            }
            ControllerEvent::Did(key, action) => report_action(key, action, remaining_expectations(key), cx),
        }
    }
}

/// `remaining_expectations` holds the key's expectations after the action was applied.
fn report_action(
    key: Name,
    action: SyncAction,
    remaining_expectations: Option<ControlleeExpectations>,
    cx: &mut DriverContext<'_>,
) {
    use WorkloadEffectKind as EffectKind;
    let (kind, rule) = match action {
        SyncAction::Runs(line) => return cx.effects.push_line(|| line),
        // The result of the expectations check, which decides whether the sync may create or delete pods.
        SyncAction::Gate(verdict) => (
            EffectKind::Gate {
                verdict,
                expected: remaining_expectations,
            },
            Rule("EX-7"),
        ),
        SyncAction::Reports(error) => (EffectKind::Reported(Arc::new(error)), Rule("RS-21")),
        SyncAction::Counts {
            active,
            desired,
            terminating,
        } => (
            EffectKind::Pods {
                active,
                desired,
                terminating,
            },
            Rule("RS-14"),
        ),
        SyncAction::ExpectsCreations(count) => (EffectKind::ExpectsCreations(count), Rule("RS-15")),
        SyncAction::ExpectsDeletions(pods) => (EffectKind::ExpectsDeletions(pods), Rule("RS-17")),
        SyncAction::StartsBatch { number, size } => (EffectKind::Batch { number, size }, Rule("RS-18")),
        SyncAction::Skips(count) => (
            EffectKind::Skipped {
                number: count,
                left: remaining_expectations,
            },
            Rule("RS-15"),
        ),
        SyncAction::DeletionFailed(pod) => (
            EffectKind::DeletionFailed {
                pod,
                left: remaining_expectations,
            },
            Rule("RS-17"),
        ),
        SyncAction::Records(event) => (EffectKind::Event(WorkloadEvent::Pod(event)), Rule("RS-19a")),
        // The ReplicaSet no longer exists.
        SyncAction::Forgets => (EffectKind::ExpectationsDeleted, Rule("RS-11")),
        SyncAction::EnqueuesAfter(delay) => {
            return cx.report_enqueued(key, Some(delay), None, QueueReason::Availability, Rule("RS-11"));
        }
        // A write is already reported as a request, and the end of a sync as a queue operation.
        SyncAction::Wrote { .. } | SyncAction::Ends(_) => return,
    };
    cx.report(key, kind, rule);
}
