//! What a forecast predicts once operators have removed their finalizers (`ifFinalized`), and deletions that make API
//! discovery fail.

use super::*;

#[test]
fn deleting_an_application_set_deletes_its_workloads() {
    let dump = load_case("71-applicationset-takes-the-workloads");
    let background_forecast = forecast(&dump, "applicationset/stores");
    assert_eq!(background_forecast["counts"], json!({ "deleted": 1, "stuck": 1 }));
    assert_eq!(
        refs_with_outcome(&background_forecast["ifFinalized"], "deleted"),
        [
            "Application argocd/store-north",
            "ConfigMap north/prices",
            "Deployment north/till",
            "Pod north/till-6c7d9-k2x4p",
            "ReplicaSet north/till-6c7d9"
        ]
    );
    assert_eq!(background_forecast["warnings"], json!([]));
    assert_eq!(
        forecast_with(&dump, "applicationset/stores", Cascade::Orphan)["ifFinalized"],
        json!([])
    );
    assert_mentions(
        &forecast(&dump, "ns/argocd")["warnings"],
        "argocd-application-controller",
    );
}

#[test]
fn deleting_a_crossplane_provider_leaves_its_resources_stuck() {
    let forecast = forecast(
        &load_case("72-forecast-stops-at-a-working-finalizer"),
        "provider/provider-queue",
    );
    assert_eq!(refs_with_outcome(&forecast["ifFinalized"], "deleted").len(), 4);
    assert_eq!(
        refs_with_outcome(&forecast["ifFinalized"], "stuck"),
        ["CustomResourceDefinition queues.mq.example.com", "Queue orders"]
    );
    assert_mentions(
        &forecast["warnings"][0],
        "Deployment crossplane-system/provider-queue-3fa9",
    );
}

#[test]
fn deleting_a_node_pool_deletes_its_nodes_and_their_pods() {
    let forecast = forecast(&load_case("73-nodepool-takes-its-nodes"), "nodepool/burst");
    assert_eq!(
        refs_with_outcome(&forecast["ifFinalized"], "deleted"),
        [
            "Node burst-1",
            "NodeClaim burst-h7q2m",
            "Pod shop/search-6c7d9-k2x4p"
        ]
    );
}

#[test]
fn discovery_fails_while_an_api_service_has_no_backend() {
    let dump = load_case("77-namespace-holds-its-own-api-server");
    let namespace_forecast = forecast(&dump, "ns/certs");
    assert_eq!(
        refs_with_outcome(&namespace_forecast["objects"], "stuck"),
        ["Namespace certs"]
    );
    assert_eq!(
        refs_with_outcome(&namespace_forecast["objects"], "deleted").len(),
        4
    );
    for target in ["ns/certs", "svc/certs-hook", "deploy/certs-hook"] {
        assert_mentions(
            &forecast(&dump, target)["warnings"],
            "v1beta1.admission.certs.example.com",
        );
    }
    let api_service_forecast = forecast(
        &load_case("77-namespace-holds-its-own-api-server.after"),
        "apiservice/v1beta1.admission.certs.example.com",
    );
    assert_eq!(api_service_forecast["counts"], json!({ "deleted": 2 }));
}

#[test]
fn argo_cd_and_flux_honour_prune_and_orphan_settings() {
    let argo = (
        "argoproj.io/v1alpha1",
        "Application",
        "resources-finalizer.argocd.argoproj.io/background",
    );
    let flux = (
        "kustomize.toolkit.fluxcd.io/v1",
        "Kustomization",
        "finalizers.fluxcd.io",
    );
    let helm = ("helm.toolkit.fluxcd.io/v2", "HelmRelease", "finalizers.fluxcd.io");
    for ((api_version, kind, finalizer), spec, annotations, is_deleted) in [
        (argo, "", "", true),
        ((argo.0, argo.1, "example.com/other"), "", "", false),
        (argo, "destination: {name: other}", "", false),
        (argo, "", "argocd.argoproj.io/sync-options: Prune=false", true),
        (
            argo,
            "",
            "argocd.argoproj.io/sync-options: 'Prune=false, Delete=false'",
            false,
        ),
        (argo, "syncPolicy: {syncOptions: [Delete=false]}", "", false),
        (flux, "prune: true", "", true),
        (flux, "prune: false", "", false),
        (flux, "prune: false, deletionPolicy: Delete", "", true),
        (flux, "prune: true, deletionPolicy: Orphan", "", false),
        (flux, "prune: true, suspend: true", "", false),
        (
            flux,
            "prune: true, kubeConfig: {secretRef: {name: other}}",
            "",
            false,
        ),
        (
            flux,
            "prune: true",
            "kustomize.toolkit.fluxcd.io/prune: disabled",
            false,
        ),
        (helm, "", "", true),
        (helm, "", "helm.sh/resource-policy: keep", false),
    ] {
        let yaml = format!(
            "apiVersion: {api_version}
kind: {kind}
metadata: {{name: app, namespace: ops, finalizers: [{finalizer}]}}
spec: {{{spec}}}
status:
  resources: [{{kind: ConfigMap, namespace: shop, name: prices}}]
  inventory: {{entries: [{{id: shop_prices__ConfigMap}}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{name: prices, namespace: shop, annotations: {{{annotations}}}, labels: {{
  kustomize.toolkit.fluxcd.io/name: app, kustomize.toolkit.fluxcd.io/namespace: ops}}}}"
        );
        let forecast = forecast(&load_dump(yaml.as_bytes()), &format!("{kind}/app"));
        assert_eq!(
            refs_with_outcome(&forecast["ifFinalized"], "deleted").len(),
            1 + usize::from(is_deleted),
            "{yaml}"
        );
    }
}
