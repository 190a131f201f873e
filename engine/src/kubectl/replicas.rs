//! The replica counts that `kubectl get` shows.
//!
//! They are counted from a workload's pods, so that they agree with the picture at every step. The stored status can
//! lag behind, and an input can omit it. It is used only if the input has no pods for a workload that no controller
//! manages.

use super::client::Client;
use super::pod_status::counts_as_ready;
use super::revisions;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::internal::kinds::{
    DAEMON_SET, DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::object::{Facts, Name, Object};
use serde_json::{Value, json};

#[derive(Clone, Copy, Default)]
struct Counts {
    current: i64,
    ready: i64,
    available: i64,
}

/// The counts of a workload, as fields of its `status`. `None` for other kinds.
pub(super) fn status(client: &Client<'_>, object: &Object) -> Option<Value> {
    let (counts, updated) = match client.group_kind(object.kind) {
        DEPLOYMENT => of_deployment(client, object),
        REPLICA_SET | REPLICATION_CONTROLLER | STATEFUL_SET => (
            of_pod_owner(client, object),
            revisions::updated_count(client, object),
        ),
        DAEMON_SET => {
            let Counts { current, ready, .. } = of_pod_owner(client, object);
            let mut status = json!({ "currentNumberScheduled": current, "numberReady": ready });
            let world = client.context.world;
            let has_nodes = || {
                client
                    .cluster()
                    .kind_named(("", "Node"))
                    .is_some_and(|kind| world.api().of_kind(kind).next().is_some())
            };
            if let Some(updated) = revisions::updated_count(client, object)
                && (revisions::are_simulated(client, object)
                    || !world.is_whole(object) && is_managed(client, object) && has_nodes())
            {
                let desired = client.context.world.desired_daemon_count(object) as i64;
                // A Pod without a known Node cannot raise a count above the number of Nodes.
                let [current, ready, updated] = [current, ready, updated].map(|count| count.min(desired));
                status = json!({
                    "desiredNumberScheduled": desired, "currentNumberScheduled": current, "numberReady": ready,
                    "numberAvailable": ready, "updatedNumberScheduled": updated,
                });
            }
            return Some(status);
        }
        _ => return None,
    };
    let mut status = json!({
        "replicas": counts.current, "readyReplicas": counts.ready, "availableReplicas": counts.available,
        "updatedReplicas": updated,
    });
    if let Facts::RevisedSet(facts) = &object.facts
        && facts.status.update_revision != Name::EMPTY
    {
        status["currentRevision"] = client.text(facts.status.current_revision).into();
        status["updateRevision"] = client.text(facts.status.update_revision).into();
        status["observedGeneration"] = facts.status.observed_generation.into();
    }
    Some(status)
}

fn of_pod_owner(client: &Client<'_>, owner: &Object) -> Counts {
    let pods = revisions::counted_pods(client, owner);
    if pods.is_empty() && !is_managed(client, owner) {
        return stored_counts(client, owner);
    }
    // The StatefulSet and DaemonSet controllers also count terminating pods.
    let counts_all = matches!(client.group_kind(owner.kind), STATEFUL_SET | DAEMON_SET);
    let mut counts = Counts::default();
    for pod in pods.into_iter().filter(|pod| counts_all || is_active(pod)) {
        counts.current += 1;
        counts.ready +=
            i64::from(matches!(&pod.facts, Facts::Pod(facts) if counts_as_ready(client, pod, facts)));
    }
    counts.available = match &owner.facts {
        Facts::ReplicaSet(facts) if facts.spec.min_ready_seconds > 0 => {
            counts.ready.min(facts.status.available_replicas.into())
        }
        _ => counts.ready,
    };
    counts
}

/// The sums over the Deployment's ReplicaSets, and the number of pods with its template if that is known.
fn of_deployment(client: &Client<'_>, deployment: &Object) -> (Counts, Option<i64>) {
    let replica_sets = client.controlled_by(deployment, REPLICA_SET);
    if replica_sets.is_empty() && !is_managed(client, deployment) {
        return (stored_counts(client, deployment), None);
    }
    let hash_label = client.cluster().names.find(HASH_LABEL).unwrap_or(Name::EMPTY);
    let (mut sum, mut updated) = (Counts::default(), Some(0_i64));
    for replica_set in replica_sets {
        let counts = of_pod_owner(client, replica_set);
        sum.current = sum.current.saturating_add(counts.current);
        sum.ready = sum.ready.saturating_add(counts.ready);
        sum.available = sum.available.saturating_add(counts.available);
        updated = match (&deployment.facts, &replica_set.facts) {
            (Facts::Deployment(facts), Facts::ReplicaSet(set_facts)) => {
                let is_updated = set_facts
                    .spec
                    .template
                    .equals_ignoring(&facts.spec.template, hash_label);
                updated.map(|updated| updated + counts.current * i64::from(is_updated))
            }
            _ => None,
        };
    }
    (sum, updated)
}

/// Whether a simulated controller keeps the workload's status up to date.
fn is_managed(client: &Client<'_>, workload: &Object) -> bool {
    let (world, config) = (client.context.world, client.context.world.config());
    let has_controller = config.runs(match client.group_kind(workload.kind) {
        DEPLOYMENT => ControllerId::Deployment,
        REPLICA_SET => ControllerId::ReplicaSet,
        STATEFUL_SET => ControllerId::StatefulSet,
        DAEMON_SET => ControllerId::DaemonSet,
        _ => ControllerId::ReplicationController,
    });
    has_controller
        && !world
            .gaps()
            .is_some_and(|gaps| gaps.incomplete.contains(&workload.meta.uid))
}

fn stored_counts(client: &Client<'_>, workload: &Object) -> Counts {
    let fields = client.context.world.fields(workload);
    let count = |key: &str| fields["status"][key].as_i64();
    Counts {
        current: count("replicas").or(count("currentNumberScheduled")).unwrap_or(0),
        ready: count("readyReplicas").unwrap_or(0),
        available: count("availableReplicas").unwrap_or(0),
    }
}
