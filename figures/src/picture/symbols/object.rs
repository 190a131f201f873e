//! The box of a stored object, its finalizers, and the lines between objects.

use super::{BOLD_WIDTH_FACTOR, Glyph, centred_line, draw_tag};
use crate::picture::symbols::DrawPod;
use crate::picture::{Group, Ink, Line, Pen, Point, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_engine::text::short_kind;

/// The sizes of a box's parts.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct BoxMetrics {
    /// The font size of everything but the object's name.
    pub font_size: f64,
    pub name_font_size: f64,
    /// Whether the icon is small and precedes the kind, which leaves the whole width to the name.
    pub is_compact: bool,
}

impl BoxMetrics {
    pub const fn new(font_size: f64, name_font_size: f64, is_compact: bool) -> Self {
        BoxMetrics {
            font_size,
            name_font_size,
            is_compact,
        }
    }

    pub fn padding(self) -> f64 {
        self.name_font_size - if self.is_compact { 7.0 } else { 6.0 }
    }

    pub fn row_height(self) -> f64 {
        self.font_size + self.name_font_size - 6.0
    }

    /// The height of a box with this many rows below its name.
    pub fn box_height(self, rows: usize) -> f64 {
        (self.font_size + 2.5 * self.name_font_size).floor() + rows as f64 * self.row_height()
    }

    /// The area of a row below the name of the box at `rect`.
    pub fn row(self, rect: Rect, index: usize) -> Rect {
        let (inset, y) = (self.padding() - 2.0, rect.y + self.box_height(index) - 3.0);
        Rect::new(
            rect.x + inset,
            y,
            rect.width - 2.0 * inset,
            self.row_height() - 3.0,
        )
    }

    /// The width of a box that shows a whole kind and name, and a state that is `state_width` wide beside the kind.
    pub(crate) fn width_for(self, kind: &str, name: &str, state_width: f64) -> f64 {
        let first_line = self.icon_size() + self.icon_gap() + text_width(kind, self.font_size) + state_width;
        let name_width = self.name_indent() + text_width(name, self.name_font_size * BOLD_WIDTH_FACTOR);
        (first_line.max(name_width) + 2.0 * self.padding()).ceil()
    }

    /// The space for a state beside the kind, or beside its short name, in a box of this width.
    pub(crate) fn state_room(self, kind: &str, box_width: f64) -> f64 {
        let kind_width = text_width(&shortest_name(kind), self.font_size);
        box_width - 2.0 * self.padding() - self.icon_size() - self.icon_gap() - kind_width - 2.0
    }

    /// The space for the name in a box of this width.
    pub fn name_width(self, box_width: f64) -> f64 {
        box_width - 2.0 * self.padding() - self.name_indent()
    }

    fn icon_size(self) -> f64 {
        match self.is_compact {
            true => self.font_size + 2.0,
            false => self.box_height(0) - 2.0 * self.padding(),
        }
    }

    fn icon_gap(self) -> f64 {
        if self.is_compact {
            4.0
        } else {
            self.padding() - 1.0
        }
    }

    fn name_indent(self) -> f64 {
        if self.is_compact {
            0.0
        } else {
            self.icon_size() + self.icon_gap()
        }
    }
}

/// The state that is written in the top right corner of a box.
#[derive(Clone, Copy, Debug)]
pub struct StateLabel<'a> {
    text: &'a str,
    ink: Ink,
    fill: Option<Ink>,
}

impl<'a> StateLabel<'a> {
    /// A `fill` sets a forecast apart from a fact.
    pub fn new(text: &'a str, ink: Ink, fill: Option<Ink>) -> Self {
        StateLabel { text, ink, fill }
    }

    pub(crate) fn width(self, size: f64) -> f64 {
        match self.fill {
            Some(_) => text_width(self.text, size) + 6.0,
            None => text_width(self.text, size * BOLD_WIDTH_FACTOR),
        }
        .ceil()
    }

