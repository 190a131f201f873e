//! Diagnoses of the cases in `tests/cases` and of dumps of real clusters.

use super::DiagnosedWorld;
use crate::support::data_path;
use expect_test::expect_file;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::Forecaster;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

fn case_paths() -> Vec<PathBuf> {
    let directory = data_path("cases");
    let mut paths: Vec<PathBuf> = std::fs::read_dir(directory)
        .expect("the directory is readable")
        .map(|entry| entry.expect("the entry is readable").path())
        .collect();
    paths.sort();
    paths
}

fn is_scenario(path: &Path) -> bool {
    path.to_string_lossy().ends_with(".scenario.yaml")
}

/// Cases that describe a deletion which no scenario performs: file, target and minor version.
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

/// Every garbage collector and namespace case, both as written and at the end of its scenarios.
fn diagnosed_cases() -> Vec<DiagnosedWorld> {
    let mut diagnosed_cases = Vec::new();
    for path in case_paths() {
        let name = path
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .into_owned();
        if name.as_str() > "33" {
            break;
        }
        if is_scenario(&path) {
            diagnosed_cases.push(DiagnosedWorld::after_scenario(&path));
        } else if name.ends_with(".yaml") {
            diagnosed_cases.push(DiagnosedWorld {
                name: name.clone(),
                ..DiagnosedWorld::from_file(&format!("cases/{name}"))
            });
        }
    }
    for (name, target, minor) in DELETIONS {
        let bytes = std::fs::read(data_path("cases").join(name)).expect(name);
        let config = Config {
            minor,
            ..Config::default()
        };
        let source = Source { name, bytes: &bytes };
        let forecaster = Forecaster::read(&[source], config, &Options::default()).expect(name);
        let key = forecaster.object(target, None).expect(target);
        let run = forecaster.run(&[key], Cascade::Background);
        diagnosed_cases.push(DiagnosedWorld {
            name: format!("{name}, after the deletion of {target} in 1.{minor}"),
            world: run.world().clone(),
            findings: Findings::of_world(run.world()),
        });
    }
    diagnosed_cases
}

fn summarize(worlds: &[DiagnosedWorld]) -> String {
    let mut text = String::new();
    for diagnosed in worlds {
        text.push_str(&format!("== {}\n", diagnosed.name));
        for resource in diagnosed.report().collector_waits_for {
            text.push_str(&format!("the collector waits for {resource}\n"));
        }
        for line in diagnosed.lines() {
            text.push_str(&format!("{line}\n"));
        }
    }
    text
}

/// The lines in `tests/diagnosis/cases.txt` were compared with each case's `.expect.txt`.
#[test]
fn diagnoses_of_cases_match_expected_file() {
    expect_file!["../../diagnosis/cases.txt"].assert_eq(&summarize(&diagnosed_cases()));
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

/// The expected objects and causes are those listed in `dumps/README.md`.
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
        (
            "PersistentVolumeClaim data/data-pg-0",
            "finalizer kubernetes.io/pvc-protection",
        ),
        (
            "PersistentVolumeClaim data/data-pg-1",
            "finalizer kubernetes.io/pvc-protection",
        ),
        (
            "PersistentVolumeClaim data/data-pg-2",
            "finalizer kubernetes.io/pvc-protection",
        ),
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
    let of_outcome = |diagnosed: &DiagnosedWorld, outcomes: &[&str]| -> BTreeSet<String> {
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
    assert_eq!(of_outcome(&full, &["stuck"]), objects);
    assert_eq!(
        of_outcome(&full, &["uncollectable"]),
        BTreeSet::from(["ConfigMap shop/ghost-child", "ClusterRole orders-admin"].map(str::to_owned))
    );
    assert_eq!(
        of_outcome(&full, &["will be deleted", "slow", "cannot verify", "stays"]),
        BTreeSet::new()
    );

    // The smaller dump has no Leases and no CRDs. Without heartbeats, pods within their grace period count as slow,
    // and so do objects that only wait for those pods.
    let partial = DiagnosedWorld::from_file("dumps/stuck-cluster/short.yaml");
    let blocked: BTreeSet<String> = objects
        .into_iter()
        .filter(|object| !object.starts_with("CustomResourceDefinition") && !object.starts_with("Backup"))
        .collect();
    assert_eq!(of_outcome(&partial, &["stuck", "slow"]), blocked);
    assert_eq!(
        of_outcome(&partial, &["will be deleted", "uncollectable", "stays"]),
        BTreeSet::new()
    );
}

#[test]
fn every_fix_achieves_its_aim() {
    let mut fixes = 0;
    for file in [
        "dumps/stuck-cluster/everything.json",
        "dumps/stuck-cluster/short.yaml",
        "dumps/shop-cluster/everything.json",
        "dumps/shop-cluster/apps.json",
    ] {
        fixes += DiagnosedWorld::from_file(file).check_fixes();
    }
    for diagnosed in diagnosed_cases() {
        fixes += diagnosed.check_fixes();
    }
    assert!(fixes > 100, "{fixes}");
}
