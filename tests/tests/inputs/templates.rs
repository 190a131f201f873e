//! The reader of pod templates.

use crate::support::{json_list, read_data};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::{HashOptions, HashReport, Templates};
use kubeloupe_formats::text::{Lang, describe_notes};
use serde_json::Value;

/// The hash of each template in Kubernetes 1.37, and the reader's warnings about the input (its notes).
fn hashes(name: &str, bytes: &[u8]) -> Result<(Vec<String>, Vec<String>), String> {
    let mut reader = TemplateReader::with_limits(Limits::default());
    reader.add_streamed(name, 0, false);
    let mut chunks = bytes.chunks(50);
    while !reader.advance(97).map_err(|error| error.to_string())? {
        if reader.awaited_source().is_some() {
            reader.supply(chunks.next().unwrap_or_default());
        }
    }
    let mut templates = Templates::default();
    reader
        .finish_into(&mut templates)
        .map_err(|error| error.to_string())?;
    let options = HashOptions {
        minors: vec![37],
        collision_count: None,
        explain: false,
        // The largest collisionCount to try when reproducing a hash label.
        most: 0,
    };
    let report = HashReport::of_templates(&templates, &options, |error| format!("{error:?}"));
    let report: Value = serde_json::from_str(&report.to_json()).expect("the report is JSON");
    let hash = |template: &Value| {
        template["hashes"][0]["hash"]
            .as_str()
            .unwrap_or_else(|| panic!("{template}"))
            .to_owned()
    };
    let notes = describe_notes(templates.notes(), &Cluster::default(), Lang::En);
    Ok((json_list(&report["templates"]).iter().map(hash).collect(), notes))
}

fn sample(name: &str) -> Vec<u8> {
    read_data(&format!("inputs/files/{name}"))
}

#[test]
fn templates_are_hashed_as_kubectl_reads_them() {
    for (name, expected) in [
        ("merge-after-key.yaml", "65cdc6dd55"),
        ("commit-label.yaml", "6fd564bdd6"),
        ("dash-argument.yaml", "6985857ff"),
    ] {
        assert_eq!(
            hashes(name, &sample(name)),
            Ok((vec![expected.to_owned()], vec![]))
        );
    }
    let text = String::from_utf8(sample("commit-label.yaml")).unwrap();
    let with_grace_period = |value| format!("{text}      terminationGracePeriodSeconds: {value}\n");
    assert_eq!(
        hashes("", with_grace_period("31.0").as_bytes()),
        hashes("", with_grace_period("31").as_bytes())
    );
}

#[test]
fn the_template_reader_accepts_and_rejects_the_same_input_as_the_dump_reader() {
    let text = String::from_utf8(sample("commit-label.yaml")).unwrap();
    let nested: String = text.lines().flat_map(|line| ["  ", line, "\n"]).collect();
    let without_kind = nested.replace("  kind: Deployment\n", "");
    let event = |kind, object: &str| format!("object:\n{object}type: {kind}\n---\n");
    let changed = nested.replace("nginx:1", "nginx:2");
    for (text, expected_note) in [
        (
            format!("```\n$ kubectl get deploy\n{text}```\n"),
            "3 lines of unrecognized text",
        ),
        (format!("{text}        name: web\n"), "the key `name` is repeated"),
        (
            event("ADDED", &changed) + &event("MODIFIED", &nested),
            "watch events",
        ),
        (
            format!(
                "apiVersion: apps/v1\nitems:\n-\n{without_kind}kind: DeploymentList\nmetadata: {{continue: a}}\n"
            ),
            "later pages",
        ),
    ] {
        let (actual_hashes, notes) = hashes("", text.as_bytes()).expect(&text);
        assert_eq!(actual_hashes, ["6fd564bdd6"], "{text}");
        assert!(notes.len() == 1 && notes[0].contains(expected_note), "{notes:?}");
    }
    for (name, expected_error) in [
        ("describe.txt", "kubectl describe"),
        ("cut-off.yaml", "truncated"),
        ("bad-checksum.tgz", "corrupt"),
        ("connection-refused.txt", "error message"),
        ("support-bundle.zip", "storage.yaml"),
    ] {
        let message = hashes(name, &sample(name)).expect_err(name);
        assert!(message.contains(expected_error), "{message}");
    }
}
