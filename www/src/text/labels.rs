//! Labels for the enums of the simulation.

use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ObjectOutcome;
use kubeloupe_core::sim::ReferenceClass;
use kubeloupe_core::sim::internal::DueReason;
use kubeloupe_formats::catalogue::format_thousands;
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::live::LiveError;
use kubeloupe_formats::text::Lang;

/// `4,999 × Pod`.
pub fn kind_count(count: usize, kind: &str) -> String {
    format!("{} × {kind}", format_thousands(count as u64))
}

/// Why a live cluster could not be read.
pub fn cluster_error(lang: Lang, error: LiveError) -> String {
    match error {
        LiveError::NoApi => tr!(lang, cluster_no_api).to_owned(),
        LiveError::Unreachable => tr!(lang, cluster_unreachable).to_owned(),
        LiveError::Refused(401) => tr!(lang, cluster_unauthorized).to_owned(),
        LiveError::Refused(status) => tr!(lang, cluster_discovery_failed, status = status),
        LiveError::Limit(Limit::Objects, limit) => tr!(lang, cluster_too_many_objects, limit = limit),
        LiveError::Limit(_, limit) => tr!(lang, cluster_too_many_bytes, limit = limit),
    }
}

/// The name of a propagation policy.
pub fn policy_name(lang: Lang, cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => tr!(lang, policy_background),
        Cascade::Foreground => tr!(lang, policy_foreground),
        Cascade::Orphan => tr!(lang, policy_orphan),
        Cascade::ApiDefault => tr!(lang, policy_api_default),
    }
}

/// What a propagation policy does.
pub fn policy_description(lang: Lang, cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => tr!(lang, policy_background_about),
        Cascade::Foreground => tr!(lang, policy_foreground_about),
        Cascade::Orphan => tr!(lang, policy_orphan_about),
        Cascade::ApiDefault => tr!(lang, policy_api_default_about),
    }
}

/// The forecast outcome of an object, for lists.
pub fn outcome_name(lang: Lang, fate: ObjectOutcome, is_terminating: bool) -> &'static str {
    match fate {
        ObjectOutcome::Deleted => tr!(lang, outcome_deleted),
        ObjectOutcome::Orphaned => tr!(lang, outcome_orphaned),
        ObjectOutcome::Kept => tr!(lang, outcome_kept),
        ObjectOutcome::Stuck if is_terminating => tr!(lang, outcome_stuck),
        ObjectOutcome::Stuck => tr!(lang, outcome_will_be_stuck),
        ObjectOutcome::Uncollectable => tr!(lang, outcome_uncollectable),
        ObjectOutcome::Deleting => tr!(lang, outcome_deleting),
        ObjectOutcome::Created => tr!(lang, outcome_created),
        ObjectOutcome::Changed => tr!(lang, outcome_changed),
        ObjectOutcome::Untouched => tr!(lang, outcome_untouched),
    }
}

/// The forecast outcome of an object as a sentence, in the future tense until it `has_happened`.
pub fn outcome_sentence(lang: Lang, fate: ObjectOutcome, has_happened: bool) -> &'static str {
    match fate {
        ObjectOutcome::Deleted if has_happened => tr!(lang, verdict_was_deleted),
        ObjectOutcome::Orphaned if has_happened => tr!(lang, verdict_was_orphaned),
        ObjectOutcome::Kept if has_happened => tr!(lang, verdict_was_kept),
        ObjectOutcome::Stuck if has_happened => tr!(lang, verdict_is_stuck),
        ObjectOutcome::Created if has_happened => tr!(lang, verdict_was_created),
        ObjectOutcome::Changed if has_happened => tr!(lang, verdict_was_changed),
        ObjectOutcome::Deleted => tr!(lang, verdict_deleted),
        ObjectOutcome::Orphaned => tr!(lang, verdict_orphaned),
        ObjectOutcome::Kept => tr!(lang, verdict_kept),
        ObjectOutcome::Stuck => tr!(lang, verdict_stuck),
        ObjectOutcome::Uncollectable => tr!(lang, verdict_uncollectable),
        ObjectOutcome::Deleting => tr!(lang, verdict_deleting),
        ObjectOutcome::Created => tr!(lang, verdict_created),
        ObjectOutcome::Changed => tr!(lang, verdict_changed),
        ObjectOutcome::Untouched => tr!(lang, verdict_untouched),
    }
}

/// The garbage collector's name for the state of an owner reference.
pub fn reference_class(lang: Lang, class: ReferenceClass) -> &'static str {
    match class {
        ReferenceClass::Solid => tr!(lang, owner_class_solid),
        ReferenceClass::Dangling => tr!(lang, owner_class_dangling),
        ReferenceClass::Waiting => tr!(lang, owner_class_waiting),
    }
}

/// What happens when the next timer fires.
pub fn timer_event(lang: Lang, reason: DueReason) -> &'static str {
    match reason {
        DueReason::WatchEvent => tr!(lang, timer_watch_event),
        DueReason::Collector => tr!(lang, timer_collector),
        DueReason::Namespace => tr!(lang, timer_namespace),
        DueReason::Workloads => tr!(lang, timer_workloads),
        DueReason::Agent => tr!(lang, timer_agent),
        DueReason::Worker => tr!(lang, timer_worker),
        DueReason::StartGate => tr!(lang, timer_start_gate),
        DueReason::Discovery => tr!(lang, timer_discovery),
        DueReason::Client => tr!(lang, timer_client),
        DueReason::Nodes => tr!(lang, timer_nodes),
    }
}