    /// `end` is the middle of the label's right edge.
    pub(crate) fn draw(self, pen: &mut dyn Pen, end: Point, size: f64) {
        let Some(fill) = self.fill else {
            return pen.text(
                centred_line(self.text, end.x, end.y, size, self.ink)
                    .bold()
                    .right(),
            );
        };
        let (width, height) = (self.width(size), size + 3.0);
        let rect = Rect::new(end.x - width, end.y - height / 2.0, width, height);
        draw_tag(pen, rect, self.text, size, (self.ink, fill));
    }
}

/// A stored object.
#[derive(Clone, Copy, Debug, Default)]
pub struct ObjectSymbol<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub tone: Tone,
    pub state: Option<StateLabel<'a>>,
    /// The icon of a Pod. Any other kind has a glyph.
    pub pod: Option<PodSymbol>,
    /// Replaces the border colour of `tone`.
    pub border: Option<Ink>,
    /// Whether the object is the subject of the current step.
    pub is_marked: bool,
}

impl<'a> ObjectSymbol<'a> {
    pub fn new(kind: &'a str, name: &'a str, tone: Tone) -> Self {
        ObjectSymbol {
            kind,
            name,
            tone,
            ..ObjectSymbol::default()
        }
    }

    /// Draws the box with its icon, kind, state and name.
    pub fn draw(&self, pen: &mut dyn Pen, rect: Rect, metrics: BoxMetrics) {
        self.draw_outline(pen, rect, metrics.padding());
        self.draw_heading(pen, rect, metrics);
    }

    pub(crate) fn draw_outline(&self, pen: &mut dyn Pen, rect: Rect, radius: f64) {
        let fill = self.tone.colours().0.unwrap_or(Ink::Panel);
        pen.rect(rect, radius, Some(fill), Some(self.stroke()));
    }

    pub(crate) fn stroke(&self) -> Stroke {
        let ink = match (self.tone, self.border) {
            (Tone::Plain | Tone::Gone, _) if self.is_marked => Ink::Accent,
            (_, Some(ink)) => ink,
            (Tone::Gone, _) => Ink::Virtual,
            (tone, _) => tone.colours().1,
        };
        let stroke = Stroke::new(ink, if self.is_marked { 2.4 } else { 1.2 });
        stroke.dashed(if self.is_absent() { 4.0 } else { 0.0 })
    }

    /// A state that is wider than the space beside the kind shortens the kind, and can leave no room for it.
    pub(crate) fn draw_heading(&self, pen: &mut dyn Pen, rect: Rect, metrics: BoxMetrics) {
        let (size, padding, height) = (metrics.font_size, metrics.padding(), metrics.box_height(0));
        let (left, right) = (rect.x + padding, rect.right() - padding);
        let (kind_x, kind_y) = (
            left + metrics.icon_size() + metrics.icon_gap(),
            rect.y + (0.31 * height).round(),
        );
        let state_x = self.state.map_or(right, |state| right - state.width(size) - 2.0);
        if !metrics.is_compact || kind_x - 4.0 <= state_x {
            let (x, y) = Self::icon_centre(rect, metrics);
            self.draw_icon(pen, Point::new(x, y), metrics.icon_size());
        }
        let kind = fit_kind(self.kind, size, state_x - kind_x);
        if self.state.is_none() || text_width(&kind, size) <= state_x - kind_x + 0.01 {
            pen.text(centred_line(&kind, kind_x, kind_y, size, Ink::Kind));
        }
        if let Some(state) = self.state {
            let end = right.max(rect.centre().x + state.width(size) / 2.0);
            state.draw(pen, Point::new(end, kind_y), size);
        }
        let name_size = metrics.name_font_size;
        let name = fit(
            self.name,
            name_size * BOLD_WIDTH_FACTOR,
            metrics.name_width(rect.width),
        );
        let line = self.name_line(
            &name,
            left + metrics.name_indent(),
            rect.y + 0.68 * height,
            name_size,
        );
        pen.text(Line {
            bold: !line.struck,
            ..line
        });
    }

    /// Adds a ring to the icon of the Pod's box at `rect`, for the remaining `fraction` of its grace period.
    pub(crate) fn draw_timer(&self, group: &mut Group, rect: Rect, metrics: BoxMetrics, fraction: f64) {
        if let Some(pod) = self.pod.filter(|_| !metrics.is_compact) {
            let (x, y) = Self::icon_centre(rect, metrics);
            pod.draw_with_timer(group, Point::new(x, y), metrics.icon_size() / 2.0, fraction);
        }
    }

