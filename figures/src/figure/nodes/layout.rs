//! Places the zones in a viewport. The layout depends on the whole run, so nothing shifts while it plays.

use super::budgets::BudgetRows;
use super::legend::Legend;
use super::scene::{node_states_in_run, omits_heartbeats};
use super::tile_layout::{Detail, TileLayout, names_workloads};
use super::{Appearance, Viewport, header, limiter, panel, pods};
use crate::figure::timeline::{LaneRole, WorkloadLanes};
use crate::picture::{Point, Rect, Size};
use kubeloupe_engine::lenses::nodes::NodeHistory;
use kubeloupe_formats::text::Lang;

/// The maximum number of nodes that get a box (a tile) each: in one zone, and in all zones together. With more nodes,
/// a zone shows a count for each state.
const MAX_TILES: (usize, usize) = (100, 400);
/// The minimum height of the row that counts the nodes in one state.
pub(super) const COUNT_ROW_HEIGHT: f64 = 24.0;
/// The space above each part below the zones.
const PART_GAP: f64 = 6.0;
const STRIP_HEIGHT: f64 = 24.0;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Density {
    /// For stacked zones that would not fit otherwise.
    Tight,
    Compact,
    /// Zones have space for labels, and for a sentence that explains their eviction rate.
    Spacious,
    /// The only zone that is not reduced to a line. It has no frame, and shows the nodes on both sides of its gate.
    CloseUp,
}

pub(super) struct Layout {
    pub width: f64,
    pub height: f64,
    /// The smallest font size.
    pub font_size: f64,
    pub is_interactive: bool,
    /// Whether the viewport has no fixed height, as in a static figure.
    pub is_figure: bool,
    /// Whether each zone has its threshold, taint queue and rate limiter. Beside the lanes of a figure, only a zone in
    /// which a node fails has them.
    pub has_gate: Vec<bool>,
    /// Whether the nodes are drawn in zones. A single zone is left out if it has nothing to say.
    pub has_zones: bool,
    /// Whether a zone's button is on its second line, which leaves the first to its name and state.
    pub has_button_below: bool,
    pub density: Density,
    pub margin: f64,
    /// The space between a zone's border and its content.
    pub padding: f64,
    /// The size of the largest zone.
    pub zone_size: Size,
    /// How much lower than that each zone is. Zones that stand side by side have the same height.
    pub unused_heights: Vec<f64>,
    /// The area of a zone's nodes, relative to the zone.
    pub body: Rect,
    /// `None` if there are too many nodes to draw, so that each zone shows a count for each state.
    pub tiles: Option<TileLayout>,
    /// For each zone, whether it is only a line below the others.
    pub is_strip: Vec<bool>,
    pub legend: Legend,
    /// The row of the Pods that have no node. Like the following parts, it has no height if the run does not need it.
    pub unscheduled: Rect,
    /// Whether that row replaces the legend while it has Pods, which is only for an instant.
    pub is_unscheduled_on_legend: bool,
    pub budgets: BudgetRows,
    pub panel: Rect,
    pub lanes: WorkloadLanes,
    /// The `y` of the first row of zones.
    top: f64,
    gap: f64,
    /// The room that a stacked zone without a gate saves above its nodes.
    threshold_height: f64,
    columns: usize,
}

impl Layout {
    pub(super) fn new(
        history: &NodeHistory,
        viewport: Viewport,
        lang: Lang,
        has_limiter: bool,
        appearance: &Appearance,
    ) -> Self {
        let can_fail_zones = viewport.interactive && history.zones.len() > 1;
        let has_limiter = has_limiter && (can_fail_zones || !omits_heartbeats(history));
        // Try the levels of detail from high to low, each with its own legend. Less detail needs a longer legend, which
        // leaves less space for the tiles.
        let has_enough_detail = |&(detail, ref layout): &(Detail, Layout)| {
            layout.tiles.as_ref().is_none_or(|tiles| tiles.detail >= detail)
        };
        let layouts = [Detail::Labelled, Detail::Card].into_iter();
        layouts
            .map(|detail| {
                (
                    detail,
                    Layout::with_legend(history, viewport, lang, detail, has_limiter, appearance),
                )
            })
            .find(has_enough_detail)
            .map_or_else(
                || Layout::with_legend(history, viewport, lang, Detail::Small, has_limiter, appearance),
                |found| found.1,
            )
    }

