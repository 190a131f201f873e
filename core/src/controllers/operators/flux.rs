//! How Flux finalizes a Kustomization (`finalize` in kustomize-controller) and a HelmRelease
//! (`reconcileReleaseDeletion` in helm-controller, and Helm's `deleteRelease`).

use super::{HELM_POLICY_ANNOTATION, Inventory, RetentionReason};
use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str};
use crate::model::Policy;
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

pub(super) const KUSTOMIZATION: GroupKind = ("kustomize.toolkit.fluxcd.io", "Kustomization");
pub(super) const HELM_RELEASE: GroupKind = ("helm.toolkit.fluxcd.io", "HelmRelease");

/// The labels or annotations that keep a Kustomization from pruning an object.
pub(super) const EXCLUSIONS: [(&str, &str); 3] = [
    ("kustomize.toolkit.fluxcd.io/prune", "disabled"),
    ("kustomize.toolkit.fluxcd.io/reconcile", "disabled"),
    ("kustomize.toolkit.fluxcd.io/ssa", "ignore"),
];

/// The fields that this module reads from both a Kustomization and a HelmRelease. The suffix `!` reads only whether the
/// field is present.
pub(super) const READS: &[&str] = &[
    "spec.suspend",
    "spec.kubeConfig!",
    "spec.serviceAccountName",
    "status.inventory.entries.id",
];

/// The [`Inventory`] of objects that Flux deletes when it finalizes `object`, or `None` if Flux leaves the managed
/// resources in place.
pub(super) fn inventory<'a>(cx: &mut ReconcileContext<'a>, object: &Object) -> Option<Inventory<'a>> {
    if !cx.has_finalizer(object, "finalizers.fluxcd.io") {
        return None;
    }
    let fields = cx.fields(object);
    let spec = &fields["spec"];
    let policy = propagation_policy(cx, object, spec)?;
    if spec["kubeConfig"].is_object() {
        return Some(Inventory::empty(policy, true));
    }
    let entries = json_array(&fields["status"]["inventory"]["entries"]).iter();
    let entries: Vec<_> = entries
        .map(|entry| parse_entry_id(cx, json_str(&entry["id"])))
        .collect();
    let mut inventory = Inventory::from_entries(cx, object, policy, &entries);
    if cx.is_kind(object.kind, HELM_RELEASE) {
        if entries.is_empty() {
            // Without an inventory, the labels that helm-controller adds identify the release's objects.
            inventory.objects.extend(cx.objects().filter(|managed_object| {
                managed_object.meta.owner_references.is_empty()
                    && owner_labels_match(cx, managed_object, object) == Some(true)
                    && cx.is_from_snapshot(managed_object)
            }));
        }
        exempt_from_uninstall(cx, &mut inventory);
    } else {
        // Flux deletes only the objects that have the Kustomization's labels (`Inclusions` in `deleteObjects`).
        inventory.objects.retain(|managed_object| {
            !is_excluded(cx, managed_object) && owner_labels_match(cx, managed_object, object) == Some(true)
        });
    }
    if let Some(retention_reason) = missing_account_reason(cx, object, json_str(&spec["serviceAccountName"]))
    {
        inventory.keep_because(retention_reason, &mut |_| true);
    }
    Some(inventory)
}

/// The propagation policy with which the inventory is deleted; `None` if it is left in place.
fn propagation_policy(cx: &ReconcileContext<'_>, object: &Object, spec: &Value) -> Option<Policy> {
    if spec["suspend"] == true {
        return None;
    }
    if cx.is_kind(object.kind, HELM_RELEASE) {
        return Some(match json_str(&spec["uninstall"]["deletionPropagation"]) {
            "orphan" => Policy::Orphan,
            "foreground" => Policy::Foreground,
            _ => Policy::Background,
        });
    }
    let prunes = match json_str(&spec["deletionPolicy"]) {
        "" | "MirrorPrune" => spec["prune"] == true || spec.is_null(),
        policy => policy != "Orphan",
    };
    (prunes && cx.is_kind(object.kind, KUSTOMIZATION)).then_some(Policy::Background)
}

