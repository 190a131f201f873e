//! Edge cases of forecasts: shared uids, deletions without effect, the time limit and guessed owners.

use crate::support::notation::build_dump;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Forecast, ObjectOutcome, WaitsFor};
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeMap;

fn forecaster(objects: &str) -> Forecaster {
    let bytes = build_dump(objects);
    let source = Source {
        name: "input",
        bytes: &bytes,
    };
    Forecaster::read(&[source], Config::default(), &Options::default()).expect("the dump is valid")
}

/// The outcome of each object in the forecast. A verdict is the forecast's result for one object.
fn outcomes_by_name(forecaster: &Forecaster, forecast: &Forecast) -> BTreeMap<String, ObjectOutcome> {
    let names = &forecaster.cluster().names;
    let verdicts = forecast.verdicts.iter();
    verdicts
        .map(|verdict| (names.text(verdict.object.meta.name).to_owned(), verdict.fate))
        .collect()
}

/// Objects that share a uid are one node in the garbage collector's graph.
#[test]
fn objects_sharing_a_uid_have_separate_outcomes() {
    let forecaster = forecaster(
        "v1 ConfigMap a/one#same
         v1 ConfigMap a/two#same
         v1 Secret a/three#same fin=example.com/hold
         v1 ConfigMap a/child#c own=v1|ConfigMap|one|same",
    );
    for (target, deleted_name, stuck_name) in [
        ("cm/a/one", "one", None),
        ("cm/a/two", "two", None),
        ("secret/a/three", "", Some("three")),
    ] {
        let key = forecaster.resolve_target(target, None).expect(target);
        let forecast = forecaster.forecast(&[key], Cascade::Background);
        let outcomes = outcomes_by_name(&forecaster, &forecast);
        for name in ["one", "two", "three"] {
            let expected = if name == deleted_name {
                Some(ObjectOutcome::Deleted)
            } else if Some(name) == stuck_name {
                Some(ObjectOutcome::Stuck)
            } else {
                None
            };
            assert_eq!(
                outcomes.get(name).copied(),
                expected,
                "{target}: {name}: {outcomes:?}"
            );
        }
        // Deleting any of the three requeues the dependent, but its owner reference only names `one`.
        let is_child_deleted = outcomes.get("child") == Some(&ObjectOutcome::Deleted);
        assert_eq!(is_child_deleted, target == "cm/a/one", "{target}: {outcomes:?}");
    }
}

