//! What Argo CD, Flux and Helm delete. The expected values follow the upstream functions cited in
//! `core/src/controllers/operators`.

use super::*;
use kubeloupe_formats::text::Lang;

const CLAIM: &str = "PersistentVolumeClaim shop/data";
const VOLUME: &str = "PersistentVolume disk";

/// Reads a file of `tests/forecasts/gitops`, after replacing the first occurrence of each `(old, new)` pair in `edits`.
fn gitops_dump(name: &str, edits: &[(&str, &str)]) -> Forecaster {
    let mut text = String::from_utf8(read_data(&format!("forecasts/gitops/{name}.yaml"))).expect("UTF-8");
    for (old, new) in edits {
        assert!(text.contains(old), "{name} lacks {old}");
        text = text.replacen(old, new, 1);
    }
    load_dump(text.as_bytes())
}

/// Returns two lists: the volumes that are destroyed once operators have removed their finalizers, and the claims whose
/// data may be lost.
fn data_loss(forecast: &Value) -> Value {
    let summary = &forecast["summary"];
    json!([
        summary["ifFinalized"]["volumesDestroyed"],
        summary["claimsAtRisk"]
    ])
}

#[test]
fn helm_keep_annotation_added_with_kubectl_puts_the_claim_at_risk() {
    let dump = gitops_dump("helm-keep-added-by-hand", &[]);
    let result = forecast(&dump, "helmrelease/db");
    assert_eq!(data_loss(&result), json!([[], [CLAIM]]));
    assert_mentions(&result["warnings"], "Helm did not set it");
    assert!(analyse_deletion(&dump, "helmrelease/db", &[Cascade::Background]).loses_data());

    let retain_dump = gitops_dump("helm-keep-added-by-hand", &[("Policy: Delete", "Policy: Retain")]);
    assert_eq!(
        data_loss(&forecast(&retain_dump, "helmrelease/db")),
        json!([[], []])
    );
}

#[test]
fn managed_fields_are_read_in_a_yaml_list_and_survive_an_export() {
    let text = String::from_utf8(read_data("forecasts/gitops/helm-keep-added-by-hand.yaml")).expect("UTF-8");
    let items = text
        .split("---\n")
        .map(|item| format!("- {}\n", item.trim().replace('\n', "\n  ")));
    let list = format!(
        "apiVersion: v1\nitems:\n{}kind: List\n",
        items.collect::<String>()
    );
    let dump = load_dump(list.as_bytes());
    let export = dump
        .objects()
        .map(|object| kubeloupe_formats::wire::object_json(dump.cluster(), dump.epoch(), &[], object));
    let exported_dump = load_dump(Value::from_iter(export).to_string().as_bytes());
    for dump in [&dump, &exported_dump] {
        assert_eq!(data_loss(&forecast(dump, "helmrelease/db")), json!([[], [CLAIM]]));
    }
}

#[test]
fn helm_policy_is_assumed_to_be_from_the_chart_unless_another_manager_set_it() {
    for edit in [
        ("kubectl-annotate", "helm-controller"),
        ("managedFields", "other"),
    ] {
        let result = forecast(&gitops_dump("helm-keep-added-by-hand", &[edit]), "helmrelease/db");
        assert_eq!(data_loss(&result), json!([[], []]));
        assert_eq!(result["warnings"], json!([]));
        assert_mentions(&result["assumptions"], "helm get manifest");
    }
}

#[test]
fn helm_keeps_the_crds_of_the_crds_directory() {
    let result = forecast(&gitops_dump("helm-crds-directory", &[]), "helmrelease/db");
    assert_eq!(
        refs_with_outcome(&result["ifFinalized"], "deleted"),
        ["HelmRelease shop/db"]
    );
    let helm_label_edits = [(
        "labels: {helm",
        "labels: {app.kubernetes.io/managed-by: Helm, helm",
    )];
    let result = forecast(
        &gitops_dump("helm-crds-directory", &helm_label_edits),
        "helmrelease/db",
    );
    assert_eq!(data_loss(&result), json!([[VOLUME], []]));
}

