//! The Events that the controllers have recorded. They are not stored as objects, so they affect nothing in the
//! simulation and are not part of its digest.

use super::{Effect, World};
use crate::controllers::workloads::controller_of;
use crate::model::{Actor, ControllerId, EventReason, EventRecord, Identity, Response, Verb};
use crate::object::{Name, Time};
use alloc::collections::VecDeque;
use alloc::sync::Arc;

/// The most Events that the log keeps. Older ones are dropped.
const MAX_EVENTS: usize = 1_000;

#[derive(Clone, Debug, Default)]
pub(super) struct EventLog {
    events: Arc<VecDeque<Arc<(Time, Effect)>>>,
    dropped_count: u64,
}

impl EventLog {
    pub(super) fn push(&mut self, time: Time, event: Effect) {
        let events = Arc::make_mut(&mut self.events);
        if events.len() == MAX_EVENTS {
            events.pop_front();
            self.dropped_count += 1;
        }
        events.push_back(Arc::new((time, event)));
    }
}

#[doc(hidden)]
impl World {
    /// Logs that a workload's controller has created or deleted a replica (upstream: `RealPodControl`). The request is
    /// already an effect, so its Event is not.
    pub(super) fn log_replica_event(&mut self, actor: Actor, verb: &Verb, response: &Response) -> Option<()> {
        use ControllerId::{CronJob, Job};
        let (Actor::StatefulSetController
        | Actor::DaemonSetController
        | Actor::ReplicaSetController
        | Actor::Reconciler(CronJob | Job)) = actor
        else {
            return None;
        };
        let replica = response.as_object().filter(|_| !self.config.is_settling)?;
        let is_pod = self.cluster.kinds.get(replica.kind).kind == Name::POD;
        let name = replica.meta.name;
        let reason = match verb {
            Verb::Create(_) if is_pod || actor == Actor::Reconciler(CronJob) => {
                EventReason::SuccessfulCreate { name }
            }
            Verb::Delete(_) if is_pod => EventReason::SuccessfulDelete { name },
            _ => return None,
        };
        // The worker of a ReplicaSet records its own.
        let owner =
            controller_of(replica).filter(|owner| self.cluster.names.text(owner.kind) != "ReplicaSet")?;
        let regarding = Identity::of_reference(owner, replica.meta.namespace);
        self.event_log
            .push(self.now, Effect::EventRecorded(EventRecord { regarding, reason }));
        Some(())
    }

    /// The latest Events, oldest first. Each is an [`Effect::EventRecorded`] or an [`Effect::Workload`].
    pub fn recorded_events(&self) -> impl Iterator<Item = &(Time, Effect)> {
        self.event_log.events.iter().map(|entry| &**entry)
    }

    /// The number of earlier Events that [`World::recorded_events`] no longer has.
    pub fn dropped_event_count(&self) -> u64 {
        self.event_log.dropped_count
    }
}
