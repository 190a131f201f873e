//! Checks the template hash against recordings of every minor version and against known hashes.

use crate::support::data_path;
use flate2::read::GzDecoder;
use kubeloupe_core::hash::internal::{
    Form, QuantityError, form_of, prepare, revision_hash, safe_encode, truncates_replica_set_names,
    unknown_fields,
};
use kubeloupe_core::hash::{HashError, Template, pod_template_hash};
use kubeloupe_tests::replay::{find_recording_files, replay_file, template_from_json};
use serde_json::{Value, json};

#[test]
fn hashes_match_recordings() {
    let (mut passed_count, mut comparison_count) = (0, 0);
    for file in find_recording_files(&[data_path("recordings/hash")]).unwrap() {
        let report = replay_file(&file).expect("the recordings are readable");
        let failures = report
            .failures
            .iter()
            .map(|failure| format!("{}: {}: {}\n", file.display(), failure.id, failure.difference));
        assert!(report.failures.is_empty(), "{}", failures.collect::<String>());
        passed_count += report.passed;
        comparison_count += report.comparisons;
    }
    assert_eq!((passed_count, comparison_count), (6344, 35899));
}

fn vectors(name: &str) -> Vec<Value> {
    let text = std::fs::read_to_string(data_path("vectors/hash").join(name)).unwrap();
    serde_json::from_str(&text).unwrap()
}

fn hash(template: &Template, minor: u32, count: Option<i32>) -> String {
    let prepared = prepare(template, Form::Manifest, minor).unwrap();
    prepared.hash(count).encoded()
}

fn minor_of(text: &Value) -> u32 {
    let minor = text.as_str().and_then(|text| text.strip_prefix("1.")).unwrap();
    minor.parse().unwrap()
}

#[test]
fn hashes_match_those_from_real_clusters() {
    let rows = vectors("pod-template-hash-real.json");
    assert_eq!(rows.len(), 45);
    for row in rows {
        let template = template_from_json(&row["rawTemplate"]).unwrap();
        for minor in row["k8sMinor"].as_array().unwrap() {
            let actual = hash(&template, minor_of(minor), None);
            assert_eq!(actual, row["hash"].as_str().unwrap(), "{} in {minor}", row["id"]);
        }
    }
}

#[test]
fn hashes_of_edge_cases_match_vectors() {
    let rows = vectors("pod-template-hash-derived.json");
    assert_eq!(rows.len(), 37);
    for row in rows {
        let template = template_from_json(&row["rawTemplate"]).unwrap();
        let count = row["collisionCount"].as_i64().map(|count| count as i32);
        let actual = hash(&template, minor_of(&row["k8sMinor"]), count);
        assert_eq!(actual, row["hash"].as_str().unwrap(), "{}", row["id"]);
    }
}

