//! Opens stored data as the workbench does. The lenses' tests compare what the frozen entries then show.

mod conversions;
mod releases;

pub use releases::{assert_released_states, recorded_cases};
#[cfg(not(target_family = "wasm"))]
pub use releases::{recorded_releases, recorded_state};

use super::{StoredState, read_drawing, storage};
use crate::lenses::deletion::model::start_of;
use crate::state::Setup;
use kubeloupe_core::slices::run_to_completion;
use kubeloupe_engine::document::Editor;
use kubeloupe_formats::text::Lang;
use serde_json::Value;

pub fn of_link(link: &str) -> StoredState {
    StoredState::of_link(link.trim()).unwrap().unwrap()
}

/// The drawing that one key of the browser's storage holds, if any.
pub fn of_key(key: &str, text: &Value) -> Option<StoredState> {
    let text = match key.split('.').nth(1)? {
        "drawing" => text.as_str().unwrap().to_owned(),
        "nodes" => storage::node_cluster_drawing(text.as_str().unwrap()).unwrap(),
        _ => return None,
    };
    Some(read_drawing(&text).unwrap().1)
}

/// What a release stored before a reload, without the changes that need a browser.
pub fn of_record(text: &str) -> Value {
    let mut record = text.parse().unwrap();
    storage::take_private_omission(&mut record, Lang::En);
    record
}

/// The document, and the notes for the user.
pub fn try_restore(stored: &StoredState) -> Result<(Editor<Setup>, Vec<String>), String> {
    let start = start_of(stored.saved.cluster.as_ref().unwrap());
    run_to_completion(stored.editor(start, Lang::En, &mut Default::default()))
}

/// The document, of which nothing may be left out or approximated.
pub fn restored(stored: &StoredState) -> Editor<Setup> {
    let (editor, notes) = try_restore(stored).unwrap();
    assert_eq!(notes, [""; 0]);
    editor
}
