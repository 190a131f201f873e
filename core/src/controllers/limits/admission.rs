//! Checks for admission control that may reject a deletion or a replacement pod.

use super::{Changes, DisruptedWorkload};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, values_at_path};
use crate::controllers::{placement, pods};
use crate::hash::Quantity;
use crate::model::Cluster;
use crate::object::{KindId, Name, Object};
use serde_json::Value;

const GROUP: &str = "admissionregistration.k8s.io";
const VALIDATING: GroupKind = (GROUP, "ValidatingWebhookConfiguration");
const MUTATING: GroupKind = (GROUP, "MutatingWebhookConfiguration");
pub(super) const WEBHOOK_KINDS: &[GroupKind] = &[VALIDATING, MUTATING];
/// The kinds that can point to a webhook's Service. A CRD does so for its conversion webhook.
pub(super) const KINDS_WITH_BACKEND: &[GroupKind] = &[VALIDATING, MUTATING, CRD];
pub(super) const POLICY: GroupKind = (GROUP, "ValidatingAdmissionPolicy");
pub(super) const POLICY_BINDING: GroupKind = (GROUP, "ValidatingAdmissionPolicyBinding");
pub(super) const QUOTA: GroupKind = ("", "ResourceQuota");

/// Whether a rule of a webhook or an admission policy matches an operation on a kind.
#[doc(hidden)]
pub fn rule_matches(cluster: &Cluster, rule: &Value, operation: &str, kind: KindId) -> bool {
    let (names, kind) = (&cluster.names, cluster.kinds.get(kind));
    let rule_includes = |field_name: &str, expected: &str| {
        let mut values = json_array(&rule[field_name]).iter();
        values.any(|value| ["*", "*/*", expected].contains(&json_str(value)))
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

/// Whether a webhook intercepts a deletion, is down when a finalizer must be removed, or may reject a new pod.
pub(super) fn webhook_may_reject(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    configuration: &Object,
) -> bool {
    let fields = cx.fields(configuration);
    let is_validating = cx.is_kind(configuration.kind, VALIDATING);
    json_array(&fields["webhooks"]).iter().any(|webhook| {
        let rules = &webhook["rules"];
        let intercepts = |cx: &mut ReconcileContext<'_>, operation, object: &Object| {
            any_rule_matches(cx, rules, operation, object) && selectors_match(cx, webhook, object)
        };
        // Match the webhook's rules first. Checking whether the webhook is down is slower, because it lists all pods in
        // the namespace of the webhook's Service.
        let mut cached_fails_closed = None;
        // A webhook fails closed if it is down and its `failurePolicy` rejects the request in that case.
        let mut fails_closed = |cx: &mut ReconcileContext<'_>| {
            *cached_fails_closed
                .get_or_insert_with(|| webhook["failurePolicy"] != "Ignore" && is_webhook_down(cx, webhook))
        };
        changes.deleted.iter().any(|object| {
            intercepts(cx, "DELETE", object)
                || !object.meta.finalizers.is_empty() && intercepts(cx, "UPDATE", object) && fails_closed(cx)
        }) || changes.disrupted_workloads.values().any(|workload| {
            workload
                .replacement
                .is_some_and(|pod| intercepts(cx, "CREATE", pod))
                && (is_validating && workload.has_pod_older_than(configuration) || fails_closed(cx))
        })
    })
}

/// Whether the deletion removes the Service, or the last ready pod, of an admission or conversion webhook.
pub(super) fn loses_backend(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, object: &Object) -> bool {
    let fields = cx.fields(object);
    let mut webhooks = json_array(&fields["webhooks"])
        .iter()
        .chain(fields["spec"]["conversion"].get("webhook"));
    webhooks.any(|webhook| {
        let key = cx.referenced_key(SERVICE, &webhook["clientConfig"]["service"]);
        let Some(service) = key.and_then(|key| cx.last_known(key)) else {
            return false;
        };
        let selector = placement::spec_selector(cx, service);
        let is_backend = |object: &&Object| {
            object.key() == service.key()
                || object.meta.namespace == service.meta.namespace
                    && pods::is_healthy(object)
                    && selector
                        .as_ref()
                        .is_some_and(|selector| selector.matches(&object.meta.labels))
        };
        webhook["failurePolicy"] != "Ignore"
            && changes.deleted.iter().any(is_backend)
            && is_webhook_down(cx, webhook)
    })
}

