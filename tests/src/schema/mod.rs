//! Generates the core crate's schema table from the Go type definitions of each minor version.

mod compact;
mod data;

pub use compact::render;
pub use data::{Definition, FieldDefinition, Tables, read_tables};
