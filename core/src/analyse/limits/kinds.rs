//! What is known about deleting an object of each built-in kind. A kind without a row is reported as unknown.

use super::recreation::APPLICATION;
use super::{Changes, ServiceState, add_ons, endpoints, services};
use crate::controllers::job;
use crate::controllers::operators::{self, is_operator_finalizer};
use crate::controllers::reconcile::{ReconcileContext, json_str, kinds::*, placement, pods, references};
use crate::controllers::services::routes;
use crate::object::{CrdFacts, Facts, Name, Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// What the deletion of an object does, apart from the deletion of its dependents.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KindEffect {
    /// Controllers, references or a limit for this kind cover it.
    Modelled,
    /// Nothing depends on the object.
    None,
    /// It changes what admission control accepts.
    Admission,
    /// It changes where requests go, or which are allowed.
    Traffic,
    /// It changes how pods are scaled, scheduled or protected.
    WorkloadPolicy,
    /// Components of the cluster read it.
    Configuration,
}

const EFFECTS: [(KindEffect, &str); 6] = [
    (
        KindEffect::Modelled,
        "Pod ReplicationController Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision Job CronJob Namespace \
         Node ConfigMap Secret ServiceAccount PersistentVolume PersistentVolumeClaim StorageClass VolumeAttachment \
         CSIDriver PriorityClass RuntimeClass ResourceClaim ResourceClaimTemplate CustomResourceDefinition IPAddress \
         Role RoleBinding ClusterRole ClusterRoleBinding",
    ),
    (
        KindEffect::None,
        "Event PodTemplate CertificateSigningRequest PodCertificateRequest ResourcePoolStatusRequest Binding \
         ComponentStatus Eviction SelfSubjectReview TokenReview LocalSubjectAccessReview SelfSubjectAccessReview \
         SelfSubjectRulesReview SubjectAccessReview",
    ),
    (
        KindEffect::Admission,
        "LimitRange ResourceQuota MutatingWebhookConfiguration ValidatingWebhookConfiguration MutatingAdmissionPolicy \
         MutatingAdmissionPolicyBinding ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding",
    ),
    (
        KindEffect::Traffic,
        "Service Endpoints EndpointSlice Ingress IngressClass NetworkPolicy",
    ),
    (
        KindEffect::WorkloadPolicy,
        "HorizontalPodAutoscaler PodDisruptionBudget EvictionRequest PodGroup CompositePodGroup Workload",
    ),
    (
        KindEffect::Configuration,
        "APIService ClusterTrustBundle CSINode CSIStorageCapacity DeviceClass DeviceTaintRule FlowSchema Lease \
         LeaseCandidate PriorityLevelConfiguration ResourceSlice ServiceCIDR StorageVersion StorageVersionMigration \
         VolumeAttributesClass",
    ),
];

pub(super) const NETWORK_POLICY: GroupKind = ("networking.k8s.io", "NetworkPolicy");
const SNAPSHOT: GroupKind = ("snapshot.storage.k8s.io", "VolumeSnapshot");
const SNAPSHOT_CONTENT: GroupKind = (SNAPSHOT.0, "VolumeSnapshotContent");

pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (NETWORK_POLICY, &["spec.podSelector"]),
    (
        ("batch", "CronJob"),
        &["spec.jobTemplate.spec.template.metadata.labels"],
    ),
];

/// The effect of a built-in kind, or `None` if it has not been classified.
pub fn built_in_effect(kind: &str) -> Option<KindEffect> {
    let row = EFFECTS
        .iter()
        .find(|(_, kinds)| kinds.split_whitespace().any(|name| name == kind));
    row.map(|(effect, _)| *effect)
}

