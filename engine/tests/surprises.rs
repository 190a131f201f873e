//! Right outcomes that look like faults come with their reason, in the report of a run and in its steps.

use crate::node_steps::report;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::{Story, StoryOptions};
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario};
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

fn file(scenario: &Value) -> ScenarioFile {
    ScenarioFile::new("test.json", scenario.to_string())
}

/// The sentences of `kubeloupe run`, and the JSON of its result with a trace.
fn run(scenario: &Scenario) -> (String, String) {
    let options = RunOptions {
        trace: true,
        ..RunOptions::default()
    };
    let mut run = ScenarioRun::new(scenario, options);
    run.advance(u64::MAX);
    (run.describe_unfinished(En).join("\n"), run.finish().to_json())
}

/// A Pod tolerates its failed node for 200 s. Its toleration gets `seconds` at `time`.
fn changed_toleration(time: &str, seconds: Value) -> Scenario {
    let toleration = |seconds| json!({ "key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds });
    let scenario = json!({
        "kubeloupe": "v1", "authored": true, "zones": 3, "until": "10m",
        "objects": [{
            "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "slow", "namespace": "default" },
            "spec": { "nodeName": "zone-a-01", "containers": [{ "name": "c", "image": "c:1" }], "tolerations": [toleration(json!(200))] },
        }],
        "actions": [
            { "at": "0s", "fault": { "nodeOutage": { "node": "zone-a-01" } } },
            { "at": time, "patch": {
                "kind": "Pod", "namespace": "default", "name": "slow", "type": "json",
                "body": [{ "op": "replace", "path": "/spec/tolerations/0", "value": toleration(seconds) }],
            } },
        ],
    });
    file(&scenario).read().unwrap()
}

#[test]
fn a_scheduled_eviction_is_said_to_keep_its_deadline() {
    for seconds in [86_400, 5] {
        let scenario = changed_toleration("2m", json!(seconds));
        let (text, json) = run(&scenario);
        assert_eq!(
            text.matches("already scheduled keeps its deadline, which is at 250")
                .count(),
            1,
            "{text}"
        );
        assert!(json.contains("TE-4a") && json.contains("keeps its deadline"));

        let report = report(&scenario.into());
        let step = |title| {
            report
                .steps()
                .iter()
                .find(|step| step.title(En).contains(title))
                .expect(title)
        };
        assert!(
            step("The eviction of slow keeps its deadline")
                .cause(En)
                .contains("already scheduled")
        );
        let eviction = step("slow is evicted");
        assert!(eviction.cause(En).contains("the first deadline applies"));
        assert_eq!(eviction.time.0 / 1_000_000_000, 250);
    }
}

#[test]
fn a_toleration_that_takes_effect_gets_no_such_reason() {
    // The first changes before the node is tainted, and the second cancels the eviction.
    for scenario in [
        changed_toleration("10s", json!(100)),
        changed_toleration("2m", Value::Null),
    ] {
        let (text, json) = run(&scenario);
        assert!(json.contains(r#""refused":[]"#));
        assert!(!text.contains("deadline") && !json.contains("TE-4a"), "{text}");
    }
}

#[test]
fn a_volume_that_is_deleted_before_its_claim_is_said_to_leave_its_disk() {
    let volume = json!({ "kind": "PersistentVolume", "name": "disk" });
    let claim = json!({ "kind": "PersistentVolumeClaim", "namespace": "a", "name": "data" });
    for ([first, second], is_left) in [([&volume, &claim], true), ([&claim, &volume], false)] {
        let scenario = file(&json!({
            "kubeloupe": "v1", "controllers": ["*"],
            "objects": [
                {
                    "apiVersion": "v1", "kind": "PersistentVolumeClaim",
                    "metadata": { "name": "data", "namespace": "a", "uid": "c" },
                    "spec": { "volumeName": "disk" }, "status": { "phase": "Bound" },
                },
                {
                    "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": "disk" },
                    "spec": { "persistentVolumeReclaimPolicy": "Delete", "claimRef": { "namespace": "a", "name": "data", "uid": "c" } },
                    "status": { "phase": "Bound" },
                },
            ],
            "actions": [{ "at": "5s", "delete": first }, { "at": "10s", "delete": second }],
        }));
        let sentence = "its reclaim policy Delete is not applied";
        assert_eq!(run(&scenario.read().unwrap()).0.contains(sentence), is_left);
        let story = Story::open(scenario, StoryOptions::default()).unwrap();
        let mut frames = story.key_frames().into_iter();
        assert_eq!(
            frames.any(|index| story.events()[index].caption(En).contains(sentence)),
            is_left
        );
    }
}
