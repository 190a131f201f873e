use kubeloupe_formats::scenario::{Scenario, read_scenario};
use kubeloupe_formats::{Source, error::LoadError, limits::Limits, text::Lang};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The text of a scenario and of the files that it names.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(any(test, feature = "typescript"), derive(ts_rs::TS))]
pub struct ScenarioFile {
    /// The file name, for error messages.
    pub name: String,
    /// YAML or JSON.
    pub text: String,
    /// The content of each entry of the scenario's `files`.
    #[cfg_attr(any(test, feature = "typescript"), ts(type = "Record<string, string>"))]
    pub files: BTreeMap<String, String>,
}

impl ScenarioFile {
    /// A scenario that names no other files.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        ScenarioFile {
            name: name.into(),
            text: text.into(),
            files: BTreeMap::new(),
        }
    }

    /// The scenario's name and text, as input for [`read_scenario`].
    pub fn source(&self) -> Source<'_> {
        Source {
            name: &self.name,
            bytes: self.text.as_bytes(),
        }
    }

    /// Parses the scenario.
    pub fn read(&self) -> Result<Scenario, LoadError> {
        let mut load = |name: &str| match self.files.get(name) {
            Some(text) => Ok(text.clone().into_bytes()),
            None => Err(tr!(Lang::En, scenario_file_missing).to_owned()),
        };
        read_scenario(self.source(), &mut load, Limits::default())
    }
}
