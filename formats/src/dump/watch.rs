//! Replays the output of `kubectl get --watch --output-watch-events`.

use std::collections::BTreeMap;

/// The type of a watch event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WatchEvent {
    Changed,
    Deleted,
    /// A bookmark or an error, which carries no stored object.
    Other,
}

impl WatchEvent {
    pub(crate) fn of_type(text: &str) -> Option<Self> {
        match text {
            "ADDED" | "MODIFIED" => Some(WatchEvent::Changed),
            "DELETED" => Some(WatchEvent::Deleted),
            "BOOKMARK" | "ERROR" => Some(WatchEvent::Other),
            _ => None,
        }
    }
}

/// For each object, whether it remains after `events`, which are sorted by the index of their object.
pub(crate) fn remaining<K: Ord>(keys: &[K], events: &[(usize, WatchEvent)]) -> Vec<bool> {
    let mut last = BTreeMap::new();
    let mut remains = vec![true; keys.len()];
    for &(index, event) in events {
        if let Some((earlier, _)) = last.insert(&keys[index], (index, event)) {
            remains[earlier] = false;
        }
    }
    for (key, remains) in keys.iter().zip(&mut remains) {
        *remains &= !matches!(last.get(key), Some((_, WatchEvent::Deleted)));
    }
    remains
}