/// Whether something that the deleted object applied to may remain.
pub(super) fn is_missed(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, object: &Object) -> bool {
    let namespace = object.meta.namespace;
    let is_removed_with_pods = changes
        .services
        .iter()
        .any(|impact| (impact.service, impact.state) == (object.key(), ServiceState::RemovedWithPods));
    // The input does not show which of the remaining workloads call a Service.
    let may_have_callers = is_removed_with_pods && has_pod(cx, namespace, &|_| true);
    let has_callers_elsewhere = is_removed_with_pods
        && (endpoints::admits_other_namespaces(cx, changes, object)
            || (endpoints::aliases(cx).iter())
                .any(|&(alias, target)| target == object.key() && cx.get_active(alias).is_some()));
    has_callers_elsewhere
        || !cx.is_terminating(namespace) && (may_have_callers || is_still_needed(cx, object) != Some(false))
}

type Labels = [(Name, Name)];

/// Whether the labels of a remaining pod match, or those of a pod that a remaining workload can create.
fn has_pod(cx: &mut ReconcileContext<'_>, namespace: Name, matches: &dyn Fn(&Labels) -> bool) -> bool {
    let mut running = cx.list(POD, Some(namespace));
    running.any(|pod| !pod.meta.is_deleting() && !pods::phase(pod).is_finished() && matches(&pod.meta.labels))
        || references::WORKLOAD_KINDS.into_iter().any(|kind| {
            cx.list(kind, Some(namespace)).any(|workload| {
                let (fields, mut labels) = (cx.fields(workload), Vec::new());
                let Some(template) = references::pod_template(&fields) else {
                    return false;
                };
                for (key, value) in template["metadata"]["labels"].as_object().into_iter().flatten() {
                    labels.push((cx.intern(key), cx.intern(json_str(value))));
                }
                !(workload.meta.is_deleting() || kind == JOB && job::is_finished(&fields)) && matches(&labels)
            })
        })
}

/// `Some(false)` if everything that the object applied to is gone too.
fn is_still_needed(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<bool> {
    let (namespace, fields) = (object.meta.namespace, cx.fields(object));
    let is_active = |cx: &ReconcileContext<'_>, key: Option<ObjectKey>| {
        cx.last_known(key?)
            .map(|known| cx.get_active(known.key()).is_some())
    };
    let mut selects_pod = |selector: &Value, labels: &Value| {
        let selector = placement::label_selector(cx, selector, labels)?;
        cx.knows_kind(POD)
            .then(|| has_pod(cx, namespace, &|labels| selector.matches(labels)))
    };
    let spec = &fields["spec"];
    if let Some(selector) = spec.get("podSelector").or(spec.get("selector")) {
        // A Service's selector is a plain map of labels.
        let is_plain = selector.as_object()?.values().any(Value::is_string);
        return selects_pod(
            selector,
            if is_plain {
                selector
            } else {
                &selector["matchLabels"]
            },
        );
    }
    match cx.text(cx.cluster.kinds.get(object.kind).kind) {
        "HorizontalPodAutoscaler" => {
            let target = &spec["scaleTargetRef"];
            let group = json_str(&target["apiVersion"])
                .rsplit_once('/')
                .map_or("", |(group, _)| group);
            let key = cx.key_named(
                (group, json_str(&target["kind"])),
                namespace,
                target["name"].as_str()?,
            );
            is_active(cx, key)
        }
        "Ingress" => {
            let backends = routes::backends(cx, object);
            let may_serve = |key: &ObjectKey| match cx.get_active(*key) {
                Some(service) => services::ready_pod_count(cx, service) != Some(0) || !cx.knows_kind(POD),
                None => !cx.is_absent(*key),
            };
            (!backends.is_empty()).then(|| backends.iter().any(may_serve))
        }
        "Endpoints" => is_active(cx, cx.key(SERVICE, namespace, object.meta.name)),
        "EndpointSlice" => {
            let name = cx
                .cluster
                .names
                .find(cx.label(object, "kubernetes.io/service-name")?)?;
            is_active(cx, cx.key(SERVICE, namespace, name))
        }
        // The local APIService of a CRD's version.
        "APIService" => Some(cx.label(object, "kube-aggregator.kubernetes.io/automanaged") != Some("true")),
        // An object that describes a Node, such as its Lease, is not needed without it.
        _ => {
            let mut owners = object.meta.owner_references.iter();
            let node = owners.find(|owner| cx.cluster.names.text_equals(owner.kind, NODE.1))?;
            is_active(cx, cx.key(NODE, Name::EMPTY, node.name))
        }
    }
}

