//! Forecasts what `kubectl delete` would do to a dump, and reports it as JSON, plain text or Markdown.

mod acceptance;
mod analysis;
mod assumed_cluster;
pub(crate) mod cleanup;
mod drains;
mod dry_run;
mod dump_command;
pub(crate) mod finalizer;
mod forecaster;
mod gitops;
mod impact_report;
mod limits;
mod manifest;
mod operators;
mod outages;
#[doc(hidden)]
pub mod provenance;
mod render;
mod report;
mod selection;
mod services;
mod summary;
mod symbol;
mod target;
mod tree;
mod unread;
mod verdict;

pub use analysis::{Asking, DeletionAnalysis};
pub(crate) use drains::{DrainReport, drain_reports};
pub use forecaster::{Forecaster, Preparation};
pub(crate) use gitops::describe_caveat as describe_gitops;
#[cfg(test)]
pub(crate) use report::ForecastReport;
pub(crate) use report::{
    ExplanationStepReport, ObjectReport, explanation_step_report, forecast_report, outcome_id,
};
pub use target::{TargetError, describe_target_error};

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::analysis::{impact_markdown, parse_cascade};
    pub use super::drains::describe_drains;
    pub use super::dump_command::dump_command;
    pub use super::forecaster::built_in_cluster;
    pub use super::impact_report::impact_json;
    pub use super::outages::{describe_outages, objects_with_outage, outage_headline, outage_title};
    pub use super::render::with_skipped_input;
    pub use super::report::Report;
    pub use super::selection::{Selection, SelectionError};
    pub use super::summary::{
        Summary, Totals, assumptions, external_data_headline, headline, is_ephemeral, warnings,
    };
    pub use super::verdict::{HarmVerdict, explain_verdict, verdict_label};
    pub use crate::escape::{escape_markdown, sanitize, shell_quote};
    pub use crate::input::selector::Selector;
    pub use crate::kind_lookup::kinds_named;
    pub use crate::short_names::SHORT_NAMES;
}
