//! Forecasts and scenarios with all controllers.

mod add_ons;
mod agreement;
mod changes_in_1_38;
mod company;
mod devices;
mod drains;
mod evidence;
mod gitops;
mod inferred_version;
mod jobs;
mod limits;
mod manifests;
mod monotonic;
mod operators;
mod outages;
mod partial_dumps;
mod recorded;
mod report;
mod scale;
mod scenarios;
mod services;
mod storage;
mod verdicts;

use crate::support::{json_list, read_data};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{Asking, DeletionAnalysis, Forecaster};
use serde_json::{Value, json};

/// Reads a compressed JSON file of `tests/dumps/full-cluster`.
fn read_full_cluster_file(name: &str) -> Value {
    read_compressed(&format!("dumps/full-cluster/{name}.json.gz"))
}

fn read_compressed(path: &str) -> Value {
    let bytes = read_data(path);
    serde_json::from_reader(std::io::BufReader::new(flate2::read::GzDecoder::new(&bytes[..]))).expect(path)
}

/// Empty lists, by which a small dump shows that its cluster has no Services or Ingresses unless it lists some.
const EMPTY_LISTS: &[u8] = br#"{"apiVersion": "v1", "kind": "ServiceList", "items": []}
{"apiVersion": "networking.k8s.io/v1", "kind": "IngressList", "items": []}"#;

fn load_dump(bytes: &[u8]) -> Forecaster {
    load_files(&[bytes, EMPTY_LISTS])
}

fn load_files(files: &[&[u8]]) -> Forecaster {
    let config = Config {
        minor: 34,
        ..Config::for_snapshot(ControllerSet::all())
    };
    let sources = Vec::from_iter(files.iter().map(|&bytes| Source { name: "dump", bytes }));
    Forecaster::read(&sources, config, &Options::default()).expect("a valid dump")
}

/// Loads the dump `tests/forecasts/NAME.yaml`.
fn load_case(name: &str) -> Forecaster {
    load_dump(&read_data(&format!("forecasts/{name}.yaml")))
}

/// Like [`load_case`], but first replaces every occurrence of `old` in the YAML with `new`, for each `(old, new)`
/// pair.
fn load_case_with(name: &str, replacements: &[(&str, &str)]) -> Forecaster {
    let mut yaml = String::from_utf8(read_data(&format!("forecasts/{name}.yaml"))).expect("UTF-8");
    for (old, new) in replacements {
        assert!(yaml.contains(old), "{name} lacks {old:?}");
        yaml = yaml.replace(old, new);
    }
    load_dump(yaml.as_bytes())
}

/// The outcome for each object of a background deletion of `targets`, as sorted lines such as `deleted web`. The line
/// for a created object shows its kind instead of its name.
fn deletion_outcomes(dump: &Forecaster, targets: &str) -> Vec<String> {
    let forecast = forecast(dump, targets);
    let describe = |object: &Value| {
        let (kind, name) = text(&object["ref"]).split_once(' ').expect("a reference");
        match text(&object["fate"]) {
            "created" => format!("created {kind}"),
            outcome => format!(
                "{outcome} {}",
                name.split('#')
                    .next()
                    .and_then(|name| name.rsplit('/').next())
                    .unwrap_or_default()
            ),
        }
    };
    let mut lines: Vec<String> = json_list(&forecast["objects"]).iter().map(describe).collect();
    lines.sort();
    lines
}

/// The first object of a forecast that has this outcome and whose `ref` starts with `prefix`.
#[track_caller]
fn object_with_outcome<'a>(forecast: &'a Value, outcome: &str, prefix: &str) -> &'a Value {
    let mut objects = json_list(&forecast["objects"]).iter();
    objects
        .find(|object| object["fate"] == outcome && text(&object["ref"]).starts_with(prefix))
        .expect(prefix)
}

/// The whole seconds from the deletion to the outcome for this object.
fn seconds_until_outcome(object: &Value) -> u64 {
    text(&object["at"])
        .trim_end_matches('s')
        .parse::<f64>()
        .expect("seconds") as u64
}

/// Loads the dump of all objects in `tests/dumps/full-cluster`.
fn full_cluster() -> Forecaster {
    edited_full_cluster(|_| true)
}

/// Like [`full_cluster`]. `edit` may change each object, and returns whether to keep it.
fn edited_full_cluster(edit: impl FnMut(&mut Value) -> bool) -> Forecaster {
    let mut objects = json_list(&read_full_cluster_file("everything")["items"]).to_vec();
    objects.retain_mut(edit);
    load_files(&[json!({ "kind": "List", "items": objects }).to_string().as_bytes()])
}

/// Forecasts the deletion of the space-separated `targets` under each propagation policy in `cascades`.
fn analyse_deletion(dump: &Forecaster, targets: &str, cascades: &[Cascade]) -> DeletionAnalysis {
    let targets: Vec<String> = targets.split_whitespace().map(String::from).collect();
    DeletionAnalysis::new(dump, &targets, None, cascades).expect("the targets exist")
}

/// Forecasts the drains of the space-separated `nodes`.
fn analyse_drain(dump: &Forecaster, nodes: &str) -> DeletionAnalysis {
    let nodes = Vec::from_iter(nodes.split(' ').map(String::from));
    let mut run = Asking::of_drains(dump, &nodes).expect("the nodes exist");
    while !run.advance(dump, u64::MAX) {}
    run.finish(dump)
}

/// Loads exactly these dumps `tests/forecasts/NAME.yaml`.
fn load_cases(names: &[&str]) -> Forecaster {
    let files = Vec::from_iter(
        names
            .iter()
            .map(|name| read_data(&format!("forecasts/{name}.yaml"))),
    );
    load_files(&Vec::from_iter(files.iter().map(Vec::as_slice)))
}

/// Returns the JSON forecast for deleting `targets` with this propagation policy.
fn forecast_with(dump: &Forecaster, targets: &str, cascade: Cascade) -> Value {
    let mut report: Value =
        serde_json::from_str(&analyse_deletion(dump, targets, &[cascade]).json()).expect("JSON");
    assert_eq!(report["forecasts"][0]["quiescent"], true, "{targets}");
    report["forecasts"][0].take()
}

/// Returns the JSON forecast for a background deletion of `targets`.
fn forecast(dump: &Forecaster, targets: &str) -> Value {
    forecast_with(dump, targets, Cascade::Background)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// The sorted `Kind namespace/name` of the objects that have this outcome, such as `deleted` or `stuck`.
fn refs_with_outcome<'a>(objects: &'a Value, outcome: &str) -> Vec<&'a str> {
    let matching = json_list(objects)
        .iter()
        .filter(|object| object["fate"] == outcome);
    let mut references: Vec<&str> = matching
        .filter_map(|object| text(&object["ref"]).split('#').next())
        .collect();
    references.sort_unstable();
    references
}

#[track_caller]
fn assert_mentions(messages: &Value, substring: &str) {
    assert!(
        messages.to_string().contains(substring),
        "{substring:?} is not in {messages}"
    );
}
