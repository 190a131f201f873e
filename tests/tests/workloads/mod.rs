//! The controllers of ReplicaSets, Deployments and ControllerRevisions.

mod recordings;
mod replicas;
mod revisions;

use crate::support::data_path;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{Scenario, read_scenario};

/// Parses a scenario whose `files` are in `tests/cases`.
fn parse_scenario(text: &str) -> Scenario {
    let cases = data_path("cases");
    let mut loader = |name: &str| std::fs::read(cases.join(name)).map_err(|error| format!("{name}: {error}"));
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    read_scenario(source, &mut loader, Limits::default()).unwrap_or_else(|error| panic!("{error}"))
}

/// The message of every effect in the trace, one per line.
fn trace_text(result: &ScenarioResult) -> String {
    let steps = result.trace.iter().flatten();
    let effects = steps.flat_map(|step| &step.effects);
    effects.map(|effect| format!("{}\n", effect.text)).collect()
}
