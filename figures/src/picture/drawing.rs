//! A serializable display list.

use super::svg::path_data;
use super::{Anchor, Ink, Line, PathSegment, Pen, Point, Rect, Stroke};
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
    /// Circular gauges, in front of the shapes.
    #[serde(default, skip_serializing_if = "is_default")]
    dials: Vec<Dial>,
    /// The key of the group from which this group moves in when it appears.
    #[serde(default, skip_serializing_if = "is_default")]
    from: Option<String>,
    /// The key of the group to which this group moves when it disappears.
    #[serde(default, skip_serializing_if = "is_default")]
    to: Option<String>,
    /// The control point of the quadratic curve along which the group's centre moves to its position.
    #[serde(default, skip_serializing_if = "is_default")]
    via: Option<[f64; 2]>,
    /// Makes the group a button in the app, and identifies it.
    #[serde(default, skip_serializing_if = "is_default")]
    control: Option<String>,
    /// Whether the group has a drag handle, from which the user can drag a line to another group that has one.
    #[serde(default, skip_serializing_if = "is_default")]
    handle: bool,
    /// Whether the user can drag the group to another place.
    #[serde(default, skip_serializing_if = "is_default")]
    movable: bool,
    /// For a line or its label, the keys of the groups at the start and at the end of the line.
    #[serde(default, skip_serializing_if = "is_default")]
    ends: Option<[String; 2]>,
    /// Whether the group lies on an actor's panel, where each colour has its value for a dark background.
    #[serde(rename = "dark", default, skip_serializing_if = "is_default")]
    pub(crate) is_dark: bool,
    /// The opacity of the shapes that are added next. `None` is opaque.
    #[serde(skip)]
    opacity: Option<f64>,
}

/// A circular gauge: an arc that starts at the top of a circle and runs clockwise.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Dial {
    pub x: f64,
    pub y: f64,
    pub radius: f64,
    /// The fraction of the circle, from 0 to 1.
    pub fraction: f64,
    pub stroke: Stroke,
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
        /// The path data, as in SVG's `d` attribute.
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
        /// Whether the text is monospaced.
        #[serde(default, skip_serializing_if = "is_default")]
        mono: bool,
        /// Whether the text is struck through.
        #[serde(default, skip_serializing_if = "is_default")]
        struck: bool,
        #[serde(default, skip_serializing_if = "is_default")]
        opacity: Option<f64>,
    },
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Rounds to half pixels, which keeps serialized drawings small.
fn round_to_half_pixel(value: f64) -> f64 {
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
            x: round_to_half_pixel(x),
            y: round_to_half_pixel(y),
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

    /// Adds a circular gauge in front of the shapes.
    pub(crate) fn add_dial(
        &mut self,
        centre: Point,
        radius: f64,
        fraction: f64,
        stroke: Stroke,
    ) -> &mut Self {
        self.dials.push(Dial {
            x: round_to_half_pixel(centre.x),
            y: round_to_half_pixel(centre.y),
            radius,
            fraction: (fraction.clamp(0.0, 1.0) * 1000.0).round() / 1000.0,
            stroke,
        });
        self
    }

    /// The circular gauges.
    pub(crate) fn dials(&self) -> &[Dial] {
        &self.dials
    }

    /// When this group appears, it moves in from the centre of the group with this key.
    pub fn enter_from(&mut self, key: impl Into<String>) -> &mut Self {
        self.from = Some(key.into());
        self
    }

    /// When this group disappears, it moves to the centre of the group with this key.
    pub fn exit_to(&mut self, key: impl Into<String>) -> &mut Self {
        self.to = Some(key.into());
        self
    }

    /// Makes the group move to its position along a quadratic curve. The control point is in the drawing's
    /// coordinates.
    pub(crate) fn curve_via(&mut self, point: Point) -> &mut Self {
        self.via = Some([round_to_half_pixel(point.x), round_to_half_pixel(point.y)]);
        self
    }

    /// Makes the group a button, which the app identifies by `id`. The group's label is the button's accessible name.
    pub(crate) fn make_button(&mut self, id: impl Into<String>) -> &mut Self {
        self.control = Some(id.into());
        self
    }

    /// The id that was passed to `make_button`, if any.
    pub fn control_id(&self) -> Option<&str> {
        self.control.as_deref()
    }

    /// Lets the user drag a line between this button and another that has a drag handle.
    pub(crate) fn add_drag_handle(&mut self) -> &mut Self {
        self.handle = true;
        self
    }

    /// Lets the user drag this button to another place.
    pub(crate) fn make_movable(&mut self) {
        self.movable = true;
    }

    /// Makes a line or its label follow the groups with these keys, which are at the line's start and end.
    pub(crate) fn attach_to(&mut self, ends: [String; 2]) {
        self.ends = Some(ends);
    }

    /// Fades everything that the group has so far.
    pub(crate) fn dim(&mut self, factor: f64) {
        for shape in &mut self.shapes {
            let (Shape::Rect { opacity, .. } | Shape::Path { opacity, .. } | Shape::Text { opacity, .. }) =
                shape;
            *opacity = Some((opacity.unwrap_or(1.0) * factor * 100.0).round() / 100.0);
        }
        for dial in &mut self.dials {
            dial.stroke.ink = Ink::Border;
        }
    }

    /// Moves the group vertically, with the curve along which it arrives.
    pub(crate) fn move_down(&mut self, distance: f64) {
        self.y += distance;
        self.via = self.via.map(|[x, y]| [x, y + distance]);
    }

    /// The area of the group's rectangles in the drawing. Without any, it is the point at which its first shape starts.
    pub(crate) fn extent(&self) -> Rect {
        let (x, y) = match self.shapes.first() {
            Some(&Shape::Text { x, y, .. }) => (x, y),
            Some(Shape::Path { d, .. }) => {
                let mut numbers = d.split(['M', 'L', 'C', ' ']).filter_map(|word| word.parse().ok());
                (numbers.next().unwrap_or(0.0), numbers.next().unwrap_or(0.0))
            }
            _ => (0.0, 0.0),
        };
        let rect = self.bounds().unwrap_or(Rect::new(x, y, 0.0, 0.0));
        Rect::new(self.x + rect.x, self.y + rect.y, rect.width, rect.height)
    }

    /// The bounding box of the group's rectangles, without its offset.
    pub fn bounds(&self) -> Option<Rect> {
        let rects = self.shapes.iter().filter_map(|shape| match *shape {
            Shape::Rect {
                x, y, width, height, ..
            } => Some(Rect { x, y, width, height }),
            _ => None,
        });
        rects.reduce(|bounds, rect| bounds.union(&rect))
    }
}

impl Pen for Group {
    fn rect(&mut self, rect: Rect, radius: f64, fill: Option<Ink>, stroke: Option<Stroke>) {
        self.shapes.push(Shape::Rect {
            x: round_to_half_pixel(rect.x),
            y: round_to_half_pixel(rect.y),
            width: round_to_half_pixel(rect.width),
            height: round_to_half_pixel(rect.height),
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
            x: round_to_half_pixel(line.at.x),
            y: round_to_half_pixel(line.at.y),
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
