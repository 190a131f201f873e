use super::{Layered, Layout, Placement, Point, Rect, Size, find_root, route};
use kubeloupe_core::sorted::sort_by_key;

/// The [`Layered`] layout within a fixed width, for small graphs. A layer that is too wide is wrapped into several
/// rows.
///
/// Each returned rectangle is as high as its row.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Fitted {
    /// The available width.
    pub width: f64,
}

const COLUMN_GAP: f64 = 10.0;
/// Space for an edge with its label.
const ROW_GAP: f64 = 38.0;
/// Space for the badge on a box's top border.
const COMPONENT_GAP: f64 = 12.0;
/// Space for a self-reference with its label.
const LOOP_WIDTH: f64 = 60.0;
/// The preferred distance between a box and an edge that passes it.
const CLEARANCE: f64 = 12.0;

impl Layout for Fitted {
    fn place(&self, sizes: &[Size], edges: &[(usize, usize)]) -> Placement {
        // Find the connected components with a union-find forest.
        let mut parents: Vec<usize> = (0..sizes.len()).collect();
        for &(owner, dependent) in edges {
            let (a, b) = (find_root(&mut parents, owner), find_root(&mut parents, dependent));
            parents[a.max(b)] = a.min(b);
        }
        let mut components = vec![Vec::new(); sizes.len()];
        for node in 0..sizes.len() {
            components[find_root(&mut parents, node)].push(node);
        }
        components.retain(|nodes| !nodes.is_empty());
        sort_by_key(&mut components, |nodes| nodes.len() == 1);

        let mut placement = Placement {
            nodes: vec![Rect::default(); sizes.len()],
            edges: vec![Vec::new(); edges.len()],
        };
        let mut occupied_rects = Vec::new();
        for nodes in components {
            let local_index = |node| nodes.binary_search(node).ok();
            let (edge_indexes, edges): (Vec<_>, Vec<_>) = (edges.iter().enumerate())
                .filter_map(|(index, edge)| Some((index, (local_index(&edge.0)?, local_index(&edge.1)?))))
                .unzip();
            let (mut component, bounds) =
                self.place_component(nodes.iter().map(|&node| sizes[node]).collect(), &edges);
            let position = self.free_position(bounds, &occupied_rects);
            component.shift(Point::new(position.x - bounds.x, position.y - bounds.y));
            if edges.iter().any(|(owner, dependent)| owner == dependent) {
                occupied_rects.push(position);
            }
            // Later components can use the space beside the boxes and edges.
            occupied_rects.extend(&component.nodes);
            let point_rect = |point: Point| Rect::new(point.x, point.y, 0.0, 0.0);
            let segments = component.edges.iter().flat_map(|polyline| polyline.windows(2));
            occupied_rects.extend(segments.map(|ends| point_rect(ends[0]).union(&point_rect(ends[1]))));
            for (&node, rect) in nodes.iter().zip(component.nodes) {
                placement.nodes[node] = rect;
            }
            for (index, polyline) in edge_indexes.into_iter().zip(component.edges) {
                placement.edges[index] = polyline;
            }
        }
        let used_width = occupied_rects
            .iter()
            .map(|rect| rect.x + rect.width)
            .fold(0.0, f64::max);
        placement.shift(Point::new(((self.width - used_width) / 2.0).floor(), 0.0));
        placement
    }
}

impl Fitted {
    /// Finds the topmost, then leftmost, free position for a rectangle of this size.
    fn free_position(&self, rect: Rect, occupied_rects: &[Rect]) -> Rect {
        let candidate_xs = occupied_rects
            .iter()
            .map(|other| other.x + other.width + COLUMN_GAP);
        let candidate_xs = candidate_xs.filter(|x| x + rect.width <= self.width).chain([0.0]);
        let candidate_ys = occupied_rects
            .iter()
            .map(|other| other.y + other.height + COMPONENT_GAP);
        candidate_ys
            .chain([0.0])
            .flat_map(|y| candidate_xs.clone().map(move |x| Rect { x, y, ..rect }))
            .filter(|position| {
                !occupied_rects
                    .iter()
                    .any(|other| other.expanded(COLUMN_GAP - 1.0).intersects(position))
            })
            .min_by(|a, b| a.y.total_cmp(&b.y).then(a.x.total_cmp(&b.x)))
            .unwrap_or(rect)
    }

    /// Places a connected graph, and returns the area that it needs.
    fn place_component(&self, mut sizes: Vec<Size>, edges: &[(usize, usize)]) -> (Placement, Rect) {
        let (loops, non_loops): (Vec<_>, Vec<_>) =
            edges.iter().partition(|(owner, dependent)| owner == dependent);
        for &(node, _) in &loops {
            sizes[node].width += LOOP_WIDTH;
        }
        let mut nodes = Layered.place(&sizes, &non_loops).nodes;
        self.fit_rows(&mut nodes);
        let bends = edges
            .iter()
            .map(|&edge| self.route_between_rows(&nodes, edge))
            .collect();
        let mut placement = Placement { nodes, edges: bends };
        let mut bounds = placement.bounds();
        for &(node, _) in &loops {
            let rect = &mut placement.nodes[node];
            rect.width -= LOOP_WIDTH;
            bounds = bounds.union(&Rect {
                y: rect.y - COMPONENT_GAP,
                ..*rect
            });
        }
        placement.edges = route(&placement.nodes, edges, placement.edges);
        (placement, bounds)
    }

