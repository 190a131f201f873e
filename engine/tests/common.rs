//! Helpers that several test modules use.

use kubeloupe_engine::examples::Example;
use kubeloupe_engine::figure::Story;
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_formats::Source;

/// Wraps `text` as an input file named `a.yaml`. JSON is also accepted.
pub(crate) fn source(text: &str) -> Source<'_> {
    Source {
        name: "a.yaml",
        bytes: text.as_bytes(),
    }
}

/// Plays a built-in example in the view that it was written for.
pub(crate) fn example_story(name: &str) -> Story {
    let example = Example::find(name).unwrap();
    Story::open(example.file(), example.lens.into()).unwrap()
}

/// Simulates a run to its end, a few steps at a time. The position does not move.
pub(crate) fn run_to_end<R: Recorder>(mut run: Run<R>) -> Run<R> {
    while !run.advance(3).unwrap() {}
    run
}

/// The first YAML block of `docs/lessons.md` that contains `text`.
pub(crate) fn docs_example(text: &str) -> &'static str {
    let blocks = include_str!("../../docs/lessons.md").split("```yaml\n").skip(1);
    let mut blocks = blocks.map(|rest| rest.split_once("```").unwrap().0);
    blocks.find(|block| block.contains(text)).unwrap()
}
