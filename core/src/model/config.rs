use super::nodes::NodesConfig;
use super::{ControllerId, ControllerSet, Knowledge};
use crate::Set;
use crate::object::{Duration, KindId, Name};
use crate::versions::{DEFAULT_MINOR, Overrides, Switches};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The settings of a simulation: the Kubernetes version, the controllers that run, their flags, and latencies.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Config {
    /// The minor version of Kubernetes: 37 for 1.37.
    pub minor: u32,
    /// The version-dependent behaviours ([`Switch`](crate::versions::Switch)) that differ from the defaults of that
    /// version.
    pub overrides: Overrides,
    /// The controllers that run. The default is all of them.
    pub controllers: ControllerSet,
    pub flags: Flags,
    pub latency: Latency,
    pub knowledge: Knowledge,
    /// The settings of the node controllers and kubelet heartbeats.
    pub nodes: NodesConfig,
    /// The nodes whose kubelets are unresponsive, and so never confirm that a pod has stopped. If heartbeats are
    /// simulated, this is only the initial state.
    pub silent_nodes: Set<Name>,
    /// The UIDs of pods whose termination is never confirmed, even if their nodes are healthy.
    pub unconfirmed_pods: Set<Name>,
    /// Owner references that had no UID in the input, as `(dependent's UID, guessed owner UID)`. They do not affect the
    /// simulation, but a [deletion forecast](crate::analyse) that depends on one reports the guess as an assumption.
    pub guessed_owners: Set<(Name, Name)>,
    /// The custom finalizers that a controller removes, each with its delay after the deletion starts.
    pub finalizer_controllers: Vec<(Name, Duration)>,
    /// Whether the ReplicaSet controller uses expectations. Disable them to demonstrate what they prevent.
    pub expectations: bool,
    /// Whether [`Schedule::Fair`](crate::sim::Schedule::Fair) takes one step for each API request of a worker, instead
    /// of one for a whole sync.
    pub steps_by_request: bool,
    /// The capacity of the absent-owner cache (C-6).
    pub absent_owner_cache_size: u32,
    /// Whether the garbage collector's queues apply their overall token bucket as well as the per-item back-off (C-8).
    /// Recordings of real clusters show only the back-off.
    pub overall_rate_limit: bool,
    /// The API groups and resources that the garbage collector does not monitor, in addition to Events (upstream:
    /// `GCIgnoredResources`).
    pub ignored_resources: Vec<(Name, Name)>,
    /// The kinds whose garbage collector informers (monitors) never receive an initial list, for example because a
    /// conversion webhook is down (GC-73).
    pub unsynced_monitors: Vec<KindId>,
    /// If `true`, the namespace controller behaves like upstream's: when a sync stops early because pods remain, the
    /// namespace's conditions omit the totals of remaining content and finalizers (NS-15).
    pub namespace_totals_missing: bool,
    /// The resources that discovery reports to the namespace controller. `None` means all deletable resources.
    pub namespace_resources: Option<Vec<KindId>>,
    /// Whether the scenario's field `zones` provides Nodes.
    pub has_zones: bool,
    /// `Config::has_zonal_volumes`, if the scenario states it.
    pub zonal_volumes: Option<bool>,
    /// Whether the run prepares the first state of an applied cluster. Its containers start, but none exits.
    pub is_settling: bool,
    /// Whether a pod is bound only when it starts. Only the runs that migrate stored data set this, because the Pod names
    /// and the step numbers of earlier releases count writes.
    pub binds_at_start: bool,
    /// Whether the StatefulSet and DaemonSet controllers have begun to manage the revisions of a snapshot.
    pub has_started_revisions: bool,
}

/// The flags of kube-controller-manager. Those of the node lifecycle controller are in [`NodesConfig::flags`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Flags {
    /// `enable-garbage-collector`.
    pub enable_garbage_collector: bool,
    /// `concurrent-gc-syncs`: the number of workers for each of the garbage collector's queues `attemptToDelete` and
    /// `attemptToOrphan` (C-2).
    pub concurrent_gc_syncs: u32,
    /// `concurrent-namespace-syncs`.
    pub concurrent_namespace_syncs: u32,
    /// `concurrent-replicaset-syncs`.
    pub concurrent_replica_set_syncs: u32,
    /// `concurrent-deployment-syncs`.
    pub concurrent_deployment_syncs: u32,
    /// `concurrent-statefulset-syncs`.
    pub concurrent_stateful_set_syncs: u32,
    /// `concurrent-daemonset-syncs`.
    pub concurrent_daemon_set_syncs: u32,
    /// `kube-api-qps` in thousandths. The garbage collector's client uses twice this rate (C-15). 0 disables the limit,
    /// as in the recordings of real clusters.
    pub kube_api_qps_milli: u32,
    /// `kube-api-burst`.
    pub kube_api_burst: u32,
}

/// How long things take.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Latency {
    /// From a write until informers receive its event.
    pub watch: Duration,
    /// From a controller's request to the response.
    pub api: Duration,
    /// From a pod's creation until its containers start. The default is two seconds if the kubelets and a
    /// controller that creates pods run. Otherwise, pods stay pending unless this is set.
    pub pod_start: Option<Duration>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            minor: DEFAULT_MINOR,
            overrides: Overrides::default(),
            controllers: ControllerSet::all(),
            flags: Flags::default(),
            latency: Latency::default(),
            knowledge: Knowledge::Complete,
            nodes: NodesConfig::default(),
            silent_nodes: Set::default(),
            unconfirmed_pods: Set::default(),
            guessed_owners: Set::default(),
            finalizer_controllers: Vec::new(),
            expectations: true,
            steps_by_request: false,
            absent_owner_cache_size: 500,
            overall_rate_limit: true,
            ignored_resources: Vec::new(),
            unsynced_monitors: Vec::new(),
            namespace_totals_missing: true,
            namespace_resources: None,
            has_zones: false,
            zonal_volumes: None,
            is_settling: false,
            binds_at_start: false,
            has_started_revisions: false,
        }
    }
}