    /// Draws a Pod's circle, or the glyph of the kind. A large glyph stands on a tile.
    pub(crate) fn draw_icon(&self, pen: &mut dyn Pen, centre: Point, size: f64) {
        if let Some(pod) = self.pod.or((self.kind == "Pod").then_some(PodSymbol::Removed)) {
            return pod.draw(pen, centre, size / 2.0);
        }
        let glyph = Glyph::of_kind(self.kind);
        let (ink, fill) = match glyph {
            _ if self.is_absent() => (Ink::Virtual, Ink::Sunk),
            Glyph::OTHER_KIND => (Ink::Orphaned, Ink::OrphanedBg),
            _ => (Ink::Accent, Ink::AccentBg),
        };
        if size < 22.0 {
            return glyph.draw(pen, centre, size - 1.0, ink);
        }
        let tile = Rect::new(centre.x - size / 2.0, centre.y - size / 2.0, size, size);
        pen.rect(tile, (size / 4.0).round(), Some(fill), None);
        glyph.draw(pen, centre, 0.58 * size, ink);
    }

    /// The object's name or a part of it, vertically centred on `y`. It is struck through if the object was deleted.
    pub(crate) fn name_line<'t>(&self, text: &'t str, x: f64, y: f64, size: f64) -> Line<'t> {
        Line {
            struck: self.tone == Tone::Gone,
            ..centred_line(
                text,
                x,
                y,
                size,
                if self.is_absent() { Ink::Kind } else { Ink::Text },
            )
        }
    }

    fn icon_centre(rect: Rect, metrics: BoxMetrics) -> (f64, f64) {
        let share = if metrics.is_compact { 0.31 } else { 0.5 };
        (
            rect.x + metrics.padding() + metrics.icon_size() / 2.0,
            rect.y + (share * metrics.box_height(0)).round(),
        )
    }

    fn is_absent(&self) -> bool {
        matches!(self.tone, Tone::Gone | Tone::Virtual)
    }
}

/// The name of a kind, or its short name if the full name is wider than `width`.
pub(crate) fn fit_kind(kind: &str, size: f64, width: f64) -> String {
    match text_width(kind, size) <= width {
        true => kind.to_owned(),
        false => fit(&shortest_name(kind), size, width),
    }
}

/// kubectl's short name for a kind, if it has one that is shorter.
fn shortest_name(kind: &str) -> String {
    Some(short_kind(kind))
        .filter(|name| name.len() < kind.len())
        .unwrap_or_else(|| kind.to_owned())
}

/// The width of a finalizer's lock that shows its whole name.
pub(crate) fn finalizer_width(name: &str, size: f64) -> f64 {
    text_width(name, size) + size + 9.0
}

/// Draws a finalizer as a lock with its name. A name that does not fit loses its domain first.
pub fn draw_finalizer(pen: &mut dyn Pen, rect: Rect, name: &str, size: f64) {
    let (width, y) = (rect.width - finalizer_width("", size), rect.centre().y);
    let text = match name.split_once('/') {
        Some((_, rest)) if text_width(name, size) > width + 0.01 => format!("…/{rest}"),
        _ => name.to_owned(),
    };
    pen.rect(rect, 5.0, Some(Ink::Heading), None);
    Glyph::LOCK.draw(
        pen,
        Point::new(rect.x + size / 2.0 + 3.0, y),
        size - 2.0,
        Ink::OnAccent,
    );
    pen.text(centred_line(
        &fit(&text, size, width),
        rect.x + size + 5.0,
        y,
        size,
        Ink::OnAccent,
    ));
}

/// The line of an owner reference.
pub(crate) fn reference_stroke(ink: Ink, blocks_owner_deletion: bool) -> Stroke {
    Stroke::new(ink, if blocks_owner_deletion { 2.8 } else { 1.3 })
}

/// The dotted line of any other relation, such as a Pod that uses a claim. It ends in a dot instead of an arrowhead.
pub(crate) fn relation_stroke(ink: Ink) -> Stroke {
    Stroke::new(ink, 1.8).dashed(2.0)
}
