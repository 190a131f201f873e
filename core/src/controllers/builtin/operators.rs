//! A stand-in for operators. It removes every finalizer that no built-in controller owns, after deleting what Argo CD
//! (`finalizeApplicationDeletion`, `shouldBeDeleted`) or Flux (`finalizerShouldDeleteResources`, `deleteObjects`) would
//! delete. The resources that one of their objects manages are its *inventory*.
//!
//! It runs only in the second stage of an analysis, after the built-in controllers have finished; see
//! [`ImpactRun`](crate::analyse::ImpactRun).

use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{Reconciler, Sync, items, text};
use crate::model::{DeleteOptions, Policy, Rule};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

const APPLICATION: GroupKind = ("argoproj.io", "Application");
const KUSTOMIZATION: GroupKind = ("kustomize.toolkit.fluxcd.io", "Kustomization");
const HELM_RELEASE: GroupKind = ("helm.toolkit.fluxcd.io", "HelmRelease");
const SYNC_OPTIONS: &str = "argocd.argoproj.io/sync-options";
const HELM_POLICY: &str = "helm.sh/resource-policy";
const FLUX_EXCLUSIONS: [(&str, &str); 3] = [
    ("kustomize.toolkit.fluxcd.io/prune", "disabled"),
    ("kustomize.toolkit.fluxcd.io/reconcile", "disabled"),
    ("kustomize.toolkit.fluxcd.io/ssa", "ignore"),
];
const FLUX: &[&str] = &["spec.suspend", "spec.kubeConfig!", "status.inventory.entries.id"];

pub(in crate::controllers) const OPERATORS: Reconciler = Reconciler {
    name: "operators",
    reads: &[
        (
            APPLICATION,
            &[
                "spec.destination.name",
                "spec.destination.server",
                "spec.syncPolicy.syncOptions",
                "status.resources.group",
                "status.resources.kind",
                "status.resources.name",
                "status.resources.namespace",
            ],
        ),
        (KUSTOMIZATION, FLUX),
        (KUSTOMIZATION, &["spec.prune", "spec.deletionPolicy"]),
        (HELM_RELEASE, FLUX),
        (HELM_RELEASE, &["spec.uninstall.deletionPropagation"]),
    ],
    annotations: &[
        SYNC_OPTIONS,
        HELM_POLICY,
        FLUX_EXCLUSIONS[0].0,
        FLUX_EXCLUSIONS[1].0,
        FLUX_EXCLUSIONS[2].0,
    ],
    keys: |cx, object| {
        if !object.meta.is_deleting() {
            return Vec::new();
        }
        let listed = listed(cx, object).into_iter().flatten();
        listed.chain([object.key()]).collect()
    },
    fan_out: |cx, object| match cx.gone(object.key()) {
        Some(_) => cx.related(object.key()).map(Object::key).collect(),
        None => Vec::new(),
    },
    sync,
    ..Reconciler::DEFAULT
};

/// Whether no built-in controller removes this finalizer.
pub fn is_operator_finalizer(finalizer: &str) -> bool {
    !matches!(
        finalizer,
        "orphan" | "foregroundDeletion" | "customresourcecleanup.apiextensions.k8s.io"
    ) && super::owner_of(finalizer).is_none()
}

fn sync(cx: &mut Sync<'_>, key: ObjectKey) -> Option<()> {
    let object = cx
        .get(key)
        .filter(|one| one.meta.is_deleting() && !cx.abandoned.contains(&one.meta.uid))?;
    if let Some(inventory) = inventory(cx, object) {
        for managed in inventory.objects.iter().filter(|one| !one.meta.is_deleting()) {
            cx.delete_with(
                Rule("CTL-25"),
                managed,
                DeleteOptions {
                    policy: Some(inventory.policy),
                    ..DeleteOptions::default()
                },
            );
        }
        // Argo CD keeps its finalizer until the resources are gone.
        if cx.is(key.kind, APPLICATION) && !inventory.objects.is_empty() {
            return None;
        }
    }
    cx.remove_finalizers(Rule("CTL-26"), object, is_operator_finalizer);
    Some(())
}

/// What a GitOps tool deletes when it finalizes an object.
pub(crate) struct Inventory<'a> {
    pub(crate) objects: Vec<&'a Object>,
    pub(crate) policy: Policy,
    /// Whether some of the managed resources are in another cluster or missing from the snapshot.
    pub(crate) incomplete: bool,
    /// The listed objects that the snapshot lacks.
    pub(crate) missing: Vec<ObjectKey>,
}

/// The entries of an inventory in `status`; `None` for an entry of an unknown kind.
fn listed(cx: &mut Sync<'_>, object: &Object) -> Vec<Option<ObjectKey>> {
    let status = &cx.fields(object)["status"];
    let argo = items(&status["resources"]).iter();
    let mut keys: Vec<_> = argo
        .map(|one| cx.referenced((text(&one["group"]), text(&one["kind"])), one))
        .collect();
    keys.extend(items(&status["inventory"]["entries"]).iter().map(|entry| {
        // The id is `namespace_name_group_kind`, with `__` for a colon in the name.
        let (namespace, rest) = text(&entry["id"]).split_once('_')?;
        let (rest, kind) = rest.rsplit_once('_')?;
        let (name, group) = rest.rsplit_once('_')?;
        let namespace = cx.name(namespace);
        cx.named((group, kind), namespace, &name.replace("__", ":"))
    }));
    keys
}

