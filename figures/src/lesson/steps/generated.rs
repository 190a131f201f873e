//! Chooses the moments that an author leaves out.

use super::narration::Passage;
use super::seek::moments_following;
use super::{Resolver, StepState};
use crate::figure::{Moment, Story};
use crate::lesson::cursor::Cursor;
use crate::lesson::{LessonError, Text};
use kubeloupe_core::object::Duration;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::KeyEvent;

/// The most scenes between a command and the end of its run.
const MAX_SCENES: usize = 4;
/// The events that say what happens to an object without naming the collector's internals. Of those in one simulation
/// step, the one that comes first here describes it best.
const EFFECTS: [&str; 15] = [
    "request",
    "refused",
    "nodeDown",
    "nodeUp",
    "volume",
    "status",
    "cleanedUp",
    "removed",
    "terminating",
    "created",
    "referenceRemoved",
    "referenceAdded",
    "finalizerRemoved",
    "nodeNotReady",
    "tainted",
];

/// The indexes of a few events after the cursor that outline the rest of its run, without `end`.
fn telling_events(cursor: &Cursor) -> Vec<usize> {
    let (story, draft) = (&cursor.story, &cursor.draft);
    let events = story.events();
    let mut indexes = story.key_frames();
    if story.lens() == Lens::Deletion && !draft.options.queues {
        let rank = |&index: &usize| EFFECTS.iter().position(|name| *name == events[index].name);
        let is_shown = |index: &usize| {
            rank(index).is_some()
                && !draft.appearance.hides(&events[*index].subject)
                && !events[*index].is_bookkeeping
        };
        let effects = Vec::from_iter((0..events.len()).filter(is_shown));
        let steps = effects.chunk_by(|&one, &next| events[one].position == events[next].position);
        indexes = steps
            .filter_map(|step| step.iter().copied().min_by_key(rank))
            .collect();
    }
    // With lanes, the fates of workloads tell more than those of nodes and Pods.
    if events
        .iter()
        .any(|event| event.name == "workloadAffected" || event.name == "workloadStuck")
    {
        let names = [
            "request",
            "nodeDown",
            "nodeUp",
            "cordoned",
            "tainted",
            "drainEnded",
            "workloadStuck",
            "workloadRecovered",
        ];
        let has_refusal = events.iter().any(|event| event.name == "evictionRefused");
        indexes.retain(|&index| {
            names.contains(&events[index].name) || has_refusal && events[index].name == "evicted"
        });
    }
    let position = cursor.event().position;
    // A refusal is the point of a drain with a budget, so it replaces the eviction that precedes it.
    let is_refusal = |event: &KeyEvent| event.name == "evictionRefused" && event.position > position;
    if let Some(refusal) = events.iter().position(is_refusal) {
        indexes.retain(|&index| index != refusal && events[index].name != "evicted");
        indexes.insert(indexes.partition_point(|&index| index < refusal), refusal);
    }
    indexes.retain(|&index| {
        events[index].position > position && !matches!(events[index].name, "end" | "heartbeat")
    });
    // One object stands for all of its kind, unless a request names it.
    let subject_kind = |event: &KeyEvent| match event.name {
        "request" => Some(event.subject.clone()),
        _ => event.subject.split(' ').next().map(String::from),
    };
    let mut seen = Vec::new();
    indexes.retain(|&index| {
        let key = (
            events[index].name,
            subject_kind(&events[index]),
            &events[index].detail,
        );
        !seen.contains(&key) && {
            seen.push(key);
            true
        }
    });
    // A request can also have an event for its effect, such as `uncordoned`.
    indexes.dedup_by(|later, first| {
        events[*later].name == "request"
            && events[*first].consequences.is_some()
            && events[*later].position == events[*first].position
    });
    // The request's title has the new number already.
    if indexes.len() > MAX_SCENES && story.lens() == Lens::Expectations {
        indexes.retain(|&index| events[index].name != "scaled");
    }
    // The Job controller's tracking finalizer would take the place of the Job's result.
    if indexes.iter().any(|&index| events[index].name == "status") {
        indexes.retain(|&index| events[index].detail != "batch.kubernetes.io/job-tracking");
    }
    indexes
}

