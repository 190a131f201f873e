//! Draws the Deployment's ReplicaSets below the steps of the hash computation.

use super::events::{Frame, ReplicaSet};
use super::layout::Layout;
use super::shapes::{Style, add_card, draw_arrow, label};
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
    for (replica_set, &rect) in frame.replica_sets.iter().zip(&layout.replica_sets) {
        let has_computed_name = frame.progress >= Progress::Named && replica_set.name == frame.pipeline.name;
        let (style, status) = match (replica_set.is_current, has_computed_name) {
            (true, _) if !is_searching => (Style::SUCCESS, tr!(lang, hash_figure_current)),
            (false, true) if frame.progress == Progress::Collided => (Style::ERROR, "AlreadyExists"),
            (false, true) => (Style::WARNING, tr!(lang, hash_figure_same_name)),
            _ => (Style::PLAIN, ""),
        };
        // An arrow to a later row would cross the rows above it.
        if has_computed_name && layout.is_wide && rect.y == layout.replica_sets[0].y {
            let from = Point::new(layout.arrow_x(), layout.name.y + layout.name.height + 4.0);
            let x = from.x.clamp(rect.x + 24.0, rect.x + rect.width - 24.0);
            let group = drawing.group(format!("arrow {}", replica_set.name), 0.0, 0.0);
            draw_arrow(group, from, Point::new(x, rect.y - 3.0), style.ink);
        }
        draw_replica_set(drawing, replica_set, rect, (style, status), layout, lang);
    }
}

fn draw_replica_set(
    drawing: &mut Drawing,
    replica_set: &ReplicaSet,
    rect: Rect,
    (style, status): (Style, &str),
    layout: &Layout,
    lang: Lang,
) {
    let (size, left) = (layout.font_size, layout.padding + 4.0);
    let right = rect.width - left;
    let row_y = |index: f64| layout.padding + (index + 0.5) * layout.line_height;
    let replicas_label = tr!(lang, hash_figure_replicas, count = replica_set.replicas);
    let group = add_card(drawing, &replica_set.subject, rect, 10.0, style);
    let description = format!(
        "ReplicaSet {}, {}, {replicas_label}, {status}",
        replica_set.name, replica_set.image
    );
    group.describe(replica_set.subject.clone(), description.trim_end_matches(", "));
    group.text(label(status, right, row_y(0.0), size, style.ink).right());
    let (name_row, name_width) = if layout.is_wide {
        group.text(label("ReplicaSet", left, row_y(0.0), size, Ink::Heading));
        (1.0, right - left)
    } else {
        (0.0, right - left - text_width(status, size) - 6.0)
    };
    let name = fit(&replica_set.name, (size + 1.0) * 1.14, name_width);
    group.text(label(&name, left, row_y(name_row), size + 1.0, Ink::Text).bold());

    let (middle, pitch) = (row_y(name_row + 1.0), size + 3.0);
    let pod_count = if replica_set.replicas <= MAX_PODS {
        replica_set.replicas
    } else {
        0
    };
    let count_label = if pod_count > 0 {
        ""
    } else {
        replicas_label.as_str()
    };
    group.text(label(count_label, right, middle, size, Ink::Heading).right());
    let used_width = text_width(count_label, size) + f64::from(pod_count) * pitch + 6.0;
    group.text(label(
        &fit(&replica_set.image, size, right - left - used_width),
        left,
        middle,
        size,
        Ink::Heading,
    ));
    for pod in 0..pod_count {
        let x = rect.x + right - size - f64::from(pod) * pitch;
        let group = drawing.group(
            format!("pod {pod} {}", replica_set.subject),
            x,
            rect.y + middle - size / 2.0,
        );
        let border = Stroke::new(style.ink, 1.5);
        group.rect(
            Rect::new(0.0, 0.0, size, size),
            size / 2.0,
            Some(Ink::Panel),
            Some(border),
        );
    }
}
