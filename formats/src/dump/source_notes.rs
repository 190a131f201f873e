//! Creates [`Note`]s about the parts of a source that are not objects, and explains a source that has no objects.

use super::accumulator::Accumulator;
use super::note::{NotListed, Note};
use super::pages::{self, Page};
use super::watch::WatchEvent;
use crate::error::Warning;
use crate::error::WarningKind;
use crate::error::{LoadError, Place, Problem};
use crate::input::{Checkpoint, KubectlMessage, SourceDiagnostic, excerpt_with_length};
use kubeloupe_core::Map;

/// How many of the kubectl error messages in one source get a note of their own. Further errors are only counted,
/// together with kubectl's other messages.
const MAX_FAILURE_NOTES: usize = 1_000;

/// The notes that were created for the current source, and the error to report if it has no objects.
#[derive(Default)]
pub(super) struct SourceNotes {
    /// The indexes of the notes that count the source's kubectl messages and unrecognized lines.
    messages_note_index: Option<usize>,
    unrecognized_lines_note_index: Option<usize>,
    /// The index of the note for each failure. kubectl repeats its messages, and each gets only one note.
    note_index_by_failure: Map<KubectlMessage, usize>,
    has_duplicate_key: bool,
    /// The index of the note about the source's watch events.
    watch_note_index: Option<usize>,
    /// The problem to report if the source has no objects.
    no_objects_problem: Option<Problem>,
}

impl SourceNotes {
    /// Forgets the notes from index `first_removed` on, which were removed.
    pub(super) fn forget_notes_from(&mut self, first_removed: usize) {
        self.note_index_by_failure
            .retain(|_, index| *index < first_removed);
        self.watch_note_index.take_if(|index| *index >= first_removed);
    }
}

impl Accumulator {
    pub(crate) fn report(&mut self, line: u64, diagnostic: SourceDiagnostic) {
        match diagnostic {
            SourceDiagnostic::KubectlMessage(kubectl_message) => {
                self.record_kubectl_message(line, kubectl_message)
            }
            SourceDiagnostic::UnrecognizedLine => match self
                .source_notes
                .unrecognized_lines_note_index
                .and_then(|index| self.notes.get_mut(index))
            {
                Some(Note::StrayText { count, .. }) => *count += 1,
                _ => {
                    self.source_notes.unrecognized_lines_note_index = Some(self.notes.len());
                    let place = self.place_at_line(line);
                    self.notes.push(Note::StrayText { place, count: 1 });
                }
            },
            SourceDiagnostic::Unusable(problem) => {
                self.source_notes.no_objects_problem.get_or_insert(problem);
            }
            SourceDiagnostic::Warning(WarningKind::DuplicateKey(_))
                if self.source_notes.has_duplicate_key => {}
            SourceDiagnostic::Warning(kind) => {
                self.source_notes.has_duplicate_key |= matches!(kind, WarningKind::DuplicateKey(_));
                self.warn(self.place_at_line(line), kind);
            }
        }
    }

    /// Records a `Status` object, which the API server returns for a failed request.
    pub(crate) fn record_status(&mut self, message: &str) {
        self.record_kubectl_message(0, KubectlMessage::failure(message));
    }

    /// Records a watch event. `index` is the position of its object in `drafts`, or `None` if no object was read.
    pub(crate) fn record_watch_event(&mut self, index: Option<usize>, event: WatchEvent) {
        self.increment_list_count();
        if self.source_notes.watch_note_index.is_none() {
            self.source_notes.watch_note_index = Some(self.notes.len());
            let place = Place {
                document: 0,
                ..self.place_at_line(0)
            };
            self.warn(place, WarningKind::WatchEvents);
        }
        self.watch_events.extend(index.map(|index| (index, event)));
    }

    /// Records a list, which may be a page of a longer one. `list_key` is its kind and resourceVersion.
    /// `remaining_item_count` is `Some` if it has a continue token.
    pub(crate) fn record_page(
        &mut self,
        list_key: (&str, u64),
        item_count: u64,
        remaining_item_count: Option<u64>,
    ) {
        if remaining_item_count.is_some() || list_key.1 != 0 {
            self.pages.push(Page {
                place: self.place_at_line(0),
                list_key: (list_key.0.to_owned(), list_key.1),
                item_count,
                has_continue_token: remaining_item_count.is_some(),
                remaining_item_count: remaining_item_count.unwrap_or(0),
            });
        }
    }

