//! Former names of renamed public items. Each module re-exports its own from here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type
//! alias.

mod lens;
pub(crate) mod nodes;
pub(crate) mod picture;
pub(crate) mod text;
