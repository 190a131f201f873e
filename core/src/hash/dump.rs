//! Writes the *dump* of a template: the text that go-spew prints for `%#v`, which upstream's `DeepHashObject` hashes
//! (SP-1 … SP-12).

use super::decode::ZERO_TIME;
use super::field_path::PathSegment;
use super::fnv32::Fnv1a;
use super::leaf::{Leaf, LocalTimeZone, dump_quantity, dump_time, leaf_type};
use super::quantity::write_int;
use super::schema::{self, Field, Kind, Type, type_at};
use super::value::Value;
use alloc::boxed::Box;
use alloc::string::String;

/// Receives a dump in chunks, along with the boundaries of its fields.
pub(super) trait Sink {
    fn write_text(&mut self, text: &str);

    /// Starts a field, list element or map entry. `field` is set if `segment` is a struct field.
    fn enter(&mut self, segment: PathSegment<'_>, field: Option<&'static Field>) {
        let _ = (segment, field);
    }

    /// Ends the most recently entered segment.
    fn leave(&mut self) {}
}

impl Sink for Fnv1a {
    fn write_text(&mut self, text: &str) {
        self.write(text.as_bytes());
    }
}

impl Sink for String {
    fn write_text(&mut self, text: &str) {
        self.push_str(text);
    }
}

/// The inputs to a dump other than the template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct DumpOptions {
    /// The version `1.minor` whose types the template was decoded into.
    pub(super) minor: u32,
    /// Whether the object has been encoded. Encoding caches the string of each quantity that is not a map value
    /// (QT-10).
    pub(super) was_encoded: bool,
    pub(super) time_zone: LocalTimeZone,
}

/// Dumps a decoded template.
pub(super) fn dump<S: Sink>(template: &Value, options: DumpOptions, sink: &mut S) {
    let mut dumper = Dumper { options, sink };
    dumper.write_typed(type_at(schema::ROOT), Some(template));
}

struct Dumper<'s, S> {
    options: DumpOptions,
    sink: &'s mut S,
}

impl<S: Sink> Dumper<'_, S> {
    /// Writes a value preceded by its type name.
    fn write_typed(&mut self, ty: &'static Type, value: Option<&Value>) {
        self.sink.write_text("(");
        // The type's Go name, such as `v1.PodSpec`.
        self.sink.write_text(ty.printed);
        self.sink.write_text(")");
        self.write_value(ty, value, true);
    }

    /// Writes a value without its type name. `addressable` is false for map values: encoding works on a copy of those,
    /// so it does not cache their quantity strings.
    fn write_value(&mut self, ty: &'static Type, value: Option<&Value>, addressable: bool) {
        if let Some(leaf) = leaf_type(ty) {
            return self.write_leaf(leaf, value, addressable);
        }
        let value = value.filter(|value| **value != Value::Null);
        match ty.kind {
            Kind::Bool => {
                let is_true = value == Some(&Value::Bool(true));
                self.sink.write_text(if is_true { "true" } else { "false" });
            }
            Kind::Int32 | Kind::Int64 | Kind::Int | Kind::Uint | Kind::Uint8 | Kind::Uint64 => {
                self.write_integer(value);
            }
            Kind::String => self
                .sink
                .write_text(value.and_then(Value::as_text).unwrap_or_default()),
            Kind::Struct(..) => self.write_struct(ty, value.map_or(&[], Value::entries)),
            Kind::Pointer(target) => match value {
                None => self.sink.write_text("<nil>"),
                value => self.write_value(type_at(target), value, addressable),
            },
            Kind::Slice(element) => match value {
                None => self.sink.write_text("<nil>"),
                Some(value) => self.write_list(type_at(element), value.elements()),
            },
            Kind::Map(_, element) => match value {
                None => self.sink.write_text("<nil>"),
                Some(value) => self.write_map(type_at(element), value.entries()),
            },
            Kind::Opaque => self.sink.write_text("<nil>"),
        }
    }

    fn write_integer(&mut self, value: Option<&Value>) {
        let int = match value {
            Some(Value::Int(int)) => *int,
            _ => 0,
        };
        write_int(int, &mut |text| self.sink.write_text(text));
    }

    fn write_struct(&mut self, ty: &'static Type, entries: &[(Box<str>, Value)]) {
        let mut separator = "{";
        for field in schema::fields(ty, self.options.minor) {
            self.sink.write_text(separator);
            separator = " ";
            self.sink.enter(PathSegment::Field(field.json), Some(field));
            // The field's Go name, such as `RestartPolicy`.
            self.sink.write_text(field.go);
            self.sink.write_text(":");
            // `field.of` is the index of the field's type.
            let field_type = type_at(field.of);
            if field.is_inline() {
                self.sink.write_text("(");
                self.sink.write_text(field_type.printed);
                self.sink.write_text(")");
                self.write_struct(field_type, entries);
            } else {
                let value = entries.iter().find(|(name, _)| **name == *field.json);
                self.write_typed(field_type, value.map(|(_, value)| value));
            }
            self.sink.leave();
        }
        self.sink.write_text("}");
    }

    fn write_list(&mut self, ty: &'static Type, elements: &[Value]) {
        self.sink.write_text("[");
        for (index, element) in elements.iter().enumerate() {
            if index > 0 {
                self.sink.write_text(" ");
            }
            self.sink.enter(PathSegment::Index(index), None);
            self.write_value(ty, Some(element), true);
            self.sink.leave();
        }
        self.sink.write_text("]");
    }

    fn write_map(&mut self, ty: &'static Type, entries: &[(Box<str>, Value)]) {
        self.sink.write_text("map[");
        for (index, (key, value)) in entries.iter().enumerate() {
            if index > 0 {
                self.sink.write_text(" ");
            }
            self.sink.enter(PathSegment::Key(key), None);
            self.sink.write_text(key);
            self.sink.write_text(":");
            self.write_value(ty, Some(value), false);
            self.sink.leave();
        }
        self.sink.write_text("]");
    }

    fn write_leaf(&mut self, leaf: Leaf, value: Option<&Value>, addressable: bool) {
        let mut write = |text: &str| self.sink.write_text(text);
        let text = value.and_then(Value::as_text);
        match leaf {
            Leaf::Quantity => dump_quantity(
                text,
                self.options.minor,
                self.options.was_encoded && addressable,
                &mut write,
            ),
            Leaf::Time => dump_time(
                text.filter(|text| *text != ZERO_TIME),
                self.options.time_zone,
                &mut write,
            ),
            Leaf::IntOrString => {
                let int = match value {
                    Some(Value::Int(int)) => *int,
                    _ => 0,
                };
                write("{Type:(intstr.Type)");
                write(if text.is_some() { "1" } else { "0" });
                write(" IntVal:(int32)");
                write_int(int, &mut write);
                write(" StrVal:(string)");
                write(text.unwrap_or_default());
                write("}");
            }
            // Decoding rejects any value for this type, so it is always empty.
            Leaf::ManagedFields => write("{}"),
        }
    }
}
