//! The layout of the garbage collector: a band below the graph, a column beside it, or compact rows.

use super::{LoopLayout, SHORT_STAGE_HEIGHT};
use crate::figure::Viewport;
use crate::figure::deletion::activity::Lane;
use crate::figure::deletion::state::State;
use crate::picture::{Point, Rect};

/// The minimum width at which a viewport with a fixed height shows the collector beside the graph.
const MIN_WIDTH_FOR_COLUMN: f64 = 700.0;
/// The width of the collector's rows beside the graph, in a stage that is too short for the column.
const SHORT_PANEL_WIDTH: f64 = 290.0;
/// The smallest viewport in which the collector is a band, unless it is drawn alone.
const MIN_SIZE_FOR_BAND: (f64, f64) = (780.0, 440.0);
/// The height of a queue item that has its reason on a second line.
const CARD_HEIGHT: f64 = 36.0;
/// Monospaced characters are this wide, relative to the font size.
const MONO_WIDTH: f64 = 0.61;

/// Which parts of the garbage collector are drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(in crate::figure::deletion) struct CollectorParts {
    /// Whether each queue and the absent-owner cache is drawn, indexed by [`Lane`].
    pub lanes: [bool; 4],
    /// Whether the collector fills the viewport, without a graph.
    pub collector_only: bool,
    /// Whether the collector is drawn as a control loop, with its own graph.
    pub is_loop: bool,
    /// Whether one line stands for the collector, whose lanes are then hidden.
    pub is_folded: bool,
}

impl CollectorParts {
    pub(in crate::figure::deletion) const ALL: Self = CollectorParts {
        lanes: [true; 4],
        collector_only: false,
        is_loop: false,
        is_folded: false,
    };

    pub(in crate::figure::deletion) const FOLDED: Self = CollectorParts {
        lanes: [false; 4],
        is_folded: true,
        ..Self::ALL
    };

    pub(in crate::figure::deletion) fn shows_queues(self) -> bool {
        self.lanes[Lane::GraphChanges as usize]
    }

    /// Removes the queue items and graph builder activity of the hidden parts from `state`.
    pub(in crate::figure::deletion) fn clear_hidden_parts(self, state: &mut State) {
        for (items, _) in state
            .queues
            .iter_mut()
            .zip(self.lanes)
            .filter(|(_, is_shown)| !is_shown)
        {
            items.clear();
        }
        if !self.shows_queues() && state.activity.graph_change.take().is_some() {
            state.activity.highlighted_entities.clear();
        }
    }

    pub(super) fn visible_lanes(self, lanes: &[Lane]) -> Vec<Lane> {
        lanes
            .iter()
            .copied()
            .filter(|&lane| self.lanes[lane as usize])
            .collect()
    }
}

/// The position of a queue or of the absent-owner cache.
#[derive(Clone, Copy, Debug)]
pub(in crate::figure::deletion) struct LaneLayout {
    pub lane: Lane,
    /// The left end of the baseline on which the lane's name is drawn.
    pub name_position: Point,
    pub rect: Rect,
}

/// Apart from `panel`, all coordinates are relative to the panel.
#[derive(Clone, Debug, Default)]
pub(in crate::figure::deletion) struct CollectorLayout {
    pub parts: CollectorParts,
    pub panel: Rect,
    pub is_column: bool,
    pub is_band: bool,
    /// Whether the items of `attemptToDelete` and `attemptToOrphan` have their reasons on a second line.
    pub(super) has_cards: bool,
    /// The share by which those items and the names of their queues are larger than usual.
    pub card_growth: f64,
    pub is_below_graph: bool,
    pub font_size: f64,
    pub item_height: f64,
    /// The height of a line of text in the worker's box.
    pub line_height: f64,
    /// The position of the title, if it fits.
    pub title_position: Option<Point>,
    pub lane_layouts: Vec<LaneLayout>,
    /// The graph builder's place, between `graphChanges` and the other queues. The rows omit it.
    pub graph_builder: Option<Rect>,
    pub worker: Option<Rect>,
    pub control_loop: Option<LoopLayout>,
}

