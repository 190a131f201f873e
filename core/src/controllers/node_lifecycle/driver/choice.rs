//! Lists and applies [`NodeChoice`]s: single units of the node controllers' or kubelets' work that can run out of the
//! default order.
//!
//! The *taint loop* adds NoExecute taints to queued nodes every 100 ms. Each run is a *tick*.

use super::environment::InformerStores;
use super::{NodeEnvironment, NodeWrites, Nodes};
use crate::controllers::node_lifecycle::{NodeLifecycle, TaintEviction};
use crate::informer::Informers;
use crate::model::{Cluster, NodeAction, NodeChoice, RefusedVerb, Watcher, ZoneKey, ZoneOrder};
use crate::object::{Name, Names, Object, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The maximum number of choices of one kind that are listed at a time. Unlisted choices can still be applied.
const MAX_LISTED_CHOICES: usize = 64;
/// The number of workers in a monitor pass, the periodic health check of all nodes (NL-6). This many nodes can get past
/// the circuit breaker for stale Lease caches before one of them trips it (CB-9).
const PASS_WORKERS: usize = 8;
/// The number of workers of the node queue (NL-1).
const NODE_WORKERS: usize = 8;
/// The number of workers of the pod queue (NL-1).
const POD_WORKERS: usize = 4;
/// A zone is absent if a monitor pass counted no node towards its health. The listed zone orders vary the position of
/// at most this many absent zones (ND-3).
const MAX_ABSENT_ZONES: usize = 4;

impl Nodes {
    /// Lists the alternatives to the default order of the work that is ready at `now`.
    pub fn choices(&self, cluster: &Cluster, informers: &Informers, now: Time) -> Vec<NodeAction> {
        let mut choices = Vec::new();
        if let Some(kubelets) = &self.kubelets {
            let due_nodes = kubelets.due_at(now).take(MAX_LISTED_CHOICES);
            // One choice for each kubelet that could send its heartbeat first.
            append_if_several(&mut choices, due_nodes.map(NodeChoice::Beat).collect());
        }
        if let Some(eviction) = &self.eviction {
            // List a queued item even if it is the only one. Handling it starts a deletion without running it, so other
            // work can run in between.
            choices.append(&mut eviction_choices(eviction, &cluster.names));
            let due_timers = eviction
                .scheduled_deletions()
                .take_while(|(due_time, _)| *due_time <= now)
                .take(MAX_LISTED_CHOICES);
            let timer_choices = due_timers.map(|(_, pod)| NodeChoice::Timer(pod));
            append_if_several(&mut choices, timer_choices.collect());
        }
        if let Some(lifecycle) = &self.lifecycle {
            let queued_nodes = lifecycle.node_queue().take(NODE_WORKERS).map(NodeChoice::Node);
            append_if_several(&mut choices, queued_nodes.collect());
            let queued_pods = lifecycle.pod_queue().take(POD_WORKERS).map(NodeChoice::Pod);
            append_if_several(&mut choices, queued_pods.collect());
            let zones: Vec<ZoneKey> = self.zones_to_process(now);
            if zones.len() > 1 || !self.pending_zones.is_empty() {
                choices.extend(zones.into_iter().map(NodeChoice::Zone));
            }
            let stores = InformerStores::new(informers, Watcher::NodeLifecycle, self.kinds);
            self.append_pass_choices(&mut choices, lifecycle, &stores, now);
        }
        // `NodeAction::One` runs a single choice.
        let mut actions: Vec<NodeAction> = choices.into_iter().map(NodeAction::One).collect();
        // If the taint loop and the pass are due at the same time, they can run in either order (ND-4). By default the
        // loop is first.
        if self.may_tick_after_pass(now) {
            actions.push(NodeAction::TaintTick);
        }
        actions
    }

    /// The zones that the taint loop has yet to process in its current run or, if it is not running, in a run that is
    /// due now.
    fn zones_to_process(&self, now: Time) -> Vec<ZoneKey> {
        if !self.pending_zones.is_empty() {
            return self.pending_zones.clone();
        }
        let zones = self.lifecycle.iter().flat_map(NodeLifecycle::zones);
        let may_tick = self.next_tick(now).is_some_and(|due| due <= now) || self.may_tick_after_pass(now);
        zones
            .filter(|zone| may_tick && zone.can_taint_node(now))
            .map(|zone| zone.key)
            .collect()
    }

    fn append_pass_choices(
        &self,
        choices: &mut Vec<NodeChoice>,
        lifecycle: &NodeLifecycle,
        stores: &InformerStores<'_>,
        now: Time,
    ) {
        if !lifecycle.is_pass_in_progress() {
            if self.next_pass_at <= now && !lifecycle.node_names().is_empty() {
                choices.push(NodeChoice::BeginPass);
            }
            return;
        }
        if self.pass_awaits_tick(now) {
            return;
        }
        let remaining_nodes = lifecycle.unclaimed_nodes();
        let claimed_nodes = lifecycle.claimed_nodes();
        let claimed_count = claimed_nodes.len();
        for node in claimed_nodes.chain(remaining_nodes.iter().take(MAX_LISTED_CHOICES)) {
            let name = node.meta.name;
            choices.push(NodeChoice::Evaluate(name));
            let update_fails = self.injected_failures.iter().any(|failure| {
                failure.verb == RefusedVerb::Update
                    && failure.kind == self.kinds.node
                    && (failure.name == Name::EMPTY || failure.name == name)
                    && failure.times >= NodeLifecycle::MIN_UPDATE_ATTEMPTS
            });
            if update_fails {
                // Evaluates the node with the minimum number of update attempts.
                choices.push(NodeChoice::EvaluateBriefly(name));
            }
        }
        // List `TakeUp` (a worker claims the node) only for nodes whose Lease will be read from the API server, because
        // only that read can trip the circuit breaker.
        let would_read_live_lease =
            |node: &&Arc<Object>| lifecycle.would_read_live_lease(stores, self.pass_time(now), node);
        let lease_read_nodes: Vec<Name> = remaining_nodes
            .iter()
            .take(MAX_LISTED_CHOICES)
            .filter(would_read_live_lease)
            .map(|node| node.meta.name)
            .collect();
        if claimed_count + 1 < PASS_WORKERS && claimed_count + lease_read_nodes.len() > 1 {
            choices.extend(lease_read_nodes.into_iter().map(NodeChoice::TakeUp));
        }
        if remaining_nodes.is_empty() && claimed_count == 0 {
            choices.extend(
                distinct_zone_orders(lifecycle)
                    .into_iter()
                    .map(NodeChoice::EndPass),
            );
        }
    }

    /// Applies one choice. Returns `None` if it is not possible now.
    pub(super) fn apply_choice(
        &mut self,
        choice: NodeChoice,
        env: &mut NodeEnvironment<'_>,
    ) -> Option<NodeWrites> {
        let is_pass_in_progress = self
            .lifecycle
            .as_ref()
            .is_some_and(NodeLifecycle::is_pass_in_progress);
        match choice {
            NodeChoice::Beat(node) => self.send_heartbeats(env, Some(node)),
            NodeChoice::Node(node) => self.with_lifecycle(env, |lifecycle, cx| {
                lifecycle.prioritize_node(node) && lifecycle.work_on_next_node(cx).is_some()
            }),
            NodeChoice::Pod(pod) => self.with_lifecycle(env, |lifecycle, cx| {
                lifecycle.add_due_pods(cx.now);
                lifecycle.prioritize_pod(pod) && lifecycle.work_on_next_pod(cx).is_some()
            }),
            NodeChoice::EvictionNode(node) => self.with_eviction(env, |eviction, cx| {
                eviction.prioritize_node(node) && eviction.work_on_next_node(cx).is_some()
            }),
            NodeChoice::EvictionPod(pod, node) => self.with_eviction(env, |eviction, cx| {
                eviction.prioritize_pod(pod, node) && eviction.work_on_next_pod(cx).is_some()
            }),
            NodeChoice::Deletion(pod) => self.with_eviction(env, |eviction, cx| {
                eviction.prioritize_started_deletion(pod) && eviction.run_started_deletion(cx).is_some()
            }),
            NodeChoice::Timer(pod) => {
                self.with_eviction(env, |eviction, cx| eviction.fire_timer(cx, pod).is_some())
            }
            NodeChoice::Zone(zone) => {
                let mut remaining_zones = self.zones_to_process(env.now);
                let index = remaining_zones.iter().position(|&other| other == zone)?;
                remaining_zones.remove(index);
                if self.pending_zones.is_empty() {
                    self.begin_tick(env.now)?;
                }
                self.pending_zones = remaining_zones;
                self.with_lifecycle(env, |lifecycle, cx| {
                    lifecycle.taint_zone(cx, zone);
                    true
                })
            }
            NodeChoice::BeginPass if is_pass_in_progress => None,
            NodeChoice::BeginPass => self.run_pass(env, |lifecycle, cx, _| {
                lifecycle.begin_pass(cx, None);
                true
            }),
            _ if !is_pass_in_progress => None,
            NodeChoice::TakeUp(node) => self.run_pass(env, |lifecycle, cx, _| lifecycle.claim_node(cx, node)),
            NodeChoice::Evaluate(node) => self.run_pass(env, |lifecycle, cx, progress| {
                lifecycle.prioritize_evaluation(node) && progress.evaluate_next_node(lifecycle, cx)
            }),
            NodeChoice::EvaluateBriefly(node) => self.run_pass(env, |lifecycle, cx, progress| {
                lifecycle.prioritize_evaluation(node)
                    && lifecycle
                        .with_min_update_attempts(|lifecycle| progress.evaluate_next_node(lifecycle, cx))
            }),
            NodeChoice::EndPass(order) => self.run_pass(env, |lifecycle, cx, progress| {
                let can_end = lifecycle.unclaimed_nodes().is_empty() && lifecycle.claimed_nodes().len() == 0;
                if can_end {
                    progress.end_or_yield(lifecycle, cx, order);
                }
                can_end
            }),
        }
    }
}

/// Appends `candidates` if there are several. A single candidate offers no alternative to the default order.
fn append_if_several(choices: &mut Vec<NodeChoice>, mut candidates: Vec<NodeChoice>) {
    if candidates.len() > 1 {
        choices.append(&mut candidates);
    }
}

/// The next item of each taint eviction worker, nodes before pods (TE-1), and the deletions that have been started.
fn eviction_choices(eviction: &TaintEviction, names: &Names) -> Vec<NodeChoice> {
    let mut worker_has_item = [false; TaintEviction::WORKERS as usize];
    let mut is_first_for_worker = |node: Name| {
        let worker = TaintEviction::worker_of(names.text(node)) as usize;
        !core::mem::replace(&mut worker_has_item[worker], true)
    };
    let mut choices: Vec<NodeChoice> = eviction
        .started_deletions()
        .take(MAX_LISTED_CHOICES)
        .map(NodeChoice::Deletion)
        .collect();
    let nodes = eviction.queued_nodes().filter(|&node| is_first_for_worker(node));
    choices.extend(nodes.map(NodeChoice::EvictionNode));
    let pods = eviction
        .queued_pods()
        .filter(|&(_, node)| is_first_for_worker(node));
    choices.extend(pods.map(|(pod, node)| NodeChoice::EvictionPod(pod, node)));
    choices
}

/// The zone orders for the end of a pass that give different results. The result depends on which absent zones (those
/// without counted nodes) come after the first zone that was not fully disrupted.
fn distinct_zone_orders(lifecycle: &NodeLifecycle) -> Vec<ZoneOrder> {
    let absent_indexes = lifecycle.absent_zone_indexes();
    if absent_indexes.is_empty() {
        return Vec::from([lifecycle.zone_order]);
    }
    let subset_count = 1_u32 << absent_indexes.len().min(MAX_ABSENT_ZONES);
    let late_zone_mask = |subset: u32| {
        let absent_zones = absent_indexes.iter().take(MAX_ABSENT_ZONES).enumerate();
        let late_zones = absent_zones.filter(|(bit, _)| subset & (1 << bit) != 0);
        late_zones.fold(0, |mask, (_, zone_index)| {
            mask | 1_u64.checked_shl(*zone_index).unwrap_or(0)
        })
    };
    (0..subset_count)
        .map(|subset| ZoneOrder::Late(late_zone_mask(subset)))
        .collect()
}
