//! Runs a scenario for each simulated mechanism in a browser, and checks its result.

use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

const QUEUES: &str = include_str!("scenarios/queues.yaml");
const FINALIZERS: &str = include_str!("scenarios/finalizers.yaml");
const EXPECTATIONS: &str = include_str!("scenarios/expectations.yaml");
const ZONES: &str = include_str!("scenarios/zones.yaml");

fn run(text: &str) -> ScenarioResult {
    kubeloupe_formats::input::use_yaml_parser(kubeloupe_yaml::events);
    let source = Source {
        name: "scenario.yaml",
        bytes: text.as_bytes(),
    };
    let scenario = read_scenario(source, &mut |name| Err(name.to_owned()), Limits::default()).unwrap();
    run_scenario(&scenario, RunOptions::default())
}

/// Each affected object with its fate and the time of that.
fn fates(result: &ScenarioResult) -> Vec<(&str, &str, Option<&str>)> {
    let objects = result.objects.iter();
    objects
        .map(|object| (&*object.reference, object.fate, object.at.as_deref()))
        .collect()
}

#[wasm_bindgen_test]
fn the_collector_deletes_from_one_queue_and_orphans_from_the_other() {
    let result = run(QUEUES);
    // The collector acts when a watch event arrives, which takes 20 ms.
    assert_eq!(
        fates(&result),
        [
            ("ConfigMap shop/owner", "deleted", Some("1s")),
            ("ConfigMap shop/collected", "deleted", Some("1.02s")),
            ("ConfigMap shop/parent", "deleted", Some("2.02s")),
            ("ConfigMap shop/orphan", "orphaned", Some("2.02s")),
        ]
    );
    let metrics = serde_json::to_value(&result.metrics).unwrap();
    for name in [
        "garbage_collector_attempt_to_delete",
        "garbage_collector_attempt_to_orphan",
    ] {
        let mut queues = metrics["workqueue"].as_array().unwrap().iter();
        let queue = queues.find(|queue| queue["name"] == name).unwrap();
        assert_eq!(
            [&queue["adds"], &queue["attempts"], &queue["depth"]],
            [1, 1, 0],
            "{name}"
        );
    }
}

#[wasm_bindgen_test]
fn a_finalizer_holds_a_foreground_deletion_until_it_is_removed() {
    assert_eq!(
        fates(&run(FINALIZERS)),
        [
            ("ConfigMap shop/owner", "deleted", Some("60.02s")),
            ("ConfigMap shop/held", "deleted", Some("60s"))
        ]
    );
    let result = run(&FINALIZERS.replace("finalizers: []", "labels: { still: held }"));
    let waits = Vec::from_iter(
        result
            .objects
            .iter()
            .map(|object| (object.fate, object.waits_for.join(", "))),
    );
    assert_eq!(
        waits,
        [
            ("stuck", "ConfigMap shop/held".into()),
            ("stuck", "finalizer example.com/hold".into())
        ]
    );
}

#[wasm_bindgen_test]
fn expectations_prevent_surplus_pods_while_the_cache_lags() {
    let count = |text: &str, verb: &str| run(text).calls.iter().filter(|call| call.verb == verb).count();
    assert_eq!(
        [count(EXPECTATIONS, "create"), count(EXPECTATIONS, "delete")],
        [3, 0]
    );
    let ignoring = EXPECTATIONS.replace("actions:", "actions:\n  - fault: { ignoreExpectations: {} }");
    // Until the first Pod is seen, the scaling, the controller's own status update and the patch each cause a sync, which
    // creates three Pods.
    assert_eq!(count(&format!("{ignoring}until: 10s"), "create"), 9);
}

#[wasm_bindgen_test]
fn a_zone_is_tainted_at_the_rate_that_its_health_allows() {
    let taint_times = |text: &str| {
        let changes = run(text).nodes.into_iter();
        let taints = changes.filter(|change| {
            change
                .taint
                .as_ref()
                .is_some_and(|taint| taint.ends_with(":NoExecute"))
        });
        Vec::from_iter(taints.map(|change| change.at))
    };
    // One node every 10 seconds, once the grace period of 50 seconds is over.
    assert_eq!(taint_times(ZONES), ["50.1s", "60.1s", "70.1s"]);
    // If at least 55% of a zone fails, a small zone stops after one node, and a large one slows to one node every
    // 100 seconds.
    let unhealthy = ZONES.replace("count: 3", "count: 6");
    assert_eq!(taint_times(&unhealthy), ["50.2s"]);
    let large = format!("{unhealthy}flags: {{ large-cluster-size-threshold: 7 }}");
    // As an `f32`, the rate is slightly below 0.01, so each token just misses a pass, of which there is one every 100 ms.
    assert_eq!(taint_times(&large), ["50.1s", "150.2s", "250.3s"]);
}

/// `tests/tests/digest.rs` checks the same file natively.
#[wasm_bindgen_test]
fn every_run_has_its_native_digest() {
    let digests = include_str!("../digests/expected.txt");
    for (name, text) in [
        ("queues", QUEUES),
        ("finalizers", FINALIZERS),
        ("expectations", EXPECTATIONS),
        ("zones", ZONES),
    ] {
        let line = format!("run wasm/scenarios/{name}.yaml fair 1 {}", run(text).digest);
        assert!(digests.lines().any(|native| native == line), "{line}");
    }
}
