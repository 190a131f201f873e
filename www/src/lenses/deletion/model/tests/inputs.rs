use super::*;
use kubeloupe_formats::dump::internal::FileSkipReason;
use kubeloupe_formats::text::internal::describe_note;

#[test]
fn error_names_the_invalid_file() {
    let error = read(Inputs::one("broken.json", b"{".as_slice())).err().unwrap();
    assert!(error.starts_with("broken.json cannot be opened."), "{error}");
}

#[test]
fn invalid_files_among_several_are_skipped_with_a_note() {
    let input = |name: &str, text: &'static str| Input {
        found: true,
        ..Input::new(name, text.as_bytes())
    };
    let good = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"n"}}"#;
    let workspace = open(Inputs {
        files: vec![input("dump/a.json", good), input("dump/b.json", "{")],
        skipped: vec![("dump/pods.log".to_owned(), FileSkipReason::Name)],
        ..Inputs::default()
    });
    let source = workspace.source();
    assert_eq!((source.name.as_str(), source.catalog.object_count()), ("dump", 1));
    let notes: Vec<String> = source
        .notes
        .iter()
        .map(|note| describe_note(note, &source.cluster, Lang::En))
        .collect();
    assert!(notes.iter().any(|note| note.contains("dump/b.json")), "{notes:?}");
    assert!(
        notes.iter().any(|note| note.contains("dump/pods.log")),
        "{notes:?}"
    );
    let nothing = read(Inputs {
        files: vec![input("a.json", "{"), input("b.json", "[]")],
        skipped: Vec::new(),
        ..Inputs::default()
    });
    let error = nothing.err().unwrap();
    assert!(error.contains("a.json +1") && error.contains("a.json"), "{error}");
}

#[test]
fn objects_that_share_a_uid_get_their_own_entries() {
    let text = r#"{"kind":"List","apiVersion":"v1","items":[
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"a","name":"x","uid":"one"}},
        {"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"a","name":"x","uid":"one"}},
        {"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"b","name":"y","uid":"one"}},
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"b","name":"z","uid":"two","ownerReferences":[
            {"apiVersion":"v1","kind":"Secret","name":"y","uid":"one"},{"apiVersion":"v1","kind":"Secret","name":"no","uid":"three"}]}}
    ]}"#;
    let workspace = open(Inputs::one("a.json", text.as_bytes()));
    let catalog = &workspace.source().catalog;
    // The other entries are one absent owner and two implied Namespaces.
    assert_eq!((catalog.object_count(), catalog.entry_count()), (4, 7));
    for id in catalog.objects() {
        let entry = catalog.get(id);
        assert_eq!(catalog.by_identity(&entry.identity), Some(id));
        assert_eq!(
            entry
                .object
                .as_deref()
                .and_then(|object| catalog.of_object(object)),
            Some(id)
        );
    }
    let dependent = catalog.find("ConfigMap", "b", "z").unwrap();
    let owners: Vec<_> = catalog
        .get(dependent)
        .owners
        .iter()
        .map(|link| link.owner)
        .collect();
    assert_eq!(catalog.find("Secret", "b", "y"), Some(owners[0]));
    assert!(catalog.is_absent(owners[1]));
    assert_eq!(catalog.get(owners[0]).dependents, [dependent]);
}

#[test]
fn only_exported_deletions_open_as_forecasts() {
    let of = |delete: &str| {
        format!(
            r#"{{ "kubeloupe": "v1", "objects": [{{ "apiVersion": "v1", "kind": "Pod", "metadata": {{ "name": "a", "namespace": "n" }} }}], "actions": [{{ "at": "0s", "delete": {delete} }}] }}"#
        )
    };
    let plays = |delete: &str| {
        let inputs = Inputs::one("s", of(delete).into_bytes());
        matches!(inputs.scenario(), Some(DetectedScenario::Played(_)))
    };
    assert!(!plays(
        r#"{ "apiVersion": "v1", "kind": "Pod", "namespace": "n", "name": "a" }"#
    ));
    for more in [
        r#"{ "apiVersion": "v1", "kind": "Pod", "namespace": "n", "name": "a", "dryRun": ["All"] }"#,
        r#"{ "kind": "Pod", "namespace": "n", "name": "a" }"#,
        r#"{ "apiVersion": "v1", "kind": "Pod", "namespace": "n", "name": "b" }"#,
        r#"{ "apiVersion": "v1", "kind": "Pod", "namespace": "n", "name": "a", "propagationPolicy": "Sideways" }"#,
    ] {
        assert!(plays(more), "{more}");
    }
}

