//! Draws a garbage collector worker, with one line for each operation on its current item: a request, a classification
//! or a decision.

use super::{Scene, baseline};
use crate::figure::deletion::activity::Attempt;
use crate::figure::deletion::state::State;
use crate::picture::symbols::{Glyph, draw_well};
use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, fit, text_width};
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::internal::ReferenceClassReason;
use kubeloupe_core::sim::{Decision, QueueReason, ReferenceClass};
use kubeloupe_engine::lenses::events::Operation;

/// With more workers than this, the picture shows only the one that is at work.
const MAX_DRAWN_WORKERS: usize = 5;

/// The text of one operation.
struct OperationLine {
    /// The HTTP method. Empty if the operation is not a request.
    verb: &'static str,
    text: String,
    /// The outcome, such as a status code.
    result: String,
    /// Additional text, such as the propagation policy. It is shown before `result` if it fits.
    detail: String,
    ink: Ink,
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
            ((worker.height - layout.item_height) / layout.line_height) as usize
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
        let lines = attempt.map_or_else(Vec::new, |attempt| {
            self.operation_lines(attempt, state.activity.requests_in_flight)
        });
        let descriptions = lines.iter().map(|line| {
            let parts = [line.verb, &line.text, &line.detail, &line.result];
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

        // A decision says least once the request that follows from it is listed, so it is the first line to go.
        // The workbench keeps it, because it stops at each line.
        let mut lines = lines;
        while lines.len() > self.max_visible_lines() && !self.layout.viewport.interactive {
            let is_decision = |line: &OperationLine| line.verb.is_empty() && line.result.is_empty();
            let Some(index) = lines[..lines.len() - 1].iter().position(is_decision) else {
                break;
            };
            lines.remove(index);
        }
        let first_visible = lines.len().saturating_sub(self.max_visible_lines());
        for (index, line) in lines.iter().enumerate().skip(first_visible) {
            let top = header.bottom() - 1.0 + (index - first_visible) as f64 * layout.line_height;
            let group = drawing.group(format!("check:{index}"), header.x, top);
            let (is_latest, y) = (
                index + 1 == lines.len(),
                baseline(layout.line_height / 2.0, font_size),
            );
            let highlight = Rect::new(-4.0, 0.0, header.width + 8.0, layout.line_height);
            group.rect(highlight, 5.0, is_latest.then_some(Ink::AccentBg), None);
            let ink = if is_latest { Ink::Accent } else { Ink::Text };
            let indent = if line.verb.is_empty() {
                0.0
            } else {
                (line.verb.len() as f64 * 0.61 + 0.5) * font_size
            };
            let available_width = |result: &str| header.width - indent - text_width(result, font_size) - 8.0;
            // A long name is shortened so that the detail fits.
            let fits =
                |result: &&String| text_width(&line.text, font_size).min(90.0) <= available_width(result);
            let detail_and_result = [&*line.detail, &line.result]
                .into_iter()
                .filter(|part| !part.is_empty());
            let detail_and_result = detail_and_result.collect::<Vec<_>>().join(" · ");
            let is_success = line.result.starts_with('2') && !line.detail.is_empty();
            let result_candidates = [
                &detail_and_result,
                if is_success { &line.detail } else { &line.result },
            ];
            let result = result_candidates.into_iter().find(fits).unwrap_or(&line.result);
            if !line.verb.is_empty() {
                group.text(Line::new(line.verb, 0.0, y, ink).size(font_size).mono().bold());
            }
            group.text(
                Line::new(
                    &fit(&line.text, font_size, available_width(result)),
                    indent,
                    y,
                    ink,
                )
                .size(font_size),
            );
            if !result.is_empty() {
                group.text(
                    Line::new(result, header.width, y, line.ink)
                        .size(font_size)
                        .right(),
                );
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

    /// Formats an attempt's operations. The GET of an owner and its classification share a line. A request that is
    /// `in_flight` has no response yet.
    fn operation_lines(&self, attempt: &Attempt, in_flight: bool) -> Vec<OperationLine> {
        let lang = self.lang;
        let mut lines: Vec<OperationLine> = Vec::new();
        for (index, (operation, name)) in attempt.operations.iter().enumerate() {
            let mut line = OperationLine {
                verb: "",
                text: name.clone(),
                result: String::new(),
                detail: String::new(),
                ink: Ink::Kind,
            };
            match operation {
                &Operation::Request {
                    verb, detail, code, ..
                } => {
                    (line.verb, line.detail) = (verb, detail.to_owned());
                    if !in_flight || index + 1 < attempt.operations.len() {
                        line.result = code.to_string();
                        line.ink = if code < 300 { Ink::Kind } else { Ink::Deleted };
                    }
                }
                Operation::Classified(_, class, reason) => {
                    if *reason == ReferenceClassReason::CachedAbsent {
                        line.text = tr!(lang, deletion_owner, owner = name);
                        line.detail = tr!(lang, deletion_cached).to_owned();
                    } else if let Some(get_line) =
                        lines.pop_if(|last| last.verb == "GET" && last.text == *name)
                    {
                        (line.verb, line.detail) = (get_line.verb, get_line.result);
                    }
                    if *reason == ReferenceClassReason::OtherUid {
                        line.detail = tr!(lang, deletion_other_uid).to_owned();
                    }
                    let (class_label, ink) = match class {
                        ReferenceClass::Solid => (tr!(lang, picture_reference_solid), Ink::Kept),
                        ReferenceClass::Dangling => (tr!(lang, picture_reference_dangling), Ink::Deleted),
                        ReferenceClass::Waiting => (tr!(lang, picture_reference_waiting), Ink::Waiting),
                    };
                    (line.result, line.ink) = (class_label.to_owned(), ink);
                }
                _ => {
                    let (outcome, count) = outcome_arguments(operation);
                    line.text = tr!(lang, deletion_outcome, outcome = outcome, count = count);
                }
            }
            lines.push(line);
        }
        lines
    }
}

/// The `outcome` and `count` arguments of the Fluent message `deletion_outcome`.
fn outcome_arguments(operation: &Operation) -> (&'static str, u32) {
    let outcome = match operation {
        Operation::Decided(decision) => match *decision {
            Decision::WaitForDependents { blocking } => return ("blocked", blocking),
            Decision::OrphanDependents { dependents } => return ("orphan", dependents),
            Decision::Keep | Decision::StripReferences { .. } => "keep",
            Decision::Delete(_) => "delete",
            Decision::Unblock => "cycle",
            Decision::RemoveFinalizer(Name::ORPHAN) => "orphaned",
            Decision::RemoveFinalizer(_) => "unblocked",
            Decision::NoOwners => "noOwners",
            Decision::UnmappedKind { .. } | Decision::Unreadable => "unknownKind",
            Decision::ScopeMismatch { .. } => "scope",
            Decision::RetryWithUidOnly | Decision::Namespace(_) => "conflict",
        },
        Operation::Skipped(QueueReason::AlreadyDeleting) => "terminating",
        Operation::Skipped(QueueReason::Gone) => "gone",
        Operation::Skipped(_) => "stale",
        _ => "requeued",
    };
    (outcome, 0)
}