/// Covers the hash encoding, revision hashes, ReplicaSet names and collision counts.
#[test]
fn hashes_and_names_match_fixed_examples() {
    assert_eq!(safe_encode("2355974484"), "6799fc88d8");
    assert_eq!(safe_encode("3706112918"), "7c4b556f5d");
    let template = template_from_json(&json!({
        "metadata": { "annotations": { "test": "value" }, "labels": { "app": "foo" } },
        "spec": { "containers": [{ "name": "test", "image": "test" }] },
    }))
    .unwrap();
    let data_in_version = |minor| {
        let prepared = prepare(&template, Form::Manifest, minor).unwrap();
        kubeloupe_core::hash::internal::revision_data(
            &prepared,
            kubeloupe_core::hash::internal::IntegerFormat::Float64,
        )
    };
    assert!(
        data_in_version(33).contains(r#""creationTimestamp":null,"#)
            && !data_in_version(34).contains("creationTimestamp")
    );
    assert_eq!(revision_hash(&data_in_version(33), Some(0)), "c77f6d978");
    assert_eq!(revision_hash(&data_in_version(34), Some(0)), "776999688b");
    assert_eq!(revision_hash(&data_in_version(34), None), "6855cb9558");

    let name = |parent: &str, hash: &str| {
        kubeloupe_core::hash::replica_set_name(parent, hash, truncates_replica_set_names(37))
    };
    assert_eq!(
        name(&"a".repeat(242), &"h".repeat(10)),
        format!("{}-{}", "a".repeat(242), "h".repeat(10))
    );
    assert_eq!(
        name(&"a".repeat(250), &"h".repeat(10)),
        format!("{}-{}", "a".repeat(242), "h".repeat(10))
    );
    assert_eq!(
        name(&"d".repeat(252), &"h".repeat(252)),
        format!("{}-{}", "d".repeat(252), "h".repeat(252))
    );
    let untruncated = kubeloupe_core::hash::replica_set_name(
        &"a".repeat(250),
        &"h".repeat(10),
        truncates_replica_set_names(33),
    );
    assert_eq!(untruncated.len(), 261);

    let empty_template = template_from_json(&json!({})).unwrap();
    let hash = |minor, count| {
        pod_template_hash(&empty_template, minor, count)
            .unwrap()
            .encoded()
    };
    assert_eq!(hash(36, None), "85748b7f68");
    assert_eq!(hash(36, Some(1)), "b54bc767c");
    assert_eq!(hash(36, Some(2)), "65cc779bc4");
    assert_eq!(hash(36, Some(i32::MAX)), "579d8f8ff6");
    assert_eq!(
        (hash(25, None), hash(30, None)),
        ("946c8489b".to_owned(), "6bc944dc9b".to_owned())
    );
}

/// HS-12: up to 1.11 the label is the hash in decimal, and only the ReplicaSet's name has the encoded hash.
#[test]
fn labels_of_old_versions_are_decimal() {
    let empty_template = template_from_json(&json!({})).unwrap();
    let hash = pod_template_hash(&empty_template, 11, None).unwrap();
    assert_eq!(hash.label(11), hash.sum.to_string());
    assert_eq!(hash.label(12), hash.encoded());
}

/// Compares the fields dropped on create with the summary of the recordings, by version, gate and field.
#[test]
fn fields_of_disabled_gates_are_dropped() {
    let file = std::fs::File::open(data_path("recordings/hash/dropped-fields.json.gz")).unwrap();
    let summary: Value = serde_json::from_reader(GzDecoder::new(file)).unwrap();
    let mut checked_count = 0;
    for (version, gates) in summary["versions"].as_object().unwrap() {
        let minor = version.split('.').nth(1).unwrap().parse().unwrap();
        for (gate, treatment) in gates.as_object().unwrap() {
            for field in summary["fields"][gate].as_array().unwrap() {
                let field = field.as_str().unwrap();
                let template = template_from_json(&template_with_field(field)).unwrap();
                let prepared = prepare(&template, Form::Manifest, minor).unwrap();
                // Skip fields that this version does not have.
                if !prepared.unknown.is_empty() {
                    continue;
                }
                let dropped_fields = prepared.gated.iter().map(|path| path.replace("[0]", "[]"));
                let dropped_fields: Vec<String> = dropped_fields.collect();
                let expected = match treatment.as_str().unwrap() {
                    "kept" => vec![],
                    "volume and its mounts removed" => vec!["spec.volumes[]".to_owned()],
                    "dropped" | "set to Default" => vec![field.to_owned()],
                    other => panic!("unknown treatment {other}"),
                };
                assert_eq!(dropped_fields, expected, "{field} in {version}");
                checked_count += 1;
            }
        }
    }
    assert_eq!(checked_count, 413);
}

/// Returns a template in which only `field` is set. Its value has the type that the field requires.
fn template_with_field(field: &str) -> Value {
    let mut template = json!({ "metadata": {}, "spec": {} });
    let mut cursor = &mut template;
    for segment in field.split('.') {
        cursor = match segment.strip_suffix("[]") {
            Some(name) => {
                cursor[name] = json!([{}]);
                &mut cursor[name][0]
            }
            None => {
                if cursor[segment].is_null() {
                    cursor[segment] = json!({});
                }
                &mut cursor[segment]
            }
        };
    }
    let last_segment = field.rsplit('.').next().unwrap();
    *cursor = match last_segment {
        "hostUsers" => json!(true),
        "matchLabelKeys" | "mismatchLabelKeys" | "bindMountOptions" => json!(["a"]),
        "resourceClaims" | "claims" | "resizePolicy" | "restartPolicyRules" | "evictionResponders" => {
            json!([{}])
        }
        "user" | "defaultUser" | "mode" if !field.contains("grpc") => json!(1),
        "resources" | "clusterTrustBundle" | "podCertificate" | "schedulingGroup" | "workloadRef" => {
            json!({})
        }
        "fileKeyRef" | "image" | "appArmorProfile" | "sleep" => json!({}),
        _ => json!("x"),
    };
    template
}

#[test]
fn unknown_fields_are_reported() {
    let template = template_from_json(&json!({
        "metadata": { "clusterName": "old", "annotation": {} },
        "spec": { "hostnameOverride": "new", "nodename": "x", "containers": [{ "nam": "c", "image": "a" }],
                  "resourceClaims": [{ "name": "r", "source": { "resourceClaimName": "c" } }] },
    }))
    .unwrap();
    assert_eq!(
        unknown_fields(&template).unwrap(),
        ["metadata.annotation", "spec.containers[0].nam", "spec.nodename"]
    );
    let unknown_in_version = |minor| prepare(&template, Form::Stored, minor).unwrap().unknown;
    assert!(unknown_in_version(20).contains(&"spec.hostnameOverride".to_owned()));
    assert!(unknown_in_version(37).contains(&"metadata.clusterName".to_owned()));
    assert!(!unknown_in_version(20).contains(&"metadata.clusterName".to_owned()));
}

#[test]
fn unhashable_templates_and_unknown_versions_are_rejected() {
    let hash_error = |template: Value, minor| {
        prepare(&template_from_json(&template).unwrap(), Form::Manifest, minor).unwrap_err()
    };
    let template_with_cpu_limit =
        |text: &str| json!({ "spec": { "containers": [{ "resources": { "limits": { "cpu": text } } }] } });
    // These quantities have exponents that are out of range.
    for extreme in ["1e2147483648", "1e-2147483648", "1e-2147483647"] {
        match hash_error(template_with_cpu_limit(extreme), 37) {
            HashError::Quantity { field, text, error } => {
                assert_eq!(field, "spec.containers[0].resources.limits[cpu]");
                assert_eq!((&*text, error), (extreme, QuantityError::Absurd));
            }
            other => panic!("{extreme}: {other:?}"),
        }
    }
    let with_managed_fields =
        json!({ "metadata": { "managedFields": [{ "fieldsV1": { "f:metadata": {} } }] } });
    assert_eq!(
        hash_error(with_managed_fields, 37),
        HashError::Unsupported("metadata.managedFields[0].fieldsV1".to_owned())
    );
    assert_eq!(hash_error(json!({}), 7), HashError::Version(7));
    assert_eq!(hash_error(json!({}), 39), HashError::Version(39));
}

#[test]
fn manifests_are_distinguished_from_stored_templates() {
    let manifest =
        template_from_json(&json!({ "spec": { "containers": [{ "name": "c", "image": "a" }] } })).unwrap();
    assert_eq!(form_of(&manifest), Form::Manifest);
    let stored = Template::new(prepare(&manifest, Form::Manifest, 37).unwrap().to_api_value()).unwrap();
    assert_eq!(form_of(&stored), Form::Stored);
}
