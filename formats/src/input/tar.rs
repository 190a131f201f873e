//! Tar archives: POSIX ustar with pax records, and GNU's long names.

use super::buffer::Buffer;
use super::source::FileSkipReason;
use super::unpack::{CHUNK_BYTES, UnpackStep, should_read_entry};
use crate::error::Problem;
use tar::EntryType;

/// The size limit of a metadata entry, which holds a long name or pax records for the entry after it.
const MAX_METADATA_BYTES: u64 = 1 << 16;

/// Extracts the files of a tar archive in order.
#[derive(Debug, Default)]
pub(super) struct Tar {
    /// How many bytes of the current entry remain to be copied, and how many to skip after them.
    bytes_to_copy: Option<u64>,
    bytes_to_skip: u64,
    /// The header of a metadata entry whose content is read next.
    pending_metadata: Option<Header>,
    /// The name and size that a metadata entry gives to the next entry.
    next_name: Option<String>,
    next_size: Option<u64>,
    ended: bool,
}

impl Tar {
    /// Whether the archive's end marker was found.
    pub(super) fn has_ended(&self) -> bool {
        self.ended
    }

    pub(super) fn step(
        &mut self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
    ) -> Result<UnpackStep, Problem> {
        let in_content = self.bytes_to_copy.is_some() || self.bytes_to_skip > 0;
        let needed_bytes = match &self.pending_metadata {
            _ if in_content || self.ended => 1,
            Some(header) => header.size as usize,
            None => BLOCK_BYTES,
        };
        if self.bytes_to_copy == Some(0) {
            output.close();
            self.bytes_to_copy = None;
            return Ok(UnpackStep::More);
        }
        if !input.ensure_available(needed_bytes) {
            return Ok(UnpackStep::More);
        }
        let bytes = input.unread();
        if bytes.is_empty() && !in_content && self.pending_metadata.is_none() {
            return Ok(UnpackStep::End);
        }
        if bytes.len() < needed_bytes {
            return Err(Problem::Damaged);
        }
        let available = bytes.len().min(CHUNK_BYTES) as u64;
        let consumed = if let Some(remaining) = &mut self.bytes_to_copy {
            let count = available.min(*remaining);
            output.append(&bytes[..count as usize]);
            *remaining -= count;
            count
        } else if self.bytes_to_skip > 0 {
            let count = available.min(self.bytes_to_skip);
            self.bytes_to_skip -= count;
            count
        } else if self.ended {
            // Consume the bytes after the end marker, so that the checksum of an enclosing gzip file is verified.
            available
        } else if let Some(header) = self.pending_metadata.take() {
            let (name, size) = match header.kind {
                EntryKind::LongName => (Some(nul_terminated_string(&bytes[..needed_bytes])), None),
                _ => parse_pax_records(&bytes[..needed_bytes]),
            };
            (self.next_name, self.next_size) = (name.or(self.next_name.take()), size.or(self.next_size));
            self.bytes_to_skip = padding(header.size);
            header.size
        } else {
            let block = *bytes.first_chunk().ok_or(Problem::Damaged)?;
            input.consume(BLOCK_BYTES);
            return self.read_header(&block);
        };
        input.consume(consumed as usize);
        Ok(UnpackStep::More)
    }

    fn read_header(&mut self, block: &[u8; BLOCK_BYTES]) -> Result<UnpackStep, Problem> {
        if block.iter().all(|&byte| byte == 0) {
            self.ended = true;
            return Ok(UnpackStep::More);
        }
        let mut header = parse_header(block).ok_or(Problem::Damaged)?;
        let is_metadata_entry = matches!(
            header.kind,
            EntryKind::LongName | EntryKind::PaxRecords | EntryKind::Ignored
        );
        if !is_metadata_entry {
            header.name = self.next_name.take().unwrap_or(header.name);
            header.size = self.next_size.take().unwrap_or(header.size);
        }
        let size = header.size;
        // Limiting the size to 2^60 keeps the sums below from overflowing.
        if size > 1 << 60 || is_metadata_entry && size > MAX_METADATA_BYTES {
            return Err(Problem::Damaged);
        }
        let skip_reason = match header.kind {
            EntryKind::LongName | EntryKind::PaxRecords => {
                self.pending_metadata = Some(header);
                return Ok(UnpackStep::More);
            }
            EntryKind::File if should_read_entry(&header.name) => {
                (self.bytes_to_copy, self.bytes_to_skip) = (Some(size), padding(size));
                let name = header.name;
                return Ok(UnpackStep::File { name, size });
            }
            EntryKind::File => Some(FileSkipReason::Name),
            EntryKind::Link => Some(FileSkipReason::Link),
            EntryKind::Special => Some(FileSkipReason::Special),
            EntryKind::Folder | EntryKind::Ignored => None,
        };
        // A link has a size in some archives, but no content.
        if header.kind != EntryKind::Link {
            self.bytes_to_skip = size + padding(size);
        }
        let name = header.name;
        Ok(skip_reason.map_or(UnpackStep::More, |reason| UnpackStep::Skipped { name, reason }))
    }
}

fn padding(size: u64) -> u64 {
    size.next_multiple_of(BLOCK_BYTES as u64) - size
}

