//! Selects key events by name, subject and detail.

use super::LessonError;
use crate::events::{self, KeyEvent};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fmt;

/// The number of events that an error lists.
const MAX_LISTED: usize = 30;

/// `name subject (detail)`. An omitted part matches anything, and `*` matches any characters.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Pattern {
    name: String,
    pub(super) subject: String,
    detail: String,
}

impl TryFrom<String> for Pattern {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let text = text.trim();
        let (head, detail) = text
            .strip_suffix(')')
            .and_then(|text| text.split_once('('))
            .unwrap_or((text, ""));
        let (name, subject) = head.split_once(' ').unwrap_or((head, ""));
        if !events::names().any(|known| known == name) {
            let known = Vec::from_iter(BTreeSet::from_iter(events::names())).join(", ");
            return Err(format!("unknown event `{name}`, expected one of {known}"));
        }
        let [name, subject, detail] = [name, subject, detail].map(|part| part.trim().to_owned());
        Ok(Pattern {
            name,
            subject,
            detail,
        })
    }
}

impl Pattern {
    /// The most specific pattern that matches `event`.
    pub(super) fn of(event: &KeyEvent) -> Self {
        Pattern {
            name: event.name.to_owned(),
            subject: event.subject.clone(),
            detail: event.detail.clone(),
        }
    }

    pub(super) fn matches(&self, event: &KeyEvent) -> bool {
        self.name == event.name
            && self.matches_subject(&event.subject)
            && matches(&self.detail, &event.detail)
    }

    pub(super) fn matches_subject(&self, subject: &str) -> bool {
        matches(&self.subject, subject)
    }

    /// The error for a pattern that matches too few of the `later` events. It lists those that do happen.
    pub(super) fn not_found(&self, field: String, earlier: &[KeyEvent], later: &[KeyEvent]) -> LessonError {
        let is_similar = |event: &KeyEvent| event.name == self.name || event.subject == self.subject;
        let only_similar = later.len() > MAX_LISTED && later.iter().any(is_similar);
        let listed = later.iter().filter(|event| !only_similar || is_similar(event));
        let list: String = listed
            .take(MAX_LISTED)
            .map(|event| format!("\n  {}", Pattern::of(event)))
            .collect();
        let event = &self.to_string();
        let count = later.iter().filter(|event| self.matches(event)).count();
        LessonError::new(field, |lang| {
            let cause = if count > 0 {
                tr!(lang, lesson_event_too_rare, event = event, count = count)
            } else if earlier.iter().any(|event| self.matches(event)) {
                tr!(lang, lesson_event_passed, event = event)
            } else {
                tr!(lang, lesson_event_missing, event = event)
            };
            format!(
                "{cause}\n{}{list}",
                tr!(lang, lesson_later_events, count = later.len())
            )
        })
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)?;
        if !self.subject.is_empty() {
            write!(f, " {}", self.subject)?;
        }
        if !self.detail.is_empty() {
            write!(f, " ({})", self.detail)?;
        }
        Ok(())
    }
}

fn matches(pattern: &str, text: &str) -> bool {
    let mut parts = pattern.split('*');
    let (Some(first), Some(last)) = (parts.next(), parts.next_back()) else {
        return pattern.is_empty() || pattern == text;
    };
    text.strip_prefix(first)
        .and_then(|rest| parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1)))
        .is_some_and(|rest| rest.ends_with(last))
}
