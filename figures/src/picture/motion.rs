//! Animations as data: a sequence of drawings. The npm package's player interpolates between the groups that have the
//! same key in consecutive drawings.

use super::{Drawing, Group};
use kubeloupe_core::object::{Duration, Time};
use serde::Serialize;
use std::collections::BTreeMap;

/// The animation of one simulation step. Its last drawing is the state after the step.
///
/// From one drawing to the next, a group that keeps its key moves to its new place, and its rectangles, paths and dials
/// change size smoothly. Other groups fade in or out, or move as set by [`Group::enter_from`] and [`Group::exit_to`].
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Clip {
    /// Each distinct group, once.
    groups: Vec<Group>,
    /// The keyframes, in order.
    keyframes: Vec<Keyframe>,
    /// The indexes into `groups` of all groups with each key.
    #[serde(skip)]
    by_key: BTreeMap<String, Vec<usize>>,
}

/// One drawing of a clip, and the transition that leads to it.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Keyframe {
    pub(super) width: f64,
    pub(crate) height: f64,
    /// Indexes into the clip's groups, from back to front.
    pub(crate) groups: Vec<usize>,
    /// The real time that the transition takes, in milliseconds.
    pub(super) millis: u32,
    /// Whether virtual time elapses. If so, motion is linear, numbers count up or down, and other changes come last.
    pub(crate) elapses: bool,
    /// The position on the timeline.
    pub(crate) position: usize,
    /// The virtual time, in seconds.
    pub(crate) seconds: f64,
    /// The title of the key event that this drawing shows, if any. A scrubber stops here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) event: Option<String>,
    /// Whether this is the turning point of its animation, which keeps its duration when the rest is sped up.
    #[serde(rename = "keepsPace", default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) keeps_pace: bool,
    /// The keys of the groups that the step is about, with the most important first. A picture that scrolls shows them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) about: Vec<String>,
}

/// The transition to a drawing from the previous one. Both variants hold its duration in real milliseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Transition {
    /// The state changes. Text and colours change at the start, and motion is eased.
    Change(u32),
    /// Virtual time elapses. Motion is linear, numbers in text count up or down, and other changes come at the end.
    Elapse(u32),
}

impl Transition {
    /// A change that moves an item across the picture, slowly enough for the eye to follow.
    pub const MOVE: Self = Self::Change(650);
    /// A change in place.
    pub const CHANGE: Self = Self::Change(350);

    /// The transition for an idle period of virtual time. It plays 1 s of virtual time in 0.7 s of real time, 30 s in
    /// 2.1 s, and 5 minutes in 3.3 s.
    pub(crate) fn for_idle_period(duration: Duration) -> Self {
        let seconds = duration.0.max(0) as f64 / 1e9;
        Self::Elapse((300.0 + 520.0 * seconds.ln_1p()).min(4000.0) as u32)
    }
}

impl Clip {
    /// A clip of one drawing, without animation.
    pub fn from_drawing(drawing: Drawing) -> Self {
        let mut clip = Clip::default();
        clip.push(drawing, Transition::Change(0), 0, Time::START);
        clip
    }

    /// Appends a drawing of the state at `position` and `time`.
    pub fn push(&mut self, drawing: Drawing, transition: Transition, position: usize, time: Time) {
        let (Transition::Change(millis) | Transition::Elapse(millis)) = transition;
        let groups = self.intern(drawing.groups);
        self.keyframes.push(Keyframe {
            width: drawing.width,
            height: drawing.height,
            groups,
            millis,
            elapses: matches!(transition, Transition::Elapse(_)),
            position,
            seconds: time.0 as f64 / 1e9,
            event: None,
            keeps_pace: false,
            about: Vec::new(),
        });
    }

    /// The drawings, in order.
    pub fn drawings(&self) -> impl DoubleEndedIterator<Item = Drawing> + ExactSizeIterator {
        self.keyframes.iter().map(|keyframe| Drawing {
            width: keyframe.width,
            height: keyframe.height,
            groups: keyframe
                .groups
                .iter()
                .map(|&index| self.groups[index].clone())
                .collect(),
        })
    }

    /// The real time that the clip takes, in milliseconds.
    pub fn duration_millis(&self) -> u32 {
        self.keyframes.iter().map(|keyframe| keyframe.millis).sum()
    }

    /// The groups of all drawings, for editing.
    pub(crate) fn groups_mut(&mut self) -> &mut [Group] {
        &mut self.groups
    }

    pub(crate) fn keyframes_mut(&mut self) -> &mut [Keyframe] {
        &mut self.keyframes
    }

    /// Appends the keyframes of `other`, with `edit` applied to each drawing.
    pub(crate) fn append_edited(&mut self, other: &Clip, edit: &dyn Fn(&mut Drawing, &Keyframe)) {
        for (mut drawing, keyframe) in other.drawings().zip(&other.keyframes) {
            edit(&mut drawing, keyframe);
            let groups = self.intern(drawing.groups);
            self.keyframes.push(Keyframe {
                groups,
                width: drawing.width,
                height: drawing.height,
                ..keyframe.clone()
            });
        }
    }

    /// The groups in the order of their keys, and the new index of each.
    pub(crate) fn into_groups_by_key(self) -> (Vec<Group>, Vec<usize>) {
        let (mut groups, mut new_indexes) = (Vec::new(), vec![0; self.groups.len()]);
        for &index in self.by_key.values().flatten() {
            new_indexes[index] = groups.len();
            groups.push(self.groups[index].clone());
        }
        (groups, new_indexes)
    }

    pub(crate) fn has_keyframes(&self) -> bool {
        !self.keyframes.is_empty()
    }

    /// Removes and returns the keyframes. Their group indexes stay valid, because the groups remain.
    pub(crate) fn take_keyframes(&mut self) -> Vec<Keyframe> {
        std::mem::take(&mut self.keyframes)
    }

    pub(crate) fn into_groups(self) -> Vec<Group> {
        self.groups
    }

    /// Stores each of `groups` that the clip does not have yet, and returns the index of every one of `groups`.
    pub(crate) fn intern(&mut self, groups: Vec<Group>) -> Vec<usize> {
        groups.into_iter().map(|group| self.intern_group(group)).collect()
    }

    fn intern_group(&mut self, group: Group) -> usize {
        let same_key_indexes = self.by_key.entry(group.key.clone()).or_default();
        kubeloupe_engine::budget::spend((3 + 2 * group.shapes.len() + same_key_indexes.len() / 32) as u64);
        let existing = same_key_indexes
            .iter()
            .rev()
            .find(|&&index| self.groups[index] == group);
        existing.copied().unwrap_or_else(|| {
            same_key_indexes.push(self.groups.len());
            self.groups.push(group);
            self.groups.len() - 1
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clip_stores_each_group_once_and_returns_its_drawings() {
        let drawings = [0.0, 50.0].map(|x| {
            let mut drawing = Drawing::new(100.0, 100.0);
            drawing.group("queue", 0.0, 0.0);
            drawing.group("item", x, 0.0);
            drawing
        });
        let mut clip = Clip::default();
        for drawing in &drawings {
            clip.push(drawing.clone(), Transition::MOVE, 0, Time::START);
        }
        assert_eq!(clip.groups.len(), 3);
        assert_eq!(clip.drawings().collect::<Vec<_>>(), drawings);
    }

    #[test]
    fn idle_time_is_compressed() {
        let transitions =
            [1, 30, 300, 86_400].map(|seconds| Transition::for_idle_period(Duration::from_secs(seconds)));
        assert_eq!(transitions, [660, 2085, 3267, 4000].map(Transition::Elapse));
    }
}