/// The propagation policy with which the inventory is deleted; `None` if it is left in place.
fn policy(cx: &Sync<'_>, object: &Object, spec: &Value) -> Option<Policy> {
    if cx.is(object.kind, APPLICATION) {
        let mut finalizers = object.meta.finalizers.iter();
        let suffix = finalizers.find_map(|one| {
            cx.text(*one)
                .strip_prefix("resources-finalizer.argocd.argoproj.io")
        })?;
        return Some(if suffix == "/background" {
            Policy::Background
        } else {
            Policy::Foreground
        });
    }
    if !cx.has_finalizer(object, "finalizers.fluxcd.io") || spec["suspend"] == true {
        return None;
    }
    if cx.is(object.kind, HELM_RELEASE) {
        return Some(match text(&spec["uninstall"]["deletionPropagation"]) {
            "orphan" => Policy::Orphan,
            "foreground" => Policy::Foreground,
            _ => Policy::Background,
        });
    }
    let prunes = match text(&spec["deletionPolicy"]) {
        "" | "MirrorPrune" => spec["prune"] == true || spec.is_null(),
        policy => policy != "Orphan",
    };
    (prunes && cx.is(object.kind, KUSTOMIZATION)).then_some(Policy::Background)
}

/// What finalizing `object` deletes; `None` if it has no inventory or leaves it in place.
pub(crate) fn inventory<'a>(cx: &mut Sync<'a>, object: &Object) -> Option<Inventory<'a>> {
    let fields = cx.fields(object);
    let spec = &fields["spec"];
    let policy = policy(cx, object, spec)?;
    let server = spec["destination"]["server"]
        .as_str()
        .filter(|server| !server.is_empty());
    let local = server.map_or(
        matches!(text(&spec["destination"]["name"]), "" | "in-cluster"),
        |server| server.starts_with("https://kubernetes.default.svc"),
    );
    if !local || spec["kubeConfig"].is_object() {
        return Some(Inventory {
            objects: Vec::new(),
            policy,
            incomplete: true,
            missing: Vec::new(),
        });
    }
    let mut keys = listed(cx, object);
    let missing: Vec<ObjectKey> = keys
        .iter()
        .flatten()
        .copied()
        .filter(|key| cx.last_known(*key).is_none())
        .collect();
    let incomplete = keys.is_empty() || keys.contains(&None) || !missing.is_empty();
    if keys.is_empty() && cx.is(object.kind, HELM_RELEASE) {
        // Without an inventory, the labels that helm-controller adds identify the release's objects. Helm does not
        // manage the CRDs of a chart's `crds` directory.
        let labelled = cx
            .objects()
            .filter(|one| one.meta.owner_references.is_empty() && is_labelled(cx, one, object) == Some(true));
        keys = labelled
            .filter(|one| {
                !cx.is(one.kind, CRD) || cx.label(one, "app.kubernetes.io/managed-by") == Some("Helm")
            })
            .map(|one| Some(one.key()))
            .collect();
    }
    // Skip the objects that a controller has recreated, because Argo CD or Flux did not apply them.
    let mut objects: Vec<&Object> = keys
        .into_iter()
        .filter_map(|key| cx.get(key?))
        .filter(|one| cx.is_from_snapshot(one))
        .collect();
    objects.retain(|one| one.key() != object.key() && !is_exempt(cx, one, object, spec));
    Some(Inventory {
        objects,
        policy,
        incomplete,
        missing,
    })
}

/// Whether Flux's owner labels on `managed` name `owner`; `None` if it has none.
fn is_labelled(cx: &Sync<'_>, managed: &Object, owner: &Object) -> Option<bool> {
    let [name, namespace] = if cx.is(owner.kind, HELM_RELEASE) {
        ["helm.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/namespace"]
    } else {
        [
            "kustomize.toolkit.fluxcd.io/name",
            "kustomize.toolkit.fluxcd.io/namespace",
        ]
    };
    Some(
        cx.label(managed, name)? == cx.text(owner.meta.name)
            && cx.label(managed, namespace)? == cx.text(owner.meta.namespace),
    )
}

/// Whether Argo CD or Flux keeps `managed` when it finalizes `owner`. `spec` is the spec of `owner`.
fn is_exempt(cx: &mut Sync<'_>, managed: &Object, owner: &Object, spec: &Value) -> bool {
    let annotations = &cx.fields(managed)["metadata"]["annotations"];
    if cx.is(owner.kind, KUSTOMIZATION) {
        let excluded = |(key, value): &(&str, &str)| {
            [annotations[key].as_str(), cx.label(managed, key)]
                .iter()
                .flatten()
                .any(|set| set.eq_ignore_ascii_case(value))
        };
        return FLUX_EXCLUSIONS.iter().any(excluded) || is_labelled(cx, managed, owner) == Some(false);
    }
    let mut options = text(&annotations[SYNC_OPTIONS])
        .split(',')
        .chain(items(&spec["syncPolicy"]["syncOptions"]).iter().map(text));
    let opted_out = options.find_map(|option| option.trim().strip_prefix("Delete=")) == Some("false");
    annotations[HELM_POLICY] == "keep"
        || cx.is(owner.kind, APPLICATION) && (opted_out || cx.is(managed.kind, CRD))
}
