//! How built-in scenarios and figures open in the player.

use crate::app::{FramePlace, OpenRequest};
use crate::state::{Lens, ScenarioSource};
use kubeloupe_core::object::Time;
use kubeloupe_engine::examples::Example;
use serde_json::Value;

/// Opens a built-in scenario at its start.
pub(super) fn example(example: Example) -> OpenRequest {
    OpenRequest::Scenario(ScenarioSource::new(example.name, example.text), None)
}

/// Opens the `source` of a frame file at one of its frames. In Deletion, the element seeks afterwards.
pub(super) fn figure(source: &Value, frame: &Value, lens: Lens) -> Option<OpenRequest> {
    let place = match lens {
        Lens::Deletion | Lens::Hash => None,
        Lens::Nodes => Some(FramePlace::Time(Time(
            (frame["seconds"].as_f64()? * 1e9).round() as i64
        ))),
        Lens::Expectations => Some(FramePlace::Position(frame["position"].as_u64()?.try_into().ok()?)),
    };
    Some(OpenRequest::Scenario(ScenarioSource::of_figure(source)?, place))
}
