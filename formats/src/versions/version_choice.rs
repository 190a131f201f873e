//! The Kubernetes version, feature gates and switches that a user selects. A [`Switch`] is a behaviour that differs
//! between versions, and that can be forced on or off.

use crate::dump::Note;
use crate::dump::minor::parse_minor;
use crate::error::{LoadError, Place, Problem, Vocabulary, closest_match};
use crate::input::excerpt;
use kubeloupe_core::sim::Config;
use kubeloupe_core::versions::internal::{Evidence, FIXED_SWITCHES};
use kubeloupe_core::versions::{DEFAULT_MINOR, Gate, Overrides, SUPPORTED_MINORS, Switch};

/// A Kubernetes version, with overrides of its default behaviour.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct VersionChoice {
    /// The minor version, such as 37 for 1.37. `None` selects [`DEFAULT_MINOR`].
    pub minor: Option<u32>,
    /// Version-dependent behaviours that are forced on or off, in the order in which they were set.
    pub switches: Vec<(Switch, bool)>,
    /// Feature gates, in the order in which they were set.
    pub gates: Vec<(Gate, bool)>,
}

impl VersionChoice {
    /// Parses command-line values: a version such as `1.37`, switches as `NAME=on`, and feature gates as `NAME=true`.
    ///
    /// # Errors
    ///
    /// Fails at the first invalid value, and names its option. Whether a gate can be set depends on the version, which
    /// [`configure`](Self::configure) checks.
    pub fn from_args(
        kubernetes: Option<&str>,
        switches: &[String],
        gates: &[String],
    ) -> Result<Self, LoadError> {
        let minor = kubernetes
            .map(parse_supported_minor)
            .transpose()
            .map_err(|problem| option_error("--kubernetes", problem))?;
        let mut choice = VersionChoice {
            minor,
            ..VersionChoice::default()
        };
        for setting in switches {
            let (name, on) = parse_setting(setting).map_err(|problem| option_error("--switch", problem))?;
            let switch = parse_switch(name).map_err(|problem| option_error("--switch", problem))?;
            choice.switches.push((switch, on));
        }
        // As in upstream's `--feature-gates`, one argument may list several gates.
        for setting in gates.iter().flat_map(|argument| argument.split(',')) {
            let (name, on) =
                parse_setting(setting).map_err(|problem| option_error("--feature-gate", problem))?;
            let gate = parse_gate(name).map_err(|problem| option_error("--feature-gate", problem))?;
            choice.gates.push((gate, on));
        }
        Ok(choice)
    }

    /// Merges `other` into this choice. Its version and settings take precedence.
    #[must_use]
    pub(crate) fn merged_with(mut self, other: &VersionChoice) -> Self {
        self.minor = other.minor.or(self.minor);
        self.switches.extend(&other.switches);
        self.gates.extend(&other.gates);
        self
    }

    /// Returns the minor version and the overrides. Feature gates are applied first, so explicit switches win.
    ///
    /// # Errors
    ///
    /// Returns the gate that cannot be set in this version, and the reason.
    pub fn resolve(&self) -> Result<(u32, Overrides), (Gate, Problem)> {
        let minor = self.minor();
        let mut overrides = Overrides::default();
        overrides
            .set_gates(&self.gates, minor)
            .map_err(|(gate, reason)| {
                (
                    gate,
                    Problem::Gate {
                        gate,
                        minor,
                        why: reason,
                    },
                )
            })?;
        for &(switch, on) in &self.switches {
            overrides.set(switch, on);
        }
        Ok((minor, overrides))
    }

    /// Sets the version and the switches of `config`.
    ///
    /// # Errors
    ///
    /// Fails, leaving `config` unchanged, if a gate cannot be set in this version.
    pub fn configure(&self, config: &mut Config) -> Result<(), LoadError> {
        let (minor, overrides) = self
            .resolve()
            .map_err(|(gate, problem)| option_error(&format!("--feature-gate {}", gate.name()), problem))?;
        config.minor = minor;
        config.overrides = overrides;
        Ok(())
    }

    /// The selected minor version, or [`DEFAULT_MINOR`].
    pub fn minor(&self) -> u32 {
        self.minor.unwrap_or(DEFAULT_MINOR)
    }

    /// Warnings about a version whose simulation was not compared with the upstream source, and about settings that have
    /// no effect.
    pub fn notes(&self) -> Vec<Note> {
        let mut notes: Vec<Note> = older_minor_note(self.minor()).into_iter().collect();
        notes.extend(self.ineffective_settings());
        notes
    }

    /// A note for each gate or switch that is set but does not affect the simulation.
    pub fn ineffective_settings(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for &(gate, _) in &self.gates {
            let note = Note::GateWithoutEffect(gate);
            if !gate.switches().any(Switch::is_simulated) && !notes.contains(&note) {
                notes.push(note);
            }
        }
        for &(switch, _) in &self.switches {
            let note = Note::SwitchWithoutEffect(switch);
            if !switch.is_simulated() && !notes.contains(&note) {
                notes.push(note);
            }
        }
        notes
    }
}

fn option_error(option: &str, problem: Problem) -> LoadError {
    LoadError::for_field(Place::default(), option.to_owned(), problem)
}

/// A warning if `minor` is older than the versions whose simulation was compared with the upstream source.
pub(crate) fn older_minor_note(minor: u32) -> Option<Note> {
    (Evidence::for_minor(minor) == Some(Evidence::Older)).then_some(Note::OlderMinor(minor))
}

