//! The size of each node's box, its *tile*, and what fits in one.

use super::layout::Density;
use super::scene::omits_heartbeats;
use crate::picture::symbols::BOLD_WIDTH_FACTOR;
use crate::picture::{Point, Rect, Size, fit, text_width};
use kubeloupe_engine::lenses::nodes::{NodeHistory, NodeStateFlags, RosterNode};

/// The most Pods that are animated individually. With more, the Pods of a node share one group of the drawing.
const MAX_POD_GROUPS: usize = 240;
/// The minimum height of a tile that shows its Lease.
const MIN_LEASE_HEIGHT: f64 = 22.0;
/// Pods are not drawn if the initial Pods would need a smaller radius than this to fit in their tiles.
const MIN_POD_RADIUS: f64 = 3.0;
/// The minimum width and height of a Pod with its name and state.
const LABELLED_POD_SIZE: (f64, f64) = (76.0, 60.0);
/// The minimum width and height of a Pod that has its name and state beside it.
const LISTED_POD_SIZE: (f64, f64) = (150.0, 33.0);
/// A list of Pods can be as narrow as this if it has one column.
const MIN_LIST_WIDTH: f64 = 92.0;
const MAX_LIST_ROWS: usize = 8;
/// The minimum width and height of a Pod that has only its workload's name beside it.
const NAMED_POD_SIZE: (f64, f64) = (60.0, 16.0);
/// Pods have those names if a zone has at most this many nodes, and a node at most this many Pods.
const MAX_NAMED: (usize, usize) = (6, 12);

/// Where a Pod has its name and state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PodLabels {
    None,
    Below,
    Beside,
    /// Only the name of its workload stands beside it.
    Workload,
}

/// How much a tile shows, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Detail {
    /// A symbol shows the node's state.
    Small,
    /// Text shows the node's state.
    Card,
    /// Leases and Pods have labels too.
    Labelled,
}

/// All coordinates are relative to a tile.
pub(super) struct TileLayout {
    pub detail: Detail,
    pub size: Size,
    pub padding: f64,
    /// The font size and baseline of the node's name.
    pub title: (f64, f64),
    /// The font size of other text.
    pub font_size: f64,
    /// For each node, as much of its name as fits. It can be empty.
    pub labels: Vec<String>,
    /// Whether the node's state fits beside its name.
    pub has_state_beside_name: bool,
    /// The bars of the Lease and its cached copy, if they are drawn.
    pub lease_bars: Vec<Rect>,
    pub pods: Option<PodGrid>,
    /// The top of the node's own pinned fields.
    pub pins_top: f64,
    columns: usize,
    gap: f64,
}

pub(super) struct PodGrid {
    pub radius: f64,
    pub labels: PodLabels,
    /// The space of one Pod.
    pub cell: Size,
    /// Whether each Pod has its own group in the drawing, so that it can move.
    pub has_group_per_pod: bool,
    first_centre: Point,
    columns: usize,
}

/// The number of bars in a tile: one for the Lease and, if the Lease cache ever stalls, one for the cached copy.
fn lease_bar_count(history: &NodeHistory) -> usize {
    // The lane of waits shows how long a plain outage goes unnoticed.
    let mut states = history.nodes.iter().flat_map(|node| node.iter());
    let has_lane_instead = names_workloads(history)
        && !history.has_stale_cache()
        && states.all(|(_, node)| !node.is_faulty() || node.has(NodeStateFlags::SILENT));
    match has_lane_instead || history.lease_renewals.is_empty() || omits_heartbeats(history) {
        true => 0,
        false => 1 + usize::from(history.has_stale_cache()),
    }
}

fn max_pods_per_node(history: &NodeHistory) -> usize {
    let slots = history.pods.iter().filter_map(|pod| pod.node_and_slot);
    slots.map(|slot| slot.1 + 1).max().unwrap_or(0)
}

/// Whether the cluster is so small that each Pod can have its whole name and its state.
fn has_room_for_labels(history: &NodeHistory) -> bool {
    history.roster.nodes.len() <= 4 && max_pods_per_node(history) <= 6
}

/// Whether each node can list its Pods, with pinned fields below their names.
pub(super) fn has_room_for_pins(history: &NodeHistory) -> bool {
    history.roster.nodes.len() <= 12
        && max_pods_per_node(history) <= MAX_LIST_ROWS
        && history.pods.len() <= MAX_POD_GROUPS
}

