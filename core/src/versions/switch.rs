//! The table of switches: behaviours that differ between minor versions.

use super::{Evidence, Gate};

/// The minor versions in which a switch is on, with default feature gates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EnabledVersions {
    /// This minor version and later ones.
    Since(u32),
    /// This minor version and earlier ones.
    Until(u32),
    /// No version. The switch must be turned on explicitly.
    None,
}

/// How significant a switch's effect is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Priority {
    /// It changes which objects are deleted or evicted, or when.
    Outcome,
    /// It only changes requests, retries, status codes, events or messages.
    Requests,
}

impl Priority {
    /// Returns 1 for `Outcome` and 2 for `Requests`.
    pub fn number(self) -> u32 {
        match self {
            Priority::Outcome => 1,
            Priority::Requests => 2,
        }
    }
}

/// The component whose behaviour a switch changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Part {
    GarbageCollector,
    /// The namespace controller.
    Namespaces,
    ApiServer,
    /// The node lifecycle controller and the kubelets.
    Nodes,
    TaintEviction,
    /// The ReplicaSet, Deployment, DaemonSet, StatefulSet and Job controllers.
    Workloads,
    /// The informers of all controllers.
    Informers,
}

/// The definition of one switch. The accessors of [`Switch`] describe the fields.
struct Row {
    name: &'static str,
    on_in: EnabledVersions,
    gate: Option<Gate>,
    rules: &'static [&'static str],
    priority: Priority,
    part: Part,
    evidence: Evidence,
    patch: Option<&'static str>,
    source_file: Option<&'static str>,
}

impl Row {
    const fn new(
        name: &'static str,
        on_in: EnabledVersions,
        priority: Priority,
        part: Part,
        rules: &'static [&'static str],
    ) -> Self {
        Row {
            name,
            on_in,
            gate: None,
            rules,
            priority,
            part,
            evidence: Evidence::Compared,
            patch: None,
            source_file: None,
        }
    }

    const fn gate(self, gate: Gate) -> Self {
        Row {
            gate: Some(gate),
            ..self
        }
    }

    /// Sets the first patch release with this behaviour.
    const fn patch(self, patch: &'static str) -> Self {
        Row {
            patch: Some(patch),
            ..self
        }
    }

    /// Sets the source file that checks this switch. A test verifies the path.
    const fn source_file(self, file: &'static str) -> Self {
        Row {
            source_file: Some(file),
            ..self
        }
    }

    /// Marks a change that predates 1.29.
    const fn predates_1_29(self) -> Self {
        Row {
            evidence: Evidence::Older,
            ..self
        }
    }
}

