//! The listings: pseudocode for the central functions of the API server and of three controllers. Each was written
//! from upstream's source, and includes the few lines of its callers and helpers that decide a result.
//!
//! The text of each line is the variant of the message `code_line` that has its id.

use self::Versions::{All, With, Without};
use crate::lenses::Lens;
use kubeloupe_core::sim::Actor;
use kubeloupe_core::versions::{Switch, Switches};

#[derive(PartialEq, Debug)]
pub struct Listing {
    /// The name of the upstream function.
    pub name: &'static str,
    pub actor: Actor,
    /// The function's file in the Kubernetes repository.
    pub(super) file: &'static str,
    /// The id of the first line starts a call of the function, and is the prefix of the other ids.
    pub lines: &'static [ListedLine],
}

/// A line's id, its level of indentation, the id of its rule, and the versions that have it. A line that the core never
/// reports, such as `else:`, has run if a line below it has.
#[derive(PartialEq, Debug)]
pub struct ListedLine(pub &'static str, pub u8, pub &'static str, pub(super) Versions);

#[derive(PartialEq, Debug)]
pub(super) enum Versions {
    All,
    With(Switch),
    Without(Switch),
}

impl Listing {
    /// The listing that has the line with this id.
    pub fn of_line(id: &str) -> Option<&'static Listing> {
        let prefix = id.split('-').next()?;
        LISTINGS.iter().find(|listing| listing.lines[0].0 == prefix)
    }

    pub(super) fn has_line(&self, id: &str, switches: Switches) -> bool {
        self.lines
            .iter()
            .any(|line| line.0 == id && line.exists_with(switches))
    }

    /// The lens that shows it.
    pub fn lens(&self) -> Lens {
        match self.actor {
            Actor::NodeLifecycle => Lens::Nodes,
            Actor::ReplicaSetController => Lens::Expectations,
            _ => Lens::Deletion,
        }
    }
}

impl ListedLine {
    pub(super) fn exists_with(&self, switches: Switches) -> bool {
        match self.3 {
            All => true,
            With(switch) => switches.has(switch),
            Without(switch) => !switches.has(switch),
        }
    }
}

const STORE: &str = "staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go";
const GRAPH_BUILDER: &str = "pkg/controller/garbagecollector/graph_builder.go";
const COLLECTOR: &str = "pkg/controller/garbagecollector/garbagecollector.go";
const NODE_LIFECYCLE: &str = "pkg/controller/nodelifecycle/node_lifecycle_controller.go";
const REPLICA_SET: &str = "pkg/controller/replicaset/replica_set.go";