fn has_pins(history: &NodeHistory) -> bool {
    history.pin_room[0] > 0.0
}

fn lists_pods(history: &NodeHistory) -> bool {
    history.is_about_single_pods() || has_pins(history)
}

/// Whether each Pod is drawn with the name of its workload.
pub(super) fn names_workloads(history: &NodeHistory) -> bool {
    !history.survival.workloads.is_empty()
        && !lists_pods(history)
        && (1..=MAX_NAMED.1).contains(&max_pods_per_node(history))
        && history.pods.len() <= MAX_POD_GROUPS
        && !has_room_for_labels(history)
        && history
            .roster
            .zones
            .iter()
            .all(|zone| zone.nodes.len() <= MAX_NAMED.0)
}

/// The width in which all Pods have their whole names.
fn named_pod_width(history: &NodeHistory) -> f64 {
    let widths = history
        .pods
        .iter()
        .map(|pod| text_width(&pod.short_name, 12.0) + 17.0);
    widths.fold(0.0, f64::max)
}

/// The number of columns that gives `count` cells the best score, and the cells' size.
fn best_grid(count: usize, area: Rect, gap: f64, score: &dyn Fn(Size) -> f64) -> (usize, Size) {
    let cell = |columns: usize| Size {
        width: (area.width + gap) / columns as f64 - gap,
        height: (area.height + gap) / count.div_ceil(columns).max(1) as f64 - gap,
    };
    let columns = (1..=count).max_by(|left, right| score(cell(*left)).total_cmp(&score(cell(*right))));
    (columns.unwrap_or(1), cell(columns.unwrap_or(1)))
}

fn list_columns(history: &NodeHistory, width: f64) -> usize {
    ((width / LISTED_POD_SIZE.0.max(history.pin_room[0])) as usize).max(1)
}

fn gap_for(node_count: usize) -> f64 {
    if node_count <= 12 { 6.0 } else { 3.0 }
}

impl TileLayout {
    /// The minimum width and height of a tile in a zone of `node_count` nodes.
    pub(super) fn min_size(
        history: &NodeHistory,
        node_count: usize,
        width: f64,
        is_figure: bool,
        density: Density,
    ) -> (f64, f64) {
        let (bar_count, pod_count) = (lease_bar_count(history) as f64, max_pods_per_node(history));
        let gap = gap_for(node_count);
        let [pin_width, pod_pin_height, node_pin_height] = history.pin_room;
        let list_rows = node_count
            .div_ceil((((width + gap) / (MIN_LIST_WIDTH.max(pin_width + 18.0) + gap)) as usize).max(1));
        let list_width = ((width + gap) / node_count.div_ceil(list_rows.max(1)).max(1) as f64 - gap).floor();
        let pod_rows = pod_count
            .div_ceil(list_columns(history, list_width - 18.0))
            .max(1);
        match (node_count, is_figure, density) {
            _ if names_workloads(history) => {
                // With many Pods, names are shortened so that the lanes stay in view.
                let pod_width =
                    named_pod_width(history).min(if pod_count > 4 { NAMED_POD_SIZE.0 } else { 85.0 });
                let columns = (((width + gap) / (pod_width + 8.0 + gap)) as usize).clamp(1, node_count);
                let tile_width =
                    ((width + gap) / node_count.div_ceil(node_count.div_ceil(columns)) as f64 - gap).floor();
                let rows = pod_count.div_ceil((((tile_width - 8.0) / pod_width) as usize).max(1));
                (
                    tile_width,
                    25.0 + 5.0 * bar_count + NAMED_POD_SIZE.1 * rows as f64,
                )
            }
            _ if lists_pods(history) && pod_rows <= MAX_LIST_ROWS => (
                list_width,
                54.0 + 8.0 * bar_count
                    + node_pin_height
                    + (LISTED_POD_SIZE.1 + pod_pin_height) * pod_rows as f64,
            ),
            _ if (is_figure
                || history
                    .evictions
                    .iter()
                    .all(|(_, sample)| sample.budgets.is_empty()))
                && has_room_for_labels(history)
                && width >= 240.0 =>
            {
                let rows = pod_count.div_ceil(3) as f64;
                (
                    252.0_f64.min(width),
                    54.0 + 20.0 * bar_count + LABELLED_POD_SIZE.1 * rows,
                )
            }
            (..=12, true, Density::Tight) => (39.0, 35.0 + 5.0 * bar_count),
            (..=12, true, _) => (48.0, 43.0 + 5.0 * bar_count),
            (..=12, false, _) => (50.0, 37.0 + 5.0 * bar_count),
            (_, true, Density::Tight) => (14.0, 14.0),
            _ => (
                if is_figure { 22.0 } else { 28.0 },
                20.0 + 5.0 * bar_count.max(1.0),
            ),
        }
    }

