//! Helpers that several test modules use.

use kubeloupe_engine::examples::Example;
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_figures::figure::Story;
use kubeloupe_formats::Source;

/// Wraps `text` as an input file named `a.yaml`. JSON is also accepted.
pub(crate) fn source(text: &str) -> Source<'_> {
    Source {
        name: "a.yaml",
        bytes: text.as_bytes(),
    }
}

/// Every `stride`th item, or all of them under `cargo xtask release`.
pub(crate) fn sample<T>(items: impl IntoIterator<Item = T>, stride: usize) -> impl Iterator<Item = T> {
    let is_exhaustive = std::env::var_os("KUBELOUPE_EXHAUSTIVE").is_some();
    items.into_iter().step_by(if is_exhaustive { 1 } else { stride })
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

/// Turns `KUBE_EDITOR='sed -i s/OLD/NEW/' kubectl edit …` into the prompt's input: the command, and then the text that
/// `open_editor` returns for it, with the first literal `OLD` of each line replaced. Any other input is unchanged.
pub(crate) fn with_edited_text(input: &str, open_editor: impl FnOnce(&str) -> Option<String>) -> String {
    let Some((script, command)) = input
        .strip_prefix("KUBE_EDITOR='sed -i s/")
        .and_then(|rest| rest.split_once("/' "))
    else {
        return input.to_owned();
    };
    let (old, new) = script.split_once('/').unwrap();
    let lines = open_editor(command).map(|text| {
        String::from_iter(
            text.lines()
                .map(|line| format!("\n{}", line.replacen(old, new, 1))),
        )
    });
    command.to_owned() + &lines.unwrap_or_default()
}
