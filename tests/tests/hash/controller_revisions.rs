//! Comparisons of the ControllerRevisions of StatefulSets and DaemonSets.

use crate::support::read_data;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::{HashOptions, HashReport, Templates};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

fn dump() -> String {
    String::from_utf8(read_data(
        "tests/fixtures/162-revisions-of-a-statefulset-are-not-compared.yaml",
    ))
    .unwrap()
}

fn explain(text: &str) -> HashReport {
    let mut templates = Templates::default();
    let reader = TemplateReader::new("dump", text.as_bytes(), Limits::default()).unwrap();
    reader.finish_into(&mut templates).unwrap();
    let options = HashOptions {
        minors: vec![34],
        collision_count: None,
        explain: true,
        most: 0,
    };
    HashReport::of_templates(&templates, &options, |error| format!("{error:?}"))
}

#[test]
fn manifest_with_another_selector_is_refused() {
    let [stored, manifest] = ["yaml", "manifest.yaml"].map(|extension| {
        String::from_utf8(read_data(&format!(
            "reports/220-revert-reads-as-no-change.{extension}"
        )))
        .unwrap()
    });
    for (label, pods) in [("app: web", "replaced"), ("app: shop", "refused")] {
        let report = explain(&format!("{stored}\n---\n{}", manifest.replace("app: web", label)));
        let json: Value = serde_json::from_str(&report.to_json()).unwrap();
        assert_eq!(json["rollouts"][0]["pods"], pods);
        assert_eq!(
            report.text(Lang::En).starts_with("The API server refuses"),
            pods == "refused"
        );
    }
}

#[test]
fn consecutive_revisions_are_compared_but_not_hashed() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let report = explain(&dump().replace("StatefulSet", kind));
        let json: Value = serde_json::from_str(&report.to_json()).unwrap();
        assert_eq!(json["templates"].as_array().unwrap().len(), 1);
        assert_eq!(
            json["histories"],
            json!([{"ref": format!("{kind} data/region"), "comparisons": [{
                "from": {"kind": "ControllerRevision", "name": "region-ddc8b9cdf", "revision": 1},
                "to": {"kind": "ControllerRevision", "name": "region-7fd5f7688b", "revision": 2},
                "changes": [{
                    "field": "metadata.annotations[example.com/parent-spec]",
                    "change": "changed",
                    "before": r#""{\"count\":3}""#,
                    "after": r#""{\"count\":4}""#,
                }],
            }]}])
        );
        let text = report.text(Lang::En);
        assert!(
            text.contains("(revision 2) differs from region-ddc8b9cdf (revision 1) in 1 field"),
            "{text}"
        );
    }
}

#[test]
fn template_without_a_revision_is_compared_with_the_newest() {
    let text = explain(&dump().replacen("region:1.0", "region:2.0", 1)).text(Lang::En);
    let expected = "StatefulSet region (no matching ControllerRevision) differs from region-7fd5f7688b";
    assert!(text.contains(expected), "{text}");
}

#[test]
fn data_may_precede_the_kind_and_other_data_is_not_kept() {
    let template = |image| json!({"spec": {"containers": [{"name": "c", "image": image}]}});
    let owners = json!([{"kind": "DaemonSet", "name": "w", "uid": "w", "controller": true}]);
    let revision = |number, image| {
        json!({"apiVersion": "apps/v1", "data": {"spec": {"template": template(image)}}, "kind": "ControllerRevision",
            "metadata": {"name": image, "uid": image, "ownerReferences": owners}, "revision": number})
    };
    let objects = json!([
        {"data": {"spec": "hunter2", "template": "hunter2"}, "kind": "Secret", "metadata": {"name": "s"}},
        revision(10, "a"),
        revision(9, "b"),
        {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "w", "uid": "w"}, "spec": {"template": template("a")}},
    ]);
    let report = explain(&objects.to_string());
    let text = report.text(Lang::En);
    assert!(
        text.contains("a (revision 10) differs from b (revision 9)"),
        "{text}"
    );
    assert!(!report.to_json().contains("hunter2"));
}
