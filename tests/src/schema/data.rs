//! Reads the Go type definitions of each minor version from `tests/schema`.

use flate2::read::GzDecoder;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::path::Path;

/// Type definitions by minor version and type name.
pub type Tables = BTreeMap<u32, BTreeMap<String, Definition>>;

/// A named type of one version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Definition {
    /// `struct`, `map`, `slice`, or the underlying scalar type.
    pub kind: String,
    /// The name that Go reflection prints.
    pub printed_name: String,
    /// Key type of a map.
    pub key: String,
    /// Element type of a map or slice.
    pub element: String,
    /// Fields of a struct, in their order.
    pub fields: Vec<FieldDefinition>,
}

/// A field of a struct.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FieldDefinition {
    /// The Go name.
    pub go_name: String,
    /// The JSON name, or empty.
    pub json_name: String,
    /// The field's type, named as in [`Tables`].
    pub go_type: String,
    /// The field's type, as Go reflection prints it.
    pub printed_type: String,
    /// Whether the field is embedded, inline, omitempty and exported, in that order.
    pub flags: [bool; 4],
}

/// Reads the tables of all supported versions.
pub fn read_tables() -> io::Result<Tables> {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("schema");
    (OLDEST_MINOR..=NEWEST_MINOR)
        .map(|minor| {
            let file = File::open(directory.join(format!("1.{minor}.json.gz")))?;
            let table: Value = serde_json::from_reader(GzDecoder::new(file))?;
            Ok((minor, parse_definitions(&table)))
        })
        .collect()
}

fn parse_definitions(table: &Value) -> BTreeMap<String, Definition> {
    let types = table["types"].as_object().into_iter().flatten();
    types
        .map(|(name, definition)| {
            let fields = definition["fields"].as_array().into_iter().flatten();
            let definition = Definition {
                kind: string_field(definition, "kind"),
                printed_name: string_field(definition, "dumpName"),
                key: string_field(definition, "key"),
                element: string_field(definition, "elem"),
                fields: fields.map(parse_field).collect(),
            };
            (name.clone(), definition)
        })
        .collect()
}

fn parse_field(field: &Value) -> FieldDefinition {
    let flag = |name: &str| field[name].as_bool().unwrap_or(false);
    FieldDefinition {
        go_name: string_field(field, "goName"),
        json_name: string_field(field, "jsonName"),
        go_type: string_field(field, "goType"),
        printed_type: string_field(field, "dumpType"),
        flags: [
            flag("embedded"),
            flag("inline"),
            flag("omitempty"),
            flag("exported"),
        ],
    }
}

fn string_field(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}
