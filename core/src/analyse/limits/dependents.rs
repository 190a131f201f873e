//! Checks for remaining objects that depend on what a deletion removes, in ways that are not simulated.

use super::{Changes, DisruptedWorkload, ServiceState, add_ons, kinds, workload_of};
use crate::controllers::reconcile::{ReconcileContext, kinds::*, pods, values_at_path};
use crate::controllers::services::routes;
use crate::kubelet::startup;
use crate::object::{Object, ObjectKey, PodPhase};
use crate::{Map, Set};
use alloc::string::String;
use alloc::vec::Vec;

/// The remaining custom resources and volumes that appear to refer to a deleted object, or to a Service that loses its
/// last ready pod.
pub(super) fn custom_referrers(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let mut targets = Map::<String, Vec<ObjectKey>>::default();
    let deleted = changes
        .permanently_deleted
        .iter()
        .filter(|object| !cx.is_kind(object.kind, POD));
    let mut lost = Vec::from_iter(deleted.map(|object| object.key()));
    let down_services = changes
        .services
        .iter()
        .filter(|impact| impact.state == ServiceState::Down);
    lost.extend(down_services.map(|impact| impact.service));
    for key in lost {
        targets.entry(cx.text(key.name).into()).or_default().push(key);
    }
    let objects = if targets.is_empty() {
        Vec::new()
    } else {
        custom_objects(cx)
    };
    let referrers = objects.into_iter().filter(|object| {
        let fields = cx.fields(object);
        let mut sources = changes.restored_secrets.iter().map(|(_, source)| *source);
        let restores_only_target = targets.len() == 1 && sources.any(|source| source == object.key());
        cx.get_active(object.key()).is_some()
            && !kinds::is_snapshot(cx, object)
            && !add_ons::is_record(cx, object)
            && !restores_only_target
            && routes::refers_to(cx, object, &fields["spec"], &targets)
    });
    let mut keys = Vec::from_iter(referrers.map(Object::key));
    // A storage driver reads the Secrets that a volume names.
    for volume in cx.list(VOLUME, None).filter(|_| !targets.is_empty()) {
        let spec = &cx.fields(volume)["spec"];
        let refers = |source: &&str| routes::refers_to(cx, volume, &spec[source], &targets);
        keys.extend(["csi", "azureFile"].iter().any(refers).then(|| volume.key()));
    }
    keys
}

/// Every remaining custom resource.
pub(super) fn custom_objects<'a>(cx: &ReconcileContext<'a>) -> Vec<&'a Object> {
    let kinds = cx
        .cluster
        .kinds
        .ids()
        .filter(|kind| cx.cluster.kinds.get(*kind).custom);
    kinds.flat_map(|kind| cx.list_kind(Some(kind), None)).collect()
}

/// The workloads that require pod affinity, in a namespace that loses a pod for good. The affinity's selector is not
/// read.
pub(super) fn with_pod_affinity(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let lost_pods = changes.permanently_deleted.iter().filter(|pod| {
        pods::is_healthy(pod) && workload_of(cx, pod).and_then(|key| cx.get_active(key)).is_none()
    });
    let namespaces = Set::from_iter(lost_pods.map(|pod| pod.meta.namespace));
    let path = "spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution";
    let mut keys = Vec::new();
    for &namespace in &namespaces {
        for kind in [DEPLOYMENT, STATEFUL_SET, DAEMON_SET] {
            for workload in cx.list(kind, Some(namespace)) {
                let has_affinity = !values_at_path(&cx.fields(workload), path).is_empty();
                keys.extend((has_affinity && !workload.meta.is_deleting()).then(|| workload.key()));
            }
        }
    }
    keys
}

/// The workloads that lose a working pod, and get no ready pod in its place.
pub(super) fn with_fewer_pods(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let has_fewer = |workload: &&DisruptedWorkload<'_>| {
        let kind = workload.object.kind;
        match workload.replacement.and_then(|pod| cx.get_active(pod.key())) {
            Some(pod) => {
                (workload.loses_ready_pod || cx.is_kind(kind, JOB))
                    && (pods::phase(pod) == PodPhase::Pending || startup::startup_blocker(cx, pod).is_some())
            }
            // A StatefulSet waits for its lower ordinals. The other controllers replace a pod unless it is not needed,
            // or is refused, which is an outage.
            None => workload.loses_ready_pod && !workload.is_incomplete && cx.is_kind(kind, STATEFUL_SET),
        }
    };
    let workloads = changes.disrupted_workloads.values().filter(has_fewer);
    workloads.map(|workload| workload.object.key()).collect()
}

/// The deleted claims that a StatefulSet creates again, without their data.
pub(super) fn emptied_claims(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let claims = changes.deleted.iter().filter(|claim| {
        let mut owners = claim.meta.owner_references.iter();
        cx.is_kind(claim.kind, CLAIM)
            && cx.get_active(claim.key()).is_some()
            // The claim of a generic ephemeral volume starts empty by design.
            && !owners.any(|owner| cx.cluster.names.text_equals(owner.kind, POD.1))
    });
    claims.map(|claim| claim.key()).collect()
}
