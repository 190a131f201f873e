//! Replays the output of `kubectl get --watch --output-watch-events`.

use kubeloupe_core::Map;

/// The type of a watch event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WatchEvent {
    Changed,
    Deleted,
    /// A bookmark or an error, which carries no stored object.
    BookmarkOrError,
}

impl WatchEvent {
    pub(crate) fn from_type(text: &str) -> Option<Self> {
        match text {
            "ADDED" | "MODIFIED" => Some(WatchEvent::Changed),
            "DELETED" => Some(WatchEvent::Deleted),
            "BOOKMARK" | "ERROR" => Some(WatchEvent::BookmarkOrError),
            _ => None,
        }
    }
}

/// For each object, whether it remains after `events`. `keys` identifies the objects. Each event comes with the index
/// of its object in `keys`, and the events are sorted by that index.
pub(crate) fn keep_flags_after_events<K: Eq + std::hash::Hash>(
    keys: &[K],
    events: &[(usize, WatchEvent)],
) -> Vec<bool> {
    let mut last_events = Map::default();
    let mut keep_flags = vec![true; keys.len()];
    for &(index, event) in events {
        if let Some((earlier_index, _)) = last_events.insert(&keys[index], (index, event)) {
            keep_flags[earlier_index] = false;
        }
    }
    for (key, keep) in keys.iter().zip(&mut keep_flags) {
        *keep &= !matches!(last_events.get(key), Some((_, WatchEvent::Deleted)));
    }
    keep_flags
}