    /// Notes the lists whose pages are missing. Call it after the last source.
    pub(crate) fn note_missing_pages(&mut self) {
        let pages = std::mem::take(&mut self.pages);
        for (page, missing_count) in pages::incomplete_lists(&pages) {
            self.warn(
                page.place.clone(),
                WarningKind::PagesMissing(Some(missing_count).filter(|count| *count > 0)),
            );
        }
    }

    /// Fails if the current source has no Kubernetes data. The problem describes what it has instead.
    pub(crate) fn end_source(&mut self, start: &Checkpoint) -> Result<(), Problem> {
        if self.has_read_data_since(start) {
            return Ok(());
        }
        let is_support_bundle_error_list = self
            .sources
            .last()
            .is_some_and(|path| super::bundle::is_error_list(path))
            && self.checkpoint().skipped > start.skipped;
        Err(match self.source_notes.no_objects_problem.take() {
            Some(problem) => problem,
            None if is_support_bundle_error_list => Problem::SupportBundleErrors,
            None => Problem::NothingFound,
        })
    }

    /// Fails if an archive has no Kubernetes data, with the error of its first damaged file if there is one.
    pub(crate) fn end_archive(&self, name: &str, start: &Checkpoint) -> Result<(), LoadError> {
        if self.has_read_data_since(start) {
            return Ok(());
        }
        let nothing_found = || crate::input::source_error(name, Problem::NothingFound);
        Err(self
            .first_damaged_file_error(start.notes)
            .unwrap_or_else(nothing_found))
    }

    /// The error of the first skipped file that may contain objects. Only the notes from `first_note_index` on are
    /// searched.
    pub(crate) fn first_damaged_file_error(&self, first_note_index: usize) -> Option<LoadError> {
        self.notes
            .iter()
            .skip(first_note_index)
            .find_map(|note| match note {
                Note::FileSkipped(error) if note.is_missing_input() => Some(error.clone()),
                Note::Warning(Warning { place, kind }) if note.is_missing_input() => Some(
                    LoadError::for_document(place.clone(), Problem::Incomplete(Box::new(kind.clone()))),
                ),
                _ => None,
            })
    }

    fn record_kubectl_message(&mut self, line: u64, parsed_message: KubectlMessage) {
        let place = self.place_at_line(line);
        let source_notes = &mut self.source_notes;
        match &parsed_message {
            KubectlMessage::Failure { message, .. } | KubectlMessage::NotFound(message) => {
                source_notes
                    .no_objects_problem
                    .take_if(|problem| *problem == Problem::NoResources);
                source_notes
                    .no_objects_problem
                    .get_or_insert(Problem::ErrorMessage(excerpt_with_length(message, 200)));
            }
            KubectlMessage::NoResources => {
                source_notes
                    .no_objects_problem
                    .get_or_insert(Problem::NoResources);
            }
            KubectlMessage::Other | KubectlMessage::LogsBegin | KubectlMessage::IncompleteDiscovery(_) => {}
        }
        if parsed_message.is_failure() && source_notes.note_index_by_failure.len() < MAX_FAILURE_NOTES {
            if source_notes.note_index_by_failure.contains_key(&parsed_message) {
                return;
            }
            source_notes
                .note_index_by_failure
                .insert(parsed_message.clone(), self.notes.len());
            match parsed_message {
                KubectlMessage::IncompleteDiscovery(groups) => {
                    self.notes.push(Note::IncompleteDiscovery { place, groups });
                }
                KubectlMessage::Failure {
                    forbidden_resource: Some(resource),
                    ..
                } => {
                    let reason = NotListed::Forbidden;
                    self.notes.push(Note::NotRead {
                        what: resource,
                        why: reason,
                    });
                }
                KubectlMessage::Failure { message, .. } => {
                    self.warn(
                        place,
                        WarningKind::RequestFailed(excerpt_with_length(&message, 200)),
                    );
                }
                _ => {}
            }
            return;
        }
        match source_notes
            .messages_note_index
            .and_then(|index| self.notes.get_mut(index))
        {
            Some(Note::TextPassedOver { count, .. }) => *count = count.saturating_add(1),
            _ => {
                source_notes.messages_note_index = Some(self.notes.len());
                self.notes.push(Note::TextPassedOver { place, count: 1 });
            }
        }
    }

    /// Adds a warning about a file that was read.
    fn warn(&mut self, place: Place, kind: WarningKind) {
        self.notes.push(Note::Warning(Warning { place, kind }));
    }

    fn place_at_line(&self, line: u64) -> Place {
        Place {
            line,
            ..self.place_of_origin(self.origin_of_item(0))
        }
    }
}
