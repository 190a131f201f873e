//! Runs the two parsers.
//!
//! granit-parser implements YAML 1.2, the format of scenario files. kubectl uses a port of libyaml, which also accepts
//! some text that YAML 1.2 forbids, such as `[cat, -]`. libyaml is therefore tried if granit-parser reports a syntax
//! error.

use crate::builder::{Builder, Cause, Invalid, Position};
use crate::event::Fault;
use crate::request::Request;
use crate::scalar::Scalar;
use std::borrow::Cow;
use std::collections::BTreeMap;

const SECOND_DOCUMENT: &str = "expected a single document";

/// The marker with which support bundles redact addresses. It is not quoted, so a parser reads it as an alias.
const REDACTED: &str = "***HIDDEN***";
/// A plain scalar of the same length, which replaces [`REDACTED`] during parsing.
const PLACEHOLDER: &str = "___HIDDEN___";

/// Converts one YAML document to events, to be read with [`crate::Events`]. If the document is invalid, the last event
/// is a fault.
pub fn events(text: &str, request: Request) -> Vec<u8> {
    let redacted = text.contains(REDACTED);
    let input = Input {
        text: &if redacted {
            Cow::Owned(text.replace(REDACTED, PLACEHOLDER))
        } else {
            Cow::Borrowed(text)
        },
        redacted,
    };
    let mut builder = Builder::new(request, text.len());
    let outcome = granit(input, &mut builder);
    if let Err(Invalid {
        cause: Cause::Syntax(_),
        ..
    }) = outcome
        && !has_comma_after_tag(text)
    {
        let mut second = Builder::new(request, text.len());
        match libyaml(input, &mut second) {
            Err(Invalid {
                cause: Cause::Syntax(_),
                ..
            }) => {}
            outcome => return second.finish(outcome),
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
    redacted: bool,
}

impl Input<'_> {
    fn restore(self, scalar: &str) -> Cow<'_, str> {
        if self.redacted {
            Cow::Owned(scalar.replace(PLACEHOLDER, REDACTED))
        } else {
            Cow::Borrowed(scalar)
        }
    }
}

fn granit(input: Input<'_>, builder: &mut Builder) -> Result<(), Invalid> {
    use granit_parser::{ErrorKind, Event, Marker, Options, Parser, ScalarStyle};

    let position = |marker: &Marker| -> Position { (marker.line() as u64, marker.col() as u64 + 1) };
    let mut options = Options::default();
    options.set_emit_comments(false);
    let mut documents = 0;
    for event in Parser::new_from_str_with_options(input.text, options) {
        let (event, span) = event.map_err(|error| Invalid {
            at: position(error.marker()),
            cause: match error.kind() {
                ErrorKind::RecursionLimitExceeded => Cause::Bound(Fault::Depth),
                _ => Cause::Syntax(error.info().into()),
            },
        })?;
        let at = position(&span.start);
        match event {
            Event::Scalar(text, style, anchor, tag) => {
                let tag = tag.map(|tag| [tag.handle(), tag.suffix()].concat());
                let scalar = Scalar {
                    text: &input.restore(&text),
                    plain: style == ScalarStyle::Plain,
                    tag: tag.as_deref(),
                };
                builder.scalar(at, anchor, scalar)?;
            }
            Event::Alias(anchor) => builder.alias(at, anchor)?,
            Event::SequenceStart(_, anchor, _) => builder.open(at, anchor, false)?,
            Event::MappingStart(_, anchor, _) => builder.open(at, anchor, true)?,
            Event::SequenceEnd | Event::MappingEnd => builder.close()?,
            Event::DocumentStart(..) if documents > 0 => return Err(Invalid::syntax(at, SECOND_DOCUMENT)),
            Event::DocumentStart(..) => documents += 1,
            Event::StreamEnd if documents == 0 => builder.scalar(at, 0, EMPTY)?,
            _ => {}
        }
    }
    Ok(())
}

const EMPTY: Scalar<'_> = Scalar {
    text: "",
    plain: true,
    tag: None,
};

fn libyaml(input: Input<'_>, builder: &mut Builder) -> Result<(), Invalid> {
    use libyaml_safer::{EventData, Parser, ScalarStyle};

    // Add a final newline if it is missing, as kubectl does.
    let text = [input.text, if input.text.ends_with('\n') { "" } else { "\n" }].concat();
    let mut bytes = text.as_bytes();
    let mut parser = Parser::new();
    parser.set_input_string(&mut bytes);
    let mut anchors: BTreeMap<String, usize> = BTreeMap::new();
    let mut documents = 0;
    for (index, event) in parser.enumerate() {
        let event = event.map_err(|error| Invalid::syntax((0, 0), error.problem()))?;
        let at = (event.start_mark.line + 1, event.start_mark.column + 1);
        let mut define = |name: Option<String>| {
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
                    text: &input.restore(&value),
                    plain: style == ScalarStyle::Plain,
                    tag: tag.as_deref(),
                };
                builder.scalar(at, define(anchor), scalar)?;
            }
            EventData::SequenceStart { anchor, .. } => builder.open(at, define(anchor), false)?,
            EventData::MappingStart { anchor, .. } => builder.open(at, define(anchor), true)?,
            EventData::SequenceEnd | EventData::MappingEnd => builder.close()?,
            EventData::Alias { anchor } => builder.alias(at, anchors.get(&anchor).copied().unwrap_or(0))?,
            EventData::DocumentStart { .. } if documents > 0 => {
                return Err(Invalid::syntax(at, SECOND_DOCUMENT));
            }
            EventData::DocumentStart { .. } => documents += 1,
            EventData::StreamEnd if documents == 0 => builder.scalar(at, 0, EMPTY)?,
            EventData::StreamStart { .. } | EventData::StreamEnd | EventData::DocumentEnd { .. } => {}
        }
    }
    Ok(())
}
