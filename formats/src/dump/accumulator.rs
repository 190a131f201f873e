//! Accumulates the notes and drafts of all sources while they are parsed. A [`Note`] reports something that the reader
//! assumed, generated or skipped. A [`Draft`] is a parsed object whose kind is not resolved yet.

use super::document::PartialDocument;
use super::dot_objects;
use super::draft::{Draft, Origin, TypeMeta};
use super::note::{Note, Skipped};
use super::pages::Page;
use super::source_notes::SourceNotes;
use super::template_sample::TemplateSample;
use super::watch::{self, WatchEvent};
use crate::dot;
use crate::error::imported::ImportNote;
use crate::error::{LoadError, Place};
use crate::input::Checkpoint;
use crate::input::source::FileSkipReason;
use crate::limits::Limits;
use kubeloupe_core::object::internal::Suffix;
use kubeloupe_core::object::{Kinds, Name, Names, ObjectMeta};

/// The drafts, notes and other data that have been read from the sources so far.
#[derive(Default)]
pub(crate) struct Accumulator {
    pub(crate) drafts: Vec<Draft>,
    pub(crate) notes: Vec<Note>,
    /// See [`Contents::empty_lists`](kubeloupe_core::object::internal::Contents::empty_lists).
    pub(super) empty_lists: Vec<(Name, Name)>,
    pub(super) name_generator: NameGenerator,
    /// If true, shared uids are repaired: an object that several API groups serve is kept once, and different objects
    /// with the same uid get new uids. If false, uids are left unchanged, because a scenario can share them on purpose.
    ///
    /// The flag also means that a dump is being read, not a scenario. Only then is a truncated YAML list an error, and
    /// only then are ReplicaSet templates sampled to infer the Kubernetes version.
    pub(crate) repairs_uids: bool,
    /// The namespace of namespaced objects that have none. `None` stands for `default`.
    pub(super) default_namespace: Option<String>,
    /// The dumps of the garbage collector's graph.
    pub(super) graphs: Vec<Graph>,
    /// A sample of ReplicaSet pod templates, for inferring the Kubernetes version.
    pub(super) template_sample: TemplateSample,
    /// The current document, if it is being read field by field.
    pub(super) partial_document: Option<PartialDocument>,
    /// The number of Nodes read. It is only counted if [`Options::nodes`](super::Options::nodes) is set.
    pub(super) node_count: usize,
    /// The names of the sources, in order. The last is the current one.
    pub(super) sources: Vec<String>,
    /// The kinds that a path in a support bundle can name, and the type that the current source's path names.
    pub(super) bundle_kinds: Kinds,
    pub(super) source_type: TypeMeta,
    /// Tracks the notes about the current source, so that repeated messages share one note.
    pub(super) source_notes: SourceNotes,
    /// The pages of paginated lists, for detecting missing ones.
    pub(super) pages: Vec<Page>,
    /// The watch events, each with the index of its object.
    pub(crate) watch_events: Vec<(usize, WatchEvent)>,
    /// The number of the current document in its source.
    document_number: u32,
    /// The newest timestamp in the input, in nanoseconds since 1970.
    pub(crate) newest_timestamp: Option<i64>,
    /// Names the first object with metadata that only an API server sets.
    pub(super) stored_object: Option<ImportNote>,
    /// Whether an object other than a Node has such metadata.
    pub(super) has_stored_content: bool,
    /// Whether an object has no such metadata, and no uid.
    pub(super) has_written_object: bool,
    pub(super) has_object_without_uid: bool,
    /// The number of lists read, including empty ones.
    list_count: u64,
    /// The number of skipped values, and how many of them have no note of their own.
    skipped_count: u64,
    skipped_without_note: u64,
    /// For each reason to skip a file: the first such file, and the count.
    skipped_files: Vec<(FileSkipReason, String, u64)>,
    /// The indexes of the first note and of the first draft that may still need a line number.
    first_indexes_without_line: (usize, usize),
}

/// A dump of the garbage collector's graph that was found in a source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Graph {
    /// The name of the source.
    pub source: String,
    /// The graph in DOT format.
    pub text: Vec<u8>,
}

/// How many skipped values get a note of their own. Further ones are only counted.
const MAX_SKIPPED_NOTES: u64 = 1_000;

impl Accumulator {
    /// Creates drafts from the garbage collector's graphs if the input has no objects. Otherwise the graphs are only
    /// kept for comparison.
    pub(super) fn add_drafts_from_graphs(
        &mut self,
        names: &mut Names,
        limits: &Limits,
    ) -> Result<(), LoadError> {
        if !self.drafts.is_empty() {
            return Ok(());
        }
        for graph in &self.graphs {
            let text = String::from_utf8_lossy(&graph.text);
            let dot_graph = dot::read(&graph.source, &text, limits)?;
            self.drafts.extend(dot_objects::drafts_from_graph(
                &dot_graph,
                names,
                self.newest_timestamp,
            ));
            self.notes
                .push(dot_objects::graph_note(&graph.source, &dot_graph));
        }
        Ok(())
    }