macro_rules! switches {
    ($($(#[$doc:meta])* $id:ident = $row:expr;)*) => {
        /// A behaviour that differs between minor versions. A switch that is on selects the newer behaviour, except
        /// that a switch with `EnabledVersions::Until` selects the older one.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Switch { $($(#[$doc])* $id),* }

        impl Switch {
            /// All switches, in declaration order.
            pub const ALL: &[Switch] = &[$(Switch::$id),*];
            /// The names of [`Switch::ALL`], in the same order.
            pub const NAMES: &[&str] = &[$($row.name),*];
        }

        const TABLE: &[Row] = &[$($row),*];
    };
}

use EnabledVersions::{Since, Until};
use Part::{ApiServer, GarbageCollector, Informers, Namespaces, Nodes, TaintEviction, Workloads};
use Priority::{Outcome, Requests};

switches! {
    /// The garbage collector's DELETE has a resourceVersion precondition, and a conflict triggers another GET.
    GcDeleteUsesResourceVersion = Row::new("gc_delete_uses_resource_version", Since(34), Outcome, GarbageCollector, &["GC-42", "GC-43", "GC-44", "GC-81"])
        .source_file("core/src/controllers/garbage_collector/attempt_to_delete.rs");
    /// A 404 from the GET after a DELETE conflict counts as not found. When off, the deletion counts as successful.
    GcConflictGoneIsNotFound = Row::new("gc_conflict_gone_is_not_found", Since(36), Requests, GarbageCollector, &["GC-44"])
        .source_file("core/src/controllers/garbage_collector/attempt_to_delete.rs");
    /// A 404 from a DELETE queues a synthetic delete event that removes the object from the collector's graph. When
    /// off, the 404 is an error.
    GcDeleteNotFoundIsVirtualDelete = Row::new("gc_delete_not_found_is_virtual_delete", Since(36), Requests, GarbageCollector, &["GC-30", "GC-45"])
        .source_file("core/src/controllers/garbage_collector/attempt_to_delete.rs");
    /// The workers start after 30 s even if some of the collector's informers have not synced. When off, they wait
    /// indefinitely.
    GcStartGateTimeout = Row::new("gc_start_gate_timeout", Since(32), Outcome, GarbageCollector, &["GC-73"])
        .source_file("core/src/controllers/garbage_collector/resource_sync.rs");
    /// The workers pause while the collector's informers resync after a change in API resources.
    GcWorkersPauseDuringResync = Row::new("gc_workers_pause_during_resync", Until(31), Requests, GarbageCollector, &["GC-71"])
        .source_file("core/src/controllers/garbage_collector/resource_sync.rs");

    /// A terminating namespace's pods are deleted before its other content.
    NamespacePodsFirst = Row::new("namespace_pods_first", Since(33), Outcome, Namespaces, &["NS-12", "NS-13", "NS-15"])
        .gate(Gate::OrderedNamespaceDeletion)
        .source_file("core/src/controllers/namespace/controller.rs");

    /// Shortening a grace period never moves `deletionTimestamp` into the past.
    ApiGraceNeverIntoPast = Row::new("api_grace_never_into_past", Since(33), Outcome, ApiServer, &["API-12"])
        .source_file("core/src/apiserver/delete.rs");
    /// Pods have a `metadata.generation`.
    ApiPodGeneration = Row::new("api_pod_generation", Since(33), Requests, ApiServer, &["API-12", "API-14"])
        .source_file("core/src/apiserver/create.rs");
    /// Owner reference errors include the list index, and distinguish missing fields from invalid ones.
    ApiOwnerReferenceIndexedCauses = Row::new("api_owner_reference_indexed_causes", Since(37), Requests, ApiServer, &["API-1", "API-8"])
        .source_file("core/src/apiserver/validation.rs");
    /// Owner reference error messages do not repeat the field name.
    ApiOwnerReferencePlainTexts = Row::new("api_owner_reference_plain_texts", Since(34), Requests, ApiServer, &["API-1"])
        .source_file("formats/src/text/api_message.rs");
    /// A PUT with a UID returns 404 if the object does not exist. When off, it returns 409.
    ApiPutMissingWithUidNotFound = Row::new("api_put_missing_with_uid_not_found", Since(34), Requests, ApiServer, &["API-18", "RS-25"])
        .source_file("core/src/apiserver/namespace.rs");
    /// Malformed `DeleteOptions` return 400. When off, they return 500.
    ApiBadDeleteOptions400 = Row::new("api_bad_delete_options_400", Since(35), Requests, ApiServer, &["API-5"])
        .source_file("core/src/apiserver/delete.rs");
    /// If a name generated from `generateName` is in use, the API server tries again, up to eight names in total.
    ApiGenerateNameRetries = Row::new("api_generate_name_retries", Since(31), Requests, ApiServer, &["RS-19"])
        .gate(Gate::RetryGenerateName);
    /// The NamespaceLifecycle admission plugin allows updates in a namespace that does not exist.
    ApiUpdateInMissingNamespace = Row::new("api_update_in_missing_namespace", Since(37), Requests, ApiServer, &["NS-4"])
        .source_file("core/src/apiserver/update.rs");
    /// A PUT or apply that creates an object ignores the UID, timestamps and other system fields, as a POST does.
    ApiCreateByPutClearsSystemFields = Row::new("api_create_by_put_clears_system_fields", Since(37), Requests, ApiServer, &["API-18"])
        .source_file("core/src/apiserver/create.rs");
    /// Identical owner references are deduplicated.
    ApiDuplicateOwnersDropped = Row::new("api_duplicate_owners_dropped", Since(20), Requests, ApiServer, &["API-2"])
        .predates_1_29()
        .source_file("core/src/apiserver/references.rs");
    /// A negative grace period counts as one second.
    ApiNegativeGraceIsOne = Row::new("api_negative_grace_is_one", Since(22), Outcome, ApiServer, &["API-12"])
        .predates_1_29()
        .source_file("core/src/apiserver/delete.rs");
    /// `deletecollection` uses a separate copy of its options for each object.
    ApiPrivateDeleteOptions = Row::new("api_private_delete_options", Since(22), Outcome, ApiServer, &["API-19"])
        .predates_1_29()
        .source_file("core/src/apiserver/delete.rs");
    /// If a DELETE updates the object before removing it, that update does not make the DELETE's resourceVersion
    /// precondition fail.
    ApiPreconditionFollowsWrite = Row::new("api_precondition_follows_write", Since(18), Outcome, ApiServer, &["API-6"])
        .predates_1_29()
        .source_file("core/src/apiserver/delete.rs");

    /// `--node-monitor-grace-period` defaults to 50 s. When off, it defaults to 40 s.
    NodeGrace50s = Row::new("node_grace_50s", Since(32), Outcome, Nodes, &["K-2"])
        .source_file("core/src/model/nodes/flags.rs");
    /// NoExecute taints follow the Ready condition that the health check has just set, instead of the previous one.
    NodeNoexecuteByCurrentCondition = Row::new("node_noexecute_by_current_condition", Since(34), Outcome, Nodes, &["NL-7", "NT-4", "NT-5", "NT-6", "CL-15"])
        .source_file("core/src/model/nodes/flags.rs");
    /// An expired cached Lease is read again from the API server before the node is marked Unknown.
    NodeLeaseCircuitBreaker = Row::new("node_lease_circuit_breaker", Since(37), Outcome, Nodes, &["CB-1", "NL-7", "NL-12", "ZN-17"])
        .gate(Gate::NodeControllerLeaseCircuitBreaker)
        .source_file("core/src/model/nodes/flags.rs");
    /// A node without a Ready condition is retried after 50 ms. When off, the controller crashes.
    NodeMissingReadyRetries = Row::new("node_missing_ready_retries", Since(30), Requests, Nodes, &["NT-8"])
        .source_file("core/src/model/nodes/flags.rs");
    /// A pod is no longer tracked once it is evicted, so a taint change can start a new timer.
    TaintEvictionForgetsDoneWork = Row::new("taint_eviction_forgets_done_work", Since(33), Requests, TaintEviction, &["TE-4", "TE-8"])
        .source_file("core/src/model/nodes/flags.rs");
    /// An eviction can be cancelled after its timer fires, until the deletion starts.
    TaintEvictionCancelBeatsFiredTimer = Row::new("taint_eviction_cancel_beats_fired_timer", Since(35), Requests, TaintEviction, &["TE-8"])
        .source_file("core/src/model/nodes/flags.rs");
    /// Tolerations can compare numbers with `Lt` and `Gt`.
    TolerationComparisonOperators = Row::new("toleration_comparison_operators", EnabledVersions::None, Outcome, TaintEviction, &["TE-10"])
        .gate(Gate::TaintTolerationComparisonOperators)
        .source_file("core/src/controllers/node_lifecycle/tolerations.rs");
    /// The DisruptionTarget condition records the pod's generation.
    ConditionObservedGeneration = Row::new("condition_observed_generation", Since(34), Requests, TaintEviction, &["TE-7"])
        .gate(Gate::PodObservedGenerationTracking)
        .source_file("core/src/model/nodes/flags.rs");
    /// After a status change, the kubelet shifts its next periodic report by up to half a period.
    KubeletStatusOffset = Row::new("kubelet_status_offset", Since(34), Outcome, Nodes, &["KL-3"])
        .source_file("core/src/controllers/node_lifecycle/kubelets.rs");

    /// A ReplicaSet finds its pods by the kind, name and UID in their controller reference.
    RsPodsByOwnerIndex = Row::new("rs_pods_by_owner_index", Since(34), Requests, Workloads, &["RS-11", "CR-2"])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A ReplicaSet is requeued exactly when its next pod becomes available.
    RsExactAvailabilityRequeue = Row::new("rs_exact_availability_requeue", Since(34), Outcome, Workloads, &["RS-6", "RS-11"])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A pod is available once it has been ready for exactly `minReadySeconds`. When off, it must be ready for longer.
    PodAvailableAtBoundary = Row::new("pod_available_at_boundary", Since(34), Requests, Workloads, &["RS-23"])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A ReplicaSet reports `status.terminatingReplicas`.
    RsTerminatingReplicas = Row::new("rs_terminating_replicas", Since(35), Requests, Workloads, &["RS-11", "RS-23", "RS-25"])
        .gate(Gate::DeploymentReplicaSetTerminatingReplicas)
        .source_file("core/src/controllers/workloads/setup.rs");
    /// The ReplicaSet controller waits until its caches reflect its own writes.
    RsConsistencyStore = Row::new("rs_consistency_store", Since(36), Outcome, Workloads, &["RS-2", "RS-11", "RS-30", "RS-31", "RS-32"])
        .gate(Gate::StaleControllerConsistencyReplicaSet)
        .source_file("core/src/controllers/workloads/setup.rs");
    /// The DaemonSet controller waits until its caches reflect its own writes.
    DsConsistencyStore = Row::new("ds_consistency_store", Since(36), Outcome, Workloads, &["RS-30", "RS-31", "RS-32"])
        .gate(Gate::StaleControllerConsistencyDaemonSet);
    /// The StatefulSet controller waits until its caches reflect its own writes.
    SsConsistencyStore = Row::new("ss_consistency_store", Since(36), Outcome, Workloads, &["RS-30", "RS-31", "RS-32"])
        .gate(Gate::StaleControllerConsistencyStatefulSet);
    /// The Job controller waits until its caches reflect its own writes.
    JobConsistencyStore = Row::new("job_consistency_store", Since(36), Outcome, Workloads, &["RS-30", "RS-31", "RS-32"])
        .gate(Gate::StaleControllerConsistencyJob);
    /// Sidecar restarts break ties when ranking pods for deletion.
    RankingSidecarRestarts = Row::new("ranking_sidecar_restarts", Since(32), Outcome, Workloads, &["RS-20"])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A long Deployment name is truncated so that the ReplicaSet name is valid.
    DeploymentNameCut = Row::new("deployment_name_cut", Since(34), Outcome, Workloads, &["HS-8", "HS-10"])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A Deployment with the Recreate strategy is requeued whenever one of its pods is deleted.
    DeploymentRecreateAlwaysEnqueues = Row::new("deployment_recreate_always_enqueues", Since(37), Requests, Workloads, &[])
        .source_file("core/src/controllers/workloads/setup.rs");
    /// Scaling events use the wording "from M to N".
    DeploymentScalingTextsFromTo = Row::new("deployment_scaling_texts_from_to", Since(32), Requests, Workloads, &[]);
    /// If several revisions match its template, a DaemonSet relabels its pods only once.
    DaemonsetRelabelOnce = Row::new("daemonset_relabel_once", Since(31), Requests, Workloads, &["HS-14"])
        .source_file("core/src/controllers/daemon_set/revisions.rs");
    /// ControllerRevision data omits the empty `creationTimestamp`.
    RevisionOmitsCreationTimestamp = Row::new("revision_omits_creation_timestamp", Since(34), Outcome, Workloads, &["HS-14", "HS-20", "HS-21"]);
    /// ControllerRevisions with equal data are equal, regardless of their hash labels.
    RevisionEqualityIgnoresLabels = Row::new("revision_equality_ignores_labels", Since(34), Requests, Workloads, &["HS-23"])
        .source_file("core/src/controllers/workloads/history/revision.rs");
    /// A StatefulSet compares revisions semantically instead of byte by byte.
    StatefulsetSemanticRevisionComparison = Row::new("statefulset_semantic_revision_comparison", Since(34), Outcome, Workloads, &["HS-24"])
        .gate(Gate::StatefulSetSemanticRevisionComparison)
        .patch("1.34.2")
        .source_file("core/src/controllers/workloads/setup.rs");
    /// A negative `revisionHistoryLimit` keeps all revisions. When off, the controller crashes.
    StatefulsetNegativeHistoryLimitOk = Row::new("statefulset_negative_history_limit_ok", Since(30), Requests, Workloads, &["HS-26"])
        .patch("1.30.9");
    /// With OnDelete, `currentRevision` is updated once all pods use the new revision.
    StatefulsetOnDeleteCompletes = Row::new("statefulset_on_delete_completes", Since(37), Outcome, Workloads, &["HS-26"]);
    /// A StatefulSet's PersistentVolumeClaims have a controller reference with `blockOwnerDeletion`.
    StatefulsetClaimsControllerReference = Row::new("statefulset_claims_controller_reference", Since(31), Outcome, Workloads, &["GC-50"])
        .gate(Gate::StatefulSetAutoDeletePvc)
        .patch("1.30.4");
    /// A StatefulSet waits for each pod to be available, including `minReadySeconds`.
    StatefulsetWaitsForAvailable = Row::new("statefulset_waits_for_available", Since(34), Outcome, Workloads, &[]);
    /// ControllerRevisions are looked up by their controller's kind, name and UID.
    HistoryByOwnerIndex = Row::new("history_by_owner_index", Since(36), Requests, Workloads, &["HS-26"])
        .source_file("core/src/controllers/workloads/history/revision.rs");

    /// An informer delivers events in arrival order.
    InformerStrictOrder = Row::new("informer_strict_order", Since(33), Outcome, Informers, &["GC-3"])
        .source_file("core/src/informer/reflector.rs")
        .gate(Gate::InOrderInformers);
    /// An informer applies up to 1000 events for distinct objects to its store before it calls handlers.
    InformerBatches = Row::new("informer_batches", Since(35), Requests, Informers, &["GC-58"])
        .source_file("core/src/informer/reflector.rs")
        .gate(Gate::InOrderInformersBatchProcess);
    /// A relist reports deleted objects first.
    InformerRelistDeletesFirst = Row::new("informer_relist_deletes_first", Since(33), Requests, Informers, &["GC-5"])
        .source_file("core/src/sim/monitors.rs")
        .gate(Gate::InOrderInformers);
    /// A relist replaces the store in one step.
    InformerAtomicRelist = Row::new("informer_atomic_relist", Since(36), Requests, Informers, &["GC-5", "CB-4", "RS-30"])
        .source_file("core/src/informer/reflector.rs")
        .gate(Gate::AtomicFifo);

    /// In pod templates with `hostNetwork`, `hostPort` defaults to `containerPort`.
    HostNetworkPortsInTemplates = Row::new("host_network_ports_in_templates", Until(27), Outcome, Workloads, &["DF-22"])
        .gate(Gate::DefaultHostNetworkHostPortsInPodTemplates)
        .predates_1_29();
}

impl Switch {
    /// The name used in scenario files and on the command line.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// Looks up a switch by name.
    pub fn named(name: &str) -> Option<Switch> {
        Switch::ALL.iter().copied().find(|switch| switch.name() == name)
    }

    /// Returns whether the switch is on in 1.`minor`, with default feature gates.
    pub fn is_on_in(self, minor: u32) -> bool {
        match self.row().on_in {
            Since(first) => minor >= first,
            Until(last) => minor <= last,
            EnabledVersions::None => false,
        }
    }
}

#[doc(hidden)]
impl Switch {
    fn row(self) -> &'static Row {
        &TABLE[self as usize]
    }

    /// The minor versions in which the switch is on, with default feature gates.
    pub fn enabled_versions(self) -> EnabledVersions {
        self.row().on_in
    }

    /// The feature gate that controls the switch.
    pub fn gate(self) -> Option<Gate> {
        self.row().gate
    }

    /// The IDs of the rules in `docs/rules` that the switch affects.
    pub fn rules(self) -> &'static [&'static str] {
        self.row().rules
    }

    pub fn priority(self) -> Priority {
        self.row().priority
    }

    pub fn part(self) -> Part {
        self.row().part
    }

    /// [`Evidence::Compared`] if the switch was found by comparing the source of 1.29 and later, and
    /// [`Evidence::Older`] if the change predates 1.29.
    pub fn evidence(self) -> Evidence {
        self.row().evidence
    }

    /// The first patch release with this behaviour, if it was not introduced in a `.0` release.
    pub fn patch(self) -> Option<&'static str> {
        self.row().patch
    }

    /// The source file that checks the switch, or `None` if the behaviour is not simulated.
    pub fn source_file(self) -> Option<&'static str> {
        self.row().source_file
    }

    pub fn is_simulated(self) -> bool {
        self.source_file().is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Set;

    #[test]
    fn names_are_unique_and_round_trip() {
        let names: Set<&str> = Switch::ALL.iter().map(|switch| switch.name()).collect();
        assert_eq!(names.len(), Switch::ALL.len());
        for &switch in Switch::ALL {
            assert_eq!(Switch::named(switch.name()), Some(switch));
        }
        assert_eq!(Switch::named("no_such_switch"), None);
    }

    #[test]
    fn defaults_depend_on_minor_version() {
        assert!(!Switch::GcDeleteUsesResourceVersion.is_on_in(33));
        assert!(Switch::GcDeleteUsesResourceVersion.is_on_in(34));
        assert!(Switch::GcWorkersPauseDuringResync.is_on_in(31));
        assert!(!Switch::GcWorkersPauseDuringResync.is_on_in(32));
        assert!(!Switch::TolerationComparisonOperators.is_on_in(37));
    }

    #[test]
    fn gates_and_switches_agree_on_the_defaults() {
        for &switch in Switch::ALL {
            let Some(gate) = switch.gate() else { continue };
            for minor in crate::versions::COMPARED_MINORS {
                let on = gate.state(minor).is_some_and(|state| state.is_on());
                // This behaviour was backported and changed independently of its gate, so the defaults differ.
                let known_exception = matches!(switch, Switch::StatefulsetClaimsControllerReference);
                assert!(
                    known_exception || on == switch.is_on_in(minor),
                    "{} 1.{minor}",
                    switch.name()
                );
            }
        }
    }
}
