//! Turns bytes into text. A file is UTF-8, unless it starts with the byte order mark of UTF-16, as the files that
//! PowerShell's `>` writes do.

use super::Source;
use super::buffer::Buffer;
use super::unpack::{CHUNK_BYTES, UnpackStep};
use crate::error::{LoadError, Problem};
use encoding_rs::{Decoder, DecoderResult, Encoding, UTF_8};
use std::borrow::Cow;

impl<'a> Source<'a> {
    /// The file's text, without a byte order mark.
    ///
    /// # Errors
    ///
    /// Returns [`Problem::NotText`] if the bytes cannot be decoded, or if they include a zero, which no text has.
    pub fn text(self) -> Result<Cow<'a, str>, LoadError> {
        let (text, _, has_errors) = UTF_8.decode(self.bytes);
        if has_errors || text.contains('\0') {
            return Err(super::source_error(self.name, Problem::NotText));
        }
        Ok(text)
    }
}

/// Converts UTF-16 that arrives in chunks.
#[derive(Debug)]
pub(super) struct Utf16(Decoder);

impl Utf16 {
    /// The converter for text that starts with `bytes`, or `None` for UTF-8, which the parsers read as it is.
    pub(super) fn for_start(bytes: &[u8]) -> Option<Self> {
        let (encoding, _) = Encoding::for_bom(bytes)?;
        (encoding != UTF_8).then(|| Utf16(encoding.new_decoder()))
    }

    /// Converts the next chunk of `input`, and appends it to `output`.
    pub(super) fn step(
        &mut self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
    ) -> Result<UnpackStep, Problem> {
        if !input.ensure_available(1) {
            return Ok(UnpackStep::More);
        }
        let chunk = &input.unread()[..input.unread().len().min(CHUNK_BYTES)];
        let is_end = chunk.is_empty();
        let mut text = String::with_capacity(2 * chunk.len() + 8);
        let (result, length) = self
            .0
            .decode_to_string_without_replacement(chunk, &mut text, is_end);
        input.consume(length);
        output.append(text.as_bytes());
        match result {
            DecoderResult::Malformed(..) => Err(Problem::NotText),
            _ if is_end => Ok(UnpackStep::End),
            _ => Ok(UnpackStep::More),
        }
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
        let mut converter = Utf16::for_start(bytes).expect("the input is UTF-16");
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
            assert_eq!(convert(&bytes).as_deref(), Ok(TEXT));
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
