//! Puts the listing of the code that has just run beside the picture of a story's view, or below a narrow one.

use super::addition::Addition;
use super::{Story, Viewport, Width};
use crate::picture::symbols::{centred_line, darken, draw_actor};
use crate::picture::{Drawing, Ink, MONO_WIDTH, Pen, Rect, fit, text_width};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::code::{CodeView, Progress, Row, Tone, Trace};
use kubeloupe_engine::{Run, budget};
use kubeloupe_formats::text::Lang;

const GAP: f64 = 8.0;
const PADDING: f64 = 10.0;
const TITLE_HEIGHT: f64 = 32.0;
/// The least and the greatest width of a listing beside the picture.
const WIDTHS: (f64, f64) = (336.0, 460.0);

struct CodePanel {
    /// The listing in each language.
    listings: [CodeView; 2],
    /// The position from which its lines have run.
    position: usize,
}

impl Story {
    /// Adds the code of the step that leads to `position`, or else of the latest step that has changed something.
    pub(crate) fn show_code(&mut self, position: usize) {
        let mut run = Run::from_scenario(self.scenario().clone(), ());
        let is_affordable = budget::spend_steps(2 * position as u64, self.world(), Some(self.lens()));
        let mut latest: Option<Trace> = None;
        if is_affordable && run.advance(position as u32).is_ok() {
            let cluster = self.world().cluster();
            run.find_trace(1..=position, self.lens(), |trace| {
                let is_shown_step = trace
                    .visits
                    .last()
                    .is_some_and(|visit| visit.position == position);
                if (is_shown_step || trace.is_eventful()) && !trace.is_about_bookkeeping(cluster) {
                    latest = Some(trace.clone());
                }
                false
            });
        }
        let (cluster, switches) = (run.world().cluster(), run.world().config().switches());
        self.add(CodePanel {
            listings: Lang::ALL.map(|lang| match &latest {
                Some(trace) => trace.view(None, cluster, lang),
                None => CodeView::idle(self.lens(), cluster, switches, lang),
            }),
            position: latest
                .and_then(|trace| Some(trace.visits.last()?.position))
                .unwrap_or(0),
        });
    }
}

impl Addition for CodePanel {
    fn remaining_viewport(&self, viewport: Viewport) -> Viewport {
        if viewport.width < Width::Narrow.pixels() + GAP + WIDTHS.0 {
            return viewport;
        }
        let listing_width = (0.46 * viewport.width).clamp(WIDTHS.0, WIDTHS.1).floor();
        Viewport {
            width: viewport.width - GAP - listing_width,
            ..viewport
        }
    }

