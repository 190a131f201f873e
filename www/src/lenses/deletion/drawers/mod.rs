//! Everything around the picture of the Deletion lens: its drawers, the outcome line, warnings, and the summary of a
//! large cluster.

mod advanced;
mod buttons;
mod details;
mod drain;
mod findings;
mod forecast;
mod metrics;
mod notices;
mod objects;
mod open_drawer;
mod outcome;
mod parts;
mod scenario;
mod search;
mod suggestions;
mod summary;
mod verdict;

pub use crate::cluster::outcome_note;
pub use buttons::DrawerButtons;
#[cfg(test)]
pub use details::short_reason;
pub use drain::DrainForecast;
pub use notices::Notices;
pub use open_drawer::Drawers;
pub use outcome::Outcome;
pub use summary::ClusterSummary;

use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DrawerKind {
    Objects,
    /// The selected object.
    Details,
    Findings,
    Forecast,
    Scenario,
    Advanced,
}

#[derive(Properties, PartialEq)]
pub struct DrawerProps {
    pub open: Option<DrawerKind>,
    pub on_open: Callback<Option<DrawerKind>>,
}
