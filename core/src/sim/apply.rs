//! Applies an [`Action`] to the world.

use super::{
    Action, Actor, Agent, Call, Effect, Effects, Fault, InformerId, Rejected, Rule, Step, Watcher, World,
};
use crate::controllers::interface::SendRequest;
use crate::controllers::{crd_cleanup, finalizer_controller};
use crate::kubelet::pod_stop;
use crate::model::{Cluster, ControllerId, GraphChange, NodeEffect, Request, Response};
use crate::object::Time;
use crate::sim::agents::Awaited;
use alloc::boxed::Box;

impl World {
    /// Applies an action as one simulation step, and returns that step with its [`Effect`]s: the records of what
    /// happened. A rejected action leaves the world unchanged.
    pub fn apply(&mut self, action: &Action) -> Result<Step, Rejected> {
        let mut effects = self.new_effects(true);
        self.apply_with(action, &mut effects)?;
        Ok(Step {
            number: self.steps - 1,
            time: self.now,
            action: action.clone(),
            effects: effects.take(),
        })
    }
}

#[doc(hidden)]
impl World {
    /// Like [`World::apply`], but does not collect effects.
    pub fn apply_silently(&mut self, action: &Action) -> Result<(), Rejected> {
        let mut effects = self.new_effects(false);
        self.apply_with(action, &mut effects)
    }

    /// Like [`World::apply`], but appends the step's effects to `effects`.
    pub fn apply_with(&mut self, action: &Action, effects: &mut Effects) -> Result<(), Rejected> {
        if matches!(action, Action::Client(request) if request.verb.json().is_some() && self.body_reader.is_none())
        {
            return Err(Rejected::NoBodyReader);
        }
        let start_time = self.now;
        self.dispatch(action, effects)?;
        if action.is_input() {
            self.futile_despite_schedule = None;
        }
        self.update_spared_pods(action);
        self.update_discovery(effects);
        self.schedule_reconcilers(effects);
        self.steps += 1;
        self.steps_since_input = if action.is_input() || self.now > start_time {
            0
        } else {
            self.steps_since_input.saturating_add(1)
        };
        for event in effects.events.drain(..) {
            self.event_log.push(self.now, event);
        }
        Ok(())
    }

    /// The number of steps since the last client request, fault or advance of the clock.
    pub fn steps_since_input(&self) -> u32 {
        self.steps_since_input
    }

    fn dispatch(&mut self, action: &Action, effects: &mut Effects) -> Result<(), Rejected> {
        match action {
            Action::Client(request) => {
                self.send_client_request((**request).clone(), effects);
            }
            Action::Command { target, command } => self.apply_command(*target, *command, effects),
            &Action::Sync { controller, key } => match controller {
                ControllerId::Drain => self.take_drain_step(key, effects),
                ControllerId::NodePressure => self.check_memory(key, effects),
                _ => self.reconcile(controller, key, effects),
            }
            .ok_or(Rejected::AgentIdle)?,
            Action::Deliver(informer) => self.deliver(*informer, effects)?,
            Action::Drop(informer) => self.drop_event(*informer, effects)?,
            Action::Graph => self.process_graph_change(effects)?,
            Action::Discover => self.apply_discover(effects)?,
            Action::Attempt(worker) => self.run_attempt(*worker, effects)?,
            Action::Take(worker) => self.apply_take(*worker, effects)?,
            Action::Call {
                worker,
                answer: injected_error,
            } => self.apply_call(*worker, *injected_error, effects)?,
            Action::Advance => {
                let due = self.next_due().ok_or(Rejected::NothingDue)?;
                self.move_clock(due, effects);
            }
            Action::Wake(agent) => self.wake_agent(*agent, effects)?,
            Action::Fault(
                fault @ (Fault::Lag { .. }
                | Fault::LoseEvents { .. }
                | Fault::LoseNext { .. }
                | Fault::Relist(_)
                | Fault::Quota { .. }
                | Fault::Expectations(_)),
            ) => self.apply_workload_fault(fault),
            Action::Fault(Fault::RestartControllers) => self.restart_controllers(effects),
            Action::Fault(Fault::Sleep(wake_time)) => {
                if *wake_time < self.now {
                    return Err(Rejected::TimePassed);
                }
                self.move_clock(*wake_time, effects);
            }
            Action::Nodes(action) => self.apply_node_action(*action, effects)?,
            Action::Fault(Fault::Nodes(fault)) => self.apply_node_fault(*fault, effects)?,
            Action::Fault(Fault::Discovery(failure)) => {
                self.cluster.discovery_failure = failure.clone();
                self.record_change();
            }
            Action::Fault(Fault::Monitor { kind, fails }) => self.set_monitor_failing(*kind, *fails, effects),
        }
        Ok(())
    }

    /// Sends a request to the API server and publishes the resulting watch events.
    pub(super) fn call(&mut self, actor: Actor, request: Request, effects: &mut Effects) -> Response {
        let admitted = self.admit(&request, None);
        let response = match &admitted {
            Ok(_) => self
                .api
                .handle(&mut self.cluster, self.now, actor, &request, effects),
            Err(refusal) => refusal.clone(),
        };
        self.finish_call(actor, request, &response, effects);
        self.store_admitted(&response, admitted.unwrap_or_default());
        response
    }

