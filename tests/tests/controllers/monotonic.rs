//! Less input never gives a better verdict, and more targets never hide a warning.

use super::*;
use crate::support::sample;
use kubeloupe_core::Set;

/// A recorded cluster, with the deletions and drains that were recorded on it.
struct Recording {
    objects: Vec<Value>,
    /// Space-separated targets, or `drain` followed by nodes.
    cases: Vec<String>,
}

fn recordings() -> Vec<Recording> {
    let outcomes = read_full_cluster_file("outcomes");
    let cases = json_list(&outcomes["deletions"])
        .iter()
        .map(|case| text(&case["delete"]).to_owned());
    // The first object of each kind is a case too.
    let (objects, mut kinds) = (company::objects(), Set::default());
    let first_objects = objects
        .iter()
        .filter(|object| kinds.insert(text(&object["kind"])));
    let company_cases = company::cases().into_iter().map(|(command, _)| command);
    let company_cases = company_cases.chain(first_objects.map(target)).collect();
    vec![
        Recording {
            objects: json_list(&read_full_cluster_file("everything")["items"]).to_vec(),
            cases: Set::from_iter(cases).into_iter().collect(),
        },
        Recording {
            objects,
            cases: company_cases,
        },
    ]
}

fn target(object: &Value) -> String {
    let [namespace, name] = ["namespace", "name"].map(|key| text(&object["metadata"][key]));
    format!("{}/{namespace}/{name}", text(&object["kind"])).replace("//", "/")
}

impl Recording {
    fn without(&self, kind: &str) -> Forecaster {
        let objects = Vec::from_iter(self.objects.iter().filter(|object| object["kind"] != kind));
        load_files(&[json!({ "kind": "List", "items": objects }).to_string().as_bytes()])
    }
}

/// The summary of a case, unless the input lacks a target.
fn summary(dump: &Forecaster, case: &str) -> Option<Value> {
    let words = Vec::from_iter(case.split(' ').map(String::from));
    let mut run = match &words[0][..] {
        "drain" => Asking::of_drains(dump, &words[1..]),
        _ => Asking::new(dump, &words, None, &[Cascade::Background]),
    }
    .ok()?;
    while !run.advance(dump, u64::MAX) {}
    serde_json::to_value(kubeloupe_formats::forecast::internal::Summary::of(
        &run.finish(dump).impacts()[0],
    ))
    .ok()
}

/// 0 passes every gate, 1 passes `--fail-on unsafe`, and 2 does not.
fn severity(summary: &Value) -> u8 {
    let mut services = summary["services"].as_array().into_iter().flatten();
    match text(&summary["verdict"]) {
        "no-harm-found" => services.any(|service| service["state"] == "interrupted").into(),
        _ => 2,
    }
}

#[test]
fn dropping_a_kind_never_improves_a_verdict() {
    let mut improved = Vec::new();
    for recording in recordings() {
        let whole = recording.without("");
        let severities = recording
            .cases
            .iter()
            .map(|case| (case, severity(&summary(&whole, case).expect(case))));
        let severities = Vec::from_iter(severities.filter(|(_, severity)| *severity > 0));
        let kinds = Set::from_iter(recording.objects.iter().map(|object| text(&object["kind"])));
        for kind in sample(kinds, 6) {
            let part = recording.without(kind);
            for &(case, expected) in &severities {
                if summary(&part, case).is_some_and(|summary| severity(&summary) < expected) {
                    improved.push(format!("{case} without {kind}"));
                }
            }
        }
    }
    assert!(improved.is_empty(), "{}", improved.join("\n"));
}

/// Everything that a summary warns about, one line for each object.
fn warnings(summary: &Value) -> Set<String> {
    let list = |key: &str| summary[key].as_array().into_iter().flatten();
    let limits = list("notSimulated").flat_map(|limit| json_list(&limit["accept"]));
    let others = [
        "volumesDestroyed",
        "claimsAtRisk",
        "externalDataDestroyed",
        "outages",
        "brokenReferences",
    ];
    let services = list("services").map(|service| format!("{} {}", service["ref"], service["state"]));
    limits
        .chain(others.into_iter().flat_map(list))
        .map(Value::to_string)
        .chain(services)
        .collect()
}

#[test]
fn unrelated_targets_never_hide_a_warning() {
    let unrelated = [("v1", "ServiceAccount"), ("v1", "Pod"), ("v1", "ConfigMap")].map(|(api_version, kind)| {
        json!({ "apiVersion": api_version, "kind": kind, "metadata": { "name": "unrelated", "namespace": "unrelated" } })
    });
    for mut recording in recordings() {
        recording.objects.extend(unrelated.clone());
        // Every object of a kind that can only be in doubt is a case too.
        let doubtful = recording
            .objects
            .iter()
            .filter(|object| text(&object["kind"]).ends_with("Binding"));
        let doubtful = Vec::from_iter(doubtful.step_by(5).map(target));
        let dump = recording.without("");
        for case in recording
            .cases
            .iter()
            .chain(&doubtful)
            .filter(|case| !case.starts_with("drain"))
        {
            let alone = summary(&dump, case).expect(case);
            for targets in ["sa/unrelated pod/unrelated cm/unrelated", "ns/unrelated"] {
                let both = summary(&dump, &format!("{case} {targets}")).expect(case);
                let shown = warnings(&both);
                let hidden = Vec::from_iter(
                    warnings(&alone)
                        .into_iter()
                        .filter(|warning| !shown.contains(warning)),
                );
                assert!(
                    hidden.is_empty() && severity(&both) >= severity(&alone),
                    "{case} {targets}: {hidden:?}"
                );
            }
        }
    }
}