    /// The top left corner of a zone.
    pub(super) fn origin(&self, zone: usize) -> Point {
        let is_strip = self.is_strip[zone];
        let place = self.is_strip[..zone]
            .iter()
            .filter(|&&other| other == is_strip)
            .count();
        if is_strip {
            let later_count = self.is_strip[zone..].iter().filter(|&&other| other).count();
            return Point::new(
                self.margin,
                self.legend.origin.y - later_count as f64 * STRIP_HEIGHT,
            );
        }
        Point::new(
            self.margin + (place % self.columns) as f64 * (self.zone_size.width + self.gap),
            self.top + (place / self.columns) as f64 * (self.zone_size.height + self.gap)
                - self.unused_heights[..zone].iter().sum::<f64>(),
        )
    }

    /// The `y` of a zone's nodes, relative to the zone.
    pub(super) fn body_top(&self, zone: usize) -> f64 {
        self.body.y
            - if self.has_gate[zone] {
                0.0
            } else {
                self.threshold_height
            }
    }

    pub(super) fn is_spacious(&self) -> bool {
        self.density == Density::Spacious
    }

    pub(super) fn is_close_up(&self) -> bool {
        self.density == Density::CloseUp
    }

    /// Whether the clock shares the line of the last zone, because nothing else needs a row above the zones.
    pub(super) fn has_clock_below(&self) -> bool {
        self.top == 0.0
    }

    /// The width of a zone's content.
    pub(super) fn inner_width(&self) -> f64 {
        self.body.width
    }

