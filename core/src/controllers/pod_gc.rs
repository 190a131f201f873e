//! The pod garbage collector, which force-deletes the pods of removed nodes and the terminating pods of out-of-service
//! nodes (upstream: `gcOrphaned` and `gcTerminating` in `podgc`).

use super::reconcile::{placement, pods};
use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{ReconcileContext, Reconciler};
use crate::controllers::workloads::controller_of;
use crate::model::{ControllerId, DeleteOptions, Rule};
use crate::object::{Duration, Name, ObjectKey};
use alloc::vec::Vec;

/// The time from a node's removal until its pods are deleted: upstream's `quarantineTime` of 40 s plus its
/// `gcCheckPeriod` of 20 s.
pub(super) const ORPHAN_DELETION_DELAY: Duration = Duration::from_secs(60);

pub(super) const OUT_OF_SERVICE_TAINT: &str = "node.kubernetes.io/out-of-service";

pub(super) const POD_GC: Reconciler = Reconciler {
    id: ControllerId::PodGc,
    // Map a Node to itself, and a pod to its Node.
    index_keys: |cx, object| {
        Vec::from_iter(match pods::node_name(object) {
            Name::EMPTY => cx.is_kind(object.kind, NODE).then(|| object.key()),
            node => cx.key(NODE, Name::EMPTY, node),
        })
    },
    sync,
    ..Reconciler::DEFAULT
};

fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let node = cx.get(key);
    if let Some(node) = node {
        // While the Node exists, continue only if it is out of service and is not ready or unreachable.
        let taints = placement::taints(node);
        taints
            .iter()
            .find(|taint| cx.text(taint.key) == OUT_OF_SERVICE_TAINT)?;
        taints
            .iter()
            .find(|taint| [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE].contains(&taint.key))?;
    } else {
        // If the simulated cluster never had any Nodes, its pods are not treated as orphaned.
        cx.list_including_deleted(NODE, None).next()?;
        cx.wait_until(cx.known_absent_since(key)? + ORPHAN_DELETION_DELAY)?;
    }
    let node_removed_at = cx.known_absent_since(key);
    for pod in cx.objects_indexed_under(key) {
        let late_creation = pod.meta.creation_timestamp.filter(|&created_at| {
            node_removed_at
                .is_some_and(|time| created_at >= (time + ORPHAN_DELETION_DELAY).truncate_to_seconds())
        });
        let should_delete = match late_creation {
            _ if pod.meta.is_deleting() => !pod.meta.grace_period_is_zero(),
            None => node.is_none(),
            // A pod whose template sets `nodeName` to the missing node would be deleted and recreated forever.
            Some(_) if controller_of(pod).is_some() => false,
            Some(created_at) => {
                cx.wake_at(created_at + ORPHAN_DELETION_DELAY);
                created_at + ORPHAN_DELETION_DELAY <= cx.now
            }
        };
        if should_delete {
            cx.delete_with(
                Rule("CTL-9"),
                pod,
                DeleteOptions {
                    grace_period_s: Some(0),
                    ..DeleteOptions::default()
                },
            );
        }
    }
    Some(())
}
