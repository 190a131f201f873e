//! Evaluates the health of one node during a monitor pass, the periodic health check of all nodes.

use super::health::SeenLease;
use super::monitor_pass::MonitorPass;
use super::{Health, NodeContext, NodeLifecycle, NodeStores, Owner, pods, taints};
use crate::model::{EventReason, LineValue, NodeEffect, SkipReason, Verb, ZoneKey};
use crate::object::{ConditionStatus, Duration, Facts, Name, NodeCondition, NodeFacts, Object, Time};
use alloc::boxed::Box;
use alloc::format;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The conditions that the controller sets to `Unknown`, in upstream's order (NL-13).
const MONITORED_CONDITIONS: [Name; 4] = [
    Name::READY,
    Name::MEMORY_PRESSURE,
    Name::DISK_PRESSURE,
    Name::PID_PRESSURE,
];

/// The result of one call of upstream's `tryUpdateNodeHealth`.
struct ReadyTransition {
    /// The status of the Ready condition before the call.
    observed: ConditionStatus,
    /// The status after the call, or `None` if the node has no Ready condition.
    current: Option<ConditionStatus>,
}

enum HealthUpdateError {
    /// The Lease circuit breaker, which skips nodes while the Lease cache is stale, ended the evaluation of this node
    /// (CB-5, CB-6).
    SkippedByBreaker(SkipReason),
    /// The status update failed.
    StatusUpdate,
}

impl NodeLifecycle {
    /// The fewest attempts to update a node's health in one pass. Upstream makes six or, more often, seven (ND-5).
    pub(super) const MIN_UPDATE_ATTEMPTS: u32 = 6;

    /// Evaluates one node of a pass (NL-7). `passed_breaker_check` means that its worker has already checked that the
    /// Lease cache is not stale (CB-5).
    pub(super) fn evaluate(
        &mut self,
        cx: &mut NodeContext<'_>,
        mut node: Arc<Object>,
        passed_breaker_check: bool,
    ) {
        let name = node.meta.name;
        cx.fx.line("monitor", || LineValue::Name(name));
        let transition = match self.update_health_with_retries(cx, &mut node, passed_breaker_check) {
            Ok(transition) => transition,
            Err(reason) => {
                cx.report("NL-7", || NodeEffect::Skipped {
                    node: name,
                    why: reason,
                });
                if let Some(pass) = &mut self.pass {
                    // Upstream loses the node's name when the GET after a failed update fails too.
                    let name_is_lost = reason == SkipReason::Other;
                    pass.skipped_nodes
                        .push((if name_is_lost { Name::EMPTY } else { name }, reason));
                }
                return;
            }
        };
        let is_excluded = node
            .meta
            .labels
            .iter()
            .any(|&(label, _)| label == Name::EXCLUDE_DISRUPTION);
        if cx.fx.test("monitor-count", !is_excluded)
            && let Some(pass) = &mut self.pass
        {
            count_node_in_zone(pass, &node, transition.current);
        }
        if let Some(current) = transition.current
            && !self.handle_ready_condition(cx, &node, transition.observed, current)
        {
            return;
        }
        self.nodes_to_retry.swap_remove(&name);
    }

    /// Updates the node's NoExecute taints and marks its pods not ready (NL-7.5). Returns `false` if it
    /// failed part way.
    fn handle_ready_condition(
        &mut self,
        cx: &mut NodeContext<'_>,
        node: &Object,
        observed: ConditionStatus,
        current: ConditionStatus,
    ) -> bool {
        let name = node.meta.name;
        let became_not_ready = current != ConditionStatus::True && observed == ConditionStatus::True;
        if cx.stores.pod_list_fails(name) {
            if became_not_ready {
                self.nodes_to_retry.insert(name);
            }
            return false;
        }
        let (line, status) = if self.switches.noexecute_by_current_condition {
            ("monitor-current", current)
        } else {
            ("monitor-observed", observed)
        };
        cx.fx.line(line, || LineValue::Word(status.text()));
        self.reconcile_no_execute_taints(cx, node, status);
        if self.has_halted_on_crash() {
            return false;
        }
        if became_not_ready {
            self.record_event(cx, node, EventReason::NodeNotReady);
        }
        let is_retry = observed != ConditionStatus::True && self.nodes_to_retry.contains(&name);
        if cx.fx.test("monitor-lost", became_not_ready || is_retry) {
            cx.fx.line("monitor-pods", || LineValue::Requests);
            let pods = self.pods_on_node(name, &cx.cluster.names);
            if !pods::mark_not_ready(cx, name, &pods) {
                self.nodes_to_retry.insert(name);
                return false;
            }
        }
        true
    }

