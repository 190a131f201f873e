//! Groups Pods by their workloads.

use kubeloupe_core::Map;
use kubeloupe_core::controllers::internal::kinds::{
    DAEMON_SET, DEPLOYMENT, JOB, NAMESPACE, POD, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::controllers::workloads::{controller_of, is_active};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, PodPhase, StrategyKind};
use kubeloupe_core::sim::World;

/// The kinds whose controllers are simulated.
pub(super) const SIMULATED_KINDS: [(&str, &str); 6] = [
    DAEMON_SET,
    DEPLOYMENT,
    JOB,
    REPLICA_SET,
    REPLICATION_CONTROLLER,
    STATEFUL_SET,
];

/// Whether it is the name of one of [`SIMULATED_KINDS`], or `Pod`.
pub(crate) fn is_workload_kind(kind: &str) -> bool {
    kind == POD.1 || SIMULATED_KINDS.iter().any(|known| known.1 == kind)
}

/// The kind, namespace and name.
pub(super) type WorkloadId = [Name; 3];

pub(super) struct Members<'w> {
    id: WorkloadId,
    /// `None` for a Pod without a controller, and if the controller is gone.
    pub owner: Option<&'w Object>,
    pub pods: Vec<&'w Object>,
}

pub(super) fn node_of(pod: &Object) -> Name {
    match &pod.facts {
        Facts::Pod(facts) => facts.node,
        _ => Name::EMPTY,
    }
}

/// A Deployment stands for its ReplicaSets.
pub(super) fn workload_of<'w>(world: &'w World, pod: &Object) -> (WorkloadId, Option<&'w Object>) {
    let controller = |object: &Object| {
        let reference = controller_of(object)?;
        let kind = world
            .cluster()
            .kinds
            .find_by_api_version(reference.api_version, reference.kind);
        let owner = kind.and_then(|kind| {
            world.api().get(&ObjectKey {
                kind,
                name: reference.name,
                ..object.key()
            })
        });
        Some((
            [reference.kind, pod.meta.namespace, reference.name],
            owner.map(|owner| &**owner),
        ))
    };
    let direct = controller(pod).unwrap_or(([Name::POD, pod.meta.namespace, pod.meta.name], None));
    let deployment = direct
        .1
        .and_then(controller)
        .filter(|(_, owner)| owner.is_some_and(|owner| matches!(owner.facts, Facts::Deployment(_))));
    deployment.unwrap_or(direct)
}

pub(super) fn pods(world: &World) -> impl Iterator<Item = &Object> {
    let kind = world.cluster().kind_named(POD);
    kind.into_iter()
        .flat_map(|kind| world.api().of_kind(kind))
        .map(|pod| &**pod)
}

pub(super) fn take(world: &World) -> Map<WorkloadId, Members<'_>> {
    let (mut census, mut ids) = (Map::<WorkloadId, Members<'_>>::default(), Map::default());
    for pod in pods(world) {
        let uid = controller_of(pod).map_or(pod.meta.uid, |owner| owner.uid);
        let (id, owner) = *ids.entry(uid).or_insert_with(|| workload_of(world, pod));
        census
            .entry(id)
            .or_insert(Members {
                id,
                owner,
                pods: Vec::new(),
            })
            .pods
            .push(pod);
    }
    census
}

impl<'w> Members<'w> {
    pub(super) fn without_pods(world: &'w World, id: WorkloadId) -> Self {
        let (cluster, [kind, namespace, name]) = (world.cluster(), id);
        let kind = SIMULATED_KINDS
            .into_iter()
            .find(|known| known.1 == cluster.names.text(kind));
        let owner = kind.and_then(|kind| {
            world.api().get(&ObjectKey {
                kind: cluster.kind_named(kind)?,
                namespace,
                name,
            })
        });
        Members {
            id,
            owner: owner.map(|owner| &**owner),
            pods: Vec::new(),
        }
    }

    /// It changes whenever the workload or one of its Pods is written.
    pub(super) fn version(&self) -> (usize, u64) {
        let objects = self.pods.iter().copied().chain(self.owner);
        let versions = objects.map(|object| object.meta.resource_version);
        (self.pods.len(), versions.fold(0, u64::wrapping_add))
    }

    pub(super) fn is_incomplete(&self, world: &World) -> bool {
        world
            .gaps()
            .zip(self.owner)
            .is_some_and(|(gaps, owner)| gaps.incomplete.contains(&owner.meta.uid))
    }

