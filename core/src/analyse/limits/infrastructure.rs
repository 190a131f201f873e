//! Checks for deleted objects that others depend on without referring to them.

use super::permissions::CLUSTER_ROLE_BINDING;
use super::{Changes, add_ons};
use crate::Set;
use crate::controllers::reconcile::{ReconcileContext, json_str, kinds::*, pods, references, values_at_path};
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;

/// The namespaces of the system, and those with a ServiceAccount that has permissions in the whole cluster.
fn controller_namespaces(cx: &mut ReconcileContext<'_>) -> Set<Name> {
    // Interning a new name would copy the whole string table, and no object is in a namespace without a name there.
    let mut namespaces = Set::default();
    namespaces.extend(
        ["kube-system", "kube-public"]
            .iter()
            .filter_map(|name| cx.cluster.names.find(name)),
    );
    for binding in cx.list_including_deleted(CLUSTER_ROLE_BINDING, None) {
        let fields = cx.fields(binding);
        namespaces.extend(
            values_at_path(&fields, "subjects.namespace")
                .into_iter()
                .filter_map(|name| cx.cluster.names.find(json_str(name))),
        );
    }
    namespaces
}

/// The deleted control-plane Nodes, and the deleted workloads that appear to serve the cluster: by their priority, their
/// access to the node, their namespace, or their ServiceAccount.
pub(super) fn cluster_services(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let namespaces = controller_namespaces(cx);
    let objects = changes.permanently_deleted.iter().filter(|object| {
        if cx.is_kind(object.kind, NODE) {
            return cx
                .label(object, "node-role.kubernetes.io/control-plane")
                .is_some();
        } else if ![DEPLOYMENT, STATEFUL_SET, DAEMON_SET]
            .iter()
            .any(|kind| cx.is_kind(object.kind, *kind))
        {
            return false;
        }
        let spec = &cx.fields(object)["spec"]["template"]["spec"];
        let has_own_account = !matches!(json_str(&spec["serviceAccountName"]), "" | "default");
        json_str(&spec["priorityClassName"]).starts_with("system-")
            || cx.is_kind(object.kind, DAEMON_SET)
                && (spec["hostNetwork"] == true || !values_at_path(spec, "volumes.hostPath").is_empty())
            || cx.text(object.meta.namespace) == "kube-system"
            || has_own_account && namespaces.contains(&object.meta.namespace)
    });
    objects.map(|object| object.key()).collect()
}

/// The deleted objects that may have users which the input does not show.
pub(super) fn with_unseen_users(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let namespaces = controller_namespaces(cx);
    let lacks_workloads = !cx.knows_kind(POD) && !cx.knows_kind(DEPLOYMENT);
    let lacks_namespaces = cx.snapshot_gaps.is_some() && cx.may_lack_namespaces();
    let objects = changes.permanently_deleted.iter().filter(|object| {
        // A Node or a class serves every namespace.
        let is_shared = cx.is_kind(object.kind, NODE)
            || object.meta.namespace == Name::EMPTY && references::can_be_referenced(cx, object);
        if is_shared && lacks_namespaces {
            return true;
        }
        let has_kind = |kind: &&'static str| cx.is_kind(object.kind, ("", *kind));
        // Controllers read their configuration, and Helm its releases, through the API.
        let is_read_through_api = ["ConfigMap", "Secret", "ServiceAccount"].iter().any(has_kind)
            && (namespaces.contains(&object.meta.namespace) || cx.label(object, "owner") == Some("helm"));
        // A ServiceAccount's token works from anywhere.
        let is_token = cx.label(object, "kubernetes.io/legacy-token-last-used").is_some()
            || changes.targets.contains(&object.key())
                && cx.fields(object)["metadata"]["annotations"]["kubernetes.io/service-account.name"]
                    .is_string();
        references::can_be_referenced(cx, object)
            && (is_token || (is_read_through_api || lacks_workloads) && !changes.is_restored(object.key()))
            && !add_ons::is_old_helm_revision(cx, object)
            && !add_ons::is_of_uninstalled_release(cx, changes, object)
            && !cx.is_terminating(object.meta.namespace)
    });
    objects.map(|object| object.key()).collect()
}

/// Whether a pod of a deleted or cordoned Node has no owner to replace it, or leaves files behind.
pub(super) fn is_lost_with_node(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    let node = cx
        .key(NODE, Name::EMPTY, pods::node_name(pod))
        .filter(|_| pods::is_healthy(pod));
    let is_node_deleted = node.and_then(|node| cx.known_absent_since(node)).is_some();
    let stored_node = node.and_then(|node| cx.get(node)).map(|node| &node.facts);
    if !is_node_deleted
        && !matches!(stored_node, Some(crate::object::Facts::Node(facts)) if facts.unschedulable)
    {
        return false;
    }
    let workload = super::workload_of(cx, pod).filter(|key| !cx.is_kind(key.kind, DAEMON_SET));
    let fields = workload
        .and_then(|key| cx.get(key))
        .map(|workload| cx.fields(workload))
        .unwrap_or_default();
    pod.meta.owner_references.is_empty()
        || !values_at_path(&fields, "spec.template.spec.volumes.hostPath").is_empty()
}
