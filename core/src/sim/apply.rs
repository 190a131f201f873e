//! Applies an [`Action`] to the world.

use super::workloads::informer_of;
use super::{
    Action, ActionKind, Actor, Agent, Call, Effect, EffectDetail, Effects, Fault, InformerId, Rejected, Rule,
    Step, Watcher, World,
};
use crate::model::{GraphChange, NodeEffect, Request, Response};
use crate::object::{Name, Time};
use alloc::boxed::Box;
use alloc::vec::Vec;

impl World {
    /// Applies an action and returns the step with its effects. A rejected action leaves the world unchanged.
    pub fn apply(&mut self, action: &Action) -> Result<Step, Rejected> {
        let mut fx = self.new_effects(true);
        self.apply_with(action, &mut fx)?;
        Ok(Step {
            number: self.steps - 1,
            time: self.now,
            action: action.clone(),
            effects: fx.take(),
        })
    }

    /// Like [`World::apply`], but does not collect effects.
    pub fn apply_silently(&mut self, action: &Action) -> Result<(), Rejected> {
        let mut fx = self.new_effects(false);
        self.apply_with(action, &mut fx)
    }

    /// Like [`World::apply`], but appends the effects to `fx`.
    pub fn apply_with(&mut self, action: &Action, fx: &mut Effects) -> Result<(), Rejected> {
        let first_effect = fx.as_slice().len();
        match action.kind(&self.cluster.names) {
            ActionKind::Sync { controller, key } => {
                self.reconcile(controller, key, fx).ok_or(Rejected::AgentIdle)?
            }
            ActionKind::LoseNext { kind, loss } => {
                self.informers.lose_matching_events(informer_of(kind), loss)
            }
            // An extended action is encoded as a placeholder client request, which the caller should have replaced with
            // a real request. If the placeholder gets here, the API server rejects it.
            ActionKind::Basic | ActionKind::Extended { .. } => self.apply_basic(action, fx)?,
        }
        self.update_discovery(fx);
        self.schedule_reconcilers(fx);
        self.steps += 1;
        let details = fx.details.drain(..);
        self.last_details = details
            .map(|(index, detail)| (index - first_effect, detail))
            .collect();
        Ok(())
    }

    /// More information about the effects of the last step, each with the index of its effect within that step.
    /// Empty if the step collected no effects.
    pub fn last_details(&self) -> &[(usize, EffectDetail)] {
        &self.last_details
    }

    fn apply_basic(&mut self, action: &Action, fx: &mut Effects) -> Result<(), Rejected> {
        match action {
            Action::Client(request) => {
                self.send_client_request((**request).clone(), fx);
            }
            Action::Deliver(informer) => self.deliver(*informer, fx)?,
            Action::Drop(informer) => self.drop_event(*informer, fx)?,
            Action::Graph => self.graph_step(fx)?,
            Action::Discover => self.discover(fx)?,
            Action::Attempt(worker) => self.run_attempt(*worker, fx)?,
            Action::Take(worker) => self.take_step(*worker, fx)?,
            Action::Call {
                worker,
                answer: injected_error,
            } => self.call_step(*worker, *injected_error, fx)?,
            Action::Advance => {
                let due = self.next_due().ok_or(Rejected::NothingDue)?;
                self.move_clock(due, fx);
            }
            Action::Wake(agent) => self.wake(*agent, fx)?,
            Action::Fault(
                fault @ (Fault::Lag { .. }
                | Fault::LoseEvents { .. }
                | Fault::Relist(_)
                | Fault::Quota { .. }
                | Fault::Expectations(_)),
            ) => self.apply_workload_fault(fault),
            Action::Fault(Fault::RestartControllers) => self.restart_controllers(fx),
            Action::Fault(Fault::Sleep(wake_time)) => {
                if *wake_time < self.now {
                    return Err(Rejected::TimePassed);
                }
                self.move_clock(*wake_time, fx);
            }
            Action::Nodes(action) => self.apply_node_action(*action, fx)?,
            Action::Fault(Fault::Nodes(fault)) => self.apply_node_fault(*fault, fx)?,
            Action::Fault(Fault::Discovery(failure)) => {
                self.cluster.discovery_failure = failure.clone();
                self.record_change();
            }
            Action::Fault(Fault::Monitor { kind, fails }) => self.set_monitor_failing(*kind, *fails, fx),
        }
        Ok(())
    }

    /// Sends a request to the API server and publishes the resulting watch events.
    pub(super) fn call(&mut self, actor: Actor, request: Request, fx: &mut Effects) -> Response {
        let rejection = self.admission_rejection(actor, &request, fx);
        let response =
            rejection.unwrap_or_else(|| self.api.handle(&mut self.cluster, self.now, actor, &request, fx));
        self.publish();
        fx.push(|| {
            Effect::Call(Box::new(Call {
                by: actor,
                request,
                response: response.clone(),
                injected: false,
            }))
        });
        response
    }