/// Whether a ValidatingAdmissionPolicyBinding with the `Deny` action matches a deletion, or matches a replacement pod
/// and is newer than the deleted pod.
pub(super) fn policy_may_reject(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    binding: &Object,
) -> bool {
    let spec = &cx.fields(binding)["spec"];
    let policy = cx.key_named(POLICY, Name::EMPTY, json_str(&spec["policyName"]));
    let denies = json_array(&spec["validationActions"])
        .iter()
        .any(|action| action == "Deny");
    let Some(policy) = policy.and_then(|key| cx.get(key)).filter(|_| denies) else {
        return false;
    };
    let (constraints, match_resources) = (
        &cx.fields(policy)["spec"]["matchConstraints"],
        &spec["matchResources"],
    );
    let mut matches = |operation, object: &Object| {
        [constraints, match_resources].iter().all(|matcher| {
            let rules = &matcher["resourceRules"];
            (json_array(rules).is_empty() || any_rule_matches(cx, rules, operation, object))
                && !any_rule_matches(cx, &matcher["excludeResourceRules"], operation, object)
                && selectors_match(cx, matcher, object)
        })
    };
    changes.deleted.iter().any(|object| matches("DELETE", object))
        || changes.disrupted_workloads.values().any(|workload| {
            workload.has_pod_older_than(binding)
                && workload.replacement.is_some_and(|pod| matches("CREATE", pod))
        })
}

/// Whether a quota on pods or claims is used up, or was created after a pod that is now replaced.
pub(super) fn quota_may_reject(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, quota: &Object) -> bool {
    changes
        .workloads_replacing_pods(quota.meta.namespace)
        .any(|workload| {
            let status = &cx.fields(quota)["status"];
            let quantity = |value: &Value| Quantity::parse(json_str(value)).ok();
            let mut limits = status["hard"].as_object().into_iter().flatten();
            limits.any(|(resource, hard)| {
                let resource_patterns = [
                    "pods",
                    "cpu",
                    "memory",
                    "storage",
                    "requests.",
                    "persistentvolumeclaims",
                ];
                let amounts = quantity(&status["used"][resource]).zip(quantity(hard));
                resource_patterns.iter().any(|pattern| resource.contains(pattern))
                    && (workload.has_pod_older_than(quota)
                        || amounts.is_some_and(|(used, hard)| !used.is_zero() && used.compare(&hard).is_ge()))
            })
        })
}

/// Whether the workload's template shows a common violation of the Pod Security Standard that its namespace enforces.
/// Such a workload can have running pods, if they were created before the namespace's `enforce` label was set.
pub(super) fn may_violate_pod_security(
    cx: &mut ReconcileContext<'_>,
    workload: &DisruptedWorkload<'_>,
) -> bool {
    let spec = &cx.fields(workload.object)["spec"]["template"]["spec"];
    let is_set = |path| values_at_path(spec, path).into_iter().any(|value| value != false);
    let privileged_fields = [
        "hostIPC",
        "hostNetwork",
        "hostPID",
        "volumes.hostPath",
        "containers.ports.hostPort",
        "containers.securityContext.privileged",
    ];
    let namespace = namespace_of(cx, workload.object);
    match namespace.and_then(|namespace| cx.label(namespace, "pod-security.kubernetes.io/enforce")) {
        Some("restricted") if !is_set("securityContext.runAsNonRoot") => true,
        Some("restricted" | "baseline") => privileged_fields.into_iter().any(is_set),
        _ => false,
    }
}

fn any_rule_matches(cx: &ReconcileContext<'_>, rules: &Value, operation: &str, object: &Object) -> bool {
    json_array(rules).iter().any(|rule| {
        let names = json_array(&rule["resourceNames"]);
        rule_matches(cx.cluster, rule, operation, object.kind)
            && (names.is_empty() || names.iter().any(|name| name == cx.text(object.meta.name)))
    })
}

/// Whether `object` matches the `namespaceSelector` and `objectSelector` of `matcher`. If the object's Namespace is not
/// in the snapshot, the `namespaceSelector` is assumed to match.
fn selectors_match(cx: &mut ReconcileContext<'_>, matcher: &Value, object: &Object) -> bool {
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
fn namespace_of<'a>(cx: &ReconcileContext<'a>, object: &Object) -> Option<&'a Object> {
    let name = if cx.is_kind(object.kind, NAMESPACE) {
        object.meta.name
    } else {
        object.meta.namespace
    };
    let namespace = cx.last_known(cx.key(NAMESPACE, Name::EMPTY, name)?)?;
    // Ignore a placeholder Namespace that was added only because other objects imply it: its labels are unknown.
    (!cx.snapshot_gaps?.assumed.contains(&namespace.meta.uid)).then_some(namespace)
}

/// Whether the snapshot shows that a webhook's Service is gone or has no ready pod.
fn is_webhook_down(cx: &mut ReconcileContext<'_>, webhook: &Value) -> bool {
    let Some(key) = cx.referenced_key(SERVICE, &webhook["clientConfig"]["service"]) else {
        return false;
    };
    let Some(service) = cx.get(key) else {
        return cx.is_absent(key);
    };
    placement::spec_selector(cx, service).is_some_and(|selector| {
        let mut pods = cx.list(POD, Some(key.namespace));
        cx.list_including_deleted(POD, Some(key.namespace))
            .next()
            .is_some()
            && !pods.any(|pod| pods::is_healthy(pod) && selector.matches(&pod.meta.labels))
    })
}
