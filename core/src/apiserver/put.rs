use super::server::{ApiResult, Context};
use super::{ApiServer, node_facts, pod_update, references, validation};
use crate::model::{Cluster, Response, Rule, Target};
use crate::object::{DeploymentFacts, Facts, Name, Object, Reason, ReplicaSetFacts, RevisionOwnerFacts};
use crate::versions::Switch;
use alloc::sync::Arc;

/// The groups and kinds for which a PUT creates a missing object (upstream: `AllowCreateOnUpdate`). Others return 404.
const CREATED_BY_PUT: [(&str, &str); 9] = [
    ("", "Endpoints"),
    ("", "Event"),
    ("", "LimitRange"),
    ("", "Service"),
    ("coordination.k8s.io", "Lease"),
    ("rbac.authorization.k8s.io", "ClusterRole"),
    ("rbac.authorization.k8s.io", "ClusterRoleBinding"),
    ("rbac.authorization.k8s.io", "Role"),
    ("rbac.authorization.k8s.io", "RoleBinding"),
];

impl ApiServer {
    /// Handles a PUT of an object or, if `is_status_update` is set, of its status subresource. A mismatched
    /// resourceVersion or UID is a conflict (API-18).
    pub(super) fn put(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        body: &Object,
        is_status_update: bool,
    ) -> ApiResult<Response> {
        let Some(stored) = self.get(&target.key()).cloned() else {
            let kind = cx.cluster.kinds.get(target.kind);
            let names = &cx.cluster.names;
            let kind = (names.text(kind.group), names.text(kind.kind));
            if !is_status_update && body.meta.uid == Name::EMPTY && CREATED_BY_PUT.contains(&kind) {
                return self.create_by_put(cx, target, body);
            }
            let is_conflict =
                !cx.cluster.has(Switch::ApiPutMissingWithUidNotFound) && body.meta.uid != Name::EMPTY;
            return Err(Response::failure(if is_conflict {
                Reason::Conflict
            } else {
                Reason::NotFound
            }));
        };
        let version = body.meta.resource_version;
        let version_mismatch = version != 0 && version != stored.meta.resource_version;
        let uid_mismatch = body.meta.uid != Name::EMPTY && body.meta.uid != stored.meta.uid;
        if version_mismatch || uid_mismatch {
            return Err(Response::failure(Reason::Conflict));
        }
        let mut object = Object::clone(&stored);
        if is_status_update {
            object.facts = apply_status_update(&stored.facts, &body.facts);
        } else {
            object.meta.labels = body.meta.labels.clone();
            object.meta.finalizers = body.meta.finalizers.clone();
            object.meta.owner_references = references::deduplicated(cx.cluster, &body.meta.owner_references);
            object.facts = match (&stored.facts, &body.facts) {
                (Facts::Pod(stored), Facts::Pod(body)) => {
                    pod_update::apply_spec_update(stored, body, self.tolerations_defaulted)
                        .ok_or_else(|| Response::failure(Reason::Invalid))?
                }
                (stored, body) => apply_spec_update(stored, body),
            };
            object.meta.generation += i64::from(bumps_generation(cx.cluster, &stored.facts, &object.facts));
        }
        let causes = validation::validate_update(cx.cluster, &stored, &object);
        if !causes.is_empty() {
            return Err(Response::failure_with_causes(Reason::Invalid, causes));
        }
        self.update(cx, &stored, object, false, false, Rule("API-18"))
    }
}

/// Applies a status update, keeping the stored spec. For a Deployment this also updates the annotations (DP-3).
fn apply_status_update(stored: &Facts, body: &Facts) -> Facts {
    match (stored, body) {
        (Facts::ReplicaSet(stored), Facts::ReplicaSet(body)) => {
            Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                spec: stored.spec.clone(),
                ..ReplicaSetFacts::clone(body)
            }))
        }
        (Facts::Deployment(stored), Facts::Deployment(body)) => {
            Facts::Deployment(Arc::new(DeploymentFacts {
                spec: stored.spec.clone(),
                ..DeploymentFacts::clone(body)
            }))
        }
        // A StatefulSet or DaemonSet.
        (Facts::RevisedSet(stored), Facts::RevisedSet(body)) => {
            Facts::RevisedSet(Arc::new(RevisionOwnerFacts {
                spec: stored.spec.clone(),
                status: body.status,
            }))
        }
        (Facts::Pod(stored), Facts::Pod(body)) => {
            let mut pod = stored.clone();
            pod.phase = body.phase;
            if pod.node == Name::EMPTY {
                // The first status update also binds the pod.
                pod.node = body.node;
            }
            pod.detail.clone_from(&body.detail);
            Facts::Pod(pod)
        }
        (Facts::Node(stored), Facts::Node(body)) => node_facts::apply_status_update(stored, body),
        _ => stored.clone(),
    }
}

/// Applies a spec update, keeping the stored status.
fn apply_spec_update(stored: &Facts, body: &Facts) -> Facts {
    match (stored, body) {
        (Facts::ReplicaSet(stored), Facts::ReplicaSet(body)) => {
            Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                status: stored.status.clone(),
                ..ReplicaSetFacts::clone(body)
            }))
        }
        (Facts::Deployment(stored), Facts::Deployment(body)) => {
            Facts::Deployment(Arc::new(DeploymentFacts {
                status: stored.status.clone(),
                ..DeploymentFacts::clone(body)
            }))
        }
        (Facts::RevisedSet(stored), Facts::RevisedSet(body)) => {
            Facts::RevisedSet(Arc::new(RevisionOwnerFacts {
                spec: body.spec.clone(),
                status: stored.status,
            }))
        }
        (Facts::Revision(_), Facts::Revision(_)) | (_, Facts::Lease(_)) => body.clone(),
        (Facts::Node(stored), Facts::Node(body)) => node_facts::apply_spec_update(stored, body),
        _ => stored.clone(),
    }
}

/// Returns whether an update increments `generation`: the spec changed, or a Deployment's annotations did.
pub(super) fn bumps_generation(cluster: &Cluster, stored: &Facts, new: &Facts) -> bool {
    match (stored, new) {
        (Facts::Pod(stored), Facts::Pod(new)) => {
            cluster.has(Switch::ApiPodGeneration)
                && pod_update::tolerations(stored) != pod_update::tolerations(new)
        }
        (Facts::ReplicaSet(stored), Facts::ReplicaSet(new)) => stored.spec != new.spec,
        (Facts::RevisedSet(stored), Facts::RevisedSet(new)) => stored.spec != new.spec,
        (Facts::Deployment(stored), Facts::Deployment(new)) => {
            stored.spec != new.spec || stored.annotations != new.annotations
        }
        _ => false,
    }
}
