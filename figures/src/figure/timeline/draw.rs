//! Places the lanes, and draws their bars.

use super::TimelinePainter;
use super::lanes::{Lane, LaneKind, Sample};
use super::state::{NEW_VERSION, OLD_VERSION, UNREADY};
use crate::figure::Viewport;
use crate::figure::addition::Footer;
use crate::figure::pins::{ROW_HEIGHT, draw_rows};
use crate::picture::symbols::{BOLD_WIDTH_FACTOR, Colours, centred_line};
use crate::picture::{Drawing, Ink, PathSegment, Pen, Point, Rect, Stroke, fit, text_width, wrap};
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;

/// With more Pods than this, a row of a lane stands for several.
const MAX_ROWS: usize = 10;
/// The room above the lanes for the marks, and below them for the times.
const MARGINS: [f64; 2] = [34.0, 26.0];
/// The room above a lane for its name, in a narrow picture.
const TITLE_HEIGHT: f64 = 19.0;
const LANE_GAP: f64 = 8.0;
const PADDING: f64 = 6.0;

/// One moment of a timeline, at one size.
pub(super) struct Canvas {
    pub width: f64,
    /// The area of all bars.
    pub track: Rect,
    pub range: [Time; 2],
    pub position: usize,
    pub now: Time,
    pub font_size: f64,
    pub is_narrow: bool,
    pub lang: Lang,
}

impl TimelinePainter {
    /// The height of each lane's bars. A timeline that stands alone grows with its viewport.
    fn lane_heights(&self, viewport: Viewport) -> Vec<f64> {
        let heights = self.timeline.lanes.iter().map(|lane| match lane.kind {
            LaneKind::Pods => 21.0 * lane.capacity().clamp(2, MAX_ROWS) as f64,
            _ if viewport.is_narrow() => 22.0,
            _ => 30.0,
        });
        let scale = match viewport.height {
            _ if !self.timeline.is_alone => 1.0,
            Some(height) => ((height - self.spacing(viewport)) / heights.clone().sum::<f64>())
                .clamp(1.0, if viewport.is_narrow() { 1.5 } else { 2.4 }),
            None => 1.3,
        };
        heights.map(|height| (height * scale).floor()).collect()
    }

    /// The height of everything except the bars.
    fn spacing(&self, viewport: Viewport) -> f64 {
        let per_lane = LANE_GAP + if viewport.is_narrow() { TITLE_HEIGHT } else { 0.0 };
        MARGINS[0]
            + MARGINS[1]
            + per_lane * self.timeline.lanes.len() as f64
            + (0..self.pins.len())
                .map(|lane| self.pins_height(lane))
                .sum::<f64>()
    }

    /// The pinned values of a lane. Pods with the same value share a row.
    fn pinned_rows(&self, lane: usize, position: usize) -> Vec<String> {
        let rows = self.pins[lane]
            .iter()
            .filter_map(|field| Some(format!("{}: {}", field.label, field.value_at(position)?)));
        std::collections::BTreeSet::from_iter(rows).into_iter().collect()
    }

    fn pins_height(&self, lane: usize) -> f64 {
        let counts = self.pins[lane]
            .iter()
            .flat_map(|field| field.changes())
            .map(|change| self.pinned_rows(lane, change.0).len());
        counts.max().unwrap_or(0) as f64 * ROW_HEIGHT
    }
}

impl Footer for TimelinePainter {
    fn height(&self, viewport: Viewport) -> f64 {
        self.spacing(viewport) + self.lane_heights(viewport).iter().sum::<f64>()
    }

