use super::controller::{ControllerEvent, ReplicaSetController};
use super::sync::replica_set_facts;
use crate::controllers::workloads::{Payload, WorkloadCache, controller_of, ready_since};
use crate::model::{Cluster, PodKey};
use crate::object::{Duration, Name, Object, OwnerReference, SyncError, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl ReplicaSetController {
    /// `addRS` (RS-1).
    pub fn replica_set_added(&mut self, cluster: &mut Cluster, replica_set: &Object) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        self.enqueue(cluster, replica_set, &mut events);
        events
    }

    /// `updateRS` (RS-1). A changed UID means that the informer missed the deletion of the old object.
    pub fn replica_set_updated(
        &mut self,
        cluster: &mut Cluster,
        old: &Object,
        new: &Object,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        if old.meta.uid != new.meta.uid {
            self.handle_replica_set_deletion(cluster, old, &mut events);
        }
        self.enqueue(cluster, new, &mut events);
        events
    }

    /// `deleteRS` (RS-2).
    pub fn replica_set_deleted(&mut self, cluster: &mut Cluster, payload: &Payload) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        match payload.object(self.config.replica_sets) {
            Ok(replica_set) => self.handle_replica_set_deletion(cluster, replica_set, &mut events),
            Err(error) => events.push(ControllerEvent::Reported(error)),
        }
        events
    }

    fn handle_replica_set_deletion(
        &mut self,
        cluster: &mut Cluster,
        replica_set: &Object,
        events: &mut Vec<ControllerEvent>,
    ) {
        let key = Self::key_of(cluster, replica_set);
        self.consistency.clear(key, Some(replica_set.meta.uid));
        if self.expectations.delete(key) {
            events.push(ControllerEvent::ExpectationsDeleted(key));
        }
        self.enqueue(cluster, replica_set, events);
    }

    /// `addPod` (RS-4, RS-5).
    pub fn pod_added(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        pod: &Arc<Object>,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        if pod.meta.is_deleting() {
            self.handle_pod_deletion(cluster, cache, pod, &mut events);
        } else if let Some(reference) = controller_of(pod) {
            if let Some(replica_set) =
                self.resolve_controller_ref(cluster, cache, pod.meta.namespace, reference)
            {
                let key = Self::key_of(cluster, &replica_set);
                self.expectations.counters_mut().creation_observed(key);
                events.push(ControllerEvent::CreationObserved(key));
                self.enqueue(cluster, &replica_set, &mut events);
            }
        } else {
            self.enqueue_matching_replica_sets(cluster, cache, pod, &mut events);
        }
        events
    }

    /// `updatePod` (RS-6).
    pub fn pod_updated(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        old: &Arc<Object>,
        new: &Arc<Object>,
        now: Time,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        if old.meta.resource_version == new.meta.resource_version {
            return events;
        }
        let labels_changed = old.meta.labels != new.meta.labels;
        if new.meta.is_deleting() {
            self.handle_pod_deletion(cluster, cache, new, &mut events);
            if labels_changed {
                self.handle_pod_deletion(cluster, cache, old, &mut events);
            }
            return events;
        }
        let (old_owner, new_owner) = (controller_of(old), controller_of(new));
        let owner_changed = old_owner != new_owner;
        if owner_changed
            && let Some(old_owner) = old_owner
            && let Some(replica_set) =
                self.resolve_controller_ref(cluster, cache, old.meta.namespace, old_owner)
        {
            self.enqueue(cluster, &replica_set, &mut events);
        }
        if let Some(new_owner) = new_owner {
            let Some(replica_set) =
                self.resolve_controller_ref(cluster, cache, new.meta.namespace, new_owner)
            else {
                return events;
            };
            self.enqueue(cluster, &replica_set, &mut events);
            let became_ready = ready_since(old, self.config.ready).is_none()
                && ready_since(new, self.config.ready).is_some();
            let min_ready_seconds =
                replica_set_facts(&replica_set).map_or(0, |facts| facts.spec.min_ready_seconds);
            if became_ready && min_ready_seconds > 0 {
                // Before 1.34, the requeue is delayed by one extra second.
                let extra_seconds = i64::from(!self.config.exact_availability);
                let delay = Duration::from_secs(i64::from(min_ready_seconds) + extra_seconds);
                let key = Self::key_of(cluster, &replica_set);
                self.syncs.queue.add_after(key, delay, now);
                events.push(ControllerEvent::AddedAfter(key, delay));
            }
        } else if labels_changed || owner_changed {
            self.enqueue_matching_replica_sets(cluster, cache, new, &mut events);
        }
        events
    }

    /// `deletePod` (RS-7).
    pub fn pod_deleted(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        payload: &Payload,
    ) -> Vec<ControllerEvent> {
        let mut events = Vec::new();
        match payload.object(self.config.pods) {
            Ok(pod) => self.handle_pod_deletion(cluster, cache, pod, &mut events),
            Err(error) => events.push(ControllerEvent::Reported(error)),
        }
        events
    }

    fn handle_pod_deletion(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        pod: &Object,
        events: &mut Vec<ControllerEvent>,
    ) {
        let Some(reference) = controller_of(pod) else {
            return;
        };
        let Some(replica_set) = self.resolve_controller_ref(cluster, cache, pod.meta.namespace, reference)
        else {
            return;
        };
        let key = Self::key_of(cluster, &replica_set);
        let pod = PodKey {
            namespace: pod.meta.namespace,
            name: pod.meta.name,
        };
        let was_tracked = self.expectations.deletion_observed(key, pod);
        events.push(ControllerEvent::DeletionObserved(key, pod, was_tracked));
        self.enqueue(cluster, &replica_set, events);
    }

    /// `resolveControllerRef` (RS-3): the kind, name and UID must all match.
    fn resolve_controller_ref(
        &self,
        cluster: &Cluster,
        cache: &WorkloadCache,
        namespace: Name,
        reference: &OwnerReference,
    ) -> Option<Arc<Object>> {
        if reference.kind != cluster.kinds.get(self.config.replica_sets).kind {
            return None;
        }
        let replica_set = cache.replica_sets.get(namespace, reference.name)?;
        (replica_set.meta.uid == reference.uid).then(|| replica_set.clone())
    }

    /// Enqueues every ReplicaSet whose selector matches an orphaned pod (RS-9).
    fn enqueue_matching_replica_sets(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        pod: &Object,
        events: &mut Vec<ControllerEvent>,
    ) {
        if pod.meta.labels.is_empty() {
            return;
        }
        let mut replica_sets: Vec<Arc<Object>> = Vec::new();
        for replica_set in cache.replica_sets.in_namespace(pod.meta.namespace) {
            let selector = replica_set_facts(replica_set).and_then(|facts| facts.spec.selector.as_deref());
            if selector.is_some_and(|selector| {
                !selector.is_empty()
                    && selector.invalid_expression().is_none()
                    && selector.matches(&pod.meta.labels)
            }) {
                replica_sets.push(replica_set.clone());
            }
        }
        if replica_sets.len() > 1 {
            // Log that more than one ReplicaSet selects the pod.
            events.push(ControllerEvent::Reported(SyncError::ManySelect {
                kind: self.config.replica_sets,
                labels: pod.meta.labels.clone(),
            }));
        }
        for replica_set in replica_sets {
            self.enqueue(cluster, &replica_set, events);
        }
    }

    fn enqueue(&mut self, cluster: &mut Cluster, replica_set: &Object, events: &mut Vec<ControllerEvent>) {
        let key = Self::key_of(cluster, replica_set);
        self.syncs.queue.add(key);
        events.push(ControllerEvent::Added(key));
    }
}
