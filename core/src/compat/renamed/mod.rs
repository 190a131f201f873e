//! Former names of renamed public items. Each module of the crate re-exports its former names from here.
//!
//! Enums and traits are re-exported under the old name, because `use Alias::Variant` does not compile with a type alias.

pub(crate) mod agents;
pub(crate) mod analyse;
pub(crate) mod apiserver;
pub(crate) mod gc;
pub(crate) mod hash;
pub(crate) mod informer;
pub(crate) mod job;
pub(crate) mod model;
pub(crate) mod namespace;
pub(crate) mod nodes;
pub(crate) mod object;
pub(crate) mod queue;
pub(crate) mod sim;
pub(crate) mod versions;
pub(crate) mod workloads;
