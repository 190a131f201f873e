//! Writes shapes as SVG.

use super::{Anchor, Dial, Group, Ink, PathSegment, Rect, Shape};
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
    pub fn attributes<'a>(&self, colour_of: &dyn Fn(Ink) -> &'a str) -> Vec<(&'static str, String)> {
        let format_numbers = |values: &[(&'static str, &f64)]| -> Vec<_> {
            values
                .iter()
                .map(|&(name, value)| (name, value.to_string()))
                .collect()
        };
        let (mut attributes, fill, stroke, opacity) = match self {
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
                let geometry = [
                    ("x", x),
                    ("y", y),
                    ("width", width),
                    ("height", height),
                    ("rx", radius),
                ];
                (format_numbers(&geometry), *fill, *stroke, opacity)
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
                let mut attributes = format_numbers(&[("x", x), ("y", y), ("font-size", size)]);
                let styles = [
                    (*anchor == Some(Anchor::Middle), "text-anchor", "middle"),
                    (*anchor == Some(Anchor::End), "text-anchor", "end"),
                    (*bold, "font-weight", "600"),
                    (*mono, "font-family", "ui-monospace, Menlo, Consolas, monospace"),
                    (*struck, "text-decoration", "line-through"),
                ];
                attributes.extend(
                    styles
                        .iter()
                        .filter(|style| style.0)
                        .map(|style| (style.1, style.2.into())),
                );
                (attributes, Some(*fill), None, opacity)
            }
        };
        attributes.push(("fill", fill.map_or("none", colour_of).into()));
        if let Some(stroke) = stroke {
            attributes.push(("stroke", colour_of(stroke.ink).into()));
            attributes.push(("stroke-width", stroke.width.to_string()));
            attributes.extend((stroke.dash > 0.0).then(|| ("stroke-dasharray", stroke.dash.to_string())));
            let has_round_ends = stroke.dash == 0.0 && matches!(self, Shape::Path { .. });
            attributes.extend(has_round_ends.then(|| ("stroke-linecap", "round".into())));
        }
        attributes.extend(opacity.map(|opacity| ("opacity", opacity.to_string())));
        attributes
    }
}

/// Renders the area `bounds` of `groups` as a standalone SVG file. `head` is markup that precedes the groups.
pub fn svg_file<'a>(
    groups: &[Group],
    bounds: Rect,
    head: &str,
    colour_of: &dyn Fn(Ink) -> &'a str,
) -> String {
    let Rect { x, y, width, height } = bounds;
    let mut file = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{x:.1} {y:.1} {width:.1} {height:.1}\" \
         width=\"{width:.0}\" height=\"{height:.0}\" role=\"img\" xml:space=\"preserve\" stroke-linejoin=\"round\" \
         font-family=\"Inter, Segoe UI, system-ui, sans-serif\">{head}"
    );
    for group in groups
        .iter()
        .filter(|group| !group.shapes.is_empty() || !group.dials().is_empty())
    {
        let colour_of = &|ink: Ink| match group.is_dark {
            true => ink.colour_on_actor(),
            false => colour_of(ink),
        };
        // Writing to a string cannot fail.
        let _ = write!(file, "<g transform=\"translate({} {})\">", group.x, group.y);
        for shape in &group.shapes {
            let (tag, text) = shape.element();
            let _ = write!(file, "<{tag}");
            for (name, value) in shape.attributes(colour_of) {
                let _ = write!(file, " {name}=\"{}\"", escape_xml(&value));
            }
            let _ = write!(file, ">{}</{tag}>", escape_xml(text));
        }
        for dial in group.dials() {
            let Dial {
                x,
                y,
                radius,
                fraction,
                stroke,
            } = *dial;
            let _ = write!(
                file,
                "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" transform=\"rotate(-90 {x} {y})\" fill=\"none\" \
                 stroke=\"{}\" stroke-width=\"{}\" stroke-dasharray=\"{:.1} 9999\"/>",
                escape_xml(colour_of(stroke.ink)),
                stroke.width,
                fraction * radius * std::f64::consts::TAU
            );
        }
        file += "</g>";
    }
    file + "</svg>"
}

/// Formats a path as the value of SVG's `d` attribute.
pub(super) fn path_data(segments: &[PathSegment]) -> String {
    let mut data = String::new();
    for segment in segments {
        // Writing into a string cannot fail.
        let _ = match segment {
            PathSegment::Move(to) => write!(data, "M{:.1} {:.1}", to.x, to.y),
            PathSegment::Line(to) => write!(data, "L{:.1} {:.1}", to.x, to.y),
            PathSegment::Curve(first, second, to) => write!(
                data,
                "C{:.1} {:.1} {:.1} {:.1} {:.1} {:.1}",
                first.x, first.y, second.x, second.y, to.x, to.y
            ),
            PathSegment::Close => write!(data, "z"),
        };
    }
    data.replace(".0", "")
}

pub(crate) fn escape_xml(text: &str) -> String {
    let mut output = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => output.push_str("&amp;"),
            '<' => output.push_str("&lt;"),
            '>' => output.push_str("&gt;"),
            '"' => output.push_str("&quot;"),
            // XML cannot represent these characters.
            '\0'..='\u{8}' | '\u{b}' | '\u{c}' | '\u{e}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => {
                output.push('\u{fffd}')
            }
            _ => output.push(character),
        }
    }
    output
}

#[cfg(test)]
mod tests {
    use super::super::{Line, Pen, Point, edge::edge_segments};
    use super::{Group, Ink, Rect, path_data, svg_file};

    #[test]
    fn an_edge_ends_at_the_owner() {
        let path = edge_segments(&[Point { x: 0.0, y: 0.0 }, Point { x: 10.0, y: 40.0 }]);
        assert_eq!(path_data(&path), "M10 40C10 20 0 20 0 0");
    }

    #[test]
    fn text_is_escaped() {
        let palette: Vec<String> = Ink::ALL.iter().map(|ink| format!("c{}", *ink as usize)).collect();
        let mut group = Group::default();
        group.text(Line {
            text: "<script>&\"\u{1}",
            at: Point::default(),
            size: 12.0,
            bold: true,
            anchor: None,
            mono: false,
            struck: true,
            ink: Ink::Text,
        });
        let file = svg_file(&[group], Rect::default(), "", &|ink| &palette[ink as usize]);
        assert!(
            file.contains(">&lt;script&gt;&amp;&quot;\u{fffd}</text>"),
            "{file}"
        );
        assert!(file.contains("fill=\"c5\"") && file.contains("line-through"));
    }
}
