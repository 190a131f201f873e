//! All built-in content runs in an applied cluster with all controllers, so that it behaves like a user's drawing.

use crate::challenge_routes::start_built_in;
use crate::common::source;
use crate::lesson_challenges::play;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_expanded;
use serde_json::Value;
use std::fs;
use std::path::Path;

/// The folders with scenarios, or with pages that quote them. Puzzles have a simulation of their own.
const FOLDERS: [&str; 13] = [
    ".",
    "content",
    "content/gallery",
    "content/incidents",
    "content/lessons",
    "docs",
    "docs/figures",
    "engine/samples/expectations",
    "engine/samples/hash",
    "engine/samples/lessons",
    "engine/samples/nodes",
    "web/npm/examples",
    "www/samples",
];

/// A file or a block with none of these is no scenario.
const CLUSTER_FIELDS: [&str; 5] = ["objects", "files", "generate", "zones", "lesson"];

/// Whether a scenario, or any `set` of its lesson, chooses controllers or another kind of cluster.
fn reduces_cluster(value: &Value) -> bool {
    match value {
        Value::Object(fields) => fields.iter().any(|(key, field)| match key.as_str() {
            "controllers" | "snapshot" | "enable-garbage-collector" => true,
            "start" => field != "applied",
            _ => reduces_cluster(field),
        }),
        Value::Array(items) => items.iter().any(reduces_cluster),
        _ => false,
    }
}

/// The scenario of a file, or those in the fenced blocks of a page.
fn scenarios_in(path: &Path) -> Vec<Value> {
    let text = fs::read_to_string(path).unwrap_or_default();
    let texts = match path.extension().and_then(|extension| extension.to_str()) {
        Some("yaml" | "json") => vec![text.as_str()],
        Some("md") => Vec::from_iter(
            text.split("\n```")
                .filter_map(|block| Some(block.split_once('\n')?.1)),
        ),
        _ => Vec::new(),
    };
    let files = texts
        .into_iter()
        .filter_map(|text| read_expanded(source(text), Limits::default()).ok());
    files
        .filter(|file| file["puzzle"].is_null() && CLUSTER_FIELDS.iter().any(|key| !file[key].is_null()))
        .collect()
}

#[test]
fn all_content_is_applied_and_runs_all_controllers() {
    let mut rejected = Vec::new();
    for folder in FOLDERS {
        let mut count = 0;
        for entry in fs::read_dir(format!("{}/../{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap() {
            let path = entry.unwrap().path();
            for file in scenarios_in(&path) {
                count += 1;
                if reduces_cluster(&file) {
                    rejected.push(path.clone());
                }
            }
        }
        assert!(count > 0, "{folder} has no scenario");
    }
    assert!(
        rejected.is_empty(),
        "remove `start`, `snapshot` and `controllers`: {rejected:#?}"
    );
}

/// What the last of these inputs prints in a lesson's challenge.
fn output(lesson: &str, inputs: &[&str]) -> String {
    let turn = play(&mut start_built_in(&format!("lessons/{lesson}")), inputs);
    turn["output"]["text"].as_str().unwrap().to_owned()
}

#[test]
fn an_outage_does_not_win_the_drain_challenge() {
    let route = [
        "kubectl taint node node-1 maintenance=yes:NoExecute",
        "kubectl scale rs web --replicas=2",
        "wait",
        "kubectl drain node-1",
        "wait",
    ];
    assert_eq!(
        play(&mut start_built_in("lessons/drain"), &route)["solved"],
        false
    );
    assert_eq!(
        play(&mut start_built_in("lessons/drain"), &route[1..])["solved"],
        true
    );
}

/// `heartbeats` and `recovery` have no prompt, so their steps assert the same.
#[test]
fn the_pods_of_a_recovered_node_become_ready() {
    let table = |input| output("dead-node", &[input, "wait 20s", "kubectl get statefulset db"]);
    assert!(table("wait").contains("0/2"));
    assert!(table("reconnect").contains("1/2"));
}

#[test]
fn a_new_deployment_gets_pods_in_a_challenge() {
    let create = "kubectl create deployment api --image=nginx --replicas=2";
    let table = output("owners", &[create, "wait", "kubectl get deployment api"]);
    assert!(table.contains("2/2"), "{table}");
}
