//! Admission policies that may refuse the requests that a deletion needs.

use super::finalizers::METADATA_COLUMNS;
use super::{Context, MAX_EXAMPLES, delete_edit};
use crate::diagnosis::cause::{Message, Remedy, RootCause, message};
use crate::escape::shell_word;
use crate::snapshot::policies::{DenyBinding, deny_bindings};
use kubeloupe_core::analyse::diagnosis::Wait;
use kubeloupe_core::object::Object;
use std::sync::Arc;

/// Explains owners that wait for dependents whose DELETE `binding` matches. Deleting the binding is never offered,
/// because the policy is working as its author wrote it.
pub(in crate::diagnosis) fn policy_cause(
    cx: &Context<'_>,
    binding: &DenyBinding,
    waits: &[&Wait],
) -> RootCause {
    let dependents: Vec<_> = waits.iter().filter_map(|wait| wait.target.as_ref()).collect();
    let policy = shell_word(&format!("validatingadmissionpolicy/{}", binding.policy_name));
    let mut checks = vec![format!("kubectl get {policy} -o yaml")];
    checks.extend(cx.read_only_commands("get", [&binding.binding], "-o yaml"));
    checks.extend(cx.read_only_commands("get", dependents.iter().copied(), METADATA_COLUMNS));
    let title = message!(
        advice_cause_policy,
        policy = binding.policy_name,
        object = cx.display_name(dependents[0])
    );
    let examples = dependents.iter().take(MAX_EXAMPLES);
    RootCause::stuck("admission-policy", title, message!(advice_confirm_policy), checks)
        .with_evidence(examples.map(|dependent| match_evidence(cx, binding, "DELETE", dependent)))
        .with_evidence(cx.age_evidence(waits.iter().map(|wait| &wait.object)))
        // Simulate the exemption by deleting the binding.
        .with_remedy(Remedy {
            risk: Some(message!(advice_risk_policy)),
            simulated_only_deletions: vec![binding.binding.key()],
            ..Remedy::manual(
                message!(advice_fix_policy),
                vec![delete_edit(&binding.binding, false)],
            )
        })
}

/// Names the policies that match the next request that the deletion of one of `objects` needs.
pub(super) fn matching_policy_evidence<'o>(
    cx: &Context<'_>,
    objects: impl IntoIterator<Item = &'o Arc<Object>>,
) -> Vec<Message> {
    let bindings = deny_bindings(&cx.input);
    let input_objects = objects
        .into_iter()
        .filter_map(|object| cx.input.get(object.key()));
    let matches = input_objects.flat_map(|object| {
        let removes_finalizer = object.meta.is_deleting() && !object.meta.finalizers.is_empty();
        let operation = if removes_finalizer { "UPDATE" } else { "DELETE" };
        let matching = bindings
            .iter()
            .filter(move |binding| binding.matches(&cx.input, operation, object));
        matching.map(move |binding| match_evidence(cx, binding, operation, object))
    });
    matches.take(MAX_EXAMPLES).collect()
}

fn match_evidence(cx: &Context<'_>, binding: &DenyBinding, operation: &str, object: &Object) -> Message {
    let (name, policy, object) = (
        cx.display_name(&binding.binding),
        &binding.policy_name,
        cx.display_name(object),
    );
    if binding.has_policy {
        message!(
            advice_evidence_policy,
            binding = name,
            policy = policy,
            operation = operation,
            object = object
        )
    } else {
        message!(
            advice_evidence_policy_not_read,
            binding = name,
            policy = policy,
            operation = operation,
            object = object
        )
    }
}
