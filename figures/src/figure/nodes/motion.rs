//! Plans the animation between two moments: time elapses, and then each change is shown from cause to effect. The
//! plan consists of *keyframes*, each a drawing with its transition. A change affects one or more of the picture's
//! [`layer`]s: nodes, zones, queues, drains and Pods.

use super::ZonePicture;
use super::scene::Frame;
use crate::picture::{Clip, Drawing, Transition};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::lenses::nodes::evictions::DrainSample;
use kubeloupe_engine::lenses::nodes::history::{Moment, layer};
use kubeloupe_engine::lenses::nodes::{KEY_STEP_WINDOW, NodeHistory, taint_rate};

/// A longer animation is sped up to this length.
const MAX_MILLIS: u32 = 6_000;
/// The time in which a gate closes, however long the animation is.
const CLOSING_MILLIS: u32 = 1_000;
/// If an animation has more changes than this, only the last one is shown layer by layer.
const MAX_LAYERED_CHANGES: usize = 4;
/// Of the changes that are not shown layer by layer, at most this many get a keyframe.
const MAX_SINGLE_KEYFRAME_CHANGES: usize = 8;
/// If no more nodes than this pass a rate limiter, each of them gets a keyframe.
const MAX_SHOWN_PASSES: usize = 10;
/// The shortest interval of virtual time that is animated.
const MIN_ELAPSED: Duration = Duration::from_millis(300);
/// The longest interval in which each Lease renewal is shown. In a longer interval, the renewals would only flicker.
const MAX_INTERVAL_WITH_RENEWALS: Duration = Duration::from_secs(65);

struct Plan<'a> {
    history: &'a NodeHistory,
    keyframes: Vec<(Frame, Transition)>,
    frame: Frame,
    /// The least real time between two drawings while time elapses.
    min_drawing_millis: u32,
}

/// Appends the animation from `from` to `to`. It ends with the drawing of `to`. `position` converts a moment to a
/// position on the caller's timeline.
pub(super) fn animate(
    picture: &ZonePicture<'_>,
    clip: &mut Clip,
    [from, to]: [Moment; 2],
    position: &dyn Fn(Moment) -> usize,
) {
    let mut plan = Plan {
        history: picture.history,
        keyframes: Vec::new(),
        frame: Frame::at(from),
        min_drawing_millis: min_drawing_millis(picture),
    };
    let changes = changes_between(picture.history, from, to);
    let closing = first_closing(picture, from, &changes);
    let stride = changes.len().div_ceil(MAX_SINGLE_KEYFRAME_CHANGES);
    let passes_gate = |layers: u8| layers & layer::RATE_LIMITER != 0;
    let shows_each_pass = changes.iter().filter(|change| passes_gate(change.1)).count() <= MAX_SHOWN_PASSES;
    for (index, &(moment, layers)) in changes.iter().enumerate() {
        if changes.len() <= MAX_LAYERED_CHANGES
            || index + 1 == changes.len()
            || Some(moment.position) == closing
            || stride == 1 && layers & layer::EVICTIONS != 0
        {
            plan.advance_clock(moment);
            plan.show_layers(moment, layers);
        } else if (changes.len() - 2 - index).is_multiple_of(stride) || shows_each_pass && passes_gate(layers)
        {
            plan.advance_clock(moment);
            plan.push(
                Frame {
                    limiter_step: moment.position,
                    ..plan.frame
                },
                Transition::CHANGE,
            );
            plan.push(Frame::at(moment), Transition::MOVE);
        }
    }
    plan.advance_clock(to);
    plan.push(Frame::at(to), Transition::CHANGE);

    let (mut keyframes, mut previous) = (
        Vec::<(Drawing, Transition, Frame)>::new(),
        picture.draw_frame(Frame::at(from)),
    );
    let keyframe_count = plan.keyframes.len();
    for (index, (frame, transition)) in plan.keyframes.into_iter().enumerate() {
        let drawing = picture.draw_frame(frame);
        let is_visible = drawing != previous || matches!(transition, Transition::Elapse(_));
        if is_visible || index + 1 == keyframe_count {
            previous.clone_from(&drawing);
            keyframes.push((
                drawing,
                if is_visible {
                    transition
                } else {
                    Transition::Change(0)
                },
                frame,
            ));
        }
    }
    let total_millis: u32 = keyframes.iter().map(|keyframe| millis(keyframe.1)).sum();
    let turning_point = keyframes
        .iter()
        .position(|keyframe| Some(keyframe.2.zones_and_cache_step) == closing);
    let available_millis = MAX_MILLIS - turning_point.map_or(0, |_| CLOSING_MILLIS);
    for (index, (drawing, transition, Frame { moment, .. })) in keyframes.into_iter().enumerate() {
        let scaled_millis = millis(transition) * available_millis / total_millis.max(available_millis);
        let transition = match transition {
            _ if Some(index) == turning_point => Transition::Change(CLOSING_MILLIS),
            Transition::Change(_) => Transition::Change(scaled_millis),
            Transition::Elapse(_) => Transition::Elapse(scaled_millis),
        };
        clip.push(drawing, transition, position(moment), moment.time);
        if let Some(keyframe) = clip.keyframes_mut().last_mut() {
            keyframe.keeps_pace = Some(index) == turning_point;
        }
    }
}

