//! Generates the core crate's schema table from the Go type definitions of each minor version.

mod data;
mod render;

pub use data::{Definition, FieldDefinition, Tables, read_tables};
pub use render::render_table_source;
