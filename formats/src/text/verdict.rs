//! Describes a forecast's verdicts: the [`ObjectOutcome`] of each object, its reasons and its assumptions.

use super::Lang;
use super::part::{join, object_part};
use kubeloupe_core::analyse::internal::{Assumption, ExplanationStep, ObjectOutcome, Reason, WaitsFor};
use kubeloupe_core::object::{Kinds, Name, Names};

/// The display name of an object's outcome.
pub(crate) fn object_outcome_text(outcome: ObjectOutcome, lang: Lang) -> &'static str {
    match outcome {
        ObjectOutcome::Deleted => tr!(lang, verdict_outcome_deleted),
        ObjectOutcome::Orphaned => tr!(lang, verdict_outcome_orphaned),
        ObjectOutcome::Kept => tr!(lang, verdict_outcome_kept),
        ObjectOutcome::Stuck => tr!(lang, verdict_outcome_stuck),
        ObjectOutcome::Uncollectable => tr!(lang, verdict_outcome_uncollectable),
        ObjectOutcome::Deleting => tr!(lang, verdict_outcome_deleting),
        ObjectOutcome::Created => tr!(lang, verdict_outcome_created),
        ObjectOutcome::Changed => tr!(lang, verdict_outcome_changed),
        ObjectOutcome::Untouched => tr!(lang, verdict_outcome_untouched),
    }
}

/// Describes a reason, without naming the related objects.
pub fn reason(reason: Reason, lang: Lang) -> &'static str {
    match reason {
        Reason::Requested => tr!(lang, verdict_reason_requested),
        Reason::OwnersAbsent => tr!(lang, verdict_reason_owners_absent),
        Reason::OwnerWaits => tr!(lang, verdict_reason_owner_deleted_in_foreground),
        Reason::SolidOwner => tr!(lang, verdict_reason_owner_exists),
        Reason::OrphanedByOwner => tr!(lang, verdict_reason_orphaned_by_owner),
        Reason::ReferencesStripped => tr!(lang, verdict_reason_references_stripped),
        Reason::LastFinalizerRemoved => tr!(lang, verdict_reason_last_finalizer_removed),
        Reason::WaitsForDependents => tr!(lang, verdict_reason_waits_for_dependents),
        Reason::HeldByFinalizer => tr!(lang, verdict_reason_held_by_finalizer),
        Reason::GracePeriod => tr!(lang, verdict_reason_grace_period),
        Reason::GraceOver => tr!(lang, verdict_reason_grace_period_ended),
        Reason::NamespaceDeleted => tr!(lang, verdict_reason_namespace_deleted),
        Reason::DefinitionDeleted => tr!(lang, verdict_reason_crd_deleted),
        Reason::ServiceRemoved => tr!(lang, verdict_reason_service_removed),
        Reason::Evicted => tr!(lang, verdict_reason_evicted),
        Reason::ScaledDown => tr!(lang, verdict_reason_scaled_down),
        Reason::HistoryCleanedUp => tr!(lang, verdict_reason_history_cleaned_up),
        Reason::UnmappedOwner => tr!(lang, verdict_reason_unmapped_owner),
        Reason::ScopeMismatch => tr!(lang, verdict_reason_scope_mismatch),
        Reason::CycleBroken => tr!(lang, verdict_reason_cycle_broken),
        Reason::Deadlock => tr!(lang, verdict_reason_deadlock),
        Reason::Refused => tr!(lang, verdict_reason_request_rejected),
    }
}

/// Like [`reason`], but if the rule that `step` cites has its own, more specific text, returns that instead.
pub fn explanation(step: &ExplanationStep, lang: Lang) -> &'static str {
    super::rule::forecast_reason(step.rule.0, lang).unwrap_or_else(|| reason(step.reason, lang))
}

/// Describes what an object waits for. The English text is also the syntax of scenario files and results.
pub(crate) fn blocker_text(blocker: &WaitsFor, names: &Names, lang: Lang) -> String {
    match blocker {
        WaitsFor::Finalizer(finalizer) => {
            tr!(lang, verdict_waits_finalizer, finalizer = names.text(*finalizer))
        }
        // An `Instance` is a custom resource of the CRD that is being deleted.
        WaitsFor::Dependent(identity) | WaitsFor::Instance(identity) => {
            join(&[object_part(names, *identity)])
        }
        // The API server rejects the patch that would orphan this dependent.
        WaitsFor::Refusal(dependent) => {
            tr!(
                lang,
                verdict_waits_orphaning_rejected,
                object = object_part(names, *dependent).text()
            )
        }
        WaitsFor::Kubelet => tr!(lang, verdict_waits_kubelet).to_owned(),
        WaitsFor::NoNode => tr!(lang, verdict_waits_no_node).to_owned(),
        WaitsFor::SilentNode(node) => tr!(lang, verdict_waits_unreachable_node, node = names.text(*node)),
        WaitsFor::NamespaceContent => tr!(lang, verdict_waits_namespace_content).to_owned(),
        WaitsFor::UnmappedKind { api_version, kind } => tr!(
            lang,
            verdict_waits_unmapped_kind,
            kind = kind_text(names, *api_version, *kind)
        ),
    }
}

/// Describes an assumption behind a verdict.
pub fn assumption(assumption: &Assumption, names: &Names, kinds: &Kinds, lang: Lang) -> String {
    let owner_text = |kind: Name, name: Name| format!("{} {}", names.text(kind), names.text(name));
    match assumption {
        Assumption::KindFromObjects(kind) => {
            let kind = kinds.get(*kind);
            let kind = kind_text(names, kind.preferred_api_version(), kind.kind);
            tr!(lang, verdict_assumes_kind_inferred_from_objects, kind = kind)
        }
        Assumption::KindNotServed { api_version, kind } => tr!(
            lang,
            verdict_assumes_kind_not_served,
            kind = kind_text(names, *api_version, *kind)
        ),
        Assumption::OwnerOutside { kind, name, .. } => {
            tr!(
                lang,
                verdict_assumes_owner_absent,
                owner = owner_text(*kind, *name)
            )
        }
        Assumption::OwnerExists { kind, name, .. } => {
            tr!(
                lang,
                verdict_assumes_owner_exists,
                owner = owner_text(*kind, *name)
            )
        }
        Assumption::OwnerGuessed { kind, name, .. } => {
            tr!(
                lang,
                verdict_assumes_owner_matched_by_name,
                owner = owner_text(*kind, *name)
            )
        }
        Assumption::FinalizerStays(finalizer) => {
            tr!(
                lang,
                verdict_assumes_finalizer_stays,
                finalizer = names.text(*finalizer)
            )
        }
        Assumption::PodUsesGrace(seconds) => tr!(
            lang,
            verdict_assumes_pod_uses_full_grace_period,
            seconds = seconds
        ),
        Assumption::NoKubelet => tr!(lang, verdict_assumes_no_kubelet).to_owned(),
    }
}

fn kind_text(names: &Names, api_version: Name, kind: Name) -> String {
    match api_version {
        Name::EMPTY => names.text(kind).to_owned(),
        _ => format!("{} {}", names.text(api_version), names.text(kind)),
    }
}
