//! The built-in puzzles, and the checks of `kubeloupe run`.

use super::{built_in_puzzles, puzzle_text, read_level, source};
use crate::failure::Failure;
use crate::review;
use crate::search::{Scope, Search};
use kubeloupe_formats::text::Lang;

pub(super) fn failed_checks(text: &str) -> Vec<String> {
    let report = review(source(text), Lang::En, false).unwrap();
    let failures = report["checks"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|check| check["ok"] == false);
    failures
        .map(|check| {
            format!(
                "{}: {}",
                check["field"].as_str().unwrap(),
                check["message"].as_str().unwrap()
            )
        })
        .collect()
}

#[test]
fn every_built_in_puzzle_passes_its_checks() {
    for text in built_in_puzzles() {
        assert_eq!(failed_checks(&text), [""; 0], "{text}");
        let level = read_level(&text);
        assert!(level.spec.goal.is_none() || level.wrong_fixes.len() >= 2 && level.spec.rule.is_some());
        assert_ne!(level.spec.title.plain(Lang::En), level.spec.title.plain(Lang::Zh));
    }
}

#[test]
fn each_goal_takes_the_expected_number_of_moves() {
    use Failure::*;
    let expected = [
        (LeakedBucket, 4),
        (LeakedBucket, 6),
        (ForeignDeletion, 10),
        (RecreatedChild, 14),
        (DuplicateChildren, 10),
        (DuplicateBuckets, 9),
        (LeakedChild, 4),
        (DroppedFinalizer, 4),
    ];
    for (text, (goal, move_count)) in built_in_puzzles().iter().zip(expected) {
        let level = read_level(text);
        assert_eq!(level.spec.goal, Some(goal));
        let mut search = Search::new(
            level.clone(),
            level.program.clone(),
            level.initial_state.clone(),
            Scope::Offered(Some(goal)),
            Lang::En,
        );
        assert_eq!(search.finish().moves.len(), move_count, "{goal:?}");
    }
}

#[test]
fn a_goal_that_cannot_be_reached_is_reported_with_the_actual_failure() {
    let failures = failed_checks(&puzzle_text(1).replace("goal: leakedBucket", "goal: stuck"));
    assert_eq!(
        failures,
        [
            "puzzle.program: No order causes this failure: “The deletion of the Database never finishes.” \
          The shortest failure is this one: “The Database is gone, but its bucket stays forever.”"
        ]
    );
}

#[test]
fn a_fix_that_fails_is_reported_with_its_moves() {
    let failures =
        failed_checks(&puzzle_text(2).replacen("        api.Update(db, remove finalizer)\n", "", 1));
    assert_eq!(failures.len(), 1);
    assert!(
        failures[0].starts_with("puzzle.fixes[0]: The deletion of the Database never finishes."),
        "{failures:?}"
    );
    assert!(
        failures[0].contains(
            "kubectl delete database orders → Deliver Database MODIFIED → Start a reconcile → Run program lines 1, 2, 3"
        ),
        "{failures:?}"
    );
}

#[test]
fn a_fix_must_be_possible_with_the_palette() {
    let failures = failed_checks(&puzzle_text(3).replace("    - child = cache.Find(Secret)\n", ""));
    assert_eq!(failures.len(), 1);
    assert!(
        failures[0].contains("cannot add `child = api.Find(Secret)`"),
        "{failures:?}"
    );
}

#[test]
fn a_level_must_not_offer_more_than_four_moves() {
    let failures = failed_checks(
        &puzzle_text(4).replace("[deleteForeground]", "[deleteForeground, edit]\n  fault: crash"),
    );
    assert!(
        failures
            .iter()
            .any(|check| check.starts_with("puzzle.actions: Some states offer 5 moves")),
        "{failures:?}"
    );
}

#[test]
fn the_example_in_the_guide_passes() {
    let guide = include_str!("../../../docs/puzzles.md");
    let example = guide
        .split("```yaml\n")
        .nth(1)
        .unwrap()
        .split("```")
        .next()
        .unwrap();
    assert_eq!(failed_checks(example), [""; 0]);
}
