//! Compact JSON output for reports, and decimal number parsing.

use serde::Serialize;
use serde_json::ser::{Formatter, Serializer};
use std::collections::BTreeMap;
use std::io::{self, Write};

/// Serializes `value` on one line.
pub(crate) fn to_json<T: Serialize + ?Sized>(value: &T) -> String {
    let mut json = Vec::new();
    value
        .serialize(&mut Serializer::with_formatter(&mut json, ReportFormatter))
        .expect("reports have only string keys");
    String::from_utf8(json).expect("serde_json writes UTF-8")
}

/// Like [`to_json`], but passes the output to `on_chunk` in chunks. Returns the last chunk, which is never empty.
pub(crate) fn to_json_chunks(value: &impl Serialize, on_chunk: &mut dyn FnMut(&str)) -> String {
    let mut chunks = ChunkWriter {
        pending: Vec::new(),
        on_chunk,
    };
    value
        .serialize(&mut Serializer::with_formatter(&mut chunks, ReportFormatter))
        .expect("reports have only string keys");
    String::from_utf8(chunks.pending).expect("serde_json writes UTF-8")
}

/// A chunk is flushed once it reaches this size.
const CHUNK_BYTES: usize = 1 << 16;

struct ChunkWriter<'a> {
    pending: Vec<u8>,
    on_chunk: &'a mut dyn FnMut(&str),
}

impl Write for ChunkWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_all(bytes).map(|()| bytes.len())
    }

    fn write_all(&mut self, bytes: &[u8]) -> io::Result<()> {
        if self.pending.len() >= CHUNK_BYTES {
            self.flush()?;
        }
        // Most writes are punctuation, and copying a slice is slow in WebAssembly.
        match *bytes {
            [byte] => self.pending.push(byte),
            _ => self.pending.extend_from_slice(bytes),
        }
        Ok(())
    }

    fn flush(&mut self) -> io::Result<()> {
        (self.on_chunk)(str::from_utf8(&self.pending).expect("serde_json writes whole characters"));
        self.pending.clear();
        Ok(())
    }
}

/// Formats floats as `{:?}` does: reports contain `1e16` and `1e-5` where serde_json's default is `1e+16` and `0.00001`.
struct ReportFormatter;

impl Formatter for ReportFormatter {
    fn write_f32<W: Write + ?Sized>(&mut self, writer: &mut W, value: f32) -> io::Result<()> {
        write!(writer, "{value:?}")
    }

    fn write_f64<W: Write + ?Sized>(&mut self, writer: &mut W, value: f64) -> io::Result<()> {
        write!(writer, "{value:?}")
    }
}

/// Parses a decimal number, which may start with `+` or `.`. It uses the JSON parser, because the standard library's
/// float parser would add a 10 kB table to the binary.
pub(crate) fn parse_decimal(text: &str) -> Option<f64> {
    let digits = text.strip_prefix('+').unwrap_or(text);
    let digits = match digits.strip_prefix('.') {
        Some(fraction) => format!("0.{fraction}"),
        None => digits.to_owned(),
    };
    serde_json::from_slice(digits.as_bytes()).ok()
}

/// Serializes a map as a JSON object, in key order.
pub(crate) fn serialize_sorted_map<K: Serialize, V: Serialize, S: serde::Serializer>(
    map: &BTreeMap<K, V>,
    output: S,
) -> Result<S::Ok, S::Error> {
    output.collect_map(map)
}

#[cfg(test)]
mod tests {
    use super::{parse_decimal, to_json, to_json_chunks};

    #[test]
    fn numbers_are_read_in_decimal() {
        for (text, number) in [
            ("0.55", 0.55),
            ("+3", 3.0),
            (".5", 0.5),
            ("-1e3", -1000.0),
            ("20", 20.0),
        ] {
            assert_eq!(parse_decimal(text), Some(number), "{text}");
        }
        for text in ["", "NaN", "inf", "0x10", "1 2", "1.", "++1", "ten"] {
            assert_eq!(parse_decimal(text), None, "{text}");
        }
    }

    #[test]
    fn chunks_add_up_to_the_document() {
        let value = vec!["命名空间\n"; 20_000];
        let mut chunks = Vec::new();
        let last = to_json_chunks(&value, &mut |chunk| chunks.push(chunk.to_owned()));
        assert_eq!(chunks.len(), 5);
        assert_eq!(chunks.concat() + &last, to_json(&value));
    }

    #[test]
    fn float_formatting_is_stable() {
        assert_eq!(
            to_json(&[100.0, 0.001, 1e-5, 1e16, -0.0, f64::NAN]),
            "[100.0,0.001,1e-5,1e16,-0.0,null]"
        );
        assert_eq!(to_json(&[0.1, 1e16, f32::INFINITY]), "[0.1,1e16,null]");
    }
}
