//! Runs the node controllers and kubelets as part of a simulation.

mod choice;
mod environment;
mod interface;
mod pass;
mod timing;

pub(crate) use environment::{NodeEnvironment, NodeWrites};

use super::kubelets::HeartbeatSummary;
use super::lifecycle::node_of;
use super::{Kubelets, NodeContext, NodeKinds, NodeLifecycle, TaintEviction};
use crate::informer::Delivery;
use crate::model::{
    Actor, Cluster, Config, ControllerId, ControllerSet, Digester, Effect, Effects, InformerId, NodeAction,
    NodeEffect, NodeFault, NodeSwitches, NodesConfig, RefusedCalls, Rule, WatchEvent, Watcher, ZoneKey,
};
use crate::object::{KindId, Name, Object, Time};
use alloc::boxed::Box;
use alloc::vec::Vec;
use environment::with_context;
use pass::PassProgress;

/// Drives the node lifecycle controller, the taint eviction controller and the kubelets of one simulation.
#[derive(Clone, Debug)]
pub struct Nodes {
    config: NodesConfig,
    controllers: ControllerSet,
    /// The behaviours that depend on the Kubernetes version or on feature gates.
    switches: NodeSwitches,
    kinds: NodeKinds,
    lifecycle: Option<NodeLifecycle>,
    eviction: Option<TaintEviction>,
    kubelets: Option<Kubelets>,
    /// Injected failures for upcoming requests of the node lifecycle controller.
    injected_failures: Vec<RefusedCalls>,
    /// The kinds for which the node lifecycle controller's informer is stalled.
    stalled_kinds: Vec<KindId>,
    /// When the controllers started. The taint loop, which adds NoExecute taints, runs every 100 ms from this time.
    /// Each run is a tick.
    started_at: Time,
    /// The scheduled time of the latest run of the taint loop, whether it was executed or skipped.
    last_tick: Option<Time>,
    /// When the taint loop was last executed.
    last_executed_tick: Option<Time>,
    /// The zones that the current run of the taint loop has yet to process.
    pending_zones: Vec<ZoneKey>,
    /// When the next monitor pass (the periodic health check of all nodes) starts.
    next_pass_at: Time,
    /// The current monitor pass, if one is in progress.
    pass_progress: Option<PassProgress>,
    /// See [`Nodes::races`].
    races: Vec<(Time, ZoneKey)>,
    /// The number of completed monitor passes.
    completed_passes: u64,
    /// When a node, pod or zone last changed. Routine heartbeats do not count.
    last_change: Time,
    /// The number of such changes.
    change_count: u64,
    /// Whether all Nodes have been healthy and unchanged since the start. The monitor
    /// then has nothing to detect, so a run need not wait for the grace period.
    is_undisturbed: bool,
    /// Whether a run lasts until each kubelet has created its Lease. Nodes that pictures omit must not prolong it.
    awaits_leases: bool,
}

impl Nodes {
    /// Creates the controllers that `config` enables. Returns `None` if it enables none, or if the cluster lacks one of
    /// the [`NodeKinds`].
    pub fn new(config: &Config, cluster: &Cluster, now: Time) -> Option<Box<Self>> {
        let kinds = NodeKinds::of(cluster).filter(|_| config.runs_node_controllers())?;
        let mut nodes = Nodes {
            config: config.nodes,
            controllers: config.controllers,
            switches: NodeSwitches::of(config.switches()),
            kinds,
            lifecycle: None,
            eviction: None,
            kubelets: config.has_kubelets().then(|| Kubelets::new(config)),
            injected_failures: Vec::new(),
            stalled_kinds: Vec::new(),
            started_at: now,
            last_tick: None,
            last_executed_tick: None,
            pending_zones: Vec::new(),
            next_pass_at: now,
            pass_progress: None,
            races: Vec::new(),
            completed_passes: 0,
            last_change: now,
            change_count: 0,
            awaits_leases: !config.has_zones,
            is_undisturbed: !config.nodes.found_running
                && config.has_kubelets()
                && config.silent_nodes.is_empty()
                && config.nodes.flags.monitor_grace_period.0 / 2 >= config.nodes.renew_interval.0,
        };
        nodes.restart(now);
        // The controllers are assumed to have been running before the objects were loaded.
        if config.nodes.found_running {
            if let Some(lifecycle) = &mut nodes.lifecycle {
                lifecycle.was_already_running = true;
            }
            if let Some(eviction) = &mut nodes.eviction {
                eviction.initial_sync_time = Some(now);
            }
        }
        Some(Box::new(nodes))
    }

