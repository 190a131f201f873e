//! The resources that pods request and nodes offer (upstream: `PodRequests` in `k8s.io/component-helpers/resource`).

use super::{pods, references};
use crate::controllers::reconcile::kinds::{NODE, POD};
pub(crate) use crate::controllers::reconcile::node_cache::Amounts;
use crate::controllers::reconcile::{GroupKind, ReconcileContext, json_array, json_str};
use crate::controllers::workloads::controller_of;
use crate::hash::Quantity;
use crate::object::{List, Name, Object};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde_json::Value;

/// The paths of the fields, by kind. See [`fields_read`](crate::kept_fields::fields_read) for the syntax.
pub(crate) const READS: &[(GroupKind, &[&str])] = &[
    (
        POD,
        &[
            "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
            "spec.containers.ports.hostPort",
            "spec.containers.resources.limits",
            "spec.containers.resources.requests",
            "spec.initContainers.resources.limits",
            "spec.initContainers.resources.requests",
            "spec.overhead",
            "spec.priority",
            "spec.resources.requests",
            "spec.volumes.emptyDir!",
        ],
    ),
    (NODE, &["status.allocatable"]),
    (references::PRIORITY_CLASS, &["value"]),
];

/// A quantity in thousandths of its unit.
pub fn milli_value(quantity: &Value) -> Option<i64> {
    let text = quantity.as_str().map_or_else(|| quantity.to_string(), Into::into);
    Some(Quantity::parse(&text).ok()?.milli_value())
}

/// The fields of a container that give its requests. The API server uses the limit where a request is absent.
pub(crate) const REQUESTS: &[&str] = &["limits", "requests"];

/// The shortest canonical quantity for thousandths of a resource. Only an amount of bytes can have a binary suffix.
pub fn format_amount(resource: &str, milli: i64) -> String {
    let is_bytes = ["memory", "storage", "hugepages"]
        .iter()
        .any(|word| resource.contains(word));
    let binary = (is_bytes && milli % 1_024_000 == 0).then(|| format!("{}Ki", milli / 1_024_000));
    let forms = binary.into_iter().chain([format!("{milli}m")]);
    let canonical = forms.filter_map(|text| Some(Quantity::parse(&text).ok()?.canonical()));
    canonical.min_by_key(String::len).unwrap_or_default()
}

impl Amounts {
    fn parse(cx: &mut ReconcileContext<'_>, list: &Value) -> Self {
        let mut amounts = Amounts::default();
        for (resource, quantity) in list.as_object().into_iter().flatten() {
            let amount = milli_value(quantity).unwrap_or(0);
            amounts.0.push((cx.intern(resource), amount));
        }
        amounts
    }

    pub(crate) fn get(&self, resource: Name) -> i64 {
        let entry = self.0.iter().find(|(name, _)| *name == resource);
        entry.map_or(0, |(_, amount)| *amount)
    }

    pub(crate) fn merge(&mut self, other: &[(Name, i64)], combine: fn(i64, i64) -> i64) {
        for &(resource, amount) in other {
            match self.0.iter_mut().find(|(name, _)| *name == resource) {
                Some((_, own)) => *own = combine(*own, amount),
                None => self.0.push((resource, combine(0, amount))),
            }
        }
    }

    /// Whether these free amounts are enough for `requests`.
    pub(crate) fn covers(&self, requests: &[(Name, i64)]) -> bool {
        let is_covered = |&(resource, amount): &(Name, i64)| amount <= self.get(resource);
        requests.iter().all(is_covered)
    }
}

/// The requests by which the scheduler ranks nodes (upstream: `DefaultMilliCPURequest` and `DefaultMemoryRequest`).
pub(crate) fn non_zero_requests(cx: &mut ReconcileContext<'_>, spec: &Value) -> Amounts {
    let defaults = [(cx.intern("cpu"), 100), (cx.intern("memory"), (200 << 20) * 1000)];
    spec_amounts(cx, spec, REQUESTS, &defaults)
}

/// The total of a pod spec. Of the `fields` of a container's `resources`, the last one that names a resource counts.
/// `defaults` apply to each container that does not name their resources.
pub(crate) fn spec_amounts(
    cx: &mut ReconcileContext<'_>,
    spec: &Value,
    fields: &[&str],
    defaults: &[(Name, i64)],
) -> Amounts {
    let mut container_requests = |container: &Value| {
        let mut amounts = Amounts(defaults.to_vec());
        for field in fields {
            amounts.merge(
                &Amounts::parse(cx, &container["resources"][field]).0,
                |_, stated| stated,
            );
        }
        amounts
    };
    let (mut total, mut startup_peak) = (Amounts::default(), Amounts::default());
    for container in json_array(&spec["initContainers"]) {
        let mut running = container_requests(container);
        running.merge(&total.0, i64::saturating_add);
        startup_peak.merge(&running.0, i64::max);
        if container["restartPolicy"] == "Always" {
            total = running;
        }
    }
    for container in json_array(&spec["containers"]) {
        total.merge(&container_requests(container).0, i64::saturating_add);
    }
    total.merge(&startup_peak.0, i64::max);
    if let Some(field) = fields.last() {
        total.merge(&Amounts::parse(cx, &spec["resources"][field]).0, |_, pod| pod);
    }
    total.merge(&Amounts::parse(cx, &spec["overhead"]).0, i64::saturating_add);
    total
}

