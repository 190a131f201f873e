//! Compares the simulated kubectl with a recording of the real one. `tests/kubectl/README.md` describes the method.

use crate::common::source;
use expect_test::expect;
use kubeloupe_core::sim::{Action, Schedule, World};
use kubeloupe_engine::kubectl::{Context, Outcome, complete, default_namespace, equivalent_command, run};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_action, read_scenario, run_scenario};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const CLUSTER: &[u8] = include_bytes!("../../tests/kubectl/cluster.json");
const TRANSCRIPT: &str = include_str!("../../tests/kubectl/transcript.txt");

fn scenario(actions: &[Value]) -> Scenario {
    let file = json!({
        "kubeloupe": "v1", "kubernetes": TRANSCRIPT.lines().next(), "snapshot": true, "controllers": ["*"],
        "files": ["cluster.json"], "actions": actions,
    });
    read_scenario(
        source(&file.to_string()),
        &mut |_| Ok(CLUSTER.to_vec()),
        Limits::default(),
    )
    .unwrap()
}

/// Runs simulated kubectl commands against the cluster in [`CLUSTER`].
struct Shell {
    world: World,
    epoch: Epoch,
}

impl Shell {
    fn new() -> Self {
        let scenario = scenario(&[]);
        let mut shell = Shell {
            world: scenario.world(1),
            epoch: scenario.epoch,
        };
        shell.run_until_idle();
        shell
    }

    fn context(&self) -> Context<'_> {
        Context {
            world: &self.world,
            epoch: self.epoch,
            namespace: "shop",
            lang: Lang::En,
        }
    }

    fn run_until_idle(&mut self) {
        while let Some(action) = self.world.next(Schedule::Fair) {
            self.world.apply(&action).unwrap();
        }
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

    fn run(&mut self, line: &str) -> Outcome {
        let outcome = run(self.context(), line);
        for action_json in &outcome.actions {
            let action = self.parse_action(action_json);
            self.world.apply(&action).unwrap();
        }
        self.run_until_idle();
        outcome
    }
}

