//! Diagnoses of the cases in `tests/cases` and of dumps of real clusters.

use super::DiagnosedWorld;
use crate::support::{data_path, read_data};
use expect_test::expect_file;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::Forecaster;
use std::collections::{BTreeMap, BTreeSet};

/// The file with the expected findings of each diagnosed cluster state, such as a case's dump or the end of one of its
/// scenarios. Its header describes its format and the ids of those states.
const FINDINGS_FILE: &str = "diagnosis/expected-findings.txt";

/// The line in [`FINDINGS_FILE`] that makes the tests skip a case, including its scenarios.
const NOT_DIAGNOSED: &str = "not diagnosed";

/// The prefix of a line in [`FINDINGS_FILE`] that says why the diagnosis is known to be wrong. The entry's other
/// lines are the correct findings, and the test checks that the diagnosis still differs from them.
const KNOWN_FAILURE: &str = "known failure: ";

/// Deletions to simulate for cases that have no scenario for them: the dump, the object to delete and the minor
/// version.
const DELETIONS: [(&str, &str, u32); 3] = [
    ("23-namespace-with-one-finalizer.yaml", "namespace/ns1", 37),
    (
        "27-rolebinding-removed-before-finalizer.yaml",
        "namespace/tenant",
        37,
    ),
    (
        "27-rolebinding-removed-before-finalizer.yaml",
        "namespace/tenant",
        32,
    ),
];

/// The lines of each entry in [`FINDINGS_FILE`], by state id.
fn read_expected_findings() -> BTreeMap<String, BTreeSet<String>> {
    let text = String::from_utf8(read_data(FINDINGS_FILE)).expect("the file is UTF-8");
    let mut expected_findings = BTreeMap::new();
    for entry in text.split("\n== ").skip(1) {
        let (ids, body) = entry.split_once('\n').expect("an entry has a body");
        let lines = body
            .lines()
            .filter(|line| !line.is_empty() && !line.starts_with('#'));
        let lines: BTreeSet<String> = lines.map(str::to_owned).collect();
        for id in ids.split(' ') {
            let previous_entry = expected_findings.insert(id.to_owned(), lines.clone());
            assert!(
                previous_entry.is_none(),
                "{FINDINGS_FILE} has two entries for {id}"
            );
        }
    }
    expected_findings
}

/// The file names in `tests/cases`, by case number.
fn case_files() -> BTreeMap<String, Vec<String>> {
    let mut cases: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for entry in std::fs::read_dir(data_path("cases")).expect("the directory is readable") {
        let name = entry.expect("the entry is readable").file_name();
        let name = name.to_string_lossy();
        if name.starts_with(|first: char| first.is_ascii_digit()) {
            let number = case_number(&name).to_owned();
            cases.entry(number).or_default().push(name.into_owned());
        }
    }
    cases
}

fn case_number(file: &str) -> &str {
    file.split_once('-').map_or(file, |(number, _)| number)
}

/// Diagnoses each case's dump, and the final state of its scenarios and [`DELETIONS`]. The keys are the state ids in
/// [`FINDINGS_FILE`].
fn diagnosed_cases() -> BTreeMap<String, DiagnosedWorld> {
    let expected_findings = read_expected_findings();
    let mut states = BTreeMap::new();
    for (number, files) in case_files() {
        let Some(expected) = expected_findings.get(&number) else {
            panic!("case {number} has no entry in tests/{FINDINGS_FILE}");
        };
        if expected.contains(NOT_DIAGNOSED) {
            continue;
        }
        for name in files {
            let path = format!("cases/{name}");
            let (id, diagnosed) = if let Some(stem) = name.strip_suffix(".scenario.yaml") {
                let (_, letter) = stem.rsplit_once('.').expect("a scenario has a letter");
                let diagnosed = DiagnosedWorld::after_scenario(&data_path(&path));
                (format!("{number}.{letter}"), diagnosed)
            } else if name.contains(".expect.") {
                continue;
            } else {
                (
                    number.clone(),
                    DiagnosedWorld::from_bytes(&path, &read_data(&path), super::basic_config()),
                )
            };
            assert!(states.insert(id, diagnosed).is_none(), "{name} repeats an id");
        }
    }
    for (name, target, minor) in DELETIONS {
        let id = format!("{}@1.{minor}", case_number(name));
        states.insert(id, diagnose_after_deletion(name, target, minor));
    }
    states
}