/// Parses the id of an inventory entry: `namespace_name_group_kind`, with `__` for a colon in the name.
fn parse_entry_id(cx: &mut ReconcileContext<'_>, id: &str) -> Option<ObjectKey> {
    let (namespace, rest) = id.split_once('_')?;
    let (rest, kind) = rest.rsplit_once('_')?;
    let (name, group) = rest.rsplit_once('_')?;
    let namespace = cx.intern(namespace);
    cx.key_named((group, kind), namespace, &name.replace("__", ":"))
}

/// Removes from `inventory` the objects that Helm leaves in place when it uninstalls a release.
fn exempt_from_uninstall(cx: &mut ReconcileContext<'_>, inventory: &mut Inventory<'_>) {
    // The CRDs of a chart's `crds` directory are not part of the release, so they lack Helm's label.
    inventory.objects.retain(|managed_object| {
        !cx.is_kind(managed_object.kind, CRD)
            || cx.label(managed_object, "app.kubernetes.io/managed-by") == Some("Helm")
    });
    // When a dump is loaded, `managedFields` is reduced to the managers that own the resource policy annotation. If
    // none of them can be Helm, the chart did not set the annotation.
    inventory.keep_because(RetentionReason::HelmPolicyNotFromChart, &mut |managed_object| {
        let fields = cx.fields(managed_object);
        let managed_fields = json_array(&fields["metadata"]["managedFields"]);
        let may_be_helm = |entry: &Value| {
            json_str(&entry["manager"]).contains("helm") || entry["manager"] == "before-first-apply"
        };
        !managed_fields.is_empty() && !managed_fields.iter().any(may_be_helm)
    });
    // Helm keeps every object that has the annotation, whatever its value (`filterManifestsToKeep`).
    inventory.keep_because(RetentionReason::HelmPolicy, &mut |managed_object| {
        cx.fields(managed_object)["metadata"]["annotations"][HELM_POLICY_ANNOTATION].is_string()
    });
}

/// Why the ServiceAccount that Flux impersonates does not exist; `None` if it exists, or if the snapshot cannot show
/// that it is missing.
fn missing_account_reason(
    cx: &mut ReconcileContext<'_>,
    object: &Object,
    name: &str,
) -> Option<RetentionReason> {
    let namespace = object.meta.namespace;
    let key = cx.key_named(SERVICE_ACCOUNT, namespace, name)?;
    if name.is_empty() || cx.get(key).is_some() {
        return None;
    }
    if cx.last_known(key).is_some() {
        return Some(RetentionReason::AccountDeleted);
    }
    // Every namespace has a `default` ServiceAccount. If the snapshot includes it, assume that the snapshot lists all
    // ServiceAccounts of the namespace.
    cx.list_including_deleted(SERVICE_ACCOUNT, Some(namespace))
        .any(|account| cx.text(account.meta.name) == "default")
        .then_some(RetentionReason::AccountMissing)
}

/// Whether the name and namespace labels that Flux set on `managed_object` identify `owner`. Returns `None` if
/// `managed_object` lacks those labels.
fn owner_labels_match(cx: &ReconcileContext<'_>, managed_object: &Object, owner: &Object) -> Option<bool> {
    let [name_label, namespace_label] = if cx.is_kind(owner.kind, HELM_RELEASE) {
        ["helm.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/namespace"]
    } else {
        [
            "kustomize.toolkit.fluxcd.io/name",
            "kustomize.toolkit.fluxcd.io/namespace",
        ]
    };
    Some(
        cx.label(managed_object, name_label)? == cx.text(owner.meta.name)
            && cx.label(managed_object, namespace_label)? == cx.text(owner.meta.namespace),
    )
}

fn is_excluded(cx: &mut ReconcileContext<'_>, managed_object: &Object) -> bool {
    let annotations = &cx.fields(managed_object)["metadata"]["annotations"];
    EXCLUSIONS.iter().any(|(key, value)| {
        [annotations[key].as_str(), cx.label(managed_object, key)]
            .iter()
            .flatten()
            .any(|actual| actual.eq_ignore_ascii_case(value))
    })
}
