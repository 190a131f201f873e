//! Finds the end of a YAML document line by line, and parses a long list one item at a time.

use super::lines::{count_newlines, starts_with_marker};
use super::pasted::{NonYamlBlock, is_command_line, is_fence, is_plain_text, may_be_yaml};
use super::prune::prune;
use super::{DocumentSink, Input, Segment, SingleValueMap, events, json};
use crate::error::{LoadError, Place, Problem};
use std::collections::VecDeque;

/// A list of at least this many bytes is parsed one item at a time. Shorter documents are parsed whole.
const SPLIT_THRESHOLD_BYTES: usize = 64 << 10;

/// The top-level keys that show where one object ends and the next begins.
const BOUNDARY_KEYS: [&[u8]; 4] = [b"apiVersion:", b"kind:", b"items:", b"metadata:"];
// Indexes into `BOUNDARY_KEYS`.
const API_VERSION: usize = 0;
const ITEMS: usize = 2;
const METADATA: usize = 3;

/// A document whose end has not been reached.
#[derive(Debug)]
pub(super) struct YamlDocument {
    /// The lines that are not parsed yet. `place` is the position of the first of these lines.
    text: Vec<u8>,
    place: Place,
    /// The number of the line after `text`.
    next_line: u64,
    /// The first line with content.
    first_content_line: Option<u64>,
    /// The indentation of the top level, if it is a block mapping or list.
    top_level_indent: Option<usize>,
    /// Which keys of [`BOUNDARY_KEYS`] the document has.
    seen_keys: [bool; BOUNDARY_KEYS.len()],
    list_position: ListPosition,
    /// The offset and line of each item in `text`.
    items: VecDeque<(usize, u64)>,
    /// The number of items parsed so far. `None` until the document is split into items.
    parsed_item_count: Option<u32>,
}

/// Where the current line is, relative to the document's top-level `items`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ListPosition {
    /// Before `items:`.
    BeforeItems,
    /// After `items:`, but before the first item.
    BeforeFirstItem,
    /// In items that have this indentation.
    Items(usize),
    /// The rest is parsed in one piece.
    Unsplit,
}

/// Whether a line belongs to the current document.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LineKind {
    Inside,
    /// It is not part of the document, which has therefore ended.
    Outside,
    /// It is indented with no-break spaces, as text copied from a web page can be.
    NoBreakSpace,
}

impl YamlDocument {
    pub(super) fn new(place: Place) -> Self {
        YamlDocument {
            text: Vec::new(),
            next_line: place.line,
            place,
            first_content_line: None,
            top_level_indent: None,
            seen_keys: [false; BOUNDARY_KEYS.len()],
            list_position: ListPosition::BeforeItems,
            items: VecDeque::new(),
            parsed_item_count: None,
        }
    }

    /// The number of buffered bytes that are not parsed yet.
    pub(super) fn buffered_bytes(&self) -> usize {
        self.text.len()
    }

    /// Whether the document has no top-level key of a Kubernetes object or a scenario.
    pub(super) fn is_prose(&self) -> bool {
        let contains = |word: &[u8]| memchr::memmem::find(&self.text, word).is_some();
        let words = ["kind", "kubeloupe", "tree:", "generate:"];
        self.seen_keys == [false; BOUNDARY_KEYS.len()] && !words.iter().any(|word| contains(word.as_bytes()))
    }

    /// The line numbers of the text that is not parsed yet.
    pub(super) fn line_numbers(&self) -> std::ops::Range<u64> {
        self.place.line..self.next_line
    }

    /// Appends a line, unless it is not part of this document. `content` is the line after its indentation.
    #[inline]
    pub(super) fn push(&mut self, line_number: u64, indent: usize, content: &[u8]) -> LineKind {
        let is_blank = content
            .trim_ascii_start()
            .first()
            .is_none_or(|&first| first == b'#');
        if !is_blank {
            let kind = self.classify(indent, content);
            if kind != LineKind::Inside {
                return kind;
            }
        }
        // Skipped lines, such as kubectl's warnings, become empty so that the others keep their numbers.
        let skipped_lines = (line_number - self.next_line) as usize;
        self.text.resize(self.text.len() + skipped_lines, b'\n');
        if !is_blank {
            self.track_structure(line_number, indent, content);
        }
        self.text.resize(self.text.len() + indent, b' ');
        self.text.extend_from_slice(content);
        self.next_line = line_number + 1;
        LineKind::Inside
    }

