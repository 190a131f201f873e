//! Lesson checks for `kubeloupe run`.

use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson;
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use wasm_bindgen::prelude::*;

/// A JSON list of the report and of the scenario in which the steps' commands are actions, if they have any. It is
/// `undefined` if the file is not a lesson. Throws a string if the lesson is invalid.
#[wasm_bindgen(js_name = checkLesson)]
pub fn check_lesson(
    name: &str,
    bytes: &[u8],
    lang: &str,
    lens: Option<String>,
) -> Result<Option<String>, String> {
    let (source, lang) = (Source { name, bytes }, Lang::of_tag(lang));
    if !lesson::is_lesson(source) {
        return Ok(None);
    }
    let view = read_lens(lens, lang)?;
    let report = lesson::for_run(source, || {
        let script = lesson::Script::read(source, view)?;
        Ok((script.review(lang)?, script.scenario_with_commands()))
    });
    let report = report.map_err(|error: lesson::LessonError| error.describe(lang))?;
    serde_json::to_string(&report)
        .map(Some)
        .map_err(|error| error.to_string())
}

/// The source of a figure with the manifests of its `files`, or `undefined` if it has none. Throws a string.
#[wasm_bindgen(js_name = inlineFiles)]
pub fn inline_files(
    name: &str,
    bytes: &[u8],
    lang: &str,
    read_file: &js_sys::Function,
) -> Result<Option<String>, String> {
    let lang = Lang::of_tag(lang);
    let mut load = |name: &str| crate::figure::read_entry(read_file, name, lang);
    lesson::inline_files(Source { name, bytes }, &mut load).map_err(|error| error.describe(lang))
}

/// The wins and dead ends of a lesson's challenge, as JSON. Throws a string if the file is invalid or has no challenge.
#[wasm_bindgen(js_name = exploreChallenge)]
pub fn explore_challenge(
    name: &str,
    bytes: &[u8],
    lang: &str,
    max_moves: Option<usize>,
    lens: Option<String>,
) -> Result<String, String> {
    let lang = Lang::of_tag(lang);
    let exploration = lesson::explore_in(Source { name, bytes }, read_lens(lens, lang)?, max_moves, lang)
        .map_err(|error| error.describe(lang))?;
    serde_json::to_string(&exploration).map_err(|error| error.to_string())
}

/// The warnings for a scenario without a `lesson` section, as JSON. There are none if it needs other files.
#[wasm_bindgen(js_name = scenarioWarnings)]
pub fn scenario_warnings(name: &str, bytes: &[u8], lang: &str) -> String {
    let source = Source { name, bytes };
    let scenario = source
        .text()
        .and_then(|text| ScenarioFile::new(name, text).read());
    let find = |scenario| lesson::scenario_warnings(source, &scenario, Lang::of_tag(lang));
    serde_json::to_string(&scenario.map(find).unwrap_or_default()).unwrap_or_default()
}

/// A scenario's key events, one per line. Throws a string if the scenario is invalid.
#[wasm_bindgen(js_name = listEvents)]
pub fn list_events(name: &str, bytes: &[u8], lang: &str, lens: Option<String>) -> Result<String, String> {
    let lang = Lang::of_tag(lang);
    lesson::list_events_in(Source { name, bytes }, read_lens(lens, lang)?, lang)
        .map_err(|error| error.describe(lang))
}

/// The view for a file that names none.
fn read_lens(slug: Option<String>, lang: Lang) -> Result<Option<Lens>, String> {
    let Some(slug) = slug else { return Ok(None) };
    Lens::from_slug(&slug).map(Some).ok_or_else(|| {
        let choices = Lens::ALL.map(Lens::slug).join(lang.comma());
        tr!(
            lang,
            authoring_invalid_option,
            option = "lens",
            value = &slug,
            choices = choices
        )
    })
}
