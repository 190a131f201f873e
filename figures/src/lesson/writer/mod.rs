//! Writes the source of a figure for a run of the workbench. `docs/editor.md` states the rules.
//!
//! There are two forms. The *exact form* is the workbench's scenario, whose steps only choose moments. The *short form*
//! has a `tree` where it can, and a step with a command for each of the user's actions. The writer simulates the exact
//! form, then the short one, and compiles the short one if both runs have the same effects.

mod cluster;
mod commands;
mod effects;
mod moments;
mod surplus;
mod timing;
mod tree;

use super::cursor::Cursor;
use super::error::within_budget;
use super::script::{configure, read_file};
use super::{LessonError, Script, story_cache};
use crate::figure::Story;
use kubeloupe_engine::budget;
use kubeloupe_engine::kubectl::internal::TypedCommand;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::Source;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use timing::ShortForm;

/// What the workbench knows about its run. It has no private value that the figure may not contain.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct FigureRequest {
    /// The text of the scenario file that the lens exports.
    pub scenario: String,
    /// The slug of the lens.
    pub lens: String,
    /// Whether the cluster comes from a scenario file or an example, instead of a drawing, manifests or a dump.
    pub is_file: bool,
    /// The entries of that file's own `actions`.
    pub own_actions: Vec<Value>,
    pub commands: Vec<TypedCommand>,
    /// The manifests that those commands can read, by file name.
    pub files: Map<String, Value>,
    /// The subjects in the workbench's picture.
    pub drawn: Vec<String>,
    /// The subjects that the forecast deletes.
    pub deleted: Option<Vec<String>>,
    /// The language tag of the captions that the author will type.
    pub lang: String,
}

/// A way in which the figure differs from the workbench. The editor words it.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "id", rename_all = "camelCase")]
pub enum FigureWarning {
    /// The object ends differently than in the forecast for the whole dump.
    Differs {
        object: String,
    },
    NoDeletion,
    /// The run without expectations is missing.
    OneRun,
    /// Workloads that no action concerns are left out.
    Bystanders {
        names: Vec<String>,
    },
    Hidden {
        limit: usize,
        kinds: Vec<String>,
    },
    HiddenPods {
        count: usize,
    },
    OtherNames,
    /// The user's actions could not be written as steps.
    ExactForm,
    OmittedMoments {
        count: usize,
    },
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WrittenFigure {
    /// The source. If the scenario's text `is_kept`, this has only the fields to add to its `lesson`.
    pub file: Value,
    pub is_kept: bool,
    pub warnings: Vec<FigureWarning>,
    /// The compiled source, unless the scenario is a lesson already.
    #[serde(skip)]
    pub script: Option<Script>,
    /// How many sources have been read and run, and how many simulations that has taken.
    #[serde(skip)]
    pub compilation_count: usize,
    #[serde(skip)]
    pub simulation_count: usize,
}

/// Does its work in parts of at most one simulation, so that a page can respond between them.
pub struct FigureWriter {
    request: FigureRequest,
    /// The exact form, without steps.
    exact: Value,
    /// The fields of `lesson` that the writer has chosen.
    additions: Map<String, Value>,
    is_kept: bool,
    warnings: Vec<FigureWarning>,
    phase: Phase,
    exact_stories: Vec<Story>,
    short_stories: Vec<Story>,
    compilation_count: usize,
}

enum Phase {
    SimulateExact,
    /// This and the later phases have the run of the exact form.
    SimulateShort(Cursor, Box<ShortForm>),
    CompileShort(Cursor, Box<ShortForm>),
    CompileExact(Cursor),
}

impl FigureWriter {
    pub fn new(request: FigureRequest) -> Result<Self, LessonError> {
        let lens = Lens::from_slug(&request.lens).unwrap_or_default();
        let json = serde_json::from_str::<Value>(&request.scenario).ok();
        let json = json.filter(|file| file.is_object() && file["tree"].is_null() && file["steps"].is_null());
        let (is_kept, mut warnings) = (json.is_none(), Vec::new());
        let exact = match json {
            Some(file) => cluster::exact_form(file, &request, lens, &mut warnings),
            None => read_file(source(&request.scenario))?,
        };
        let mut writer = FigureWriter {
            request,
            exact,
            additions: Map::new(),
            is_kept,
            warnings,
            phase: Phase::SimulateExact,
            exact_stories: Vec::new(),
            short_stories: Vec::new(),
            compilation_count: 0,
        };
        if lens != Lens::Deletion {
            writer.add("view", lens.slug().into());
        } else if !writer.is_lesson() && cluster::is_about_queues(&writer.exact) {
            writer.add("queues", true.into());
        }
        if !is_kept && !matches!(&*writer.request.lang, "" | "en") {
            writer.add("lang", writer.request.lang.as_str().into());
        }
        Ok(writer)
    }

