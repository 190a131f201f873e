//! The times in a result, and the errors for common mistakes in YAML.

use super::*;
use kubeloupe_formats::text::{Lang, describe_error};

fn rollout_scenario_text() -> String {
    std::fs::read_to_string(data_path("tests/fixtures/99-rollout-exceeds-max-surge.yaml"))
        .expect("the file exists")
}

#[test]
fn created_objects_have_the_time_of_their_creation() {
    let result = run(&rollout_scenario_text());
    let creation_times = |kind: &str| -> Vec<&str> {
        let created = result
            .objects
            .iter()
            .filter(|object| object.fate == "created" && object.reference.starts_with(kind));
        let mut times: Vec<&str> = created.filter_map(|object| object.at.as_deref()).collect();
        times.sort_unstable();
        times
    };
    assert_eq!(creation_times("ReplicaSet "), ["0s", "100.02s"]);
    let pod_times = creation_times("Pod ");
    assert!(
        pod_times[..7]
            .iter()
            .all(|at| ["100.04s", "100.06s"].contains(at)),
        "{pod_times:?}"
    );
    assert!(pod_times[7].starts_with("120."), "{pod_times:?}");
}

#[test]
fn expected_time_of_a_created_object_may_be_that_of_its_last_write() {
    let text = rollout_scenario_text();
    let result = run(&text);
    let new_replica_set = result
        .objects
        .iter()
        .find(|object| object.at.as_deref() == Some("100.02s"))
        .expect("the new ReplicaSet");
    for (at, is_met, actual) in [
        ("100.02s", true, "created, at 100.02s"),
        ("160.28s", true, "created, at 100.02s, last changed at 160.28s"),
        ("130s", false, "created, at 100.02s"),
    ] {
        let expect_yaml = format!(
            "expect: {{objects: [{{ref: {}, fate: created, at: {at}}}]}}",
            new_replica_set.reference
        );
        let expectation = &run(&format!("{text}{expect_yaml}")).expectations[0];
        assert_eq!((expectation.ok, expectation.actual.as_str()), (is_met, actual));
    }
}

#[test]
fn punctuation_mistakes_name_their_line_and_remedy() {
    for (text, line, remedy) in [
        (
            "kubeloupe: v1\ntitle: Step 1: delete\n",
            2,
            "put the text in quotes",
        ),
        ("kubeloupe:\u{a0}v1\ntitle: a\n", 1, "no-break spaces"),
        ("title:\u{a0}a\nkubeloupe: v1\n", 1, "no-break spaces"),
        (
            "kubeloupe: v1\nlatency:\n  podStart:\u{a0}5s\n",
            3,
            "no-break spaces",
        ),
    ] {
        let error = read_error(text);
        let message = describe_error(&error, Lang::En);
        assert!(error.place.line == line && message.contains(remedy), "{message}");
    }
    assert_eq!(
        read("kubeloupe: v1\ntitle: >-\n  Note:\u{a0}a\n").title,
        "Note:\u{a0}a"
    );
}
