//! The row above the zones: the clock and, if the node lifecycle controller's Lease cache ever stalls, a diagram of
//! the API server, that cache and the circuit breaker that pauses health checks.

use super::pods::visible_sample;
use super::scene::{BAD, GOOD, NEUTRAL, PAUSED, Scene, WARNING};
use crate::figure::control_loop::Glyph;
use crate::nodes::NodeHistory;
use crate::nodes::history::PodHistory;
use crate::picture::{Drawing, Ink, Line, PathSegment, Pen, Point, Stroke};
use crate::text::format_time;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;

const ROW_HEIGHT: f64 = 26.0;
/// In a picture narrower than this, the circuit breaker has its own row and the API server is omitted.
const ONE_ROW_WIDTH: f64 = 760.0;
const ARROW_WIDTH: f64 = 44.0;

pub(super) fn height(history: &NodeHistory, is_interactive: bool, width: f64) -> f64 {
    match (history.has_stale_cache(), is_interactive) {
        (true, _) if width < ONE_ROW_WIDTH => 2.0 * ROW_HEIGHT + 4.0,
        (true, _) => ROW_HEIGHT + 6.0,
        (false, true) => 4.0,
        (false, false) => ROW_HEIGHT,
    }
}

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing) {
    let (layout, lang, history) = (scene.layout, scene.lang, scene.history);
    if !layout.is_interactive {
        draw_clock(
            drawing,
            layout.width - layout.margin - 2.0,
            layout.font_size,
            scene.frame.moment.time,
            lang,
        );
    }
    if history.conceals_causes {
        draw_unscheduled_pods(scene, drawing);
    }
    if !history.has_stale_cache() {
        return;
    }
    let cache = history
        .cache
        .at(scene.frame.zones_and_cache_step)
        .copied()
        .unwrap_or_default();
    let (state, colours) = match (cache.is_breaker_open, history.has_circuit_breaker) {
        (true, _) => ("open", PAUSED),
        (false, true) => ("closed", GOOD),
        (false, false) => ("disabled", NEUTRAL),
    };
    let (cache_text, breaker) = (
        tr!(lang, node_cache, stalled = cache.is_stalled),
        tr!(lang, node_breaker, state = state),
    );
    let group = drawing.group("cache", layout.margin, 2.0);
    group.describe("cache", cache_text.clone());
    let (is_one_row, mut x) = (layout.width - 2.0 * layout.margin >= ONE_ROW_WIDTH, 0.0);
    if is_one_row {
        x += scene.draw_pill(group, x, tr!(lang, node_api_server), NEUTRAL);
        draw_arrow(group, x, cache.is_stalled);
        x += ARROW_WIDTH;
    }
    Glyph::Cache.draw(group, Point::new(x, 11.0), Ink::Kind);
    x += Glyph::WIDTH;
    x += scene.draw_pill(group, x, &cache_text, if cache.is_stalled { BAD } else { GOOD });
    if is_one_row {
        draw_arrow(group, x, false);
    }
    let (x, y) = if is_one_row {
        (x + ARROW_WIDTH, 0.0)
    } else {
        (0.0, ROW_HEIGHT)
    };
    let group = drawing.group("breaker", layout.margin + x, 2.0 + y);
    Glyph::Loop.draw(group, Point::new(0.0, 11.0), Ink::Kind);
    scene.draw_pill(
        group.describe("", breaker.clone()),
        Glyph::WIDTH,
        &breaker,
        colours,
    );
}

/// Counts the Pods that have no node, and so are in no tile.
fn draw_unscheduled_pods(scene: &Scene<'_>, drawing: &mut Drawing) {
    let is_unscheduled =
        |pod: &&PodHistory| pod.node_and_slot.is_none() && visible_sample(scene, pod).is_some();
    let count = scene.history.pods.iter().filter(is_unscheduled).count();
    if count > 0 {
        let text = tr!(scene.lang, node_pending_pods, count = count);
        let group = drawing.group("unscheduled", scene.layout.margin, 1.0);
        scene.draw_pill(group.describe("", &text), 0.0, &text, WARNING);
    }
}

/// An arrow from `x` to the next label, crossed out if `is_broken` is set.
fn draw_arrow(pen: &mut impl Pen, x: f64, is_broken: bool) {
    let point = |dx: f64, dy: f64| Point::new(x + dx, 11.0 + dy);
    let line = |from: Point, to: Point| [PathSegment::Move(from), PathSegment::Line(to)];
    let tip = point(ARROW_WIDTH - 5.0, 0.0);
    let shaft = [
        line(point(5.0, 0.0), tip),
        line(point(ARROW_WIDTH - 10.0, -4.0), tip),
        line(point(ARROW_WIDTH - 10.0, 4.0), tip),
    ];
    pen.path(shaft.as_flattened(), None, Some(Stroke::new(Ink::Kind, 1.5)));
    if is_broken {
        let cross = [
            line(point(15.0, -6.0), point(27.0, 6.0)),
            line(point(27.0, -6.0), point(15.0, 6.0)),
        ];
        pen.path(cross.as_flattened(), None, Some(Stroke::new(Ink::Deleted, 2.5)));
    }
}

pub(super) fn draw_clock(drawing: &mut Drawing, right: f64, font_size: f64, time: Time, lang: Lang) {
    // Show whole seconds, so that the number can be animated while time elapses.
    let seconds = time.0 / Time::from_secs(1).0;
    let time = match seconds {
        ..60 => format_time(lang, Time::from_secs(seconds)),
        _ => tr!(
            lang,
            node_clock,
            minutes = (seconds / 60).to_string(),
            seconds = (seconds % 60).to_string()
        ),
    };
    drawing
        .group("clock", right, 17.0)
        .describe("", tr!(lang, figure_time, time = time))
        .text(
            Line::new(&time, 0.0, 0.0, Ink::Text)
                .size(font_size + 1.0)
                .bold()
                .right(),
        );
}