impl CollectorLayout {
    /// Returns the area that remains for the graph, and the layout of the collector.
    pub(super) fn split_area(
        content: Rect,
        parts: CollectorParts,
        viewport: Viewport,
        prefers_band: bool,
    ) -> (Rect, Self) {
        let (has_height, mut area) = (viewport.height.is_some(), content);
        let mut layout = CollectorLayout {
            parts,
            font_size: if has_height { 13.0 } else { 12.0 },
            ..CollectorLayout::default()
        };
        if parts.is_folded {
            (layout.panel, layout.is_below_graph) = (
                Rect {
                    height: 30.0,
                    ..content
                },
                true,
            );
            area.height = (area.height - layout.panel.height - 6.0).max(0.0);
        }
        if !parts.lanes.contains(&true) {
            return (area, layout);
        }
        let is_wide = if has_height {
            viewport.width >= MIN_WIDTH_FOR_COLUMN
        } else {
            !viewport.is_narrow()
        };
        let is_short =
            viewport.interactive && viewport.height.is_some_and(|height| height < SHORT_STAGE_HEIGHT);
        let has_room_for_band = viewport.width >= MIN_SIZE_FOR_BAND.0
            && (parts.collector_only || viewport.height >= Some(MIN_SIZE_FOR_BAND.1));
        layout.has_cards = viewport.interactive && content.height >= 420.0;
        if prefers_band && viewport.interactive && has_room_for_band {
            layout.place_band(content);
            area.height = (area.height - layout.panel.height - 6.0).max(0.0);
        } else if parts.collector_only && content.height >= 330.0 {
            layout.place_column(content);
        } else if is_short && viewport.width >= 2.0 * SHORT_PANEL_WIDTH && !parts.collector_only {
            let width = (0.35 * viewport.width).clamp(SHORT_PANEL_WIDTH, 400.0).floor();
            area.width -= width + 6.0;
            let x = content.right() - width;
            layout.place_rows(Rect { x, width, ..content }, 3.0);
            layout.panel.y += ((content.height - layout.panel.height) / 2.0).max(0.0).floor();
        } else if is_wide && parts.shows_queues() && !parts.collector_only {
            let width = (0.3 * viewport.width)
                .clamp(if has_height { 310.0 } else { 262.0 }, 400.0)
                .floor();
            area.width -= width + if has_height { 20.0 } else { 10.0 };
            layout.place_column(Rect {
                x: content.right() - width,
                width,
                ..content
            });
        } else {
            layout.place_rows(content, if content.height > 0.0 { 7.0 } else { 4.0 });
            layout.is_below_graph = true;
            area.height = (area.height - layout.panel.height - 6.0).max(0.0);
        }
        (area, layout)
    }

    /// Moves the panel below the graph, unless it is beside it. Call this once the graph's height is known.
    pub(super) fn move_below(&mut self, graph: Rect) {
        if self.is_below_graph {
            self.panel.y = graph.bottom() + 6.0;
        }
    }

    /// The height of an item in a lane.
    pub(in crate::figure::deletion) fn item_height_in(&self, lane: Lane) -> f64 {
        match lane {
            Lane::AttemptToDelete | Lane::AttemptToOrphan if self.has_cards => {
                (CARD_HEIGHT * (1.0 + self.card_growth)).round()
            }
            _ => self.item_height,
        }
    }

    /// The font size of the names on cards.
    pub(in crate::figure::deletion) fn card_font_size(&self) -> f64 {
        (self.font_size * (1.0 + self.card_growth)).round()
    }

    /// Three columns in the order of the work: the graph builder, the two queues, and the worker with its cache.
    fn place_band(&mut self, content: Rect) {
        let (padding, gap, left_width) = (12.0, 22.0, 166.0);
        let right_width = (0.3 * content.width).floor();
        let (x, right) = (padding + left_width + gap, content.width - padding - right_width);
        let lane_rects = [
            Rect::new(padding, 52.0, left_width, 72.0),
            Rect::new(x, 26.0, right - gap - x, 2.0 * CARD_HEIGHT + 11.0),
            Rect::new(x, 132.0, right - gap - x, CARD_HEIGHT + 8.0),
            Rect::new(right, 26.0, right_width, 25.0),
        ];
        let lanes = Lane::ALL
            .into_iter()
            .zip(lane_rects)
            .map(|(lane, rect)| LaneLayout {
                lane,
                name_position: Point::new(rect.x, rect.y - 6.0),
                rect,
            });
        *self = CollectorLayout {
            panel: Rect {
                height: 186.0,
                ..content
            },
            is_band: true,
            is_below_graph: true,
            has_cards: true,
            item_height: 19.0,
            line_height: 18.0,
            title_position: Some(Point::new(padding, 24.0)),
            lane_layouts: lanes.collect(),
            graph_builder: Some(Rect::new(padding, 151.0, left_width, 25.0)),
            worker: Some(Rect::new(right, 56.0, right_width, 120.0)),
            ..self.clone()
        };
    }

