use super::source::FileSkipReason;
use super::{Input, KubectlMessage, MapReader, ReadError, SingleValueMap};
use crate::error::WarningKind;
use crate::error::{Expected, Found, LoadError, Place, Problem, Vocabulary};
use crate::limits::{Limit, Limits};
use kubeloupe_core::object::Names;
use serde::de::{Deserialize, IgnoredAny};
use std::fmt::Write as _;

/// The state that all readers share: the string interner, the limits and the pending error.
pub(crate) struct Context<'n> {
    pub(crate) names: &'n mut Names,
    pub(crate) limits: Limits,
    /// The input is YAML, where the type of a plain scalar depends on the type that the reader requests.
    pub(crate) is_yaml: bool,
    /// Keep the fields that the workload controllers read.
    pub(crate) keep_workload_fields: bool,
    /// Whether an object that has only `metadata.generateName` gets a name.
    pub(crate) keep_generate_name: bool,
    /// Keep the fields of Nodes, pods and Leases that the node controllers read.
    pub(crate) keep_node_fields: bool,
    pub(crate) error: PendingError,
}

/// The details of an error that is being returned through the parser.
#[derive(Default)]
pub(crate) struct PendingError {
    /// The path of the invalid field, innermost first.
    path: Vec<Segment>,
    problem: Option<Problem>,
}

/// One segment of the path to a field.
pub(crate) enum Segment {
    Field(String),
    Index(usize),
}

/// Content of a source that is not part of an object, or a warning about the source.
pub(crate) enum SourceDiagnostic {
    KubectlMessage(KubectlMessage),
    /// A line that is neither part of a document nor a kubectl message.
    UnrecognizedLine,
    /// Unsupported content, such as a table. It is reported as the error if the source turns out to have no objects.
    Unusable(Problem),
    /// A warning about the source.
    Warning(WarningKind),
}

/// How much a [`DocumentSink`] has read, so that it can return to that state. Except for `newest_timestamp`, the
/// fields are counts.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Checkpoint {
    pub(crate) objects: usize,
    /// Objects without a `kind`, which the enclosing list may supply later.
    pub(crate) kindless_objects: usize,
    /// Node objects.
    pub(crate) nodes: usize,
    /// Dumps of the garbage collector's graph.
    pub(crate) graphs: usize,
    pub(crate) lists: u64,
    /// Pages of paginated lists.
    pub(crate) pages: usize,
    pub(crate) notes: usize,
    pub(crate) skipped: u64,
    /// Skipped values that have no [`Note`](crate::dump::Note) of their own.
    pub(crate) skipped_without_note: u64,
    /// The newest timestamp, in nanoseconds since 1970.
    pub(crate) newest_timestamp: Option<i64>,
}

/// Receives the documents of a source in order.
pub(crate) trait DocumentSink<'n> {
    fn context(&mut self) -> &mut Context<'n>;

    /// Reads the next document. Errors other than syntax errors are stored in the context.
    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), ReadError>;

    /// Follows [`Self::document`] for YAML, with the text of the document and its first line. If the document is
    /// invalid, return `Ok` to continue with the next one.
    fn end_yaml_document(
        &mut self,
        _line: u64,
        _text: &str,
        result: Result<(), LoadError>,
    ) -> Result<(), LoadError> {
        result
    }

    /// Reports the template that Helm names above the next document. A document marker reports an empty path.
    fn set_template(&mut self, _path: &[u8]) {}

    /// Reports how many bytes of the current file's text were read, and its size as far as that is known.
    fn measure(&mut self, _read: u64, _size: u64) {}

    fn report(&mut self, _line: u64, _diagnostic: SourceDiagnostic) {}

    /// Returns `true` if a YAML key may be repeated, in which case its last value is used, and `false` if that is an
    /// error.
    fn allows_duplicate_keys(&self) -> bool {
        true
    }

    /// For one item of a long YAML list, returns the keys whose values are not needed. A mapping or list under such a
    /// key, at any depth, is emptied before the item is parsed.
    fn unused_keys(&self, _item: &str) -> &'static [&'static str] {
        &[]
    }

    /// The current state. A sink must implement this if its [`Self::begin_streamed_document`] returns `true`, or if it reads
    /// folders.
    fn checkpoint(&self) -> Checkpoint {
        Checkpoint::default()
    }

    /// Forgets what was read after `checkpoint`.
    fn restore(&mut self, _checkpoint: &Checkpoint) {}

    fn begin_source(&mut self, _name: &str) {}

    /// Fails if the source that began at `start` contained no usable data.
    fn end_source(&mut self, _start: &Checkpoint) -> Result<(), Problem> {
        Ok(())
    }

    /// Like [`Self::end_source`], for an archive.
    fn end_archive(&mut self, _name: &str, _start: &Checkpoint) -> Result<(), LoadError> {
        Ok(())
    }

    /// Called when a file in a folder or an archive is skipped because it is invalid or has no objects.
    fn skip_file(&mut self, _error: LoadError) {}

    /// Called when a file in an archive is skipped without being opened.
    fn note_skipped_file(&mut self, _name: String, _reason: FileSkipReason) {}

    /// Receives a dump of the garbage collector's graph in DOT format, which extends to the end of the source.
    fn read_graph(&mut self, _text: &[u8]) {}

    /// Announces a document that is a mapping, or an array if `_is_list` is true.
    ///
    /// Return `true` to receive its fields and elements one at a time, followed by [`Self::end_streamed_document`].
    /// Return `false` to receive all of it in [`Self::document`].
    fn begin_streamed_document(&mut self, _number: u32, _is_list: bool) -> bool {
        false
    }

    /// Reads one top-level field of the current document.
    fn field(&mut self, _key: &str, map: &mut SingleValueMap<Input<'_, '_>>) -> Result<(), ReadError> {
        map.skip_value()
    }

    /// Announces the `items` of the current document. Its elements follow.
    fn begin_items(&mut self) {}

    /// Reads one list element. `index` counts from 0.
    fn element(&mut self, _index: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        IgnoredAny::deserialize(input).map(drop)
    }

    /// Finishes the current document.
    fn end_streamed_document(&mut self) -> Result<(), ReadError> {
        Ok(())
    }

    /// Whether any [`Note`](crate::dump::Note) still lacks its line number.
    fn has_notes_without_line(&mut self) -> bool {
        false
    }

    /// Sets the line number of the notes that have none.
    fn set_missing_note_lines(&mut self, _line: u64) {}
}

