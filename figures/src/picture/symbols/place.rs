//! Nodes, zones and namespaces, which contain what is in them.

use super::{BOLD_WIDTH_FACTOR, Colours, Glyph, ObjectSymbol, centred_line};
use crate::picture::{Ink, Line, PathSegment, Pen, Point, Rect, Stroke, Tone, fit, text_width};

/// The height of the tab with a namespace's name. The border passes through its middle.
pub(crate) const TAB_HEIGHT: f64 = 24.0;

/// A node: a card with its name and heartbeat on one side of a line, and its Pods on the other.
#[derive(Clone, Copy)]
pub(crate) struct NodeSymbol {
    /// `None` for a healthy node.
    pub colours: Option<Colours>,
    /// Whether the node is not what its status says: it has been deleted, or is Ready without heartbeats.
    pub is_dashed: bool,
    /// The distance from the top to the line. A small node has none.
    pub header_height: Option<f64>,
}

impl NodeSymbol {
    pub(crate) fn draw(self, pen: &mut dyn Pen, rect: Rect) {
        let (ink, fill) = self.colours.unwrap_or((Ink::Border, Ink::Panel));
        let stroke = Stroke::new(ink, 1.2).dashed(if self.is_dashed { 4.0 } else { 0.0 });
        pen.rect(
            rect,
            (rect.height / 8.0).round().clamp(4.0, 10.0),
            Some(fill),
            Some(stroke),
        );
        if let Some(height) = self.header_height {
            let [start, end] = [rect.x, rect.right()].map(|x| Point::new(x, rect.y + height));
            let ink = self.colours.map_or(Ink::Line, |_| ink);
            pen.path(
                &[PathSegment::Move(start), PathSegment::Line(end)],
                None,
                Some(Stroke::new(ink, 0.8)),
            );
        }
    }
}

/// Draws a pulse, or a flat line if the node's kubelet sends no heartbeats. It is 18 pixels wide.
pub(crate) fn draw_heartbeat(pen: &mut dyn Pen, centre: Point, is_beating: bool) {
    match is_beating {
        true => Glyph::PULSE.draw(pen, centre, 16.0, Ink::Kept),
        false => Glyph::FLAT_LINE.draw(pen, centre, 16.0, Ink::Deleted),
    }
}

/// `ink` is the colour of a disrupted zone.
pub(crate) fn draw_zone(pen: &mut dyn Pen, rect: Rect, ink: Option<Ink>) {
    let stroke = Stroke::new(ink.unwrap_or(Ink::Border), if ink.is_some() { 2.0 } else { 1.2 });
    pen.rect(rect, 12.0, Some(Ink::Bg), Some(stroke));
}

pub(crate) fn draw_namespace(pen: &mut dyn Pen, rect: Rect, tone: Tone) {
    let (fill, ink) = match tone {
        Tone::Plain => (Some(Ink::Bg), Ink::Virtual),
        Tone::Gone => (None, Ink::Border),
        _ => tone.colours(),
    };
    pen.opacity(if tone == Tone::Plain { 1.0 } else { 0.4 });
    pen.rect(rect, 14.0, fill, None);
    pen.opacity(1.0);
    pen.rect(rect, 14.0, None, Some(Stroke::new(ink, 1.2).dashed(6.0)));
}

/// The width of a tab that shows the kind and the whole name.
pub(crate) fn tab_width(name: &str, size: f64) -> f64 {
    (text_width("Namespace ", size) + text_width(name, size * BOLD_WIDTH_FACTOR) + 16.0).ceil()
}

/// Draws the tab of a namespace. If `rect` is too narrow for the kind, the tab has its glyph instead.
pub(crate) fn draw_tab(pen: &mut dyn Pen, rect: Rect, namespace: &ObjectSymbol<'_>, size: f64) {
    let (mut x, y) = (rect.x + 8.0, rect.centre().y);
    pen.rect(rect, 7.0, Some(Ink::Panel), Some(namespace.stroke()));
    if rect.width >= tab_width(namespace.name, size) {
        pen.text(centred_line("Namespace", x, y, size, Ink::Kind));
        x += text_width("Namespace ", size);
    } else {
        namespace.draw_icon(pen, Point::new(x + 5.0, y), 13.0);
        x += 16.0;
    }
    let name = fit(namespace.name, size * BOLD_WIDTH_FACTOR, rect.right() - 6.0 - x);
    let line = namespace.name_line(&name, x, y, size);
    pen.text(Line {
        bold: !line.struck,
        ..line
    });
}
