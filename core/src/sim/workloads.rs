//! Starts the workload controllers and applies their faults.

use super::{Fault, InformerId, Watcher, World};
use crate::object::KindId;
use crate::versions::Switch;
use alloc::sync::Arc;

impl World {
    /// Initializes the state that the workload controllers need before their first sync.
    pub(super) fn prepare_workloads(&mut self) {
        if self.controllers.workloads.watched().next().is_some() {
            self.api.ensure_nonzero_version();
        }
        self.mark_workloads_synced();
    }

    /// Records that the workload informers have synced up to the latest resourceVersion (RS-30).
    pub(super) fn mark_workloads_synced(&mut self) {
        for kind in self.controllers.workloads.watched() {
            self.controllers
                .workloads
                .set_last_seen_version(kind, self.api.last_version());
        }
    }

    pub(super) fn apply_workload_fault(&mut self, fault: &Fault) {
        match *fault {
            Fault::Lag { kind, by: lag } => self.informers.set_lag(workload_informer(kind), lag),
            Fault::LoseEvents { kind, count } => self.informers.lose_events(workload_informer(kind), count),
            Fault::LoseNext { kind, loss } => {
                self.informers.lose_matching_events(workload_informer(kind), loss)
            }
            Fault::Relist(kind) => {
                let objects = self
                    .api
                    .list(&self.cluster.names, kind, crate::object::Name::EMPTY);
                let reports_deletions_first = self.config.switches().has(Switch::InformerRelistDeletesFirst);
                self.informers.relist(
                    workload_informer(kind),
                    &objects,
                    self.now,
                    self.now,
                    reports_deletions_first,
                );
                self.controllers
                    .workloads
                    .set_last_seen_version(kind, self.api.last_version());
            }
            Fault::Quota { namespace, pods } => self.api.set_quota(namespace, pods),
            Fault::Expectations(enabled) => {
                Arc::make_mut(&mut self.config).expectations = enabled;
                self.controllers.workloads.set_expectations(enabled);
            }
            Fault::RestartControllers
            | Fault::Sleep(_)
            | Fault::Discovery(_)
            | Fault::Monitor { .. }
            | Fault::Nodes(_) => {}
        }
        self.record_change();
    }
}

pub(super) fn workload_informer(kind: KindId) -> InformerId {
    InformerId {
        watcher: Watcher::Workloads,
        kind,
    }
}
