//! The ReplicaSet and Deployment controllers in a whole cluster: expectations, slow start, rollouts and collisions.

use super::{parse_scenario, trace_text};
use crate::support::data_path;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_core::sim::{Effect, Schedule};
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario};

/// Parses `tests/cases/NAME.scenario.yaml`.
fn read_case(name: &str) -> Scenario {
    let path = data_path("cases").join(format!("{name}.scenario.yaml"));
    parse_scenario(&std::fs::read_to_string(path).expect("the case is readable"))
}

/// Runs a scenario. Returns its result and the peak number of pods.
fn run_with_peak_pod_count(scenario: &Scenario, options: RunOptions) -> (ScenarioResult, usize) {
    let mut run = ScenarioRun::new(scenario, options);
    let mut peak = 0;
    while !run.advance(1) {
        let world = run.world();
        let pods = world
            .api()
            .objects()
            .filter(|object| matches!(object.facts, Facts::Pod(_)));
        peak = peak.max(pods.count());
    }
    (run.finish(), peak)
}

fn pod_count(result: &ScenarioResult) -> usize {
    result
        .stored
        .iter()
        .filter(|object| object["kind"] == "Pod")
        .count()
}

/// The time and status code of each API call that `caller` made with this verb on this kind.
fn matching_calls<'r>(
    result: &'r ScenarioResult,
    caller: &'r str,
    verb: &'r str,
    kind: &'r str,
) -> impl Iterator<Item = (&'r str, u16)> {
    let is_match = move |call: &&kubeloupe_formats::result::CallResult| {
        // A failed creation has no name, so its reference is only the resource.
        let reference = call.reference.to_lowercase();
        call.by == caller && call.verb == verb && reference.starts_with(&kind.to_lowercase())
    };
    result
        .calls
        .iter()
        .filter(is_match)
        .map(|call| (call.at.as_str(), call.code))
}

fn options_with_trace() -> RunOptions {
    RunOptions {
        trace: true,
        ..RunOptions::default()
    }
}

#[test]
fn expired_expectations_double_the_pods_until_the_informer_catches_up() {
    let (result, peak) = run_with_peak_pod_count(
        &read_case("45-expectations-expire-while-informer-lags.a"),
        options_with_trace(),
    );
    assert!(result.quiescent);
    assert_eq!((peak, pod_count(&result)), (6, 3));
    let trace = trace_text(&result);
    assert!(trace.contains("expired after five minutes"), "{trace}");
    assert!(
        trace.contains("ReplicaSet prod/web now expects to observe 3 pod creations."),
        "{trace}"
    );
    assert!(
        trace.contains("ReplicaSet prod/web now expects to observe 3 pod deletions"),
        "{trace}"
    );
}

#[test]
fn controller_of_a_newer_version_detects_its_stale_cache() {
    let (result, peak) = run_with_peak_pod_count(
        &read_case("45-expectations-expire-while-informer-lags.b"),
        options_with_trace(),
    );
    assert!(result.quiescent);
    assert_eq!((peak, pod_count(&result)), (3, 3));
    assert!(trace_text(&result).contains("is not as new as written version"));
}

#[test]
fn expired_expectations_do_not_trigger_a_sync() {
    let (result, peak) = run_with_peak_pod_count(
        &read_case("45-expectations-expire-while-informer-lags.c"),
        options_with_trace(),
    );
    assert!(result.quiescent);
    assert_eq!((peak, pod_count(&result)), (3, 3));
    assert!(!trace_text(&result).contains("expired after five minutes"));
}

#[test]
fn recreated_replica_set_does_not_inherit_expectations() {
    let (result, _) = run_with_peak_pod_count(
        &read_case("47-recreate-same-name-keeps-expectations.a"),
        options_with_trace(),
    );
    assert!(result.quiescent);
    let create_calls: Vec<(&str, u16)> = matching_calls(&result, "replicaset", "create", "Pod").collect();
    assert_eq!(create_calls.len(), 2, "{create_calls:?}");
    assert!(create_calls.iter().all(|(_, code)| *code == 201));
    assert!(
        create_calls[1].0.starts_with("2."),
        "the second pod was created at {}",
        create_calls[1].0
    );
    assert_eq!(pod_count(&result), 1);
}