    /// Restarts the controllers, which lose their state (NT-10, TE-6). The kubelets are not affected.
    pub fn restart(&mut self, now: Time) {
        let config = &self.config;
        self.lifecycle = self
            .controllers
            .contains(ControllerId::NodeLifecycle)
            .then(|| NodeLifecycle::new(config.flags, self.switches, config.zone_order));
        self.eviction = self
            .controllers
            .contains(ControllerId::TaintEviction)
            .then(|| TaintEviction::new(self.switches));
        self.started_at = now;
        self.last_tick = None;
        self.last_executed_tick = None;
        self.pending_zones.clear();
        self.next_pass_at = now;
        self.pass_progress = None;
        self.record_change(now);
    }

    /// The informers that the enabled controllers need.
    pub fn watches(&self) -> Vec<InformerId> {
        let NodeKinds { node, lease, pod } = self.kinds;
        let informer_ids = |watcher: Watcher, kinds: &[KindId]| -> Vec<InformerId> {
            kinds.iter().map(|&kind| InformerId { watcher, kind }).collect()
        };
        let mut informers = Vec::new();
        if self.lifecycle.is_some() {
            informers.extend(informer_ids(Watcher::NodeLifecycle, &[node, lease, pod]));
        }
        if self.eviction.is_some() {
            informers.extend(informer_ids(Watcher::TaintEviction, &[node, pod]));
        }
        informers
    }

    /// The informers that a [`NodeFault::Cache`] has stalled.
    pub fn stalled_informers(&self) -> impl Iterator<Item = InformerId> {
        self.stalled_kinds.iter().map(|&kind| InformerId {
            watcher: Watcher::NodeLifecycle,
            kind,
        })
    }

    /// Passes a delivered watch event to the controller that owns `informer`.
    pub fn observe(&mut self, cluster: &Cluster, informer: InformerId, delivery: &Delivery) {
        let (change, old, object) = (delivery.change, delivery.old.as_deref(), &*delivery.object);
        let (is_node, is_pod) = (informer.kind == self.kinds.node, informer.kind == self.kinds.pod);
        match (informer.watcher, &mut self.lifecycle, &mut self.eviction) {
            (Watcher::NodeLifecycle, Some(lifecycle), _) if is_node => {
                lifecycle.observe_node(cluster, change, object);
            }
            (Watcher::NodeLifecycle, Some(lifecycle), _) if is_pod => {
                lifecycle.observe_pod(change, old, object)
            }
            (Watcher::TaintEviction, _, Some(eviction)) if is_node => {
                eviction.observe_node(change, old, object)
            }
            (Watcher::TaintEviction, _, Some(eviction)) if is_pod => {
                eviction.observe_pod(change, old, object)
            }
            _ => {}
        }
    }

    /// Handles a write to storage. If it creates or deletes a node, adds or removes that node's kubelet.
    /// `is_initial` means that the object was loaded before the simulation started.
    pub(crate) fn observe_write(
        &mut self,
        cluster: &Cluster,
        event: &WatchEvent,
        now: Time,
        is_initial: bool,
    ) {
        let kind = event.object.kind;
        if kind == self.kinds.node
            && let Some(kubelets) = &mut self.kubelets
        {
            kubelets.observe(cluster, event, now);
            self.is_undisturbed &= is_initial && kubelets.is_healthy(event.object.meta.name);
        }
        let is_relevant = kind == self.kinds.node || kind == self.kinds.pod;
        if is_relevant && !is_initial {
            self.record_change(now);
        }
    }

    /// Returns the pod's node if that node is down.
    pub(crate) fn node_if_down(&self, pod: &Object) -> Option<Name> {
        let node = node_of(pod);
        self.kubelets
            .as_ref()
            .is_some_and(|kubelets| kubelets.is_down(node))
            .then_some(node)
    }

