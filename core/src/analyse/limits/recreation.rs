//! Checks for deleted objects that something outside the simulation creates again.

use super::{Changes, add_ons};
use crate::controllers::job;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*};
use crate::controllers::workloads::controller_of;
use crate::object::{Facts, Name, Object, ObjectKey};
use alloc::vec::Vec;

pub(super) const APPLICATION: GroupKind = ("argoproj.io", "Application");
const KUSTOMIZATION: GroupKind = ("kustomize.toolkit.fluxcd.io", "Kustomization");

/// The API server's own objects that have a fixed name: kind, namespace and name.
const API_SERVER_OBJECTS: &[[&str; 3]] = &[
    ["Service", "default", "kubernetes"],
    ["Endpoints", "default", "kubernetes"],
    ["EndpointSlice", "default", "kubernetes"],
    ["ServiceCIDR", "", "kubernetes"],
    ["Namespace", "", "kube-node-lease"],
    ["ConfigMap", "kube-system", "extension-apiserver-authentication"],
    [
        "ConfigMap",
        "kube-system",
        "kube-apiserver-legacy-service-account-token-tracking",
    ],
];

/// Whether the deleted object was a running Job whose CronJob has `concurrencyPolicy: Forbid`, so that its deletion
/// lets the CronJob start another Job.
pub(super) fn unblocks_cron_job(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    cx.is_kind(object.kind, JOB)
        && active_controller(cx, object)
            .is_some_and(|owner| cx.fields(owner)["spec"]["concurrencyPolicy"] == "Forbid")
        && !job::is_finished(&cx.initial_fields(object))
}

/// The deleted objects whose controller remains, and may or may not create them again.
pub(super) fn with_unknown_replacement(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
) -> Vec<ObjectKey> {
    let objects = changes.permanently_deleted.iter().filter(|object| {
        has_unsimulated_controller(cx, object)
            && !changes.is_restored(object.key())
            && !add_ons::is_record(cx, object)
    });
    objects.map(|object| object.key()).collect()
}

/// Whether the object's controller remains, and is not simulated.
pub(crate) fn has_unsimulated_controller(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    active_controller(cx, object).is_some_and(|owner| {
        cx.cluster.kinds.get(owner.kind).custom
            || cx.is_kind(owner.kind, ("", "Endpoints"))
            || cx.is_kind(owner.kind, JOB) && job::is_managed_externally(&cx.fields(owner))
    })
}

/// Whether the object is the mirror pod or the Lease of a Node that remains.
pub(super) fn belongs_to_kubelet(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    if object.meta.namespace == Name::NODE_LEASE_NAMESPACE
        && cx.is_kind(object.kind, ("coordination.k8s.io", "Lease"))
    {
        return cx
            .key(NODE, Name::EMPTY, object.meta.name)
            .and_then(|node| cx.get_active(node))
            .is_some();
    }
    matches!(object.facts, Facts::Pod(_))
        && active_controller(cx, object).is_some_and(|owner| cx.is_kind(owner.kind, NODE))
}

pub(super) fn belongs_to_api_server(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    if let Facts::IpAddress(address) = object.facts {
        let service = cx.key(SERVICE, address.parent_namespace, address.parent_name);
        return service.and_then(|service| cx.get_active(service)).is_some();
    }
    let kind = cx.cluster.kinds.get(object.kind);
    let identity = [kind.kind, object.meta.namespace, object.meta.name].map(|name| cx.text(name));
    API_SERVER_OBJECTS.contains(&identity)
        || cx.label(object, "kubernetes.io/bootstrapping") == Some("rbac-defaults")
        || cx.label(object, "kube-aggregator.kubernetes.io/automanaged") == Some("onstart")
        || cx.text(kind.group) == "flowcontrol.apiserver.k8s.io"
            && cx.fields(object)["metadata"]["annotations"][super::AUTO_UPDATE_ANNOTATION].is_string()
}

/// The targets of the deletion that a Flux Kustomization or a self-healing Argo CD Application applies again.
pub(super) fn reapplied_targets(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let mut self_healed_keys = crate::Set::default();
    for application in cx
        .list(APPLICATION, None)
        .filter(|application| !application.meta.is_deleting())
    {
        let fields = cx.fields(application);
        let automated = &fields["spec"]["syncPolicy"]["automated"];
        if automated["selfHeal"] == true && automated["enabled"] != false {
            for resource in json_array(&fields["status"]["resources"]) {
                self_healed_keys.extend(cx.referenced_key(
                    (json_str(&resource["group"]), json_str(&resource["kind"])),
                    resource,
                ));
            }
        }
    }
    let is_reapplied = |key: &ObjectKey| {
        cx.get_active(*key).is_none()
            && (self_healed_keys.contains(key) || is_applied_by_flux(cx, *key) == Some(true))
    };
    changes.targets.iter().copied().filter(is_reapplied).collect()
}

/// Whether a Flux Kustomization applies the object again. A Kustomization that is not in the snapshot is assumed to do
/// so. Returns `None` if the object is unknown or lacks Flux's labels.
fn is_applied_by_flux(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<bool> {
    let object = cx.last_known(key)?;
    let label_value = |key| cx.cluster.names.find(cx.label(object, key)?);
    let (namespace, name) = (
        label_value("kustomize.toolkit.fluxcd.io/namespace")?,
        label_value("kustomize.toolkit.fluxcd.io/name")?,
    );
    let Some(owner) = cx
        .key(KUSTOMIZATION, namespace, name)
        .and_then(|key| cx.last_known(key))
    else {
        return Some(true);
    };
    Some(cx.get_active(owner.key()).is_some() && cx.fields(owner)["spec"]["suspend"] != true)
}

/// The object's controller, in its namespace or cluster-scoped. `None` if the controller or the object's
/// namespace is terminating.
fn active_controller<'a>(cx: &ReconcileContext<'a>, object: &Object) -> Option<&'a Object> {
    let owner = controller_of(object)?;
    let kind = cx
        .cluster
        .kinds
        .find_by_api_version(owner.api_version, owner.kind)?;
    let namespace = if cx.cluster.kinds.get(kind).is_namespaced() {
        object.meta.namespace
    } else {
        Name::EMPTY
    };
    cx.get_active(ObjectKey {
        kind,
        namespace,
        name: owner.name,
    })
    .filter(|found| found.meta.uid == owner.uid && !cx.is_terminating(object.meta.namespace))
}
