//! The sheets that open over the lenses.

/// A dialog over the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sheet {
    Open,
    LiveCluster,
    Drawings,
    Scenarios,
    Share,
    Help,
    /// The simulated version and controllers.
    Version,
    /// What was skipped or assumed while reading the input.
    Notes,
    /// The text of the rule with this id.
    Rule(&'static str),
}
