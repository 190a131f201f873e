//! Draws a garbage collector worker, with the latest requests for its current item. Its decisions are in the listings.

use super::{Scene, baseline};
use crate::figure::deletion::state::State;
use crate::picture::symbols::{Glyph, draw_well};
use crate::picture::{Drawing, Ink, Line, MONO_WIDTH, Pen, Point, Rect, fit, text_width};
use kubeloupe_engine::lenses::events::Operation;

/// With more workers than this, the picture shows only the one that is at work.
const MAX_DRAWN_WORKERS: usize = 5;

struct RequestLine<'a> {
    verb: &'static str,
    /// The request's object, unless it is the worker's item.
    object: &'a str,
    /// `None` until the response arrives.
    code: Option<u16>,
}

impl RequestLine<'_> {
    fn of_state(state: &State) -> Vec<RequestLine<'_>> {
        let Some(attempt) = &state.activity.attempt else {
            return Vec::new();
        };
        let lines = attempt
            .operations
            .iter()
            .enumerate()
            .filter_map(|(index, (operation, name))| {
                let &Operation::Request { verb, code, .. } = operation else {
                    return None;
                };
                let is_in_flight = state.activity.requests_in_flight && index + 1 == attempt.operations.len();
                Some(RequestLine {
                    verb,
                    object: if *name == attempt.item.name { "" } else { name },
                    code: (!is_in_flight).then_some(code),
                })
            });
        lines.collect()
    }

    fn code_text(&self) -> String {
        self.code.map(|code| code.to_string()).unwrap_or_default()
    }
}

impl Scene<'_> {
    /// The area of the worker's title and current item.
    pub(super) fn worker_header(&self) -> Option<Rect> {
        let layout = &self.layout.collector;
        let worker = self.panel_to_drawing(layout.worker?);
        let inset = (layout.line_height / 2.0 - 3.0).floor();
        let height = worker.height - self.max_visible_lines() as f64 * layout.line_height - inset / 2.0;
        Some(Rect::new(
            worker.x + inset + 2.0,
            worker.y + 1.0,
            worker.width - 2.0 * inset - 4.0,
            height,
        ))
    }

    fn max_visible_lines(&self) -> usize {
        let layout = &self.layout.collector;
        layout.worker.map_or(0, |worker| {
            ((worker.height - layout.item_height - 6.0) / layout.line_height) as usize
        })
    }

    pub(super) fn draw_worker(&self, state: &State, drawing: &mut Drawing) {
        let (layout, lang) = (&self.layout.collector, self.lang);
        let (Some(worker), Some(header)) = (layout.worker, self.worker_header()) else {
            return;
        };
        let (worker, font_size, attempt) = (
            self.panel_to_drawing(worker),
            layout.font_size,
            state.activity.attempt.as_ref(),
        );
        let lines = RequestLine::of_state(state);
        let descriptions = lines.iter().map(|line| {
            let parts = [line.verb, line.object, &line.code_text()];
            parts
                .into_iter()
                .filter(|part| !part.is_empty())
                .collect::<Vec<_>>()
                .join(" ")
        });
        let label_parts: Vec<String> = attempt
            .map(|attempt| attempt.item.name.clone())
            .into_iter()
            .chain(descriptions)
            .collect();
        let label = tr!(
            lang,
            deletion_worker_label,
            count = label_parts.len(),
            operations = label_parts.join(lang.comma())
        );
        let group = drawing.group("worker", worker.x, worker.y).describe("", label);
        draw_well(group, worker.at_origin(), attempt.is_some());
        let y = baseline(header.centre().y - worker.y, font_size);
        let has_pool = attempt.is_none() && (1..=MAX_DRAWN_WORKERS).contains(&state.memory.worker_count);
        let title = match has_pool && state.memory.worker_count > 1 {
            true => tr!(lang, deletion_workers),
            false => tr!(lang, deletion_worker),
        };
        group.text(Line::new(title, header.x - worker.x, y, Ink::Kind).size(font_size));
        if has_pool {
            let area = Rect::new(
                header.x,
                header.bottom(),
                header.width,
                worker.bottom() - header.bottom(),
            );
            self.draw_worker_pool(state, area, drawing);
        } else if attempt.is_none() {
            let is_busy = state.memory.busy_until.iter().any(|&time| time > state.time);
            let label = if is_busy {
                tr!(lang, deletion_busy)
            } else {
                tr!(lang, deletion_idle)
            };
            group.text(
                Line::new(label, header.right() - worker.x, y, Ink::Kind)
                    .size(font_size)
                    .right(),
            );
        }

        let first_visible = lines.len().saturating_sub(self.max_visible_lines());
        for (index, line) in lines.iter().enumerate().skip(first_visible) {
            let top = header.bottom() - 1.0 + (index - first_visible) as f64 * layout.line_height;
            let group = drawing.group(format!("check:{index}"), header.x, top);
            let y = baseline(layout.line_height / 2.0, font_size);
            let ink = if index + 1 == lines.len() {
                Ink::Text
            } else {
                Ink::Kind
            };
            let (indent, code) = (
                (line.verb.len() as f64 * MONO_WIDTH + 0.5) * font_size,
                line.code_text(),
            );
            group.rect(
                Rect::new(0.0, 0.0, header.width, layout.line_height),
                0.0,
                None,
                None,
            );
            group.text(Line::new(line.verb, 0.0, y, ink).size(font_size).mono().bold());
            if !line.object.is_empty() {
                let room = header.width - indent - text_width("200", font_size) - 6.0;
                group.text(Line::new(&fit(line.object, font_size, room), indent, y, ink).size(font_size));
            }
            if let Some(status) = line.code {
                let ink = if status < 300 { Ink::Kept } else { Ink::Deleted };
                group.text(Line::new(&code, header.width, y, ink).size(font_size).right());
            }
        }
    }

    /// Draws a gear for each worker, and says whether it is busy.
    fn draw_worker_pool(&self, state: &State, area: Rect, drawing: &mut Drawing) {
        let (memory, size) = (&state.memory, self.layout.collector.font_size);
        let busy_count = memory
            .busy_until
            .iter()
            .filter(|&&time| time > state.time)
            .count();
        let pitch = area.width / memory.worker_count as f64;
        let gear_size = (0.4 * area.height).min(0.6 * pitch).min(48.0).floor();
        for index in 0..memory.worker_count {
            let (label, ink) = match index < busy_count {
                true => (tr!(self.lang, deletion_busy), Ink::Accent),
                false => (tr!(self.lang, deletion_idle), Ink::Kind),
            };
            let x = area.x + (index as f64 + 0.5) * pitch;
            let group = drawing.group(format!("worker:{index}"), x, area.centre().y - size);
            group.describe(
                "",
                tr!(
                    self.lang,
                    nodes_name_with_detail,
                    name = tr!(self.lang, deletion_worker),
                    detail = label
                ),
            );
            Glyph::GEAR.draw(group, Point::default(), gear_size, ink);
            group.text(
                Line::new(label, 0.0, gear_size / 2.0 + size + 2.0, ink)
                    .size(size)
                    .centred(),
            );
        }
    }
}
