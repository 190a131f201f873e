//! Compares the simulated kubectl with recordings of the real one. `tests/kubectl/README.md` describes the method.

use super::{
    INSPECTION_TRANSCRIPT, REPAIR_TRANSCRIPT, ROLLOUT_TRANSCRIPT, Shell, TRANSCRIPT, headings,
    recorded_commands,
};
use crate::common::with_edited_text;
use kubeloupe_engine::kubectl::Outcome;
use kubeloupe_engine::kubectl::internal::{Environment, default_namespace, reply};
use serde_json::Value;

/// Keeps only the `selected` columns of a table, with their padding. Those that depend on the time of recording are
/// always removed.
fn select_columns(table: &str, selected: &[&str]) -> Vec<String> {
    let time_columns: &[&str] = match table.contains("LAST SEEN") {
        true => &["LAST SEEN", "FIRST SEEN", "NAME"],
        false => &["AGE"],
    };
    let (mut keep_mask, mut rest) = (Vec::new(), table.lines().next().unwrap());
    for heading in headings(table) {
        let next = rest[heading.len()..].trim_start();
        keep_mask.resize(
            keep_mask.len() + rest.len() - next.len(),
            !time_columns.contains(&heading) && selected.contains(&heading),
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
        // A simulated kubelet reports a Node's conditions again, whereas the recorded stand-in wrote them once.
        (Value::Object(_), _)
            if simulated["lastHeartbeatTime"].is_string() && simulated["reason"].is_string() =>
        {
            simulated["status"]
                == if simulated["type"] == "Ready" {
                    real["status"].clone()
                } else {
                    "False".into()
                }
        }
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

/// The cells of each line of a description, with placeholders for what differs between runs. The first cell has the
/// line's indentation, and is repeated for each further value of a field.
fn description_rows(description: &str) -> Vec<Vec<String>> {
    let mut rows: Vec<Vec<String>> = Vec::new();
    // The simulation hands out addresses of its own.
    for line in description.lines().filter(|line| !line.starts_with("IP:")) {
        let cells = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty());
        let mut cells = Vec::from_iter(cells.map(|cell| mask_cell(line, cell)));
        let indent = &line[..line.len() - line.trim_start().len()];
        match cells.first_mut() {
            None => cells.push(String::new()),
            Some(_) if indent.len() >= "Labels:  ".len() => cells.insert(0, rows.last().unwrap()[0].clone()),
            Some(first) => first.insert_str(0, indent),
        }
        rows.push(cells);
    }
    // The order of Events depends on which of them fell into the same second.
    let is_event = |row: &Vec<String>| ["  Normal", "  Warning"].contains(&row[0].as_str());
    for events in rows.chunk_by_mut(|left, right| is_event(left) && is_event(right)) {
        events.sort();
    }
    rows
}

fn mask_cell(line: &str, cell: &str) -> String {
    let is_age = |word: &str| word.starts_with(char::is_numeric) && word.ends_with(['s', 'm']);
    match Vec::from_iter(cell.split(' '))[..] {
        [age] if is_age(age) && !line.contains("Grace Period") => "AGE".into(),
        [age, count, "over", _] if is_age(age) => format!("AGE {count} over AGE)"),
        ["Terminating", "(lasts", _] => "Terminating (lasts AGE)".into(),
        ["Created" | "Deleted", "pod:", _] => cell[..cell.len() - "xxxxx".len()].into(),
        [_, _, _, _, _, "+0000"] if line.contains("RenewTime:") => "TIME".into(),
        _ => cell.into(),
    }
}

/// The fields that a description must not omit.
const ESSENTIAL_FIELDS: &str = "Name:,Labels:,Status:,Controlled By:,Node:,Tolerations:,Taints:,Unschedulable:,\
    Non-terminated Pods:,Replicas:,Pods Status:,OldReplicaSets:,NewReplicaSet:,Finalizers:,Used By:,Reclaim Policy:,  \
    RenewTime:,    ClaimName:,    Allowed disruptions:,  Deletion Timestamp:,  Normal,  Warning";

/// Whether each simulated line occurs, in order, in the real description. A table can omit columns.
fn descriptions_match(simulated: &str, real: &str) -> bool {
    let [simulated, real] = [simulated, real].map(description_rows);
    let mut real_rows = real.iter();
    let is_recorded = |row: &Vec<String>| {
        real_rows.any(|real_row| {
            let mut real_cells = real_row.iter();
            row[0] == real_row[0]
                && row
                    .iter()
                    .all(|cell| real_cells.any(|real_cell| real_cell == cell))
        })
    };
    let count =
        |rows: &[Vec<String>], field| rows.iter().filter(|row| row[0] == field && row.len() > 1).count();
    simulated.iter().all(is_recorded)
        && ESSENTIAL_FIELDS
            .split(',')
            .all(|field| count(&simulated, field) == count(&real, field))
}

fn without_empty_mappings(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(without_empty_mappings).collect(),
        Value::Object(fields) => {
            let fields = fields
                .into_iter()
                .map(|(key, field)| (key, without_empty_mappings(field)));
            fields
                .filter(|(_, field)| *field != serde_json::json!({}))
                .collect()
        }
        _ => value,
    }
}

fn outputs_match(command: &str, simulated: &str, real: &str) -> bool {
    if let Some((warning, simulated)) = simulated
        .split_once('\n')
        .filter(|_| simulated.starts_with("Warning: short name"))
    {
        real.strip_prefix(warning)
            .is_some_and(|real| outputs_match(command, simulated, real.trim_start()))
    } else if simulated.starts_with("Name:")
        || command.contains(" --revision=") && simulated.contains("Pod Template")
    {
        descriptions_match(simulated, real)
    } else if let Some((error, _)) = real.split_once(" Printing more information for debugging") {
        simulated == error
    } else if let Some((error, _)) = real.split_once("\n@@ ") {
        simulated == error
    } else if let Some((start, _)) = real.split_once(": Invalid value: {") {
        // The value is printed as one of the API server's internal types.
        simulated.starts_with(start)
            && simulated.rsplit_once("}: ").map(|parts| parts.1)
                == real.rsplit_once("}: ").map(|parts| parts.1)
    } else if simulated.starts_with("NAME") || simulated.starts_with("LAST SEEN") {
        let [simulated, real] = [simulated, real].map(|text| Vec::from_iter(text.split("\n\n")));
        simulated.len() == real.len()
            && simulated.iter().zip(real).all(|(simulated, real)| {
                select_columns(simulated, &headings(simulated)) == select_columns(real, &headings(simulated))
            })
    } else if command.contains("--dry-run=client -o json") {
        let [simulated, real] = [simulated, real].map(|text| {
            let mut manifest: Value = text.parse().unwrap_or_default();
            manifest.as_object_mut().map(|fields| fields.remove("status"));
            without_empty_mappings(manifest)
        });
        simulated == real
    } else if simulated.starts_with('{')
        && !command.contains('|')
        && !command.contains("jobs")
        && !command.contains("jsonpath")
    {
        is_json_subset(&simulated.parse().unwrap(), &real.parse().unwrap())
    } else {
        simulated == real
    }
}

#[test]
fn output_and_exit_codes_match_real_kubectl() {
    assert_matches(Shell::new(), TRANSCRIPT);
}

/// The names of the ReplicaSets show that each patched template has the real hash.
#[test]
fn rollouts_and_their_events_match_real_kubectl() {
    assert_matches(Shell::with_templates(), ROLLOUT_TRANSCRIPT);
}

#[test]
fn patches_and_immutable_fields_match_real_kubectl() {
    const TRANSCRIPT: &str = include_str!("../../../tests/kubectl/patches.txt");
    let objects: Value = include_str!("../../../tests/kubectl/patches.json")
        .parse()
        .unwrap();
    let file = serde_json::json!({
        "kubeloupe": "v1", "kubernetes": TRANSCRIPT.lines().next(), "objects": [objects],
        "controllers": ["deployment", "replicaset", "statefulset", "daemonset"],
    });
    assert_matches(Shell::open(&super::read(&file, &[]), "patches"), TRANSCRIPT);
}

/// The names of ReplicaSets show that generated and applied templates have the real hashes.
#[test]
fn repairs_and_scheduler_events_match_real_kubectl() {
    let objects: Value = include_str!("../../../tests/kubectl/repairs.json")
        .parse()
        .unwrap();
    let file = serde_json::json!({
        "kubeloupe": "v1", "kubernetes": REPAIR_TRANSCRIPT.lines().next(), "objects": [objects],
        "controllers": [
            "garbagecollector", "namespace", "kubelet", "deployment", "replicaset", "job", "ttl-after-finished", "cronjob",
            "apiservice-availability",
        ],
    });
    assert_matches(Shell::open(&super::read(&file, &[]), "shop"), REPAIR_TRANSCRIPT);
}

#[test]
fn descriptions_events_and_jsonpath_match_real_kubectl() {
    // The node controllers do not run in a snapshot.
    let (in_snapshot, with_node_controllers) =
        INSPECTION_TRANSCRIPT.split_at(INSPECTION_TRANSCRIPT.find("\n$ kubectl taint").unwrap());
    let open = |is_snapshot: bool, controllers: &[&str]| {
        let file = serde_json::json!({
            "kubeloupe": "v1", "kubernetes": INSPECTION_TRANSCRIPT.lines().next(), "snapshot": is_snapshot,
            "controllers": controllers, "files": ["inspection.json"],
        });
        Shell::open(
            &super::read(&file, include_bytes!("../../../tests/kubectl/inspection.json")),
            "shop",
        )
    };
    assert_matches(open(true, &["*"]), in_snapshot);
    assert_matches(
        open(false, &["kubelet", "nodelifecycle", "tainteviction"]),
        with_node_controllers,
    );
}

/// Concurrent evictions are printed in any order, so the words of a drain are compared regardless of order.
#[test]
fn drains_and_budgets_match_real_kubectl() {
    const TRANSCRIPT: &str = include_str!("../../../tests/kubectl/drains.txt");
    let file = serde_json::json!({
        "kubeloupe": "v1", "kubernetes": TRANSCRIPT.lines().next(), "snapshot": true, "controllers": ["*"],
        "files": ["drains.json"],
    });
    // The stand-in for the kubelet stopped pods at once.
    let dump = include_str!("../../../tests/kubectl/drains.json")
        .replace(r#"GracePeriodSeconds":30"#, r#"GracePeriodSeconds":1"#);
    let mut shell = Shell::open(&super::read(&file, dump.as_bytes()), "shop");
    let mut differences = Vec::new();
    for (command, real) in recorded_commands(TRANSCRIPT) {
        let (outcome, error_output) = (shell.run(command), real.strip_suffix("\n[exit code 1]"));
        let [simulated, real] =
            [&outcome.output, error_output.unwrap_or(real)].map(|text| comparable_text(command, text));
        if outcome.failed != error_output.is_some() || !outputs_match(command, &simulated, &real) {
            differences.push(format!(
                "$ {command}\n{real}\n-- simulated ({:?}):\n{simulated}",
                outcome.notes
            ));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}

fn comparable_text(command: &str, text: &str) -> String {
    let mut words = Vec::from_iter(
        text.split([' ', '\n', ',', ';', '[', ']'])
            .filter(|word| !word.is_empty()),
    );
    if command.contains("get p") && !command.contains("get pods") {
        // The real status of this budget is stale.
        Vec::from_iter(text.lines().filter(|line| !line.contains("overlap "))).join("\n")
    } else if command.contains("get pods") {
        // Replacements have random names.
        let count = |status: &str| words.iter().filter(|word| **word == status).count();
        format!("{} Running, {} Pending", count("Running"), count("Pending"))
    } else if command.contains(" drain") {
        // A random one of the pods that share the budget `partial` is evicted.
        words
            .iter_mut()
            .filter(|word| word.contains("partial-"))
            .for_each(|word| *word = "partial-POD");
        words.sort_unstable();
        words.join(" ")
    } else {
        text.to_owned()
    }
}

fn assert_matches(mut shell: Shell, transcript: &'static str) {
    assert_eq!(default_namespace(&shell.world), shell.namespace);
    let mut differences = Vec::new();
    for (command, real) in recorded_commands(transcript) {
        if command.starts_with("kubectl rollout restart") {
            // A second restart within a second is refused, and the recorded commands were further apart.
            shell.sleep_until(shell.world.now().0 / 1_000_000_000 + 1);
        }
        let error_output = real
            .strip_suffix("[exit code 1]")
            .map(|text| text.strip_suffix('\n').unwrap_or(text));
        let Outcome {
            output,
            notes,
            failed,
            ..
        } = shell.run(&with_edited_text(command, |line| {
            Some(reply(shell.context(), Environment::default(), line).editor?.text)
        }));
        // For a misspelled subcommand or flag, a note names the nearest one instead.
        let is_typo = real.starts_with("error: unknown ") && notes.concat().contains("Did you mean");
        if failed != error_output.is_some()
            || !is_typo && !outputs_match(command, &output, error_output.unwrap_or(real))
        {
            differences.push(format!(
                "$ {command}\n{real}\n-- simulated (failed: {failed}, {notes:?}):\n{output}"
            ));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
}
