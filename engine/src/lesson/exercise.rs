//! Runs a challenge for the npm package's lesson player. Each input returns the new state, a `Turn`, as JSON.

use super::compiled::{Layout, Message, Output, RichText, Turn};
use super::text::ReaderLanguage;
use super::{Attempt, LessonError, Script, Text};
use crate::picture::Clip;
use serde_json::{Value, json};
use std::rc::Rc;

/// The limit on the length of the undo history, which always keeps the initial state.
const MAX_UNDO: usize = 100;

/// A challenge in progress.
pub struct Exercise {
    attempt: Attempt,
    /// The undo history: the earlier states of `attempt`, beginning with the initial state.
    history: Vec<Attempt>,
    /// The wrong solutions that the author explained, each simulated to its end, with that explanation.
    wrong_solutions: Vec<(Attempt, Text)>,
    language: ReaderLanguage,
    layout: Layout,
}

impl Script {
    /// Starts the challenge, if there is one.
    pub fn exercise(&self, language_tag: &str, layout: Layout) -> Result<Option<Exercise>, LessonError> {
        let Some(challenge) = &self.challenge else {
            return Ok(None);
        };
        let language = self.language(language_tag);
        let wrong_solutions =
            challenge
                .wrong
                .iter()
                .zip(&challenge.failure_reasons)
                .filter_map(|(solution, explanation)| {
                    let explanation = explanation.clone()?;
                    Some((
                        challenge
                            .try_solution(solution, language.generated_text_lang)
                            .ok()?,
                        explanation,
                    ))
                });
        Ok(Some(Exercise {
            attempt: challenge.start().map_err(|error| error.locate(self.source()))?,
            history: Vec::new(),
            wrong_solutions: wrong_solutions.collect(),
            language,
            layout,
        }))
    }
}

impl Exercise {
    /// The current state. If `layout` is given, it replaces the current layout.
    pub fn view(&mut self, layout: Option<Layout>) -> String {
        self.layout = layout.unwrap_or(self.layout);
        let (cursor, mut clip) = (&self.attempt.cursor, Clip::default());
        let viewport = self.layout.variant_viewport(1).0;
        cursor.append_static_drawing(&mut clip, viewport, self.language.generated_text_lang);
        self.turn_json(clip, false, None)
    }

    /// Applies the id of a move, `wait`, or a kubectl command.
    pub fn play(&mut self, input: &str) -> String {
        let (before, lang, mut clip) = (
            self.attempt.clone(),
            self.language.generated_text_lang,
            Clip::default(),
        );
        let output = self
            .attempt
            .apply_input(input, lang)
            .map(|(command, outcome)| Output {
                command,
                text: outcome.output,
                notes: outcome.notes,
                failed: outcome.failed,
            });
        let cursor = &self.attempt.cursor;
        let has_changed =
            !Rc::ptr_eq(&before.cursor.story, &cursor.story) || before.cursor.moment != cursor.moment;
        if has_changed {
            cursor.animate(&mut clip, self.layout.variant_viewport(1).0, lang);
            if self.history.len() == MAX_UNDO {
                self.history.remove(1);
            }
            self.history.push(before);
        }
        self.turn_json(clip, has_changed, output)
    }

    /// Undoes the latest move or wait.
    pub fn undo(&mut self) -> String {
        if let Some(attempt) = self.history.pop() {
            self.attempt = attempt;
        }
        self.view(None)
    }

    /// Returns to the initial state.
    pub fn reset(&mut self) -> String {
        self.history.truncate(1);
        self.undo()
    }

    /// The completions of a command's last word, as a JSON list of `{ word, line }`.
    pub fn complete(&self, line: &str) -> String {
        let completions = self
            .attempt
            .complete(line, self.language.generated_text_lang)
            .into_iter();
        let list: Value = completions
            .map(|completion| json!({ "word": completion.word, "line": completion.line }))
            .collect();
        list.to_string()
    }

    /// The scenario as JSON, with the reader's moves as actions.
    pub fn scenario(&self) -> String {
        self.attempt.scenario()
    }

    /// The current state as a [`Turn`] in JSON.
    fn turn_json(&self, clip: Clip, has_changed: bool, output: Option<Output>) -> String {
        let (attempt, language) = (&self.attempt, &self.language);
        let goals = attempt.goal_states(has_changed.then_some(attempt.cursor.animation_start), language);
        let failed_goal = goals.iter().position(|goal| goal.failed);
        let feedback = self.feedback(failed_goal).filter(|_| !self.history.is_empty());
        let turn = Turn {
            clip,
            seconds: attempt.now().0 as f64 / 1e9,
            goals,
            solved: attempt.is_solved(),
            can_undo: !self.history.is_empty(),
            moves: attempt.moves(language),
            message: feedback.map(|(tone, text)| Message { tone, text }),
            output,
        };
        serde_json::to_string(&turn).unwrap_or_default()
    }

    /// The feedback on the current state, with its tone: `right`, `wrong` or `neutral`. `failed_goal` is the index of the
    /// first goal that can no longer be met.
    fn feedback(&self, failed_goal: Option<usize>) -> Option<(&'static str, RichText)> {
        let (attempt, challenge, lang) = (
            &self.attempt,
            &self.attempt.challenge,
            self.language.generated_text_lang,
        );
        let authored_or_default = |explanation: Option<&Text>, key, text: &str| match explanation {
            Some(explanation) => self.language.rich_text(explanation),
            None => self.language.replaceable_text(text, Some(key), None),
        };
        if attempt.is_solved() {
            return Some((
                "right",
                authored_or_default(
                    challenge.why.as_ref(),
                    "allGoalsMet",
                    tr!(lang, lesson_feedback_solved),
                ),
            ));
        }
        if let Some((_, explanation)) = self
            .wrong_solutions
            .iter()
            .find(|(wrong_attempt, _)| self.matches_wrong_solution(wrong_attempt))
        {
            return Some(("wrong", self.language.rich_text(explanation)));
        }
        if let Some(goal) = failed_goal.map(|index| &challenge.goals[index]) {
            return Some((
                "wrong",
                authored_or_default(
                    goal.explanation.as_ref(),
                    "goalLost",
                    tr!(lang, lesson_feedback_goal_failed),
                ),
            ));
        }
        if attempt.goals().iter().all(|goal| goal.met) {
            return Some((
                "neutral",
                authored_or_default(
                    None,
                    "goalsMetForNow",
                    tr!(lang, lesson_feedback_goals_met_for_now),
                ),
            ));
        }
        let (cursor, story) = (&attempt.cursor, attempt.story());
        let mut event_indexes = story
            .key_frames()
            .into_iter()
            .filter(|&index| story.events()[index].name != "end");
        let latest_index = event_indexes
            .rfind(|index| (cursor.animation_start.event + 1..=cursor.moment.event).contains(index));
        let caption = latest_index.map(|index| Text::generated(lang, story.events()[index].caption(lang)));
        Some((
            "neutral",
            authored_or_default(
                caption.as_ref(),
                "unchanged",
                tr!(lang, lesson_feedback_unchanged),
            ),
        ))
    }

    /// Whether the attempt matches a wrong solution: the same changes, the same unmet goals, and a wait that
    /// is at least as long.
    fn matches_wrong_solution(&self, wrong_attempt: &Attempt) -> bool {
        let attempt = &self.attempt;
        attempt.time_waited >= wrong_attempt.time_waited
            && attempt.goals() == wrong_attempt.goals()
            && attempt.cursor.draft.without_times() == wrong_attempt.cursor.draft.without_times()
    }
}