fn diagnose_after_deletion(name: &str, target: &str, minor: u32) -> DiagnosedWorld {
    let bytes = read_data(&format!("cases/{name}"));
    let config = Config {
        minor,
        ..super::basic_config()
    };
    let source = Source { name, bytes: &bytes };
    let forecaster = Forecaster::read(&[source], config, &Options::default()).expect(name);
    let key = forecaster.resolve_target(target, None).expect(target);
    let run = forecaster.run(&[key], Cascade::Background);
    DiagnosedWorld {
        name: format!("{name}, after the deletion of {target} in 1.{minor}"),
        world: run.world().clone(),
        findings: Findings::of_world(run.world()),
    }
}

/// One line for each resource whose cache the garbage collector waits for, then one for each finding.
fn summary_lines(diagnosed: &DiagnosedWorld) -> impl Iterator<Item = String> {
    let resources = diagnosed.report().collector_waits_for.into_iter();
    resources
        .map(|resource| format!("the collector waits for {resource}"))
        .chain(diagnosed.lines())
}

fn summarize(worlds: &[DiagnosedWorld]) -> String {
    let mut text = String::new();
    for diagnosed in worlds {
        text.push_str(&format!("== {}\n", diagnosed.name));
        text.extend(summary_lines(diagnosed).map(|line| line + "\n"));
    }
    text
}

#[test]
fn each_case_has_its_expected_findings() {
    let mut expected_findings = read_expected_findings();
    let mut failures = Vec::new();
    for (id, diagnosed) in diagnosed_cases() {
        let mut actual: BTreeSet<String> = summary_lines(&diagnosed).collect();
        if actual.is_empty() {
            actual.insert("no findings".to_owned());
        }
        match expected_findings.remove(&id) {
            None => failures.push(format!("{id} has no entry")),
            Some(mut expected) if expected.iter().any(|line| line.starts_with(KNOWN_FAILURE)) => {
                expected.retain(|line| !line.starts_with(KNOWN_FAILURE));
                if actual == expected {
                    failures.push(format!("{id} now matches; remove its known failure"));
                }
            }
            Some(expected) => {
                failures.extend(
                    expected
                        .difference(&actual)
                        .map(|line| format!("{id} lacks: {line}")),
                );
                failures.extend(
                    actual
                        .difference(&expected)
                        .map(|line| format!("{id} also has: {line}")),
                );
            }
        }
    }
    let cases = case_files();
    expected_findings.retain(|id, expected| !(cases.contains_key(id) && expected.contains(NOT_DIAGNOSED)));
    failures.extend(
        expected_findings
            .keys()
            .map(|id| format!("{id} names no diagnosed state")),
    );
    assert!(
        failures.is_empty(),
        "tests/{FINDINGS_FILE}:\n{}",
        failures.join("\n")
    );
}

#[test]
fn diagnoses_of_real_dumps_match_expected_file() {
    let files = [
        "dumps/stuck-cluster/everything.json",
        "dumps/stuck-cluster/short.yaml",
        "dumps/shop-cluster/everything.json",
        "dumps/shop-cluster/apps.json",
        "dumps/shop-cluster/all-cm-secret.yaml",
        "dumps/shop-cluster/shop.yaml",
    ];
    let worlds: Vec<DiagnosedWorld> = files.into_iter().map(DiagnosedWorld::from_file).collect();
    expect_file!["../../diagnosis/dumps.txt"].assert_eq(&summarize(&worlds));
}

