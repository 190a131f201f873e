//! Compares forecasts with deletions recorded on a real cluster. Every object must get its recorded outcome, and no
//! other object may be affected.

use crate::support::read_data;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Forecast, ForecastRun, ObjectOutcome, Verdict};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{Forecaster, TargetError};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;

const RECORDING_JSON: &str = include_str!("../dumps/shop-cluster/outcomes.json");

/// How many deletions are recorded, not counting the run in which nothing is deleted.
const DELETION_COUNT: usize = 31;

/// Outcomes by object, in the recording's notation: `deleted`, `stuck finalizers=…`, `orphaned owners=…`.
type Outcomes = BTreeMap<String, String>;

#[derive(Clone)]
struct RecordedDeletion {
    /// The deleted object as `KIND/[NAMESPACE/]NAME`, or `None` if nothing was deleted.
    target: Option<String>,
    cascade: Cascade,
    outcomes: Outcomes,
}

fn recorded_deletions() -> BTreeMap<String, RecordedDeletion> {
    let recording: BTreeMap<String, Value> =
        serde_json::from_str(RECORDING_JSON).expect("the recording is JSON");
    recording
        .into_iter()
        .map(|(key, entries)| {
            let (target, cascade) = parse_key(&key);
            let entries = entries.as_array().expect("a list of outcomes");
            let outcomes = entries.iter().map(recorded_outcome).collect();
            (
                key,
                RecordedDeletion {
                    target,
                    cascade,
                    outcomes,
                },
            )
        })
        .collect()
}

/// Parses `KIND/NAME -n NAMESPACE POLICY`, `raw KIND/NAME` or `none`.
fn parse_key(key: &str) -> (Option<String>, Cascade) {
    let parts: Vec<&str> = key.split(' ').collect();
    let (target, namespace, cascade) = match parts.as_slice() {
        ["none"] => return (None, Cascade::Background),
        ["raw", target] => (*target, None, Cascade::ApiDefault),
        [target, "-n", namespace, policy] => (*target, Some(*namespace), policy_of(policy)),
        [target, policy] => (*target, None, policy_of(policy)),
        _ => panic!("invalid key: {key}"),
    };
    let (kind, name) = target.split_once('/').expect("KIND/NAME");
    // The recording calls the Deployment's old ReplicaSet `OLD`.
    let name = if name == "OLD" { "web-c77b46694" } else { name };
    let target = namespace.map_or_else(
        || format!("{kind}/{name}"),
        |namespace| format!("{kind}/{namespace}/{name}"),
    );
    (Some(target), cascade)
}

fn policy_of(name: &str) -> Cascade {
    match name {
        "background" => Cascade::Background,
        "foreground" => Cascade::Foreground,
        "orphan" => Cascade::Orphan,
        _ => panic!("unknown policy: {name}"),
    }
}

fn recorded_outcome(entry: &Value) -> (String, String) {
    let text = |field: &str| entry[field].as_str().expect("a string").to_owned();
    let list = |field: &str| {
        let items = entry[field].as_array().into_iter().flatten();
        join_sorted(items.map(|item| item.as_str().expect("a string").to_owned()))
    };
    let outcome = match text("fate").as_str() {
        "stuck" => format!("stuck finalizers={}", list("finalizers")),
        "orphaned" => format!("orphaned owners={}", list("ownerUids")),
        outcome => outcome.to_owned(),
    };
    (format!("{}#{}", text("ref"), text("uid")), outcome)
}

fn join_sorted(texts: impl Iterator<Item = String>) -> String {
    let mut texts: Vec<String> = texts.collect();
    texts.sort();
    texts.join(",")
}

fn forecaster(file: &str) -> Forecaster {
    let bytes = read_data(&format!("dumps/shop-cluster/{file}"));
    let source = Source {
        name: file,
        bytes: &bytes,
    };
    let controllers =
        kubeloupe_core::controllers::ControllerSet::from_names(["garbagecollector", "namespace", "kubelet"])
            .expect("known names");
    Forecaster::read(&[source], Config::for_snapshot(controllers), &Options::default())
        .expect("the dump is readable")
}

fn reference(forecaster: &Forecaster, object: &Object) -> String {
    let cluster = forecaster.cluster();
    let text = |name| cluster.names.text(name);
    let kind = text(cluster.kinds.get(object.kind).kind);
    let (namespace, name, uid) = (
        text(object.meta.namespace),
        text(object.meta.name),
        text(object.meta.uid),
    );
    match namespace {
        "" => format!("{kind} {name}#{uid}"),
        _ => format!("{kind} {namespace}/{name}#{uid}"),
    }
}

/// The forecast's outcomes in the recording's notation. Objects that the deletion leaves unchanged are omitted.
fn forecast_outcomes(forecaster: &Forecaster, run: &ForecastRun, forecast: &Forecast) -> Outcomes {
    let mut outcomes = Outcomes::new();
    for verdict in &forecast.verdicts {
        if let Some(outcome) = outcome_in_recording_notation(run, verdict) {
            outcomes.insert(reference(forecaster, &verdict.object), outcome);
        }
    }
    outcomes
}

