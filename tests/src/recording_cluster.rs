//! The resource kinds of the cluster in which the recordings were made.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{DefaultPolicy, Kind, KindSource, Names, Scope, ServedVersion, builtin_kinds};
use std::sync::Arc;

/// The group and kind of each built-in resource that the recorded garbage collector monitored.
const MONITORED_KINDS: [(&str, &str); 7] = [
    ("", "ConfigMap"),
    ("", "Secret"),
    ("", "Pod"),
    ("", "ReplicationController"),
    ("apps", "ReplicaSet"),
    ("batch", "Job"),
    ("rbac.authorization.k8s.io", "ClusterRole"),
];

/// The kind, resource and scope of each custom resource. Both are monitored.
const CUSTOM_KINDS: [(&str, &str, Scope); 2] = [
    ("Widget", "widgets", Scope::Namespaced),
    ("ClusterWidget", "clusterwidgets", Scope::Cluster),
];

/// Returns the cluster of the garbage collector recordings for Kubernetes `1.minor`.
///
/// The garbage collector monitors nine kinds. The REST mapper also knows all other built-in kinds. It does not know the
/// kind `Ghost` of `nope.example.com/v1`, or the API version `extensions/v1beta1`.
pub fn recording_cluster(minor: u32) -> Cluster {
    let mut names = Names::default();
    let mut kinds = builtin_kinds(&mut names, minor);
    for id in kinds.ids() {
        let kind = kinds.get(id);
        let monitored = MONITORED_KINDS.contains(&(names.text(kind.group), names.text(kind.kind)));
        kinds.get_mut(id).monitored = monitored;
    }
    for (kind, resource, scope) in CUSTOM_KINDS {
        kinds.add(custom_kind(&mut names, kind, resource, scope));
    }
    Cluster {
        names: Arc::new(names),
        kinds: Arc::new(kinds),
        minor,
        ..Cluster::default()
    }
}

fn custom_kind(names: &mut Names, kind: &str, resource: &str, scope: Scope) -> Kind {
    Kind {
        group: names.intern("example.com"),
        kind: names.intern(kind),
        resource: names.intern(resource),
        versions: ["example.com/v1", "example.com/v1beta1"]
            .map(|version| ServedVersion {
                api_version: names.intern(version),
                served: true,
            })
            .into(),
        scope,
        known_from: KindSource::Crd,
        custom: true,
        default_policy: DefaultPolicy::DeleteDependents,
        graceful: false,
        has_generation: true,
        monitored: true,
    }
}
