//! Passes sources through a stack of layers, such as gzip, tar and text. Each layer holds only a small buffer.

use super::buffer::Buffer;
use super::stream::Stream;
use super::unpack::{CHUNK_BYTES, UnpackStep, Unpacker};
use super::{Checkpoint, DocumentSink, Source, SourceDiagnostic, source_error, zip};
use crate::error::WarningKind;
use crate::error::{LoadError, Problem};
use crate::limits::Limit;
use std::borrow::Cow;
use std::collections::VecDeque;

/// The limit of nested archives and compressed files: a zip archive can hold a `.tar.gz` with gzip files in it.
const MAX_NESTING: usize = 4;

/// Reads sources a limited number of bytes at a time. A source is either complete, or supplied in chunks.
#[derive(Debug, Default)]
pub(crate) struct Feed<'a> {
    queued_sources: VecDeque<QueuedSource<'a>>,
    /// The current source, then what is being unpacked from it. Each layer fills the input of the next.
    layers: Vec<Layer<'a>>,
    /// The current source's index among the streamed sources, or `None` if it is not streamed.
    streamed_index: Option<usize>,
    /// The size of the current source.
    source_size: u64,
    /// The number of streamed sources added so far.
    streamed_count: usize,
    /// If true, a source must be a single file, and an archive is an error.
    single_file: bool,
    /// The number of files begun so far, including those in archives.
    file_count: u64,
    /// The total size of the finished files, after unpacking.
    finished_text_bytes: u64,
    /// The sizes of all sources, and of the finished ones.
    total_source_bytes: u64,
    finished_source_bytes: u64,
}

#[derive(Debug)]
struct QueuedSource<'a> {
    layer: Layer<'a>,
    streamed_index: Option<usize>,
}

#[derive(Debug)]
struct Layer<'a> {
    name: String,
    /// Whether the file is skipped if it is invalid or has no objects. This is set for files in folders and archives.
    skip_if_invalid: bool,
    input: Buffer<'a>,
    /// The size of the input if it is known in advance, or 0.
    size: u64,
    stage: Stage,
    /// The checkpoint at which the layer began. It is restored if the file is skipped.
    start: Checkpoint,
}

#[derive(Debug)]
enum Stage {
    Detecting,
    Unpacking {
        unpacker: Unpacker,
        unpacked_bytes: u64,
    },
    Text(Box<Stream>),
    /// Reading failed. The remaining input is consumed before the error is reported, because a checksum in a lower
    /// layer may then show that the error was caused by a damaged file.
    Failed(LoadError),
    Done,
}

impl<'a> Layer<'a> {
    fn new(name: String, skip_if_invalid: bool, input: Buffer<'a>, size: u64) -> Self {
        Layer {
            name,
            skip_if_invalid,
            input,
            size,
            stage: Stage::Detecting,
            start: Checkpoint::default(),
        }
    }

    fn text_bytes(&self) -> u64 {
        match self.stage {
            Stage::Text(_) | Stage::Failed(_) => self.input.received().max(self.size),
            Stage::Detecting | Stage::Unpacking { .. } | Stage::Done => 0,
        }
    }
}

impl<'a> Feed<'a> {
    pub(crate) fn add(&mut self, name: String, bytes: Cow<'a, [u8]>, skip_if_invalid: bool) {
        let size = bytes.len() as u64;
        self.queue(
            Layer::new(name, skip_if_invalid, Buffer::complete(bytes), size),
            None,
        );
    }

    /// Adds a source whose bytes are passed to [`Self::supply`]. `size` is 0 if it is unknown.
    pub(crate) fn add_streamed(&mut self, name: String, size: u64, skip_if_invalid: bool) {
        self.queue(
            Layer::new(name, skip_if_invalid, Buffer::default(), size),
            Some(self.streamed_count),
        );
        self.streamed_count += 1;
    }

