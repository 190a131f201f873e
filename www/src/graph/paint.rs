//! Draws a scene on a [`Pen`], with less detail at small scales.

use super::layout::{HEADING_HEIGHT, straight_line};
use super::style::BoxStyle;
use super::{Scene, Styles};
use crate::cluster::Mark;
use kubeloupe_engine::picture::{
    EdgeStyle, Ink, Label, Line, MIN_DETAIL_SCALE, MIN_TEXT_SCALE, PathSegment, Pen, Point, Rect, Stroke,
    Tone, label_point, route, text_width,
};

/// The size of a frame's heading on the screen, in pixels. Zooming out does not shrink it.
const HEADING_SIZE: f64 = 13.0;
/// Edges that are shorter on the screen are omitted.
const MIN_EDGE_LENGTH: f64 = 4.0;

/// The part of a scene to draw.
#[derive(Clone, Copy, Debug)]
pub struct Region {
    pub rect: Rect,
    /// Screen pixels per unit of the scene.
    pub scale: f64,
}

pub fn paint(scene: &Scene, styles: &Styles, selected: Option<usize>, region: Region, pen: &mut dyn Pen) {
    let Region { rect: area, scale } = region;
    let visible = scene.box_index.query(&area).into_iter();
    let (frames, boxes): (Vec<_>, Vec<_>) = visible.partition(|&index| scene.graph.boxes[index].expanded);
    for &index in &frames {
        let is_nested = scene.graph.with_frames(index).count().is_multiple_of(2);
        let fill = if is_nested { Ink::Panel } else { Ink::Bg };
        pen.rect(
            scene.rects[index],
            12.0,
            Some(fill),
            Some(Stroke::new(Ink::Line, 1.0 / scale)),
        );
    }
    let edges = visible_edges(scene, styles, region);
    for (style, line, is_loop) in &edges {
        style.draw(line, *is_loop, scale, pen);
    }
    for (style, line, is_loop) in edges.iter().filter(|_| scale >= MIN_TEXT_SCALE) {
        style.draw_label(label_point(line, *is_loop, 0.5), Ink::Panel, pen);
    }
    for index in boxes {
        let (rect, style) = (scene.rects[index], &styles.boxes[index]);
        if scale < MIN_DETAIL_SCALE {
            pen.rect(rect, 0.0, Some(style.node.tone.colours().1), None);
        } else {
            paint_box(&scene.labels[index], rect, style, scale, pen);
        }
    }
    for index in frames {
        paint_heading(scene, index, region, pen);
    }
    if let Some(index) = selected {
        let mut rect = scene.rects[index];
        rect.height += styles.boxes[index].node.extra_height();
        pen.rect(
            rect.expanded(4.0),
            12.0,
            None,
            Some(Stroke::new(Ink::Heading, 2.0 / scale)),
        );
    }
}

/// The style, line and self-reference flag of each edge. Lines are shortened to the current height of their boxes.
fn visible_edges(scene: &Scene, styles: &Styles, region: Region) -> Vec<(EdgeStyle, Vec<Point>, bool)> {
    let laid_out = scene.edge_index.query(&region.rect).into_iter().map(|index| {
        let edge = &scene.graph.edges[index];
        (
            (edge.owner, edge.dependent),
            styles.edges[index],
            scene.lines[index].clone(),
        )
    });
    let added = styles.added_edges.iter().map(|&(ends, style)| {
        let mut line = straight_line(&scene.rects[ends.0], &scene.rects[ends.1]);
        if ends.0 == ends.1 {
            line = route(&scene.rects, &[ends], vec![line]).concat();
        } else if line[0].y != line[1].y {
            // An edge of the layout may already join the two centres.
            line.iter_mut().for_each(|point| point.x -= 36.0);
        }
        (ends, style, line)
    });
    let shorten = |((owner, dependent), style, mut line): ((usize, usize), EdgeStyle, Vec<Point>)| {
        let [first, .., last] = &mut line[..] else {
            return None;
        };
        if owner != dependent && first.y < last.y {
            first.y += styles.boxes[owner].node.extra_height();
        } else if last.y < first.y {
            last.y += styles.boxes[dependent].node.extra_height();
            first.y -= styles.boxes[owner].node.tag_height();
        }
        let length = (first.x - last.x).hypot(first.y - last.y) * region.scale;
        (length >= MIN_EDGE_LENGTH).then_some((style, line, owner == dependent))
    };
    laid_out.chain(added).filter_map(shorten).collect()
}

