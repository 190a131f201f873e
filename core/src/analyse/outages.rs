//! Finds what stops working after a deletion.

use crate::Set;
use crate::analyse::limits::{
    AdmissionRisk, Changes, ServiceImpact, ServiceState, has_unsimulated_controller, workload_of,
};
use crate::controllers::admission::LIMIT_RANGE;
use crate::controllers::admission::refusal::{Refusal, refusal};
use crate::controllers::kinds::{CLAIM, DEPLOYMENT, JOB, POD, REPLICA_SET, SERVICE_ACCOUNT};
use crate::controllers::reconcile::references::{Purpose, WORKLOAD_KINDS};
use crate::controllers::reconcile::{placement, pods, references};
use crate::controllers::services::routes;
use crate::controllers::{ControllerSet, ReconcileContext, job, json_array, json_str};
use crate::kubelet::startup::{StartupBlocker, startup_blocker};
use crate::model::ControllerId;
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// An object that stops working, although it or its pods remain.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    /// A workload, a pod without one, a Service, a route, or a claim that refers to a StorageClass.
    pub object: ObjectKey,
    /// Identifies the kind of failure in reports and messages.
    pub reason: &'static str,
    /// The referenced object whose absence causes the outage, or `None` if the outage has another cause.
    pub missing: Option<ObjectKey>,
    /// `true` if the run deletes `missing`, and `false` if it was never in the snapshot.
    pub is_deleted: bool,
    /// The admission check that refuses new pods, unless they refer to `missing` themselves.
    pub check: Option<&'static str>,
    /// Whether it fails only if it is changed later, as a bound claim does without its StorageClass.
    pub(super) works_for_now: bool,
}

impl Outage {
    fn new(object: ObjectKey, reason: &'static str) -> Self {
        Outage {
            object,
            reason,
            missing: None,
            is_deleted: false,
            check: None,
            works_for_now: false,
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
        Outage::new(object, reason).without(missing, is_deleted)
    }

    fn without(self, missing: ObjectKey, is_deleted: bool) -> Self {
        Outage {
            missing: Some(missing),
            is_deleted,
            ..self
        }
    }
}

/// Whether a new pod cannot start, because its volume stays attached to the node that has made its predecessor unready.
fn waits_for_dead_node(cx: &mut ReconcileContext<'_>, replacement: Option<&Object>) -> bool {
    let pod = replacement.and_then(|pod| cx.get_active(pod.key()));
    pod.is_some_and(|pod| startup_blocker(cx, pod) == Some(StartupBlocker::VolumeAttached))
}

/// The outages at the end of a simulation run in which these `controllers` were enabled.
pub(super) fn outages(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    controllers: ControllerSet,
    risks: &[AdmissionRisk],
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
        } else if (workload.loses_ready_pod || waits_for_dead_node(cx, workload.replacement))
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
    add_refusals(
        cx,
        changes,
        risks.iter().any(|risk| risk.operation == "PARAMETER"),
        &mut outages,
    );
    add_broken_routes(cx, changes, &mut outages);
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
        for kind in WORKLOAD_KINDS.into_iter().chain([CLAIM, POD]) {
            for object in cx.list(kind, Some(namespace).filter(|name| *name != Name::EMPTY)) {
                // A workload reports the references of its pods.
                let is_covered = kind == POD
                    && workload_of(cx, object).is_some_and(|key| {
                        cx.get_active(key)
                            .is_some_and(|workload| cx.fields(workload)["spec"].is_object())
                    });
                if is_covered || !needs_referenced_objects(cx, object) {
                    continue;
                }
                // An old ReplicaSet that still has pods can refer to objects that its Deployment no longer refers to.
                let referrer = cx
                    .own_or_controller_key(object, DEPLOYMENT)
                    .filter(|key| cx.get_active(*key).is_some());
                let referrer = referrer.unwrap_or(object.key());
                for (missing, purpose) in references::required_objects(cx, object, None) {
                    if removed_keys.contains(&missing) && reported_references.insert((referrer, missing)) {
                        outages.extend(match (kind, purpose) {
                            (POD, Purpose::Startup | Purpose::ImagePull) => {
                                Some(Outage::new(referrer, "pod-cannot-restart").without(missing, true))
                            }
                            (POD, _) if cx.is_kind(missing.kind, SERVICE_ACCOUNT) => {
                                Some(Outage::new(referrer, "no-identity").without(missing, true))
                            }
                            // A running pod has been admitted and scheduled, and keeps its claims.
                            (POD, _) => None,
                            (CLAIM, _) => Some(Outage {
                                works_for_now: cx.fields(object)["status"]["phase"] == "Bound",
                                ..Outage::for_missing_reference(referrer, purpose, missing, true)
                            }),
                            _ => Some(Outage::for_missing_reference(referrer, purpose, missing, true)),
                        });
                    }
                }
            }
        }
    }
}

