//! The upstream feature gates that affect the simulation, and their state in each minor version.

use super::{COMPARED_MINORS, Switch};

/// The state of a feature gate in one minor version.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum GateState {
    /// Alpha, disabled by default.
    AlphaOff,
    /// Beta, disabled by default.
    BetaOff,
    /// Beta, enabled by default.
    BetaOn,
    /// Generally available, and locked to enabled.
    Locked,
    /// Deprecated, disabled by default.
    DeprecatedOff,
    /// Removed. The feature is always enabled.
    GoneOn,
    /// Removed. The feature is always disabled.
    GoneOff,
}

impl GateState {
    /// Returns whether the gate is enabled by default.
    pub fn is_on(self) -> bool {
        match self {
            GateState::BetaOn | GateState::Locked | GateState::GoneOn => true,
            GateState::AlphaOff | GateState::BetaOff | GateState::DeprecatedOff | GateState::GoneOff => false,
        }
    }

    /// Returns whether `--feature-gates` can change the gate.
    pub(crate) fn is_settable(self) -> bool {
        match self {
            GateState::AlphaOff | GateState::BetaOff | GateState::BetaOn | GateState::DeprecatedOff => true,
            GateState::Locked | GateState::GoneOn | GateState::GoneOff => false,
        }
    }
}

/// A gate's state in each of [`COMPARED_MINORS`]. `None` means that it did not exist yet.
type States = [Option<GateState>; (*COMPARED_MINORS.end() - *COMPARED_MINORS.start() + 1) as usize];

struct Row {
    name: &'static str,
    states: States,
    /// The gate that must be enabled for this one to be enabled.
    needs: Option<Gate>,
}

macro_rules! gates {
    ($($id:ident = $name:literal [$($state:expr),*] $(needs $needs:ident)?;)*) => {
        /// A Kubernetes feature gate that affects the simulation.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Gate { $(#[doc = concat!("`", $name, "`")] $id),* }

        impl Gate {
            /// All gates, in declaration order.
            pub const ALL: &[Gate] = &[$(Gate::$id),*];
            /// The names of [`Gate::ALL`], in the same order.
            pub const NAMES: &[&str] = &[$($name),*];
        }

        const TABLE: &[Row] = &[$(Row {
            name: $name,
            states: [$($state),*],
            needs: gates!(@needs $($needs)?),
        }),*];
    };
    (@needs) => { None };
    (@needs $needs:ident) => { Some(Gate::$needs) };
}

const ABSENT: Option<GateState> = None;
const ALPHA: Option<GateState> = Some(GateState::AlphaOff);
const BETA_OFF: Option<GateState> = Some(GateState::BetaOff);
const BETA_ON: Option<GateState> = Some(GateState::BetaOn);
const GA: Option<GateState> = Some(GateState::Locked);
const DEPRECATED: Option<GateState> = Some(GateState::DeprecatedOff);
const REMOVED_ON: Option<GateState> = Some(GateState::GoneOn);
const REMOVED_OFF: Option<GateState> = Some(GateState::GoneOff);

