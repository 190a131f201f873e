//! Moves the variants of a lesson to a step's event, and finds the moment that each one shows.
//!
//! A cursor marks where the search for the next event starts. It can be earlier than the picture, because all variants
//! show the same time although a later step can still refer to any event at that time.

use crate::figure::{Moment, Story};
use crate::lesson::cursor::Cursor;
use crate::lesson::pattern::Pattern;
use crate::lesson::{LessonError, taint_race};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::lenses::events::KeyEvent;

/// Moves each variant, or just `only_variant`, to its `nth` next matching event, and returns the moments to show.
/// Variants that are excluded or have no such event advance to just before the latest of those events.
pub(super) fn seek_to_event(
    field: &str,
    pattern: &Pattern,
    nth: usize,
    only_variant: Option<usize>,
    cursors: &mut [Cursor],
) -> Result<Vec<Moment>, LessonError> {
    let matches = Vec::from_iter(cursors.iter().map(|cursor| find_event(cursor, pattern, nth)));
    let target = |index: usize| matches[index].filter(|_| only_variant.is_none_or(|only| only == index));
    let times =
        (0..cursors.len()).filter_map(|index| Some(cursors[index].story.event_at(target(index)?).time));
    let Some(time) = times.max() else {
        let cursor = &cursors[only_variant.unwrap_or(0)];
        let (earlier_events, later_events) = cursor.story.events().split_at(cursor.moment.event + 1);
        let error = cursor.not_found_error(pattern, format!("{field}.at"), earlier_events, later_events);
        // The race delays the end of a health check by less than a second.
        let since = Time(cursor.event().time.0 - Duration::from_secs(1).0);
        let happens = |story: &Story| {
            let later_events = story.events().iter().filter(|event| event.time >= since);
            let earlier_matches = earlier_events
                .iter()
                .filter(|event| event.time >= since && pattern.matches(event));
            later_events.filter(|event| pattern.matches(event)).count() >= earlier_matches.count() + nth
        };
        return Err(taint_race::explain(error, cursor, happens).into_missed_moment());
    };
    let shown_moments = cursors.iter_mut().enumerate().map(|(index, cursor)| {
        match target(index) {
            Some(moment) => cursor.moment = moment,
            None => advance_to_just_before(cursor, time),
        }
        let simultaneous_match = matches[index].filter(|&moment| cursor.story.event_at(moment).time == time);
        simultaneous_match.unwrap_or_else(|| moment_at_time(cursor, time))
    });
    Ok(shown_moments.collect())
}

/// The error for an `at` whose `time` lies before the cursor.
pub(super) fn passed_time_error(field: String, cursor: &Cursor, time: Time) -> LessonError {
    let shown = cursor.event();
    let error = LessonError::new(field, |lang| {
        tr!(lang, lesson_time_already_passed, now = shown.time.to_string())
    });
    let is_shown = |event: &&KeyEvent| (event.name, &event.subject) == (shown.name, &shown.subject);
    let comes_earlier = |story: &Story| {
        let event = story.events().iter().rfind(is_shown);
        cursor.moment.time.is_none() && event.is_some_and(|event| event.time <= time)
    };
    taint_race::explain(error, cursor, comes_earlier).into_missed_moment()
}

/// The moments that show every variant at the time of the cursor of `leader`.
pub(super) fn moments_following(leader: usize, cursors: &[Cursor]) -> Vec<Moment> {
    let time = cursors[leader].event().time;
    let mut moments = Vec::from_iter(cursors.iter().map(|cursor| moment_at_time(cursor, time)));
    moments[leader] = cursors[leader].moment;
    moments
}

/// The state after all steps up to `time`. A variant that is shown at its end stays there.
fn moment_at_time(cursor: &Cursor, time: Time) -> Moment {
    match cursor.moment == cursor.story.last_moment() && cursor.event().time <= time {
        true => cursor.moment,
        false => cursor.story.moment_at(time),
    }
}

fn find_event(cursor: &Cursor, pattern: &Pattern, nth: usize) -> Option<Moment> {
    let events = cursor.story.events();
    let start_index = cursor.first_searched_event();
    let mut matches = (start_index..events.len()).filter(|&index| pattern.matches(&events[index]));
    matches.nth(nth - 1).map(Moment::at_event)
}

/// Stops just before `time`, so that later steps can still match the events at that time.
fn advance_to_just_before(cursor: &mut Cursor, time: Time) {
    let preceding_index = cursor.story.events().iter().rposition(|event| event.time < time);
    if let Some(preceding_index) = preceding_index.filter(|&index| index > cursor.moment.event) {
        cursor.moment = Moment::at_event(preceding_index);
    }
    // Also advance this variant's clock, from which an option's actions are timed.
    if cursor.moment != cursor.story.last_moment() && time - cursor.event().time > Duration::from_secs(1) {
        cursor.moment = cursor.story.moment_at(Time(time.0 - 1));
    }
}
