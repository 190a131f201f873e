//! Decides whether a new pod becomes ready.

use super::references::{Need, is_missing_config_map, required};
use super::{placement, pods, volumes};
use crate::controllers::reconcile::{Sync, kinds::*};
use crate::object::{Name, Object};
use crate::workloads::controller_of;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (POD, &["status.conditions.reason", "status.containerStatuses!"]),
    (VOLUME, &["spec.hostPath!"]),
];

/// Why a new pod does not become ready.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Obstacle {
    /// No node fits, or a claim or its storage is gone.
    Unschedulable,
    /// No node that fits the pod matches the node affinity of its volumes.
    VolumeUnreachable,
    /// A ConfigMap or Secret is gone.
    ConfigurationMissing,
    /// In the snapshot, no pod of the same template is ready.
    Stalled {
        /// Whether those pods have a node.
        scheduled: bool,
    },
}

impl Obstacle {
    /// Whether the scheduler still binds the pod to a node.
    pub(crate) fn allows_binding(self) -> bool {
        matches!(
            self,
            Obstacle::ConfigurationMissing | Obstacle::Stalled { scheduled: true }
        )
    }
}

/// What keeps a pending pod from becoming ready. Outside a snapshot, only claims and nodes are considered, because a
/// scenario need not define everything that its pods refer to.
pub(crate) fn obstacle(cx: &mut Sync<'_>, pod: &Object) -> Option<Obstacle> {
    if !placement::is_schedulable(cx, pod) {
        return Some(Obstacle::Unschedulable);
    }
    let stalled = &cx.gaps?.stalled;
    let mounts = volumes::mounts(cx, pod);
    let mounted = mounts.iter().filter_map(|mount| cx.get(mount.claim));
    let claims: Vec<&Object> = mounted.collect();
    if let Some(obstacle) = storage_obstacle(cx, pod, &claims) {
        return Some(obstacle);
    }
    for (key, _) in required(cx, pod, Some(Need::Startup)) {
        if cx.gone(key).is_some() || is_missing_config_map(cx, key) {
            return Some(Obstacle::ConfigurationMissing);
        }
    }
    let mut siblings = stalled.get(&controller_of(pod)?.name)?.iter();
    let sibling = siblings.find(|sibling| pods::have_same_template(cx.cluster, pod, sibling))?;
    let scheduled = pods::node(sibling) != Name::EMPTY;
    // An unscheduled pod may have been blocked by its volume, so a replacement with a new claim is assumed to
    // start.
    let has_new_claim = |claim: &&Object| !cx.is_from_snapshot(claim) && !pods::is_controlled(claim, pod);
    (scheduled || !claims.iter().any(has_new_claim)).then_some(Obstacle::Stalled { scheduled })
}

/// The volume that a claim is bound to, even if it was deleted.
pub(crate) fn volume_of<'a>(cx: &mut Sync<'a>, claim: &Object) -> Option<&'a Object> {
    let fields = cx.fields(claim);
    let key = cx.named(VOLUME, Name::EMPTY, fields["spec"]["volumeName"].as_str()?)?;
    cx.last_known(key)
}

/// The node selector of the volume with these fields.
pub(crate) fn node_affinity(volume: &Value) -> &Value {
    &volume["spec"]["nodeAffinity"]["required"]
}

/// Upstream: `checkBoundClaims` in the scheduler's VolumeBinding plugin.
fn storage_obstacle(cx: &mut Sync<'_>, pod: &Object, claims: &[&Object]) -> Option<Obstacle> {
    let mut pinned: Vec<Arc<Value>> = Vec::new();
    for claim in claims {
        if let Some(volume) = volume_of(cx, claim) {
            pinned.extend(Some(cx.fields(volume)).filter(|fields| node_affinity(fields).is_object()));
        }
    }
    pinned.first()?;
    cx.list_including_deleted(NODE, None).next()?;
    let fields = cx.fields(pod);
    let is_reachable = cx.list(NODE, None).any(|node| {
        pinned
            .iter()
            .all(|volume| placement::matches_terms(cx, node_affinity(volume), node))
            && placement::fits(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
    });
    // If no known node matches the volumes' node affinity, the snapshot may just omit that node.
    let is_known = cx.list_including_deleted(NODE, None).any(|node| {
        pinned
            .iter()
            .all(|volume| placement::matches_terms(cx, node_affinity(volume), node))
    });
    (is_known && !is_reachable && pods::node(pod) == Name::EMPTY).then_some(Obstacle::VolumeUnreachable)
}
