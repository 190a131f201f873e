//! Tests of the search's verdicts, and of the key by which the search merges equivalent states.

use super::{built_in_puzzles, puzzle_text, read_level, sample, split_lines};
use crate::failure::Failure;
use crate::failure_detector::{FailureDetector, unfinished_work};
use crate::game::Game;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Line, Program, Statement};
use crate::search::{Scope, Search, SearchResult, Verdict};
use crate::state::State;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_core::{Map, Set};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

// Fragments from which the tests build programs for the first built-in puzzle.
const READ: &str = "db = cache.Get(orders)\nif db is missing: return\n";
const CLEAN_UP: &str =
    "if db is Terminating:\n  cloud.Delete(bucket)\n  api.Update(db, remove finalizer)\n  return\n";
const SET_UP: &str = "api.Update(db, add finalizer)\ncloud.Ensure(bucket)\n";

fn new_search(level: &Rc<Level>, program: &Program) -> Search {
    Search::new(
        level.clone(),
        program.clone(),
        level.initial_state.clone(),
        Scope::Offered(None),
        Lang::En,
    )
}

/// Searches the first built-in puzzle with the program that consists of `fragments`.
fn verdict_for(fragments: &[&str]) -> Verdict {
    let level = read_level(&puzzle_text(1));
    new_search(
        &level,
        &level
            .vocabulary
            .parse(&split_lines(&fragments.concat()), "")
            .unwrap(),
    )
    .finish()
}

#[test]
fn a_reconciler_that_never_creates_the_bucket_fails() {
    let expected = "The Database never gets its bucket.";
    assert_eq!(verdict_for(&[]).message, expected);
    assert_eq!(verdict_for(&[READ, CLEAN_UP]).message, expected);
    assert_eq!(verdict_for(&[READ, "requeue"]).message, expected);
}

#[test]
fn a_reconciler_that_blocks_the_deletion_fails() {
    let expected = "The deletion of the Database never finishes.";
    assert_eq!(verdict_for(&[READ, SET_UP]).message, expected);
    assert_eq!(
        verdict_for(&[READ, "if db is Terminating: requeue\n", SET_UP]).message,
        expected
    );
}

#[test]
fn early_cleanup_and_use_of_a_missing_object_fail() {
    let early_cleanup = verdict_for(&[READ, CLEAN_UP, "cloud.Delete(bucket)\n", SET_UP]);
    assert_eq!(
        early_cleanup.message,
        "The operator cleans up although the Database is not being deleted."
    );
    let missing_object = verdict_for(&["db = cache.Get(orders)\n", CLEAN_UP, SET_UP]);
    assert_eq!(
        missing_object.message,
        "A line uses db, which is missing or has not been read."
    );
}

#[test]
fn a_reconciler_that_never_settles_fails() {
    let endless_requeue = verdict_for(&[&READ.replace("return", "requeue"), CLEAN_UP, SET_UP]);
    assert!(
        endless_requeue.message.starts_with("The operator never settles"),
        "{}",
        endless_requeue.message
    );
    let level = read_level(&puzzle_text(4));
    let flapping_program = "app = api.Get(web)\nif app is missing: return\napi.Update(app, add finalizer)\napi.Update(app, remove finalizer)";
    let flapping = new_search(
        &level,
        &level
            .vocabulary
            .parse(&split_lines(flapping_program), "")
            .unwrap(),
    )
    .finish();
    assert!(
        flapping.message.starts_with("The operator never settles"),
        "{}",
        flapping.message
    );
}

#[test]
fn correct_fixes_that_are_not_listed_pass() {
    let live_read = READ.replace("cache", "api");
    let set_up_with_patch = SET_UP.replace("Update", "PatchWithLock");
    for fragments in [
        [READ, CLEAN_UP, SET_UP, "requeue"],
        [&live_read, CLEAN_UP, &set_up_with_patch, ""],
        [
            READ,
            "if db is not Terminating:\n  api.Update(db, add finalizer)\n  cloud.Ensure(bucket)\n",
            CLEAN_UP,
            "",
        ],
    ] {
        assert_eq!(
            verdict_for(&fragments).result,
            SearchResult::NoFailure,
            "{fragments:?}"
        );
    }
}

#[test]
fn the_search_stops_at_its_limit() {
    let level = read_level(&puzzle_text(1));
    let mut search = new_search(&level, &level.fixes[0]);
    search.max_states = 20;
    assert_eq!(search.finish().result, SearchResult::LimitReached);
}

/// The parts of a state that the search uses: the result of [`unfinished_work`], and each possible move with the key of
/// the next state.
type Behaviour = (Option<Failure>, Vec<(Move, Vec<u8>)>);

/// Plays every sequence of moves without merging states, and asserts that states with equal keys behave identically.
#[derive(Default)]
struct Explorer {
    behaviours: Map<(Vec<u8>, bool), Behaviour>,
    detector: FailureDetector,
}

