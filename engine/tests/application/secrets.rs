use super::{assert_says, case, notes, open};
use crate::common::source;
use crate::scheduler::{workload, yaml};
use kubeloupe_figures::lesson::inline_files;
use kubeloupe_formats::manifest::redact_secret;

const VALUE: &str = "made-up-305";
const SECRET: &str = "apiVersion: v1
kind: Secret
type: Opaque
metadata:
  name: login
  annotations:
    team: shop
stringData:
  password: made-up-305";

/// Checks the app's document, its notes, and the source or the error of a figure.
fn assert_dropped(secret: &str) {
    let text = format!("{}\n---\n{secret}\n", workload("Pod", "web", 1, ""));
    let mut outputs = vec![format!("{:?}", super::try_open(&[("app.yaml", text.as_bytes())]))];
    for figure in [
        "files: [app.yaml]\nsteps: [say: a]",
        "tree: Pod/a\nsteps: [kubectl: kubectl apply -f app.yaml]",
    ] {
        outputs.push(format!(
            "{:?}",
            inline_files(source(figure), &mut |_| Ok(text.clone().into()))
        ));
    }
    assert!(!outputs.concat().contains(VALUE), "{secret}\n{outputs:#?}");
}

#[test]
fn misindented_value_is_dropped_and_its_field_is_noted() {
    let file = open(&case("305-misindented-secret-enters-a-link"));
    assert!(!file.to_string().contains(VALUE));
    assert_says(
        &notes(&file),
        &["app.yaml, line 24", "Secret login", "unknown field"],
    );
}

#[test]
fn no_indentation_or_omission_of_a_line_keeps_a_value() {
    for line in SECRET.lines() {
        for replacement in [0, 1, 2, 4, 6]
            .map(|depth| " ".repeat(depth) + line.trim())
            .into_iter()
            .chain([String::new()])
        {
            assert_dropped(&SECRET.replacen(line, &replacement, 1));
        }
    }
}

#[test]
fn no_misspelling_or_wrapper_keeps_a_value() {
    for [written, typed] in [
        ["Secret", "secret"],
        ["Secret", "Sekrit"],
        ["v1", "core/v1"],
        ["stringData", "stringdata"],
        ["stringData", "data"],
        ["password: ", "password:"],
        ["password: ", "password: *"],
        ["password: ", "password: !!int "],
        ["password: ", "- password: "],
        ["password: made-up-305", "{password:made-up-305}"],
        ["made-up-305", "{made-up-305}"],
        ["made-up-305", "|\nmade-up-305: admin"],
        [
            "stringData:\n  password: made-up-305",
            "  password: |\n  made-up-305: admin",
        ],
        ["password: made-up-305", "{password: a,made-up-305}"],
    ] {
        assert_dropped(&SECRET.replace(written, typed));
    }
    let body = "metadata: {name: a}, stringData: {a: made-up-305}";
    assert_dropped(&format!(
        "{{apiVersion: v1, kind: SecretList, items: [{{{body}}}]}}"
    ));
    assert_dropped(&format!(
        "{{apiVersion: example.com/v1, kind: Bundle, metadata: {{name: a}}, objects: [{{kind: Secret, {body}}}]}}"
    ));
}

#[test]
fn patches_keep_only_harmless_fields() {
    for (patch, has_values) in [
        ("[{op: add, path: /password, value: made-up-305}]", true),
        (
            "[{op: add, path: /metadata, value: {password: made-up-305}}]",
            true,
        ),
        (
            "[{op: add, path: /metadata/finalizers/-, value: example.com/hold}]",
            false,
        ),
        (
            "{metadata: {labels: {a: b}, ownerReferences: [{uid: a, $patch: delete}]}, immutable: true}",
            false,
        ),
    ] {
        let mut body = yaml(patch);
        assert_eq!(redact_secret(&mut body, ""), has_values, "{patch}");
        assert_eq!(body, yaml(&patch.replace(VALUE, "''")));
    }
}
