//! Forecasts for manifests, on the cluster that is assumed for them.

use crate::scheduler::{workload, yaml};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_formats::Source;
use kubeloupe_formats::forecast::internal::Selection;
use kubeloupe_formats::forecast::{Asking, DeletionAnalysis, Forecaster, Preparation};
use kubeloupe_formats::scenario::application::{Application, InputFile};
use kubeloupe_formats::versions::VersionChoice;
use serde_json::{Value, json};

const NAMESPACE: &str = "shop";

fn source(text: &str) -> Source<'_> {
    Source {
        name: "chart.yaml",
        bytes: text.as_bytes(),
    }
}

/// The objects as one file, without namespaces.
fn chart(objects: &[Value]) -> String {
    let documents = objects.iter().cloned().map(|mut object| {
        object["metadata"].as_object_mut().unwrap().remove("namespace");
        object.to_string()
    });
    Vec::from_iter(documents).join("\n---\n")
}

fn prepare(text: &str) -> Option<Forecaster> {
    let mut application = Application::read(&[InputFile::Named(source(text))]).unwrap()?;
    application.set_default_namespace(NAMESPACE);
    let preparation =
        Preparation::of_application(application, &VersionChoice::default(), ControllerSet::all());
    Some(preparation.unwrap()?.finish())
}

fn answer(forecaster: &Forecaster, mut asking: Asking) -> DeletionAnalysis {
    while !asking.advance(forecaster, u64::MAX) {}
    asking.finish(forecaster)
}

fn first_forecast(analysis: &DeletionAnalysis) -> Value {
    analysis.json().parse::<Value>().unwrap()["forecasts"][0].take()
}

fn delete(text: &str, selection: &Selection<'_>) -> Value {
    let forecaster = prepare(text).unwrap();
    let keys = selection.resolve(&forecaster).unwrap();
    first_forecast(&answer(
        &forecaster,
        Asking::of_keys(keys, &[Cascade::Background]),
    ))
}

fn delete_namespace(objects: &[Value]) -> Value {
    let selection = Selection {
        targets: &[format!("ns/{NAMESPACE}")],
        ..Selection::default()
    };
    delete(&chart(objects), &selection)
}

fn delete_file(objects: &[Value], helm_uninstall: bool) -> Value {
    let text = chart(objects);
    let selection = Selection {
        manifests: &[source(&text)],
        helm_uninstall,
        ..Selection::default()
    };
    delete(&text, &selection)
}

fn drain(objects: &[Value]) -> Value {
    let forecaster = prepare(&chart(objects)).unwrap();
    let asking = Asking::of_drains(&forecaster, &["zone-a-01".into()]).unwrap();
    first_forecast(&answer(&forecaster, asking))
}

/// How many objects of this kind the forecast reports.
fn count(forecast: &Value, kind: &str) -> usize {
    let objects = forecast["objects"].as_array().unwrap().iter();
    let refs = objects.map(|object| object["ref"].as_str().unwrap());
    refs.filter(|name| name.starts_with(&format!("{kind} "))).count()
}

#[track_caller]
fn assert_verdict(forecast: &Value, verdict: &str) {
    assert_eq!(
        forecast["summary"]["verdict"], verdict,
        "{:#}",
        forecast["summary"]
    );
}

fn database() -> Value {
    let mut set = workload("StatefulSet", "db", 3, "");
    set["spec"]["volumeClaimTemplates"] = yaml(
        "[{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]",
    );
    set
}

fn hook(event: &str) -> Value {
    let pod = yaml("{restartPolicy: Never, serviceAccountName: web, containers: [{name: c, image: tool}]}");
    json!({
        "apiVersion": "batch/v1", "kind": "Job",
        "metadata": { "name": event, "annotations": { "helm.sh/hook": event } },
        "spec": { "template": { "spec": pod } },
    })
}

#[test]
fn deleting_the_namespace_destroys_the_volumes_of_a_stateful_set() {
    let forecast = delete_namespace(&[database()]);
    assert_verdict(&forecast, "harmful");
    assert_eq!(
        [count(&forecast, "Pod"), count(&forecast, "PersistentVolume")],
        [3, 3]
    );
}

