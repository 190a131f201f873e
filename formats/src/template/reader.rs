//! Reads the objects with pod templates from files.

use super::collection::Templates;
use super::documents::{ReaderState, TemplateSink};
use super::object::{CONTROLLER_REVISION, TemplateObject};
use crate::dump::{FileSkipReason, Note};
use crate::error::{LoadError, Problem};
use crate::input::{Context, Feed, Source, source_error};
use crate::limits::Limits;
use kubeloupe_core::object::Names;
use std::borrow::Cow;

/// Reads every object with a pod template in `sources`: Deployments, ReplicaSets, DaemonSets, StatefulSets,
/// ReplicationControllers, Jobs, CronJobs, PodTemplates, and bare templates.
///
/// # Errors
/// Fails if a source is invalid, exceeds a limit, or contains no template.
pub fn read_templates(sources: &[Source<'_>], limits: Limits) -> Result<Vec<TemplateObject>, LoadError> {
    let mut objects = Vec::new();
    for source in sources {
        objects.extend(TemplateReader::new(source.name, source.bytes, limits)?.finish()?);
        let limit_check = limits.check(crate::limits::Limit::Objects, objects.len() as u64);
        limit_check.map_err(|problem| source_error(source.name, problem))?;
    }
    Ok(objects)
}

/// Reads pod templates incrementally. It accepts the same input as a `DumpReader` and has
/// the same methods.
pub struct TemplateReader<'a> {
    /// The name of the first source.
    name: Option<String>,
    names: Names,
    limits: Limits,
    /// The sources, and the current read position in them.
    feed: Feed<'a>,
    state: ReaderState,
    error: Option<LoadError>,
}

impl<'a> TemplateReader<'a> {
    /// Creates a reader with one source.
    ///
    /// # Errors
    /// Never fails; errors are reported during reading.
    pub fn new(
        name: impl Into<String>,
        bytes: impl Into<Cow<'a, [u8]>>,
        limits: Limits,
    ) -> Result<Self, LoadError> {
        let mut reader = Self::with_limits(limits);
        reader.add(name, bytes);
        Ok(reader)
    }

    /// Reads about `bytes` bytes. Returns whether all input has been read.
    ///
    /// # Errors
    /// Fails if the input is invalid or exceeds a limit. After [`Problem::YamlNotBuiltIn`], reading can continue once a
    /// parser is loaded.
    pub fn advance(&mut self, bytes: usize) -> Result<bool, LoadError> {
        self.read(|feed, sink| feed.advance(sink, bytes))
    }

    /// Reads to the end and returns the objects.
    ///
    /// # Errors
    /// As [`Self::advance`]. Also fails if there is no template.
    pub fn finish(self) -> Result<Vec<TemplateObject>, LoadError> {
        let mut templates = Templates::default();
        self.finish_into(&mut templates)?;
        Ok(templates.into_objects())
    }
}

#[doc(hidden)]
impl<'a> TemplateReader<'a> {
    /// Creates a reader without sources.
    pub fn with_limits(limits: Limits) -> Self {
        TemplateReader {
            name: None,
            names: Names::default(),
            limits,
            feed: Feed::default(),
            state: ReaderState::default(),
            error: None,
        }
    }

    /// Adds a source. Reading fails if the source is invalid or has no Kubernetes objects.
    pub fn add(&mut self, name: impl Into<String>, bytes: impl Into<Cow<'a, [u8]>>) {
        let name = self.remember_first_name(name.into());
        self.feed.add(name, bytes.into(), false);
    }

    /// Adds a source from a folder. If it is invalid, it is skipped and a [`Note`] reports that.
    pub fn add_from_folder(&mut self, name: impl Into<String>, bytes: impl Into<Cow<'a, [u8]>>) {
        let name = self.remember_first_name(name.into());
        self.feed.add(name, bytes.into(), true);
    }

    /// Adds a source whose bytes are passed to [`Self::supply`]. `size` is 0 if it is unknown. With `skip_if_invalid`,
    /// the source is treated as in [`Self::add_from_folder`].
    pub fn add_streamed(&mut self, name: impl Into<String>, size: u64, skip_if_invalid: bool) {
        let name = self.remember_first_name(name.into());
        self.feed.add_streamed(name, size, skip_if_invalid);
    }

    /// Records that a file in a folder was skipped.
    pub fn note_skipped_file(&mut self, name: impl Into<String>, reason: FileSkipReason) {
        self.state.accumulator.note_skipped_file(name.into(), reason);
    }

    /// The index of the streamed source whose next chunk is needed to continue.
    pub fn awaited_source(&self) -> Option<usize> {
        self.feed.awaited_source()
    }

    /// Passes the next chunk of the source that the reader is waiting for. An empty chunk ends the source.
    pub fn supply(&mut self, chunk: &[u8]) {
        self.feed.supply(chunk);
    }

    /// The number of bytes read so far, and the total.
    pub fn progress(&self) -> (u64, u64) {
        self.feed.progress()
    }

    /// Reads to the end and adds the objects and notes to `templates`.
    ///
    /// # Errors
    /// As [`Self::finish`]. A source without templates still adds its kubelet versions.
    pub fn finish_into(mut self, templates: &mut Templates) -> Result<(), LoadError> {
        self.read(|feed, sink| feed.finish(sink))?;
        let (mut new_templates, mut accumulator) = (self.state.templates, self.state.accumulator);
        new_templates.apply_watch_events(&accumulator.watch_events);
        let is_empty = new_templates
            .objects()
            .iter()
            .all(|object| object.kind == CONTROLLER_REVISION);
        let skipped_file_error = accumulator.first_damaged_file_error(0);
        accumulator.note_missing_pages();
        accumulator.add_summary_notes();
        // A folder may contain unrelated files, so report a skipped file only if it may have had templates.
        let is_unrelated_file =
            |note: &Note| matches!(note, Note::FileSkipped(error) if error.problem == Problem::NothingFound);
        accumulator.notes.retain(|note| !is_unrelated_file(note));
        templates.append(new_templates, accumulator.notes);
        if is_empty {
            let name = self.name.unwrap_or_default();
            return Err(skipped_file_error.unwrap_or_else(|| source_error(&name, Problem::NoTemplate)));
        }
        Ok(())
    }

    fn remember_first_name(&mut self, name: String) -> String {
        self.name.get_or_insert_with(|| name.clone());
        name
    }

    fn read<T>(
        &mut self,
        read: impl FnOnce(&mut Feed<'a>, &mut TemplateSink<'_, '_>) -> Result<T, LoadError>,
    ) -> Result<T, LoadError> {
        if let Some(error) = &self.error {
            return Err(error.clone());
        }
        let mut sink = TemplateSink {
            context: &mut Context::new(&mut self.names, self.limits),
            state: &mut self.state,
        };
        read(&mut self.feed, &mut sink).map_err(|mut error| {
            if error.problem == Problem::NothingFound {
                error.problem = Problem::NoTemplate;
            }
            if error.problem != Problem::YamlNotBuiltIn {
                self.error = Some(error.clone());
            }
            error
        })
    }
}