/// The expected objects and causes are those listed in `dumps/README.md`. The cause `silent-node` is a node that has
/// stopped sending heartbeats.
#[test]
fn stuck_cluster_diagnosis_lists_exactly_the_stuck_objects() {
    let expected = [
        ("ConfigMap monitoring/left", "deadlock"),
        ("ConfigMap monitoring/right", "deadlock"),
        ("Namespace legacy", "discovery"),
        ("Namespace team-x", "discovery"),
        ("Namespace team-x", "finalizer example.com/backup"),
        ("ConfigMap team-x/held", "finalizer example.com/backup"),
        ("Database data/orders", "finalizer locks.example.com/held"),
        ("Database data/orders", "finalizer db.example.com/release"),
        ("Database data/orders", "Pod data/pg-0"),
        ("ConfigMap data/orders-lock", "finalizer locks.example.com/held"),
        ("StatefulSet data/pg", "Pod data/pg-0"),
        ("StatefulSet data/pg", "Pod data/pg-1"),
        ("StatefulSet data/pg", "Pod data/pg-2"),
        ("Pod data/pg-0", "silent-node"),
        ("Pod data/pg-1", "silent-node"),
        ("Pod data/pg-2", "silent-node"),
        ("PersistentVolumeClaim data/data-pg-0", "Pod data/pg-0"),
        ("PersistentVolumeClaim data/data-pg-1", "Pod data/pg-1"),
        ("PersistentVolumeClaim data/data-pg-2", "Pod data/pg-2"),
        ("Deployment shop/api", "Pod shop/api-76594cc88f-lfxph"),
        ("ReplicaSet shop/api-76594cc88f", "Pod shop/api-76594cc88f-wvhxl"),
        ("Pod shop/api-76594cc88f-lfxph", "silent-node"),
        ("Pod shop/api-76594cc88f-wvhxl", "silent-node"),
        (
            "CustomResourceDefinition backups.ops.example.com",
            "Backup data/nightly",
        ),
        ("Backup data/nightly", "finalizer ops.example.com/archive"),
    ];
    let objects_with_outcome = |diagnosed: &DiagnosedWorld, outcomes: &[&str]| -> BTreeSet<String> {
        let report = diagnosed.report();
        let matching = report
            .findings
            .iter()
            .filter(|finding| outcomes.contains(&finding.outcome));
        matching.map(|finding| finding.reference.clone()).collect()
    };
    let full = DiagnosedWorld::from_file("dumps/stuck-cluster/everything.json");
    let lines = full.lines();
    for (object, cause) in expected {
        let found = lines
            .iter()
            .any(|line| line.starts_with(&format!("stuck terminating {object}: ")) && line.contains(cause));
        assert!(found, "{object}: {cause}");
    }
    let objects: BTreeSet<String> = expected.iter().map(|(object, _)| (*object).to_owned()).collect();
    assert_eq!(objects_with_outcome(&full, &["stuck"]), objects);
    assert_eq!(
        objects_with_outcome(&full, &["uncollectable"]),
        BTreeSet::from(["ConfigMap shop/ghost-child", "ClusterRole orders-admin"].map(str::to_owned))
    );
    assert_eq!(
        objects_with_outcome(&full, &["will be deleted", "slow", "cannot verify"]),
        BTreeSet::new()
    );
    // These pods are on the node whose Lease has expired. No node controller ran in the recording.
    assert_eq!(objects_with_outcome(&full, &["stays"]).len(), 5);

    // The smaller dump has no Leases and no CRDs. Without heartbeats, pods within their grace period count as slow,
    // and so do objects that only wait for those pods.
    let partial = DiagnosedWorld::from_file("dumps/stuck-cluster/short.yaml");
    let expected_in_partial_dump: BTreeSet<String> = objects
        .into_iter()
        .filter(|object| !object.starts_with("CustomResourceDefinition") && !object.starts_with("Backup"))
        .collect();
    assert_eq!(
        objects_with_outcome(&partial, &["stuck", "slow"]),
        expected_in_partial_dump
    );
    assert_eq!(
        objects_with_outcome(&partial, &["will be deleted", "uncollectable", "stays"]),
        BTreeSet::new()
    );
}

#[test]
fn every_fix_achieves_its_goal() {
    let mut fix_count = 0;
    for file in [
        "dumps/stuck-cluster/everything.json",
        "dumps/stuck-cluster/short.yaml",
        "dumps/shop-cluster/everything.json",
        "dumps/shop-cluster/apps.json",
    ] {
        fix_count += DiagnosedWorld::from_file(file).check_fixes();
    }
    for diagnosed in diagnosed_cases().values() {
        fix_count += diagnosed.check_fixes();
    }
    assert!(fix_count > 100, "{fix_count}");
}
