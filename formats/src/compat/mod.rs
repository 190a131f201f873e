//! Keeps programs that were written against earlier releases of this crate working.
//!
//! Released enums such as [`Problem`](crate::Problem) are exhaustive, so newer values are encoded in their existing
//! variants. Only this module knows the encodings. Other code matches on [`ProblemKind`](crate::error::ProblemKind).

mod problem;
