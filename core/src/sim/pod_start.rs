//! The steps in which the scheduler binds a new pod, and in which the kubelet of its node starts it.

use super::client::Unsimulated;
use super::{Effects, World};
use crate::apiserver::intern;
use crate::controllers::reconcile::{pods, resources};
use crate::controllers::storage::attachments::{DetachWait, detach_wait};
use crate::controllers::storage::volumes;
use crate::kubelet::pod_start::{advanced, needs_start};
use crate::kubelet::startup::StartupBlocker;
use crate::kubelet::{containers, startup};
use crate::model::{Actor, Agent, Effect, EventReason, EventRecord, Identity, Request, Rule, Target, Verb};
use crate::object::{Duration, Facts, Name, Object, ObjectKey, PodFacts, PodPhase};
use crate::scheduler::{PLACEHOLDER_NODE, Placement};
use crate::sim::agents::Awaited;
use alloc::boxed::Box;
use alloc::sync::Arc;

impl World {
    /// See [`Config::binds_at_start`](crate::model::Config::binds_at_start).
    #[doc(hidden)]
    pub fn set_binds_at_start(&mut self, is_late: bool) {
        Arc::make_mut(&mut self.config).binds_at_start = is_late;
    }

    /// The number of Nodes that the scheduler chooses from.
    pub(crate) fn node_count(&self) -> usize {
        self.controllers.agents.scheduler.node_count()
    }

    /// Binds the pod, or lets it wait for what it lacks (CTL-53).
    pub(super) fn schedule_pod(&mut self, key: ObjectKey, uid: Name, effects: &mut Effects) {
        let Some(pod) = self
            .unstarted_pod(key, uid)
            .filter(|pod| pods::node_name(pod) == Name::EMPTY)
        else {
            return;
        };
        self.bind(&pod, self.config.latency.pod_start.unwrap_or_default(), effects);
    }

    /// `delay` is the time until the pod starts, unless its start already has a time.
    fn bind(&mut self, pod: &Object, delay: Duration, effects: &mut Effects) {
        let (key, uid) = (pod.key(), pod.meta.uid);
        self.note_unsimulated_fields(pod);
        let placement = if self.with_reconcile_context(|cx| startup::can_be_bound(cx, pod)) {
            self.place(pod)
        } else {
            Err(Awaited::Schedulable)
        };
        let node = match placement {
            Ok(node) => node,
            Err(awaited) => return self.await_node(pod, awaited),
        };
        // A pod that has waited for longer than the start delay needs that delay again.
        let (start, agents) = (Agent::PodStart(key), &mut self.controllers.agents);
        agents.set_timer(start, self.now + delay, uid);
        self.record_start_time(pod);

        let condition = intern(&mut self.cluster, PodFacts::SCHEDULED_CONDITION);
        let bound = advanced(pod, node, PodPhase::Pending, condition, self.now);
        // Nobody sees the stages of the pods that a cluster starts with, so one write is enough for most of them.
        let starts_now = (self.config.is_settling || delay == Duration::ZERO)
            && !self.is_kubelet_down(node)
            && self.with_reconcile_context(|cx| {
                // Whether its disks are free shows only once they have been provisioned.
                (!cx.config.is_settling || volumes::mounts(cx, &bound).is_empty())
                    && startup::startup_blocker(cx, &bound).is_none()
                    && !containers::is_managed(cx, &bound)
            });
        if starts_now {
            self.controllers.agents.take_timer(start);
            self.write_status(
                Actor::Kubelet,
                advanced(pod, node, PodPhase::Running, Name::READY, self.now),
                effects,
            );
        } else {
            self.api.count_stage_writes(1);
            self.write_status(Actor::Scheduler, bound, effects);
        }
        if !self.config.is_settling {
            effects.push_event(Effect::EventRecorded(EventRecord {
                regarding: Identity::of(pod, Name::V1, Name::POD),
                reason: EventReason::Scheduled { node },
            }));
        }
    }

