use crate::controllers::garbage_collector::{Resource, ResourceSync, SYNC_PERIOD, StartGate};
use crate::model::{Cluster, RestMapper};
use crate::object::{DiscoveryFailure, KindId, Time};
use crate::versions::Switches;
use alloc::collections::BTreeMap;

/// The garbage collector's discovery state: which kinds it monitors, and whether its workers may run (GC-71 to GC-73).
#[derive(Clone, Debug)]
pub struct DiscoveryState {
    /// The periodic resync with discovery. Each run of it is called a round.
    pub(super) resource_sync: ResourceSync,
    /// Blocks the workers at startup until the monitors have synced.
    pub(super) start_gate: StartGate,
    pub(super) mapper: RestMapper,
    /// The resource that each kind's monitor (the collector's informer for it) watches.
    pub(super) monitors: BTreeMap<KindId, Resource>,
    /// The [`discovery_fingerprint`] at the time of the last discovery round.
    pub(super) last_fingerprint: (u64, Option<DiscoveryFailure>),
    /// The time of the next round that can find a change, if any. Rounds that would find no change are skipped.
    pub(super) next_round_due: Option<Time>,
    /// Whether the workers had to wait for the monitors at startup.
    pub(super) workers_waited: bool,
    /// Whether the workers have started. This is set at the end of the first step in which `start_gate` is open.
    pub(super) workers_started: bool,
}

impl DiscoveryState {
    pub(super) fn new(cluster: &Cluster, switches: Switches, now: Time) -> Self {
        DiscoveryState {
            resource_sync: ResourceSync::new(now, SYNC_PERIOD, switches),
            start_gate: StartGate::new(now, switches, false),
            mapper: RestMapper::new(cluster),
            monitors: BTreeMap::new(),
            last_fingerprint: discovery_fingerprint(cluster),
            next_round_due: None,
            workers_waited: false,
            workers_started: false,
        }
    }

    pub fn mapper(&self) -> &RestMapper {
        &self.mapper
    }

    /// The state of the periodic resync with discovery (upstream: `GarbageCollector.Sync`).
    pub fn resource_sync(&self) -> &ResourceSync {
        &self.resource_sync
    }

    /// The monitored kinds, each with the resource that its monitor watches.
    pub fn monitors(&self) -> impl ExactSizeIterator<Item = (KindId, Resource)> {
        self.monitors.iter().map(|(&kind, &resource)| (kind, resource))
    }

    /// Whether workers may take items.
    pub fn workers_may_run(&self, now: Time) -> bool {
        self.start_gate.is_open(now) && self.resource_sync.workers_may_run()
    }

    /// When the next round that can find a change is due, or else when the wait for the monitors times out.
    pub(crate) fn next_round(&self) -> Option<Time> {
        self.next_round_due.or(self.resource_sync.monitor_wait_deadline())
    }

    /// When the workers will start without synced monitors, if they are still waiting.
    pub(super) fn start_gate_deadline(&self, now: Time) -> Option<Time> {
        self.start_gate.opens_after(now)
    }

    pub(super) fn digest(&self, cluster: &Cluster, now: Time, digester: &mut super::Digester) {
        digester.number(u64::from(self.start_gate.is_open(now)));
        digester.signed(self.start_gate.opens_after(now).map_or(i64::MIN, |time| time.0));
        digester.number(u64::from(self.resource_sync.workers_may_run()));
        digester.signed(self.next_round().map_or(i64::MIN, |time| time.0));
        self.mapper.digest(cluster, digester);
        digester.number(self.monitors.len() as u64);
    }
}

/// The change counter of the table of kinds, and the current discovery failure. Discovery's result changes only if
/// these do.
pub(super) fn discovery_fingerprint(cluster: &Cluster) -> (u64, Option<DiscoveryFailure>) {
    (cluster.kinds.revision(), cluster.discovery_failure.clone())
}
