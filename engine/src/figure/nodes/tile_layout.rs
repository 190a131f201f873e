//! The size of each node's box, its *tile*, and what fits in one.

use super::layout::Density;
use super::scene::BOLD_WIDTH_FACTOR;
use crate::nodes::{NodeHistory, RosterNode};
use crate::picture::{Point, Rect, Size, fit, text_width};

/// The most Pods that are animated individually. With more, the Pods of a node share one group of the drawing.
const MAX_POD_GROUPS: usize = 240;
/// The minimum height of a tile that shows its Lease.
const MIN_LEASE_HEIGHT: f64 = 22.0;
/// Pods are not drawn if the initial Pods would need a smaller radius than this to fit in their tiles.
const MIN_POD_RADIUS: f64 = 3.0;
/// The minimum width and height of a Pod with its name and state.
const LABELLED_POD_SIZE: (f64, f64) = (76.0, 60.0);

/// How much a tile shows, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Detail {
    /// A symbol shows the node's state.
    Small,
    /// Words show the node's state.
    Card,
    /// Leases and Pods have labels too.
    Named,
}

/// All coordinates are relative to a tile.
pub(super) struct TileLayout {
    pub detail: Detail,
    pub size: Size,
    pub padding: f64,
    /// The font size and baseline of the node's name.
    pub title: (f64, f64),
    /// The font size of other text.
    pub text: f64,
    /// For each node, as much of its name as fits. It can be empty.
    pub labels: Vec<String>,
    /// Whether the node's state fits beside its name.
    pub has_state_beside: bool,
    /// The bars of the Lease and its cached copy, if they are drawn.
    pub leases: Vec<Rect>,
    pub pods: Option<PodGrid>,
    columns: usize,
    gap: f64,
}

pub(super) struct PodGrid {
    pub radius: f64,
    /// The space of one Pod.
    pub cell: Size,
    /// Whether each Pod has its own group in the drawing, so that it can move.
    pub has_groups: bool,
    first: Point,
    columns: usize,
}

fn lease_count(history: &NodeHistory) -> usize {
    usize::from(!history.leases.is_empty())
        + usize::from(!history.leases.is_empty() && history.has_stale_cache())
}

