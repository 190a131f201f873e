//! Kinds, Namespaces and owners that a dump implies without containing them.

use crate::dump::{CustomKind, group_of, guess_plural};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::kinds::API_SERVICE;
use kubeloupe_core::controllers::workloads::controller_reference;
use kubeloupe_core::hash::internal::safe_decode;
use kubeloupe_core::object::{
    Facts, KindSource, List, Name, NamespaceFacts, Object, ObjectMeta, Scope, ServedVersion,
};
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// Assumes that the API server serves the custom kinds that owner references name, unless the dump shows otherwise.
///
/// Only a dump with APIServices can show that a kind is not served. It does so if the kind's group version has no
/// APIService, or if the dump has CRDs of the kind's group and none of them defines the kind.
pub(super) fn assume_owner_kinds_are_served(cluster: &mut Cluster, objects: &[Arc<Object>]) {
    let crd_groups = objects.iter().filter_map(|object| match object.facts {
        Facts::Crd(facts) => Some(cluster.kinds.get(facts.defines?).group),
        _ => None,
    });
    let crd_groups: Set<Name> = crd_groups.collect();
    let api_services = objects
        .iter()
        .filter(|object| cluster.is_kind(object.kind, API_SERVICE));
    let api_services: Set<String> = api_services
        .map(|object| cluster.names.text(object.meta.name).to_owned())
        .collect();
    // `v1.` is the APIService of the core group, so it is present whenever APIServices were dumped.
    let dump_is_conclusive = |api_version: &str, group: Name| {
        let api_service_name = api_version.rsplit('/').collect::<Vec<_>>().join(".");
        api_services.contains("v1.")
            && (crd_groups.contains(&group) || !api_services.contains(&api_service_name))
    };
    let kinds = cluster.kinds.ids().map(|id| cluster.kinds.get(id));
    let built_in_groups: Set<Name> = kinds
        .filter(|kind| kind.known_from == KindSource::BuiltIn)
        .map(|kind| kind.group)
        .collect();
    // The owner of a cluster-scoped object is cluster-scoped, so infer scopes from those objects first.
    for scope in [Scope::Cluster, Scope::Namespaced] {
        let dependents = objects
            .iter()
            .filter(|object| (object.meta.namespace == Name::EMPTY) == (scope == Scope::Cluster));
        for owner in dependents.flat_map(|object| &object.meta.owner_references) {
            let (api_version, kind) = (owner.api_version, owner.kind);
            let discovery_fails = cluster
                .discovery_failure
                .as_ref()
                .is_some_and(|failure| failure.affects(api_version));
            if discovery_fails
                || kind == Name::EMPTY
                || cluster.kinds.find_by_api_version(api_version, kind).is_some()
            {
                continue;
            }
            let names = Arc::make_mut(&mut cluster.names);
            let group = group_of(names, api_version);
            if built_in_groups.contains(&group)
                || !names.text(group).contains('.')
                || dump_is_conclusive(names.text(api_version), group)
            {
                continue;
            }
            let mut served_kind = match cluster
                .kinds
                .find_by_group(group, kind)
                .map(|id| cluster.kinds.get(id))
            {
                // The kind was only inferred from its objects, so it may have more versions.
                Some(existing_kind) if existing_kind.known_from == KindSource::Objects => {
                    existing_kind.clone()
                }
                Some(_) => continue,
                None => CustomKind {
                    group,
                    kind,
                    resource: names.intern(&guess_plural(names.text(kind))),
                    scope,
                    versions: Vec::new(),
                    known_from: KindSource::Objects,
                }
                .into_kind(),
            };
            served_kind.versions.push(ServedVersion {
                api_version,
                served: true,
            });
            Arc::make_mut(&mut cluster.kinds).add(served_kind);
        }
    }
}

/// Adds an active Namespace to `placeholders`, the objects that are assumed to exist, for each namespace that `objects`
/// use but that has no Namespace object.
pub(super) fn add_namespaces(
    cluster: &mut Cluster,
    objects: &[Arc<Object>],
    placeholders: &mut Vec<Arc<Object>>,
) {
    let Some(kind) = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE) else {
        return;
    };
    let facts = Facts::Namespace(Arc::new(NamespaceFacts {
        spec_finalizers: List::from_iter([Name::KUBERNETES]),
        ..NamespaceFacts::default()
    }));
    for placeholder in placeholders
        .iter_mut()
        .filter(|placeholder| placeholder.kind == kind)
    {
        Arc::make_mut(placeholder).facts = facts.clone();
    }
    let namespaces = objects
        .iter()
        .chain(placeholders.iter())
        .filter(|object| object.kind == kind);
    let mut known_namespaces: Set<Name> = namespaces
        .map(|object| object.meta.name)
        .chain([Name::EMPTY])
        .collect();
    for name in objects
        .iter()
        .map(|object| object.meta.namespace)
        .filter(|name| known_namespaces.insert(*name))
    {
        let names = Arc::make_mut(&mut cluster.names);
        let uid = names.intern(&format!("assumed-namespace-{}", names.text(name)));
        let meta = ObjectMeta {
            name,
            uid,
            resource_version: 1,
            ..ObjectMeta::default()
        };
        placeholders.push(Arc::new(Object {
            kind,
            meta,
            facts: facts.clone(),
        }));
    }
}

/// Makes a Deployment the owner of each ReplicaSet in `placeholders` that is named `<deployment>-<hash>`, so that
/// deleting the Deployment cascades to the pods.
pub(super) fn link_replica_sets(
    cluster: &Cluster,
    objects: &[Arc<Object>],
    placeholders: &mut [Arc<Object>],
) {
    let deployments = objects
        .iter()
        .filter(|object| cluster.is_kind(object.kind, ("apps", "Deployment")));
    let deployments: Map<_, _> = deployments
        .map(|object| {
            (
                (object.meta.namespace, cluster.names.text(object.meta.name)),
                object,
            )
        })
        .collect();
    for replica_set in placeholders
        .iter_mut()
        .filter(|object| cluster.is_kind(object.kind, ("apps", "ReplicaSet")))
    {
        if let Some((name, hash)) = cluster.names.text(replica_set.meta.name).rsplit_once('-')
            // Check that the suffix is a valid `pod-template-hash`.
            && safe_decode(hash).is_some()
            && let Some(owner) = deployments.get(&(replica_set.meta.namespace, name))
        {
            Arc::make_mut(replica_set).meta.owner_references =
                List::from_iter([controller_reference(cluster, owner)]);
        }
    }
}
