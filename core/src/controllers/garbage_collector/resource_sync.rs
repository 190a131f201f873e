//! Starts and stops the collector's informers (monitors) to match discovery, and decides when the workers may run.

use super::{DeletableResources, Monitors, Resource};
use crate::model::ResyncOutcome;
use crate::object::{Duration, Name, Names, Time};
use crate::versions::{Switch, Switches};
use alloc::collections::BTreeSet;

/// The interval between rounds (iterations) of the discovery loop, and the timeout for monitors to sync (C-3, C-4).
pub(crate) const SYNC_PERIOD: Duration = Duration::from_secs(30);
/// The delay before a failed round is retried in 1.31 and earlier (GC-71).
const RETRY_PERIOD: Duration = Duration::from_millis(100);

/// The collector's periodic discovery loop (upstream: `GarbageCollector.Sync`; GC-71).
///
/// It has no timer. Call [`ResourceSync::start_round_if_due`] or [`ResourceSync::poll_monitors`] at
/// [`ResourceSync::next_due`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ResourceSync {
    period: Duration,
    /// The behaviours that are enabled in the simulated Kubernetes version.
    switches: Switches,
    /// The resources of the last *accepted* round: one that updated the monitors and needs no retry.
    accepted_resources: BTreeSet<Resource>,
    monitors: Monitors,
    monitor_wait: Option<MonitorWait>,
    /// Whether a round found changed resources and the resync has not succeeded yet. Set only in 1.31 and earlier.
    resyncing: bool,
    next_round_at: Time,
    repeating_failure: Option<RepeatingFailure>,
    error_count: u64,
}

/// The time at which the last round failed, and the interval at which later rounds would fail in the same way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct RepeatingFailure {
    since: Time,
    interval: Duration,
}

/// A wait for the monitors of `resources` to sync.
#[derive(Clone, PartialEq, Eq, Debug)]
struct MonitorWait {
    deadline: Time,
    resources: BTreeSet<Resource>,
}

impl ResourceSync {
    /// Creates a loop with no accepted resources, whose first round is due immediately.
    pub fn new(now: Time, period: Duration, switches: Switches) -> Self {
        ResourceSync {
            period,
            switches,
            accepted_resources: BTreeSet::new(),
            monitors: Monitors::default(),
            monitor_wait: None,
            resyncing: false,
            next_round_at: now,
            repeating_failure: None,
            error_count: 0,
        }
    }

    /// Starts a round with the given discovery result, if a round is due.
    pub fn start_round_if_due(
        &mut self,
        names: &Names,
        ignored: &[(Name, Name)],
        discovered: &DeletableResources,
        is_mapped: impl FnMut(Resource) -> bool,
        now: Time,
    ) -> ResyncOutcome {
        if self.monitor_wait.is_some() || now < self.next_round_at {
            // No round is due.
            return ResyncOutcome::Resting;
        }
        let mut resources = discovered.resources.clone();
        if resources.is_empty() {
            self.error_count += 1;
            self.schedule_next_round(now, true);
            self.record_failure(now, self.next_round_at - now);
            return ResyncOutcome::NothingFound;
        }
        // Keep monitoring a synced resource if discovery failed for its group version.
        let retained = self.accepted_resources.iter().copied().filter(|resource| {
            discovered.failed.contains(&resource.api_version) && self.monitors.is_resource_synced(*resource)
        });
        resources.extend(retained);
        if resources == self.accepted_resources && !self.resyncing {
            self.schedule_next_round(now, false);
            return ResyncOutcome::Unchanged;
        }
        self.resyncing = self.pauses_workers();
        if !self
            .monitors
            .sync(names, ignored, &resources, is_mapped)
            .is_empty()
        {
            self.error_count += 1;
            self.schedule_next_round(now, true);
            self.record_failure(now, self.next_round_at - now);
            return ResyncOutcome::MonitorsFailed;
        }
        self.monitor_wait = Some(MonitorWait {
            deadline: now + self.period,
            resources,
        });
        self.poll_monitors(now)
    }

    /// Ends the wait for the monitors if all have synced or the timeout has expired.
    pub fn poll_monitors(&mut self, now: Time) -> ResyncOutcome {
        let Some(wait) = self.monitor_wait.take() else {
            // The loop is not waiting for monitors.
            return ResyncOutcome::Resting;
        };
        let synced = self.monitors.is_synced();
        if !synced && now < wait.deadline {
            self.monitor_wait = Some(wait);
            return ResyncOutcome::Waiting;
        }
        if !synced {
            self.error_count += 1;
            if self.pauses_workers() {
                self.schedule_next_round(now, true);
                // The next round will also wait for the full timeout.
                self.record_failure(now, Duration(self.period.0.saturating_add(RETRY_PERIOD.0)));
                return ResyncOutcome::TimedOut;
            }
        }
        self.accepted_resources = wait.resources;
        self.resyncing = false;
        self.schedule_next_round(now, false);
        ResyncOutcome::Accepted
    }