    fn deliver(&mut self, informer: InformerId, fx: &mut Effects) -> Result<(), Rejected> {
        if self.informers.consume_event_drop(informer) {
            return self.drop_event(informer, fx);
        }
        if informer.watcher == Watcher::Workloads
            && let Some(event) = self.informers.drop_filtered(informer, self.now)
        {
            let object = event.object;
            fx.push(|| Effect::Dropped { informer, object });
            return Ok(());
        }
        let relisted = self.informers.is_relisted(informer);
        let mut count = 0;
        for delivery in self.informers.update_store(informer, self.now) {
            count += 1;
            if informer.watcher == Watcher::Workloads {
                self.controllers.workloads.store(delivery);
            }
        }
        if count > 1 {
            fx.push(|| Effect::TakenIn { informer, count });
        }
        let delivery = self
            .informers
            .deliver(informer)
            .ok_or(Rejected::NothingToDeliver)?;
        self.record_change();
        fx.push(|| Effect::Delivered {
            informer,
            change: delivery.change,
            object: delivery.object.clone(),
        });
        let (controllers, mut cx) = self.split(fx);
        controllers
            .controller_for_watcher(informer.watcher)
            .on_delivery(informer, delivery, relisted, &mut cx);
        Ok(())
    }

    fn drop_event(&mut self, informer: InformerId, fx: &mut Effects) -> Result<(), Rejected> {
        let event = self
            .informers
            .drop_next(informer)
            .ok_or(Rejected::NothingToDeliver)?;
        fx.push(|| Effect::Dropped {
            informer,
            object: event.object,
        });
        Ok(())
    }

    fn graph_step(&mut self, fx: &mut Effects) -> Result<(), Rejected> {
        if self.controllers.gc.graph_changes_len() == 0 {
            return Err(Rejected::NoGraphChange);
        }
        // The collector's synthetic delete event for an absent owner does not count as a change. Otherwise, dependents
        // that refer to one absent owner by two names would trigger alternating lookups forever, and the world would
        // never be quiescent (GC-25).
        if !matches!(
            self.controllers.gc.graph_changes().next(),
            Some(GraphChange::VirtualDelete(_))
        ) {
            self.record_change();
        }
        let (controllers, mut cx) = self.split(fx);
        controllers.gc.graph_step(&mut (&mut cx).into());
        Ok(())
    }

    /// Runs one step of an agent: a simulated kubelet, finalizer controller or CustomResourceDefinition cleanup.
    fn wake(&mut self, agent: Agent, fx: &mut Effects) -> Result<(), Rejected> {
        if !self
            .controllers
            .agents
            .ready(self.now)
            .any(|ready| ready == agent)
        {
            return Err(Rejected::AgentIdle);
        }
        if let Agent::Kubelet(pod) = agent
            && let Some(node) = self.down_node_of(&pod)
        {
            self.controllers.agents.suspend(agent, node);
            fx.push(|| Effect::Nodes {
                effect: NodeEffect::KubeletSilent {
                    node,
                    namespace: pod.namespace,
                    name: pod.name,
                },
                rule: Rule("API-13"),
            });
            return Ok(());
        }
        let (controllers, mut cx) = self.split(fx);
        let blocker = match agent {
            Agent::PodStart(pod) => controllers.reconcilers.startup_blocker(pod, &mut cx),
            _ => None,
        };
        if blocker.is_some_and(|blocker| !blocker.allows_binding()) {
            // The pod has no node to wait for. Suspend its agent under the empty node name. Agents suspended under that
            // name resume when a PersistentVolumeClaim is written.
            controllers.agents.suspend(agent, Name::EMPTY);
            return Ok(());
        }
        let actor = match agent {
            Agent::Kubelet(_) => Actor::Kubelet,
            Agent::Finalizer { .. } => Actor::FinalizerController,
            Agent::CrdCleanup(_) => Actor::CrdCleanup,
            Agent::PodStart(_) => Actor::Kubelet,
        };
        // Move the agents out of `self`, which the closure borrows. The agents observe their own writes after they are
        // moved back.
        let mut agents = core::mem::take(&mut self.controllers.agents);
        let cluster = self.cluster.clone();
        let mut events = Vec::new();
        let (nodes, config) = (self.controllers.nodes.as_deref(), &*self.config);
        // If the pod cannot start, treat its kubelet as unresponsive, so that the pod is bound but not marked ready.
        let is_unresponsive = |node: Name| blocker.is_some() || super::nodes::is_silent(nodes, config, node);
        agents.wake(&cluster, agent, self.now, &is_unresponsive, &mut |request| {
            let response = self.api.handle(&mut self.cluster, self.now, actor, &request, fx);
            events.extend(self.api.take_log());
            fx.push(|| {
                Effect::Call(Box::new(Call {
                    by: actor,
                    request,
                    response: response.clone(),
                    injected: false,
                }))
            });
            response
        });
        self.controllers.agents = agents;
        self.publish_events(&events);
        Ok(())
    }

    fn move_clock(&mut self, time: Time, fx: &mut Effects) {
        // If the collector's monitors have synced, end its wait for them first, so that the wait ends before the clock
        // moves.
        self.update_discovery(fx);
        self.now = time;
        fx.push(|| Effect::ClockMoved { to: time });
        self.busy_until.retain(|_, busy_until| *busy_until > time);
        self.for_each_controller(fx, |controller, cx| controller.on_clock(cx));
    }
}
