//! Detects how a file is packed, from its first bytes.

use super::buffer::Buffer;
use super::encoding::Utf16;
use super::gzip::Gzip;
use super::source::FileSkipReason;
use super::tar::{self, Tar};
use super::zip::Zip;
use crate::error::Problem;
use crate::limits::Limits;

/// About how many bytes one step unpacks.
pub(super) const CHUNK_BYTES: usize = 256 << 10;

/// Decompresses a file, converts it to UTF-8, or extracts the files of an archive.
#[derive(Debug)]
pub(super) enum Unpacker {
    Gzip(Gzip),
    Utf16(Utf16),
    Tar(Tar),
    Zip(Box<Zip>),
}

/// The result of one step.
#[derive(PartialEq, Eq, Debug)]
pub(super) enum UnpackStep {
    /// Another step is needed.
    More,
    /// A file of an archive begins. The following steps write the file's content to their output buffer, and then close
    /// the buffer.
    File {
        name: String,
        size: u64,
    },
    /// An entry of an archive is not read.
    Skipped {
        name: String,
        reason: FileSkipReason,
    },
    End,
}

impl Unpacker {
    /// How many bytes [`Self::detect`] needs.
    pub(super) const DETECTION_BYTES: usize = tar::BLOCK_BYTES;

    /// The unpacker for a file that starts with `bytes`, or `None` for UTF-8 text.
    pub(super) fn detect(bytes: &[u8]) -> Result<Option<Self>, Problem> {
        const UNSUPPORTED: [&[u8]; 5] = [
            b"BZh",
            b"\xfd7zXZ\0",
            b"\x28\xb5\x2f\xfd",
            b"7z\xbc\xaf\x27\x1c",
            b"Rar!\x1a\x07",
        ];
        Ok(if bytes.starts_with(b"\x1f\x8b") {
            Some(Unpacker::Gzip(Gzip::default()))
        } else if tar::is_header(bytes) {
            Some(Unpacker::Tar(Tar::default()))
        } else if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06") {
            Some(Unpacker::Zip(Box::default()))
        } else if UNSUPPORTED.iter().any(|magic| bytes.starts_with(magic)) {
            // The compression format is not supported.
            return Err(Problem::Compressed);
        } else {
            Utf16::for_start(bytes).map(Unpacker::Utf16)
        })
    }

    /// Whether the input contains named files. Otherwise the output is the same file, decompressed or converted to
    /// UTF-8.
    pub(super) fn is_archive(&self) -> bool {
        matches!(self, Unpacker::Tar(_) | Unpacker::Zip(_))
    }

    pub(super) fn step(
        &mut self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
        limits: &Limits,
    ) -> Result<UnpackStep, Problem> {
        match self {
            Unpacker::Gzip(gzip) => gzip.step(input, output),
            Unpacker::Utf16(utf16) => utf16.step(input, output),
            Unpacker::Tar(tar) => tar.step(input, output),
            Unpacker::Zip(zip) => zip.step(input, output, limits),
        }
    }
}

/// Whether a file in a folder may contain objects, judging by its name.
pub fn is_dump_file(name: &str) -> bool {
    has_extension(name, &[".yaml", ".yml", ".json", ".jsonl", ".ndjson", ".dot"])
}

/// Like [`is_dump_file`], for an archive entry. Nested archives are read too, because CI systems wrap their artifacts.
pub(super) fn should_read_entry(name: &str) -> bool {
    is_dump_file(name) || has_extension(name, &[".tar", ".tgz", ".zip"])
}

fn has_extension(name: &str, extensions: &[&str]) -> bool {
    let name = name
        .rsplit(['/', '\\'])
        .next()
        .unwrap_or(name)
        .to_ascii_lowercase();
    let name = name.strip_suffix(".gz").unwrap_or(&name);
    // Skip `._NAME`, in which macOS stores the attributes of the file `NAME`.
    !name.starts_with("._") && extensions.iter().any(|extension| name.ends_with(extension))
}
