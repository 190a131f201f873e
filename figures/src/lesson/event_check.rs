//! The `happens` and `never` checks of a goal, which count events.

use super::LessonError;
use super::error::invalid_value_error;
use super::format::GoalSpec;
use super::pattern::Pattern;
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::events::KeyEvent;
use kubeloupe_formats::scenario::internal::{Comparison, Operator, parse_duration};
use std::ops::RangeInclusive;

const FOREVER: Time = Time(i64::MAX);

/// The number of matching events must be in `allowed_counts`. The other fields limit which events count.
#[derive(Clone)]
pub(super) struct EventCheck {
    pub pattern: Pattern,
    pub allowed_counts: RangeInclusive<usize>,
    pub times: Option<RangeInclusive<Time>>,
    before: Option<Pattern>,
    after: Option<Pattern>,
    except: Option<Pattern>,
}

/// The state of an [`EventCheck`] at some moment.
#[derive(Clone, Copy, Hash)]
pub(super) struct Tally {
    pub count: usize,
    /// Whether the event in `after` has happened.
    pub has_started: bool,
    /// Whether no later event can count.
    pub is_closed: bool,
}

impl EventCheck {
    pub(super) fn new(
        field: &str,
        spec: &GoalSpec,
        pattern: &Pattern,
        allowed_counts: RangeInclusive<usize>,
    ) -> Result<Self, LessonError> {
        let times = spec.at.as_ref().map(|text| {
            let examples = r#""< 2m", ">= 30s", 30s..32s"#;
            parse_times(text).ok_or_else(|| invalid_value_error(format!("{field}.at"), text, examples))
        });
        Ok(EventCheck {
            pattern: pattern.clone(),
            allowed_counts,
            times: times.transpose()?,
            before: spec.before.clone(),
            after: spec.after.clone(),
            except: spec.except.clone(),
        })
    }

    /// The event patterns, each with its key in the file.
    pub(super) fn patterns(&self) -> Vec<(&str, &Pattern)> {
        let key = match self.allowed_counts.end() {
            0 => "never",
            _ => "happens",
        };
        let patterns = [
            ("before", self.before.as_ref()),
            ("after", self.after.as_ref()),
            ("except", self.except.as_ref()),
            (key, Some(&self.pattern)),
        ];
        Vec::from_iter(
            patterns
                .into_iter()
                .filter_map(|(key, pattern)| Some((key, pattern?))),
        )
    }

    /// Counts the matches among `past_events`, which are all events up to `now`.
    pub(super) fn tally(&self, past_events: &[KeyEvent], now: Time) -> Tally {
        let first_match = |pattern: &Pattern| past_events.iter().position(|event| pattern.matches(event));
        let end = self.before.as_ref().and_then(first_match);
        let start = self
            .after
            .as_ref()
            .map_or(Some(0), |after| Some(first_match(after)? + 1));
        let events = past_events[..end.unwrap_or(past_events.len())].iter();
        let matches = events.skip(start.unwrap_or(usize::MAX)).filter(|event| {
            self.pattern.matches(event)
                && !self.except.as_ref().is_some_and(|except| except.matches(event))
                && self
                    .times
                    .as_ref()
                    .is_none_or(|times| times.contains(&event.time))
        });
        Tally {
            count: matches.count(),
            has_started: start.is_some(),
            is_closed: end.is_some() || self.times.as_ref().is_some_and(|times| now > *times.end()),
        }
    }

    /// Whether an event after `now` can count or not, depending on its time.
    pub(super) fn depends_on_time(&self, now: Time) -> bool {
        (self.times.as_ref()).is_some_and(|times| now < *times.start() || *times.end() < FOREVER)
    }
}

/// Reads a comparison such as `< 2m`, or a range such as `30s..32s`, which includes both ends.
fn parse_times(text: &str) -> Option<RangeInclusive<Time>> {
    if let Some((first, last)) = text.split_once("..") {
        let [first, last] = [first, last].map(|text| Some(Time::START + parse_duration(text.trim())?));
        return Some(first?..=last?).filter(|times| !times.is_empty());
    }
    let Comparison { operator, time } = Comparison::parse(text)?;
    Some(match operator {
        Operator::Less => Time::START..=Time(time.0.saturating_sub(1)),
        Operator::LessOrEqual => Time::START..=time,
        Operator::Equal => time..=time,
        Operator::GreaterOrEqual => time..=FOREVER,
        Operator::Greater => Time(time.0.saturating_add(1))..=FOREVER,
    })
}
