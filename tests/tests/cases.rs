//! Runs each `tests/cases/*.scenario.yaml`, and checks the expectations in the scenario and in its `*.expect.json`.
//!
//! Fields of `*.expect.json`:
//!
//! - `final`: the objects that remain, each with `ref` (`Kind namespace/name`), `finalizers`, `deleting` and `owners`
//!   (as `Kind name`).
//! - `absent`: the objects that are gone. Every object must be in `final` or in `absent`.
//! - `events`: all Events.
//! - `calls`: a subsequence of the controllers' calls. An empty list means that they made none.
//! - `namespaces`: the final `phase`, `specFinalizers` and `conditions` (type to `status reason`) of some namespaces.
//! - `refused`: all actions that the API server rejected, as `verb ref code reason rule`. `rule` is a rule id such as
//!   `API-11`.
//! - `order: fair`: the result depends on the order of steps, so random schedules are not run.
//! - `known_failure`: the reason why the case must fail.
//!
//! Fields for nodes:
//!
//! - `taints`: all remaining taints, by node.
//! - `ready`: the final status of the Ready condition, by node.
//! - `evictions`: all added NoExecute taints in order, as `[node, earliest second, latest second]`.
//! - `zones`: the last evaluation of each zone (`state`, `qps`, `notReady`, `size`).
//! - `zoneStatesSeen`: states that a zone must have been in at some point, by zone.
//! - `pods`: the final number of pods, by prefix of the node name.
//! - `unknownTransitions`: how many times a node's Ready condition became Unknown, as `[minimum, maximum]`, by node.

use crate::support::{data_path, sample};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario, run_scenario};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// How many random schedules each case runs under, in addition to the deterministic [`Schedule::Fair`].
const RANDOM_SCHEDULES: u64 = 8;

#[test]
fn all_cases_meet_their_expectations() {
    let directory = data_path("cases");
    let mut scenarios: Vec<PathBuf> = std::fs::read_dir(&directory)
        .expect("the directory is readable")
        .map(|entry| entry.expect("the entry is readable").path())
        .filter(|path| path.to_string_lossy().ends_with(".scenario.yaml"))
        .collect();
    scenarios.sort();
    assert!(!scenarios.is_empty(), "there are no scenarios");
    let mut failures = Vec::new();
    for path in &scenarios {
        let name = path
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        if let Err(difference) = check_case(path) {
            failures.push(format!("{name}:\n  {difference}"));
        }
    }
    let (failed_count, total) = (failures.len(), scenarios.len());
    assert!(
        failures.is_empty(),
        "{failed_count} of {total} cases failed\n\n{}",
        failures.join("\n\n")
    );
}

fn check_case(path: &Path) -> Result<(), String> {
    let expect_path = path.to_string_lossy().replace(".scenario.yaml", ".expect.json");
    let expected = match std::fs::read_to_string(&expect_path) {
        Ok(text) => serde_json::from_str(&text).map_err(|error| format!("{expect_path}: {error}"))?,
        Err(_) => Value::Null,
    };
    let result = run(path, &expected);
    match (expected["known_failure"].as_str(), result) {
        (None, result) => result,
        (Some(_), Err(_)) => Ok(()),
        (Some(reason), Ok(())) => Err(format!("passes now: remove known_failure ({reason})")),
    }
}

fn run(path: &Path, expected: &Value) -> Result<(), String> {
    let scenario = read_scenario_file(path)?;
    let mut fair_run = ScenarioRun::new(&scenario, RunOptions::default());
    while !fair_run.advance(u64::MAX) {}
    let result = fair_run.finish();
    compare(&scenario, &result, expected, true)?;
    compare_nodes(fair_run.world(), &result, expected)?;
    if expected["order"] == "fair" {
        return Ok(());
    }
    for seed in sample(1..=RANDOM_SCHEDULES, 3) {
        let options = RunOptions {
            schedule: Some(Schedule::Random),
            seed: Some(seed),
            ..RunOptions::default()
        };
        let result = run_scenario(&scenario, options);
        compare(&scenario, &result, expected, false)
            .map_err(|difference| format!("random, seed {seed}: {difference}"))?;
    }
    Ok(())
}