impl Default for Flags {
    fn default() -> Self {
        Flags {
            enable_garbage_collector: true,
            concurrent_gc_syncs: 20,
            concurrent_namespace_syncs: 10,
            concurrent_replica_set_syncs: 5,
            concurrent_deployment_syncs: 5,
            concurrent_stateful_set_syncs: 5,
            concurrent_daemon_set_syncs: 2,
            kube_api_qps_milli: 20_000,
            kube_api_burst: 30,
        }
    }
}

impl Default for Latency {
    fn default() -> Self {
        Latency {
            watch: Duration::from_millis(20),
            api: Duration::from_millis(5),
            pod_start: None,
        }
    }
}

impl Config {
    /// The configuration for a snapshot (a dump) of a running cluster; see [`Knowledge::Partial`].
    pub fn for_snapshot(controllers: ControllerSet) -> Self {
        let mut config = Config {
            knowledge: Knowledge::Partial(Arc::default()),
            ..Config::default()
        };
        config.select(controllers);
        config
    }

    /// Lets exactly these controllers run. If one of them creates pods and the kubelets are among them, an unset
    /// [`Latency::pod_start`] becomes two seconds.
    pub fn select(&mut self, controllers: ControllerSet) {
        self.controllers = controllers;
        self.set_default_pod_start();
    }

    /// Whether the initial objects are a snapshot of a running cluster, such as a dump.
    pub fn is_snapshot(&self) -> bool {
        matches!(self.knowledge, Knowledge::Partial(_))
    }

    /// Whether a controller runs now. In a snapshot, the node controllers start when they first have work.
    pub fn runs(&self, id: ControllerId) -> bool {
        self.controllers.contains(id)
            && match id {
                ControllerId::GarbageCollector => self.flags.enable_garbage_collector,
                ControllerId::NodeLifecycle | ControllerId::TaintEviction => {
                    !self.is_snapshot() || self.nodes.found_running
                }
                _ => true,
            }
    }

    /// The effective version-dependent behaviours: the defaults of the version, with the overrides applied.
    pub fn switches(&self) -> Switches {
        self.overrides.effective_switches(self.minor)
    }
}

#[doc(hidden)]
impl Config {
    /// The value that [`Config::select`] gives to an unset [`Latency::pod_start`].
    const DEFAULT_POD_START: Duration = Duration::from_secs(2);

    /// Whether a provisioned ReadWriteOnce volume belongs to the zone of its first pod.
    pub fn has_zonal_volumes(&self) -> bool {
        self.zonal_volumes.unwrap_or(self.has_zones)
    }
}

#[doc(hidden)]
impl Config {
    /// Whether any workload controller runs.
    pub fn runs_workloads(&self) -> bool {
        self.manages_replica_sets() || self.manages_revisions()
    }

    /// Whether the ReplicaSet or the Deployment controller runs.
    pub fn manages_replica_sets(&self) -> bool {
        self.runs(ControllerId::ReplicaSet) || self.runs(ControllerId::Deployment)
    }

    /// Whether the StatefulSet or the DaemonSet controller manages revisions.
    pub fn manages_revisions(&self) -> bool {
        self.keeps_revisions(ControllerId::StatefulSet) || self.keeps_revisions(ControllerId::DaemonSet)
    }

    /// Whether this controller, of StatefulSets or of DaemonSets, manages revisions. In a snapshot, it begins when it
    /// first has work.
    pub fn keeps_revisions(&self, id: ControllerId) -> bool {
        self.controllers.contains(id) && (!self.is_snapshot() || self.has_started_revisions)
    }

    /// Whether any [reconciler](crate::controllers) runs.
    pub fn runs_reconcilers(&self) -> bool {
        self.controllers.has_reconciler()
    }

    /// Whether a node controller runs. If so, the readers keep the fields that these controllers use.
    pub fn runs_node_controllers(&self) -> bool {
        self.runs(ControllerId::NodeLifecycle) || self.runs(ControllerId::TaintEviction)
    }

    /// Whether a node controller runs, or starts once something happens to a node of a snapshot.
    pub fn selects_node_controllers(&self) -> bool {
        self.controllers.contains(ControllerId::NodeLifecycle)
            || self.controllers.contains(ControllerId::TaintEviction)
    }

    /// Whether each node's kubelet is simulated, with its heartbeats.
    pub fn has_kubelets(&self) -> bool {
        self.nodes.heartbeats && self.runs_node_controllers()
    }

    /// If a controller creates pods and the kubelets run, sets an unset [`Latency::pod_start`] to two seconds.
    pub fn set_default_pod_start(&mut self) {
        if (self.manages_replica_sets() || self.reconcilers_create_pods()) && self.runs(ControllerId::Kubelet)
        {
            self.latency.pod_start.get_or_insert(Self::DEFAULT_POD_START);
        }
    }

    fn reconcilers_create_pods(&self) -> bool {
        use ControllerId::{DaemonSet, Job, ReplicationController, StatefulSet};
        [StatefulSet, DaemonSet, Job, ReplicationController]
            .into_iter()
            .any(|id| self.runs(id))
    }
}
