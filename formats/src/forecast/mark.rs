use kubeloupe_core::analyse::Fate;

/// The symbol for an object's outcome. Symbols differ in shape, so that they work without colour.
pub(super) fn mark(fate: Fate) -> &'static str {
    match fate {
        Fate::Deleted => "✕",
        Fate::Orphaned => "◆",
        Fate::Stuck => "■",
        Fate::Deleting => "◐",
        Fate::Kept => "●",
        Fate::Uncollectable => "▲",
        Fate::Changed => "~",
        Fate::Created => "+",
        Fate::Untouched => "·",
    }
}
