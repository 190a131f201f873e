use super::buffer::Buffer;
use super::source::FileSkipReason;
use super::unpack::{CHUNK_BYTES, UnpackStep, should_read_entry};
use crate::error::Problem;
use crate::limits::{Limit, Limits};
use flate2::{Crc, Decompress, FlushDecompress, Status};
use rawzip::{CompressionMethod, ZipArchive};
use std::collections::VecDeque;
use std::ops::Range;

/// The directory of a zip archive is at its end, so the whole archive is held in memory, up to this size.
pub const MAX_ZIP_BYTES: usize = 512 << 20;

pub(super) fn check_size(bytes: u64) -> Result<(), Problem> {
    if bytes > MAX_ZIP_BYTES as u64 {
        return Err(Problem::ZipTooLarge(MAX_ZIP_BYTES as u64 >> 20));
    }
    Ok(())
}

/// Extracts the files of a zip archive in the order of its directory, and verifies their checksums.
#[derive(Debug, Default)]
pub(super) struct Zip {
    /// `None` until the whole archive has arrived.
    entries: Option<VecDeque<Entry>>,
    current_file: Option<OpenFile>,
    /// How far the archive has been read.
    position: usize,
}

#[derive(Debug)]
enum Entry {
    File(String, FileInfo),
    Skipped(String, FileSkipReason),
}

#[derive(Debug)]
struct FileInfo {
    /// The range of the archive that holds the file's bytes that are not extracted yet.
    range: Range<usize>,
    deflated: bool,
    size: u64,
    checksum: u32,
}

#[derive(Debug)]
struct OpenFile {
    info: FileInfo,
    inflater: Option<Decompress>,
    crc: Crc,
}

impl Zip {
    pub(super) fn position(&self) -> u64 {
        self.position as u64
    }

    pub(super) fn step(
        &mut self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
        limits: &Limits,
    ) -> Result<UnpackStep, Problem> {
        if !input.ensure_available(MAX_ZIP_BYTES + 1) {
            return Ok(UnpackStep::More);
        }
        let archive = input.unread();
        check_size(archive.len() as u64)?;
        let Some(entries) = &mut self.entries else {
            self.entries = Some(read_directory(archive, limits)?);
            return Ok(UnpackStep::More);
        };
        if let Some(file) = &mut self.current_file {
            let ended = file.extract(archive, output)?;
            self.position = self.position.max(file.info.range.start);
            if ended {
                output.close();
                self.current_file = None;
            }
            return Ok(UnpackStep::More);
        }
        Ok(match entries.pop_front() {
            None => UnpackStep::End,
            Some(Entry::Skipped(name, reason)) => UnpackStep::Skipped { name, reason },
            Some(Entry::File(name, info)) => {
                let size = info.size;
                self.current_file = Some(OpenFile {
                    inflater: info.deflated.then(|| Decompress::new(false)),
                    crc: Crc::new(),
                    info,
                });
                UnpackStep::File { name, size }
            }
        })
    }
}

impl OpenFile {
    /// Appends the next chunk of the file. Returns whether it was the last.
    fn extract(&mut self, archive: &[u8], output: &mut Buffer<'_>) -> Result<bool, Problem> {
        let info = &mut self.info;
        let data = archive.get(info.range.clone()).ok_or(Problem::Damaged)?;
        let mut chunk = Vec::with_capacity(info.size.clamp(1, CHUNK_BYTES as u64) as usize);
        let (consumed, ended) = match &mut self.inflater {
            Some(inflater) => {
                let before = inflater.total_in();
                let status = inflater.decompress_vec(data, &mut chunk, FlushDecompress::None);
                let ended = status.map_err(|_| Problem::Damaged)? == Status::StreamEnd;
                ((inflater.total_in() - before) as usize, ended)
            }
            None => {
                chunk.extend_from_slice(&data[..data.len().min(CHUNK_BYTES)]);
                (chunk.len(), chunk.len() == data.len())
            }
        };
        info.range.start += consumed;
        self.crc.update(&chunk);
        output.append(&chunk);
        let is_intact = if ended {
            (output.received(), self.crc.sum()) == (info.size, info.checksum)
        } else {
            output.received() <= info.size && consumed + chunk.len() > 0
        };
        is_intact.then_some(ended).ok_or(Problem::Damaged)
    }
}

fn read_directory(bytes: &[u8], limits: &Limits) -> Result<VecDeque<Entry>, Problem> {
    let archive = ZipArchive::from_slice(bytes).map_err(|_| Problem::Damaged)?;
    let mut records = archive.entries();
    let mut entries = VecDeque::new();
    let mut count = 0;
    while let Some(record) = records.next_entry().map_err(|_| Problem::Damaged)? {
        count += 1;
        let name = String::from_utf8_lossy(record.file_path().as_bytes()).replace('\\', "/");
        if name.ends_with('/') {
            continue;
        }
        let method = record.compression_method();
        let deflated = method == CompressionMethod::DEFLATE;
        entries.push_back(if record.mode().is_symlink() {
            Entry::Skipped(name, FileSkipReason::Link)
        } else if !should_read_entry(&name) {
            Entry::Skipped(name, FileSkipReason::Name)
        } else if record.flags().is_encrypted() || !deflated && method != CompressionMethod::STORE {
            // Encryption and other compression methods are not supported.
            return Err(Problem::Compressed);
        } else {
            let entry = archive.get_entry(record.wayfinder());
            let (start, end) = entry.map_err(|_| Problem::Damaged)?.compressed_data_range();
            let info = FileInfo {
                range: start as usize..end as usize,
                deflated,
                size: record.uncompressed_size_hint(),
                checksum: record.crc32(),
            };
            Entry::File(name, info)
        });
        limits.check(Limit::Files, entries.len() as u64)?;
    }
    // Compare the counts modulo 2^16, because writers without Zip64 let the count wrap around.
    if count % (1 << 16) != archive.entries_hint() % (1 << 16) {
        return Err(Problem::Damaged);
    }
    Ok(entries)
}