    /// The minimum height for the tiles of a zone.
    pub(super) fn min_height(node_count: usize, width: f64, (min_width, min_height): (f64, f64)) -> f64 {
        let gap = gap_for(node_count);
        let columns = (((width + gap) / (min_width + gap)) as usize).max(1);
        node_count.div_ceil(columns) as f64 * (min_height + gap) - gap
    }

    /// Fills `body` with the tiles of the largest zone, which has `node_count` nodes.
    pub(super) fn new(
        history: &NodeHistory,
        node_count: usize,
        body: Rect,
        (min_width, min_height): (f64, f64),
        font_size: f64,
    ) -> Self {
        let gap = gap_for(node_count);
        let score = |Size { width, height }| {
            let fits = width + 0.01 >= min_width && height + 0.01 >= min_height;
            (width / 1.2).min(height) + if fits { 1000.0 } else { 0.0 }
        };
        let (columns, cell) = best_grid(node_count, body, gap, &score);
        let (width, height) = (
            cell.width.floor(),
            cell.height.min(min_height.max(1.3 * cell.width)).floor(),
        );
        let bar_count = if height < MIN_LEASE_HEIGHT {
            0
        } else {
            lease_bar_count(history)
        };
        let pod_slot_count = max_pods_per_node(history);

        let [pin_width, pod_pin_height, node_pin_height] = history.pin_room;
        let labelled_rows = pod_slot_count
            .div_ceil((((width - 20.0) / LABELLED_POD_SIZE.0.max(pin_width + 4.0)) as usize).max(1));
        let labelled_height = 54.0
            + 20.0 * bar_count as f64
            + node_pin_height
            + (LABELLED_POD_SIZE.1 + pod_pin_height) * labelled_rows as f64;
        let is_named = names_workloads(history);
        let detail = match () {
            () if is_named && height < 62.0 + 18.0 * pod_slot_count as f64 => Detail::Small,
            () if width >= 240.0
                && height >= labelled_height
                && !is_named
                && !history.is_about_single_pods() =>
            {
                Detail::Labelled
            }
            () if width >= 92.0 && height >= 76.0 => Detail::Card,
            () => Detail::Small,
        };
        let scale = (width / 280.0).min(height / labelled_height).clamp(1.0, 1.4);
        let font_size = if detail == Detail::Labelled {
            (font_size * scale.min(1.2)).round()
        } else {
            font_size
        };
        // The padding, the title's font size and baseline, the first bar's top, the thickness of a bar, the distance
        // between bars, and the footer's height.
        let (padding, title, bar_top, thickness, pitch, footer_height) = match detail {
            Detail::Labelled => (
                10.0 * scale,
                (15.0 * scale, 22.0 * scale),
                39.0 * scale,
                8.0 * scale,
                20.0 * scale,
                20.0 * scale,
            ),
            Detail::Card if width < 140.0 => (6.0, (13.0, 17.0), 29.0, 4.0, 7.0, 20.0),
            Detail::Card => (9.0, (15.0, 20.0), 34.0, 5.0, 8.0, 20.0),
            Detail::Small if height >= 40.0 => (4.0, (font_size, 16.0), 21.0, 3.0, 5.0, 3.0),
            Detail::Small if height < MIN_LEASE_HEIGHT => {
                (1.0, (font_size, height / 2.0 + 4.5), height, 0.0, 0.0, 0.0)
            }
            Detail::Small => (3.0, (font_size, 14.5), 18.0, 3.0, 5.0, 2.0),
        };
        let inner_width = width - 2.0 * padding;
        let (label_width, value_width) = if detail == Detail::Labelled {
            (6.0 * font_size, 5.8 * font_size)
        } else {
            (0.0, 0.0)
        };
        let bar = |row: usize| {
            Rect::new(
                padding + label_width,
                bar_top + row as f64 * pitch,
                inner_width - label_width - value_width,
                thickness,
            )
        };
        let pods_top = bar_top + node_pin_height + bar_count as f64 * pitch
            - if detail == Detail::Labelled { 2.0 } else { 0.0 };
        let pod_area = Rect::new(padding, pods_top, inner_width, height - footer_height - pods_top);

        let state_width = match detail {
            Detail::Small => font_size * 0.75,
            _ => text_width("NoExecute", font_size) + 4.0,
        };
        let (labels, has_state_beside_name) = fit_node_names(
            history,
            title.0
                * if detail == Detail::Small {
                    1.0
                } else {
                    BOLD_WIDTH_FACTOR
                },
            inner_width,
            state_width,
        );
        TileLayout {
            detail,
            size: Size { width, height },
            padding,
            title: (title.0.round(), title.1),
            font_size,
            labels,
            has_state_beside_name,
            pins_top: pods_top - node_pin_height,
            lease_bars: (0..bar_count).map(bar).collect(),
            pods: is_named
                .then(|| PodGrid::named(history, pod_slot_count, pod_area))
                .or_else(|| {
                    PodGrid::list(history, pod_slot_count, pod_area).filter(|_| detail == Detail::Card)
                })
                .or_else(|| {
                    PodGrid::new(
                        history,
                        pod_slot_count,
                        pod_area,
                        (detail == Detail::Labelled).then_some(font_size),
                    )
                }),
            columns,
            gap,
        }
    }

