//! A lesson as a flat list of its top-level steps, without sliders and the steps nested in options.

use super::{Challenge, LessonError, Prediction, Script, Text};
use crate::figure::Story;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::Source;

/// A simulated lesson. Use [`Script`] to include the options of its steps.
pub struct Lesson {
    pub title: Text,
    /// The question that the lesson answers.
    pub question: Text,
    /// The view that draws the lesson.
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
    pub story: Story,
    /// The scenario as JSON, without the `lesson` section.
    pub scenario: String,
}

/// One page of a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The caption or the question.
    pub text: Text,
    /// For each variant, the index of the event to draw.
    pub events: Vec<usize>,
    /// The variant that the step is about. A prediction always has one.
    pub variant: Option<usize>,
    /// The possible answers, if the step is a question.
    pub prediction: Option<Prediction>,
}

impl Lesson {
    /// Reads and simulates a lesson. Only [`check()`](super::check()) runs the challenge's solutions.
    pub fn read(source: Source<'_>) -> Result<Self, LessonError> {
        let script = Script::read(source, None)?;
        // A slider shows other runs than those of the variants.
        let has_runs = script.top_level_scenes().any(|scene| scene.slider.is_none());
        let scenes = || (script.top_level_scenes()).filter(|scene| scene.slider.is_none() || !has_runs);
        let last_cursors = scenes().last().map_or(&[][..], |scene| &scene.cursors);
        let variants = last_cursors.iter().enumerate().map(|(index, cursor)| Variant {
            label: script.variant_labels.get(index).cloned(),
            story: Story::clone(&cursor.story),
            scenario: cursor.story.file().text.clone(),
        });
        let steps = scenes().map(|scene| Step {
            text: scene.caption(),
            events: scene.cursors.iter().map(|cursor| cursor.moment.event).collect(),
            variant: scene.variant,
            prediction: scene.prediction.clone(),
        });
        let (variants, steps) = (variants.collect(), steps.collect());
        let or_empty = |text: Option<Text>| text.unwrap_or_else(|| Text::literal(|_| String::new()));
        Ok(Lesson {
            title: or_empty(script.title),
            question: or_empty(script.question),
            view: script.view,
            variants,
            steps,
            challenge: script.challenge,
        })
    }
}