/// Draws a frame's name if there is room for it. It stays in view while the frame's left edge is off the screen.
fn paint_heading(scene: &Scene, index: usize, region: Region, pen: &mut dyn Pen) {
    let (label, rect) = (&scene.labels[index], scene.rects[index]);
    let size = HEADING_SIZE.max(HEADING_SIZE / region.scale);
    let enlarged = size > HEADING_SIZE;
    let width_of = |text: &str| text_width(text, size) * 1.14;
    let mut text = format!("− {}  {}", label.kind, label.name);
    if width_of(&text) > rect.width - 16.0 {
        text.clone_from(&label.kind);
    }
    let width = width_of(&text);
    let outer = scene.graph.boxes[index].frame.map(|frame| scene.rects[frame]);
    let overlaps = enlarged && outer.is_some_and(|outer| rect.y - outer.y < size * 1.7);
    if overlaps || width > rect.width - 4.0 / region.scale || size > rect.height * 0.6 {
        return;
    }
    let left = region.rect.x.min(rect.x + rect.width - width - 16.0).max(rect.x);
    let middle = rect.y + (HEADING_HEIGHT / 2.0 - 3.0).max(size * 0.8);
    if size > HEADING_HEIGHT * 0.7 {
        let backdrop = Rect::new(
            left + size * 0.3,
            middle - size * 0.7,
            width + size * 0.5,
            size * 1.4,
        );
        pen.rect(backdrop, size * 0.3, Some(Ink::Panel), None);
    }
    let x = left + (size * 0.55).max(14.0);
    pen.text(
        Line::new(&text, x, middle + size * 0.35, Ink::Heading)
            .size(size)
            .bold(),
    );
}

fn paint_box(label: &Label, rect: Rect, style: &BoxStyle, scale: f64, pen: &mut dyn Pen) {
    let readable = scale >= MIN_TEXT_SCALE;
    for offset in [6.0, 3.0].into_iter().filter(|_| style.node.tone == Tone::Group) {
        let sheet = Rect::new(rect.x + offset, rect.y + offset, rect.width, rect.height);
        pen.rect(
            sheet,
            8.0,
            Some(Ink::Sunk),
            Some(Stroke::new(Ink::Border, (0.7 / scale).max(1.0))),
        );
    }
    style.node.draw(label, rect, scale, pen);
    // A group shows the share of each outcome along its lower edge, and the count of the most frequent one.
    let mut x = rect.x + 10.0;
    for (mark, count) in style.counts() {
        let width = (rect.width - 20.0) * count as f64 / style.total.max(count) as f64;
        pen.rect(
            Rect::new(x, rect.y + rect.height - 5.5, width.max(2.0), 3.0),
            0.0,
            Some(ink(mark)),
            None,
        );
        x += width;
        if readable && mark == style.mark {
            pen.text(
                Line::new(
                    &count.to_string(),
                    rect.x + rect.width - 22.0,
                    rect.y + 18.0,
                    Ink::Kind,
                )
                .right(),
            );
        }
    }
    if !readable {
        let centre = Point::new(rect.x + rect.width / 2.0, rect.y + rect.height / 2.0);
        paint_mark(
            style.mark,
            centre,
            (0.45 / scale).max(1.0).min(rect.height / 12.0),
            pen,
        );
    } else if style.node.tone != Tone::Doomed || style.node.tag.is_none() {
        let y = if label.compact { rect.height / 2.0 } else { 14.0 };
        paint_mark(
            style.mark,
            Point::new(rect.x + rect.width - 14.0, rect.y + y),
            1.0,
            pen,
        );
    }
}

/// A cross for a deleted object, a square for a stuck one, a diamond for an orphan and a triangle for a pending deletion.
fn paint_mark(mark: Mark, centre: Point, size: f64, pen: &mut dyn Pen) {
    let corners: &[(f64, f64)] = match mark {
        Mark::Deleted => &[(-4.0, -4.0), (4.0, 4.0), (0.0, 0.0), (4.0, -4.0), (-4.0, 4.0)],
        Mark::Stuck => &[(-4.0, -4.0), (4.0, -4.0), (4.0, 4.0), (-4.0, 4.0)],
        Mark::Orphaned => &[(0.0, -5.5), (5.5, 0.0), (0.0, 5.5), (-5.5, 0.0)],
        Mark::Waiting => &[(0.0, -4.5), (5.0, 4.0), (-5.0, 4.0)],
        _ => return,
    };
    let mut points = corners
        .iter()
        .map(|(x, y)| Point::new(centre.x + x * size, centre.y + y * size));
    let start = points.next().map(PathSegment::Move);
    let path: Vec<_> = start.into_iter().chain(points.map(PathSegment::Line)).collect();
    if mark == Mark::Deleted {
        pen.path(&path, None, Some(Stroke::new(Ink::Deleted, 2.0 * size)));
    } else {
        pen.path(&path, Some(ink(mark)), None);
    }
}

fn ink(mark: Mark) -> Ink {
    match mark {
        Mark::Deleted => Ink::Deleted,
        Mark::Stuck => Ink::Stuck,
        Mark::Orphaned => Ink::Orphaned,
        _ => Ink::Waiting,
    }
}
