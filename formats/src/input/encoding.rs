//! Turns bytes into text. A file is UTF-8, unless it starts with the byte order mark of UTF-16, as the files that
//! PowerShell's `>` writes do.
//!
//! `encoding_rs` reads the mark, and the standard library decodes. A `Decoder` of `encoding_rs` would add the tables of
//! all legacy encodings, about 130 kB after gzip, to each WebAssembly module.

use super::Source;
use super::buffer::Buffer;
use super::unpack::{CHUNK_BYTES, UnpackStep};
use crate::error::{LoadError, Problem};
use encoding_rs::{Encoding, UTF_8, UTF_16BE};
use std::borrow::Cow;

impl<'a> Source<'a> {
    /// The file's text, without a byte order mark.
    ///
    /// # Errors
    ///
    /// Returns [`Problem::NotText`] if the bytes cannot be decoded, or if they include a zero, which no text has.
    pub fn text(self) -> Result<Cow<'a, str>, LoadError> {
        let (encoding, mark_length) = Encoding::for_bom(self.bytes).unwrap_or((UTF_8, 0));
        let bytes = &self.bytes[mark_length..];
        let text = match Utf16::of(encoding) {
            Some(utf16) => utf16.decode(bytes).map(Cow::Owned),
            None => str::from_utf8(bytes).ok().map(Cow::Borrowed),
        };
        text.filter(|text| !text.contains('\0'))
            .ok_or_else(|| super::source_error(self.name, Problem::NotText))
    }
}

/// UTF-16 in one byte order, given as the function that reads a code unit.
#[derive(Debug)]
pub(super) struct Utf16(fn([u8; 2]) -> u16);

impl Utf16 {
    /// The converter for text that starts with `bytes`, or `None` for UTF-8, which the parsers read as it is.
    pub(super) fn for_start(bytes: &[u8]) -> Option<Self> {
        Self::of(Encoding::for_bom(bytes)?.0)
    }

    fn of(encoding: &Encoding) -> Option<Self> {
        let read_unit = if encoding == UTF_16BE {
            u16::from_be_bytes
        } else {
            u16::from_le_bytes
        };
        (encoding != UTF_8).then_some(Utf16(read_unit))
    }

    fn decode(&self, bytes: &[u8]) -> Option<String> {
        let (units, []) = bytes.as_chunks() else {
            return None;
        };
        char::decode_utf16(units.iter().copied().map(self.0))
            .map(Result::ok)
            .collect()
    }

    /// Converts the next chunk of `input`, and appends it to `output`. The byte order mark becomes that of UTF-8.
    pub(super) fn step(
        &self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
    ) -> Result<UnpackStep, Problem> {
        if !input.ensure_available(4) {
            return Ok(UnpackStep::More);
        }
        let mut chunk = &input.unread()[..input.unread().len().min(CHUNK_BYTES)];
        let is_end = chunk.len() < 4;
        if !is_end {
            // Half of a code unit, or the first unit of a surrogate pair, waits for the next chunk.
            let units = chunk.as_chunks().0;
            let is_split = (0xd800..0xdc00).contains(&self.0(units[units.len() - 1]));
            chunk = units[..units.len() - usize::from(is_split)].as_flattened();
        }
        output.append(self.decode(chunk).ok_or(Problem::NotText)?.as_bytes());
        input.consume(chunk.len());
        Ok(if is_end { UnpackStep::End } else { UnpackStep::More })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "{}ä😀😀b";

    fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to_bytes).collect()
    }

    fn decode(bytes: &[u8]) -> Result<String, Problem> {
        let text = Source { name: "a", bytes }.text();
        text.map(Cow::into_owned).map_err(|error| error.problem)
    }

    /// Converts `bytes`, which arrive one at a time.
    fn convert(bytes: &[u8]) -> Result<String, Problem> {
        let converter = Utf16::for_start(bytes).expect("the input is UTF-16");
        let (mut input, mut output) = (Buffer::default(), Buffer::default());
        for byte in bytes {
            input.append(&[*byte]);
            converter.step(&mut input, &mut output)?;
        }
        input.close();
        while converter.step(&mut input, &mut output)? != UnpackStep::End {}
        Ok(String::from_utf8(output.unread().to_vec()).unwrap())
    }

    #[test]
    fn a_byte_order_mark_selects_the_encoding() {
        let marked = format!("\u{feff}{TEXT}");
        assert_eq!(decode(marked.as_bytes()).as_deref(), Ok(TEXT));
        for bytes in [u16::to_le_bytes, u16::to_be_bytes].map(|order| utf16(&marked, order)) {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
            assert_eq!(convert(&bytes).as_ref(), Ok(&marked));
        }
    }

    #[test]
    fn undecodable_bytes_are_not_text() {
        for bytes in [&b"\xff\xfe{"[..], b"\xff\xfe{\0\0\xd8"] {
            assert_eq!(convert(bytes), Err(Problem::NotText), "{bytes:?}");
        }
        for bytes in [&b"\xff\xfe{"[..], b"caf\xe9", b"{\0}\0", b"\xff\xfe\0\0{\0\0\0"] {
            assert_eq!(decode(bytes), Err(Problem::NotText), "{bytes:?}");
        }
    }
}
