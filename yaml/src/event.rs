//! The events and their binary encoding.

/// One event of a YAML document. Events are in document order, with aliases and merge keys expanded.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Event<'a> {
    /// `null`, `~` or an empty value.
    Null,
    /// A YAML 1.1 boolean, such as `true` or `yes`.
    Bool(bool),
    /// An integer without a minus sign.
    Unsigned(u64),
    /// An integer with a minus sign.
    Signed(i64),
    /// Any other finite number.
    Float(f64),
    /// A string.
    Text(&'a str),
    /// An unquoted `.inf`, `-.inf` or `.nan`. JSON cannot represent it, and it is not accepted as a string.
    Unquoted(&'a str),
    /// The source text of the number in the next event. A consumer that requires a string may use this text instead.
    Spelled(&'a str),
    /// The start of a list. Its elements follow, then [`Event::Close`].
    List,
    /// The start of a mapping. Its keys and values follow alternately, then [`Event::Close`].
    Mapping,
    /// The end of the innermost list or mapping.
    Close,
    /// The end of the document.
    End,
    /// An error, which ends the document.
    Fault {
        /// The line, from 1, or 0 if it is unknown.
        line: u64,
        /// The column, from 1, or 0 if it is unknown.
        column: u64,
        /// The cause of the error.
        fault: Fault<'a>,
    },
}

/// The reason why a document cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault<'a> {
    /// The document exceeds [`crate::Bounds::depth`].
    Depth,
    /// The document exceeds [`crate::Bounds::aliases`].
    Aliases,
    /// The document exceeds [`crate::Bounds::expansion`].
    Expansion,
    /// A number was found where a string is required.
    Number,
    /// A boolean or null was found where a string is required.
    Word,
    /// The document ends unexpectedly.
    Truncated,
    /// Any other error, with the parser's message.
    Syntax(&'a str),
}

/// The bytes are not a valid encoding of events.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DecodeError;

// The first byte of each encoded event. The codes from `DEPTH` to `SYNTAX` are the kinds of `Fault`.
const NULL: u8 = 0;
const FALSE: u8 = 1;
const TRUE: u8 = 2;
const UNSIGNED: u8 = 3;
const SIGNED: u8 = 4;
const FLOAT: u8 = 5;
const TEXT: u8 = 6;
const NON_FINITE: u8 = 7;
const NUMBER_SOURCE_TEXT: u8 = 8;
const LIST: u8 = 9;
const MAPPING: u8 = 10;
const CLOSE: u8 = 11;
const END: u8 = 12;
const DEPTH: u8 = 13;
const ALIASES: u8 = 14;
const EXPANSION: u8 = 15;
const UNEXPECTED_NUMBER: u8 = 16;
const UNEXPECTED_BOOL_OR_NULL: u8 = 17;
const TRUNCATED: u8 = 18;
const SYNTAX: u8 = 19;

/// Decodes a byte stream of events.
#[derive(Clone, Debug)]
pub struct Events<'a> {
    rest: &'a [u8],
}

impl<'a> Events<'a> {
    pub fn new(bytes: &'a [u8]) -> Self {
        Events { rest: bytes }
    }

    /// Decodes the next event. Do not call this after [`Event::End`] or [`Event::Fault`].
    ///
    /// # Errors
    ///
    /// Fails if the bytes end early or do not encode an event.
    #[inline]
    pub fn read(&mut self) -> Result<Event<'a>, DecodeError> {
        let code = self.read_byte()?;
        Ok(match code {
            NULL => Event::Null,
            FALSE | TRUE => Event::Bool(code == TRUE),
            UNSIGNED => Event::Unsigned(self.read_number()?),
            SIGNED => Event::Signed(self.read_number()?.cast_signed()),
            FLOAT => Event::Float(f64::from_bits(self.read_number()?)),
            TEXT => Event::Text(self.read_text()?),
            NON_FINITE => Event::Unquoted(self.read_text()?),
            NUMBER_SOURCE_TEXT => Event::Spelled(self.read_text()?),
            LIST => Event::List,
            MAPPING => Event::Mapping,
            CLOSE => Event::Close,
            END => Event::End,
            DEPTH..=SYNTAX => Event::Fault {
                line: self.read_number()?,
                column: self.read_number()?,
                fault: match code {
                    DEPTH => Fault::Depth,
                    ALIASES => Fault::Aliases,
                    EXPANSION => Fault::Expansion,
                    UNEXPECTED_NUMBER => Fault::Number,
                    UNEXPECTED_BOOL_OR_NULL => Fault::Word,
                    TRUNCATED => Fault::Truncated,
                    _ => Fault::Syntax(self.read_text()?),
                },
            },
            _ => return Err(DecodeError),
        })
    }

    /// The line and name of each key that repeats an earlier key of its mapping. Call it after [`Event::End`].
    pub fn duplicate_keys(mut self) -> impl Iterator<Item = (u64, &'a str)> {
        std::iter::from_fn(move || match self.read() {
            Ok(Event::Fault {
                line,
                fault: Fault::Syntax(key),
                ..
            }) => Some((line, key)),
            _ => None,
        })
    }

    /// The bytes that have not been read.
    #[cfg(feature = "parser")]
    pub(crate) fn rest(&self) -> &'a [u8] {
        self.rest
    }

    #[inline]
    fn read_byte(&mut self) -> Result<u8, DecodeError> {
        let (&first, rest) = self.rest.split_first().ok_or(DecodeError)?;
        self.rest = rest;
        Ok(first)
    }

    /// Decodes an unsigned LEB128 integer.
    #[inline]
    fn read_number(&mut self) -> Result<u64, DecodeError> {
        let mut number = 0;
        for shift in (0..u64::BITS).step_by(7) {
            let byte = self.read_byte()?;
            let bits = u64::from(byte & 0x7f);
            if bits << shift >> shift != bits {
                return Err(DecodeError);
            }
            number |= bits << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(DecodeError)
    }

    #[inline]
    fn read_text(&mut self) -> Result<&'a str, DecodeError> {
        let length = usize::try_from(self.read_number()?).map_err(|_| DecodeError)?;
        let (text, rest) = self.rest.split_at_checked(length).ok_or(DecodeError)?;
        self.rest = rest;
        std::str::from_utf8(text).map_err(|_| DecodeError)
    }
}