gates! {
    OrderedNamespaceDeletion = "OrderedNamespaceDeletion" [ABSENT, BETA_OFF, BETA_OFF, BETA_OFF, BETA_ON, GA, GA, GA, REMOVED_ON, REMOVED_ON];
    NodeControllerLeaseCircuitBreaker = "NodeControllerLeaseCircuitBreaker" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON] needs AtomicFifo;
    SeparateTaintEvictionController = "SeparateTaintEvictionController" [BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, GA, GA, GA, GA, REMOVED_ON];
    PodDisruptionConditions = "PodDisruptionConditions" [BETA_ON, BETA_ON, GA, GA, GA, REMOVED_ON, REMOVED_ON, REMOVED_ON, REMOVED_ON, REMOVED_ON];
    TaintTolerationComparisonOperators = "TaintTolerationComparisonOperators" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ALPHA, ALPHA, ALPHA, ALPHA];
    PodObservedGenerationTracking = "PodObservedGenerationTracking" [ABSENT, ABSENT, ABSENT, ABSENT, ALPHA, BETA_ON, GA, GA, GA, GA];
    StaleControllerConsistencyReplicaSet = "StaleControllerConsistencyReplicaSet" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON] needs AtomicFifo;
    StaleControllerConsistencyDaemonSet = "StaleControllerConsistencyDaemonSet" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON] needs AtomicFifo;
    StaleControllerConsistencyStatefulSet = "StaleControllerConsistencyStatefulSet" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON] needs AtomicFifo;
    StaleControllerConsistencyJob = "StaleControllerConsistencyJob" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON] needs AtomicFifo;
    DeploymentReplicaSetTerminatingReplicas = "DeploymentReplicaSetTerminatingReplicas" [ABSENT, ABSENT, ABSENT, ABSENT, ALPHA, ALPHA, BETA_ON, BETA_ON, BETA_ON, BETA_ON];
    StatefulSetSemanticRevisionComparison = "StatefulSetSemanticRevisionComparison" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON];
    PodDeletionCost = "PodDeletionCost" [BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON, BETA_ON];
    LogarithmicScaleDown = "LogarithmicScaleDown" [BETA_ON, BETA_ON, GA, GA, GA, GA, GA, GA, REMOVED_ON, REMOVED_ON];
    StatefulSetAutoDeletePvc = "StatefulSetAutoDeletePVC" [BETA_ON, BETA_ON, BETA_ON, GA, GA, GA, REMOVED_ON, REMOVED_ON, REMOVED_ON, REMOVED_ON];
    RetryGenerateName = "RetryGenerateName" [ABSENT, ALPHA, BETA_ON, GA, GA, GA, GA, GA, REMOVED_ON, REMOVED_ON];
    AllowUnsafeMalformedObjectDeletion = "AllowUnsafeMalformedObjectDeletion" [ABSENT, ABSENT, ABSENT, ALPHA, ALPHA, ALPHA, ALPHA, ALPHA, BETA_ON, BETA_ON];
    InOrderInformers = "InOrderInformers" [ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON, GA, GA, GA];
    InOrderInformersBatchProcess = "InOrderInformersBatchProcess" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON, BETA_ON];
    AtomicFifo = "AtomicFIFO" [ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, BETA_ON, BETA_ON, BETA_ON];
    JobManagedBy = "JobManagedBy" [ABSENT, ALPHA, ALPHA, BETA_ON, BETA_ON, BETA_ON, GA, GA, GA, REMOVED_ON];
    DefaultHostNetworkHostPortsInPodTemplates = "DefaultHostNetworkHostPortsInPodTemplates" [DEPRECATED, DEPRECATED, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF, REMOVED_OFF];
}

impl Gate {
    /// The name used in `--feature-gates`.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// Looks up a gate by name.
    pub fn named(name: &str) -> Option<Gate> {
        Gate::ALL.iter().copied().find(|gate| gate.name() == name)
    }
}

#[doc(hidden)]
impl Gate {
    fn row(self) -> &'static Row {
        &TABLE[self as usize]
    }

    /// The gate's state in 1.`minor`. Returns `None` if it did not exist yet, or if the version is outside
    /// [`COMPARED_MINORS`].
    pub fn state(self, minor: u32) -> Option<GateState> {
        let column = minor.checked_sub(*COMPARED_MINORS.start())?;
        *self.row().states.get(usize::try_from(column).ok()?)?
    }

    /// The gate that must be enabled for this one to be enabled.
    pub fn needs(self) -> Option<Gate> {
        self.row().needs
    }

    /// The version-dependent behaviours that this gate controls.
    pub fn switches(self) -> impl Iterator<Item = Switch> {
        Switch::ALL
            .iter()
            .copied()
            .filter(move |switch| switch.gate() == Some(self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn state_depends_on_minor_version() {
        let gate = Gate::OrderedNamespaceDeletion;
        assert_eq!(gate.state(28), None);
        assert_eq!(gate.state(29), None);
        assert_eq!(gate.state(32), Some(GateState::BetaOff));
        assert_eq!(gate.state(34), Some(GateState::Locked));
        assert_eq!(gate.state(37), Some(GateState::GoneOn));
        assert_eq!(gate.state(COMPARED_MINORS.end() + 1), None);
    }

    #[test]
    fn gate_maturity_never_decreases() {
        let rank = |state: Option<GateState>| match state {
            None => 0,
            Some(GateState::AlphaOff | GateState::DeprecatedOff) => 1,
            Some(GateState::BetaOff) => 2,
            Some(GateState::BetaOn) => 3,
            Some(GateState::Locked) => 4,
            Some(GateState::GoneOn | GateState::GoneOff) => 5,
        };
        for &gate in Gate::ALL {
            assert_eq!(Gate::named(gate.name()), Some(gate));
            let ranks: alloc::vec::Vec<u32> = COMPARED_MINORS.map(|minor| rank(gate.state(minor))).collect();
            assert!(ranks.is_sorted(), "{}", gate.name());
        }
    }
}