/// Adds the workloads whose next pod is refused: those that lose a pod, and those that lose the LimitRange or the
/// policy's parameter that let their pods in.
fn add_refusals(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    loses_parameter: bool,
    outages: &mut Vec<Outage>,
) {
    let removed = Set::from_iter(changes.permanently_deleted.iter().map(|object| object.key()));
    let ranges = Vec::from_iter(
        removed
            .iter()
            .copied()
            .filter(|key| cx.is_kind(key.kind, LIMIT_RANGE)),
    );
    let mut workloads = Vec::from_iter(
        changes
            .disrupted_workloads
            .values()
            .map(|workload| workload.object),
    );
    if !ranges.is_empty() || loses_parameter {
        let all = WORKLOAD_KINDS.into_iter().flat_map(|kind| cx.list(kind, None));
        let is_new = |object: &&Object| !changes.disrupted_workloads.contains_key(&object.key());
        workloads.extend(all.filter(is_new).filter(|object| {
            cx.own_or_controller_key(object, DEPLOYMENT)
                .is_none_or(|key| key == object.key() || cx.get_active(key).is_none())
        }));
    }
    for workload in workloads {
        let key = workload.key();
        let (check, cause) = match needs_referenced_objects(cx, workload)
            .then(|| refusal(cx, workload))
            .flatten()
        {
            Some(Refusal::PodSecurity) => ("pod-security", None),
            Some(Refusal::MissingParameter(parameter)) => ("parameter", Some(parameter)),
            Some(Refusal::MissingResources(_)) => (
                "quota",
                ranges
                    .iter()
                    .copied()
                    .find(|range| range.namespace == key.namespace),
            ),
            Some(Refusal::MissingObject(_) | Refusal::QuotaUsedUp(_)) | None => continue,
            Some(Refusal::LimitRange | Refusal::DefaultBelowRequest) => ("bounds", None),
        };
        let is_deleted = cause.is_some_and(|cause| removed.contains(&cause));
        if is_deleted || changes.disrupted_workloads.contains_key(&key) {
            outages.push(Outage {
                missing: cause,
                is_deleted,
                check: Some(check),
                ..Outage::new(key, "pods-refused")
            });
        }
    }
}

/// Adds the Ingresses and routes that refer to a deleted Service or certificate.
fn add_broken_routes(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, outages: &mut Vec<Outage>) {
    let removed = Set::from_iter(changes.permanently_deleted.iter().map(|object| object.key()));
    for kind in routes::ROUTE_KINDS {
        for route in cx.list(kind, None).filter(|route| !route.meta.is_deleting()) {
            let references = [
                ("no-backend", routes::backends(cx, route)),
                ("no-certificate", routes::certificates(cx, route)),
            ];
            for (reason, keys) in references {
                for key in Set::from_iter(keys)
                    .into_iter()
                    .filter(|key| removed.contains(key))
                {
                    outages.push(Outage::new(route.key(), reason).without(key, true));
                }
            }
        }
    }
}

/// Whether something that is not simulated may give a Service a ready pod again.
pub(super) fn may_recover(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    service: ObjectKey,
    controllers: ControllerSet,
) -> bool {
    let selector = cx
        .get(service)
        .and_then(|service| placement::spec_selector(cx, service));
    changes.deleted.iter().any(|pod| {
        let workload = workload_of(cx, pod).and_then(|key| changes.disrupted_workloads.get(&key));
        pod.meta.namespace == service.namespace
            && pods::is_healthy(pod)
            && selector
                .as_ref()
                .is_some_and(|selector| selector.matches(&pod.meta.labels))
            && (has_unsimulated_ancestor(cx, changes, pod)
                || workload.is_some_and(|workload| {
                    workload.is_incomplete
                        || !is_pod_replacement_simulated(cx, workload.object.key(), controllers)
                }))
    })
}

/// Whether a controller that is not simulated may replace the pod, or a deleted workload that controls it.
fn has_unsimulated_ancestor(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, pod: &Object) -> bool {
    let deleted_controller = |object: &&Object| {
        let uid = crate::controllers::workloads::controller_of(object)?.uid;
        changes
            .deleted
            .iter()
            .copied()
            .find(|owner| owner.meta.uid == uid)
    };
    // The chain from a pod to its workload has at most three objects. Owner references can also form a cycle.
    let mut chain = core::iter::successors(Some(pod), deleted_controller).take(3);
    chain.any(|object| has_unsimulated_controller(cx, object))
}

/// Adds the Services that are down, and the routes that fail with them.
pub(super) fn add_service_outages(services: &[ServiceImpact], outages: &mut Vec<Outage>) {
    for impact in services {
        let (service_reason, route_reason) = match impact.state {
            ServiceState::Down => (Some("no-endpoints"), "no-backend"),
            ServiceState::Deleted => (Some("service-deleted"), "no-backend"),
            ServiceState::RemovedWithPods => (None, "no-backend"),
            ServiceState::Unrouted => (None, "route-deleted"),
            ServiceState::PossiblyDown | ServiceState::Interrupted(_) => continue,
        };
        outages.extend(service_reason.map(|reason| Outage::new(impact.service, reason)));
        for &route in &impact.routes {
            if !outages
                .iter()
                .any(|outage| (outage.object, outage.reason) == (route, route_reason))
            {
                outages.push(Outage::new(route, route_reason));
            }
        }
    }
}

/// Whether the object remains and still needs the objects that it refers to. A finished Job and a ReplicaSet without
/// replicas do not need them.
fn needs_referenced_objects(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    let is_idle = cx.is_kind(object.kind, REPLICA_SET) && cx.fields(object)["spec"]["replicas"] == 0
        || cx.is_kind(object.kind, JOB) && job::is_finished(&cx.fields(object))
        || pods::phase(object).is_finished();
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
        && (!cx.is_kind(workload.kind, DEPLOYMENT) || controllers.contains(ControllerId::ReplicaSet))
        && controllers.contains(ControllerId::Kubelet)
}

fn has_failed(job: &Value) -> bool {
    json_array(&job["status"]["conditions"]).iter().any(|condition| {
        condition["status"] == "True" && matches!(json_str(&condition["type"]), "Failed" | "FailureTarget")
    })
}
