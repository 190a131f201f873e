//! Forecasts and scenarios with all controllers.

mod operators;
mod partial_dumps;
mod recorded;
mod report;
mod scale;
mod scenarios;

use crate::support::{json_list, read_data};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster};
use serde_json::{Value, json};

fn full_cluster(name: &str) -> Value {
    let bytes = read_data(&format!("dumps/full-cluster/{name}.json.gz"));
    serde_json::from_reader(std::io::BufReader::new(flate2::read::GzDecoder::new(&bytes[..]))).expect(name)
}

fn read(bytes: &[u8]) -> Forecaster {
    let config = Config {
        minor: 34,
        ..Config::for_snapshot(ControllerSet::all())
    };
    Forecaster::read(&[Source { name: "dump", bytes }], config, &Options::default()).expect("a valid dump")
}

fn case(name: &str) -> Forecaster {
    read(&read_data(&format!("forecasts/{name}.yaml")))
}

/// Loads the dump of the full cluster. `edit` may change each object, and returns whether to keep it.
fn edited(edit: impl FnMut(&mut Value) -> bool) -> Forecaster {
    let mut objects = json_list(&full_cluster("everything")["items"]).to_vec();
    objects.retain_mut(edit);
    read(json!({ "kind": "List", "items": objects }).to_string().as_bytes())
}

/// Forecasts the deletion of the space-separated `targets` under each propagation policy in `cascades`.
fn answer(dump: &Forecaster, targets: &str, cascades: &[Cascade]) -> DeletionAnalysis {
    let targets: Vec<String> = targets.split_whitespace().map(String::from).collect();
    DeletionAnalysis::new(dump, &targets, None, cascades).expect("the targets exist")
}

fn forecast_with(dump: &Forecaster, targets: &str, cascade: Cascade) -> Value {
    let mut report: Value = serde_json::from_str(&answer(dump, targets, &[cascade]).json()).expect("JSON");
    assert_eq!(report["forecasts"][0]["quiescent"], true, "{targets}");
    report["forecasts"][0].take()
}

fn forecast(dump: &Forecaster, targets: &str) -> Value {
    forecast_with(dump, targets, Cascade::Background)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// The sorted `Kind namespace/name` of the objects that have this fate (outcome), such as `deleted` or `stuck`.
fn with_fate<'a>(objects: &'a Value, fate: &str) -> Vec<&'a str> {
    let matching = json_list(objects).iter().filter(|object| object["fate"] == fate);
    let mut references: Vec<&str> = matching
        .filter_map(|object| text(&object["ref"]).split('#').next())
        .collect();
    references.sort_unstable();
    references
}

#[track_caller]
fn assert_mentions(sentences: &Value, part: &str) {
    assert!(
        sentences.to_string().contains(part),
        "{part:?} is not in {sentences}"
    );
}
