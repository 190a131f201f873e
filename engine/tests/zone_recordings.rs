//! Compares applications during a failure or a drain with the recordings in `tests/recordings/zones`.

use crate::common::source;
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::{Run, kubectl};
use kubeloupe_formats::scenario::internal::read_trees;
use kubeloupe_formats::scenario::{Scenario, read_scenario};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The time of the failure or the drain, in seconds.
const START: i64 = 320;
const CASES: [&str; 6] = ["placement", "unequal", "room", "volumes", "partial", "drain"];

pub(crate) fn manifests(text: &str) -> Vec<Value> {
    read_trees(source(text), Default::default()).unwrap()
}

/// For each `app` label, the number of Pods by state and zone, and the scheduler's message.
pub(crate) fn pods_by_app(scenario: &Scenario, world: &World) -> Value {
    let context = kubectl::Context {
        world,
        epoch: scenario.epoch,
        namespace: "default",
        lang: Lang::En,
    };
    let (events, names, mut apps) = (
        kubectl::run(context, "kubectl get events").output,
        &world.cluster().names,
        json!({}),
    );
    for pod in world.api().objects() {
        let Facts::Pod(facts) = &pod.facts else { continue };
        let app = pod
            .meta
            .labels
            .iter()
            .find(|label| names.text(label.0) == "app")
            .unwrap();
        let key = match names.text(facts.node).rsplit_once('-') {
            None => "pending".to_owned(),
            Some((zone, _)) if pod.meta.is_deleting() => format!("terminating {zone}"),
            Some((zone, _)) if is_healthy(pod) => format!("ready {zone}"),
            Some((zone, _)) => format!("unready {zone}"),
        };
        let counts = &mut apps[names.text(app.1)];
        counts[&key] = (counts[&key].as_u64().unwrap_or(0) + 1).into();
        let failures = events.lines().filter(|line| line.contains("FailedScheduling"));
        if let Some((_, message)) =
            { failures }.find_map(|line| line.split_once(&format!("pod/{} ", names.text(pod.meta.name))))
        {
            counts["message"] = message.trim().into();
        }
    }
    apps
}

/// A scenario that continues `file` from a dump of its cluster, with the same times.
fn dumped(scenario: &Scenario, world: &World, mut file: Value) -> Scenario {
    let context = kubectl::Context {
        world,
        epoch: scenario.epoch,
        namespace: "default",
        lang: Lang::En,
    };
    let dump = kubectl::run(
        context,
        "get all,nodes,leases,pv,pvc,sc,pdb,controllerrevisions -A -o json",
    )
    .output;
    file["actions"]
        .as_array_mut()
        .unwrap()
        .retain(|action| action["create"].is_null());
    let file = json!({
        "kubeloupe": "v1", "kubernetes": "1.34", "snapshot": true, "controllers": ["*"], "files": ["dump.json"],
        "actions": file["actions"], "until": file["until"],
    });
    read_scenario(
        source(&file.to_string()),
        &mut |_| Ok(dump.clone().into_bytes()),
        Default::default(),
    )
    .unwrap()
}

/// The workloads whose state at some moment is that of no recorded sample.
fn differing_workloads(case: &str, is_dumped: bool) -> Vec<String> {
    let read = |name| {
        std::fs::read_to_string(format!(
            "{}/../tests/recordings/zones/{case}/{name}",
            env!("CARGO_MANIFEST_DIR")
        ))
        .unwrap()
    };
    let real: Value = read("real.json").parse().unwrap();
    let (recovery, mut actions) = (
        START + real["recoveredAfterSeconds"].as_i64().unwrap(),
        Vec::new(),
    );
    for node in real["failedNodes"].as_array().into_iter().flatten() {
        actions.push(json!({ "at": START, "fault": { "nodeOutage": { "node": node } } }));
        actions.push(json!({ "at": recovery, "fault": { "nodeRecovers": { "node": node } } }));
    }
    for node in real["drainedNodes"].as_array().into_iter().flatten() {
        actions.push(json!({ "at": START, "cordon": { "node": node } }));
        actions.push(json!({ "at": START + 1, "drain": { "node": node, "ignoreDaemonSets": true, "deleteEmptyDirData": true, "afterPrevious": true, "timeout": 120 } }));
        actions.push(json!({ "at": recovery, "uncordon": { "node": node } }));
    }
    let mut objects = manifests(&read("nodes.yaml"));
    for (index, mut object) in manifests(&read("app.yaml")).into_iter().enumerate() {
        // As in the recordings, the other cases apply each object when the previous one is at rest.
        if case == "placement" {
            objects.push(object);
        } else {
            object["metadata"]["namespace"] = "default".into();
            actions.push(json!({ "at": 20 * index, "create": object }));
        }
    }
    let file = json!({
        "kubeloupe": "v1", "kubernetes": "1.34", "authored": true, "nodes": { "zonalVolumes": true },
        "objects": objects, "actions": actions, "until": recovery + 100,
    });
    let mut scenario = ScenarioFile::new(case, file.to_string()).read().unwrap();
    let start = |scenario: &Scenario| {
        Run::without_history(scenario.world(1), ()).with_scenario(scenario.clone().into())
    };
    let mut run = start(&scenario);
    if is_dumped {
        run.advance_to(Time::from_secs(START - 1), u32::MAX).unwrap();
        scenario = dumped(&scenario, run.world(), file);
        run = start(&scenario);
    }
    let mut moments =
        Vec::from_iter(
            real["moments"]
                .as_object()
                .unwrap()
                .iter()
                .map(|(name, apps)| match name.as_str() {
                    "before" => (START, apps),
                    "recovered" => (recovery + 90, apps),
                    name => (
                        START + name.split(' ').nth(1).unwrap().parse::<i64>().unwrap(),
                        apps,
                    ),
                }),
        );
    moments.sort_by_key(|moment| moment.0);
    let mut differing = BTreeSet::new();
    for (seconds, apps) in moments {
        run.advance_to(Time::from_secs(seconds - 1), u32::MAX).unwrap();
        let own = pods_by_app(&scenario, run.world());
        for (app, samples) in apps.as_object().unwrap() {
            let mut samples = samples.clone();
            if is_dumped
                && real["moments"]["before"][app][0]["pending"].is_number()
                && own[app]["message"].is_null()
            {
                // A dump lacks the scheduler's message about a Pod that was already Pending.
                samples
                    .as_array_mut()
                    .unwrap()
                    .iter_mut()
                    .for_each(|sample| _ = sample.as_object_mut().unwrap().remove("message"));
            }
            if !samples
                .as_array()
                .unwrap()
                .contains(own.get(app).unwrap_or(&json!({})))
            {
                println!("{case}/{app} at {seconds} s: {} is not in {samples}", own[app]);
                differing.insert(format!("{case}/{app}"));
            }
        }
    }
    Vec::from_iter(differing)
}

#[test]
fn workloads_match_a_real_control_plane() {
    // Its one replacement goes to zone-b, and went to zone-c in the recording. Its own rules favour neither.
    assert_eq!(
        CASES.map(|case| differing_workloads(case, false)).concat(),
        ["placement/quick"]
    );
}

#[test]
fn a_dump_keeps_what_placement_needs() {
    assert_eq!(
        CASES.map(|case| differing_workloads(case, true)).concat(),
        ["placement/quick"]
    );
}
