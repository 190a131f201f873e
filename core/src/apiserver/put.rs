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
    /// Handles a PUT of an object or, if `status` is set, of its status subresource. A mismatched resourceVersion or
    /// UID is a conflict (API-18).
    pub(super) fn put(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        sent: &Object,
        status: bool,
    ) -> ApiResult<Response> {
        let Some(stored) = self.get(&target.key()).cloned() else {
            let kind = cx.cluster.kinds.get(target.kind);
            let names = &cx.cluster.names;
            let kind = (names.text(kind.group), names.text(kind.kind));
            if !status && sent.meta.uid == Name::EMPTY && CREATED_BY_PUT.contains(&kind) {
                return self.create_by_put(cx, target, sent);
            }
            let conflict =
                !cx.cluster.has(Switch::ApiPutMissingWithUidNotFound) && sent.meta.uid != Name::EMPTY;
            return Err(Response::refused(if conflict {
                Reason::Conflict
            } else {
                Reason::NotFound
            }));
        };
        let version = sent.meta.resource_version;
        let version_mismatch = version != 0 && version != stored.meta.resource_version;
        let uid_mismatch = sent.meta.uid != Name::EMPTY && sent.meta.uid != stored.meta.uid;
        if version_mismatch || uid_mismatch {
            return Err(Response::refused(Reason::Conflict));
        }
        let mut object = Object::clone(&stored);
        if status {
            object.facts = with_status(&stored.facts, &sent.facts);
        } else {
            object.meta.labels = sent.meta.labels.clone();
            object.meta.finalizers = sent.meta.finalizers.clone();
            object.meta.owner_references = references::deduplicated(cx.cluster, &sent.meta.owner_references);
            object.facts = match (&stored.facts, &sent.facts) {
                (Facts::Pod(stored), Facts::Pod(sent)) => {
                    pod_update::with_spec(stored, sent, self.tolerations_defaulted)
                        .ok_or_else(|| Response::refused(Reason::Invalid))?
                }
                (stored, sent) => with_spec(stored, sent),
            };
            object.meta.generation += i64::from(bumps_generation(cx.cluster, &stored.facts, &object.facts));
        }
        let causes = validation::validate_update(cx.cluster, &stored, &object);
        if !causes.is_empty() {
            return Err(Response::refused_because(Reason::Invalid, causes));
        }
        self.update(cx, &stored, object, false, false, Rule("API-18"))
    }
}

/// Applies a status update, keeping the stored spec. For a Deployment this also updates the annotations (DP-3).
fn with_status(stored: &Facts, sent: &Facts) -> Facts {
    match (stored, sent) {
        (Facts::ReplicaSet(stored), Facts::ReplicaSet(sent)) => {
            Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                spec: stored.spec.clone(),
                ..ReplicaSetFacts::clone(sent)
            }))
        }
        (Facts::Deployment(stored), Facts::Deployment(sent)) => {
            Facts::Deployment(Arc::new(DeploymentFacts {
                spec: stored.spec.clone(),
                ..DeploymentFacts::clone(sent)
            }))
        }
        (Facts::RevisedSet(stored), Facts::RevisedSet(sent)) => {
            Facts::RevisedSet(Arc::new(RevisionOwnerFacts {
                spec: stored.spec.clone(),
                status: sent.status,
            }))
        }
        (Facts::Pod(stored), Facts::Pod(sent)) => {
            let mut pod = stored.clone();
            pod.phase = sent.phase;
            if pod.node == Name::EMPTY {
                // The first status update also binds the pod.
                pod.node = sent.node;
            }
            pod.detail.clone_from(&sent.detail);
            Facts::Pod(pod)
        }
        (Facts::Node(stored), Facts::Node(sent)) => node_facts::with_status(stored, sent),
        _ => stored.clone(),
    }
}

/// Applies a spec update, keeping the stored status.
fn with_spec(stored: &Facts, sent: &Facts) -> Facts {
    match (stored, sent) {
        (Facts::ReplicaSet(stored), Facts::ReplicaSet(sent)) => {
            Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                status: stored.status.clone(),
                ..ReplicaSetFacts::clone(sent)
            }))
        }
        (Facts::Deployment(stored), Facts::Deployment(sent)) => {
            Facts::Deployment(Arc::new(DeploymentFacts {
                status: stored.status.clone(),
                ..DeploymentFacts::clone(sent)
            }))
        }
        (Facts::RevisedSet(stored), Facts::RevisedSet(sent)) => {
            Facts::RevisedSet(Arc::new(RevisionOwnerFacts {
                spec: sent.spec.clone(),
                status: stored.status,
            }))
        }
        (Facts::Revision(_), Facts::Revision(_)) | (_, Facts::Lease(_)) => sent.clone(),
        (Facts::Node(stored), Facts::Node(sent)) => node_facts::with_spec(stored, sent),
        _ => stored.clone(),
    }
}

/// Returns whether an update increments `generation`: the spec changed, or a Deployment's annotations did.
fn bumps_generation(cluster: &Cluster, stored: &Facts, new: &Facts) -> bool {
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
