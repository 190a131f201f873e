//! Turns a scenario into frames or a still, for the element and for `kubeloupe/figure`.

use js_sys::{Error, Function, JSON};
use kubeloupe_engine::figure::{FigureError, FrameFile, Story, Theme, Width};
use kubeloupe_engine::{Lens, ScenarioFile};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{locate, read_scenario};
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::{Problem, Source};
use serde_json::{Value, json};
use std::sync::Arc;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};

/// The key frames of a scenario. The `cause` of each error is `{ code, problems: [{ message, line? }] }`.
#[wasm_bindgen]
pub struct FigureHandle {
    story: Story,
    frames: FrameFile,
    lang: Lang,
}

#[wasm_bindgen]
impl FigureHandle {
    /// Runs a scenario. An empty `lens` is the default view. `read_file` returns the text of an entry of the scenario's
    /// `files`, or throws.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str, lens: &str, lang: &str, read_file: &Function) -> Result<Self, Error> {
        let lang = Lang::of_tag(lang);
        let lens = match lens {
            "" => Lens::default(),
            slug => choose("lens", slug, Lens::ALL.map(|lens| (lens.slug(), lens)), lang)?,
        };
        let source = Source {
            name,
            bytes: text.as_bytes(),
        };
        let mut file = ScenarioFile::new(name, text);
        let mut load = |name: &str| {
            let result = read_file.call1(&JsValue::NULL, &name.into());
            let text = result
                .clone()
                .ok()
                .and_then(|text| text.as_string())
                .ok_or_else(
                    || match result.err().and_then(|error| error.dyn_into::<Error>().ok()) {
                        Some(error) => error.message().into(),
                        None => tr!(lang, authoring_file_unavailable).to_owned(),
                    },
                )?;
            file.files.insert(name.to_owned(), text.clone());
            Ok(text.into_bytes())
        };
        let (frames, story) = read_scenario(source, &mut load, Limits::default())
            .map_err(FigureError::Load)
            .and_then(|scenario| Story::new(file, Arc::new(scenario), lens.into()))
            .and_then(|story| Ok((FrameFile::new(&story, lang)?, story)))
            .map_err(|error| scenario_error(error, source, lang))?;
        Ok(Self { story, frames, lang })
    }

    /// The frame file.
    pub fn frames(&self) -> String {
        self.frames.to_animated_json(&self.story, self.lang)
    }

    /// One frame as SVG, if it exists.
    pub fn still(&self, frame: usize, theme: &str) -> Result<Option<String>, Error> {
        let themes = [
            ("auto", Theme::Auto),
            ("light", Theme::Light),
            ("dark", Theme::Dark),
        ];
        Ok(self
            .frames
            .still(frame, Width::Wide, choose("theme", theme, themes, self.lang)?))
    }
}

fn choose<T: Copy, const N: usize>(
    option: &str,
    value: &str,
    choices: [(&str, T); N],
    lang: Lang,
) -> Result<T, Error> {
    if let Some(&(_, choice)) = choices.iter().find(|(name, _)| *name == value) {
        return Ok(choice);
    }
    let choices = choices.map(|(name, _)| name).join(lang.comma());
    let message = tr!(
        lang,
        authoring_invalid_option,
        option = option,
        value = value,
        choices = choices
    );
    Err(js_error(&message, "option", &[problem(&message, 0)]))
}

/// Keeps each line number apart from its message, so that a caller can convert it to a line of a Markdown file.
fn scenario_error(error: FigureError, source: Source<'_>, lang: Lang) -> Error {
    let message = error.describe(lang);
    match error {
        FigureError::Expectations(failed) => {
            // Locating a field parses the scenario again, so only the first failures are listed.
            let problems = failed.into_iter().take(20).map(|(index, result)| {
                let line = locate(source, &format!("expect.objects[{index}]")).line;
                problem(
                    &FigureError::Expectations(vec![(index, result)]).describe(lang),
                    line,
                )
            });
            js_error(&message, "expectation", &problems.collect::<Vec<_>>())
        }
        FigureError::Load(mut error) if error.place.source == source.name => {
            let line = match (std::mem::take(&mut error.place).line, &error.problem) {
                // The reader reports the start of the enclosing map.
                (_, Problem::UnknownField { name, .. }) => {
                    locate(source, format!("{}.{name}", error.field).trim_start_matches('.')).line
                }
                (0, _) if !error.field.is_empty() => locate(source, &error.field).line,
                (line, _) => line,
            };
            js_error(&message, "input", &[problem(&describe_error(&error, lang), line)])
        }
        _ => js_error(&message, "input", &[problem(&message, 0)]),
    }
}

/// Line 0 means that the line is unknown.
fn problem(message: &str, line: u64) -> Value {
    match line {
        0 => json!({ "message": message }),
        line => json!({ "message": message, "line": line }),
    }
}

fn js_error(message: &str, code: &str, problems: &[Value]) -> Error {
    let error = Error::new(message);
    let cause = json!({ "code": code, "problems": problems }).to_string();
    error.set_cause(&JSON::parse(&cause).unwrap_or_default());
    error
}
