//! Checks a puzzle for its author: the initial program can fail, the listed fixes never fail, and the listed wrong fixes
//! can fail.

use crate::captions;
use crate::failure::Failure;
use crate::game::Game;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Program, Statement};
use crate::report::MoveEvent;
use crate::search::{Scope, Search, SearchResult, Verdict};
use crate::syntax::is_same_variant;
use crate::trace::trace;
use kubeloupe_figures::lesson::{Check, LessonError};
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::internal::locate;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::rc::Rc;

/// The player UI has space for this many move buttons.
const MAX_MOVE_BUTTONS: usize = 4;

/// Checks a puzzle file, and returns its title and the results. With `include_runs`, the result also has `runs`: the API
/// requests of each checked sequence of moves.
pub fn review(source: Source<'_>, lang: Lang, include_runs: bool) -> Result<Value, LessonError> {
    let level = Rc::new(Level::read(source)?);
    let mut reviewer = Reviewer {
        level: &level,
        source,
        lang,
        checks: Vec::new(),
        max_branching: 0,
    };
    let failing_moves =
        reviewer.check_fails("puzzle.program", &level.program, level.spec.goal, Scope::Offered);
    let mut runs = vec![("puzzle.program".to_owned(), &level.program, failing_moves.clone())];
    for (index, (failure, program)) in level.wrong_fixes.iter().enumerate() {
        let field = format!("puzzle.wrongFixes[{index}]");
        let moves = reviewer.check_fails(&field, program, Some(*failure), Scope::Check);
        runs.push((field, program, moves));
    }
    for (index, program) in level.fixes.iter().enumerate() {
        let field = format!("puzzle.fixes[{index}]");
        reviewer.check_never_fails(&field, program);
        // The moves that make the initial program fail may never lead a fix to its cleanup, so also run the fix without them.
        runs.push((format!("{field} (fair order)"), program, Vec::new()));
        runs.push((field, program, failing_moves.clone()));
    }
    if level.fixes.is_empty() {
        reviewer.add_check(false, "puzzle.fixes", tr!(lang, check_no_fix).to_owned());
    }
    if reviewer.max_branching > MAX_MOVE_BUTTONS {
        let message = tr!(
            lang,
            check_too_many_moves,
            count = reviewer.max_branching,
            max = MAX_MOVE_BUTTONS
        );
        reviewer.add_check(false, "puzzle.actions", message);
    }
    let mut report =
        json!({ "title": level.spec.title.plain(lang), "checks": reviewer.checks, "warnings": [] });
    if include_runs {
        let traces = runs.iter().map(|(field, program, moves)| {
            trace(
                Game {
                    level: &level,
                    program,
                },
                field,
                moves,
            )
        });
        report["runs"] = traces.collect();
    }
    Ok(report)
}

struct Reviewer<'a> {
    level: &'a Rc<Level>,
    source: Source<'a>,
    lang: Lang,
    checks: Vec<Check>,
    /// The largest number of possible moves in any searched state.
    max_branching: usize,
}