#[test]
fn uninstalling_keeps_them() {
    let forecast = delete_file(&[database()], true);
    assert_verdict(&forecast, "no-harm-found");
    assert_eq!(
        [count(&forecast, "Pod"), count(&forecast, "PersistentVolume")],
        [3, 0]
    );
}

#[test]
fn hooks_are_no_victims() {
    let objects = [
        workload("Deployment", "web", 2, "serviceAccountName: web"),
        yaml("{apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}"),
        hook("pre-delete"),
        hook("post-install"),
    ];
    for helm_uninstall in [true, false] {
        let forecast = delete_file(&objects, helm_uninstall);
        assert_verdict(&forecast, "no-harm-found");
        assert_eq!([count(&forecast, "Job"), count(&forecast, "Pod")], [0, 2]);
    }
}

#[test]
fn assumed_secret_is_no_loss() {
    let spec = "containers: [{envFrom: [{secretRef: {name: token}}]}]";
    let forecast = delete_namespace(&[workload("Deployment", "web", 2, spec)]);
    assert_verdict(&forecast, "no-harm-found");
    assert_eq!(count(&forecast, "Secret"), 0);
}

#[test]
fn data_of_an_assumed_claim_or_volume_is_only_at_risk() {
    let web = workload(
        "Deployment",
        "web",
        1,
        "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]",
    );
    let bound_claim = yaml(
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {volumeName: old, storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
    );
    for objects in [&[web.clone()][..], &[web, bound_claim]] {
        let forecast = delete_namespace(objects);
        assert_verdict(&forecast, "cannot-tell");
        assert_eq!(count(&forecast, "PersistentVolume"), 0);
        assert!(
            forecast.to_string().contains("possible-data-loss"),
            "{forecast:#}"
        );
    }
}

#[test]
fn budget_decides_whether_a_drain_ends() {
    for (min_available, verdict) in [(11, "no-harm-found"), (12, "harmful")] {
        let budget = yaml(&format!(
            "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: web}}, spec: {{minAvailable: {min_available}, selector: {{matchLabels: {{app: web}}}}}}}}"
        ));
        assert_verdict(&drain(&[workload("Deployment", "web", 12, ""), budget]), verdict);
    }
}

#[test]
fn drain_needs_no_budget() {
    let forecast = drain(&[workload("Deployment", "web", 12, "")]);
    assert_verdict(&forecast, "no-harm-found");
    assert!(count(&forecast, "Pod") > 0);
}

#[test]
fn drain_is_open_if_it_interrupts_a_webhook_that_fails_closed() {
    let service = yaml(
        "{apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {selector: {app: hook}, ports: [{port: 443}]}}",
    );
    for (replicas, policy, verdict) in [
        (1, "Fail", "cannot-tell"),
        (1, "Ignore", "no-harm-found"),
        (12, "Fail", "no-harm-found"),
    ] {
        let webhook = yaml(&format!(
            "{{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {{name: hook}}, webhooks: [{{name: hook.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: {policy}, clientConfig: {{service: {{name: hook, namespace: {NAMESPACE}}}}}, rules: [{{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}}]}}]}}"
        ));
        let objects = [
            workload("Deployment", "hook", replicas, ""),
            service.clone(),
            webhook,
        ];
        assert_verdict(&drain(&objects), verdict);
    }
}

#[test]
fn drain_is_open_if_an_operator_may_have_pods() {
    for (kind, verdict) in [("Prometheus", "cannot-tell"), ("ServiceMonitor", "no-harm-found")] {
        let resource =
            json!({ "apiVersion": "monitoring.coreos.com/v1", "kind": kind, "metadata": { "name": "main" } });
        assert_verdict(&drain(&[workload("Deployment", "web", 2, ""), resource]), verdict);
    }
}

#[test]
fn workload_that_was_skipped_leaves_the_verdict_open() {
    let mut broken = workload("Deployment", "api", 1, "");
    broken["spec"]["replicas"] = "many".into();
    assert_verdict(
        &delete_namespace(&[workload("Deployment", "web", 1, ""), broken]),
        "cannot-tell",
    );
}

#[test]
fn objects_with_owners_are_a_dump() {
    let mut pod = workload("Pod", "web", 1, "");
    pod["metadata"]["ownerReferences"] = yaml("[{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: a}]");
    assert!(prepare(&chart(&[pod])).is_none());
}
