use super::status::is_complete;
use super::sync::{DeploymentSync, replica_set_facts, spec_replicas};
use crate::controllers::workloads::{Stop, controller_of};
use crate::object::{Facts, Object};
use alloc::sync::Arc;

impl DeploymentSync<'_, '_> {
    /// `rolloutRecreate` (DP-9).
    pub(super) fn rollout_recreate(&mut self) -> Result<(), Stop> {
        let (mut new_replica_set, mut old_replica_sets) = self.sync_replica_sets_and_revision(false)?;
        let mut scaled = false;
        for replica_set in old_replica_sets
            .iter()
            .filter(|replica_set| spec_replicas(replica_set) > 0)
        {
            match self.resize_if_changed(replica_set, 0) {
                Ok((changed, _)) => scaled |= changed,
                Err(stop) => {
                    return self.write_status_after_scaling(
                        Err(stop),
                        &old_replica_sets,
                        new_replica_set.as_ref(),
                    );
                }
            }
        }
        if scaled || self.old_pods_running(new_replica_set.as_ref(), &old_replica_sets) {
            return self.write_rollout_status(&old_replica_sets, new_replica_set.as_ref());
        }
        if new_replica_set.is_none() {
            (new_replica_set, old_replica_sets) = self.sync_replica_sets_and_revision(true)?;
        }
        if let Some(replica_set) = &new_replica_set
            && let Err(stop) = self.resize_if_changed(replica_set, self.spec().replicas)
        {
            return self.write_status_after_scaling(Err(stop), &old_replica_sets, new_replica_set.as_ref());
        }
        if is_complete(self.spec(), self.deployment.meta.generation, &self.facts.status) {
            self.clean_up(&old_replica_sets)?;
        }
        self.write_rollout_status(&old_replica_sets, new_replica_set.as_ref())
    }

    /// `oldPodsRunning`: whether an old ReplicaSet may still have running pods, going by its status or the pod cache.
    fn old_pods_running(
        &self,
        new_replica_set: Option<&Arc<Object>>,
        old_replica_sets: &[Arc<Object>],
    ) -> bool {
        let status_replicas = |replica_set: &Arc<Object>| {
            replica_set_facts(replica_set).map_or(0, |facts| facts.status.replicas)
        };
        if old_replica_sets
            .iter()
            .map(status_replicas)
            .fold(0, i32::wrapping_add)
            > 0
        {
            return true;
        }
        let replica_set_kind = self.cx.cluster.kinds.get(self.config.replica_sets).kind;
        self.input.pods.iter().any(|pod| {
            let Some(owner) = controller_of(pod).filter(|owner| owner.kind == replica_set_kind) else {
                return false;
            };
            let is_owner = |replica_set: &Arc<Object>| {
                replica_set.meta.uid == owner.uid && replica_set.meta.name == owner.name
            };
            let is_claimed = self.replica_sets.iter().any(is_owner);
            let is_finished = matches!(&pod.facts, Facts::Pod(facts) if facts.phase.is_finished());
            is_claimed
                && !is_finished
                && new_replica_set.is_none_or(|new_replica_set| new_replica_set.meta.uid != owner.uid)
        })
    }
}