impl Reviewer<'_> {
    fn add_check(&mut self, ok: bool, field: &str, message: String) {
        let line = locate(self.source, field).line;
        self.checks.push(Check {
            ok,
            field: field.to_owned(),
            line,
            message,
        });
    }

    fn search(&mut self, program: &Program, scope: Scope) -> Verdict {
        let level = self.level;
        let mut search = Search::new(
            level.clone(),
            program.clone(),
            level.initial_state.clone(),
            scope,
            self.lang,
        );
        let verdict = search.finish();
        self.max_branching = self.max_branching.max(search.max_branching);
        verdict
    }

    /// Checks that `program` can fail, and returns a sequence of moves that causes the failure.
    fn check_fails(
        &mut self,
        field: &str,
        program: &Program,
        goal: Option<Failure>,
        scope: fn(Option<Failure>) -> Scope,
    ) -> Vec<Move> {
        let (verdict, lang) = (self.search(program, scope(goal)), self.lang);
        let message = match goal.filter(|_| verdict.result == SearchResult::NoFailure) {
            Some(goal) => {
                let any_failure_verdict = self.search(program, scope(None));
                let actual_message = match any_failure_verdict.result {
                    SearchResult::NoFailure => tr!(lang, check_no_failure).to_owned(),
                    _ => tr!(lang, check_other_failure, failure = any_failure_verdict.message),
                };
                let goal_message = captions::failure_message(self.level, goal, lang);
                captions::join_sentences(
                    &[
                        tr!(lang, check_goal_unreachable, failure = goal_message),
                        actual_message,
                    ],
                    lang,
                )
            }
            None => self.describe_verdict(program, &verdict),
        };
        self.add_check(verdict.result == SearchResult::FailureFound, field, message);
        verdict.moves
    }

    fn check_never_fails(&mut self, field: &str, program: &Program) {
        let verdict = self.search(program, Scope::Check(None));
        let never_fails = verdict.result == SearchResult::NoFailure;
        match self.unavailable_statement(program).filter(|_| never_fails) {
            Some(statement) => {
                let line = self.level.vocabulary.statement_text(statement);
                self.add_check(false, field, tr!(self.lang, check_not_in_palette, line = line));
            }
            None => self.add_check(never_fails, field, self.describe_verdict(program, &verdict)),
        }
    }

    /// Finds a statement of `fix` that is neither in the initial program nor among those that the learner can add (the
    /// palette).
    fn unavailable_statement(&self, fix: &Program) -> Option<Statement> {
        let statements = |program: &Program| Vec::from_iter(program.0.iter().map(|line| line.statement));
        let (mut needed, mut unused) = (statements(fix), statements(&self.level.program));
        // Unchanged lines are matched first, so that the result is a line that the program lacks.
        for matches in [|first, second| first == second, is_same_variant] {
            needed.retain(|&statement| {
                let index = unused.iter().position(|&other| matches(other, statement));
                index.map(|index| unused.remove(index)).is_none()
            });
        }
        let is_in_palette = |statement| {
            self.level
                .palette
                .iter()
                .any(|&other| is_same_variant(other, statement))
        };
        needed.into_iter().find(|&statement| !is_in_palette(statement))
    }

    /// The verdict's message, followed by its moves.
    fn describe_verdict(&self, program: &Program, verdict: &Verdict) -> String {
        if verdict.moves.is_empty() {
            return verdict.message.clone();
        }
        let (game, lang) = (
            Game {
                level: self.level,
                program,
            },
            self.lang,
        );
        let (mut state, mut steps, mut line_labels) =
            (self.level.initial_state.clone(), Vec::new(), Vec::new());
        for (index, &next_move) in verdict.moves.iter().enumerate() {
            let label = captions::move_label(game, &state, next_move, lang);
            let Some(report) = game.apply(&mut state, next_move) else {
                break;
            };
            match report.event {
                MoveEvent::LineRan {
                    line, later_lines, ..
                } if next_move == Move::RunToCall => {
                    line_labels.push(match report.call.filter(|call| !call.response.is_success()) {
                        Some(call) => format!("{} ({})", line + 1, captions::status_text(&call.response)),
                        None => (line + 1).to_string(),
                    });
                    line_labels.extend(later_lines.iter().map(|(line, _)| (line + 1).to_string()));
                    // Consecutive program lines are joined into one step.
                    if verdict.moves.get(index + 1) != Some(&Move::RunToCall) {
                        steps.push(tr!(
                            lang,
                            check_step_run_lines,
                            lines = std::mem::take(&mut line_labels).join(", ")
                        ));
                    }
                }
                _ => steps.push(label),
            }
        }
        let (failure, count) = (&verdict.message, verdict.moves.len());
        tr!(
            lang,
            check_shortest_sequence,
            failure = failure,
            count = count,
            steps = steps.join(" → ")
        )
    }
}
