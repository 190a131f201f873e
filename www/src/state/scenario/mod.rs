//! Scenario files in the Deletion lens.

mod example;
mod file;
mod preview;

pub use example::ExampleScenario;
pub use file::{ScenarioSource, is_file};
pub use preview::{OpenScenario, PreviewedScenario, ScenarioPreview};
