use super::annotations;
use super::sync::{DeploymentSync, SyncAction, available, by_creation_time, set_facts, size, sizes};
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
        let only = match active.as_slice() {
            [] => new.or(newest_first.first()),
            [only] => Some(only),
            _ => None,
        };
        if let Some(only) = only {
            return self.resize_if_changed(only, desired).map(drop);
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
        let Some((set, facts)) = new.and_then(|new| Some((new, set_facts(new)?))) else {
            return false;
        };
        let desired = self.spec().replicas;
        let annotated = annotations::get(self.cx.cluster, &facts.annotations, annotations::DESIRED_REPLICAS);
        let annotated: Option<i64> = annotated.and_then(|text| text.parse().ok());
        size(set) == desired && annotated == Some(i64::from(desired)) && available(set) == desired
    }

    fn scale_proportionally(&mut self, mut sets: Vec<Arc<Object>>) -> Result<(), Stop> {
        let desired = self.spec().replicas;
        let allowed = if desired > 0 {
            desired.wrapping_add(self.budget().surge)
        } else {
            0
        };
        let to_add = allowed.wrapping_sub(sizes(&sets));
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
            let share = self.share(set, to_add, added);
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
    fn share(&self, set: &Object, to_add: i32, added: i32) -> i32 {
        if size(set) == 0 || to_add == 0 || to_add == added {
            return 0;
        }
        let (fraction, left) = (self.fraction(set), to_add.wrapping_sub(added));
        if to_add > 0 {
            fraction.min(left)
        } else {
            fraction.max(left)
        }
    }

    /// The change in size that keeps this ReplicaSet at the same proportion of the maximum replica count.
    fn fraction(&self, set: &Object) -> i32 {
        let desired = self.spec().replicas;
        if desired == 0 {
            return size(set).wrapping_neg();
        }
        let annotated = set_facts(set).and_then(|facts| {
            annotations::count(self.cx.cluster, &facts.annotations, annotations::MAX_REPLICAS)
        });
        let previous_max = annotated
            .filter(|&annotated| annotated != 0)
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
        let Some(current) = set_facts(set) else {
            return Ok((false, set.clone()));
        };
        let mut facts = current.clone();
        let desired = self.spec().replicas;
        let max_replicas = desired.wrapping_add(self.budget().surge);
        let annotations_changed =
            annotations::set_counts(self.cx.cluster, &mut facts.annotations, desired, max_replicas);
        let from = facts.spec.replicas;
        if from == new_size && !annotations_changed {
            return Ok((false, set.clone()));
        }
        facts.spec.replicas = new_size;
        let written = self.update_set(set, facts)?;
        if from != new_size {
            self.cx.emit(SyncAction::Records(DeploymentEvent::Scaled {
                set: set.meta.name,
                from,
                to: new_size,
            }));
        }
        Ok((from != new_size, written))
    }
}

/// Rounds half away from zero.
fn round(exact: f64) -> i32 {
    let half = if exact < 0.0 { -0.5 } else { 0.5 };
    #[expect(clippy::cast_possible_truncation, reason = "truncation is intended")]
    let whole = (exact + half) as i32;
    whole
}