impl<'n> Context<'n> {
    pub(crate) fn new(names: &'n mut Names, limits: Limits) -> Self {
        Context {
            names,
            limits,
            is_yaml: false,
            keep_workload_fields: false,
            keep_generate_name: false,
            keep_node_fields: false,
            error: PendingError::default(),
        }
    }

    /// Stores `problem`, and returns the error to propagate through the parser.
    #[cold]
    pub(crate) fn fail(&mut self, problem: Problem) -> ReadError {
        self.error.problem = Some(problem);
        ReadError::default()
    }

    #[cold]
    pub(crate) fn wrong_type(&mut self, expected: Expected, found: Found) -> ReadError {
        self.fail(Problem::WrongType { expected, found })
    }

    #[cold]
    pub(crate) fn invalid_value(&mut self, expected: Expected, text: &str) -> ReadError {
        let text = excerpt(text);
        self.fail(Problem::Unreadable { expected, text })
    }

    /// Fails if `count` exceeds `limit`.
    pub(crate) fn check_limit(&mut self, limit: Limit, count: usize) -> Result<(), ReadError> {
        self.limits
            .check(limit, count as u64)
            .map_err(|problem| self.fail(problem))
    }

    /// Adds a parent segment to the path of the pending error as the error propagates.
    #[cold]
    pub(crate) fn add_to_path(&mut self, segment: Segment) {
        self.error.path.push(segment);
    }

    /// Takes the pending error. `fallback` is used if the error came from the parser itself.
    pub(crate) fn take_error(&mut self, place: Place, fallback: Problem) -> LoadError {
        // The message already names an unknown field, so the path ends at its parent.
        let message_names_field = matches!(
            self.error.problem,
            Some(
                Problem::UnknownField { .. }
                    | Problem::UnknownWord {
                        vocabulary: Vocabulary::Flag | Vocabulary::Fault,
                        ..
                    }
            )
        ) && !self.error.path.is_empty();
        if message_names_field {
            self.error.path.remove(0);
        }
        let mut field = String::new();
        for segment in self.error.path.drain(..).rev() {
            match segment {
                Segment::Field(name) if field.is_empty() => field.push_str(&name),
                Segment::Field(name) => {
                    field.push('.');
                    field.push_str(&name);
                }
                Segment::Index(index) => {
                    // Writing into a string cannot fail.
                    let _ = write!(field, "[{index}]");
                }
            }
        }
        LoadError::for_field(place, field, self.error.problem.take().unwrap_or(fallback))
    }
}

/// The beginning of `text`, short enough for a message.
pub(crate) fn excerpt(text: &str) -> String {
    excerpt_with_length(text, 60)
}

/// The first `length` characters of `text`, followed by an ellipsis if it is longer.
pub(crate) fn excerpt_with_length(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
