//! Finds paginated lists with missing pages.

use crate::error::Place;
use std::collections::BTreeMap;

/// One response to a list request.
#[derive(Debug)]
pub(crate) struct Page {
    pub(crate) place: Place,
    /// The list's kind and resourceVersion, which all its pages share.
    pub(crate) list: (String, u64),
    pub(crate) items: u64,
    /// Whether the response has a continue token.
    pub(crate) continues: bool,
    /// `remainingItemCount`, or 0. The server omits it if the request has a selector.
    pub(crate) remaining: u64,
}

/// The earliest page of each incomplete list, and how many objects are missing (0 if that is unknown).
pub(super) fn incomplete(pages: &[Page]) -> Vec<(&Page, u64)> {
    let mut lists: BTreeMap<_, Vec<&Page>> = BTreeMap::new();
    for (index, page) in pages.iter().enumerate() {
        // A page without a resourceVersion cannot be matched to others, so it counts as a list of its own.
        let alone = (page.list.1 == 0).then_some(index);
        lists.entry((&page.list, alone)).or_default().push(page);
    }
    let mut found = Vec::new();
    for pages in lists.into_values() {
        let continued = pages.iter().rev().filter(|page| page.continues);
        let Some(first) = continued.max_by_key(|page| page.remaining) else {
            continue;
        };
        let later = pages.iter().map(|page| page.items).sum::<u64>() - first.items;
        let missing = first.remaining.saturating_sub(later);
        if missing > 0 || pages.iter().all(|page| page.continues) {
            found.push((*first, missing));
        }
    }
    found
}
