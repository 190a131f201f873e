//! Owner references that are invalid, form a cycle, or cannot be checked.

use super::{Context, delete_edit};
use crate::diagnosis::cause::{Remedy, RootCause, message, short_duration};
use crate::diagnosis::command::{missing_input_command, object_args};
use crate::escape::shell_word;
use kubeloupe_core::analyse::diagnosis::{
    Edit, Finding, FixGoal, Missing, Outcome, Problem, ReferenceChange, ReferenceFault, Wait,
};
use kubeloupe_core::controllers::internal::kinds::{
    CLAIM, DAEMON_SET, DEPLOYMENT, GroupKind, JOB, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::object::{Duration, Name, Object, ObjectKey, Time};
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// How long the garbage collector may take to delete an object whose owners are gone.
const COLLECTION_TIMEOUT: Duration = Duration::from_secs(30);

/// The kinds whose controllers create the dependents of a new owner themselves.
const WORKLOADS: [GroupKind; 6] = [
    DEPLOYMENT,
    REPLICA_SET,
    REPLICATION_CONTROLLER,
    STATEFUL_SET,
    DAEMON_SET,
    JOB,
];

/// The `kubectl get` flags that print an object's UID.
pub(super) const UID_FLAGS: &str = "--ignore-not-found -o custom-columns=UID:.metadata.uid";

/// The `kubectl get` flags that print an object's owner references.
const OWNER_REFERENCE_FLAGS: &str = r#"--ignore-not-found -o 'jsonpath={.metadata.ownerReferences}{"\n"}'"#;

/// Explains a cycle of foreground deletions that wait for each other. `wait` is one edge of the cycle: a terminating
/// object and the target that blocks it.
pub(in crate::diagnosis) fn deadlock_cause(cx: &Context<'_>, wait: &Wait) -> RootCause {
    let (owner, dependent) = (&wait.object, wait.target.as_ref().unwrap_or(&wait.object));
    let blocking_references = dependent
        .meta
        .owner_references
        .iter()
        .filter(|reference| reference.uid == owner.meta.uid && reference.blocks_owner_deletion());
    let edit = Edit::References {
        object: dependent.clone(),
        changes: blocking_references
            .map(|reference| (*reference, ReferenceChange::Unblock))
            .collect(),
    };
    let unblock_remedy = Remedy::from_edits(
        message!(advice_fix_unblock),
        message!(advice_risk_unblock),
        vec![edit],
    );
    let title = message!(advice_cause_cycle, object = cx.display_name(owner));
    RootCause::stuck(
        "cycle",
        title,
        message!(advice_confirm_references),
        cx.read_only_commands("get", [owner, dependent], OWNER_REFERENCE_FLAGS),
    )
    .with_evidence([message!(
        advice_evidence_blocking_reference,
        dependent = cx.display_name(dependent),
        owner = cx.display_name(owner)
    )])
    .with_remedy(unblock_remedy.map(|remedy| Remedy {
        required_removal: Some(owner.key()),
        ..remedy
    }))
}

/// Explains an owner that is waiting for dependents that the garbage collector cannot process. The targets of `waits`
/// are those dependents.
pub(in crate::diagnosis) fn invalid_dependent_cause(cx: &Context<'_>, waits: &[&Wait]) -> RootCause {
    let checks = cx.read_only_commands(
        "get",
        waits.iter().filter_map(|wait| wait.target.as_ref()),
        OWNER_REFERENCE_FLAGS,
    );
    let edits = waits.iter().filter_map(|wait| wait.edit.clone()).collect();
    let title = message!(
        advice_cause_invalid_dependent,
        object = cx.display_name(&waits[0].object)
    );
    RootCause::stuck(
        "invalid-dependent",
        title,
        message!(advice_confirm_references),
        checks,
    )
    .with_remedy(Remedy::from_edits(
        message!(advice_fix_dependent),
        message!(advice_risk_dependent),
        edits,
    ))
}

/// Explains invalid owner references. All `findings` must have the same problem and outcome.
pub(in crate::diagnosis) fn invalid_references_cause(cx: &Context<'_>, findings: &[&Finding]) -> RootCause {
    let first_finding = findings[0];
    let mut checks = cx.read_only_commands(
        "get",
        findings.iter().map(|finding| &finding.object),
        OWNER_REFERENCE_FLAGS,
    );
    checks.extend(owner_check_command(cx, first_finding));
    let (id, title) = match &first_finding.problem {
        Problem::Reference {
            reference,
            fault: ReferenceFault::Absent,
        } => (
            "owner-absent",
            message!(advice_cause_owner_absent, kind = cx.input.text(reference.kind)),
        ),
        Problem::Reference { reference, .. } if is_leftover(first_finding) => (
            "invalid-reference",
            message!(advice_cause_owner_recreated, kind = cx.input.text(reference.kind)),
        ),
        Problem::Reference { reference, .. } | Problem::UidNamedTwice(reference) => (
            "invalid-reference",
            message!(
                advice_cause_invalid_reference,
                kind = cx.input.text(reference.kind)
            ),
        ),
        Problem::Circle { .. } => ("ownership-cycle", message!(advice_cause_ownership_cycle)),
        _ => ("invalid-reference", message!(advice_cause_two_controllers)),
    };
    let remedy_for_goal = |goal, instruction, risk| {
        let fixes = findings
            .iter()
            .flat_map(|finding| &finding.fixes)
            .filter(|fix| fix.aim == goal);
        let edits: Map<_, _> = fixes
            .flat_map(|fix| &fix.edits)
            .map(|edit| (edit.object().map(|object| object.key()), edit.clone()))
            .collect();
        Some(Remedy {
            goal,
            ..Remedy::from_edits(instruction, risk, edits.into_values().collect())?
        })
    };
    let cause = RootCause {
        outcome: first_finding.outcome,
        ..RootCause::stuck(id, title, message!(advice_confirm_references), checks)
    };
    let will_be_deleted = first_finding.outcome == Outcome::WillBeDeleted;
    let cause = cause.with_evidence(will_be_deleted.then(|| message!(advice_evidence_gc_would_delete)));
    let cause = if is_leftover(first_finding) {
        with_leftover_advice(cx, cause, findings)
    } else {
        cause
    };
    match id {
        // A workload has created its own replacements, and would delete one of them if it also had the old object.
        _ if findings
            .iter()
            .all(|finding| is_leftover(finding) && is_controlled_by_workload(cx, finding)) =>
        {
            cause
        }
        // Offer no command: owners are also absent during any background deletion, and in any dump that was filtered by
        // a label selector.
        "owner-absent" => cause
            .with_evidence(super::policies::matching_policy_evidence(
                cx,
                findings
                    .iter()
                    .map(|finding| &finding.object)
                    .filter(|_| will_be_deleted),
            ))
            .with_remedy(
                will_be_deleted.then(|| Remedy::manual(message!(advice_fix_garbage_collector), Vec::new())),
            ),
        // `Repairs` selects the fixes that make the references valid, and `Keeps` those that prevent the object's deletion.
        "ownership-cycle" => cause.with_remedy(remedy_for_goal(
            FixGoal::Repairs,
            message!(advice_fix_break_cycle),
            message!(advice_risk_remove_reference),
        )),
        _ => cause
            .with_remedy(remedy_for_goal(
                FixGoal::Repairs,
                message!(advice_fix_reference),
                message!(advice_risk_reference),
            ))
            .with_remedy(remedy_for_goal(
                FixGoal::Keeps,
                message!(advice_fix_remove_reference),
                message!(advice_risk_remove_reference),
            )),
    }
}

/// Whether the garbage collector has yet to delete the object, whose owner was deleted and created again.
fn is_leftover(finding: &Finding) -> bool {
    finding.outcome == Outcome::WillBeDeleted
        && matches!(
            finding.problem,
            Problem::Reference {
                fault: ReferenceFault::Recreated,
                ..
            }
        )
}

fn is_controlled_by_workload(cx: &Context<'_>, finding: &Finding) -> bool {
    let is_workload = |owner: &Arc<Object>| WORKLOADS.iter().any(|kind| cx.input.is_kind(owner, *kind));
    // A StatefulSet can own its claims, and does not replace their data.
    !cx.input.is_kind(&finding.object, CLAIM)
        && matches!(finding.problem, Problem::Reference { reference, .. } if reference.controller == Some(true))
        && named_owner(cx, finding).is_some_and(is_workload)
}

/// Advises checking the garbage collector. If it has had enough time, also offers to delete the objects that a workload
/// replaces.
fn with_leftover_advice(cx: &Context<'_>, cause: RootCause, findings: &[&Finding]) -> RootCause {
    let overdue = findings.iter().filter_map(|finding| {
        let owner = named_owner(cx, finding)?;
        let age = Time::START - owner.meta.creation_timestamp?;
        (cx.is_snapshot() && age >= COLLECTION_TIMEOUT).then_some((*finding, owner, age))
    });
    let overdue = Vec::from_iter(overdue);
    let evidence = overdue.first().map(|(_, owner, age)| {
        message!(
            advice_evidence_owner_recreated,
            owner = cx.display_name(owner),
            duration = short_duration(*age)
        )
    });
    let replaced = overdue
        .iter()
        .filter(|(finding, ..)| is_controlled_by_workload(cx, finding));
    let objects = Map::from_iter(replaced.map(|(finding, ..)| (finding.object.key(), &finding.object)));
    let deletion = Remedy::from_edits(
        message!(advice_fix_delete_leftovers),
        message!(advice_risk_delete_leftovers),
        objects
            .values()
            .map(|object| delete_edit(object, false))
            .collect(),
    );
    cause
        .with_evidence(evidence)
        .with_remedy(Remedy::manual(
            message!(advice_fix_collector_after_recreation),
            Vec::new(),
        ))
        .with_remedy(deletion.map(|remedy| Remedy {
            goal: FixGoal::Repairs,
            ..remedy
        }))
}

/// The object that has the kind and the name of the finding's reference, whatever its UID.
fn named_owner<'a>(cx: &Context<'a>, finding: &Finding) -> Option<&'a Arc<Object>> {
    cx.input.get(owner_key(cx, finding)?)
}

