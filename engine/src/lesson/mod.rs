//! Lessons: scenario files with captions, predictions and a challenge. `docs/lessons.md` describes the format.
//!
//! [`Lesson::read`] simulates the file and attaches each step to a key event. The answers to predictions come from that
//! run. A [`Player`] tracks a reader's page and answers, and an [`Attempt`] tracks their work on the challenge.

mod attempt;
mod challenge;
mod check;
mod error;
mod format;
mod goal;
mod overrides;
mod pattern;
mod player;
mod prediction;
mod steps;
mod text;

pub use attempt::Attempt;
pub use challenge::{Challenge, Setting, SettingOption};
pub use check::{Check, Report, check, list_events};
pub use error::LessonError;
pub use goal::GoalStatus;
pub use player::{Feedback, Player};
pub use prediction::{Choice, Prediction};
pub use steps::Step;
pub use text::{Span, Text};

use crate::Lens;
use crate::figure::{Story, StoryOptions};
use error::{check_length, check_unique};
use format::{LessonSpec, VariantSpec};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{files_needed, read_tree};
use overrides::ScenarioDraft;
use serde::de::IgnoredAny;
use serde_json::Value;
use std::collections::BTreeMap;

const MAX_BYTES: usize = 256 * 1024;
const MAX_VARIANTS: usize = 3;

/// A simulated lesson.
pub struct Lesson {
    pub title: Text,
    /// The question that the lesson answers.
    pub question: Text,
    /// The view that draws it.
    pub view: Lens,
    /// The runs that are shown side by side. There is at least one.
    pub variants: Vec<Variant>,
    /// The captions and predictions. There is at least one.
    pub steps: Vec<Step>,
    /// The final exercise.
    pub challenge: Option<Challenge>,
}

/// One run of a lesson's scenario.
pub struct Variant {
    /// The heading above its picture, if the lesson declares variants.
    pub label: Option<Text>,
    /// The run.
    pub story: Story,
    /// The scenario as JSON, without the `lesson` section.
    pub scenario: String,
    name: String,
}

/// Whether a file has a `lesson` section. The file can still be invalid.
pub fn is_lesson(source: Source<'_>) -> bool {
    let mut lines = source.bytes.split(|&byte| byte == b'\n');
    if lines.any(|line| line.starts_with(b"lesson:")) {
        return true;
    }
    if source.bytes.len() > MAX_BYTES {
        // Too large to build a tree, but an oversized lesson must be refused instead of running as a plain scenario.
        let fields = serde_json::from_slice::<BTreeMap<String, IgnoredAny>>(source.bytes);
        return fields.is_ok_and(|fields| fields.contains_key("lesson"));
    }
    source.bytes.windows(6).any(|word| word == b"lesson")
        && read_tree(source, Limits::default()).is_ok_and(|tree| tree.get("lesson").is_some())
}

impl Lesson {
    /// Reads and simulates a lesson. Only [`check()`] runs the challenge's solutions.
    pub fn read(source: Source<'_>) -> Result<Self, LessonError> {
        Self::build(source).map_err(|error| error.locate(source))
    }

    fn build(source: Source<'_>) -> Result<Self, LessonError> {
        let (mut draft, section) = split(source)?;
        let spec: LessonSpec = format::parse(&section)?;
        let options = StoryOptions {
            lens: spec.view,
            queues: spec.queues,
            cache: spec.queues,
        };
        draft.set_default("title", spec.title.plain(Default::default()).into());
        let variants = play_variants(&draft, spec.variants, options)?;
        let challenge = spec.challenge.map(|spec| Challenge::new(spec, draft, options));
        Ok(Lesson {
            title: spec.title,
            question: spec.question,
            view: spec.view,
            steps: steps::resolve(spec.steps, &variants)?,
            variants,
            challenge: challenge.transpose()?,
        })
    }
}

/// Separates the scenario from its `lesson` section.
fn split(source: Source<'_>) -> Result<(ScenarioDraft, Value), LessonError> {
    if source.bytes.len() > MAX_BYTES {
        return Err(LessonError::new("", |lang| {
            tr!(lang, lesson_file_too_large, max = MAX_BYTES / 1024)
        }));
    }
    // This also reports invalid scenario fields at their original positions.
    if !files_needed(source, Limits::default())?.is_empty() {
        return Err(overrides::files_refused("files"));
    }
    let mut draft = ScenarioDraft::new(source.name, read_tree(source, Limits::default())?);
    let section = draft.remove("lesson").unwrap_or_else(|| serde_json::json!({}));
    Ok((draft, section))
}

fn play_variants(
    base: &ScenarioDraft,
    specs: Vec<VariantSpec>,
    options: StoryOptions,
) -> Result<Vec<Variant>, LessonError> {
    check_length("lesson.variants", specs.len(), 0..=MAX_VARIANTS)?;
    check_unique("lesson.variants", specs.iter().map(|spec| &spec.name))?;
    let play = |name, label, draft: &ScenarioDraft| {
        let story = draft.play(options)?;
        Ok(Variant {
            name,
            label,
            scenario: story.file().text.clone(),
            story,
        })
    };
    if specs.is_empty() {
        return Ok(vec![play(String::new(), None, base)?]);
    }
    let variants = specs.into_iter().enumerate().map(|(index, spec)| {
        let mut draft = base.clone();
        if !spec.set.is_empty() {
            draft.remove("expect");
        }
        if spec.set.contains_key("actions") {
            draft.remove("actions");
        }
        draft.apply(format!("lesson.variants[{index}].set"), &spec.set)?;
        let label = spec.label.unwrap_or_else(|| Text::literal(|_| spec.name.clone()));
        play(spec.name, Some(label), &draft)
    });
    variants.collect()
}