    pub(crate) fn begin_source(&mut self, name: &str) {
        self.sources.push(name.to_owned());
        self.first_indexes_without_line = (self.notes.len(), self.drafts.len());
        self.source_notes = SourceNotes::default();
        self.document_number = 0;
        self.partial_document = None;
    }

    pub(crate) fn source_name(&self) -> &str {
        self.sources.last().map_or("", String::as_str)
    }

    pub(crate) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            objects: self.drafts.len(),
            kindless_objects: 0,
            nodes: self.node_count,
            graphs: self.graphs.len(),
            lists: self.list_count,
            pages: self.pages.len(),
            notes: self.notes.len(),
            skipped: self.skipped_count,
            skipped_without_note: self.skipped_without_note,
            newest_timestamp: self.newest_timestamp,
        }
    }

    pub(crate) fn restore(&mut self, checkpoint: &Checkpoint) {
        self.drop_drafts(checkpoint.objects);
        self.node_count = checkpoint.nodes;
        self.graphs.truncate(checkpoint.graphs);
        self.list_count = checkpoint.lists;
        self.pages.truncate(checkpoint.pages);
        self.notes.truncate(checkpoint.notes);
        self.first_indexes_without_line.0 = self.first_indexes_without_line.0.min(checkpoint.notes);
        self.skipped_count = checkpoint.skipped;
        self.skipped_without_note = checkpoint.skipped_without_note;
        self.newest_timestamp = checkpoint.newest_timestamp;
        self.source_notes.forget_notes_from(checkpoint.notes);
    }

    /// Adds a note for a file that was opened but could not be read.
    pub(crate) fn skip_file(&mut self, error: LoadError) {
        self.notes.push(Note::FileSkipped(error));
    }

    /// Replays the watch events, and keeps only the objects that exist afterwards. Call this after reading the last
    /// source.
    pub(super) fn replay_watch_events(&mut self) {
        if self.watch_events.is_empty() {
            return;
        }
        let key = |draft: &Draft| (draft.kind, draft.meta.namespace, draft.meta.name, draft.meta.uid);
        let keys: Vec<_> = self.drafts.iter().map(key).collect();
        let mut keep_flags =
            watch::keep_flags_after_events(&keys, &std::mem::take(&mut self.watch_events)).into_iter();
        self.drafts.retain(|_| keep_flags.next() == Some(true));
    }

    pub(crate) fn begin_document(&mut self, number: u32) {
        self.document_number = number;
    }

    pub(crate) fn increment_list_count(&mut self) {
        self.list_count += 1;
    }

    /// Whether a list was read, even an empty one.
    pub(crate) fn has_list(&self) -> bool {
        self.list_count > 0
    }

    /// Whether a list, an object or a graph was read after `start`.
    pub(super) fn has_read_data_since(&self, start: &Checkpoint) -> bool {
        self.list_count > start.lists || self.drafts.len() > start.objects || self.graphs.len() > start.graphs
    }

    /// The origin of a list item of the current document. Items are numbered from 1; 0 is the document itself.
    pub(super) fn origin_of_item(&self, item_number: u32) -> Origin {
        Origin {
            source: u32::try_from(self.sources.len())
                .unwrap_or(u32::MAX)
                .saturating_sub(1),
            document: self.document_number,
            item_number,
            line: 0,
        }
    }

    pub(super) fn place_of_origin(&self, origin: Origin) -> Place {
        Place {
            source: self
                .sources
                .get(origin.source as usize)
                .cloned()
                .unwrap_or_default(),
            document: origin.document,
            line: origin.line.into(),
            column: 0,
        }
    }

    pub(super) fn record_skipped_value(&mut self, origin: Origin, reason: Skipped) {
        self.skipped_count += 1;
        if self.skipped_count > MAX_SKIPPED_NOTES {
            self.skipped_without_note += 1;
            return;
        }
        let item_index = origin.item_number.checked_sub(1);
        self.notes.push(Note::Skipped {
            place: self.place_of_origin(origin),
            item: item_index,
            why: reason,
        });
    }

    /// Removes the [`Note::Skipped`] entries from index `first_note` on, because their parent value is skipped as a
    /// whole.
    pub(super) fn remove_skipped_notes(&mut self, first_note: usize) {
        let is_skipped = |note: &&Note| matches!(note, Note::Skipped { .. });
        self.skipped_count -= self.notes.iter().skip(first_note).filter(is_skipped).count() as u64;
        let tail = self.notes.split_off(first_note);
        self.notes
            .extend(tail.into_iter().filter(|note| !is_skipped(&note)));
        self.first_indexes_without_line.0 = self.first_indexes_without_line.0.min(first_note);
    }

    /// Removes the drafts from index `first_draft` on, with their watch events.
    pub(super) fn drop_drafts(&mut self, first_draft: usize) {
        self.drafts.truncate(first_draft);
        while self
            .watch_events
            .pop_if(|(index, _)| *index >= first_draft)
            .is_some()
        {}
        self.first_indexes_without_line.1 = self.first_indexes_without_line.1.min(first_draft);
    }

    /// Counts a file that was not opened.
    pub(crate) fn note_skipped_file(&mut self, name: String, reason: FileSkipReason) {
        match self
            .skipped_files
            .iter_mut()
            .find(|(existing_reason, ..)| *existing_reason == reason)
        {
            Some((.., count)) => *count += 1,
            None => self.skipped_files.push((reason, name, 1)),
        }
    }

    /// Adds the summary notes for skipped values and files.
    pub(crate) fn add_summary_notes(&mut self) {
        if self.skipped_without_note > 0 {
            self.notes.push(Note::MoreSkipped(self.skipped_without_note));
        }
        let skipped_files = std::mem::take(&mut self.skipped_files);
        let to_note = |(reason, first, count)| Note::FilesPassedOver {
            why: reason,
            first,
            count,
        };
        self.notes.extend(skipped_files.into_iter().map(to_note));
    }

    /// Records whether an object comes from an API server, or someone wrote it.
    pub(super) fn observe_metadata(&mut self, kind: &str, meta: &ObjectMeta, names: &Names) {
        let fields = [
            ("resourceVersion", meta.resource_version != 0),
            ("creationTimestamp", meta.creation_timestamp.is_some()),
            ("deletionTimestamp", meta.is_deleting()),
        ];
        self.has_object_without_uid |= meta.uid == Name::EMPTY;
        let stored_field = fields.into_iter().find(|field| field.1);
        self.has_stored_content |= stored_field.is_some() && kind != "Node";
        match stored_field {
            Some((field, _)) if self.stored_object.is_none() => {
                self.stored_object = Some(ImportNote::ReadAsDump {
                    object: format!("{kind} {}", names.text(meta.name)),
                    file: self.source_name().to_owned(),
                    field: field.to_owned(),
                });
            }
            Some(_) => {}
            // The API server does not store a ComponentStatus.
            None => self.has_written_object |= meta.uid == Name::EMPTY && kind != "ComponentStatus",
        }
    }

    pub(super) fn observe_timestamp(&mut self, unix_ns: i64) {
        self.newest_timestamp = self.newest_timestamp.max(Some(unix_ns));
    }

    /// Whether a line number is still missing from a note, or from a draft that may get a note later. Each note and
    /// draft is examined only once.
    pub(super) fn needs_line_number(&mut self) -> bool {
        let (first_note, first_draft) = self.first_indexes_without_line;
        let any_lacks_line = self.notes.iter().skip(first_note).any(lacks_line_number)
            || self.drafts.iter().skip(first_draft).any(Draft::is_incomplete);
        if !any_lacks_line {
            self.first_indexes_without_line = (self.notes.len(), self.drafts.len());
        }
        any_lacks_line
    }

    /// Sets the line number of the notes and drafts that have none.
    pub(super) fn set_line_number(&mut self, line: u64) {
        let (first_note, first_draft) = self.first_indexes_without_line;
        for note in self.notes.iter_mut().skip(first_note) {
            if lacks_line_number(note)
                && let Note::Skipped { place, .. } = note
            {
                place.line = line;
            }
        }
        let line = u32::try_from(line).unwrap_or(u32::MAX);
        for draft in self.drafts.iter_mut().skip(first_draft) {
            if draft.origin.line == 0 {
                draft.origin.line = line;
            }
        }
        self.first_indexes_without_line = (self.notes.len(), self.drafts.len());
    }
}

fn lacks_line_number(note: &Note) -> bool {
    matches!(note, Note::Skipped { place, .. } if place.line == 0)
}

/// Names the initial objects that have only `metadata.generateName`, in the order of the file.
#[derive(Default)]
pub(crate) struct NameGenerator(std::collections::BTreeMap<String, u64>);

impl NameGenerator {
    pub(crate) fn next(&mut self, prefix: &str) -> String {
        let count = self.0.entry(prefix.to_owned()).or_default();
        *count += 1;
        Suffix::stable(["", "", prefix], *count).append_to(prefix)
    }
}
