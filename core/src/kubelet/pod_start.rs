//! Binds pending pods and marks them ready, standing in for both the scheduler and the kubelet.

use crate::controllers::interface::SendRequest;
use crate::model::{Cluster, Request, Target, Verb};
use crate::object::{
    ConditionStatus, Facts, List, Name, Object, ObjectKey, PodCondition, PodDetail, PodFacts, PodPhase, Time,
};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The result of trying to start a pod.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StartOutcome {
    /// The pod is running, or no longer needs to be started.
    Done,
    /// No node accepts the pod.
    Unschedulable,
    /// The pod is bound to this node, whose kubelet is not responding.
    NodeDown(Name),
}

/// Returns whether a pod is pending, is not terminating, and has no Ready condition yet.
pub(crate) fn needs_start(pod: &Object) -> bool {
    let Facts::Pod(facts) = &pod.facts else {
        return false;
    };
    let has_ready_condition = facts
        .detail
        .as_ref()
        .is_some_and(|detail| detail.condition(Name::READY).is_some());
    facts.phase == PodPhase::Pending && !has_ready_condition && !pod.meta.is_deleting()
}

/// Binds the pod and marks it running and ready. If the node's kubelet is not responding, the pod is only bound.
pub(crate) fn start(
    cluster: &Cluster,
    key: ObjectKey,
    uid: Name,
    chosen_node: Option<Name>,
    is_unresponsive: &dyn Fn(Name) -> bool,
    now: Time,
    send: SendRequest<'_>,
) -> StartOutcome {
    let target = Target::object(key, cluster.kinds.get(key.kind).preferred_api_version());
    let response = send(Request {
        target,
        verb: Verb::Get,
    });
    let Some(pod) = response.as_object() else {
        return StartOutcome::Done;
    };
    if pod.meta.uid != uid || !needs_start(pod) {
        return StartOutcome::Done;
    }
    let (Facts::Pod(facts), Some(ready_type)) = (&pod.facts, cluster.names.find("Ready")) else {
        return StartOutcome::Done;
    };
    let node = match facts.node {
        Name::EMPTY => chosen_node,
        node => Some(node),
    };
    let Some(node) = node else {
        return StartOutcome::Unschedulable;
    };
    let is_node_down = is_unresponsive(node);
    let mut updated_facts = PodFacts {
        node,
        ..facts.clone()
    };
    if !is_node_down {
        updated_facts.phase = PodPhase::Running;
        updated_facts.detail = Some(Arc::new(with_ready_condition(facts, ready_type, now)));
    }
    if updated_facts != *facts {
        send(Request {
            target,
            verb: Verb::UpdateStatus(Box::new(Object {
                facts: Facts::Pod(updated_facts),
                ..Object::clone(pod)
            })),
        });
    }
    if is_node_down {
        StartOutcome::NodeDown(node)
    } else {
        StartOutcome::Done
    }
}

fn with_ready_condition(facts: &PodFacts, ready_type: Name, now: Time) -> PodDetail {
    let detail = facts.detail.as_deref().cloned().unwrap_or_default();
    let mut conditions: Vec<PodCondition> = detail.conditions.to_vec();
    conditions.push(PodCondition {
        kind: ready_type,
        status: ConditionStatus::True,
        reason: Name::EMPTY,
        message: Name::EMPTY,
        last_transition: Some(now.truncate_to_seconds()),
        observed_generation: 0,
    });
    PodDetail {
        conditions: List::from(conditions),
        ..detail
    }
}
