//! Compares the shell reader with bash on seeded input. On both sides, kubectl only prints its arguments.

use super::Shell;
use crate::common::sample;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_engine::kubectl::internal::Reply;
use kubeloupe_engine::kubectl::internal::{Environment, reply};
use std::process::Command;

const PRINT: &str = "kubectl run a --image=a --dry-run=client -o=jsonpath='{range .spec.containers[0].args[*]}<{@}>{end}{\"\\n\"}' -- first";
const BASH_PRELUDE: &str = "set -u; kubectl() { shift 6; printf '<%s>' \"$@\"; echo; }";
const PLAIN: &str = "a|web-0|é| | |\t|=|-x|,|.|/|:|%|!|[0]|{.a}|#|$A|${A}|$B|${E}|$E|$?|\\ |\\\"|\\'|\\$|\\\\|\\a|\\\n|''|\"\"";
const RISKY: &str = "'|\"|\\|$|{|}|{a,b}|{1..3}|..|~|(|)|`|$1|$$|${A:-b}|$((1))|$'a'|$U|*|${|$(";

fn text(random: &mut Random, depth: u32) -> String {
    let pick = |random: &mut Random, list: &'static str| {
        list.split('|')
            .nth(random.below(list.split('|').count()))
            .unwrap()
    };
    String::from_iter((0..=random.below(4)).map(|_| match random.below(24) {
        0..=2 if depth < 2 => format!("\"{}\"", text(random, depth + 1)),
        3 | 4 if depth < 2 => format!("'{}'", text(random, depth + 1)),
        5 | 6 if depth < 2 => format!("$(echo x{})", text(random, depth + 1)),
        7 => pick(random, RISKY).to_owned(),
        _ => pick(random, PLAIN).to_owned(),
    }))
}

fn block(random: &mut Random) -> String {
    let mut block = "A=one B=' two  three ' E=\n".to_owned();
    for _ in 0..=random.below(2) {
        let (text, separator) = (
            text(random, 0),
            ["\n", "; ", " && ", " &&\n", " # it's $(\n"][random.below(5)],
        );
        block += &match random.below(8) {
            0 => format!("A=\"{text}\"{separator}"),
            1 => format!(
                "cat <<{} | cat${{E}}\n\t{text}.\nEOF\n",
                ["EOF", "'EOF'", "-EOF", " \"EOF\""][random.below(4)]
            ),
            _ => format!("{PRINT} {text}{separator}"),
        };
    }
    format!("{block}{PRINT} $A")
}

#[test]
fn a_block_has_the_words_that_bash_finds_or_is_refused() {
    let (shell, mut equal, mut refused, mut differences) = (Shell::with_templates(), 0, 0, Vec::new());
    // A pattern must find no file.
    let folder = format!("{}/bash", env!("CARGO_TARGET_TMPDIR"));
    std::fs::create_dir_all(&folder).unwrap();
    for seed in sample(0..10_000, 25) {
        let block = block(&mut Random::new(seed));
        let Reply { outcome, entries, .. } = reply(shell.context(), Environment::default(), &block);
        if entries.iter().any(|entry| entry.failed) {
            refused += 1;
            continue;
        }
        let mut bash = Command::new("bash");
        bash.args(["--restricted", "-c", &format!("{BASH_PRELUDE}\n{block}")])
            .current_dir(&folder)
            .env_clear();
        let real = String::from_utf8(bash.output().expect("bash is installed").stdout).unwrap();
        match real.trim_end() == outcome.output {
            true => equal += 1,
            false => differences.push(format!(
                "{:?}\n bash: {real:?}\n here: {:?}",
                block.replace(PRINT, "print"),
                outcome.output
            )),
        }
    }
    println!(
        "{equal} blocks are equal, {refused} are refused, and {} differ.",
        differences.len()
    );
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(equal > refused);
}
