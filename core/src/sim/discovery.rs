//! Runs the garbage collector's discovery rounds and its start gate (GC-71 to GC-73).
//!
//! Each round lists the deletable resources and starts a monitor (an informer) for each. The start gate blocks the
//! collector's workers at startup until the monitors have synced.

use super::discovery_state::discovery_fingerprint;
use super::{DiscoveryState, DueReason, Effect, Effects, Rejected, Rule, Watcher, World};
use crate::controllers::garbage_collector::{DeletableResources, Resource};
use crate::model::{Cluster, ControllerId, RestMapper, ResyncOutcome};
use crate::object::{DiscoveryFailure, Time};

/// The deletable resources that discovery reports now, each in its first served version whose discovery succeeds.
fn deletable_resources(cluster: &Cluster) -> DeletableResources {
    let mut deletable = DeletableResources::default();
    if let Some(DiscoveryFailure::Groups(groups)) = &cluster.discovery_failure {
        deletable.failed = groups.iter().map(|failure| failure.group_version).collect();
    }
    for id in cluster.kinds.ids() {
        let kind = cluster.kinds.get(id);
        let mut versions = kind.versions.iter();
        let version =
            versions.find(|version| version.served && !deletable.failed.contains(&version.api_version));
        if let Some(version) = version.filter(|_| kind.is_deletable()) {
            deletable.resources.insert(Resource {
                api_version: version.api_version,
                resource: kind.resource,
            });
        }
    }
    deletable
}

#[doc(hidden)]
impl World {
    /// Runs the collector's first discovery round. The caller sends the initial lists of all monitors, in
    /// storage order.
    pub(super) fn start_monitors(&mut self, effects: &mut Effects) {
        if !self.config.runs(ControllerId::GarbageCollector) {
            return;
        }
        self.discovery_state = DiscoveryState::new(&self.cluster, self.config.switches(), self.now);
        self.run_discovery_round(None, &mut Effects::off());
        let count = self.discovery_state.monitors.len() as u64;
        effects.push(|| Effect::MonitorsStarted {
            count,
            rule: Rule("GC-72"),
        });
    }

    /// Applies [`Action::Discover`](super::Action::Discover).
    pub(super) fn apply_discover(&mut self, effects: &mut Effects) -> Result<(), Rejected> {
        if self.discovery_state.next_round().is_none_or(|due| due > self.now) {
            return Err(Rejected::NothingDue);
        }
        if self
            .discovery_state
            .resource_sync
            .monitor_wait_deadline()
            .is_some()
        {
            self.mark_synced_monitors();
            let outcome = self.discovery_state.resource_sync.poll_monitors(self.now);
            effects.push(|| Effect::DiscoveryRound {
                round: outcome,
                rule: Rule("GC-71"),
            });
            self.record_change();
        } else {
            self.run_discovery_round(Some(self.now + self.config.latency.api), effects);
        }
        Ok(())
    }

    /// Whether a discovery round is due.
    pub(super) fn is_discovery_round_due(&self) -> bool {
        self.discovery_state
            .next_round()
            .is_some_and(|due| due <= self.now)
            && !self.is_waiting_for_synced_monitors()
    }

    /// Whether the collector is still waiting for its monitors, although they have all synced. The next step of any
    /// kind ends such a wait.
    fn is_waiting_for_synced_monitors(&self) -> bool {
        self.discovery_state
            .resource_sync
            .monitor_wait_deadline()
            .is_some()
            && self.informers.are_synced(Watcher::GarbageCollector)
    }

    /// The first discovery deadline after now: a round, or the opening of the start gate.
    pub(super) fn next_discovery_deadline(&self) -> Option<(Time, DueReason)> {
        let is_after_now = |due: &Time| *due > self.now;
        let round_due = self.discovery_state.next_round().filter(is_after_now);
        let round_due = round_due.filter(|_| !self.is_waiting_for_synced_monitors());
        let gate_due = self.discovery_state.start_gate_deadline(self.now);
        let gate_due = gate_due.filter(|_| !self.informers.are_synced(Watcher::GarbageCollector));
        let gate_due = gate_due.map(|due| (due, DueReason::StartGate));
        round_due
            .map(|due| (due, DueReason::Discovery))
            .into_iter()
            .chain(gate_due)
            .min()
    }

