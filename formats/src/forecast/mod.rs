//! A dump and a question, to an answer: what `kubectl delete` would do, as a report for programs and a table for
//! people.

mod answer;
mod columns;
mod forecaster;
mod impact_report;
mod kind_word;
mod manifest;
mod mark;
mod page;
mod report;
mod selection;
mod selector;
mod short_names;
mod summary;
mod target;
mod tree;

pub use answer::{Answer, Asking, forecast_markdown, impact_markdown, parse_cascade};
pub use columns::harmless;
pub use forecaster::{Forecaster, Preparation, built_in};
pub use impact_report::impact_json;
pub use kind_word::kinds_named;
pub use report::{ForecastReport, ObjectReport, Report, WhyReport, forecast_report};
pub(crate) use report::{fate_word, why_report};
pub use selection::{Selection, SelectionError};
pub use selector::Selector;
pub use summary::{Summary, Totals, assumptions, headline, warnings};
pub use target::{TargetError, describe_target_error};
pub use tree::rounded;
