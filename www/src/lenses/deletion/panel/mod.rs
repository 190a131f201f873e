//! Everything around the picture of the Deletion lens: the content of its panel, the outcome line, warnings, and the
//! summary of a large cluster.

mod code;
mod content;
mod details;
mod drain;
mod findings;
mod forecast;
mod metrics;
mod notices;
mod objects;
mod outcome;
mod parts;
mod scenario;
mod search;
mod settings;
mod steps;
mod suggestions;
mod summary;
mod verdict;

pub use crate::cluster::outcome_note;
pub use content::DeletionPanel;
#[cfg(test)]
pub use details::short_reason;
pub use drain::DrainForecast;
pub use notices::Notices;
pub use outcome::Outcome;
pub use summary::ClusterSummary;
#[cfg(test)]
pub use verdict::revised_verdict;

use crate::ui::PanelTab;

/// What the picture, a button or a key can ask the panel to show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Page {
    Objects,
    /// The selected object, or else all objects.
    Details,
    /// One of the collector's queues, by its name in the picture.
    Queue(String),
    Forecast,
    Findings,
}

impl Page {
    pub fn tab(&self) -> PanelTab {
        match self {
            Page::Objects | Page::Details | Page::Queue(_) => PanelTab::Object,
            Page::Forecast | Page::Findings => PanelTab::Outcome,
        }
    }
}
