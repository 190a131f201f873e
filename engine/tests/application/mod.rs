//! Tests how an application's files are loaded, and what is assumed for them.

mod assumptions;
mod listed;
mod loading;
mod secrets;

use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::application::{DumpPolicy, ManifestReader, assume};
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::wire::object_json;
use serde_json::{Value, json};

const REPORTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/reports");

fn case(name: &str) -> String {
    std::fs::read_to_string(format!("{REPORTS}/{name}.yaml")).unwrap()
}

/// The document that the app makes of some files. `None` if they are a dump.
fn try_open(files: &[(&str, &[u8])]) -> Result<Option<Value>, String> {
    let mut reader = ManifestReader::new(DumpPolicy::UseNodes, Default::default());
    for &(name, bytes) in files {
        reader.add(name, bytes, files.len() > 1);
    }
    Ok(reader
        .finish()
        .map_err(|error| error.to_string())?
        .map(|application| {
            let mut file = json!({ "kubeloupe": "v1", "authored": true });
            application.add_to(&mut file);
            assume(&mut file);
            file
        }))
}

fn open(text: &str) -> Value {
    try_open(&[("app.yaml", text.as_bytes())]).unwrap().unwrap()
}

fn start(file: &Value) -> Scenario {
    ScenarioFile::new("app.json", file.to_string()).read().unwrap()
}

fn notes(file: &Value) -> String {
    let scenario = start(file);
    describe_notes(&scenario.notes, &scenario.cluster, Lang::En).join("\n")
}

/// The objects of a kind when the cluster has started.
fn started(file: &Value, kind: &str) -> Vec<Value> {
    let Scenario {
        cluster,
        epoch,
        objects,
        ..
    } = start(file);
    let objects = objects
        .iter()
        .map(|object| object_json(&cluster, epoch, &[], object));
    objects.filter(|object| object["kind"] == kind).collect()
}

fn running_pods(file: &Value) -> usize {
    started(file, "Pod")
        .iter()
        .filter(|pod| pod["status"]["phase"] == "Running")
        .count()
}

#[track_caller]
fn assert_says(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in: {text}");
    }
}