    fn queue(&mut self, layer: Layer<'a>, streamed_index: Option<usize>) {
        self.total_source_bytes = self.total_source_bytes.saturating_add(layer.size);
        self.queued_sources.push_back(QueuedSource {
            layer,
            streamed_index,
        });
    }

    /// The index of the streamed source whose next chunk is needed to continue.
    pub(crate) fn awaited_source(&self) -> Option<usize> {
        let is_waiting = self.layers.iter().all(|layer| layer.input.is_waiting());
        self.streamed_index
            .filter(|_| is_waiting && !self.layers.is_empty())
    }

    /// Appends a chunk to the current source. An empty chunk ends it.
    pub(crate) fn supply(&mut self, chunk: &[u8]) {
        let Some(layer) = self.layers.first_mut().filter(|layer| !layer.input.is_closed()) else {
            return;
        };
        match chunk {
            [] => layer.input.close(),
            _ => layer.input.append(chunk),
        }
        let excess_bytes = layer.input.received().saturating_sub(self.source_size);
        self.source_size += excess_bytes;
        self.total_source_bytes = self.total_source_bytes.saturating_add(excess_bytes);
    }

    /// How many bytes of the sources were read, and how many there are.
    pub(crate) fn progress(&self) -> (u64, u64) {
        let current_source_bytes = self.layers.first().map_or(0, |layer| match &layer.stage {
            Stage::Unpacking {
                unpacker: Unpacker::Zip(zip),
                ..
            } => zip.position(),
            Stage::Done => self.source_size,
            _ => layer.input.position(),
        });
        (
            self.finished_source_bytes.saturating_add(current_source_bytes),
            self.total_source_bytes,
        )
    }

    /// Reads about `budget` bytes, or until another chunk is needed. Returns whether all sources are finished.
    pub(crate) fn advance(
        &mut self,
        documents: &mut dyn DocumentSink<'_>,
        budget: usize,
    ) -> Result<bool, LoadError> {
        let mut remaining_budget = budget;
        while remaining_budget > 0 {
            if self.layers.is_empty() {
                let Some(QueuedSource {
                    layer,
                    streamed_index,
                }) = self.queued_sources.pop_front()
                else {
                    break;
                };
                (self.streamed_index, self.source_size) = (streamed_index, layer.size);
                self.begin_file(layer, documents)?;
            }
            let Some(layer_index) = self.layers.iter().rposition(|layer| !layer.input.is_waiting()) else {
                break;
            };
            match self.step(layer_index, documents, remaining_budget) {
                Ok(bytes_processed) => {
                    remaining_budget = remaining_budget.saturating_sub(bytes_processed.max(1))
                }
                Err(error) => self.handle_layer_error(layer_index, error, documents)?,
            }
        }
        Ok(self.layers.is_empty() && self.queued_sources.is_empty())
    }

    /// Reads to the end. A source that still needs chunks is an error.
    pub(crate) fn finish(&mut self, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        while !self.advance(documents, usize::MAX)? {
            if self.awaited_source().is_some() {
                return Err(source_error(&self.layers[0].name, Problem::Truncated));
            }
        }
        Ok(())
    }

    fn begin_file(
        &mut self,
        layer: Layer<'a>,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), LoadError> {
        self.file_count += 1;
        let limit_check = documents.context().limits.check(Limit::Files, self.file_count);
        limit_check.map_err(|problem| source_error(&layer.name, problem))?;
        self.push_layer(layer, documents);
        Ok(())
    }

    fn push_layer(&mut self, mut layer: Layer<'a>, documents: &mut dyn DocumentSink<'_>) {
        layer.start = documents.checkpoint();
        self.layers.push(layer);
    }

    fn pop_layer(&mut self) {
        let bytes = self.layers.pop().map_or(0, |layer| layer.text_bytes());
        self.finished_text_bytes = self.finished_text_bytes.saturating_add(bytes);
        if self.layers.is_empty() {
            self.finished_source_bytes = self.finished_source_bytes.saturating_add(self.source_size);
        }
    }

