//! The row above the zones: the clock and, if the node lifecycle controller's Lease cache ever stalls, a diagram of
//! the API server, that cache and the circuit breaker that pauses health checks.

use super::scene::Scene;
use crate::picture::symbols::{BAD, GOOD, Glyph, NEUTRAL, PAUSED, draw_arrow};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::nodes::NodeHistory;
use kubeloupe_engine::text::format_time;
use kubeloupe_formats::text::Lang;

const ROW_HEIGHT: f64 = 26.0;
/// In a picture narrower than this, the circuit breaker has its own row and the API server is omitted.
const ONE_ROW_WIDTH: f64 = 760.0;
const ARROW_WIDTH: f64 = 44.0;
const GLYPH_WIDTH: f64 = 20.0;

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
            Point::new(
                layout.width - layout.margin - 2.0,
                if layout.has_clock_below() {
                    layout.legend.origin.y - 6.0
                } else {
                    17.0
                },
            ),
            layout.font_size,
            scene.frame.moment.time,
            lang,
        );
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
    let draw_link = |group: &mut Group, x: f64, ink| {
        draw_arrow(
            group,
            Point::new(x + 5.0, 11.0),
            Point::new(x + ARROW_WIDTH - 5.0, 11.0),
            ink,
        );
    };
    if is_one_row {
        x += scene
            .pill(tr!(lang, node_api_server), NEUTRAL)
            .draw_from(group, x, 11.0);
        draw_link(
            group,
            x,
            if cache.is_stalled {
                Ink::Line
            } else {
                Ink::Orphaned
            },
        );
        x += ARROW_WIDTH;
    }
    Glyph::CACHE.draw(group, Point::new(x + 8.0, 11.0), 14.0, Ink::Kind);
    x += GLYPH_WIDTH;
    x += scene
        .pill(&cache_text, if cache.is_stalled { BAD } else { GOOD })
        .draw_from(group, x, 11.0);
    if is_one_row {
        draw_link(group, x, Ink::Kind);
    }
    let (x, y) = if is_one_row {
        (x + ARROW_WIDTH, 0.0)
    } else {
        (0.0, ROW_HEIGHT)
    };
    let group = drawing.group("breaker", layout.margin + x, 2.0 + y);
    Glyph::GEAR.draw(
        group.describe("", &breaker),
        Point::new(8.0, 11.0),
        14.0,
        Ink::Kind,
    );
    scene.pill(&breaker, colours).draw_from(group, GLYPH_WIDTH, 11.0);
}

fn draw_clock(drawing: &mut Drawing, end: Point, font_size: f64, time: Time, lang: Lang) {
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
        .group("clock", end.x, end.y)
        .describe("", tr!(lang, figure_time, time = time))
        .text(
            Line::new(&time, 0.0, 0.0, Ink::Text)
                .size(font_size + 1.0)
                .bold()
                .right(),
        );
}