    fn pauses_workers(&self) -> bool {
        self.switches.has(Switch::GcWorkersPauseDuringResync)
    }

    fn schedule_next_round(&mut self, now: Time, failed: bool) {
        self.repeating_failure = None;
        let retry = failed && self.resyncing;
        self.next_round_at = now + if retry { RETRY_PERIOD } else { self.period };
    }

    fn record_failure(&mut self, since: Time, interval: Duration) {
        self.repeating_failure = Some(RepeatingFailure { since, interval });
    }

    /// The time of the next round, or of the timeout while waiting for monitors.
    pub fn next_due(&self) -> Time {
        self.monitor_wait
            .as_ref()
            .map_or(self.next_round_at, |wait| wait.deadline)
    }

    /// The start of the first round at or after `now`. This lets the caller skip rounds that would repeat the last
    /// result.
    pub(crate) fn round_at_or_after(&self, now: Time) -> Time {
        let overdue = (now - self.next_round_at).0.max(0);
        let interval = self
            .repeating_failure
            .map_or(self.period, |failure| failure.interval)
            .0
            .max(1);
        let skipped_rounds = overdue / interval + i64::from(overdue % interval > 0);
        self.next_round_at + Duration(skipped_rounds.saturating_mul(interval))
    }

    /// The time at which the current wait for monitors times out, or `None` if the loop is not waiting.
    pub(crate) fn monitor_wait_deadline(&self) -> Option<Time> {
        self.monitor_wait.as_ref().map(|wait| wait.deadline)
    }

    /// Returns whether a resync is in progress or awaiting a retry. Always `false` in 1.32 and later.
    pub(crate) fn is_resyncing(&self) -> bool {
        self.resyncing
    }

    /// The resources of the last accepted round.
    pub fn accepted(&self) -> &BTreeSet<Resource> {
        &self.accepted_resources
    }

    pub fn monitors(&self) -> &Monitors {
        &self.monitors
    }

    /// Records that the monitor of `resource` has received its initial list.
    pub fn set_synced(&mut self, resource: Resource) {
        self.monitors.set_synced(resource);
    }

    /// Returns whether workers may take items. In 1.31 and earlier they pause during a resync.
    pub fn workers_may_run(&self) -> bool {
        !self.resyncing
    }

    /// The value of `garbagecollector_controller_resources_sync_error_total` (GC-61), excluding skipped rounds.
    pub fn errors(&self) -> u64 {
        self.error_count
    }

    /// Like [`errors`](Self::errors), but includes the rounds skipped until `now`, which would have failed again.
    pub(crate) fn errors_at(&self, now: Time) -> u64 {
        let repeat_count =
            |failure: RepeatingFailure| (now - failure.since).0.max(0) / failure.interval.0.max(1);
        self.error_count + self.repeating_failure.map_or(0, repeat_count).cast_unsigned()
    }
}

/// Blocks the workers at startup until the monitors have synced (GC-73).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StartGate {
    opens_at: Option<Time>,
}

impl StartGate {
    /// Creates the gate for a collector that starts at `now`.
    ///
    /// It opens when all monitors have synced. From 1.32 it also opens after [`SYNC_PERIOD`].
    pub fn new(now: Time, switches: Switches, monitors_are_synced: bool) -> Self {
        let opens_at = if monitors_are_synced {
            Some(now)
        } else if switches.has(Switch::GcStartGateTimeout) {
            Some(now + SYNC_PERIOD)
        } else {
            None
        };
        StartGate { opens_at }
    }

    /// Opens the gate because all monitors have synced. It never closes again.
    pub(crate) fn monitors_synced(&mut self, now: Time) {
        self.opens_at = Some(self.opens_at.map_or(now, |opens_at| opens_at.min(now)));
    }

    /// Returns whether workers may take items.
    pub fn is_open(&self, now: Time) -> bool {
        self.opens_at.is_some_and(|opens_at| opens_at <= now)
    }

    /// The time at which the gate will open by timeout, if that is after `now`.
    pub(crate) fn opens_after(&self, now: Time) -> Option<Time> {
        self.opens_at.filter(|&opens_at| opens_at > now)
    }
}
