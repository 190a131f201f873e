//! Places the boxes of a graph, from the innermost frames outwards.

use super::Graph;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_core::{Map, Set};
use kubeloupe_figures::picture::{
    Layered, Layout, Point, Rect, Size, Tidy, find_root, pack_grid, pack_rows, preferred_row_width, route,
};

/// The height of a frame's heading.
pub(super) const HEADING_HEIGHT: f64 = 38.0;
const PADDING: f64 = 22.0;
const GAP: f64 = 30.0;
const COMPACT_GAP: f64 = 10.0;
const MIN_FRAME_WIDTH: f64 = 250.0;
/// About the largest area that a stage shows without zooming out.
const READABLE_AREA: f64 = 500.0 * 400.0;
/// Larger graphs are laid out as tidy trees. Layering takes more than linear time, and cannot pause in a component.
const MAX_LAYERED: usize = 160;

/// Boxes with the edges between them, as `(owner, dependent)`.
#[derive(Clone, Default)]
struct Subgraph {
    boxes: Vec<usize>,
    edges: Vec<(usize, usize)>,
}

/// Returns a rectangle for each box, and a line from owner to dependent for each edge. A covered edge has no points.
pub(super) async fn layout(
    graph: &Graph,
    sizes: Vec<Size>,
    work_budget: &mut WorkBudget,
) -> (Vec<Rect>, Vec<Vec<Point>>) {
    let count = graph.boxes.len();
    let mut rects: Vec<Rect> = sizes
        .iter()
        .map(|size| Rect::new(0.0, 0.0, size.width, size.height))
        .collect();
    let mut bends = Map::default();
    let mut contents = frame_contents(graph);
    let frames = (0..count).rev().filter(|&index| graph.boxes[index].expanded);
    for frame in frames.chain([count]) {
        if frame == count {
            enlarge_collapsed_namespaces(graph, &mut rects);
        }
        let components = components(graph, std::mem::take(&mut contents[frame]));
        let mut sizes = Vec::new();
        for component in &components {
            sizes.push(if component.edges.is_empty() {
                place_grid(graph, &component.boxes, &mut rects)
            } else {
                place_component(component, count <= MAX_LAYERED, &mut rects, &mut bends)
            });
            work_budget.record_work(16 * component.boxes.len()).await;
        }
        let width = preferred_row_width(sizes.iter().copied(), GAP);
        let (origins, _, size) = pack_rows(&sizes, &vec![None; sizes.len()], width, GAP);
        for (component, origin) in components.iter().zip(origins) {
            for &index in &component.boxes {
                rects[index].x += origin.x + PADDING;
                rects[index].y += origin.y + HEADING_HEIGHT;
            }
        }
        if let Some(rect) = rects.get_mut(frame) {
            rect.width = (size.width + 2.0 * PADDING).max(MIN_FRAME_WIDTH);
            rect.height = size.height + HEADING_HEIGHT + PADDING;
        }
    }
    for (index, item) in graph.boxes.iter().enumerate() {
        if let Some(Rect { x, y, .. }) = item.frame.map(|frame| rects[frame]) {
            rects[index].x += x;
            rects[index].y += y;
        }
    }
    let lines = route_edges(graph, &rects, bends);
    (rects, lines)
}

/// Lets collapsed namespaces grow with the expanded ones, so that their names fit when everything is in view.
fn enlarge_collapsed_namespaces(graph: &Graph, rects: &mut [Rect]) {
    let namespaces = (0..graph.boxes.len()).filter(|&index| graph.boxes[index].node.is_namespace_group());
    let (expanded, collapsed): (Vec<_>, Vec<_>) = namespaces.partition(|&index| graph.boxes[index].expanded);
    let area = |indexes: &[usize]| {
        indexes
            .iter()
            .map(|&index| rects[index].width * rects[index].height)
            .sum::<f64>()
    };
    let (expanded_area, collapsed_area) = (area(&expanded), area(&collapsed));
    let factor = (expanded_area / READABLE_AREA.max(3.0 * collapsed_area))
        .sqrt()
        .max(1.0);
    for index in collapsed {
        rects[index].width *= factor;
        rects[index].height *= factor;
    }
}

/// The content of each frame, and last that of no frame. An edge that leaves a frame counts as an edge of that frame.
fn frame_contents(graph: &Graph) -> Vec<Subgraph> {
    let (boxes, count) = (&graph.boxes, graph.boxes.len());
    let (mut contents, mut depths) = (vec![Subgraph::default(); count + 1], vec![0_u16; count]);
    for (index, item) in boxes.iter().enumerate() {
        contents[item.frame.unwrap_or(count)].boxes.push(index);
        depths[index] = item.frame.map_or(0, |frame| depths[frame] + 1);
    }
    let tree = (0..count).filter_map(|index| Some((boxes[index].parent?, index)));
    let drawn = graph.edges.iter().filter(|edge| !edge.covered);
    let mut seen = Set::default();
    for (mut owner, mut dependent) in tree.chain(drawn.map(|edge| (edge.owner, edge.dependent))) {
        while boxes[owner].frame != boxes[dependent].frame {
            let deeper = if depths[owner] >= depths[dependent] {
                &mut owner
            } else {
                &mut dependent
            };
            *deeper = boxes[*deeper].frame.unwrap_or(*deeper);
        }
        // A reference between two namespaces says nothing about their order.
        if owner != dependent && !boxes[owner].node.is_namespace_group() && seen.insert((owner, dependent)) {
            contents[boxes[owner].frame.unwrap_or(count)]
                .edges
                .push((owner, dependent));
        }
    }
    contents
}