/// Each command with its output.
fn recorded_commands() -> impl Iterator<Item = (&'static str, &'static str)> {
    TRANSCRIPT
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

/// Keeps only the `selected` columns of a table, with their padding. `AGE` is always removed, because it depends on the
/// time of recording.
fn select_columns(table: &str, selected: &[&str]) -> Vec<String> {
    let (mut keep_mask, mut rest) = (Vec::new(), table.lines().next().unwrap());
    for heading in headings(table) {
        let next = rest[heading.len()..].trim_start();
        keep_mask.resize(
            keep_mask.len() + rest.len() - next.len(),
            heading != "AGE" && selected.contains(&heading),
        );
        rest = next;
    }
    let filter_line = |line: &str| {
        let characters = line
            .char_indices()
            .filter(|(index, _)| line.starts_with("Error") || keep_mask[(keep_mask.len() - 1).min(*index)]);
        String::from_iter(characters.map(|(_, character)| character))
            .trim_end()
            .to_owned()
    };
    table.lines().map(filter_line).collect()
}

fn is_json_subset(simulated: &Value, real: &Value) -> bool {
    match (simulated, real) {
        (Value::Object(fields), _) => {
            ["name", "finalizers", "ownerReferences", "labels"]
                .iter()
                .all(|key| simulated["metadata"][key] == real["metadata"][key])
                && fields
                    .iter()
                    .all(|(key, value)| key == "resourceVersion" || is_json_subset(value, &real[key]))
        }
        (Value::Array(simulated), Value::Array(real)) => simulated
            .iter()
            .all(|item| real.iter().any(|other| is_json_subset(item, other))),
        _ => simulated == real,
    }
}

fn outputs_match(command: &str, simulated: &str, real: &str) -> bool {
    if simulated.starts_with("NAME") {
        let [simulated, real] = [simulated, real].map(|text| Vec::from_iter(text.split("\n\n")));
        simulated.len() == real.len()
            && simulated.iter().zip(real).all(|(simulated, real)| {
                select_columns(simulated, &headings(simulated)) == select_columns(real, &headings(simulated))
            })
    } else if simulated.starts_with('{') && !command.contains("jobs") {
        is_json_subset(&simulated.parse().unwrap(), &real.parse().unwrap())
    } else {
        simulated == real
    }
}

#[test]
fn output_and_exit_codes_match_real_kubectl() {
    let mut shell = Shell::new();
    assert_eq!(default_namespace(&shell.world), "shop");
    let mut differences = Vec::new();
    for (command, real) in recorded_commands() {
        let error_output = real.strip_suffix("\n[exit code 1]");
        let Outcome {
            output,
            notes,
            failed,
            ..
        } = shell.run(command);
        if failed != error_output.is_some() || !outputs_match(command, &output, error_output.unwrap_or(real))
        {
            differences.push(format!(
                "$ {command}\n{real}\n-- simulated (failed: {failed}, {notes:?}):\n{output}"
            ));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}

#[test]
fn tables_have_the_expected_columns() {
    let output = Shell::new().run("get all,ns,no,pv,pvc -o wide").output;
    let tables: String = output
        .split("\n\n")
        .map(|table| headings(table).join(", ") + "\n")
        .collect();
    expect![[r#"
        NAME, STATUS, AGE, NODE
        NAME, READY, UP-TO-DATE, AVAILABLE, AGE
        NAME, DESIRED, CURRENT, READY, AGE
        NAME, AGE
        NAME, STATUS, AGE
        NAME, STATUS, ROLES, AGE, VERSION
        NAME, CAPACITY, RECLAIM POLICY, STATUS, CLAIM, AGE
        NAME, STATUS, VOLUME, STORAGECLASS, AGE
    "#]]
    .assert_eq(&tables);
}

#[test]
fn unsupported_commands_are_reported_and_change_nothing() {
    let mut shell = Shell::new();
    let copy_operations = json!(vec![
        json!({ "op": "copy", "from": "", "path": "/metadata/labels/a" });
        9
    ]);
    for (line, expected_note) in [
        ("apply -f a.yaml", "kubectl scale TYPE NAME"),
        ("delete cm a --dry-run=client", "--dry-run is not supported"),
        ("get cm --force", "get --force is not supported"),
        ("get cm -o jsonpath={.items}", "-o jsonpath"),
        ("delete cm a && delete cm b", "not a shell"),
        ("delete cm 'a", "unclosed quote"),
        ("delete cm -l a=(", "column 3"),
        ("scale index books --replicas=2", "books is not simulated"),
        ("scale deploy web --replicas=1001", "at most 1,000"),
        (r#"patch cm a -p {"metadata":{}}"#, "single quotes"),
        (
            r#"patch cm a -p '{"data":{"key":null}}'"#,
            "data.key is not simulated",
        ),
        (r#"patch cm a -p '{"metadata":{"finalizers":"a"}}'"#, "wrong type"),
        (
            r#"patch deploy web -p '{"spec":{"replicas":1,"template":{}}}'"#,
            "spec.template is not simulated",
        ),
        (
            r#"patch po held --type=json -p '[{"op":"remove","path":"/spec/tolerations/0"}]'"#,
            "spec.tolerations",
        ),
        (
            &format!("patch cm a --type=json -p '{copy_operations}'"),
            "at most 8",
        ),
        (&format!("delete cm{}", " a".repeat(201)), "at most 200"),
        (&"a".repeat(10_001), "at most 10,000"),
    ] {
        let outcome = shell.run(line);
        assert!(
            outcome.failed && outcome.actions.is_empty() && outcome.notes.concat().contains(expected_note),
            "{line}: {outcome:?}"
        );
    }
}

#[test]
fn statefulsets_can_be_scaled() {
    for line in [
        "scale sts db --replicas=3",
        r#"patch sts db -p '{"spec":{"replicas":3}}'"#,
    ] {
        let mut shell = Shell::new();
        assert!(!shell.run(line).failed, "{line}");
        let pods = shell.run("get pods -l app=db -o name").output;
        assert_eq!(pods.trim(), "pod/db-0\npod/db-1\npod/db-2", "{line}");
        let stateful_set: Value = serde_json::from_str(&shell.run("get sts db -o json").output).unwrap();
        assert_eq!(stateful_set["spec"]["replicas"], 3, "{line}");
        shell.run("scale sts db --replicas=0");
        assert_eq!(shell.run("get pods -l app=db -o name").output.trim(), "");
    }
}

#[test]
fn a_retained_volume_outlives_its_claim() {
    for (policy, survives) in [("Retain", true), ("Delete", false)] {
        let mut shell = Shell::new();
        let volumes = shell.run("get pv -o name").output;
        let volume = volumes.lines().next().unwrap();
        shell.run(&format!(
            r#"patch {volume} -p '{{"spec":{{"persistentVolumeReclaimPolicy":"{policy}"}}}}'"#
        ));
        shell.run("delete pod/writer pvc/data");
        let output = shell.run(&format!("get {volume}")).output;
        assert!(
            output.contains(if survives { "Released" } else { "NotFound" }),
            "{output}"
        );
    }
}

#[test]
fn a_scenario_reports_the_spec_fields_that_a_patch_does_not_apply() {
    let has_note = |actions: &[Value]| {
        run_scenario(&scenario(actions), RunOptions::default())
            .notes
            .concat()
            .contains("use the scale action")
    };
    let target =
        json!({ "kind": "Deployment", "namespace": "shop", "name": "web", "spec": { "replicas": 1 } });
    assert!(has_note(&[json!({ "patch": target })]));
    assert!(!has_note(
        &Shell::new()
            .run(r#"patch no spare -p '{"spec":{"unschedulable":true}}'"#)
            .actions
    ));
}

#[test]
fn commands_round_trip_through_requests() {
    let mut shell = Shell::new();
    for command in [
        "kubectl delete deployment web -n shop --cascade=foreground",
        "kubectl delete pod held -n shop --cascade=background --force --grace-period=0",
        "kubectl delete pod held -n shop --cascade=orphan --grace-period=5",
        r#"kubectl patch pod held -n shop --type=merge -p '{"metadata":{"finalizers":null}}'"#,
        r#"kubectl patch node spare --type=merge -p '{"spec":{"taints":[{"effect":"NoExecute","key":"k"}]}}'"#,
        r#"kubectl patch persistentvolume static-1 --type=merge -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'"#,
    ] {
        let outcome = run(shell.context(), command);
        let action = shell.parse_action(&outcome.actions[0]);
        assert_eq!(
            equivalent_command(&shell.world, &action).as_deref(),
            Some(command)
        );
    }
}

#[test]
fn completes_the_last_word() {
    let shell = Shell::new();
    for (line, expected) in [
        ("", "get delete patch scale label"),
        ("ku", "kubectl"),
        ("k -n shop d", "delete"),
        ("kubectl -n sh", "shop"),
        ("get p", "pod persistentvolume persistentvolumeclaim"),
        ("get dep", "deployment"),
        ("get deploy ", "api web"),
        ("get -n default deploy ", ""),
        ("delete deploy/w", "deploy/web"),
        ("delete deploy web --c", "--cascade="),
        ("delete deploy web --cascade=f", "--cascade=foreground"),
        ("get pods -o y", "yaml"),
        (
            r#"patch cm a -p '{"metadata":{"f"#,
            r#"'{"metadata":{"finalizers":null}}'"#,
        ),
        ("apply ", ""),
    ] {
        let words = Vec::from_iter(
            complete(shell.context(), line)
                .into_iter()
                .map(|completion| completion.word),
        );
        assert_eq!(words.join(" "), expected, "{line}");
    }
}

#[test]
fn mutated_commands_never_panic_or_fail_silently() {
    let shell = Shell::new();
    let commands = Vec::from_iter(
        recorded_commands()
            .map(|(command, _)| Vec::from_iter(command.split_inclusive([' ', ':', ',', '=', '/']))),
    );
    let edge_cases = [
        "",
        "-",
        "-- ",
        "-é ",
        "删 ",
        "\0",
        "\u{202e}",
        "\\",
        "null}}'",
        "[1]}}'",
        "{}}}'",
        "7}'",
        "9223372036854775807 ",
    ];
    let (all_words, mut random_state) = (commands.concat(), 1_u64);
    let mut random_below = |bound: usize| {
        random_state = random_state * 48_271 % 0x7fff_ffff;
        random_state as usize % bound
    };
    for _ in 0..3_000 {
        let mut words = commands[random_below(commands.len())].clone();
        for _ in 0..=random_below(2) {
            let replacement_words = [&edge_cases[..], &all_words][random_below(2)];
            let index = random_below(words.len()).max(random_below(words.len()));
            words[index] = replacement_words[random_below(replacement_words.len())];
        }
        let line = words.concat();
        let outcome = run(shell.context(), &line);
        let text = outcome.output + &outcome.notes.concat();
        assert!(
            !(outcome.failed && text.is_empty() || text.contains(['\0', '\u{202e}'])),
            "{line}"
        );
        let prefix = &line[..line.floor_char_boundary(random_below(line.len() + 1))];
        assert!(
            complete(shell.context(), prefix)
                .iter()
                .all(|completion| completion.line.starts_with(prefix)),
            "{prefix}"
        );
    }
}
