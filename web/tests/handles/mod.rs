//! Each exported handle, used as the npm package uses it.

use super::{error_message, sources_with_file};
use js_sys::{JSON, Reflect};
use kubeloupe_web::*;
use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

const CLAIM_IN_USE_DUMP: &[u8] = include_bytes!("../../../tests/diagnosis/inputs/claim-in-use.json");
const SCENARIO: &[u8] = br#"{"kubeloupe": "v1", "files": ["claim.json"],
    "actions": [{"delete": {"kind": "Pod", "namespace": "shop", "name": "db-0"}}]}"#;
const DEPLOYMENT: &str = r#"{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
    "spec": {"template": {"spec": {"containers": [{"name": "web", "image": "nginx:1"}]}}}}"#;

fn default_options() -> CommandOptions {
    CommandOptions::new("en", None, None, None).unwrap()
}

fn assert_matches_json(value: Result<JsValue, JsValue>, json: &str) {
    assert_eq!(
        JSON::stringify(&value.unwrap()),
        JSON::stringify(&JSON::parse(json).unwrap())
    );
}

/// The value at a dotted path, as the browser parses the JSON.
fn json_at(json: &str, path: &str) -> JsValue {
    let get = |value: JsValue, key: &str| Reflect::get(&value, &key.into()).expect(json);
    path.split('.').fold(JSON::parse(json).unwrap(), get)
}

#[wasm_bindgen_test]
fn diagnosis_handle_reports_a_cause_once_it_has_finished() {
    // The WebAssembly `start` function links the Chinese messages, but the test runner does not call it.
    kubeloupe_formats::catalogue::chinese::link();
    let mut options = default_options();
    options.set_now("2026-01-02T01:00:00Z").unwrap();
    let mut dump = DumpHandle::new(sources_with_file("claim.json", CLAIM_IN_USE_DUMP), &options).unwrap();
    while !dump.advance(50).unwrap() {}
    assert!(error_message(&dump.diagnose_in(Some("typo".into())).unwrap_err()).contains("typo"));
    let mut diagnosis = dump.diagnose().unwrap();
    assert!(diagnosis.json("en").is_err());
    while !diagnosis.advance(5) {}
    let json = diagnosis.json("en").unwrap();
    assert_eq!(json_at(&json, "causes.0.id"), "claim-in-use");
    assert_eq!(json_at(&json, "findings.0.deletedFor"), "3600s");
    assert_matches_json(diagnosis.value("en"), &json);
    assert!(diagnosis.markdown("zh").unwrap().contains("仍在使用"));
}

#[wasm_bindgen_test]
fn run_and_simulation_handles_reach_the_same_state() {
    assert_eq!(files_needed("scenario", SCENARIO, "en").unwrap(), ["claim.json"]);
    let files = sources_with_file("claim.json", CLAIM_IN_USE_DUMP);
    let mut run = RunHandle::new("scenario", SCENARIO, &files, &default_options(), false).unwrap();
    while !run.advance(5) {}
    let mut simulation = SimulationHandle::new("scenario", SCENARIO, &files, &default_options()).unwrap();
    while simulation.step().unwrap().is_some() {}
    assert_eq!(json_at(&run.json(), "digest"), simulation.digest());
    assert_eq!(simulation.object("Pod shop/db-0"), None);

    assert_matches_json(run.value(), &run.json());
    assert_matches_json(simulation.view_value("graph"), &simulation.view("graph").unwrap());

    let fork = simulation.fork(0).unwrap();
    assert!(fork.object("Pod shop/db-0").is_some());
    simulation.seek(0).unwrap();
    assert_eq!(simulation.digest(), fork.digest());
    assert!(simulation.apply("no such action").is_err());
}

#[wasm_bindgen_test]
fn live_handle_turns_responses_into_a_dump() {
    let mut live = LiveHandle::new("default", false, 1.8e12, &default_options()).unwrap();
    while let Some(request) = live.next_request() {
        let body = match request.path.split('?').next().unwrap() {
            "/version" => r#"{"major": "1", "minor": "34", "gitVersion": "v1.34.3"}"#,
            "/api" => r#"{"kind": "APIVersions", "versions": ["v1"]}"#,
            "/apis" => r#"{"kind": "APIGroupList", "groups": []}"#,
            "/api/v1" => {
                r#"{"kind": "APIResourceList", "groupVersion": "v1", "resources": [
                {"name": "nodes", "kind": "Node", "namespaced": false, "verbs": ["delete", "list", "watch"]}]}"#
            }
            "/api/v1/nodes" => {
                r#"{"kind": "NodeList", "apiVersion": "v1", "items": [{"metadata": {"name": "n", "uid": "n"}}]}"#
            }
            other => panic!("unexpected request for {other}"),
        };
        live.handle_response(request, 200, None, body.into()).unwrap();
    }
    assert_eq!(live.progress(), [1, 1, 1]);
    let mut dump = live.finish(&default_options()).unwrap();
    while !dump.advance(50).unwrap() {}
    assert_eq!(
        (dump.object_count(), dump.kubernetes_version().unwrap()),
        (1, "1.34".into())
    );
}

#[wasm_bindgen_test]
fn graph_comparison_finds_a_missing_object() {
    let graph_of = |bytes| {
        let handle = GraphHandle::new(sources_with_file("dump", bytes), None, "en", None, None, None);
        handle.unwrap().finish().unwrap()
    };
    // The graph lists only objects that have an owner or a dependent.
    let pod = r#"{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-0", "uid": "p", "ownerReferences":
        [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "s"}]}}"#;
    let (pod_graph, deployment_graph) = (graph_of(pod.as_bytes()), graph_of(DEPLOYMENT.as_bytes()));
    assert!(
        pod_graph
            .compare("graph.dot", &pod_graph.dot(), "en")
            .unwrap()
            .is_equal()
    );
    let comparison = pod_graph
        .compare("graph.dot", &deployment_graph.dot(), "en")
        .unwrap();
    assert!(!comparison.is_equal() && comparison.text("en").contains("db-0"));
}

#[wasm_bindgen_test]
fn a_collision_has_the_hash_of_the_original() {
    let sources_of = |manifest: &str| sources_with_file("web", manifest.as_bytes());
    let hash_of = |manifest: &str| {
        let result = hash_templates(&sources_of(manifest), None, None, false, "en").unwrap();
        json_at(&result.json(), "templates.0.hashes.0.hash")
            .as_string()
            .unwrap()
    };
    let collision = find_collision(&sources_of(DEPLOYMENT), "nginx:2", None, "en").unwrap();
    let template = JSON::stringify(&json_at(&collision.json(), "template")).unwrap();
    let colliding_manifest = format!(
        r#"{{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {{"name": "web"}}, "spec": {{"template": {template}}}}}"#
    );
    assert!(colliding_manifest.contains("nginx:2"));
    assert_eq!(hash_of(&colliding_manifest), hash_of(DEPLOYMENT));
    assert_eq!(
        decode_hash(&hash_of(&colliding_manifest)).map(encode_sum),
        Some(hash_of(&colliding_manifest))
    );
}

#[wasm_bindgen_test]
fn version_tables_list_a_switch_only_where_it_changes() {
    let has_switch = |table: VersionTable| table.json().contains("namespace_pods_first");
    assert!(has_switch(switch_table("en")));
    assert!(has_switch(version_changes("1.32", "1.33", "en").unwrap()));
    assert!(!has_switch(version_changes("1.35", "1.36", "en").unwrap()));
}
