//! The kind, name and namespace of an object that is added with one click.

use crate::cluster::{Catalog, ObjectId, Source};
use crate::lenses::deletion::model::{Draft, KindDraft, kind_choices, owner_of};

/// The kinds that menus offer.
pub const COMMON_KINDS: [&str; 10] = [
    "Deployment",
    "ReplicaSet",
    "StatefulSet",
    "Job",
    "Pod",
    "ConfigMap",
    "Secret",
    "Service",
    "PersistentVolumeClaim",
    "Node",
];

/// The kind that an owner of this kind usually has as a dependent.
pub fn dependent_kind(owner_kind: &str) -> &'static str {
    match owner_kind {
        "Deployment" => "ReplicaSet",
        "CronJob" => "Job",
        "ReplicaSet" | "ReplicationController" | "StatefulSet" | "DaemonSet" | "Job" => "Pod",
        "Service" => "EndpointSlice",
        _ => "ConfigMap",
    }
}

/// Returns `None` if the cluster does not serve the kind.
pub fn draft(
    source: &Source,
    kind: &str,
    owner: Option<ObjectId>,
    selected: Option<ObjectId>,
) -> Option<Draft> {
    let choice = kind_choices(&source.cluster, kind)
        .into_iter()
        .find(|choice| choice.kind.eq_ignore_ascii_case(kind))?;
    let namespace = if choice.namespaced {
        namespace(&source.catalog, owner.or(selected))
    } else {
        ""
    };
    Some(Draft {
        kind: KindDraft::Known(choice.id),
        name: name(&source.catalog, &choice.kind, namespace, owner),
        namespace: namespace.to_owned(),
        node: if choice.kind == "Pod" {
            source.node_for_drawn_pod()
        } else {
            ""
        }
        .to_owned(),
        owner: owner.map(|owner| owner_of(source, owner)),
        makes_namespace: true,
    })
}

/// The namespace of `near`, or else that of the first namespaced object.
pub fn namespace(catalog: &Catalog, near: Option<ObjectId>) -> &str {
    if let Some(id) = near.filter(|&id| catalog.kind_of(id) == "Namespace") {
        return catalog.name_of(id);
    }
    let mut namespaces = near
        .into_iter()
        .chain(catalog.objects())
        .map(|id| catalog.namespace_of(id));
    namespaces
        .find(|namespace| !namespace.is_empty())
        .unwrap_or("default")
}

/// An unused name, such as `web`, `web-1` for its ReplicaSet, and `web-1-a` for a Pod of that.
pub fn name(catalog: &Catalog, kind: &str, namespace: &str, owner: Option<ObjectId>) -> String {
    let usual: &[&str] = match kind {
        "Deployment" | "Service" => &["web", "api", "worker"],
        "StatefulSet" => &["db"],
        "ConfigMap" => &["config"],
        "Secret" => &["token"],
        "PersistentVolumeClaim" => &["data"],
        _ => &[],
    };
    let stem = match (usual.first(), owner) {
        (Some(&usual), _) => usual.to_owned(),
        (None, Some(owner)) => catalog.name_of(owner).to_owned(),
        (None, None) => kind.to_lowercase(),
    };
    let lettered = ('a'..='z')
        .filter(|_| kind == "Pod")
        .map(|letter| format!("{stem}-{letter}"));
    let numbered = (1 + usize::from(!usual.is_empty())..).map(|number| format!("{stem}-{number}"));
    let mut candidates = usual
        .iter()
        .map(|&name| name.to_owned())
        .chain(lettered)
        .chain(numbered);
    candidates
        .find(|name| catalog.find(kind, namespace, name).is_none())
        .unwrap_or_default()
}
