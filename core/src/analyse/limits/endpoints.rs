//! What a snapshot shows about the pods behind a Service, and about those who call it.

use super::{Changes, workload_of};
use crate::controllers::reconcile::{
    ReconcileContext, json_array, json_str, kinds::*, placement, pods, references, values_at_path,
};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;

const SLICE: GroupKind = ("discovery.k8s.io", "EndpointSlice");

pub(super) const TEMPLATE_FIELDS: &[&str] = &[
    "spec.template.spec.containers.ports.name",
    "spec.template.spec.initContainers.ports.name",
];

pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (
        SERVICE,
        &["spec.externalName", "spec.ports.port", "spec.ports.targetPort"],
    ),
    (
        POD,
        &["spec.containers.ports.name", "spec.initContainers.ports.name"],
    ),
    (
        SLICE,
        &[
            "endpoints.conditions.ready",
            "endpoints.targetRef.kind",
            "endpoints.targetRef.name",
        ],
    ),
    (
        super::kinds::NETWORK_POLICY,
        &["spec.ingress.from.namespaceSelector!"],
    ),
];

/// The labels that workload controllers add to those of a template.
const CONTROLLER_LABELS: [&str; 4] = [
    "pod-template-hash",
    "controller-revision-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
];

/// Whether a pod has one of the Service's target ports (upstream: `FindPort`). Any pod has a port that is a number.
pub(super) fn has_target_port(cx: &mut ReconcileContext<'_>, service: &Object, pod: &Object) -> bool {
    let service_fields = cx.fields(service);
    let ports = json_array(&service_fields["spec"]["ports"]);
    if ports.is_empty() || ports.iter().any(|port| !port["targetPort"].is_string()) {
        return true;
    }
    let fields = cx.fields(pod);
    let mut names = ["spec.containers.ports.name", "spec.initContainers.ports.name"]
        .into_iter()
        .flat_map(|path| values_at_path(&fields, path));
    // The input may lack the pod's spec.
    cx.is_from_snapshot(pod) && fields["spec"]["containers"].is_null()
        || names.any(|name| ports.iter().any(|port| port["targetPort"] == *name))
}

/// The pods that the Service's EndpointSlices list as ready.
pub(super) fn listed_pods(cx: &mut ReconcileContext<'_>, service: &Object) -> Vec<ObjectKey> {
    let (namespace, mut keys) = (service.meta.namespace, Vec::new());
    for slice in cx.list_including_deleted(SLICE, Some(namespace)) {
        if cx.label(slice, "kubernetes.io/service-name") != Some(cx.text(service.meta.name)) {
            continue;
        }
        let fields = cx.fields(slice);
        for endpoint in json_array(&fields["endpoints"]) {
            if endpoint["targetRef"]["kind"] == POD.1 && endpoint["conditions"]["ready"] != false {
                keys.extend(cx.key_named(POD, namespace, json_str(&endpoint["targetRef"]["name"])));
            }
        }
    }
    keys
}

/// Whether the Service selects a deleted pod by a label that its workload's template lacks. Something sets such a label
/// at run time, for example on a leader, and can set it on another pod.
pub(super) fn selects_by_run_time_label(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    service: &Object,
) -> bool {
    let service_fields = cx.fields(service);
    let Some(selector) = service_fields["spec"]["selector"].as_object() else {
        return false;
    };
    deleted_pods_of(cx, changes, service).into_iter().any(|pod| {
        let workload = workload_of(cx, pod).and_then(|key| changes.disrupted_workloads.get(&key));
        let fields = workload
            .map(|workload| cx.fields(workload.object))
            .unwrap_or_default();
        references::pod_template(&fields).is_some_and(|template| {
            selector.iter().any(|(key, value)| {
                template["metadata"]["labels"][key] != *value && !CONTROLLER_LABELS.contains(&key.as_str())
            })
        })
    })
}

fn deleted_pods_of<'a>(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'a>,
    service: &Object,
) -> Vec<&'a Object> {
    let Some(selector) = placement::spec_selector(cx, service) else {
        return Vec::new();
    };
    let is_selected = |pod: &&Object| {
        pod.meta.namespace == service.meta.namespace
            && pods::is_healthy(pod)
            && selector.matches(&pod.meta.labels)
    };
    changes.deleted.iter().copied().filter(is_selected).collect()
}

/// Each Service of type ExternalName that names a Service of this cluster, with that Service.
pub(super) fn aliases(cx: &mut ReconcileContext<'_>) -> Vec<(ObjectKey, ObjectKey)> {
    let mut aliases = Vec::new();
    for alias in cx.list(SERVICE, None) {
        let fields = cx.fields(alias);
        let mut labels = json_str(&fields["spec"]["externalName"]).split('.');
        if let (Some(name), Some(namespace), Some("svc")) = (labels.next(), labels.next(), labels.next()) {
            let namespace = cx.intern(namespace);
            aliases.extend(
                cx.key_named(SERVICE, namespace, name)
                    .map(|target| (alias.key(), target)),
            );
        }
    }
    aliases
}

/// Whether a NetworkPolicy admits other namespaces to the deleted pods of a Service.
pub(super) fn admits_other_namespaces(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    service: &Object,
) -> bool {
    cx.list_including_deleted(super::kinds::NETWORK_POLICY, Some(service.meta.namespace))
        .any(|policy| {
            let spec = &cx.fields(policy)["spec"];
            !values_at_path(spec, "ingress.from.namespaceSelector").is_empty()
                && deleted_pods_of(cx, changes, service).into_iter().any(|pod| {
                    spec["podSelector"].is_null() || placement::selects(cx, &spec["podSelector"], pod)
                })
        })
}
