//! The timeline of the nodes view: a lane for each affected workload, with its result and the cause.

use super::draw::Canvas;
use super::lanes::MAX_LANES;
use crate::picture::symbols::{BAD, BOLD_WIDTH_FACTOR, Colours, GOOD, WARNING, centred_line, draw_circle};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, fit, text_width, wrap};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::survival::{Cause, Severity, Survival, Verdict, WorkloadState, round_wait};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::ActionTitle;
use std::sync::Arc;

/// The app can scroll, so it has more lanes than a figure.
const MAX_SCROLLED_LANES: usize = 40;
const FONT_SIZE: f64 = 13.0;
pub(super) const SMALL_FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 17.0;
/// The room above the lanes for the marks.
const MARKS_HEIGHT: f64 = 27.0;
/// The width of the results beside the bars. With less than twice as much room, they stand above and below the bars.
const RESULT_WIDTH: f64 = 330.0;
/// The distance between the lines of a lane's text.
const TEXT_PITCH: f64 = 16.0;
/// The room for the button of a lane's menu.
const MENU_WIDTH: f64 = 22.0;

/// The room below the lanes for the time axis.
const AXIS_HEIGHT: f64 = 24.0;

#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(in crate::figure) enum LaneRole {
    /// They support the picture of the zones.
    #[default]
    Supporting,
    /// They are the subject of a figure, so they are larger, have a time axis, and omit unaffected workloads.
    Leading,
    /// Each has a menu, as in the app.
    Interactive,
}

/// A workload's result and its cause, in lines.
#[derive(Default)]
struct LaneText {
    /// The result, if it fits beside the name. `result` is then empty.
    beside_name: Option<String>,
    result: Vec<String>,
    cause: Vec<String>,
}

/// The layout depends on the whole run, so nothing shifts while it plays.
#[derive(Clone, Default)]
pub(in crate::figure) struct WorkloadLanes {
    /// It has no height if the run affects no workload.
    pub area: Rect,
    /// The indexes of the workloads that have lanes.
    lanes: Vec<usize>,
    /// The height of each lane, which has room for the longest text of the run.
    heights: Vec<f64>,
    /// For each workload that has an equal result, the index of the one whose lane it shares, and its own.
    shared: Vec<[usize; 2]>,
    /// The time of the first disruption, and the ends of the axis.
    start: Time,
    range: [Time; 2],
    role: LaneRole,
}

impl WorkloadLanes {
    pub(in crate::figure) fn new(
        survival: &Survival,
        end: Time,
        area: Rect,
        role: LaneRole,
        lang: Lang,
    ) -> Self {
        let is_interactive = role == LaneRole::Interactive;
        let verdicts = survival.verdicts(usize::MAX, end);
        let is_shown = verdicts
            .iter()
            .any(|verdict| verdict.severity != Severity::Unaffected);
        let Some(start) = survival
            .disruptions
            .first()
            .filter(|_| is_shown)
            .map(|first| first.time)
        else {
            return Self::default();
        };
        let (distinct, mut shared) = share_lanes(&verdicts);
        let shown = distinct.into_iter().take(if is_interactive {
            MAX_SCROLLED_LANES
        } else {
            MAX_LANES
        });
        let last_change = shown
            .clone()
            .filter_map(|verdict| Some(verdict.workload.samples.last()?.time))
            .fold(start, Time::max);
        // A wait that never ends must look longer than those before it.
        let is_endless = survival.waits.last().is_some_and(|wait| wait.2.is_some());
        let span = (last_change - start)
            .max(Duration::from_secs(if is_endless { 300 } else { 2 }))
            .0;
        shared.retain(|[lane, _]| shown.clone().any(|verdict| verdict.index == *lane));
        let mut lanes = WorkloadLanes {
            shared,
            heights: Vec::new(),
            area,
            lanes: shown.map(|verdict| verdict.index).collect(),
            start,
            // The margins show the state before the first change and after the last.
            range: [Time(start.0 - span / 14), start + Duration(span + span / 5)],
            role,
        };
        // The lanes of a figure keep their places when another run has other results.
        if !is_interactive {
            lanes.lanes.sort_unstable();
        }
        lanes.heights = Vec::from_iter(
            lanes
                .lanes
                .iter()
                .map(|&index| lanes.height_of(survival, index, end, lang)),
        );
        let ends = survival.disruptions[1..]
            .iter()
            .map(|next| next.position - 1)
            .chain([usize::MAX]);
        let line_count = ends
            .map(|position| lanes.footer(survival, position, lang).len())
            .fold(0, usize::max);
        lanes.area.height = lanes.top_of(survival, lanes.lanes.len())
            + lanes.axis_height()
            + LINE_HEIGHT * line_count as f64
            + 2.0;
        lanes
    }

