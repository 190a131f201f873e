//! Decides which resources to list, and handles the pages of each list.

use super::{Attempt, LiveReader, Task};
use crate::dump::note::NotListed;
use crate::dump::{Accumulator, Document, Draft, DraftFacts, Note, is_custom_group};
use crate::input::{Context, Seed};
use crate::limits::Limit;
use crate::live::LiveError;
use crate::live::listing::{Listing, NextAction};
use crate::live::reply::Reply;
use crate::live::resource::Resource;
use kubeloupe_core::kept_fields::needs_body;

/// The group and name of each resource whose `spec` or `status` is parsed into typed fields ([`DraftFacts`]).
/// [`needs_body`] identifies the other kinds of which controllers read more than metadata.
const RESOURCES_WITH_TYPED_FIELDS: [(&str, &str); 5] = [
    ("", "nodes"),
    ("", "pods"),
    ("", "namespaces"),
    ("coordination.k8s.io", "leases"),
    ("networking.k8s.io", "ipaddresses"),
];

impl LiveReader {
    pub(super) fn should_list(&self, resource: &Resource) -> bool {
        let in_scope = resource.namespaced || self.options.namespace.is_none();
        let skipped = resource.is_events() || (self.skip_secrets && resource.is_secrets());
        resource.is_readable && in_scope && !skipped
    }

    /// Whether the resource at `index` is listed with `spec` and `status`, instead of only its metadata.
    pub(super) fn requests_whole_objects(&self, index: usize) -> bool {
        let resource = &self.resources[index];
        let (group, _) = resource.group_version.split_once('/').unwrap_or_default();
        // `options.facts` enables reading `spec` and `status`.
        self.options.facts
            && !resource.is_secrets()
            && (RESOURCES_WITH_TYPED_FIELDS.contains(&(group, resource.resource.as_str()))
                || needs_body(group, &resource.kind)
                || is_custom_group(group))
    }

    pub(super) fn handle_list(&mut self, index: usize, reply: Reply) -> Result<(), LiveError> {
        let previous_count = self.listings[index].drafts.len();
        let next_action = match self.listings[index].handle_reply(reply) {
            NextAction::ParsePage(body) => match self.read_page(index, &body) {
                Ok(drafts) => self.listings[index].add_page(&body, drafts),
                Err(NotListed::Unreadable) => self.listings[index].fail(NotListed::Unreadable),
                Err(reason) => self.listings[index].fail(reason),
            },
            next_action => next_action,
        };
        self.object_count = self.object_count + self.listings[index].drafts.len() - previous_count;
        let max_objects = self.options.limits.get(Limit::Objects);
        if self.object_count as u64 > max_objects {
            return Err(LiveError::Limit(Limit::Objects, max_objects));
        }
        match next_action {
            // Request the next page first, before its continue token expires.
            NextAction::RequestPage => self.queued.push_front(Attempt::first(Task::List(index))),
            NextAction::ParsePage(_) | NextAction::Done => {}
        }
        let listing = &mut self.listings[index];
        let can_fall_back = self.fallback_namespace.is_some()
            && self.resources[index].namespaced
            && !listing.uses_fallback_namespace;
        if can_fall_back && listing.outcome == Some(Err(NotListed::Forbidden)) {
            *listing = Listing::new(true);
            listing.uses_fallback_namespace = true;
            self.queued.push_back(Attempt::first(Task::List(index)));
        }
        if let Some(Err(reason)) = listing.outcome {
            self.notes.push(Note::NotRead {
                what: self.resources[index].qualified_name(),
                why: reason,
            });
        }
        Ok(())
    }

    fn read_page(&mut self, index: usize, body: &[u8]) -> Result<Vec<Draft>, NotListed> {
        let resource = &self.resources[index];
        let mut accumulator = Accumulator::default();
        accumulator.begin_source(&resource.qualified_name());
        accumulator.begin_document(1);
        let mut context = Context::new(&mut self.names, self.options.limits);
        let mut input = serde_json::Deserializer::from_slice(body);
        let result = Document::new(&mut context, &mut accumulator).read(&mut input);
        if result.is_err() || input.end().is_err() || !accumulator.has_list() {
            return Err(NotListed::Unreadable);
        }
        let api_version = self.names.intern(&resource.group_version);
        let kind = self.names.intern(&resource.kind);
        // The items have the kind `PartialObjectMetadata` or none, so the kind comes from discovery.
        for draft in &mut accumulator.drafts {
            draft.api_version = api_version;
            draft.kind = kind;
            if matches!(draft.facts, DraftFacts::None) {
                draft.facts = DraftFacts::KindUnknown(Box::default());
            }
        }
        self.newest_timestamp = self.newest_timestamp.max(accumulator.newest_timestamp);
        self.notes.append(&mut accumulator.notes);
        Ok(accumulator.drafts)
    }
}
