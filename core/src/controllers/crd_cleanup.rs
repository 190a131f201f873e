//! Deletes the custom resources of a terminating CRD (upstream: `CRDFinalizer`).

use super::finalizer_controller::remove_finalizer_patch;
use crate::Set;
use crate::controllers::interface::SendRequest;
use crate::model::{Body, Cluster, DeleteOptions, Request, Target, Verb};
use crate::object::{Facts, KindId, Name, Object, ObjectKey};

/// The kind whose instances must be deleted, if the object is a CRD with the cleanup finalizer.
pub(crate) fn kind_to_clean(object: &Object) -> Option<KindId> {
    object
        .meta
        .has_finalizer(Name::CUSTOM_RESOURCE_CLEANUP)
        .then(|| defined_kind(object))
        .flatten()
}

/// The kind that the object defines, if it is a CRD.
pub(crate) fn defined_kind(object: &Object) -> Option<KindId> {
    match &object.facts {
        Facts::Crd(facts) => facts.defines,
        _ => None,
    }
}

/// Deletes a CRD's instances, and removes its cleanup finalizer if none remain.
pub(crate) fn clean_up_crd(cluster: &Cluster, key: ObjectKey, send: SendRequest<'_>) {
    let target = Target::object(key, cluster.kinds.get(key.kind).preferred_api_version());
    let response = send(Request {
        target,
        verb: Verb::Get,
    });
    let Some(crd) = response.as_object() else {
        return;
    };
    let Some(kind) = kind_to_clean(crd) else {
        return;
    };
    let instances = Target {
        kind,
        api_version: cluster.kinds.get(kind).preferred_api_version(),
        namespace: Name::EMPTY,
        name: Name::EMPTY,
    };
    for &namespace in namespaces_with_instances(instances, send).iter() {
        let target = Target {
            namespace,
            ..instances
        };
        send(Request {
            target,
            verb: Verb::DeleteCollection(DeleteOptions::default()),
        });
    }
    if namespaces_with_instances(instances, send).is_empty() {
        send(Request {
            target,
            verb: remove_finalizer_patch(&crd.meta, Name::CUSTOM_RESOURCE_CLEANUP),
        });
    }
}

fn namespaces_with_instances(instances: Target, send: SendRequest<'_>) -> Set<Name> {
    match send(Request {
        target: instances,
        verb: Verb::List,
    })
    .body
    {
        Body::List(objects) => objects.iter().map(|object| object.meta.namespace).collect(),
        Body::Object(_) | Body::Status(_) => Set::default(),
    }
}
