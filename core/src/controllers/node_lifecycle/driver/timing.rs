//! Decides which node actions are due, and when the taint loop runs.

use super::Nodes;
use crate::controllers::node_lifecycle::{Kubelets, NodeLifecycle, TaintEviction};
use crate::model::NodeAction;
use crate::object::{Duration, Name, Time};

/// The period of the taint loop, which adds NoExecute taints to queued nodes (K-8). Each run is a tick.
pub(super) const TAINT_LOOP_PERIOD: Duration = Duration::from_millis(100);

/// The time allowed after a node's grace period for the controller to detect the missing heartbeat. Detection takes one
/// monitor pass (the periodic health check of all nodes), or two if an old Lease is counted again as a heartbeat
/// (NL-11a).
const DETECTION_MARGIN: Duration = Duration::from_secs(30);

impl Nodes {
    /// Gives controllers that start late the rhythm of those that have run since the start.
    pub(crate) fn keep_rhythm(&mut self, now: Time) {
        (self.started_at, self.next_pass_at) = (Time::START, self.pass_after(now));
    }

    /// When such controllers would notice a node's latest heartbeat, if it has sent one since the start.
    pub(crate) fn last_probe_time(&self, node: Name) -> Option<Time> {
        let kubelet = self
            .kubelets
            .as_ref()?
            .get(node)
            .filter(|kubelet| !kubelet.down)?;
        let sent = Time(kubelet.next.0 - self.config.renew_interval.0);
        (sent > Time::START).then(|| self.pass_after(sent))
    }

    fn pass_after(&self, time: Time) -> Time {
        let period = self.config.flags.monitor_period.0.max(1);
        Time((time.0 / period + 1) * period)
    }

    /// The actions that are possible at `now`, in the default order: heartbeats, queued work, eviction timers, the
    /// taint loop and the monitor pass (ND-4).
    pub(crate) fn ready_actions(&self, now: Time) -> impl Iterator<Item = NodeAction> {
        let is_due = |due: Option<Time>| due.is_some_and(|due| due <= now);
        let next_heartbeat = self.kubelets.as_ref().and_then(Kubelets::next_due);
        let eviction = self.eviction.as_ref();
        let lifecycle = self.lifecycle.as_ref();
        let has_eviction_work = eviction.is_some_and(|eviction| {
            eviction.queued_nodes().len() + eviction.queued_pods().len() + eviction.started_deletions().len()
                > 0
        });
        let has_node_work = lifecycle.is_some_and(|lifecycle| lifecycle.node_queue().len() > 0);
        let has_pod_work = lifecycle.is_some_and(|lifecycle| lifecycle.pod_queue_len() > 0)
            || is_due(lifecycle.and_then(NodeLifecycle::next_pod_retry_time));
        [
            (is_due(next_heartbeat), NodeAction::Heartbeats),
            (has_eviction_work, NodeAction::EvictionWork),
            (has_node_work, NodeAction::NodeWork),
            (has_pod_work, NodeAction::PodWork),
            (
                is_due(eviction.and_then(TaintEviction::next_due)),
                NodeAction::EvictionTimers,
            ),
            (
                !self.pending_zones.is_empty() || is_due(self.next_tick(now)),
                NodeAction::TaintTick,
            ),
            (
                lifecycle.is_some()
                    && (self.pass_progress.is_some() || self.next_pass_at <= now)
                    && !self.pass_awaits_tick(now),
                NodeAction::Pass,
            ),
        ]
        .into_iter()
        .filter_map(|(is_ready, action)| is_ready.then_some(action))
    }

