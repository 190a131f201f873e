//! Draws the box of an object.

use super::{Ink, Line, MIN_TEXT_SCALE, Pen, Point, Rect, Size, Stroke, Tone, fit, text_width};
use crate::text::short_kind;

const HEIGHT: f64 = 44.0;
const COMPACT_HEIGHT: f64 = 28.0;
const ROW_HEIGHT: f64 = 19.0;
const PADDING: f64 = 8.0;
/// The font size for measuring a name, which is bold and therefore 14% wider than regular 13 px text.
const NAME_MEASURING_SIZE: f64 = 13.0 * 1.14;

/// The text in an object's box.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Label {
    /// The first line.
    pub kind: String,
    /// The second line.
    pub name: String,
    /// Only the name is drawn, because the enclosing group shows the kind.
    pub compact: bool,
}

impl Label {
    /// Abbreviates a long name that starts with its owner's name.
    pub fn relative_name(name: &str, owner: Option<&str>) -> String {
        match owner.and_then(|owner| name.strip_prefix(owner)) {
            Some(rest) if rest.starts_with('-') && name.len() > 14 => format!("…{rest}"),
            _ => name.to_owned(),
        }
    }

    /// The smallest box that shows the whole label.
    pub fn size(&self) -> Size {
        let (width, height) = if self.compact {
            (text_width(&self.name, 12.0), COMPACT_HEIGHT)
        } else {
            (
                text_width(&self.kind, 12.0).max(text_width(&self.name, NAME_MEASURING_SIZE)),
                HEIGHT,
            )
        };
        Size {
            width: (width + 2.0 * PADDING).ceil(),
            height,
        }
    }
}

/// A line of text below the name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Row {
    /// Plain text.
    Note(String),
    /// A finalizer's name, drawn as a badge.
    Finalizer(String),
}

impl Row {
    pub fn text(&self) -> &str {
        let (Row::Note(text) | Row::Finalizer(text)) = self;
        text
    }

    /// The width of a box that shows the whole text.
    pub fn width(&self) -> f64 {
        (text_width(self.text(), 12.0) + 2.0 * PADDING).ceil()
    }
}

/// How an object's box is drawn.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeStyle {
    /// The object's state, which selects the colours.
    pub tone: Tone,
    /// The badge on the top border.
    pub tag: Option<&'static str>,
    /// Each row extends the box downwards.
    pub rows: Vec<Row>,
    /// The elapsed percentage of the grace period.
    pub percent: Option<u8>,
    pub selected: bool,
    /// The object is a target of the deletion.
    pub target: bool,
    /// The object is the subject of the current step.
    pub current: bool,
}

impl NodeStyle {
    /// The height that the rows add.
    pub fn extra_height(&self) -> f64 {
        self.rows.len() as f64 * ROW_HEIGHT
    }

    /// How far the badge (`tag`) extends above the box.
    pub fn tag_height(&self) -> f64 {
        if self.tag.is_some() { 11.0 } else { 0.0 }
    }

    /// Keeps at most `limit` rows. The last one then shows how many were dropped.
    pub fn limit_rows(&mut self, limit: usize) {
        let dropped_count = self.rows.len().saturating_sub(limit);
        self.rows.truncate(limit);
        if let Some(Row::Note(text) | Row::Finalizer(text)) =
            self.rows.last_mut().filter(|_| dropped_count > 0)
        {
            *text += &format!(" +{dropped_count}");
        }
    }