/// Returns `None` if the reference's kind is not served, or cannot own the object.
fn owner_key(cx: &Context<'_>, finding: &Finding) -> Option<ObjectKey> {
    let Problem::Reference { reference, .. } = &finding.problem else {
        return None;
    };
    let kinds = &cx.input.cluster.kinds;
    let kind = kinds.find_served(reference.api_version, reference.kind)?;
    let namespace = if kinds.get(kind).is_namespaced() {
        Some(finding.object.meta.namespace).filter(|namespace| *namespace != Name::EMPTY)?
    } else {
        Name::EMPTY
    };
    Some(ObjectKey {
        kind,
        namespace,
        name: reference.name,
    })
}

/// The command that shows whether the owner, or its kind, exists.
fn owner_check_command(cx: &Context<'_>, finding: &Finding) -> Option<String> {
    let (Problem::Reference { reference, .. }, kinds) = (&finding.problem, &cx.input.cluster.kinds) else {
        return None;
    };
    if kinds.find_served(reference.api_version, reference.kind).is_none() {
        let (group, _) = cx
            .input
            .text(reference.api_version)
            .split_once('/')
            .unwrap_or_default();
        return Some(format!("kubectl api-resources --api-group {}", shell_word(group)));
    }
    let owner_args = object_args(cx.input.cluster, owner_key(cx, finding)?);
    Some(format!("kubectl get {owner_args} {UID_FLAGS}"))
}