    /// Advances one layer, and returns the number of bytes processed.
    fn step(
        &mut self,
        layer_index: usize,
        documents: &mut dyn DocumentSink<'_>,
        budget: usize,
    ) -> Result<usize, LoadError> {
        let layer = &mut self.layers[layer_index];
        let limits = documents.context().limits;
        let layer_text_bytes = layer.text_bytes();
        limits
            .check(Limit::SourceBytes, layer_text_bytes)
            .and_then(|()| {
                limits.check(
                    Limit::InputBytes,
                    self.finished_text_bytes.saturating_add(layer_text_bytes),
                )
            })
            .map_err(|problem| source_error(&layer.name, problem))?;
        let start_position = layer.input.position();
        match &mut layer.stage {
            Stage::Detecting => self.detect_format(documents).map(|()| 0),
            Stage::Unpacking { .. } => self.unpack(layer_index, documents),
            Stage::Text(stream) => {
                let ended = stream.advance(&mut layer.input, documents, budget)?;
                let bytes_processed = (layer.input.position() - start_position) as usize;
                documents.measure(layer.input.position(), layer_text_bytes);
                if ended {
                    // Report an empty file, because it may result from a failed export or a full disk. The exception is
                    // the error list of a support bundle, which may be empty on purpose.
                    let is_unexpectedly_empty = layer.skip_if_invalid
                        && layer.input.received() == 0
                        && !layer.name.ends_with("-errors.json");
                    let result = if is_unexpectedly_empty {
                        Err(Problem::EmptyFile)
                    } else {
                        documents.end_source(&layer.start)
                    };
                    result.map_err(|problem| source_error(&layer.name, problem))?;
                    self.pop_layer();
                }
                Ok(bytes_processed)
            }
            Stage::Failed(error) => {
                let bytes_processed = layer.input.unread().len();
                layer.input.consume(bytes_processed);
                if layer.input.ensure_available(1) {
                    let error = error.clone();
                    self.skip_file(error, documents)?;
                }
                Ok(bytes_processed)
            }
            Stage::Done => {
                self.pop_layer();
                Ok(0)
            }
        }
    }

    fn detect_format(&mut self, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        let layer_index = self.layers.len() - 1;
        let layer = &mut self.layers[layer_index];
        if !layer.input.ensure_available(Unpacker::DETECTION_BYTES) {
            return Ok(());
        }
        let detected = Unpacker::detect(layer.input.unread());
        let Some(unpacker) = detected.map_err(|problem| source_error(&layer.name, problem))? else {
            documents.begin_source(&layer.name);
            layer.stage = Stage::Text(Box::new(Stream::new(layer.name.clone())));
            return Ok(());
        };
        let is_archive = unpacker.is_archive();
        let max_layer_index = MAX_NESTING + usize::from(matches!(unpacker, Unpacker::Utf16(_)));
        if layer_index >= max_layer_index {
            return Err(source_error(&layer.name, Problem::TooManyLayers(MAX_NESTING)));
        }
        if is_archive && self.single_file {
            return Err(source_error(&layer.name, Problem::UnexpectedArchive));
        }
        if matches!(unpacker, Unpacker::Zip(_)) {
            zip::check_size(layer.size).map_err(|problem| source_error(&layer.name, problem))?;
        }
        layer.stage = Stage::Unpacking {
            unpacker,
            unpacked_bytes: 0,
        };
        if !is_archive {
            let inner = Layer::new(layer.name.clone(), layer.skip_if_invalid, Buffer::default(), 0);
            self.push_layer(inner, documents);
        }
        Ok(())
    }