impl Explorer {
    /// Returns the length of the shortest failing sequence of up to `depth` moves.
    fn explore(&mut self, game: Game<'_>, state: &State, depth: usize) -> Option<usize> {
        let has_failed = self.detector.failure(game, state).is_some();
        if has_failed || depth == 0 {
            return has_failed.then_some(0);
        }
        let (cluster, mut successors, mut shortest_length) = (&game.level.cluster, Vec::new(), None);
        for next_move in game.possible_moves(state) {
            let mut next_state = state.clone();
            game.apply(&mut next_state, next_move).unwrap();
            successors.push((next_move, next_state.canonical_key(cluster)));
            let length = self
                .explore(game, &next_state, depth - 1)
                .map(|length| length + 1);
            shortest_length = shortest_length.into_iter().chain(length).min();
        }
        let behaviour = (unfinished_work(game, state), successors);
        let earlier_behaviour = self
            .behaviours
            .entry((state.canonical_key(cluster), state.fault_injected))
            .or_insert_with(|| behaviour.clone());
        assert_eq!(
            *earlier_behaviour,
            behaviour,
            "{:#?}",
            game.level.vocabulary.program_lines(game.program)
        );
        shortest_length
    }
}

fn assert_merging_changes_nothing(level: &Rc<Level>, program: &Program, depth: usize) {
    let shortest_length = Explorer::default().explore(Game { level, program }, &level.initial_state, depth);
    let verdict = new_search(level, program).finish();
    let length_with_merging = (verdict.result == SearchResult::FailureFound).then_some(verdict.moves.len());
    assert_eq!(
        shortest_length,
        length_with_merging.filter(|&length| length <= depth),
        "{:#?}",
        level.vocabulary.program_lines(program)
    );
}

#[test]
fn merging_states_changes_no_result_in_the_levels() {
    // Each depth covers the level's shortest failing sequence of moves.
    let (puzzles, depths) = (built_in_puzzles(), [8, 8, 10, 14, 10, 9, 8, 8, 8, 8]);
    assert_eq!(puzzles.len(), depths.len(), "each puzzle needs a depth");
    for (text, depth) in sample(puzzles.iter().zip(depths), 4) {
        let level = read_level(text);
        let shortest_length = new_search(&level, &level.program).finish().moves.len();
        assert!(
            shortest_length <= depth,
            "a depth of {depth} misses a failure after {shortest_length} moves"
        );
        assert_merging_changes_nothing(&level, &level.program, depth);
        assert_merging_changes_nothing(&level, &level.fixes[0], 8);
    }
}

#[test]
fn merging_states_changes_no_result_after_random_edits() {
    let level = read_level(&puzzle_text(10));
    let mut statements = level.vocabulary.statements();
    statements.retain(|statement| !matches!(statement, Statement::If(_)));
    let mut random = Random::new(1);
    for _ in sample(0..8, 3) {
        let mut program = Program(level.fixes[0].0[..2].to_vec());
        let random_line = |_| Line {
            statement: statements[random.below(statements.len())],
            nested: false,
        };
        program.0.extend((0..3).map(random_line));
        assert_merging_changes_nothing(&level, &program, 8);
    }
}

/// Whether any order fails, if each line is a move and states with different faults and hazards are never merged.
fn fails_line_by_line(game: Game<'_>) -> bool {
    let (mut stack, mut seen) = (vec![game.level.initial_state.clone()], Set::default());
    let mut detector = FailureDetector::default();
    while let Some(state) = stack.pop() {
        let key = state.canonical_key(&game.level.cluster);
        if !seen.insert((key, state.fault_injected, state.hazard_count)) {
            continue;
        }
        if detector.failure(game, &state).is_some() {
            return true;
        }
        for next_move in game
            .possible_moves(&state)
            .into_iter()
            .chain(game.hazard_moves(&state))
        {
            let mut next_state = state.clone();
            game.apply(
                &mut next_state,
                if next_move == Move::RunToCall {
                    Move::Run
                } else {
                    next_move
                },
            );
            stack.push(next_state);
        }
    }
    false
}

#[test]
fn running_to_the_next_call_changes_no_verdict() {
    let (mut random, mut verdicts) = (Random::new(2), Vec::new());
    for number in [1, 6, 8] {
        let level = read_level(&puzzle_text(number));
        let statements = level.vocabulary.statements();
        for _ in 0..12 {
            let mut program = level.fixes[0].clone();
            let index = random.below(program.0.len());
            let line = Line {
                statement: statements[random.below(statements.len())],
                ..program.0[index]
            };
            if !matches!(line.statement, Statement::If(_)) {
                program.0.insert(index, line);
            }
            let start = level.initial_state.clone();
            let verdict = Search::new(
                level.clone(),
                program.clone(),
                start,
                Scope::Check(None),
                Lang::En,
            )
            .finish();
            let fails = fails_line_by_line(Game {
                level: &level,
                program: &program,
            });
            assert_eq!(
                verdict.result == SearchResult::FailureFound,
                fails,
                "{:#?}",
                level.vocabulary.program_lines(&program)
            );
            verdicts.push(fails);
        }
    }
    assert!(verdicts.contains(&true) && verdicts.contains(&false));
}
