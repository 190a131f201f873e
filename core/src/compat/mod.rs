//! Backward compatibility for programs that use a released version of this crate.
//!
//! Released enums such as [`Action`](crate::sim::Action) are exhaustive, so newer values are encoded in their existing
//! variants. Only this module knows the encodings. Other code matches on [`ActionKind`].

mod action;
mod legacy;
mod request_fields;

pub use action::{ActionKind, ExtendedAction};
pub(crate) use request_fields::{attach_body, attached_body};
pub use request_fields::{attach_fields, detach_fields};
