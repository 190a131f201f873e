//! Owner references that are invalid, form a cycle, or cannot be checked.

use super::Context;
use crate::diagnosis::cause::{Remedy, RootCause, message};
use crate::diagnosis::command::{missing_command, place, word};
use crate::text::Phrase;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::{
    Aim, Edit, Finding, Outcome, Problem, ReferenceChange, ReferenceFault, Wait,
};
use kubeloupe_core::object::{Name, ObjectKey};

const OWNERS: &str = r#"--ignore-not-found -o 'jsonpath={.metadata.ownerReferences}{"\n"}'"#;

/// The wait is one edge of a cycle of foreground deletions.
pub(in crate::diagnosis) fn deadlock(cx: &Context<'_>, wait: &Wait) -> RootCause {
    let (owner, dependent) = (&wait.object, wait.target.as_ref().unwrap_or(&wait.object));
    let blocking = dependent
        .meta
        .owner_references
        .iter()
        .filter(|one| one.uid == owner.meta.uid && one.blocks());
    let edit = Edit::References {
        object: dependent.clone(),
        changes: blocking.map(|one| (*one, ReferenceChange::Unblock)).collect(),
    };
    let unblock = Remedy::commands(Phrase::FixUnblock, Phrase::RiskUnblock, vec![edit]);
    let title = message(Phrase::CauseCycle, &[&cx.name(owner)]);
    RootCause::stuck(
        "cycle",
        title,
        Phrase::ConfirmReferences,
        cx.check("get", [owner, dependent], OWNERS),
    )
    .because([message(
        Phrase::EvidenceBlocks,
        &[&cx.name(dependent), &cx.name(owner)],
    )])
    .then(unblock.map(|unblock| Remedy {
        must_free: Some(owner.key()),
        ..unblock
    }))
}

/// Each wait leads to a dependent that the garbage collector cannot process.
pub(in crate::diagnosis) fn invalid_dependent(cx: &Context<'_>, waits: &[&Wait]) -> RootCause {
    let checks = cx.check(
        "get",
        waits.iter().filter_map(|wait| wait.target.as_ref()),
        OWNERS,
    );
    let edits = waits.iter().filter_map(|wait| wait.edit.clone()).collect();
    let title = message(Phrase::CauseInvalidDependent, &[&cx.name(&waits[0].object)]);
    RootCause::stuck("invalid-dependent", title, Phrase::ConfirmReferences, checks).then(Remedy::commands(
        Phrase::FixDependent,
        Phrase::RiskDependent,
        edits,
    ))
}

/// The findings have the same problem and outcome.
pub(in crate::diagnosis) fn invalid(cx: &Context<'_>, findings: &[&Finding]) -> RootCause {
    let first = findings[0];
    let mut checks = cx.check("get", findings.iter().map(|finding| &finding.object), OWNERS);
    checks.extend(owner_check(cx, first));
    let (id, title) = match &first.problem {
        Problem::Reference {
            reference,
            fault: ReferenceFault::Absent,
        } => (
            "owner-absent",
            message(Phrase::CauseOwnerAbsent, &[cx.view.text(reference.kind)]),
        ),
        Problem::Reference { reference, .. } | Problem::UidNamedTwice(reference) => (
            "invalid-reference",
            message(Phrase::CauseReference, &[cx.view.text(reference.kind)]),
        ),
        Problem::Circle { .. } => ("ownership-cycle", message(Phrase::CauseOwnershipCycle, &[])),
        _ => ("invalid-reference", message(Phrase::CauseTwoControllers, &[])),
    };
    let remedy = |aim, what, risk| {
        let fixes = findings
            .iter()
            .flat_map(|finding| &finding.fixes)
            .filter(|fix| fix.aim == aim);
        let edits: Map<_, _> = fixes
            .flat_map(|fix| &fix.edits)
            .map(|edit| (edit.object().map(|one| one.key()), edit.clone()))
            .collect();
        Some(Remedy {
            aim,
            ..Remedy::commands(what, risk, edits.into_values().collect())?
        })
    };
    let cause = RootCause {
        outcome: first.outcome,
        ..RootCause::stuck(id, title, Phrase::ConfirmReferences, checks)
    };
    match id {
        // This is every background deletion in progress, and every dump that a label selector has filtered.
        "owner-absent" => cause,
        "ownership-cycle" => cause.then(remedy(
            Aim::Repairs,
            Phrase::FixBreakCycle,
            Phrase::RiskRemoveReference,
        )),
        _ => cause
            .then(remedy(Aim::Repairs, Phrase::FixReference, Phrase::RiskReference))
            .then(remedy(
                Aim::Keeps,
                Phrase::FixRemoveReference,
                Phrase::RiskRemoveReference,
            )),
    }
}

/// The command that shows whether the owner, or its kind, exists.
fn owner_check(cx: &Context<'_>, finding: &Finding) -> Option<String> {
    let (Problem::Reference { reference, .. }, kinds) = (&finding.problem, &cx.view.cluster.kinds) else {
        return None;
    };
    let Some(kind) = kinds.served(reference.api_version, reference.kind) else {
        let (group, _) = cx
            .view
            .text(reference.api_version)
            .split_once('/')
            .unwrap_or_default();
        return Some(format!("kubectl api-resources --api-group {}", word(group)));
    };
    let namespace = if kinds.get(kind).is_namespaced() {
        Some(finding.object.meta.namespace).filter(|one| *one != Name::EMPTY)?
    } else {
        Name::EMPTY
    };
    let owner = place(
        cx.view.cluster,
        ObjectKey {
            kind,
            namespace,
            name: reference.name,
        },
    );
    Some(format!(
        "kubectl get {owner} --ignore-not-found -o custom-columns=UID:.metadata.uid"
    ))
}

/// The findings lack the same information.
pub(in crate::diagnosis) fn unverified(cx: &Context<'_>, findings: &[&Finding]) -> RootCause {
    let first = findings[0];
    let cause = match missing_command(cx.view.cluster, first) {
        Some(check) => RootCause::stuck(
            "incomplete-input",
            message(Phrase::CauseIncomplete, &[]),
            Phrase::ConfirmMissing,
            vec![check],
        ),
        None => {
            let checks = cx.check("get", findings.iter().map(|finding| &finding.object), OWNERS);
            RootCause::stuck(
                "overwritten-uids",
                message(Phrase::CauseUids, &[]),
                Phrase::ConfirmReferences,
                checks,
            )
        }
    };
    RootCause {
        outcome: Outcome::CannotVerify,
        ..cause
    }
}
