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

pub use crate::wire::number::go_float;
pub use collection::Templates;
pub use collision::{CollisionReport, with_image};
pub use error_text::describe_hash_error;
pub use lineage::Lineage;
pub use object::TemplateObject;
pub use reader::{TemplateReader, read_templates};
pub use report::{HashOptions, HashReport, parse_minors};
pub use revisions::{RevisionComparison, TemplateChange, TemplateRevision};
