//! Forecasts what `kubectl delete` would do to a dump, and reports it as JSON, plain text or Markdown.

mod acceptance;
mod analysis;
mod drains;
mod dry_run;
mod dump_command;
pub(crate) mod escape;
mod forecaster;
mod gitops;
mod impact_report;
mod kind_lookup;
mod limits;
mod manifest;
mod operators;
mod outages;
mod render;
mod report;
mod selection;
mod services;
mod short_names;
mod summary;
mod symbol;
mod target;
mod tree;
mod unread;
mod verdict;

pub use crate::selector::Selector;
pub use analysis::{Asking, DeletionAnalysis, impact_markdown, parse_cascade};
pub use drains::describe_drains;
pub(crate) use drains::{DrainReport, drain_reports};
pub use dump_command::dump_command;
pub use escape::sanitize;
#[doc(hidden)]
pub use escape::{escape_markdown, shell_quote};
pub use forecaster::{Forecaster, Preparation, built_in_cluster};
pub(crate) use gitops::describe_caveat as describe_gitops;
pub use impact_report::impact_json;
pub use kind_lookup::kinds_named;
#[doc(hidden)]
pub use limits::limit_headline;
pub use outages::{describe_outages, objects_with_outage, outage_headline, outage_title};
pub use render::with_skipped_input;
pub use report::{ExplanationStepReport, ForecastReport, ObjectReport, Report, forecast_report};
pub(crate) use report::{explanation_step_report, outcome_id};
pub use selection::{Selection, SelectionError};
#[doc(hidden)]
pub use short_names::SHORT_NAMES;
#[doc(hidden)]
pub use summary::warnings as warnings_without_flags;
pub use summary::{Summary, Totals, assumptions, external_data_headline, headline, is_ephemeral, warnings};
pub use target::{TargetError, describe_target_error};
pub use tree::format_rounded_time;
pub use verdict::{HarmVerdict, explain_verdict, verdict_label};
