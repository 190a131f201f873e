//! Continues the cluster of a dump.
//!
//! The real controllers have synced a dump's objects, so the simulated ones only react to changes. Those that would
//! list many objects or send heartbeats start when they first have work, so that a forecast does not pay for them.

use super::{Effects, World};
use crate::apiserver::tolerations::add_default_tolerations;
use crate::controllers::ReconcileContext;
use crate::controllers::kinds::{CLAIM, DAEMON_SET, NODE, POD};
use crate::controllers::node_lifecycle::Nodes;
use crate::controllers::reconcile::{placement, pods};
use crate::controllers::storage::volume_matching;
use crate::model::{Change, Knowledge, Request, Verb, WatchEvent};
use crate::object::{ConditionStatus, Facts, Name, NodeCondition, Object, ObjectKey, PodPhase, Time};
use crate::scheduler::Cycle;
use crate::sim::agents::Awaited;
use crate::{Set, scheduler};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Gives the Nodes, Leases and pods among these objects the facts that the node controllers read. The last argument is
/// the Unix time at the start.
pub(super) type NodeReader = fn(&mut World, &mut [Arc<Object>], i64);

#[doc(hidden)]
impl World {
    /// Lets the node controllers of a dump start. The readers are not in this crate, so the caller provides one.
    pub fn set_node_reader(&mut self, read_nodes: Option<NodeReader>) {
        self.node_reader = read_nodes;
    }

    /// Starts the node controllers if the dump has an outage whose evictions are still to come. A run calls this once it
    /// has loaded its objects. A forecast does not, because it assumes that the nodes' conditions do not change.
    pub fn continue_outage(&mut self) {
        if !self.config.is_snapshot() || self.config.silent_nodes.is_empty() {
            return;
        }
        let has_work = self.with_reconcile_context(|cx| {
            let mut nodes = Vec::from_iter(cx.list(NODE, None));
            nodes.retain(|node| placement::ready_status(cx, node) == Some(ConditionStatus::Unknown));
            let down = Set::from_iter(nodes.iter().map(|node| node.meta.name));
            cx.list(POD, None).any(|pod| {
                down.contains(&pods::node_name(pod))
                    && !pod.meta.is_deleting()
                    && cx.own_or_controller_key(pod, DAEMON_SET).is_none()
            })
        });
        if has_work {
            self.start_node_controllers();
        }
    }

    /// Starts what a client's request needs. Only a patch of more than metadata has a body.
    pub(super) fn start_controllers_for(&mut self, request: &Request, has_body: bool) {
        if !self.config.is_snapshot() {
            return;
        }
        let is_node = self.cluster.is_kind(request.target.kind, NODE);
        match &request.verb {
            Verb::Patch(patch) if patch.unschedulable == Some(true) && patch.taints.is_none() => {}
            Verb::Patch(_) if !has_body => {}
            Verb::Create(_) | Verb::Update(_) | Verb::Patch(_) if is_node => self.start_node_controllers(),
            Verb::Create(create) if matches!(create.object.facts, Facts::RevisedSet(_)) => {
                self.start_revisions()
            }
            _ => {}
        }
    }

    /// Lets what is Pending in a dump proceed later, if the simulated rules explain why it waits now.
    pub(super) fn watch_pending_objects(&mut self) {
        if !self.config.is_snapshot() {
            return;
        }
        let (pods, claims) = self.with_reconcile_context(|cx| {
            let is_unbound =
                |pod: &&Object| pods::phase(pod) == PodPhase::Pending && pods::node_name(pod) == Name::EMPTY;
            let pods = cx
                .list(POD, None)
                .filter(is_unbound)
                // A dump does not keep the node that a DaemonSet's pod is meant for.
                .filter(|pod| {
                    cx.is_from_snapshot(pod) && cx.own_or_controller_key(pod, DAEMON_SET).is_none()
                });
            let pods = Vec::from_iter(pods.map(|pod| cx.shared(pod)));
            let claims = cx.list(CLAIM, None).filter(|claim| {
                cx.fields(claim)["status"]["phase"] == "Pending"
                    && volume_matching::explains_pending_claim(cx, claim)
            });
            (pods, Vec::from_iter(claims.map(Object::key)))
        });
        claims.into_iter().for_each(|key| self.set_synced(key, false));
        for pod in pods {
            self.set_synced(pod.key(), false);
            let can_start = self.config.latency.pod_start.is_some() && !pod.meta.is_deleting();
            if can_start && self.with_reconcile_context(|cx| fits_nowhere(cx, &pod)) {
                self.await_room(&pod);
            } else {
                self.set_synced(pod.key(), true);
            }
        }
    }

