//! Writes a document as a scenario file.

use super::start::minor_of;
use super::{ClusterDocument, Start};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_engine::document::{Document, Performance};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::{Scenario, Until};
use serde_json::Value;
use std::collections::BTreeMap;

/// `scenario` is what the document's start was read as, and `until` is where the lens ends the run. `part` replaces an
/// observed cluster of which the lens simulates only a part. An unchanged file keeps its text.
pub fn scenario_text(
    document: &ClusterDocument,
    scenario: Option<&Scenario>,
    until: Until,
    part: Option<Value>,
) -> String {
    let (setup, opened) = (&document.scenario, document.scenario.file());
    let observed = || Some(setup.observed()?.to_scenario(&[], Cascade::Background));
    let expanded = || opened.as_ref()?.expanded();
    let Some(mut file) = part
        .or_else(|| setup.applied_file())
        .or_else(observed)
        .or_else(expanded)
    else {
        return opened.map(|file| file.written()).unwrap_or_default();
    };

    let before = opened.as_ref().map(|_| file.clone());
    let minor = minor_of(&file);
    setup.settings.write_to(&mut file, minor);
    if let Some(opened) = opened
        && document.actions.is_empty()
        && before.as_ref() == Some(&file)
        && scenario.is_some_and(|scenario| scenario.until == until)
    {
        return opened.written();
    }

    // A file's Pods can keep their names because of its `expect`, which the export omits.
    if let Some(names) = scenario.map(kept_names).filter(|names| !names.is_empty()) {
        file["generatedNames"] = Value::from_iter(names);
    }
    write_actions(document, scenario, &mut file);
    if let Until::Time(end) = until {
        file["until"] = end.to_string().into();
    }
    format!("{file:#}\n")
}

/// Merges the document's actions into those of `file`.
pub(super) fn write_actions(document: &ClusterDocument, scenario: Option<&Scenario>, file: &mut Value) {
    let mut reader = scenario.map(|scenario| {
        (
            scenario,
            new_world(scenario.config.clone(), scenario.cluster.clone(), scenario.seed),
        )
    });
    readable_actions(document, scenario).write_actions_among(file, |entry| {
        let actions = reader
            .as_mut()
            .and_then(|(scenario, world)| scenario.read_entry(entry, world).ok());
        actions.map_or(1, |actions| actions.len())
    });
}

/// The scenario's `generatedNames`.
pub fn kept_names(scenario: &Scenario) -> BTreeMap<String, String> {
    let names = &scenario.cluster.names;
    let pairs = scenario.cluster.contents.generated.replacements.iter();
    pairs
        .map(|(&generated, &kept)| (names.text(generated).into(), names.text(kept).into()))
        .collect()
}

/// The actions that a file can have. A fault of a Node that has been removed since would make the file invalid.
fn readable_actions(document: &ClusterDocument, scenario: Option<&Scenario>) -> Document<()> {
    let mut actions = document.actions.clone();
    if let Some(scenario) = scenario.filter(|_| matches!(*document.scenario.start, Start::Applied(..))) {
        let run =
            Run::without_history(scenario.world(scenario.seed), ()).with_scenario(scenario.clone().into());
        let mut performance = Performance::new(Session::new(run), None);
        if performance.follow(&actions).is_ok() {
            for skipped in performance.skipped_actions().iter().rev() {
                actions.remove(skipped.index);
            }
        }
    }
    Document {
        scenario: (),
        actions,
    }
}
