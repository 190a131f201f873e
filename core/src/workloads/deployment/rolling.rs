use super::budget::new_replicas;
use super::status::is_complete;
use super::sync::{DeploymentSync, available_count, size, total_size};
use crate::object::Object;
use crate::versions::FixedSwitch;
use crate::workloads::Stop;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl DeploymentSync<'_, '_> {
    /// `rolloutRolling` (DP-8).
    pub(super) fn rollout_rolling(&mut self) -> Result<(), Stop> {
        let (new, old) = self.sync_replica_sets_and_revision(true)?;
        let Some(new) = new else { return Ok(()) };
        let scale_result = self.reconcile_rolling(&new, &old);
        self.write_status_after_scaling(scale_result, &old, Some(&new))
    }

    /// Scales the new ReplicaSet or, if its size does not change, the old ones (upstream:
    /// `reconcileRollingReplicaSets`).
    fn reconcile_rolling(&mut self, new: &Arc<Object>, old: &[Arc<Object>]) -> Result<(), Stop> {
        if self.scale_new(new, old)? {
            return Ok(());
        }
        let scaled = match self.scale_old(new, old) {
            // An error while scaling down old ReplicaSets is treated as if nothing was scaled (HS-10a).
            Err(Stop::Failed(_)) if !self.writes_status_after_failure() => false,
            result => result?,
        };
        if !scaled && is_complete(self.spec(), self.object.meta.generation, &self.facts.status) {
            self.clean_up(old)?;
        }
        Ok(())
    }

    fn writes_status_after_failure(&self) -> bool {
        FixedSwitch::DeploymentStatusAfterFailedScale.is_on_in(self.cx.cluster.minor)
    }

    /// Writes the status after scaling (upstream: `syncRolloutStatusAfter`). If both scaling and the status write fail,
    /// only the scaling error is returned.
    pub(super) fn write_status_after_scaling(
        &mut self,
        scale_result: Result<(), Stop>,
        old: &[Arc<Object>],
        new: Option<&Arc<Object>>,
    ) -> Result<(), Stop> {
        if !matches!(scale_result, Err(Stop::Failed(_)) if self.writes_status_after_failure()) {
            scale_result.clone()?;
        }
        match self.write_rollout_status(old, new) {
            Err(Stop::Pending) => Err(Stop::Pending),
            write_result => scale_result.and(write_result),
        }
    }

    /// `reconcileNewReplicaSet` (DP-8 step 1). Returns whether it scaled.
    fn scale_new(&mut self, new: &Arc<Object>, old: &[Arc<Object>]) -> Result<bool, Stop> {
        let desired = self.spec().replicas;
        let target = if size(new) >= desired {
            desired
        } else {
            let total = total_size(old).wrapping_add(size(new));
            new_replicas(&self.cx.cluster.names, self.spec(), size(new), total)?
        };
        let (scaled, _) = self.resize_if_changed(new, target)?;
        Ok(scaled)
    }

    /// `reconcileOldReplicaSets` (DP-8 step 2): removes unhealthy replicas first, then surplus available ones. Returns
    /// whether it scaled.
    fn scale_old(&mut self, new: &Arc<Object>, old: &[Arc<Object>]) -> Result<bool, Stop> {
        let mut active: Vec<Arc<Object>> = old.iter().filter(|set| size(set) > 0).cloned().collect();
        if total_size(&active) == 0 {
            return Ok(false);
        }
        let total = total_size(old).wrapping_add(size(new));
        let min_available = self.spec().replicas.wrapping_sub(self.budget().unavailable);
        let new_unavailable = size(new).wrapping_sub(available_count(new));
        let max_scale_down = total.wrapping_sub(min_available).wrapping_sub(new_unavailable);
        if max_scale_down <= 0 {
            return Ok(false);
        }
        let mut unhealthy_removed = 0;
        for set in &mut active {
            if unhealthy_removed >= max_scale_down {
                break;
            }
            if size(set) == 0 || size(set) == available_count(set) {
                continue;
            }
            let count =
                (max_scale_down - unhealthy_removed).min(size(set).wrapping_sub(available_count(set)));
            if count < 0 {
                // This ReplicaSet has more available replicas than its `spec.replicas`. Upstream stops here too.
                return Ok(false);
            }
            let target = size(set) - count;
            let (_, updated_set) = self.resize_if_changed(set, target)?;
            unhealthy_removed += count;
            *set = updated_set;
        }
        let surplus = active
            .iter()
            .map(|set| available_count(set))
            .fold(available_count(new), i32::wrapping_add)
            .wrapping_sub(min_available);
        let mut healthy_removed = 0;
        for set in &active {
            if surplus <= 0 || healthy_removed >= surplus {
                break;
            }
            if size(set) == 0 {
                continue;
            }
            let count = size(set).min(surplus - healthy_removed);
            self.resize_if_changed(set, size(set) - count)?;
            healthy_removed += count;
        }
        Ok(unhealthy_removed + healthy_removed > 0)
    }
}
