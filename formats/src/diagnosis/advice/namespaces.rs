//! Causes that are found in the conditions and `spec.finalizers` of a Namespace. Removing the namespace controller's
//! own finalizer is never offered, because that leaves the content in storage.

use super::Context;
use crate::diagnosis::cause::{Remedy, RootCause, message};
use crate::escape::shell_word;
use crate::snapshot::obstacles::{STUCK_THRESHOLD, deletion_age, remaining_finalizers, true_conditions};
use crate::wire::reference::qualified_name;
use kubeloupe_core::analyse::diagnosis::{Edit, Outcome};
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::object::internal::ResourceCount;
use kubeloupe_core::object::{Facts, Name, Object, Time};
use std::sync::Arc;

/// Explains a Namespace whose conditions report remaining `resources` that the input does not include.
pub(in crate::diagnosis) fn missing_content_cause(
    cx: &Context<'_>,
    namespace: &Arc<Object>,
    resources: &[ResourceCount],
) -> RootCause {
    let name = cx.input.text(namespace.meta.name);
    let resources: Vec<String> = resources
        .iter()
        .map(|resource_count| qualified_name(cx.input.cluster, resource_count.resource, resource_count.group))
        .collect();
    let finalizers: Vec<Name> = remaining_finalizers(namespace).collect();
    let finalizer_names: Vec<&str> = finalizers
        .iter()
        .map(|finalizer| cx.input.text(*finalizer))
        .collect();
    let finalizers_condition =
        true_conditions(namespace).find(|condition| condition.kind == Name::NAMESPACE_FINALIZERS_REMAINING);
    let wait_duration = finalizers_condition
        .and_then(|condition| condition.last_transition)
        .map_or(deletion_age(namespace), |transition_time| {
            Time::START - transition_time
        });
    let needs_operator = finalizer_names
        .iter()
        .any(|finalizer| is_operator_finalizer(finalizer));
    let outcome = match needs_operator {
        true if cx.is_recent(wait_duration) => Outcome::Slow,
        false if wait_duration < STUCK_THRESHOLD => Outcome::Slow,
        _ => Outcome::Stuck,
    };
    let title = if finalizer_names.is_empty() {
        message!(
            advice_cause_content_not_in_input,
            namespace = name,
            resources = resources.join(", ")
        )
    } else {
        message!(
            advice_cause_content_finalizers,
            namespace = name,
            resources = resources.join(", "),
            finalizers = finalizer_names.join(", ")
        )
    };

    // The API server removes a Namespace in the update that empties its finalizers.
    let lacks_own_finalizer =
        matches!(&namespace.facts, Facts::Namespace(facts) if facts.spec_finalizers.is_empty());
    let checks = vec![format!(
        "kubectl get {} -n {} -o json",
        shell_word(&resources.join(",")),
        shell_word(name)
    )];
    RootCause {
        outcome,
        finalizers,
        ..RootCause::stuck(
            "namespace-content",
            title,
            message!(advice_confirm_missing_input),
            checks,
        )
    }
    .with_evidence(cx.age_evidence([namespace]).filter(|_| outcome == Outcome::Stuck))
    .with_evidence(cx.condition_evidence(namespace))
    .with_evidence(lacks_own_finalizer.then(|| message!(advice_evidence_edited_namespace)))
    .with_remedy(
        (needs_operator && outcome == Outcome::Stuck)
            .then(|| Remedy::manual(message!(advice_fix_operator), Vec::new())),
    )
}

/// Explains a Namespace whose content cannot be deleted because the API server rejects the requests.
pub(in crate::diagnosis) fn content_error_cause(cx: &Context<'_>, namespace: &Arc<Object>) -> RootCause {
    let title = message!(
        advice_cause_content_error,
        namespace = cx.input.text(namespace.meta.name)
    );
    let cause = RootCause::stuck(
        "namespace-error",
        title,
        message!(advice_confirm_state),
        cx.read_only_commands("describe", [namespace], ""),
    );
    RootCause {
        outcome: if cx.is_finalizing(namespace) {
            Outcome::Slow
        } else {
            Outcome::Stuck
        },
        ..cause
    }
    .with_evidence(cx.condition_evidence(namespace))
    .with_remedy(Remedy::manual(message!(advice_fix_content_error), Vec::new()))
}

/// Explains Namespaces that are stuck because no controller removes `finalizer` from `spec.finalizers`.
pub(in crate::diagnosis) fn spec_finalizer_cause(
    cx: &Context<'_>,
    finalizer: Name,
    namespaces: &[Arc<Object>],
) -> RootCause {
    let removals: Vec<Edit> = namespaces
        .iter()
        .map(|namespace| Edit::Finalize {
            namespace: namespace.clone(),
            token: finalizer,
        })
        .collect();
    let checks = cx.read_only_commands(
        "get",
        namespaces,
        "-o custom-columns=UID:.metadata.uid,FINALIZERS:.spec.finalizers",
    );
    let title = message!(advice_cause_spec_finalizer, finalizer = cx.input.text(finalizer));
    RootCause {
        finalizers: vec![finalizer],
        ..RootCause::stuck(
            "namespace-finalizer",
            title,
            message!(advice_confirm_finalizer),
            checks,
        )
    }
    .with_evidence(cx.age_evidence(namespaces))
    .with_remedy(Remedy::manual(message!(advice_fix_operator), removals.clone()))
    .with_remedy(Remedy::forced(
        message!(advice_force_finalizer),
        message!(advice_risk_finalizer),
        removals,
    ))
}
