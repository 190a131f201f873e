//! Objects keep their whole manifests, and actions change them.

use super::{read, read_error, run};
use kubeloupe_core::apiserver::PatchForm;
use kubeloupe_core::sim::World;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::{apply_patch, current, keep};
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario};
use kubeloupe_formats::wire::object_json;
use serde_json::{Value, json};

const WEB: &str = "kind: Deployment, namespace: d, name: web";
const DEPLOYMENT: &str = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: d, annotations: {a: b}}, \
    spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, \
    spec: {containers: [{name: c, image: 'c:1', env: [{name: A, value: kept}]}]}}}}";

fn final_world(scenario: &Scenario) -> World {
    let mut run = ScenarioRun::new(scenario, RunOptions::default());
    assert!(run.advance(2_000));
    assert_eq!(run.finish().refused, []);
    run.world().clone()
}

fn final_manifests(scenario: &Scenario, kind: &str) -> Vec<Value> {
    let world = final_world(scenario);
    let manifests = world
        .api()
        .objects()
        .map(|object| current(&world, scenario.epoch, object));
    manifests.filter(|manifest| manifest["kind"] == kind).collect()
}

fn export(scenario: &Scenario) -> Value {
    let objects = scenario.objects.iter();
    objects
        .map(|object| object_json(&scenario.cluster, scenario.epoch, &[], object))
        .collect()
}

/// A scenario whose objects are those that the controllers make of [`DEPLOYMENT`].
fn settled(is_snapshot: bool, actions: &str) -> Scenario {
    let header = "kubeloupe: v1\ncontrollers: [deployment, replicaset, kubelet, statefulset]";
    let objects = export(&read(&format!("{header}\nsettle: true\nobjects: [{DEPLOYMENT}]")));
    read(&format!(
        "{header}\nsnapshot: {is_snapshot}\nobjects: {objects}\nactions: [{actions}]"
    ))
}

#[test]
fn every_patch_type_rolls_out_a_template_and_a_rollback_restores_it() {
    let container = "{name: c, image: 'c:1', env: [{name: A, value: new}]}";
    for is_snapshot in [false, true] {
        for patch in [
            "type: strategic, spec: {template: {spec: {containers: [{name: c, env: [{name: A, value: new}]}]}}}",
            &format!("spec: {{template: {{spec: {{containers: [{container}]}}}}}}"),
            "type: json, body: [{op: replace, path: /spec/template/spec/containers/0/env/0/value, value: new}]",
        ] {
            let patch = format!("{{at: 10s, patch: {{{WEB}, {patch}}}}}");
            let rollback = format!("{patch}, {{at: 2m, rollback: {{{WEB}}}}}");
            for (actions, value) in [(&patch, "new"), (&rollback, "kept")] {
                let scenario = settled(is_snapshot, actions);
                let [pod] = &final_manifests(&scenario, "Pod")[..] else {
                    panic!("{is_snapshot} {actions}")
                };
                let template = &final_manifests(&scenario, "Deployment")[0]["spec"]["template"];
                for spec in [&pod["spec"], &template["spec"]] {
                    assert_eq!(
                        spec["containers"][0]["env"][0]["value"], value,
                        "{is_snapshot} {actions}"
                    );
                }
                assert_eq!(final_manifests(&scenario, "ReplicaSet").len(), 2);
            }
        }
    }
}

#[test]
fn patch_of_replicas_scales_without_a_rollout() {
    for is_snapshot in [false, true] {
        let scenario = settled(
            is_snapshot,
            &format!("{{patch: {{{WEB}, spec: {{replicas: 3}}}}}}"),
        );
        let count = |kind| final_manifests(&scenario, kind).len();
        assert_eq!((count("Pod"), count("ReplicaSet")), (3, 1));
    }
}

#[test]
fn export_has_the_whole_manifest_unless_it_comes_from_a_dump() {
    let listed = read(&format!("kubeloupe: v1\nobjects: [{DEPLOYMENT}]"));
    let exported = export(&listed);
    assert_eq!(exported[0]["metadata"]["annotations"], json!({ "a": "b" }));
    assert!(exported.to_string().contains("kept"));
    assert_eq!(
        export(&read(&format!("kubeloupe: v1\nobjects: {exported}"))),
        exported
    );
    let text = format!(
        "kubeloupe: v1\ncontrollers: [deployment]\nfiles: [dump]\nactions: [{{patch: {{{WEB}, metadata: {{annotations: {{c: d}}}}}}}}]"
    );
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    let dumped = read_scenario(
        source,
        &mut |_| Ok(exported.to_string().into()),
        Limits::default(),
    )
    .unwrap();
    let patched = &final_manifests(&dumped, "Deployment")[0];
    assert_eq!(patched["metadata"]["annotations"]["c"], "d");
    assert!(!format!("{patched} {}", export(&dumped)).contains("kept"));
}