    fn draw(
        &self,
        drawing: &mut Drawing,
        area: Rect,
        (position, now): (usize, Time),
        viewport: Viewport,
        lang: Lang,
    ) {
        let (lanes, is_narrow) = (&self.timeline.lanes, viewport.is_narrow());
        let font_size = if self.timeline.is_alone && area.width >= 820.0 {
            16.0
        } else {
            13.0
        };
        let title_widths = lanes
            .iter()
            .flat_map(|lane| titles(lane, lane.capacity(), lang))
            .map(|title| text_width(&title, font_size * BOLD_WIDTH_FACTOR));
        let left = if is_narrow {
            5.0
        } else {
            title_widths.fold(0.0, f64::max).min(0.28 * area.width).ceil() + 14.0
        };
        let has_limits = lanes
            .iter()
            .flat_map(|lane| &lane.samples)
            .any(|sample| sample.content.limits.is_some());
        let right = if has_limits { 5.6 * font_size } else { 5.0 };
        let track = Rect::new(
            left,
            area.y + MARGINS[0],
            area.width - left - right,
            area.height - MARGINS[0] - MARGINS[1],
        );
        let range = [self.timeline.range[0], self.timeline.range[0] + self.span()];
        let canvas = Canvas {
            width: area.width,
            track,
            range,
            position,
            now,
            font_size,
            is_narrow,
            lang,
        };

        canvas.draw_times(
            drawing,
            lanes
                .iter()
                .flat_map(|lane| canvas.past(lane))
                .map(|sample| sample.time)
                .collect(),
        );
        let mut y = track.y;
        for (index, (lane, height)) in lanes.iter().zip(self.lane_heights(viewport)).enumerate() {
            y += if is_narrow { TITLE_HEIGHT } else { 0.0 };
            canvas.draw_lane(drawing, index, lane, Rect::new(track.x, y, track.width, height));
            let rows = self.pinned_rows(index, position);
            if !rows.is_empty() {
                draw_rows(
                    drawing.group(format!("timeline:pin:{index}"), 4.0, y + height + 3.0),
                    &rows,
                    (Point::default(), 0.0),
                    area.width - 8.0,
                );
            }
            y += height + LANE_GAP + self.pins_height(index);
        }
        let title_end = lanes.first().filter(|_| is_narrow).map(|lane| {
            let [name, note] = titles(lane, lane.capacity(), lang);
            10.0 + text_width(&name, font_size * BOLD_WIDTH_FACTOR) + text_width(&note, font_size)
        });
        canvas.draw_marks(
            drawing,
            &self.marks,
            lanes
                .iter()
                .find_map(|lane| canvas.past(lane).last()?.content.deadline),
            title_end,
        );
        canvas.draw_present(drawing);
    }
}

/// A lane's name, and what it shows.
fn titles(lane: &Lane, ready_count: usize, lang: Lang) -> [String; 2] {
    match lane.kind {
        LaneKind::Object => {
            [lane.name(), lane.subject.split(' ').next().unwrap_or_default()].map(String::from)
        }
        LaneKind::Containers => [lane.name(), tr!(lang, timeline_machine)].map(String::from),
        LaneKind::Pods => [
            tr!(lang, timeline_pods, name = lane.name()),
            tr!(lang, timeline_ready, count = ready_count),
        ],
    }
}

impl Canvas {
    pub(super) fn x(&self, time: Time) -> f64 {
        let [start, end] = self.range;
        self.track.x + self.track.width * ((time - start).0 as f64 / (end - start).0 as f64).clamp(0.0, 1.0)
    }

