//! Checks a puzzle for its author: the level can be broken, its fixes hold, and its wrong fixes fail.

use crate::captions;
use crate::failure::Failure;
use crate::level::Level;
use crate::moves::Game;
use crate::program::Program;
use crate::search::{Search, SearchResult};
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

/// The title and the checks. With `with_runs`, the result also has the requests of each checked order.
pub fn review(source: Source<'_>, lang: Lang, with_runs: bool) -> Result<Value, LessonError> {
    let level = Rc::new(Level::read(source)?);
    let (mut checks, mut runs, mut most_moves) = (Vec::new(), Vec::new(), 0);
    let mut check = |ok, field: &str, message| {
        checks.push(Check {
            ok,
            field: field.to_owned(),
            line: locate(source, field).line,
            message,
        });
    };
    let mut search = |program: &Program, wanted: Option<Failure>| {
        let mut search = Search::new(level.clone(), program.clone(), level.start.clone(), wanted, lang);
        let verdict = search.finish();
        most_moves = most_moves.max(search.most_moves);
        verdict
    };
    let mut record = |field: &str, program, moves: &[_]| {
        runs.extend(with_runs.then(|| {
            trace(
                Game {
                    level: &level,
                    program,
                },
                field,
                moves,
            )
        }));
    };
    let wrong_fixes = level.wrong_fixes.iter().enumerate();
    let wrong_fixes = wrong_fixes
        .map(|(index, (failure, program))| (format!("puzzle.wrongFixes[{index}]"), program, Some(*failure)));
    let mut original_order = None;
    for (field, program, wanted) in [("puzzle.program".to_owned(), &level.program, level.spec.goal)]
        .into_iter()
        .chain(wrong_fixes)
    {
        let verdict = search(program, wanted);
        let message = match (verdict.result, wanted) {
            (SearchResult::Fails, _) => tr!(
                lang,
                check_breaks,
                moves = verdict.moves.len(),
                failure = verdict.message
            ),
            (SearchResult::Holds, Some(wanted)) => {
                let (wanted, other) = (captions::failure(&level, wanted, lang), search(program, None));
                let found = match other.result {
                    SearchResult::Fails => tr!(lang, check_other_failure, failure = other.message),
                    _ => other.message,
                };
                captions::join(&[tr!(lang, check_does_not_break, failure = wanted), found], lang)
            }
            _ => verdict.message,
        };
        check(verdict.result == SearchResult::Fails, &field, message);
        record(&field, program, &verdict.moves);
        original_order.get_or_insert(verdict.moves);
    }
    for (index, program) in level.fixes.iter().enumerate() {
        let (field, verdict) = (format!("puzzle.fixes[{index}]"), search(program, None));
        let in_program = |statement| {
            level
                .program
                .0
                .iter()
                .filter(|line| is_same_form(line.statement, statement))
                .count()
        };
        let missing = program.0.iter().map(|line| line.statement).find(|&statement| {
            let needed = program
                .0
                .iter()
                .filter(|line| is_same_form(line.statement, statement))
                .count();
            needed > in_program(statement)
                && !level
                    .palette
                    .iter()
                    .any(|&offered| is_same_form(offered, statement))
        });
        let ok = verdict.result == SearchResult::Holds && missing.is_none();
        let message = match (verdict.result, missing) {
            (SearchResult::Fails, _) => {
                let game = Game {
                    level: &level,
                    program,
                };
                let mut state = level.start.clone();
                let mut play = |&one| {
                    let label = captions::label(game, &state, one, lang);
                    game.apply(&mut state, one);
                    label
                };
                let order = verdict
                    .moves
                    .iter()
                    .map(&mut play)
                    .collect::<Vec<_>>()
                    .join(" → ");
                tr!(lang, check_fix_fails, failure = verdict.message, order = order)
            }
            (SearchResult::Holds, Some(statement)) => tr!(
                lang,
                check_not_in_palette,
                line = level.vocabulary.text(statement)
            ),
            _ => verdict.message,
        };
        check(ok, &field, message);
        record(&field, program, original_order.as_deref().unwrap_or_default());
    }
    if level.fixes.is_empty() {
        check(false, "puzzle.fixes", tr!(lang, check_no_fix).to_owned());
    }
    if most_moves > MAX_OFFERS {
        check(
            false,
            "puzzle.actions",
            tr!(lang, check_too_many_moves, count = most_moves, max = MAX_OFFERS),
        );
    }
    let mut report = json!({ "title": level.spec.title.plain(lang), "checks": checks, "warnings": [] });
    if with_runs {
        report["runs"] = runs.into();
    }
    Ok(report)
}
