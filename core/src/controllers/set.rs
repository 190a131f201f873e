//! Selects the controllers that run, by name.

use super::builtin::RECONCILERS;
use crate::model::Config;

/// The wildcard, and the names of the controllers that have their own field in [`Config`].
const NON_RECONCILER_NAMES: [&str; 8] = [
    "*",
    "garbagecollector",
    "namespace",
    "kubelet",
    "nodelifecycle",
    "tainteviction",
    "replicaset",
    "deployment",
];

static NAMES: [&str; NON_RECONCILER_NAMES.len() + RECONCILERS.len()] = {
    let mut names = [""; NON_RECONCILER_NAMES.len() + RECONCILERS.len()];
    let mut index = 0;
    while index < names.len() {
        names[index] = if index < NON_RECONCILER_NAMES.len() {
            NON_RECONCILER_NAMES[index]
        } else {
            RECONCILERS[index - NON_RECONCILER_NAMES.len()].name
        };
        index += 1;
    }
    names
};

/// A selection of controllers, by the names that kube-controller-manager's `--controllers` flag uses.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ControllerSet(u64);

impl ControllerSet {
    /// Every controller.
    pub fn all() -> Self {
        // Bit `i` selects `NAMES[i]`. Bit 0 would select the wildcard, and is never set.
        ControllerSet((1 << NAMES.len()) - 2)
    }

    /// The names that [`ControllerSet::from_names`] accepts, starting with `*`.
    pub fn known_names() -> &'static [&'static str] {
        &NAMES
    }

    /// The named controllers. `*` selects all of them.
    ///
    /// # Errors
    ///
    /// Returns the first unknown name.
    pub fn from_names<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<Self, &'a str> {
        names.into_iter().try_fold(ControllerSet(0), |set, name| {
            match NAMES.iter().position(|known| *known == name).ok_or(name)? {
                0 => Ok(Self::all()),
                index => Ok(ControllerSet(set.0 | 1 << index)),
            }
        })
    }

    /// The names of the selected controllers.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        (1..NAMES.len())
            .filter(move |index| self.0 >> index & 1 == 1)
            .map(|index| NAMES[index])
    }

    /// Whether this set is equivalent to `*`: it has all controllers, or exactly the first 23 or 26. Earlier releases
    /// had only those, and their permalinks (URLs that replay a simulation) list them by name instead of using `*`.
    pub(crate) fn is_wildcard(self) -> bool {
        const LEGACY_ALL_MASKS: [u64; 2] = [(1 << 24) - 2, (1 << 27) - 2];
        self == Self::all() || LEGACY_ALL_MASKS.contains(&self.0)
    }

    /// Whether the named controller is selected.
    pub fn contains(self, name: &str) -> bool {
        self.names().any(|selected| selected == name)
    }
}

impl Config {
    /// The configuration for a snapshot (a dump) of a running cluster; see [`Config::is_snapshot`].
    pub fn for_snapshot(controllers: ControllerSet) -> Self {
        let mut config = Config::default();
        config.select(controllers, true);
        config
    }

    /// Enables exactly these controllers. `snapshot` is `true` if the initial objects are a snapshot, which may be
    /// incomplete, and `false` if they are the whole cluster.
    pub fn select(&mut self, controllers: ControllerSet, snapshot: bool) {
        let is_selected = |name| controllers.contains(name);
        self.overrides.controllers = Some(controllers.0);
        self.overrides.snapshot = snapshot;
        self.garbage_collector = is_selected("garbagecollector");
        self.namespace_controller = is_selected("namespace");
        self.kubelet = is_selected("kubelet");
        self.replica_set_controller = is_selected("replicaset");
        self.deployment_controller = is_selected("deployment");
        // In a snapshot, `sim::resume` starts these controllers when they first have work.
        self.stateful_set_controller = !snapshot && is_selected("statefulset");
        self.daemon_set_controller = !snapshot && is_selected("daemonset");
        self.nodes.lifecycle = !snapshot && is_selected("nodelifecycle");
        self.nodes.taint_eviction = !snapshot && is_selected("tainteviction");
        self.nodes.heartbeats = self.nodes.is_on();
        self.set_default_pod_start();
    }

