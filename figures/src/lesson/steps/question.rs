//! Resolves a step with `ask`: the run that the question is about, and the result that plays when the reader checks it.

use super::seek::moments_following;
use super::{Resolver, StepState};
use crate::figure::Moment;
use crate::lesson::action::UserAction;
use crate::lesson::cursor::Cursor;
use crate::lesson::error::{check_length, not_allowed_error};
use crate::lesson::format::StepSpec;
use crate::lesson::prediction::question_kinds;
use crate::lesson::{LessonError, Prediction};

/// What the picture plays when the reader checks a prediction.
pub(in crate::lesson) struct Reveal {
    /// For each variant, the animation up to the event that decides the answer.
    pub cursors: Vec<Cursor>,
    /// The option that is taken first, as an index into [`super::ResolvedSteps::branches`].
    pub branch: Option<usize>,
}

impl Resolver<'_> {
    /// Adds the prediction to the scene of a step, and moves `state` into the step's option if it has one.
    /// `next` is the following step with its path.
    pub(super) fn add_question(
        &mut self,
        scene: usize,
        spec: &StepSpec,
        next: Option<(String, &StepSpec)>,
        state: &mut StepState,
    ) -> Result<(), LessonError> {
        let field = self.result.scenes[scene].field.clone();
        let variant = self.result.scenes[scene].variant.unwrap_or(0);
        let (mut branch, mut later_choice) = (None, None);
        if let Some(options) = &spec.options {
            check_length(&format!("{field}.options"), options.len(), 1..=1)?;
            let field = format!("{field}.options[0]");
            if options[0].steps.is_some() {
                return Err(not_allowed_error(format!("{field}.steps")));
            }
            branch = Some(self.result.branches.len());
            state.cursors = self.add_branch(field, &options[0], &state.cursors)?;
        } else if let Some((field, step)) = next.filter(|(_, step)| step.question.is_none()) {
            later_choice = self.main_option_cursor(&field, step, &state.cursors, variant)?;
        }
        let cursor = later_choice.as_ref().unwrap_or(&state.cursors[variant]);
        let (prediction, deciding_event) =
            Prediction::from_step(&field, spec, cursor, &mut self.result.warnings)?;
        self.result.scenes[scene].prediction = Some(prediction);
        self.result.scenes[scene].asked = question_kinds(spec)
            .into_iter()
            .find_map(|(.., pattern)| pattern.clone());
        // Before a choice, the reader's own action plays the result.
        if later_choice.is_none() {
            let mut cursors = state.cursors.clone();
            cursors[variant].moment = Moment::at_event(deciding_event);
            for (index, moment) in moments_following(variant, &cursors).into_iter().enumerate() {
                cursors[index].moment = moment;
            }
            state.revealed = Some(Reveal {
                cursors: cursors.clone(),
                branch,
            });
            self.result.scenes[scene].reveal = Some(Reveal { cursors, branch });
        }
        Ok(())
    }

    /// If `next_step` has a main option (an option without `steps`), the question's cursor in the run of that option.
    fn main_option_cursor(
        &self,
        field: &str,
        next_step: &StepSpec,
        cursors: &[Cursor],
        question_variant: usize,
    ) -> Result<Option<Cursor>, LessonError> {
        let options = next_step.options.as_deref().unwrap_or_default();
        let Some(main_index) = options.iter().position(|option| option.steps.is_none()) else {
            return Ok(None);
        };
        let mut next_cursors = cursors.to_vec();
        self.advance_cursors(field, next_step, &mut next_cursors)?;
        let action = UserAction::new(format!("{field}.options[{main_index}]"), &options[main_index])?;
        let mut cursor = next_cursors[question_variant].branch(&action)?;
        if cursors[question_variant].moment.event < cursor.moment.event {
            cursor.moment = cursors[question_variant].moment;
        }
        Ok(Some(cursor))
    }
}

impl Reveal {
    /// Makes the step after a question continue from its result. A step that shows an earlier moment starts with a
    /// jump back. A step without `at` stays at the result of a question's option.
    pub(super) fn continue_to(self, spec: &StepSpec, cursors: &mut [Cursor], moments: &mut [Moment]) {
        for (index, result) in self.cursors.into_iter().enumerate() {
            let cursor = &mut cursors[index];
            if spec.at.is_none() && self.branch.is_some() {
                (cursor.moment, moments[index]) = (result.moment, result.moment);
            }
            // A step's time can extend the run, which moves its `end` event.
            let start = match std::rc::Rc::ptr_eq(&result.story, &cursor.story) {
                true => result.moment,
                false => result.stable_moment(result.moment),
            };
            let [from, to] = [start, moments[index]].map(|moment| cursor.story.event_at(moment));
            cursor.starts_with_jump = from.position > to.position || from.time > to.time;
            if !cursor.starts_with_jump {
                cursor.animation_start = start;
            }
        }
    }
}
