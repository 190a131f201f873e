//! Checks for what may keep a pod from leaving its node, or from starting on another.

use super::{Changes, DisruptedWorkload, spread};
use crate::controllers::admission::{self, POLICY, WEBHOOK_KINDS};
use crate::controllers::reconcile::{
    ReconcileContext, json_array, json_str, kinds::*, placement, pods, values_at_path,
};
use crate::controllers::storage::attachments::allows_multi_attach;
use crate::controllers::storage::{disks, volumes};
use crate::model::ControllerId;
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// The labels of a volume that the scheduler's VolumeZone plugin compares with those of a node.
const ZONE_LABELS: [&str; 4] = [
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region",
];

/// A pod whose replacement needs another node. That of a DaemonSet does not.
fn moved_pod<'a>(cx: &ReconcileContext<'_>, workload: &DisruptedWorkload<'a>) -> Option<&'a Object> {
    workload
        .displaced_pod
        .filter(|_| !cx.is_kind(workload.object.kind, DAEMON_SET))
}

/// The workloads whose displaced or unscheduled pod has a rule whose outcome depends on the scheduler's choices, or on fields
/// that a dump lacks. With `hostNetwork`, every port is a
/// host port, and a RuntimeClass can add a node selector.
pub(super) fn with_undecided_rules(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<ObjectKey> {
    let paths = [
        "affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution",
        "containers.ports.hostPort",
        "initContainers.ports.hostPort",
        "runtimeClassName",
    ];
    let mut keys = Vec::new();
    for (key, workload) in &changes.disrupted_workloads {
        let Some(pod) = workload.replacement else { continue };
        let has_no_node = cx
            .get_active(pod.key())
            .is_some_and(|pod| pods::node_name(pod) == Name::EMPTY);
        if moved_pod(cx, workload).is_none() && !has_no_node {
            continue;
        }
        let spec = &cx.fields(workload.object)["spec"]["template"]["spec"];
        if paths.iter().any(|path| !values_at_path(spec, path).is_empty())
            || spec["hostNetwork"] == true
            || spread::may_hold(cx, changes, spec, pod)
        {
            keys.push(*key);
        }
    }
    keys
}

/// Whether a volume may not follow a displaced pod to a node that the simulation accepts.
pub(super) fn has_uncertain_volume(cx: &mut ReconcileContext<'_>, workload: &DisruptedWorkload<'_>) -> bool {
    let Some(pod) = moved_pod(cx, workload) else {
        return false;
    };
    let mounts = volumes::mounts(cx, pod);
    mounts
        .iter()
        .filter(|mount| mount.template.is_none())
        .any(|mount| {
            let claim = cx.last_known(mount.claim);
            let Some(volume) = claim.and_then(|claim| disks::volume_of(cx, claim)) else {
                return true;
            };
            let fields = cx.fields(volume);
            let is_tied_without_affinity = !disks::node_affinity(&fields).is_object()
                && (fields["spec"].get("hostPath").is_some()
                    || ZONE_LABELS.iter().any(|key| cx.label(volume, key).is_some()));
            let users = cx.pods_indexed_by_reconciler(ControllerId::PvcProtection, mount.claim);
            let is_shared = users.filter(|user| !pods::phase(user).is_finished()).count() > 1;
            is_tied_without_affinity || is_shared && !allows_multi_attach(&fields["spec"])
        })
}

/// The limits of draining `nodes` that follow from their pods, before anything is evicted.
pub(crate) fn drain_limits(
    cx: &mut ReconcileContext<'_>,
    nodes: &[ObjectKey],
) -> [(&'static str, Vec<ObjectKey>); 2] {
    let (mut evicted_pods, mut returning) = (Vec::new(), Vec::new());
    for node in Vec::from_iter(nodes.iter().filter_map(|node| cx.get(*node))) {
        for pod in pods::on_node(cx, node) {
            let workload = super::workload_of(cx, pod);
            if workload.is_some_and(|key| cx.is_kind(key.kind, DAEMON_SET)) {
                continue;
            }
            evicted_pods.push(pod);
            let fields = workload
                .and_then(|key| cx.get(key))
                .map(|object| cx.fields(object));
            let spec = &fields.unwrap_or_default()["spec"]["template"]["spec"];
            let can_return = spec["nodeName"].is_string() || placement::tolerates_cordon(cx, spec);
            let is_new =
                |key: &ObjectKey| can_return && !pods::phase(pod).is_finished() && !returning.contains(key);
            returning.extend(workload.filter(is_new));
        }
    }
    let mut controls = Vec::new();
    for &kind in WEBHOOK_KINDS.iter().chain([&POLICY]) {
        for control in cx.list(kind, None) {
            let fields = cx.fields(control);
            let mut matchers = json_array(&fields["webhooks"])
                .iter()
                .chain(fields["spec"].get("matchConstraints"));
            let matches = matchers.any(|matcher| {
                let rules = matcher.get("rules").unwrap_or(&matcher["resourceRules"]);
                json_array(rules).iter().any(matches_eviction)
                    && evicted_pods
                        .iter()
                        .any(|pod| admission::selectors_match(cx, matcher, pod))
            });
            controls.extend(matches.then(|| control.key()));
        }
    }
    [("eviction-admission", controls), ("returning-pod", returning)]
}

/// A resource without a slash, even `*`, matches no subresource.
fn matches_eviction(rule: &Value) -> bool {
    let includes = |field: &str, expected: &[&str]| {
        let mut values = json_array(&rule[field]).iter();
        values.any(|value| expected.contains(&json_str(value)))
    };
    includes("operations", &["*", "CREATE"])
        && includes("apiGroups", &["*", ""])
        && includes("resources", &["pods/eviction", "pods/*", "*/eviction", "*/*"])
}