    /// Draws the box. `rect` excludes the rows, and `scale` is the zoom factor.
    pub fn draw(&self, label: &Label, rect: Rect, scale: f64, pen: &mut dyn Pen) {
        let (fill, ink) = self.tone.colours();
        let outline = Rect {
            height: rect.height + self.extra_height(),
            ..rect
        };
        pen.rect(outline, 8.0, fill, Some(self.border(scale)));
        if self.current {
            pen.rect(
                outline.expanded(3.0),
                11.0,
                None,
                Some(Stroke::new(Ink::Accent, 2.0 / scale.min(1.0))),
            );
        }
        if let Some(percent) = self.percent {
            let bar = Rect::new(
                rect.x + PADDING,
                rect.y + outline.height - if self.rows.is_empty() { 6.0 } else { 4.5 },
                rect.width - 2.0 * PADDING,
                2.5,
            );
            for (opacity, percent) in [(0.22, 100), (1.0, percent.max(2))] {
                pen.opacity(opacity);
                let width = bar.width * f64::from(percent) / 100.0;
                pen.rect(Rect { width, ..bar }, 0.0, Some(Ink::Deleted), None);
            }
        }
        if scale < MIN_TEXT_SCALE {
            return;
        }
        self.draw_text(label, rect, pen);
        if let Some(tag) = self.tag {
            let corner = Point::new(
                rect.x + rect.width - text_width(tag, 12.0) - 12.0,
                rect.y - self.tag_height(),
            );
            // The object will be deleted (`Doomed`), is unaffected (`Plain`) or was deleted (`Gone`).
            let (text_ink, background) = match self.tone {
                Tone::Doomed => (ink, Ink::DeletedBg),
                Tone::Plain | Tone::Gone => (Ink::OnAccent, Ink::Virtual),
                _ => (Ink::OnAccent, ink),
            };
            badge(pen, corner, tag, text_ink, background);
        }
    }

    fn border(&self, scale: f64) -> Stroke {
        let (ink, width) = match self {
            NodeStyle { selected: true, .. } => (Ink::Accent, 2.4 / scale.min(1.0)),
            NodeStyle { target: true, .. } => (self.tone.colours().1, 2.0),
            _ => (self.tone.colours().1, 1.0),
        };
        let is_absent = matches!(self.tone, Tone::Gone | Tone::Virtual);
        Stroke::new(ink, f64::max(width, 1.0 / scale)).dashed(if is_absent { 3.0 } else { 0.0 })
    }

    fn draw_text(&self, label: &Label, rect: Rect, pen: &mut dyn Pen) {
        let (x, max_width) = (rect.x + PADDING, rect.width - 2.0 * PADDING);
        let fits = |text: &str| text_width(text, 12.0) <= max_width;
        let is_struck_through = self.tone == Tone::Gone;
        let ink = if is_struck_through { Ink::Kind } else { Ink::Text };
        if label.compact {
            return pen.text(Line {
                struck: is_struck_through,
                ..Line::new(&label.name, x, rect.y + 18.5, ink)
            });
        }
        let kind = if fits(&label.kind) {
            &label.kind
        } else {
            &fit(&short_kind(&label.kind), 12.0, max_width)
        };
        pen.text(Line::new(kind, x, rect.y + 18.0, Ink::Kind));
        let name = fit(&label.name, NAME_MEASURING_SIZE, max_width);
        pen.text(Line {
            struck: is_struck_through,
            bold: !is_struck_through,
            ..Line::new(&name, x, rect.y + 34.0, ink).size(13.0)
        });
        for (index, row) in self.rows.iter().enumerate() {
            let y = rect.y + HEIGHT - 4.0 + index as f64 * ROW_HEIGHT;
            let text = match row.text().split_once('/') {
                Some((_, name)) if !fits(row.text()) => fit(&format!("…/{name}"), 12.0, max_width),
                _ => fit(row.text(), 12.0, max_width),
            };
            match row {
                Row::Note(_) => pen.text(Line::new(&text, x, y + 12.0, Ink::Heading)),
                Row::Finalizer(_) => {
                    badge(pen, Point::new(x - 4.0, y), &text, Ink::OnAccent, Ink::Heading);
                }
            }
        }
    }
}

/// Draws text on a rounded background, 17 px high, with its top left corner at `corner`. Returns its width.
pub fn badge(pen: &mut dyn Pen, corner: Point, text: &str, ink: Ink, background: Ink) -> f64 {
    let width = text_width(text, 12.0) + 8.0;
    pen.rect(
        Rect::new(corner.x, corner.y, width, 17.0),
        5.0,
        Some(background),
        None,
    );
    pen.text(Line::new(text, corner.x + width / 2.0, corner.y + 12.5, ink).centred());
    width
}