    #[inline]
    fn classify(&self, indent: usize, content: &[u8]) -> LineKind {
        let top_level_indent = self.top_level_indent.unwrap_or(0);
        if indent <= top_level_indent + 1 && content.starts_with("\u{a0}".as_bytes()) {
            return LineKind::NoBreakSpace;
        }
        if indent > top_level_indent || self.first_content_line.is_none() {
            // An indented fence ends prose too, because a code block in a Markdown list is indented.
            if is_fence(content)
                && self.first_content_line.is_some()
                && !may_be_yaml(self.text.trim_ascii_start())
                && self.is_prose()
            {
                return LineKind::Outside;
            }
            return LineKind::Inside;
        }
        // A repeated top-level key begins a new document, as in output that was appended with `>>`.
        let repeats_key = boundary_key_index(content)
            .is_some_and(|key| key != METADATA && self.seen_keys[key])
            && (self.seen_keys[ITEMS] || self.seen_keys[METADATA]);
        let ends_block = || {
            repeats_key
                || indent == 0 && json::starts_document(content)
                // Helm prints this heading after the manifests.
                || content.trim_ascii_end() == b"NOTES:"
                || self.seen_keys[API_VERSION]
                    && (is_plain_text(content)
                        || NonYamlBlock::starting_at(content) == Some(NonYamlBlock::DescribeOutput))
                || is_command_line(content)
        };
        let ends_document = starts_with_marker(content, b"---")
            || starts_with_marker(content, b"...")
            || is_fence(content)
            || self.top_level_indent.is_some() && ends_block();
        if ends_document {
            LineKind::Outside
        } else {
            LineKind::Inside
        }
    }

    /// Updates the document's indentation, top-level keys and list position for a new line.
    #[inline]
    fn track_structure(&mut self, line_number: u64, indent: usize, content: &[u8]) {
        if self.first_content_line.is_none() {
            let is_marker = starts_with_marker(content, b"---");
            if content.starts_with(b"%") || is_marker && content[3..].trim_ascii().is_empty() {
                return;
            }
            self.first_content_line = Some(line_number);
            let is_block = !is_marker && !b"{[|>\"'".contains(&content[0]);
            self.top_level_indent = is_block.then_some(indent);
        }
        let at_top_level = Some(indent) == self.top_level_indent;
        if at_top_level && let Some(key) = boundary_key_index(content) {
            self.seen_keys[key] = true;
        }
        let is_item = || content[0] == b'-' && content.get(1).is_none_or(u8::is_ascii_whitespace);
        self.list_position = match self.list_position {
            ListPosition::Items(item_indent) if indent > item_indent => return,
            ListPosition::BeforeItems if at_top_level && content.trim_ascii_end() == BOUNDARY_KEYS[ITEMS] => {
                ListPosition::BeforeFirstItem
            }
            ListPosition::BeforeItems => ListPosition::BeforeItems,
            position
                if (position == ListPosition::BeforeFirstItem || position == ListPosition::Items(indent))
                    && is_item() =>
            {
                self.items.push_back((self.text.len(), line_number));
                ListPosition::Items(indent)
            }
            ListPosition::BeforeFirstItem | ListPosition::Items(_) | ListPosition::Unsplit => {
                ListPosition::Unsplit
            }
        };
    }

    /// Parses the items that are complete, if the document is a long list.
    pub(super) fn read_items(&mut self, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        if self.items.len() < 2 || self.parsed_item_count.is_none() && self.text.len() < SPLIT_THRESHOLD_BYTES
        {
            return Ok(());
        }
        let mut parsed_bytes = 0;
        loop {
            // The first piece is the text before the items.
            let next_item_index = usize::from(self.parsed_item_count.is_some());
            let Some(&(end, line)) = self.items.get(next_item_index) else {
                break;
            };
            let piece = self.standalone_piece(parsed_bytes, end)?;
            // Stop splitting at an anchor, because a later item may refer to it.
            if events::has_anchors(&piece, documents)
                || next_item_index == 0 && !documents.begin_streamed_document(self.place.document, false)
            {
                self.list_position = ListPosition::Unsplit;
                self.items.clear();
                break;
            }
            // Empty the collections that are never read, so that the YAML parser does less work.
            let piece = prune(&piece, documents.unused_keys(&piece));
            self.parsed_item_count = Some(self.read_piece(&piece, documents)?);
            if next_item_index == 0 {
                documents.begin_items();
            }
            self.items.drain(..next_item_index);
            (parsed_bytes, self.place.line) = (end, line);
        }
        self.text.drain(..parsed_bytes);
        self.items
            .iter_mut()
            .for_each(|(offset, _)| *offset -= parsed_bytes);
        Ok(())
    }