    fn unpack(
        &mut self,
        layer_index: usize,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<usize, LoadError> {
        let (layers, upper_layers) = self.layers.split_at_mut(layer_index + 1);
        let layer = &mut layers[layer_index];
        let Stage::Unpacking {
            unpacker,
            unpacked_bytes,
        } = &mut layer.stage
        else {
            return Ok(0);
        };
        // Between the files of an archive, nothing is written.
        let mut unused = Buffer::default();
        let output = upper_layers
            .first_mut()
            .map_or(&mut unused, |next| &mut next.input);
        let limits = documents.context().limits;
        let to_load_error = |problem| source_error(&layer.name, problem);
        let (input_start, output_start) = (layer.input.position(), output.received());
        let step = unpacker
            .step(&mut layer.input, output, &limits)
            .map_err(to_load_error)?;
        let (bytes_read, bytes_written) = (
            layer.input.position() - input_start,
            output.received() - output_start,
        );
        *unpacked_bytes += bytes_written;
        limits
            .check(Limit::UnpackedBytes, *unpacked_bytes)
            .map_err(to_load_error)?;
        match step {
            UnpackStep::More => {}
            UnpackStep::Skipped { name, reason } => {
                documents.note_skipped_file(format!("{}/{name}", layer.name), reason)
            }
            UnpackStep::File { name, size } => {
                let file = Layer::new(format!("{}/{name}", layer.name), true, Buffer::default(), size);
                self.begin_file(file, documents)?;
            }
            UnpackStep::End => {
                output.close();
                if unpacker.is_archive() {
                    documents.end_archive(&layer.name, &layer.start)?;
                }
                if matches!(unpacker, Unpacker::Tar(tar) if !tar.has_ended()) {
                    documents.begin_source(&layer.name);
                    documents.report(0, SourceDiagnostic::Warning(WarningKind::ArchiveEndMissing));
                }
                layer.stage = Stage::Done;
            }
        }
        Ok(bytes_read.max(bytes_written).min(CHUNK_BYTES as u64) as usize)
    }

    fn handle_layer_error(
        &mut self,
        layer_index: usize,
        error: LoadError,
        documents: &mut dyn DocumentSink<'_>,
    ) -> Result<(), LoadError> {
        if self.layers.len() <= layer_index || !concerns_only_the_file(&error.problem) {
            return Err(error);
        }
        self.layers.truncate(layer_index + 1);
        let layer = &mut self.layers[layer_index];
        let is_limit = matches!(error.problem, Problem::Limit { .. });
        if layer_index == 0 || layer.input.is_closed() || is_limit && !layer.skip_if_invalid {
            return self.skip_file(error, documents);
        }
        // Cancel any wait for more input.
        layer.input.consume(0);
        layer.stage = Stage::Failed(error);
        Ok(())
    }

    /// Skips the file of the last layer if it has `skip_if_invalid`, and otherwise returns its error.
    fn skip_file(&mut self, error: LoadError, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
        match self.layers.last() {
            Some(layer) if layer.skip_if_invalid => {
                documents.restore(&layer.start);
                documents.skip_file(error);
                self.pop_layer();
                Ok(())
            }
            _ => Err(error),
        }
    }
}

/// Whether the problem affects only one file, so that the others can still be read. Size limits on the input are not
/// such problems, because skipping a valid file would make the results wrong.
fn concerns_only_the_file(problem: &Problem) -> bool {
    match problem {
        Problem::YamlNotBuiltIn => false,
        Problem::Limit { limit, .. } => matches!(
            limit,
            Limit::Depth | Limit::Aliases | Limit::AliasExpansion | Limit::UnpackedBytes
        ),
        _ => true,
    }
}

/// Reads all documents of a source that may be compressed, but is not an archive.
pub(crate) fn read_source(source: Source<'_>, documents: &mut dyn DocumentSink<'_>) -> Result<(), LoadError> {
    let mut feed = Feed {
        single_file: true,
        ..Feed::default()
    };
    feed.add(source.name.to_owned(), source.bytes.into(), false);
    feed.finish(documents)
}