    fn place_rows(&mut self, content: Rect, padding: f64) {
        self.has_cards = false;
        let is_spacious = content.height >= 560.0 || self.parts.collector_only;
        (self.item_height, self.line_height) = (self.font_size + 6.0, self.font_size + 5.0);
        let (width, indent) = (
            content.width - 2.0 * padding,
            (16.0 * MONO_WIDTH * self.font_size + 4.0).ceil(),
        );
        let mut y = padding;
        for lane in Lane::ALL {
            if lane == Lane::AbsentOwnerCache && self.parts.shows_queues() {
                let line_count = if is_spacious { 4.0 } else { 2.0 };
                let worker = Rect::new(
                    padding,
                    y,
                    width,
                    self.item_height + 6.0 + line_count * self.line_height,
                );
                y = worker.bottom() + 2.0;
                self.worker = Some(worker);
            }
            if self.parts.lanes[lane as usize] {
                let rect = Rect::new(padding + indent, y, width - indent, self.item_height + 4.0);
                let name_position = Point::new(padding, rect.centre().y + 4.0);
                self.lane_layouts.push(LaneLayout {
                    lane,
                    name_position,
                    rect,
                });
                y = rect.bottom() + 2.0;
            }
        }
        self.panel = Rect {
            height: y - 2.0 + padding,
            ..content
        };
    }

    /// Uses the widest spacing that fits.
    fn place_column(&mut self, area: Rect) {
        // A height of 0 means that the height is unlimited, so skip the tightest spacings.
        let min_spacing_tenths = if area.height > 0.0 { 0 } else { 3 };
        for spacing_tenths in (min_spacing_tenths..=10).rev() {
            self.place_column_with_spacing(area, f64::from(spacing_tenths) / 10.0);
            if self.panel.height <= area.height {
                break;
            }
        }
        self.panel.y += ((area.height - self.panel.height) / 2.0).max(0.0).floor();
    }

    /// `spacing` is 0 for the most compact column, and 1 for the most spacious.
    fn place_column_with_spacing(&mut self, area: Rect, spacing: f64) {
        let interpolate = |compact: f64, spacious: f64| (compact + (spacious - compact) * spacing).round();
        let (padding, name_height) = (interpolate(7.0, 18.0), self.font_size + interpolate(5.0, 10.0));
        (self.item_height, self.line_height) = (
            self.font_size + interpolate(6.0, 14.0),
            self.font_size + interpolate(5.0, 16.0),
        );
        let width = area.width - 2.0 * padding;
        let (parts, item_height) = (self.parts, self.item_height);
        let (mut lane_layouts, heights) = (Vec::new(), Lane::ALL.map(|lane| self.item_height_in(lane)));
        let mut add_lanes = |lanes: &[Lane], top: f64, item_rows: f64| {
            let item_height = heights[lanes[0] as usize];
            let lanes = parts.visible_lanes(lanes);
            let height = item_rows * (item_height + 3.0) + interpolate(3.0, 9.0);
            let orphan_queue_width = (0.42 * width).max(15.0 * MONO_WIDTH * self.font_size).ceil();
            for &lane in &lanes {
                let (x, width) = match lane {
                    Lane::AttemptToDelete if lanes.len() > 1 => (padding, width - orphan_queue_width - 8.0),
                    Lane::AttemptToOrphan if lanes.len() > 1 => {
                        (padding + width - orphan_queue_width, orphan_queue_width)
                    }
                    _ => (padding, width),
                };
                lane_layouts.push(LaneLayout {
                    lane,
                    name_position: Point::new(x, top + name_height - 6.0),
                    rect: Rect::new(x, top + name_height, width, height),
                });
            }
            if lanes.is_empty() {
                top
            } else {
                top + name_height + height
            }
        };
        let mut y = padding + self.font_size;
        self.title_position = Some(Point::new(padding, y - 1.0));
        y = add_lanes(&[Lane::GraphChanges], y + interpolate(2.0, 10.0), 1.0);
        let builder = Rect::new(padding, y, width, item_height + interpolate(4.0, 12.0));
        y = if self.has_cards {
            let y = add_lanes(&[Lane::AttemptToDelete], builder.bottom() - 2.0, 2.0);
            add_lanes(&[Lane::AttemptToOrphan], y, 1.0)
        } else {
            add_lanes(
                &[Lane::AttemptToDelete, Lane::AttemptToOrphan],
                builder.bottom() - 2.0,
                2.0,
            )
        };
        let height = item_height + interpolate(8.0, 20.0) + 4.0 * self.line_height;
        let worker = Rect::new(padding, y + interpolate(14.0, 34.0), width, height);
        y = add_lanes(
            &[Lane::AbsentOwnerCache],
            worker.bottom() + interpolate(0.0, 8.0),
            1.0,
        );
        (self.lane_layouts, self.graph_builder, self.worker, self.is_column) =
            (lane_layouts, Some(builder), Some(worker), true);
        self.panel = Rect {
            height: y + padding,
            ..area
        };
    }
}
