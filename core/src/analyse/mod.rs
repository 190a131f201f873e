//! Forecasts what happens to each object after a deletion, explains why, and diagnoses stuck objects.
//!
//! A *run* simulates the controllers, often starting from a *snapshot* (a dump of a real cluster). It yields a
//! *verdict* for each affected object: the outcome, with an explanation. The *baseline* is a run without the deletion.

mod assumptions;
mod basis;
mod caveats;
mod derive_verdicts;
#[doc(hidden)]
pub mod diagnosis;
#[doc(hidden)]
pub mod drains;
mod endangered_data;
mod gitops;
mod impact;
pub(crate) mod limits;
mod net_effect;
mod object_id;
mod observer;
mod operators;
mod outages;
mod ownership;
mod run;
mod run_log;
mod verdict;

pub use verdict::Cascade;
pub(crate) use verdict::RejectedPatch;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::assumptions::{assumed_owners, unconfirmed_pods};
    pub use super::caveats::{Caveat, Concern};
    pub use super::impact::{Impact, ImpactRun};
    pub use super::limits::add_ons::ADD_ON_KINDS;
    pub use super::limits::{AdmissionRisk, LIMITS, Limit, ServiceImpact, ServiceState, built_in_effect};
    pub use super::observer::Observer;
    pub use super::outages::Outage;
    pub use super::run::{
        Baseline, ForecastLimits, ForecastRun, baseline, delete_request, forecast, warm_up,
    };
    pub use super::verdict::{
        Assumption, ExplanationStep, Forecast, ForecastQuery, ObjectOutcome, Reason, Verdict, WaitsFor,
    };
}
