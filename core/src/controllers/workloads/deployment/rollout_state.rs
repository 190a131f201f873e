//! Whether a Deployment's rollout has finished, judged from the stored objects.

use super::status::is_complete;
use super::sync::{is_controlled_by, replica_set_facts, spec_replicas};
use super::{annotations, conditions};
use crate::model::Cluster;
use crate::object::{DeploymentFacts, Facts, Object};

/// Whether the rollout has finished. A Deployment that loses pods after its rollout does not start another (DP-12).
pub(crate) fn has_finished_rollout(cluster: &Cluster, deployment: &Object, facts: &DeploymentFacts) -> bool {
    let (names, status) = (&cluster.names, &facts.status);
    let progressing = names
        .find("Progressing")
        .and_then(|name| conditions::get(&status.conditions, name));
    let was_complete =
        progressing.is_some_and(|condition| names.text(condition.reason) == "NewReplicaSetAvailable");
    is_complete(&facts.spec, deployment.meta.generation, status)
        || was_complete && status.replicas == status.updated_replicas
}

/// The ReplicaSet that makes every sync a scaling event, so that the rollout never advances. It is the only active one
/// and has the desired size, so `scale` does not update its stale `desired-replicas` annotation (DP-1 step 7, DP-5).
pub(crate) fn replica_set_with_stale_annotation<'a>(
    cluster: &Cluster,
    deployment: &Object,
    desired: i32,
    dependents: &[&'a Object],
) -> Option<&'a Object> {
    let mut active = dependents
        .iter()
        .filter(|dependent| is_controlled_by(dependent, deployment.meta.uid) && spec_replicas(dependent) > 0);
    let replica_set = *active.next().filter(|_| active.next().is_none())?;
    let annotations = &replica_set_facts(replica_set)?.annotations;
    let annotated = annotations::replica_count(cluster, annotations, annotations::DESIRED_REPLICAS)?;
    (spec_replicas(replica_set) == desired && annotated != desired).then_some(replica_set)
}

/// Whether the Deployment has all its replicas, so that its progress deadline no longer matters.
pub(in crate::controllers::workloads) fn is_at_rest(deployment: &Object) -> bool {
    matches!(&deployment.facts, Facts::Deployment(facts) if is_complete(&facts.spec, deployment.meta.generation, &facts.status))
}