#[test]
fn delete_option_of_an_application_needs_argo_cd_3_4() {
    let name = "argo-app-level-delete-false";
    let result = forecast(&gitops_dump(name, &[]), "application/shop");
    assert_eq!(data_loss(&result), json!([[], []]));
    assert_mentions(&result["assumptions"], "3.4 or later");
    for (version, destroyed_volumes) in [("v3.3.14", json!([VOLUME])), ("v3.10.0", json!([]))] {
        let controller = format!(
            "---\n{{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: c, namespace: argocd, labels: \
             {{app.kubernetes.io/name: argocd-application-controller, app.kubernetes.io/version: {version}}}}}}}\n---\n"
        );
        let result = forecast(&gitops_dump(name, &[("---\n", &controller)]), "application/shop");
        assert_eq!(data_loss(&result), json!([destroyed_volumes, []]));
        assert!(!result["assumptions"].to_string().contains("3.4"));
    }
}

#[test]
fn application_set_with_the_create_update_policy_orphans_its_applications() {
    let dump = gitops_dump("appset-create-update", &[]);
    let result = forecast(&dump, "applicationset/all");
    assert_eq!(
        refs_with_outcome(&result["ifFinalized"], "orphaned"),
        ["Application argocd/shop"]
    );
    assert_eq!(
        refs_with_outcome(&result["ifFinalized"], "deleted"),
        ["ApplicationSet argocd/all"]
    );
    assert_mentions(&result["assumptions"], "--policy");

    let foreground = forecast_with(&dump, "applicationset/all", Cascade::Foreground);
    assert_eq!(data_loss(&foreground), json!([[VOLUME], []]));
    for edit in [
        ("create-update", "sync"),
        (", finalizers: [resources-finalizer.argocd.argoproj.io]", ""),
    ] {
        let result = forecast(
            &gitops_dump("appset-create-update", &[edit]),
            "applicationset/all",
        );
        assert_eq!(data_loss(&result), json!([[VOLUME], []]), "{edit:?}");
    }
}

#[test]
fn application_waits_for_approval_or_for_its_project() {
    for (name, cause) in [
        ("argo-delete-confirm", "Delete=confirm"),
        ("argo-project-missing", "AppProject"),
    ] {
        let result = forecast(&gitops_dump(name, &[]), "application/shop");
        assert_eq!(
            refs_with_outcome(&result["objects"], "stuck"),
            ["Application argocd/shop"]
        );
        assert_eq!(result["ifFinalized"], json!([]));
        assert_eq!(data_loss(&result), json!([[], [CLAIM]]));
        assert_mentions(&result["warnings"], cause);
        assert_mentions(&result["warnings"], &format!("then deletes {CLAIM}"));
    }
}

#[test]
fn deletion_approval_counts_only_if_the_application_is_already_terminating() {
    let approval = "uid: app\n  annotations: {argocd.argoproj.io/deletion-approved: '2026-01-01T00:05:00Z'}";
    let approved_before_deletion = gitops_dump("argo-delete-confirm", &[("uid: app", approval)]);
    assert_eq!(
        data_loss(&forecast(&approved_before_deletion, "application/shop")),
        json!([[], [CLAIM]])
    );

    let terminating_with_approval = format!("{approval}\n  deletionTimestamp: '2026-01-01T00:00:00Z'");
    let clock_edit = ("uid: pod", "uid: pod, creationTimestamp: '2026-01-01T00:06:00Z'");
    let approved_after_deletion = gitops_dump(
        "argo-delete-confirm",
        &[("uid: app", &terminating_with_approval), clock_edit],
    );
    assert_eq!(
        data_loss(&forecast(&approved_after_deletion, "application/shop")),
        json!([[VOLUME], []])
    );
}

#[test]
fn claims_in_a_namespace_that_awaits_approval_are_at_risk() {
    let edits = [
        (
            "PersistentVolumeClaim, namespace: shop, name: data",
            "Namespace, name: shop",
        ),
        ("argocd.argoproj.io/tracking-id", "other"),
    ];
    let result = forecast(&gitops_dump("argo-delete-confirm", &edits), "application/shop");
    assert_eq!(data_loss(&result), json!([[], [CLAIM]]));
}