#[test]
fn secret_keeps_only_its_keys() {
    let secret = |name| {
        format!(
            "{{apiVersion: v1, kind: Secret, data: {{a: hunter2}}, stringData: {{b: 2222222}}, metadata: {{name: {name}, \
             annotations: {{kubectl.kubernetes.io/last-applied-configuration: '{{\"data\":{{\"a\":\"hunter2\"}}}}'}}}}}}"
        )
    };
    let target = "kind: Secret, namespace: default, name: listed";
    let scenario = read(&format!(
        "kubeloupe: v1
objects: [{}]
actions:
- create: {}
- patch: {{{target}, stringData: {{c: hunter2}}}}
- patch: {{{target}, type: json, body: [{{op: add, path: /data/d, value: hunter2}}]}}",
        secret("listed"),
        secret("created")
    ));
    let manifests = final_manifests(&scenario, "Secret");
    assert_eq!(
        manifests[0]["data"],
        json!({ "a": "", "b": "", "c": "", "d": "" })
    );
    let text = format!("{manifests:?} {}", export(&scenario));
    assert!(!text.contains("hunter2") && !text.contains("2222222"), "{text}");
}

#[test]
fn change_without_effect_is_reported_once() {
    let result = run(&format!(
        "kubeloupe: v1
objects: [{DEPLOYMENT}]
actions:
- patch: {{{WEB}, metadata: {{annotations: {{example.com/unread: a}}}}}}
- patch: {{{WEB}, spec: {{replicas: 2}}}}
- patch: {{{WEB}, spec: {{replicas: 3}}}}
- patch: {{{WEB}, status: {{replicas: 3}}}}"
    ));
    let notes = Vec::from_iter(result.notes.iter().filter(|note| note.contains("a Deployment")));
    assert!(
        matches!(notes[..], [stored, ignored] if stored.contains("spec.replicas") && ignored.contains("ignores status")),
        "{notes:?}"
    );
}

#[test]
fn invalid_patches_are_refused() {
    let copies = |from: &str, count| json!(vec![json!({ "op": "copy", "from": from, "path": "/a" }); count]);
    let doublings =
        Value::from_iter((0..30).map(|key| json!({ "op": "copy", "from": "", "path": format!("/{key}") })));
    for (patch, expected) in [
        ("spec: 1".to_owned(), "spec: Invalid value"),
        ("spec: {replicas: x}".to_owned(), "spec.replicas: Invalid value"),
        ("spec: {paused: 1}".to_owned(), "spec.paused: must be"),
        (
            "type: strategic, spec: {template: {spec: {hostNetwork: x}}}".to_owned(),
            "spec.template.spec.hostNetwork",
        ),
        (
            "type: strategic, spec: {template: {spec: {containers: [{image: a}]}}}".to_owned(),
            "merge key: name",
        ),
        ("metadata: {annotations: {a: 1}}".to_owned(), "must be a string"),
        (
            "type: json, body: [{op: replace, path: '', value: 1}]".to_owned(),
            "must be a mapping",
        ),
        (
            format!("type: json, body: {}", copies("/kind", 101)),
            "at most 100",
        ),
        (format!("type: json, body: {doublings}"), "too large"),
    ] {
        let result = run(&format!(
            "kubeloupe: v1\ncontrollers: [deployment]\nobjects: [{DEPLOYMENT}]\nactions: [{{patch: {{{WEB}, {patch}}}}}]"
        ));
        assert!(
            result
                .refused
                .iter()
                .any(|refusal| refusal.message.contains(expected)),
            "{patch}: {:?}",
            result.refused
        );
    }
    let error = read_error(&format!(
        "kubeloupe: v1\nactions: [{{patch: {{{WEB}, body: []}}}}]"
    ));
    assert!(error.to_string().contains("type: json"), "{error}");
}

#[test]
fn update_may_omit_an_immutable_field_but_not_change_it() {
    let claim = |spec| {
        format!(
            "{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: c, namespace: d}}, spec: {{{spec}}}}}"
        )
    };
    let text = |spec| {
        format!(
            "kubeloupe: v1\nobjects: [{}]\nactions: [{{update: {}}}]",
            claim("volumeName: a"),
            claim(spec)
        )
    };
    assert_eq!(run(&text("volumeName: b")).refused[0].code, 422);
    assert_eq!(
        final_manifests(&read(&text("")), "PersistentVolumeClaim")[0]["spec"]["volumeName"],
        "a"
    );
}

#[test]
fn initial_object_can_be_edited_in_its_immutable_fields() {
    let mut scenario = settled(true, "");
    let mut pod = export(&scenario)[2].take();
    let volume = json!({ "name": "data", "persistentVolumeClaim": { "claimName": "data" } });
    apply_patch(
        &mut pod,
        PatchForm::Strategic,
        &json!({ "spec": { "volumes": [volume] } }),
    )
    .unwrap();
    let object = kubeloupe_formats::scenario::internal::read_initial_object(
        &mut scenario.cluster,
        &scenario.config,
        scenario.epoch,
        &pod,
    )
    .unwrap();
    keep(&mut scenario.cluster, [&object], pod.clone());
    scenario.objects[2] = object.into();
    assert_eq!(export(&scenario)[2], pod);
    assert_eq!(
        scenario.world(1).fields(&scenario.objects[2])["spec"]["volumes"][0],
        volume
    );
}
