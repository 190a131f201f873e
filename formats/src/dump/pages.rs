//! Finds paginated lists with missing pages.

use crate::error::Place;
use std::collections::BTreeMap;

/// One response to a list request.
#[derive(Debug)]
pub(crate) struct Page {
    pub(crate) place: Place,
    /// The list's kind and resourceVersion, which all its pages share.
    pub(crate) list_key: (String, u64),
    pub(crate) item_count: u64,
    /// Whether the response has a continue token.
    pub(crate) has_continue_token: bool,
    /// `remainingItemCount`, or 0. The server omits it if the request has a selector.
    pub(crate) remaining_item_count: u64,
}

/// The earliest page of each incomplete list, and how many objects are missing (0 if that is unknown).
pub(super) fn incomplete_lists(pages: &[Page]) -> Vec<(&Page, u64)> {
    let mut lists: BTreeMap<_, Vec<&Page>> = BTreeMap::new();
    for (index, page) in pages.iter().enumerate() {
        // A page without a resourceVersion cannot be matched to others, so it counts as a list of its own.
        let index_if_unversioned = (page.list_key.1 == 0).then_some(index);
        lists
            .entry((&page.list_key, index_if_unversioned))
            .or_default()
            .push(page);
    }
    let mut incomplete = Vec::new();
    for pages in lists.into_values() {
        let pages_with_token = pages.iter().rev().filter(|page| page.has_continue_token);
        let Some(first_page) = pages_with_token.max_by_key(|page| page.remaining_item_count) else {
            continue;
        };
        let later_item_count = pages.iter().map(|page| page.item_count).sum::<u64>() - first_page.item_count;
        let missing_count = first_page.remaining_item_count.saturating_sub(later_item_count);
        if missing_count > 0 || pages.iter().all(|page| page.has_continue_token) {
            incomplete.push((*first_page, missing_count));
        }
    }
    incomplete
}
