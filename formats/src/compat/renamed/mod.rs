//! Former names of renamed public items. Each of the crate's modules re-exports the former names of its items from
//! here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type
//! alias.

pub(crate) mod catalogue;
pub(crate) mod condition;
mod diagnosis;
mod dot;
pub(crate) mod dump;
mod epoch;
pub(crate) mod forecast;
pub(crate) mod live;
pub(crate) mod reference;
pub(crate) mod result;
pub(crate) mod scenario;
pub(crate) mod template;
pub(crate) mod text;
mod version_choice;
pub(crate) mod versions;
pub(crate) mod wire;