    /// The unused area above the results, if they stand beside the bars.
    pub(in crate::figure) fn free_corner(&self) -> Option<Rect> {
        let width = RESULT_WIDTH + 12.0;
        (!self.lanes.is_empty() && !self.is_stacked())
            .then(|| Rect::new(self.area.right() - width, self.area.y, width, MARKS_HEIGHT - 2.0))
    }

    /// The name of a lane, which counts the other workloads that share it.
    fn name_of(&self, lane: usize, name: &str, lang: Lang) -> String {
        match self.shared.iter().filter(|pair| pair[0] == lane).count() {
            0 => name.to_owned(),
            count => tr!(lang, workloads_shared_lane, name = name, count = count),
        }
    }

    fn is_interactive(&self) -> bool {
        self.role == LaneRole::Interactive
    }

    pub(in crate::figure) fn is_leading(&self) -> bool {
        self.role == LaneRole::Leading
    }

    /// Whether the bars have the whole width, with the texts above and below them.
    fn is_stacked(&self) -> bool {
        self.is_leading() || self.area.width < 2.0 * RESULT_WIDTH
    }

    /// A length or font size of the stacked layout, which grows in wide lanes that lead.
    pub(super) fn scaled(&self, length: f64) -> f64 {
        match self.is_leading() {
            true => (length * (self.area.width / RESULT_WIDTH / 2.0).clamp(1.0, 1.34)).round(),
            false => length,
        }
    }

    /// The height by which the bars of wide lanes grow beyond their text.
    pub(super) fn bar_growth(&self) -> f64 {
        self.scaled(30.0) - 30.0
    }

    fn axis_height(&self) -> f64 {
        if self.is_leading() { AXIS_HEIGHT } else { 0.0 }
    }

    /// The distance of a lane from the top.
    fn top_of(&self, survival: &Survival, row: usize) -> f64 {
        let waits = match self.is_stacked() {
            _ if survival.waits.is_empty() => 0.0,
            true if self.is_leading() => self.scaled(24.0) + self.bar_growth(),
            true => 40.0,
            false => 23.0,
        };
        match self.lanes.is_empty() {
            true => 0.0,
            false => MARKS_HEIGHT + waits + self.heights[..row].iter().sum::<f64>(),
        }
    }

    fn height_of(&self, survival: &Survival, index: usize, end: Time, lang: Lang) -> f64 {
        let samples = &survival.workloads[index].samples;
        // A text is longest just before the next change, when its duration is.
        let ends = samples.iter().skip(1).map(|next| next.time).chain([end]);
        let changes = samples.iter().map(|sample| sample.position).zip(ends);
        let disruptions = survival.disruptions.iter().map(|next| (next.position, next.time));
        let verdicts = changes
            .chain(disruptions)
            .filter_map(|(position, now)| survival.verdict(index, position, now));
        // Only the last of many alike states is measured, because formatting them all would be slow.
        let (mut line_count, mut verdicts) = (1, verdicts.peekable());
        while let Some(verdict) = verdicts.next() {
            let key =
                |verdict: &Verdict<'_>| (verdict.severity, verdict.is_lasting, verdict.state.cause.id());
            if verdicts
                .peek()
                .is_none_or(|next| key(next) != key(&verdict) || next.state.cause != verdict.state.cause)
            {
                let text = self.text_of(verdict, lang);
                line_count = line_count.max(text.result.len() + text.cause.len());
            }
        }
        match self.is_stacked() {
            true => self.scaled(42.0 + TEXT_PITCH * line_count as f64) + self.bar_growth(),
            false => 4.0 + TEXT_PITCH * line_count.max(2) as f64,
        }
    }

    /// The font size of a lane's name and result.
    fn title_size(&self) -> f64 {
        if self.is_stacked() {
            self.scaled(SMALL_FONT_SIZE)
        } else {
            FONT_SIZE
        }
    }

