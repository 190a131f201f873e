//! The text, Markdown and JSON forms of a diagnosis.

use super::DiagnosedWorld;
use crate::support::notation::build_dump;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::text::Lang;

#[test]
fn identical_findings_are_reported_once_with_a_count() {
    let config_maps: String = (0..300)
        .map(|number| format!("v1 ConfigMap a/c{number:03}#u{number} del=60/0 fin=example.com/hold\n"))
        .collect();
    let diagnosed = DiagnosedWorld::from_bytes("many", &build_dump(&config_maps), Config::default());
    assert_eq!(diagnosed.report().findings.len(), 300);
    for lang in Lang::ALL {
        for text in [diagnosed.findings.text(lang), diagnosed.findings.markdown(lang)] {
            assert!(text.contains("292"), "{text}");
            assert_eq!(text.matches("kubectl patch").count(), 10, "{text}");
            assert!(text.lines().count() < 70, "{text}");
        }
    }
}

#[test]
fn hostile_names_are_escaped_for_terminal_shell_and_markdown() {
    let list = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {
            "name": "x';reboot;'\u{1b}[2J`id`", "namespace": "a\u{202e}b", "uid": "u",
            "deletionTimestamp": "2026-01-01T00:00:00Z", "deletionGracePeriodSeconds": 0,
            "finalizers": ["$(id)</script>"],
        }},
    ]});
    let diagnosed = DiagnosedWorld::from_bytes("hostile", list.to_string().as_bytes(), Config::default());
    for lang in Lang::ALL {
        for text in [diagnosed.findings.text(lang), diagnosed.findings.markdown(lang)] {
            assert!(!text.contains(['\u{1b}', '\u{202e}']), "{text:?}");
            // The single quotes of the name are inside double ones, and its backticks inside single ones.
            assert!(
                text.contains("\"configmaps/x';reboot;'\u{fffd}[2J\"'`id`'"),
                "{text}"
            );
        }
        let markdown = diagnosed.findings.markdown(lang);
        let outside_code: String = markdown.split("```").step_by(2).collect();
        assert!(
            outside_code.contains(r"\</script\>") && !outside_code.contains("</script>"),
            "{outside_code}"
        );
        assert!(outside_code.contains(r"\`id\`"), "{outside_code}");
    }
}

/// Other programs rely on the keys of the JSON report.
#[test]
fn json_report_has_stable_keys() {
    let diagnosed = DiagnosedWorld::from_file("dumps/stuck-cluster/everything.json");
    let report: serde_json::Value = serde_json::from_str(&diagnosed.report().to_json()).expect("valid JSON");
    let sorted_keys = |value: &serde_json::Value| -> Vec<String> {
        let mut keys: Vec<String> = value.as_object().expect("an object").keys().cloned().collect();
        keys.sort();
        keys
    };
    assert_eq!(
        sorted_keys(&report),
        [
            "counts",
            "deleting",
            "finalizers",
            "findings",
            "kubeloupe",
            "kubernetes",
            "objects",
            "quiescent",
            "references",
            "time"
        ]
    );
    let finding_with_id = |id: &str| {
        let findings = report["findings"].as_array().expect("a list");
        findings.iter().find(|finding| finding["id"] == id).expect(id)
    };
    assert_eq!(
        sorted_keys(finding_with_id("owner-kind-unknown")),
        [
            "assumes",
            "at",
            "deletedFor",
            "fixes",
            "id",
            "missing",
            "others",
            "outcome",
            "ownerReference",
            "ref",
            "rule",
            "uid",
            "waitsFor",
            "waitsForMore",
            "what",
            "why"
        ]
    );
    let stuck = finding_with_id("terminating");
    assert_eq!(
        sorted_keys(&stuck["waitsFor"][0]),
        ["at", "blocker", "cause", "depth", "finalizer", "of", "what"]
    );
    assert_eq!(
        sorted_keys(&stuck["fixes"][0]["edits"][0]),
        ["command", "edit", "ref"]
    );
    let finalizer_info = &report["finalizers"]["kubernetes.io/pvc-protection"];
    assert_eq!(
        sorted_keys(finalizer_info),
        ["by", "obstacle", "owner", "source", "when"]
    );
    assert_eq!(
        report["counts"],
        serde_json::json!({"stays": 5, "stuck": 20, "uncollectable": 2})
    );
}

#[test]
fn healthy_cluster_has_no_problems() {
    let diagnosed =
        DiagnosedWorld::from_bytes("healthy", &build_dump("v1 ConfigMap a/x#x"), Config::default());
    assert!(!diagnosed.findings.is_anything_wrong());
    assert!(
        diagnosed
            .findings
            .text(Lang::En)
            .contains("No problems were found")
    );
    assert!(diagnosed.findings.markdown(Lang::Zh).contains("没有发现问题"));
    let unknown_owner = DiagnosedWorld::from_bytes(
        "unknown",
        &build_dump("v1 Pod a/p#p node=n own=apps/v1|ReplicaSet|r|r"),
        Config::default(),
    );
    assert!(!unknown_owner.findings.is_anything_wrong());
    assert!(
        unknown_owner
            .findings
            .text(Lang::En)
            .contains("kubectl get replicasets.apps -A")
    );
}
