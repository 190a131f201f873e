use super::{Ink, Point, Rect};
use serde::Serialize;

/// A drawing surface.
pub trait Pen {
    /// Draws a rectangle with rounded corners.
    fn rect(&mut self, rect: Rect, radius: f64, fill: Option<Ink>, stroke: Option<Stroke>);
    /// Draws a path.
    fn path(&mut self, pieces: &[Piece], fill: Option<Ink>, stroke: Option<Stroke>);
    /// Draws a line of text.
    fn text(&mut self, line: Line<'_>);
    /// Sets the opacity of the shapes that follow.
    fn opacity(&mut self, opacity: f64);
}

/// The style of a line or border.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Stroke {
    /// The colour.
    pub ink: Ink,
    /// The width.
    pub width: f64,
    /// The length of dashes and gaps; 0 for a continuous line.
    #[serde(default, skip_serializing_if = "super::drawing::is_default")]
    pub dash: f64,
}

impl Stroke {
    /// A continuous line.
    pub const fn new(ink: Ink, width: f64) -> Self {
        Stroke {
            ink,
            width,
            dash: 0.0,
        }
    }

    /// Sets the dash length.
    #[must_use]
    pub const fn dashed(self, dash: f64) -> Self {
        Stroke { dash, ..self }
    }
}

/// A path segment.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Piece {
    /// Starts a subpath.
    Move(Point),
    /// A straight line.
    Line(Point),
    /// A cubic Bézier curve: two control points and the end.
    Curve(Point, Point, Point),
    /// Closes the subpath.
    Close,
}

/// The part of a text that its position refers to, if not its start.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Anchor {
    /// The text is centred.
    Middle,
    /// The text is right-aligned.
    End,
}

/// A line of text.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Line<'a> {
    /// The text.
    pub text: &'a str,
    /// A point on the baseline.
    pub at: Point,
    /// The font size.
    pub size: f64,
    /// Whether it is bold.
    pub bold: bool,
    /// Whether it is monospaced.
    pub mono: bool,
    /// The alignment.
    pub anchor: Option<Anchor>,
    /// Whether it is struck through.
    pub struck: bool,
    /// The colour.
    pub ink: Ink,
}

impl<'a> Line<'a> {
    /// Left-aligned text of 12 px.
    pub fn new(text: &'a str, x: f64, y: f64, ink: Ink) -> Self {
        Line {
            text,
            at: Point { x, y },
            size: 12.0,
            bold: false,
            mono: false,
            anchor: None,
            struck: false,
            ink,
        }
    }

    /// Sets the font size.
    pub fn size(self, size: f64) -> Self {
        Line { size, ..self }
    }

    /// Makes it bold.
    pub fn bold(self) -> Self {
        Line { bold: true, ..self }
    }

    /// Makes it monospaced.
    pub fn mono(self) -> Self {
        Line { mono: true, ..self }
    }

    /// Centres it.
    pub fn centred(self) -> Self {
        Line {
            anchor: Some(Anchor::Middle),
            ..self
        }
    }

    /// Aligns it to the right.
    pub fn right(self) -> Self {
        Line {
            anchor: Some(Anchor::End),
            ..self
        }
    }
}
