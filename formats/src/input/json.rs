//! Splits a JSON document into its fields and list items, which serde_json parses one at a time.

use super::indentation::Unindenter;
use super::lines::count_newlines;
use super::seed::KeySeed;
use super::{DocumentSink, Input, Segment, SingleValueMap};
use crate::error::Problem;
use crate::limits::Limit;
use serde::de::{Deserialize, DeserializeSeed, Error, IgnoredAny};
use serde_json::Deserializer;
use serde_json::de::SliceRead;

/// Whether a JSON document begins with `bytes`. A brace that is not followed by a quoted key opens a flow mapping,
/// which only YAML has.
pub(super) fn starts_document(bytes: &[u8]) -> bool {
    let first_non_space = |rest: &[u8]| rest.trim_ascii_start().first().copied();
    match bytes {
        [b'{', rest @ ..] => matches!(first_non_space(rest), None | Some(b'"' | b'}')),
        [b'[', rest @ ..] => matches!(first_non_space(rest), None | Some(b'"' | b']' | b'{' | b'[')),
        _ => false,
    }
}

/// A document that is being read in pieces.
#[derive(Clone, Debug)]
pub(super) struct OpenDocument {
    unindenter: Unindenter,
    container: Container,
    expected_token: ExpectedToken,
}

#[derive(Clone, Copy, Debug)]
enum Container {
    /// In the document's mapping.
    Fields,
    /// In the document's `items`. Holds the number of items read so far.
    Items(u32),
    /// In a document that is a list. Holds the number of elements read so far.
    Elements(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ExpectedToken {
    ValueOrEnd,
    CommaOrEnd,
    Value,
}

/// The text that has arrived, from the start of the field, item or document that is being read.
pub(super) struct Cursor<'a> {
    pub(super) bytes: &'a [u8],
    pub(super) offset: usize,
    /// No more text will follow.
    pub(super) is_complete: bool,
}

/// A problem at an offset of the [`Cursor`]. A more specific problem may be stored in the [`Context`](super::Context).
pub(super) struct ParseError {
    pub(super) offset: usize,
    pub(super) problem: Problem,
}

impl OpenDocument {
    /// The document whose first bracket is `bracket`.
    pub(super) fn new(bracket: u8) -> Self {
        OpenDocument {
            unindenter: Unindenter::default(),
            container: if bracket == b'[' {
                Container::Elements(0)
            } else {
                Container::Fields
            },
            expected_token: ExpectedToken::ValueOrEnd,
        }
    }

