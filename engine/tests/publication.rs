//! A figure is published as it is written, apart from its Secrets and its files.

use kubeloupe_figures::lesson::{Layouts, Script, inline_files, publish};
use kubeloupe_formats::Source;
use kubeloupe_formats::privacy::{Disclosure, Filter};
use kubeloupe_formats::text::Lang;

const APPLICATION: &str = include_str!("../../tests/inputs/privacy/application.yaml");

fn source(text: &str) -> Source<'_> {
    Source {
        name: "figure.yaml",
        bytes: text.as_bytes(),
    }
}

fn load(_: &str) -> Result<Vec<u8>, String> {
    Ok(APPLICATION.into())
}

fn published_as(figure: &str, disclosure: Disclosure) -> String {
    let published = publish(source(figure), &mut load, &mut Filter::new(disclosure), &[]);
    published.unwrap().file.text
}

/// The published source of a figure with the application, after checking that its captions are those of the whole input.
fn published_steps(steps: &str) -> String {
    let figure = format!("files: [app.yaml]\nassume: true\nsteps:\n{steps}");
    let inlined = inline_files(source(&figure), &mut load).unwrap().unwrap();
    let whole = Script::read(source(&inlined), None).unwrap();
    let mut filter = Filter::new(Disclosure::Public);
    let published = publish(source(&figure), &mut load, &mut filter, &whole.clusters());
    let text = published.unwrap().file.text;
    let filtered = Script::read(source(&text), None).unwrap();
    let captions = |script: &Script| {
        assert!(
            script
                .review(Lang::En)
                .unwrap()
                .checks
                .iter()
                .all(|check| check.ok)
        );
        let frames: serde_json::Value = script.compile("en", Layouts::default()).unwrap().parse().unwrap();
        Vec::from_iter(
            frames["frames"]
                .as_array()
                .unwrap()
                .iter()
                .map(|frame| frame["caption"].clone()),
        )
    };
    assert_eq!(captions(&filtered), captions(&whole));
    text
}

#[test]
fn pods_keep_their_names_through_rollouts() {
    let text = published_steps(
        "  - kubectl: kubectl set image deploy/web web=example/web:2
  - kubectl: kubectl set env deploy/web DB_PASSWORD=public
  - kubectl: kubectl delete pod web@5",
    );
    assert!(!text.contains("canary") && text.contains("DB_PASSWORD=public"));
}

#[test]
fn a_command_that_repeats_a_value_of_the_files_changes_nothing() {
    let text = published_steps(
        "  - {say: Nothing changes., kubectl: kubectl set env deploy/web API_KEY=canary-flow}
  - kubectl: kubectl delete pod web@1",
    );
    assert_eq!(text.matches("canary").count(), 2, "{text}");
}

#[test]
fn a_word_of_the_figure_does_not_publish_an_equal_value() {
    let text =
        published_steps("  - {say: canary-env, kubectl: kubectl set env deploy/web DB_PASSWORD=other}");
    assert_eq!(text.matches("canary").count(), 1, "{text}");
}

#[test]
fn a_patch_finds_the_private_key_that_it_names() {
    let patch = r#"[{"op": "replace", "path": "/spec/backup/bucket", "value": "new"}]"#;
    let text = published_steps(&format!(
        "  - say: The bucket changes.\n    kubectl: |\n      kubectl patch database orders --type=json -p '{patch}'"
    ));
    assert!(!text.contains("canary"));
}

#[test]
fn only_the_pinned_field_of_the_files_is_published() {
    for (pin, value) in [
        ("ConfigMap default/settings: data.key", "canary-key"),
        ("Database: spec.backup.bucket", "canary-bucket"),
        (
            r#"Pod default/web@1: 'spec.containers[0].env[?(@.name=="API_KEY")].value'"#,
            "canary-flow",
        ),
    ] {
        let text = published_steps(&format!("  - {{say: Look., pin: {{{pin}}}}}"));
        assert!(
            text.contains(value) && text.matches("canary").count() == 1,
            "{pin}: {text}"
        );
    }
}

