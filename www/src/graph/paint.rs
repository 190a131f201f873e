use super::arrange::{HEAD, direct};
use super::{
    EdgeLooks, Ink, Label, Line, Look, PathSegment, Pen, Point, Rect, Scene, Standing, Stroke, Tone,
};
use crate::cluster::Mark;
use kubeloupe_engine::picture::{
    EdgeStyle, MIN_DETAIL_SCALE, MIN_TEXT_SCALE, label_point, route, text_width,
};

/// Which part of a scene is painted, and how large.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Part {
    /// The part, in the picture's coordinates.
    pub rect: Rect,
    /// Pixels of the screen for each unit.
    pub scale: f64,
}

/// The least height of a heading on the screen, in pixels.
const HEADING: f64 = 11.5;
/// References that are shorter on the screen are left out.
const SHORTEST: f64 = 4.0;

/// Draws the visible part of a scene, with less detail at small scales.
pub fn draw(
    standing: &Standing<'_>,
    part: Part,
    look: &dyn Fn(usize) -> Look,
    edges: &EdgeLooks,
    pen: &mut dyn Pen,
) {
    let scene = standing.scene;
    let seen = standing.visible(&part.rect);
    let open = &scene.picture.open;
    for &at in seen.iter().filter(|&&at| open[at]) {
        draw_frame(scene, at, standing.rects[at], look(at).node.selected, part, pen);
    }
    let edges = drawn_edges(standing, part, look, edges);
    for edge in &edges {
        edge.draw(part.scale, pen);
    }
    for edge in edges.iter().filter(|_| part.scale >= MIN_TEXT_SCALE) {
        edge.draw_label(pen);
    }
    for &at in seen.iter().filter(|&&at| !open[at]) {
        let rect = standing.rects[at];
        if part.scale < MIN_DETAIL_SCALE {
            let (_, stroke) = look(at).node.tone.colours();
            pen.rect(rect, 0.0, Some(stroke), None);
        } else {
            draw_node(&scene.labels[at], rect, &look(at), part.scale, pen);
        }
    }
    // What a group is called is read at any scale that leaves room for it.
    for &at in seen.iter().filter(|&&at| open[at]) {
        draw_heading(scene, at, standing.rects[at], part, pen);
    }
}

/// Draws the background of an expanded group.
pub fn draw_frame(scene: &Scene, at: usize, rect: Rect, selected: bool, part: Part, pen: &mut dyn Pen) {
    let stroke = Stroke {
        ink: if selected { Ink::Accent } else { Ink::Line },
        width: if selected {
            2.4_f64.max(2.0 / part.scale)
        } else {
            1.0 / part.scale
        },
        dash: 0.0,
    };
    // Groups in groups are told apart by their ground.
    let ground = if depth(scene, at).is_multiple_of(2) {
        Ink::Sunk
    } else {
        Ink::Bg
    };
    pen.rect(rect, 12.0, Some(ground), Some(stroke));
}

/// How many groups are around a box.
fn depth(scene: &Scene, at: usize) -> usize {
    std::iter::successors(scene.picture.inside[at], |&outer| scene.picture.inside[outer]).count()
}

/// Draws the name of an expanded group.
pub fn draw_heading(scene: &Scene, at: usize, rect: Rect, part: Part, pen: &mut dyn Pen) {
    let label = &scene.labels[at];
    let size = 12.5_f64.max(HEADING / part.scale);
    let text = format!("− {}  {}", label.kind, label.name);
    let width_of = |text: &str| text_width(text, size) * 1.14;
    let text = if width_of(&text) > rect.width - 16.0 {
        label.kind.clone()
    } else {
        text
    };
    let wide = width_of(&text);
    if wide > rect.width - 4.0 / part.scale || size > rect.height * 0.6 {
        return;
    }
    // Two headings one over the other are none.
    let above = scene.picture.inside[at].map(|outer| scene.rects[at].y - scene.rects[outer].y);
    if size > 12.5 && above.is_some_and(|above| above < size * 1.7) {
        return;
    }
    // The heading of a large group stays in sight while its beginning is not.
    let left = rect
        .x
        .max(part.rect.x)
        .min(rect.x + rect.width - wide - 16.0)
        .max(rect.x);
    let middle = rect.y + (HEAD / 2.0 - 3.0).max(size * 0.8);
    if size > 12.5 {
        let ground = Rect {
            x: left + size * 0.3,
            y: middle - size * 0.7,
            width: wide + size * 0.5,
            height: size * 1.4,
        };
        pen.rect(ground, size * 0.3, Some(Ink::Panel), None);
    }
    pen.text(Line {
        text: &text,
        at: Point {
            x: left + if size > 12.5 { size * 0.55 } else { 14.0 },
            y: middle + size * 0.35,
        },
        size,
        bold: true,
        mono: false,
        anchor: None,
        struck: false,
        ink: Ink::Heading,
    });
}