    /// Parses what is left at the end of the document.
    pub(super) fn finish(self, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        // kubectl prints `kind` after `items`, so a list that has `apiVersion` and `items` but no `kind` may be truncated.
        let lacks_kind = matches!(self.seen_keys, [true, false, true, _]);
        let last_line = self.next_line - 1;
        self.read_rest(documents).map_err(|mut error| {
            let is_limit_error = matches!(error.problem, Problem::Limit { .. });
            if error.problem == Problem::ListTruncated
                || lacks_kind && !is_limit_error && error.place.line >= last_line
            {
                (error.place.line, error.place.column) = (last_line, 0);
                return LoadError::for_document(*error.place, Problem::ListTruncated);
            }
            error
        })
    }

    fn read_rest(self, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        let Some(first_line) = self.first_content_line else {
            return Ok(());
        };
        let piece = self.standalone_piece(0, self.text.len())?;
        if self.parsed_item_count.is_some() {
            self.read_piece(&piece, documents)?;
            documents.end_streamed_document().map_err(|error| {
                let place = Place {
                    line: self.next_line - 1,
                    column: 0,
                    ..self.place.clone()
                };
                let problem = Problem::Syntax(error.to_string());
                documents.context().take_error(place, problem)
            })?;
        } else {
            let (document_number, line) = (self.place.document, self.place.line);
            let result = events::read_document(self.place, &piece, documents, &mut |documents, input| {
                documents.document(document_number, Input::Yaml(input))
            });
            documents.end_yaml_document(line, &piece, result)?;
        }
        documents.set_missing_note_lines(first_line);
        Ok(())
    }

    /// Returns a range of the text as a standalone document. List items are prefixed with an `items:` line.
    fn standalone_piece(&self, from: usize, to: usize) -> Result<String, LoadError> {
        let bytes = &self.text[from..to];
        let text = std::str::from_utf8(bytes).map_err(|error| {
            let valid = &bytes[..error.valid_up_to()];
            let line = self.place.line + count_newlines(valid);
            let column = valid.iter().rev().take_while(|byte| **byte != b'\n').count() as u64 + 1;
            let place = self.place.clone();
            LoadError::for_document(
                Place {
                    line,
                    column,
                    ..place
                },
                Problem::NotText,
            )
        })?;
        Ok(match self.parsed_item_count {
            Some(_) => [&" ".repeat(self.top_level_indent.unwrap_or(0)), "items:\n", text].concat(),
            None => text.to_owned(),
        })
    }

    /// Reads the fields and items of a piece, and returns the total number of items parsed.
    fn read_piece(&self, piece: &str, documents: &mut dyn DocumentSink<'_>) -> Result<u32, LoadError> {
        let mut index = self.parsed_item_count.unwrap_or(0);
        let place = Place {
            line: self.place.line - u64::from(self.parsed_item_count.is_some()),
            ..self.place.clone()
        };
        events::read_document(place, piece, documents, &mut |documents, input| {
            input.for_each_field(|key, value| {
                let outcome = if key != "items" {
                    documents.field(key, &mut SingleValueMap::new(Input::Yaml(value)))
                } else {
                    value.for_each_item(|item| {
                        let outcome = documents.element(index, Input::Yaml(item));
                        outcome.inspect_err(|_| {
                            documents.context().add_to_path(Segment::Index(index as usize))
                        })?;
                        index = index.saturating_add(1);
                        Ok(())
                    })
                };
                outcome.inspect_err(|_| documents.context().add_to_path(Segment::Field(key.to_owned())))
            })
        })?;
        if documents.has_notes_without_line() {
            documents.set_missing_note_lines(self.place.line);
        }
        Ok(index)
    }
}

/// The index in [`BOUNDARY_KEYS`] of the key that a line starts with.
fn boundary_key_index(content: &[u8]) -> Option<usize> {
    let starts_with_key = |key: &&[u8]| {
        let rest = content.strip_prefix(*key);
        rest.is_some_and(|rest| rest.first().is_none_or(u8::is_ascii_whitespace))
    };
    BOUNDARY_KEYS.iter().position(starts_with_key)
}
