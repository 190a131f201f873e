//! Tests of the simulated kubectl.

mod bash;
mod blocks;
mod commands;
mod describe;
mod get;
mod input;
mod lessons;
mod recording;

use crate::common::source;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Fault, Schedule, World};
use kubeloupe_engine::kubectl::{Context, Outcome, run};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_action;
use kubeloupe_formats::scenario::{Scenario, read_scenario};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const CLUSTER: &[u8] = include_bytes!("../../tests/kubectl/cluster.json");
const TRANSCRIPT: &str = include_str!("../../tests/kubectl/transcript.txt");
const ROLLOUT_OBJECTS: &[u8] = include_bytes!("../../tests/kubectl/rollouts.json");
const ROLLOUT_TRANSCRIPT: &str = include_str!("../../tests/kubectl/rollouts.txt");
const REPAIR_TRANSCRIPT: &str = include_str!("../../tests/kubectl/repairs.txt");
const INSPECTION_TRANSCRIPT: &str = include_str!("../../tests/kubectl/inspection.txt");

/// Reads a scenario whose only listed file has the content `file`.
fn read(scenario: &Value, file: &[u8]) -> Scenario {
    read_scenario(
        source(&scenario.to_string()),
        &mut |_| Ok(file.to_vec()),
        Limits::default(),
    )
    .unwrap()
}

/// [`CLUSTER`] as a snapshot.
fn scenario(actions: &[Value]) -> Scenario {
    let file = json!({
        "kubeloupe": "v1", "kubernetes": TRANSCRIPT.lines().next(), "snapshot": true, "controllers": ["*"],
        "files": ["cluster.json"], "actions": actions,
    });
    read(&file, CLUSTER)
}

/// [`ROLLOUT_OBJECTS`] as manifests, whose templates are kept.
fn rollout_scenario(actions: &[Value]) -> Scenario {
    let file = json!({
        "kubeloupe": "v1", "kubernetes": ROLLOUT_TRANSCRIPT.lines().next(), "files": ["rollouts.json"],
        "controllers": ["deployment", "replicaset", "kubelet"], "actions": actions,
    });
    read(&file, ROLLOUT_OBJECTS)
}

/// Runs simulated kubectl commands. The cluster comes to rest after each.
#[derive(Clone)]
struct Shell {
    world: World,
    epoch: Epoch,
    namespace: &'static str,
}

impl Shell {
    fn new() -> Self {
        Self::open(&scenario(&[]), "shop")
    }

    fn with_templates() -> Self {
        Self::open(&rollout_scenario(&[]), "rollouts")
    }

    fn open(scenario: &Scenario, namespace: &'static str) -> Self {
        let mut shell = Shell {
            world: scenario.world(1),
            epoch: scenario.epoch,
            namespace,
        };
        shell.run_until_idle();
        shell
    }

    fn context(&self) -> Context<'_> {
        Context {
            world: &self.world,
            epoch: self.epoch,
            namespace: self.namespace,
            lang: Lang::En,
        }
    }

    /// Does not wait for a Deployment's progress deadline, which is ten minutes away.
    fn run_until_idle(&mut self) {
        let limit = self.world.now() + Duration::from_secs(120);
        while let Some(action) = self.world.next(Schedule::Fair) {
            if action == Action::Advance && self.world.next_due() > Some(limit) {
                break;
            }
            self.world.apply_silently(&action).unwrap();
        }
    }

    fn sleep_until(&mut self, seconds: i64) {
        let time = Time::START + Duration::from_secs(seconds);
        self.world.apply(&Action::Fault(Fault::Sleep(time))).unwrap();
    }

    fn parse_action(&mut self, action_json: &Value) -> Action {
        read_action(
            source(&action_json.to_string()),
            &mut self.world,
            self.epoch,
            Limits::default(),
        )
        .unwrap()
    }

    /// Sends a command's requests, without letting the controllers react.
    fn send(&mut self, line: &str) -> Outcome {
        let outcome = run(self.context(), line);
        for action_json in &outcome.actions {
            let action = self.parse_action(action_json);
            self.world.apply(&action).unwrap();
        }
        outcome
    }

    fn run(&mut self, line: &str) -> Outcome {
        let outcome = self.send(line);
        self.run_until_idle();
        outcome
    }
}

/// Each command with its output.
fn recorded_commands(transcript: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    transcript
        .trim_end()
        .split("\n$ ")
        .skip(1)
        .map(|entry| entry.split_once('\n').unwrap_or((entry, "")))
}

fn headings(table: &str) -> Vec<&str> {
    let cells = table
        .lines()
        .next()
        .unwrap_or_default()
        .split("  ")
        .map(str::trim);
    cells.filter(|cell| !cell.is_empty()).collect()
}
