//! How built-in scenarios and figures open in the player.

use crate::app::OpenRequest;
use crate::state::{Lens, LensSource, LensState, ScenarioSource};
use kubeloupe_engine::examples::Example;
use serde_json::{Value, json};

/// Opens a built-in scenario at its start.
pub(super) fn example(example: Example) -> OpenRequest {
    request(ScenarioSource::new(example.name, example.text), 0, Value::Null)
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
        Lens::Expectations => (
            frame["position"].as_u64()?,
            json!({ "single": true, "counts_startup": true }),
        ),
    };
    Some(request(file, position, options))
}

fn request(file: ScenarioSource, position: u64, options: Value) -> OpenRequest {
    let source = LensSource::Scenario(file.clone());
    OpenRequest::Scenario(
        file,
        Box::new(LensState {
            source,
            position,
            options,
        }),
    )
}
