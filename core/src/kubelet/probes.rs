//! When a container's probes pass or fail (upstream: `run` and `doProbe` in `pkg/kubelet/prober`). A probe succeeds
//! unless it runs a command that is known to fail.

use super::program::Program;
use crate::controllers::reconcile::pods::count_or;
use serde_json::Value;

/// Bounds each setting, so that no sum or product of them overflows.
const MAX_SETTING: usize = 30_000;

/// What the probes of one container do. Times are in seconds since its start.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Probes {
    /// When the container becomes ready, unless it never does.
    pub(super) ready_after: Option<u32>,
    /// When the kubelet kills the container.
    pub(super) killed_after: Option<u32>,
    /// The first type of probe that fails, as the kubelet's Event names it.
    pub(super) failing: Option<&'static str>,
}

impl Probes {
    /// A `postStart` hook delays the probes, and the kubelet kills the container if the hook fails.
    pub(super) fn of(container: &Value) -> Self {
        let (hook, probes) = (&container["lifecycle"]["postStart"], Self::after_hook(container));
        let (seconds, code) = match Program::of(&hook["exec"]) {
            Program::Exits { seconds, code } => (seconds, code),
            Program::RunsForever => return Probes::default(),
            Program::Conditional | Program::Unknown => {
                (count_or(&hook["sleep"]["seconds"], 0).min(MAX_SETTING) as u32, 0)
            }
        };
        if code != 0 {
            return Probes {
                killed_after: Some(seconds),
                ..Probes::default()
            };
        }
        Probes {
            ready_after: probes.ready_after.map(|time| time.saturating_add(seconds)),
            killed_after: probes.killed_after.map(|time| time.saturating_add(seconds)),
            ..probes
        }
    }

    fn after_hook(container: &Value) -> Self {
        let [startup, readiness, liveness] =
            ["startupProbe", "readinessProbe", "livenessProbe"].map(|key| Probe::of(&container[key]));
        // A worker's first tick finds no container yet.
        let started = startup.map_or(0, |probe| probe.first_tick_from(1));
        if let Some(probe) = startup.filter(|probe| probe.fails) {
            return Probes {
                ready_after: None,
                killed_after: Some(probe.verdict_after(started)),
                failing: Some("Startup"),
            };
        }
        // Once a container has started, the kubelet triggers its readiness probe, whose period then begins again.
        let ready_after = match readiness {
            None => Some(started),
            Some(probe) if probe.fails => None,
            Some(probe) => {
                let wait = probe
                    .initial_delay
                    .saturating_sub(started)
                    .next_multiple_of(probe.period);
                Some(probe.verdict_after(started + wait))
            }
        };
        let killed_after = liveness
            .filter(|probe| probe.fails)
            .map(|probe| probe.verdict_after(probe.first_tick_from(started + 1)));
        Probes {
            ready_after,
            killed_after,
            failing: ready_after.map_or(Some("Readiness"), |_| killed_after.and(Some("Liveness"))),
        }
    }
}

#[derive(Clone, Copy)]
struct Probe {
    initial_delay: u32,
    period: u32,
    fails: bool,
    /// The number of equal results in a row that decide.
    threshold: u32,
}

impl Probe {
    fn of(probe: &Value) -> Option<Self> {
        // The API server replaces 0 with the default.
        let setting = |key: &str, default| match count_or(&probe[key], 0).min(MAX_SETTING) {
            0 => default,
            value => value as u32,
        };
        let fails = match Program::of(&probe["exec"]) {
            Program::Exits { seconds, code } => code != 0 || seconds > setting("timeoutSeconds", 1),
            Program::RunsForever => true,
            Program::Conditional | Program::Unknown => false,
        };
        probe.is_object().then(|| Probe {
            initial_delay: setting("initialDelaySeconds", 0),
            period: setting("periodSeconds", 10),
            fails,
            threshold: if fails {
                setting("failureThreshold", 3)
            } else {
                setting("successThreshold", 1)
            },
        })
    }

    /// The first tick at or after `time` at which the initial delay is over.
    fn first_tick_from(self, time: u32) -> u32 {
        time.max(self.initial_delay).next_multiple_of(self.period)
    }

    fn verdict_after(self, first_probe: u32) -> u32 {
        first_probe + (self.threshold - 1) * self.period
    }
}