fn read_scenario_file(path: &Path) -> Result<Scenario, String> {
    let bytes = std::fs::read(path).map_err(|error| error.to_string())?;
    let directory = path.parent().unwrap_or(Path::new(""));
    let mut read_file = |name: &str| std::fs::read(directory.join(name)).map_err(|error| error.to_string());
    let name = path.to_string_lossy();
    let source = Source {
        name: &name,
        bytes: &bytes,
    };
    read_scenario(source, &mut read_file, Limits::default()).map_err(|error| error.to_string())
}

/// Compares `result` with `expected`. `check_timing` is false for random schedules, which change times and Events.
fn compare(
    scenario: &Scenario,
    result: &ScenarioResult,
    expected: &Value,
    check_timing: bool,
) -> Result<(), String> {
    let mut mismatches = Vec::new();
    if !result.quiescent {
        mismatches.push(format!("not quiescent after {} steps", result.steps));
    }
    for (expectation, declaration) in result.expectations.iter().zip(&scenario.expectations) {
        // An expectation with `at` applies at a specific time.
        if !expectation.ok && (check_timing || declaration.at.is_none()) {
            let (reference, expected, actual) =
                (&expectation.reference, &expectation.expected, &expectation.actual);
            mismatches.push(format!("{reference}: expected {expected}; actual {actual}"));
        }
    }
    if let Some(objects) = expected["final"].as_array() {
        compare_objects(
            scenario,
            result,
            objects,
            &strings(&expected["absent"]),
            &mut mismatches,
        );
    }
    for (reference, expected_state) in expected["namespaces"].as_object().into_iter().flatten() {
        compare_namespace(result, reference, expected_state, &mut mismatches);
    }
    if let Some(expected_rejections) = expected["refused"].as_array() {
        let actual: Vec<String> = result
            .refused
            .iter()
            .map(|rejection| {
                let reason = rejection.reason.unwrap_or_default();
                format!(
                    "{} {} {} {reason} {}",
                    rejection.verb, rejection.reference, rejection.code, rejection.rule
                )
            })
            .collect();
        if expected_rejections
            .iter()
            .filter_map(Value::as_str)
            .ne(actual.iter())
        {
            mismatches.push(format!(
                "refused: actual {actual:?}, expected {expected_rejections:?}"
            ));
        }
    }
    if let (Some(events), true) = (expected["events"].as_array(), check_timing) {
        let actual: Vec<String> = result
            .events
            .iter()
            .map(|event| format!("{} {} {}", event.event_type, event.reason, event.reference))
            .collect();
        let events: Vec<String> = events
            .iter()
            .filter_map(Value::as_str)
            .map(str::to_owned)
            .collect();
        if actual != events {
            mismatches.push(format!("events: actual {:?}, expected {events:?}", result.events));
        }
    }
    if let Some(calls) = expected["calls"].as_array() {
        compare_calls(result, calls, &mut mismatches);
    }
    if mismatches.is_empty() {
        Ok(())
    } else {
        Err(mismatches.join("\n  "))
    }
}