    fn cause_size(&self) -> f64 {
        SMALL_FONT_SIZE.max(self.scaled(SMALL_FONT_SIZE) - 2.0)
    }

    fn text_of(&self, verdict: Verdict<'_>, lang: Lang) -> LaneText {
        if verdict.severity >= Severity::Lucky {
            return LaneText::default();
        }
        let (result, bold) = (verdict.result(lang), self.title_size() * BOLD_WIDTH_FACTOR);
        let width = if self.is_stacked() {
            self.area.width - 8.0
        } else {
            RESULT_WIDTH - 14.0
        };
        let name = self.name_of(verdict.index, &verdict.workload.name, lang);
        let room = width - 8.0 - if self.is_interactive() { MENU_WIDTH } else { 0.0 };
        let is_beside_name = self.is_stacked() && text_width(&name, bold) + text_width(&result, bold) <= room;
        let below_menu = if self.is_interactive() && !self.is_stacked() {
            MENU_WIDTH
        } else {
            0.0
        };
        LaneText {
            result: if is_beside_name {
                Vec::new()
            } else {
                wrap(&result, bold, width)
            },
            beside_name: is_beside_name.then_some(result),
            cause: wrap(&verdict.cause(lang), self.cause_size(), width + below_menu),
        }
    }

    /// The lines about the workloads without a lane, and about assumptions.
    fn footer(&self, survival: &Survival, position: usize, lang: Lang) -> Vec<(String, Ink)> {
        let verdicts = survival.verdicts(position, self.range[1]);
        let groups = [
            ("affected", Severity::Down..=Severity::Unready, BAD.0),
            ("lucky", Severity::Lucky..=Severity::Lucky, WARNING.0),
            ("other", Severity::Unaffected..=Severity::Unaffected, Ink::Heading),
        ];
        let groups = groups.into_iter().take(if self.is_leading() { 1 } else { 3 });
        let lists = groups.filter_map(|(group, severities, ink)| {
            let is_listed = |verdict: &Verdict<'_>| {
                severities.contains(&verdict.severity)
                    && !self.lanes.contains(&verdict.index)
                    && self.shared.iter().all(|pair| pair[1] != verdict.index)
            };
            let listed = Vec::from_iter(verdicts.iter().copied().filter(is_listed));
            (!listed.is_empty()).then(|| {
                (
                    tr!(
                        lang,
                        workloads_more,
                        group = group,
                        count = listed.len(),
                        names = Survival::names(&listed, 5, lang)
                    ),
                    ink,
                )
            })
        });
        let sentences = lists.chain(
            survival
                .assumptions(position, lang)
                .into_iter()
                .map(|note| (note, Ink::Heading)),
        );
        sentences
            .flat_map(|(text, ink)| {
                wrap(&text, SMALL_FONT_SIZE, self.area.width - 8.0)
                    .into_iter()
                    .map(move |line| (line, ink))
            })
            .collect()
    }

    pub(in crate::figure) fn draw(
        &self,
        drawing: &mut Drawing,
        (survival, actions): (&Survival, &[Arc<ActionTitle>]),
        (position, now): (usize, Time),
        lang: Lang,
    ) {
        let area = self.area;
        if area.height == 0.0 {
            return;
        }
        let names = self.lanes.iter().map(|&index| {
            text_width(
                &self.name_of(index, &survival.workloads[index].name, lang),
                FONT_SIZE * BOLD_WIDTH_FACTOR,
            )
        });
        let (left, right) = match self.is_stacked() {
            true => (4.0, 4.0),
            false => (
                names.fold(80.0, f64::max).min(0.2 * area.width).ceil() + 14.0,
                RESULT_WIDTH + if self.is_interactive() { 24.0 } else { 0.0 },
            ),
        };
        let bottom = area.y + self.top_of(survival, self.lanes.len());
        let is_over = survival
            .workloads
            .iter()
            .all(|workload| workload.past(position).len() == workload.samples.len());
        let canvas = Canvas {
            width: area.right() - right,
            track: Rect::new(
                area.x + left,
                area.y + MARKS_HEIGHT,
                area.width - left - right,
                bottom - area.y - MARKS_HEIGHT,
            ),
            range: self.range,
            position,
            now: if is_over {
                self.range[1]
            } else {
                now.max(self.start)
            },
            font_size: self.cause_size(),
            is_narrow: self.is_stacked(),
            lang,
        };
        let has_begun = survival.disruptions[0].position <= position;
        for (row, &index) in self.lanes.iter().enumerate() {
            let [top, next] = [row, row + 1].map(|row| area.y + self.top_of(survival, row));
            if let Some(verdict) = survival.verdict(index, position, now) {
                self.draw_lane(
                    drawing,
                    &canvas,
                    verdict,
                    Rect::new(area.x, top, area.width, next - top),
                );
            }
        }
        if !self.lanes.is_empty() {
            self.draw_heading(drawing, &canvas, (survival, actions), now);
        }
        if self.is_leading() && has_begun {
            canvas.draw_time_since(drawing, self.start);
        }
        let (bottom, mut lines) = (bottom + self.axis_height(), self.footer(survival, position, lang));
        lines.truncate(((area.bottom() - bottom) / LINE_HEIGHT) as usize);
        if has_begun && !lines.is_empty() {
            let label = Vec::from_iter(lines.iter().map(|line| line.0.as_str())).join(" ");
            let group = drawing
                .group("timeline:others", area.x, bottom + 2.0)
                .describe("", label);
            if self.is_interactive() {
                group.make_button("workloads");
            }
            group.rect(
                Rect::new(0.0, 0.0, area.width, LINE_HEIGHT * lines.len() as f64),
                6.0,
                None,
                None,
            );
            for (row, (line, ink)) in lines.iter().enumerate() {
                group.text(centred_line(
                    line,
                    4.0,
                    LINE_HEIGHT * (row as f64 + 0.5),
                    SMALL_FONT_SIZE,
                    *ink,
                ));
            }
        }
    }

    fn draw_lane(&self, drawing: &mut Drawing, canvas: &Canvas, verdict: Verdict<'_>, area: Rect) {
        let (lang, index, workload) = (canvas.lang, verdict.index, verdict.workload);
        let counts = |state: &WorkloadState| (state.working, state.wanted);
        let spells = workload
            .past(canvas.position)
            .chunk_by(|one, next| counts(&one.state) == counts(&next.state));
        let starts = Vec::from_iter(spells.map(|spell| &spell[0]));
        let (y, height) = if canvas.is_narrow {
            (area.y + self.scaled(20.0), self.scaled(18.0) + self.bar_growth())
        } else {
            (area.y + 3.0, 30.0)
        };
        let track = Rect::new(0.0, 0.0, canvas.track.width - 1.0, height);
        let states = starts.iter().map(|start| {
            (
                start.time,
                tr!(
                    lang,
                    workloads_count,
                    working = start.state.working,
                    wanted = start.state.wanted
                ),
            )
        });
        drawing
            .group(format!("timeline:track:{index}"), canvas.track.x, y)
            .describe("", canvas.describe_states(&workload.name, states))
            .rect(track, 5.0, Some(Ink::Sunk), None);
        for (bar, start) in starts.iter().enumerate() {
            let (end, (working, wanted)) = (starts.get(bar + 1).map(|next| next.time), counts(&start.state));
            let is_from_before = bar == 0 && start.time <= self.start;
            if let Some(rect) = canvas.span(
                if is_from_before { self.range[0] } else { start.time },
                end,
                y,
                height,
            ) {
                let labels = [
                    tr!(lang, workloads_count, working = working, wanted = wanted),
                    working.to_string(),
                ];
                canvas.draw_bar(
                    drawing,
                    &format!("workload:{index}:{bar}"),
                    (Some(colours_of(&start.state)), labels),
                    rect,
                    end.is_none(),
                );
            }
        }
        // One bar covers many states that are too short to be told apart.
        let brief_states = starts.chunk_by(|one, next| canvas.x(next.time) - canvas.x(one.time) < 6.0);
        for (bar, states) in brief_states.filter(|states| states.len() > 8).enumerate() {
            if let Some(rect) = canvas.span(states[0].time, states.last().map(|last| last.time), y, height) {
                let labels = [tr!(lang, workloads_changing); 2].map(str::to_owned);
                canvas.draw_bar(
                    drawing,
                    &format!("changes:{index}:{bar}"),
                    (Some(WARNING), labels),
                    rect,
                    false,
                );
            }
        }

        let group = drawing.group(format!("timeline:workload:{index}"), area.x, area.y);
        group.describe(verdict.subject(), verdict.sentence(lang));
        group.rect(area.at_origin(), 7.0, None, None);
        let mut right = area.width - 4.0;
        if self.is_interactive() {
            group.make_button(format!("workload:{index}"));
            let y = if canvas.is_narrow { 10.0 } else { 18.0 };
            for offset in [4.0, 9.0, 14.0] {
                draw_circle(
                    group,
                    Point::new(right - offset, y),
                    1.6,
                    Some(Ink::Heading),
                    None,
                );
            }
            right -= MENU_WIDTH;
        }
        let ink = if verdict.severity == Severity::Interrupted {
            BAD.0
        } else {
            colours_of(verdict.state).0
        };
        let (size, text) = (self.title_size(), self.text_of(verdict, lang));
        let bold = size * BOLD_WIDTH_FACTOR;
        let name_room = if canvas.is_narrow {
            right - 4.0
        } else {
            canvas.track.x - area.x - 10.0
        };
        // Only the workload's own name is shortened, and not the number of those that share its lane.
        let rest_width = text_width(&self.name_of(index, "", lang), bold);
        let name = self.name_of(index, &fit(&workload.name, bold, name_room - rest_width), lang);
        group.text(centred_line(&name, 4.0, self.scaled(10.0), size, Ink::Text).bold());
        if let Some(result) = &text.beside_name {
            group.text(
                centred_line(
                    result,
                    text_width(&name, bold) + 12.0,
                    self.scaled(10.0),
                    size,
                    ink,
                )
                .bold(),
            );
        }
        let (x, top) = if canvas.is_narrow {
            (4.0, self.scaled(47.0) + self.bar_growth())
        } else {
            let kind = fit(&workload.kind, SMALL_FONT_SIZE, name_room);
            group.text(centred_line(&kind, 4.0, 26.0, SMALL_FONT_SIZE, Ink::Heading));
            (canvas.track.right() - area.x + 12.0, 10.0)
        };
        for (row, line) in text.result.iter().chain(&text.cause).enumerate() {
            let y = top + self.scaled(TEXT_PITCH) * row as f64;
            group.text(match row < text.result.len() {
                true => centred_line(line, x, y, size, ink).bold(),
                false => centred_line(line, x, y, self.cause_size(), Ink::Heading),
            });
        }
    }
}

