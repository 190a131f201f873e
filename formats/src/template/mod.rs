//! Reads pod templates from JSON and YAML, and reports their hashes.

mod apply;
mod collection;
mod collision;
mod documents;
mod error_text;
mod lineage;
mod object;
mod reader;
mod report;
mod report_text;
mod revision_text;
mod revisions;
mod rollouts;
mod values;

pub use object::TemplateObject;
pub use reader::{TemplateReader, read_templates};
#[cfg(test)]
pub(crate) use report::HashReport;

#[doc(hidden)]
pub mod internal {
    pub use super::collection::Templates;
    pub use super::collision::{CollisionReport, with_image};
    pub use super::error_text::describe_hash_error;
    pub use super::lineage::Lineage;
    pub use super::report::{HashOptions, HashReport, parse_minors};
    pub use super::revisions::RevisionComparison;
    pub use crate::wire::number::go_float;
}