fn compare_nodes(world: &World, result: &ScenarioResult, expected: &Value) -> Result<(), String> {
    let names = &world.cluster().names;
    let mut nodes = BTreeMap::new();
    for object in world.api().objects() {
        if let Facts::Node(facts) = &object.facts {
            nodes.insert(names.text(object.meta.name), facts);
        }
    }
    let mut mismatches = Vec::new();
    let mut check_equal = |label: &str, actual: Value, expected: &Value| {
        if !expected.is_null() && actual != *expected {
            mismatches.push(format!("{label}: actual {actual}, expected {expected}"));
        }
    };
    let taints = nodes.iter().filter(|(_, facts)| !facts.taints.is_empty());
    let taints = taints.map(|(&node, facts)| {
        let format_taint = |taint: &kubeloupe_core::object::Taint| {
            format!("{}:{}", names.text(taint.key), names.text(taint.effect))
        };
        let mut formatted_taints: Vec<String> = facts.taints.iter().map(format_taint).collect();
        formatted_taints.sort();
        (node, formatted_taints)
    });
    let taints: BTreeMap<_, _> = taints.collect();
    check_equal("taints", json!(taints), &expected["taints"]);
    let ready = nodes.iter().map(|(&node, facts)| {
        let ready = facts.condition(Name::READY).map(|ready| ready.status.text());
        (node, ready)
    });
    let ready: BTreeMap<_, _> = ready.collect();
    check_equal("ready", json!(ready), &expected["ready"]);
    let mut zones = BTreeMap::new();
    for zone in result.zones.iter().filter(|zone| zone.size.is_some()) {
        let last_evaluation =
            json!({ "state": zone.state, "qps": zone.qps, "notReady": zone.not_ready, "size": zone.size });
        zones.insert(zone.zone.as_str(), last_evaluation);
    }
    check_equal("zones", json!(zones), &expected["zones"]);
    if let Some(evictions) = expected["evictions"].as_array() {
        let actual: Vec<(&str, f64)> = result
            .nodes
            .iter()
            .filter(|change| change.change == "taint")
            .filter(|change| {
                change
                    .taint
                    .as_deref()
                    .is_some_and(|taint| taint.ends_with(":NoExecute"))
            })
            .map(|change| (change.node.as_str(), parse_seconds(&change.at)))
            .collect();
        let is_match = |((node, time_s), entry): (&(&str, f64), &Value)| {
            let bound = |index: usize| entry[index].as_f64().unwrap_or(f64::NAN);
            entry[0] == *node && bound(1) <= *time_s && *time_s <= bound(2)
        };
        if actual.len() != evictions.len() || !actual.iter().zip(evictions).all(is_match) {
            mismatches.push(format!("evictions: actual {actual:?}, expected {evictions:?}"));
        }
    }
    for (zone, states) in expected["zoneStatesSeen"].as_object().into_iter().flatten() {
        for state in strings(states) {
            if !result
                .zones
                .iter()
                .any(|change| change.zone == *zone && change.state == Some(state.as_str()))
            {
                mismatches.push(format!("zone {zone:?} was never {state}"));
            }
        }
    }
    for (prefix, count) in expected["pods"].as_object().into_iter().flatten() {
        let pods = world.api().objects().filter(|object| match &object.facts {
            Facts::Pod(pod) => names.text(pod.node).starts_with(prefix.as_str()),
            _ => false,
        });
        let pod_count = pods.count() as u64;
        if *count != pod_count {
            mismatches.push(format!("{pod_count} pods on {prefix}, expected {count}"));
        }
    }
    for (node, bounds) in expected["unknownTransitions"].as_object().into_iter().flatten() {
        let transitions = result
            .nodes
            .iter()
            .filter(|change| change.node == *node && change.status == Some("Unknown"));
        let transition_count = transitions.count() as u64;
        let bound = |index: usize| bounds[index].as_u64().unwrap_or(0);
        if !(bound(0)..=bound(1)).contains(&transition_count) {
            mismatches.push(format!(
                "{node} became Unknown {transition_count} times, expected {bounds}"
            ));
        }
    }
    if mismatches.is_empty() {
        Ok(())
    } else {
        Err(mismatches.join("\n  "))
    }
}

fn parse_seconds(text: &str) -> f64 {
    let number = text.strip_suffix('s').unwrap_or(text);
    number.parse().unwrap_or(f64::NAN)
}

