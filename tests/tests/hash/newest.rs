//! Kubernetes 1.38, and clusters that are newer than every supported version.

use crate::support::data_path;
use kubeloupe_core::hash::schema::NEWEST_MINOR;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::{HashOptions, HashReport, Templates, describe_hash_error};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

fn report(input: String) -> HashReport {
    let (mut reader, mut templates) = (
        TemplateReader::with_limits(Limits::default()),
        Templates::default(),
    );
    reader.add("input.json".to_owned(), input.into_bytes());
    while !reader.advance(usize::MAX).unwrap() {}
    reader.finish_into(&mut templates).unwrap();
    let options = HashOptions {
        minors: vec![38],
        collision_count: None,
        explain: false,
        // The largest collisionCount to try when reproducing a hash label.
        most: 20,
    };
    HashReport::of_templates(&templates, &options, |error| describe_hash_error(error, Lang::En))
}

fn dump() -> String {
    std::fs::read_to_string(data_path("cases/cluster-1.38.json")).unwrap()
}

#[test]
fn hash_label_of_a_1_38_replica_set_is_reproduced() {
    let report = report(dump());
    let text = report.text(Lang::En);
    // A report is explained if every hash label was reproduced or cannot be checked.
    assert!(
        report.is_explained() && text.contains("label fdd549969: matches Kubernetes 1.38,"),
        "{text}"
    );
}

#[test]
fn unmatched_label_is_accepted_only_if_the_cluster_is_newer_than_supported() {
    let unmatched = dump().replace("fdd549969", "555555555");
    assert!(!report(unmatched.clone()).is_explained());
    let newer = format!("1.{}", NEWEST_MINOR + 1);
    let report = report(unmatched.replace("v1.38.0", &format!("v{newer}.0")));
    let text = report.text(Lang::En);
    assert!(
        report.is_explained() && text.contains("cannot be checked, because") && !text.contains("changed")
    );
    let json: Value = serde_json::from_str(&report.to_json()).unwrap();
    assert_eq!(json["templates"][1]["label"]["newerCluster"], newer);
}

#[test]
fn manifest_loses_the_fields_whose_gates_are_off_in_1_38() {
    let container = json!({
        "name": "c", "image": "c:1", "hostCgroupNamespace": true, "lifecycle": { "stopSignal": "SIGINT" },
        "securityContext": { "cgroupOptions": { "mountMode": "ReadWrite" } }
    });
    let spec = json!({ "podNetwork": "Default", "containers": [container] });
    let manifest = json!({ "apiVersion": "v1", "kind": "PodTemplate", "metadata": { "name": "a" }, "template": { "spec": spec } });
    let json: Value = serde_json::from_str(&report(manifest.to_string()).to_json()).unwrap();
    let row = &json["templates"][0]["hashes"][0];
    let dropped = [
        "spec.containers[0].hostCgroupNamespace",
        "spec.containers[0].securityContext.cgroupOptions",
        "spec.podNetwork",
    ];
    assert_eq!(
        (&row["droppedFields"], &row["certain"]),
        (&json!(dropped), &json!(false))
    );
}