    /// The top left corner of a tile, relative to the zone's body.
    pub(super) fn origin(&self, index: usize) -> Point {
        Point::new(
            (index % self.columns) as f64 * (self.size.width + self.gap),
            (index / self.columns) as f64 * (self.size.height + self.gap),
        )
    }
}

impl PodGrid {
    /// Rows of Pods with the names of their workloads, in as few columns as possible.
    fn named(history: &NodeHistory, pod_slot_count: usize, area: Rect) -> Self {
        let columns = pod_slot_count.div_ceil(((area.height / NAMED_POD_SIZE.1) as usize).max(1));
        let cell = Size {
            width: area.width / columns as f64,
            height: (area.height / pod_slot_count.div_ceil(columns) as f64).min(28.0),
        };
        let radius = if cell.width < 1.1 * named_pod_width(history) + 8.0 {
            6.0
        } else {
            (0.38 * cell.height).floor()
        };
        PodGrid {
            radius,
            labels: PodLabels::Workload,
            cell,
            has_group_per_pod: true,
            first_centre: Point::new(area.x + radius + 1.0, area.y + cell.height / 2.0),
            columns,
        }
    }

    /// Rows of Pods with their names, if `area` has room for them.
    fn list(history: &NodeHistory, pod_slot_count: usize, area: Rect) -> Option<Self> {
        let pin_height = history.pin_room[1];
        let max_rows = (area.height / (LISTED_POD_SIZE.1 + pin_height)) as usize;
        let columns =
            (1..=list_columns(history, area.width)).find(|columns| pod_slot_count <= columns * max_rows)?;
        let cell = Size {
            width: area.width / columns as f64,
            height: (area.height / pod_slot_count.div_ceil(columns).max(1) as f64)
                .min((area.width / 6.0).clamp(54.0, 90.0) + pin_height),
        };
        let radius = if cell.width < 120.0 {
            7.0
        } else {
            (0.36 * (cell.height - pin_height)).floor()
        };
        (lists_pods(history) || pod_slot_count > 1 && cell.width >= LISTED_POD_SIZE.0).then_some(PodGrid {
            radius,
            labels: PodLabels::Beside,
            cell,
            has_group_per_pod: true,
            first_centre: Point::new(area.x + radius, area.y + (cell.height - pin_height) / 2.0),
            columns,
        })
    }