    /// Publishes the watch events of a request that was answered, and reports the call.
    pub(super) fn finish_call(
        &mut self,
        actor: Actor,
        request: Request,
        response: &Response,
        effects: &mut Effects,
    ) {
        self.publish_writes();
        self.log_replica_event(actor, &request.verb, response);
        effects.push(|| {
            Effect::Call(Box::new(Call {
                by: actor,
                request,
                response: response.clone(),
                injected: false,
            }))
        });
    }

    /// Delivers the informer's next watch event to its controller, unless an injected fault drops the event.
    fn deliver(&mut self, informer: InformerId, effects: &mut Effects) -> Result<(), Rejected> {
        if self.informers.consume_event_drop(informer) {
            return self.drop_event(informer, effects);
        }
        if informer.watcher == Watcher::Workloads
            && let Some(event) = self.informers.drop_matching_event(informer, self.now)
        {
            let object = event.object;
            effects.push(|| Effect::Dropped { informer, object });
            return Ok(());
        }
        let is_relisted = self.informers.is_next_event_relisted(informer);
        let mut stored_count = 0;
        for delivery in self.informers.update_store(informer, self.now) {
            stored_count += 1;
            if informer.watcher == Watcher::Workloads {
                self.controllers.workloads.store(delivery);
            }
        }
        if stored_count > 1 {
            // Report that the informer stored a batch of events before calling any handler.
            effects.push(|| Effect::TakenIn {
                informer,
                count: stored_count,
            });
        }
        let delivery = self
            .informers
            .deliver(informer)
            .ok_or(Rejected::NothingToDeliver)?;
        self.record_change();
        effects.push(|| Effect::Delivered {
            informer,
            change: delivery.change,
            object: delivery.object.clone(),
        });
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.controller_for_watcher(informer.watcher).on_delivery(
            informer,
            delivery,
            is_relisted,
            &mut cx,
        );
        Ok(())
    }

    fn drop_event(&mut self, informer: InformerId, effects: &mut Effects) -> Result<(), Rejected> {
        let event = self
            .informers
            .drop_next(informer)
            .ok_or(Rejected::NothingToDeliver)?;
        effects.push(|| Effect::Dropped {
            informer,
            object: event.object,
        });
        Ok(())
    }

    fn process_graph_change(&mut self, effects: &mut Effects) -> Result<(), Rejected> {
        if self.controllers.gc.graph_changes_len() == 0 {
            return Err(Rejected::NoGraphChange);
        }
        // Do not record a change for the garbage collector's synthetic delete event for an absent owner. Otherwise,
        // dependents that refer to one absent owner by two names would trigger alternating lookups forever, and the
        // world would never be quiescent (GC-25).
        if !matches!(
            self.controllers.gc.graph_changes().next(),
            Some(GraphChange::VirtualDelete(_))
        ) {
            self.record_change();
        }
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.gc.graph_step(&mut (&mut cx).into());
        Ok(())
    }

    /// Runs one step of an [`Agent`], an actor that a timer wakes.
    fn wake_agent(&mut self, agent: Agent, effects: &mut Effects) -> Result<(), Rejected> {
        let agents = &mut self.controllers.agents;
        agents
            .due(agent)
            .filter(|due| *due <= self.now)
            .ok_or(Rejected::AgentIdle)?;
        let uid = agents.take_timer(agent).unwrap_or_default();
        match agent {
            Agent::Scheduler(pod) => self.schedule_pod(pod, uid, effects),
            Agent::PodStart(pod) => self.start_pod(pod, uid, effects),
            Agent::QuotaResync(_) => self.retry_refused_pods(),
            Agent::Kubelet(pod) if let Some(node) = self.unresponsive_node_of(&pod) => {
                self.controllers.agents.suspend(agent, uid, Awaited::Node(node));
                effects.push(|| Effect::Nodes {
                    effect: NodeEffect::KubeletSilent {
                        node,
                        namespace: pod.namespace,
                        name: pod.name,
                    },
                    rule: Rule("API-13"),
                });
            }
            Agent::Kubelet(pod) => self.act_as(Actor::Kubelet, effects, &|cluster, send| {
                pod_stop::confirm_deletion(cluster, pod, uid, send);
            }),
            Agent::Finalizer { key, finalizer } => {
                self.act_as(Actor::FinalizerController, effects, &|cluster, send| {
                    finalizer_controller::remove_finalizer(cluster, key, uid, finalizer, send);
                })
            }
            Agent::CrdCleanup(crd) => self.act_as(Actor::CrdCleanup, effects, &|cluster, send| {
                crd_cleanup::clean_up_crd(cluster, crd, send);
            }),
        }
        Ok(())
    }

    /// Lets `act` send requests as `actor`.
    fn act_as(&mut self, actor: Actor, effects: &mut Effects, act: &dyn Fn(&Cluster, SendRequest<'_>)) {
        act(&self.cluster.clone(), &mut |request| {
            self.call(actor, request, effects)
        });
    }

    fn move_clock(&mut self, time: Time, effects: &mut Effects) {
        // If the garbage collector's informers have synced, end its wait for them before the clock moves.
        self.update_discovery(effects);
        self.now = time;
        effects.push(|| Effect::ClockMoved { to: time });
        self.busy_until.retain(|_, busy_until| *busy_until > time);
        self.for_each_controller(effects, |controller, cx| controller.on_clock(cx));
    }
}
