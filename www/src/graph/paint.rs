//! Draws a scene on a [`Pen`], with less detail at small scales.

use super::layout::straight_line;
use super::names::{frame_fill, has_own_name, paint_names};
use super::style::BoxStyle;
use super::{Scene, Styles};
use crate::cluster::Mark;
use kubeloupe_figures::picture::{
    EdgeStyle, Ink, Label, Line, MIN_DETAIL_SCALE, MIN_TEXT_SCALE, PathSegment, Pen, Point, Rect, Stroke,
    Tone, label_point, route,
};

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
        pen.rect(
            scene.rects[index],
            12.0,
            Some(frame_fill(scene, index)),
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
    for &index in &boxes {
        let (rect, style) = (scene.rects[index], &styles.boxes[index]);
        if !has_own_name(scene, index, scale) && scene.graph.boxes[index].node.is_namespace_group() {
            paint_namespace(rect, style, scale, pen);
        } else if scale < MIN_DETAIL_SCALE {
            pen.rect(rect, 0.0, Some(style.node.tone.colours().1), None);
        } else {
            paint_box(&scene.labels[index], rect, style, scale, pen);
        }
    }
    paint_names(scene, &frames, &boxes, region, pen);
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
        }
        let length = (first.x - last.x).hypot(first.y - last.y) * region.scale;
        (length >= MIN_EDGE_LENGTH).then_some((style, line, owner == dependent))
    };
    laid_out.chain(added).filter_map(shorten).collect()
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
    style.node.draw_with_pod(label, style.pod, rect, scale, pen);
    paint_shares(rect, style, 1.0, pen);
    if let Some((_, count)) = style.counts().find(|&(mark, _)| readable && mark == style.mark) {
        let (x, y) = (rect.x + rect.width - 22.0, rect.y + 18.0);
        pen.text(Line::new(&count.to_string(), x, y, Ink::Kind).right());
    }
    if !readable {
        // The corner leaves the box to its name.
        let centre = Point::new(rect.x + rect.width - 2.0, rect.y + 2.0);
        paint_mark(
            style.mark,
            centre,
            (0.45 / scale).max(1.0).min(rect.height / 12.0),
            pen,
        );
    } else if style.node.tone != Tone::Doomed || style.node.tag.is_none() {
        // A state has the top right corner.
        let y = match style.node.tag {
            _ if label.compact => rect.height / 2.0,
            Some(_) => 30.0,
            None => 14.0,
        };
        paint_mark(
            style.mark,
            Point::new(rect.x + rect.width - 14.0, rect.y + y),
            1.0,
            pen,
        );
    }
}

/// A collapsed namespace that is enlarged or far away. [`paint_names`] adds its name.
fn paint_namespace(rect: Rect, style: &BoxStyle, scale: f64, pen: &mut dyn Pen) {
    let unit = (1.0 / scale).min(rect.height / 24.0).max(1.0);
    let border = Stroke::new(Ink::Border, 1.0 / scale);
    pen.rect(rect, 6.0 * unit, Some(Ink::Sunk), Some(border));
    paint_shares(rect, style, unit, pen);
    paint_mark(
        style.mark,
        Point::new(rect.x + rect.width - 2.0 * unit, rect.y + 2.0 * unit),
        unit,
        pen,
    );
}

/// The share of each outcome in a group, along its lower edge.
fn paint_shares(rect: Rect, style: &BoxStyle, unit: f64, pen: &mut dyn Pen) {
    let mut x = rect.x + 10.0 * unit;
    for (mark, count) in style.counts() {
        let width = (rect.width - 20.0 * unit) * count as f64 / style.total.max(count) as f64;
        let bar = Rect::new(
            x,
            rect.y + rect.height - 5.5 * unit,
            width.max(2.0 * unit),
            3.0 * unit,
        );
        pen.rect(bar, 0.0, Some(ink(mark)), None);
        x += width;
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
