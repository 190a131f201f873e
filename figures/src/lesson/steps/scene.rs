//! A page of a lesson, with its text and the moment that its picture shows.

use super::additions::Additions;
use super::question::Reveal;
use crate::figure::Staging;
use crate::lesson::assertion::Assertion;
use crate::lesson::challenge::CHALLENGE_FIELD;
use crate::lesson::cursor::Cursor;
use crate::lesson::goal::Goal;
use crate::lesson::pattern::Pattern;
use crate::lesson::slider::Slider;
use crate::lesson::{Attempt, Prediction, Text};
use std::rc::Rc;

const MAX_SHOWN_COMMAND: usize = 120;

/// One page of a lesson. `next_scene` and `return_scene` are indexes into [`ResolvedSteps::scenes`](super::ResolvedSteps::scenes).
pub(in crate::lesson) struct Scene {
    /// The caption or the question.
    pub text: Text,
    pub heading: Option<Text>,
    /// The index in the main line, or `None` in a side branch.
    pub step: Option<usize>,
    /// The displayed moment of each variant (one of the runs shown side by side).
    pub cursors: Vec<Cursor>,
    /// The variant that the scene is about. A prediction always has one.
    pub variant: Option<usize>,
    pub goals: Rc<Vec<Goal>>,
    pub assertions: Vec<Assertion>,
    pub prediction: Option<Prediction>,
    /// The events that the prediction asks about.
    pub asked: Option<Pattern>,
    pub reveal: Option<Reveal>,
    pub slider: Option<Slider>,
    pub staging: Staging,
    pub additions: Additions,
    /// The cursors of the earlier step that `pictureOf` names.
    pub(super) repeated_cursors: Option<Vec<Cursor>>,
    /// The entries of `reveal` and `focus`, each after its field.
    pub(super) staged_names: Vec<(String, String)>,
    /// The options of a choice, as indexes into [`ResolvedSteps::branches`](super::ResolvedSteps::branches).
    pub options: Vec<usize>,
    pub next_scene: Option<usize>,
    /// The choice to which a side branch returns.
    pub return_scene: Option<usize>,
    /// The step's path in the file.
    pub field: String,
    /// The kubectl commands that run before the picture.
    pub command: Option<String>,
    /// Whether the author wrote no caption for it. Several such scenes can belong to one step of the file.
    pub is_generated: bool,
    /// The position of the event that a generated caption describes. The picture can show a later moment.
    pub described_position: Option<usize>,
    /// Whether the picture moves although the step has no `at`.
    pub has_inferred_moment: bool,
}

impl Scene {
    /// The scene that introduces a challenge, as step `step` of the main line.
    pub(in crate::lesson) fn of_task(attempt: &Attempt, step: usize) -> Self {
        let mut cursor = attempt.cursor.clone();
        cursor.reset_animation();
        Scene::new(
            CHALLENGE_FIELD.to_owned(),
            attempt.challenge.task.clone(),
            Some(step),
            vec![cursor],
        )
    }

    pub(super) fn new(field: String, text: Text, step: Option<usize>, cursors: Vec<Cursor>) -> Self {
        Scene {
            text,
            heading: None,
            step,
            cursors,
            variant: None,
            goals: Rc::default(),
            assertions: Vec::new(),
            prediction: None,
            asked: None,
            reveal: None,
            slider: None,
            staging: Staging::default(),
            additions: Additions::default(),
            repeated_cursors: None,
            staged_names: Vec::new(),
            options: Vec::new(),
            next_scene: None,
            return_scene: None,
            field,
            command: None,
            is_generated: false,
            described_position: None,
            has_inferred_moment: false,
        }
    }

    /// The text, after the command if that is short enough to read.
    pub(in crate::lesson) fn caption(&self) -> Text {
        let command = self
            .command
            .as_ref()
            .filter(|command| command.len() <= MAX_SHOWN_COMMAND);
        command.map_or_else(
            || self.text.clone(),
            |command| self.text.after_code(&command.trim().replace('\n', "; ")),
        )
    }

    /// The cursors of a question's result. Empty for any other scene.
    pub(in crate::lesson) fn revealed_cursors(&self) -> &[Cursor] {
        self.reveal.as_ref().map_or(&[], |reveal| &reveal.cursors)
    }

    /// The cursors of the scene's picture.
    pub(in crate::lesson) fn drawn_cursors(&self) -> &[Cursor] {
        self.repeated_cursors.as_ref().unwrap_or(&self.cursors)
    }

    /// Of those, the cursor of the variant that the scene is about.
    pub(in crate::lesson) fn drawn_cursor(&self) -> &Cursor {
        &self.drawn_cursors()[self.variant.unwrap_or(0)]
    }

    /// The cursor of the variant that the scene is about.
    pub(in crate::lesson) fn cursor(&self) -> &Cursor {
        &self.cursors[self.variant.unwrap_or(0)]
    }
}