#[test]
fn repeated_deletion_is_reported_as_having_no_effect() {
    let forecaster = forecaster(
        "v1 ConfigMap a/held#h del=60/0 fin=example.com/hold
         v1 ConfigMap a/waits#w del=60/0 fin=foregroundDeletion
         v1 ConfigMap a/child#c del=60/0 fin=example.com/hold own=v1|ConfigMap|waits|w|b
         v1 ConfigMap a/free#f",
    );
    let is_unchanged = |target: &str, cascade: Cascade| {
        let key = forecaster.resolve_target(target, None).expect(target);
        forecaster.forecast(&[key], cascade).unchanged.contains(&key)
    };
    // A second DELETE has an effect only if its policy changes the garbage collector's finalizer (API-16).
    for (target, cascade, expected) in [
        ("cm/a/held", Cascade::Background, true),
        ("cm/a/held", Cascade::ApiDefault, true),
        ("cm/a/held", Cascade::Orphan, false),
        ("cm/a/waits", Cascade::Foreground, true),
        ("cm/a/waits", Cascade::ApiDefault, true),
        ("cm/a/waits", Cascade::Background, false),
        ("cm/a/free", Cascade::Background, false),
    ] {
        assert_eq!(is_unchanged(target, cascade), expected, "{target} {cascade:?}");
    }
    let analysis = DeletionAnalysis::new(&forecaster, &["cm/a/held".to_owned()], None, &Cascade::ALL)
        .expect("the object exists");
    let json = analysis.report().to_json();
    assert!(json.contains(r#""unchanged":["ConfigMap a/held"]"#), "{json}");
    let report_text = analysis.text(Lang::En);
    assert!(
        report_text.contains("deleting it again with --cascade=background changes nothing")
            && report_text.contains("Objects stuck: 1"),
        "{report_text}"
    );
    assert!(analysis.text(Lang::Zh).contains("不起作用"));
}

/// The pod's grace period is longer than the time that a forecast simulates.
#[test]
fn deletion_beyond_the_time_limit_is_reported_as_still_in_progress() {
    let year_s = 365 * 86_400;
    let forecaster = forecaster(&format!("v1 Pod a/p#p node=n1 del=10/{year_s}"));
    let analysis = DeletionAnalysis::new(&forecaster, &["pod/a/p".to_owned()], None, &[Cascade::Background])
        .expect("the object exists");
    let forecast = &analysis.forecasts()[0];
    let verdict = &forecast.verdicts[0];
    assert_eq!(verdict.fate, ObjectOutcome::Deleting);
    assert_eq!(verdict.at.map(|at| at.0 / 1_000_000_000), Some(year_s - 10));
    let report_text = analysis.text(Lang::En);
    assert!(
        report_text.contains("still changing when the simulation stopped") && !report_text.contains("never"),
        "{report_text}"
    );
}

#[test]
fn rejected_orphaning_patch_blocks_the_owner() {
    let forecaster = forecaster(
        "v1 ConfigMap a/owner#o
         v1 ConfigMap a/one#x
         v1 ConfigMap a/two#y
         v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o own=v1|ConfigMap|one|x|c own=v1|ConfigMap|two|y|c",
    );
    let key = forecaster
        .resolve_target("cm/a/owner", None)
        .expect("the object exists");
    let forecast = forecaster.forecast(&[key], Cascade::Orphan);
    let verdict = forecast
        .verdicts
        .iter()
        .find(|verdict| verdict.object.key() == key)
        .expect("the object has a verdict");
    assert_eq!(verdict.fate, ObjectOutcome::Stuck);
    let is_blocked_by_rejection = verdict
        .waits_for
        .iter()
        .any(|blocker| matches!(blocker, WaitsFor::Refusal(_)));
    assert!(is_blocked_by_rejection, "{:?}", verdict.waits_for);
}

#[test]
fn unscheduled_pod_does_not_wait_for_a_kubelet() {
    let forecaster = forecaster("v1 Pod a/p#p del=10/30\nv1 Pod a/q#q node=n1 del=10/30");
    let key = forecaster
        .resolve_target("pod/a/p", None)
        .expect("the object exists");
    let verdicts = forecaster.forecast(&[key], Cascade::Background).verdicts;
    let pod_verdict = verdicts
        .iter()
        .find(|verdict| verdict.object.key() == key)
        .expect("the object has a verdict");
    assert!(
        !pod_verdict.waits_for.contains(&WaitsFor::Kubelet),
        "{:?}",
        pod_verdict.waits_for
    );
}

/// An owner reference without a uid is resolved by name.
#[test]
fn guessed_owner_is_listed_as_an_assumption() {
    let text = br#"{"kind":"List","apiVersion":"v1","items":[
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"a","name":"owner","uid":"o"}},
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"a","name":"guessed","uid":"g","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner"}]}},
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"a","name":"sure","uid":"s","ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"owner","uid":"o"}]}}
    ]}"#;
    let source = Source {
        name: "input",
        bytes: text,
    };
    let forecaster =
        Forecaster::read(&[source], Config::default(), &Options::default()).expect("the dump is valid");
    let analysis = DeletionAnalysis::new(
        &forecaster,
        &["cm/a/owner".to_owned()],
        None,
        &[Cascade::Background],
    )
    .expect("the owner exists");
    let forecast = &analysis.report().forecasts[0];
    let assumptions_of = |name: &str| {
        let object = forecast.objects.iter().find(|object| object.reference == name);
        object.expect(name).assumes.join("\n")
    };
    let assumption = "An owner reference without a uid refers to ConfigMap owner";
    assert!(
        assumptions_of("ConfigMap a/guessed").contains(assumption),
        "{}",
        assumptions_of("ConfigMap a/guessed")
    );
    assert!(!assumptions_of("ConfigMap a/sure").contains("uid"));
}