/// Removes the last of `indexes` if it has the same picture as the end. Returns the event whose caption the end gets.
fn take_last_effect(story: &Story, indexes: &mut Vec<usize>) -> usize {
    let (events, end) = (story.events(), story.last_moment().event);
    let is_at_end = |last: &usize| events[end].time - events[*last].time < Duration::from_secs(1);
    // The caption of the end is needed only to say why something is still Terminating.
    let is_settled = story.lens() == Lens::Deletion
        && story
            .world()
            .api()
            .objects()
            .all(|object| !object.meta.is_deleting());
    let can_merge = indexes.len() > 1 || is_settled;
    let last = indexes.pop_if(|last| can_merge && is_at_end(last) && events[*last].name != "status");
    last.filter(|_| is_settled).unwrap_or(end)
}

/// The caption for the moment of `cursor`, in a step that follows the moment of `earlier` and has no text of its own.
pub(super) fn caption_after(earlier: &Cursor, cursor: &Cursor, before_command: Option<&Story>) -> Text {
    let event = match cursor.moment == cursor.story.last_moment() {
        true => {
            earlier.story.events()[take_last_effect(&earlier.story, &mut telling_events(earlier))].clone()
        }
        // The author has chosen this event, so its caption is not replaced.
        false => {
            let mut event = cursor.event();
            event.is_routine = false;
            event
        }
    };
    let passage = Passage {
        cursor,
        since: earlier.event().position,
        event: &event,
        before_command,
    };
    passage.caption()
}

/// The moment at which the picture shows that a command was run.
pub(super) fn moment_of_command(cursor: &Cursor) -> Moment {
    let first = telling_events(cursor).first().copied();
    first.map_or(cursor.story.last_moment(), Moment::at_event)
}

impl Resolver<'_> {
    /// Adds scenes with generated captions for the rest of the run, or for as much of it as no later step covers.
    /// Returns the exits.
    pub(super) fn add_generated_scenes(
        &mut self,
        field: &str,
        extent: Extent,
        command: Option<&str>,
        state: &mut StepState,
        mut exits: Vec<usize>,
    ) -> Result<Vec<usize>, LessonError> {
        let story = state.cursors[0].story.clone();
        let (events, end) = (story.events(), story.last_moment().event);
        let mut indexes = telling_events(&state.cursors[0]);
        let mut last_caption = end;
        match extent {
            Extent::Start => indexes = vec![state.cursors[0].moment.event],
            Extent::Command => indexes.truncate(1),
            Extent::Effects => {}
            Extent::End => last_caption = take_last_effect(&story, &mut indexes),
        }
        let count = indexes.len().min(MAX_SCENES);
        let spread = (0..count).map(|scene| indexes[scene * (indexes.len() - 1) / (count - 1).max(1)]);
        let shows_end = extent == Extent::End || indexes.is_empty();
        for (scene, index) in spread.chain(shows_end.then_some(end)).enumerate() {
            self.link_exits(&exits);
            self.record_step_start(state);
            let since = state.cursors[0].event().position;
            state.cursors[0].moment = Moment::at_event(index);
            let described = if index == end { last_caption } else { index };
            let is_last = scene + 1 == count + usize::from(shows_end)
                && matches!(extent, Extent::Effects | Extent::End);
            let passage = Passage {
                cursor: &state.cursors[0],
                since,
                event: &events[described],
                before_command: state.before_command.as_deref().filter(|_| is_last),
            };
            let text = passage.caption();
            let moments = moments_following(0, &state.cursors);
            let scene_index = self.push_scene(field.to_owned(), text, &moments, state)?;
            let added = &mut self.result.scenes[scene_index];
            (added.is_generated, added.command) = (true, command.filter(|_| scene == 0).map(String::from));
            added.described_position = Some(events[described].position);
            exits = vec![scene_index];
        }
        if extent == Extent::Effects {
            state.run_to_end();
        }
        Ok(exits)
    }
}

/// Which part of a run gets generated scenes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Extent {
    /// The current moment.
    Start,
    /// Only the command, because captions follow.
    Command,
    /// The command and its effects, because another command follows.
    Effects,
    /// The command, its effects and the outcome.
    End,
}
