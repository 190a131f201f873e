use super::{QuantityError, Shape};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

/// The reason why a template cannot be hashed. Fields are identified by paths such as `spec.containers[0].image`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HashError {
    /// The schema does not cover this minor version.
    Version(u32),
    /// The top-level value is not a JSON object. Holds the value's JSON type.
    NotATemplate(Shape),
    /// The template exceeds a size limit.
    Limit(TemplateLimit),
    /// A field has a JSON type that the API server would reject.
    WrongType {
        field: String,
        expected: ExpectedType,
        found: Shape,
    },
    /// A number is not an integer, or is out of range.
    Number {
        field: String,
        expected: ExpectedType,
        text: Box<str>,
    },
    /// A string is not a valid quantity.
    Quantity {
        field: String,
        text: Box<str>,
        error: QuantityError,
    },
    /// A string is not a valid timestamp.
    Time { field: String, text: Box<str> },
    /// The field is in the content of `managedFields`, whose go-spew output is not modelled (SP-12).
    Unsupported(String),
    /// Fields that no version of Kubernetes has.
    UnknownFields(Vec<String>),
}

/// The type that a field requires.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExpectedType {
    Bool,
    Int32,
    Int64,
    /// A string.
    Text,
    List,
    Map,
    /// A quantity, written as a string or a number.
    Quantity,
    /// An `IntOrString`, such as a port number or name.
    IntOrText,
    /// An RFC 3339 timestamp.
    Time,
}

/// A limit on the size of a template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TemplateLimit {
    /// The number of JSON values: [`super::MAX_VALUES`].
    Values,
    /// The total size of all keys and strings: [`super::MAX_TEXT_BYTES`].
    TextBytes,
    /// The nesting depth: [`super::MAX_DEPTH`].
    Depth,
}
