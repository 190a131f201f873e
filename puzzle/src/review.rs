//! Checks a puzzle for its author: the level can be broken, its fixes hold, and its wrong fixes fail.

use crate::captions;
use crate::failure::Failure;
use crate::level::Level;
use crate::moves::{Game, Move};
use crate::program::{Program, Statement};
use crate::report::Event;
use crate::search::{Search, SearchResult, Verdict};
use crate::syntax::is_same_form;
use crate::trace::trace;
use kubeloupe_engine::lesson::{Check, LessonError};
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::locate;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::rc::Rc;

/// The player has room for this many buttons.
const MAX_OFFERS: usize = 4;

/// Checks a puzzle file, and returns its title and the results. `with_runs` adds the requests of each checked order.
pub fn review(source: Source<'_>, lang: Lang, with_runs: bool) -> Result<Value, LessonError> {
    let level = Rc::new(Level::read(source)?);
    let mut reviewer = Reviewer {
        level: &level,
        source,
        lang,
        checks: Vec::new(),
        most_moves: 0,
    };
    let order = reviewer.check_breaks("puzzle.program", &level.program, level.spec.goal);
    let mut runs = vec![("puzzle.program".to_owned(), &level.program, order.clone())];
    for (index, (failure, program)) in level.wrong_fixes.iter().enumerate() {
        let field = format!("puzzle.wrongFixes[{index}]");
        let order = reviewer.check_breaks(&field, program, Some(*failure));
        runs.push((field, program, order));
    }
    for (index, program) in level.fixes.iter().enumerate() {
        let field = format!("puzzle.fixes[{index}]");
        reviewer.check_holds(&field, program);
        // In the level's failing order, a fix may never reach its cleanup.
        runs.push((format!("{field} (fair order)"), program, Vec::new()));
        runs.push((field, program, order.clone()));
    }
    if level.fixes.is_empty() {
        reviewer.add(false, "puzzle.fixes", tr!(lang, check_no_fix).to_owned());
    }
    if reviewer.most_moves > MAX_OFFERS {
        let message = tr!(
            lang,
            check_too_many_moves,
            count = reviewer.most_moves,
            max = MAX_OFFERS
        );
        reviewer.add(false, "puzzle.actions", message);
    }
    let mut report =
        json!({ "title": level.spec.title.plain(lang), "checks": reviewer.checks, "warnings": [] });
    if with_runs {
        let traces = runs.iter().map(|(field, program, order)| {
            trace(
                Game {
                    level: &level,
                    program,
                },
                field,
                order,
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
    /// The largest number of moves that any searched state offered.
    most_moves: usize,
}

impl Reviewer<'_> {
    fn add(&mut self, ok: bool, field: &str, message: String) {
        let line = locate(self.source, field).line;
        self.checks.push(Check {
            ok,
            field: field.to_owned(),
            line,
            message,
        });
    }

    fn search(&mut self, program: &Program, wanted: Option<Failure>) -> Verdict {
        let level = self.level;
        let mut search = Search::new(
            level.clone(),
            program.clone(),
            level.start.clone(),
            wanted,
            self.lang,
        );
        let verdict = search.finish();
        self.most_moves = self.most_moves.max(search.most_moves);
        verdict
    }

    /// Returns the shortest order that causes the failure.
    fn check_breaks(&mut self, field: &str, program: &Program, wanted: Option<Failure>) -> Vec<Move> {
        let (verdict, lang) = (self.search(program, wanted), self.lang);
        let message = match wanted.filter(|_| verdict.result == SearchResult::Holds) {
            Some(wanted) => {
                let other = self.search(program, None);
                let instead = match other.result {
                    SearchResult::Holds => tr!(lang, check_no_failure).to_owned(),
                    _ => tr!(lang, check_other_failure, failure = other.message),
                };
                let wanted = captions::failure(self.level, wanted, lang);
                captions::join(
                    &[tr!(lang, check_does_not_break, failure = wanted), instead],
                    lang,
                )
            }
            None => self.describe(program, &verdict),
        };
        self.add(verdict.result == SearchResult::Fails, field, message);
        verdict.moves
    }

    fn check_holds(&mut self, field: &str, program: &Program) {
        let verdict = self.search(program, None);
        let holds = verdict.result == SearchResult::Holds;
        match self.unavailable_line(program).filter(|_| holds) {
            Some(statement) => {
                let line = self.level.vocabulary.text(statement);
                self.add(false, field, tr!(self.lang, check_not_in_palette, line = line));
            }
            None => self.add(holds, field, self.describe(program, &verdict)),
        }
    }

    /// A line of a fix that the learner gets neither from the level's program nor from the palette.
    fn unavailable_line(&self, fix: &Program) -> Option<Statement> {
        fix.0.iter().map(|line| line.statement).find(|&statement| {
            let is_alike = |other: &Statement| is_same_form(*other, statement);
            let count = |program: &Program| program.0.iter().filter(|line| is_alike(&line.statement)).count();
            count(fix) > count(&self.level.program) && !self.level.palette.iter().any(is_alike)
        })
    }

    /// The verdict's message, followed by its order.
    fn describe(&self, program: &Program, verdict: &Verdict) -> String {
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
        let (mut state, mut steps, mut lines) = (self.level.start.clone(), Vec::new(), Vec::new());
        for (index, &one) in verdict.moves.iter().enumerate() {
            let label = captions::label(game, &state, one, lang);
            let Some(report) = game.apply(&mut state, one) else {
                break;
            };
            match report.event {
                Event::Ran { line, .. } if one == Move::Run => {
                    lines.push(match report.call.filter(|call| !call.response.is_success()) {
                        Some(call) => format!("{} ({})", line + 1, captions::status(&call.response)),
                        None => (line + 1).to_string(),
                    });
                    // Consecutive lines are one entry.
                    if verdict.moves.get(index + 1) != Some(&Move::Run) {
                        steps.push(tr!(
                            lang,
                            check_lines,
                            lines = std::mem::take(&mut lines).join(", ")
                        ));
                    }
                }
                Event::Delivered(change, resource) => {
                    let (kind, change) = (
                        self.level.cluster.kind(resource.object.key()),
                        captions::change(change),
                    );
                    steps.push(tr!(lang, check_delivery, kind = kind, change = change));
                }
                _ => steps.push(label),
            }
        }
        let (failure, count) = (&verdict.message, verdict.moves.len());
        tr!(
            lang,
            check_order,
            failure = failure,
            count = count,
            order = steps.join(" → ")
        )
    }
}
