//! The input files that JavaScript passes to the module.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_engine::zone_table::InputFile;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::internal::{DumpReader, FileSkipReason};
use kubeloupe_formats::dump::{Epoch, Options};
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::template::TemplateReader;
use wasm_bindgen::prelude::wasm_bindgen;

/// A list of input files, each with the name that messages use for it.
#[wasm_bindgen]
#[derive(Clone, Debug, Default)]
pub struct Sources {
    files: Vec<File>,
    skipped: Vec<(String, FileSkipReason)>,
}

#[derive(Clone, Debug)]
pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
    /// Set for an input whose bytes are supplied later in chunks. The value is its size, or 0 if that is unknown.
    streamed_size: Option<u64>,
    /// The file was found in a folder instead of being named by the user, so it need not contain Kubernetes objects.
    pub(crate) from_folder: bool,
}

#[wasm_bindgen]
impl Sources {
    /// Creates an empty list.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds an input: plain text, gzip or an archive. If it has no Kubernetes objects, it is skipped when
    /// `from_folder` is set, and is an error otherwise.
    pub fn add(&mut self, name: String, bytes: Vec<u8>, from_folder: bool) {
        self.files.push(File {
            name,
            bytes,
            streamed_size: None,
            from_folder,
        });
    }

    /// Adds an input whose bytes are supplied later, in chunks, when a handle's `awaited_source` method asks for them.
    /// `size` is 0 if it is unknown.
    #[wasm_bindgen(js_name = addStreamed)]
    pub fn add_streamed(&mut self, name: String, size: f64, from_folder: bool) {
        self.files.push(File {
            name,
            bytes: Vec::new(),
            streamed_size: Some(size as u64),
            from_folder,
        });
    }

    /// Records that a file found in a folder was skipped. `reason` is `name`, `link`, `special` or `unreadable`. Any
    /// other value counts as `name`.
    #[wasm_bindgen(js_name = passOver)]
    pub fn add_skipped(&mut self, name: String, reason: &str) {
        let parsed_reason = FileSkipReason::ALL
            .into_iter()
            .find(|candidate| candidate.as_str() == reason);
        self.skipped
            .push((name, parsed_reason.unwrap_or(FileSkipReason::Name)));
    }
}

/// Whether a file with this name is read when it is found in a folder.
#[wasm_bindgen(js_name = isDumpFile)]
pub fn is_dump_file(name: &str) -> bool {
    kubeloupe_formats::input::is_dump_file(name)
}

/// The maximum number of files in an input.
#[wasm_bindgen(js_name = maxFiles)]
pub fn max_files() -> f64 {
    Limits::default().get(Limit::Files) as f64
}

/// The maximum size of one file, in bytes.
#[wasm_bindgen(js_name = maxFileBytes)]
pub fn max_file_bytes() -> f64 {
    Limits::default().get(Limit::SourceBytes) as f64
}

/// The maximum size of a zip archive, in bytes.
#[wasm_bindgen(js_name = maxZipBytes)]
pub fn max_zip_bytes() -> usize {
    kubeloupe_formats::input::MAX_ZIP_BYTES
}

/// Adds all inputs to a [`DumpReader`] or a [`TemplateReader`]. They have the same methods, but no common trait.
macro_rules! add_all {
    ($sources:expr, $reader:expr) => {{
        let mut reader = $reader;
        for file in $sources.files {
            match file.streamed_size {
                Some(size) => reader.add_streamed(file.name, size, file.from_folder),
                None if file.from_folder => reader.add_from_folder(file.name, file.bytes),
                None => reader.add(file.name, file.bytes),
            }
        }
        for (name, reason) in $sources.skipped {
            reader.note_skipped_file(name, reason);
        }
        reader
    }};
}

impl Sources {
    pub(crate) fn files(&self) -> &[File] {
        &self.files
    }

    pub(crate) fn held_bytes(&self) -> usize {
        self.files.iter().map(|file| file.bytes.len()).sum()
    }

    /// Keeps a chunk of a streamed input. `index` counts only those.
    pub(crate) fn append_to_streamed(&mut self, index: usize, chunk: &[u8]) {
        let mut streamed = self.files.iter_mut().filter(|file| file.streamed_size.is_some());
        if let Some(file) = streamed.nth(index) {
            file.bytes.extend_from_slice(chunk);
        }
    }

    pub(crate) fn as_sources(&self) -> Vec<Source<'_>> {
        let sources = self.files.iter().map(|file| Source {
            name: &file.name,
            bytes: &file.bytes,
        });
        sources.collect()
    }

    pub(crate) fn as_input_files(&self) -> Vec<InputFile<'_>> {
        let files = self
            .files
            .iter()
            .zip(self.as_sources())
            .map(|(file, source)| match file.from_folder {
                true => InputFile::Found(source),
                false => InputFile::Named(source),
            });
        let skipped = self
            .skipped
            .iter()
            .map(|(name, reason)| InputFile::Skipped(name, *reason));
        files.chain(skipped).collect()
    }

    pub(crate) fn into_dump_reader(self, cluster: Cluster, epoch: Option<Epoch>) -> DumpReader<'static> {
        let options = Options {
            epoch,
            ..Options::default()
        };
        add_all!(self, DumpReader::new(cluster, options))
    }

    pub(crate) fn into_template_reader(self) -> TemplateReader<'static> {
        add_all!(self, TemplateReader::with_limits(Limits::default()))
    }
}

/// Converts the budget of a handle's `advance` to bytes.
pub(crate) fn budget_bytes(kilobytes: u32) -> usize {
    (kilobytes as usize).saturating_mul(1000)
}
