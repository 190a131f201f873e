//! One drawing with its edit history, and its copy in the browser's storage.

use super::History;
use super::storage::DrawingStorage;
use crate::lenses::deletion::model::{DeletionDocument, StoredDrawing};
use crate::state::checksum;

pub(super) struct Drawing {
    pub(super) id: u64,
    pub(super) title: String,
    pub(super) objects: usize,
    /// The time of the last edit, in milliseconds since 1970.
    pub(super) updated: u64,
    /// `None` until it has been opened in this tab.
    pub(super) document: Option<DeletionDocument>,
    /// The undo history while another cluster is open.
    pub(super) history: History,
    /// It derives from the user's data, so it must not outlive the tab.
    pub(super) is_private: bool,
    /// It was edited at least once. Only such drawings are stored and listed.
    pub(super) is_modified: bool,
    /// It was downloaded since the last edit.
    pub(super) is_downloaded: bool,
    /// Where its latest state is.
    pub(super) storage: DrawingStorage,
    /// The checksum of the stored text that this tab last read or wrote.
    pub(super) checksum: Option<u32>,
}

impl Drawing {
    pub(super) fn new(id: u64, title: String, is_private: bool) -> Self {
        Drawing {
            id,
            title,
            objects: 0,
            updated: id,
            document: None,
            history: History::default(),
            is_private,
            is_modified: false,
            is_downloaded: false,
            storage: DrawingStorage::Memory,
            checksum: None,
        }
    }

    pub(super) fn from_storage(storage: DrawingStorage, id: u64) -> Option<Self> {
        let text = storage.read(id)?;
        let stored = StoredDrawing::parse(&text)?;
        Some(Drawing {
            objects: stored.object_count(),
            updated: stored.updated,
            is_modified: true,
            storage,
            checksum: Some(checksum(&text)),
            ..Drawing::new(id, stored.title().to_owned(), storage != DrawingStorage::Browser)
        })
    }

    pub(super) fn set_document(&mut self, mut document: DeletionDocument) {
        self.objects = document.scenario.initial.object_count();
        document.scenario.initial.title.clone_from(&self.title);
        self.document = Some(document);
    }

    /// Changes only the title of the stored copy, which another tab may have edited. Returns whether that succeeded.
    pub(super) fn rename(&mut self, title: String) -> bool {
        if self.storage != DrawingStorage::Memory {
            let old = self.storage.read(self.id);
            let new = old
                .as_deref()
                .and_then(|text| StoredDrawing::with_title(text, &title));
            let Some(new) = new.filter(|text| self.storage.write(self.id, text)) else {
                return false;
            };
            if self.checksum == old.as_deref().map(checksum) {
                self.checksum = Some(checksum(&new));
            }
        }
        self.document
            .iter_mut()
            .for_each(|document| document.scenario.initial.title.clone_from(&title));
        self.title = title;
        true
    }

    /// Writes the drawing to the most durable storage that is allowed and has room.
    ///
    /// If another tab has changed the stored copy, both are kept: this one continues with the spare id and title.
    pub(super) fn save(&mut self, spare_id: u64, spare_title: String) {
        let stored = DrawingStorage::Browser.read(self.id);
        if stored.is_some_and(|text| Some(checksum(&text)) != self.checksum) {
            (self.id, self.title) = (spare_id, spare_title);
            self.document
                .take()
                .into_iter()
                .for_each(|document| self.set_document(document));
        }
        let text = self
            .document
            .as_ref()
            // The fields that a dump would not keep are never stored, unless they come from a built-in scenario.
            .filter(|document| !self.is_private || !document.scenario.initial.is_unfiltered())
            .and_then(|document| StoredDrawing::text(document, self.updated));
        let write = |storage: DrawingStorage| text.as_ref().is_some_and(|text| storage.write(self.id, text));
        self.storage = if !self.is_private && write(DrawingStorage::Browser) {
            self.checksum = text.as_deref().map(checksum);
            DrawingStorage::Browser
        } else if write(DrawingStorage::Tab) {
            DrawingStorage::Tab
        } else {
            DrawingStorage::Memory
        };
        if self.storage != DrawingStorage::Tab {
            DrawingStorage::Tab.remove(self.id);
        }
    }

    /// Whether closing the tab would lose edits.
    pub(super) fn is_at_risk(&self) -> bool {
        self.is_modified && !self.is_downloaded && self.storage != DrawingStorage::Browser
    }
}