    fn with_legend(
        history: &NodeHistory,
        viewport: Viewport,
        lang: Lang,
        detail: Detail,
        has_limiter: bool,
        appearance: &Appearance,
    ) -> Self {
        let (width, is_interactive, roster) = (viewport.width, viewport.interactive, &history.roster);
        // In a lesson about a few Pods, the budgets and the panel take the room that the nodes do not need.
        let is_enlarged = !is_interactive
            && !has_limiter
            && history.is_about_single_pods()
            && width >= 820.0
            && viewport.height >= Some(480.0);
        let is_large = is_enlarged
            || !is_interactive
                && width >= 680.0
                && roster
                    .zones
                    .iter()
                    .filter(|zone| appearance.hides_part(zone.name(lang)))
                    .count()
                    == roster.zones.len().max(2) - 1;
        let font_size = if is_large {
            15.0
        } else if viewport.height.is_some() {
            13.0
        } else {
            12.0
        };
        let (margin, gap, min_width) = match (is_interactive, viewport.is_narrow()) {
            (true, false) => (20.0, 16.0, 250.0),
            (true, true) => (12.0, 8.0, 290.0),
            (false, _) => (1.0, 8.0, if viewport.height.is_some() { 260.0 } else { 200.0 }),
        };
        let role = match is_interactive {
            true => LaneRole::Interactive,
            false if appearance.hides_part(Appearance::RATE_LIMITER) => LaneRole::Leading,
            false => LaneRole::Supporting,
        };
        let mut lanes = match appearance.hides_part(Appearance::WORKLOADS) {
            true => WorkloadLanes::default(),
            false => WorkloadLanes::new(
                &history.survival,
                history.end(),
                Rect::new(margin, 0.0, width - 2.0 * margin, 0.0),
                role,
                lang,
            ),
        };
        // Small zones stay side by side, so that a phone shows them together with the lanes.
        let has_small_zones =
            names_workloads(history) && roster.zones.iter().all(|zone| zone.nodes.len() <= 2);
        let lanes_lead = lanes.is_leading() && has_small_zones;
        let min_width = if lanes_lead { 90.0 } else { min_width };
        let mut is_strip = Vec::from_iter(
            roster
                .zones
                .iter()
                .map(|zone| appearance.hides_part(zone.name(lang))),
        );
        if !is_strip.contains(&false) {
            is_strip.fill(false);
        }
        let strip_count = is_strip.iter().filter(|&&is_strip| is_strip).count();
        // On a phone, such a zone is not stretched, so that its gate stays in view.
        let viewport = Viewport {
            height: viewport
                .height
                .filter(|&height| strip_count == 0 || !viewport.is_narrow() || height < 300.0),
            ..viewport
        };
        let strips_height = strip_count as f64 * STRIP_HEIGHT;
        let (zone_count, inner_width) = ((roster.zones.len() - strip_count).max(1), width - 2.0 * margin);
        let rows = zone_count.div_ceil((((inner_width + gap) / (min_width + gap)) as usize).max(1));
        let columns = zone_count.div_ceil(rows);
        let zone_width = ((inner_width + gap) / columns as f64 - gap).floor();

        let zone_sizes = Vec::from_iter((0..roster.zones.len()).map(|zone| history.members(zone).len()));
        let max_zone_nodes = zone_sizes.iter().copied().max().unwrap_or(1);
        let has_tiles = max_zone_nodes <= MAX_TILES.0 && roster.nodes.len() <= MAX_TILES.1;
        let detail = if has_tiles && !appearance.hides_part(Appearance::LEGEND) && !names_workloads(history) {
            detail
        } else {
            Detail::Labelled
        };
        let build_legend = |(has_leases, has_pods)| {
            Legend::new(
                history,
                lang,
                detail,
                (has_leases, has_pods),
                font_size,
                inner_width,
            )
        };
        let stands_alone = strip_count > 0 && zone_count == 1 && max_zone_nodes <= 10;
        let is_close_up = stands_alone && has_limiter;
        let mut top =
            match is_close_up && !history.has_stale_cache() && pods::unscheduled_height(history) == 0.0 {
                true => 0.0,
                false => header::height(history, is_interactive, inner_width),
            };
        let bottom = if is_interactive { 6.0 } else { 1.0 };
        let has_zones =
            has_limiter || is_interactive || roster.zones.len() > 1 || !history.is_about_single_pods();
        let has_button_below = is_interactive && has_limiter && zone_width < 360.0;
        let has_drain = history
            .evictions
            .iter()
            .any(|(_, sample)| !sample.drains.is_empty());
        let mut budgets = match appearance.omits_idle_budgets && !has_drain {
            true => BudgetRows::default(),
            false => BudgetRows::new(history, margin, inner_width, is_enlarged),
        };
        let [mut unscheduled, mut panel] = [
            pods::unscheduled_height(history),
            panel::height(history, inner_width),
        ]
        .map(|height| Rect::new(margin, 0.0, inner_width, height));
        // Beside the clock, the Pods without a node need no row of their own.
        let is_beside_clock = !is_interactive && !history.has_stale_cache();
        if is_beside_clock {
            unscheduled = Rect::new(margin, 0.0, inner_width - 100.0, top - 2.0);
        }
        lanes.area.y = top;
        let mut has_gate = Vec::from_iter(
            history
                .zones
                .iter()
                .map(|zone| zone.iter().any(|(_, sample)| sample.counts.unhealthy > 0)),
        );
        if !has_limiter
            || is_interactive
            || strip_count > 0
            || lanes.area.height == 0.0
            || !has_gate.contains(&true)
        {
            has_gate.fill(has_limiter);
        }
        // Stacked zones would push the answer off the screen.
        let are_lanes_first = rows > 1 && lanes.area.height > 0.0;
        if are_lanes_first {
            top += lanes.area.height + PART_GAP;
        }
        let is_beside_marks = !is_beside_clock && lanes.free_corner().is_some();
        let is_unscheduled_on_legend = is_interactive
            && !is_beside_marks
            && build_legend((true, true)).height > 0.0
            && history
                .pods
                .iter()
                .all(|pod| !pod.waits_for_node || pod.is_elsewhere);
        let needs_room = is_interactive && lanes.area.height > 0.0;
        let lower_parts = Vec::from_iter(
            [
                (!is_beside_clock && !is_beside_marks && !is_unscheduled_on_legend)
                    .then_some(&mut unscheduled),
                (!are_lanes_first).then_some(&mut lanes.area),
                Some(&mut budgets.area),
                Some(&mut panel),
            ]
            .into_iter()
            .flatten()
            .filter(|part| part.height > 0.0),
        );
        let lower_height: f64 = lower_parts.iter().map(|part| PART_GAP + part.height).sum();
        let available_height = viewport.height.map_or(0.0, |height| {
            height - top - build_legend((true, true)).height - strips_height - lower_height - bottom
        });
        let zone_max_height = ((available_height + gap) / rows as f64 - gap).floor();
        let zone_max_height = zone_max_height.min(if lanes_lead { 190.0 } else { f64::INFINITY });

        let arrange = |density: Density| {
            let (padding, header_height) = match density {
                _ if !has_zones => (0.0, 0.0),
                Density::Spacious => (14.0, if has_limiter { 88.0 } else { 48.0 }),
                _ if !has_limiter => (8.0, 36.0),
                _ if has_button_below => (8.0, 70.0),
                Density::CloseUp => (0.0, 52.0),
                Density::Tight => (8.0, 47.0),
                Density::Compact => (8.0, 54.0),
            };
            let footer_height = if has_limiter {
                limiter::height(density, zone_width)
            } else {
                padding
            };
            let body_width = zone_width - 2.0 * padding;
            let min_tile_size = TileLayout::min_size(
                history,
                max_zone_nodes,
                body_width,
                viewport.height.is_none(),
                density,
            );
            // A zone that stands alone takes the room of the others.
            let min_tile_size = match stands_alone && viewport.height.is_none() {
                true => (
                    min_tile_size.0.max(body_width / 5.0 - 6.0),
                    min_tile_size.1.max((body_width / 6.6).floor().clamp(60.0, 98.0)),
                ),
                false => min_tile_size,
            };
            let required_height = match has_tiles {
                true => TileLayout::min_height(max_zone_nodes, body_width, min_tile_size),
                false => node_states_in_run(history).count() as f64 * COUNT_ROW_HEIGHT,
            };
            let body = Rect::new(
                padding,
                header_height,
                body_width,
                required_height.max(zone_max_height - header_height - footer_height),
            );
            (body, min_tile_size, header_height + body.height + footer_height)
        };
        let fits = |density| arrange(density).2 <= zone_max_height;
        let density = if is_close_up {
            Density::CloseUp
        } else if zone_width >= 290.0
            && !needs_room
            && zone_max_height >= 410.0
            && !omits_heartbeats(history)
            && fits(Density::Spacious)
        {
            Density::Spacious
        } else if (needs_room || columns == 1 && (rows >= 3 || lower_height > 0.0)) && !fits(Density::Compact)
        {
            Density::Tight
        } else {
            Density::Compact
        };
        let (body, min_tile_size, zone_height) = arrange(density);

        let tiles =
            has_tiles.then(|| TileLayout::new(history, max_zone_nodes, body, min_tile_size, font_size));
        let stacked_tiles = tiles.as_ref().filter(|_| columns == 1);
        let threshold_height = if has_limiter && stacked_tiles.is_some() {
            18.0
        } else {
            0.0
        };
        let unused_heights = Vec::from_iter(zone_sizes.iter().enumerate().map(|(zone, size)| {
            stacked_tiles.filter(|_| !is_strip[zone]).map_or(0.0, |tiles| {
                let gate_height = if has_gate[zone] {
                    0.0
                } else {
                    zone_height - body.bottom() - body.x + threshold_height
                };
                tiles.origin(max_zone_nodes - 1).y - tiles.origin(size - 1).y + gate_height
            })
        }));
        let zones_bottom = top + strips_height + rows as f64 * (zone_height + gap)
            - gap
            - unused_heights.iter().sum::<f64>();
        let legend_contents = tiles
            .as_ref()
            .map(|tiles| (!tiles.lease_bars.is_empty(), tiles.pods.is_some()));
        let mut legend = build_legend(legend_contents.unwrap_or_default());
        legend.origin = Point::new(margin + 2.0, zones_bottom);
        let legend_area = Rect::new(margin, zones_bottom + 2.0, inner_width, legend.height.min(30.0));
        let mut y = zones_bottom + legend.height;
        for part in lower_parts {
            part.y = y + PART_GAP;
            y = part.bottom();
        }
        Layout {
            width,
            height: (y + bottom).max(viewport.height.unwrap_or(0.0)),
            font_size,
            is_interactive,
            is_figure: viewport.height.is_none(),
            has_gate,
            threshold_height,
            has_zones,
            has_button_below,
            is_unscheduled_on_legend,
            unscheduled: lanes
                .free_corner()
                .filter(|_| is_beside_marks)
                .or(is_unscheduled_on_legend.then_some(legend_area))
                .unwrap_or(unscheduled),
            budgets,
            panel,
            lanes,
            density,
            margin,
            padding: body.x,
            zone_size: Size {
                width: zone_width,
                height: zone_height,
            },
            body,
            tiles,
            is_strip,
            legend,
            unused_heights,
            top,
            gap,
            columns,
        }
    }
}
