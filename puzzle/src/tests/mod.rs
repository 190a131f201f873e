mod check;
mod errors;
mod generated;
mod levels;
mod play;
mod programs;
mod search;

use crate::level::Level;
use kubeloupe_formats::Source;
use std::rc::Rc;

/// The text of each built-in puzzle, in order.
fn built_in_puzzles() -> Vec<String> {
    let entries = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/puzzles")).unwrap();
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    paths
        .iter()
        .map(|path| std::fs::read_to_string(path).unwrap())
        .collect()
}

/// Every `stride`th item, or all of them under `cargo xtask release`.
fn sample<T>(items: impl IntoIterator<Item = T>, stride: usize) -> impl Iterator<Item = T> {
    let is_exhaustive = std::env::var_os("KUBELOUPE_EXHAUSTIVE").is_some();
    items.into_iter().step_by(if is_exhaustive { 1 } else { stride })
}

/// The text of the built-in puzzle with this number.
fn puzzle_text(number: usize) -> String {
    built_in_puzzles().swap_remove(number - 1)
}

fn source(text: &str) -> Source<'_> {
    Source {
        name: "puzzle.yaml",
        bytes: text.as_bytes(),
    }
}

fn read_level(text: &str) -> Rc<Level> {
    Level::read(source(text)).unwrap().into()
}

fn split_lines(program: &str) -> Vec<String> {
    program.lines().map(str::to_owned).collect()
}