    /// Runs one round. The initial lists of new monitors arrive at `initial_lists_due`. If that is `None`, the caller
    /// sends them.
    fn run_discovery_round(&mut self, initial_lists_due: Option<Time>, effects: &mut Effects) {
        self.mark_synced_monitors();
        let deletable = deletable_resources(&self.cluster);
        let DiscoveryState {
            resource_sync,
            mapper,
            ..
        } = &mut self.discovery_state;
        let outcome = resource_sync.start_round_if_due(
            &self.cluster.names,
            &self.config.ignored_resources,
            &deletable,
            |_| true,
            self.now,
        );
        effects.push(|| Effect::DiscoveryRound {
            round: outcome,
            rule: Rule("GC-71"),
        });
        if !mapper.is_current(&self.cluster) {
            *mapper = RestMapper::new(&self.cluster);
            effects.push(|| Effect::MapperReset { rule: Rule("GC-71") });
        }
        self.discovery_state.last_fingerprint = discovery_fingerprint(&self.cluster);
        self.discovery_state.next_round_due = None;
        // Update the monitors unless discovery returned no resources, or the same ones as before.
        if outcome != ResyncOutcome::NothingFound && outcome != ResyncOutcome::Unchanged {
            self.sync_monitors(initial_lists_due, effects);
        }
        self.record_change();
    }

    /// Lets the collector's workers start before its monitors have synced. For tests that feed it events directly.
    pub fn skip_start_gate(&mut self) {
        let DiscoveryState {
            resource_sync,
            start_gate,
            monitors,
            ..
        } = &mut self.discovery_state;
        for &resource in monitors.values() {
            resource_sync.set_synced(resource);
        }
        resource_sync.poll_monitors(self.now);
        start_gate.monitors_synced(self.now);
        self.discovery_state.workers_started = true;
    }

    /// Runs after every step. Ends the collector's wait for its monitors if they have synced, and schedules a round if
    /// discovery has changed.
    pub(super) fn update_discovery(&mut self, effects: &mut Effects) {
        if !self.config.runs(ControllerId::GarbageCollector) {
            return;
        }
        let is_waiting = self
            .discovery_state
            .resource_sync
            .monitor_wait_deadline()
            .is_some();
        let is_resyncing = self.discovery_state.resource_sync.is_resyncing();
        if is_waiting || is_resyncing || !self.discovery_state.workers_started {
            let all_synced = self.informers.are_synced(Watcher::GarbageCollector);
            // If the workers start without having waited for the monitors, no effect is reported.
            let is_immediate_start =
                !self.discovery_state.workers_started && !self.discovery_state.workers_waited;
            if is_waiting && all_synced {
                self.mark_synced_monitors();
                let outcome = self.discovery_state.resource_sync.poll_monitors(self.now);
                self.record_change();
                if !is_immediate_start {
                    effects.push(|| Effect::DiscoveryRound {
                        round: outcome,
                        rule: Rule("GC-71"),
                    });
                }
            }
            self.update_start_gate(all_synced, is_immediate_start, effects);
            if is_resyncing && !is_waiting && all_synced && self.discovery_state.next_round_due.is_none() {
                // The monitors have synced, so the retry of the unfinished round will succeed.
                self.discovery_state.next_round_due =
                    Some(self.discovery_state.resource_sync.next_due().max(self.now));
            }
        }
        let discovery_changed = self.discovery_state.last_fingerprint.0 != self.cluster.kinds.revision()
            || self.discovery_state.last_fingerprint.1 != self.cluster.discovery_failure;
        if discovery_changed
            && self.discovery_state.next_round_due.is_none()
            && self
                .discovery_state
                .resource_sync
                .monitor_wait_deadline()
                .is_none()
        {
            self.discovery_state.next_round_due =
                Some(self.discovery_state.resource_sync.round_at_or_after(self.now));
        }
    }

