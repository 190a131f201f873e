//! The work queue, which a picture has if it omits the expectations.

use super::canvas::Canvas;
use crate::figure::control_loop::{Glyph, centred_line};
use crate::picture::{Ink, Pen, Point, Rect, Stroke, fit, text_width};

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
    let height = (0.36 * area.height).clamp(size + 12.0, 44.0).round();
    let lane = Rect::new(
        padding,
        area.height - padding - height,
        area.width - 2.0 * padding,
        height,
    );
    let group = canvas.add_card("work-queue", area, Ink::Panel, None);
    group.describe("controller", label);
    Glyph::Queue.draw_title(group, title, Point::new(padding, lane.y / 2.0), size);
    group.rect(lane, 7.0, Some(Ink::Sunk), Some(Stroke::new(Ink::Line, 1.0)));
    let (cache_key, worker_key, mut x) = (canvas.key("cache"), canvas.key("sync"), area.x + padding + 4.0);
    for name in names {
        let text = fit(
            &format!("rs/{name}"),
            size,
            lane.width / names.len() as f64 - 32.0,
        );
        let chip = Rect::new(0.0, 0.0, (text_width(&text, size) + 24.0).round(), height - 8.0);
        let group = canvas.group(&format!("queued:{name}"), x, area.y + lane.y + 4.0);
        group.enter_from(&cache_key).exit_to(&worker_key);
        group.rect(
            chip,
            chip.height / 2.0,
            Some(Ink::AccentBg),
            Some(Stroke::new(Ink::Accent, 1.2)),
        );
        group.text(centred_line(&text, chip.width / 2.0, chip.height / 2.0, size, Ink::Accent).centred());
        x += chip.width + 4.0;
    }
}
