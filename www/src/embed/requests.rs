//! How built-in scenarios and figures open in the player.

use crate::app::OpenRequest;
use crate::state::{Lens, LensSource, LensState, ScenarioSource};
use kubeloupe_engine::examples::Example;
use serde_json::{Value, json};

/// A scenario file that references no other files.
pub(super) fn scenario_source(name: &str, text: &str) -> ScenarioSource {
    ScenarioSource {
        name: name.into(),
        text: text.into(),
        files: [].into(),
        minor: None,
        reconcilers: true,
        random_taint_order: true,
        framing: None,
    }
}

/// Opens a built-in scenario at its start.
pub(super) fn example(example: Example, lens: Lens) -> OpenRequest {
    request(scenario_source(example.name, example.text), lens, 0, Value::Null)
}

/// Opens the `source` of a frame file at one of its frames. In Deletion, the element seeks afterwards.
pub(super) fn figure(source: &Value, frame: &Value, lens: Lens) -> Option<OpenRequest> {
    let file = ScenarioSource {
        random_taint_order: true,
        ..ScenarioSource::of_figure(source)?
    };
    let (position, options) = match lens {
        Lens::Deletion | Lens::Hash => (0, Value::Null),
        Lens::Nodes => ((frame["seconds"].as_f64()? * 1e9).round() as u64, Value::Null),
        // A second run would renumber the steps.
        Lens::Expectations => (frame["position"].as_u64()?, json!({ "single": true })),
    };
    Some(request(file, lens, position, options))
}

/// Uses the lens's preset if the file is one, because a preset's faults can be edited.
fn request(file: ScenarioSource, lens: Lens, position: u64, options: Value) -> OpenRequest {
    let source = match Example::for_lens(lens).find(|example| example.text == &*file.text) {
        Some(example) if lens != Lens::Hash => LensSource::Preset(example.name.to_owned()),
        _ => LensSource::Scenario(file.clone()),
    };
    OpenRequest::Scenario(
        file,
        Box::new(LensState {
            source,
            position,
            options,
        }),
    )
}
