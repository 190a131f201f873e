//! Admission control: which webhooks and policies match a request, and whether a new object is refused.

pub(crate) mod limit_ranger;
pub(crate) mod pod_security;
pub(crate) mod quota;
pub(crate) mod refusal;

use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, placement};
use crate::model::Cluster;
use crate::object::{KindId, Name, Object};
use serde_json::Value;

const GROUP: &str = "admissionregistration.k8s.io";
pub(crate) const VALIDATING: GroupKind = (GROUP, "ValidatingWebhookConfiguration");
const MUTATING: GroupKind = (GROUP, "MutatingWebhookConfiguration");
pub(crate) const WEBHOOK_KINDS: &[GroupKind] = &[VALIDATING, MUTATING];
/// The kinds that can point to a webhook's Service. A CRD does so for its conversion webhook.
pub(crate) const KINDS_WITH_BACKEND: &[GroupKind] = &[VALIDATING, MUTATING, CRD];
pub(crate) const POLICY: GroupKind = (GROUP, "ValidatingAdmissionPolicy");
pub(crate) const POLICY_BINDING: GroupKind = (GROUP, "ValidatingAdmissionPolicyBinding");
pub(crate) const QUOTA: GroupKind = ("", "ResourceQuota");
pub(crate) const LIMIT_RANGE: GroupKind = ("", "LimitRange");

/// Whether a rule of a webhook or an admission policy matches an operation on a kind.
pub fn rule_matches(cluster: &Cluster, rule: &Value, operation: &str, kind: KindId) -> bool {
    let (names, kind) = (&cluster.names, cluster.kinds.get(kind));
    let rule_includes = |field_name: &str, expected: &str| {
        let mut values = json_array(&rule[field_name]).iter();
        // `secrets/*` matches the resource as well as its subresources.
        values.any(|value| ["*", expected].contains(&json_str(value).trim_end_matches("/*")))
    };
    let versions = kind.versions.iter();
    let mut versions = versions.filter_map(|version| names.text(version.api_version).rsplit('/').next());
    rule_includes("operations", operation)
        && rule_includes("apiGroups", names.text(kind.group))
        && rule_includes("resources", names.text(kind.resource))
        && versions.any(|version| rule_includes("apiVersions", version))
        && rule["scope"]
            != if kind.is_namespaced() {
                "Cluster"
            } else {
                "Namespaced"
            }
        && names.text(kind.group) != GROUP
}

/// Whether a webhook or a policy can change the pod before it is validated.
pub(crate) fn may_be_mutated(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    cx.list((GROUP, "MutatingAdmissionPolicyBinding"), None)
        .next()
        .is_some()
        || cx.list(MUTATING, None).any(|configuration| {
            json_array(&cx.fields(configuration)["webhooks"])
                .iter()
                .any(|webhook| {
                    any_rule_matches(cx, &webhook["rules"], "CREATE", pod)
                        && selectors_match(cx, webhook, pod)
                })
        })
}

pub(crate) fn policy_of<'a>(cx: &mut ReconcileContext<'a>, binding: &Object) -> Option<&'a Object> {
    let fields = cx.fields(binding);
    let key = cx.key_named(POLICY, Name::EMPTY, json_str(&fields["spec"]["policyName"]))?;
    cx.get(key)
}

/// Whether a request matches both a binding and its policy. A policy that is not in the snapshot matches everything.
pub(crate) fn binding_matches(
    cx: &mut ReconcileContext<'_>,
    binding: &Object,
    operation: &str,
    object: &Object,
) -> bool {
    let policy = policy_of(cx, binding)
        .map(|policy| cx.fields(policy))
        .unwrap_or_default();
    let fields = cx.fields(binding);
    [
        &policy["spec"]["matchConstraints"],
        &fields["spec"]["matchResources"],
    ]
    .iter()
    .all(|matcher| {
        let rules = &matcher["resourceRules"];
        (json_array(rules).is_empty() || any_rule_matches(cx, rules, operation, object))
            && !any_rule_matches(cx, &matcher["excludeResourceRules"], operation, object)
            && selectors_match(cx, matcher, object)
    })
}

pub(crate) fn any_rule_matches(
    cx: &ReconcileContext<'_>,
    rules: &Value,
    operation: &str,
    object: &Object,
) -> bool {
    json_array(rules).iter().any(|rule| {
        let names = json_array(&rule["resourceNames"]);
        rule_matches(cx.cluster, rule, operation, object.kind)
            && (names.is_empty() || names.iter().any(|name| name == cx.text(object.meta.name)))
    })
}

/// Whether `object` matches the `namespaceSelector` and `objectSelector` of `matcher`. If the object's Namespace is not
/// in the snapshot, the `namespaceSelector` is assumed to match.
pub(crate) fn selectors_match(cx: &mut ReconcileContext<'_>, matcher: &Value, object: &Object) -> bool {
    let selector_targets = [
        ("namespaceSelector", namespace_of(cx, object)),
        ("objectSelector", Some(object)),
    ];
    selector_targets.into_iter().all(|(key, target)| {
        let selector = placement::label_selector(cx, &matcher[key], &matcher[key]["matchLabels"]);
        target
            .zip(selector)
            .is_none_or(|(target, selector)| selector.matches(&target.meta.labels))
    })
}

/// The Namespace that contains `object`, or `object` itself if it is a Namespace.
pub(crate) fn namespace_of<'a>(cx: &ReconcileContext<'a>, object: &Object) -> Option<&'a Object> {
    let name = if cx.is_kind(object.kind, NAMESPACE) {
        object.meta.name
    } else {
        object.meta.namespace
    };
    let namespace = cx.last_known(cx.key(NAMESPACE, Name::EMPTY, name)?)?;
    // Ignore a placeholder Namespace that was added only because other objects imply it: its labels are unknown.
    cx.snapshot_gaps
        .is_none_or(|gaps| !gaps.assumed.contains(&namespace.meta.uid))
        .then_some(namespace)
}