/// Explains findings that cannot be verified. Either all of `findings` lack input that a command can fetch, or none.
pub(in crate::diagnosis) fn unverified_findings_cause(cx: &Context<'_>, findings: &[&Finding]) -> RootCause {
    let commands = findings
        .iter()
        .filter_map(|finding| missing_input_command(cx.input.cluster, finding));
    let commands = Vec::from_iter(Set::from_iter(commands));
    let lacks_owner_kind = findings
        .iter()
        .any(|finding| matches!(finding.missing, Some(Missing::Kind(_))));
    let cause = match commands.is_empty() {
        false => RootCause::stuck(
            "incomplete-input",
            message!(advice_cause_incomplete_input),
            if lacks_owner_kind {
                message!(advice_confirm_missing_owners)
            } else {
                message!(advice_confirm_missing_input)
            },
            commands,
        ),
        true => {
            let checks = cx.read_only_commands(
                "get",
                findings.iter().map(|finding| &finding.object),
                OWNER_REFERENCE_FLAGS,
            );
            RootCause::stuck(
                "overwritten-uids",
                message!(advice_cause_overwritten_uids),
                message!(advice_confirm_references),
                checks,
            )
        }
    };
    RootCause {
        outcome: Outcome::CannotVerify,
        ..cause
    }
}