/// An edge with its final route.
pub struct DrawnEdge {
    /// The boxes of the owner and the dependent.
    pub ends: (usize, usize),
    pub look: EdgeStyle,
    line: Vec<Point>,
}

impl DrawnEdge {
    pub fn draw(&self, scale: f64, pen: &mut dyn Pen) {
        self.look.draw(&self.line, self.ends.0 == self.ends.1, scale, pen);
    }

    pub fn draw_label(&self, pen: &mut dyn Pen) {
        self.look.draw_label(
            label_point(&self.line, self.ends.0 == self.ends.1, 0.5),
            Ink::Bg,
            pen,
        );
    }
}

/// The visible edges, shortened to the current height of their boxes.
pub fn drawn_edges(
    standing: &Standing<'_>,
    part: Part,
    look: &dyn Fn(usize) -> Look,
    looks: &EdgeLooks,
) -> Vec<DrawnEdge> {
    let rects = &standing.rects;
    let known = standing.visible_edges(&part.rect).into_iter().map(|number| {
        let edge = &standing.scene.picture.edges[number];
        DrawnEdge {
            ends: (edge.owner, edge.dependent),
            look: looks.known.get(number).copied().unwrap_or_default(),
            line: standing.line(number).into_owned(),
        }
    });
    let added = looks.added.iter().map(|&(ends, look)| {
        let mut line = direct(&rects[ends.0], &rects[ends.1]);
        if ends.0 == ends.1 {
            line = route(rects, &[ends], vec![line]).concat();
        } else if line[0].y != line[1].y {
            // An edge of the layout may already join the two centres.
            line.iter_mut().for_each(|point| point.x -= 36.0);
        }
        DrawnEdge { ends, look, line }
    });
    let shorten = |mut edge: DrawnEdge| {
        let (owner, dependent) = edge.ends;
        let [first, .., last] = &mut edge.line[..] else {
            return None;
        };
        if owner != dependent && first.y < last.y {
            first.y += look(owner).node.extra_height();
        } else if last.y < first.y {
            last.y += look(dependent).node.extra_height();
            first.y -= look(owner).node.tag_height();
        }
        ((first.x - last.x).hypot(first.y - last.y) * part.scale >= SHORTEST).then_some(edge)
    };
    known.chain(added).filter_map(shorten).collect()
}

