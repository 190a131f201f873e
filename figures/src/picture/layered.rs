use super::{Layout, Placement, Point, Rect, Size, route};
use dugong::graphlib::{Graph, GraphOptions};
use dugong::{EdgeLabel, GraphLabel, NodeLabel, RankDir};

/// A layered (Sugiyama) layout, which places owners above their dependents and minimizes edge crossings.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Layered;

/// The horizontal gap between nodes of one layer.
const NODE_GAP: f64 = 22.0;
/// The vertical gap between layers.
const LAYER_GAP: f64 = 62.0;

impl Layout for Layered {
    fn place(&self, sizes: &[Size], edges: &[(usize, usize)]) -> Placement {
        let mut graph: Graph<NodeLabel, EdgeLabel, GraphLabel> = Graph::new(GraphOptions::default());
        graph.set_graph(GraphLabel {
            rankdir: RankDir::TB,
            nodesep: NODE_GAP,
            ranksep: LAYER_GAP,
            edgesep: NODE_GAP,
            ..GraphLabel::default()
        });
        for (index, size) in sizes.iter().enumerate() {
            let label = NodeLabel {
                width: size.width,
                height: size.height,
                ..NodeLabel::default()
            };
            graph.set_node(index.to_string(), label);
        }
        for &(owner, dependent) in edges {
            // With the default weight of 0, crossings cost nothing.
            let label = EdgeLabel {
                weight: 1.0,
                ..EdgeLabel::default()
            };
            graph.set_edge_with_label(owner.to_string(), dependent.to_string(), label);
        }
        // `dugong` is a port of the dagre layout library. If it cannot layer the graph, fall back to a grid.
        if dugong::layout(&mut graph).is_err() {
            return grid_layout(sizes, edges);
        }
        let nodes: Vec<Rect> = sizes
            .iter()
            .enumerate()
            .map(|(index, size)| {
                let label = graph.node(&index.to_string());
                let or_zero = |value: Option<f64>| value.unwrap_or_default();
                Rect {
                    x: label.map_or(0.0, |label| or_zero(label.x)) - size.width / 2.0,
                    y: label.map_or(0.0, |label| or_zero(label.y)) - size.height / 2.0,
                    width: size.width,
                    height: size.height,
                }
            })
            .collect();
        let bends = edges
            .iter()
            .map(|&(owner, dependent)| {
                graph
                    .edge(&owner.to_string(), &dependent.to_string(), None)
                    .map_or_else(Vec::new, |edge| {
                        edge.points
                            .iter()
                            .map(|point| Point {
                                x: point.x,
                                y: point.y,
                            })
                            .collect()
                    })
            })
            .collect();
        let paths = route(&nodes, edges, bends);
        Placement { nodes, edges: paths }
    }
}

/// The number of columns in the fallback grid.
const COLUMNS: usize = 6;

fn grid_layout(sizes: &[Size], edges: &[(usize, usize)]) -> Placement {
    let column_width = sizes.iter().map(|size| size.width).fold(0.0, f64::max) + NODE_GAP;
    let row_height = sizes.iter().map(|size| size.height).fold(0.0, f64::max) + LAYER_GAP;
    let nodes: Vec<Rect> = sizes
        .iter()
        .enumerate()
        .map(|(index, size)| {
            #[expect(clippy::cast_precision_loss, reason = "a picture has few nodes")]
            let (column, row) = ((index % COLUMNS) as f64, (index / COLUMNS) as f64);
            Rect {
                x: column * column_width,
                y: row * row_height,
                width: size.width,
                height: size.height,
            }
        })
        .collect();
    let paths = edges
        .iter()
        .map(|&(owner, dependent)| vec![bottom_centre(&nodes[owner]), top_centre(&nodes[dependent])])
        .collect();
    Placement { nodes, edges: paths }
}

fn bottom_centre(node: &Rect) -> Point {
    Point {
        x: node.x + node.width / 2.0,
        y: node.y + node.height,
    }
}

fn top_centre(node: &Rect) -> Point {
    Point {
        x: node.x + node.width / 2.0,
        y: node.y,
    }
}

#[cfg(test)]
mod tests {
    use super::{Layered, Layout, Size};

    const SIZE: Size = Size {
        width: 140.0,
        height: 46.0,
    };

    #[test]
    fn owners_are_placed_above_their_dependents() {
        let placement = Layered.place(&[SIZE; 4], &[(0, 1), (0, 2), (2, 3)]);
        assert!(placement.nodes[0].y < placement.nodes[1].y);
        assert!(placement.nodes[2].y < placement.nodes[3].y);
        assert!(placement.edges.iter().all(|edge| edge.len() >= 2));
    }

    #[test]
    fn cycles_and_self_references_are_placed() {
        let placement = Layered.place(&[SIZE; 2], &[(0, 1), (1, 0), (1, 1)]);
        assert_eq!(placement.nodes.len(), 2);
        assert_ne!(placement.nodes[0], placement.nodes[1]);
    }
}
