//! Finds what stops working after a deletion.

use crate::Set;
use crate::controllers::kinds::{CLAIM, DEPLOYMENT, JOB, POD, REPLICA_SET};
use crate::controllers::limits::{Changes, workload_of};
use crate::controllers::references::{self, Purpose, WORKLOAD_KINDS};
use crate::controllers::{ControllerSet, ReconcileContext, job, json_array, json_str, pods};
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// An object that a deletion leaves in place, but not working.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Outage {
    /// A workload, or a claim that refers to a StorageClass.
    pub object: ObjectKey,
    /// Identifies the kind of failure in reports and messages.
    pub reason: &'static str,
    /// The referenced object whose absence causes the outage, or `None` if the outage has another cause.
    pub missing: Option<ObjectKey>,
    /// `true` if the run deletes `missing`, and `false` if it was never in the snapshot.
    pub is_deleted: bool,
}

impl Outage {
    fn new(object: ObjectKey, reason: &'static str) -> Self {
        Outage {
            object,
            reason,
            missing: None,
            is_deleted: false,
        }
    }

    fn for_missing_reference(
        object: ObjectKey,
        purpose: Purpose,
        missing: ObjectKey,
        is_deleted: bool,
    ) -> Self {
        let reason = match purpose {
            Purpose::Admission => "pods-refused",
            Purpose::Scheduling => "pods-unschedulable",
            Purpose::Startup => "pods-cannot-start",
            Purpose::ImagePull => "image-pull",
            Purpose::Provisioning => "no-provisioning",
            Purpose::Dns => "no-dns",
        };
        Outage {
            object,
            reason,
            missing: Some(missing),
            is_deleted,
        }
    }
}

/// The outages at the end of a simulation run in which these `controllers` were enabled.
pub(super) fn outages(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    controllers: ControllerSet,
) -> Vec<Outage> {
    let mut outages = Vec::new();
    // `ready_workloads` has the workloads in `examined_namespaces` that have a ready pod.
    let (mut examined_namespaces, mut ready_workloads) = (Set::default(), Set::default());
    for (&key, workload) in changes.disrupted_workloads.iter() {
        if cx.is_kind(key.kind, JOB) {
            let (before, after) = (cx.initial_fields(workload.object), cx.fields(workload.object));
            let has_new_failed_index = before["status"]["failedIndexes"] != after["status"]["failedIndexes"];
            if has_new_failed_index || has_failed(&after) && !has_failed(&before) {
                outages.push(Outage::new(key, "job-fails"));
            }
        } else if workload.loses_ready_pod
            && !workload.is_incomplete
            && is_pod_replacement_simulated(cx, key, controllers)
        {
            if examined_namespaces.insert(key.namespace) {
                let ready_pods = cx
                    .list(POD, Some(key.namespace))
                    .filter(|pod| pods::is_healthy(pod));
                ready_workloads.extend(ready_pods.filter_map(|pod| workload_of(cx, pod)));
            }
            if !ready_workloads.contains(&key) && cx.fields(workload.object)["spec"]["replicas"] != 0 {
                outages.push(Outage::new(key, "no-ready-pod"));
            }
        }
        if needs_referenced_objects(cx, workload.object) {
            let missing_keys = references::missing_for_admission(cx, workload.object).into_iter();
            let missing_from_dump = missing_keys.filter(|missing| cx.last_known(*missing).is_none());
            outages.extend(
                missing_from_dump
                    .map(|missing| Outage::for_missing_reference(key, Purpose::Admission, missing, false)),
            );
            for (missing, purpose) in
                references::required_objects(cx, workload.object, Some(Purpose::Startup))
            {
                if references::is_missing_config_map(cx, missing) {
                    outages.push(Outage::for_missing_reference(key, purpose, missing, false));
                }
            }
        }
    }
    add_broken_references(cx, changes, &mut outages);
    outages
}

fn add_broken_references(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, outages: &mut Vec<Outage>) {
    let reference_targets = changes
        .permanently_deleted
        .iter()
        .filter(|object| references::can_be_referenced(cx, object));
    let removed_keys: Set<ObjectKey> = reference_targets.map(|object| object.key()).collect();
    let mut namespaces: Set<Name> = removed_keys.iter().map(|key| key.namespace).collect();
    if namespaces.contains(&Name::EMPTY) {
        namespaces.retain(|namespace| *namespace == Name::EMPTY);
    }
    let mut reported_references = Set::default();
    for &namespace in namespaces.iter() {
        for kind in WORKLOAD_KINDS.into_iter().chain([CLAIM]) {
            for object in cx.list(kind, Some(namespace).filter(|name| *name != Name::EMPTY)) {
                if !needs_referenced_objects(cx, object) {
                    continue;
                }
                // An old ReplicaSet that still has pods can refer to objects that its Deployment no longer refers to.
                let referrer = cx
                    .own_or_controller_key(object, DEPLOYMENT)
                    .filter(|key| cx.get_active(*key).is_some());
                let referrer = referrer.unwrap_or(object.key());
                for (missing, purpose) in references::required_objects(cx, object, None) {
                    if removed_keys.contains(&missing) && reported_references.insert((referrer, missing)) {
                        outages.push(Outage::for_missing_reference(referrer, purpose, missing, true));
                    }
                }
            }
        }
    }
}

/// Whether the object remains and still needs the objects that it refers to. A finished Job and a ReplicaSet without
/// replicas do not need them.
fn needs_referenced_objects(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    let is_idle = cx.is_kind(object.kind, REPLICA_SET) && cx.fields(object)["spec"]["replicas"] == 0
        || cx.is_kind(object.kind, JOB) && job::is_finished(&cx.fields(object));
    !is_idle && cx.get_active(object.key()).is_some() && !cx.is_terminating(object.meta.namespace)
}

/// Whether `controllers` includes every controller that is needed to replace the workload's pods. A workload controller
/// has the name of the kind that it manages, in lower case.
fn is_pod_replacement_simulated(
    cx: &ReconcileContext<'_>,
    workload: ObjectKey,
    controllers: ControllerSet,
) -> bool {
    let kind = cx.text(cx.cluster.kinds.get(workload.kind).kind);
    controllers.names().any(|name| name.eq_ignore_ascii_case(kind))
        && (!cx.is_kind(workload.kind, DEPLOYMENT) || controllers.contains("replicaset"))
        && controllers.contains("kubelet")
}

fn has_failed(job: &Value) -> bool {
    json_array(&job["status"]["conditions"]).iter().any(|condition| {
        condition["status"] == "True" && matches!(json_str(&condition["type"]), "Failed" | "FailureTarget")
    })
}
