//! What surrounds the lenses: routes, the theme and sheets.

/// The route of the lesson list, and the prefix of every lesson's route.
pub const LEARN_ROUTE: &str = "#/learn";

/// Whether a URL fragment belongs to the home page or the lessons, which `web/npm/src/site` shows.
pub fn is_site_route(fragment: &str) -> bool {
    let route = fragment.trim_end_matches('/');
    match route.strip_prefix(LEARN_ROUTE) {
        Some(rest) => rest.is_empty() || rest.starts_with('/'),
        None => matches!(route, "" | "#"),
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// Follows the operating system.
    #[default]
    System,
    Light,
    Dark,
}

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
