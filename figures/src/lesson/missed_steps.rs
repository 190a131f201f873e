//! Opens a lesson although the `at` of some steps does not happen, as in a file from a release with other rules.

use super::script::{lesson_text, read_file};
use super::{LessonError, Script};
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::Source;
use serde_json::{Map, Value};

/// Each missed step takes another simulation of the lesson.
const MAX_MISSED_STEPS: usize = 10;

impl Script {
    /// Like [`Self::read`], but a step whose `at` does not happen is played without it, and its caption says so.
    pub fn open(source: Source<'_>, view: Option<Lens>) -> Result<Self, LessonError> {
        let text = lesson_text(source)?;
        let bytes = text.as_bytes();
        let source = Source { bytes, ..source };
        let mut file = read_file(source).map_err(|error| error.locate(source))?;
        let mut missed = Vec::new();
        let mut script = loop {
            let error = match Self::from_file(source, file.clone(), view) {
                Ok(script) => break script,
                Err(error) => error,
            };
            let step = missed_step(&mut file, &error).filter(|_| missed.len() < MAX_MISSED_STEPS);
            missed.push(error);
            let Some(step) = step else {
                // A later error can be a consequence of the first.
                return Err(missed.swap_remove(0).locate(source));
            };
            step.retain(|key, _| key != "at" && key != "nth");
            if !step.contains_key("ask") {
                step.entry("say").or_insert("…".into());
            }
        };
        for scene in script.scenes.iter_mut().filter(|scene| !scene.is_generated) {
            if missed.iter().any(|error| step_field(error) == Some(&scene.field)) {
                scene.text = (scene.text).after_remark(&script.lang, |lang| tr!(lang, lesson_missed_step));
            }
        }
        script.missed_steps = missed.into_iter().map(|error| error.locate(source)).collect();
        Ok(script)
    }

    /// The error of each step that [`Self::open`] has played without its `at`. A build must fail with the first.
    pub fn missed_steps(&self) -> &[LessonError] {
        &self.missed_steps
    }
}

fn step_field(error: &LessonError) -> Option<&str> {
    error.field.strip_suffix(".at").filter(|_| error.is_missed_moment)
}

/// The step in `file` whose moment does not come, if `error` says so.
fn missed_step<'f>(file: &'f mut Value, error: &LessonError) -> Option<&'f mut Map<String, Value>> {
    let path = step_field(error)?.replace(['.', '['], "/").replace(']', "");
    let step = file.pointer_mut(&format!("/{path}"))?.as_object_mut()?;
    step.contains_key("at").then_some(step)
}
