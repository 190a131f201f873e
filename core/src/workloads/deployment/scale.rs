use super::annotations;
use super::sync::{
    DeploymentSync, SyncAction, available_count, by_creation_time, replica_set_facts, size, total_size,
};
use crate::model::DeploymentEvent;
use crate::object::{Object, StrategyKind};
use crate::sorted::sort_by;
use crate::workloads::Stop;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl DeploymentSync<'_, '_> {
    /// `scale` (DP-6): scales a single active ReplicaSet to `spec.replicas`, or several active ReplicaSets
    /// proportionally.
    pub(super) fn scale(&mut self, new: Option<&Arc<Object>>, old: &[Arc<Object>]) -> Result<(), Stop> {
        let desired = self.spec().replicas;
        let newest_first: Vec<Arc<Object>> = old.iter().rev().cloned().collect();
        let active: Vec<Arc<Object>> = newest_first
            .iter()
            .chain(new)
            .filter(|set| size(set) > 0)
            .cloned()
            .collect();
        let single_set = match active.as_slice() {
            [] => new.or(newest_first.first()),
            [set] => Some(set),
            _ => None,
        };
        if let Some(set) = single_set {
            return self.resize_if_changed(set, desired).map(drop);
        }
        if self.is_saturated(new) {
            for set in newest_first.iter().filter(|set| size(set) > 0) {
                self.resize_if_changed(set, 0)?;
            }
            return Ok(());
        }
        if self.spec().strategy.kind == StrategyKind::RollingUpdate {
            self.scale_proportionally(active)?;
        }
        Ok(())
    }

    /// Whether the new ReplicaSet was scaled for the current `spec.replicas`, and has that many available pods.
    fn is_saturated(&self, new: Option<&Arc<Object>>) -> bool {
        let Some((set, facts)) = new.and_then(|new| Some((new, replica_set_facts(new)?))) else {
            return false;
        };
        let desired = self.spec().replicas;
        let annotation = annotations::get(self.cx.cluster, &facts.annotations, annotations::DESIRED_REPLICAS);
        let annotated_replicas: Option<i64> = annotation.and_then(|text| text.parse().ok());
        size(set) == desired
            && annotated_replicas == Some(i64::from(desired))
            && available_count(set) == desired
    }

    fn scale_proportionally(&mut self, mut sets: Vec<Arc<Object>>) -> Result<(), Stop> {
        let desired = self.spec().replicas;
        let allowed_size = if desired > 0 {
            desired.wrapping_add(self.budget().surge)
        } else {
            0
        };
        let to_add = allowed_size.wrapping_sub(total_size(&sets));
        let names = self.cx.cluster.names.clone();
        match to_add {
            0 => {}
            1.. => sort_by(&mut sets, |left, right| {
                size(right)
                    .cmp(&size(left))
                    .then_with(|| by_creation_time(&names, right, left))
            }),
            _ => sort_by(&mut sets, |left, right| {
                size(right)
                    .cmp(&size(left))
                    .then_with(|| by_creation_time(&names, left, right))
            }),
        }
        let mut added = 0_i32;
        let mut new_sizes = Vec::with_capacity(sets.len());
        for set in &sets {
            let share = self.proportion(set, to_add, added);
            new_sizes.push(size(set).wrapping_add(share));
            added = added.wrapping_add(share);
        }
        if to_add != 0
            && let Some(first) = new_sizes.first_mut()
        {
            *first = first.wrapping_add(to_add.wrapping_sub(added)).max(0);
        }
        for (set, new_size) in sets.iter().zip(new_sizes) {
            self.resize(set, new_size)?;
        }
        Ok(())
    }

    /// `GetProportion`: this ReplicaSet's share of `to_add`, of which `added` is already assigned to others.
    fn proportion(&self, set: &Object, to_add: i32, added: i32) -> i32 {
        if size(set) == 0 || to_add == 0 || to_add == added {
            return 0;
        }
        let (change, remaining) = (self.proportional_change(set), to_add.wrapping_sub(added));
        if to_add > 0 {
            change.min(remaining)
        } else {
            change.max(remaining)
        }
    }

    /// The change in size that keeps this ReplicaSet at the same proportion of the maximum replica count.
    fn proportional_change(&self, set: &Object) -> i32 {
        let desired = self.spec().replicas;
        if desired == 0 {
            return size(set).wrapping_neg();
        }
        let annotated_max = replica_set_facts(set).and_then(|facts| {
            annotations::replica_count(self.cx.cluster, &facts.annotations, annotations::MAX_REPLICAS)
        });
        let previous_max = annotated_max
            .filter(|&max| max != 0)
            .unwrap_or(self.facts.status.replicas);
        if previous_max == 0 {
            return 0;
        }
        let max_replicas = desired.wrapping_add(self.budget().surge);
        let exact = f64::from(size(set).wrapping_mul(max_replicas)) / f64::from(previous_max);
        round(exact).wrapping_sub(size(set))
    }

    /// Like [`Self::resize`], but does nothing if the size is unchanged, even if the annotations are out of date.
    pub(super) fn resize_if_changed(
        &mut self,
        set: &Arc<Object>,
        new_size: i32,
    ) -> Result<(bool, Arc<Object>), Stop> {
        if size(set) == new_size {
            return Ok((false, set.clone()));
        }
        self.resize(set, new_size)
    }

    /// `scaleReplicaSet`: updates the size and the replica annotations if either differs. Returns whether the size
    /// changed, and the resulting object.
    fn resize(&mut self, set: &Arc<Object>, new_size: i32) -> Result<(bool, Arc<Object>), Stop> {
        let Some(current) = replica_set_facts(set) else {
            return Ok((false, set.clone()));
        };
        let mut facts = current.clone();
        let desired = self.spec().replicas;
        let max_replicas = desired.wrapping_add(self.budget().surge);
        let annotations_changed =
            annotations::set_replica_counts(self.cx.cluster, &mut facts.annotations, desired, max_replicas);
        let old_size = facts.spec.replicas;
        if old_size == new_size && !annotations_changed {
            return Ok((false, set.clone()));
        }
        facts.spec.replicas = new_size;
        let updated_set = self.update_replica_set(set, facts)?;
        if old_size != new_size {
            self.cx.emit(SyncAction::Records(DeploymentEvent::Scaled {
                set: set.meta.name,
                from: old_size,
                to: new_size,
            }));
        }
        Ok((old_size != new_size, updated_set))
    }
}

/// Rounds half away from zero.
fn round(exact: f64) -> i32 {
    let half = if exact < 0.0 { -0.5 } else { 0.5 };
    #[expect(clippy::cast_possible_truncation, reason = "truncation is intended")]
    let rounded = (exact + half) as i32;
    rounded
}
