//! Finds the deleted RBAC objects whose permissions may still be needed.

use super::{Changes, RBAC_GROUP};
use crate::controllers::reconcile::{ReconcileContext, json_array, kinds::*, placement};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;

const CLUSTER_ROLE: GroupKind = (RBAC_GROUP, "ClusterRole");
const ROLE_BINDING: GroupKind = (RBAC_GROUP, "RoleBinding");
pub(super) const CLUSTER_ROLE_BINDING: GroupKind = (RBAC_GROUP, "ClusterRoleBinding");

/// The reader keeps only the names of ServiceAccounts, because those of other subjects identify people.
const BINDING_FIELDS: &[&str] = &[
    "roleRef.kind",
    "roleRef.name",
    "subjects.kind",
    "subjects.name",
    "subjects.namespace",
];

pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (CLUSTER_ROLE, &["aggregationRule.clusterRoleSelectors"]),
    (ROLE_BINDING, BINDING_FIELDS),
    (CLUSTER_ROLE_BINDING, BINDING_FIELDS),
];

pub(super) fn lost_permissions(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let mut keys = Vec::new();
    for object in &changes.permanently_deleted {
        let kind = cx.cluster.kinds.get(object.kind);
        // A namespaced object grants nothing outside its namespace.
        if cx.text(kind.group) != RBAC_GROUP || cx.is_terminating(object.meta.namespace) {
            continue;
        }
        let is_needed = match cx.text(kind.kind).ends_with("Binding") {
            true => has_remaining_subject(cx, object),
            false => may_be_bound(cx, object) || may_be_aggregated(cx, object),
        };
        keys.extend(is_needed.then(|| object.key()));
    }
    keys
}

/// Whether a binding has a subject other than a deleted ServiceAccount, or its subjects are unknown.
fn has_remaining_subject(cx: &mut ReconcileContext<'_>, binding: &Object) -> bool {
    let fields = cx.fields(binding);
    fields["roleRef"].is_null()
        || json_array(&fields["subjects"]).iter().any(|subject| {
            let namespace = subject["namespace"]
                .as_str()
                .map_or(binding.meta.namespace, |name| cx.intern(name));
            let account = subject["name"]
                .as_str()
                .and_then(|name| cx.key_named(SERVICE_ACCOUNT, namespace, name));
            let is_gone = |key| cx.is_terminating(namespace) || cx.is_absent(key);
            subject["kind"] != SERVICE_ACCOUNT.1 || !account.is_some_and(is_gone)
        })
}

fn may_be_bound(cx: &mut ReconcileContext<'_>, role: &Object) -> bool {
    let kind = cx.cluster.kinds.get(role.kind);
    let (kind_name, namespace) = (kind.kind, kind.is_namespaced().then_some(role.meta.namespace));
    let binding_kinds = match namespace {
        Some(_) => &[ROLE_BINDING][..],
        None => &[ROLE_BINDING, CLUSTER_ROLE_BINDING],
    };
    binding_kinds.iter().any(|&kind| {
        !cx.knows_kind(kind)
            || cx.list_including_deleted(kind, namespace).any(|binding| {
                let reference = &cx.fields(binding)["roleRef"];
                let is_for_role = reference.is_null()
                    || reference["kind"] == cx.text(kind_name)
                        && reference["name"] == cx.text(role.meta.name);
                is_for_role
                    && !cx.is_terminating(binding.meta.namespace)
                    && has_remaining_subject(cx, binding)
            })
    })
}

/// Whether a remaining ClusterRole may take its rules from this one.
fn may_be_aggregated(cx: &mut ReconcileContext<'_>, role: &Object) -> bool {
    if !cx.is_kind(role.kind, CLUSTER_ROLE) {
        return false;
    }
    let mut has_aggregation_rule = false;
    for other in cx.list(CLUSTER_ROLE, None) {
        let fields = cx.fields(other);
        let selectors = json_array(&fields["aggregationRule"]["clusterRoleSelectors"]);
        has_aggregation_rule |= !selectors.is_empty();
        if selectors
            .iter()
            .any(|selector| placement::selects(cx, selector, role))
        {
            return true;
        }
    }
    // Every cluster aggregates `admin`, `edit` and `view`, so an input without any rule lacks some ClusterRoles.
    !has_aggregation_rule
        && role
            .meta
            .labels
            .iter()
            .any(|(_, value)| cx.text(*value) == "true")
}
