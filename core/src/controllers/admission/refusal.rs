//! Decides whether admission control refuses a new object, as far as that needs neither CEL nor a webhook. The checks
//! are in the order of upstream's plugins.

use super::pod_security::{self, Compliance, compliance};
use super::{
    LIMIT_RANGE, POLICY_BINDING, QUOTA, binding_matches, limit_ranger, may_be_mutated, policy_of, quota,
};
use crate::controllers::reconcile::{ReconcileContext, json_str, kinds::*, placement, pods, references};
use crate::object::{Name, Object, ObjectKey};
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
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

/// Why the API server refuses a new object.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// Its ServiceAccount, PriorityClass or RuntimeClass is missing.
    MissingObject(ObjectKey),
    /// It breaks the bounds of a LimitRange.
    LimitRange,
    /// A request of a container exceeds the limit that a LimitRange has given it.
    DefaultBelowRequest,
    PodSecurity,
    /// The parameter of an admission policy is missing.
    MissingParameter(ObjectKey),
    /// This quota requires a request or a limit that the pod lacks.
    MissingResources(ObjectKey),
    QuotaUsedUp(ObjectKey),
}

/// A refusal, and the API server's words for it.
pub(crate) type Refused = (Refusal, String);

/// What admission has made of a pod.
#[derive(Default)]
pub(crate) struct Admitted {
    /// The pod or its template with the defaults of the LimitRanges, if they have set any.
    pub(crate) with_defaults: Option<Value>,
    /// A check that is not simulated, and that could have refused the pod.
    pub(crate) unsimulated: Option<&'static str>,
}

