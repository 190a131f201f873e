//! Hides the parts of a picture that a lesson has not introduced yet, and dims what a step is not about.

use super::Appearance;
use crate::picture::{Clip, Drawing, Group, Rect};
use kubeloupe_engine::lenses::Lens;

const DIMMED_OPACITY: f64 = 0.3;

/// The parts that a step can name in each view, with the keys of their groups up to the first colon or space. A part
/// also has whatever lies inside those groups.
#[rustfmt::skip]
const PARTS: &[(Lens, &str, &[&str])] = &[
    (Lens::Deletion, "apiServer", &["api-server", "discovery"]),
    (Lens::Deletion, "controller", &["collector", "traffic", "namespaces", "rollout"]),
    (Lens::Deletion, "operators", &["operator"]),
    (Lens::Deletion, "cache", &["memory"]),
    (Lens::Deletion, "queues", &["arrows", "graphChanges", "attemptToDelete", "attemptToOrphan", "absentOwnerCache"]),
    (Lens::Deletion, "attemptToDelete", &["attemptToDelete"]),
    (Lens::Deletion, "attemptToOrphan", &["attemptToOrphan"]),
    (Lens::Deletion, "absentOwnerCache", &["absentOwnerCache"]),
    (Lens::Deletion, "worker", &["worker"]),
    (Lens::Nodes, "threshold", &["share"]),
    (Lens::Nodes, "rateLimiter", &["limiter"]),
    (Lens::Nodes, "workloads", &["timeline"]),
    (Lens::Nodes, "budgets", &["budgets"]),
    (Lens::Nodes, "evictions", &["panel"]),
    (Lens::Expectations, "apiServer", &["api-server"]),
    (Lens::Expectations, "controller", &["controller"]),
    (Lens::Expectations, "watch", &["watch", "watch-track", "column", "event", "events", "delay", "arrival", "loss"]),
    (Lens::Expectations, "cache", &["cache"]),
    (Lens::Expectations, "queues", &["work-queue", "observes"]),
    (Lens::Expectations, "counters", &["expectations", "check", "observes", "gate"]),
    (Lens::Expectations, "worker", &["sync", "gate", "request-track", "request-label", "request", "rejected"]),
    (Lens::Expectations, "slowStart", &["batches", "batch", "totals"]),
    (Lens::Hash, "hash", &["panel", "arrow"]),
    (Lens::Hash, "collisionCount", &["collision", "about-collision"]),
];

/// What one step of a lesson hides and dims. Each entry is the name of a part, a kind, or a pattern for
/// `Kind namespace/name`.
#[derive(Clone, Default)]
pub(crate) struct Staging {
    pub hidden: Vec<String>,
    /// If this is empty, nothing is dimmed.
    pub focused: Vec<String>,
}

impl Staging {
    /// The parts that a drawing of this view has.
    pub(crate) fn parts_in(lens: Lens, drawing: &Drawing) -> impl Iterator<Item = &'static str> {
        let is_drawn = |keys: &[&str]| drawing.groups.iter().any(|group| keys.contains(&name_of(group)));
        let parts = PARTS
            .iter()
            .filter(move |part| part.0 == lens && is_drawn(part.2));
        parts.map(|part| part.1)
    }

    pub(crate) fn matches_subject(entry: &str, subject: &str) -> bool {
        entry == subject || Appearance::matches(entry, subject)
    }

    /// The groups that an entry names. It can also be the first part of a group's key.
    pub(crate) fn groups_named<'a>(entry: &str, lens: Lens, groups: &[&'a Group]) -> Vec<&'a Group> {
        groups
            .iter()
            .copied()
            .filter(|group| name_of(group) == entry || is_named_by(entry, lens, group))
            .collect()
    }

    /// Appends the keyframes that `draw` adds to a clip, as this step shows them.
    pub(crate) fn append(&self, lens: Lens, clip: &mut Clip, draw: &dyn Fn(&mut Clip)) {
        if self.hidden.is_empty() && self.focused.is_empty() {
            return draw(clip);
        }
        let mut whole = Clip::default();
        draw(&mut whole);
        clip.append_edited(&whole, &|drawing, _| self.apply(lens, drawing));
    }

    pub(crate) fn apply(&self, lens: Lens, drawing: &mut Drawing) {
        let is_hidden = select(&self.hidden, lens, &drawing.groups, false);
        let mut hidden_area = Rect::default();
        let mut is_hidden = is_hidden.into_iter();
        drawing.groups.retain(|group| {
            let (is_hidden, extent) = (is_hidden.next() == Some(true), group.extent());
            if is_hidden && extent.height > hidden_area.height {
                hidden_area = extent;
            }
            !is_hidden
        });
        close_gap(drawing, hidden_area);

        let is_focused = select(&self.focused, lens, &drawing.groups, true);
        let groups = drawing.groups.iter().zip(&is_focused);
        let actors = groups.filter(|(group, is_focused)| **is_focused && group.is_dark);
        let focused_actors = Vec::from_iter(actors.map(|(group, _)| group.extent().expanded(1.0)));
        // The subject can be missing from the first drawings of an animation.
        let has_subject = is_focused.contains(&true);
        for (group, is_focused) in drawing.groups.iter_mut().zip(is_focused) {
            if has_subject
                && !is_focused
                && !["request", "clock", "pin", "timeline", "code"].contains(&name_of(group))
            {
                // Light text would vanish on a faded dark panel.
                let extent = group.extent();
                group.is_dark &= focused_actors.iter().any(|actor| actor.covers(&extent));
                group.dim(DIMMED_OPACITY);
            }
        }
    }
}