/// Draws an object or a collapsed group, with its forecast.
pub fn draw_node(label: &Label, rect: Rect, look: &Look, scale: f64, pen: &mut dyn Pen) {
    if look.node.tone == Tone::Group {
        for offset in [6.0, 3.0] {
            let behind = Rect {
                x: rect.x + offset,
                y: rect.y + offset,
                ..rect
            };
            pen.rect(
                behind,
                8.0,
                Some(Ink::Sunk),
                Some(Stroke::new(Ink::Border, 1.0_f64.max(0.7 / scale))),
            );
        }
    }
    look.node.draw(label, rect, scale, pen);
    if let Some(tally) = &look.tally {
        bar(rect, tally, pen);
        if let Some((_, count)) = tally.largest().filter(|_| scale >= MIN_TEXT_SCALE) {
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
    let tag_shows_mark = look.node.tone == Tone::Doomed && look.node.tag.is_some() && scale >= MIN_TEXT_SCALE;
    if let Some(mark) = look.mark.filter(|_| !tag_shows_mark) {
        // From afar the shape is larger than the box has room for beside its text, and the text is not there.
        let (grow, x) = if scale >= MIN_TEXT_SCALE {
            (1.0, rect.width - 14.0)
        } else {
            (
                1.0_f64.max(0.45 / scale).min(rect.height / 12.0),
                rect.width / 2.0,
            )
        };
        let y = if label.compact || scale < MIN_TEXT_SCALE {
            rect.height / 2.0
        } else {
            14.0
        };
        shape(
            mark,
            Point {
                x: rect.x + x,
                y: rect.y + y,
            },
            grow,
            pen,
        );
    }
}

/// How many of a group have which fate, as shares of its lower border.
fn bar(rect: Rect, tally: &super::Tally, pen: &mut dyn Pen) {
    for (share, ink, from) in shares(tally) {
        let piece = Rect {
            x: rect.x + 10.0 + from * (rect.width - 20.0),
            y: rect.y + rect.height - 5.5,
            width: (share * (rect.width - 20.0)).max(2.0),
            height: 3.0,
        };
        pen.rect(piece, 0.0, Some(ink), None);
    }
}

/// The shares of a group's fates: how large, in which colour, and where each begins.
fn shares(tally: &super::Tally) -> Vec<(f64, Ink, f64)> {
    let all = f64::from(tally.all.max(1));
    let mut from = 0.0;
    tally
        .shown()
        .map(|(mark, count)| {
            let share = f64::from(count) / all;
            let ink = match mark {
                Mark::Deleted => Ink::Deleted,
                Mark::Stuck => Ink::Stuck,
                Mark::Orphaned => Ink::Orphaned,
                _ => Ink::Waiting,
            };
            let begin = from;
            from += share;
            (share, ink, begin)
        })
        .collect()
}

/// The shape of a fate, around a point.
fn shape(mark: Mark, at: Point, grow: f64, pen: &mut dyn Pen) {
    let point = |x: f64, y: f64| Point {
        x: at.x + x * grow,
        y: at.y + y * grow,
    };
    let polygon = |corners: &[(f64, f64)]| {
        let mut pieces: Vec<PathSegment> = corners
            .iter()
            .enumerate()
            .map(|(number, &(x, y))| {
                if number == 0 {
                    PathSegment::Move(point(x, y))
                } else {
                    PathSegment::Line(point(x, y))
                }
            })
            .collect();
        pieces.push(PathSegment::Close);
        pieces
    };
    match mark {
        Mark::Deleted => {
            let cross = [
                PathSegment::Move(point(-4.0, -4.0)),
                PathSegment::Line(point(4.0, 4.0)),
                PathSegment::Move(point(4.0, -4.0)),
                PathSegment::Line(point(-4.0, 4.0)),
            ];
            let stroke = Stroke {
                ink: Ink::Deleted,
                width: 2.0 * grow,
                dash: 0.0,
            };
            pen.path(&cross, None, Some(stroke));
        }
        Mark::Stuck => pen.path(
            &polygon(&[(-4.0, -4.0), (4.0, -4.0), (4.0, 4.0), (-4.0, 4.0)]),
            Some(Ink::Stuck),
            None,
        ),
        Mark::Orphaned => pen.path(
            &polygon(&[(0.0, -5.5), (5.5, 0.0), (0.0, 5.5), (-5.5, 0.0)]),
            Some(Ink::Orphaned),
            None,
        ),
        Mark::Created => {
            for (x, y) in [(1.0, 5.0), (5.0, 1.0)] {
                pen.path(
                    &polygon(&[(-x, -y), (x, -y), (x, y), (-x, y)]),
                    Some(Ink::Kept),
                    None,
                );
            }
        }
        Mark::Changed => pen.path(
            &polygon(&[(0.0, -4.5), (5.0, 4.0), (-5.0, 4.0)]),
            Some(Ink::Waiting),
            None,
        ),
        Mark::Waiting => pen.path(&half(&point, 1.0), Some(Ink::Waiting), None),
        Mark::Kept | Mark::Untouched => {
            let mut whole = half(&point, 1.0);
            whole.extend(half(&point, -1.0));
            let ink = if mark == Mark::Kept { Ink::Kept } else { Ink::Kind };
            pen.path(&whole, Some(ink), None);
        }
    }
}

/// Half of a disc, to one side.
fn half(point: &dyn Fn(f64, f64) -> Point, side: f64) -> Vec<PathSegment> {
    // How far the pulls of a curve are for a quarter of a circle.
    let (r, pull) = (4.5, 4.5 * 0.5523);
    vec![
        PathSegment::Move(point(0.0, -r)),
        PathSegment::Curve(
            point(side * pull, -r),
            point(side * r, -pull),
            point(side * r, 0.0),
        ),
        PathSegment::Curve(point(side * r, pull), point(side * pull, r), point(0.0, r)),
        PathSegment::Close,
    ]
}
