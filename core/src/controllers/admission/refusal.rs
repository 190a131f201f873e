//! Decides whether admission control refuses a workload's next pod, as far as that needs no CEL and no arithmetic.

use super::pod_security::{Compliance, PodSpec, compliance};
use super::{LIMIT_RANGE, POLICY_BINDING, QUOTA, binding_matches, may_be_mutated, policy_of};
use crate::controllers::reconcile::{
    ReconcileContext, json_array, json_str, kinds::*, placement, pods, references,
};
use crate::object::{Name, Object, ObjectKey};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

/// The fields of a pod template that quotas require, and from which its requests follow.
pub(crate) const TEMPLATE_FIELDS: &[&str] = &[
    "spec.template.spec.resources",
    "spec.template.spec.initContainers.restartPolicy",
    "spec.template.spec.containers.resources.limits.cpu",
    "spec.template.spec.containers.resources.limits.memory",
    "spec.template.spec.containers.resources.requests.cpu",
    "spec.template.spec.containers.resources.requests.memory",
    "spec.template.spec.initContainers.resources.limits.cpu",
    "spec.template.spec.initContainers.resources.limits.memory",
    "spec.template.spec.initContainers.resources.requests.cpu",
    "spec.template.spec.initContainers.resources.requests.memory",
];

/// Why the API server refuses a pod.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Refusal {
    /// Its ServiceAccount, PriorityClass or RuntimeClass is missing.
    MissingObject(ObjectKey),
    PodSecurity,
    /// The parameter of an admission policy is missing.
    MissingParameter(ObjectKey),
    /// This quota requires a request or a limit that the pod lacks.
    MissingResources(ObjectKey),
    /// A quota already held the ReplicaSet at this number of pods.
    QuotaUsedUp(ObjectKey),
}

impl Refusal {
    /// The API server's message, without the details that were not read.
    pub(crate) fn message(self, cx: &mut ReconcileContext<'_>) -> Name {
        let cause = match self {
            Refusal::MissingObject(key) => return references::admission_message(cx, key),
            Refusal::PodSecurity => String::from("violates PodSecurity"),
            Refusal::MissingParameter(_) => {
                String::from("no params found for policy binding with `Deny` parameterNotFoundAction")
            }
            Refusal::MissingResources(quota) => format!("failed quota: {}", cx.text(quota.name)),
            Refusal::QuotaUsedUp(quota) => format!("exceeded quota: {}", cx.text(quota.name)),
        };
        cx.intern(&format!("pods is forbidden: {cause}"))
    }
}

