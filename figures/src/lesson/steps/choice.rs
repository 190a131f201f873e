//! The options of a choice, and their side branches.

use super::{Resolver, StepState};
use crate::lesson::action::UserAction;
use crate::lesson::cursor::Cursor;
use crate::lesson::error::{check_length, not_allowed_error};
use crate::lesson::format::OptionSpec;
use crate::lesson::goal::read_expectations;
use crate::lesson::{LessonError, Text};
use kubeloupe_formats::scenario::internal::Expectation;

const MAX_OPTIONS: usize = 6;
const MAX_DEPTH: usize = 3;

/// An option of a choice.
pub(in crate::lesson) struct Branch {
    pub label: Text,
    /// What the reader clicks in the picture to see the option, such as `Pod shop/web-1`.
    pub subject: Option<String>,
    pub action: UserAction,
    /// The index of the scene that the option leads to.
    pub scene: usize,
    pub is_main: bool,
    /// The cursor in the first variant's run, after the option is applied.
    pub cursor: Cursor,
    pub expectations: Vec<Expectation>,
}

impl Resolver<'_> {
    /// Adds the side branches of a choice, and moves `state` into the main option. Returns the scenes that lead to the
    /// next step.
    pub(super) fn add_choice(
        &mut self,
        choice_scene: usize,
        options: &[OptionSpec],
        state: &mut StepState,
        has_next_step: bool,
    ) -> Result<Vec<usize>, LessonError> {
        let field = format!("{}.options", self.result.scenes[choice_scene].field);
        check_length(&field, options.len(), 1..=MAX_OPTIONS)?;
        let (mut exits, mut main_option) = (Vec::new(), None);
        for (index, option) in options.iter().enumerate() {
            let field = format!("{field}[{index}]");
            let branch = self.result.branches.len();
            self.result.scenes[choice_scene].options.push(branch);
            let cursors = self.add_branch(field.clone(), option, &state.cursors)?;
            let Some(steps) = &option.steps else {
                if main_option.replace((branch, cursors)).is_some() || !has_next_step {
                    return Err(LessonError::new(field, |lang| {
                        tr!(lang, lesson_option_needs_steps).into()
                    }));
                }
                continue;
            };
            if state.depth == MAX_DEPTH {
                return Err(LessonError::new(field, |lang| {
                    tr!(lang, lesson_choices_nested_too_deep, max = MAX_DEPTH)
                }));
            }
            let side_state = StepState {
                before_command: None,
                cursors,
                goals: state.goals.clone(),
                depth: state.depth + 1,
                revealed: None,
                hidden_parts: state.hidden_parts.clone(),
                timeline: state.timeline.clone(),
            };
            for exit in self.add_steps(&format!("{field}.steps"), steps, side_state)? {
                self.result.scenes[exit].return_scene = Some(choice_scene);
                exits.push(exit);
            }
        }
        let Some((branch, cursors)) = main_option else {
            state
                .cursors
                .iter_mut()
                .for_each(|cursor| cursor.starts_with_jump = true);
            return Ok(exits);
        };
        self.result.branches[branch].scene = self.result.scenes.len();
        state.cursors = cursors;
        Ok(Vec::new())
    }

    /// Adds the [`Branch`] of an option, and returns the cursors in its runs.
    pub(super) fn add_branch(
        &mut self,
        field: String,
        option: &OptionSpec,
        cursors: &[Cursor],
    ) -> Result<Vec<Cursor>, LessonError> {
        if option.name.is_some() {
            return Err(not_allowed_error(format!("{field}.name")));
        }
        let action = UserAction::new(field.clone(), option)?;
        let cursors = cursors.iter().map(|cursor| cursor.branch(&action));
        let cursors = cursors.collect::<Result<Vec<_>, _>>()?;
        let expectations = option
            .expect
            .as_ref()
            .map(|list| read_expectations(format!("{field}.expect"), list));
        self.result.branches.push(Branch {
            label: option.label.clone(),
            subject: option.subject_pattern.clone(),
            action,
            scene: self.result.scenes.len(),
            is_main: option.steps.is_none(),
            cursor: cursors[0].clone(),
            expectations: expectations.transpose()?.unwrap_or_default(),
        });
        Ok(cursors)
    }
}
