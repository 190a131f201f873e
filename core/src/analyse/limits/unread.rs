//! Finds the kinds that could show harm, but of which the input has no object.
//!
//! A dump cannot show that a kind has no objects. A kind is therefore reported if the deletion is of a sort that its
//! objects commonly depend on, or if other objects show that it has some.

use super::{Changes, add_ons, admission, permissions};
use crate::controllers::reconcile::{ReconcileContext, json_str, kinds::*, pods, references, values_at_path};
use crate::controllers::services::routes;
use crate::object::{Facts, Name, Object, ObjectKey};
use alloc::vec::Vec;

/// Returns a key without a name for each kind.
pub(super) fn unread_kinds(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let mut needed = crate::Set::default();
    let mut configured_namespaces = crate::Set::default();
    for &object in &changes.deleted {
        let is_removed = cx.get_active(object.key()).is_none();
        if cx.is_terminating(object.meta.namespace) || add_ons::is_old_helm_revision(cx, object) {
            continue;
        }
        if pods::is_healthy(object)
            && !object.meta.labels.is_empty()
            && cx.own_or_controller_key(object, JOB).is_none()
        {
            needed.insert(SERVICE);
        }
        needed.extend(add_ons::dependent_kind(cx, object));
        if cx.is_kind(object.kind, ("storage.k8s.io", "StorageClass")) {
            needed.insert(CLAIM);
        }
        if matches!(object.facts, Facts::IpAddress(_)) {
            needed.insert(SERVICE);
        }
        if cx.is_kind(object.kind, NODE) {
            needed.insert(POD);
        }
        if is_removed && references::can_be_referenced(cx, object) {
            if cx.is_kind(object.kind, SERVICE)
                || cx.is_kind(object.kind, ("", "Secret")) && !changes.is_restored(object.key())
            {
                needed.insert(routes::INGRESS);
            }
            configured_namespaces.insert(object.meta.namespace);
            needed.extend(
                references::WORKLOAD_KINDS
                    .into_iter()
                    .filter(|kind| has_placeholder(cx, *kind)),
            );
        }
    }
    // A workload with its own ServiceAccount may be a controller, which reads objects through the API.
    for &namespace in &configured_namespaces {
        for deployment in cx.list(DEPLOYMENT, Some(namespace)) {
            let spec = &cx.fields(deployment)["spec"]["template"]["spec"];
            if !matches!(json_str(&spec["serviceAccountName"]), "" | "default") {
                needed.insert(permissions::CLUSTER_ROLE_BINDING);
            }
        }
    }
    let is_webhook = |service: &Object| {
        ["webhook", "admission"]
            .iter()
            .any(|word| cx.text(service.meta.name).contains(word))
    };
    if !changes.deleted.is_empty() && cx.list(SERVICE, None).any(is_webhook) {
        needed.insert(admission::VALIDATING);
    }
    needed.retain(|kind| !cx.knows_kind(*kind));
    if has_placeholder(cx, NAMESPACE) && selects_namespaces(cx, changes) {
        needed.insert(NAMESPACE);
    }
    needed
        .iter()
        .filter_map(|kind| cx.key(*kind, Name::EMPTY, Name::EMPTY))
        .collect()
}

/// Whether an object of this kind is assumed to exist, because other objects imply it.
fn has_placeholder(cx: &ReconcileContext<'_>, kind: GroupKind) -> bool {
    let mut objects = cx.list_including_deleted(kind, None);
    cx.snapshot_gaps.is_some_and(|gaps| {
        !gaps.assumed.is_empty() && objects.any(|object| gaps.assumed.contains(&object.meta.uid))
    })
}

/// Whether the labels of Namespaces can decide where a displaced pod goes.
fn selects_namespaces(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> bool {
    let path =
        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector";
    let mut workloads = changes.disrupted_workloads.values();
    // The index has the existing pods whose anti-affinity reaches beyond their own namespace.
    let existing_pods = cx.pods_with_anti_affinity(Name::EMPTY);
    workloads.any(|workload| workload.displaced_pod.is_some())
        && existing_pods.iter().chain(&changes.deleted).any(|pod| {
            let fields = cx.fields(pod);
            let mut selectors = values_at_path(&fields, path).into_iter();
            selectors.any(|selector| selector.as_object().is_some_and(|fields| !fields.is_empty()))
        })
}
