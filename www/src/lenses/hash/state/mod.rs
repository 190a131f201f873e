//! The state of the hash lens, and the computations behind it. Nothing here depends on Yew.

mod cluster_workloads;
mod collision;
mod comparison;
mod fields;
mod following;
mod hashed_template;
mod label_matches;
mod load;
mod manifest;
mod panel;
mod reader;
mod relation;
mod revision_data;
mod saved;
mod simulated_cluster;
mod store;
#[cfg(test)]
mod tests;
mod version_text;
mod versions;
mod workload;

pub use collision::{Collision, CollisionFinder, Search};
pub use comparison::{CompareWith, Comparison, Verdict};
pub use fields::{changed_parts, field_path, field_rows, part_value};
pub use following::Following;
pub use hashed_template::{HashedTemplate, VersionHash};
pub use label_matches::{LabelMatch, LabelMatches, match_label};
pub use load::{LoadRequest, SAMPLES};
pub use panel::Panel;
pub use relation::Relation;
pub use saved::HashOptions;
pub use simulated_cluster::SimulatedCluster;
pub use store::{Busy, HashState, Suggestion};
pub use version_text::{version, version_ranges};
pub use versions::{VersionRange, VersionTable};
pub use workload::{MAX_EDITED_BYTES, Workload};