    /// Starts the pod, or lets it wait for what it lacks.
    pub(super) fn start_pod(&mut self, key: ObjectKey, uid: Name, effects: &mut Effects) {
        let Some(pod) = self.unstarted_pod(key, uid) else {
            return;
        };
        let (agent, node) = (Agent::PodStart(key), pods::node_name(&pod));
        if node == Name::EMPTY {
            let (agents, scheduler) = (&self.controllers.agents, Agent::Scheduler(key));
            if !agents.is_suspended(scheduler) && agents.due(scheduler).is_none() {
                self.bind(&pod, Duration::ZERO, effects);
            }
            return;
        }
        if !self.controllers.reconcilers.abandoned_disks.is_empty() {
            // A pod that waits for a detach is both suspended and has a timer.
            self.controllers.agents.forget_suspended_start(key);
        }
        let awaited = match self.with_reconcile_context(|cx| startup::startup_blocker(cx, &pod)) {
            Some(StartupBlocker::VolumeAttached | StartupBlocker::VolumeInUse(_)) => {
                if let Some(DetachWait::Until(time)) = self.with_reconcile_context(|cx| detach_wait(cx, &pod))
                {
                    self.controllers.agents.set_timer(agent, time, uid);
                }
                Awaited::Release
            }
            Some(StartupBlocker::Unschedulable) => Awaited::Schedulable,
            Some(_) => Awaited::Node(node),
            None if self.is_kubelet_down(node) => Awaited::Node(node),
            None if self.with_reconcile_context(|cx| containers::is_managed(cx, &pod)) => {
                // No write tells the reconciler of the containers that a volume has been released.
                let (controllers, mut cx) = self.controllers_and_context(effects);
                controllers.reconcilers.sync_again(key, &mut cx);
                Awaited::Node(node)
            }
            None => {
                let started = advanced(&pod, node, PodPhase::Running, Name::READY, self.now);
                return self.write_status(Actor::Kubelet, started, effects);
            }
        };
        if self.controllers.reconcilers.pod_start_times.get(&uid) == Some(&self.now)
            && matches!(&pod.facts, Facts::Pod(facts) if facts.is_starting(&self.cluster.names))
        {
            // A pod that does not start in one write needs its binding in any case.
            self.api.count_stage_writes(-1);
        }
        self.controllers.agents.suspend(agent, uid, awaited);
    }

    /// Finds a node for the pod. The error is what the pod must wait for.
    pub(super) fn place(&mut self, pod: &Object) -> Result<Name, Awaited> {
        let effects = &mut Effects::off();
        let (controllers, mut context) = self.controllers_and_context(effects);
        let cx = &mut controllers.reconcilers.reconcile_context(0, &mut context);
        let placement = controllers.agents.scheduler.schedule_one(cx, pod);
        for (key, fields_json) in core::mem::take(&mut cx.plan.field_updates) {
            controllers
                .reconcilers
                .set_fields_json(key, fields_json, &mut context);
        }
        match placement {
            Placement::Node(node) => Ok(node),
            Placement::NoNodes => Ok(intern(&mut self.cluster, PLACEHOLDER_NODE)),
            Placement::Unschedulable {
                depends_on_bindings,
                possible_victims,
            } => {
                if !possible_victims.is_empty() {
                    self.add_note(pod.kind, Unsimulated::Preemption);
                    for key in [pod.key()].into_iter().chain(possible_victims) {
                        self.note_reached(key, "preemption");
                    }
                }
                Err(if depends_on_bindings {
                    Awaited::Pods
                } else {
                    Awaited::Release
                })
            }
        }
    }

    pub(super) fn await_node(&mut self, pod: &Object, awaited: Awaited) {
        // The filters may not have run, and `filter_failures` can return only names that this world has interned.
        self.with_reconcile_context(|cx| resources::requests(cx, pod));
        self.controllers
            .agents
            .suspend(Agent::Scheduler(pod.key()), pod.meta.uid, awaited);
    }

    /// Tells the reconciler of the containers when the pod's start delay ends.
    pub(super) fn record_start_time(&mut self, pod: &Object) {
        if needs_start(pod)
            && let Some(time) = self.controllers.agents.due(Agent::PodStart(pod.key()))
        {
            self.controllers
                .reconcilers
                .pod_start_times
                .insert(pod.meta.uid, time);
        }
    }

    fn unstarted_pod(&self, key: ObjectKey, uid: Name) -> Option<Arc<Object>> {
        self.api
            .get(&key)
            .filter(|pod| pod.meta.uid == uid && needs_start(pod))
            .cloned()
    }

    fn write_status(&mut self, actor: Actor, pod: Object, effects: &mut Effects) {
        let request = Request {
            target: Target::object(pod.key(), Name::V1),
            verb: Verb::UpdateStatus(Box::new(pod)),
        };
        let first_effect = effects.as_slice().len();
        self.call(actor, request, effects);
        if actor == Actor::Scheduler {
            effects.attribute_writes(first_effect, Rule("CTL-53"));
        }
    }
}
