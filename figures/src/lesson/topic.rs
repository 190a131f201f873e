//! Finds what a scene is about in its picture, so that a small screen can keep that in view.

use super::pattern::Pattern;
use super::steps::Scene;
use crate::figure::Staging;
use crate::picture::{Group, Keyframe};
use kubeloupe_engine::lenses::Lens;

const MAX_KEYS: usize = 8;

/// Objects and parts of a picture, with the most important first.
pub(super) struct Topic {
    lens: Lens,
    entries: Vec<String>,
}

impl Topic {
    /// What the step focuses on, the fields that it pins, and the event at which it rests.
    pub(super) fn of_step(scene: &Scene) -> Self {
        let cursor = scene.drawn_cursor();
        let (lens, event) = (cursor.story.lens(), Pattern::from_event(&cursor.event()));
        let mut entries = scene.staging.focused.clone();
        entries.extend(scene.additions.pinned_objects());
        if cursor.moment.time.is_none() {
            entries.extend(parts_showing(&event, lens));
            entries.push(event.subject);
        }
        Topic { lens, entries }
    }

    /// What shows the answer to the scene's question.
    pub(super) fn of_answer(scene: &Scene) -> Option<Self> {
        let (asked, choices) = (scene.asked.as_ref()?, &scene.prediction.as_ref()?.choices);
        let cursor = scene.revealed_cursors().get(scene.variant.unwrap_or(0))?;
        let (lens, event) = (cursor.story.lens(), cursor.event());
        let answer = if asked.matches(&event) {
            Pattern::from_event(&event)
        } else {
            asked.clone()
        };
        let subjects = |is_correct| {
            choices
                .iter()
                .filter(move |choice| choice.correct == is_correct)
                .filter_map(|choice| choice.subject.clone())
        };
        let mut entries = parts_showing(&answer, lens);
        entries.extend(subjects(true).chain([answer.subject]));
        // A picture that has the collector's queues is about them.
        entries.extend(["attemptToDelete", "attemptToOrphan"].map(str::to_owned));
        entries.extend(subjects(false));
        Some(Topic { lens, entries })
    }

    /// Names the topic's groups in a keyframe. `groups` are those of its clip.
    pub(super) fn mark(&self, keyframe: &mut Keyframe, groups: &[Group]) {
        let drawn = Vec::from_iter(keyframe.groups.iter().map(|&index| &groups[index]));
        let mut named = Vec::from_iter(
            self.entries
                .iter()
                .flat_map(|entry| Staging::groups_named(entry, self.lens, &drawn)),
        );
        // Each zone has a gate, but only that of the named zone matters.
        if let Some(zone) = named
            .iter()
            .find(|group| group.key.starts_with("zone:"))
            .map(|zone| zone.extent().expanded(1.0))
        {
            named.retain(|group| !group.key.starts_with("limiter:") || zone.covers(&group.extent()));
        }
        for group in named {
            if keyframe.about.len() < MAX_KEYS && !keyframe.about.contains(&group.key) {
                keyframe.about.push(group.key.clone());
            }
        }
    }
}

/// The parts that show an event better than its object does.
fn parts_showing(event: &Pattern, lens: Lens) -> Vec<String> {
    let parts: &[&str] = match (lens, event.name.as_str()) {
        (Lens::Deletion, "queued") => &[&event.detail],
        (Lens::Nodes, "zoneState") => &["rateLimiter"],
        (Lens::Nodes, "workloadStuck") if event.detail == "gate-closed" => &["rateLimiter"],
        (Lens::Nodes, "evictionRefused") => &["budgets"],
        (Lens::Expectations, "queued") => &["work-queue"],
        (Lens::Expectations, "batchFailed") => &["slowStart"],
        (Lens::Expectations, "created") => &["decision"],
        (Lens::Expectations, "observed" | "fulfilled" | "expired") => &["counters"],
        (Lens::Hash, "created") => &["ReplicaSet"],
        _ => &[],
    };
    parts.iter().map(|&part| part.to_owned()).collect()
}
