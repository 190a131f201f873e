//! Forecasts what happens to each object after a deletion, explains why, and diagnoses stuck objects.
//!
//! A *run* simulates the controllers, often starting from a *snapshot* (a dump of a real cluster). It yields a
//! *verdict* for each affected object: the outcome, with an explanation. The *baseline* is a run without the deletion.

mod assumptions;
mod basis;
mod caveats;
mod derive_verdicts;
pub mod diagnosis;
#[doc(hidden)]
pub mod drains;
mod endangered_data;
mod gitops;
mod impact;
mod net_effect;
mod object_id;
mod observer;
mod operators;
mod outages;
mod ownership;
mod run;
mod run_log;
mod verdict;

pub use assumptions::{assumed_owners, unconfirmed_pods};
pub use caveats::{Caveat, Concern};
pub use impact::{Impact, ImpactRun};
pub use observer::Observer;
pub use outages::Outage;
pub use run::{Baseline, ForecastLimits, ForecastRun, baseline, delete_request, forecast, warm_up};
pub use verdict::{
    Assumption, Cascade, ExplanationStep, Forecast, ForecastQuery, ObjectOutcome, Reason, RejectedPatch,
    Verdict, WaitsFor,
};