/// Converts a [`Verdict`], the forecast's result for one object. Returns `None` if the object is unchanged.
fn outcome_in_recording_notation(run: &ForecastRun, verdict: &Verdict) -> Option<String> {
    let final_object = || {
        run.world()
            .api()
            .get(&verdict.object.key())
            .expect("the object exists at the end of the run")
    };
    let names = &run.world().cluster().names;
    match verdict.fate {
        ObjectOutcome::Deleted => Some("deleted".to_owned()),
        ObjectOutcome::Stuck => {
            let finalizers = final_object()
                .meta
                .finalizers
                .iter()
                .map(|&finalizer| names.text(finalizer).to_owned());
            Some(format!("stuck finalizers={}", join_sorted(finalizers)))
        }
        ObjectOutcome::Orphaned => {
            let owners = final_object()
                .meta
                .owner_references
                .iter()
                .map(|owner| names.text(owner.uid).to_owned());
            Some(format!("orphaned owners={}", join_sorted(owners)))
        }
        ObjectOutcome::Changed => Some("changed".to_owned()),
        ObjectOutcome::Deleting => Some("deleting".to_owned()),
        ObjectOutcome::Created => Some("created".to_owned()),
        ObjectOutcome::Kept | ObjectOutcome::Uncollectable | ObjectOutcome::Untouched => None,
    }
}

/// One line for each difference between the recording and the forecast.
fn differences(recorded: &Outcomes, forecast: &Outcomes) -> String {
    let mut lines = String::new();
    for (object, outcome) in recorded {
        if forecast.get(object) != Some(outcome) {
            let predicted = forecast.get(object).map_or("untouched", String::as_str);
            writeln!(lines, "  {object}: recorded {outcome}, forecast {predicted}")
                .expect("writing to memory cannot fail");
        }
    }
    for (object, outcome) in forecast {
        if !recorded.contains_key(object) {
            writeln!(lines, "  {object}: recorded untouched, forecast {outcome}")
                .expect("writing to memory cannot fail");
        }
    }
    lines
}

fn run_forecast(
    forecaster: &Forecaster,
    deletion: &RecordedDeletion,
) -> Result<(ForecastRun, Forecast), TargetError> {
    let targets = match &deletion.target {
        None => Vec::new(),
        Some(target) => vec![forecaster.resolve_target(target, None)?],
    };
    let run = forecaster.run(&targets, deletion.cascade);
    let forecast = forecaster.finish(&run);
    Ok((run, forecast))
}

#[test]
fn a_full_dump_gives_every_object_its_recorded_outcome() {
    let forecaster = forecaster("everything.json");
    let recorded = recorded_deletions();
    assert_eq!(recorded.len(), DELETION_COUNT + 1);
    let mut report = String::new();
    for (key, deletion) in &recorded {
        let (run, forecast) =
            run_forecast(&forecaster, deletion).unwrap_or_else(|error| panic!("{key}: {error:?}"));
        assert!(forecast.quiescent, "{key}: the cluster never settles");
        let lines = differences(
            &deletion.outcomes,
            &forecast_outcomes(&forecaster, &run, &forecast),
        );
        if !lines.is_empty() {
            write!(report, "{key}\n{lines}").expect("writing to memory cannot fail");
        }
    }
    assert!(
        report.is_empty(),
        "the forecast differs from what happened:\n{report}"
    );
}

#[test]
fn deletions_that_happen_regardless_of_the_target_are_marked() {
    let forecaster = forecaster("everything.json");
    let recorded = recorded_deletions();
    let baseline_outcomes = &recorded["none"].outcomes;
    for (key, deletion) in &recorded {
        let (_, forecast) =
            run_forecast(&forecaster, deletion).unwrap_or_else(|error| panic!("{key}: {error:?}"));
        for verdict in forecast
            .verdicts
            .iter()
            .filter(|verdict| verdict.fate == ObjectOutcome::Deleted)
        {
            let object = reference(&forecaster, &verdict.object);
            // The flag marks an object that has the same outcome if nothing is deleted.
            assert_eq!(
                verdict.anyway,
                baseline_outcomes.contains_key(&object),
                "{key}: {object}"
            );
        }
    }
}

/// Each object in a partial dump must get its recorded outcome, unless its [`Verdict`] lists an assumption.
fn check_partial_dump(file: &str) {
    let forecaster = forecaster(file);
    let dumped_objects: Vec<String> = forecaster
        .objects()
        .map(|object| reference(&forecaster, object))
        .collect();
    let mut report = String::new();
    for (key, deletion) in recorded_deletions() {
        let (run, forecast) = match run_forecast(&forecaster, &deletion) {
            Ok(result) => result,
            Err(TargetError::NotFound { .. } | TargetError::UnknownKind { .. }) => continue,
            Err(error) => panic!("{key}: {error:?}"),
        };
        let mut recorded = deletion.outcomes.clone();
        recorded.retain(|object, _| dumped_objects.contains(object));
        let mut predicted = forecast_outcomes(&forecaster, &run, &forecast);
        // Ignore a target that is not in the dump but is implied by it, such as the namespace of its objects.
        predicted.retain(|object, _| dumped_objects.contains(object));
        for verdict in forecast
            .verdicts
            .iter()
            .filter(|verdict| !verdict.assumes.is_empty())
        {
            let object = reference(&forecaster, &verdict.object);
            recorded.remove(&object);
            predicted.remove(&object);
        }
        let lines = differences(&recorded, &predicted);
        if !lines.is_empty() {
            write!(report, "{key}\n{lines}").expect("writing to memory cannot fail");
        }
    }
    assert!(
        report.is_empty(),
        "the forecast from {file} differs without listing an assumption:\n{report}"
    );
}

#[test]
fn forecast_from_common_kinds_matches_the_recording_unless_it_states_an_assumption() {
    check_partial_dump("apps.json");
}

#[test]
fn forecast_from_a_yaml_dump_matches_the_recording_unless_it_states_an_assumption() {
    check_partial_dump("all-cm-secret.yaml");
}

#[test]
fn forecast_from_one_namespace_matches_the_recording_unless_it_states_an_assumption() {
    check_partial_dump("shop.yaml");
}