    /// Does the next part of the work. Call it until it returns the figure or an error.
    pub fn advance(&mut self) -> Result<Option<WrittenFigure>, LessonError> {
        self.phase = match std::mem::replace(&mut self.phase, Phase::SimulateExact) {
            Phase::SimulateExact if self.is_lesson() => return Ok(Some(self.finish(Value::Null, None))),
            Phase::SimulateExact => {
                let exact = self.simulate_exact()?;
                match ShortForm::new(&self.exact, &exact, &self.request).filter(|_| !self.is_kept) {
                    Some(short) => {
                        self.compilation_count += 1;
                        Phase::SimulateShort(exact, short.into())
                    }
                    None => Phase::CompileExact(exact),
                }
            }
            Phase::SimulateShort(exact, mut short) => {
                match story_cache::with(&mut self.short_stories, || short.advance()) {
                    Ok(None) => Phase::SimulateShort(exact, short),
                    Ok(Some(end)) if effects::are_same(&exact, &end, short.tolerance()) => {
                        Phase::CompileShort(exact, short)
                    }
                    _ => Phase::CompileExact(exact),
                }
            }
            Phase::CompileShort(exact, short) => {
                let (file, omitted_count) = short.finish();
                let script = story_cache::with(&mut self.short_stories, || compile(&file))?;
                if (script.step_starts.last()).is_some_and(|end| effects::have_other_names(&exact, end)) {
                    self.warnings.push(FigureWarning::OtherNames);
                }
                self.note_omitted(omitted_count);
                return Ok(Some(self.finish(file, Some(script))));
            }
            Phase::CompileExact(mut exact) => {
                let (steps, omitted_count) = moments::of_whole_run(&mut exact);
                self.add("steps", steps.into());
                let script = story_cache::with(&mut self.exact_stories, || compile(&self.exact))?;
                if !self.is_kept && !commands::split_actions(&self.exact, &self.request).1.is_empty() {
                    self.warnings.push(FigureWarning::ExactForm);
                }
                self.note_omitted(omitted_count);
                return Ok(Some(self.finish(self.exact.clone(), Some(script))));
            }
        };
        Ok(None)
    }

    /// Whether the scenario chooses its own steps.
    fn is_lesson(&self) -> bool {
        let lesson = &self.exact["lesson"];
        ["steps", "challenge", "variants"]
            .iter()
            .any(|key| !lesson[key].is_null())
    }

    /// Sets a field of `lesson`, unless the scenario has it.
    fn add(&mut self, key: &str, value: Value) {
        if self.exact["lesson"][key].is_null() {
            self.exact["lesson"][key] = value.clone();
            self.additions.insert(key.to_owned(), value);
        }
    }

    /// Also hides the objects for which the picture has no room.
    fn simulate_exact(&mut self) -> Result<Cursor, LessonError> {
        self.compilation_count += 1;
        let (draft, _) = configure(source(""), self.exact.clone(), None)?;
        let simulate = || {
            let may_hide = self.exact["lesson"]["hide"].is_null() && surplus::can_be_hidden(&draft)?;
            budget::with_undrawn(may_hide, || Cursor::start(draft))
        };
        let (mut cursor, _) = story_cache::with(&mut self.exact_stories, || {
            within_budget(budget::SIMULATION, simulate)
        })?;
        if !cursor.story.has_picture() {
            let hidden =
                surplus::hidden_patterns(&cursor.story, cursor.draft.options.queues, &mut self.warnings);
            self.add("hide", json!(hidden));
            std::rc::Rc::make_mut(&mut cursor.draft)
                .appearance
                .hidden_patterns = hidden;
            self.exact_stories.clear();
        }
        self.warnings
            .extend(effects::differences_from_forecast(&cursor, &self.request));
        Ok(cursor)
    }

    fn note_omitted(&mut self, count: usize) {
        self.warnings
            .extend((count > 0).then_some(FigureWarning::OmittedMoments { count }));
    }

    fn finish(&mut self, file: Value, script: Option<Script>) -> WrittenFigure {
        WrittenFigure {
            file: match self.is_kept {
                true => std::mem::take(&mut self.additions).into(),
                false => file,
            },
            is_kept: self.is_kept,
            warnings: std::mem::take(&mut self.warnings),
            compilation_count: self.compilation_count + usize::from(script.is_some()),
            simulation_count: self.exact_stories.len() + self.short_stories.len(),
            script,
        }
    }
}

fn compile(file: &Value) -> Result<Script, LessonError> {
    Script::read(source(&file.to_string()), None)
}

fn source(text: &str) -> Source<'_> {
    Source {
        name: "",
        bytes: text.as_bytes(),
    }
}

/// The items of a list. Any other value has none.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn remove(mapping: &mut Value, keys: &[&str]) {
    if let Some(fields) = mapping.as_object_mut() {
        fields.retain(|key, _| !keys.contains(&key.as_str()));
    }
}

fn retain_objects(file: &mut Value, keeps: impl FnMut(&Value) -> bool) {
    if let Some(Value::Array(objects)) = file.get_mut("objects") {
        objects.retain(keeps);
    }
}

/// Whether a mapping has no other fields than these, apart from empty ones.
fn has_only(mapping: &Value, keys: &[&str]) -> bool {
    let mut fields = mapping.as_object().into_iter().flatten();
    fields.all(|(key, value)| keys.contains(&key.as_str()) || is_empty(value))
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_empty),
        _ => false,
    }
}

/// Whether a value has this text anywhere, as a key or as a string.
fn mentions(value: &Value, word: &str) -> bool {
    match value {
        Value::String(text) => text == word,
        Value::Array(items) => items.iter().any(|item| mentions(item, word)),
        Value::Object(fields) => fields
            .iter()
            .any(|(key, value)| key == word || mentions(value, word)),
        _ => false,
    }
}