#[test]
fn slow_start_stops_after_seven_calls_at_a_quota() {
    let (result, peak) =
        run_with_peak_pod_count(&read_case("48-slow-start-against-quota.a"), options_with_trace());
    assert!(result.quiescent);
    assert_eq!((peak, pod_count(&result)), (5, 5));
    let create_calls: Vec<(&str, u16)> = matching_calls(&result, "replicaset", "create", "Pod").collect();
    let first_sync_calls = create_calls.iter().filter(|(at, _)| *at == create_calls[0].0);
    assert_eq!(first_sync_calls.clone().count(), 7);
    assert_eq!(first_sync_calls.filter(|(_, code)| *code == 403).count(), 2);
    let retries = &create_calls[7..];
    assert!(!retries.is_empty() && retries.iter().all(|(_, code)| *code == 403));
    let trace = trace_text(&result);
    for batch in [
        "creates 1 pod in slow-start batch 1",
        "creates 2 pods in slow-start batch 2",
        "creates 4 pods in slow-start batch 3",
    ] {
        assert!(trace.contains(batch), "{trace}");
    }
    assert!(!trace.contains("batch 4"), "{trace}");
    assert!(trace.contains("stops expecting 495 pod creations"), "{trace}");
    assert!(result.events.iter().any(|event| event.reason == "FailedCreate"));
}

/// Pod events lag, so the ReplicaSet's status write triggers another sync before its pods are observed. Only the
/// controller's expectations keep that sync from creating the pods again.
fn scenario_with_lagging_pod_events(fault: &str) -> Scenario {
    parse_scenario(&format!(
        r#"
kubeloupe: v1
title: What expectations are for
kubernetes: "1.35"
controllers: [garbagecollector, namespace, kubelet, replicaset]
actions:
  - {{ at: 0s, fault: {{ lagEvents: {{ kind: Pod, by: 1s }} }} }}
  {fault}
  - at: 1s
    create:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: {{ name: web, namespace: shop }}
      spec:
        replicas: 3
        selector: {{ matchLabels: {{ app: web }} }}
        template:
          metadata: {{ labels: {{ app: web }} }}
          spec: {{ containers: [{{ name: c, image: "example.com/web:1" }}] }}
until: quiescent
"#
    ))
}

#[test]
fn without_expectations_pods_are_created_twice() {
    let (with_expectations, peak_with_expectations) =
        run_with_peak_pod_count(&scenario_with_lagging_pod_events(""), options_with_trace());
    let scenario_without_expectations =
        scenario_with_lagging_pod_events("- { at: 0s, fault: { ignoreExpectations: {} } }");
    let (without_expectations, peak_without_expectations) =
        run_with_peak_pod_count(&scenario_without_expectations, options_with_trace());
    assert!(with_expectations.quiescent && without_expectations.quiescent);
    assert_eq!((peak_with_expectations, pod_count(&with_expectations)), (3, 3));
    assert_eq!(
        pod_count(&without_expectations),
        3,
        "surplus pods are eventually deleted"
    );
    assert!(
        peak_without_expectations > 3,
        "peak pod count: {peak_without_expectations}"
    );
    assert_eq!(
        matching_calls(&with_expectations, "replicaset", "create", "Pod").count(),
        3
    );
    assert!(
        trace_text(&with_expectations)
            .contains("its earlier changes (pending creations: 3, pending deletions: 0)")
    );
}

const ROLLOUT_SCENARIO: &str = r#"
kubeloupe: v1
title: A rollout
controllers: [garbagecollector, namespace, kubelet, replicaset, deployment]
latency: { podStart: 3s }
actions:
  - at: 1s
    create: &web
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop }
      spec:
        replicas: 4
        progressDeadlineSeconds: 600
        revisionHistoryLimit: 10
        strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% } }
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: c, image: "example.com/web:1" }] }
  - at: 60s
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop }
      spec:
        replicas: 4
        progressDeadlineSeconds: 600
        revisionHistoryLimit: 10
        strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% } }
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: c, image: "example.com/web:2" }] }
until: quiescent
"#;