    fn set_synced(&mut self, key: ObjectKey, is_synced: bool) {
        let effects = &mut Effects::off();
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.reconcilers.set_synced(key, is_synced, &mut cx);
    }

    fn await_room(&mut self, pod: &Object) {
        let awaited = self.place(pod).err().unwrap_or(Awaited::Schedulable);
        self.await_node(pod, awaited);
        if let Knowledge::Partial(gaps) = &mut Arc::make_mut(&mut self.config).knowledge
            && let Some(owner) = crate::controllers::workloads::controller_of(pod)
            && let Some(samples) = Arc::make_mut(gaps)
                .stalled_pods_by_controller
                .get_mut(&owner.name)
        {
            samples.retain(|sample| sample.meta.uid != pod.meta.uid);
        }
    }

    /// Starts the selected node controllers and the kubelets, as if they had been running all along.
    pub(super) fn start_node_controllers(&mut self) {
        let Some(read_nodes) = self.node_reader.filter(|_| self.controllers.nodes.is_none()) else {
            return;
        };
        Arc::make_mut(&mut self.config).nodes.found_running = true;
        let Some(mut nodes) = Nodes::new(&self.config, &self.cluster, self.now) else {
            return;
        };
        let (kinds, now) = (nodes.kinds(), self.now);
        let mut objects = Vec::from_iter(
            [kinds.node, kinds.lease, kinds.pod]
                .iter()
                .flat_map(|&kind| self.api.of_kind(kind))
                .cloned(),
        );
        read_nodes(
            self,
            &mut objects,
            self.controllers.reconcilers.epoch_unix_s.unwrap_or_default(),
        );
        nodes.keep_rhythm(now);
        for mut object in objects {
            let event = WatchEvent {
                change: Change::Added,
                object: object.clone(),
                at: now,
            };
            // An action precedes the heartbeats of its time.
            nodes.observe_write(&self.cluster, &event, Time(now.0 - 1).max(Time::START), true);
            if object.kind != kinds.pod
                && let Some(time) = nodes.last_probe_time(object.meta.name)
            {
                set_heartbeat(&mut Arc::make_mut(&mut object).facts, time);
            } else if object.kind == kinds.pod && self.cluster.contents.fields_json(object.meta.uid).is_none()
            {
                add_default_tolerations(&mut Arc::make_mut(&mut object).facts);
            }
            self.api.insert(object);
        }
        self.api.tolerations_defaulted = true;
        nodes
            .watches()
            .into_iter()
            .for_each(|id| self.start_informer(id, Some(now)));
        self.controllers.nodes = Some(nodes);
    }
}

fn fits_nowhere(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    let nodes = Vec::from_iter(cx.list(NODE, None));
    !scheduler::is_schedulable(cx, pod)
        || !nodes.is_empty() && Cycle::filter(cx, pod, &nodes).select(cx).is_none()
}

fn set_heartbeat(facts: &mut Facts, time: Time) {
    match facts {
        Facts::Lease(lease) => lease.renew_time = Some(time),
        Facts::Node(node) => {
            let renewed = |&condition: &NodeCondition| NodeCondition {
                last_heartbeat: Some(time),
                ..condition
            };
            Arc::make_mut(node).conditions = node.conditions.iter().map(renewed).collect();
        }
        _ => {}
    }
}
