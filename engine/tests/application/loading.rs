use super::{assert_says, case, notes, open, running_pods, started, try_open};
use crate::scheduler::workload;
use kubeloupe_formats::scenario::application::pack_folder;
use serde_json::json;

const STORED: &str = "uid: a, resourceVersion: '7'";

fn web(replicas: u32) -> String {
    workload("Deployment", "web", replicas, "").to_string()
}

fn dump() -> String {
    format!(
        "apiVersion: v1\nkind: List\nitems:
- {{apiVersion: v1, kind: Node, metadata: {{name: real, {STORED}, annotations: {{a: private}}}}}}
- {{apiVersion: v1, kind: Node, metadata: {{name: dead, {STORED}}}, status: {{conditions: [{{type: Ready, status: Unknown}}]}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: private, {STORED}, ownerReferences: [{{name: b}}]}}}}\n"
    )
}

#[test]
fn namespace_of_a_cluster_scoped_object_is_ignored() {
    let file = open(&case("300-cluster-role-with-a-namespace"));
    assert_eq!((running_pods(&file), &file["zones"]), (3, &json!(3)));
}

#[test]
fn one_exported_object_does_not_make_a_dump() {
    let file = open(&case("301-one-exported-object-among-manifests"));
    assert_eq!(running_pods(&file), 6);
    assert_says(&notes(&file), &["ConfigMap default/settings was exported"]);
}

#[test]
fn manifests_run_on_the_ready_nodes_of_a_dump() {
    let (dump, web) = (dump(), web(2));
    let [dump, web] = [("dump.yaml", dump.as_bytes()), ("web.json", web.as_bytes())];
    for files in [[dump, web], [web, dump]] {
        let file = try_open(&files).unwrap().unwrap();
        assert_eq!((running_pods(&file), started(&file, "Node").len()), (2, 1));
        assert!(!file.to_string().contains("private"));
        assert_says(&notes(&file), &["Nodes of the dump (1)", "other objects (2)"]);
    }
}

#[test]
fn dump_with_a_written_object_stays_a_dump() {
    let pod = workload("Pod", "static", 1, "").to_string();
    assert_eq!(
        try_open(&[("dump.yaml", dump().as_bytes()), ("pod.json", pod.as_bytes())]),
        Ok(None)
    );
    assert_eq!(
        try_open(&[("dump.yaml", (dump() + "- " + &web(1)).as_bytes())]),
        Ok(None)
    );
}

#[test]
fn object_that_is_defined_twice_is_named_with_both_places() {
    let file = open(&case("302-kustomize-patch-replaces-its-base"));
    assert_eq!(running_pods(&file), 3);
    assert_says(
        &notes(&file),
        &[
            "Deployment web is defined twice",
            "app.yaml, line 2 is used",
            "app.yaml, line 21 is ignored",
        ],
    );
    let file = try_open(&[
        ("prod/web.json", web(6).as_bytes()),
        ("staging/web.json", web(1).as_bytes()),
    ])
    .unwrap()
    .unwrap();
    assert_eq!(running_pods(&file), 1);
    assert_says(
        &notes(&file),
        &[
            "staging/web.json, line 1 is used",
            "prod/web.json, line 1 is ignored",
        ],
    );
}

#[test]
fn unrendered_files_give_the_command_that_renders_them() {
    let file = try_open(&[
        ("shop/base/kustomization.yaml", b"resources: [web.json]"),
        ("shop/base/web.json", web(1).as_bytes()),
        (
            "shop/it's prod/kustomization.yaml",
            b"resources: [../base]\nnamePrefix: prod-",
        ),
    ]);
    let text = notes(&file.unwrap().unwrap());
    assert!(
        text.ends_with(r#": `kubectl kustomize "./shop/it's prod" > rendered.yaml`"#),
        "{text}"
    );
    let template = (
        "shop/templates/web.yaml",
        &b"apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}\n"[..],
    );
    let error = try_open(&[("shop/Chart.yaml", b"apiVersion: v2\nname: shop"), template]).unwrap_err();
    assert_says(&error, &["helm template ./shop"]);
    assert_says(&try_open(&[template]).unwrap_err(), &["helm template"]);
}

#[test]
fn invalid_object_is_skipped_with_its_place() {
    let invalid = case("304-error-names-a-line-that-does-not-exist");
    let place = [
        "app.yaml, line 20",
        "Deployment web",
        "containers[0].env[0].value",
        "in quotes",
    ];
    assert_says(
        &try_open(&[("app.yaml", invalid.as_bytes())]).unwrap_err(),
        &place,
    );
    let quantity = workload(
        "Deployment",
        "api",
        1,
        "containers: [{resources: {requests: {cpu: '${CPU}'}}}]",
    )
    .to_string();
    for (text, parts) in [
        (invalid, &place[..]),
        (
            quantity,
            &[
                "Deployment default/api was skipped",
                "resources.requests",
                "not a quantity",
            ],
        ),
        (
            web(1).replace("Deployment", "DEPLOYMENT"),
            &["Did you mean apps/v1 Deployment?"],
        ),
        (web(2_000_000_000), &["more than 5,000 replicas"]),
        (
            "apiVersion: v1\nkind: Service\nmetadata:\nname: a".into(),
            &["Service was skipped", "no metadata.name"],
        ),
        (
            "apiVersion: v1\nkind: Service\nmetadata:\n  name: a\n    b: c".into(),
            &["app.yaml", "line 5"],
        ),
    ] {
        let file = open(&format!(
            "{text}\n---\n{}",
            workload("Deployment", "other", 2, "")
        ));
        assert_eq!(running_pods(&file), 2, "{text}");
        assert_says(&notes(&file), parts);
    }
}

#[test]
fn fault_in_json_has_the_line_of_its_field() {
    let text = b"{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\",\n \"metadata\": {\"name\": 7}}";
    assert_says(
        &try_open(&[("a.json", text)]).unwrap_err(),
        &["a.json, line 2", "metadata.name"],
    );
}

#[test]
fn unknown_field_is_noted_with_its_place() {
    let file = open(&case("300-cluster-role-with-a-namespace").replace("replicas", "replica"));
    assert_says(
        &notes(&file),
        &[
            "app.yaml, line 6: An API server would refuse Deployment default/web",
            "spec.replica",
        ],
    );
}

#[test]
fn archive_with_helm_output_opens_without_the_schemas_of_crds() {
    let crd = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: caches.example.com}, spec: {group: example.com,
        scope: Namespaced, names: {kind: Cache, plural: caches}, versions: [{name: v1, served: true, storage: true, schema: {a: unread}}]}}";
    let text = format!(
        "Pulled: example.com/shop:1\nDigest: sha256:0\n---\n{crd}\n---\n{}",
        web(2)
    );
    let archive = pack_folder([("shop.yaml", text.as_bytes())]).unwrap();
    let file = try_open(&[("shop.tar", &archive)]).unwrap().unwrap();
    assert_eq!((running_pods(&file), notes(&file)), (2, String::new()));
    assert!(!file.to_string().contains("unread"));
}

#[test]
fn manifests_past_the_limit_are_refused_with_a_remedy() {
    let padded = |size: usize| {
        let mut text = web(1) + "\n" + &format!("#{}\n", "-".repeat(1 << 16)).repeat(520);
        text.truncate(size);
        try_open(&[("app.yaml", text.as_bytes())])
    };
    assert!(padded(32 << 20).unwrap().is_some());
    assert_says(
        &padded((32 << 20) + 1).unwrap_err(),
        &["32 MiB", "one application at a time"],
    );
}
