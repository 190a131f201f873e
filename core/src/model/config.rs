use super::nodes::NodesConfig;
use crate::Set;
use crate::object::{Duration, KindId, Name};
use crate::versions::{DEFAULT_MINOR, Overrides, Switches};
use alloc::vec::Vec;

/// The settings of a simulation: the Kubernetes version, the enabled controllers, their flags, and latencies.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Config {
    /// The minor version of Kubernetes: 37 for 1.37.
    pub minor: u32,
    /// The version-dependent behaviours ([`Switch`](crate::versions::Switch)) that differ from the defaults of that
    /// version.
    pub overrides: Overrides,
    /// Whether the garbage collector runs.
    pub garbage_collector: bool,
    /// Whether the namespace controller runs.
    pub namespace_controller: bool,
    /// Whether kubelets remove terminating pods after their grace period.
    pub kubelet: bool,
    /// The nodes whose kubelets are unresponsive, and so never confirm that a pod has stopped. If heartbeats are
    /// simulated, this is only the initial state; see [`World::is_kubelet_down`](crate::sim::World::is_kubelet_down).
    pub silent_nodes: Set<Name>,
    /// The UIDs of pods whose termination is never confirmed, even if their nodes are healthy.
    pub unconfirmed_pods: Set<Name>,
    /// Owner references that had no UID in the input, as `(dependent's UID, guessed owner UID)`. They do not affect the
    /// simulation, but a [deletion forecast](crate::analyse) that depends on one reports the guess as an assumption.
    pub guessed_owners: Set<(Name, Name)>,
    /// Whether the ReplicaSet controller runs.
    pub replica_set_controller: bool,
    /// Whether the Deployment controller runs.
    pub deployment_controller: bool,
    /// Whether the StatefulSet controller manages revision histories.
    pub stateful_set_controller: bool,
    /// Whether the DaemonSet controller manages revision histories.
    pub daemon_set_controller: bool,
    /// Whether the ReplicaSet controller uses expectations. Disable them to demonstrate what they prevent.
    pub expectations: bool,
    /// `concurrent-replicaset-syncs`.
    pub concurrent_replica_set_syncs: u32,
    /// `concurrent-deployment-syncs`.
    pub concurrent_deployment_syncs: u32,
    /// `concurrent-statefulset-syncs`.
    pub concurrent_stateful_set_syncs: u32,
    /// `concurrent-daemonset-syncs`.
    pub concurrent_daemon_set_syncs: u32,
    /// The time from a pod's creation until it is bound and ready. If `None`, pods stay pending.
    pub pod_start: Option<Duration>,
    /// The settings of the node controllers and kubelet heartbeats.
    pub nodes: NodesConfig,
    /// `concurrent-gc-syncs`: the number of workers for each of the garbage collector's queues `attemptToDelete` and
    /// `attemptToOrphan` (C-2).
    pub concurrent_gc_syncs: u32,
    /// `concurrent-namespace-syncs`.
    pub concurrent_namespace_syncs: u32,
    /// The capacity of the absent-owner cache (C-6).
    pub absent_owner_cache_size: u32,
    /// Whether the garbage collector's queues apply their overall token bucket as well as the per-item back-off (C-8).
    /// Recordings of real clusters show only the back-off.
    pub overall_rate_limit: bool,
    /// `kube-api-qps` in thousandths. The garbage collector's client uses twice this rate (C-15). 0 disables the limit,
    /// as in the recordings of real clusters.
    pub kube_api_qps_milli: u32,
    /// `kube-api-burst`.
    pub kube_api_burst: u32,
    /// The time from a write until informers receive its event.
    pub watch_latency: Duration,
    /// The time from a controller's request to the response.
    pub api_latency: Duration,
    /// The custom finalizers that a controller removes, each with its delay after the deletion starts.
    pub finalizer_controllers: Vec<(Name, Duration)>,
    /// If `true`, the namespace controller behaves like upstream's: when a sync stops early because pods remain, the
    /// namespace's conditions omit the totals of remaining content and finalizers (NS-15).
    pub namespace_totals_missing: bool,
    /// The kinds whose garbage collector informers (monitors) never receive an initial list, for example because a
    /// conversion webhook is down (GC-73).
    pub unsynced_monitors: Vec<KindId>,
    /// The resources that discovery reports to the namespace controller. `None` means all deletable resources.
    pub namespace_resources: Option<Vec<KindId>>,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            minor: DEFAULT_MINOR,
            overrides: Overrides::default(),
            garbage_collector: true,
            namespace_controller: true,
            kubelet: true,
            silent_nodes: Set::default(),
            unconfirmed_pods: Set::default(),
            guessed_owners: Set::default(),
            replica_set_controller: false,
            deployment_controller: false,
            stateful_set_controller: false,
            daemon_set_controller: false,
            expectations: true,
            concurrent_replica_set_syncs: 5,
            concurrent_deployment_syncs: 5,
            concurrent_stateful_set_syncs: 5,
            concurrent_daemon_set_syncs: 2,
            pod_start: None,
            nodes: NodesConfig::OFF,
            concurrent_gc_syncs: 20,
            concurrent_namespace_syncs: 10,
            absent_owner_cache_size: 500,
            overall_rate_limit: true,
            kube_api_qps_milli: 20_000,
            kube_api_burst: 30,
            watch_latency: Duration::from_millis(20),
            api_latency: Duration::from_millis(5),
            finalizer_controllers: Vec::new(),
            namespace_totals_missing: true,
            unsynced_monitors: Vec::new(),
            namespace_resources: None,
        }
    }
}

