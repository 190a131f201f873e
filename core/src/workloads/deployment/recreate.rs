use super::status::is_complete;
use super::sync::{DeploymentSync, replica_set_facts, size};
use crate::object::{Facts, Object};
use crate::workloads::{Stop, controller_of};
use alloc::sync::Arc;

impl DeploymentSync<'_, '_> {
    /// `rolloutRecreate` (DP-9).
    pub(super) fn rollout_recreate(&mut self) -> Result<(), Stop> {
        let (mut new, mut old) = self.sync_replica_sets_and_revision(false)?;
        let mut scaled = false;
        for set in old.iter().filter(|set| size(set) > 0) {
            match self.resize_if_changed(set, 0) {
                Ok((changed, _)) => scaled |= changed,
                Err(stop) => return self.write_status_after_scaling(Err(stop), &old, new.as_ref()),
            }
        }
        if scaled || self.old_pods_running(new.as_ref(), &old) {
            return self.write_rollout_status(&old, new.as_ref());
        }
        if new.is_none() {
            (new, old) = self.sync_replica_sets_and_revision(true)?;
        }
        if let Some(set) = &new
            && let Err(stop) = self.resize_if_changed(set, self.spec().replicas)
        {
            return self.write_status_after_scaling(Err(stop), &old, new.as_ref());
        }
        if is_complete(self.spec(), self.object.meta.generation, &self.facts.status) {
            self.clean_up(&old)?;
        }
        self.write_rollout_status(&old, new.as_ref())
    }

    /// `oldPodsRunning`: whether an old ReplicaSet may still have running pods, going by its status or the pod cache.
    fn old_pods_running(&self, new: Option<&Arc<Object>>, old: &[Arc<Object>]) -> bool {
        let status_replicas =
            |set: &Arc<Object>| replica_set_facts(set).map_or(0, |facts| facts.status.replicas);
        if old.iter().map(status_replicas).fold(0, i32::wrapping_add) > 0 {
            return true;
        }
        let kind = self.cx.cluster.kinds.get(self.config.replica_sets).kind;
        self.input.pods.iter().any(|pod| {
            let Some(owner) = controller_of(pod).filter(|owner| owner.kind == kind) else {
                return false;
            };
            let is_owner = |set: &Arc<Object>| set.meta.uid == owner.uid && set.meta.name == owner.name;
            let is_claimed = self.sets.iter().any(is_owner);
            let is_finished = matches!(&pod.facts, Facts::Pod(facts) if facts.phase.is_finished());
            is_claimed && !is_finished && new.is_none_or(|new| new.meta.uid != owner.uid)
        })
    }
}
