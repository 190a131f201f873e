//! Writes the markers from which controller-gen generates the operator's role.

use crate::cluster::Cluster;
use kubeloupe_core::object::ObjectKey;

/// Grants what the manager's cache needs, and each write that `code` makes.
pub(super) fn markers(cluster: &Cluster, code: &str) -> String {
    // A rule has its verbs if the code contains the text, which is always true of an empty one.
    let marker = |key: ObjectKey, subresource: &str, rules: &[(&str, &str)]| {
        let verbs = Vec::from_iter(
            rules
                .iter()
                .filter(|(text, _)| code.contains(text))
                .map(|&(_, verbs)| verbs),
        );
        let (api_version, resource) = (
            cluster.text(cluster.api_version(key)),
            cluster.tables().kinds.get(key.kind).resource,
        );
        let group = api_version.split_once('/').map_or("", |(group, _)| group);
        (!verbs.is_empty()).then(|| {
            let (resource, verbs) = (cluster.text(resource) + subresource, verbs.join(";"));
            format!("// +kubebuilder:rbac:groups={group:?},resources={resource:?},verbs={verbs}\n")
        })
    };
    let (object, read) = (cluster.object_key, ("", "get;list;watch"));
    let markers = [
        marker(
            object,
            "",
            &[read, ("r.Update(", "update"), ("r.Patch(", "patch")],
        ),
        marker(object, "/status", &[("r.Status()", "update")]),
        // Some clusters require this for an owner reference with `blockOwnerDeletion`.
        marker(object, "/finalizers", &[("ControllerRef", "update")]),
        cluster.child_key.and_then(|child| {
            marker(
                child,
                "",
                &[read, ("r.Create(", "create"), ("r.Delete(", "delete")],
            )
        }),
    ];
    markers.into_iter().flatten().collect()
}