/// Appends the encoding of an event.
#[cfg(feature = "parser")]
pub(crate) fn write_event(out: &mut Vec<u8>, event: Event<'_>) {
    match event {
        Event::Null => out.push(NULL),
        Event::Bool(value) => out.push(if value { TRUE } else { FALSE }),
        Event::Unsigned(value) => write_code_and_number(out, UNSIGNED, value),
        Event::Signed(value) => write_code_and_number(out, SIGNED, value.cast_unsigned()),
        Event::Float(value) => write_code_and_number(out, FLOAT, value.to_bits()),
        Event::Text(text) => write_code_and_text(out, TEXT, text),
        Event::Unquoted(text) => write_code_and_text(out, NON_FINITE, text),
        Event::Spelled(text) => write_code_and_text(out, NUMBER_SOURCE_TEXT, text),
        Event::List => out.push(LIST),
        Event::Mapping => out.push(MAPPING),
        Event::Close => out.push(CLOSE),
        Event::End => out.push(END),
        Event::Fault { line, column, fault } => {
            let code = match fault {
                Fault::Depth => DEPTH,
                Fault::Aliases => ALIASES,
                Fault::Expansion => EXPANSION,
                Fault::Number => UNEXPECTED_NUMBER,
                Fault::Word => UNEXPECTED_BOOL_OR_NULL,
                Fault::Truncated => TRUNCATED,
                Fault::Syntax(_) => SYNTAX,
            };
            write_code_and_number(out, code, line);
            push_number(out, column);
            if let Fault::Syntax(message) = fault {
                push_text(out, message);
            }
        }
    }
}

#[cfg(feature = "parser")]
fn write_code_and_number(out: &mut Vec<u8>, code: u8, number: u64) {
    out.push(code);
    push_number(out, number);
}

#[cfg(feature = "parser")]
fn write_code_and_text(out: &mut Vec<u8>, code: u8, text: &str) {
    out.push(code);
    push_text(out, text);
}

#[cfg(feature = "parser")]
#[inline]
fn push_text(out: &mut Vec<u8>, text: &str) {
    push_number(out, text.len() as u64);
    out.extend_from_slice(text.as_bytes());
}

#[cfg(feature = "parser")]
#[inline]
fn push_number(out: &mut Vec<u8>, mut number: u64) {
    while number >= 0x80 {
        out.push(number.to_le_bytes()[0] | 0x80);
        number >>= 7;
    }
    out.push(number.to_le_bytes()[0]);
}

#[cfg(all(test, feature = "parser"))]
mod tests {
    use super::*;

    const ALL_EVENTS: [Event<'static>; 26] = [
        Event::Null,
        Event::Bool(true),
        Event::Bool(false),
        Event::Unsigned(0),
        Event::Unsigned(127),
        Event::Unsigned(128),
        Event::Unsigned(u64::MAX),
        Event::Signed(-1),
        Event::Signed(i64::MIN),
        Event::Float(-0.0),
        Event::Float(1.5e300),
        Event::Text(""),
        Event::Text("a\nö"),
        Event::Unquoted("0X1F"),
        Event::Spelled("0_10"),
        Event::List,
        Event::Mapping,
        Event::Close,
        Event::End,
        fault(Fault::Depth),
        fault(Fault::Aliases),
        fault(Fault::Expansion),
        fault(Fault::Number),
        fault(Fault::Word),
        fault(Fault::Truncated),
        fault(Fault::Syntax("it is not closed")),
    ];

    const fn fault(fault: Fault<'_>) -> Event<'_> {
        Event::Fault {
            line: 300,
            column: 0,
            fault,
        }
    }

    #[test]
    fn events_round_trip() {
        let mut bytes = Vec::new();
        ALL_EVENTS
            .iter()
            .for_each(|event| write_event(&mut bytes, *event));
        let mut events = Events::new(&bytes);
        for event in ALL_EVENTS {
            assert_eq!(events.read(), Ok(event));
        }
        assert_eq!(events.read(), Err(DecodeError));
    }

    #[test]
    fn truncated_or_corrupted_bytes_never_panic() {
        for event in ALL_EVENTS {
            let mut bytes = Vec::new();
            write_event(&mut bytes, event);
            for end in 0..bytes.len() {
                assert_eq!(Events::new(&bytes[..end]).read(), Err(DecodeError), "{event:?}");
            }
            for index in 0..bytes.len() {
                for byte in 0..=255 {
                    let mut changed = bytes.clone();
                    changed[index] = byte;
                    let mut events = Events::new(&changed);
                    while events.read().is_ok() {}
                }
            }
        }
        for bytes in [
            &[20][..],
            &[TEXT, 1, 0xff],
            &[TEXT, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1],
            &[UNSIGNED, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2],
            &[
                UNSIGNED, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0,
            ],
        ] {
            assert_eq!(Events::new(bytes).read(), Err(DecodeError), "{bytes:?}");
        }
    }
}
