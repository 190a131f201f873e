use crate::hash::decode::decode;
use crate::hash::dump::{Sink, dump};
use crate::hash::field_path::{PathSegment, append_segment};
use crate::hash::prepare::PreparedTemplate;
use crate::hash::schema::Field;
use crate::hash::{HashError, Template, Value};
use alloc::string::String;
use alloc::vec::Vec;

/// A template's *dump* (the go-spew text that is [hashed](crate::hash)), annotated with the field that produced each
/// byte range.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnnotatedDump {
    /// The text that is hashed.
    pub text: String,
    /// Every field, list element and map entry, in the order of the text. A parent precedes its children.
    pub parts: Vec<Part>,
}

/// The byte range that one field contributes to a dump.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Part {
    /// The offset of the first byte.
    pub start: usize,
    /// The offset after the last byte.
    pub end: usize,
    /// The number of enclosing parts.
    pub depth: usize,
    /// The JSON path, such as `spec.containers[0].image`. An inlined struct has the path of its parent.
    pub field: String,
    /// The Go path, such as `Spec.Containers[0].Image`.
    pub go: String,
    pub origin: Origin,
    /// Whether the part has no children.
    pub is_leaf: bool,
}

/// Where a field's value comes from.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Origin {
    /// The input has this value.
    Given,
    /// The input has the value in a different notation, such as a non-canonical quantity.
    Rewritten,
    /// The API server defaults the field.
    Default,
    /// The field is unset, so it is dumped as zero or nil.
    Zero,
}

/// Prints a prepared template as go-spew does, and records which field produces each byte range. `input` is the
/// template that was passed to [`prepare`](crate::hash::prepare()).
///
/// # Errors
/// Returns an error if `input` cannot be decoded, in which case preparing it fails too.
pub fn explain(prepared: &PreparedTemplate, input: &Template) -> Result<AnnotatedDump, HashError> {
    let input = decode(input.value(), prepared.minor)?.value;
    let mut explainer = Explainer {
        text: String::new(),
        parts: Vec::new(),
        open_parts: Vec::new(),
        values: alloc::vec![(Some(&prepared.value), Some(&input))],
        json_path: String::new(),
        go_path: String::new(),
    };
    dump(&prepared.value, prepared.dump_options(), &mut explainer);
    Ok(AnnotatedDump {
        text: explainer.text,
        parts: explainer.parts,
    })
}

struct Explainer<'v> {
    text: String,
    parts: Vec<Part>,
    /// For each unfinished part, its index and the lengths of the JSON and Go paths before it was entered.
    open_parts: Vec<(usize, usize, usize)>,
    /// The dumped value and the input value of each open part, starting with the whole template.
    values: Vec<(Option<&'v Value>, Option<&'v Value>)>,
    json_path: String,
    go_path: String,
}

impl Sink for Explainer<'_> {
    fn write_text(&mut self, text: &str) {
        self.text.push_str(text);
    }

    fn enter(&mut self, segment: PathSegment<'_>, field: Option<&'static Field>) {
        let path_lengths = (self.json_path.len(), self.go_path.len());
        let parent = self.values.last().copied().unwrap_or_default();
        let is_inline = field.is_some_and(Field::is_inline);
        let values = if is_inline {
            parent
        } else {
            (child(parent.0, segment), child(parent.1, segment))
        };
        match field {
            Some(field) => append_segment(&mut self.go_path, PathSegment::Field(field.go)),
            None => append_segment(&mut self.go_path, segment),
        }
        if !is_inline {
            append_segment(&mut self.json_path, segment);
        }
        if let Some(&(parent, ..)) = self.open_parts.last() {
            self.parts[parent].is_leaf = false;
        }
        self.open_parts
            .push((self.parts.len(), path_lengths.0, path_lengths.1));
        self.values.push(values);
        self.parts.push(Part {
            start: self.text.len(),
            end: self.text.len(),
            depth: self.open_parts.len() - 1,
            field: self.json_path.clone(),
            go: self.go_path.clone(),
            origin: origin(values.0, values.1),
            is_leaf: true,
        });
    }

    fn leave(&mut self) {
        self.values.pop();
        if let Some((index, json_path_len, go_path_len)) = self.open_parts.pop() {
            self.parts[index].end = self.text.len();
            self.json_path.truncate(json_path_len);
            self.go_path.truncate(go_path_len);
        }
    }
}

fn child<'v>(value: Option<&'v Value>, segment: PathSegment<'_>) -> Option<&'v Value> {
    match segment {
        PathSegment::Field(name) | PathSegment::Key(name) => value?.get(name),
        PathSegment::Index(index) => value?.elements().get(index),
    }
}

fn origin(dumped: Option<&Value>, input: Option<&Value>) -> Origin {
    match (dumped, input) {
        (None, _) => Origin::Zero,
        (Some(_), None) => Origin::Default,
        (Some(Value::Text(dumped)), Some(Value::Text(input))) if dumped != input => Origin::Rewritten,
        (Some(Value::Text(_)), Some(Value::Null)) => Origin::Rewritten,
        (Some(_), Some(_)) => Origin::Given,
    }
}