impl Config {
    /// The default for [`Config::pod_start`].
    pub(crate) const DEFAULT_POD_START: Duration = Duration::from_secs(2);

    /// Whether any workload controller is enabled.
    pub fn runs_workloads(&self) -> bool {
        self.manages_replica_sets() || self.manages_revisions()
    }

    /// Whether the ReplicaSet or the Deployment controller is enabled.
    pub fn manages_replica_sets(&self) -> bool {
        self.replica_set_controller || self.deployment_controller
    }

    /// Whether the StatefulSet or the DaemonSet controller is enabled.
    pub fn manages_revisions(&self) -> bool {
        self.stateful_set_controller || self.daemon_set_controller
    }

    /// If a controller creates pods and kubelets are enabled, sets an unset [`Config::pod_start`] to two seconds.
    pub fn set_default_pod_start(&mut self) {
        if (self.manages_replica_sets() || self.reconcilers_create_pods()) && self.kubelet {
            self.pod_start = self.pod_start.or(Some(Self::DEFAULT_POD_START));
        }
    }

    /// Whether [`Schedule::Fair`](crate::sim::Schedule::Fair) takes one step for each API request of a worker, instead
    /// of one for a whole sync.
    pub fn steps_by_request(&self) -> bool {
        self.overrides.step_by_request
    }

    /// Sets [`Config::steps_by_request`].
    pub fn set_step_by_request(&mut self, enabled: bool) {
        self.overrides.step_by_request = enabled;
    }

    /// Decides a race in the node lifecycle controller (ND-4). A *pass*, the controller's periodic health check of all
    /// nodes, can stop the evictions in a zone. If `true`, one node of that zone still gets a new NoExecute taint,
    /// because the loop that adds taints runs before the pass has finished. `None` means `false`, unless
    /// [`Config::set_random_taint_order`] lets the seed decide.
    pub fn taint_during_pass(&self) -> Option<bool> {
        self.overrides.taint_during_pass
    }

    /// Sets [`Config::taint_during_pass`].
    pub fn set_taint_during_pass(&mut self, enabled: Option<bool>) {
        self.overrides.taint_during_pass = enabled;
    }

    /// If `enabled`, an unset [`Config::taint_during_pass`] becomes `true` when the simulation's seed is even. Scenario
    /// files use this with a random [`Schedule`](crate::sim::Schedule), which would otherwise almost never taint a node
    /// during a health check.
    pub fn set_random_taint_order(&mut self, enabled: bool) {
        self.overrides.random_taint_order = enabled;
    }

    /// The effective version-dependent behaviours: the defaults of the version, with the overrides applied.
    pub fn switches(&self) -> Switches {
        self.overrides.effective_switches(self.minor)
    }
}
