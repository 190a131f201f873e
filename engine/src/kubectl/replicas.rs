//! The replica counts that `kubectl get` shows. An input can omit a workload's status, and in a snapshot no controller
//! writes one until something changes. The missing counts are then taken from the workload's Pods.

use kubeloupe_core::controllers::kinds::{POD, REPLICA_SET};
use kubeloupe_core::object::{DeploymentFacts, Facts, Object, PodPhase, ReplicaSetFacts};
use kubeloupe_core::sim::World;
use kubeloupe_core::workloads::{controller_of, is_active, ready_since};

#[derive(Clone, Copy, Default)]
pub(super) struct ReplicaCounts {
    pub(super) current: i32,
    pub(super) ready: i32,
    pub(super) available: i32,
    pub(super) updated: i32,
}

pub(super) fn of_replica_set(world: &World, object: &Object, facts: &ReplicaSetFacts) -> ReplicaCounts {
    let status = &facts.status;
    let mut counts = ReplicaCounts {
        current: status.replicas,
        ready: status.ready_replicas,
        available: status.available_replicas,
        updated: 0,
    };
    let has_status = status.replicas > 0 || status.observed_generation > 0;
    let is_written_by_controller = world.config().replica_set_controller && !world.config().is_snapshot();
    if is_written_by_controller || has_status && counts.ready >= counts.current {
        return counts;
    }
    let ready_type = world.cluster().names.find("Ready");
    let (mut current, mut ready, mut presumed_ready) = (0, 0, 0);
    for pod in controlled_by(world, POD, object).filter(|pod| is_active(pod)) {
        let Facts::Pod(pod_facts) = &pod.facts else {
            continue;
        };
        let has_conditions = (pod_facts.detail.as_ref()).is_some_and(|detail| !detail.conditions.is_empty());
        current += 1;
        ready += i32::from(ready_type.and_then(|name| ready_since(pod, name)).is_some());
        // Conditions are not read unless a controller needs them, and then the input's own status is better evidence.
        let is_unstated = !has_conditions && (!has_status || world.config().replica_set_controller);
        presumed_ready += i32::from(is_unstated && pod_facts.phase == PodPhase::Running);
    }
    if !has_status {
        counts.current = current;
    }
    if !has_status || presumed_ready > 0 {
        counts.ready = (ready + presumed_ready).min(counts.current);
        counts.available = counts.ready;
    }
    counts
}

/// A Deployment that was read from a snapshot has no replica counts in its status, so they are summed from its
/// ReplicaSets.
pub(super) fn of_deployment(world: &World, object: &Object, facts: &DeploymentFacts) -> ReplicaCounts {
    let status = &facts.status;
    let stored = ReplicaCounts {
        current: status.replicas,
        ready: status.ready_replicas,
        available: status.available_replicas,
        updated: status.updated_replicas,
    };
    let has_status = [stored.ready, stored.available, stored.updated] != [0; 3];
    if !world.config().is_snapshot() && (has_status || world.config().deployment_controller) {
        return stored;
    }
    let mut sum = None;
    for replica_set in controlled_by(world, REPLICA_SET, object) {
        if let Facts::ReplicaSet(set_facts) = &replica_set.facts {
            let counts = of_replica_set(world, replica_set, set_facts);
            let is_updated = set_facts.spec.template.content == facts.spec.template.content;
            let sum: &mut ReplicaCounts = sum.get_or_insert_default();
            sum.current = sum.current.saturating_add(counts.current);
            sum.ready = sum.ready.saturating_add(counts.ready);
            sum.available = sum.available.saturating_add(counts.available);
            sum.updated = sum.updated.saturating_add(counts.current * i32::from(is_updated));
        }
    }
    sum.filter(|sum| !has_status || sum.ready > stored.ready)
        .unwrap_or(stored)
}

fn controlled_by<'a>(
    world: &'a World,
    kind: (&str, &str),
    owner: &'a Object,
) -> impl Iterator<Item = &'a Object> + use<'a> {
    let kind = world.cluster().kind_named(kind);
    let objects = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
    objects.map(|object| &**object).filter(|object| {
        object.meta.namespace == owner.meta.namespace
            && controller_of(object).is_some_and(|controller| controller.uid == owner.meta.uid)
    })
}
