//! The four stages from a pod template to a name.

use crate::figure::Width;
use crate::figure::parts::{ROW, card, title};
use crate::picture::{Drawing, Ink, Line, PathSegment, Pen, Point, Stroke};
use kubeloupe_core::hash::{Template, Value};
use kubeloupe_formats::text::Lang;
use unicode_width::UnicodeWidthChar;

const MAX_FIELDS: usize = 3;
const ARROW_HEIGHT: f64 = 12.0;
/// The width of a monospace character.
const CHAR_WIDTH: f64 = 7.3;

/// How a pod template becomes the name of a ReplicaSet or ControllerRevision.
#[derive(Clone, Default, Debug)]
pub struct HashPipeline {
    /// A few of the template's fields, and whether each has changed.
    fields: Vec<(String, bool)>,
    /// Two excerpts of the hashed text: its start, and the part with the first image.
    excerpts: [String; 2],
    bytes: usize,
    /// `status.collisionCount`.
    pub collision_count: Option<i32>,
    /// The 32-bit sum.
    pub sum: u32,
    /// The name, or only the encoded sum.
    pub name: String,
    /// The kind of the named object, if there is one.
    pub kind: Option<&'static str>,
}

impl HashPipeline {
    /// The first two stages: a template, with its changes from `previous`, and the text that is hashed.
    pub fn new(template: &Template, previous: Option<&Template>, text: &str) -> Self {
        let old = previous.map(|previous| leaves("", previous.value()));
        let is_new = |line: &String| old.as_ref().is_some_and(|old| !old.contains(line));
        let mut fields: Vec<_> = leaves("", template.value())
            .iter()
            .map(|line| (line.clone(), is_new(line)))
            .collect();
        fields.sort_by_key(|(line, changed)| (!changed, !line.starts_with("image:")));
        fields.truncate(MAX_FIELDS);
        let image = ["Image:(string)", "\"image\""]
            .iter()
            .find_map(|field| text.find(field));
        let excerpt = |start: usize| clip(&text[start..], 100.0 * CHAR_WIDTH);
        HashPipeline {
            fields,
            excerpts: [
                excerpt(0),
                image
                    .map(|start| format!("…{}", excerpt(start)))
                    .unwrap_or_default(),
            ],
            bytes: text.len(),
            ..HashPipeline::default()
        }
    }

    /// All four stages.
    pub fn drawing(&self, width: Width, lang: Lang) -> Drawing {
        let mut drawing = Drawing::new(width.pixels(), 0.0);
        drawing.height = self.draw(&mut drawing, 0.0, 3, lang);
        drawing
    }

    /// Highlights the stage `reached` and leaves later ones empty. Returns the bottom.
    pub(super) fn draw(&self, drawing: &mut Drawing, mut top: f64, reached: usize, lang: Lang) -> f64 {
        let (width, is_wide) = (drawing.width, drawing.width > Width::Narrow.pixels());
        let count = self
            .collision_count
            .map_or(tr!(lang, hash_figure_unset).into(), |count| count.to_string());
        let name = self.kind.map_or(tr!(lang, hash_figure_hash).into(), |kind| {
            tr!(lang, hash_figure_name, kind = kind)
        });
        let excerpts = self.excerpts.clone().map(|line| (line, false)).to_vec();
        let stages = [
            (
                tr!(lang, hash_figure_template),
                tr!(lang, hash_figure_excerpt).into(),
                MAX_FIELDS,
                self.fields.clone(),
            ),
            (
                tr!(lang, hash_figure_text),
                tr!(lang, hash_figure_bytes, count = self.bytes),
                2,
                excerpts,
            ),
            (
                tr!(lang, hash_figure_sum),
                format!("collisionCount: {count}"),
                1,
                vec![(self.sum.to_string(), false)],
            ),
            (&name, String::new(), 1, vec![(self.name.clone(), true)]),
        ];
        for (index, (heading, note, rows, lines)) in stages.into_iter().enumerate() {
            let rows = if is_wide {
                rows.max(1 + usize::from(!note.is_empty()))
            } else {
                rows + 1
            };
            let height = 8.0 + rows as f64 * ROW;
            let pen = drawing.group(format!("stage {index}"), 0.0, top);
            card(
                pen,
                width,
                height,
                if index == reached {
                    (Ink::Accent, Ink::AccentBg)
                } else {
                    (Ink::Line, Ink::Bg)
                },
            );
            title(pen, heading, 8.0, 17.0, 200.0);
            if index > 0 {
                let at = |x: f64, y: f64| Point::new(width / 2.0 + x, y);
                let arrow = [
                    PathSegment::Move(at(-5.0, -8.5)),
                    PathSegment::Line(at(0.0, -3.5)),
                    PathSegment::Line(at(5.0, -8.5)),
                ];
                pen.path(&arrow, None, Some(Stroke::new(Ink::Heading, 1.5)));
            }
            top += height + ARROW_HEIGHT;
            if index > reached && index != 2 {
                continue;
            }
            let (note, x, y) = match is_wide {
                true => (Line::new(&note, 8.0, 17.0 + ROW, Ink::Heading), 210.0, 17.0),
                false => (
                    Line::new(&note, width - 8.0, 17.0, Ink::Heading).right(),
                    8.0,
                    17.0 + ROW,
                ),
            };
            pen.text(note);
            for (row, (text, is_highlighted)) in lines.iter().enumerate().filter(|_| index <= reached) {
                let (text, ink) = (
                    clip(text, width - x - 8.0),
                    if *is_highlighted { Ink::Accent } else { Ink::Text },
                );
                let line = Line::new(&text, x, y + row as f64 * ROW, ink).mono();
                pen.text(if *is_highlighted { line.bold() } else { line });
            }
        }
        top - ARROW_HEIGHT
    }
}

/// Every scalar as `key: value`.
fn leaves(key: &str, value: &Value) -> Vec<String> {
    match value {
        Value::Map(fields) => fields
            .iter()
            .flat_map(|(key, value)| leaves(key, value))
            .collect(),
        Value::List(items) => items.iter().flat_map(|item| leaves(key, item)).collect(),
        Value::Text(text) | Value::Number(text) => vec![format!("{key}: {text}")],
        Value::Int(number) => vec![format!("{key}: {number}")],
        Value::Bool(flag) => vec![format!("{key}: {flag}")],
        Value::Null => Vec::new(),
    }
}

/// Truncates monospaced text to one line of `width` pixels.
fn clip(text: &str, width: f64) -> String {
    let (mut clipped, mut used) = (String::new(), CHAR_WIDTH);
    for character in text.chars() {
        used += character.width().unwrap_or(1) as f64 * CHAR_WIDTH;
        if used > width {
            return clipped + "…";
        }
        clipped.push(if character.is_control() { ' ' } else { character });
    }
    clipped
}