/// The position of the first of `changes` at which a gate in the picture closes.
fn first_closing(picture: &ZonePicture<'_>, from: Moment, changes: &[(Moment, u8)]) -> Option<usize> {
    let (layout, zones) = (&picture.layout, &picture.history.zones);
    let is_closed = |zone: usize, position| {
        zones[zone]
            .at(position)
            .and_then(|sample| sample.limiter.as_ref())
            .is_some_and(|limiter| taint_rate(limiter) <= 0.0)
    };
    let open_zones = (0..zones.len())
        .filter(|&zone| layout.has_gate[zone] && !layout.is_strip[zone] && !is_closed(zone, from.position));
    changes
        .iter()
        .map(|change| change.0.position)
        .find(|&position| open_zones.clone().any(|zone| is_closed(zone, position)))
}

fn millis(transition: Transition) -> u32 {
    let (Transition::Change(millis) | Transition::Elapse(millis)) = transition;
    millis
}

/// The minimum real time between two drawings. It is longer, which means fewer keyframes, if there are many nodes and Pods.
/// It is also longer in figures and lessons, whose animations are precomputed and downloaded.
fn min_drawing_millis(picture: &ZonePicture<'_>) -> u32 {
    let (history, layout) = (picture.history, &picture.layout);
    let drawing_cost = (history.nodes.len() * 3 + history.pods.len() / 2).min(2_000) as u32;
    match (layout.is_figure, layout.is_interactive) {
        (true, _) => (10 * drawing_cost).max(120),
        (false, true) => (drawing_cost / 2).max(50),
        (false, false) => (3 * drawing_cost).max(60),
    }
}

/// The changes after `from` and up to `to`. Each has a bit mask of the layers that it affects. Changes within
/// [`KEY_STEP_WINDOW`] of each other are merged.
fn changes_between(history: &NodeHistory, from: Moment, to: Moment) -> Vec<(Moment, u8)> {
    let [start, end] = [from, to].map(|moment| {
        history
            .changes
            .partition_point(|change| change.0.position <= moment.position)
    });
    let bursts = history.changes[start..end.max(start)]
        .chunk_by(|earlier, later| later.0.time - earlier.0.time <= KEY_STEP_WINDOW);
    let merged = bursts.map(|burst| {
        (
            burst[burst.len() - 1].0,
            burst.iter().fold(0, |layers, change| layers | change.1),
        )
    });
    merged.collect()
}