    /// Moves the nodes of each layer into one or more rows, keeping their order.
    fn fit_rows(&self, nodes: &mut [Rect]) {
        let bounds = nodes
            .iter()
            .copied()
            .reduce(|a, b| a.union(&b))
            .unwrap_or_default();
        let x_scale = (self.width / bounds.width).min(1.0);
        let layer_of = |rect: &Rect| (rect.y + rect.height / 2.0).round() as i64;
        let mut nodes: Vec<&mut Rect> = nodes.iter_mut().collect();
        sort_by_key(&mut nodes, |rect| (layer_of(rect), rect.x as i64));
        let row_width =
            |row: &[&mut Rect]| row.iter().map(|rect| rect.width + COLUMN_GAP).sum::<f64>() - COLUMN_GAP;
        let mut y = 0.0;
        for mut rest in nodes.chunk_by_mut(|a, b| layer_of(a) == layer_of(b)) {
            let needs_wrapping = row_width(rest) > self.width;
            while !rest.is_empty() {
                let count = (1..=rest.len()).rfind(|&count| row_width(&rest[..count]) <= self.width);
                let row;
                (row, rest) = rest.split_at_mut(count.unwrap_or(1));
                let height = row.iter().map(|rect| rect.height).fold(0.0, f64::max);
                let mut remaining_width = row_width(row);
                let even_gap = (self.width - remaining_width) / (row.len() + 1) as f64;
                let mut min_x = 0.0;
                for rect in row {
                    let offset = rect.x + rect.width / 2.0 - bounds.x - bounds.width / 2.0;
                    let preferred_x = if needs_wrapping {
                        min_x + even_gap
                    } else {
                        (self.width - rect.width) / 2.0 + offset * x_scale
                    };
                    let x = preferred_x.min(self.width - remaining_width).max(min_x).floor();
                    **rect = Rect::new(x, y, rect.width, height);
                    min_x = x + rect.width + COLUMN_GAP;
                    remaining_width -= rect.width + COLUMN_GAP;
                }
                y += height + ROW_GAP;
            }
        }
    }

    /// Routes an edge through the nearest gap in each row that lies between the edge's two ends.
    fn route_between_rows(&self, nodes: &[Rect], (owner, dependent): (usize, usize)) -> Vec<Point> {
        let [from, to] =
            [nodes[owner], nodes[dependent]].map(|rect| Point::new(rect.x + rect.width / 2.0, rect.y));
        let is_between = |rect: &&Rect| from.y.min(to.y) < rect.y && rect.y < from.y.max(to.y);
        let mut nodes_between: Vec<&Rect> = nodes.iter().filter(is_between).collect();
        sort_by_key(&mut nodes_between, |rect| (rect.y as i64, rect.x as i64));
        let preferred_x = f64::midpoint(from.x, to.x);
        let mut bends = Vec::new();
        for row in nodes_between.chunk_by(|a, b| a.y == b.y) {
            let gap_starts = [-COLUMN_GAP / 2.0]
                .into_iter()
                .chain(row.iter().map(|rect| rect.x + rect.width));
            let gap_ends = row
                .iter()
                .map(|rect| rect.x)
                .chain([self.width + COLUMN_GAP / 2.0]);
            let candidate_xs = gap_starts.zip(gap_ends).map(|(start, end)| {
                let margin = CLEARANCE.min((end - start) / 2.0);
                preferred_x.max(start + margin).min(end - margin)
            });
            let x = candidate_xs
                .min_by_key(|x| (x - preferred_x).abs() as i64)
                .unwrap_or(preferred_x);
            bends.extend([
                Point::new(x, row[0].y - 8.0),
                Point::new(x, row[0].y + row[0].height),
            ]);
        }
        if to.y < from.y {
            bends.reverse();
        }
        [vec![from], bends, vec![to]].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wide_layers_cycles_and_components_fit_without_overlaps() {
        let mut edges: Vec<_> = (1..8).map(|dependent| (0, dependent)).collect();
        edges.extend([(8, 9), (9, 10), (10, 8), (11, 11)]);
        let placement = Fitted { width: 280.0 }.place(
            &[Size {
                width: 110.0,
                height: 44.0,
            }; 14],
            &edges,
        );
        for (index, node) in placement.nodes.iter().enumerate() {
            assert!(node.x >= 0.0 && node.x + node.width <= 280.0, "{node:?}");
            assert!(
                !placement.nodes[..index]
                    .iter()
                    .any(|other| other.intersects(node))
            );
            for pair in placement.edges[..10]
                .iter()
                .flat_map(|polyline| polyline.windows(2))
            {
                let middle = Point::new(pair[0].x.midpoint(pair[1].x), pair[0].y.midpoint(pair[1].y));
                assert!(!node.contains(middle), "an edge crosses box {index}");
            }
        }
    }
}
