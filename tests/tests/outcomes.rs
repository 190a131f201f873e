//! Compares forecasts with deletions recorded on a real cluster. Every object must get its recorded outcome
//! ([`Fate`]), and no other object may be affected.

use crate::support::read_data;
use kubeloupe_core::analyse::{Cascade, Fate, Forecast, ForecastRun, Verdict};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{Forecaster, TargetError};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write as _;

const OUTCOMES: &str = include_str!("../dumps/shop-cluster/outcomes.json");

/// How many deletions are recorded, not counting the run in which nothing is deleted.
const DELETIONS: usize = 31;

/// Fates by object, in the recording's notation: `deleted`, `stuck finalizers=…`, `orphaned owners=…`.
type Fates = BTreeMap<String, String>;

#[derive(Clone)]
struct Recorded {
    /// The deleted object as `KIND/[NAMESPACE/]NAME`, or `None` if nothing was deleted.
    target: Option<String>,
    cascade: Cascade,
    fates: Fates,
}

fn recorded() -> BTreeMap<String, Recorded> {
    let outcomes: BTreeMap<String, Value> = serde_json::from_str(OUTCOMES).expect("the recording is JSON");
    outcomes
        .into_iter()
        .map(|(key, entries)| {
            let (target, cascade) = parse_key(&key);
            let entries = entries.as_array().expect("a list of fates");
            let fates = entries.iter().map(recorded_fate).collect();
            (
                key,
                Recorded {
                    target,
                    cascade,
                    fates,
                },
            )
        })
        .collect()
}

/// Parses `KIND/NAME -n NAMESPACE POLICY`, `raw KIND/NAME` or `none`.
fn parse_key(key: &str) -> (Option<String>, Cascade) {
    let words: Vec<&str> = key.split(' ').collect();
    let (target, namespace, cascade) = match words.as_slice() {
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

fn recorded_fate(entry: &Value) -> (String, String) {
    let text = |field: &str| entry[field].as_str().expect("a string").to_owned();
    let list = |field: &str| {
        let items = entry[field].as_array().into_iter().flatten();
        sorted(items.map(|item| item.as_str().expect("a string").to_owned()))
    };
    let fate = match text("fate").as_str() {
        "stuck" => format!("stuck finalizers={}", list("finalizers")),
        "orphaned" => format!("orphaned owners={}", list("ownerUids")),
        fate => fate.to_owned(),
    };
    (format!("{}#{}", text("ref"), text("uid")), fate)
}

fn sorted(texts: impl Iterator<Item = String>) -> String {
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

/// The forecast's fates in the recording's notation. Kept, uncollectable and untouched objects are omitted.
fn forecast_fates(forecaster: &Forecaster, run: &ForecastRun, forecast: &Forecast) -> Fates {
    let mut fates = Fates::new();
    for verdict in &forecast.verdicts {
        if let Some(fate) = recorded_notation(run, verdict) {
            fates.insert(reference(forecaster, &verdict.object), fate);
        }
    }
    fates
}

fn recorded_notation(run: &ForecastRun, verdict: &Verdict) -> Option<String> {
    let now = || {
        run.world()
            .api()
            .get(&verdict.object.key())
            .expect("an object that is there at the end")
    };
    let names = &run.world().cluster().names;
    match verdict.fate {
        Fate::Deleted => Some("deleted".to_owned()),
        Fate::Stuck => {
            let finalizers = now()
                .meta
                .finalizers
                .iter()
                .map(|&finalizer| names.text(finalizer).to_owned());
            Some(format!("stuck finalizers={}", sorted(finalizers)))
        }
        Fate::Orphaned => {
            let owners = now()
                .meta
                .owner_references
                .iter()
                .map(|owner| names.text(owner.uid).to_owned());
            Some(format!("orphaned owners={}", sorted(owners)))
        }
        Fate::Changed => Some("changed".to_owned()),
        Fate::Deleting => Some("deleting".to_owned()),
        Fate::Created => Some("created".to_owned()),
        Fate::Kept | Fate::Uncollectable | Fate::Untouched => None,
    }
}

/// One line for each difference between the recording and the forecast.
fn differences(actual: &Fates, forecast: &Fates) -> String {
    let mut lines = String::new();
    for (object, fate) in actual {
        if forecast.get(object) != Some(fate) {
            let instead = forecast.get(object).map_or("untouched", String::as_str);
            writeln!(lines, "  {object}: really {fate}, forecast {instead}")
                .expect("writing to memory cannot fail");
        }
    }
    for (object, fate) in forecast {
        if !actual.contains_key(object) {
            writeln!(lines, "  {object}: really untouched, forecast {fate}")
                .expect("writing to memory cannot fail");
        }
    }
    lines
}

fn forecast_of(forecaster: &Forecaster, deletion: &Recorded) -> Result<(ForecastRun, Forecast), TargetError> {
    let delete = match &deletion.target {
        None => Vec::new(),
        Some(target) => vec![forecaster.object(target, None)?],
    };
    let run = forecaster.run(&delete, deletion.cascade);
    let forecast = forecaster.finish(&run);
    Ok((run, forecast))
}

#[test]
fn a_full_dump_gives_every_object_its_recorded_outcome() {
    let forecaster = forecaster("everything.json");
    let recorded = recorded();
    assert_eq!(recorded.len(), DELETIONS + 1);
    let mut report = String::new();
    for (key, deletion) in &recorded {
        let (run, forecast) =
            forecast_of(&forecaster, deletion).unwrap_or_else(|error| panic!("{key}: {error:?}"));
        assert!(forecast.quiescent, "{key}: the cluster never settles");
        let lines = differences(&deletion.fates, &forecast_fates(&forecaster, &run, &forecast));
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
    let recorded = recorded();
    let anyway = &recorded["none"].fates;
    for (key, deletion) in &recorded {
        let (_, forecast) =
            forecast_of(&forecaster, deletion).unwrap_or_else(|error| panic!("{key}: {error:?}"));
        for verdict in forecast
            .verdicts
            .iter()
            .filter(|verdict| verdict.fate == Fate::Deleted)
        {
            let object = reference(&forecaster, &verdict.object);
            assert_eq!(verdict.anyway, anyway.contains_key(&object), "{key}: {object}");
        }
    }
}

/// Each object in a partial dump must get its recorded fate, unless its [`Verdict`] lists an assumption.
fn check_partial_dump(file: &str) {
    let forecaster = forecaster(file);
    let in_dump: Vec<String> = forecaster
        .objects()
        .map(|object| reference(&forecaster, object))
        .collect();
    let mut report = String::new();
    for (key, deletion) in recorded() {
        let (run, forecast) = match forecast_of(&forecaster, &deletion) {
            Ok(result) => result,
            Err(TargetError::NotFound { .. } | TargetError::UnknownKind { .. }) => continue,
            Err(error) => panic!("{key}: {error:?}"),
        };
        let mut actual = deletion.fates.clone();
        actual.retain(|object, _| in_dump.contains(object));
        let mut predicted = forecast_fates(&forecaster, &run, &forecast);
        // Ignore a target that is not in the dump but is implied by it, such as the namespace of its objects.
        predicted.retain(|object, _| in_dump.contains(object));
        for verdict in forecast
            .verdicts
            .iter()
            .filter(|verdict| !verdict.assumes.is_empty())
        {
            let object = reference(&forecaster, &verdict.object);
            actual.remove(&object);
            predicted.remove(&object);
        }
        let lines = differences(&actual, &predicted);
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