    fn past<'a>(&self, lane: &'a Lane) -> &'a [Sample] {
        &lane.samples[..lane
            .samples
            .partition_point(|sample| sample.position <= self.position && sample.time <= self.range[1])]
    }

    fn draw_lane(&self, drawing: &mut Drawing, index: usize, lane: &Lane, area: Rect) {
        let (samples, size) = (self.past(lane), self.font_size);
        let Some(Sample { content, .. }) = samples.last() else {
            return;
        };
        let [name, note] = titles(lane, content.ready_count, self.lang);
        let state = content
            .states
            .first()
            .filter(|_| lane.kind != LaneKind::Pods)
            .map(|state| state.labels(self.lang));
        let group = drawing.group(format!("timeline:lane:{index}"), 4.0, area.y);
        let label = tr!(
            self.lang,
            nodes_name_with_detail,
            name = &name,
            detail = state.as_ref().map_or(&note, |labels| &labels[0])
        );
        group.describe(
            if lane.kind == LaneKind::Containers {
                ""
            } else {
                &lane.subject
            },
            label,
        );
        let room = if self.is_narrow {
            0.6 * self.width
        } else {
            area.x - 10.0
        };
        let name = fit(&name, size * BOLD_WIDTH_FACTOR, room);
        let (name_y, note_x, note_y) = match self.is_narrow {
            true => (-10.0, text_width(&name, size * BOLD_WIDTH_FACTOR) + 6.0, -10.0),
            false => (
                area.height / 2.0 - 0.58 * size,
                0.0,
                area.height / 2.0 + 0.58 * size,
            ),
        };
        group.rect(
            Rect::new(0.0, 0.0, area.right() - 4.0, area.height),
            6.0,
            None,
            None,
        );
        group.text(centred_line(&name, 0.0, name_y, size, Ink::Text).bold());
        group.text(centred_line(
            &fit(&note, size, room.min(self.width - note_x - 8.0)),
            note_x,
            note_y,
            size,
            Ink::Heading,
        ));

        // A Node and its machine have the same name.
        let full_name = tr!(self.lang, timeline_lane_name, name = lane.name(), note = &note);
        let states = samples.iter().map(|sample| {
            let rows = sample
                .content
                .states
                .chunk_by(|one, next| one == next)
                .map(|same| {
                    let [label, _] = same[0].labels(self.lang);
                    if lane.kind == LaneKind::Pods {
                        format!("{} × {label}", same.len())
                    } else {
                        label
                    }
                });
            (sample.time, Vec::from_iter(rows).join(self.lang.comma()))
        });
        drawing
            .group(format!("timeline:history:{index}"), area.x, area.y)
            .describe("", self.describe_states(&full_name, states))
            .rect(area.at_origin(), 0.0, None, None);

        let (capacity, row_count) = (lane.capacity(), lane.capacity().min(MAX_ROWS));
        let (pitch, gap) = (
            area.height / row_count as f64,
            if row_count > 1 { 2.0 } else { 0.0 },
        );
        for row in 0..row_count {
            let pod = (2 * row + 1) * capacity / (2 * row_count);
            let spells =
                samples.chunk_by(|one, next| one.content.states.get(pod) == next.content.states.get(pod));
            let starts = Vec::from_iter(spells.map(|spell| &spell[0]));
            for (bar, start) in starts.iter().enumerate() {
                let (next, x) = (starts.get(bar + 1), self.x(start.time));
                let width = self.x(next.map_or(self.now, |next| next.time)) - x;
                let rect = Rect::new(
                    x,
                    area.bottom() - (row + 1) as f64 * pitch + gap,
                    (width - 1.0).max(2.0),
                    pitch - 2.0 * gap,
                );
                if let Some(state) = start
                    .content
                    .states
                    .get(pod)
                    .filter(|_| next.is_none() || width >= 2.0)
                {
                    self.draw_bar(
                        drawing,
                        &format!("{index}:{row}:{bar}"),
                        (state.colours, state.labels(self.lang)),
                        rect,
                        next.is_none(),
                    );
                }
            }
        }
        for (limit, count) in ["floor", "surge"]
            .into_iter()
            .zip(content.limits.into_iter().flatten())
        {
            let lines = [
                tr!(self.lang, deletion_rollout_bound, limit = limit, count = count),
                tr!(self.lang, timeline_limit_unit, limit = limit),
            ];
            let group = drawing.group(
                format!("timeline:{limit}:{index}"),
                area.x,
                area.bottom() - area.height * count as f64 / capacity as f64,
            );
            let line = [
                PathSegment::Move(Point::default()),
                PathSegment::Line(Point::new(area.width + 3.0, 0.0)),
            ];
            group.describe("", lines.join(" ")).path(
                &line,
                None,
                Some(Stroke::new(Ink::Stuck, 2.0).dashed(5.0)),
            );
            // The two labels point away from each other.
            let top = if limit == "surge" || count == 0 {
                -1.3 * size
            } else {
                0.2 * size
            };
            for (row, text) in lines.iter().enumerate() {
                group.text(centred_line(
                    text,
                    area.width + 6.0,
                    top + 1.1 * size * row as f64,
                    size,
                    Ink::Stuck,
                ));
            }
        }
    }

    /// The label of the current bar stands after it, until the bar is long enough.
    pub(super) fn draw_bar(
        &self,
        drawing: &mut Drawing,
        key: &str,
        (colours, labels): (Option<Colours>, [String; 2]),
        rect: Rect,
        is_current: bool,
    ) {
        if let Some(colours) = colours {
            let border = Stroke::new(colours.0, 1.0).dashed(if colours == UNREADY { 3.0 } else { 0.0 });
            let border = (![OLD_VERSION, NEW_VERSION].contains(&colours)).then_some(border);
            drawing.group(format!("timeline:bar:{key}"), rect.x, rect.y).rect(
                rect.at_origin(),
                5.0,
                Some(colours.1),
                border,
            );
        }
        let ink = colours.map_or(Ink::Kind, |colours| colours.0);
        let after = (
            rect.right(),
            if is_current {
                self.track.right() - rect.right()
            } else {
                0.0
            },
            if ink == Ink::OnAccent { Ink::Accent } else { ink },
        );
        let (size, pitch) = (self.font_size, 1.2 * self.font_size);
        for text in labels {
            for (x, width, ink) in [(rect.x, rect.width, ink), after] {
                let fits = |text: &str| text_width(text, size) + PADDING + 2.0 <= width;
                let lines = match fits(&text) {
                    true => vec![text.clone()],
                    false if text.split(' ').all(fits) => wrap(&text, size, width - PADDING),
                    false => continue,
                };
                if lines == [text.as_str()] && fits(&text) || lines.len() == 2 && 2.0 * pitch <= rect.height {
                    let group = drawing.group(format!("timeline:label:{key}"), x + PADDING, rect.centre().y);
                    for (row, line) in lines.iter().enumerate() {
                        group.text(centred_line(
                            line,
                            0.0,
                            pitch * (row as f64 - (lines.len() - 1) as f64 / 2.0),
                            size,
                            ink,
                        ));
                    }
                    return;
                }
            }
        }
    }
}