pub(crate) fn refusal(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<Refusal> {
    if let Some(&missing) = references::missing_for_admission(cx, workload).first() {
        return Some(Refusal::MissingObject(missing));
    }
    let (fields, pod) = (cx.fields(workload), next_pod(cx, workload)?);
    let spec = &references::pod_template(&fields)?["spec"];
    if let Some(parameter) = missing_parameter(cx, &pod) {
        return Some(Refusal::MissingParameter(parameter));
    }
    let is_violating = compliance(cx, workload, spec) == Compliance::Violating;
    // A snapshot without any LimitRange may just omit the one that supplies the defaults.
    let quota = quota_without_resources(cx, workload).filter(|_| cx.knows_kind(LIMIT_RANGE));
    let refusal = is_violating
        .then_some(Refusal::PodSecurity)
        .or(quota.map(Refusal::MissingResources));
    refusal
        .filter(|_| !may_be_mutated(cx, &pod))
        .or_else(|| holding_quota(cx, workload).map(Refusal::QuotaUsedUp))
}

/// Whether the workload's pods may violate Pod Security, although [`refusal`] cannot tell.
pub(crate) fn may_violate_pod_security(cx: &mut ReconcileContext<'_>, workload: &Object) -> bool {
    let fields = cx.fields(workload);
    references::pod_template(&fields)
        .is_some_and(|template| compliance(cx, workload, &template["spec"]) != Compliance::Compliant)
}

/// A pod with the labels of the workload's template.
fn next_pod(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<Object> {
    let (fields, key) = (
        cx.fields(workload),
        cx.key(POD, workload.meta.namespace, workload.meta.name)?,
    );
    Some(cx.new_object(key, references::pod_template(&fields)?))
}

/// Upstream: `CollectParams` in `k8s.io/apiserver/pkg/admission/plugin/policy/generic`. A missing parameter is a
/// configuration error, which denies the request whatever the binding's `validationActions` are.
fn missing_parameter(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<ObjectKey> {
    cx.list(POLICY_BINDING, None).find_map(|binding| {
        let (fields, policy) = (cx.fields(binding), policy_of(cx, binding)?);
        let is_required = fields["spec"]["paramRef"]["parameterNotFoundAction"] == "Deny"
            && cx.fields(policy)["spec"]["failurePolicy"] != "Ignore"
            && binding_matches(cx, binding, "CREATE", pod);
        let parameters = is_required.then(|| parameters(cx, binding, pod.meta.namespace))?;
        parameters
            .first()
            .copied()
            .filter(|_| parameters.iter().all(|key| cx.is_absent(*key)))
    })
}

/// The objects that are or were the parameters of a binding, for a request in `namespace`.
pub(crate) fn parameters(cx: &mut ReconcileContext<'_>, binding: &Object, namespace: Name) -> Vec<ObjectKey> {
    let policy = policy_of(cx, binding)
        .map(|policy| cx.fields(policy))
        .unwrap_or_default();
    let (fields, kind) = (cx.fields(binding), &policy["spec"]["paramKind"]);
    let reference = &fields["spec"]["paramRef"];
    let group = json_str(&kind["apiVersion"])
        .rsplit_once('/')
        .map_or("", |(group, _)| group);
    let namespace = reference["namespace"]
        .as_str()
        .map_or(namespace, |name| cx.intern(name));
    let Some(key) = cx.key_named(
        (group, json_str(&kind["kind"])),
        namespace,
        json_str(&reference["name"]),
    ) else {
        return Vec::new();
    };
    let selector = &reference["selector"];
    if !selector.is_object() {
        return Vec::from_iter((key.name != Name::EMPTY).then_some(key));
    }
    let selector = placement::label_selector(cx, selector, &selector["matchLabels"]);
    let candidates = cx.list_kind(Some(key.kind), Some(key.namespace));
    let selected = candidates.filter(|object| {
        selector
            .as_ref()
            .is_none_or(|selector| selector.matches(&object.meta.labels))
    });
    selected.map(Object::key).collect()
}

/// A quota on CPU or memory that some container does not specify, even with the defaults of the LimitRanges. Upstream:
/// `Constraints` in `pkg/quota/v1/evaluator/core/pods.go`.
pub(crate) fn quota_without_resources(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<ObjectKey> {
    let (fields, namespace) = (cx.fields(workload), Some(workload.meta.namespace));
    let spec =
        Some(&references::pod_template(&fields)?["spec"]).filter(|spec| spec.get("resources").is_none())?;
    let pod = Some(PodSpec::new(spec)).filter(PodSpec::has_all_containers)?;
    let ranges = Vec::from_iter(cx.list(LIMIT_RANGE, namespace).map(|range| cx.fields(range)));
    let is_supplied = |is_limit: bool, resource: &str| {
        // A limit also serves as the request.
        let has = |limits: &Value, requests: &Value| {
            limits.get(resource).is_some() || !is_limit && requests.get(resource).is_some()
        };
        let mut defaults = ranges
            .iter()
            .flat_map(|range| json_array(&range["spec"]["limits"]));
        defaults.any(|item| item["type"] == "Container" && has(&item["default"], &item["defaultRequest"]))
            || pod.containers.iter().all(|container| {
                has(
                    &container["resources"]["limits"],
                    &container["resources"]["requests"],
                )
            })
    };
    let is_unmet = |key: &str| {
        let (prefix, resource) = key.split_once('.').unwrap_or(("requests", key));
        matches!((prefix, resource), ("requests" | "limits", "cpu" | "memory"))
            && !is_supplied(prefix == "limits", resource)
    };
    let quota = cx.list(QUOTA, namespace).find(|quota| {
        let fields = cx.fields(quota);
        let mut hard = fields["status"]["hard"].as_object().into_iter().flatten();
        fields["spec"]
            .get("scopes")
            .or(fields["spec"].get("scopeSelector"))
            .is_none()
            && hard.any(|(key, _)| is_unmet(key))
    });
    quota.map(Object::key)
}

/// A quota of the namespace, if the ReplicaSet was held back in the snapshot and has as many pods as it had then.
fn holding_quota(cx: &mut ReconcileContext<'_>, owner: &Object) -> Option<ObjectKey> {
    let namespace = Some(owner.meta.namespace);
    let limit = *cx.snapshot_gaps?.held_pod_counts.get(&owner.meta.uid)?;
    let pods = cx
        .list(POD, namespace)
        .filter(|pod| pods::is_controlled_by(pod, owner));
    // The API server enforces a limit on the number of pods by itself.
    cx.list(QUOTA, namespace)
        .find(|quota| !counts_only_pods(&cx.fields(quota)))
        .map(Object::key)
        .filter(|_| pods.count() as u64 >= limit)
}

/// Whether the quota with these fields is simulated in full.
pub(crate) fn counts_only_pods(fields: &Value) -> bool {
    let spec = &fields["spec"];
    let hard = spec.get("hard").unwrap_or(&fields["status"]["hard"]).as_object();
    spec.get("scopes").or(spec.get("scopeSelector")).is_none()
        && hard.is_some_and(|hard| {
            hard.keys()
                .all(|resource| resource == "pods" || resource == "count/pods")
        })
}