    fn extend(&self, drawing: &mut Drawing, (position, _): (usize, Time), viewport: Viewport, lang: Lang) {
        let (listing, first) = (&self.listings[lang as usize], drawing.groups.len());
        let (x, top) = if drawing.width < viewport.width {
            (drawing.width + GAP, 1.0)
        } else {
            (1.0, drawing.height + GAP)
        };
        let width = viewport.width - x - 1.0;
        let size = if width >= 390.0 { 13.0 } else { 12.0 };
        let rows = Vec::from_iter(
            listing
                .rows
                .iter()
                .map(|row| RowLayout::new(row, width - 2.0 * PADDING, size)),
        );
        let line_count: usize = rows.iter().map(|row| row.lines.len()).sum();
        let room = viewport.height.filter(|_| x > 1.0).unwrap_or(0.0) - TITLE_HEIGHT - PADDING - 2.0;
        let pitch = (room / line_count as f64).clamp(size + 4.0, size + 11.0).floor();
        let height = TITLE_HEIGHT + line_count as f64 * pitch + PADDING;
        let has_run = position >= self.position;

        let panel = drawing.group("code", x, top);
        draw_actor(
            panel.describe("", listing.function),
            Rect::new(0.0, 0.0, width, height),
        );
        panel.text(
            centred_line(listing.function, PADDING, 18.0, size + 1.0, Ink::Text)
                .mono()
                .bold(),
        );
        // The bar starts on the first line, and moves to the one that stands for the step.
        let current = rows
            .iter()
            .position(|layout| has_run && layout.row.progress == Progress::Current);
        let top_of = |index: usize| {
            top + TITLE_HEIGHT + pitch * rows[..index].iter().map(|row| row.lines.len()).sum::<usize>() as f64
        };
        let marked = current.unwrap_or(0);
        let bar = Rect::new(0.0, 0.0, width - 8.0, pitch * rows[marked].lines.len() as f64);
        drawing.group("code:current", x + 4.0, top_of(marked)).rect(
            bar,
            5.0,
            current.map(|_| Ink::Accent),
            None,
        );
        for (index, layout) in rows.iter().enumerate() {
            let Row {
                id,
                text,
                value,
                tone,
                progress,
                ..
            } = layout.row;
            let progress = if has_run { *progress } else { Progress::NotRun };
            let (ink, value_ink) = match (progress, tone) {
                (Progress::NotRun, _) => (Ink::Border, Ink::Border),
                (Progress::Current, _) => (Ink::OnAccent, Ink::OnAccent),
                (Progress::Ran, Tone::Plain) => (Ink::Text, Ink::Waiting),
                (Progress::Ran, Tone::Yes) => (Ink::Text, Ink::Kept),
                (Progress::Ran, Tone::No) => (Ink::Text, Ink::Stuck),
                (Progress::Ran, Tone::Failure) => (Ink::Text, Ink::Deleted),
            };
            let group = drawing.group(format!("code:{id}"), x + PADDING, top_of(index) + pitch / 2.0);
            if progress != Progress::NotRun {
                group.describe("", format!("{text} {value}").trim_end());
            }
            for (number, (indent, line)) in layout
                .lines
                .iter()
                .enumerate()
                .filter(|(_, line)| !line.1.is_empty())
            {
                group.text(centred_line(line, *indent, number as f64 * pitch, size, ink).mono());
            }
            if progress != Progress::NotRun && !value.is_empty() {
                let y = (layout.lines.len() - 1) as f64 * pitch;
                group.text(centred_line(&layout.value, width - 2.0 * PADDING, y, size, value_ink).right());
            }
        }
        darken(&mut drawing.groups[first..]);
        drawing.width = viewport.width;
        drawing.height = drawing.height.max(top + height + 1.0).ceil();
    }
}

/// A row of the listing, broken into lines. Its value ends the last one.
struct RowLayout<'a> {
    row: &'a Row,
    /// Each line has its indentation.
    lines: Vec<(f64, String)>,
    value: String,
}

impl<'a> RowLayout<'a> {
    fn new(row: &'a Row, width: f64, size: f64) -> Self {
        let mono_width = |text: &str| {
            let widths = text
                .chars()
                .map(|character| if character < '\u{2e80}' { MONO_WIDTH } else { 1.0 });
            size * widths.sum::<f64>()
        };
        let step = 2.0 * MONO_WIDTH * size;
        let indent = f64::from(row.indent) * step;
        let mut lines = vec![(indent, String::new())];
        for word in row.text.split_inclusive([' ', '，', '：']) {
            match lines.last_mut() {
                Some((x, line))
                    if line.is_empty() || *x + mono_width(line) + mono_width(word.trim_end()) <= width =>
                {
                    line.push_str(word);
                }
                _ => lines.push((indent + 2.0 * step, word.to_owned())),
            }
        }
        let value = fit(&row.value, size, width - indent - step);
        let end = lines.last().map_or(0.0, |(x, line)| x + mono_width(line));
        if !value.is_empty() && end + 6.0 + text_width(&value, size) > width {
            lines.push((0.0, String::new()));
        }
        RowLayout { row, lines, value }
    }
}
