use super::*;
use kubeloupe_formats::dump::FileSkipReason;
use kubeloupe_formats::text::describe_note;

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
    let workspace = read(Inputs {
        files: vec![input("dump/a.json", good), input("dump/b.json", "{")],
        skipped: vec![("dump/pods.log".to_owned(), FileSkipReason::Name)],
        ..Inputs::default()
    })
    .unwrap()
    .into_workspace_now();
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
    let workspace = read(Inputs::one("a.json", text.as_bytes()))
        .unwrap()
        .into_workspace_now();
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

#[test]
fn controllers_create_the_dependents_of_a_manifest() {
    let manifest = |kind: &str, replicas: u32| {
        let template = "{ metadata: { labels: { app: hello } }, spec: { containers: [{ name: hello, image: 'nginx:1.27' }] } }";
        format!(
            "apiVersion: apps/v1\nkind: {kind}\nmetadata: {{ name: hello }}\nspec: {{ replicas: {replicas}, selector: {{ matchLabels: {{ app: hello }} }}, template: {template} }}\n"
        )
    };
    let created = |text: String| {
        let inputs = Inputs::one("hello.yaml", text.into_bytes());
        let (files, before) = (inputs.manifests().unwrap(), open(inputs).initial_state());
        let after = before.with_dependents(&files).ok()?;
        let after = after.filter(|_| before.lacks_dependents())?;
        assert!(!after.lacks_dependents() && !after.is_unfiltered());
        let workspace = prepare(Workspace::from_initial_state(after.clone()));
        assert_eq!(
            forecast(&workspace, ObjectId(0), Cascade::Foreground)
                .counts
                .of(Mark::Deleted),
            after.objects.len()
        );
        Some(Vec::from_iter(after.objects[1..].iter().map(|object| {
            after.cluster.names.text(object.meta.name).to_owned()
        })))
    };
    let names = created(manifest("Deployment", 3)).unwrap();
    assert_eq!(
        (
            names.len(),
            names.iter().filter(|name| name.matches('-').count() == 1).count()
        ),
        (4, 1)
    );
    assert!(
        created(manifest("StatefulSet", 2))
            .unwrap()
            .contains(&"hello-1".to_owned())
    );
    let after_adding = |other: &str| {
        let inputs = Inputs::one(
            "hello.yaml",
            format!("{}---\n{other}", manifest("Deployment", 2)).into_bytes(),
        );
        let (files, before) = (inputs.manifests().unwrap(), open(inputs).initial_state());
        assert!(before.lacks_dependents());
        before
            .with_dependents(&files)
            .map(|after| after.unwrap().objects.len())
    };
    // The Deployment's own Namespace is created too.
    assert_eq!(
        after_adding("{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }"),
        Ok(6)
    );
    assert_eq!(
        after_adding("{ apiVersion: v1, kind: Pod, metadata: { name: unrelated } }"),
        Ok(5)
    );
    let other = manifest("ReplicaSet", 2);
    for (invalid, cause) in [
        (
            other.replace("matchLabels: { app: hello }", "matchLabels: { app: other }"),
            "does not match",
        ),
        (
            other.replace("replicas: 2", "replicas: -1"),
            "must be greater than or equal to 0",
        ),
        (manifest("ReplicaSet", 999), "more than 1,000 replicas"),
    ] {
        let message = after_adding(&invalid)
            .unwrap_err()
            .message(kubeloupe_formats::text::Lang::En);
        assert!(message.contains(cause), "{message}");
    }
}
