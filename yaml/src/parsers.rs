//! Parses YAML with granit-parser, and with libyaml as a fallback.
//!
//! granit-parser implements YAML 1.2, the format of scenario files. kubectl uses a port of libyaml, which also accepts
//! some text that YAML 1.2 forbids, such as `[cat, -]`. libyaml is therefore tried if granit-parser reports a syntax
//! error.

use crate::builder::{Builder, ErrorCause, ParseError, Position};
use crate::event::Fault;
use crate::request::Request;
use crate::scalar::Scalar;
use std::borrow::Cow;
use std::collections::BTreeMap;

const MULTIPLE_DOCUMENTS_MESSAGE: &str = "expected a single document";

/// The marker that replaces redacted addresses in a support bundle (a diagnostic archive of a cluster). It is not
/// quoted, so a parser reads it as an alias.
const REDACTED: &str = "***HIDDEN***";
/// A plain scalar of the same length, which replaces [`REDACTED`] during parsing.
const PLACEHOLDER: &str = "___HIDDEN___";

/// Converts one YAML document to events, to be read with [`crate::Events`]. If the document is invalid, the last event
/// is a fault.
pub fn events(text: &str, request: Request) -> Vec<u8> {
    let has_redactions = text.contains(REDACTED);
    let input = Input {
        text: &if has_redactions {
            Cow::Owned(text.replace(REDACTED, PLACEHOLDER))
        } else {
            Cow::Borrowed(text)
        },
        has_redactions,
    };
    let mut builder = Builder::new(request, text.len());
    let outcome = parse_with_granit(input, &mut builder);
    if let Err(ParseError {
        cause: ErrorCause::Syntax(_),
        ..
    }) = outcome
        && !has_comma_after_tag(text)
    {
        let mut fallback_builder = Builder::new(request, text.len());
        match parse_with_libyaml(input, &mut fallback_builder) {
            Err(ParseError {
                cause: ErrorCause::Syntax(_),
                ..
            }) => {}
            outcome => return fallback_builder.finish(outcome),
        }
    }
    builder.finish(outcome)
}

/// Detects text such as `[!tag, a]`, on which libyaml-safer 0.3 panics.
fn has_comma_after_tag(text: &str) -> bool {
    text.split_ascii_whitespace()
        .any(|word| word.split_once('!').is_some_and(|(_, tag)| tag.contains(',')))
}

#[derive(Clone, Copy)]
struct Input<'t> {
    text: &'t str,
    has_redactions: bool,
}

impl Input<'_> {
    fn restore_redactions(self, scalar: &str) -> Cow<'_, str> {
        if self.has_redactions {
            Cow::Owned(scalar.replace(PLACEHOLDER, REDACTED))
        } else {
            Cow::Borrowed(scalar)
        }
    }
}

fn parse_with_granit(input: Input<'_>, builder: &mut Builder) -> Result<(), ParseError> {
    use granit_parser::{ErrorKind, Event, Marker, Options, Parser, ScalarStyle};

    let position_of = |marker: &Marker| -> Position { (marker.line() as u64, marker.col() as u64 + 1) };
    let mut options = Options::default();
    options.set_emit_comments(false);
    let mut document_count = 0;
    for event in Parser::new_from_str_with_options(input.text, options) {
        let (event, span) = event.map_err(|error| ParseError {
            position: position_of(error.marker()),
            cause: match error.kind() {
                ErrorKind::RecursionLimitExceeded => ErrorCause::BoundExceeded(Fault::Depth),
                _ => ErrorCause::Syntax(error.info().into()),
            },
        })?;
        let position = position_of(&span.start);
        match event {
            Event::Scalar {
                value,
                style,
                anchor_id,
                tag,
                ..
            } => {
                let tag = tag.map(|tag| [tag.handle(), tag.suffix()].concat());
                let scalar = Scalar {
                    text: &input.restore_redactions(&value),
                    is_plain: matches!(style, ScalarStyle::Plain { .. }),
                    tag: tag.as_deref(),
                };
                builder.add_scalar(position, anchor_id, scalar)?;
            }
            Event::Alias { anchor_id, .. } => builder.add_alias(position, anchor_id)?,
            Event::SequenceStart { anchor_id, .. } => builder.open_collection(position, anchor_id, false)?,
            Event::MappingStart { anchor_id, .. } => builder.open_collection(position, anchor_id, true)?,
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => builder.close_collection()?,
            Event::DocumentStart { .. } if document_count > 0 => {
                return Err(ParseError::syntax(position, MULTIPLE_DOCUMENTS_MESSAGE));
            }
            Event::DocumentStart { .. } => document_count += 1,
            Event::StreamEnd { .. } if document_count == 0 => {
                builder.add_scalar(position, 0, EMPTY_SCALAR)?
            }
            _ => {}
        }
    }
    Ok(())
}

const EMPTY_SCALAR: Scalar<'_> = Scalar {
    text: "",
    is_plain: true,
    tag: None,
};

fn parse_with_libyaml(input: Input<'_>, builder: &mut Builder) -> Result<(), ParseError> {
    use libyaml_safer::{EventData, Parser, ScalarStyle};

    // Add a final newline if it is missing, as kubectl does.
    let text = [input.text, if input.text.ends_with('\n') { "" } else { "\n" }].concat();
    let mut bytes = text.as_bytes();
    let mut parser = Parser::new();
    parser.set_input_string(&mut bytes);
    let mut anchors: BTreeMap<String, usize> = BTreeMap::new();
    let mut document_count = 0;
    for (index, event) in parser.enumerate() {
        let event = event.map_err(|error| ParseError::syntax((0, 0), error.problem()))?;
        let position = (event.start_mark.line + 1, event.start_mark.column + 1);
        let mut define_anchor = |name: Option<String>| {
            name.map_or(0, |name| {
                anchors.insert(name, index);
                index
            })
        };
        match event.data {
            EventData::Scalar {
                anchor,
                tag,
                value,
                style,
                ..
            } => {
                let scalar = Scalar {
                    text: &input.restore_redactions(&value),
                    is_plain: style == ScalarStyle::Plain,
                    tag: tag.as_deref(),
                };
                builder.add_scalar(position, define_anchor(anchor), scalar)?;
            }
            EventData::SequenceStart { anchor, .. } => {
                builder.open_collection(position, define_anchor(anchor), false)?
            }
            EventData::MappingStart { anchor, .. } => {
                builder.open_collection(position, define_anchor(anchor), true)?
            }
            EventData::SequenceEnd | EventData::MappingEnd => builder.close_collection()?,
            EventData::Alias { anchor } => {
                builder.add_alias(position, anchors.get(&anchor).copied().unwrap_or(0))?
            }
            EventData::DocumentStart { .. } if document_count > 0 => {
                return Err(ParseError::syntax(position, MULTIPLE_DOCUMENTS_MESSAGE));
            }
            EventData::DocumentStart { .. } => document_count += 1,
            EventData::StreamEnd if document_count == 0 => builder.add_scalar(position, 0, EMPTY_SCALAR)?,
            EventData::StreamStart { .. } | EventData::StreamEnd | EventData::DocumentEnd { .. } => {}
        }
    }
    Ok(())
}
