//! Asks the scheduler and the kubelet whether a pod can start, and why it cannot.

use super::client::Unsimulated;
use super::{Effects, World};
use crate::controllers::ReconcileContext;
use crate::controllers::kinds::NODE;
use crate::controllers::reconcile::{pods, references, resources};
use crate::controllers::storage::{disks, volumes};
use crate::kubelet::{containers, startup};
use crate::model::{Agent, ControllerId};
use crate::object::{Name, Object, ObjectKey, Time};
use crate::scheduler;
use crate::scheduler::{
    Cycle, FilterFailure, MissingRequirement, Placement, ZoneSpread, has_volume_in_one_zone, zone_spread,
};
use crate::sim::agents::Awaited;
use alloc::vec::Vec;
use serde_json::Value;

#[doc(hidden)]
impl World {
    /// The number of Nodes that the scheduler chooses from.
    pub(crate) fn node_count(&self) -> usize {
        self.controllers.agents.scheduler.node_count()
    }

    /// Finds a node if the agent starts a pod that has none. The error is what the pod must wait for.
    pub(super) fn place(&mut self, agent: Agent) -> Result<Option<Name>, Awaited> {
        let Agent::PodStart(key) = agent else {
            return Ok(None);
        };
        let effects = &mut Effects::off();
        let (controllers, mut context) = self.controllers_and_context(effects);
        let cx = &mut controllers.reconcilers.reconcile_context(0, &mut context);
        let Some(pod) = cx
            .get_active(key)
            .filter(|pod| pods::node_name(pod) == Name::EMPTY)
        else {
            return Ok(None);
        };
        let placement = controllers.agents.scheduler.schedule_one(cx, pod);
        for (key, fields_json) in core::mem::take(&mut cx.plan.field_updates) {
            controllers
                .reconcilers
                .set_fields_json(key, fields_json, &mut context);
        }
        match placement {
            Placement::Node(node) => Ok(Some(node)),
            Placement::NoNodes => Ok(None),
            Placement::Unschedulable {
                depends_on_bindings,
                could_preempt,
            } => {
                if could_preempt {
                    self.add_note(key.kind, Unsimulated::Preemption);
                }
                Err(if depends_on_bindings {
                    Awaited::Pods
                } else {
                    Awaited::Release
                })
            }
        }
    }

    /// Records an attempt to schedule a pod, and returns the time of its start if that is later than now.
    ///
    /// The first attempt comes when the start delay has already passed. If it fails, the delay begins again once the
    /// pod has a node.
    pub(super) fn record_placement(
        &mut self,
        agent: Agent,
        placement: &Result<Option<Name>, Awaited>,
    ) -> Option<Time> {
        let Agent::PodStart(key) = agent else { return None };
        let pod = self
            .api
            .get(&key)
            .filter(|pod| pods::node_name(pod) == Name::EMPTY)?;
        let (uid, is_whole) = (pod.meta.uid, self.is_whole(pod));
        let times = &mut self.controllers.reconcilers.pod_start_times;
        let start = match placement {
            Err(_) => None,
            Ok(None) if !is_whole => return None,
            Ok(_) if times.get(&uid) == Some(&None) => Some(self.now + self.config.latency.pod_start?),
            Ok(_) => Some(self.now),
        };
        if times.insert(uid, start).is_none() && start.is_none() {
            // The filters may not have run, and `filter_failures` can return only names that this world has interned.
            self.with_reconcile_context(|cx| cx.get(key).map(|pod| resources::requests(cx, pod)));
        }
        start.filter(|&start| start > self.now)
    }

    /// For each of these pods and each node, why the scheduler rejects the node. Takes no step.
    pub fn filter_failures(&self, pods: &[&Object]) -> Vec<Vec<Vec<FilterFailure>>> {
        if pods.is_empty() {
            return Vec::new();
        }
        self.clone().with_reconcile_context(|cx| {
            let nodes = Vec::from_iter(cx.list(NODE, None));
            Vec::from_iter(pods.iter().map(|pod| match scheduler::is_gated(cx, pod) {
                true => alloc::vec![Vec::new(); nodes.len()],
                false => Cycle::filter(cx, pod, &nodes).failures,
            }))
        })
    }

