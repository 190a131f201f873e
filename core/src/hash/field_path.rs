//! Paths to the fields of a template, such as `spec.containers[0].image`.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write as _;

/// The current position of a template traversal. It is formatted only on demand.
#[derive(Default)]
pub(super) struct FieldPath<'v>(Vec<PathSegment<'v>>);

/// One segment of a [`FieldPath`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum PathSegment<'v> {
    /// A struct field.
    Field(&'v str),
    /// A list index.
    Index(usize),
    /// A map key.
    Key(&'v str),
}

impl<'v> FieldPath<'v> {
    pub(super) fn push(&mut self, segment: PathSegment<'v>) {
        self.0.push(segment);
    }

    pub(super) fn pop(&mut self) {
        self.0.pop();
    }

    pub(super) fn text(&self) -> String {
        let mut text = String::new();
        for segment in &self.0 {
            append_segment(&mut text, *segment);
        }
        text
    }

    /// Formats the path of the child field `name`.
    pub(super) fn child_path(&self, name: &str) -> String {
        let mut text = self.text();
        append_segment(&mut text, PathSegment::Field(name));
        text
    }
}

/// Extends a formatted path.
pub(super) fn append_segment(path: &mut String, segment: PathSegment<'_>) {
    match segment {
        PathSegment::Field(name) => {
            if !path.is_empty() {
                path.push('.');
            }
            path.push_str(name);
        }
        // Writing into a string cannot fail.
        PathSegment::Index(index) => {
            let _ = write!(path, "[{index}]");
        }
        PathSegment::Key(key) => {
            let _ = write!(path, "[{key}]");
        }
    }
}
