//! Scenario files in the Deletion lens.

mod example;
mod file;
mod preset;
mod preview;

pub use example::ExampleScenario;
pub use file::{ScenarioSource, is_file, path_in_folder};
pub use preset::Preset;
pub use preview::{OpenScenario, PreviewedScenario, ScenarioPreview};