#[test]
fn rollout_respects_max_surge_and_max_unavailable() {
    let scenario = parse_scenario(&ROLLOUT_SCENARIO.replace(" &web", ""));
    let mut run = ScenarioRun::new(&scenario, options_with_trace());
    let (mut peak, mut min_available) = (0, usize::MAX);
    while !run.advance(1) {
        let world = run.world();
        let is_ready = |detail: &kubeloupe_core::object::PodDetail| !detail.conditions.is_empty();
        let active_pods = world.api().objects().filter(|object| match &object.facts {
            Facts::Pod(_) => !object.meta.is_deleting(),
            _ => false,
        });
        let (mut total, mut available) = (0, 0);
        for pod in active_pods {
            total += 1;
            if let Facts::Pod(facts) = &pod.facts {
                available += usize::from(facts.detail.as_deref().is_some_and(is_ready));
            }
        }
        peak = peak.max(total);
        if world.now() > Time::from_secs(60) {
            min_available = min_available.min(available);
        }
    }
    let result = run.finish();
    assert!(result.quiescent);
    assert_eq!(peak, 5, "maxSurge 25% of 4 is 1");
    assert_eq!(min_available, 3, "maxUnavailable 25% of 4 is 1");
    assert_eq!(pod_count(&result), 4);
    let replica_sets: Vec<&serde_json::Value> = result
        .stored
        .iter()
        .filter(|object| object["kind"] == "ReplicaSet")
        .collect();
    assert_eq!(replica_sets.len(), 2);
    let scaling_messages: Vec<&str> = result
        .events
        .iter()
        .filter(|event| event.reason == "ScalingReplicaSet")
        .map(|event| event.message.as_str())
        .collect();
    assert!(
        scaling_messages[0].ends_with("from 0 to 4"),
        "{scaling_messages:?}"
    );
    assert!(
        scaling_messages.last().is_some_and(|last| last.ends_with("to 0")),
        "{scaling_messages:?}"
    );
}

#[test]
fn rollout_reaches_the_desired_replicas_under_random_schedules() {
    let scenario = parse_scenario(&ROLLOUT_SCENARIO.replace(" &web", ""));
    for seed in 1..=4 {
        let options = RunOptions {
            schedule: Some(Schedule::Random),
            seed: Some(seed),
            ..RunOptions::default()
        };
        let (result, _) = run_with_peak_pod_count(&scenario, options);
        assert!(
            result.quiescent,
            "seed {seed}: not quiescent after {} steps",
            result.steps
        );
        assert_eq!(pod_count(&result), 4, "seed {seed}");
    }
}

#[test]
fn lost_deletions_are_found_by_a_relist() {
    let scenario = parse_scenario(
        r#"
kubeloupe: v1
title: A lost deletion
controllers: [garbagecollector, namespace, kubelet, replicaset]
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: "5eed0000-0000-4000-8000-000000000101" }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: c, image: "example.com/web:1" }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      uid: "5eed0000-0000-4000-8000-000000000102"
      labels: { app: web }
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "5eed0000-0000-4000-8000-000000000101", controller: true }
    status: { phase: Pending }
actions:
  - { at: 10s, fault: { loseEvents: { kind: Pod, count: 2 } } }
  - { at: 10s, delete: { kind: Pod, namespace: shop, name: web-a, gracePeriodSeconds: 0 } }
  - { at: 40s, fault: { relist: { kind: Pod } } }
until: quiescent
"#,
    );
    let (result, _) = run_with_peak_pod_count(&scenario, options_with_trace());
    assert!(result.quiescent);
    assert_eq!(pod_count(&result), 2);
    let create_calls: Vec<(&str, u16)> = matching_calls(&result, "replicaset", "create", "Pod").collect();
    assert_eq!(create_calls.len(), 2, "{create_calls:?}");
    assert!(
        create_calls[1].0.starts_with("40"),
        "the missing pod was created at {}",
        create_calls[1].0
    );
}

