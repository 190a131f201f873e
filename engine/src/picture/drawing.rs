//! A serializable display list.

use super::svg::path_data;
use super::{Anchor, Ink, Line, PathSegment, Pen, Rect, Stroke};
use serde::Serialize;

/// A picture in CSS pixels.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Drawing {
    pub width: f64,
    pub height: f64,
    /// The content, from back to front.
    pub groups: Vec<Group>,
}

/// Shapes that move together.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Group {
    /// Identifies the group across frames. It is unique within a drawing.
    pub key: String,
    /// The horizontal offset of the shapes.
    pub x: f64,
    /// The vertical offset of the shapes.
    pub y: f64,
    /// What a click selects, such as `Pod shop/web-1`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub subject: Option<String>,
    /// A description for screen readers.
    #[serde(default, skip_serializing_if = "is_default")]
    pub label: Option<String>,
    /// The shapes, from back to front.
    pub shapes: Vec<Shape>,
    #[serde(skip)]
    opacity: Option<f64>,
}

/// An SVG element. For text, `y` is the baseline.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Shape {
    Rect {
        x: f64,
        y: f64,
        width: f64,
        height: f64,
        radius: f64,
        #[serde(default, skip_serializing_if = "is_default")]
        fill: Option<Ink>,
        #[serde(default, skip_serializing_if = "is_default")]
        stroke: Option<Stroke>,
        #[serde(default, skip_serializing_if = "is_default")]
        opacity: Option<f64>,
    },
    Path {
        d: String,
        #[serde(default, skip_serializing_if = "is_default")]
        fill: Option<Ink>,
        #[serde(default, skip_serializing_if = "is_default")]
        stroke: Option<Stroke>,
        #[serde(default, skip_serializing_if = "is_default")]
        opacity: Option<f64>,
    },
    Text {
        x: f64,
        y: f64,
        size: f64,
        text: String,
        fill: Ink,
        #[serde(default, skip_serializing_if = "is_default")]
        anchor: Option<Anchor>,
        #[serde(default, skip_serializing_if = "is_default")]
        bold: bool,
        #[serde(default, skip_serializing_if = "is_default")]
        mono: bool,
        #[serde(default, skip_serializing_if = "is_default")]
        struck: bool,
        #[serde(default, skip_serializing_if = "is_default")]
        opacity: Option<f64>,
    },
}

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Rounds to half pixels, which keeps frame files small.
fn round(value: f64) -> f64 {
    (value * 2.0).round() / 2.0
}

impl Drawing {
    pub fn new(width: f64, height: f64) -> Self {
        Drawing {
            width,
            height: height.ceil(),
            groups: Vec::new(),
        }
    }

    /// Adds a group in front of the others.
    pub fn group(&mut self, key: impl Into<String>, x: f64, y: f64) -> &mut Group {
        let index = self.groups.len();
        self.groups.push(Group {
            key: key.into(),
            x: round(x),
            y: round(y),
            ..Group::default()
        });
        &mut self.groups[index]
    }
}

impl Group {
    /// Sets the subject and the label. Either can be empty.
    pub fn describe(&mut self, subject: impl Into<String>, label: impl Into<String>) -> &mut Self {
        self.subject = Some(subject.into()).filter(|text| !text.is_empty());
        self.label = Some(label.into()).filter(|text| !text.is_empty());
        self
    }

    /// The bounding box of the group's rectangles, without its offset.
    pub fn bounds(&self) -> Option<Rect> {
        let rects = self.shapes.iter().filter_map(|shape| match *shape {
            Shape::Rect {
                x, y, width, height, ..
            } => Some(Rect { x, y, width, height }),
            _ => None,
        });
        rects.reduce(|all, rect| all.union(&rect))
    }
}

impl Pen for Group {
    fn rect(&mut self, rect: Rect, radius: f64, fill: Option<Ink>, stroke: Option<Stroke>) {
        self.shapes.push(Shape::Rect {
            x: round(rect.x),
            y: round(rect.y),
            width: round(rect.width),
            height: round(rect.height),
            radius,
            fill,
            stroke,
            opacity: self.opacity,
        });
    }

    fn path(&mut self, segments: &[PathSegment], fill: Option<Ink>, stroke: Option<Stroke>) {
        if !segments.is_empty() {
            self.shapes.push(Shape::Path {
                d: path_data(segments),
                fill,
                stroke,
                opacity: self.opacity,
            });
        }
    }

    fn text(&mut self, line: Line<'_>) {
        self.shapes.push(Shape::Text {
            x: round(line.at.x),
            y: round(line.at.y),
            size: line.size,
            text: line.text.to_owned(),
            fill: line.ink,
            anchor: line.anchor,
            bold: line.bold,
            mono: line.mono,
            struck: line.struck,
            opacity: self.opacity,
        });
    }

    fn opacity(&mut self, opacity: f64) {
        self.opacity = (opacity < 1.0).then_some(opacity);
    }
}
