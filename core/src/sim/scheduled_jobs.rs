//! Tells the timers of CronJobs from those that keep a run going.

use super::World;
use crate::controllers::kinds::{CRON_JOB, JOB, POD};
use crate::controllers::workloads::controller_of;
use crate::model::Agent;
use crate::object::{Duration, Object, ObjectKey, Time};

/// A run waits for the first Job of a CronJob that it has created, if that Job is due within this time.
const MAX_FIRST_WAIT: Duration = Duration::from_secs(3_600);
/// A CronJob starts at most one Job in this time, because the name of a Job has its minute.
const MIN_PERIOD_S: i64 = 60;

#[doc(hidden)]
impl World {
    /// Whether a timer is set that matters only if time passes for another reason: a heartbeat, the retry of a failed
    /// discovery, or the work of a CronJob.
    pub fn has_idle_timers(&self) -> bool {
        self.nodes().is_some() || self.cluster.discovery_failure.is_some() || self.has_scheduled_work()
    }

    /// Whether a world that is quiescent will change if time passes, because a CronJob will fire or has a Job.
    pub fn has_scheduled_work(&self) -> bool {
        self.controllers.reconcilers.timers().next().is_some()
            || self.controllers.agents.next_timer().is_some()
    }

    /// Whether each timer of the agents and the reconcilers is a future firing, or belongs to a background Job.
    pub(super) fn has_only_background_timers(&self) -> bool {
        let is_background = |due: Time, key: ObjectKey| {
            due > self.now + self.config.latency.watch && self.is_background(due, key)
        };
        self.controllers
            .reconcilers
            .timers()
            .all(|(due, key)| is_background(due, key))
            && self.controllers.agents.iter().all(|(due, agent)| match agent {
                Agent::PodStart(pod) => is_background(due, pod),
                // Shorter grace periods cannot follow each other without a pause.
                Agent::Kubelet(pod) => {
                    self.api
                        .get(&pod)
                        .is_some_and(|pod| pod.meta.deletion_grace_period_s >= Some(MIN_PERIOD_S))
                        && is_background(due, pod)
                }
                _ => false,
            })
    }

    /// Whether the object is a CronJob that is not being deleted, one of its Jobs, or a pod of those.
    pub(super) fn is_scheduled_work(&self, object: &Object) -> bool {
        let job = self.owner_of(object, JOB).unwrap_or(object);
        let cron_job = self.owner_of(job, CRON_JOB).unwrap_or(job);
        self.cluster.is_kind(cron_job.kind, CRON_JOB)
            && self
                .api
                .get(&cron_job.key())
                .is_some_and(|stored| !stored.meta.is_deleting())
    }

    fn is_background(&self, due: Time, key: ObjectKey) -> bool {
        let Some(object) = self.controllers.reconcilers.last_known(key) else {
            return false;
        };
        if self.cluster.is_kind(key.kind, CRON_JOB) {
            let is_awaited = self.cluster.contents.manifest(object.meta.uid).is_none()
                && object
                    .meta
                    .creation_timestamp
                    .is_some_and(|created| due <= created + MAX_FIRST_WAIT)
                && self.fields(object)["status"]["lastScheduleTime"].is_null();
            return !is_awaited;
        }
        let job = if self.cluster.is_kind(key.kind, POD) {
            self.owner_of(object, JOB)
        } else {
            Some(object)
        };
        job.is_some_and(|job| {
            self.owner_of(job, CRON_JOB)
                .is_some_and(|owner| self.api.get(&owner.key()).is_some())
                && self.fields(job)["status"]["isBackground"] == true
        })
    }

    /// The last known state of the object's controller, if that has this kind.
    fn owner_of(&self, object: &Object, kind: (&str, &str)) -> Option<&Object> {
        let owner =
            controller_of(object).filter(|owner| self.cluster.names.text_equals(owner.kind, kind.1))?;
        let key = ObjectKey {
            kind: self.cluster.kind_named(kind)?,
            name: owner.name,
            ..object.key()
        };
        self.controllers.reconcilers.last_known(key)
    }
}