#[test]
fn project_waits_for_its_applications() {
    let project = "name: team, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]";
    let dump = gitops_dump(
        "argo-project-missing",
        &[("name: default, namespace: argocd", project)],
    );
    let project_only = forecast(&dump, "appproject/team");
    assert_eq!(project_only["ifFinalized"], json!([]));
    assert_mentions(&project_only["warnings"], "belong to it: Application argocd/shop");

    let with_application = forecast(&dump, "appproject/team application/shop");
    assert_eq!(
        refs_with_outcome(&with_application["ifFinalized"], "deleted"),
        ["AppProject argocd/team", "Application argocd/shop", VOLUME, CLAIM]
    );
    assert_eq!(with_application["warnings"], json!([]));
}

#[test]
fn argo_cd_deletes_what_it_tracks() {
    let tracked_by_application = ("storage:/", "shop:/");
    let not_in_status = ("resources: [", "other: [");
    let with_owner = (
        "labels: {}",
        "ownerReferences: [{apiVersion: v1, kind: Pod, name: other, uid: pod}]",
    );
    let other_controller_namespace = ("status:\n", "status:\n  controllerNamespace: other\n");
    for (edits, is_destroyed) in [
        (&[][..], false),
        (&[tracked_by_application], true),
        (&[tracked_by_application, not_in_status], true),
        (&[tracked_by_application, with_owner], false),
        (&[tracked_by_application, other_controller_namespace], false),
        (
            &[("storage:/", "argocd_shop:/"), other_controller_namespace],
            true,
        ),
    ] {
        let result = forecast(&gitops_dump("argo-tracked-by-another", edits), "application/shop");
        let volumes = Vec::from_iter(is_destroyed.then_some(VOLUME));
        assert_eq!(data_loss(&result), json!([volumes, []]), "{edits:?}");
        assert!(refs_with_outcome(&result["ifFinalized"], "deleted").contains(&"Application argocd/shop"));
    }
}

#[test]
fn flux_does_not_prune_without_its_service_account() {
    let to_helm_release = (
        "kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization",
        "helm.toolkit.fluxcd.io/v2\nkind: HelmRelease",
    );
    for (edits, target) in [
        (&[][..], "kustomization/shop"),
        (&[to_helm_release], "helmrelease/shop"),
    ] {
        let result = forecast(&gitops_dump("flux-account-missing", edits), target);
        assert_eq!(data_loss(&result), json!([[], []]));
        assert_eq!(refs_with_outcome(&result["ifFinalized"], "deleted").len(), 1);
        assert_mentions(&result["warnings"], &format!("leaves {CLAIM} in place"));
    }

    let dump = gitops_dump("flux-account-missing", &[("name: default", "name: deployer")]);
    assert_eq!(
        data_loss(&forecast(&dump, "kustomization/shop")),
        json!([[VOLUME], []])
    );
    let namespace_forecast = forecast(&dump, "ns/ops");
    assert_eq!(data_loss(&namespace_forecast), json!([[], [CLAIM]]));
    assert_mentions(&namespace_forecast["warnings"], "If Flux acts before");
}