    /// For each workload, whether its pods must be in more than one zone. A workload is given as its active pods, the
    /// least number of pods that it can have, and the `maxSurge` of its rolling update or null. Takes no step.
    pub fn zone_spreads(&self, workloads: &[(Vec<ObjectKey>, usize, Value)]) -> Vec<ZoneSpread> {
        self.clone().with_reconcile_context(|cx| {
            Vec::from_iter(workloads.iter().map(|(keys, count, max_surge)| {
                let pods = Vec::from_iter(keys.iter().filter_map(|&key| cx.get(key)));
                zone_spread(cx, &pods, *count, max_surge)
            }))
        })
    }

    /// Whether one of the pod's volumes can be reached from only one zone. Takes no step.
    pub fn has_volume_in_one_zone(&self, pod: &Object) -> bool {
        self.cluster
            .names
            .text(self.fields_json(pod))
            .contains("claimName")
            && self
                .clone()
                .with_reconcile_context(|cx| has_volume_in_one_zone(cx, pod))
    }

    /// Whether the pod would become ready by itself if its node were up. Takes no step.
    pub fn is_starting(&self, pod: &Object) -> bool {
        self.clone().with_reconcile_context(|cx| {
            startup::startup_blocker(cx, pod).is_none() && containers::becomes_ready(cx, pod)
        })
    }

    /// Whether the scheduler or a kubelet has tried and failed to start the pod.
    pub fn is_start_blocked(&self, pod: &Object) -> bool {
        self.agents().is_suspended(Agent::PodStart(pod.key()))
    }

    /// Whether the pod's kubelet will report a change by itself, as it does when a probe's initial delay ends.
    pub fn awaits_containers(&self, pod: &Object) -> bool {
        self.controllers
            .reconcilers
            .is_queued(ControllerId::Kubelet, pod.key())
    }

    /// For each of these pods, the first thing that it needs and the cluster lacks. Takes no step.
    pub fn missing_requirements(&self, pods: &[ObjectKey]) -> Vec<Option<MissingRequirement>> {
        if pods.is_empty() {
            return Vec::new();
        }
        self.clone().with_reconcile_context(|cx| {
            Vec::from_iter(
                pods.iter()
                    .map(|&key| cx.get(key).and_then(|pod| MissingRequirement::of(cx, pod))),
            )
        })
    }

    /// The ServiceAccount, PriorityClass or RuntimeClass without which admission refuses a workload's pods. Takes no step.
    pub fn missing_for_admission(&self, workload: &Object) -> Option<ObjectKey> {
        self.gaps()
            .filter(|_| !self.controllers.reconcilers.rejected_workloads.is_empty())?;
        self.clone().with_reconcile_context(|cx| {
            references::missing_for_admission(cx, workload)
                .into_iter()
                .find(|&key| self.has_name_of(cx, key))
        })
    }

    /// The first ConfigMap or Secret that the pod needs in order to start, and that does not exist. Takes no step.
    pub fn missing_configuration(&self, pod: &Object) -> Option<ObjectKey> {
        self.clone().with_reconcile_context(|cx| {
            let required = references::required_objects(cx, pod, Some(references::Purpose::Startup));
            required
                .into_iter()
                .map(|(key, _)| key)
                .find(|&key| cx.is_absent(key) && self.has_name_of(cx, key))
        })
    }

    /// Whether a key from a copy of this world is valid here. It is once a controller has looked for the object.
    fn has_name_of(&self, copy: &ReconcileContext<'_>, key: ObjectKey) -> bool {
        self.cluster.names.find(copy.text(key.name)).is_some()
    }

    /// Whether the pod has a volume that is assumed to belong to one zone, and whether a pod on another node uses
    /// one of its provisioned ReadWriteOnce volumes too. Takes no step.
    pub fn zonal_volume_use(&self, pod: &Object) -> [bool; 2] {
        let fields = self.cluster.names.text(self.fields_json(pod));
        if !fields.contains("claimName") {
            return [false; 2];
        }
        self.clone().with_reconcile_context(|cx| {
            let mut found = [false; 2];
            for mount in volumes::mounts(cx, pod) {
                if let Some(claim) = cx.get(mount.claim)
                    && let volume @ Some(_) = disks::volume_of(cx, claim)
                    && disks::is_disk(cx, claim, volume)
                {
                    let is_elsewhere = |other: &&Object| {
                        ![Name::EMPTY, pods::node_name(other)].contains(&pods::node_name(pod))
                    };
                    found = [
                        cx.config.has_zonal_volumes(),
                        found[1] || disks::consumers(cx, claim).iter().any(is_elsewhere),
                    ];
                }
            }
            found
        })
    }
}
