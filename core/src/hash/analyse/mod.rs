//! Analyses of template hashes: which field contributes which bytes, how two templates or versions differ, which
//! version produced a label, and how to construct a collision.

mod changes;
mod collision_search;
mod compare;
mod explain;
mod hash_source;

pub use changes::{FieldChange, field_changes};
pub use collision_search::{COLLISION_ANNOTATION, Collision, CollisionSearch, SearchState};
pub use compare::{Difference, DumpedTexts, compare};
pub use explain::{AnnotatedDump, Origin, Part, explain};
pub use hash_source::{DEFAULT_MAX_COLLISION_COUNT, HashSource, find_hash_sources, find_sources_with_label};