    /// The controllers passed to the last call of [`Config::select`], or `None` if it was never called.
    pub fn selected(&self) -> Option<ControllerSet> {
        self.overrides.controllers.map(ControllerSet)
    }

    /// Whether the initial objects are a snapshot of a running cluster, such as a dump.
    ///
    /// The real controllers have already synced the objects of a snapshot, so the simulated ones only react to changes.
    /// An object that is missing from a snapshot may still exist in the real cluster.
    pub fn is_snapshot(&self) -> bool {
        self.overrides.snapshot
    }

    /// Whether a node controller runs, or starts once something happens to a node of a snapshot.
    #[doc(hidden)]
    pub fn selects_node_controllers(&self) -> bool {
        self.nodes.is_on()
            || self.is_snapshot() && (self.selects("nodelifecycle") || self.selects("tainteviction"))
    }

    /// Lets the selected node controllers continue from the state in a snapshot.
    #[doc(hidden)]
    pub fn enable_node_controllers(&mut self) {
        self.nodes.lifecycle = self.selects("nodelifecycle");
        self.nodes.taint_eviction = self.selects("tainteviction");
        (self.nodes.heartbeats, self.nodes.found_running) = (self.nodes.is_on(), true);
    }

    /// Whether the named controller is selected.
    #[doc(hidden)]
    pub fn selects(&self, controller: &str) -> bool {
        self.selected().is_some_and(|set| set.contains(controller))
    }

    /// Whether the scenario's field `zones` provides Nodes.
    #[doc(hidden)]
    pub fn has_zones(&self) -> bool {
        self.overrides.zones
    }

    /// Sets [`Config::has_zones`].
    #[doc(hidden)]
    pub fn set_zones(&mut self, has_zones: bool) {
        self.overrides.zones = has_zones;
    }

    /// Whether a provisioned ReadWriteOnce volume belongs to the zone of its first pod.
    #[doc(hidden)]
    pub fn has_zonal_volumes(&self) -> bool {
        self.overrides.zonal_volumes.unwrap_or(self.has_zones())
    }

    /// Sets [`Config::has_zonal_volumes`]. `None` means the same as [`Config::has_zones`].
    #[doc(hidden)]
    pub fn set_zonal_volumes(&mut self, are_zonal: Option<bool>) {
        self.overrides.zonal_volumes = are_zonal;
    }

    /// Marks the run that prepares the first state of an authored cluster. Its containers start, but none exits.
    #[doc(hidden)]
    pub fn set_settling(&mut self) {
        self.overrides.settling = true;
    }

    /// Whether any [reconciler](crate::controllers) is selected: a controller without its own field in [`Config`].
    pub fn runs_reconcilers(&self) -> bool {
        self.selected()
            .is_some_and(|set| set.0 >> NON_RECONCILER_NAMES.len() != 0)
    }

    /// Disables the reconcilers. Also unsets the pod startup delay, [`Config::pod_start`], if it has its default value
    /// and no other controller creates pods. `#v1/` permalinks refer to actions by index, so they must be replayed
    /// without the actions of reconcilers.
    pub fn disable_reconcilers(&mut self) {
        if self.reconcilers_create_pods() && !self.manages_replica_sets() {
            self.pod_start = self.pod_start.filter(|delay| *delay != Config::DEFAULT_POD_START);
        }
        self.overrides.controllers = None;
    }

    pub(crate) fn reconcilers_create_pods(&self) -> bool {
        let selected = self.selected().unwrap_or_default();
        RECONCILERS
            .iter()
            .any(|reconciler| reconciler.creates_pods && selected.contains(reconciler.name))
    }
}