    /// `label_size` is the font size of the two lines below each Pod, if it has them.
    fn new(
        history: &NodeHistory,
        pod_slot_count: usize,
        area: Rect,
        label_size: Option<f64>,
    ) -> Option<Self> {
        let labels_height = label_size.map_or(0.0, |size| 2.5 * size + history.pin_room[1]);
        let score = |Size { width, height }| {
            let is_too_narrow = label_size.is_some() && width < LABELLED_POD_SIZE.0.max(history.pin_room[0]);
            width.min(height - labels_height) - if is_too_narrow { 1000.0 } else { 0.0 }
        };
        let (columns, cell) = best_grid(pod_slot_count, area, 0.0, &score);
        let radius = (score(cell) * if score(cell) > 24.0 { 0.72 } else { 0.8 })
            .floor()
            .min(if label_size.is_some() { 52.0 } else { 36.0 })
            / 2.0;
        // Pods that are created during the run can crowd a tile. If the initial Pods fit, allow a smaller radius
        // instead of omitting all Pods.
        let initial_pods = history.pods.iter().filter(|pod| !pod.is_new);
        let initial_pod_slot_count = initial_pods
            .filter_map(|pod| Some(pod.node_and_slot?.1 + 1))
            .max();
        let fits = |count| 0.8 * score(best_grid(count, area, 0.0, &score).1) >= 2.0 * MIN_POD_RADIUS;
        let min_radius = match initial_pod_slot_count.is_some_and(fits) {
            true => MIN_POD_RADIUS / 2.0,
            false => MIN_POD_RADIUS,
        };
        (pod_slot_count > 0 && radius >= min_radius).then(|| PodGrid {
            radius,
            labels: label_size.map_or(PodLabels::None, |_| PodLabels::Below),
            cell,
            has_group_per_pod: history.pods.len() <= MAX_POD_GROUPS,
            first_centre: Point::new(
                area.x + cell.width / 2.0,
                area.y + (cell.height - labels_height) / 2.0,
            ),
            columns,
        })
    }

    pub(super) fn centre(&self, slot: usize) -> Point {
        Point::new(
            self.first_centre.x + (slot % self.columns) as f64 * self.cell.width,
            self.first_centre.y + (slot / self.columns) as f64 * self.cell.height,
        )
    }
}

/// The most complete form of the nodes' names that fits, and whether a state label of width `state_width` fits beside
/// the names.
fn fit_node_names(
    history: &NodeHistory,
    font_size: f64,
    width: f64,
    state_width: f64,
) -> (Vec<String>, bool) {
    let roster = &history.roster;
    let nodes_by_zone = roster.zones.iter().map(|zone| &roster.nodes[zone.nodes.clone()]);
    let name_forms: [Vec<&str>; 3] = [
        roster.nodes.iter().map(|node| node.name.as_str()).collect(),
        short_names(&roster.nodes),
        nodes_by_zone.flat_map(short_names).collect(),
    ];
    let mut choices = [
        (true, 0),
        (true, 1),
        (true, 2),
        (false, 0),
        (false, 1),
        (false, 2),
    ];
    if history.is_about_single_pods() {
        // The captions name the nodes, and the state can stand below the Pods.
        choices[1..4].rotate_right(1);
    } else if names_workloads(history) && roster.zones.len() > 1 {
        // The zone's name stands above its nodes, so they need not repeat all of it.
        choices[0].1 = 1;
    }
    for (has_state, form_index) in choices {
        let max_width = width - if has_state { state_width } else { 0.0 };
        if name_forms[form_index]
            .iter()
            .all(|name| text_width(name, font_size) <= max_width + 2.0)
        {
            return (
                name_forms[form_index]
                    .iter()
                    .map(|name| (*name).to_owned())
                    .collect(),
                has_state,
            );
        }
    }
    let shortened_names = name_forms[2].iter().map(|name| fit(name, font_size, width));
    let fitting_names = shortened_names.map(|name| {
        if text_width(&name, font_size) <= width {
            name
        } else {
            String::new()
        }
    });
    (fitting_names.collect(), false)
}

/// The nodes' names without their domains, and without the leading words that all the names share.
fn short_names(roster_nodes: &[RosterNode]) -> Vec<&str> {
    let names = roster_nodes.iter().map(|node| match node.name.split_once('.') {
        Some((host, _)) if host.starts_with(char::is_alphabetic) => host,
        _ => node.name.as_str(),
    });
    let mut prefix = names.clone().next().unwrap_or_default();
    let prefix = loop {
        prefix = prefix.rsplit_once('-').map_or("", |parts| parts.0);
        let has_prefix = |name: &str| {
            name.strip_prefix(prefix)
                .is_some_and(|rest| rest.starts_with('-'))
        };
        if prefix.is_empty() || names.clone().all(has_prefix) {
            break prefix;
        }
    };
    let start = prefix.len() + usize::from(!prefix.is_empty());
    names.map(|name| &name[start..]).collect()
}
