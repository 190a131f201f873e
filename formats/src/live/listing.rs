use super::reply::Reply;
use crate::dump::Draft;
use crate::dump::note::NotListed;
use serde::Deserialize;

/// The state of the paginated list of one resource.
#[derive(Default)]
pub(super) struct Listing {
    /// The objects parsed so far. Restarting the list clears them.
    pub(super) drafts: Vec<Draft>,
    pub(super) continue_token: Option<String>,
    /// The last page's `remainingItemCount`.
    pub(super) remaining_item_count: u64,
    /// Listing all namespaces was forbidden, so the fallback namespace is listed.
    pub(super) uses_fallback_namespace: bool,
    restarts: u8,
    /// `None` until the list is complete or has failed.
    pub(super) outcome: Option<Result<(), NotListed>>,
}

/// What to do after a response.
#[derive(PartialEq, Eq, Debug)]
pub(super) enum NextAction {
    /// Parse this page, and then call [`Listing::add_page`].
    ParsePage(Vec<u8>),
    /// Request the next page.
    RequestPage,
    /// The list is complete or has failed.
    Done,
}

/// The maximum number of times that a list is restarted after its continue token expires.
const MAX_RESTARTS: u8 = 3;

/// The list's own metadata.
#[derive(Deserialize, Default)]
struct ListEnvelope {
    #[serde(default)]
    metadata: ListMeta,
}

#[derive(Deserialize, Default)]
#[serde(rename_all = "camelCase")]
struct ListMeta {
    #[serde(rename = "continue")]
    continue_token: Option<String>,
    remaining_item_count: Option<u64>,
}

impl Listing {
    /// Creates a list that has not started. If it is not `needed`, it is already complete and empty.
    pub(super) fn new(needed: bool) -> Self {
        Listing {
            outcome: (!needed).then_some(Ok(())),
            ..Listing::default()
        }
    }

    pub(super) fn handle_reply(&mut self, reply: Reply) -> NextAction {
        match reply {
            Reply::Answer {
                status: 200, body, ..
            } => NextAction::ParsePage(body),
            // The continue token has expired.
            Reply::Answer { status: 410, .. } if self.restarts < MAX_RESTARTS => {
                self.restarts += 1;
                self.drafts.clear();
                self.continue_token = None;
                self.remaining_item_count = 0;
                NextAction::RequestPage
            }
            Reply::Answer { status, .. } => self.fail(NotListed::from_status(status)),
            Reply::Unreachable => self.fail(NotListed::Unreachable),
        }
    }

    /// Adds the objects of a page.
    pub(super) fn add_page(&mut self, body: &[u8], drafts: Vec<Draft>) -> NextAction {
        let Ok(ListEnvelope { metadata }) = serde_json::from_slice(body) else {
            return self.fail(NotListed::Unreadable);
        };
        let is_empty = drafts.is_empty();
        self.drafts.extend(drafts);
        self.remaining_item_count = metadata.remaining_item_count.unwrap_or(0);
        let previous_token = self.continue_token.take();
        self.continue_token = metadata.continue_token.filter(|token| !token.is_empty());
        if self.continue_token.is_none() {
            self.outcome = Some(Ok(()));
            return NextAction::Done;
        }
        // Stop if the server keeps returning the same empty page.
        if is_empty && previous_token == self.continue_token {
            return self.fail(NotListed::Unreadable);
        }
        NextAction::RequestPage
    }

    /// Ends the list and drops its objects, because a partial list would be mistaken for a complete one.
    pub(super) fn fail(&mut self, reason: NotListed) -> NextAction {
        self.drafts = Vec::new();
        self.continue_token = None;
        self.remaining_item_count = 0;
        self.outcome = Some(Err(reason));
        NextAction::Done
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn response(status: u16) -> Reply {
        Reply::Answer {
            status,
            retry_after_s: None,
            body: Vec::new(),
        }
    }

    #[test]
    fn pages_are_requested_until_the_token_is_empty() {
        let mut listing = Listing::default();
        let page = br#"{"metadata":{"continue":"abc","remainingItemCount":7},"items":[]}"#;
        assert_eq!(
            listing.add_page(page, vec![Draft::default()]),
            NextAction::RequestPage
        );
        assert_eq!(
            (
                listing.continue_token.as_deref(),
                listing.remaining_item_count,
                listing.drafts.len()
            ),
            (Some("abc"), 7, 1)
        );
        assert_eq!(
            listing.add_page(br#"{"metadata":{},"items":[]}"#, vec![Draft::default()]),
            NextAction::Done
        );
        assert_eq!((listing.outcome, listing.drafts.len()), (Some(Ok(())), 2));
    }

    #[test]
    fn expired_token_restarts_the_list_a_limited_number_of_times() {
        let mut listing = Listing::default();
        for _ in 0..MAX_RESTARTS {
            listing.add_page(br#"{"metadata":{"continue":"abc"}}"#, vec![Draft::default()]);
            assert_eq!(listing.handle_reply(response(410)), NextAction::RequestPage);
            assert_eq!(
                (listing.drafts.len(), listing.continue_token.as_deref()),
                (0, None)
            );
        }
        assert_eq!(listing.handle_reply(response(410)), NextAction::Done);
        assert_eq!(listing.outcome, Some(Err(NotListed::ChangesTooFast)));
    }

    #[test]
    fn failed_list_drops_earlier_pages() {
        for (reply, reason) in [
            (response(401), NotListed::Unauthorized),
            (response(403), NotListed::Forbidden),
            (response(404), NotListed::NotFound),
            (response(406), NotListed::WholeObjectsOnly),
            (response(500), NotListed::Status(500)),
            (Reply::Unreachable, NotListed::Unreachable),
        ] {
            let mut listing = Listing::default();
            listing.add_page(br#"{"metadata":{"continue":"abc"}}"#, vec![Draft::default()]);
            assert_eq!(listing.handle_reply(reply), NextAction::Done);
            assert_eq!((listing.outcome, listing.drafts.len()), (Some(Err(reason)), 0));
        }
    }

    #[test]
    fn repeated_empty_page_fails_the_list() {
        let mut listing = Listing::default();
        let page = br#"{"metadata":{"continue":"abc"},"items":[]}"#;
        assert_eq!(listing.add_page(page, Vec::new()), NextAction::RequestPage);
        assert_eq!(listing.add_page(page, Vec::new()), NextAction::Done);
        assert_eq!(listing.outcome, Some(Err(NotListed::Unreadable)));
    }
}