    /// Reads one field, item or delimiter, which starts at the cursor. Returns whether the document has ended.
    ///
    /// After [`Problem::Truncated`], nothing has changed, so the step can be repeated with more text.
    pub(super) fn step(
        &mut self,
        cursor: &mut Cursor<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<bool, ParseError> {
        let (closing_bracket, error_message) = match self.container {
            Container::Fields => (b'}', "expected `,` or `}`"),
            Container::Items(_) | Container::Elements(_) => (b']', "expected `,` or `]`"),
        };
        match (self.expected_token, cursor.peek()?) {
            (ExpectedToken::Value, next) if next == closing_bracket => {
                return Err(cursor.syntax_error("trailing comma"));
            }
            (_, next) if next == closing_bracket => {
                cursor.offset += 1;
                return self.close(cursor, documents);
            }
            (ExpectedToken::CommaOrEnd, b',') => {
                cursor.offset += 1;
                self.expected_token = ExpectedToken::Value;
            }
            (ExpectedToken::CommaOrEnd, _) => return Err(cursor.syntax_error(error_message)),
            (ExpectedToken::Value | ExpectedToken::ValueOrEnd, _) => self.read_value(cursor, documents)?,
        }
        Ok(false)
    }

    fn read_value(
        &mut self,
        cursor: &mut Cursor<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), ParseError> {
        let in_items = matches!(self.container, Container::Items(_));
        let (Container::Items(count) | Container::Elements(count)) = &mut self.container else {
            return self.read_field(cursor, documents);
        };
        let index = *count;
        let checkpoint = documents.checkpoint();
        let read_element = |cursor: &mut Cursor<'_>, documents: &mut dyn DocumentSink<'_>| {
            cursor.read_value(|input| documents.element(index, Input::Json(input)))
        };
        let (start, mut was_copied) = (cursor.offset, false);
        if let Some((bytes, length)) = self.unindenter.unindent(&cursor.bytes[start..]) {
            let mut copy = Cursor {
                bytes,
                offset: 0,
                is_complete: true,
            };
            was_copied = read_element(&mut copy, documents).is_ok() && copy.offset == bytes.len();
            if was_copied {
                cursor.offset += length;
            } else {
                // Only the original gives the position of an error.
                documents.restore(&checkpoint);
                documents.context().error = Default::default();
            }
        }
        if !was_copied && let Err(error) = read_element(cursor, documents) {
            documents.restore(&checkpoint);
            // Wait for more text if the error is at the end of what has arrived. serde_json looks for the closing
            // bracket before it locates an error, so the next chunk can change the position.
            if !cursor.is_complete && error.offset + 1 >= cursor.bytes.len() {
                return Err(cursor.truncated_error());
            }
            let context = documents.context();
            context.add_to_path(Segment::Index(index as usize));
            if in_items {
                context.add_to_path(Segment::Field("items".to_owned()));
            }
            return Err(error);
        }
        self.unindenter.advance(cursor.offset - start, was_copied);
        *count = count.saturating_add(1);
        self.expected_token = ExpectedToken::CommaOrEnd;
        Ok(())
    }

    fn read_field(
        &mut self,
        cursor: &mut Cursor<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), ParseError> {
        if cursor.peek()? != b'"' {
            return Err(cursor.syntax_error("key must be a string"));
        }
        let key = cursor.read_value(|input| KeySeed.deserialize(input))?;
        if cursor.peek()? != b':' {
            return Err(cursor.syntax_error("expected `:`"));
        }
        cursor.offset += 1;
        if cursor.peek()? == b'[' && key == "items" {
            cursor.offset += 1;
            documents.begin_items();
            (self.container, self.expected_token) = (Container::Items(0), ExpectedToken::ValueOrEnd);
            return Ok(());
        }
        cursor.require_complete_value()?;
        cursor
            .read_value(|input| documents.field(&key, &mut SingleValueMap::new(Input::Json(input))))
            .inspect_err(|_| documents.context().add_to_path(Segment::Field(key.into_owned())))?;
        self.expected_token = ExpectedToken::CommaOrEnd;
        Ok(())
    }

    fn close(
        &mut self,
        cursor: &Cursor<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<bool, ParseError> {
        if let Container::Items(_) = self.container {
            (self.container, self.expected_token) = (Container::Fields, ExpectedToken::CommaOrEnd);
            return Ok(false);
        }
        documents
            .end_streamed_document()
            .map_err(|error| cursor.syntax_error(&error.to_string()))?;
        Ok(true)
    }
}

impl<'a> Cursor<'a> {
    /// Reads a whole document.
    pub(super) fn read_document(
        &mut self,
        number: u32,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), ParseError> {
        self.require_complete_value()?;
        self.read_value(|input| documents.document(number, Input::Json(input)))
    }

    /// Fails if the rest of the next value has yet to arrive. Call it before a read whose effects cannot be undone.
    fn require_complete_value(&self) -> Result<(), ParseError> {
        if self.is_complete {
            return Ok(());
        }
        match IgnoredAny::deserialize(&mut Deserializer::from_slice(&self.bytes[self.offset..])) {
            Err(error) if error.is_eof() => Err(self.truncated_error()),
            _ => Ok(()),
        }
    }

    fn read_value<T, E: Error>(
        &mut self,
        read: impl FnOnce(&mut Deserializer<SliceRead<'a>>) -> Result<T, E>,
    ) -> Result<T, ParseError> {
        let mut input = Deserializer::from_slice(&self.bytes[self.offset..]);
        let value = read(&mut input).map_err(|error| self.locate_error(&Error::custom(error)))?;
        // Only the stream iterator exposes the byte offset, which is now at the end of the value.
        self.offset += input.into_iter::<IgnoredAny>().byte_offset();
        Ok(value)
    }

    /// Skips whitespace, and returns the next byte without consuming it.
    fn peek(&mut self) -> Result<u8, ParseError> {
        self.offset += leading_whitespace_len(&self.bytes[self.offset..]);
        self.bytes
            .get(self.offset)
            .copied()
            .ok_or_else(|| self.truncated_error())
    }

    #[cold]
    fn truncated_error(&self) -> ParseError {
        ParseError {
            offset: self.bytes.len(),
            problem: Problem::Truncated,
        }
    }

    #[cold]
    fn syntax_error(&self, message: &str) -> ParseError {
        self.syntax_error_at(self.offset, message)
    }

    fn syntax_error_at(&self, offset: usize, message: &str) -> ParseError {
        let problem = match self.bytes[offset..] {
            [0xc2, 0xa0, ..] => Problem::NoBreakSpace,
            [0x1b, ..] => Problem::TerminalColours,
            _ => Problem::Syntax(message.to_owned()),
        };
        ParseError { offset, problem }
    }

    /// Locates an error in the value that begins at the cursor.
    #[cold]
    fn locate_error(&self, error: &serde_json::Error) -> ParseError {
        let message = error.to_string();
        if message.starts_with("EOF while parsing") {
            return self.truncated_error();
        }
        let value = &self.bytes[self.offset..];
        let newline_index = error.line().checked_sub(2);
        let preceding_newline = newline_index.and_then(|index| memchr::memchr_iter(b'\n', value).nth(index));
        let offset = preceding_newline.map_or(0, |newline| newline + 1) + error.column();
        let offset = self.offset + offset.saturating_sub(1).min(value.len());
        let message = message
            .rsplit_once(" at line ")
            .map_or(&*message, |(cause, _)| cause);
        self.syntax_error_at(offset, message)
    }
}

impl ParseError {
    /// The line and column of the error, given the line and column at which `bytes` starts.
    pub(super) fn position(&self, bytes: &[u8], (line, column): (u64, u64)) -> (u64, u64) {
        let before = &bytes[..self.offset];
        match memchr::memrchr(b'\n', before) {
            Some(newline) => (line + count_newlines(before), (self.offset - newline) as u64),
            None => (line, column + self.offset as u64),
        }
    }

    /// The problem to report. If the nesting was too deep, `max_depth` is reported as the limit.
    pub(super) fn into_problem(self, max_depth: u64) -> Problem {
        match &self.problem {
            Problem::Syntax(message) if message.starts_with("recursion limit exceeded") => Problem::Limit {
                limit: Limit::Depth,
                value: max_depth,
            },
            _ => self.problem,
        }
    }
}

/// How many bytes of whitespace `bytes` start with.
pub(super) fn leading_whitespace_len(bytes: &[u8]) -> usize {
    let is_space = |byte: &&u8| matches!(byte, b' ' | b'\n' | b'\r' | b'\t');
    bytes.iter().take_while(is_space).count()
}
