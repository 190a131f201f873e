use kubeloupe_core::analyse::internal::ObjectOutcome;

/// The symbol for an object's outcome. Symbols differ in shape, so that they work without colour.
pub(super) fn outcome_symbol(outcome: ObjectOutcome) -> &'static str {
    match outcome {
        ObjectOutcome::Deleted => "✕",
        ObjectOutcome::Orphaned => "◆",
        ObjectOutcome::Stuck => "■",
        ObjectOutcome::Deleting => "◐",
        ObjectOutcome::Kept => "●",
        ObjectOutcome::Uncollectable => "▲",
        ObjectOutcome::Changed => "~",
        ObjectOutcome::Created => "+",
        ObjectOutcome::Untouched => "·",
    }
}
