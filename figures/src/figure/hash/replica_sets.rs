//! Draws the Deployment's ReplicaSets below the steps of the hash computation.

use super::events::{Frame, ReplicaSet};
use super::layout::Layout;
use super::steps::Progress;
use crate::picture::symbols::{DrawPod, ObjectSymbol, StateLabel, centred_line, draw_arrow};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Tone, fit, text_width};
use kubeloupe_formats::text::Lang;

/// The most Pods that are drawn as circles. A larger count is shown as a number.
const MAX_PODS: usize = 5;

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
        let (tone, ink, status) = match (replica_set.is_current, has_computed_name) {
            (true, _) if !is_searching => (Tone::Plain, Ink::Kept, tr!(lang, hash_figure_current)),
            (false, true) if frame.progress == Progress::Collided => {
                (Tone::Stopping, Ink::Deleted, "AlreadyExists")
            }
            (false, true) => (Tone::Stuck, Ink::Stuck, tr!(lang, hash_figure_same_name)),
            _ => (Tone::Plain, Ink::Kind, ""),
        };
        // An arrow to a later row would cross the rows above it.
        if has_computed_name && layout.is_wide && rect.y == layout.replica_sets[0].y {
            let x = (rect.right() - 24.0).max(layout.name.x + 12.0);
            let group = drawing.group(format!("arrow {}", replica_set.name), 0.0, 0.0);
            draw_arrow(
                group,
                Point::new(x, layout.panel.bottom() + 2.0),
                Point::new(x, rect.y - 2.0),
                ink,
            );
        }
        let mut symbol = ObjectSymbol::new("ReplicaSet", &replica_set.name, tone);
        symbol.state = (!status.is_empty()).then(|| StateLabel::new(status, ink, None));
        symbol.border = (!status.is_empty()).then_some(ink);
        draw_replica_set(drawing, replica_set, rect, (&symbol, status), layout, lang);
    }
}

fn draw_replica_set(
    drawing: &mut Drawing,
    replica_set: &ReplicaSet,
    rect: Rect,
    (symbol, status): (&ObjectSymbol<'_>, &str),
    layout: &Layout,
    lang: Lang,
) {
    let metrics = layout.replica_set_metrics;
    let (size, row) = (metrics.font_size, metrics.row(rect.at_origin(), 0).expanded(-2.0));
    let replicas_label = tr!(lang, hash_figure_replicas, count = replica_set.replicas);
    let group = drawing.group(&replica_set.subject, rect.x, rect.y);
    let description = format!(
        "ReplicaSet {}, {}, {replicas_label}, {status}",
        replica_set.name, replica_set.image
    );
    group.describe(replica_set.subject.clone(), description.trim_end_matches(", "));
    symbol.draw(group, rect.at_origin(), metrics);
    if layout.has_selectors && !replica_set.hash_label.is_empty() {
        let selector = |key| format!("selector: {key}={}", replica_set.hash_label);
        let texts = [selector("pod-template-hash"), selector("…hash")];
        let text = texts
            .iter()
            .find(|text| text_width(text, size) <= row.width)
            .unwrap_or(&texts[1]);
        group.text(centred_line(
            &fit(text, size, row.width),
            row.x,
            row.centre().y + metrics.row_height(),
            size,
            Ink::Heading,
        ));
    }
    let (y, pitch) = (row.centre().y, size + 6.0);
    let pods = if replica_set.pods.len() <= MAX_PODS {
        &replica_set.pods[..]
    } else {
        &[]
    };
    let count_label = if pods.is_empty() {
        replicas_label.as_str()
    } else {
        ""
    };
    group.text(centred_line(count_label, row.right(), y, size, Ink::Heading).right());
    let used_width = text_width(count_label, size) + pods.len() as f64 * pitch + 6.0;
    group.text(centred_line(
        &fit(&replica_set.image, size, row.width - used_width),
        row.x,
        y,
        size,
        Ink::Heading,
    ));
    for (index, pod) in pods.iter().enumerate() {
        let x = rect.x + row.right() - (index as f64 + 0.4) * pitch;
        let group = drawing.group(format!("pod {index} {}", replica_set.subject), x, rect.y + y);
        pod.draw(group, Point::default(), pitch / 2.0 - 1.0);
    }
}
