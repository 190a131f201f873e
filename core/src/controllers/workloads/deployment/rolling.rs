use super::rollout_limits::new_replica_set_size;
use super::status::is_complete;
use super::sync::{DeploymentSync, available_count, spec_replicas, total_spec_replicas};
use crate::controllers::workloads::Stop;
use crate::object::{Object, SyncError};
use crate::versions::FixedSwitch;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl DeploymentSync<'_, '_> {
    /// `rolloutRolling` (DP-8).
    pub(super) fn rollout_rolling(&mut self) -> Result<(), Stop> {
        let (new_replica_set, old_replica_sets) = self.sync_replica_sets_and_revision(true)?;
        let Some(new_replica_set) = new_replica_set else {
            return Ok(());
        };
        let scale_result = self.reconcile_rolling(&new_replica_set, &old_replica_sets);
        self.write_status_after_scaling(scale_result, &old_replica_sets, Some(&new_replica_set))
    }

    /// Scales the new ReplicaSet or, if its size does not change, the old ones (upstream:
    /// `reconcileRollingReplicaSets`).
    fn reconcile_rolling(
        &mut self,
        new_replica_set: &Arc<Object>,
        old_replica_sets: &[Arc<Object>],
    ) -> Result<(), Stop> {
        if self.scale_new(new_replica_set, old_replica_sets)? {
            return Ok(());
        }
        let scaled = match self.scale_old(new_replica_set, old_replica_sets) {
            // An error while scaling down old ReplicaSets is treated as if nothing was scaled (HS-10a).
            Err(Stop::Failed(_)) if !self.writes_status_after_failed_scale() => false,
            result => result?,
        };
        if !scaled && is_complete(self.spec(), self.deployment.meta.generation, &self.facts.status) {
            self.clean_up(old_replica_sets)?;
        }
        Ok(())
    }

    fn writes_status_after_failed_scale(&self) -> bool {
        FixedSwitch::DeploymentStatusAfterFailedScale.is_on_in(self.cx.cluster.minor)
    }

    /// Writes the status after scaling (upstream: `syncRolloutStatusAfter`). If both scaling and the status write fail,
    /// only the scaling error is returned.
    pub(super) fn write_status_after_scaling(
        &mut self,
        scale_result: Result<(), Stop>,
        old_replica_sets: &[Arc<Object>],
        new_replica_set: Option<&Arc<Object>>,
    ) -> Result<(), Stop> {
        if !matches!(scale_result, Err(Stop::Failed(_)) if self.writes_status_after_failed_scale()) {
            scale_result.clone()?;
        }
        match self.write_rollout_status(old_replica_sets, new_replica_set) {
            // The sync is still waiting for the response.
            Err(Stop::Pending) => Err(Stop::Pending),
            write_result => scale_result.and(write_result),
        }
    }

    /// `reconcileNewReplicaSet` (DP-8 step 1). Returns whether it scaled.
    fn scale_new(
        &mut self,
        new_replica_set: &Arc<Object>,
        old_replica_sets: &[Arc<Object>],
    ) -> Result<bool, Stop> {
        let desired = self.spec().replicas;
        let target_size = if spec_replicas(new_replica_set) >= desired {
            desired
        } else {
            let total = total_spec_replicas(old_replica_sets).wrapping_add(spec_replicas(new_replica_set));
            new_replica_set_size(
                &self.cx.cluster.names,
                self.spec(),
                spec_replicas(new_replica_set),
                total,
            )?
        };
        let (scaled, _) = self.resize_if_changed(new_replica_set, target_size)?;
        Ok(scaled)
    }

    /// `reconcileOldReplicaSets` (DP-8 step 2): removes unhealthy replicas first, then surplus available ones. Returns
    /// whether it scaled.
    fn scale_old(
        &mut self,
        new_replica_set: &Arc<Object>,
        old_replica_sets: &[Arc<Object>],
    ) -> Result<bool, Stop> {
        let mut active_replica_sets: Vec<Arc<Object>> = old_replica_sets
            .iter()
            .filter(|replica_set| spec_replicas(replica_set) > 0)
            .cloned()
            .collect();
        if total_spec_replicas(&active_replica_sets) == 0 {
            return Ok(false);
        }
        let total = total_spec_replicas(old_replica_sets).wrapping_add(spec_replicas(new_replica_set));
        let min_available = self
            .spec()
            .replicas
            .wrapping_sub(self.rollout_limits().max_unavailable);
        let new_unavailable = spec_replicas(new_replica_set).wrapping_sub(available_count(new_replica_set));
        let max_scale_down = total.wrapping_sub(min_available).wrapping_sub(new_unavailable);
        if max_scale_down <= 0 {
            return Ok(false);
        }
        let mut unhealthy_removed = 0;
        for replica_set in &mut active_replica_sets {
            if unhealthy_removed >= max_scale_down {
                break;
            }
            if spec_replicas(replica_set) == 0 || spec_replicas(replica_set) == available_count(replica_set) {
                continue;
            }
            let count = (max_scale_down - unhealthy_removed)
                .min(spec_replicas(replica_set).wrapping_sub(available_count(replica_set)));
            if count < 0 {
                // This ReplicaSet has more available replicas than its `spec.replicas`, which is an error in upstream's
                // `cleanupUnhealthyReplicas`. `SyncError` cannot gain a variant for it, so it has no message.
                return Err(SyncError::Claim(Vec::new()).into());
            }
            let target_size = spec_replicas(replica_set) - count;
            let (_, updated_replica_set) = self.resize_if_changed(replica_set, target_size)?;
            unhealthy_removed += count;
            *replica_set = updated_replica_set;
        }
        let surplus = active_replica_sets
            .iter()
            .map(|replica_set| available_count(replica_set))
            .fold(available_count(new_replica_set), i32::wrapping_add)
            .wrapping_sub(min_available);
        let mut healthy_removed = 0;
        for replica_set in &active_replica_sets {
            if surplus <= 0 || healthy_removed >= surplus {
                break;
            }
            if spec_replicas(replica_set) == 0 {
                continue;
            }
            let count = spec_replicas(replica_set).min(surplus - healthy_removed);
            self.resize_if_changed(replica_set, spec_replicas(replica_set) - count)?;
            healthy_removed += count;
        }
        Ok(unhealthy_removed + healthy_removed > 0)
    }
}
