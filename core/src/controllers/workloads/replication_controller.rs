//! The ReplicationController controller (upstream: `replication`, which reuses `syncReplicaSet`).

use crate::controllers::reconcile::{ReconcileContext, Reconciler, kinds::*, pods};
use crate::controllers::workloads::is_active;
use crate::model::{Actor, ControllerId, Rule};
use crate::object::ObjectKey;

pub(crate) const REPLICATION_CONTROLLERS: Reconciler = Reconciler {
    id: ControllerId::ReplicationController,
    part_of: Some(Actor::ReplicaSetController),
    reads: &[(REPLICATION_CONTROLLER, pods::WORKLOAD_FIELDS)],
    index_keys: |cx, object| pods::workload_keys(cx, object, REPLICATION_CONTROLLER),
    related_keys: |cx, object| pods::potential_adopters(cx, object, REPLICATION_CONTROLLER),
    sync,
    ..Reconciler::DEFAULT
};

fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let (owner, fields) = pods::workload_to_sync(cx, key)?;
    let mut active_pods = pods::claim_pods(cx, owner, |_, pod| {
        is_active(pod) || pods::is_controlled_by(pod, owner)
    })?;
    active_pods.retain(|pod| is_active(pod));
    let replicas = pods::count_or(&fields["spec"]["replicas"], 1);
    for _ in (active_pods.len()..replicas).take(pods::BURST_REPLICAS) {
        pods::create(cx, owner, &fields["spec"]["template"], "");
    }
    pods::sort_by_progress(&mut active_pods);
    for pod in active_pods.iter().skip(replicas) {
        cx.delete(Rule("CTL-4"), pod);
    }
    Some(())
}
