//! Tests of the verdicts and replays for the programs in `programs.yaml`.

use super::check::{VIEWPORT, search};
use super::{puzzle_text, read_level, source, split_lines};
use crate::Puzzle;
use crate::failure::Failure;
use crate::search::{Scope, SearchResult, Verdict};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use serde::Deserialize;

#[derive(Deserialize)]
struct Case {
    puzzle: usize,
    cause: Option<String>,
    program: String,
}

fn cases() -> Vec<Case> {
    let tree = read_tree(source(include_str!("programs.yaml")), Limits::default()).unwrap();
    Vec::deserialize(&tree["programs"]).unwrap()
}

fn check(text: &str, case: &Case, goal: Option<Failure>) -> Verdict {
    let level = read_level(text);
    search(
        &level,
        &level.vocabulary.parse_text(&case.program, "").unwrap(),
        Scope::Check(goal),
    )
}

#[test]
fn right_programs_hold_and_replays_end_at_the_cause_without_a_fault() {
    for case in cases() {
        let (text, lines) = (puzzle_text(case.puzzle), split_lines(&case.program));
        let Verdict {
            result,
            moves,
            message,
            ..
        } = check(&text, &case, None);
        let Some(cause) = &case.cause else {
            assert_eq!(result, SearchResult::NoFailure, "{message} {lines:#?}");
            continue;
        };
        assert_eq!(result, SearchResult::FailureFound, "{lines:#?}");
        assert!(
            moves.iter().all(|next_move| next_move.fault().is_none()),
            "{moves:?}"
        );
        let puzzle = Puzzle::read(source(&text), "en").unwrap();
        let caption = puzzle.play(&lines, &moves, VIEWPORT).unwrap().caption;
        assert!(caption.contains(cause), "{caption}");
    }
}

#[test]
fn a_file_that_lists_only_all_keeps_its_verdicts() {
    for case in &cases()[..3] {
        let text = puzzle_text(case.puzzle)
            .replace(", cloudRefusal, finalizerRemoved", "")
            .replace("requireStatus: true", "");
        assert_eq!(
            check(&text, case, None).result,
            SearchResult::NoFailure,
            "{}",
            case.program
        );
    }
}

#[test]
fn a_cleanup_without_a_finalizer_survives_a_crash_because_the_child_is_watched() {
    let case = cases().into_iter().find(|case| case.puzzle == 7).unwrap();
    let verdict = check(&puzzle_text(7), &case, Some(Failure::LeakedChild));
    assert_eq!(verdict.result, SearchResult::NoFailure);
}

#[test]
fn a_finalizer_that_is_added_only_once_leaks_after_a_user_removes_it() {
    let mut case = cases().into_iter().find(|case| case.puzzle == 6).unwrap();
    let (first_lines, _) = case.program.split_once("api.Update(db, add finalizer)").unwrap();
    let provision = "if db.status.bucket is empty:\n  api.Update(db, add finalizer)\n  cloud.Ensure(bucket)\n  api.UpdateStatus(db, bucket)\nrequeue";
    case.program = [first_lines, provision].concat();
    assert_eq!(
        check(&puzzle_text(6), &case, None).message,
        "The Database is gone, but its bucket stays forever. This order includes a user who removes the operator's finalizer."
    );
}
