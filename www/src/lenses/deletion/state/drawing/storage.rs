//! Stores drawings in the browser, one key for each.
//!
//! `localStorage` holds only drawings that started empty or from built-in data. An edited upload or link can contain a
//! real cluster, so it goes to `sessionStorage` and disappears with the tab.

use crate::browser::{local_storage, session_storage, shared_key};
use kubeloupe_engine::document::RunMoment;
use web_sys::Storage;

/// The id of the drawing follows.
const KEY_PREFIX: &str = "kubeloupe.drawing.";
/// The moment that was shown last has a key of its own, so that stepping in one tab is no edit for the others.
const MOMENT_PREFIX: &str = "kubeloupe.moment.";

/// Where a drawing is kept.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum DrawingStorage {
    /// It survives closing the tab.
    Browser,
    /// It survives a reload.
    Tab,
    #[default]
    Memory,
}

/// The drawing that is open in this tab.
#[derive(Clone, Copy)]
pub struct OpenDrawing {
    pub id: u64,
    /// The checksum of the stored text that this tab last read or wrote.
    pub checksum: Option<u32>,
}

impl DrawingStorage {
    fn storage(self) -> Option<Storage> {
        match self {
            DrawingStorage::Browser => local_storage(),
            DrawingStorage::Tab => session_storage(),
            DrawingStorage::Memory => None,
        }
    }

    /// The ids of the stored drawings.
    pub fn ids(self) -> Vec<u64> {
        self.ids_with(KEY_PREFIX)
    }

    /// The ids that follow a prefix in the keys.
    pub fn ids_with(self, prefix: &str) -> Vec<u64> {
        let Some(storage) = self.storage() else {
            return Vec::new();
        };
        let id = |index| storage.key(index).ok()??.strip_prefix(prefix)?.parse().ok();
        (0..storage.length().unwrap_or(0)).filter_map(id).collect()
    }

    pub fn read(self, id: u64) -> Option<String> {
        self.storage()?.get_item(&key(id)).ok()?
    }

    /// Returns `false` if the storage is full or unavailable.
    pub fn write(self, id: u64, text: &str) -> bool {
        self.storage()
            .is_some_and(|storage| storage.set_item(&key(id), text).is_ok())
    }

    /// The moment that was shown last of the version from the time `updated`.
    pub(super) fn read_moment(self, id: u64, updated: u64) -> Option<RunMoment> {
        let text = self.storage()?.get_item(&moment_key(id)).ok()??;
        let (version, moment): (u64, RunMoment) = serde_json::from_str(&text).ok()?;
        (version == updated).then_some(moment)
    }

    /// If this fails, the drawing opens at its last change.
    pub(super) fn write_moment(self, id: u64, updated: u64, moment: RunMoment) -> Option<()> {
        let text = serde_json::json!([updated, moment]).to_string();
        self.storage()?.set_item(&moment_key(id), &text).ok()
    }

    pub(super) fn remove(self, id: u64) {
        if let Some(storage) = self.storage() {
            // Storage that refuses access holds nothing.
            let _ = storage.remove_item(&key(id));
            let _ = storage.remove_item(&moment_key(id));
        }
    }
}

fn key(id: u64) -> String {
    format!("{KEY_PREFIX}{id}")
}

fn moment_key(id: u64) -> String {
    format!("{MOMENT_PREFIX}{id}")
}

pub fn open_drawing() -> Option<OpenDrawing> {
    let (id, checksum) =
        serde_json::from_str(&session_storage()?.get_item(shared_key("openDrawing")).ok()??).ok()?;
    Some(OpenDrawing { id, checksum })
}

pub fn set_open_drawing(drawing: Option<OpenDrawing>) {
    let Some(storage) = session_storage() else { return };
    // Without this key, a reload opens the default sample and the drawing stays in the list.
    let _ = match drawing {
        Some(OpenDrawing { id, checksum }) => storage.set_item(
            shared_key("openDrawing"),
            &serde_json::json!([id, checksum]).to_string(),
        ),
        None => storage.remove_item(shared_key("openDrawing")),
    };
}