    fn update_start_gate(&mut self, all_synced: bool, is_immediate_start: bool, effects: &mut Effects) {
        if self.discovery_state.workers_started {
            return;
        }
        if all_synced {
            self.discovery_state.start_gate.monitors_synced(self.now);
        }
        if self.discovery_state.start_gate.is_open(self.now) {
            self.discovery_state.workers_started = true;
            if !is_immediate_start {
                effects.push(|| Effect::WorkersStarted {
                    all_synced,
                    rule: Rule("GC-73"),
                });
            }
        } else {
            self.discovery_state.workers_waited = true;
        }
    }

    /// Whether a discovery round or deadline is pending. If so, the world is not quiescent.
    pub(super) fn awaits_discovery(&self) -> bool {
        self.config.runs(ControllerId::GarbageCollector)
            && (self.is_discovery_round_due() || self.next_discovery_deadline().is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object::{KindId, builtin_kinds};
    use crate::sim::monitors::monitor_id;
    use crate::sim::{Action, Config, Fault, Schedule};
    use alloc::sync::Arc;

    fn new_world(minor: u32) -> World {
        let mut cluster = Cluster {
            minor,
            ..Cluster::default()
        };
        cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), minor));
        let config = Config {
            minor,
            controllers: crate::model::ControllerSet::BASIC,
            ..Config::default()
        };
        World::new(config, cluster, 1)
    }

    fn kind_id(world: &World, kind: &str) -> KindId {
        let names = &world.cluster().names;
        let kind = names.find(kind).expect("the kind is built in");
        let ids = world.cluster().kinds.ids();
        { ids }
            .find(|&id| world.cluster().kinds.get(id).kind == kind)
            .expect("the kind is built in")
    }

    fn set_served(world: &mut World, kind: KindId, served: bool) {
        for version in &mut Arc::make_mut(&mut world.cluster_mut().kinds)
            .get_mut(kind)
            .versions
        {
            version.served = served;
        }
        // The world notices the change in its next step.
        let now = world.now();
        world
            .apply_silently(&Action::Fault(Fault::Sleep(now)))
            .expect("sleeping until now is allowed");
    }

    fn is_watched(world: &World, kind: KindId) -> bool {
        world.informers().get(monitor_id(kind)).is_some()
    }

    #[test]
    fn rounds_without_changes_are_skipped() {
        let mut world = new_world(37);
        assert!(
            world.run_silently(Schedule::Fair, None, 100),
            "the world becomes quiescent"
        );
        assert_eq!((world.steps(), world.now()), (0, Time::START));
        assert_eq!(world.next_due(), None);
    }

    #[test]
    fn next_round_stops_and_restarts_the_monitor_of_a_removed_and_restored_kind() {
        let mut world = new_world(37);
        let jobs = kind_id(&world, "Job");
        assert!(is_watched(&world, jobs));
        let sleep = Action::Fault(Fault::Sleep(Time::from_secs(95)));
        world.apply_silently(&sleep).expect("the time is in the future");
        set_served(&mut world, jobs, false);
        assert!(is_watched(&world, jobs), "the monitor runs until the next round");
        let job = world.cluster().kinds.get(jobs);
        let type_meta = (job.preferred_api_version(), job.kind);
        assert_eq!(
            world
                .discovery_state()
                .mapper()
                .find_served(type_meta.0, type_meta.1),
            Some(jobs)
        );
        assert_eq!(
            world.next_due(),
            Some(Time::from_secs(120)),
            "rounds are 30 s apart"
        );
        assert!(world.run_silently(Schedule::Fair, None, 100));
        assert_eq!(world.now(), Time::from_secs(120));
        assert!(!is_watched(&world, jobs));
        assert_eq!(
            world
                .discovery_state()
                .mapper()
                .find_served(type_meta.0, type_meta.1),
            None
        );
        set_served(&mut world, jobs, true);
        assert_eq!(
            world
                .discovery_state()
                .mapper()
                .find_served(type_meta.0, type_meta.1),
            None
        );
        assert!(world.run_silently(Schedule::Fair, None, 100));
        assert_eq!(world.now(), Time::from_secs(150));
        assert!(is_watched(&world, jobs));
        assert_eq!(
            world
                .discovery_state()
                .mapper()
                .find_served(type_meta.0, type_meta.1),
            Some(jobs)
        );
    }

    #[test]
    fn synced_monitors_survive_a_discovery_failure_of_their_group() {
        let mut world = new_world(37);
        let (jobs, pods) = (kind_id(&world, "Job"), kind_id(&world, "Pod"));
        let batch_version = world.cluster().kinds.get(jobs).preferred_api_version();
        let failure = DiscoveryFailure::from_groups(
            &world.cluster().names.clone(),
            [crate::object::GroupFailure {
                group_version: batch_version,
                error: crate::object::GroupError::Stale,
            }],
        );
        let fail_discovery = Action::Fault(Fault::Discovery(failure));
        world
            .apply_silently(&fail_discovery)
            .expect("faults are always accepted");
        assert!(world.run_silently(Schedule::Fair, None, 100));
        assert!(is_watched(&world, jobs) && is_watched(&world, pods));
        // A restart discards the synced monitor, and the failing group gets no new one.
        let restart = Action::Fault(Fault::RestartControllers);
        world
            .apply_silently(&restart)
            .expect("faults are always accepted");
        assert!(!is_watched(&world, jobs) && is_watched(&world, pods));
    }

    #[test]
    fn unsynced_monitor_delays_the_workers() {
        // Up to 1.31, the collector retries after 100 ms and waits another 30 s each time.
        for (minor, workers_may_run, expected_errors) in
            [(31, false, [1, 1, 3]), (32, true, [1; 3]), (37, true, [1; 3])]
        {
            let mut world = new_world(minor);
            let (jobs, now) = (kind_id(&world, "Job"), world.now());
            let fail_monitor = Action::Fault(Fault::Monitor {
                kind: jobs,
                fails: true,
            });
            world
                .apply_silently(&fail_monitor)
                .expect("faults are always accepted");
            assert!(
                world.discovery_state().workers_may_run(now),
                "the monitor had already synced"
            );
            let restart = Action::Fault(Fault::RestartControllers);
            world
                .apply_silently(&restart)
                .expect("faults are always accepted");
            assert!(!world.discovery_state().workers_may_run(now));
            assert!(
                world.run_silently(Schedule::Fair, None, 100),
                "the world becomes quiescent"
            );
            assert_eq!(world.now(), Time::from_secs(30), "1.{minor}");
            assert_eq!(
                world.discovery_state().workers_may_run(world.now()),
                workers_may_run,
                "1.{minor}"
            );
            let errors = [30, 60, 91].map(|seconds| {
                world
                    .discovery_state()
                    .resource_sync()
                    .errors_at(Time::from_secs(seconds))
            });
            assert_eq!(errors, expected_errors, "1.{minor}");
            let recover_monitor = Action::Fault(Fault::Monitor {
                kind: jobs,
                fails: false,
            });
            world
                .apply_silently(&recover_monitor)
                .expect("faults are always accepted");
            assert!(world.run_silently(Schedule::Fair, None, 100));
            assert!(world.discovery_state().workers_may_run(world.now()), "1.{minor}");
        }
    }

    #[test]
    fn each_round_runs_once() {
        let mut world = new_world(37);
        assert_eq!(world.apply(&Action::Discover), Err(Rejected::NothingDue));
        let jobs = kind_id(&world, "Job");
        set_served(&mut world, jobs, false);
        let sleep = Action::Fault(Fault::Sleep(Time::from_secs(31)));
        world.apply_silently(&sleep).expect("the time is in the future");
        assert!(world.enabled().contains(&Action::Discover));
        assert!(world.apply(&Action::Discover).is_ok());
        assert!(!world.enabled().contains(&Action::Discover));
        assert_eq!(world.apply(&Action::Discover), Err(Rejected::NothingDue));
    }
}
