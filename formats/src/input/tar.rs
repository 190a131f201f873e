//! The headers of tar archives: POSIX ustar with pax records, and GNU's long names.

use tar::EntryType;

/// Bytes of a header, and what contents are filled up to a multiple of.
pub(super) const BLOCK: usize = 512;

/// One entry of an archive.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Header {
    pub(super) name: String,
    pub(super) size: u64,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    File,
    Folder,
    Link,
    /// A device, a pipe, a sparse file.
    Special,
    /// Its content is the name of the next entry.
    LongName,
    /// Its content are pax records about the next entry.
    Records,
    /// Its content is about nothing that matters here.
    Ignored,
}

/// Whether `block` is the header of an archive that names its format, and its checksum is right.
pub(super) fn is_header(block: &[u8]) -> bool {
    block.get(257..262) == Some(b"ustar")
        && block
            .first_chunk::<BLOCK>()
            .is_some_and(|block| parse(block).is_some())
}

/// The header that `block` is; `None` where its checksum is wrong.
pub(super) fn parse(block: &[u8; BLOCK]) -> Option<Header> {
    let header = tar::Header::from_byte_slice(block);
    let mut expected = header.clone();
    expected.set_cksum();
    if header.cksum().ok()? != expected.cksum().ok()? {
        return None;
    }
    // A blank size field means 0, but the library rejects it.
    let blank_size = header.as_old().size.iter().all(|byte| matches!(byte, 0 | b' '));
    Some(Header {
        name: text(&header.path_bytes()),
        size: if blank_size { 0 } else { header.entry_size().ok()? },
        kind: match header.entry_type() {
            EntryType::Regular | EntryType::Continuous => Kind::File,
            EntryType::Directory => Kind::Folder,
            EntryType::Link | EntryType::Symlink => Kind::Link,
            EntryType::GNULongName => Kind::LongName,
            EntryType::XHeader => Kind::Records,
            EntryType::XGlobalHeader | EntryType::GNULongLink => Kind::Ignored,
            _ => Kind::Special,
        },
    })
}

/// `path` and `size` of pax records: `LENGTH KEY=VALUE\n`, where the length counts all of it.
///
/// `tar::PaxExtensions` splits at newlines, so it misreads values that contain them, such as binary extended attributes.
pub(super) fn records(mut bytes: &[u8]) -> (Option<String>, Option<u64>) {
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

/// A text that ends with a zero or with its field.
pub(super) fn text(field: &[u8]) -> String {
    let end = field.iter().position(|&byte| byte == 0).unwrap_or(field.len());
    String::from_utf8_lossy(&field[..end]).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_are_read_as_far_as_they_are_whole() {
        assert_eq!(
            records(b"27 path=namespaces/a/b.yaml\n12 size=123\n"),
            (Some("namespaces/a/b.yaml".to_owned()), None),
            "a length that is wrong ends them"
        );
        assert_eq!(
            records(b"28 path=namespaces/a/b.yaml\n12 size=123\n"),
            (Some("namespaces/a/b.yaml".to_owned()), Some(123))
        );
        for broken in [&b"99 path=x\n"[..], b"x path=y\n", b"3 ", b"", b"0 a", b"2 a"] {
            assert_eq!(records(broken), (None, None), "{broken:?}");
        }
    }

    #[test]
    fn record_values_may_contain_newlines() {
        assert_eq!(records(b"7 a=\n\n\n9 path=b\n").0.as_deref(), Some("b"));
    }

    #[test]
    fn sizes_are_octal_binary_or_blank() {
        let size = |field: &[u8]| {
            let mut header = tar::Header::new_ustar();
            header.as_old_mut().size[..field.len()].copy_from_slice(field);
            header.set_cksum();
            parse(header.as_bytes()).map(|header| header.size)
        };
        assert_eq!(size(b"0000644\0"), Some(0o644));
        assert_eq!(size(b"   644 \0"), Some(0o644));
        assert_eq!(size(b"\x80\0\0\0\0\0\0\0\0\0\x01\0"), Some(256));
        assert_eq!(size(b"\0\0\0\0"), Some(0));
        assert_eq!(size(b"12x4\0"), None);
    }
}
