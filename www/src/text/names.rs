//! Names of objects and requests, which are the same in every language.

use kubeloupe_core::apiserver::{Cluster, Request, Verb};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::Names;

/// `ReplicaSet web-1`.
pub fn kind_and_name(names: &Names, identity: &Identity) -> String {
    format!("{} {}", names.text(identity.kind), names.text(identity.name))
}

/// The method of a request.
pub fn call_verb(verb: &Verb) -> &'static str {
    match verb {
        Verb::Get => "GET",
        Verb::List => "LIST",
        Verb::Create(_) | Verb::Evict => "POST",
        Verb::Patch(_) => "PATCH",
        Verb::Delete(_) => "DELETE",
        Verb::DeleteCollection(_) => "DELETE all",
        _ => "PUT",
    }
}

/// `pods/web-1`, or `pods/web-1/status`.
pub fn call_path(cluster: &Cluster, request: &Request) -> String {
    let resource = cluster
        .names
        .text(cluster.kinds.get(request.target.kind).resource);
    let name = cluster.names.text(request.target.name);
    let namespace = cluster.names.text(request.target.namespace);
    let subresource = match &request.verb {
        Verb::UpdateNamespaceStatus(_) | Verb::UpdateStatus(_) => "/status",
        Verb::Finalize(_) => "/finalize",
        Verb::Evict => "/eviction",
        _ => "",
    };
    match (name, namespace) {
        ("", "") => resource.to_owned(),
        ("", namespace) => format!("{namespace}/{resource}"),
        (name, _) => format!("{resource}/{name}{subresource}"),
    }
}