/// For a pod that is created during the run, the UID of its controller.
fn creator(cx: &ReconcileContext<'_>, pod: &Object) -> Name {
    let owner = controller_of(pod).filter(|_| cx.snapshot_gaps.is_some() && !cx.is_from_snapshot(pod));
    owner.map_or(Name::EMPTY, |owner| owner.uid)
}

/// The spec of a pod that `controller_uid` had in the snapshot. Unlike a template, it shows what admission adds, such
/// as sidecars and default requests.
fn admitted_spec(cx: &ReconcileContext<'_>, controller_uid: Name) -> Value {
    let json = cx.cluster.sample_pod_fields(controller_uid);
    let fields = json
        .filter(|_| controller_uid != Name::EMPTY)
        .map(serde_json::from_str::<Value>);
    fields.and_then(Result::ok).unwrap_or_default()["spec"].clone()
}

/// What the pod requests, including its place in the node's limit on pods. No amount is zero.
pub(crate) fn requests(cx: &mut ReconcileContext<'_>, pod: &Object) -> List<(Name, i64)> {
    let key = cache_key(cx, pod);
    if let Some(requests) = cx.requests_by_fields.get(&key) {
        return requests.clone();
    }
    let mut amounts = pod_amounts(cx, pod, REQUESTS);
    amounts.push((cx.intern("pods"), 1000));
    cx.requests_by_fields.entry(key).or_insert(amounts.into()).clone()
}

/// The pod's limits. No amount is zero.
pub(crate) fn limits(cx: &mut ReconcileContext<'_>, pod: &Object) -> List<(Name, i64)> {
    let key = cache_key(cx, pod);
    if let Some(limits) = cx.limits_by_fields.get(&key) {
        return limits.clone();
    }
    let amounts = pod_amounts(cx, pod, &["limits"]);
    cx.limits_by_fields.entry(key).or_insert(amounts.into()).clone()
}

fn cache_key(cx: &ReconcileContext<'_>, pod: &Object) -> (Name, Name) {
    let uid = cx
        .stored_manifest(pod)
        .map_or_else(|| creator(cx, pod), |_| pod.meta.uid);
    (cx.fields_json(pod), uid)
}

fn pod_amounts(cx: &mut ReconcileContext<'_>, pod: &Object, fields: &[&str]) -> Vec<(Name, i64)> {
    let mut amounts = Amounts::default();
    // The fields of a template have only CPU and memory.
    for spec in [
        &cx.fields(pod)["spec"],
        &admitted_spec(cx, creator(cx, pod)),
        &cx.manifest(pod)["spec"],
    ] {
        amounts.merge(&spec_amounts(cx, spec, fields, &[]).0, i64::max);
    }
    amounts.0.retain(|(_, amount)| *amount > 0);
    amounts.0
}

pub(crate) fn priority(cx: &mut ReconcileContext<'_>, pod: &Object) -> i64 {
    let fields = cx.fields(pod);
    let spec = &fields["spec"];
    let priority = spec["priority"].as_i64().or_else(|| {
        let class = match json_str(&spec["priorityClassName"]) {
            "system-node-critical" => return Some(2_000_001_000),
            "system-cluster-critical" => return Some(2_000_000_000),
            name => cx.key_named(references::PRIORITY_CLASS, Name::EMPTY, name)?,
        };
        let admitted = admitted_spec(cx, creator(cx, pod))["priority"].as_i64();
        admitted.or_else(|| cx.fields(cx.get(class)?)["value"].as_i64())
    });
    priority.unwrap_or(0)
}

/// What the node has left beside the pods that `counts` selects, or `None` if it reports no allocatable resources.
pub(crate) fn free(
    cx: &mut ReconcileContext<'_>,
    node: &Object,
    counts: &dyn Fn(&Object) -> bool,
) -> Option<Amounts> {
    let mut free = allocatable(cx, node)?;
    for pod in pods::on_node(cx, node) {
        if !pods::phase(pod).is_finished() && counts(pod) {
            free.merge(&requests(cx, pod), i64::saturating_sub);
        }
    }
    Some(free)
}

/// What the empty node offers, or `None` if it reports no allocatable resources.
pub(crate) fn allocatable(cx: &mut ReconcileContext<'_>, node: &Object) -> Option<Amounts> {
    let fields = cx.fields(node);
    let stated = fields["status"].get("allocatable")?;
    let mut amounts = Amounts::parse(cx, stated);
    // A kubelet always reports these, so a scenario that omits one does not mean zero.
    let storage = cx.is_whole(node).then_some("ephemeral-storage");
    for resource in ["cpu", "memory", "pods"].into_iter().chain(storage) {
        if stated.get(resource).is_none() {
            amounts.0.push((cx.intern(resource), i64::MAX));
        }
    }
    Some(amounts)
}
