//! Former names of renamed public items. Each module re-exports its own from here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type
//! alias.

pub(crate) mod events;
pub(crate) mod examples;
pub(crate) mod figure;
pub(crate) mod glossary;
pub(crate) mod kubectl;
mod lens;
pub(crate) mod lesson;
pub(crate) mod nodes;
pub(crate) mod picture;
pub(crate) mod text;
pub(crate) mod view;
pub(crate) mod workloads;
pub(crate) mod yaml;