#[test]
fn own_text_is_kept_only_in_a_file_with_steps() {
    let objects =
        "# comment\nobjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {b: canary}}]\n";
    let figure = format!("{objects}steps: [say: a]\n");
    assert_eq!(published_as(&figure, Disclosure::Public), figure);
    let scenario = format!("kubeloupe: v1\n{objects}");
    let text = published_as(&scenario, Disclosure::Public);
    assert!(!text.contains("canary") && !text.contains("comment"), "{text}");
    assert_eq!(published_as(&scenario, Disclosure::Private), scenario);
}

#[test]
fn own_text_loses_the_values_of_its_secrets_and_keeps_its_layout() {
    let manifest = "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {b: canary}}";
    let block = |commands: &str| {
        format!(
            "steps:\n  - kubectl: |\n      {}",
            commands.replace('\n', "\n      ")
        )
    };
    for text in [
        format!("objects: [{manifest}]\nsteps: [say: a]"),
        format!("steps: [actions: [create: {manifest}]]"),
        format!("lesson: {{files: {{a.yaml: [{manifest}]}}}}\nsteps: [kubectl: kubectl apply -f a.yaml]"),
        "tree: Secret/a\nsteps: [actions: [patch: {kind: Secret, name: a, stringData: {b: canary}}]]".into(),
        block("kubectl create secret generic a --from-literal=b=canary --from-literal c=canary"),
        block(
            "kubectl create secret generic a \\\n  --from-literal='b=a canary' \\\n  \"--from-literal=c=canary\"",
        ),
        block("P=canary\nexport Q=\"$P-canary\"; kubectl create secret generic a --from-literal=b=${Q}"),
        block("kubectl create secret generic a --from-literal=b=$(echo canary | head -1)"),
        block(
            "kubectl create secret generic a\nkubectl patch secret a -p '{\"stringData\":{\"b\":\"canary\"}}'",
        ),
        block(&format!("echo '{manifest}' | kubectl apply -f -")),
        block(&format!(
            "kubectl apply -f - <<EOF\napiVersion: v1\nkind: Namespace\nmetadata: {{name: shop}}\n---\n{manifest}\nEOF"
        )),
        block(
            "cat > a.yaml <<'EOF'\napiVersion: v1\nkind: Secret\nmetadata:\n  name: a\nstringData:\n  b: canary\nEOF\nkubectl apply -f a.yaml",
        ),
        block(&format!("kubectl apply -f -\n{manifest}")),
        block("echo -n canary > p\nkubectl create secret generic a --from-literal=b=$(cat p)"),
        block("cat > p <<EOF\ncanary\nEOF\nP=$(cat p)\nkubectl create secret generic a --from-literal=b=$P"),
        block("P=canary\nkubectl create secret generic a --from-literal=b=$P\necho $P"),
        block(
            "N=shop\nkubectl create ns $N\nkubectl create secret generic a -n $N --from-literal=b=canary-$N",
        ),
        block(
            "kubectl create secret generic a --from-literal=b=x --dry-run=client -o yaml | sed s/eA==/canary00/ | kubectl apply -f -",
        ),
        block(&format!(
            "echo '{}' > a.yaml\ncat a.yaml | sed 's/CHANGE/canary/' | kubectl apply -f -",
            manifest.replace("canary", "CHANGE")
        )),
        block(
            "kubectl apply -f - <<EOF\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  b: Y2FuYXJ5 # canary\nEOF",
        ),
    ] {
        let figure = format!("# comment\n{text}\n");
        for disclosure in [Disclosure::Public, Disclosure::Private] {
            let published = published_as(&figure, disclosure);
            assert!(
                !published.contains("canary") && published.starts_with("# comment"),
                "{published}"
            );
            assert_eq!(published_as(&published, disclosure), published);
            let warnings = |text: &str| {
                Script::read(source(text), None)
                    .unwrap()
                    .review(Lang::En)
                    .unwrap()
                    .warnings
                    .len()
            };
            assert_eq!(warnings(&published), warnings(&figure), "{published}");
        }
    }
}

#[test]
fn a_secret_value_that_cannot_be_replaced_in_place_is_still_removed() {
    let figure = "objects:
  - apiVersion: v1
    kind: Secret
    metadata: {name: a}
    stringData:
      b: |
        user: canary
        password: canary
steps: [say: a]";
    let published = published_as(figure, Disclosure::Private);
    assert!(
        !published.contains("canary") && Script::read(source(&published), None).is_ok(),
        "{published}"
    );
}
