//! The patterns by which a lesson refers to events, such as `removed Pod shop/*`.

use super::LessonError;
use super::error::suggestion;
use kubeloupe_engine::lenses::events;
use kubeloupe_engine::lenses::events::{KeyEvent, matches_wildcard};
use kubeloupe_formats::error::closest_match;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::fmt;

/// The maximum number of events that an error lists.
const MAX_LISTED_EVENTS: usize = 30;

/// `name subject (detail)`. An omitted part matches anything, and `*` matches any characters.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(super) struct Pattern {
    /// The event's name, such as `removed`.
    pub name: String,
    /// What the event is about, such as `Pod shop/web-1`.
    pub subject: String,
    /// The text in parentheses, such as `stuck` in `end (stuck)`.
    pub detail: String,
}

/// The value of a step's `at`.
#[derive(Deserialize)]
#[serde(try_from = "String")]
pub(super) enum EventOrTime {
    Event(Pattern),
    Time(String),
}

impl TryFrom<String> for EventOrTime {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.starts_with(|first: char| first.is_ascii_digit()) {
            true => Ok(EventOrTime::Time(text)),
            false => text.try_into().map(EventOrTime::Event),
        }
    }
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
        if !events::names().any(|known_name| known_name == name) {
            let known_names = Vec::from_iter(BTreeSet::from_iter(events::names()));
            let suggestion = ["deleted", "delete", "gone"].contains(&name).then_some("removed");
            return Err(match suggestion.or_else(|| closest_match(name, &known_names)) {
                Some(suggestion) => {
                    format!(
                        "unknown event `{name}`, expected `{suggestion}` or another that `--events` lists"
                    )
                }
                None => format!(
                    "unknown event `{name}`, expected one of {}",
                    known_names.join(", ")
                ),
            });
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
    pub(super) fn from_event(event: &KeyEvent) -> Self {
        Pattern {
            name: event.name.to_owned(),
            subject: event.subject.clone(),
            detail: event.detail.clone(),
        }
    }

    /// An object that pictures omit matches only if the pattern names its kind.
    pub(super) fn matches(&self, event: &KeyEvent) -> bool {
        self.name == event.name
            && (!event.is_bookkeeping || self.subject.starts_with(char::is_alphabetic))
            && self.matches_subject(&event.subject)
            && matches_wildcard(&self.detail, &event.detail)
    }

    /// Whether a view can have events with this name.
    pub(super) fn is_named_in(&self, view: kubeloupe_engine::lenses::Lens) -> bool {
        events::names_in(view).any(|name| name == self.name)
    }

    pub(super) fn matches_subject(&self, subject: &str) -> bool {
        matches_wildcard(&self.subject, subject)
    }

    /// The error for a pattern that has too few matches among `later_events`. It lists the events that do happen.
    pub(super) fn not_found_error(
        &self,
        field: String,
        wrong_view: Option<&LessonError>,
        earlier_events: &[KeyEvent],
        later_events: &[KeyEvent],
    ) -> LessonError {
        let is_similar = |event: &KeyEvent| event.name == self.name || event.subject == self.subject;
        let only_similar = later_events.len() > MAX_LISTED_EVENTS && later_events.iter().any(is_similar);
        let listed_events = later_events
            .iter()
            .filter(|event| !only_similar || is_similar(event));
        let list: String = listed_events
            .take(MAX_LISTED_EVENTS)
            .map(|event| format!("\n  {}", Pattern::from_event(event)))
            .collect();
        let pattern_text = &self.to_string();
        let count = later_events.iter().filter(|event| self.matches(event)).count();
        let similar_patterns = later_events
            .iter()
            .filter(|event| event.name == self.name)
            .map(|event| {
                let mut pattern = Pattern::from_event(event);
                for (part, pattern_part) in [
                    (&mut pattern.subject, &self.subject),
                    (&mut pattern.detail, &self.detail),
                ] {
                    if matches_wildcard(pattern_part, part) {
                        part.clone_from(pattern_part);
                    }
                }
                pattern.to_string()
            });
        let stuck_end_event = later_events
            .last()
            .filter(|end| end.name == "end" && end.detail == "stuck");
        // Suggest no similar events if the run ends with this subject's deletion stuck: the cause is not a misspelling.
        let similar_patterns: Vec<_> = similar_patterns
            .filter(|_| stuck_end_event.is_none_or(|end| end.subject != self.subject))
            .collect();
        let stuck_caption =
            |lang| stuck_end_event.map_or_else(String::new, |end| format!("\n{}", end.caption(lang)));
        LessonError::new(field, |lang| {
            let cause = if let Some(warning) = wrong_view {
                warning.message(lang).to_owned()
            } else if count > 0 {
                tr!(
                    lang,
                    lesson_event_too_few_matches,
                    event = pattern_text,
                    count = count
                )
            } else if earlier_events.iter().any(|event| self.matches(event)) {
                tr!(lang, lesson_event_already_happened, event = pattern_text)
            } else {
                tr!(lang, lesson_event_missing, event = pattern_text)
                    + &suggestion(pattern_text, &similar_patterns, lang)
                    + &stuck_caption(lang)
            };
            format!(
                "{cause}\n{}{list}",
                tr!(lang, lesson_later_events, count = later_events.len())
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
