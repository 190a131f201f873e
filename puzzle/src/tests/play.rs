//! Tests of the data that the player UI receives.

use super::{built_in_puzzles, puzzle_text, read_level, source, split_lines};
use crate::view::Outcome;
use crate::{Move, Puzzle, Viewport};
use kubeloupe_figures::picture::Drawing;
use std::collections::BTreeSet;

const WIDE: Viewport = Viewport {
    width: 805.0,
    height: Some(480.0),
};
const NARROW: Viewport = Viewport {
    width: 358.0,
    height: None,
};

fn open_puzzle(text: &str, language: &str) -> (Puzzle, Vec<String>) {
    let level = read_level(text);
    (
        Puzzle::read(source(text), language).unwrap(),
        level.vocabulary.program_lines(&level.program),
    )
}

fn assert_well_formed(drawing: &Drawing) {
    let keys = BTreeSet::from_iter(drawing.groups.iter().map(|group| &group.key));
    assert_eq!(keys.len(), drawing.groups.len());
    for group in &drawing.groups {
        let Some(area) = group.bounds() else { continue };
        let (right, bottom) = (group.x + area.x + area.width, group.y + area.y + area.height);
        assert!(
            group.x + area.x >= 0.0 && right <= drawing.width && bottom <= drawing.height,
            "{}",
            group.key
        );
    }
}

#[test]
fn search_moves_reach_the_goal_and_picture_height_is_constant() {
    for text in built_in_puzzles() {
        for (language, viewport) in [("en", WIDE), ("zh-Hans", NARROW)] {
            let (puzzle, program) = open_puzzle(&text, language);
            let (mut moves, mut heights) = (Vec::new(), BTreeSet::new());
            loop {
                let turn = puzzle.play(&program, &moves, viewport).unwrap();
                for drawing in turn.clip.drawings() {
                    assert_well_formed(&drawing);
                    heights.insert(drawing.height as u32);
                }
                if turn.outcome != Outcome::InProgress {
                    assert_eq!(turn.outcome, Outcome::GoalReached);
                    break;
                }
                assert!(!turn.caption.is_empty() && turn.possible_moves.len() <= 4);
                moves.push(puzzle.search(&program, &moves, true).unwrap().finish().moves[0]);
            }
            assert_eq!(heights.len(), 1);
        }
    }
}

#[test]
fn a_leak_that_the_operator_will_repair_is_not_the_goal() {
    use Move::*;
    let (puzzle, program) = open_puzzle(&puzzle_text(2), "en");
    let mut moves = vec![PerformAction, Deliver, Run, Run, Run, Run];
    let turn = puzzle.play(&program, &moves, WIDE).unwrap();
    assert_eq!(turn.outcome, Outcome::InProgress);
    assert!(
        turn.caption.contains("This is not a failure yet"),
        "{}",
        turn.caption
    );
    moves.push(FailCloudCall);
    assert_eq!(
        puzzle.play(&program, &moves, WIDE).unwrap().outcome,
        Outcome::GoalReached
    );
}

#[test]
fn another_failure_ends_the_run_without_reaching_the_goal() {
    let (puzzle, program) = open_puzzle(&puzzle_text(6), "en");
    // The deletion makes the status update fail, so the cleanup finds no bucket ID in the status.
    let deletion_moves = [Move::PerformAction, Move::Deliver, Move::Deliver];
    let moves = [&[Move::Run; 6][..], &deletion_moves, &[Move::Run; 6]].concat();
    assert_eq!(
        puzzle.play(&program, &moves, WIDE).unwrap().outcome,
        Outcome::OtherFailure
    );
}

#[test]
fn object_event_can_be_delivered_before_an_older_child_event() {
    let (puzzle, program) = open_puzzle(&puzzle_text(5), "en");
    let moves = [
        &[Move::Run; 6][..],
        &[Move::PerformAction, Move::DeliverOutOfOrder],
        &[Move::Run; 6],
    ]
    .concat();
    assert_eq!(
        puzzle.play(&program, &moves, WIDE).unwrap().outcome,
        Outcome::GoalReached
    );
}

#[test]
fn the_last_caption_gives_the_cause() {
    for (number, cause) in [
        (2, "No retry can clean up"),
        (7, "is invalid"),
        (8, "example.com/backup is lost"),
    ] {
        let (puzzle, program) = open_puzzle(&puzzle_text(number), "en");
        let moves = puzzle.search(&program, &[], true).unwrap().finish().moves;
        let caption = puzzle.play(&program, &moves, WIDE).unwrap().caption;
        assert!(caption.contains(cause), "{caption}");
    }
}

#[test]
fn invalid_programs_and_moves_are_rejected() {
    let (puzzle, program) = open_puzzle(&puzzle_text(1), "en");
    let play_error = |program: &[String], moves: &[Move]| puzzle.play(program, moves, WIDE).err().unwrap();
    assert!(play_error(&program, &[Move::Run, Move::CollectGarbage]).starts_with("Move 2 is not possible"));
    assert!(play_error(&program, &[Move::Run; 201]).contains("at most 200 moves"));
    assert!(play_error(&split_lines("<script>"), &[]).contains("Unknown line `<script>`"));
}

#[test]
fn every_statement_round_trips_and_is_reachable_from_the_palette() {
    let level = read_level(&puzzle_text(10));
    let vocabulary = &level.vocabulary;
    let mut reachable_statements = vocabulary.default_palette();
    let mut index = 0;
    while let Some(&statement) = reachable_statements.get(index) {
        assert_eq!(
            vocabulary
                .parse_statement(&vocabulary.statement_text(statement), "")
                .unwrap(),
            statement
        );
        let part_indexes = 0..vocabulary.statement_parts(statement).len();
        for alternative in part_indexes.flat_map(|part_index| vocabulary.alternatives(statement, part_index))
        {
            if !reachable_statements.contains(&alternative) {
                reachable_statements.push(alternative);
            }
        }
        index += 1;
    }
    assert_eq!(reachable_statements.len(), vocabulary.statements().len());
}
