//! Replays the scripts in `tests/scripts`, which were recorded on a real control plane. Each result must be equal to
//! the recording, or refused, or have a note.

use super::{Shell, headings, read};
use crate::common::source;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Agent, Effect, Fault, Schedule};
use kubeloupe_engine::kubectl::{Outcome, run};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{Scenario, parse_duration, read_trees, resolve_action};
use regex_lite::Regex;
use serde_json::json;
use std::fs;
use std::sync::LazyLock;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/scripts");
/// The recorder waits for this long without a write after each change.
const QUIET_TIME: Duration = Duration::from_secs(4);

/// The columns that may differ or be missing.
const PERMITTED_COLUMNS: [&str; 11] = [
    "AGE",
    "DATA",
    "SECRETS",
    "CREATED AT",
    "DURATION",
    "LAST SEEN",
    "RESTARTS",
    "NODE",
    "IP",
    "NOMINATED NODE",
    "READINESS GATES",
];
/// The other permitted differences: a name, a pattern, and the text that replaces it on both sides.
const PERMITTED_TEXT: [(&str, &str, &str); 8] = [
    ("UIDs", r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    ("generated names", r"-[bcdfghjklmnpqrstvwxz24-9]{5}\b", "-*"),
    ("IP addresses", r"10\.(96|244)\.\d+\.\d+", "IP"),
    ("node ports", r":3\d{4}/", ":PORT/"),
    (
        "the progress of a rollout or a drain",
        r"^([Ww]aiting for|evicting pod|error when evicting) .*",
        "",
    ),
    (
        "the deprecation of Endpoints",
        r"^Warning: v1 Endpoints is deprecated.*",
        "",
    ),
    ("the API server's own Service", r"^NAME=(\S+/)?kubernetes .*", ""),
    (
        "the line that says that a list is empty",
        r"^No resources found.*",
        "",
    ),
];

/// The sorted lines of an output, without the permitted differences. Each cell of a table gets its heading.
fn comparable(output: &str) -> Vec<String> {
    static PATTERNS: LazyLock<[(Regex, &str); PERMITTED_TEXT.len()]> =
        LazyLock::new(|| PERMITTED_TEXT.map(|(_, pattern, text)| (Regex::new(pattern).unwrap(), text)));
    let (mut lines, mut header) = (Vec::new(), "");
    for line in output.lines() {
        if line.is_empty() || line.starts_with("NAME") && line.contains("   ") {
            header = line;
            continue;
        }
        let (mut rest, mut cells) = (line, Vec::new());
        for heading in headings(header).into_iter().rev() {
            let start = heading.as_ptr() as usize - header.as_ptr() as usize;
            let (before, cell) = rest.split_at(start.min(rest.len()));
            if !PERMITTED_COLUMNS.contains(&heading) {
                cells.insert(0, format!("{heading}={}", cell.trim()));
            }
            rest = before;
        }
        let line = Vec::from_iter(rest.split_whitespace()).join(" ") + &cells.join(" ");
        let replace =
            |line: String, (pattern, text): &(Regex, &str)| pattern.replace_all(&line, *text).into_owned();
        lines.push(PATTERNS.iter().fold(line, replace));
    }
    lines.retain(|line| !line.is_empty());
    lines.sort();
    lines
}

/// The cluster in which the scripts were recorded, with further manifests.
fn cluster(manifests: &str, is_authored: bool) -> Scenario {
    let text = fs::read_to_string(format!("{FOLDER}/cluster.yaml")).unwrap() + "---\n" + manifests;
    let mut objects = read_trees(source(&text), Limits::default()).unwrap();
    objects.retain(|object| object.is_object());
    if !is_authored {
        objects.push(json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": "default" } }));
    }
    read(
        &json!({ "kubernetes": "1.34", "authored": is_authored, "controllers": ["*"], "objects": objects, "steps": [] }),
        &[],
    )
}

impl Shell {
    fn start(scenario: &Scenario) -> Self {
        let mut shell = Shell {
            world: scenario.world(1),
            epoch: scenario.epoch,
            namespace: "default",
        };
        shell.wait_until_quiet();
        shell
    }

    /// Returns the time of the last write that is not a heartbeat.
    fn pass(&mut self, time: Duration) -> Option<Time> {
        let (world, mut last_write) = (&mut self.world, None);
        let end = world.now() + time;
        loop {
            let action = world.next(Schedule::Fair).unwrap_or(Action::Advance);
            if action == Action::Advance && world.next_due().is_none_or(|due| due > end) {
                world.apply(&Action::Fault(Fault::Sleep(end))).unwrap();
                return last_write;
            }
            let is_change = |effect: &Effect, world: &kubeloupe_core::sim::World| matches!(effect, Effect::Written { after, .. } if !world.cluster().is_kind(after.kind, ("coordination.k8s.io", "Lease")));
            if world
                .apply(&action)
                .unwrap()
                .effects
                .iter()
                .any(|effect| is_change(effect, world))
            {
                last_write = Some(world.now());
            }
        }
    }

    /// A simulated Pod uses its whole grace period, whereas a recorded one stops at once.
    fn wait_until_quiet(&mut self) {
        let mut since = self.world.now();
        while self.world.now() < since + QUIET_TIME
            || self
                .world
                .agents()
                .iter()
                .any(|(_, agent)| matches!(agent, Agent::Kubelet(_)))
        {
            since = self.pass(Duration::from_secs(1)).unwrap_or(since);
        }
    }

    /// Runs a command, and lets as much time pass as the recorder does.
    fn replay(&mut self, scenario: &Scenario, command: &str) -> Outcome {
        if let Some(seconds) = command.strip_prefix("sleep ") {
            self.pass(Duration::from_secs(seconds.parse().unwrap()));
            return Outcome::default();
        }
        let is_about_clock = |note: &String| note.contains("clock");
        let mut outcome = run(self.context(), command);
        for entry in &outcome.actions {
            for (timed, _) in scenario.read_entry(entry, &mut self.world).unwrap() {
                self.world
                    .apply(&resolve_action(&self.world, &timed.action))
                    .unwrap();
            }
        }
        let blocks = |shell: &Shell| match command.strip_prefix("kubectl delete") {
            // With `--wait=false`, this `get` fails.
            Some(rest) => run(shell.context(), &format!("get{rest}"))
                .output
                .contains("Terminating"),
            None => {
                outcome.actions.is_empty() && run(shell.context(), command).notes.iter().any(is_about_clock)
            }
        };
        let timeout = command
            .split_once("--timeout=")
            .and_then(|(_, time)| parse_duration(time));
        let end = self.world.now() + timeout.unwrap_or(Duration::from_secs(300));
        while self.world.now() < end && blocks(self) {
            self.pass(Duration::from_secs(2));
        }
        if !command.starts_with("kubectl get") {
            self.wait_until_quiet();
        }
        outcome.notes.retain(|note| !is_about_clock(note));
        outcome
    }

    /// The objects that an empty cluster does not have.
    fn added_objects(&mut self) -> Vec<String> {
        let command = fs::read_to_string(format!("{FOLDER}/final-objects.sh")).unwrap();
        let before = comparable(
            &Shell::start(&cluster("", self.world.config().is_authored()))
                .send(command.trim())
                .output,
        );
        assert!(before.contains(&"Node /node-1".to_owned()), "{before:?}");
        let mut objects = comparable(&self.send(command.trim()).output);
        objects.retain(|object| !before.contains(object));
        objects
    }
}

struct Script {
    name: String,
    /// Each command, and what it printed.
    commands: Vec<(String, String)>,
    final_objects: Vec<String>,
}

fn scripts(folder: &str) -> Vec<Script> {
    let paths = fs::read_dir(format!("{FOLDER}/{folder}"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let mut paths = Vec::from_iter(paths.filter(|path| path.extension().is_some_and(|end| end == "txt")));
    paths.sort();
    let scripts = paths.iter().map(|path| {
        let text = fs::read_to_string(path).unwrap();
        let (commands, objects) = text
            .split_once("\n# Final objects:\n")
            .expect("the script is recorded");
        let commands = commands.split("\n$ ").skip(1).map(|entry| {
            let end = entry.find("\nEOF").map(|start| start + 4).or(entry.find('\n'));
            let (command, output) = entry.split_at(end.unwrap_or(entry.len()));
            (command.to_owned(), output.to_owned())
        });
        Script {
            name: format!("{folder}{}", path.file_stem().unwrap().display()),
            commands: commands.collect(),
            final_objects: comparable(&objects.replace('#', "")),
        }
    });
    scripts.collect()
}

fn difference(real: &[String], simulated: &[String]) -> Option<String> {
    let only = |own: &[String], other: &[String]| {
        let count = |lines: &[String], line| lines.iter().filter(|found| *found == line).count();
        Vec::from_iter(
            own.iter()
                .filter(|line| count(own, *line) > count(other, *line))
                .cloned(),
        )
    };
    (real != simulated).then(|| {
        format!(
            "\n  real: {:?}\n  simulated: {:?}",
            only(real, simulated),
            only(simulated, real)
        )
    })
}

/// The class of a script's result, and the note or the difference.
fn judge(script: &Script, is_authored: bool) -> (&'static str, String) {
    let scenario = cluster("", is_authored);
    let (mut shell, mut notes, mut found) = (Shell::start(&scenario), Vec::new(), String::new());
    for (command, real) in &script.commands {
        let outcome = shell.replay(&scenario, command);
        if outcome.failed && outcome.output.is_empty() {
            if found.is_empty() {
                return ("refused", outcome.notes.join(" "));
            }
            break;
        }
        // A note must come no later than the difference.
        notes.extend(
            outcome
                .notes
                .into_iter()
                .filter(|note| found.is_empty() && note.contains("real cluster")),
        );
        let output = outcome.output + if outcome.failed { "\n[exit 1]" } else { "" };
        let first_line = command.lines().next().unwrap();
        found.extend(
            difference(&comparable(real), &comparable(&output)).map(|text| format!("\n {first_line}{text}")),
        );
    }
    found.extend(difference(&script.final_objects, &shell.added_objects()));
    match (found.is_empty(), notes.is_empty()) {
        (true, _) => ("equal", notes.join(" ")),
        (false, false) => ("noted", notes.join(" ")),
        (false, true) => ("silently different", found),
    }
}

#[test]
fn scripts_are_equal_refused_or_noted() {
    let mut table = "# Results\n\n`cargo xtask bless` writes this table. Check that each note names its script's difference.\n\n| Script | Result | Note |\n|---|---|---|\n".to_owned();
    for script in ["", "tutorials/", "manifests/"].into_iter().flat_map(scripts) {
        let (class, detail) = judge(&script, true);
        table += &format!("| {} | {class} | {detail} |\n", script.name);
    }
    assert!(!table.contains("silently different"), "{table}");
    expect_test::expect_file![format!("{FOLDER}/results.md")].assert_eq(&table);
}

#[test]
fn pasted_manifests_are_equal_or_noted() {
    for script in scripts("manifests/") {
        let scenario = cluster(
            script.commands[0]
                .0
                .split_once('\n')
                .unwrap()
                .1
                .trim_end_matches("EOF"),
            true,
        );
        let mut shell = Shell::start(&scenario);
        shell.pass(Duration::from_secs(20));
        let found = difference(&script.final_objects, &shell.added_objects());
        assert_eq!(
            found.filter(|_| scenario.notes.is_empty()),
            None,
            "{}",
            script.name
        );
    }
}

/// The challenges of the built-in lessons are such scenarios.
#[test]
fn scenario_in_the_long_form_notes_what_it_leaves_out() {
    let all = ["", "tutorials/", "manifests/"].into_iter().flat_map(scripts);
    let silent = String::from_iter(all.filter_map(|script| match judge(&script, false) {
        ("silently different", detail) => Some(format!("{}{detail}\n", script.name)),
        _ => None,
    }));
    assert!(silent.is_empty(), "{silent}");
}
