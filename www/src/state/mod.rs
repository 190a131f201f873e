//! The data that the shell and all lenses share: inputs, scenario files and links. Nothing here depends on Yew.

mod input;
mod progress;
mod scenario;
mod share;
mod shell;

pub use input::{DetectedScenario, FILE_TYPES, Input, Inputs, classify, is_course_list, is_scenario};
pub use kubeloupe_engine::Lens;
pub use progress::Busy;
pub use scenario::{ExampleScenario, OpenScenario, PreviewedScenario, ScenarioPreview, ScenarioSource};
pub use share::{
    LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, SharedCluster, SharedPosition,
    checksum, mermaid, pack_link, scenario, unpack_text,
};
#[cfg(test)]
pub use share::{assert_released_states, link, read_link, recorded_cases};
pub use shell::Sheet;
