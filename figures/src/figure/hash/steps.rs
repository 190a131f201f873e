//! Draws the steps of the hash computation (the pipeline): the template, the hashed text, its 32-bit FNV checksum
//! (the sum), the hash and the name.

use super::HashPipeline;
use super::layout::Layout;
use super::shapes::{Style, add_card, mono_width, split_mono, truncate_mono};
use crate::picture::symbols::{centred_line, darken, draw_actor, draw_arrow};
use crate::picture::{Drawing, Group, Ink, Pen, Point, Rect, text_width};
use kubeloupe_formats::text::Lang;
use std::cmp::Ordering;

/// The key of the box with the computed name. Animated requests start from it.
pub(super) const NAME_KEY: &str = "name";
pub(super) const RADIUS: f64 = 10.0;

/// The step of the pipeline that the controller has reached. The current step is highlighted, and later steps are
/// empty.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) enum Progress {
    #[default]
    Template,
    Serialized,
    Hashed,
    Named,
    Created,
    /// The name is taken, and `collisionCount` was incremented. The checksum still uses the previous count.
    Collided,
}

pub(super) fn draw_steps(
    drawing: &mut Drawing,
    pipeline: &HashPipeline,
    progress: Progress,
    layout: &Layout,
    lang: Lang,
) {
    let scene = PipelineScene {
        pipeline,
        progress,
        layout,
        lang,
    };
    let first = drawing.groups.len();
    draw_actor(drawing.group("panel", 0.0, 0.0), layout.panel);
    scene.draw_headings(drawing);
    scene.draw_template(drawing);
    scene.draw_text(drawing);
    scene.draw_digit_table(drawing);
    scene.draw_name(drawing);
    scene.draw_tiles(drawing);
    scene.draw_parameters(drawing);
    darken(&mut drawing.groups[first..]);
}

/// The inputs for drawing the steps of the hash computation.
pub(super) struct PipelineScene<'a> {
    pub pipeline: &'a HashPipeline,
    pub progress: Progress,
    pub layout: &'a Layout,
    pub lang: Lang,
}

