//! Kubelet heartbeats. They are frequent, so they write to storage directly and are not reported as requests.

use super::ApiServer;
use super::server::Context;
use crate::model::{Actor, Cluster, Effects, Rule};
use crate::object::{
    ConditionStatus, Facts, KindId, LeaseFacts, List, Name, NodeCondition, NodeFacts, Object, ObjectKey,
    ObjectMeta, OwnerReference, Time,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The context for writing one kubelet heartbeat.
pub(crate) struct Heartbeat<'a> {
    pub cluster: &'a mut Cluster,
    /// The current simulated time.
    pub now: Time,
    /// The time on the node's clock, which may be skewed.
    pub at: Time,
    /// Receives the effects of the write.
    pub fx: &'a mut Effects,
}

impl ApiServer {
    /// Renews or creates the node's Lease. The Lease namespace is assumed to exist (KL-1).
    pub(crate) fn renew_lease(&mut self, heartbeat: &mut Heartbeat<'_>, kind: KindId, node: &Object) {
        let key = ObjectKey {
            kind,
            namespace: Name::NODE_LEASE_NAMESPACE,
            name: node.meta.name,
        };
        let lease_facts = Facts::Lease(LeaseFacts {
            // `heartbeat.at` is the time on the node's clock. It is truncated to the precision of `renewTime`.
            renew_time: Some(Time(heartbeat.at.0.div_euclid(1_000).saturating_mul(1_000))),
        });
        let lease = match self.get(&key) {
            Some(lease) => Object {
                facts: lease_facts,
                ..Object::clone(lease)
            },
            None => {
                let names = Arc::make_mut(&mut heartbeat.cluster.names);
                let uid = self.next_uid(names);
                Object {
                    kind,
                    meta: ObjectMeta {
                        name: key.name,
                        namespace: key.namespace,
                        uid,
                        creation_timestamp: Some(heartbeat.now.truncate_to_seconds()),
                        owner_references: [OwnerReference {
                            api_version: Name::V1,
                            kind: Name::NODE,
                            name: node.meta.name,
                            uid: node.meta.uid,
                            ..OwnerReference::default()
                        }]
                        .into_iter()
                        .collect(),
                        ..ObjectMeta::default()
                    },
                    facts: lease_facts,
                }
            }
        };
        self.write_heartbeat(heartbeat, lease);
    }

    /// Posts the node's status, as its kubelet does. With `keeps_memory_pressure`, the `MemoryPressure` condition stays as it is.
    pub(crate) fn post_status_with_pressure(
        &mut self,
        heartbeat: &mut Heartbeat<'_>,
        node: &Object,
        ready: ConditionStatus,
        keeps_memory_pressure: bool,
    ) {
        let stored = match &node.facts {
            Facts::Node(facts) => NodeFacts::clone(facts),
            _ => NodeFacts::default(),
        };
        let conditions = with_kubelet_conditions(
            &stored.conditions,
            ready,
            keeps_memory_pressure,
            heartbeat.at.truncate_to_seconds(),
        );
        let object = Object {
            facts: Facts::Node(Arc::new(NodeFacts { conditions, ..stored })),
            ..node.clone()
        };
        self.write_heartbeat(heartbeat, object);
    }

    fn write_heartbeat(&mut self, heartbeat: &mut Heartbeat<'_>, object: Object) {
        let mut cx = Context {
            cluster: &mut *heartbeat.cluster,
            now: heartbeat.now,
            actor: Actor::Kubelet,
            effects: &mut *heartbeat.fx,
        };
        self.write(&mut cx, object, Rule("KL-1"));
    }
}

/// Merges the four conditions that every kubelet reports into the stored ones.
fn with_kubelet_conditions(
    stored: &List<NodeCondition>,
    ready: ConditionStatus,
    keeps_memory_pressure: bool,
    at: Time,
) -> List<NodeCondition> {
    let ready_reason = if ready == ConditionStatus::True {
        Name::KUBELET_READY
    } else {
        Name::KUBELET_NOT_READY
    };
    let no_pressure = ConditionStatus::False;
    let kubelet_conditions = [
        (Name::READY, ready, ready_reason),
        (
            Name::MEMORY_PRESSURE,
            no_pressure,
            Name::KUBELET_HAS_SUFFICIENT_MEMORY,
        ),
        (
            Name::DISK_PRESSURE,
            no_pressure,
            Name::KUBELET_HAS_NO_DISK_PRESSURE,
        ),
        (Name::PID_PRESSURE, no_pressure, Name::KUBELET_HAS_SUFFICIENT_PID),
    ];
    let mut conditions: Vec<NodeCondition> = stored.to_vec();
    for (kind, status, reason) in kubelet_conditions {
        let new_condition = NodeCondition {
            kind,
            status,
            reason,
            last_heartbeat: Some(at),
            last_transition: Some(at),
        };
        match conditions.iter_mut().find(|condition| condition.kind == kind) {
            None => conditions.push(new_condition),
            Some(condition) if keeps_memory_pressure && kind == Name::MEMORY_PRESSURE => {
                condition.last_heartbeat = Some(at)
            }
            Some(condition) if condition.status == status => {
                condition.last_heartbeat = Some(at);
                condition.reason = reason;
            }
            Some(condition) => *condition = new_condition,
        }
    }
    conditions.into()
}
