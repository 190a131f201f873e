//! The work queue, which a picture has if it omits the expectations.

use super::canvas::Canvas;
use super::layout::Layout;
use crate::picture::symbols::{Glyph, centred_line, draw_actor_title, draw_well};
use crate::picture::{Ink, Pen, Point, Rect, Stroke, fit, text_width};

/// The track of the items, relative to the queue.
fn lane(layout: Layout) -> Rect {
    let (area, padding) = (layout.expectations, layout.padding);
    let height = (0.36 * area.height).clamp(layout.font_size + 12.0, 44.0).round();
    Rect::new(
        padding,
        area.height - padding - height,
        area.width - 2.0 * padding,
        height,
    )
}

/// Draws the queue in the place of the expectations. Its head is on the left, next to the worker.
pub(super) fn draw(canvas: &mut Canvas<'_>, names: &[String]) {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let (area, size, padding) = (layout.expectations, layout.font_size, layout.padding);
    let title = tr!(lang, expectations_figure_work_queue);
    let items = names.join(lang.comma());
    let label = tr!(
        lang,
        figure_queue,
        queue = title,
        count = names.len(),
        items = items
    );
    let (lane, group) = (lane(layout), canvas.group_at("work-queue", area));
    draw_well(group.describe("controller", label), area.at_origin(), false);
    draw_actor_title(
        group,
        Glyph::QUEUE,
        title,
        Point::new(padding, lane.y / 2.0),
        size,
    );
    group.rect(lane, 7.0, Some(Ink::Sunk), None);
}

pub(super) fn draw_items(canvas: &mut Canvas<'_>) {
    let (layout, names) = (
        canvas.layout,
        canvas.scene.work_queue.as_deref().unwrap_or_default(),
    );
    let (area, size, padding, lane) = (
        layout.expectations,
        layout.font_size,
        layout.padding,
        lane(layout),
    );
    let (cache_key, worker_key, mut x) = (canvas.key("cache"), canvas.key("sync"), area.x + padding + 4.0);
    for name in names {
        let text = fit(
            &format!("rs/{name}"),
            size,
            lane.width / names.len() as f64 - 32.0,
        );
        let chip = Rect::new(
            0.0,
            0.0,
            (text_width(&text, size) + 24.0).round(),
            lane.height - 8.0,
        );
        let group = canvas.group(&format!("queued:{name}"), x, area.y + lane.y + 4.0);
        group.enter_from(&cache_key).exit_to(&worker_key);
        group.rect(
            chip,
            chip.height / 2.0,
            Some(Ink::Panel),
            Some(Stroke::new(Ink::Border, 1.0)),
        );
        group.text(centred_line(&text, chip.width / 2.0, chip.height / 2.0, size, Ink::Text).centred());
        x += chip.width + 4.0;
    }
}