#[test]
fn repeated_runs_and_clones_have_the_same_digest() {
    let scenario = parse_scenario(&ROLLOUT_SCENARIO.replace(" &web", ""));
    let (first, _) = run_with_peak_pod_count(&scenario, RunOptions::default());
    let (second, _) = run_with_peak_pod_count(&scenario, RunOptions::default());
    assert_eq!(first.digest, second.digest);
    let cloned_scenario = scenario.clone();
    let mut run = ScenarioRun::new(&cloned_scenario, RunOptions::default());
    while !run.advance(1) {
        let world = run.world();
        assert_eq!(world.clone().digest(), world.digest());
        if world.steps() > 60 {
            break;
        }
    }
}

#[test]
fn workload_effects_have_messages_in_both_languages() {
    use kubeloupe_formats::text::Lang;
    use kubeloupe_formats::text::internal::sentence;
    let scenario = parse_scenario(&ROLLOUT_SCENARIO.replace(" &web", ""));
    let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), 1);
    world.assume_namespaces();
    world.load(scenario.objects.iter().cloned());
    assert!(world.apply(&scenario.actions[0].action).is_ok());
    let mut workload_effect_count = 0;
    for _ in 0..400 {
        let Some(action) = world.next(Schedule::Fair) else {
            break;
        };
        let step = world.apply(&action).expect("the schedule's step is possible");
        for effect in &step.effects {
            if let Effect::Workload(_) = effect {
                let cluster = world.cluster();
                let [en, zh] = Lang::ALL.map(|lang| sentence(effect, &cluster.names, &cluster.kinds, lang));
                assert!(
                    !en.is_empty() && !zh.is_empty() && !en.contains('{') && !zh.contains('{'),
                    "{en} {zh}"
                );
                workload_effect_count += 1;
            }
        }
    }
    assert!(workload_effect_count > 20, "{workload_effect_count} effects");
}

/// Runs a scenario from `tests/cases`. Returns the Deployment's collisionCount, the name and replica count of each
/// ReplicaSet, and the result.
fn run_deployment_case(name: &str) -> (Option<i32>, Vec<(String, i32)>, ScenarioResult) {
    let scenario = read_case(name);
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    while !run.advance(100) {}
    let world = run.world();
    let (mut collision_count, mut replica_sets) = (None, Vec::new());
    for object in world.api().objects() {
        match &object.facts {
            Facts::Deployment(facts) => collision_count = facts.status.collision_count,
            Facts::ReplicaSet(facts) => {
                let name = world.cluster().names.text(object.meta.name).to_owned();
                replica_sets.push((name, facts.spec.replicas));
            }
            _ => {}
        }
    }
    replica_sets.sort();
    (collision_count, replica_sets, run.finish())
}

#[test]
fn template_hash_collision_increments_the_count_and_changes_the_name() {
    let to_owned_rows = |rows: &[(&str, i32)]| -> Vec<(String, i32)> {
        rows.iter()
            .map(|(name, size)| ((*name).to_owned(), *size))
            .collect()
    };
    let (collision_count, replica_sets, result) = run_deployment_case("52-template-hash-collision.a");
    assert_eq!(collision_count, Some(1));
    let expected = [("cats-5b8c", 0), ("cats-5c4cd6459", 1), ("cats-6d57d6f658", 0)];
    assert_eq!(replica_sets, to_owned_rows(&expected));
    assert!(matching_calls(&result, "deployment", "create", "replicaset").any(|(_, code)| code == 409));
    // The name of the new ReplicaSet is taken by a ReplicaSet with another owner. The controller does not modify that
    // ReplicaSet.
    let (collision_count, replica_sets, _) = run_deployment_case("52-template-hash-collision.b");
    assert_eq!(collision_count, Some(1));
    let expected = [("cats-5b8c", 0), ("cats-5c4cd6459", 1), ("cats-6d57d6f658", 1)];
    assert_eq!(replica_sets, to_owned_rows(&expected));
}

#[test]
fn hash_label_from_another_kubernetes_version_starts_no_rollout() {
    let (collision_count, replica_sets, result) =
        run_deployment_case("58-controller-upgrade-changes-hash-function.a");
    assert_eq!(collision_count, None);
    let expected = [("demo-olda1".to_owned(), 2), ("demo2-olda1".to_owned(), 2)];
    assert_eq!(replica_sets, expected);
    assert_eq!(
        matching_calls(&result, "deployment", "create", "replicaset").count(),
        0
    );
}