    /// Whether a Deployment with the Recreate strategy has scaled down the ReplicaSet of this Pod, and waits for it to go.
    pub(super) fn waits_to_recreate(&self, world: &World, pod: &Object) -> bool {
        let is_emptied = || {
            let (kind, name) = (world.cluster().kind_named(REPLICA_SET)?, controller_of(pod)?.name);
            let set = world.api().get(&ObjectKey {
                kind,
                name,
                ..pod.key()
            })?;
            Some(matches!(&set.facts, Facts::ReplicaSet(facts) if facts.spec.replicas == 0))
        };
        let Some(Facts::Deployment(facts)) = self.owner.map(|owner| &owner.facts) else {
            return false;
        };
        facts.spec.strategy.kind == StrategyKind::Recreate && is_emptied() == Some(true)
    }

    /// Whether the Pod has not started, and is on the node that the workload's template names.
    pub(super) fn is_pinned_replacement(&self, pod: &Object) -> bool {
        let template = match self.owner.map(|owner| &owner.facts) {
            Some(Facts::Deployment(facts)) => &facts.spec.template,
            Some(Facts::ReplicaSet(facts)) => &facts.spec.template,
            _ => return false,
        };
        matches!(&pod.facts, Facts::Pod(facts) if facts.phase == PodPhase::Pending && facts.node == template.pod.node)
    }

    pub(super) fn is_failed_job(&self, world: &World) -> bool {
        self.has_job_condition(world, ["Failed", "FailureTarget"])
    }

    fn has_job_condition(&self, world: &World, types: [&str; 2]) -> bool {
        let job = self
            .owner
            .filter(|owner| world.cluster().is_kind(owner.kind, JOB));
        let fields = job.map(|job| world.fields(job)).unwrap_or_default();
        let mut conditions = fields["status"]["conditions"].as_array().into_iter().flatten();
        conditions.any(|condition| types.iter().any(|&name| condition["type"] == name))
    }

    /// The number of Pods that should work. `previous` is the last result.
    pub(super) fn wanted(&self, world: &World, previous: usize) -> usize {
        let has_succeeded = |pod: &&&Object| matches!(&pod.facts, Facts::Pod(facts) if facts.phase == PodPhase::Succeeded && !pod.meta.is_deleting());
        let (active, succeeded) = (
            self.pods.iter().filter(|pod| is_active(pod)).count(),
            self.pods.iter().filter(has_succeeded).count(),
        );
        let kind = world.cluster().names.text(self.id[0]);
        if SIMULATED_KINDS.iter().all(|known| known.1 != kind) {
            return if succeeded > 0 {
                active
            } else {
                active.max(previous)
            };
        }
        let namespace = world.cluster().kind_named(NAMESPACE).and_then(|kind| {
            world.api().get(&ObjectKey {
                kind,
                namespace: Name::EMPTY,
                name: self.id[1],
            })
        });
        let Some(owner) = self.owner.filter(|owner| {
            !owner.meta.is_deleting() && namespace.is_none_or(|namespace| !namespace.meta.is_deleting())
        }) else {
            return 0;
        };
        let count = |value: &serde_json::Value| value.as_u64().map(|count| count as usize);
        match (&owner.facts, kind) {
            (Facts::Deployment(deployment), _) => usize::try_from(deployment.spec.replicas).unwrap_or(0),
            (Facts::ReplicaSet(set), _) => usize::try_from(set.spec.replicas).unwrap_or(0),
            _ if self.has_job_condition(world, ["Complete", "SuccessCriteriaMet"]) => 0,
            _ if self.is_incomplete(world) && succeeded == 0 => active.max(previous),
            (_, "DaemonSet") => active,
            (_, "Job") => {
                let fields = world.fields(owner);
                // The status also counts the Pods that are gone.
                let (spec, succeeded) = (
                    &fields["spec"],
                    count(&fields["status"]["succeeded"]).unwrap_or(0).max(succeeded),
                );
                let remaining = match count(&spec["completions"]) {
                    _ if spec["suspend"] == true => 0,
                    Some(completions) => completions.saturating_sub(succeeded),
                    None if succeeded > 0 => active,
                    None => usize::MAX,
                };
                remaining.min(count(&spec["parallelism"]).unwrap_or(1))
            }
            _ => count(&world.fields(owner)["spec"]["replicas"]).unwrap_or(active.max(1)),
        }
    }
}
