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
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("schema");
    (OLDEST_MINOR..=NEWEST_MINOR)
        .map(|minor| {
            let file = File::open(folder.join(format!("1.{minor}.json.gz")))?;
            let table: Value = serde_json::from_reader(GzDecoder::new(file))?;
            Ok((minor, definitions(&table)))
        })
        .collect()
}

fn definitions(table: &Value) -> BTreeMap<String, Definition> {
    let types = table["types"].as_object().into_iter().flatten();
    types
        .map(|(name, definition)| {
            let fields = definition["fields"].as_array().into_iter().flatten();
            let definition = Definition {
                kind: text(definition, "kind"),
                printed_name: text(definition, "dumpName"),
                key: text(definition, "key"),
                element: text(definition, "elem"),
                fields: fields.map(field_definition).collect(),
            };
            (name.clone(), definition)
        })
        .collect()
}

fn field_definition(field: &Value) -> FieldDefinition {
    let flag = |name: &str| field[name].as_bool().unwrap_or(false);
    FieldDefinition {
        go_name: text(field, "goName"),
        json_name: text(field, "jsonName"),
        go_type: text(field, "goType"),
        printed_type: text(field, "dumpType"),
        flags: [
            flag("embedded"),
            flag("inline"),
            flag("omitempty"),
            flag("exported"),
        ],
    }
}

fn text(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}