    /// Applies an action and returns its writes, which the caller must publish. Returns `None` if there is
    /// nothing to do.
    pub fn act(&mut self, action: NodeAction, env: &mut NodeEnvironment<'_>) -> Option<NodeWrites> {
        // The maximum number of nodes, pods or events to process in one step.
        let limit = self.config.most_at_once;
        match action {
            NodeAction::Deliver(informer) => {
                let mut progressed = false;
                for _ in 0..limit {
                    let Some(delivery) = env.informers.deliver_due(informer, env.now) else {
                        break;
                    };
                    progressed = true;
                    self.observe(env.cluster, informer, &delivery);
                    self.report_delivery(informer, &delivery, env.fx);
                }
                progressed.then(NodeWrites::default)
            }
            NodeAction::Heartbeats => self.send_heartbeats(env, None),
            NodeAction::NodeWork => self.with_lifecycle(env, |lifecycle, cx| {
                repeat_until_idle(limit, || lifecycle.work_on_next_node(cx).is_some())
            }),
            NodeAction::PodWork => self.with_lifecycle(env, |lifecycle, cx| {
                lifecycle.add_due_pods(cx.now);
                let queue_len = u32::try_from(lifecycle.pod_queue_len()).unwrap_or(u32::MAX);
                repeat_until_idle(limit.min(queue_len), || lifecycle.work_on_next_pod(cx).is_some())
            }),
            NodeAction::EvictionWork => self.with_eviction(env, |eviction, cx| {
                repeat_until_idle(limit, || {
                    let progressed =
                        eviction.work_on_next_node(cx).is_some() || eviction.work_on_next_pod(cx).is_some();
                    // Deletions that were started by an earlier `NodeChoice` also count as work.
                    repeat_until_idle(u32::MAX, || eviction.run_started_deletion(cx).is_some()) || progressed
                })
            }),
            NodeAction::EvictionTimers => self.with_eviction(env, |eviction, cx| {
                repeat_until_idle(limit, || eviction.fire_next(cx).is_some())
            }),
            NodeAction::TaintTick => {
                let remaining_zones = core::mem::take(&mut self.pending_zones);
                if remaining_zones.is_empty() {
                    self.begin_tick(env.now)?;
                    return self.with_lifecycle(env, |lifecycle, cx| {
                        lifecycle.taint_tick(cx);
                        true
                    });
                }
                self.with_lifecycle(env, |lifecycle, cx| {
                    remaining_zones
                        .into_iter()
                        .for_each(|zone| lifecycle.taint_zone(cx, zone));
                    true
                })
            }
            NodeAction::Pass => self.run_pass(env, |lifecycle, cx, progress| {
                if !lifecycle.is_pass_in_progress() {
                    lifecycle.begin_pass(cx, None);
                }
                for _ in 0..limit {
                    if !progress.evaluate_next_node(lifecycle, cx) {
                        progress.end_or_yield(lifecycle, cx, lifecycle.zone_order);
                        break;
                    }
                }
                true
            }),
            NodeAction::One(choice) => self.apply_choice(choice, env),
        }
    }

    /// Sends the heartbeats that are due. If `only_node` is set, sends just that node's heartbeat.
    fn send_heartbeats(
        &mut self,
        env: &mut NodeEnvironment<'_>,
        only_node: Option<Name>,
    ) -> Option<NodeWrites> {
        let limit = usize::try_from(self.config.most_at_once).unwrap_or(usize::MAX);
        let kubelets = self.kubelets.as_mut()?;
        if !kubelets
            .due_at(env.now)
            .any(|node| only_node.is_none_or(|only_node| only_node == node))
        {
            return None;
        }
        let kinds = (self.kinds.node, self.kinds.lease);
        let HeartbeatSummary {
            lease_count: leases,
            status_count: statuses,
            status_changed,
        } = kubelets.send_heartbeats((only_node, limit), env.api, env.cluster, kinds, env.now, env.fx);
        env.fx.push(|| Effect::Nodes {
            effect: NodeEffect::Heartbeats { leases, statuses },
            rule: Rule("KL-1"),
        });
        let events = env.api.take_watch_events();
        if status_changed {
            self.record_change(env.now);
        }
        Some(NodeWrites {
            events,
            heartbeats: true,
        })
    }

