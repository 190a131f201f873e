//! Finalizers that no controller removes, and deletions that are still in progress.

use super::{Context, MAX_EXAMPLES, delete_edit, policies};
use crate::diagnosis::cause::{Remedy, RootCause, message};
use crate::escape::shell_word;
use kubeloupe_core::analyse::diagnosis::{Edit, Outcome};
use kubeloupe_core::controllers::internal::kinds::CRD;
use kubeloupe_core::object::{Name, Object};
use std::sync::Arc;

/// The `kubectl get` flag for checking a terminating object. It prints metadata only, because the object may be a
/// Secret.
pub(super) const METADATA_COLUMNS: &str =
    "-o custom-columns=UID:.metadata.uid,DELETED:.metadata.deletionTimestamp,FINALIZERS:.metadata.finalizers";

/// Explains objects that are stuck because no controller removes `finalizer`.
pub(in crate::diagnosis) fn abandoned_finalizer_cause(
    cx: &Context<'_>,
    finalizer: Name,
    objects: &[Arc<Object>],
) -> RootCause {
    let removals = objects.iter().map(|object| Edit::RemoveFinalizers {
        object: object.clone(),
        finalizers: vec![finalizer],
    });
    let removals: Vec<Edit> = removals.collect();
    // A repaired operator deletes the objects that it manages (its inventory), and then removes its finalizer.
    let all_inventories = cx.inventories.get_or_init(|| cx.baseline.inventories());
    let inventories = || {
        objects
            .iter()
            .filter_map(|object| all_inventories.get(&object.key()))
    };
    let cleanup_edits = inventories()
        .flat_map(|(deletions, _)| deletions)
        .chain(&removals)
        .cloned()
        .collect();
    let risk = if inventories().all(|(_, is_complete)| *is_complete) {
        message!(advice_risk_cleanup)
    } else {
        message!(advice_risk_incomplete_inventory)
    };
    let title = message!(advice_cause_finalizer, finalizer = cx.input.text(finalizer));
    let mut checks = cx.read_only_commands("get", objects, METADATA_COLUMNS);
    checks.extend(cx.read_only_commands(
        "get",
        cx.resources_with_conditions(objects),
        "-o 'jsonpath={.status.conditions}'",
    ));
    let conditions = cx.resource_condition_evidence(objects);
    let instruction = if conditions.is_empty() {
        message!(advice_fix_operator)
    } else {
        message!(advice_fix_operator_conditions)
    };
    let cause = RootCause::stuck("finalizer", title, message!(advice_confirm_finalizer), checks);
    RootCause {
        finalizers: vec![finalizer],
        ..cause
    }
    .with_evidence(cx.age_evidence(objects))
    .with_evidence(conditions)
    .with_remedy(Remedy {
        risk: Some(risk),
        ..Remedy::manual(instruction, cleanup_edits)
    })
    .with_remedy(Remedy::forced(
        message!(advice_force_finalizer),
        message!(advice_risk_finalizer),
        removals,
    ))
}

/// Explains recent deletions that wait for `finalizer`, whose controller is assumed to be working.
pub(in crate::diagnosis) fn pending_finalizer_cause(
    cx: &Context<'_>,
    finalizer: Name,
    objects: &[Arc<Object>],
) -> RootCause {
    RootCause {
        id: "finalizing",
        title: message!(advice_cause_finalizing, finalizer = cx.input.text(finalizer)),
        finalizers: vec![finalizer],
        resolving_edits: abandoned_finalizer_cause(cx, finalizer, objects).resolving_edits,
        ..in_progress_cause(cx, objects)
    }
    .with_evidence(cx.resource_condition_evidence(objects))
}

/// Explains deletions that are proceeding normally.
pub(in crate::diagnosis) fn in_progress_cause(cx: &Context<'_>, objects: &[Arc<Object>]) -> RootCause {
    let checks = cx.read_only_commands("get", objects, "--ignore-not-found");
    let cause = RootCause::stuck(
        "in-progress",
        if cx.options.time_is_known {
            message!(advice_cause_in_progress)
        } else {
            message!(advice_cause_maybe_in_progress)
        },
        message!(advice_confirm_later),
        checks,
    );
    RootCause {
        outcome: Outcome::Slow,
        ..cause
    }
}

/// Explains objects that are terminating although nothing in the input blocks them.
pub(in crate::diagnosis) fn unexplained_deletion_cause(
    cx: &Context<'_>,
    objects: &[Arc<Object>],
) -> RootCause {
    let mut checks = cx.read_only_commands("get", objects, &format!("--ignore-not-found {METADATA_COLUMNS}"));
    let crds = objects
        .iter()
        .filter(|object| cx.input.is_kind(object, CRD))
        .take(MAX_EXAMPLES);
    checks.extend(crds.map(|crd| format!("kubectl get {} -A", shell_word(cx.input.text(crd.meta.name)))));
    let cause = RootCause::stuck(
        "unexplained",
        message!(advice_cause_unexplained),
        message!(advice_confirm_unexplained),
        checks,
    );
    RootCause {
        finalizers: objects
            .iter()
            .flat_map(|object| &object.meta.finalizers)
            .copied()
            .collect(),
        ..cause
    }
    .with_evidence(cx.age_evidence(objects))
    .with_evidence(cx.resource_condition_evidence(objects))
    .with_evidence(policies::matching_policy_evidence(cx, objects))
}

/// Explains terminating objects that remain until a client sends another DELETE request.
pub(in crate::diagnosis) fn interrupted_deletion_cause(
    cx: &Context<'_>,
    objects: &[Arc<Object>],
) -> RootCause {
    let deletions = objects
        .iter()
        .map(|object| delete_edit(object, !object.meta.grace_period_is_zero()))
        .collect();
    RootCause::stuck(
        "interrupted",
        message!(advice_cause_interrupted),
        message!(advice_confirm_state),
        cx.read_only_commands("get", objects, METADATA_COLUMNS),
    )
    .with_evidence(cx.age_evidence(objects))
    .with_remedy(Remedy::forced(
        message!(advice_force_delete_again),
        message!(advice_risk_delete_again),
        deletions,
    ))
}
