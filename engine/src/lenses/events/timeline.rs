//! The events of the nodes view and the ReplicaSet expectations view, where hundreds of objects can undergo the same
//! change.
//!
//! Every occurrence is an event, so that lessons can count them. Only a few are important: within a *phase*, such as
//! the time between two faults, events with the same name and detail form a series, which is represented by its first
//! or last event.

use super::{KeyEvent, join_sentences};
use crate::recorder::RecordedStep;
use kubeloupe_core::object::Time;
use kubeloupe_core::{Map, Set};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::ActionTitle;
use std::rc::Rc;
use std::sync::Arc;

/// Which events of a series are important, so that playback stops at them. Simultaneous events count as one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Importance {
    /// The event starts a phase, and so ends every earlier series.
    StartsPhase,
    FirstInSeries,
    LastInSeries,
    FirstAndLastInSeries,
    Never,
}

/// Formats a caption from the language, the subject's name without kind or namespace, and the number of different
/// subjects in the series so far.
type CaptionFormatter = dyn Fn(Lang, &str, usize) -> String;

#[derive(Clone)]
struct Entry {
    position: usize,
    time: Time,
    name: &'static str,
    subject: String,
    detail: String,
    importance: Importance,
    /// For an action, it formats only the consequence.
    caption: Rc<CaptionFormatter>,
    action: Option<Arc<ActionTitle>>,
}

pub(crate) struct EventOutline<'t> {
    pub position: usize,
    pub time: Time,
    pub name: &'static str,
    pub detail: &'t str,
}

/// Events in order. Their captions are formatted on demand.
#[derive(Clone, Default)]
pub struct Timeline(Vec<Entry>);

/// Builds an event. [`Self::caption`] adds it to the timeline.
#[must_use]
pub(crate) struct EventBuilder<'t>(&'t mut Timeline, Entry);

impl EventBuilder<'_> {
    pub(crate) fn detail(mut self, detail: impl ToString) -> Self {
        self.1.detail = detail.to_string();
        self
    }

    pub(crate) fn caption(self, caption: impl Fn(Lang, &str, usize) -> String + 'static) {
        let EventBuilder(timeline, entry) = self;
        let caption = Rc::new(caption);
        timeline.0.push(Entry { caption, ..entry });
    }
}

