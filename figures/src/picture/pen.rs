//! The [`Pen`] trait and the primitives that it draws.

use super::{Ink, Point, Rect};
use serde::Serialize;

/// A drawing surface.
pub trait Pen {
    /// Draws a rectangle with rounded corners.
    fn rect(&mut self, rect: Rect, radius: f64, fill: Option<Ink>, stroke: Option<Stroke>);
    fn path(&mut self, segments: &[PathSegment], fill: Option<Ink>, stroke: Option<Stroke>);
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

    #[must_use]
    pub const fn dashed(self, dash: f64) -> Self {
        Stroke { dash, ..self }
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum PathSegment {
    /// Starts a subpath.
    Move(Point),
    /// A straight line.
    Line(Point),
    /// A cubic Bézier curve: two control points and the end.
    Curve(Point, Point, Point),
    /// Closes the subpath.
    Close,
}

/// The alignment of text relative to its position, as in SVG's `text-anchor`. The default is the start.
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
    pub text: &'a str,
    /// A point on the baseline.
    pub at: Point,
    /// The font size in pixels.
    pub size: f64,
    pub bold: bool,
    /// Whether the text is monospaced.
    pub mono: bool,
    /// `None` aligns the text to the left.
    pub anchor: Option<Anchor>,
    /// Whether the text is struck through.
    pub struck: bool,
    /// The colour.
    pub ink: Ink,
}

impl<'a> Line<'a> {
    /// Creates left-aligned text of 12 px.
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

    pub fn size(self, size: f64) -> Self {
        Line { size, ..self }
    }

    pub fn bold(self) -> Self {
        Line { bold: true, ..self }
    }

    pub fn mono(self) -> Self {
        Line { mono: true, ..self }
    }

    pub fn centred(self) -> Self {
        Line {
            anchor: Some(Anchor::Middle),
            ..self
        }
    }

    /// Aligns the text to the right.
    pub fn right(self) -> Self {
        Line {
            anchor: Some(Anchor::End),
            ..self
        }
    }
}
