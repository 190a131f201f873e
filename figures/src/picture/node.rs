//! The box of an object in a large graph, which can be zoomed.

use super::symbols::{
    BoxMetrics, ObjectSymbol, StateLabel, centred_line, draw_finalizer, draw_tag, finalizer_width,
};
use super::{Ink, Line, MIN_TEXT_SCALE, Pen, Point, Rect, Size, Stroke, Tone, fit, text_width};
use kubeloupe_engine::lenses::PodSymbol;

const METRICS: BoxMetrics = BoxMetrics::new(12.0, 13.0, false);
/// The width that a state such as "will be deleted" needs.
const MIN_WIDTH: f64 = 148.0;
const COMPACT_HEIGHT: f64 = 28.0;
const COMPACT_ICON_SIZE: f64 = 15.0;
const PADDING: f64 = 8.0;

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
        match self.compact {
            true => Size {
                width: (text_width(&self.name, 12.0) + COMPACT_ICON_SIZE + 2.0 * PADDING).ceil(),
                height: COMPACT_HEIGHT,
            },
            false => Size {
                width: METRICS.width_for(&self.kind, &self.name, 0.0).max(MIN_WIDTH),
                height: METRICS.box_height(0),
            },
        }
    }
}

/// A line of text below the name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Row {
    /// Plain text.
    Note(String),
    /// A finalizer's name, drawn with a lock.
    Finalizer(String),
}

impl Row {
    pub fn text(&self) -> &str {
        let (Row::Note(text) | Row::Finalizer(text)) = self;
        text
    }

    /// The width of a box that shows the whole text.
    pub fn width(&self) -> f64 {
        (finalizer_width(self.text(), 12.0) + 2.0 * METRICS.padding()).ceil()
    }
}

/// How an object's box is drawn.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeStyle {
    /// The object's state, which selects the colours.
    pub tone: Tone,
    /// The state in the top right corner.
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
        self.rows.len() as f64 * METRICS.row_height()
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
        self.draw_with_pod(label, None, rect, scale, pen);
    }

    /// Like [`Self::draw`], with the state of a Pod. Without it, a Pod is drawn as its `tone` suggests.
    pub fn draw_with_pod(
        &self,
        label: &Label,
        pod: Option<PodSymbol>,
        rect: Rect,
        scale: f64,
        pen: &mut dyn Pen,
    ) {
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
        let mut symbol = ObjectSymbol::new(&label.kind, &label.name, self.tone);
        symbol.pod = pod.or((label.kind == "Pod").then_some(match self.tone {
            Tone::Gone | Tone::Virtual => PodSymbol::Removed,
            Tone::Stopping | Tone::Waiting => PodSymbol::Terminating,
            _ => PodSymbol::Ready,
        }));
        symbol.state = self.tag.map(|tag| match self.tone {
            Tone::Doomed => StateLabel::new(tag, ink, Some(Ink::DeletedBg)),
            Tone::Plain | Tone::Gone => StateLabel::new(tag, Ink::Kind, None),
            _ => StateLabel::new(tag, ink, None),
        });
        self.draw_text(&symbol, label.compact, rect, pen);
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

    fn draw_text(&self, symbol: &ObjectSymbol<'_>, is_compact: bool, rect: Rect, pen: &mut dyn Pen) {
        let (x, y) = (rect.x + PADDING, rect.centre().y);
        if is_compact {
            symbol.draw_icon(pen, Point::new(x + 5.0, y), COMPACT_ICON_SIZE);
            return pen.text(symbol.name_line(symbol.name, x + COMPACT_ICON_SIZE + 2.0, y, 12.0));
        }
        if self.tone == Tone::Group {
            // A group has a heading and a count instead of a kind and a name.
            let fit = |text, size| fit(text, size, rect.width - 2.0 * PADDING);
            pen.text(Line::new(&fit(symbol.kind, 12.0), x, rect.y + 18.0, Ink::Kind));
            return pen.text(
                Line::new(&fit(symbol.name, 14.0), x, rect.y + 34.0, Ink::Text)
                    .size(13.0)
                    .bold(),
            );
        }
        symbol.draw_heading(pen, rect, METRICS);
        for (index, row) in self.rows.iter().enumerate() {
            let area = METRICS.row(rect, index);
            match row {
                Row::Finalizer(name) => draw_finalizer(pen, area, name, 12.0),
                Row::Note(text) => {
                    let text = fit(text, 12.0, area.width - 4.0);
                    pen.text(centred_line(&text, x, area.centre().y, 12.0, Ink::Heading));
                }
            }
        }
    }
}

/// Draws text on a rounded background, 17 px high, with its top left corner at `corner`. Returns its width.
pub fn badge(pen: &mut dyn Pen, corner: Point, text: &str, ink: Ink, background: Ink) -> f64 {
    let width = text_width(text, 12.0) + 8.0;
    draw_tag(
        pen,
        Rect::new(corner.x, corner.y, width, 17.0),
        text,
        12.0,
        (ink, background),
    );
    width
}
