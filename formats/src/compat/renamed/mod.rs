//! Former names of renamed public items. Each module re-exports its own from here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type alias.

pub(crate) mod catalogue;
pub(crate) mod condition;
pub(crate) mod diagnosis;
pub(crate) mod dot;
pub(crate) mod dump;
pub(crate) mod error;
pub(crate) mod forecast;
pub(crate) mod input;
pub(crate) mod limits;
pub(crate) mod live;
pub(crate) mod provenance;
pub(crate) mod reference;
pub(crate) mod result;
pub(crate) mod scenario;
pub(crate) mod snapshot;
pub(crate) mod template;
pub(crate) mod text;
pub(crate) mod versions;
pub(crate) mod wire;