/// The affected workloads that get lanes, and [`WorkloadLanes::shared`]. Lanes are shared only if there are many. The
/// worst of the equal results stands for all.
fn share_lanes<'v, 's>(verdicts: &'v [Verdict<'s>]) -> (Vec<&'v Verdict<'s>>, Vec<[usize; 2]>) {
    let affected = verdicts
        .iter()
        .filter(|verdict| verdict.severity < Severity::Lucky);
    let result = |verdict: &Verdict<'s>| {
        let state = verdict.state;
        let counts = state.is_short().then_some((state.working, state.wanted));
        let outage = (verdict.severity == Severity::Interrupted).then(|| round_wait(verdict.down_for()));
        // The name in such a cause says what is missing, and so tells results apart.
        let missing = matches!(state.cause, Cause::Pending(..)).then_some(&state.cause);
        (
            verdict.severity,
            &verdict.workload.kind,
            state.cause.id(),
            missing,
            counts,
            outage,
        )
    };
    let (are_many, mut distinct, mut shared) = (
        affected.clone().count() > MAX_LANES,
        Vec::<&Verdict<'_>>::new(),
        Vec::new(),
    );
    for verdict in affected {
        match distinct
            .iter()
            .find(|first| are_many && result(first) == result(verdict))
        {
            Some(first) => shared.push([first.index, verdict.index]),
            None => distinct.push(verdict),
        }
    }
    (distinct, shared)
}

fn colours_of(state: &WorkloadState) -> Colours {
    match state.working {
        _ if !state.is_short() => GOOD,
        0 => BAD,
        _ => WARNING,
    }
}

impl Canvas {
    /// The bar from `start` to `end`, or to the present. `None` if it is over, and too short to be seen.
    pub(super) fn span(&self, start: Time, end: Option<Time>, y: f64, height: f64) -> Option<Rect> {
        let width = self.x(end.unwrap_or(self.now)) - self.x(start);
        (end.is_none() || width >= 2.0).then(|| Rect::new(self.x(start), y, (width - 1.0).max(2.0), height))
    }
}