/// Centres the remaining groups, if no group lies beside the hidden `area`.
fn close_gap(drawing: &mut Drawing, area: Rect) {
    let is_beside = |extent: Rect| extent.y < area.bottom() && area.y < extent.bottom();
    if area.height < drawing.height / 4.0 || drawing.groups.iter().any(|group| is_beside(group.extent())) {
        return;
    }
    for group in drawing.groups.iter_mut().filter(|group| group.key != "clock") {
        let direction = if group.extent().y < area.y { 1.0 } else { -1.0 };
        group.move_down((direction * area.height / 2.0).round());
    }
}

/// A group's key up to its first colon or space, without the number of its run. A title has the name of its part.
fn name_of(group: &Group) -> &str {
    let key = group
        .key
        .trim_start_matches(|character: char| character.is_ascii_digit() || character == ':');
    key.trim_start_matches("title:")
        .split([':', ' '])
        .next()
        .unwrap_or_default()
}

fn is_named_by(entry: &str, lens: Lens, group: &Group) -> bool {
    match PARTS.iter().find(|part| (part.0, part.1) == (lens, entry)) {
        Some((_, _, keys)) => keys.contains(&name_of(group)),
        None => (group.subject.as_ref()).is_some_and(|subject| Staging::matches_subject(entry, subject)),
    }
}

/// For each group, whether one of `entries` names it or a group that it lies in. A focus also takes the backgrounds
/// of its groups, and the lines between two of them. Otherwise, a line is selected with either of its ends.
fn select(entries: &[String], lens: Lens, groups: &[Group], is_focus: bool) -> Vec<bool> {
    let is_named = |group: &&Group| entries.iter().any(|entry| is_named_by(entry, lens, group));
    let mut named = Vec::from_iter(groups.iter().filter(is_named));
    // A Namespace or a Node is the heading of its container.
    let is_container = |group: &&Group| {
        name_of(group) == "place" && named.iter().any(|other| (other.x, other.y) == (group.x, group.y))
    };
    named.extend(Vec::from_iter(groups.iter().filter(is_container)));
    let areas = Vec::from_iter(named.iter().map(|group| group.extent()));
    let is_inside = |group: &Group| {
        let extent = group.extent();
        areas.iter().any(|area| {
            area.height > 0.0 && area.expanded(1.0).covers(&extent)
                || is_focus && extent.height > 0.0 && extent.covers(area)
        })
    };
    let is_selected = |group: &Group| named.iter().any(|other| other.key == group.key) || is_inside(group);
    let selection = groups.iter().map(|group| {
        if !["edge", "label"].contains(&name_of(group)) || lens != Lens::Deletion {
            return is_selected(group);
        }
        let mut ends = group.key.split(':').skip(1).take(2).map(|uid| {
            let object = groups
                .iter()
                .find(|object| object.key.strip_prefix("object:") == Some(uid));
            object.is_some_and(is_selected)
        });
        if is_focus {
            ends.all(|is_end_selected| is_end_selected)
        } else {
            ends.any(|is_end_selected| is_end_selected)
        }
    });
    selection.collect()
}
