//! Writes shapes as SVG.

use super::{Anchor, Group, Ink, Piece, Rect, Shape};
use std::fmt::Write;

impl Shape {
    /// The name of the SVG element, and its text.
    pub fn element(&self) -> (&'static str, &str) {
        match self {
            Shape::Rect { .. } => ("rect", ""),
            Shape::Path { .. } => ("path", ""),
            Shape::Text { text, .. } => ("text", text),
        }
    }

    /// The attributes of the SVG element, unescaped.
    pub fn attributes<'a>(&self, colour: &dyn Fn(Ink) -> &'a str) -> Vec<(&'static str, String)> {
        let numbers = |list: &[(&'static str, &f64)]| -> Vec<_> {
            list.iter()
                .map(|&(name, value)| (name, value.to_string()))
                .collect()
        };
        let (mut list, fill, stroke, opacity) = match self {
            Shape::Rect {
                x,
                y,
                width,
                height,
                radius,
                fill,
                stroke,
                opacity,
            } => {
                let list = [
                    ("x", x),
                    ("y", y),
                    ("width", width),
                    ("height", height),
                    ("rx", radius),
                ];
                (numbers(&list), *fill, *stroke, opacity)
            }
            Shape::Path {
                d,
                fill,
                stroke,
                opacity,
            } => (vec![("d", d.clone())], *fill, *stroke, opacity),
            Shape::Text {
                x,
                y,
                size,
                fill,
                anchor,
                bold,
                mono,
                struck,
                opacity,
                ..
            } => {
                let mut list = numbers(&[("x", x), ("y", y), ("font-size", size)]);
                let styles = [
                    (*anchor == Some(Anchor::Middle), "text-anchor", "middle"),
                    (*anchor == Some(Anchor::End), "text-anchor", "end"),
                    (*bold, "font-weight", "600"),
                    (*mono, "font-family", "ui-monospace, Menlo, Consolas, monospace"),
                    (*struck, "text-decoration", "line-through"),
                ];
                list.extend(
                    styles
                        .iter()
                        .filter(|style| style.0)
                        .map(|style| (style.1, style.2.into())),
                );
                (list, Some(*fill), None, opacity)
            }
        };
        list.push(("fill", fill.map_or("none", colour).into()));
        if let Some(stroke) = stroke {
            list.push(("stroke", colour(stroke.ink).into()));
            list.push(("stroke-width", stroke.width.to_string()));
            list.extend((stroke.dash > 0.0).then(|| ("stroke-dasharray", stroke.dash.to_string())));
        }
        list.extend(opacity.map(|opacity| ("opacity", opacity.to_string())));
        list
    }
}

/// A standalone SVG file with the part `bounds` of `groups`. `head` is markup that precedes them.
pub fn svg_file<'a>(groups: &[Group], bounds: Rect, head: &str, colour: &dyn Fn(Ink) -> &'a str) -> String {
    let Rect { x, y, width, height } = bounds;
    let mut file = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{x:.1} {y:.1} {width:.1} {height:.1}\" \
         width=\"{width:.0}\" height=\"{height:.0}\" role=\"img\" xml:space=\"preserve\" \
         font-family=\"Inter, Segoe UI, system-ui, sans-serif\">{head}"
    );
    for group in groups.iter().filter(|group| !group.shapes.is_empty()) {
        // Writing to a string cannot fail.
        let _ = write!(file, "<g transform=\"translate({} {})\">", group.x, group.y);
        for shape in &group.shapes {
            let (tag, text) = shape.element();
            let _ = write!(file, "<{tag}");
            for (name, value) in shape.attributes(colour) {
                let _ = write!(file, " {name}=\"{}\"", escaped(&value));
            }
            let _ = write!(file, ">{}</{tag}>", escaped(text));
        }
        file += "</g>";
    }
    file + "</svg>"
}

/// A path in SVG's own words.
pub(super) fn path_data(pieces: &[Piece]) -> String {
    let mut data = String::new();
    for piece in pieces {
        // Writing into a string cannot fail.
        let _ = match piece {
            Piece::Move(to) => write!(data, "M{:.1} {:.1}", to.x, to.y),
            Piece::Line(to) => write!(data, "L{:.1} {:.1}", to.x, to.y),
            Piece::Curve(one, two, to) => write!(
                data,
                "C{:.1} {:.1} {:.1} {:.1} {:.1} {:.1}",
                one.x, one.y, two.x, two.y, to.x, to.y
            ),
            Piece::Close => write!(data, "z"),
        };
    }
    data
}

pub(crate) fn escaped(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for one in text.chars() {
        match one {
            '&' => safe.push_str("&amp;"),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '"' => safe.push_str("&quot;"),
            // XML has no way to write these.
            '\0'..='\u{8}' | '\u{b}' | '\u{c}' | '\u{e}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => {
                safe.push('\u{fffd}')
            }
            _ => safe.push(one),
        }
    }
    safe
}

#[cfg(test)]
mod tests {
    use super::super::{Line, Pen, Point, edge::edge_pieces};
    use super::{Group, Ink, Rect, path_data, svg_file};

    #[test]
    fn an_edge_ends_at_the_owner() {
        let path = edge_pieces(&[Point { x: 0.0, y: 0.0 }, Point { x: 10.0, y: 40.0 }]);
        assert_eq!(path_data(&path), "M10.0 40.0C10.0 20.0 0.0 20.0 0.0 0.0");
    }

    #[test]
    fn a_name_is_text_in_the_file_and_never_markup() {
        let palette: Vec<String> = Ink::ALL.iter().map(|ink| format!("c{}", *ink as usize)).collect();
        let mut pen = Group::default();
        pen.text(Line {
            text: "<script>&\"\u{1}",
            at: Point::default(),
            size: 12.0,
            bold: true,
            anchor: None,
            mono: false,
            struck: true,
            ink: Ink::Text,
        });
        let file = svg_file(&[pen], Rect::default(), "", &|ink| &palette[ink as usize]);
        assert!(
            file.contains(">&lt;script&gt;&amp;&quot;\u{fffd}</text>"),
            "{file}"
        );
        assert!(file.contains("fill=\"c5\"") && file.contains("line-through"));
    }
}
