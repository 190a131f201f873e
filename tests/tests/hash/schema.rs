//! The table of Go types from which the hash input is printed.

use crate::support::data_path;
use kubeloupe_core::hash::schema::{
    Field, Kind, NEWEST_MINOR, OLDEST_MINOR, Package, ROOT, Type, fields, type_at,
};
use kubeloupe_tests::schema::{Definition, FieldDefinition, read_tables, render_table_source};
use std::collections::BTreeMap;

/// The compact table, `core/src/hash/schema/table.rs`, is generated from one table of Go types per minor version.
#[test]
fn the_compact_table_reproduces_the_table_of_every_version() {
    let tables = read_tables().unwrap();
    assert_eq!(tables.len(), (NEWEST_MINOR - OLDEST_MINOR + 1) as usize);
    for (&minor, table) in &tables {
        let mut actual = BTreeMap::new();
        // Start from `v1.PodTemplateSpec`.
        collect_types(type_at(ROOT), minor, &mut actual);
        let names = |table: &BTreeMap<String, Definition>| table.keys().cloned().collect::<Vec<_>>();
        assert_eq!(names(&actual), names(table), "types of 1.{minor}");
        for (name, definition) in table {
            let mut definition = definition.clone();
            // Ignore that `intstr.Type` had another underlying type up to 1.15. The hash input does not show it.
            if name == "intstr.Type" {
                definition.kind = "int64".to_owned();
            }
            assert_eq!(actual[name], definition, "{name} of 1.{minor}");
        }
    }
    let source = std::fs::read_to_string(data_path("../core/src/hash/schema/table.rs")).unwrap();
    assert!(source == render_table_source(&tables), "run `cargo xtask schema`");
}

/// Returns the name that the tables use for a type. Unlike the printed name, it distinguishes core/v1 from meta/v1.
fn name_of(ty: &Type) -> String {
    let strip_prefix = |prefix: &str| ty.printed.strip_prefix(prefix).unwrap_or(ty.printed).to_owned();
    match (ty.package, ty.kind) {
        (Package::Core, _) => format!("core.{}", strip_prefix("v1.")),
        (Package::Meta, _) => format!("meta.{}", strip_prefix("v1.")),
        // `Named` is any other Go package. `Plain` is no package: a built-in type, pointer, slice or map.
        (Package::Named, _) => ty.printed.to_owned(),
        (Package::Plain, Kind::Pointer(target)) => format!("*{}", name_of(type_at(target))),
        (Package::Plain, Kind::Slice(element)) => format!("[]{}", name_of(type_at(element))),
        (Package::Plain, Kind::Map(key, element)) => {
            format!("map[{}]{}", name_of(type_at(key)), name_of(type_at(element)))
        }
        (Package::Plain, _) => ty.printed.to_owned(),
    }
}

fn collect_types(ty: &'static Type, minor: u32, table: &mut BTreeMap<String, Definition>) {
    let name = name_of(ty);
    if table.contains_key(&name) || ty.kind == Kind::Opaque {
        return;
    }
    let struct_fields: Vec<&'static Field> = fields(ty, minor).collect();
    if ty.package != Package::Plain {
        let type_name = |index: u16| name_of(type_at(index));
        let (kind, key, element) = match ty.kind {
            Kind::Struct(..) => ("struct", String::new(), String::new()),
            Kind::Slice(element) => ("slice", String::new(), type_name(element)),
            Kind::Map(key, element) => ("map", type_name(key), type_name(element)),
            Kind::Bool => ("bool", String::new(), String::new()),
            Kind::Int32 => ("int32", String::new(), String::new()),
            Kind::Int64 => ("int64", String::new(), String::new()),
            Kind::Int => ("int", String::new(), String::new()),
            Kind::Uint => ("uint", String::new(), String::new()),
            Kind::Uint8 => ("uint8", String::new(), String::new()),
            Kind::Uint64 => ("uint64", String::new(), String::new()),
            Kind::String => ("string", String::new(), String::new()),
            Kind::Pointer(_) | Kind::Opaque => panic!("{name} is not a named type"),
        };
        let has_flag = |field: &Field, bit: u8| field.flags & bit != 0;
        let definition = Definition {
            kind: kind.to_owned(),
            printed_name: ty.printed.to_owned(),
            key,
            element,
            fields: struct_fields
                .iter()
                .map(|field| FieldDefinition {
                    go_name: field.go.to_owned(),
                    json_name: field.json.to_owned(),
                    // `field.of` is the index of the field's type.
                    go_type: type_name(field.of),
                    printed_type: type_at(field.of).printed.to_owned(),
                    flags: [Field::EMBEDDED, Field::INLINE, Field::OMITEMPTY, Field::EXPORTED]
                        .map(|bit| has_flag(field, bit)),
                })
                .collect(),
        };
        table.insert(name, definition);
    }
    for field in struct_fields {
        collect_types(type_at(field.of), minor, table);
    }
    match ty.kind {
        Kind::Pointer(target) | Kind::Slice(target) => collect_types(type_at(target), minor, table),
        Kind::Map(key, element) => {
            collect_types(type_at(key), minor, table);
            collect_types(type_at(element), minor, table);
        }
        _ => {}
    }
}
