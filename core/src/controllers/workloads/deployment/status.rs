use super::conditions;
use super::sync::{DeploymentSync, SyncAction, available_count, replica_set_facts, total_spec_replicas};
use crate::controllers::workloads::Stop;
use crate::object::{
    ConditionStatus, DeploymentSpec, DeploymentStatus, Duration, List, Message, Object, ReplicaSetStatus,
    Subject, WorkloadCondition,
};
use alloc::sync::Arc;

/// `DeploymentComplete` (DP-13).
pub(super) fn is_complete(spec: &DeploymentSpec, generation: i64, status: &DeploymentStatus) -> bool {
    let counts = [
        status.updated_replicas,
        status.replicas,
        status.available_replicas,
    ];
    counts.iter().all(|&count| count == spec.replicas) && status.observed_generation >= generation
}

impl DeploymentSync<'_, '_> {
    /// `syncDeploymentStatus` (DP-11): writes the status if it changed, without evaluating progress.
    pub(super) fn write_status(
        &mut self,
        old_replica_sets: &[Arc<Object>],
        new_replica_set: Option<&Arc<Object>>,
    ) -> Result<(), Stop> {
        let status = self.calculate_status(old_replica_sets, new_replica_set);
        if status == self.facts.status {
            return Ok(());
        }
        self.facts.status = status;
        self.update_status()
    }

    /// `syncRolloutStatus` (DP-12): like `write_status`, but also updates the `Progressing` and `ReplicaFailure`
    /// conditions.
    pub(super) fn write_rollout_status(
        &mut self,
        old_replica_sets: &[Arc<Object>],
        new_replica_set: Option<&Arc<Object>>,
    ) -> Result<(), Stop> {
        let mut status = self.calculate_status(old_replica_sets, new_replica_set);
        self.update_progress_condition(&mut status, new_replica_set);
        let failure_type = self.cx.intern("ReplicaFailure");
        let failure_condition = |replica_set: &Arc<Object>| {
            replica_set_facts(replica_set)
                .and_then(|facts| conditions::get(&facts.status.conditions, failure_type).cloned())
        };
        match new_replica_set
            .and_then(failure_condition)
            .or_else(|| old_replica_sets.iter().find_map(failure_condition))
        {
            Some(condition) => conditions::set(
                &mut status.conditions,
                WorkloadCondition {
                    last_update: condition.last_transition,
                    ..condition
                },
            ),
            None => conditions::remove(&mut status.conditions, failure_type),
        }
        if status == self.facts.status {
            self.enqueue_if_stuck(&status);
            return Ok(());
        }
        self.facts.status = status;
        self.update_status()
    }

    fn update_progress_condition(
        &mut self,
        status: &mut DeploymentStatus,
        new_replica_set: Option<&Arc<Object>>,
    ) {
        let condition_type = self.cx.intern("Progressing");
        let Some(deadline) = self.progress_deadline() else {
            conditions::remove(&mut status.conditions, condition_type);
            return;
        };
        let (available_reason, updated_reason, exceeded_reason) = (
            self.cx.intern("NewReplicaSetAvailable"),
            self.cx.intern("ReplicaSetUpdated"),
            self.cx.intern("ProgressDeadlineExceeded"),
        );
        let existing = conditions::get(&self.facts.status.conditions, condition_type).cloned();
        let was_available = existing
            .as_ref()
            .is_some_and(|existing| existing.reason == available_reason);
        if status.replicas == status.updated_replicas && was_available {
            return;
        }
        let now = self.cx.now();
        let subject = match new_replica_set {
            Some(new_replica_set) => Subject::ReplicaSet(new_replica_set.meta.name),
            None => Subject::Deployment(self.deployment.meta.name),
        };
        if is_complete(self.spec(), self.deployment.meta.generation, status) {
            let message = Message::Progressed(subject);
            let condition = conditions::new(
                condition_type,
                ConditionStatus::True,
                available_reason,
                message,
                now,
            );
            conditions::set(&mut status.conditions, condition);
        } else if has_progressed(&self.facts.status, status) {
            let message = Message::Progressing(subject);
            let mut condition = conditions::new(
                condition_type,
                ConditionStatus::True,
                updated_reason,
                message,
                now,
            );
            if let Some(existing) = existing.filter(|existing| existing.status == ConditionStatus::True) {
                condition.last_transition = existing.last_transition;
            }
            conditions::remove(&mut status.conditions, condition_type);
            conditions::set(&mut status.conditions, condition);
        } else if let Some(current) = conditions::get(&status.conditions, condition_type) {
            let is_overdue = current
                .last_update
                .is_none_or(|last_update| last_update + deadline < now);
            if current.reason == exceeded_reason || current.reason != available_reason && is_overdue {
                let message = Message::TimedOut(subject);
                let condition = conditions::new(
                    condition_type,
                    ConditionStatus::False,
                    exceeded_reason,
                    message,
                    now,
                );
                conditions::set(&mut status.conditions, condition);
            }
        }
    }