    /// Updates the node's health, and reads the node again after each failed attempt (NL-7.2).
    fn update_health_with_retries(
        &mut self,
        cx: &mut NodeContext<'_>,
        node: &mut Arc<Object>,
        passed_breaker_check: bool,
    ) -> Result<ReadyTransition, SkipReason> {
        for attempt in 0..self.max_update_attempts {
            match self.update_health(cx, node, passed_breaker_check && attempt == 0) {
                Ok(transition) => return Ok(transition),
                Err(HealthUpdateError::SkippedByBreaker(reason)) => return Err(reason),
                Err(HealthUpdateError::StatusUpdate) => {
                    let key = node.key();
                    let response = cx.request(key, Verb::Get);
                    *node = response.as_object().cloned().ok_or(SkipReason::Other)?;
                }
            }
        }
        Err(SkipReason::RetriesExhausted)
    }

    /// Upstream: `tryUpdateNodeHealth` (NL-8 to NL-14). The health entry is stored on every path, including errors.
    fn update_health(
        &mut self,
        cx: &mut NodeContext<'_>,
        node: &mut Arc<Object>,
        passed_breaker_check: bool,
    ) -> Result<ReadyTransition, HealthUpdateError> {
        let name = node.meta.name;
        let is_cache_behind = !passed_breaker_check && !self.breaker_allows_evaluation(cx);
        if cx.fx.test("monitor-behind", is_cache_behind) {
            // If this is the node's first evaluation, upstream stores a nil entry (CB-11).
            self.health.entry(name).or_insert(None);
            return Err(HealthUpdateError::SkippedByBreaker(SkipReason::Stale));
        }
        let posted_ready = ready_condition(node);
        let observed = posted_ready.unwrap_or_else(|| assumed_ready_condition(node));
        let (mut health, grace_period) = self.refreshed_health(&*cx.stores, cx.now, node, posted_ready);
        // `probe` is the time of the last observed heartbeat.
        cx.fx
            .line("monitor-silence", || LineValue::Duration(cx.now - health.probe));
        let is_silent = cx.now > health.probe + grace_period;
        if !cx
            .fx
            .test_of("monitor-silent", is_silent, || LineValue::Duration(grace_period))
        {
            self.health.insert(name, Some(health));
            return Ok(ReadyTransition {
                observed: observed.status,
                current: posted_ready.map(|ready| ready.status),
            });
        }
        // Report that the node has sent no heartbeat within its grace period.
        cx.report("NL-12", || NodeEffect::Silent {
            node: name,
            since: health.probe,
            grace: grace_period,
        });
        if self.switches.lease_circuit_breaker
            && let Err(reason) = self.check_live_lease(cx, name, health.lease)
        {
            self.health.insert(name, Some(health));
            return Err(HealthUpdateError::SkippedByBreaker(reason));
        }
        cx.fx.line("monitor-unknown", || LineValue::Requests);
        if MONITORED_CONDITIONS.iter().all(|&kind| is_unknown(node, kind)) {
            self.health.insert(name, Some(health));
            return Ok(ReadyTransition {
                observed: observed.status,
                current: Some(ConditionStatus::Unknown),
            });
        }
        *node = Arc::new(with_unknown_conditions(node, cx.now));
        let current = ready_condition(node);
        if posted_ready.is_none() {
            // Update the health entry even if the write below fails: upstream's entry holds a pointer to the modified
            // status (NL-8).
            health.ready = current;
        }
        if current == Some(observed) {
            self.health.insert(name, Some(health));
            return Ok(ReadyTransition {
                observed: observed.status,
                current: current.map(|ready| ready.status),
            });
        }
        let response = cx.request(node.key(), Verb::UpdateStatus(Box::new((**node).clone())));
        if !response.is_success() {
            self.health.insert(name, Some(health));
            return Err(HealthUpdateError::StatusUpdate);
        }
        cx.report("NL-14", || NodeEffect::ReadyWritten {
            node: name,
            from: posted_ready.map(|ready| ready.status),
        });
        health.ready = current;
        health.ready_transition = cx.now;
        health.lease = cached_lease(&*cx.stores, name);
        self.health.insert(name, Some(health));
        Ok(ReadyTransition {
            observed: observed.status,
            current: current.map(|ready| ready.status),
        })
    }

