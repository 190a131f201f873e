use super::buffer::Buffer;
use super::json::{self, Cursor, OpenDocument, ParseError};
use super::kubectl_message::{self, KubectlMessage};
use super::lines::{LineCounter, starts_with_marker};
use super::pasted::{
    NonYamlBlock, fence_length, is_command_line, is_fence, is_plain_text, may_be_yaml, without_colours,
};
use super::yaml::{LineKind, YamlDocument};
use super::{DocumentSink, SourceDiagnostic, parser::yaml_parser};
use crate::error::WarningKind;
use crate::error::{LoadError, Place, Problem};
use crate::limits::Limit;

/// The size limit of a piece of text that is parsed at once: a line, a list item, or a YAML document that cannot be
/// split.
const MAX_PIECE_BYTES: usize = 128 << 20;

const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Splits the text of one source into documents: JSON and YAML in any order, with or without separators, and with what
/// kubectl and shells print in between.
#[derive(Debug, Default)]
pub(super) struct Stream {
    name: String,
    lines: LineCounter,
    /// How many documents were begun.
    document_count: u32,
    state: State,
    /// The line that began the container logs which are being skipped.
    log_start_marker: Option<Vec<u8>>,
    /// The spaces that were skipped at the start of the current line.
    indent: usize,
    /// The current line is in a Markdown code block.
    in_fence: bool,
    /// The previous line was a YAML document marker (`---` or `...`), so plain text on this line is parsed as YAML
    /// instead of being skipped.
    after_marker: bool,
    /// The number of the plain text line that ended the last YAML document. That line may really be part of the
    /// document, wrapped by a terminal, so it is an error if the YAML after it does not begin a new object.
    interrupting_line: Option<u64>,
    /// A JSON document ended on the current line.
    after_json: bool,
    json_seen: bool,
    /// A cache for [`Self::complete_tokens`]: the number of bytes received, and the length of the possibly incomplete
    /// token at their end.
    partial_token: (u64, usize),
}

#[derive(Debug, Default)]
enum State {
    #[default]
    BetweenDocuments,
    /// A JSON document that is parsed field by field, and the line on which it began.
    Json(OpenDocument, u64),
    /// A JSON document that is parsed in one piece.
    WholeJson,
    Yaml(Box<YamlDocument>),
    NonYamlBlock(NonYamlBlock),
    /// The garbage collector's graph in DOT format, up to the end of the source.
    Graph,
}

/// The outcome of one step.
enum Step {
    Continue,
    /// More text must arrive before the step can be taken.
    Wait,
    End,
}

impl Stream {
    pub(super) fn new(name: String) -> Self {
        Stream {
            name,
            ..Stream::default()
        }
    }

    /// Reads a little more than `budget` bytes, or until `input` waits for more. Returns whether the text has ended.
    pub(super) fn advance(
        &mut self,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
        budget: usize,
    ) -> Result<bool, LoadError> {
        let end_position = input.position().saturating_add(budget as u64);
        while input.position() < end_position {
            documents.context().is_yaml = matches!(self.state, State::Yaml(_));
            let step = match self.state {
                _ if self.log_start_marker.is_some() => self.skip_log_line(input, documents),
                State::BetweenDocuments => self.read_between_documents(input, documents)?,
                State::Json(..) | State::WholeJson => self.read_json(input, documents)?,
                State::Yaml(_) => self.read_yaml(input, documents, end_position)?,
                State::NonYamlBlock(block) => self.skip_block_line(block, input, documents),
                State::Graph if input.is_closed() => {
                    documents.read_graph(input.unread());
                    input.consume(input.unread().len());
                    Step::End
                }
                State::Graph => Step::Wait,
            };
            match step {
                Step::Continue => {}
                Step::End => return Ok(true),
                Step::Wait => {
                    let buffered = input.unread().len();
                    if buffered > MAX_PIECE_BYTES {
                        return Err(self.error(input, document_too_large()));
                    }
                    // Wait until the buffer has doubled, so that the repeated attempts to parse it take linear time in
                    // total.
                    self.lines
                        .wait_for(input, (buffered * 2).min(MAX_PIECE_BYTES) + 1);
                    break;
                }
            }
        }
        Ok(false)
    }

