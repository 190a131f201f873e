//! Connects the node controllers and kubelets to the world.

use super::client::Unsimulated;
use super::{Action, Config, Effects, Fault, InformerId, Rejected, World};
use crate::controllers::node_lifecycle::{NodeEnvironment, NodeWrites, Nodes};
use crate::model::{NodeAction, NodeFault};
use crate::object::{Name, Object, ObjectKey};
use crate::sim::agents::Awaited;
use alloc::vec::Vec;

#[doc(hidden)]
impl World {
    /// The node controllers and kubelets, or `None` if no node controller is enabled.
    pub fn nodes(&self) -> Option<&Nodes> {
        self.controllers.nodes.as_deref()
    }

    pub(super) fn apply_node_action(
        &mut self,
        action: NodeAction,
        effects: &mut Effects,
    ) -> Result<(), Rejected> {
        let writes = self
            .with_nodes(effects, |nodes, env| nodes.act(action, env))
            .flatten()
            .ok_or(Rejected::NodesIdle)?;
        let lease = self.nodes().map(|nodes| nodes.kinds().lease);
        if matches!(action, NodeAction::Deliver(informer) if Some(informer.kind) != lease) {
            // The delivery updated a cache, so syncs that had no effect before may have one now. None reads Leases.
            self.futile_attempts.clear();
        }
        self.publish_node_writes(&writes);
        Ok(())
    }

    pub(super) fn apply_node_fault(
        &mut self,
        fault: NodeFault,
        effects: &mut Effects,
    ) -> Result<(), Rejected> {
        self.start_node_controllers();
        let recovered_nodes = self
            .with_nodes(effects, |nodes, env| nodes.apply_fault(fault, env))
            .ok_or(Rejected::NodesIdle)?;
        for node in recovered_nodes {
            // Resume the work on pods that was suspended while this node's kubelet was down.
            let (controllers, mut cx) = self.controllers_and_context(effects);
            controllers.agents.resume(Awaited::Node(node), cx.now);
            controllers.reconcilers.requeue_rejected_workloads(&mut cx);
        }
        Ok(())
    }

    /// Whether the pod stands for an endless series of pods, each of which is evicted before it is ready.
    pub fn is_always_evicted(&self, pod: &Object) -> bool {
        self.controllers
            .reconcilers
            .always_evicted
            .contains_key(&pod.meta.uid)
    }

    /// Follows the pods whose evictions would only repeat. Call it after each action.
    pub(super) fn update_spared_pods(&mut self, action: &Action) {
        let Some(nodes) = &mut self.controllers.nodes else {
            return;
        };
        match action {
            Action::Fault(Fault::Sleep(_)) => return,
            Action::Nodes(_) => {}
            _ if action.is_input() => nodes.resume_repeated_evictions(),
            _ => return,
        }
        let spared = nodes
            .eviction()
            .map_or(&[][..], |eviction| eviction.spared_pods());
        let always_evicted = &mut self.controllers.reconcilers.always_evicted;
        let earlier = core::mem::take(always_evicted);
        for pod in spared.iter().filter(|pod| !pod.can_start) {
            always_evicted.insert(pod.uid, pod.node);
        }
        for (uid, &node) in &earlier {
            if !always_evicted.contains_key(uid) {
                self.controllers.agents.resume(Awaited::Node(node), self.now);
            }
        }
        if !spared.is_empty() {
            let kind = nodes.kinds().pod;
            self.add_note(kind, Unsimulated::RepeatedEvictions);
        }
    }

    /// Calls `run` with the node controllers and kubelets. Returns `None` if no node controller is enabled.
    fn with_nodes<T>(
        &mut self,
        effects: &mut Effects,
        run: impl FnOnce(&mut Nodes, &mut NodeEnvironment<'_>) -> T,
    ) -> Option<T> {
        let nodes = self.controllers.nodes.as_mut()?;
        Some(run(
            nodes,
            &mut NodeEnvironment {
                api: &mut self.api,
                cluster: &mut self.cluster,
                informers: &mut self.informers,
                now: self.now,
                fx: effects,
            },
        ))
    }

    /// Publishes the writes of a node action. Only the node controllers receive events for heartbeats. Where possible,
    /// the caches of other controllers are updated without an event.
    fn publish_node_writes(&mut self, writes: &NodeWrites) {
        if !writes.heartbeats {
            self.publish_events(&writes.events);
            return;
        }
        let arrival = self.now + self.config.latency.watch;
        for event in &writes.events {
            self.informers.send_heartbeat(event, arrival);
        }
    }

    /// Pauses the newly started informers that a [`NodeFault::Cache`] has stalled, so that the fault persists across a
    /// restart.
    pub(super) fn pause_stalled_informers(&mut self) {
        for id in self
            .controllers
            .nodes
            .iter()
            .flat_map(|nodes| nodes.stalled_informers())
        {
            self.informers.set_paused(id, true);
        }
    }

    /// Whether the node's kubelet is unresponsive, so that it sends no heartbeats and terminates no pods.
    pub fn is_kubelet_down(&self, node: Name) -> bool {
        is_kubelet_unresponsive(self.controllers.nodes.as_deref(), &self.config, node)
    }

    /// Returns the pod's node if that node's kubelet is unresponsive.
    pub(super) fn unresponsive_node_of(&self, pod: &ObjectKey) -> Option<Name> {
        self.controllers.nodes.as_ref()?.node_if_down(self.api.get(pod)?)
    }

    /// The action that delivers events to this informer. For a node controller's informer, it delivers all events that
    /// have arrived. For any other informer, it delivers one.
    pub(super) fn delivery_action(&self, informer: InformerId) -> Action {
        if informer.watcher.is_node_controller() {
            Action::Nodes(NodeAction::Deliver(informer))
        } else {
            Action::Deliver(informer)
        }
    }

    /// The actions that run the node controllers in an order other than the default. They include the delivery of a
    /// single event when several have arrived (ND-6).
    pub(super) fn alternative_node_actions(&self) -> Vec<Action> {
        let Some(nodes) = &self.controllers.nodes else {
            return Vec::new();
        };
        let has_several_events = |id: &InformerId| {
            let informer = self
                .informers
                .get(*id)
                .filter(|_| id.watcher.is_node_controller());
            let mut pending_events = informer.into_iter().flat_map(|informer| informer.pending());
            pending_events.nth(1).is_some_and(|(due, _)| due <= self.now)
        };
        let deliveries = self
            .informers
            .ready(self.now)
            .filter(has_several_events)
            .map(Action::Deliver);
        let alternatives = nodes.choices(&self.cluster, &self.informers, self.now);
        deliveries
            .chain(alternatives.into_iter().map(Action::Nodes))
            .collect()
    }
}

/// Whether the node's kubelet is unresponsive. Uses the simulated kubelet if there is one, and otherwise
/// [`Config::silent_nodes`].
pub(super) fn is_kubelet_unresponsive(nodes: Option<&Nodes>, config: &Config, node: Name) -> bool {
    let kubelet = nodes
        .and_then(Nodes::kubelets)
        .and_then(|kubelets| kubelets.get(node));
    match kubelet {
        Some(kubelet) => kubelet.down,
        None => config.silent_nodes.contains(&node),
    }
}