    /// Returns the health entry, updated from the node and its Lease, and the node's grace period (NL-9 to NL-11).
    fn refreshed_health(
        &self,
        stores: &dyn NodeStores,
        now: Time,
        node: &Object,
        posted_ready: Option<NodeCondition>,
    ) -> (Health, Duration) {
        let saved_health = self.health.get(&node.meta.name).copied().flatten();
        let saved_lease = saved_health.and_then(|health| health.lease);
        let new_health = |probe: Time, ready_transition: Time| Health {
            probe,
            ready_transition,
            ready: posted_ready,
            lease: None,
        };
        let (mut health, grace_period) = match (saved_health, posted_ready) {
            (None, None) => {
                let created_at = creation_time(node);
                (
                    new_health(created_at, created_at),
                    self.flags.startup_grace_period,
                )
            }
            (Some(saved_health), None) => (
                Health {
                    ready: None,
                    ..saved_health
                },
                self.flags.startup_grace_period,
            ),
            (None, Some(_)) => (new_health(now, now), self.flags.monitor_grace_period),
            (Some(saved_health), Some(ready)) => {
                let health = match saved_health.ready {
                    None => new_health(now, now),
                    Some(old_ready) if old_ready.last_heartbeat != ready.last_heartbeat => {
                        let transitioned = old_ready.last_transition != ready.last_transition;
                        new_health(
                            now,
                            if transitioned {
                                now
                            } else {
                                saved_health.ready_transition
                            },
                        )
                    }
                    Some(_) => saved_health,
                };
                (health, self.flags.monitor_grace_period)
            }
        };
        if let Some(lease) = cached_lease(stores, node.meta.name)
            && saved_lease.is_none_or(|old_lease| is_before(old_lease.renew_time, lease.renew_time))
        {
            health.lease = Some(lease);
            health.probe = now;
        }
        if self.was_already_running {
            // A controller that was already running would have observed the last heartbeat when it was sent.
            let renew_time = health.lease.and_then(|lease| lease.renew_time);
            let status_heartbeat = posted_ready.and_then(|ready| ready.last_heartbeat);
            let last_heartbeat = renew_time.max(status_heartbeat).or(node.meta.creation_timestamp);
            health.probe = last_heartbeat.map_or(now, |heartbeat| heartbeat.min(now));
        }
        (health, grace_period)
    }

    /// Whether the circuit breaker allows an evaluation to start (CB-5).
    pub(super) fn breaker_allows_evaluation(&mut self, cx: &NodeContext<'_>) -> bool {
        if !self.switches.lease_circuit_breaker || self.consistency_store.is_empty() {
            return true;
        }
        let stores = &*cx.stores;
        // The circuit breaker keeps a single record, under the default key.
        self.consistency_store
            .ensure_ready(Owner::default(), |_| Some(stores.lease_last_sync()))
    }

    /// Whether evaluating this node now would read its Lease from the API server (CB-6).
    pub(super) fn would_read_live_lease(&self, stores: &dyn NodeStores, now: Time, node: &Object) -> bool {
        if !self.switches.lease_circuit_breaker || !self.consistency_store.is_empty() {
            return false;
        }
        let (health, grace_period) = self.refreshed_health(stores, now, node, ready_condition(node));
        now > health.probe + grace_period
    }

    /// Calls `run` with [`Self::MIN_UPDATE_ATTEMPTS`] attempts per node, one fewer than usual (ND-5).
    pub(super) fn with_min_update_attempts<T>(&mut self, run: impl FnOnce(&mut Self) -> T) -> T {
        self.max_update_attempts = Self::MIN_UPDATE_ATTEMPTS;
        let result = run(self);
        self.max_update_attempts = Self::MIN_UPDATE_ATTEMPTS + 1;
        result
    }

    /// Reads the node's Lease from the API server. Succeeds if it is missing or has the same version as the expired
    /// `cached_lease`. If the versions differ, the cache is stale, and the circuit breaker trips (CB-6).
    fn check_live_lease(
        &mut self,
        cx: &mut NodeContext<'_>,
        node: Name,
        cached_lease: Option<SeenLease>,
    ) -> Result<(), SkipReason> {
        cx.fx.line("monitor-lease", || LineValue::Requests);
        let response = cx.request(cx.lease_key(node), Verb::Get);
        if response.as_object().is_none() && !taints::is_not_found(&response) {
            return Err(SkipReason::Lookup);
        }
        let live_version = response.as_object().map(|lease| lease.meta.resource_version);
        let other_version = live_version
            .filter(|&version| cached_lease.is_none_or(|lease| lease.resource_version != version));
        cx.fx.test("monitor-stale", other_version.is_some());
        let Some(version) = other_version else {
            return Ok(());
        };
        let version_text = format!("{version}");
        self.consistency_store.wrote_at(
            Owner::default(),
            Name::EMPTY,
            Name::LEASES_RESOURCE,
            &version_text,
        );
        cx.report("CB-6", || NodeEffect::LeaseRecorded { node, version });
        Err(SkipReason::Stale)
    }

