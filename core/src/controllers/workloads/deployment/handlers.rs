use super::controller::{ControllerEvent, DeploymentController};
use super::sync::replica_set_facts;
use crate::controllers::workloads::{Payload, WorkloadCache, controller_of};
use crate::model::Cluster;
use crate::object::{Facts, Name, Object, OwnerReference, StrategyKind};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl DeploymentController {
    /// `addDeployment` and `updateDeployment` (DP-16). Always enqueues the Deployment, without comparing UIDs.
    pub fn deployment_changed(&mut self, cluster: &mut Cluster, deployment: &Object) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        self.enqueue(cluster, deployment, &mut events);
        events
    }

    /// `deleteDeployment`.
    pub fn deployment_deleted(&mut self, cluster: &mut Cluster, payload: &Payload) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        match payload.object(self.config.deployments) {
            Ok(deployment) => self.enqueue(cluster, deployment, &mut events),
            Err(error) => events.push(ControllerEvent::Reported(error)),
        }
        events
    }

    /// `addReplicaSet`.
    pub fn replica_set_added(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        replica_set: &Arc<Object>,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        if replica_set.meta.is_deleting() {
            self.handle_replica_set_deletion(cluster, cache, replica_set, &mut events);
        } else if let Some(reference) = controller_of(replica_set) {
            self.enqueue_owner(cluster, cache, replica_set.meta.namespace, reference, &mut events);
        } else {
            self.enqueue_matching_deployments(cluster, cache, replica_set, &mut events);
        }
        events
    }

    /// `updateReplicaSet`.
    pub fn replica_set_updated(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        old: &Arc<Object>,
        new: &Arc<Object>,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        if old.meta.resource_version == new.meta.resource_version {
            return events;
        }
        let (old_owner, new_owner) = (controller_of(old), controller_of(new));
        if old_owner != new_owner
            && let Some(old_owner) = old_owner
        {
            self.enqueue_owner(cluster, cache, old.meta.namespace, old_owner, &mut events);
        }
        match new_owner {
            Some(new_owner) => self.enqueue_owner(cluster, cache, new.meta.namespace, new_owner, &mut events),
            None if old_owner != new_owner || old.meta.labels != new.meta.labels => {
                self.enqueue_matching_deployments(cluster, cache, new, &mut events);
            }
            None => {}
        }
        events
    }

    /// `deleteReplicaSet`.
    pub fn replica_set_deleted(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        payload: &Payload,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        match payload.object(self.config.replica_sets) {
            Ok(replica_set) => self.handle_replica_set_deletion(cluster, cache, replica_set, &mut events),
            Err(error) => events.push(ControllerEvent::Reported(error)),
        }
        events
    }

    fn handle_replica_set_deletion(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        replica_set: &Object,
        events: &mut Vec<ControllerEvent>,
    ) {
        if let Some(reference) = controller_of(replica_set) {
            self.enqueue_owner(cluster, cache, replica_set.meta.namespace, reference, events);
        }
    }

    /// `deletePod`. Only affects a Deployment with the `Recreate` strategy, which waits for its old pods to be deleted.
    pub fn pod_deleted(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        payload: &Payload,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        let pod = match payload.object(self.config.pods) {
            Ok(pod) => pod,
            Err(error) => {
                events.push(ControllerEvent::Reported(error));
                return events;
            }
        };
        let Some(deployment) = self.deployment_of(cluster, cache, pod) else {
            return events;
        };
        let uses_recreate = matches!(
            &deployment.facts,
            Facts::Deployment(facts) if facts.spec.strategy.kind == StrategyKind::Recreate
        );
        let has_pods = || {
            let replica_sets = cache.replica_sets.controlled_by(deployment.meta.uid);
            replica_sets
                .filter(|replica_set| replica_set.meta.namespace == deployment.meta.namespace)
                .flat_map(|replica_set| cache.pods.controlled_by(replica_set.meta.uid))
                .any(|pod| pod.meta.namespace == deployment.meta.namespace)
        };
        if uses_recreate && (self.config.pod_deletion_enqueues || !has_pods()) {
            self.enqueue(cluster, &deployment, &mut events);
        }
        events
    }

    fn deployment_of(&self, cluster: &Cluster, cache: &WorkloadCache, pod: &Object) -> Option<Arc<Object>> {
        let owner = controller_of(pod)?;
        if owner.kind != cluster.kinds.get(self.config.replica_sets).kind {
            return None;
        }
        let replica_set = cache.replica_sets.get(pod.meta.namespace, owner.name)?;
        if replica_set.meta.uid != owner.uid {
            return None;
        }
        self.resolve_controller_ref(
            cluster,
            cache,
            replica_set.meta.namespace,
            controller_of(replica_set)?,
        )
    }

    fn resolve_controller_ref(
        &self,
        cluster: &Cluster,
        cache: &WorkloadCache,
        namespace: Name,
        reference: &OwnerReference,
    ) -> Option<Arc<Object>> {
        if reference.kind != cluster.kinds.get(self.config.deployments).kind {
            return None;
        }
        let deployment = cache.deployments.get(namespace, reference.name)?;
        (deployment.meta.uid == reference.uid).then(|| deployment.clone())
    }

    fn enqueue_owner(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        namespace: Name,
        reference: &OwnerReference,
        events: &mut Vec<ControllerEvent>,
    ) {
        if let Some(deployment) = self.resolve_controller_ref(cluster, cache, namespace, reference) {
            self.enqueue(cluster, &deployment, events);
        }
    }

    /// Enqueues every Deployment whose selector matches an orphaned ReplicaSet.
    fn enqueue_matching_deployments(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        replica_set: &Object,
        events: &mut Vec<ControllerEvent>,
    ) {
        if replica_set.meta.labels.is_empty() || replica_set_facts(replica_set).is_none() {
            return;
        }
        let selects = |deployment: &&Arc<Object>| match &deployment.facts {
            Facts::Deployment(facts) => {
                let selector = &facts.spec.selector;
                !selector.is_empty()
                    && selector.invalid_expression().is_none()
                    && selector.matches(&replica_set.meta.labels)
            }
            _ => false,
        };
        let deployments: Vec<Arc<Object>> = cache
            .deployments
            .in_namespace(replica_set.meta.namespace)
            .filter(selects)
            .cloned()
            .collect();
        for deployment in deployments {
            self.enqueue(cluster, &deployment, events);
        }
    }

    fn enqueue(&mut self, cluster: &mut Cluster, deployment: &Object, events: &mut Vec<ControllerEvent>) {
        let key = Self::key_of(cluster, deployment);
        self.syncs.queue.add(key);
        events.push(ControllerEvent::Added(key));
    }
}
