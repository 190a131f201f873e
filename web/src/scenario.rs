//! Reads scenario files and runs them to their end.

use crate::Sources;
use crate::error::input_error;
use crate::options::CommandOptions;
use crate::value::report_to_js;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::{ScenarioRun, read_scenario_as};
use kubeloupe_formats::scenario::{self, RunOptions, Scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::tr;
use kubeloupe_formats::{Problem, Source};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The entries of a scenario's `files`, which the caller must supply to run it.
#[wasm_bindgen(js_name = filesNeeded)]
pub fn files_needed(name: &str, scenario: &[u8], language: &str) -> Result<Vec<String>, JsValue> {
    let source = Source {
        name,
        bytes: scenario,
    };
    scenario::files_needed(source, Limits::default())
        .map_err(|error| input_error(&error, Lang::of_tag(language)))
}

/// Whether a scenario has steps with commands, which this module skips. An invalid scenario has none.
#[wasm_bindgen(js_name = hasCommands)]
pub fn has_commands(name: &str, scenario: &[u8]) -> Result<bool, JsValue> {
    let source = Source {
        name,
        bytes: scenario,
    };
    match scenario::internal::has_commands(source) {
        // The caller loads the parser, and tries again.
        Err(error) if error.problem == Problem::YamlNotBuiltIn => Err(input_error(&error, Lang::En)),
        result => Ok(result.unwrap_or(false)),
    }
}

/// Reads a scenario. `files` must have each entry of the scenario's `files` under the same name.
pub(crate) fn parse_scenario(
    name: &str,
    scenario: &[u8],
    files: &Sources,
    options: &CommandOptions,
) -> Result<Scenario, JsValue> {
    let mut load_file = |path: &str| {
        let files = files.files().iter().map(|file| (&*file.name, &*file.bytes));
        scenario::application::find_listed(path, files)
            .ok_or_else(|| tr!(options.lang, error_file_missing).to_owned())
    };
    let source = Source {
        name,
        bytes: scenario,
    };
    read_scenario_as(source, &mut load_file, Limits::default(), &options.version)
        .map_err(|error| input_error(&error, options.lang))
}

/// A run of a scenario. Call `advance` until it has ended, then read the report.
#[wasm_bindgen]
#[derive(Debug)]
pub struct RunHandle {
    run: ScenarioRun<'static>,
}

#[wasm_bindgen]
impl RunHandle {
    /// Reads the scenario without taking any steps.
    #[wasm_bindgen(constructor)]
    pub fn new(
        name: &str,
        scenario: &[u8],
        files: &Sources,
        options: &CommandOptions,
        trace: bool,
    ) -> Result<Self, JsValue> {
        let run_options = RunOptions {
            trace,
            schedule: options.schedule,
            seed: options.seed,
            limits: Limits::default(),
        };
        let scenario = parse_scenario(name, scenario, files, options)?;
        Ok(RunHandle {
            run: ScenarioRun::owned(scenario, run_options),
        })
    }

    /// Takes up to `steps` steps. Returns whether the run has ended.
    pub fn advance(&mut self, steps: u32) -> bool {
        self.run.advance(u64::from(steps))
    }

    /// The number of steps taken so far.
    pub fn steps(&self) -> f64 {
        self.run.steps() as f64
    }

    /// The current virtual time.
    pub fn time(&self) -> String {
        self.run.world().now().to_string()
    }

    /// The report as a plain object.
    pub fn value(&self) -> Result<JsValue, JsValue> {
        report_to_js(&self.run.report(), &Default::default(), || Ok(self.json()))
    }

    /// The titles of the actions, as JSON.
    #[wasm_bindgen(js_name = describeActions)]
    pub fn describe_actions(&self, language: &str) -> String {
        self.run.describe_actions(Lang::of_tag(language))
    }

    /// How each drain ends and what else is unfinished, as sentences.
    #[wasm_bindgen(js_name = describeUnfinished)]
    pub fn describe_unfinished(&self, language: &str) -> Vec<String> {
        self.run.describe_unfinished(Lang::of_tag(language))
    }

    /// The report as one line of JSON.
    pub fn json(&self) -> String {
        self.run.report().to_json()
    }
}