impl Timeline {
    pub(crate) fn add(
        &mut self,
        step: &RecordedStep<'_>,
        name: &'static str,
        subject: &str,
        importance: Importance,
    ) -> EventBuilder<'_> {
        debug_assert!(super::names().any(|known_name| known_name == name), "{name}");
        let entry = Entry {
            position: step.position,
            time: step.world.now(),
            name,
            subject: subject.to_owned(),
            detail: String::new(),
            importance,
            caption: Rc::new(|_, _, _| String::new()),
            action: step
                .title
                .filter(|_| importance == Importance::StartsPhase && name != "drainEnded")
                .cloned(),
        };
        EventBuilder(self, entry)
    }

    pub(crate) fn truncate(&mut self, length: usize) {
        self.0.retain(|entry| entry.position <= length);
    }

    /// Keeps playback from stopping at the events of the last step.
    pub(crate) fn demote_events_at(&mut self, position: usize) {
        for entry in self
            .0
            .iter_mut()
            .rev()
            .take_while(|entry| entry.position == position)
        {
            entry.importance = Importance::Never;
        }
    }

    /// The number of events with this name.
    pub fn count(&self, name: &str) -> usize {
        self.0.iter().filter(|entry| entry.name == name).count()
    }

    /// Whether the last event has this name and position.
    pub(crate) fn last_event_is(&self, name: &str, position: usize) -> bool {
        self.0
            .last()
            .is_some_and(|entry| (entry.name, entry.position) == (name, position))
    }

    /// Whether the last event is at this position.
    pub fn has_event_at(&self, position: usize) -> bool {
        self.0.last().is_some_and(|entry| entry.position == position)
    }

    /// All events.
    pub fn events(&self) -> impl Iterator<Item = KeyEvent> {
        self.with_importance()
            .map(|(entry, (subject_count, important))| entry.to_key_event(subject_count, important))
    }

    /// Like [`Self::events`], without the cost of the other events' captions.
    pub fn events_named(&self, names: &[&str]) -> impl Iterator<Item = KeyEvent> {
        let entries = self
            .with_importance()
            .filter(|(entry, _)| names.contains(&entry.name));
        entries.map(|(entry, (subject_count, important))| entry.to_key_event(subject_count, important))
    }

    /// The events without repeats: of simultaneous events with the same name and detail, only the important ones and
    /// the last one are kept. Each zone keeps its change of state, which sets its rate, and each Pod its refusal.
    pub(crate) fn deduplicated_events(&self) -> Vec<KeyEvent> {
        let (mut events, mut seen) = (Vec::<KeyEvent>::new(), Vec::new());
        let entries: Vec<_> = self.with_importance().collect();
        for (entry, (subject_count, important)) in entries.into_iter().rev() {
            if events
                .last()
                .is_some_and(|next_event| next_event.time != entry.time)
            {
                seen.clear();
            }
            if important
                || ["zoneState", "evictionRefused"].contains(&entry.name)
                || !seen.contains(&(entry.name, &entry.detail))
            {
                seen.push((entry.name, &entry.detail));
                events.push(entry.to_key_event(subject_count, important));
            }
        }
        events.reverse();
        events
    }

    /// All events, without the cost of their captions.
    pub(crate) fn outline(&self) -> impl Iterator<Item = EventOutline<'_>> {
        self.0.iter().map(|entry| EventOutline {
            position: entry.position,
            time: entry.time,
            name: entry.name,
            detail: &entry.detail,
        })
    }

    /// The caption of the event with this name at a position, important or not.
    pub(crate) fn caption_of(&self, name: &str, position: usize, lang: Lang) -> Option<String> {
        let entry = self
            .0
            .iter()
            .rfind(|entry| (entry.name, entry.position) == (name, position))?;
        Some(entry.caption(lang, 1))
    }

    /// The positions of the important events.
    pub fn key_positions(&self) -> impl Iterator<Item = usize> {
        self.with_importance()
            .filter_map(|(entry, (_, important))| important.then_some(entry.position))
    }

    /// The position, name and caption of each important event. An action's caption lacks its title.
    pub fn important_events(&self, lang: Lang) -> impl Iterator<Item = (usize, &'static str, String)> {
        let important = self.with_importance().filter(|(_, (_, important))| *important);
        important.map(move |(entry, (subject_count, _))| {
            let is_own_step = entry
                .action
                .as_ref()
                .is_some_and(|action| action.position == entry.position);
            let describe = if is_own_step {
                Entry::consequence
            } else {
                Entry::caption
            };
            (entry.position, entry.name, describe(entry, lang, subject_count))
        })
    }

    /// The caption of the last important event at a position.
    pub fn caption(&self, position: usize, lang: Lang) -> Option<String> {
        let important_entries = self
            .with_importance()
            .filter(|(entry, (_, important))| *important && entry.position == position);
        important_entries
            .last()
            .map(|(entry, (subject_count, _))| entry.caption(lang, subject_count))
    }

    /// The name and detail of the last important event at a position, or else of the last event there.
    pub fn main_event(&self, position: usize) -> Option<(&'static str, &str)> {
        let entries = self
            .with_importance()
            .filter(|(entry, _)| entry.position == position);
        let (entry, _) = entries.max_by_key(|&(_, (_, important))| important)?;
        Some((entry.name, &entry.detail))
    }

    /// The caption of the last event at a position, important or not.
    pub(crate) fn last_event_caption(&self, position: usize, lang: Lang) -> Option<String> {
        let entry = self.0.iter().rfind(|entry| entry.position == position)?;
        Some(entry.caption(lang, 1))
    }

    /// Each entry with the number of subjects in its series so far, and whether it is important.
    fn with_importance(&self) -> impl Iterator<Item = (&Entry, (usize, bool))> {
        let (mut series, mut phase_start_time) = (Map::default(), None);
        let mut results: Vec<(usize, bool)> = Vec::new();
        for (index, entry) in self.0.iter().enumerate() {
            if entry.importance == Importance::StartsPhase
                && phase_start_time.replace(entry.time) != Some(entry.time)
            {
                series.clear();
            }
            let (start_time, subjects, last_important_index) = series
                .entry((entry.name, &entry.detail))
                .or_insert((entry.time, Set::default(), None::<usize>));
            subjects.insert(&entry.subject);
            let is_first = entry.time == *start_time;
            let important = entry.importance != Importance::Never
                && (is_first || entry.importance != Importance::FirstInSeries);
            if important && let Some(previous_index) = last_important_index.replace(index) {
                results[previous_index].1 = entry.importance == Importance::FirstAndLastInSeries
                    && !is_first
                    && self.0[previous_index].time == *start_time;
            }
            results.push((subjects.len(), important));
        }
        self.0.iter().zip(results)
    }
}

impl Entry {
    fn to_key_event(&self, subject_count: usize, important: bool) -> KeyEvent {
        let (subject, detail) = (self.subject.clone(), self.detail.clone());
        let caption = |lang| self.consequence(lang, subject_count);
        let mut event = KeyEvent::new(self.position, self.time, self.name, subject, detail, caption);
        (event.important, event.is_routine) = (important, self.name == "removed");
        event.of_action(self.action.as_deref())
    }

    fn caption(&self, lang: Lang, subject_count: usize) -> String {
        let title = self.action.as_ref().map(|action| action.sentence(lang));
        join_sentences(
            title.unwrap_or_default(),
            &self.consequence(lang, subject_count),
            lang,
        )
    }

    fn consequence(&self, lang: Lang, subject_count: usize) -> String {
        let name = self.subject.rsplit([' ', '/']).next().unwrap_or_default();
        (self.caption)(lang, name, subject_count)
    }
}
