//! Dumps of real clusters.

use super::{read, read_file, try_read_sources};
use crate::support::read_data;
use kubeloupe_core::object::{Facts, KindSource};
use kubeloupe_formats::dump::{Note, Options};

#[test]
fn real_dumps_have_the_expected_object_counts() {
    for (name, count) in [
        ("dumps/shop-cluster/everything.json", 139),
        ("dumps/shop-cluster/apps.json", 65),
        ("dumps/shop-cluster/all-cm-secret.yaml", 54),
        ("dumps/shop-cluster/shop.yaml", 14),
        ("dumps/stuck-cluster/everything.json", 141),
        ("dumps/stuck-cluster/short.yaml", 64),
    ] {
        let loaded = read_file(name);
        assert_eq!(loaded.dump.objects.len(), count, "{name}");
        let other_notes = loaded
            .dump
            .notes
            .iter()
            .filter(|note| !matches!(note, Note::KindAssumed(_)))
            .count();
        // Each dump of the stuck cluster has one note about the unavailable APIService. The note comes from the
        // APIService itself, or from the namespace that reports the failure.
        let expected = usize::from(name.contains("stuck-cluster"));
        assert_eq!(other_notes, expected, "{name}: {:?}", loaded.dump.notes);
    }
}

#[test]
fn json_and_yaml_of_one_cluster_agree() {
    let json = read_file("dumps/shop-cluster/everything.json").descriptions();
    let yaml = read_file("dumps/shop-cluster/all-cm-secret.yaml").descriptions();
    for (name, description) in &yaml {
        assert_eq!(Some(description), json.get(name), "{name}");
    }
    let json = read_file("dumps/stuck-cluster/everything.json").descriptions();
    let yaml = read_file("dumps/stuck-cluster/short.yaml").descriptions();
    for (name, description) in &yaml {
        assert_eq!(Some(description), json.get(name), "{name}");
    }
}

#[test]
fn overlapping_files_are_merged() {
    let names = [
        "dumps/shop-cluster/apps.json",
        "dumps/shop-cluster/everything.json",
        "dumps/shop-cluster/shop.yaml",
    ];
    let files = names.map(|name| (name, read_data(name)));
    let sources: Vec<(&str, &[u8])> = files
        .iter()
        .map(|(name, bytes)| (*name, bytes.as_slice()))
        .collect();
    let merged = try_read_sources(&sources, &Options::default()).unwrap();
    assert_eq!(
        merged.descriptions(),
        read_file("dumps/shop-cluster/everything.json").descriptions()
    );
    let duplicates = merged.dump.notes.iter().find_map(|note| match note {
        Note::Duplicates(keys) => Some(keys.len()),
        _ => None,
    });
    assert_eq!(duplicates, Some(65 + 14));
}

#[test]
fn crds_define_kinds() {
    let loaded = read_file("dumps/shop-cluster/everything.json");
    let kind = loaded
        .cluster
        .kinds
        .get(loaded.object("Database data/orders").kind);
    let versions: Vec<(&str, bool)> = kind
        .versions
        .iter()
        .map(|version| (loaded.text(version.api_version), version.served))
        .collect();
    assert_eq!(
        versions,
        [("db.example.com/v1", true), ("db.example.com/v1beta1", true)]
    );
    assert_eq!(
        (kind.known_from, kind.is_namespaced(), kind.custom),
        (KindSource::Crd, true, true)
    );
    assert_eq!(loaded.text(kind.resource), "databases");
    let tenant = loaded.cluster.kinds.get(
        loaded
            .dump
            .objects
            .iter()
            .find(|object| loaded.reference(object).starts_with("Tenant "))
            .unwrap()
            .kind,
    );
    assert!(!tenant.is_namespaced());
    let crd = loaded.object("CustomResourceDefinition databases.db.example.com");
    let Facts::Crd(facts) = &crd.facts else {
        panic!("{:?}", crd.facts)
    };
    assert_eq!(facts.defines, Some(loaded.object("Database data/orders").kind));
    assert_eq!(loaded.dump.short_names.len(), 1);
}

#[test]
fn kinds_without_a_crd_are_inferred_from_their_objects() {
    let loaded = read_file("dumps/shop-cluster/apps.json");
    let kind = loaded
        .cluster
        .kinds
        .get(loaded.object("Database data/orders").kind);
    assert_eq!(
        (kind.known_from, kind.is_namespaced()),
        (KindSource::Objects, true)
    );
    assert_eq!(loaded.text(kind.resource), "databases");
    let assumed_kinds: Vec<&str> = loaded
        .dump
        .notes
        .iter()
        .filter_map(|note| match note {
            Note::KindAssumed(kind) => Some(loaded.text(loaded.cluster.kinds.get(*kind).kind)),
            _ => None,
        })
        .collect();
    assert_eq!(assumed_kinds, ["Database", "Tenant"]);
}

#[test]
fn unavailable_api_service_causes_discovery_failure() {
    let loaded = read_file("dumps/stuck-cluster/everything.json");
    assert!(loaded.cluster.discovery_failure.is_some());
    let [Note::ApiServiceUnavailable { name, reason }] = loaded.dump.notes.as_slice() else {
        panic!("{:?}", loaded.dump.notes)
    };
    assert_eq!(
        (loaded.text(*name), loaded.text(*reason)),
        ("v1beta1.broken.example.com", "ServiceNotFound")
    );
}

#[test]
fn secret_values_are_not_retained() {
    let text = r#"
apiVersion: v1
kind: Secret
metadata:
  name: s
  namespace: ns
  uid: u
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"data":{"password":"aHVudGVyMg=="}}'
data:
  password: aHVudGVyMg==
stringData:
  password: hunter2
---
apiVersion: v1
kind: Pod
metadata: {name: p, namespace: ns, uid: v}
spec:
  containers:
  - env:
    - {name: TOKEN, value: hunter2}
"#;
    let json = r#"{"apiVersion":"v1","kind":"Secret","data":{"password":"aHVudGVyMg=="},"metadata":{"name":"s","namespace":"n",
        "annotations":{"a":"hunter2"}}}"#;
    for loaded in [
        read(text),
        read(json),
        read_file("dumps/shop-cluster/everything.json"),
    ] {
        let debug_output = format!("{:?} {:?}", loaded.cluster, loaded.dump);
        for secret in ["hunter2", "aHVudGVyMg", "TOKEN", "password", "last-applied"] {
            assert!(!debug_output.contains(secret), "{secret}");
        }
    }
}
