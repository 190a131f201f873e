//! Reads a puzzle file, writes its Go, and plays some of the moves that it offers.
#![no_main]

use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::{seeds, source};
use kubeloupe_puzzle::{Move, Puzzle};
use serde_json::{from_value, json, to_value};

const MOVE_COUNT: usize = 6;

libfuzzer_sys::fuzz_target!(init: seeds::write(puzzles), |bytes: &[u8]| {
    let puzzle = match Puzzle::read(source(bytes), "en") {
        Ok(puzzle) => puzzle,
        Err(error) => return assert!(!error.describe(Lang::En).is_empty()),
    };
    let lines: Vec<String> = from_value(to_value(puzzle.introduction()).unwrap()["program"].take()).unwrap();
    assert!(puzzle.go_source(&lines).unwrap().contains("Reconcile("));
    let mut moves: Vec<Move> = Vec::new();
    for &choice in bytes.iter().rev().take(MOVE_COUNT) {
        let viewport = from_value(json!({ "width": 640.0 })).unwrap();
        let turn = to_value(puzzle.play(&lines, &moves, viewport).unwrap()).unwrap();
        let offers: Vec<(Move, String)> = from_value(turn["offers"].clone()).unwrap();
        if offers.is_empty() {
            break;
        }
        moves.push(offers[(usize::from(choice) + bytes.len()) % offers.len()].0);
    }
});

/// Each built-in puzzle twice: unchanged, and converted to JSON, which is faster to parse.
fn puzzles() -> Vec<Vec<u8>> {
    let with_json = |file: Vec<u8>| {
        let tree = read_tree(source(&file), Limits::default()).unwrap();
        [tree.to_string().into_bytes(), file]
    };
    seeds::files("content/puzzles")
        .into_iter()
        .flat_map(with_json)
        .collect()
}