/// The custom resources that are deleted or changed, except those whose controllers are modelled.
pub(super) fn custom_resources(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let objects = changes.deleted.iter().chain(&changes.changed).filter(|object| {
        cx.cluster.kinds.get(object.kind).custom
            && !is_snapshot(cx, object)
            && add_ons::known_effect(cx, object).is_none()
            && operators::inventory(cx, object).is_none()
            // Without a finalizer, Argo CD leaves an object's resources to the garbage collector.
            && !(object.meta.finalizers.is_empty() && cx.is_kind(object.kind, APPLICATION))
            && !cx.is_kind(object.kind, (APPLICATION.0, "ApplicationSet"))
    });
    objects.map(|object| object.key()).collect()
}

/// Whether an object of a built-in kind has a finalizer whose work is unknown.
pub(super) fn has_unknown_finalizer(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    let mut finalizers = object.meta.finalizers.iter().map(|name| cx.text(*name));
    !cx.cluster.kinds.get(object.kind).custom
        && finalizers.any(|name| is_operator_finalizer(name) && !super::FINALIZERS_WITH_LIMIT.contains(&name))
}

pub(crate) fn is_snapshot(cx: &ReconcileContext<'_>, object: &Object) -> bool {
    cx.is_kind(object.kind, SNAPSHOT) || cx.is_kind(object.kind, SNAPSHOT_CONTENT)
}

/// Whether deleting a VolumeSnapshot or its content destroys the snapshot's data, if the input shows that. Upstream:
/// `checkandRemoveSnapshotFinalizersAndCheckandDeleteContent` in kubernetes-csi/external-snapshotter.
pub(crate) fn destroys_snapshot(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<bool> {
    let fields = is_snapshot(cx, object).then(|| cx.fields(object))?;
    let content = match fields["status"]["boundVolumeSnapshotContentName"].as_str() {
        Some(name) => cx
            .key_named(SNAPSHOT_CONTENT, Name::EMPTY, name)
            .and_then(|key| cx.last_known(key))?,
        None => object,
    };
    Some(cx.fields(content)["spec"]["deletionPolicy"].as_str()? != "Retain")
}

/// The deleted Namespaces that may contain custom resources or claims which the input lacks, the CRDs of those
/// resources, and the other deleted objects whose dependents it may lack.
pub(super) fn incomplete_deletions(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let mut keys = changes.with_unseen_dependents.clone();
    let namespaces = Vec::from_iter(
        changes
            .deleted
            .iter()
            .filter(|object| cx.is_kind(object.kind, NAMESPACE)),
    );
    let is_unread = |definition: &Object| match definition.facts {
        Facts::Crd(CrdFacts { defines: Some(kind) }) => {
            cx.cluster.kinds.get(kind).is_namespaced()
                && !cx.knows_kind_id(kind)
                && add_ons::entry(cx, kind).is_none()
        }
        _ => true,
    };
    if !namespaces.is_empty() {
        let unread = Vec::from_iter(
            cx.list(CRD, None)
                .filter(|definition| is_unread(definition))
                .map(Object::key),
        );
        if !unread.is_empty() || !cx.knows_kind(CRD) || !cx.knows_kind(CLAIM) {
            keys.extend(namespaces.iter().map(|namespace| namespace.key()).chain(unread));
        }
    }
    keys
}

/// The targets that are VolumeAttachments. The driver detaches their volumes, whether or not a pod uses them.
pub(super) fn detached_volumes(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let targets = changes.targets.iter().copied();
    targets
        .filter(|key| cx.is_kind(key.kind, ("storage.k8s.io", "VolumeAttachment")))
        .collect()
}