    /// Calls `run` on the node lifecycle controller and returns its writes. Returns `None` if the controller is
    /// disabled, or if `run` returns `false` because it had nothing to do.
    fn with_lifecycle(
        &mut self,
        env: &mut NodeEnvironment<'_>,
        run: impl FnOnce(&mut NodeLifecycle, &mut NodeContext<'_>) -> bool,
    ) -> Option<NodeWrites> {
        let lifecycle = self.lifecycle.as_mut()?;
        let controller = (Watcher::NodeLifecycle, Actor::NodeLifecycle);
        let (progressed, events) =
            with_context(env, self.kinds, controller, &mut self.injected_failures, |cx| {
                run(lifecycle, cx)
            });
        progressed.then_some(NodeWrites {
            events,
            heartbeats: false,
        })
    }

    /// Like [`Self::with_lifecycle`], for the taint eviction controller.
    fn with_eviction(
        &mut self,
        env: &mut NodeEnvironment<'_>,
        run: impl FnOnce(&mut TaintEviction, &mut NodeContext<'_>) -> bool,
    ) -> Option<NodeWrites> {
        let eviction = self.eviction.as_mut()?;
        let controller = (Watcher::TaintEviction, Actor::TaintEviction);
        let (progressed, events) = with_context(env, self.kinds, controller, &mut Vec::new(), |cx| {
            run(eviction, cx)
        });
        progressed.then_some(NodeWrites {
            events,
            heartbeats: false,
        })
    }

    /// Reports a delivery as an effect, unless it is a Lease event.
    fn report_delivery(&self, informer: InformerId, delivery: &Delivery, effects: &mut Effects) {
        if informer.kind != self.kinds.lease {
            effects.push(|| Effect::Delivered {
                informer,
                change: delivery.change,
                object: delivery.object.clone(),
            });
        }
    }

    /// Starts or ends a fault. Returns the nodes that came back up.
    pub fn apply_fault(&mut self, node_fault: NodeFault, env: &mut NodeEnvironment<'_>) -> Vec<Name> {
        self.record_change(env.now);
        self.is_undisturbed = false;
        match node_fault {
            NodeFault::Cache { kind, stalls } => {
                self.stalled_kinds.retain(|&other| other != kind);
                if stalls {
                    self.stalled_kinds.push(kind);
                }
                let watcher = Watcher::NodeLifecycle;
                env.informers.set_paused(InformerId { watcher, kind }, stalls);
            }
            NodeFault::Refuse(failure) => self.injected_failures.push(failure),
            _ => {}
        }
        let (api, kind) = (&*env.api, self.kinds.node);
        let nodes_in_zone = |zone: ZoneKey| {
            let nodes = api.of_kind(kind).filter(|node| ZoneKey::of(node) == zone);
            nodes.map(|node| node.meta.name).collect()
        };
        self.kubelets.as_mut().map_or_else(Vec::new, |kubelets| {
            kubelets.apply_fault(node_fault, nodes_in_zone)
        })
    }

    fn record_change(&mut self, now: Time) {
        self.last_change = now;
        self.change_count += 1;
    }

    /// A counter that increases whenever a node, pod or zone changes. Routine heartbeats do not count.
    pub fn change_count(&self) -> u64 {
        self.change_count
    }

    pub fn config(&self) -> &NodesConfig {
        &self.config
    }

    pub fn kinds(&self) -> NodeKinds {
        self.kinds
    }

    /// The node lifecycle controller, if it is enabled.
    pub fn lifecycle(&self) -> Option<&NodeLifecycle> {
        self.lifecycle.as_ref()
    }

    /// The taint eviction controller, if it is enabled.
    pub fn eviction(&self) -> Option<&TaintEviction> {
        self.eviction.as_ref()
    }

    /// See [`TaintEviction::resume_repeats`].
    pub(crate) fn resume_repeated_evictions(&mut self) {
        if let Some(eviction) = &mut self.eviction {
            eviction.resume_repeats();
        }
    }

    /// Sets whether the node's heartbeats report memory pressure.
    pub(crate) fn set_memory_pressure(&mut self, node: Name, is_under_pressure: bool) {
        if let Some(kubelets) = &mut self.kubelets {
            let nodes = &mut kubelets.nodes_under_memory_pressure;
            nodes.retain(|other| *other != node);
            nodes.extend(is_under_pressure.then_some(node));
        }
    }

    /// The kubelets, if heartbeats are simulated.
    pub fn kubelets(&self) -> Option<&Kubelets> {
        self.kubelets.as_ref()
    }

    /// The start time of the next monitor pass, and the number of completed passes.
    pub fn next_pass_time_and_count(&self) -> (Time, u64) {
        (self.next_pass_at, self.completed_passes)
    }

    /// Each time and zone at which a monitor pass that raced with the taint loop stopped the evictions (ND-4).
    /// [`NodesConfig::taint_during_pass`] says whether the taint loop ran first.
    pub fn races(&self) -> &[(Time, ZoneKey)] {
        &self.races
    }

    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        if let Some(lifecycle) = &self.lifecycle {
            lifecycle.digest(cluster, digester);
        }
        if let Some(eviction) = &self.eviction {
            eviction.digest(cluster, digester);
        }
        if let Some(kubelets) = &self.kubelets {
            kubelets.digest(cluster, digester);
        }
        digester.number(self.injected_failures.len() as u64);
        for failure in &self.injected_failures {
            digester.number(failure.verb as u64);
            digester.kind(cluster, failure.kind);
            digester.name(&cluster.names, failure.name);
            digester.number(u64::from(failure.times));
            digester.number(failure.reason as u64);
        }
        digester.number(self.stalled_kinds.len() as u64);
        for &kind in &self.stalled_kinds {
            digester.kind(cluster, kind);
        }
        digester.signed(self.next_pass_at.0);
        digester.signed(self.last_tick.map_or(i64::MIN, |tick| tick.0));
        if let Some(progress) = &self.pass_progress {
            digester.signed(progress.start.0);
            digester.signed(progress.elapsed.0);
            if let Some(awaited_tick) = progress.awaited_tick {
                digester.signed(awaited_tick.0);
            }
        }
        for zone in &self.pending_zones {
            digester.name(&cluster.names, zone.region);
            digester.name(&cluster.names, zone.zone);
        }
    }
}

/// Calls `step` until it returns `false`, at most `limit` times. Returns whether any call returned `true`.
fn repeat_until_idle(limit: u32, mut step: impl FnMut() -> bool) -> bool {
    let mut progressed = false;
    for _ in 0..limit {
        if !step() {
            break;
        }
        progressed = true;
    }
    progressed
}