impl Plan<'_> {
    fn push(&mut self, frame: Frame, transition: Transition) {
        self.frame = frame;
        self.keyframes.push((frame, transition));
    }

    /// Runs the clock up to `end`. Leases age and are renewed, token buckets refill, and tolerations count down.
    fn advance_clock(&mut self, end: Moment) {
        let (start, duration) = (self.frame.moment.time, end.time - self.frame.moment.time);
        if duration < MIN_ELAPSED {
            self.frame.moment = end;
            return;
        }
        let total_millis = millis(Transition::for_idle_period(duration));
        let max_keyframe_count = if duration > MAX_INTERVAL_WITH_RENEWALS {
            10
        } else {
            duration.0 / Duration::from_secs(1).0
        };
        let keyframe_count = i64::from(total_millis / self.min_drawing_millis)
            .min(max_keyframe_count)
            .max(1);
        for index in 1..=keyframe_count {
            let mut moment = self
                .history
                .moment_at(Time(start.0 + duration.0 / keyframe_count * index));
            if index == keyframe_count || moment.position > end.position {
                moment = end;
            }
            self.push(
                Frame { moment, ..self.frame },
                Transition::Elapse(total_millis / keyframe_count as u32),
            );
        }
    }

    /// Shows the layers of a change one after the other.
    fn show_layers(&mut self, moment: Moment, layers: u8) {
        let (position, node_passes_limiter) = (moment.position, layers & layer::RATE_LIMITER != 0);
        let mut add_keyframe = |is_needed: bool, transition: Transition, change: fn(&mut Frame, usize)| {
            let mut frame = self.frame;
            change(&mut frame, position);
            if is_needed {
                self.push(frame, transition);
            }
        };
        // A queued node takes the token, passes the gate and returns to its box, which then shows the taint.
        add_keyframe(node_passes_limiter, Transition::Change(450), |frame, position| {
            frame.limiter_step = position
        });
        add_keyframe(node_passes_limiter, Transition::MOVE, |frame, position| {
            (frame.zones_and_cache_step, frame.queues_step) = (position, position)
        });
        add_keyframe(
            layers & layer::NODES != 0,
            Transition::Change(450),
            |frame, position| frame.nodes_step = position,
        );
        add_keyframe(
            layers & layer::ZONES != 0,
            Transition::Change(550),
            |frame, position| frame.zones_and_cache_step = position,
        );
        add_keyframe(
            layers & layer::QUEUES != 0,
            Transition::Change(900),
            |frame, position| {
                (frame.queues_step, frame.limiter_step) = (position, position);
            },
        );
        self.show_requests(position);
        if layers & (layer::PODS | layer::EVICTIONS) != 0 {
            self.push(
                Frame {
                    pods_step: position,
                    evictions_step: position,
                    ..self.frame
                },
                Transition::CHANGE,
            );
            self.push(
                Frame {
                    new_pods_step: position,
                    ..self.frame
                },
                Transition::Change(1_000),
            );
        }
        self.frame = Frame::at(moment);
    }

    /// Shows the last requests that drains send up to `end`, each on its way and then with its answer.
    fn show_requests(&mut self, end: usize) {
        let (mut requests, start) = (Vec::new(), self.frame.evictions_step);
        for (position, old, new) in self
            .history
            .evictions
            .changes()
            .filter(|change| start < change.0 && change.0 <= end)
        {
            let is_known = |drain: &DrainSample| {
                old.drains
                    .iter()
                    .any(|old| (old.node, old.last_request) == (drain.node, drain.last_request))
            };
            let sender = new
                .drains
                .iter()
                .position(|drain| drain.last_request.is_some() && !is_known(drain));
            requests.extend(sender.map(|drain| (position, drain)));
        }
        for &(position, drain) in &requests[requests.len().saturating_sub(MAX_LAYERED_CHANGES)..] {
            self.push(
                Frame {
                    evictions_step: position - 1,
                    ..self.frame
                },
                Transition::CHANGE,
            );
            self.push(
                Frame {
                    request: Some((position, drain)),
                    ..self.frame
                },
                Transition::MOVE,
            );
            self.push(
                Frame {
                    request: None,
                    evictions_step: position,
                    pods_step: position,
                    ..self.frame
                },
                Transition::MOVE,
            );
        }
    }
}