impl PipelineScene<'_> {
    pub(super) fn style(&self, step: Progress) -> Style {
        match self.progress.cmp(&step) {
            Ordering::Less => Style::EMPTY,
            Ordering::Equal => Style::ACTIVE,
            Ordering::Greater => Style::PLAIN,
        }
    }

    fn name_heading(&self) -> String {
        match self.pipeline.kind {
            Some(kind) => tr!(self.lang, hash_figure_name, kind = kind),
            None => tr!(self.lang, hash_figure_result).into(),
        }
    }

    /// Draws each step's heading and the arrow that leads to it.
    fn draw_headings(&self, drawing: &mut Drawing) {
        let (layout, lang, size) = (self.layout, self.lang, self.layout.font_size);
        let size_label = match self.progress >= Progress::Serialized {
            true => tr!(lang, hash_figure_bytes, count = self.pipeline.byte_count),
            false => String::new(),
        };
        // In the wide layout, the kind goes on a second line of the heading, because it can be long.
        let name = self.name_heading();
        let (name, kind) = match self.pipeline.kind {
            Some(kind) if layout.is_wide => (tr!(lang, hash_figure_name_without_kind), kind),
            _ => (name.as_str(), ""),
        };
        let steps = [
            (layout.template, tr!(lang, hash_figure_template), ""),
            (layout.text, tr!(lang, hash_figure_text), size_label.as_str()),
            (layout.sum, tr!(lang, hash_figure_sum), ""),
            (layout.hash, tr!(lang, hash_figure_hash), ""),
            (layout.name, name, kind),
        ];
        let group = drawing.group("headings", 0.0, 0.0);
        let mut previous_bottom = None;
        for (rect, heading, note) in steps {
            let (x, middle) = match (layout.is_wide, previous_bottom) {
                (true, _) if note.is_empty() => (layout.heading_x, rect.y + rect.height / 2.0),
                (true, _) => (
                    layout.heading_x,
                    rect.y + (rect.height - layout.line_height) / 2.0,
                ),
                (false, None) => (rect.x, rect.y - layout.line_height / 2.0 - 4.0),
                (false, Some(_)) => (rect.x + 20.0, rect.y - layout.gap / 2.0),
            };
            group.text(centred_line(heading, x, middle, size + 1.0, Ink::Text).bold());
            if layout.is_wide && !note.is_empty() {
                group.text(centred_line(
                    note,
                    x,
                    middle + layout.line_height,
                    size,
                    Ink::Kind,
                ));
            }
            if let Some(top) = previous_bottom.replace(rect.y + rect.height) {
                let digit_count = self.pipeline.sum.to_string().len();
                let is_per_digit = layout.is_wide && rect == layout.hash && self.progress >= Progress::Named;
                for index in 0..if is_per_digit { digit_count } else { 1 } {
                    let x = layout.arrow_x() + Layout::tile(layout.sum, index).x - layout.sum.x;
                    draw_arrow(
                        group,
                        Point::new(x, top + 4.0),
                        Point::new(x, rect.y - 4.0),
                        Ink::Kind,
                    );
                }
            }
        }
    }

    /// Draws as many template fields as fit, and the number of omitted fields.
    fn draw_template(&self, drawing: &mut Drawing) {
        let (layout, pipeline, size) = (self.layout, self.pipeline, self.layout.font_size);
        let (rect, padding, height) = (layout.template, layout.padding, layout.pill_height);
        let group = add_card(drawing, "template", rect, RADIUS, self.style(Progress::Template));
        let right = rect.width - padding - 2.5 * size;
        let (mut x, mut y, mut visible_fields) = (padding, padding, Vec::new());
        for (field, is_changed) in &pipeline.fields {
            let text = truncate_mono(field, size, right - padding - size);
            let width = mono_width(&text, size) + size;
            if x + width > right + 0.5 {
                if y + 2.0 * height + padding > rect.height {
                    break;
                }
                (x, y) = (padding, y + height + 4.0);
            }
            let (fill, ink) = if *is_changed {
                (Ink::Accent, Ink::OnAccent)
            } else {
                (Ink::Sunk, Ink::Text)
            };
            group.rect(Rect::new(x, y, width, height), 6.0, Some(fill), None);
            group.text(
                centred_line(&text, x + width / 2.0, y + height / 2.0, size, ink)
                    .mono()
                    .centred(),
            );
            x += width + 6.0;
            visible_fields.push(text);
        }
        if pipeline.field_count > visible_fields.len() {
            let overflow_label = format!("+{}", pipeline.field_count - visible_fields.len());
            group.text(centred_line(
                &overflow_label,
                x,
                y + height / 2.0,
                size,
                Ink::Kind,
            ));
        }
        group.describe(
            "",
            format!(
                "{}: {}",
                tr!(self.lang, hash_figure_template),
                visible_fields.join(", ")
            ),
        );
    }

    /// Draws the start of the text, and below it the part with the highlighted field.
    fn draw_text(&self, drawing: &mut Drawing) {
        let (layout, pipeline, size) = (self.layout, self.pipeline, self.layout.font_size);
        let group = add_card(
            drawing,
            "text",
            layout.text,
            RADIUS,
            self.style(Progress::Serialized),
        );
        if self.progress < Progress::Serialized {
            return;
        }
        let size_label = tr!(self.lang, hash_figure_bytes, count = pipeline.byte_count);
        group.describe("", format!("{}: {size_label}", tr!(self.lang, hash_figure_text)));
        let rows = ((layout.text.height - 2.0 * layout.padding) / layout.line_height).round() as usize;
        let highlight_row = if pipeline.highlight.is_some() {
            rows / 2
        } else {
            rows
        };
        let (left, mut rest) = (layout.padding + 4.0, pipeline.text_start.as_str());
        for row in 0..rows {
            let (mut x, middle) = (left, layout.padding + (row as f64 + 0.5) * layout.line_height);
            let remaining_width = |x: f64| layout.text.width - left - x;
            if let Some((field, following_text)) =
                pipeline.highlight.as_ref().filter(|_| row == highlight_row)
            {
                let field = truncate_mono(field, size, remaining_width(x) - size);
                group.text(centred_line(&field, x, middle, size, Ink::Accent).mono().bold());
                (x, rest) = (x + mono_width(&field, size), following_text.as_str());
            }
            let (line, remainder) = split_mono(rest, size, remaining_width(x));
            let is_last = row + 1 == rows || row + 1 == highlight_row;
            let line = if is_last {
                truncate_mono(rest, size, remaining_width(x))
            } else {
                line.to_owned()
            };
            group.text(centred_line(&line, x, middle, size, Ink::Kind).mono());
            rest = remainder;
        }
        self.add_card_control(drawing, "input", layout.text, tr!(self.lang, hash_figure_text));
    }

    fn draw_name(&self, drawing: &mut Drawing) {
        let (layout, name, size) = (self.layout, &self.pipeline.name, self.layout.large_font_size);
        let (style, ink, note) = match self.progress {
            Progress::Collided => (Style::ERROR, Ink::Deleted, tr!(self.lang, hash_figure_name_taken)),
            _ => (
                self.style(Progress::Named),
                Ink::Accent,
                self.pipeline.note.as_str(),
            ),
        };
        let group = add_card(drawing, NAME_KEY, layout.name, RADIUS, style);
        if self.progress < Progress::Named {
            return;
        }
        group.describe("", format!("{}: {name}", self.name_heading()));
        let (prefix, hash) = name.split_at(name.rfind('-').map_or(0, |dash| dash + 1));
        let (left, middle) = (layout.padding + 4.0, layout.name.height / 2.0);
        let right = layout.name.width - left;
        let prefix = truncate_mono(prefix, size, right - left - mono_width(hash, size));
        // The name's prefix and the hash are both anchored at the point where they meet, so that they join in any font.
        let join_x = left + mono_width(&prefix, size);
        group.text(
            centred_line(&prefix, join_x, middle, size, Ink::Text)
                .mono()
                .bold()
                .right(),
        );
        group.text(centred_line(hash, join_x, middle, size, ink).mono().bold());
        if join_x + mono_width(hash, size) + 12.0 + text_width(note, layout.font_size) <= right {
            let ink = if style == Style::ERROR { ink } else { Ink::Kind };
            group.text(centred_line(note, right, middle, layout.font_size, ink).right());
        }
    }

    /// Draws the Kubernetes version and `collisionCount` beside the arrows that they affect.
    fn draw_parameters(&self, drawing: &mut Drawing) {
        let (pipeline, lang) = (self.pipeline, self.lang);
        let (format_explanation, hash_function) = match pipeline.is_revision_data() {
            true => (tr!(lang, hash_figure_json_format), "FNV-1"),
            false => (tr!(lang, hash_figure_go_format), "FNV-1a"),
        };
        if let Some(minor) = pipeline.minor {
            let version = format!("Kubernetes 1.{minor}");
            let group = self.draw_parameter(
                drawing,
                "version",
                self.layout.text,
                &version,
                format_explanation,
                Style::PLAIN,
            );
            self.add_pill_control(group, "versions", version);
        }
        let (count_text, explanation) = match pipeline.collision_count {
            Some(count) if self.progress == Progress::Collided => (
                count.to_string(),
                tr!(lang, hash_figure_retry_hashes_count).into(),
            ),
            Some(count) => (
                count.to_string(),
                tr!(lang, hash_figure_hashes_text_and_count, function = hash_function),
            ),
            None => (
                tr!(lang, hash_figure_unset).into(),
                tr!(lang, hash_figure_hashes_text, function = hash_function),
            ),
        };
        let count_label = format!("collisionCount: {count_text}");
        let style = if self.progress == Progress::Collided {
            Style::WARNING
        } else {
            Style::PLAIN
        };
        let group = self.draw_parameter(
            drawing,
            &format!("collision {count_text}"),
            self.layout.sum,
            &count_label,
            &explanation,
            style,
        );
        if self.progress == Progress::Collided {
            group.enter_from(NAME_KEY);
        }
        self.add_pill_control(group, "collision", count_label);
    }

    /// Adds a rounded label above `step_rect`, and an explanation beside it if that fits.
    fn draw_parameter<'d>(
        &self,
        drawing: &'d mut Drawing,
        key: &str,
        step_rect: Rect,
        text: &str,
        explanation: &str,
        style: Style,
    ) -> &'d mut Group {
        let (layout, size) = (self.layout, self.layout.font_size);
        let (width, right) = (
            (text_width(text, size) + 1.5 * size).round(),
            layout.text.x + layout.text.width,
        );
        let x = if layout.is_wide {
            layout.arrow_x() + 18.0
        } else {
            right - width
        };
        let middle = step_rect.y - layout.gap / 2.0;
        if layout.is_wide && x + width + 10.0 + text_width(explanation, size) <= right {
            let group = drawing.group(format!("about-{key}"), x + width + 10.0, middle);
            group.text(centred_line(explanation, 0.0, 0.0, size, Ink::Heading));
        }
        let rect = Rect::new(x, middle - layout.pill_height / 2.0, width, layout.pill_height);
        // A label that can be clicked has the colour of a link.
        let ink = if layout.interactive {
            Ink::Accent
        } else {
            style.ink
        };
        let group = add_card(drawing, key, rect, rect.height / 2.0, style);
        group.text(centred_line(text, rect.width / 2.0, rect.height / 2.0, size, ink).centred());
        group
    }

    /// Adds a button on top of a step's box. The box itself is not the button, because its accessible name would have
    /// to include all of its text.
    pub(super) fn add_card_control(&self, drawing: &mut Drawing, id: &str, rect: Rect, name: &str) {
        if self.layout.interactive {
            let button = drawing.group(format!("open {id}"), 0.0, 0.0);
            button
                .describe("", name)
                .make_button(id)
                .rect(rect, RADIUS, None, None);
        }
    }

    fn add_pill_control(&self, group: &mut Group, id: &str, label: String) {
        group.describe("", label);
        if self.layout.interactive {
            group.make_button(id);
        }
    }
}