#[test]
fn scenario_key_is_recognised_in_every_syntax() {
    for text in [
        "\u{feff}kubeloupe: v1\n",
        "\"kubeloupe\": v1\n",
        "kubeloupe : v1\n",
        "{kubeloupe: v1, objects: []}",
        r#"{ "kubeloupe": "v2" }"#,
    ] {
        let inputs = Inputs::one("s", text.as_bytes().to_vec());
        assert!(
            matches!(inputs.scenario(), Some(DetectedScenario::Played(_))),
            "{text}"
        );
    }
    let inputs = Inputs::one(
        "s",
        b"apiVersion: v1\nkind: ConfigMap\ndata:\n  kubeloupe: v1\n".to_vec(),
    );
    assert_eq!(inputs.scenario(), None);
}

/// The start of pasted text.
fn pasted(text: &str) -> Option<Start> {
    Start::of_manifests(text, false)
}

fn workload(kind: &str, replicas: u32) -> String {
    let template = "{ metadata: { labels: { app: hello } }, spec: { containers: [{ name: hello, image: 'nginx:1.27' }] } }";
    format!(
        "apiVersion: apps/v1\nkind: {kind}\nmetadata: {{ name: hello }}\nspec: {{ replicas: {replicas}, selector: {{ matchLabels: {{ app: hello }} }}, template: {template} }}\n"
    )
}

#[test]
fn manifests_are_applied_to_an_empty_cluster() {
    let kinds = |text: &str| {
        let opened = Opened::new(pasted(text).unwrap());
        let catalog = &opened.source().catalog;
        Vec::from_iter(catalog.objects().map(|id| catalog.kind_of(id))).join(" ")
    };
    assert_eq!(
        kinds(&workload("Deployment", 2)),
        "Deployment ReplicaSet Pod Pod Namespace"
    );
    assert_eq!(kinds(&workload("StatefulSet", 1)), "StatefulSet Pod Namespace");
    let unnamed = workload("StatefulSet", 1).replacen("name: hello", "generateName: hello-", 1);
    assert_eq!(kinds(&unnamed), "StatefulSet Pod Namespace");
}

#[test]
fn objects_from_an_api_server_are_a_dump() {
    let with = |field: &str| {
        pasted(&workload("Deployment", 1).replace("{ name: hello }", &format!("{{ name: hello, {field} }}")))
    };
    assert!(with("creationTimestamp: null").is_some());
    for field in [
        "uid: a",
        "resourceVersion: '7'",
        "creationTimestamp: '2026-01-01T00:00:00Z'",
    ] {
        assert!(with(field).is_none(), "{field}");
    }
}

#[test]
fn invalid_workload_is_kept_with_a_note() {
    let text =
        workload("ReplicaSet", 2).replace("matchLabels: { app: hello }", "matchLabels: { app: other }");
    let opened = Opened::new(pasted(&text).unwrap());
    let source = opened.source();
    let notes = Vec::from_iter(
        source
            .notes
            .iter()
            .map(|note| describe_note(note, &source.cluster, Lang::En)),
    );
    assert!(notes.concat().contains("does not match"), "{notes:?}");
    assert!(source.catalog.find("ReplicaSet", "default", "hello").is_some());
}

#[test]
fn pasted_manifests_have_no_secret_values() {
    let secret = "{ apiVersion: v1, kind: Secret, metadata: { name: a }, stringData: { password: hunter2 } }";
    let mut opened = Opened::new(pasted(&format!("{}---\n{secret}", workload("Deployment", 1))).unwrap());

    for text in [opened.export(), opened.shared().scenario.to_string()] {
        assert!(text.contains("password") && !text.contains("hunter2"), "{text}");
    }
}

#[test]
fn pasted_commands_get_a_pointer_to_the_prompt() {
    for (text, is_for_prompt) in [
        (
            "kubectl create deployment web --image=nginx\nkubectl get pods",
            true,
        ),
        (
            "# Scale it.\nexport N=3\n$ k scale deploy web --replicas=$N",
            true,
        ),
        ("kubectl apply -f - <<EOF\napiVersion: v1\nkind: Pod\nEOF", true),
        (
            "cat <<EOF | kubectl apply -f -\napiVersion: v1\nkind: Pod\nEOF",
            true,
        ),
        (
            "apiVersion: v1\nkind: [\nscript: |\n  kubectl apply -f - <<EOF",
            false,
        ),
        ("Some notes about kubectl", false),
    ] {
        let error = read(Inputs::one("pasted", text.as_bytes())).err().expect(text);
        assert_eq!(error.contains("$ prompt"), is_for_prompt, "{text}: {error}");
    }
}