    fn read_between_documents(
        &mut self,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<Step, LoadError> {
        if self.skip_whitespace(input) {
            return Ok(Step::Continue);
        }
        let rest = input.unread();
        // Whether a bracket opens JSON depends on the next character.
        let lookahead = rest.strip_prefix(b"--- ").unwrap_or(rest).trim_ascii_start();
        let is_undecided = BYTE_ORDER_MARK.starts_with(rest)
            || matches!(lookahead, [b'{' | b'[', inside @ ..] if inside.trim_ascii_start().is_empty());
        if is_undecided && !input.is_closed() {
            return Ok(Step::Wait);
        }
        if rest.is_empty() {
            return Ok(Step::End);
        }
        // No text has a zero byte, but UTF-16 that lacks its mark or was appended to UTF-8 has one at once.
        if rest.iter().take(4).any(|byte| *byte == 0) {
            return Err(self.error(input, Problem::NotText));
        }
        if json::starts_document(rest) {
            return self.begin_json(input, documents);
        }
        let Some(line) = next_line(input) else {
            return Ok(Step::Wait);
        };
        // Only a prompt or a code fence may follow JSON on the same line, as happens when output has no final line
        // break.
        if self.after_json && !is_fence(line) && !is_command_line(line) {
            return Err(self.error(input, Problem::StrayText));
        }
        let uncoloured = without_colours(line);
        let after_marker = std::mem::replace(&mut self.after_marker, is_bare_marker(line));
        let line_number = self.lines.line(input);
        let mut length = line.len();
        if let Some(message) = kubectl_message::classify(line) {
            self.handle_kubectl_message(line_number, line, message, documents);
        } else if line.starts_with(b"--- ") && line.len() > 5 && json::starts_document(lookahead) {
            // Consume only the `---`, so that the JSON after it is read next.
            length = 3;
        } else if is_bare_marker(line) {
            documents.set_template(b"");
        } else if let Some(path) = line.strip_prefix(b"# Source: ") {
            documents.set_template(path.trim_ascii());
        } else if line.starts_with(b"#") || line.starts_with(b"%YAML") {
            // Skip a comment or a YAML directive.
        } else if line.starts_with(b"strict digraph") || line.starts_with(b"digraph ") {
            (self.state, length) = (State::Graph, 0);
        } else if is_fence(line) {
            (self.in_fence, self.after_json) = (!self.in_fence, false);
            if self.in_fence {
                length = fence_length(line);
            } else {
                self.state = State::NonYamlBlock(NonYamlBlock::Prose);
            }
            documents.report(line_number, SourceDiagnostic::UnrecognizedLine);
        } else if let Some(block) = NonYamlBlock::starting_at(line) {
            self.state = State::NonYamlBlock(block);
            documents.report(line_number, SourceDiagnostic::UnrecognizedLine);
            if let Some(problem) = block.problem() {
                documents.report(line_number, SourceDiagnostic::Unusable(problem));
            }
        } else if is_command_line(uncoloured.as_deref().unwrap_or(line)) {
            self.after_json = false;
            documents.report(line_number, SourceDiagnostic::UnrecognizedLine);
        } else if uncoloured
            .is_some_and(|uncoloured| may_be_yaml(&uncoloured) || json::starts_document(&uncoloured))
        {
            return Err(self.error(input, Problem::TerminalColours));
        } else if self.json_seen && !may_be_yaml(line) {
            if matches!(line[0], b'}' | b']' | b',' | b':' | b'"') {
                return Err(self.error(input, Problem::StrayText));
            }
            documents.report(line_number, SourceDiagnostic::UnrecognizedLine);
        } else if is_plain_text(line) && !after_marker {
            documents.report(line_number, SourceDiagnostic::UnrecognizedLine);
        } else {
            return self.begin_yaml(input, documents);
        }
        if self.after_marker || is_fence(line) || is_command_line(line) {
            self.interrupting_line = None;
        }
        self.indent = 0;
        input.consume(length);
        Ok(Step::Continue)
    }

    /// Skips some whitespace, record separators (RFC 7464) and byte order marks. Returns whether there were any.
    fn skip_whitespace(&mut self, input: &mut Buffer<'_>) -> bool {
        let rest = input.unread();
        let mut skipped = 0;
        while skipped < 1 << 16 {
            match rest[skipped..] {
                [b' ', ..] => self.indent = self.indent.saturating_add(1),
                [b'\n', ..] => (self.after_json, self.indent) = (false, 0),
                [b'\t' | b'\r' | 0x1e, ..] => {}
                [0xef, 0xbb, 0xbf, ..] => skipped += 2,
                _ => break,
            }
            skipped += 1;
        }
        input.consume(skipped);
        skipped > 0
    }

    fn handle_kubectl_message(
        &mut self,
        line_number: u64,
        line: &[u8],
        message: KubectlMessage,
        documents: &mut dyn DocumentSink<'_>,
    ) {
        if message == KubectlMessage::LogsBegin {
            self.log_start_marker = Some(line.to_vec());
        }
        documents.report(line_number, SourceDiagnostic::KubectlMessage(message));
    }

    fn skip_log_line(&mut self, input: &mut Buffer<'_>, documents: &mut dyn DocumentSink<'_>) -> Step {
        let Some(line) = next_line(input) else {
            return Step::Wait;
        };
        if line.is_empty() {
            documents.report(
                self.lines.line(input),
                SourceDiagnostic::Warning(WarningKind::LogsEndMissing),
            );
        }
        self.log_start_marker.take_if(|start_marker| {
            line.is_empty() || kubectl_message::is_logs_end_marker(line, start_marker)
        });
        input.consume(line.len());
        Step::Continue
    }

    fn skip_block_line(
        &mut self,
        block: NonYamlBlock,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Step {
        let Some(line) = next_line(input) else {
            return Step::Wait;
        };
        let is_error = || kubectl_message::classify(line).is_some_and(|message| message.is_failure());
        if line.is_empty() || is_fence(line.trim_ascii_start()) || block.ends_before(line) || is_error() {
            self.state = State::BetweenDocuments;
            return Step::Continue;
        }
        if !line.trim_ascii().is_empty() {
            documents.report(self.lines.line(input), SourceDiagnostic::UnrecognizedLine);
        }
        input.consume(line.len());
        Step::Continue
    }

    fn begin_document(
        &mut self,
        input: &Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), LoadError> {
        self.document_count = self.document_count.saturating_add(1);
        let limits = documents.context().limits;
        let limit_check = limits.check(Limit::Documents, self.document_count.into());
        limit_check.map_err(|problem| self.error(input, problem))
    }

    fn begin_json(
        &mut self,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<Step, LoadError> {
        self.begin_document(input, documents)?;
        (self.after_json, self.json_seen) = (true, true);
        let bracket = input.unread()[0];
        self.state = State::WholeJson;
        // Parse the document one field or element at a time, if `documents` supports that.
        if documents.begin_streamed_document(self.document_count, bracket == b'[') {
            self.state = State::Json(OpenDocument::new(bracket), self.lines.line(input));
            input.consume(1);
        }
        Ok(Step::Continue)
    }

    fn read_json(
        &mut self,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<Step, LoadError> {
        input.consume(json::leading_whitespace_len(input.unread()));
        let bytes = self.complete_tokens(input);
        let mut cursor = Cursor {
            bytes,
            offset: 0,
            is_complete: input.is_closed(),
        };
        let outcome = match &mut self.state {
            State::Json(document, _) => document.step(&mut cursor, documents),
            _ => cursor
                .read_document(self.document_count, documents)
                .map(|()| true),
        };
        match outcome {
            Ok(true) => {
                if let State::Json(_, line) = std::mem::take(&mut self.state) {
                    // Diagnostics that were added during parsing have no line number yet. Use the document's first line.
                    documents.set_missing_note_lines(line);
                }
            }
            Ok(false) if documents.has_notes_without_line() => {
                documents.set_missing_note_lines(self.lines.line(input))
            }
            Ok(false) => {}
            Err(error) if error.problem == Problem::Truncated && !input.is_closed() => {
                documents.context().error = Default::default();
                return Ok(Step::Wait);
            }
            Err(error) => return Err(self.json_error(input, error, documents)),
        }
        input.consume(cursor.offset);
        Ok(Step::Continue)
    }

    /// Returns the unread text up to its last complete token. A trailing number, literal or UTF-8 character is left
    /// out, because the next chunk may continue it.
    fn complete_tokens<'b>(&mut self, input: &'b Buffer<'_>) -> &'b [u8] {
        let bytes = input.unread();
        if input.is_closed() {
            return bytes;
        }
        if self.partial_token.0 != input.received() {
            let in_token = |byte: &&u8| !b" \t\r\n,:[]{}\"".contains(byte);
            self.partial_token = (input.received(), bytes.iter().rev().take_while(in_token).count());
        }
        &bytes[..bytes.len().saturating_sub(self.partial_token.1)]
    }

    #[cold]
    fn json_error(
        &mut self,
        input: &Buffer<'_>,
        error: ParseError,
        documents: &mut dyn DocumentSink<'_>,
    ) -> LoadError {
        let mut place = self.place(input);
        (place.line, place.column) = error.position(input.unread(), (place.line, place.column));
        let context = documents.context();
        let problem = error.into_problem(context.limits.get(Limit::Depth));
        context.take_error(place, problem)
    }

    fn begin_yaml(
        &mut self,
        input: &Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<Step, LoadError> {
        if yaml_parser().is_none() {
            return Err(source_error(&self.name, Problem::YamlNotBuiltIn));
        }
        let starts_object = [&b"apiVersion:"[..], b"kind:"]
            .iter()
            .any(|key| input.unread().starts_with(key));
        if let Some(line) = self.interrupting_line.take().filter(|_| !starts_object) {
            let mut error = self.error(input, Problem::StrayText);
            (error.place.line, error.place.column) = (line, 0);
            return Err(error);
        }
        self.begin_document(input, documents)?;
        self.state = State::Yaml(Box::new(YamlDocument::new(Place {
            source: self.name.clone(),
            document: self.document_count,
            line: self.lines.line(input),
            column: 1,
        })));
        Ok(Step::Continue)
    }

    fn read_yaml(
        &mut self,
        input: &mut Buffer<'_>,
        documents: &mut dyn DocumentSink<'_>,
        end_position: u64,
    ) -> Result<Step, LoadError> {
        while let State::Yaml(document) = &mut self.state
            && self.log_start_marker.is_none()
            && input.position() < end_position
        {
            let Some(line) = next_line(input) else {
                return Ok(Step::Wait);
            };
            let line_number = self.lines.line(input);
            let text = line.strip_prefix(BYTE_ORDER_MARK).unwrap_or(line);
            let spaces = text.iter().take_while(|byte| **byte == b' ').count();
            let indent = std::mem::take(&mut self.indent).saturating_add(spaces);
            let unindented = &text[spaces..];
            // In a chat message, the closing fence can follow the last value.
            let before_fence = self
                .in_fence
                .then(|| unindented.trim_ascii_end().strip_suffix(b"```"))
                .flatten();
            let before_fence = before_fence.filter(|_| !is_fence(unindented));
            let content = before_fence.unwrap_or(unindented);
            let length = line.len() - (unindented.len() - content.len());
            if indent == 0 && content.iter().take(4).any(|byte| *byte == 0) {
                return Err(self.error(input, Problem::NotText));
            }
            if let Some(message) = (indent == 0)
                .then(|| kubectl_message::classify(content))
                .flatten()
            {
                self.handle_kubectl_message(line_number, content, message, documents);
            } else if document.buffered_bytes().saturating_add(indent) + content.len() > MAX_PIECE_BYTES {
                return Err(self.error(input, document_too_large()));
            } else if line.is_empty() {
                return self.end_yaml(false, documents);
            } else {
                match document.push(line_number, indent, content) {
                    LineKind::Inside => document.read_items(documents)?,
                    LineKind::Outside => {
                        self.interrupting_line = is_plain_text(content).then_some(line_number);
                        return self.end_yaml(is_fence(content), documents);
                    }
                    LineKind::NoBreakSpace => return Err(self.error(input, Problem::NoBreakSpace)),
                }
            }
            self.lines.consume_line(input, length);
        }
        Ok(Step::Continue)
    }

    fn end_yaml(&mut self, at_fence: bool, documents: &mut dyn DocumentSink<'_>) -> Result<Step, LoadError> {
        if let State::Yaml(document) = std::mem::take(&mut self.state) {
            // Ordinary text before a Markdown code block is skipped, and does not count as a document.
            if at_fence && !self.in_fence && document.is_prose() {
                self.document_count -= 1;
                document
                    .line_numbers()
                    .for_each(|line| documents.report(line, SourceDiagnostic::UnrecognizedLine));
            } else {
                document.finish(documents)?;
            }
        }
        Ok(Step::Continue)
    }

    #[cold]
    fn error(&mut self, input: &Buffer<'_>, problem: Problem) -> LoadError {
        LoadError::for_document(self.place(input), problem)
    }

    fn place(&mut self, input: &Buffer<'_>) -> Place {
        Place {
            source: self.name.clone(),
            document: self.document_count,
            line: self.lines.line(input),
            column: self.lines.column(input),
        }
    }
}

/// An error that has no position within the source.
pub(crate) fn source_error(name: &str, problem: Problem) -> LoadError {
    let place = Place {
        source: name.to_owned(),
        ..Place::default()
    };
    LoadError::for_document(place, problem)
}

fn document_too_large() -> Problem {
    Problem::DocumentTooLarge(MAX_PIECE_BYTES as u64 >> 20)
}

/// The next line with its line break, or `None` if it has not arrived completely. It is empty at the end of the text.
#[inline]
fn next_line<'b>(input: &'b Buffer<'_>) -> Option<&'b [u8]> {
    let rest = input.unread();
    match memchr::memchr(b'\n', rest) {
        Some(newline) => Some(&rest[..=newline]),
        None => input.is_closed().then_some(rest),
    }
}

/// `---` or `...` with nothing but a comment after it.
fn is_bare_marker(line: &[u8]) -> bool {
    (starts_with_marker(line, b"---") || starts_with_marker(line, b"..."))
        && line[3..]
            .trim_ascii_start()
            .first()
            .is_none_or(|&first| first == b'#')
}
