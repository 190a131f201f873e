//! Checks for admission control that may reject a deletion or a replacement pod.

use super::{Changes, ServiceState, add_ons};
use crate::controllers::admission::{
    POLICY, VALIDATING, any_rule_matches, binding_matches, policy_of, refusal, selectors_match,
};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, placement, pods};
use crate::hash::Quantity;
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// A request of the deletion that a webhook or a policy may refuse.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AdmissionRisk {
    /// The webhook configuration or the policy's binding.
    pub control: ObjectKey,
    /// The policy's name, or empty for a webhook.
    pub policy: Name,
    /// `DELETE`, `UPDATE` or `CREATE`; or `PARAMETER`, if `object` is a deleted parameter of the policy.
    pub operation: &'static str,
    /// For `CREATE`, the workload whose pod is created.
    pub object: ObjectKey,
}

/// The requests that a webhook may refuse: a deletion, the removal of a finalizer while it is down, or a new pod.
pub(super) fn webhook_risks(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    configuration: &Object,
) -> Vec<AdmissionRisk> {
    let fields = cx.fields(configuration);
    let is_validating = cx.is_kind(configuration.kind, VALIDATING);
    let mut risks = Vec::new();
    for webhook in json_array(&fields["webhooks"]) {
        // Whether the webhook is down takes a list of pods to find out, so it is checked last, and once.
        let mut cached_fails_closed = None;
        let admits_deletes = add_ons::WEBHOOKS_ADMITTING_DELETES.contains(&json_str(&webhook["name"]));
        for (operation, object, key, is_new) in requests(changes, configuration) {
            if any_rule_matches(cx, &webhook["rules"], operation, object)
                && selectors_match(cx, webhook, object)
                && (operation == "DELETE" && !admits_deletes
                    || is_validating && is_new
                    || *cached_fails_closed.get_or_insert_with(|| {
                        webhook["failurePolicy"] != "Ignore"
                            && (is_webhook_down(cx, webhook) || is_interrupted(cx, changes, webhook))
                    }))
            {
                risks.push(AdmissionRisk {
                    control: configuration.key(),
                    policy: Name::EMPTY,
                    operation,
                    object: key,
                });
            }
        }
    }
    risks
}

/// The operation and object of each request that the deletion causes, the key by which to report it, and whether it
/// creates a pod whose predecessor `control` has never checked.
fn requests<'c>(
    changes: &'c Changes<'_>,
    control: &'c Object,
) -> impl Iterator<Item = (&'static str, &'c Object, ObjectKey, bool)> {
    let deletions = changes.deleted.iter().map(|object| ("DELETE", *object));
    let finalized = changes
        .deleted
        .iter()
        .filter(|object| !object.meta.finalizers.is_empty());
    let updates = finalized
        .chain(&changes.changed)
        .map(|object| ("UPDATE", *object));
    let creations = changes.disrupted_workloads.values().filter_map(|workload| {
        Some((
            "CREATE",
            workload.replacement?,
            workload.object.key(),
            workload.has_pod_older_than(control),
        ))
    });
    let changes = deletions
        .chain(updates)
        .map(|(operation, object)| (operation, object, object.key(), false));
    changes.chain(creations)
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

/// The requests that a binding with the `Deny` action matches, and the binding's deleted parameters. A new pod counts
/// only if the binding is newer than the pod that it replaces.
pub(super) fn policy_risks(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    binding: &Object,
) -> Vec<AdmissionRisk> {
    let spec = &cx.fields(binding)["spec"];
    // A snapshot without any policy may just omit this one.
    if policy_of(cx, binding).is_none() && cx.knows_kind(POLICY) {
        return Vec::new();
    }
    let (control, policy) = (binding.key(), cx.intern(json_str(&spec["policyName"])));
    let risk = |operation, object| AdmissionRisk {
        control,
        policy,
        operation,
        object,
    };
    let mut risks = Vec::new();
    if json_array(&spec["validationActions"])
        .iter()
        .any(|action| action == "Deny")
    {
        let candidates =
            requests(changes, binding).filter(|&(operation, .., is_new)| operation != "CREATE" || is_new);
        let matching =
            candidates.filter(|(operation, object, ..)| binding_matches(cx, binding, operation, object));
        risks.extend(matching.map(|(operation, _, key, _)| risk(operation, key)));
    }
    if spec["paramRef"].is_object() {
        let namespaces = crate::Set::from_iter(
            changes
                .permanently_deleted
                .iter()
                .map(|object| object.meta.namespace),
        );
        let parameters = crate::Set::from_iter(
            namespaces
                .iter()
                .flat_map(|&name| refusal::parameters(cx, binding, name)),
        );
        let is_unknown = policy_of(cx, binding).is_none();
        let deleted = changes.permanently_deleted.iter().filter(|object| {
            parameters.contains(&object.key())
                || is_unknown && spec["paramRef"]["name"] == cx.text(object.meta.name)
        });
        risks.extend(deleted.map(|object| risk("PARAMETER", object.key())));
    }
    risks
}

/// Whether a quota on pods or claims is used up, was created after a pod that is now replaced, or requires requests
/// that a new pod may lack.
pub(super) fn quota_may_reject(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, quota: &Object) -> bool {
    changes
        .workloads_replacing_pods(quota.meta.namespace)
        .any(|workload| {
            let is_held = |pod: &Object| {
                Some(
                    cx.snapshot_gaps?
                        .held_pod_counts
                        .contains_key(&crate::controllers::workloads::controller_of(pod)?.uid),
                )
            };
            if is_held(workload.oldest_pod) == Some(true)
                || refusal::quota_without_resources(cx, workload.object) == Some(quota.key())
            {
                return true;
            }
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

/// Whether a webhook's Service has no ready pod for a while. It recovers only because the simulation admits every pod.
fn is_interrupted(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, webhook: &Value) -> bool {
    let key = cx.referenced_key(SERVICE, &webhook["clientConfig"]["service"]);
    (changes.services.iter())
        .any(|impact| Some(impact.service) == key && matches!(impact.state, ServiceState::Interrupted(_)))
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