fn compare_namespace(
    result: &ScenarioResult,
    reference: &str,
    expected_state: &Value,
    mismatches: &mut Vec<String>,
) {
    let Some(actual) = result
        .namespaces
        .iter()
        .find(|namespace| namespace.reference == reference)
    else {
        mismatches.push(format!("{reference}: the namespace controller never synced it"));
        return;
    };
    if expected_state["phase"].as_str() != actual.phase {
        mismatches.push(format!("{reference}: phase {:?}", actual.phase));
    }
    if strings(&expected_state["specFinalizers"]) != actual.spec_finalizers {
        mismatches.push(format!(
            "{reference}: spec.finalizers {:?}",
            actual.spec_finalizers
        ));
    }
    let conditions = actual.conditions.iter();
    let conditions: Vec<(&str, String)> = conditions
        .map(|entry| {
            (
                entry.condition.as_str(),
                format!("{} {}", entry.status, entry.reason),
            )
        })
        .collect();
    for (condition, expected_condition) in expected_state["conditions"].as_object().into_iter().flatten() {
        let found = conditions
            .iter()
            .find(|(condition_type, _)| condition_type == condition);
        if found.map(|(_, state)| state.as_str()) != expected_condition.as_str() {
            mismatches.push(format!(
                "{reference}: {condition} is {found:?}, expected {expected_condition}"
            ));
        }
    }
}

fn compare_objects(
    scenario: &Scenario,
    result: &ScenarioResult,
    expected_objects: &[Value],
    absent: &[String],
    mismatches: &mut Vec<String>,
) {
    let mut listed_references: BTreeSet<String> = absent.iter().cloned().collect();
    for entry in expected_objects {
        let reference = entry["ref"].as_str().unwrap_or_default();
        listed_references.insert(reference.to_owned());
        let Some(stored) = result
            .stored
            .iter()
            .find(|object| format_object_reference(object) == reference)
        else {
            mismatches.push(format!("{reference} is gone"));
            continue;
        };
        let metadata = &stored["metadata"];
        let actual = serde_json::json!({
            "ref": reference,
            "finalizers": strings(&metadata["finalizers"]),
            "deleting": !metadata["deletionTimestamp"].is_null(),
            "owners": metadata["ownerReferences"].as_array().into_iter().flatten().map(format_owner).collect::<Vec<_>>(),
        });
        for (field, value) in entry.as_object().into_iter().flatten() {
            if actual[field] != *value {
                mismatches.push(format!(
                    "{reference}: {field} {}, expected {value}",
                    actual[field]
                ));
            }
        }
    }
    for stored in &result.stored {
        let reference = format_object_reference(stored);
        if absent.contains(&reference) {
            mismatches.push(format!("{reference} still exists"));
        } else if !listed_references.contains(&reference) {
            mismatches.push(format!(
                "{reference} exists, but is in neither `final` nor `absent`"
            ));
        }
    }
    for object in &scenario.objects {
        let reference =
            kubeloupe_formats::wire::reference::ObjectRef::of(&scenario.cluster, object).to_string();
        if !listed_references.contains(&reference) {
            mismatches.push(format!("{reference} is in neither `final` nor `absent`"));
        }
    }
}

fn compare_calls(result: &ScenarioResult, expected: &[Value], mismatches: &mut Vec<String>) {
    let calls: Vec<Value> = result
        .calls
        .iter()
        .map(|call| serde_json::to_value(call).unwrap_or_default())
        .filter(|call| call["by"] != "client")
        .collect();
    if expected.is_empty() && !calls.is_empty() {
        mismatches.push(format!("{} calls of controllers, expected none", calls.len()));
    }
    let mut remaining_calls = calls.iter();
    for entry in expected {
        let is_match = |call: &&Value| {
            let fields = entry.as_object().into_iter().flatten();
            fields.into_iter().all(|(field, value)| call[field] == *value)
        };
        if remaining_calls.find(is_match).is_none() {
            mismatches.push(format!("call {entry} is missing or out of order"));
        }
    }
}

fn format_object_reference(object: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let metadata = &object["metadata"];
    let (kind, namespace, name) = (
        text(&object["kind"]),
        text(&metadata["namespace"]),
        text(&metadata["name"]),
    );
    if namespace.is_empty() {
        format!("{kind} {name}")
    } else {
        format!("{kind} {namespace}/{name}")
    }
}

fn format_owner(reference: &Value) -> String {
    format!(
        "{} {}",
        reference["kind"].as_str().unwrap_or_default(),
        reference["name"].as_str().unwrap_or_default()
    )
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .map(str::to_owned)
        .collect()
}