/// Parses a version such as `1.37`, `v1.37` or `1.37.2`, and checks that it is supported.
pub(crate) fn parse_supported_minor(text: &str) -> Result<u32, Problem> {
    let Some(minor) = parse_minor(text) else {
        return Err(Problem::Unreadable {
            expected: crate::Expected::Version,
            text: excerpt(text),
        });
    };
    if SUPPORTED_MINORS.contains(&minor) {
        Ok(minor)
    } else {
        Err(Problem::MinorNotKnown {
            minor,
            nearest: minor.clamp(*SUPPORTED_MINORS.start(), *SUPPORTED_MINORS.end()),
        })
    }
}

pub(crate) fn parse_switch(name: &str) -> Result<Switch, Problem> {
    if FIXED_SWITCHES.iter().any(|row| row.name == name) {
        return Err(Problem::FixedSwitch(name.to_owned()));
    }
    Switch::named(name).ok_or_else(|| unknown_name(Vocabulary::Switch, name, Switch::NAMES))
}

pub(crate) fn parse_gate(name: &str) -> Result<Gate, Problem> {
    Gate::named(name).ok_or_else(|| unknown_name(Vocabulary::Gate, name, Gate::NAMES))
}

fn unknown_name(vocabulary: Vocabulary, name: &str, known_names: &'static [&'static str]) -> Problem {
    let name_excerpt = excerpt(name);
    Problem::UnknownWord {
        vocabulary,
        nearest: closest_match(&name_excerpt, known_names),
        word: name_excerpt,
        known: known_names,
    }
}

/// Parses `NAME=on`, `NAME=off`, `NAME=true` or `NAME=false`.
fn parse_setting(setting: &str) -> Result<(&str, bool), Problem> {
    match setting.split_once('=') {
        Some((name, "on" | "true")) => Ok((name, true)),
        Some((name, "off" | "false")) => Ok((name, false)),
        _ => Err(Problem::Unreadable {
            expected: crate::Expected::Setting,
            text: excerpt(setting),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::versions::GateError;

    fn parse_choice(kubernetes: &str, switches: &[&str], gates: &[&str]) -> Result<VersionChoice, LoadError> {
        let to_strings = |arguments: &[&str]| {
            arguments
                .iter()
                .map(|&argument| argument.to_owned())
                .collect::<Vec<_>>()
        };
        VersionChoice::from_args(Some(kubernetes), &to_strings(switches), &to_strings(gates))
    }

    #[test]
    fn server_version_strings_are_parsed() {
        for (text, minor) in [
            ("1.37", 37),
            ("v1.29", 29),
            ("1.33.4", 33),
            ("v1.30.2-gke.1587003", 30),
            ("1.31+", 31),
            ("1.16", 16),
        ] {
            assert_eq!(parse_choice(text, &[], &[]).unwrap().minor(), minor, "{text}");
        }
        for text in ["37", "1", "1.x", "", "2.1"] {
            let problem = parse_choice(text, &[], &[]).unwrap_err().problem;
            assert!(
                matches!(problem, Problem::Unreadable { .. }),
                "{text}: {problem:?}"
            );
        }
        for (text, minor, nearest) in [
            ("1.39", 39, 38),
            ("1.15", 15, 16),
            ("1.4000000000", 4_000_000_000, 38),
        ] {
            let problem = parse_choice(text, &[], &[]).unwrap_err().problem;
            assert_eq!(problem, Problem::MinorNotKnown { minor, nearest });
        }
    }

    #[test]
    fn settings_change_switches() {
        let choice = parse_choice(
            "1.32",
            &["gc_delete_uses_resource_version=on", "namespace_pods_first=off"],
            &["OrderedNamespaceDeletion=true"],
        );
        let (minor, overrides) = choice.unwrap().resolve().unwrap();
        assert_eq!(minor, 32);
        assert!(overrides.is_on(Switch::GcDeleteUsesResourceVersion, minor));
        // An explicit switch takes precedence over its feature gate.
        assert!(!overrides.is_on(Switch::NamespacePodsFirst, minor));
    }

    #[test]
    fn invalid_setting_error_names_its_option() {
        for (switches, gates, option) in [
            (&["gc_deletes=on"][..], &[][..], "--switch"),
            (&["namespace_pods_first"], &[], "--switch"),
            (&["namespace_pods_first=maybe"], &[], "--switch"),
            (&[], &["OrderedNamespaces=true"], "--feature-gate"),
            (
                &[],
                &["AtomicFIFO=true,OrderedNamespaceDeletion"],
                "--feature-gate",
            ),
        ] {
            let error = parse_choice("1.37", switches, gates).unwrap_err();
            assert_eq!(error.field, option, "{error}");
        }
        let choice = parse_choice("1.34", &[], &["OrderedNamespaceDeletion=false"]).unwrap();
        let mut config = Config::default();
        let error = choice.configure(&mut config).unwrap_err();
        assert_eq!(config, Config::default());
        assert_eq!(error.field, "--feature-gate OrderedNamespaceDeletion");
        assert!(matches!(
            error.problem,
            Problem::Gate {
                minor: 34,
                why: GateError::Fixed(_),
                ..
            }
        ));
    }

    #[test]
    fn notes_report_ineffective_settings_and_older_versions() {
        let choice = parse_choice("1.29", &["job_consistency_store=on"], &["PodDeletionCost=false"]).unwrap();
        assert_eq!(
            choice.notes(),
            [
                Note::GateWithoutEffect(Gate::PodDeletionCost),
                Note::SwitchWithoutEffect(Switch::JobConsistencyStore)
            ]
        );
        let older = VersionChoice {
            minor: Some(21),
            ..VersionChoice::default()
        };
        assert_eq!(older.notes(), [Note::OlderMinor(21)]);
        assert_eq!(VersionChoice::default().notes(), []);
    }
}
