//! Messages exist in both languages, and API error messages match those of the real API server.

use crate::support::data_path;
use kubeloupe_core::apiserver::{ApiServer, Body, Cluster};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, Actor, Effect, Schedule};
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::read_scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::{join, rule, sentence, sentence_parts, status_message};
use kubeloupe_formats::wire;
use kubeloupe_tests::recording_cluster;
use kubeloupe_tests::replay::read_recordings;
use serde_json::{Value, json};
use std::collections::BTreeSet;

#[test]
fn api_error_messages_match_recordings() {
    let recordings = read_recordings(&data_path("recordings/api.jsonl.gz")).expect("the input is readable");
    let (mut match_count, mut mismatches) = (0, Vec::new());
    for recording in &recordings {
        let (mut cluster, mut api) = (recording_cluster(37), ApiServer::default());
        for name in ["a", "b"] {
            let namespace =
                json!({"verb": "create", "kind": "Namespace", "body": {"metadata": {"name": name}}});
            send(&mut api, &mut cluster, &namespace);
        }
        for request in recording["requests"].as_array().into_iter().flatten() {
            let Some((status, message)) = send(&mut api, &mut cluster, request) else {
                continue;
            };
            let recorded = &request["status"];
            // Skip responses whose reason or causes do not match the recording. They differ because recorded uids and
            // resourceVersions are placeholders, which are not resolved here.
            let same_field =
                |key: &str| comparable_strings(&status[key]) == comparable_strings(&recorded[key]);
            let Some(recorded) = recorded["message"]
                .as_str()
                .filter(|_| same_field("reason") && same_field("causes"))
            else {
                continue;
            };
            if message == strip_stored_details(recorded) {
                match_count += 1;
            } else {
                mismatches.push(format!(
                    "{}\n  recorded {recorded}\n  actual   {message}\n",
                    recording["id"]
                ));
            }
        }
    }
    assert!(
        mismatches.is_empty(),
        "{match_count} messages match, {} differ:\n{}",
        mismatches.len(),
        mismatches.concat()
    );
    assert!(match_count > 900, "{match_count}");
}

/// Converts a Status's `reason` or `causes` to comparable strings, without messages.
fn comparable_strings(value: &Value) -> Vec<String> {
    match value {
        Value::Array(causes) => causes
            .iter()
            .map(|cause| format!("{} {}", cause["reason"], cause["field"]))
            .collect(),
        Value::Null => Vec::new(),
        reason => vec![reason.to_string()],
    }
}

/// Sends a request. Returns the Status and its message if the request is rejected.
fn send(api: &mut ApiServer, cluster: &mut Cluster, request: &Value) -> Option<(Value, String)> {
    let request = wire::read_request(cluster, request).ok()?;
    let response = api.handle(cluster, Time::START, Actor::Client, &request, &mut Effects::off());
    match &response.body {
        Body::Status(status) if !response.is_success() => {
            Some((wire::status(status), status_message(cluster, &request, status)))
        }
        _ => None,
    }
}

/// Removes the parts of a recorded message that cannot be derived from the request: the list of new finalizers,
/// which needs the stored object, and the value of a client-set deletionTimestamp, which is not retained.
fn strip_stored_details(message: &str) -> String {
    let message = message.replace("\"2020-01-01T00:00:00Z\": ", "");
    let mut rest = message.as_str();
    let mut stripped = String::new();
    while let Some((before, after)) = rest.split_once(", found new finalizers []string{") {
        stripped.push_str(before);
        rest = after.split_once('}').map_or("", |(_, after)| after);
    }
    stripped + rest
}

/// The [`Effect`]s that the steps of three scenarios report, each with the cluster after its step. Together they cover
/// many effect types.
fn effects() -> Vec<(Effect, Cluster)> {
    let mut effects = Vec::new();
    for text in [
        include_str!("fixtures/namespace.yaml"),
        include_str!("fixtures/graph.yaml"),
        include_str!("fixtures/definition.yaml"),
    ] {
        let source = Source {
            name: "scenario",
            bytes: text.as_bytes(),
        };
        let mut loader = |_: &str| Err(String::new());
        let scenario =
            read_scenario(source, &mut loader, Limits::default()).unwrap_or_else(|error| panic!("{error}"));
        let mut world = new_world(scenario.config.clone(), scenario.cluster.clone(), 1);
        world.assume_namespaces();
        world.load(scenario.objects.iter().cloned());
        let mut actions = scenario
            .actions
            .iter()
            .map(|timed_action| timed_action.action.clone());
        loop {
            let action: Option<Action> = match world.next_startup_action() {
                Some(action) => Some(action),
                None => actions.next().or_else(|| world.next(Schedule::Fair)),
            };
            let Some(action) = action else { break };
            let step = world.apply(&action).expect("an enabled action");
            effects.extend(
                step.effects
                    .into_iter()
                    .map(|effect| (effect, world.cluster().clone())),
            );
        }
    }
    effects
}

#[test]
fn every_effect_has_a_message_in_both_languages() {
    let effects = effects();
    let mut kinds = BTreeSet::new();
    for (effect, cluster) in &effects {
        let debug = format!("{effect:?}");
        kinds.insert(debug.split([' ', '(', '{']).next().unwrap_or_default().to_owned());
        let [en, zh] = Lang::ALL.map(|lang| sentence(effect, &cluster.names, &cluster.kinds, lang));
        for text in [&en, &zh] {
            assert!(
                !text.contains(['{', '}']) && !text.contains("  ") && !text.contains("Name("),
                "{text}"
            );
        }
        assert!(en.ends_with(['.', '"']) && en.is_ascii(), "{en}");
        assert!(zh.chars().any(|letter| letter > '\u{2e80}'), "{zh}");
        let parts = sentence_parts(effect, &cluster.names, &cluster.kinds, Lang::En);
        assert_eq!(join(&parts), en);
    }
    for kind in [
        "Written",
        "Call",
        "Delivered",
        "Enqueued",
        "Dequeued",
        "Forgotten",
        "NodeAdded",
        "VirtualAdded",
    ] {
        assert!(kinds.contains(kind), "{kind} among {kinds:?}");
    }
    for kind in [
        "NodeObserved",
        "NodeRemoved",
        "CacheAdded",
        "Classified",
        "Decided",
        "EventRecorded",
        "ClockMoved",
    ] {
        assert!(kinds.contains(kind), "{kind} among {kinds:?}");
    }
}

#[test]
fn every_rule_cited_by_an_effect_has_an_explanation() {
    for (effect, _) in effects() {
        let debug = format!("{effect:?}");
        for part in debug.split("Rule(\"").skip(1) {
            let id = part.split('"').next().unwrap_or_default();
            for lang in Lang::ALL {
                assert!(rule(id, lang).is_some(), "{id}");
            }
        }
    }
}
