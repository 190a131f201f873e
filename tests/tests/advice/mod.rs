//! Root causes and advice for dumps. Every diagnosis made here is also checked by the `invariants` module.

mod admission;
mod causes;
mod false_alarms;
mod invariants;
mod nodes;
mod operators;
mod partial_dumps;
mod random;
mod side_effects;

use crate::support::read_data;
use kubeloupe_core::analyse::diagnosis::Coverage;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::Time;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::internal::{DiagnosisOptions, DiagnosisRun, FullReport};
use kubeloupe_formats::dump::{Epoch, Options};
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

fn load_dump(bytes: &[u8]) -> Forecaster {
    let config = Config::for_snapshot(ControllerSet::all());
    Forecaster::read(&[Source { name: "dump", bytes }], config, &Options::default())
        .expect("the dump is valid")
}

fn read_dump(path: &str) -> Forecaster {
    load_dump(&read_data(path))
}

fn diagnose_dump(dump: &Forecaster, namespace: Option<&str>) -> FullReport {
    let mut options = DiagnosisOptions::new(Coverage::Dump, Some(dump.epoch()));
    options.namespace = namespace.map(str::to_owned);
    let findings = DiagnosisRun::new(dump.start_baseline(), options).finish();
    invariants::check(dump, &findings);
    findings.full_report(Lang::En)
}

/// Diagnoses a file in `tests/diagnosis/inputs`.
fn diagnose_input(name: &str) -> FullReport {
    diagnose_dump(&read_dump(&format!("diagnosis/inputs/{name}")), None)
}

/// Like [`diagnose_input`], but first replaces every occurrence of `old` in the file with `new`.
fn diagnose_input_with(name: &str, old: &str, new: &str) -> FullReport {
    let text = String::from_utf8(read_data(&format!("diagnosis/inputs/{name}"))).expect("UTF-8");
    assert!(text.contains(old), "{name} lacks {old:?}");
    diagnose_dump(&load_dump(text.replace(old, new).as_bytes()), None)
}

/// Loads the objects as a dump, with an added Lease whose `renewTime` sets the current time.
fn build_dump(objects: impl IntoIterator<Item = Value>) -> Forecaster {
    let lease = object(
        "coordination.k8s.io/v1 Lease kube-system/clock",
        [json!({"spec": {"renewTime": timestamp_ago(0)}})],
    );
    let items: Vec<Value> = objects.into_iter().chain([lease]).collect();
    load_dump(
        json!({"apiVersion": "v1", "kind": "List", "items": items})
            .to_string()
            .as_bytes(),
    )
}

fn diagnose(objects: impl IntoIterator<Item = Value>) -> FullReport {
    diagnose_dump(&build_dump(objects), None)
}

fn timestamp_ago(seconds: i64) -> String {
    Epoch::DEFAULT.timestamp(Time::from_secs(-seconds))
}

/// Builds the object that `id` names as `APIVERSION KIND [NAMESPACE/]NAME`, and merges each of `extra_fields` into it.
fn object(id: &str, extra_fields: impl IntoIterator<Item = Value>) -> Value {
    let tokens: Vec<&str> = id.split(' ').collect();
    let (namespace, name) = tokens[2].split_once('/').unwrap_or(("", tokens[2]));
    let metadata =
        json!({"name": name, "namespace": namespace, "uid": format!("{}-{namespace}-{name}", tokens[1])});
    let mut object = json!({"apiVersion": tokens[0], "kind": tokens[1], "metadata": metadata});
    extra_fields
        .into_iter()
        .for_each(|fields| merge_fields(&mut object, &fields));
    object
}

/// The metadata of an object whose `deletionTimestamp` is `seconds` in the past.
fn deleted_ago(seconds: i64, finalizers: &[&str]) -> Value {
    json!({"metadata": {"deletionTimestamp": timestamp_ago(seconds), "finalizers": finalizers}})
}

fn owned_by(owner: &Value) -> Value {
    let reference = json!({"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"],
        "uid": owner["metadata"]["uid"], "blockOwnerDeletion": true, "controller": true});
    json!({"metadata": {"ownerReferences": [reference]}})
}

/// The fields of a pod that runs on `node` and mounts the PersistentVolumeClaim `claim`.
fn running_pod_fields(node: &str, claim: &str) -> Value {
    let volume = json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}});
    json!({"spec": {"nodeName": node, "volumes": [volume]}, "status": {"phase": "Running"}})
}

/// A PersistentVolumeClaim in namespace `a` with the extra fields `claim_fields`, and its PersistentVolume of the same
/// name.
fn claim_and_volume(name: &str, reclaim_policy: &str, claim_fields: Value) -> [Value; 2] {
    let binding_fields =
        json!({"metadata": {"finalizers": ["kubernetes.io/pvc-protection"]}, "spec": {"volumeName": name}});
    let claim = object(
        &format!("v1 PersistentVolumeClaim a/{name}"),
        [claim_fields, binding_fields],
    );
    let spec = json!({"claimRef": claim["metadata"], "persistentVolumeReclaimPolicy": reclaim_policy});
    let fields = json!({"metadata": {"finalizers": ["kubernetes.io/pv-protection"]}, "spec": spec, "status": {"phase": "Bound"}});
    [claim, object(&format!("v1 PersistentVolume {name}"), [fields])]
}

fn node(name: &str, ready_status: &str, zone: &str) -> Value {
    let status = json!({"conditions": [{"type": "Ready", "status": ready_status, "lastTransitionTime": timestamp_ago(3600)}]});
    object(
        &format!("v1 Node {name}"),
        [json!({"metadata": {"labels": {"topology.kubernetes.io/zone": zone}}, "status": status})],
    )
}

/// A webhook on ConfigMaps whose Service is missing, with `overrides` merged in. The second object is an unrelated
/// Service, which shows that the dump includes Services.
fn unreachable_webhook(overrides: &Value) -> [Value; 2] {
    let rule =
        json!({"apiGroups": [""], "apiVersions": ["*"], "resources": ["configmaps"], "operations": ["*"]});
    let service = json!({"namespace": "hooks", "name": "gone"});
    let mut webhook =
        json!({"name": "check.example.com", "clientConfig": {"service": service}, "rules": [rule]});
    merge_fields(&mut webhook, overrides);
    let id = "admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration check";
    [
        object(id, [json!({"webhooks": [webhook]})]),
        object("v1 Service default/kubernetes", []),
    ]
}

fn cause_ids(report: &FullReport) -> Vec<&str> {
    report.causes.iter().map(|cause| cause.id).collect()
}

fn outcomes(report: &FullReport) -> Vec<&str> {
    report
        .report
        .findings
        .iter()
        .map(|finding| finding.outcome)
        .collect()
}

/// Every command that changes the cluster. The first step of each cause is skipped, because it only reads.
fn mutating_commands(report: &FullReport) -> Vec<&String> {
    report
        .causes
        .iter()
        .flat_map(|cause| &cause.steps[1..])
        .flat_map(|step| &step.commands)
        .collect()
}

#[track_caller]
fn assert_contains(text: &str, substring: &str) {
    assert!(text.contains(substring), "`{substring}` is not in: {text}");
}