    /// Upstream: `processTaintBaseEviction` (NT-4 to NT-6).
    fn reconcile_no_execute_taints(
        &mut self,
        cx: &mut NodeContext<'_>,
        node: &Object,
        ready: ConditionStatus,
    ) {
        cx.fx.test("monitor-ready", ready == ConditionStatus::True);
        let (taint, opposite_taint) = match ready {
            ConditionStatus::True => {
                cx.fx.line("monitor-reachable", || LineValue::Requests);
                self.mark_reachable(cx, node);
                return;
            }
            ConditionStatus::False => (Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE),
            ConditionStatus::Unknown => (Name::TAINT_UNREACHABLE, Name::TAINT_NOT_READY),
        };
        if cx.fx.test(
            "monitor-opposite",
            taints::has_taint(node, opposite_taint, Name::NO_EXECUTE),
        ) {
            cx.fx.line("monitor-swap", || LineValue::Requests);
            taints::swap(cx, node, &[taint], &[opposite_taint], Name::NO_EXECUTE);
        } else {
            self.mark_for_tainting(cx, node, taint);
        }
    }

    /// Upstream: `markNodeForTainting` (NT-7).
    fn mark_for_tainting(&mut self, cx: &mut NodeContext<'_>, node: &Object, taint: Name) {
        let (name, zone, now) = (node.meta.name, ZoneKey::of(node), cx.now);
        let Some(queue) = self.zone_queue(cx, zone, name) else {
            return;
        };
        let was_queued = !taints::has_taint(node, taint, Name::NO_EXECUTE) && queue.remove(name);
        let is_new = queue.add(name, now) && !was_queued;
        cx.fx.line("monitor-queue", || {
            LineValue::Word(if is_new { "queued" } else { "already-queued" })
        });
        if is_new {
            cx.report("NT-7", || NodeEffect::Queued { node: name, zone });
        }
    }
}

/// Counts the node for its zone. A node without a Ready condition counts as not ready (NL-7.4, ZN-2).
fn count_node_in_zone(pass: &mut MonitorPass, node: &Object, current: Option<ConditionStatus>) {
    let (ready, not_ready) = pass.zone_counts.entry(ZoneKey::of(node)).or_default();
    if current == Some(ConditionStatus::True) {
        *ready += 1;
    } else {
        *not_ready += 1;
    }
}

pub(super) fn ready_condition(node: &Object) -> Option<NodeCondition> {
    taints::node_facts(node)?.condition(Name::READY).copied()
}

fn is_unknown(node: &Object, kind: Name) -> bool {
    let condition = taints::node_facts(node).and_then(|facts| facts.condition(kind));
    condition.is_some_and(|condition| condition.status == ConditionStatus::Unknown)
}

fn creation_time(node: &Object) -> Time {
    node.meta.creation_timestamp.unwrap_or(Time::START)
}

/// The Ready condition that is assumed for a node that has never posted one (NL-9).
fn assumed_ready_condition(node: &Object) -> NodeCondition {
    NodeCondition {
        kind: Name::READY,
        status: ConditionStatus::Unknown,
        reason: Name::EMPTY,
        last_heartbeat: Some(creation_time(node)),
        last_transition: Some(creation_time(node)),
    }
}

/// Returns a copy of the node with the [`MONITORED_CONDITIONS`] set to `Unknown` (NL-13).
fn with_unknown_conditions(node: &Object, now: Time) -> Object {
    let facts = taints::node_facts(node).cloned().unwrap_or_default();
    let mut conditions: Vec<NodeCondition> = facts.conditions.to_vec();
    for kind in MONITORED_CONDITIONS {
        match conditions.iter_mut().find(|condition| condition.kind == kind) {
            None => conditions.push(NodeCondition {
                kind,
                status: ConditionStatus::Unknown,
                reason: Name::NODE_STATUS_NEVER_UPDATED,
                last_heartbeat: node.meta.creation_timestamp,
                last_transition: Some(now),
            }),
            Some(condition) if condition.status != ConditionStatus::Unknown => {
                condition.status = ConditionStatus::Unknown;
                condition.reason = Name::NODE_STATUS_UNKNOWN;
                condition.last_transition = Some(now);
            }
            Some(_) => {}
        }
    }
    Object {
        facts: Facts::Node(Arc::new(NodeFacts {
            conditions: conditions.into(),
            ..facts
        })),
        ..node.clone()
    }
}

fn cached_lease(stores: &dyn NodeStores, node: Name) -> Option<SeenLease> {
    let lease = stores.lease(node)?;
    let renew_time = match lease.facts {
        Facts::Lease(facts) => facts.renew_time,
        _ => None,
    };
    Some(SeenLease {
        resource_version: lease.meta.resource_version,
        renew_time,
    })
}

/// Whether `left` is earlier than `right`. Returns `false` if either time is missing (NL-11).
fn is_before(left: Option<Time>, right: Option<Time>) -> bool {
    matches!((left, right), (Some(left), Some(right)) if left < right)
}
