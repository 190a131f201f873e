use super::{COMPARED_MINORS, Gate, GateState, Switch, Switches};

/// The [`Switch`]es that override the defaults of a minor version.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Overrides {
    /// The switches that are forced on.
    on: Switches,
    /// The switches that are forced off.
    off: Switches,
}

/// A switch whose value differs from the minor version's default.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SwitchSetting {
    pub switch: Switch,
    pub on: bool,
}

/// Why a feature gate cannot be set.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum GateError {
    /// The version is outside `COMPARED_MINORS`, so its gates are unknown.
    MinorNotCompared,
    /// The gate does not exist in this version.
    NotThere {
        /// The first minor version that has the gate.
        since: Option<u32>,
    },
    /// The gate is locked to its default, or was removed.
    Fixed(GateState),
    /// The gate is enabled, but depends on a disabled gate. The field is the disabled gate.
    Needs(Gate),
}

impl Overrides {
    /// Forces a switch on or off in every version.
    pub fn set(&mut self, switch: Switch, on: bool) {
        self.on = self.on.with(switch, on);
        self.off = self.off.with(switch, !on);
    }

    /// Returns whether the switch is on in 1.`minor` with these overrides.
    pub fn is_on(self, switch: Switch, minor: u32) -> bool {
        self.on.has(switch) || !self.off.has(switch) && switch.is_on_in(minor)
    }

    /// Applies feature gates as `--feature-gates` would in 1.`minor`, by setting the switches that they control.
    ///
    /// # Errors
    ///
    /// Returns the first gate that cannot be set to the given value, and the reason. Nothing is changed in that case.
    pub fn set_gates(&mut self, gates: &[(Gate, bool)], minor: u32) -> Result<(), (Gate, GateError)> {
        let is_on = |gate: Gate| {
            let setting = gates.iter().rev().find(|(other, _)| *other == gate);
            setting.map_or_else(|| gate.state(minor).is_some_and(GateState::is_on), |(_, on)| *on)
        };
        for &(gate, on) in gates {
            check_settable(gate, on, minor).map_err(|error| (gate, error))?;
        }
        for &gate in Gate::ALL {
            if let Some(dependency) = gate
                .needs()
                .filter(|&dependency| is_on(gate) && !is_on(dependency))
            {
                return Err((gate, GateError::Needs(dependency)));
            }
        }
        for &(gate, on) in gates {
            let is_on_by_default = gate.state(minor).is_some_and(GateState::is_on);
            // If a gate is listed twice, its last setting wins.
            if on == is_on(gate) && on != is_on_by_default {
                gate.switches().for_each(|switch| self.set(switch, on));
            }
        }
        Ok(())
    }
}

#[doc(hidden)]
impl Overrides {
    /// The switches that are on in 1.`minor` with these overrides.
    pub(crate) fn effective_switches(self, minor: u32) -> Switches {
        Switch::ALL
            .iter()
            .filter(|switch| self.is_on(**switch, minor))
            .fold(Switches::NONE, |switches, &switch| switches.with(switch, true))
    }

    /// The switches that differ from the defaults of 1.`minor`, in declaration order.
    pub fn differences(self, minor: u32) -> impl Iterator<Item = SwitchSetting> {
        Switch::ALL.iter().copied().filter_map(move |switch| {
            let on = self.is_on(switch, minor);
            (on != switch.is_on_in(minor)).then_some(SwitchSetting { switch, on })
        })
    }
}

fn check_settable(gate: Gate, on: bool, minor: u32) -> Result<(), GateError> {
    if !COMPARED_MINORS.contains(&minor) {
        return Err(GateError::MinorNotCompared);
    }
    match gate.state(minor) {
        None => Err(GateError::NotThere {
            since: COMPARED_MINORS
                .into_iter()
                .find(|&other| gate.state(other).is_some()),
        }),
        Some(state) if state.is_settable() => Ok(()),
        // A locked gate accepts its default value. A removed gate accepts no value.
        Some(GateState::Locked) if on => Ok(()),
        Some(state) => Err(GateError::Fixed(state)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec::Vec;

    fn apply_gates(minor: u32, gates: &[(Gate, bool)]) -> Result<Vec<SwitchSetting>, (Gate, GateError)> {
        let mut overrides = Overrides::default();
        overrides.set_gates(gates, minor)?;
        Ok(overrides.differences(minor).collect())
    }

    #[test]
    fn override_applies_to_every_version() {
        let mut overrides = Overrides::default();
        overrides.set(Switch::NamespacePodsFirst, true);
        assert!(overrides.is_on(Switch::NamespacePodsFirst, 29));
        overrides.set(Switch::NamespacePodsFirst, false);
        assert!(!overrides.is_on(Switch::NamespacePodsFirst, 37));
        assert_eq!(overrides.differences(32).count(), 0);
        assert_eq!(
            overrides.differences(33).collect::<Vec<_>>(),
            [SwitchSetting {
                switch: Switch::NamespacePodsFirst,
                on: false
            }]
        );
        assert_eq!(
            overrides.effective_switches(33),
            Switches::of_minor(33).with(Switch::NamespacePodsFirst, false)
        );
    }

    #[test]
    fn gates_set_switches_only_in_versions_that_allow_it() {
        let gate = Gate::OrderedNamespaceDeletion;
        let pods_first_setting = |on| {
            [SwitchSetting {
                switch: Switch::NamespacePodsFirst,
                on,
            }]
        };
        assert_eq!(
            apply_gates(32, &[(gate, true)]).unwrap(),
            pods_first_setting(true)
        );
        assert_eq!(
            apply_gates(33, &[(gate, false)]).unwrap(),
            pods_first_setting(false)
        );
        assert_eq!(apply_gates(33, &[(gate, true)]).unwrap(), []);
        assert_eq!(apply_gates(34, &[(gate, true)]).unwrap(), []);
        let error = |minor, on| apply_gates(minor, &[(gate, on)]).unwrap_err().1;
        assert_eq!(error(34, false), GateError::Fixed(GateState::Locked));
        assert_eq!(error(37, true), GateError::Fixed(GateState::GoneOn));
        assert_eq!(error(29, true), GateError::NotThere { since: Some(30) });
        assert_eq!(error(28, true), GateError::MinorNotCompared);
    }

    #[test]
    fn last_setting_of_a_gate_wins() {
        let gate = Gate::OrderedNamespaceDeletion;
        assert_eq!(apply_gates(33, &[(gate, false), (gate, true)]).unwrap(), []);
        assert_eq!(
            apply_gates(33, &[(gate, true), (gate, false)]),
            apply_gates(33, &[(gate, false)])
        );
    }

    #[test]
    fn gate_requires_its_dependency() {
        let dependent_gates = [
            Gate::NodeControllerLeaseCircuitBreaker,
            Gate::StaleControllerConsistencyReplicaSet,
            Gate::StaleControllerConsistencyDaemonSet,
            Gate::StaleControllerConsistencyStatefulSet,
            Gate::StaleControllerConsistencyJob,
        ];
        let mut settings = Vec::from([(Gate::AtomicFifo, false)]);
        assert_eq!(
            apply_gates(37, &settings).unwrap_err(),
            (dependent_gates[0], GateError::Needs(Gate::AtomicFifo))
        );
        settings.extend(dependent_gates.map(|gate| (gate, false)));
        assert_eq!(apply_gates(37, &settings).unwrap().len(), 6);
    }
}