/// Where the spec of a new pod comes from.
#[derive(Clone, Copy)]
pub(crate) enum Origin<'o> {
    /// The template of this workload.
    Workload(&'o Object),
    /// A client's request.
    Manifest(&'o Value),
}

/// Runs every check for a new pod.
pub(crate) fn admit_pod(
    cx: &mut ReconcileContext<'_>,
    pod: &Object,
    origin: Origin<'_>,
) -> Result<Admitted, Refused> {
    let mut candidate = Candidate::new(cx, pod, origin);
    candidate.check(cx)?;
    check_quotas(cx, pod, &candidate.template["spec"])?;
    if let Origin::Workload(owner) = origin
        && let Some(quota) = holding_quota(cx, owner)
    {
        return Err((
            Refusal::QuotaUsedUp(quota),
            format!("exceeded quota: {}", cx.text(quota.name)),
        ));
    }
    Ok(Admitted {
        with_defaults: (candidate.has_defaults && candidate.is_whole).then_some(candidate.template),
        unsimulated: candidate.unsimulated.filter(|_| candidate.is_whole),
    })
}

/// Runs every check for a new object of another kind.
pub(crate) fn admit_other(
    cx: &mut ReconcileContext<'_>,
    object: &Object,
    spec: &Value,
) -> Result<(), Refused> {
    if cx.is_kind(object.kind, CLAIM) {
        let limits = limit_ranger::limits(cx, object.meta.namespace);
        refuse_for_bounds(limit_ranger::claim_violations(&limits, spec))?;
    }
    check_quotas(cx, object, spec)
}

/// Why each new pod of the workload is refused, however little of its quotas is in use.
pub(crate) fn refusal(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<Refusal> {
    let pod = next_pod(cx, workload)?;
    Some(
        Candidate::new(cx, &pod, Origin::Workload(workload))
            .check(cx)
            .err()?
            .0,
    )
}

/// A pod on its way through the plugins.
struct Candidate<'p> {
    pod: &'p Object,
    /// Its manifest or its template.
    template: Value,
    /// Whether `template` has all fields. One from a dump has the resources of its containers only for CPU and memory.
    is_whole: bool,
    limits: Vec<Value>,
    has_defaults: bool,
    unsimulated: Option<&'static str>,
}

impl<'p> Candidate<'p> {
    fn new(cx: &mut ReconcileContext<'_>, pod: &'p Object, origin: Origin<'_>) -> Self {
        let namespace = pod.meta.namespace;
        let limits = limit_ranger::limits(cx, namespace);
        let (mut template, is_whole) = match origin {
            Origin::Manifest(manifest) => (manifest.clone(), true),
            Origin::Workload(workload) => {
                let is_drawn = cx.is_drawn(workload);
                let has_rules = !limits.is_empty()
                    || cx.list(QUOTA, Some(namespace)).next().is_some()
                    || pod_security::level(cx, pod, "enforce").is_some();
                let json: Arc<Value> = if has_rules {
                    cx.all_known_fields(workload)
                } else {
                    cx.fields(workload)
                };
                // The manifest of a ReplicaSet can be its template alone.
                let spec = &references::pod_template(&json).unwrap_or(&json)["spec"];
                let needed = spec.as_object().into_iter().flatten().filter(|(key, _)| {
                    !(key.ends_with("ontainers") && is_drawn)
                        && (has_rules || key.ends_with("Name") || *key == "serviceAccount")
                });
                let spec = Value::from_iter(needed.map(|(key, value)| (key.clone(), value.clone())));
                let metadata = &references::pod_template(&json).unwrap_or(&json)["metadata"];
                let metadata = has_rules.then_some(metadata);
                (
                    serde_json::json!({ "metadata": metadata, "spec": spec }),
                    cx.is_whole(workload) && !is_drawn,
                )
            }
        };
        let has_defaults = !limits.is_empty() && limit_ranger::set_defaults(&limits, &mut template);
        Candidate {
            pod,
            template,
            is_whole,
            limits,
            has_defaults,
            unsimulated: None,
        }
    }

    fn check(&mut self, cx: &mut ReconcileContext<'_>) -> Result<(), Refused> {
        let namespace = self.pod.meta.namespace;
        if let Some(&missing) = references::missing_in_spec(cx, namespace, &self.template["spec"]).first() {
            return Err((
                Refusal::MissingObject(missing),
                references::admission_message(cx, missing),
            ));
        }
        if let Some(parameter) = missing_parameter(cx, self.pod) {
            let cause = "no params found for policy binding with `Deny` parameterNotFoundAction";
            return Err((Refusal::MissingParameter(parameter), cause.into()));
        }
        if cx
            .list(POLICY_BINDING, None)
            .any(|binding| is_denying(cx, binding, self.pod))
        {
            self.unsimulated = Some("policy");
        }
        let result = self.check_containers(cx);
        if result.is_err() && may_be_mutated(cx, self.pod) {
            self.unsimulated = Some("mutation");
            return Ok(());
        }
        result
    }

    /// The checks that a mutating webhook can help a pod to pass.
    fn check_containers(&mut self, cx: &mut ReconcileContext<'_>) -> Result<(), Refused> {
        let spec = &self.template["spec"];
        if self.has_defaults
            && let Some(cause) = limit_ranger::request_above_limit(spec)
        {
            return Err((Refusal::DefaultBelowRequest, cause));
        }
        if pod_security::PodSpec::new(spec).has_all_containers() {
            let is_known = |resource: &str| self.is_whole || ["cpu", "memory"].contains(&resource);
            refuse_for_bounds(limit_ranger::pod_violations(cx, &self.limits, spec, &is_known))?;
        }
        match compliance(cx, self.pod, "enforce", spec) {
            Compliance::Violating(violations) => {
                return Err((Refusal::PodSecurity, format!("violates {violations}")));
            }
            Compliance::Unknown => self.unsimulated = Some("security"),
            Compliance::Compliant => {}
        }
        for object in cx.list(QUOTA, Some(self.pod.meta.namespace)) {
            if quota::enforced_limits(cx, object).is_none() {
                self.unsimulated = Some("scopes");
            }
        }
        // A snapshot without any LimitRange may just omit the one that supplies the defaults.
        match self.unmet_quota(cx).filter(|_| cx.knows_kind(LIMIT_RANGE)) {
            Some((quota, cause)) => Err((
                Refusal::MissingResources(quota),
                format!("failed quota: {}: {cause}", cx.text(quota.name)),
            )),
            None => Ok(()),
        }
    }

    fn unmet_quota(&self, cx: &mut ReconcileContext<'_>) -> Option<(ObjectKey, String)> {
        cx.list(QUOTA, Some(self.pod.meta.namespace)).find_map(|object| {
            let hard = quota::enforced_limits(cx, object)?;
            Some((object.key(), quota::unspecified(&hard, &self.template["spec"])?))
        })
    }
}

fn refuse_for_bounds(violations: Vec<String>) -> Result<(), Refused> {
    match &violations[..] {
        [] => Ok(()),
        [only] => Err((Refusal::LimitRange, only.clone())),
        _ => Err((Refusal::LimitRange, format!("[{}]", violations.join(", ")))),
    }
}

fn check_quotas(cx: &mut ReconcileContext<'_>, object: &Object, spec: &Value) -> Result<(), Refused> {
    for limiting in cx.list(QUOTA, Some(object.meta.namespace)) {
        if let Some(hard) = quota::enforced_limits(cx, limiting)
            && let Some(amounts) = quota::exceeded(cx, &hard, object, spec)
        {
            let cause = format!("exceeded quota: {}, {amounts}", cx.text(limiting.meta.name));
            return Err((Refusal::QuotaUsedUp(limiting.key()), cause));
        }
    }
    Ok(())
}

/// Whether the user has written a binding whose policy can deny the pod. A dump has its own pods to show that it does not.
fn is_denying(cx: &mut ReconcileContext<'_>, binding: &Object, pod: &Object) -> bool {
    cx.is_whole(binding)
        && crate::controllers::json_array(&cx.fields(binding)["spec"]["validationActions"])
            .iter()
            .any(|action| action == "Deny")
        && policy_of(cx, binding).is_some()
        && binding_matches(cx, binding, "CREATE", pod)
}

/// Whether the workload's pods may violate Pod Security, although [`refusal`] cannot tell.
pub(crate) fn may_violate_pod_security(cx: &mut ReconcileContext<'_>, workload: &Object) -> bool {
    let fields = cx.fields(workload);
    references::pod_template(&fields).is_some_and(|template| {
        compliance(cx, workload, "enforce", &template["spec"]) != Compliance::Compliant
    })
}

/// A pod with the labels of the workload's template.
pub(crate) fn next_pod(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<Object> {
    let fields = cx.fields(workload);
    let key = cx.key(POD, workload.meta.namespace, workload.meta.name)?;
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

/// A quota on CPU or memory that some container does not specify, even with the defaults of the LimitRanges.
pub(crate) fn quota_without_resources(cx: &mut ReconcileContext<'_>, workload: &Object) -> Option<ObjectKey> {
    let pod = next_pod(cx, workload)?;
    Some(
        Candidate::new(cx, &pod, Origin::Workload(workload))
            .unmet_quota(cx)?
            .0,
    )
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