fn max_pods_per_node(history: &NodeHistory) -> usize {
    let places = history.pods.iter().filter_map(|pod| pod.place);
    places.map(|place| place.1 + 1).max().unwrap_or(0)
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

fn gap_for(nodes: usize) -> f64 {
    if nodes <= 12 { 6.0 } else { 3.0 }
}

impl TileLayout {
    /// The minimum width and height of a tile in a zone of `nodes` nodes.
    pub(super) fn min_size(
        history: &NodeHistory,
        nodes: usize,
        width: f64,
        is_figure: bool,
        density: Density,
    ) -> (f64, f64) {
        let (leases, pods) = (lease_count(history) as f64, max_pods_per_node(history));
        match (nodes, is_figure, density) {
            _ if history.roster.nodes.len() <= 4 && pods <= 6 && width >= 240.0 => {
                let rows = pods.div_ceil(3) as f64;
                (
                    252.0_f64.min(width),
                    54.0 + 20.0 * leases + LABELLED_POD_SIZE.1 * rows,
                )
            }
            (..=12, true, Density::Tight) => (39.0, 35.0 + 5.0 * leases),
            (..=12, true, _) => (48.0, 43.0 + 5.0 * leases),
            (..=12, false, _) => (50.0, 37.0 + 5.0 * leases),
            (_, true, Density::Tight) => (14.0, 14.0),
            _ => (if is_figure { 22.0 } else { 28.0 }, 20.0 + 5.0 * leases.max(1.0)),
        }
    }

    /// The minimum height for the tiles of a zone.
    pub(super) fn min_height(nodes: usize, width: f64, (min_width, min_height): (f64, f64)) -> f64 {
        let gap = gap_for(nodes);
        let columns = (((width + gap) / (min_width + gap)) as usize).max(1);
        nodes.div_ceil(columns) as f64 * (min_height + gap) - gap
    }

    /// Fills `body` with the tiles of the largest zone, which has `nodes` nodes.
    pub(super) fn new(
        history: &NodeHistory,
        nodes: usize,
        body: Rect,
        (min_width, min_height): (f64, f64),
        text: f64,
    ) -> Self {
        let gap = gap_for(nodes);
        let score = |Size { width, height }| {
            let fits = width + 0.01 >= min_width && height + 0.01 >= min_height;
            (width / 1.2).min(height) + if fits { 1000.0 } else { 0.0 }
        };
        let (columns, cell) = best_grid(nodes, body, gap, &score);
        let (width, height) = (cell.width.floor(), cell.height.min(1.3 * cell.width).floor());
        let leases = if height < MIN_LEASE_HEIGHT {
            0
        } else {
            lease_count(history)
        };
        let places = max_pods_per_node(history);

        let named_rows = places.div_ceil((((width - 20.0) / LABELLED_POD_SIZE.0) as usize).max(1));
        let named_height = 54.0 + 20.0 * leases as f64 + LABELLED_POD_SIZE.1 * named_rows as f64;
        let detail = match () {
            () if width >= 240.0 && height >= named_height => Detail::Named,
            () if width >= 92.0 && height >= 76.0 => Detail::Card,
            () => Detail::Small,
        };
        let scale = (width / 280.0).min(height / named_height).clamp(1.0, 1.4);
        let text = if detail == Detail::Named {
            (text * scale.min(1.2)).round()
        } else {
            text
        };
        // The padding, the title, the first bar's top, its thickness, the distance between bars, and the footer.
        let (padding, title, bar_top, thickness, pitch, footer) = match detail {
            Detail::Named => (
                10.0 * scale,
                (15.0 * scale, 22.0 * scale),
                36.0 * scale,
                8.0 * scale,
                20.0 * scale,
                20.0 * scale,
            ),
            Detail::Card if width < 140.0 => (6.0, (13.0, 20.0), 28.0, 5.0, 8.0, 20.0),
            Detail::Card => (9.0, (15.0, 22.0), 31.0, 6.0, 9.0, 20.0),
            Detail::Small if height >= 40.0 => (4.0, (text, 16.0), 21.0, 3.0, 5.0, 3.0),
            Detail::Small if height < MIN_LEASE_HEIGHT => {
                (1.0, (text, height / 2.0 + 4.5), height, 0.0, 0.0, 0.0)
            }
            Detail::Small => (3.0, (text, 14.5), 18.0, 3.0, 5.0, 2.0),
        };
        let inner = width - 2.0 * padding;
        let (before, after) = if detail == Detail::Named {
            (6.0 * text, 5.8 * text)
        } else {
            (0.0, 0.0)
        };
        let bar = |row: usize| {
            Rect::new(
                padding + before,
                bar_top + row as f64 * pitch,
                inner - before - after,
                thickness,
            )
        };
        let pods_top = bar_top + leases as f64 * pitch - if detail == Detail::Named { 2.0 } else { 0.0 };
        let pod_area = Rect::new(padding, pods_top, inner, height - footer - pods_top);

        let state_width = match detail {
            Detail::Small => text * 0.75,
            _ => text_width("NoExecute", text) * 0.96,
        };
        let (labels, has_state_beside) = labels(
            history,
            title.0
                * if detail == Detail::Small {
                    1.0
                } else {
                    BOLD_WIDTH_FACTOR
                },
            inner,
            state_width,
        );
        TileLayout {
            detail,
            size: Size { width, height },
            padding,
            title: (title.0.round(), title.1),
            text,
            labels,
            has_state_beside,
            leases: (0..leases).map(bar).collect(),
            pods: PodGrid::new(
                history,
                places,
                pod_area,
                (detail == Detail::Named).then_some(text),
            ),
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
    /// `label_size` is the font size of the two lines below each Pod, if it has them.
    fn new(history: &NodeHistory, places: usize, area: Rect, label_size: Option<f64>) -> Option<Self> {
        let labels = label_size.map_or(0.0, |size| 2.5 * size);
        let score = |Size { width, height }| {
            let is_too_narrow = label_size.is_some() && width < LABELLED_POD_SIZE.0;
            width.min(height - labels) - if is_too_narrow { 1000.0 } else { 0.0 }
        };
        let (columns, cell) = best_grid(places, area, 0.0, &score);
        let radius = (score(cell) * if score(cell) > 24.0 { 0.72 } else { 0.8 })
            .floor()
            .min(if label_size.is_some() { 64.0 } else { 32.0 })
            / 2.0;
        // Pods that are created during the run can crowd a tile. If the initial Pods fit, allow a smaller radius
        // instead of omitting all Pods.
        let initial = history.pods.iter().filter(|pod| !pod.is_new);
        let initial = initial.filter_map(|pod| Some(pod.place?.1 + 1)).max();
        let has_room = |count| 0.8 * score(best_grid(count, area, 0.0, &score).1) >= 2.0 * MIN_POD_RADIUS;
        let min_radius = match initial.is_some_and(has_room) {
            true => MIN_POD_RADIUS / 2.0,
            false => MIN_POD_RADIUS,
        };
        (places > 0 && radius >= min_radius).then(|| PodGrid {
            radius,
            cell,
            has_groups: history.pods.len() <= MAX_POD_GROUPS,
            first: Point::new(area.x + cell.width / 2.0, area.y + (cell.height - labels) / 2.0),
            columns,
        })
    }

    pub(super) fn centre(&self, place: usize) -> Point {
        Point::new(
            self.first.x + (place % self.columns) as f64 * self.cell.width,
            self.first.y + (place / self.columns) as f64 * self.cell.height,
        )
    }
}

/// The most complete form of the nodes' names that fits, and whether a state label of width `state_width` fits beside
/// the names.
fn labels(history: &NodeHistory, size: f64, width: f64, state_width: f64) -> (Vec<String>, bool) {
    let roster = &history.roster;
    let by_zone = roster.zones.iter().map(|zone| &roster.nodes[zone.nodes.clone()]);
    let forms: [Vec<&str>; 3] = [
        roster.nodes.iter().map(|node| node.name.as_str()).collect(),
        short_names(&roster.nodes),
        by_zone.flat_map(short_names).collect(),
    ];
    for (has_state, form) in [true, false]
        .into_iter()
        .flat_map(|has_state| [0, 1, 2].map(|form| (has_state, form)))
    {
        let max_width = width - if has_state { state_width } else { 0.0 };
        if forms[form]
            .iter()
            .all(|name| text_width(name, size) <= max_width + 2.0)
        {
            return (
                forms[form].iter().map(|name| (*name).to_owned()).collect(),
                has_state,
            );
        }
    }
    let shortened = forms[2].iter().map(|name| fit(name, size, width));
    let fitting = shortened.map(|name| {
        if text_width(&name, size) <= width {
            name
        } else {
            String::new()
        }
    });
    (fitting.collect(), false)
}

/// The nodes' names without their domains, and without the leading words that all the names share.
fn short_names(nodes: &[RosterNode]) -> Vec<&str> {
    let names = nodes.iter().map(|node| match node.name.split_once('.') {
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
