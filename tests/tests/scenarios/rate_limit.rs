//! The rate limit of the garbage collector's API client.

use super::{read, run};
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

/// A scenario in which a ReplicaSet that owns `dependent_count` ConfigMaps is deleted after one second.
fn owner_with_dependents(dependent_count: u32, flags: &str) -> String {
    let mut text = format!(
        "kubeloupe: v1\n{flags}objects:\n- {{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: r, namespace: ns, uid: r}}}}\n"
    );
    for number in 0..dependent_count {
        text.push_str(&format!(
            "- {{apiVersion: v1, kind: ConfigMap, metadata: {{name: c{number}, namespace: ns, uid: c{number}, ownerReferences: \
             [{{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: r}}]}}}}\n"
        ));
    }
    text.push_str("actions:\n- {at: 1s, delete: {kind: ReplicaSet, namespace: ns, name: r, propagationPolicy: Background}}\n");
    text
}

#[test]
fn garbage_collector_is_limited_to_forty_calls_per_second() {
    let result = run(&owner_with_dependents(1_000, ""));
    // `stored` lists the objects that still exist at the end of the run.
    assert!(result.quiescent && result.stored.is_empty());
    // One GET and one DELETE per dependent, as the owner is known to be absent. The burst covers 30 of the 2,000 calls.
    assert_eq!(result.calls.len(), 2_001);
    assert_eq!(result.metrics.client.delayed_calls, 1_970);
    let seconds: f64 = result.time.trim_end_matches('s').parse().expect("a time");
    assert!(
        (50.2..50.4).contains(&seconds),
        "expected 1 s plus 1,970 calls at 40 per second, got {seconds}"
    );

    let faster = run(&owner_with_dependents(
        1_000,
        "flags: {kube-api-qps: 100, kube-api-burst: 200}\n",
    ));
    let seconds: f64 = faster.time.trim_end_matches('s').parse().expect("a time");
    assert!(
        (10.0..10.2).contains(&seconds),
        "expected 1 s plus 1,800 calls at 200 per second, got {seconds}"
    );

    let unlimited = run(&owner_with_dependents(1_000, "flags: {kube-api-qps: -1}\n"));
    assert_eq!(unlimited.metrics.client.delayed_calls, 0);
    let seconds: f64 = unlimited.time.trim_end_matches('s').parse().expect("a time");
    assert!(seconds < 2.0, "expected no throttling, got {seconds}");
    assert_eq!(unlimited.stored, result.stored);
}

#[test]
fn a_burst_is_not_throttled() {
    let result = run(&owner_with_dependents(15, ""));
    assert_eq!((result.calls.len(), result.metrics.client.delayed_calls), (31, 0));
    let options = RunOptions {
        trace: true,
        ..RunOptions::default()
    };
    let traced = run_scenario(&read(&owner_with_dependents(16, "")), options);
    let messages: Vec<String> = traced
        .trace
        .into_iter()
        .flatten()
        .flat_map(|step| step.effects)
        .filter(|effect| effect.effect_type == "throttled")
        .map(|effect| effect.text)
        .collect();
    assert_eq!(messages.len(), 2, "{messages:?}");
    assert!(
        messages[0].contains("delays its next request by 25ms"),
        "{messages:?}"
    );
}