/// The size of a header. Contents are padded to a multiple of it.
pub(super) const BLOCK_BYTES: usize = 512;

/// The header of an archive entry.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Header {
    name: String,
    size: u64,
    kind: EntryKind,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EntryKind {
    File,
    Folder,
    Link,
    /// A device, a pipe or a sparse file.
    Special,
    /// Its content is the name of the next entry.
    LongName,
    /// Its content is pax records that apply to the next entry.
    PaxRecords,
    /// A global pax header or a long link name.
    Ignored,
}

/// Whether `block` is a ustar header with a valid checksum.
pub(super) fn is_header(block: &[u8]) -> bool {
    block.get(257..262) == Some(b"ustar")
        && block
            .first_chunk::<BLOCK_BYTES>()
            .is_some_and(|block| parse_header(block).is_some())
}

/// Parses a header. Returns `None` if its checksum or size is invalid.
fn parse_header(block: &[u8; BLOCK_BYTES]) -> Option<Header> {
    let header = tar::Header::from_byte_slice(block);
    let mut expected = header.clone();
    expected.set_cksum();
    if header.cksum().ok()? != expected.cksum().ok()? {
        return None;
    }
    // A blank size field means 0, but the library rejects it.
    let blank_size = header.as_old().size.iter().all(|byte| matches!(byte, 0 | b' '));
    Some(Header {
        name: nul_terminated_string(&header.path_bytes()),
        size: if blank_size { 0 } else { header.entry_size().ok()? },
        kind: match header.entry_type() {
            EntryType::Regular | EntryType::Continuous => EntryKind::File,
            EntryType::Directory => EntryKind::Folder,
            EntryType::Link | EntryType::Symlink => EntryKind::Link,
            EntryType::GNULongName => EntryKind::LongName,
            EntryType::XHeader => EntryKind::PaxRecords,
            EntryType::XGlobalHeader | EntryType::GNULongLink => EntryKind::Ignored,
            _ => EntryKind::Special,
        },
    })
}

/// Extracts `path` and `size` from pax records. Each is `LENGTH KEY=VALUE\n`, where `LENGTH` covers the whole record.
///
/// `tar::PaxExtensions` splits at newlines, so it misreads values that contain them, such as binary extended
/// attributes.
fn parse_pax_records(mut bytes: &[u8]) -> (Option<String>, Option<u64>) {
    let (mut path, mut size) = (None, None);
    while let Some(space) = bytes.iter().position(|&byte| byte == b' ') {
        let length = std::str::from_utf8(&bytes[..space])
            .ok()
            .and_then(|text| text.parse::<usize>().ok());
        let Some(record) = length.and_then(|length| bytes.get(space + 1..length)) else {
            break;
        };
        bytes = &bytes[space + 1 + record.len()..];
        let record = record.strip_suffix(b"\n").unwrap_or(record);
        if let Some(value) = record.strip_prefix(b"path=") {
            path = Some(String::from_utf8_lossy(value).into_owned());
        } else if let Some(value) = record.strip_prefix(b"size=") {
            size = std::str::from_utf8(value).ok().and_then(|text| text.parse().ok());
        }
    }
    (path, size)
}

/// Reads a string that ends at a NUL byte or at the end of `field`.
fn nul_terminated_string(field: &[u8]) -> String {
    let end = field.iter().position(|&byte| byte == 0).unwrap_or(field.len());
    String::from_utf8_lossy(&field[..end]).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsing_stops_at_the_first_invalid_record() {
        assert_eq!(
            parse_pax_records(b"27 path=namespaces/a/b.yaml\n12 size=123\n"),
            (Some("namespaces/a/b.yaml".to_owned()), None),
            "parsing stops after a record with the wrong length"
        );
        assert_eq!(
            parse_pax_records(b"28 path=namespaces/a/b.yaml\n12 size=123\n"),
            (Some("namespaces/a/b.yaml".to_owned()), Some(123))
        );
        for invalid_records in [&b"99 path=x\n"[..], b"x path=y\n", b"3 ", b"", b"0 a", b"2 a"] {
            assert_eq!(
                parse_pax_records(invalid_records),
                (None, None),
                "{invalid_records:?}"
            );
        }
    }

    #[test]
    fn record_values_may_contain_newlines() {
        assert_eq!(parse_pax_records(b"7 a=\n\n\n9 path=b\n").0.as_deref(), Some("b"));
    }

    #[test]
    fn sizes_are_octal_binary_or_blank() {
        let size = |field: &[u8]| {
            let mut header = tar::Header::new_ustar();
            header.as_old_mut().size[..field.len()].copy_from_slice(field);
            header.set_cksum();
            parse_header(header.as_bytes()).map(|header| header.size)
        };
        assert_eq!(size(b"0000644\0"), Some(0o644));
        assert_eq!(size(b"   644 \0"), Some(0o644));
        assert_eq!(size(b"\x80\0\0\0\0\0\0\0\0\0\x01\0"), Some(256));
        assert_eq!(size(b"\0\0\0\0"), Some(0));
        assert_eq!(size(b"12x4\0"), None);
    }
}
