//! One drawing with its edit history, and its copy in the browser's storage.

use super::storage::DrawingStorage;
use super::{DrawingReader, SavedDrawing};
use crate::lenses::deletion::model::StoredDrawing;
use crate::state::{Lens, Setup, checksum};
use kubeloupe_engine::document::Editor;

pub(super) struct Drawing {
    pub(super) id: u64,
    pub(super) title: String,
    pub(super) objects: usize,
    pub(super) actions: usize,
    /// See [`StoredDrawing::is_drawn`].
    pub(super) is_drawn: bool,
    /// Its stored copy lacks values that the open document has.
    pub(super) has_private_values: bool,
    /// The time of the last edit, in milliseconds since 1970.
    pub(super) updated: u64,
    /// The document with its undo history, while another one is open. `None` until it has been opened in this tab.
    pub(super) editor: Option<Editor<Setup>>,
    /// The lens in which it was last changed.
    pub(super) lens: Lens,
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

/// A drawing that the user has deleted, which can be restored until the page is closed.
pub(super) struct DeletedDrawing {
    pub(super) drawing: Drawing,
    /// What the browser's storage held of it.
    pub(super) text: Option<String>,
    /// Whether its document is still the open one, and unchanged.
    pub(super) is_open: bool,
}

impl Drawing {
    pub(super) fn new(id: u64, title: String, is_private: bool) -> Self {
        Drawing {
            id,
            title,
            objects: 0,
            actions: 0,
            is_drawn: false,
            has_private_values: false,
            updated: id,
            editor: None,
            lens: Lens::Deletion,
            is_private,
            is_modified: false,
            is_downloaded: false,
            storage: DrawingStorage::Memory,
            checksum: None,
        }
    }

    pub(super) fn from_storage(storage: DrawingStorage, id: u64, read: DrawingReader) -> Option<Self> {
        let text = storage.read(id)?;
        let stored = read(&text)?;
        Some(Drawing {
            objects: stored.object_count,
            actions: stored.action_count(),
            is_drawn: stored.is_drawn,
            lens: stored.saved.lens(),
            updated: stored.updated,
            is_modified: true,
            storage,
            checksum: Some(checksum(&text)),
            ..Drawing::new(id, stored.title, storage != DrawingStorage::Browser)
        })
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

        self.title = title;
        true
    }

    /// Whether another tab has changed the stored copy.
    pub(super) fn is_changed_elsewhere(&self) -> bool {
        let stored = DrawingStorage::Browser.read(self.id);
        stored.is_some_and(|text| Some(checksum(&text)) != self.checksum)
    }

    /// Writes the drawing to the most durable storage that is allowed and has room.
    pub(super) fn save(&mut self, text: Option<String>) {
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

    pub(super) fn listed(&self) -> SavedDrawing {
        SavedDrawing {
            id: self.id,
            title: self.title.clone(),
            objects: self.objects,
            actions: self.actions,
            updated: self.updated,
        }
    }

    /// Whether closing the tab would lose edits.
    pub(super) fn is_at_risk(&self) -> bool {
        self.is_modified && !self.is_downloaded && self.storage != DrawingStorage::Browser
    }
}