    /// `requeueStuckDeployment` (DP-14): schedules a sync for when the progress deadline expires.
    fn enqueue_if_stuck(&mut self, status: &DeploymentStatus) {
        let (condition_type, exceeded_reason) = (
            self.cx.intern("Progressing"),
            self.cx.intern("ProgressDeadlineExceeded"),
        );
        let Some(deadline) = self.progress_deadline() else {
            return;
        };
        let Some(existing) = conditions::get(&self.facts.status.conditions, condition_type) else {
            return;
        };
        if is_complete(self.spec(), self.deployment.meta.generation, status)
            || existing.reason == exceeded_reason
        {
            return;
        }
        let one_second = Duration::from_secs(1);
        let remaining = existing.last_update.map_or(Duration::ZERO, |last_update| {
            last_update + deadline - self.cx.now()
        });
        self.cx.emit(if remaining < one_second {
            SyncAction::EnqueuesRateLimited
        } else {
            SyncAction::EnqueuesAfter(Duration(remaining.0.saturating_add(one_second.0)))
        });
    }

    /// `calculateStatus` (DP-11).
    fn calculate_status(
        &mut self,
        old_replica_sets: &[Arc<Object>],
        new_replica_set: Option<&Arc<Object>>,
    ) -> DeploymentStatus {
        let sum = |count: fn(&ReplicaSetStatus) -> i32| {
            let count_of = |replica_set: &Arc<Object>| {
                replica_set_facts(replica_set).map_or(0, |facts| count(&facts.status))
            };
            old_replica_sets
                .iter()
                .chain(new_replica_set)
                .map(count_of)
                .fold(0, i32::wrapping_add)
        };
        let available_replicas = old_replica_sets
            .iter()
            .chain(new_replica_set)
            .map(|replica_set| available_count(replica_set))
            .fold(0, i32::wrapping_add);
        let desired = total_spec_replicas(old_replica_sets.iter().chain(new_replica_set));
        let mut status = DeploymentStatus {
            observed_generation: self.deployment.meta.generation,
            replicas: sum(|status| status.replicas),
            updated_replicas: new_replica_set
                .and_then(|new_replica_set| replica_set_facts(new_replica_set))
                .map_or(0, |facts| facts.status.replicas),
            ready_replicas: sum(|status| status.ready_replicas),
            available_replicas,
            unavailable_replicas: desired.wrapping_sub(available_replicas).max(0),
            terminating_replicas: self
                .config
                .terminating_replicas
                .then(|| total_terminating_replicas(old_replica_sets, new_replica_set))
                .flatten(),
            collision_count: self.facts.status.collision_count,
            conditions: self.facts.status.conditions.clone(),
        };
        let has_min_availability = available_replicas
            >= self
                .spec()
                .replicas
                .wrapping_sub(self.rollout_limits().max_unavailable);
        let (reason, condition_status, message) = if has_min_availability {
            (
                "MinimumReplicasAvailable",
                ConditionStatus::True,
                Message::MinimumAvailability,
            )
        } else {
            (
                "MinimumReplicasUnavailable",
                ConditionStatus::False,
                Message::NoMinimumAvailability,
            )
        };
        let (condition_type, reason, now) =
            (self.cx.intern("Available"), self.cx.intern(reason), self.cx.now());
        let mut list: List<WorkloadCondition> = core::mem::take(&mut status.conditions);
        conditions::set(
            &mut list,
            conditions::new(condition_type, condition_status, reason, message, now),
        );
        status.conditions = list;
        status
    }
}

/// Sums `terminatingReplicas`. Returns `None` if a ReplicaSet that has been synced does not report it.
fn total_terminating_replicas(
    old_replica_sets: &[Arc<Object>],
    new_replica_set: Option<&Arc<Object>>,
) -> Option<i32> {
    let mut sum = 0_i32;
    for replica_set in old_replica_sets.iter().chain(new_replica_set) {
        let Some(facts) = replica_set_facts(replica_set) else {
            continue;
        };
        match facts.status.terminating_replicas {
            Some(count) => sum = sum.wrapping_add(count),
            None if facts.status.observed_generation == 0 => {}
            None => return None,
        }
    }
    Some(sum)
}

/// `DeploymentProgressing` (DP-12): whether any replica count shows progress compared with the stored status.
fn has_progressed(stored_status: &DeploymentStatus, new_status: &DeploymentStatus) -> bool {
    let old_replicas = |status: &DeploymentStatus| status.replicas.wrapping_sub(status.updated_replicas);
    new_status.updated_replicas > stored_status.updated_replicas
        || old_replicas(new_status) < old_replicas(stored_status)
        || new_status.ready_replicas > stored_status.ready_replicas
        || new_status.available_replicas > stored_status.available_replicas
}
