//! Explains verdicts.

use super::kind_and_name;
use kubeloupe_core::analyse::internal::{ExplanationStep, Reason};
use kubeloupe_core::object::{Name, Names};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::explanation;

/// One reason of a verdict as a sentence, with the objects that it refers to.
pub fn explain(lang: Lang, names: &Names, step: &ExplanationStep) -> String {
    let objects: Vec<String> = step
        .refs
        .iter()
        .filter(|one| one.name != Name::EMPTY)
        .map(|one| kind_and_name(names, one))
        .collect();
    let (text, lists_objects) = if step.rule.is_reconciler_rule() {
        (explanation(step, lang), true)
    } else {
        (reason_text(lang, step.reason), refers_to_objects(step.reason))
    };
    if lists_objects && !objects.is_empty() {
        tr!(
            lang,
            app_sentence_with_objects,
            text = text,
            objects = objects.join(lang.comma())
        )
    } else {
        tr!(lang, app_sentence, text = text)
    }
}

fn refers_to_objects(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::OwnersAbsent
            | Reason::OwnerWaits
            | Reason::SolidOwner
            | Reason::OrphanedByOwner
            | Reason::ReferencesStripped
            | Reason::NamespaceDeleted
            | Reason::DefinitionDeleted
            | Reason::ServiceRemoved
            | Reason::UnmappedOwner
            | Reason::ScopeMismatch
            | Reason::Deadlock
    )
}

/// A reason, without the final period.
fn reason_text(lang: Lang, reason: Reason) -> &'static str {
    match reason {
        Reason::Requested => tr!(lang, reason_requested),
        Reason::OwnersAbsent => tr!(lang, reason_owners_absent),
        Reason::OwnerWaits => tr!(lang, reason_owner_waits),
        Reason::SolidOwner => tr!(lang, reason_solid_owner),
        Reason::OrphanedByOwner => tr!(lang, reason_orphaned_by_owner),
        Reason::ReferencesStripped => tr!(lang, reason_references_stripped),
        Reason::LastFinalizerRemoved => tr!(lang, reason_last_finalizer_removed),
        Reason::WaitsForDependents => tr!(lang, reason_waits_for_dependents),
        Reason::HeldByFinalizer => tr!(lang, reason_held_by_finalizer),
        Reason::GracePeriod => tr!(lang, reason_grace_period),
        Reason::GraceOver => tr!(lang, reason_grace_over),
        Reason::NamespaceDeleted => tr!(lang, reason_namespace_deleted),
        Reason::DefinitionDeleted => tr!(lang, reason_definition_deleted),
        Reason::Evicted => tr!(lang, reason_evicted),
        Reason::ScaledDown => tr!(lang, reason_scaled_down),
        Reason::HistoryCleanedUp => tr!(lang, reason_history_cleaned_up),
        Reason::ServiceRemoved => tr!(lang, reason_service_removed),
        Reason::UnmappedOwner => tr!(lang, reason_unmapped_owner),
        Reason::ScopeMismatch => tr!(lang, reason_scope_mismatch),
        Reason::CycleBroken => tr!(lang, reason_cycle_broken),
        Reason::Deadlock => tr!(lang, reason_deadlock),
        Reason::Refused => tr!(lang, reason_refused),
    }
}
