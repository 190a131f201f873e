//! Names the controllers, and selects those that run.

macro_rules! controller_ids {
    ($($(#[$doc:meta])* $id:ident $name:literal,)+) => {
        /// A controller, or another actor whose steps are syncs of one object.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum ControllerId {
            $($(#[$doc])* $id,)+
        }

        const IDS: &[ControllerId] = &[$(ControllerId::$id),+];
        /// The wildcard, and then the name of each of [`IDS`].
        const NAMES: &[&str] = &["*", $($name),+];
    };
}

controller_ids! {
    GarbageCollector "garbagecollector",
    Namespace "namespace",
    /// The kubelets, which start and stop pods and run their containers.
    Kubelet "kubelet",
    NodeLifecycle "nodelifecycle",
    TaintEviction "tainteviction",
    ReplicaSet "replicaset",
    Deployment "deployment",
    // The reconcilers.
    StatefulSet "statefulset",
    DaemonSet "daemonset",
    Job "job",
    ReplicationController "replicationcontroller",
    PodGc "podgc",
    PvcProtection "pvc-protection",
    VolumeBinder "persistentvolume-binder",
    PvProtection "pv-protection",
    EphemeralVolume "ephemeral-volume",
    Endpoints "endpoint",
    EndpointSlice "endpointslice",
    ServiceAccount "serviceaccount",
    ServiceAccountToken "serviceaccount-token",
    RootCaPublisher "root-ca-cert-publisher",
    CrdRegistration "crd-registration",
    ApiServiceAvailability "apiservice-availability",
    AttachDetach "attachdetach",
    TtlAfterFinished "ttl-after-finished",
    CronJob "cronjob",
    ResourceClaim "resourceclaim",
    Autoscaler "horizontalpodautoscaling",
    // The rest cannot be selected.
    /// The operators that a forecast assumes to remove their finalizers.
    Operators "operators",
    /// `kubectl drain`.
    Drain "drain",
    /// The kubelet's eviction manager.
    NodePressure "node-pressure",
}

/// The number of controllers that a [`ControllerSet`] can have.
const SELECTABLE_COUNT: usize = ControllerId::Operators as usize;

impl ControllerId {
    /// The name that a scenario's `controllers` and the flag `--controllers` use, such as `pvc-protection`.
    pub const fn name(self) -> &'static str {
        NAMES[self as usize + 1]
    }

    /// The controller with this name, if it can be selected.
    pub fn from_name(name: &str) -> Option<Self> {
        ControllerSet::all().iter().find(|id| id.name() == name)
    }
}

/// A selection of controllers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ControllerSet(u64);

impl ControllerSet {
    /// The garbage collector, the namespace controller and the kubelets, which together complete a deletion.
    pub const BASIC: Self = Self::of(&[
        ControllerId::GarbageCollector,
        ControllerId::Namespace,
        ControllerId::Kubelet,
    ]);

    /// Every controller.
    pub fn all() -> Self {
        Self::of(&IDS[..SELECTABLE_COUNT])
    }

    /// Exactly these controllers.
    pub const fn of(ids: &[ControllerId]) -> Self {
        match ids {
            [] => ControllerSet(0),
            [first, rest @ ..] => Self::of(rest).with(*first),
        }
    }

    /// The named controllers. `*` selects all of them.
    ///
    /// # Errors
    ///
    /// Returns the first unknown name.
    pub fn from_names<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<Self, &'a str> {
        names
            .into_iter()
            .try_fold(Self::default(), |set, name| match name {
                "*" => Ok(Self::all()),
                _ => Ok(set.with(ControllerId::from_name(name).ok_or(name)?)),
            })
    }

    #[must_use]
    pub const fn with(self, id: ControllerId) -> Self {
        ControllerSet(self.0 | 1 << id as u32)
    }

    #[must_use]
    pub const fn without(self, id: ControllerId) -> Self {
        ControllerSet(self.0 & !(1 << id as u32))
    }

    pub const fn contains(self, id: ControllerId) -> bool {
        self.0 >> id as u32 & 1 == 1
    }

    pub fn iter(self) -> impl Iterator<Item = ControllerId> {
        IDS.iter().copied().filter(move |id| self.contains(*id))
    }

    /// The names of the selected controllers.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        self.iter().map(ControllerId::name)
    }
}

#[doc(hidden)]
impl ControllerSet {
    /// The names that [`ControllerSet::from_names`] accepts, starting with `*`.
    pub fn known_names() -> &'static [&'static str] {
        &NAMES[..=SELECTABLE_COUNT]
    }

    pub(crate) fn has_reconciler(self) -> bool {
        self.0 >> ControllerId::StatefulSet as u32 != 0
    }
}