/// The connected components. All unconnected boxes but frames come last, as one component without edges.
fn components(graph: &Graph, Subgraph { boxes, edges }: Subgraph) -> Vec<Subgraph> {
    let local = |index: usize| boxes.partition_point(|&other| other < index);
    let mut leaders: Vec<usize> = (0..boxes.len()).collect();
    for &(owner, dependent) in &edges {
        let [one, other] = [owner, dependent].map(|index| find_root(&mut leaders, local(index)));
        leaders[one.max(other)] = one.min(other);
    }
    let mut components = vec![Subgraph::default(); boxes.len()];
    for (position, &index) in boxes.iter().enumerate() {
        components[find_root(&mut leaders, position)].boxes.push(index);
    }
    for edge in edges {
        components[find_root(&mut leaders, local(edge.0))]
            .edges
            .push(edge);
    }
    let mut unconnected = Subgraph::default();
    components.retain(|component| match component.boxes[..] {
        [] => false,
        [index] if !graph.boxes[index].expanded => {
            unconnected.boxes.push(index);
            false
        }
        _ => true,
    });
    components.extend((!unconnected.boxes.is_empty()).then_some(unconnected));
    components
}

fn place_grid(graph: &Graph, boxes: &[usize], rects: &mut [Rect]) -> Size {
    let widest = boxes.iter().map(|&index| rects[index].width).fold(0.0, f64::max);
    for &index in boxes.iter().filter(|&&index| !graph.boxes[index].expanded) {
        rects[index].width = widest;
    }
    let sizes = sizes_of(boxes, rects);
    // Badges extend above and below all boxes but the compact ones.
    let has_badges = sizes.iter().any(|size| size.height > GAP);
    let (points, size) = pack_grid(&sizes, if has_badges { GAP } else { COMPACT_GAP });
    for (&index, point) in boxes.iter().zip(points) {
        (rects[index].x, rects[index].y) = (point.x, point.y);
    }
    size
}

/// The bends that layering finds are stored relative to the owner, because the component is moved later.
fn place_component(
    Subgraph { boxes, edges }: &Subgraph,
    layered: bool,
    rects: &mut [Rect],
    bends: &mut Map<(usize, usize), Vec<Point>>,
) -> Size {
    let local = |index: usize| boxes.partition_point(|&other| other < index);
    let local_edges: Vec<_> = edges
        .iter()
        .map(|&(owner, dependent)| (local(owner), local(dependent)))
        .collect();
    let layout: &dyn Layout = if layered { &Layered } else { &Tidy };
    let mut placement = layout.place(&sizes_of(boxes, rects), &local_edges);
    let Rect { x, y, width, height } = placement.bounds();
    placement.shift(Point::new(-x, -y));
    for (&index, &rect) in boxes.iter().zip(&placement.nodes) {
        rects[index] = rect;
    }
    for (&ends, points) in edges.iter().zip(placement.edges).filter(|_| layered) {
        bends.insert(ends, shifted(points, -rects[ends.0].x, -rects[ends.0].y));
    }
    Size { width, height }
}

fn route_edges(graph: &Graph, rects: &[Rect], mut bends: Map<(usize, usize), Vec<Point>>) -> Vec<Vec<Point>> {
    let drawn = graph.edges.iter().filter(|edge| !edge.covered);
    let ends: Vec<_> = drawn.map(|edge| (edge.owner, edge.dependent)).collect();
    let lines = ends.iter().map(
        |&(owner, dependent)| match bends.swap_remove(&(owner, dependent)) {
            Some(points) => shifted(points, rects[owner].x, rects[owner].y),
            None => straight_line(&rects[owner], &rects[dependent]),
        },
    );
    let mut routed = route(rects, &ends, lines.collect()).into_iter();
    let lines = graph
        .edges
        .iter()
        .map(|edge| if edge.covered { None } else { routed.next() });
    lines.map(Option::unwrap_or_default).collect()
}

/// The shortest line from the owner's border to the dependent's.
pub(super) fn straight_line(owner: &Rect, dependent: &Rect) -> Vec<Point> {
    let end = |rect: &Rect, other: &Rect, below: bool| match (rect.y == other.y, rect.x < other.x) {
        (true, true) => Point::new(rect.x + rect.width, rect.y + HEADING_HEIGHT / 2.0),
        (true, false) => Point::new(rect.x, rect.y + HEADING_HEIGHT / 2.0),
        (false, _) => Point::new(
            rect.x + rect.width / 2.0,
            if below { rect.y + rect.height } else { rect.y },
        ),
    };
    let down = owner.y + owner.height <= dependent.y;
    vec![end(owner, dependent, down), end(dependent, owner, !down)]
}

fn sizes_of(boxes: &[usize], rects: &[Rect]) -> Vec<Size> {
    let size = |Rect { width, height, .. }| Size { width, height };
    boxes.iter().map(|&index| size(rects[index])).collect()
}

fn shifted(mut points: Vec<Point>, x: f64, y: f64) -> Vec<Point> {
    for point in &mut points {
        *point = Point::new(point.x + x, point.y + y);
    }
    points
}