    /// The first time after `now` at which an action becomes due.
    pub(crate) fn next_due_after(&self, now: Time) -> Option<Time> {
        let lifecycle = self.lifecycle.as_ref();
        [
            self.kubelets
                .as_ref()
                .and_then(|kubelets| kubelets.next_due_after(now)),
            self.eviction
                .as_ref()
                .and_then(|eviction| eviction.next_due_after(now)),
            lifecycle.and_then(NodeLifecycle::next_pod_retry_time),
            self.next_tick(now),
            lifecycle.map(|_| self.next_pass_at),
            self.pass_progress
                .as_ref()
                .and_then(|progress| progress.awaited_tick),
        ]
        .into_iter()
        .flatten()
        .filter(|due| *due > now)
        .min()
    }

    /// The time of the next run of the taint loop that would get a token from a zone's rate limiter. Other runs are
    /// skipped.
    pub(super) fn next_tick(&self, now: Time) -> Option<Time> {
        let earliest_tick = self
            .last_tick
            .map_or(self.started_at, |last_tick| last_tick + TAINT_LOOP_PERIOD);
        let token_time = self.lifecycle.as_ref()?.next_token(now.max(earliest_tick))?;
        let since_start_ns = (token_time.max(earliest_tick) - self.started_at).0;
        let tick_count = since_start_ns.div_euclid(TAINT_LOOP_PERIOD.0)
            + i64::from(since_start_ns.rem_euclid(TAINT_LOOP_PERIOD.0) > 0);
        Some(self.started_at + Duration(tick_count.saturating_mul(TAINT_LOOP_PERIOD.0)))
    }

    /// Whether the taint loop can run after a monitor pass that has just ended, because both were due at `now`. By
    /// default, the loop runs before the pass (ND-4).
    pub(super) fn may_tick_after_pass(&self, now: Time) -> bool {
        self.last_tick == Some(now)
            && self.last_executed_tick != Some(now)
            && self.pending_zones.is_empty()
            && self
                .lifecycle
                .as_ref()
                .and_then(|lifecycle| lifecycle.next_token(now))
                == Some(now)
    }

    /// Starts a run of the taint loop. Returns `None` if none is due.
    pub(super) fn begin_tick(&mut self, now: Time) -> Option<()> {
        let tick_after_pass = self.may_tick_after_pass(now).then_some(now);
        let due = tick_after_pass.or_else(|| self.next_tick(now).filter(|due| *due <= now))?;
        self.last_tick = Some(due);
        self.last_executed_tick = Some(now);
        self.record_change(now);
        Some(())
    }

    /// Whether further heartbeats and monitor passes will change nothing: no work is pending, and enough time has
    /// passed since the last change for the controller to have detected any missing heartbeat.
    pub fn is_quiescent(&self, now: Time) -> bool {
        let flags = &self.config.flags;
        let grace_period = flags.monitor_grace_period.max(flags.startup_grace_period);
        let max_detection_delay = Duration(grace_period.0.saturating_add(DETECTION_MARGIN.0))
            .max(Duration(2 * self.config.flags.monitor_period.0));
        let eviction_pending = self.eviction.as_ref().is_some_and(|eviction| {
            eviction.next_due().is_some() || eviction.queued_nodes().len() + eviction.queued_pods().len() > 0
        });
        // The first heartbeat of each kubelet creates its Lease.
        let awaits_leases = self.awaits_leases
            && now < Time::START + self.config.renew_interval
            && self.kubelets.as_ref().and_then(Kubelets::next_due).is_some();
        let is_calm = self.is_undisturbed
            && !awaits_leases
            && self
                .kubelets
                .iter()
                .all(|kubelets| kubelets.nodes_under_memory_pressure.is_empty());
        let lifecycle_pending = self.lifecycle.as_ref().is_some_and(|lifecycle| {
            lifecycle.node_queue().len() + lifecycle.pod_queue_len() > 0
                || lifecycle.next_pod_retry_time().is_some()
                || lifecycle.next_token(now).is_some()
                || !is_calm && now <= self.last_change + max_detection_delay
        });
        !eviction_pending
            && !lifecycle_pending
            && self.pass_progress.is_none()
            && self.pending_zones.is_empty()
    }
}