#[rustfmt::skip]
pub static LISTINGS: [Listing; 12] = [
    Listing { name: "Delete", actor: Actor::ApiServer, file: STORE, lines: &[
        ListedLine("delete", 0, "API-13", All),
        ListedLine("delete-missing", 0, "API-13", All),
        ListedLine("delete-precondition", 0, "API-6", All),
        ListedLine("delete-container", 0, "NS-1", All),
        ListedLine("delete-container-mark", 1, "NS-1", All),
        ListedLine("delete-pending", 0, "API-12", All),
        ListedLine("delete-grace", 0, "API-12", All),
        ListedLine("delete-policy", 0, "API-11", All),
        ListedLine("delete-finalizers", 0, "API-10", All),
        ListedLine("delete-marks", 0, "API-13", All),
        ListedLine("delete-mark", 1, "API-14", All),
        ListedLine("delete-held", 1, "API-13", All),
        ListedLine("delete-waits", 1, "API-12", All),
        ListedLine("delete-remove", 0, "API-13", All),
    ] },
    Listing { name: "Update", actor: Actor::ApiServer, file: STORE, lines: &[
        ListedLine("update", 0, "API-17", All),
        ListedLine("update-finalizers", 0, "API-17", All),
        ListedLine("update-empty", 0, "API-17", All),
        ListedLine("update-deleting", 2, "API-17", All),
        ListedLine("update-grace", 2, "API-17", All),
        ListedLine("update-namespace", 2, "NS-3", All),
        ListedLine("update-remove", 1, "API-17", All),
        ListedLine("update-else", 0, "API-17", All),
        ListedLine("update-store", 1, "API-17", All),
    ] },
    Listing { name: "processGraphChanges", actor: Actor::GarbageCollector, file: GRAPH_BUILDER, lines: &[
        ListedLine("graph", 0, "GC-3", All),
        ListedLine("graph-type", 0, "WQ-6", All),
        ListedLine("graph-virtual", 0, "GC-13", All),
        ListedLine("graph-observe", 1, "GC-13", All),
        ListedLine("graph-exists", 0, "GC-14", All),
        ListedLine("graph-new", 1, "GC-14", All),
        ListedLine("graph-insert", 2, "GC-14", All),
        ListedLine("graph-link", 2, "GC-10", All),
        ListedLine("graph-update", 1, "GC-15", All),
        ListedLine("graph-relink", 2, "GC-12", All),
        ListedLine("graph-orphans", 1, "GC-16", All),
        ListedLine("graph-queue-orphan", 2, "GC-16", All),
        ListedLine("graph-waits", 1, "GC-16", All),
        ListedLine("graph-queue-waiting", 2, "GC-16", All),
        ListedLine("graph-unknown", 0, "GC-17", All),
        ListedLine("graph-disputed", 0, "GC-18", All),
        ListedLine("graph-queue-matching", 1, "GC-18", All),
        ListedLine("graph-remove", 0, "GC-17", All),
        ListedLine("graph-absent", 1, "GC-17", All),
        ListedLine("graph-queue-dependents", 1, "GC-17", All),
        ListedLine("graph-queue-owners", 1, "GC-17", All),
    ] },
    Listing { name: "attemptToDeleteItem", actor: Actor::GarbageCollector, file: COLLECTOR, lines: &[
        ListedLine("item", 0, "GC-30", All),
        ListedLine("item-stale", 0, "GC-31", All),
        ListedLine("item-terminating", 0, "GC-32", All),
        ListedLine("item-get", 0, "GC-33", All),
        ListedLine("item-gone", 0, "GC-34", All),
        ListedLine("item-virtual-delete", 1, "GC-35", All),
        ListedLine("item-waits", 0, "GC-36", All),
        ListedLine("item-dependents", 1, "GC-50", All),
        ListedLine("item-unowned", 0, "GC-37", All),
        ListedLine("item-owner", 0, "GC-38", All),
        ListedLine("item-cached", 1, "GC-39", All),
        ListedLine("item-get-owner", 1, "GC-39", All),
        ListedLine("item-dangling", 1, "GC-39", All),
        ListedLine("item-waiting", 1, "GC-40", All),
        ListedLine("item-solid", 1, "GC-40", All),
        ListedLine("item-has-solid", 0, "GC-41", All),
        ListedLine("item-keep", 1, "GC-41", All),
        ListedLine("item-has-waiting", 0, "GC-41", All),
        ListedLine("item-unblock", 1, "GC-42", All),
        ListedLine("item-delete-foreground", 1, "GC-41", All),
        ListedLine("item-delete", 0, "GC-41", All),
        ListedLine("item-conflict", 0, "GC-44", With(Switch::GcDeleteUsesResourceVersion)),
        ListedLine("item-not-found", 0, "GC-45", With(Switch::GcDeleteNotFoundIsVirtualDelete)),
        ListedLine("item-retry", 0, "GC-30", All),
    ] },
    Listing { name: "processDeletingDependentsItem", actor: Actor::GarbageCollector, file: COLLECTOR, lines: &[
        ListedLine("dependents", 0, "GC-36", All),
        ListedLine("dependents-blockers", 0, "GC-50", All),
        ListedLine("dependents-none", 0, "GC-50", All),
        ListedLine("dependents-finalize", 1, "GC-52", All),
        ListedLine("dependents-each", 0, "GC-50", All),
        ListedLine("dependents-queue", 1, "GC-50", All),
    ] },
    Listing { name: "attemptToOrphanWorker", actor: Actor::GarbageCollector, file: COLLECTOR, lines: &[
        ListedLine("orphan", 0, "GC-55", All),
        ListedLine("orphan-dependents", 0, "GC-55", All),
        ListedLine("orphan-each", 0, "GC-55", All),
        ListedLine("orphan-patch", 1, "GC-58", All),
        ListedLine("orphan-failed", 0, "GC-55", All),
        ListedLine("orphan-finalize", 0, "GC-52", All),
        ListedLine("orphan-retry", 0, "GC-55", All),
    ] },
    Listing { name: "monitorNodeHealth", actor: Actor::NodeLifecycle, file: NODE_LIFECYCLE, lines: &[
        ListedLine("monitor", 0, "NL-4", All),
        ListedLine("monitor-behind", 1, "CB-5", With(Switch::NodeLeaseCircuitBreaker)),
        ListedLine("monitor-silence", 1, "NL-11", All),
        ListedLine("monitor-silent", 1, "NL-12", All),
        ListedLine("monitor-lease", 2, "CB-6", With(Switch::NodeLeaseCircuitBreaker)),
        ListedLine("monitor-stale", 2, "CB-6", With(Switch::NodeLeaseCircuitBreaker)),
        ListedLine("monitor-unknown", 2, "NL-14", All),
        ListedLine("monitor-count", 1, "ZN-2", All),
        ListedLine("monitor-current", 1, "NL-7", With(Switch::NodeNoexecuteByCurrentCondition)),
        ListedLine("monitor-observed", 1, "NL-7", Without(Switch::NodeNoexecuteByCurrentCondition)),
        ListedLine("monitor-ready", 1, "NT-6", All),
        ListedLine("monitor-reachable", 2, "NT-9", All),
        ListedLine("monitor-opposite", 1, "NT-2", All),
        ListedLine("monitor-swap", 2, "NT-3", All),
        ListedLine("monitor-queue", 1, "NT-7", All),
        ListedLine("monitor-lost", 1, "NL-17", All),
        ListedLine("monitor-pods", 2, "NL-16", All),
    ] },
    Listing { name: "ComputeZoneState", actor: Actor::NodeLifecycle, file: NODE_LIFECYCLE, lines: &[
        ListedLine("zone", 0, "ZN-2", All),
        ListedLine("zone-ready", 0, "ZN-3", All),
        ListedLine("zone-not-ready", 0, "ZN-3", All),
        ListedLine("zone-share", 0, "ZN-3", All),
        ListedLine("zone-down", 0, "ZN-3", All),
        ListedLine("zone-full", 1, "ZN-7", All),
        ListedLine("zone-many", 0, "ZN-3", All),
        ListedLine("zone-threshold", 2, "ZN-3", All),
        ListedLine("zone-partial", 1, "ZN-3", All),
        ListedLine("zone-normal", 0, "ZN-3", All),
    ] },
    Listing { name: "handleDisruption", actor: Actor::NodeLifecycle, file: NODE_LIFECYCLE, lines: &[
        ListedLine("disruption", 0, "ZN-6", All),
        ListedLine("disruption-state", 1, "ZN-3", All),
        ListedLine("disruption-all", 0, "ZN-6", All),
        ListedLine("disruption-were", 0, "ZN-6", All),
        ListedLine("disruption-still", 0, "ZN-6", All),
        ListedLine("disruption-enters", 0, "ZN-8", All),
        ListedLine("disruption-untaint", 1, "ZN-8", All),
        ListedLine("disruption-stop-all", 1, "ZN-8", All),
        ListedLine("disruption-leaves", 0, "ZN-9", All),
        ListedLine("disruption-restart", 1, "ZN-9", All),
        ListedLine("disruption-zone", 0, "ZN-6", All),
        ListedLine("disruption-partial", 1, "ZN-5", All),
        ListedLine("disruption-size", 2, "ZN-4", All),
        ListedLine("disruption-large", 2, "ZN-4", All),
        ListedLine("disruption-slow", 3, "ZN-4", All),
        ListedLine("disruption-stop", 2, "ZN-4", All),
        ListedLine("disruption-normal", 1, "ZN-5", All),
    ] },
    Listing { name: "doNoExecuteTaintingPass", actor: Actor::NodeLifecycle, file: NODE_LIFECYCLE, lines: &[
        ListedLine("taint", 0, "RQ-8", All),
        ListedLine("taint-waiting", 1, "RQ-1", All),
        ListedLine("taint-no-token", 2, "RQ-4", All),
        ListedLine("taint-wait", 3, "RQ-5", All),
        ListedLine("taint-node", 2, "RQ-1", All),
        ListedLine("taint-needed", 2, "NT-8", All),
        ListedLine("taint-key", 3, "NT-2", All),
        ListedLine("taint-patch", 3, "NT-8", All),
        ListedLine("taint-failed", 2, "RQ-4", All),
    ] },
    Listing { name: "syncReplicaSet", actor: Actor::ReplicaSetController, file: REPLICA_SET, lines: &[
        ListedLine("sync", 0, "RS-11", All),
        ListedLine("sync-stale", 0, "RS-30", With(Switch::RsConsistencyStore)),
        ListedLine("sync-gone", 0, "RS-11", All),
        ListedLine("sync-forget", 1, "EX-8", All),
        ListedLine("sync-expected", 0, "EX-7", All),
        ListedLine("sync-unset", 1, "EX-7", All),
        ListedLine("sync-fulfilled", 1, "EX-5", All),
        ListedLine("sync-expired", 1, "EX-6", All),
        ListedLine("sync-waiting", 1, "EX-7", All),
        ListedLine("sync-claim", 0, "CR-2", All),
        ListedLine("sync-pods", 0, "RS-12", All),
        ListedLine("sync-satisfied", 0, "RS-11", All),
        ListedLine("sync-alive", 2, "RS-11", All),
        ListedLine("sync-manage", 1, "RS-14", All),
        ListedLine("sync-status", 0, "RS-25", All),
        ListedLine("sync-retry", 0, "RS-10", All),
    ] },
    Listing { name: "manageReplicas", actor: Actor::ReplicaSetController, file: REPLICA_SET, lines: &[
        ListedLine("manage", 0, "RS-14", All),
        ListedLine("manage-replicas", 0, "RS-14", All),
        ListedLine("manage-few", 0, "RS-14", All),
        ListedLine("manage-missing", 1, "RS-14", All),
        ListedLine("manage-expect-add", 1, "RS-15", All),
        ListedLine("manage-batch", 1, "RS-18", All),
        ListedLine("manage-create", 2, "RS-19", All),
        ListedLine("manage-failed", 2, "RS-18", All),
        ListedLine("manage-skipped", 1, "RS-15", All),
        ListedLine("manage-many", 0, "RS-14", All),
        ListedLine("manage-surplus", 1, "RS-14", All),
        ListedLine("manage-choose", 1, "RS-20", All),
        ListedLine("manage-expect-del", 1, "RS-17", All),
        ListedLine("manage-delete", 1, "RS-17", All),
        ListedLine("manage-undeleted", 1, "RS-17", All),
    ] },
];
