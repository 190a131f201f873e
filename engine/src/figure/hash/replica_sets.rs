//! Draws the Deployment's ReplicaSets below the steps of the hash computation.

use super::events::{Frame, ReplicaSet};
use super::layout::Layout;
use super::shapes::{Style, arrow, card, label};
use super::steps::Progress;
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_formats::text::Lang;

/// The most replicas that are drawn as circles. A larger count is shown as a number.
const MAX_PODS: i32 = 5;

/// Draws the ReplicaSets and marks the one that has the current template. `is_searching` omits the mark, because the
/// controller has not found that ReplicaSet yet.
pub(super) fn draw_replica_sets(
    drawing: &mut Drawing,
    frame: &Frame,
    is_searching: bool,
    layout: &Layout,
    lang: Lang,
) {
    for (set, &rect) in frame.sets.iter().zip(&layout.sets) {
        let has_name = frame.progress >= Progress::Named && set.name == frame.pipeline.name;
        let (style, status) = match (set.is_current, has_name) {
            (true, _) if !is_searching => (Style::GOOD, tr!(lang, hash_figure_current)),
            (false, true) if frame.progress == Progress::Collided => (Style::ERROR, "AlreadyExists"),
            (false, true) => (Style::WARNING, tr!(lang, hash_figure_same_name)),
            _ => (Style::PLAIN, ""),
        };
        // An arrow to a later row would cross the rows above it.
        if has_name && layout.is_wide && rect.y == layout.sets[0].y {
            let from = Point::new(layout.arrow_x(), layout.name.y + layout.name.height + 4.0);
            let x = from.x.clamp(rect.x + 24.0, rect.x + rect.width - 24.0);
            let pen = drawing.group(format!("arrow {}", set.name), 0.0, 0.0);
            arrow(pen, from, Point::new(x, rect.y - 3.0), style.ink);
        }
        draw_replica_set(drawing, set, rect, (style, status), layout, lang);
    }
}

fn draw_replica_set(
    drawing: &mut Drawing,
    set: &ReplicaSet,
    rect: Rect,
    (style, status): (Style, &str),
    layout: &Layout,
    lang: Lang,
) {
    let (size, left) = (layout.size, layout.padding + 4.0);
    let right = rect.width - left;
    let row = |index: f64| layout.padding + (index + 0.5) * layout.line_height;
    let replicas = tr!(lang, hash_figure_replicas, count = set.replicas);
    let pen = card(drawing, &set.subject, rect, 10.0, style);
    let description = format!("ReplicaSet {}, {}, {replicas}, {status}", set.name, set.image);
    pen.describe(set.subject.clone(), description.trim_end_matches(", "));
    pen.text(label(status, right, row(0.0), size, style.ink).right());
    let (name_row, name_width) = if layout.is_wide {
        pen.text(label("ReplicaSet", left, row(0.0), size, Ink::Heading));
        (1.0, right - left)
    } else {
        (0.0, right - left - text_width(status, size) - 6.0)
    };
    let name = fit(&set.name, (size + 1.0) * 1.14, name_width);
    pen.text(label(&name, left, row(name_row), size + 1.0, Ink::Text).bold());

    let (middle, pitch) = (row(name_row + 1.0), size + 3.0);
    let pods = if set.replicas <= MAX_PODS { set.replicas } else { 0 };
    let count = if pods > 0 { "" } else { replicas.as_str() };
    pen.text(label(count, right, middle, size, Ink::Heading).right());
    let used = text_width(count, size) + f64::from(pods) * pitch + 6.0;
    pen.text(label(
        &fit(&set.image, size, right - left - used),
        left,
        middle,
        size,
        Ink::Heading,
    ));
    for pod in 0..pods {
        let x = rect.x + right - size - f64::from(pod) * pitch;
        let pen = drawing.group(
            format!("pod {pod} {}", set.subject),
            x,
            rect.y + middle - size / 2.0,
        );
        let border = Stroke::new(style.ink, 1.5);
        pen.rect(
            Rect::new(0.0, 0.0, size, size),
            size / 2.0,
            Some(Ink::Panel),
            Some(border),
        );
    }
}
