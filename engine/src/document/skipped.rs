//! The user's actions that a run could not perform. They stay in the document, because another edit can repair them.

use super::{ActionSource, Performance, RunMoment};
use crate::Recorder;
use kubeloupe_formats::error::{LoadError, Problem};
use kubeloupe_formats::text::{Lang, describe_error};

#[derive(Clone, PartialEq, Debug)]
pub struct SkippedAction {
    /// Its index among the document's actions.
    pub index: usize,
    /// The moment just after it.
    pub moment: RunMoment,
    /// The key of its first request, such as `delete`.
    verb: String,
    /// Whether it has other requests, which are performed.
    is_partial: bool,
    cause: Cause,
}

#[derive(Clone, PartialEq, Debug)]
enum Cause {
    MissingTarget(String),
    Unreadable(LoadError),
}

impl SkippedAction {
    pub fn title(&self, lang: Lang) -> String {
        tr!(
            lang,
            skipped_action_title,
            verb = if self.is_partial { "partial" } else { &self.verb }
        )
    }

    /// Why it is skipped, as a sentence.
    pub fn cause(&self, lang: Lang) -> String {
        match &self.cause {
            Cause::MissingTarget(object) => tr!(lang, skipped_action_missing_target, object = object),
            // The place is in a text that the user has never seen.
            Cause::Unreadable(error) => describe_error(
                &LoadError {
                    place: Box::default(),
                    field: String::new(),
                    ..error.clone()
                },
                lang,
            ),
        }
    }
}

impl<R: Recorder> Performance<R> {
    /// The actions that cannot be read, and those whose target the first run has not found so far.
    pub fn skipped_actions(&self) -> Vec<SkippedAction> {
        let entries = self.sources().iter().enumerate().filter_map(|(entry, source)| {
            let &ActionSource::User(index) = source else {
                return None;
            };
            let cause = match self.error_of(index) {
                Some(error) => match &error.problem {
                    Problem::NoSuchNode { name } => Cause::MissingTarget(format!("Node {name}")),
                    Problem::NoSuchZone { name } => Cause::MissingTarget(name.clone()),
                    _ => Cause::Unreadable(error.clone()),
                },
                None => Cause::MissingTarget(self.primary().missing_target(entry)?.to_owned()),
            };
            let action = &self.actions()[index];
            let mut fields = action
                .requests()
                .iter()
                .filter_map(|request| request.as_object())
                .flatten();
            Some(SkippedAction {
                index,
                moment: RunMoment {
                    after_steps: 0,
                    action_count: Some(index + 1),
                    ..action.moment()
                },
                verb: fields
                    .find(|field| field.1.is_object())
                    .map(|field| field.0.clone())
                    .unwrap_or_default(),
                is_partial: self.error_of(index).is_none()
                    && (self.sources().iter().enumerate()).any(|(entry, other)| {
                        other == source && self.primary().missing_target(entry).is_none()
                    }),
                cause,
            })
        });
        let mut skipped = Vec::from_iter(entries);
        skipped.dedup_by_key(|action| action.index);
        skipped
    }
}
