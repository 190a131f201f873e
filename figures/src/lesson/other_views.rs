//! Points to another view of the same run, if a lesson's view lacks an event or cannot draw what happens.

use super::LessonError;
use super::cursor::Cursor;
use super::error::sentence_separator;
use super::pattern::Pattern;
use super::scenario_draft::ScenarioDraft;
use crate::figure::Story;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::{EventLog, KeyEvent, UnfinishedDrain};
use kubeloupe_engine::{Run, budget};

/// The most events that a message offers.
const MAX_OFFERED: usize = 3;

/// The note for a run that fails a zone or drains a node in a view that shows little of that. `is_guessed` is whether the
/// author has not chosen the view.
pub(super) fn view_note(Cursor { story, draft, .. }: &Cursor, is_guessed: bool) -> Option<LessonError> {
    let (world, has_failure) = (
        story.world(),
        story.events().iter().any(|event| event.name == "nodeDown"),
    );
    let creates_node = draft
        .actions()
        .iter()
        .any(|action| action["create"]["kind"] == "Node");
    let topic = match story.lens() {
        Lens::Deletion if is_guessed && has_failure && world.config().has_zones => "zone",
        Lens::Deletion
            if is_guessed
                && !world.drains().is_empty()
                && creates_node
                && draft.appearance.links.is_empty() =>
        {
            "drain"
        }
        Lens::Expectations | Lens::Hash if UnfinishedDrain::of(world).is_some() => "blocked",
        _ => return None,
    };
    Some(LessonError::new("lesson.view", |lang| {
        tr!(lang, lesson_note_nodes_view, topic = topic)
    }))
}

/// The warning for a pattern that matches nothing in `story` because of the lesson's view: another view has
/// the event in this run, or this view never has events of that name. It describes the first match after `position`.
pub(super) fn wrong_view_warning(
    draft: &ScenarioDraft,
    story: &Story,
    position: usize,
    pattern: &Pattern,
    field: &str,
) -> Option<LessonError> {
    if story.events().iter().any(|event| pattern.matches(event)) {
        return None;
    }
    let view = story.lens();
    let other_views = Lens::ALL
        .into_iter()
        .filter(|&other| other != view && pattern.is_named_in(other));
    let found = other_views.clone().find_map(|other| {
        let mut events = budget::optional(|| events_in(other, draft.clone(), story))??;
        events.retain(|event| pattern.matches(event));
        let last = events.len().checked_sub(1)?;
        let next = events.iter().position(|event| event.position > position);
        Some((other, events.swap_remove(next.unwrap_or(last))))
    });
    let Some((other, event)) = found else {
        let other = other_views
            .clone()
            .next()
            .filter(|_| !pattern.is_named_in(view))?;
        return Some(LessonError::new(field, |lang| {
            let (view, other) = (view.slug(), other.slug());
            tr!(
                lang,
                lesson_event_name_not_in_view,
                name = &pattern.name,
                view = view,
                other = other
            )
        }));
    };
    let counterparts = counterparts(&event, story.events());
    Some(LessonError::new(field, |lang| {
        let (view, other, time) = (view.slug(), other.slug(), event.time.to_string());
        let remedy = match counterparts.is_empty() {
            true => tr!(lang, lesson_event_change_view, other = other),
            false => tr!(
                lang,
                lesson_event_counterparts,
                view = view,
                events = counterparts.join(lang.comma())
            ),
        };
        let event = Pattern::from_event(&event).to_string();
        tr!(
            lang,
            lesson_event_in_other_view,
            event = event,
            view = view,
            other = other,
            time = time
        ) + sentence_separator(lang)
            + &remedy
    }))
}

/// The events of `story` in another view.
fn events_in(view: Lens, mut draft: ScenarioDraft, story: &Story) -> Option<Vec<KeyEvent>> {
    draft.options = view.into();
    if let Ok(story) = draft.simulate() {
        return Some(story.events().to_vec());
    }
    // The deletion view has events even if there are too many objects to draw.
    let mut run = (view == Lens::Deletion)
        .then(|| Run::from_scenario(story.scenario().clone(), EventLog::default()))?;
    while budget::spend_steps(50, run.world(), None) && !run.advance(50).ok()? {}
    Some(run.recorder.events().to_vec())
}

/// The `events` about the subject of `wanted` in its simulation step, or else at its time, as code.
fn counterparts(wanted: &KeyEvent, events: &[KeyEvent]) -> Vec<String> {
    let simultaneous = events.iter().filter(|event| {
        event.time == wanted.time
            && event.subject == wanted.subject
            && !["start", "end"].contains(&event.name)
    });
    let has_same_step = simultaneous
        .clone()
        .any(|event| event.position == wanted.position);
    let nearest = simultaneous.filter(|event| !has_same_step || event.position == wanted.position);
    Vec::from_iter(
        nearest
            .take(MAX_OFFERED)
            .map(|event| format!("`{}`", Pattern::from_event(event))),
    )
}