#[test]
fn object_with_a_remaining_owner_is_not_reported_as_orphaned() {
    let owner = |name: &str| json!({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name});
    let objects = [
        ("a", vec![]),
        ("b", vec![]),
        ("shared", vec![owner("a"), owner("b")]),
        ("own", vec![owner("a")]),
    ]
    .map(|(name, owners)| {
        json!({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": name, "namespace": "shop", "uid": name, "ownerReferences": owners}})
    });
    let dump = load_dump(json!(objects).to_string().as_bytes());
    for (targets, cascade, orphaned_count, still_owned_count) in [
        ("cm/a", Cascade::Background, 0, 1),
        ("cm/a", Cascade::Orphan, 1, 1),
        ("cm/a cm/b", Cascade::Orphan, 2, 0),
    ] {
        let text = analyse_deletion(&dump, targets, &[cascade]).text(Lang::En);
        assert_eq!(text.matches(": orphaned").count(), orphaned_count, "{text}");
        assert_eq!(text.contains("Objects orphaned"), orphaned_count > 0, "{text}");
        assert_eq!(
            text.matches("shared: loses one of its owners").count(),
            still_owned_count,
            "{text}"
        );
        assert_eq!(
            text.matches("lose one of their owners: 1").count(),
            still_owned_count,
            "{text}"
        );
        assert_eq!(
            forecast_with(&dump, targets, cascade)["summary"]["orphaned"],
            orphaned_count + still_owned_count
        );
    }
}

#[test]
fn namespace_known_only_from_the_flux_inventory_is_at_risk() {
    let dump = load_dump(
        b"apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system, uid: k, finalizers: [finalizers.fluxcd.io]}
spec: {prune: true}
status: {inventory: {entries: [{id: _app__Namespace, v: v1}]}}",
    );
    let target = "kustomization/shop";
    assert_eq!(
        data_loss(&forecast(&dump, target)),
        json!([[], ["Namespace app"]])
    );
    let report = analyse_deletion(&dump, target, &[Cascade::Background]).text(Lang::En);
    assert!(report.contains("Volumes at risk: 1 (Namespace app)"), "{report}");
}

#[test]
fn marked_objects_show_that_a_named_destination_is_this_cluster() {
    let annotation =
        r#"annotations: {argocd.argoproj.io/tracking-id: "shop:/PersistentVolumeClaim:shop/data"}"#;
    for (edits, is_destroyed) in [
        (&[][..], true),
        (&[("name: prod", "server: 'https://prod.example.com'")], true),
        (
            &[(annotation, "labels: {app.kubernetes.io/instance: shop}")],
            true,
        ),
        (
            &[(annotation, "labels: {app.kubernetes.io/instance: other}")],
            false,
        ),
        (&[("shop:/", "other:/")], false),
    ] {
        let result = forecast(&gitops_dump("argo-named-destination", edits), "application/shop");
        let volumes = Vec::from_iter(is_destroyed.then_some(VOLUME));
        assert_eq!(data_loss(&result), json!([volumes, []]), "{edits:?}");
    }
}

#[test]
fn application_deletes_nothing_while_a_tracked_object_is_terminating() {
    let name = "argo-terminating-resource";
    let kept = (
        "ConfigMap:shop/old\"",
        "ConfigMap:shop/old\", argocd.argoproj.io/sync-options: Delete=false",
    );
    let hours_later = ("uid: pod", "uid: pod, creationTimestamp: '2026-01-01T05:00:00Z'");
    for edits in [&[][..], &[hours_later], &[hours_later, kept]] {
        let result = forecast(&gitops_dump(name, edits), "application/shop");
        assert_eq!(data_loss(&result), json!([[], [CLAIM]]), "{edits:?}");
        assert!(refs_with_outcome(&result["objects"], "stuck").contains(&"Application argocd/shop"));
        assert_mentions(
            &result["warnings"],
            &format!("already terminating are gone. Argo CD then deletes {CLAIM}"),
        );
    }
    let tracked_by_another = gitops_dump(name, &[("shop:/ConfigMap", "other:/ConfigMap")]);
    assert_eq!(
        data_loss(&forecast(&tracked_by_another, "application/shop")),
        json!([[VOLUME], []])
    );
}

#[test]
fn flux_keeps_an_object_without_its_labels() {
    let result = forecast(&gitops_dump("flux-unlabelled", &[]), "kustomization/shop");
    assert_eq!(data_loss(&result), json!([[], []]));
    assert_eq!(
        refs_with_outcome(&result["ifFinalized"], "deleted"),
        ["Kustomization ops/shop"]
    );
}

#[test]
fn application_with_disabled_automation_does_not_self_heal() {
    for (setting, self_heals) in [("enabled: false, ", false), ("enabled: true, ", true), ("", true)] {
        let dump = gitops_dump("argo-automation-disabled", &[("enabled: false, ", setting)]);
        let report = analyse_deletion(&dump, "pvc/data", &[Cascade::Background]).text(Lang::En);
        assert_eq!(report.contains("Argo CD"), self_heals, "{report}");
    }
}
