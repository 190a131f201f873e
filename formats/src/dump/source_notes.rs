//! Creates notes about the parts of a source that are not objects, and explains a source that has no objects.

use super::collector::Collector;
use super::note::{NotListed, Note};
use super::pages::{self, Page};
use super::watch::WatchEvent;
use crate::error::Issue;
use crate::error::{LoadError, Place, Problem};
use crate::input::{Checkpoint, KubectlMessage, SourceDiagnostic, excerpt_of};
use kubeloupe_core::sorted::SortedMap;

/// How many of the kubectl error messages in one source get a note of their own. Further errors are only counted,
/// together with kubectl's other messages.
const MAX_FAILURE_NOTES: usize = 1_000;

/// What is known about the current source.
#[derive(Default)]
pub(super) struct SourceNotes {
    /// The indexes of the notes that count the source's kubectl messages and stray lines.
    messages: Option<usize>,
    stray_lines: Option<usize>,
    /// The index of the note for each failure. kubectl repeats its messages, and each gets only one note.
    failures: SortedMap<KubectlMessage, usize>,
    has_duplicate_key: bool,
    /// The index of the note about the source's watch events.
    watch: Option<usize>,
    /// The problem to report if the source has no objects.
    unusable: Option<Problem>,
}

impl SourceNotes {
    /// Forgets the notes from index `notes` on, which were removed.
    pub(super) fn forget_from(&mut self, notes: usize) {
        self.failures.retain(|_, index| *index < notes);
        self.watch.take_if(|index| *index >= notes);
    }
}

impl Collector {
    pub(crate) fn report(&mut self, line: u64, diagnostic: SourceDiagnostic) {
        match diagnostic {
            SourceDiagnostic::KubectlMessage(kubectl_message) => self.kubectl_message(line, kubectl_message),
            SourceDiagnostic::Stray => match self.source.stray_lines.and_then(|at| self.notes.get_mut(at)) {
                Some(Note::StrayText { count, .. }) => *count += 1,
                _ => {
                    self.source.stray_lines = Some(self.notes.len());
                    let place = self.place_at(line);
                    self.notes.push(Note::StrayText { place, count: 1 });
                }
            },
            SourceDiagnostic::Unusable(issue) => drop(self.source.unusable.get_or_insert(issue.into())),
            SourceDiagnostic::Issue(Issue::DuplicateKey(_)) if self.source.has_duplicate_key => {}
            SourceDiagnostic::Issue(issue) => {
                self.source.has_duplicate_key |= matches!(issue, Issue::DuplicateKey(_));
                self.warn(self.place_at(line), issue.into());
            }
        }
    }

    /// Records a `Status` object, which the API server returns for a failed request.
    pub(crate) fn status(&mut self, message: &str) {
        self.kubectl_message(0, KubectlMessage::failure(message));
    }

    /// Records a watch event. `index` is the position of its object in `drafts`, or `None` if no object was read.
    pub(crate) fn watch_event(&mut self, index: Option<usize>, event: WatchEvent) {
        self.list_seen();
        if self.source.watch.is_none() {
            self.source.watch = Some(self.notes.len());
            let place = Place {
                document: 0,
                ..self.place_at(0)
            };
            self.warn(place, Issue::WatchEvents.into());
        }
        self.watch_events.extend(index.map(|index| (index, event)));
    }

    /// Records a list, which may be a page of a longer one. `list` is its kind and resourceVersion. `remaining` is
    /// `Some` if it has a continue token.
    pub(crate) fn page(&mut self, list: (&str, u64), items: u64, remaining: Option<u64>) {
        if remaining.is_some() || list.1 != 0 {
            self.pages.push(Page {
                place: self.place_at(0),
                list: (list.0.to_owned(), list.1),
                items,
                continues: remaining.is_some(),
                remaining: remaining.unwrap_or(0),
            });
        }
    }

    /// Notes the lists whose pages are missing. Call it after the last source.
    pub(crate) fn note_missing_pages(&mut self) {
        let pages = std::mem::take(&mut self.pages);
        for (page, missing) in pages::incomplete(&pages) {
            self.warn(page.place.clone(), Issue::PagesMissing(missing).into());
        }
    }

    /// Fails if the current source has no Kubernetes data. The problem describes what it has instead.
    pub(crate) fn end_source(&mut self, start: &Checkpoint) -> Result<(), Problem> {
        if self.found_since(start) {
            return Ok(());
        }
        let has_errors = self
            .sources
            .last()
            .is_some_and(|path| super::bundle::is_error_list(path))
            && self.checkpoint().skipped > start.skipped;
        Err(match self.source.unusable.take() {
            Some(problem) => problem,
            None if has_errors => Issue::BundleErrors.into(),
            None => Problem::NothingFound,
        })
    }

    /// Fails if an archive has no Kubernetes data, with the error of its first damaged file if there is one.
    pub(crate) fn end_archive(&self, name: &str, start: &Checkpoint) -> Result<(), LoadError> {
        if self.found_since(start) {
            return Ok(());
        }
        let nothing_found = || crate::input::source_error(name, Problem::NothingFound);
        Err(self.first_damaged(start.notes).unwrap_or_else(nothing_found))
    }

    /// The error of the first skipped file that may contain objects, starting at note index `from`.
    pub(crate) fn first_damaged(&self, from: usize) -> Option<LoadError> {
        self.notes.iter().skip(from).find_map(|note| match note {
            Note::FileSkipped(error) if note.is_missing_input() => Some(error.clone()),
            _ => None,
        })
    }

    fn kubectl_message(&mut self, line: u64, kubectl_message: KubectlMessage) {
        let place = self.place_at(line);
        let source = &mut self.source;
        match &kubectl_message {
            KubectlMessage::Failure { message, .. } | KubectlMessage::NotFound(message) => {
                source
                    .unusable
                    .take_if(|problem| *problem == Issue::NoResources.into());
                source
                    .unusable
                    .get_or_insert(Issue::ErrorMessage(excerpt_of(message, 200)).into());
            }
            KubectlMessage::NoResources => drop(source.unusable.get_or_insert(Issue::NoResources.into())),
            KubectlMessage::Other | KubectlMessage::LogsBegin | KubectlMessage::IncompleteDiscovery(_) => {}
        }
        if kubectl_message.is_failure() && source.failures.len() < MAX_FAILURE_NOTES {
            if source.failures.contains_key(&kubectl_message) {
                return;
            }
            source.failures.insert(kubectl_message.clone(), self.notes.len());
            match kubectl_message {
                KubectlMessage::IncompleteDiscovery(groups) => {
                    self.notes.push(Note::IncompleteDiscovery { place, groups });
                }
                KubectlMessage::Failure {
                    forbidden: Some(what),
                    ..
                } => {
                    let why = NotListed::Forbidden;
                    self.notes.push(Note::NotRead { what, why });
                }
                KubectlMessage::Failure { message, .. } => {
                    self.warn(place, Issue::RequestFailed(excerpt_of(&message, 200)).into());
                }
                _ => {}
            }
            return;
        }
        match source.messages.and_then(|at| self.notes.get_mut(at)) {
            Some(Note::TextPassedOver { count, .. }) => *count = count.saturating_add(1),
            _ => {
                source.messages = Some(self.notes.len());
                self.notes.push(Note::TextPassedOver { place, count: 1 });
            }
        }
    }

    fn warn(&mut self, place: Place, problem: Problem) {
        self.notes
            .push(Note::FileSkipped(LoadError::of_document(place, problem)));
    }

    fn place_at(&self, line: u64) -> Place {
        Place {
            line,
            ..self.place(self.origin(0))
        }
    }
}
