//! Keeps programs that were written against earlier releases of this crate working.
//!
//! Released enums such as [`Problem`](crate::Problem) are exhaustive, so newer values are encoded in their existing
//! variants. Only this module knows the encodings. Other code matches on [`ProblemKind`](crate::error::ProblemKind).

mod action;
mod problem;
pub(crate) mod renamed;

pub use action::as_scale;
pub(crate) use action::lose_events_fault;

// These auto traits are part of the public API of `DeletionAnalysisRun`. Implement them explicitly, because the type
// contains a boxed future, which does not implement them.
impl std::panic::UnwindSafe for crate::forecast::DeletionAnalysisRun {}
impl std::panic::RefUnwindSafe for crate::forecast::DeletionAnalysisRun {}
