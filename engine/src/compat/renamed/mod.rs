//! Former names of renamed public items. Each public module re-exports the former names of its items from here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type
//! alias.

mod events;
mod examples;
pub(crate) mod kubectl;
mod lens;
mod lesson;
pub(crate) mod nodes;
pub(crate) mod picture;
mod run;
pub(crate) mod text;
pub(crate) mod workloads;
