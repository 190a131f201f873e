//! Runs each `tests/versions/SWITCH.scenario.yaml` with the switch off and on: once by choosing a version, and once
//! by overriding the switch in the newest version.
//!
//! A [`Switch`] is one behavior that differs between Kubernetes versions.
//!
//! Fields of `off` and `on` in `SWITCH.expect.json`:
//!
//! - `kubernetes`: the last version without the switch, or the first with it.
//! - `fates`: the outcome of each object, by `Kind namespace/name`. `untouched` also matches objects that are not in
//!   the result.
//! - `at`: the time of that outcome, by object.
//! - `final`: the final metadata, by object. Only the given fields are compared.
//! - `codes`: the status codes of the client's requests.
//! - `before: delete`: the scenario's actions run just before the garbage collector's first DELETE.

use crate::support::data_path;
use kubeloupe_core::analyse::internal::Observer;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, Effect, Schedule};
use kubeloupe_core::versions::Switch;
use kubeloupe_core::versions::internal::{Part, Priority};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::internal::read_scenario_as;
use kubeloupe_formats::scenario::{RunOptions, Scenario, run_scenario};
use kubeloupe_formats::versions::VersionChoice;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::PathBuf;

fn cases_folder() -> PathBuf {
    data_path("versions")
}

#[test]
fn every_switch_that_affects_outcomes_has_a_passing_case() {
    let mut failures = Vec::new();
    for &switch in Switch::ALL {
        // Switches of the node and workload controllers need no case here, because those controllers' recordings and
        // tests cover each version.
        let is_covered_elsewhere =
            matches!(switch.part(), Part::Nodes | Part::TaintEviction | Part::Workloads);
        let needs_case =
            switch.priority() == Priority::Outcome && switch.is_simulated() && !is_covered_elsewhere;
        let scenario = cases_folder().join(format!("{}.scenario.yaml", switch.name()));
        if !needs_case && !scenario.exists() {
            continue;
        }
        if let Err(difference) = check_case(switch) {
            failures.push(format!("{}: {difference}", switch.name()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn every_case_is_named_after_a_switch() {
    for entry in fs::read_dir(cases_folder()).expect("the folder of cases") {
        let name = entry
            .expect("an entry")
            .file_name()
            .to_string_lossy()
            .into_owned();
        let switch = name.split('.').next().unwrap_or_default();
        assert!(Switch::named(switch).is_some(), "{name}");
    }
}

fn check_case(switch: Switch) -> Result<(), String> {
    let name = switch.name();
    let text = read_case_file(&format!("{name}.scenario.yaml"))?;
    let expected: Value = serde_json::from_str(&read_case_file(&format!("{name}.expect.json"))?)
        .map_err(|error| error.to_string())?;
    if without_version(&expected["off"]) == without_version(&expected["on"]) {
        return Err("the expectations for off and on must differ".to_owned());
    }
    for (on, expected) in [(false, &expected["off"]), (true, &expected["on"])] {
        let version = expected["kubernetes"].as_str().ok_or("kubernetes is missing")?;
        let version_choice =
            VersionChoice::from_args(Some(version), &[], &[]).map_err(|error| error.to_string())?;
        if switch.is_on_in(version_choice.minor()) != on {
            return Err(format!("{version} does not default the switch to {on}"));
        }
        let override_choice = VersionChoice {
            switches: vec![(switch, on)],
            ..VersionChoice::default()
        };
        for choice in [version_choice, override_choice] {
            let scenario = parse_scenario(&text, &choice)?;
            let result = if expected["before"] == "delete" {
                run_with_actions_before_delete(&scenario)
            } else {
                serde_json::to_value(run_scenario(&scenario, RunOptions::default()))
                    .map_err(|error| error.to_string())?
            };
            compare(&result, expected).map_err(|difference| {
                format!("1.{} with {:?}: {difference}", choice.minor(), choice.switches)
            })?;
        }
    }
    Ok(())
}

fn read_case_file(name: &str) -> Result<String, String> {
    fs::read_to_string(cases_folder().join(name)).map_err(|error| format!("{name}: {error}"))
}

fn without_version(expected: &Value) -> Value {
    let mut rest = expected.clone();
    if let Some(fields) = rest.as_object_mut() {
        fields.remove("kubernetes");
    }
    rest
}

fn parse_scenario(text: &str, choice: &VersionChoice) -> Result<Scenario, String> {
    let source = Source {
        name: "case.yaml",
        bytes: text.as_bytes(),
    };
    let mut failing_file_loader = |name: &str| Err(format!("no file {name}"));
    read_scenario_as(source, &mut failing_file_loader, Limits::default(), choice)
        .map_err(|error| error.to_string())
}

fn compare(result: &Value, expected: &Value) -> Result<(), String> {
    let objects = result["objects"].as_array().ok_or("no objects")?;
    let find_object = |reference: &str| objects.iter().find(|entry| entry["ref"] == reference);
    for (reference, expected_outcome) in object_entries(&expected["fates"]) {
        let found = find_object(reference).map_or(json!("untouched"), |entry| entry["fate"].clone());
        check_equal(&format!("fate of {reference}"), &found, expected_outcome)?;
    }
    for (reference, expected_time) in object_entries(&expected["at"]) {
        let found = find_object(reference).map_or(Value::Null, |entry| entry["at"].clone());
        check_equal(&format!("time of {reference}"), &found, expected_time)?;
    }
    for (reference, metadata) in object_entries(&expected["final"]) {
        let stored = result["final"].as_array().into_iter().flatten();
        let stored = stored.map(|entry| (reference_of(entry), &entry["metadata"]));
        let (_, stored_metadata) = stored
            .into_iter()
            .find(|(stored_reference, _)| stored_reference == reference)
            .ok_or_else(|| format!("{reference} is not stored"))?;
        for (field, value) in object_entries(metadata) {
            check_equal(&format!("{field} of {reference}"), &stored_metadata[field], value)?;
        }
    }
    if let Some(codes) = expected["codes"].as_array() {
        let calls = result["calls"].as_array().into_iter().flatten();
        let found: Vec<&Value> = calls
            .filter(|call| call["by"] == "client")
            .map(|call| &call["code"])
            .collect();
        check_equal("codes", &json!(found), &json!(codes))?;
    }
    Ok(())
}

fn object_entries(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn check_equal(label: &str, found: &Value, expected: &Value) -> Result<(), String> {
    if found == expected {
        Ok(())
    } else {
        Err(format!("{label}: expected {expected}, found {found}"))
    }
}

fn reference_of(object: &Value) -> String {
    let metadata_field = |field: &str| object["metadata"][field].as_str().unwrap_or_default();
    let kind = object["kind"].as_str().unwrap_or_default();
    match metadata_field("namespace") {
        "" => format!("{kind} {}", metadata_field("name")),
        namespace => format!("{kind} {namespace}/{}", metadata_field("name")),
    }
}

/// Runs the scenario call by call, applying its actions just before the garbage collector's first DELETE.
fn run_with_actions_before_delete(scenario: &Scenario) -> Value {
    let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), scenario.seed);
    if scenario.namespaces_assumed {
        world.assume_namespaces();
    }
    world.load(scenario.objects.iter().cloned());
    let mut observer = Observer::new(&world);
    let mut actions_applied = false;
    for _ in 0..1000 {
        let Some(next_action) = world.next(Schedule::Fair) else {
            break;
        };
        let is_gc_delete = match next_action {
            Action::Call { worker, .. } => world
                .gc()
                .request(worker)
                .is_some_and(|request| matches!(request.verb, Verb::Delete(_))),
            _ => false,
        };
        let actions: Vec<Action> = match next_action {
            _ if is_gc_delete && !actions_applied => {
                actions_applied = true;
                scenario
                    .actions
                    .iter()
                    .map(|timed_action| timed_action.action.clone())
                    .collect()
            }
            // `Attempt` processes a whole queue item. `Take` stops before the first API call, so each call is one step.
            Action::Attempt(worker) => vec![Action::Take(worker)],
            other => vec![other],
        };
        for action in actions {
            let mut effects_log = Effects::default();
            world
                .apply_with(&action, &mut effects_log)
                .expect("the step is possible");
            let effects: Vec<Effect> = effects_log.take();
            observer.record(&world, &effects);
        }
    }
    assert!(actions_applied && world.is_quiescent());
    let names = &world.cluster().names;
    let objects: Vec<Value> = observer
        .verdicts(&world, true, None)
        .iter()
        .map(|verdict| {
            let meta = &verdict.object.meta;
            let kind = world.cluster().kinds.get(verdict.object.kind).kind;
            let reference = format!(
                "{} {}/{}",
                names.text(kind),
                names.text(meta.namespace),
                names.text(meta.name)
            );
            let outcome = format!("{:?}", verdict.fate).to_lowercase();
            Value::Object(Map::from_iter([
                ("ref".to_owned(), reference.into()),
                ("fate".to_owned(), outcome.into()),
            ]))
        })
        .collect();
    json!({ "objects": objects })
}
