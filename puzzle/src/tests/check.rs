//! Tests of Check: the hazards, the verdicts on programs that only look right, and the replay of a fix.

use super::levels::failed_checks;
use super::{built_in_puzzles, puzzle_text, read_level, sample, source, split_lines};
use crate::failure::Failure;
use crate::game::Game;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Line, Program, ReadSource, Statement};
use crate::search::{Scope, Search, SearchResult, Verdict};
use crate::view::Outcome;
use crate::{Puzzle, Viewport, captions, order};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

pub(super) const VIEWPORT: Viewport = Viewport {
    width: 805.0,
    height: Some(480.0),
};
const READ_DB: &str = "db = cache.Get(orders)\nif db is missing: return\n";

fn repository_file(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// A released puzzle, which has no `check` field.
fn released_puzzle(name: &str) -> String {
    repository_file(&format!("tests/compat/b0935944/puzzles/{name}.yaml"))
}

pub(super) fn search(level: &Rc<Level>, program: &Program, scope: Scope) -> Verdict {
    Search::new(
        level.clone(),
        program.clone(),
        level.initial_state.clone(),
        scope,
        Lang::En,
    )
    .finish()
}

fn check(text: &str, program: &str) -> Verdict {
    let level = read_level(text);
    search(
        &level,
        &level.vocabulary.parse_text(program, "").unwrap(),
        Scope::Check(None),
    )
}

#[test]
fn the_verdict_says_whether_the_bug_of_the_puzzle_is_gone() {
    let level = read_level(&puzzle_text(2));
    let verdict = |index: usize| {
        let verdict = search(&level, &level.wrong_fixes[index].1, Scope::Check(None));
        format!("{} {}", verdict.heading, verdict.message)
    };
    assert_eq!(
        verdict(0),
        "This program can still fail. The Database is gone, but its bucket stays forever."
    );
    assert_eq!(
        verdict(1),
        "The puzzle's failure no longer happens in Break it, but this program has another bug. \
         The deletion of the Database never finishes."
    );
    assert_eq!(
        verdict(2),
        "This holds in Break it, but the same failure has another cause. \
         The Database is gone, but its bucket stays forever. This order includes a crash."
    );
    assert_eq!(
        check(&puzzle_text(2), "if db is Terminating: return").heading,
        "This program can still fail."
    );
}

#[test]
fn hazards_are_searched_only_if_the_author_lists_them() {
    let text = released_puzzle("04-foreground");
    let with = |hazards: &str| {
        check(
            &text.replace("  goal:", &format!("  check: [{hazards}]\n  goal:")),
            "return",
        )
    };
    assert_eq!(check(&text, "return").result, SearchResult::NoFailure);
    assert_eq!(with("crash, secondFinalizer").result, SearchResult::NoFailure);
    assert_eq!(with("emptyStart").moves[0], Move::StartEmpty);
    assert!(with("deleteChild").moves.contains(&Move::DeleteChild));
    let inapplicable = text.replace("  goal:", "  check: [crash, cloudError]\n  goal:");
    let message = Level::read(source(&inapplicable))
        .err()
        .unwrap()
        .describe(Lang::En);
    assert!(
        message.contains("puzzle.check[1]") && message.contains("puzzle.bucket"),
        "{message}"
    );
}

#[test]
fn a_failing_order_has_only_the_hazards_that_it_needs() {
    let level = read_level(&puzzle_text(7));
    let hazards = |index: usize| {
        let message = search(&level, &level.wrong_fixes[index].1, Scope::Check(None)).message;
        message.split("This order includes ").nth(1).map(str::to_owned)
    };
    assert_eq!(
        hazards(2).unwrap(),
        "someone else's ClusterRole with the same name."
    );
    assert_eq!(hazards(3), None);
}

#[test]
fn a_lost_response_repeats_a_call_that_is_not_idempotent() {
    let text = released_puzzle("06-duplicate-buckets").replace("actions: [delete]", "check: [lostResponse]");
    let program = "db = api.Get(orders)\nif db.status.bucket is empty:\n  cloud.Create(bucket)\n  api.UpdateStatus(db, bucket)";
    assert_eq!(
        check(&text, program).message,
        "One Database has two buckets. This order includes a lost response."
    );
}

#[test]
fn an_object_that_is_created_again_needs_a_child_of_its_own() {
    let level = read_level(&puzzle_text(5));
    let game = Game {
        level: &level,
        program: &level.fixes[0],
    };
    let mut state = level.initial_state.clone();
    let uids = |state: &crate::state::State| {
        let child = state.stored_child(&level.cluster).unwrap();
        (
            state.api.get(&level.cluster.object_key).unwrap().meta.uid,
            child.meta.owner_references[0].uid,
        )
    };
    for next_move in [
        [Move::Run; 6].as_slice(),
        &[
            Move::Deliver,
            Move::PerformAction,
            Move::PerformAction,
            Move::Recreate,
        ],
    ]
    .concat()
    {
        game.apply(&mut state, next_move).unwrap();
    }
    assert_ne!(uids(&state).0, uids(&state).1);
    while let Some(next_move) = game.fair_move(&state) {
        game.apply(&mut state, next_move);
    }
    assert_eq!(uids(&state).0, uids(&state).1);
}

#[test]
fn an_event_can_arrive_between_the_queue_and_the_first_line() {
    let program = "if db is not Terminating: return\nchild = cache.Find(Secret)\nif child exists:\n  \
                   api.Delete(Secret, byName)\napi.Update(db, remove finalizer)";
    let verdict = check(
        &released_puzzle("03-second-cleanup"),
        &[READ_DB, program].concat(),
    );
    assert_eq!(
        verdict.message,
        "The operator deletes a Secret that belongs to someone else."
    );
}

#[test]
fn an_idle_line_changes_no_verdict() {
    let idle_line = Line {
        statement: Statement::Get(ReadSource::Cache),
        nested: false,
    };
    for text in sample(built_in_puzzles(), 5) {
        let level = read_level(&text);
        let wrong_fixes = level
            .wrong_fixes
            .iter()
            .map(|(failure, program)| (Some(*failure), program));
        let fixes = level.fixes.iter().map(|program| (None, program));
        for (failure, program) in wrong_fixes
            .chain(fixes)
            .chain([(level.spec.goal, &level.program)])
        {
            // No line uses the result of either read.
            let padded = Program([&[idle_line], &program.0[..], &[idle_line]].concat());
            for scope in [
                Scope::Offered(None),
                Scope::Offered(failure),
                Scope::Check(failure),
            ] {
                let [plain, padded] = [program, &padded].map(|program| search(&level, program, scope).result);
                assert_eq!(plain, padded, "{:#?}", level.vocabulary.program_lines(program));
            }
        }
    }
}

#[test]
fn the_guard_against_terminating_holds_with_separate_watches() {
    let text = released_puzzle("04-foreground").replace("  goal:", "  separateWatches: true\n  goal:");
    let level = read_level(&text);
    for fix in &level.fixes {
        assert_eq!(
            search(&level, fix, Scope::Check(None)).result,
            SearchResult::NoFailure
        );
    }
    let verdict = search(
        &level,
        &level.program,
        Scope::Offered(Some(Failure::RecreatedChild)),
    );
    assert_eq!(verdict.result, SearchResult::FailureFound);
}

#[test]
fn the_line_that_the_palette_lacks_is_named() {
    let guard = "        if db lacks the finalizer: return\n        cloud.Delete(bucket)\n        api.Update";
    let text = released_puzzle("02-early-removal").replacen(
        "        cloud.Delete(bucket)\n        api.Update",
        guard,
        1,
    );
    let failures = failed_checks(&text);
    assert!(
        failures[0].contains("cannot add `if db lacks the finalizer: return`"),
        "{failures:?}"
    );
}

#[test]
fn the_search_finds_the_bugs_of_public_reports() {
    for name in ["helm-218", "dynamo-8204", "kruise-392", "grafana-2870"] {
        let text = repository_file(&format!("tests/puzzles/{name}.yaml"));
        assert!(read_level(&text).spec.goal.is_some());
        assert_eq!(failed_checks(&text), [""; 0], "{name}");
    }
}

#[test]
fn every_wrong_fix_is_replayed_to_its_failure() {
    for text in sample(built_in_puzzles(), 3) {
        let (level, puzzle) = (read_level(&text), Puzzle::read(source(&text), "en").unwrap());
        for (failure, program) in &level.wrong_fixes {
            let verdict = search(&level, program, Scope::Check(Some(*failure)));
            assert!(
                verdict
                    .message
                    .starts_with(&captions::failure_message(&level, *failure, Lang::En))
            );
            let lines = level.vocabulary.program_lines(program);
            for count in 0..=verdict.moves.len() {
                let (played, rest) = verdict.moves.split_at(count);
                let turn = puzzle.play(&lines, played, VIEWPORT).unwrap();
                // Only a cycle is played after the failure.
                let is_cycle = failure.is_lack_of_progress()
                    && rest.iter().all(|next_move| next_move.hazard().is_none());
                match turn.outcome {
                    Outcome::GoalReached => assert!(rest.is_empty() || is_cycle, "{lines:#?}"),
                    _ => assert!(!rest.is_empty(), "{lines:#?}"),
                }
                assert!(!turn.caption.is_empty());
            }
        }
    }
}

#[test]
fn a_fix_replays_the_faults_and_actions_of_the_breaking_order() {
    let others = |moves: &[Move]| {
        Vec::from_iter(
            moves
                .iter()
                .copied()
                .filter(|m| matches!(m, Move::PerformAction | Move::Crash | Move::FailCloudCall)),
        )
    };
    for text in built_in_puzzles() {
        let level = read_level(&text);
        let breaking_order = search(&level, &level.program, Scope::Offered(level.spec.goal)).moves;
        for program in &level.fixes {
            let (game, mut state) = (
                Game {
                    level: &level,
                    program,
                },
                level.initial_state.clone(),
            );
            let moves = order::adapt(game, &breaking_order);
            assert!(
                others(&moves).starts_with(&others(&breaking_order)),
                "{breaking_order:?} {moves:?}"
            );
            for next_move in moves {
                game.apply(&mut state, next_move).unwrap();
            }
            let is_clean = state.api.get(&level.cluster.object_key).is_none()
                && state.stored_child(&level.cluster).is_none();
            assert!(state.failure.is_none() && is_clean && state.buckets.is_empty());
        }
    }
}

#[test]
fn one_move_runs_to_the_next_call() {
    let puzzle = Puzzle::read(source(&puzzle_text(6)), "en").unwrap();
    let program = split_lines(&read_level(&puzzle_text(6)).spec.program);
    let play = |moves: &[Move]| puzzle.play(&program, moves, VIEWPORT).unwrap();
    assert_eq!(
        play(&[Move::Dequeue]).possible_moves[0],
        (Move::RunToCall, "Run lines 1 to 3".to_owned())
    );
    let turn = play(&[Move::Dequeue, Move::RunToCall]);
    assert_eq!(
        turn.caption,
        "Line 1 reads the Database from the cache. Line 3 finds that db is not Terminating."
    );
    assert_eq!(turn.possible_moves[0].1, "Run lines 7 to 8");
}
