//! Runs a challenge for the npm package's lesson player. Each input returns the new state, a `Turn`, as JSON.

use super::compiled::{Layout, Outlook, Output, Turn};
use super::cursor::Cursor;
use super::feedback::feedback;
use super::prospect::{Prospect, ProspectSearch};
use super::scenario_draft::ScenarioDraft;
use super::text::ReaderLanguage;
use super::{Attempt, LessonError, Script, Text};
use crate::picture::Clip;
use kubeloupe_engine::document::{ChangeName, UndoHistory};
use kubeloupe_engine::kubectl::internal::Reply;
use serde_json::{Value, json};
use std::rc::Rc;

/// A challenge in progress.
pub struct Exercise {
    attempt: Attempt,
    /// Whether `attempt` can be solved, once `search` has found out.
    prospect: Option<Prospect>,
    search: Option<ProspectSearch>,
    initial: Attempt,
    /// Each earlier document, with its simulated run and its prospect.
    history: UndoHistory<(Attempt, Option<Prospect>)>,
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
        let initial = challenge.start().map_err(|error| error.locate(self.source()))?;
        Ok(Some(Exercise {
            attempt: initial.clone(),
            initial,
            prospect: None,
            search: None,
            history: UndoHistory::default(),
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
        let cursor = self
            .revealed_cursor()
            .unwrap_or_else(|| self.attempt.cursor.clone());
        let mut clip = Clip::default();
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
        let shows_notes = self.language.is_built_in_language(&self.attempt.challenge.task);
        let output = self.attempt.apply_input(input, lang).and_then(
            |Reply {
                 mut entries, editor, ..
             }| {
                // In a third language, notes remain only if nothing else explains a failure.
                for entry in entries
                    .iter_mut()
                    .filter(|entry| !(shows_notes || entry.failed && entry.text.is_empty()))
                {
                    entry.notes.clear();
                }
                Some(Output {
                    last: entries.pop()?,
                    earlier: entries,
                    editor,
                })
            },
        );
        let cursor = &self.attempt.cursor;
        let has_changed =
            !Rc::ptr_eq(&before.cursor.story, &cursor.story) || before.cursor.moment != cursor.moment;
        if has_changed {
            let viewport = self.layout.variant_viewport(1).0;
            cursor.animate(&mut clip, viewport, lang);
            if let Some(cursor) = self.revealed_cursor() {
                cursor.append_static_drawing(&mut clip, viewport, lang);
            }
            self.history
                .push(ChangeName::Action, (before, self.prospect.take()), 0);
            self.search = None;
        }
        self.turn_json(clip, has_changed, output)
    }

    /// Undoes the latest move or wait.
    pub fn undo(&mut self) -> String {
        let current = (self.attempt.clone(), self.prospect.take());
        // Once the history is used up, only the initial state is left.
        let earlier = self.history.undo(current, 0).map(|(earlier, _)| earlier);
        (self.attempt, self.prospect) = earlier.unwrap_or_else(|| (self.initial.clone(), None));
        self.search = None;
        self.view(None)
    }

    /// Returns to the initial state.
    pub fn reset(&mut self) -> String {
        self.history = UndoHistory::default();
        self.undo()
    }

    /// Continues the search for a solution from the current state by one simulation. Once the search has ended, returns
    /// an `Outlook` as JSON.
    pub fn search(&mut self) -> Option<String> {
        if let Some(outlook) = self.outlook() {
            self.search = None;
            return serde_json::to_string(&outlook).ok();
        }
        let search = self
            .search
            .get_or_insert_with(|| ProspectSearch::new(&self.attempt));
        self.prospect = search.step(&self.attempt);
        None
    }

    fn is_at_start(&self) -> bool {
        let (current, initial) = (&self.attempt.cursor, &self.initial.cursor);
        Rc::ptr_eq(&current.story, &initial.story) && current.moment == initial.moment
    }

    /// The current state with its causes drawn, if it solves an incident.
    fn revealed_cursor(&self) -> Option<Cursor> {
        let attempt = &self.attempt;
        if !attempt.challenge.is_incident || !attempt.is_solved() {
            return None;
        }
        let mut draft = ScenarioDraft::clone(&attempt.cursor.draft);
        draft.appearance.conceals_causes = false;
        let cursor = Cursor::start(draft).ok()?;
        Some(Cursor {
            moment: attempt.cursor.moment,
            ..cursor
        })
    }

    /// `None` if it takes a search that has not ended.
    fn outlook(&self) -> Option<Outlook> {
        let (attempt, language, mut outlook) = (&self.attempt, &self.language, Outlook::default());
        if self.is_at_start() || attempt.is_solved() || !attempt.challenge.settings.is_empty() {
            return Some(outlook);
        } else if attempt.is_lost() {
            outlook.lost = true;
            return Some(outlook);
        }
        match self.prospect.as_ref()? {
            Prospect::Solvable(inputs) => outlook.solution = Some(attempt.describe_inputs(inputs, language)),
            Prospect::DeadEnd => {
                let text = tr!(language.generated_text_lang, lesson_feedback_dead_end);
                outlook.message = Some(language.replaceable_text(text, Some("deadEnd"), None));
                outlook.lost = true;
            }
            Prospect::Unknown => {}
        }
        Some(outlook)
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
        let previous = self.history.previous();
        let turn = Turn {
            clip,
            seconds: attempt.now().0 as f64 / 1e9,
            goals,
            solved: attempt.is_solved(),
            can_undo: !self.is_at_start(),
            moves: attempt.offered_moves(language),
            message: previous
                .and_then(|(previous, _)| feedback(attempt, previous, &self.wrong_solutions, language)),
            output,
            outlook: self.outlook(),
        };
        serde_json::to_string(&turn).unwrap_or_default()
    }
}
