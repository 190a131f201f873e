//! Requests tab completions for an input of the prompt, and runs it alone and as a block in the workbench.
//! Every action that the command returns must be valid in a scenario.
#![no_main]

use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_engine::kubectl::internal::Environment;
use kubeloupe_engine::kubectl::internal::{Input, Shell};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_action;
use kubeloupe_formats::scenario::read_scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::{seeds, source};

thread_local! {
    static CLUSTER: (World, Epoch) = cluster();
}

libfuzzer_sys::fuzz_target!(init: seeds::write(commands), |line: &str| {
    CLUSTER.with(|(world, epoch)| check(world, *epoch, line));
});

fn check(world: &World, epoch: Epoch, line: &str) {
    let context = Context {
        world,
        epoch,
        namespace: "shop",
        lang: Lang::En,
    };
    kubectl::internal::complete(context, line);
    let (mut shell, environment) = (Shell::default(), Environment::of_workbench::<()>(None));
    let (block, answer) = line.split_once('\0').unwrap_or((line, ""));
    for input in [Input::Pasted(block), Input::Saved(answer), Input::Cancelled, Input::Offer(0)] {
        let reply = shell.run(context, environment, input);
        assert!(reply.requests.is_sorted_by_key(|(delay, _)| *delay));
    }
    shell.files.changed_manifests();
    let outcome = kubectl::run(context, line);
    assert!(!outcome.failed || !outcome.output.is_empty() || !outcome.notes.is_empty());
    if outcome.actions.is_empty() {
        return;
    }
    let mut world = world.clone();
    for action in &outcome.actions {
        let text = action.to_string();
        let action = read_action(source(text.as_bytes()), &mut world, epoch, Limits::default()).unwrap();
        world.apply(&action).unwrap();
    }
    settle(&mut world, 100);
}

fn settle(world: &mut World, steps: usize) {
    for _ in 0..steps {
        let Some(action) = world.next(Schedule::Fair) else {
            break;
        };
        world.apply(&action).unwrap();
    }
}

fn cluster() -> (World, Epoch) {
    let file = br#"{"kubeloupe": "v1", "snapshot": true, "controllers": ["*"], "files": ["cluster.json"]}"#;
    let mut loader = |_: &str| Ok(include_bytes!("../../tests/kubectl/cluster.json").to_vec());
    let scenario = read_scenario(source(file), &mut loader, Limits::default()).unwrap();
    let mut world = scenario.world(1);
    settle(&mut world, usize::MAX);
    (world, scenario.epoch)
}

fn commands() -> Vec<Vec<u8>> {
    let lines = include_str!("../../tests/kubectl/transcript.txt").lines();
    let commands = lines
        .chain(include_str!("../../tests/kubectl/inspection.txt").lines())
        .chain(include_str!("../../tests/kubectl/repairs.txt").lines())
        .filter_map(|line| line.strip_prefix("$ "));
    let with_text = ["edit cm a", "apply -f - <<EOF", "cat <<EOF | kubectl replace -f -"].map(|command| {
        format!("{command}\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels: {{ tier: b }}\nEOF")
    });
    let commands = commands.chain(seeds::SHELL_BLOCKS).map(str::to_owned);
    commands.chain(with_text).map(String::into_bytes).collect()
}
