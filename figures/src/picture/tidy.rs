use super::pack::pack_rows;
use super::{Layout, Placement, Point, Rect, Size, route};

/// A linear-time "tidy tree" layout that places each dependent below its first owner.
///
/// Additional owners get edges, but do not affect the positions of their dependents.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tidy;

/// The horizontal gap between sibling subtrees.
const SIBLING_GAP: f64 = 22.0;
/// The vertical gap between an owner and its dependents.
const LEVEL_GAP: f64 = 54.0;
/// A row of dependents wraps at this width.
const MAX_ROW_WIDTH: f64 = 2_400.0;

const NO_PARENT: usize = usize::MAX;

impl Layout for Tidy {
    fn place(&self, sizes: &[Size], edges: &[(usize, usize)]) -> Placement {
        let nodes = place_nodes(sizes, edges);
        let paths = route(&nodes, edges, vec![Vec::new(); edges.len()]);
        Placement { nodes, edges: paths }
    }
}

fn place_nodes(sizes: &[Size], edges: &[(usize, usize)]) -> Vec<Rect> {
    let parents = first_owners(sizes.len(), edges);
    let (starts, children) = child_lists(&parents);
    let order = breadth_first_order(&parents, &starts, &children);
    // Bottom-up: compute the size of each subtree, and its offset within its parent's subtree.
    let mut subtree_sizes = sizes.to_vec();
    let mut offsets = vec![Point::default(); sizes.len()];
    let mut node_indents = vec![0.0; sizes.len()];
    for &node in order.iter().rev() {
        let node_children = &children[starts[node]..starts[node + 1]];
        if node_children.is_empty() {
            continue;
        }
        let child_sizes: Vec<Size> = node_children.iter().map(|&child| subtree_sizes[child]).collect();
        let (points, _, children_size) = pack_rows(
            &child_sizes,
            &vec![None; child_sizes.len()],
            MAX_ROW_WIDTH,
            SIBLING_GAP,
        );
        let width = children_size.width.max(sizes[node].width);
        let indent = (width - children_size.width) / 2.0;
        let children_top = sizes[node].height + LEVEL_GAP;
        for (&child, point) in node_children.iter().zip(points) {
            offsets[child] = Point {
                x: point.x + indent,
                y: point.y + children_top,
            };
        }
        node_indents[node] = (width - sizes[node].width) / 2.0;
        subtree_sizes[node] = Size {
            width,
            height: children_top + children_size.height,
        };
    }
    // Top-down: convert the offsets to absolute positions.
    let mut x = 0.0;
    for &node in &order {
        if parents[node] == NO_PARENT {
            offsets[node] = Point { x, y: 0.0 };
            x += subtree_sizes[node].width + SIBLING_GAP;
        } else {
            let parent_offset = offsets[parents[node]];
            offsets[node] = Point {
                x: offsets[node].x + parent_offset.x,
                y: offsets[node].y + parent_offset.y,
            };
        }
    }
    (0..sizes.len())
        .map(|node| Rect {
            x: offsets[node].x + node_indents[node],
            y: offsets[node].y,
            width: sizes[node].width,
            height: sizes[node].height,
        })
        .collect()
}

/// Returns each node's first owner. Each cycle is broken by making one of its nodes a root.
fn first_owners(count: usize, edges: &[(usize, usize)]) -> Vec<usize> {
    let mut parents = vec![NO_PARENT; count];
    for &(owner, dependent) in edges {
        if owner != dependent && parents[dependent] == NO_PARENT {
            parents[dependent] = owner;
        }
    }
    // 0: unvisited, 1: on the current path, 2: known to lead to a root.
    let mut state = vec![0_u8; count];
    let mut path = Vec::new();
    for start in 0..count {
        let mut node = start;
        loop {
            match state[node] {
                0 => {
                    state[node] = 1;
                    path.push(node);
                    if parents[node] == NO_PARENT {
                        break;
                    }
                    node = parents[node];
                }
                1 => {
                    parents[node] = NO_PARENT;
                    break;
                }
                _ => break,
            }
        }
        for visited_node in path.drain(..) {
            state[visited_node] = 2;
        }
    }
    parents
}

/// Returns `(starts, children)`, where the children of node `i` are `children[starts[i]..starts[i + 1]]`.
fn child_lists(parents: &[usize]) -> (Vec<usize>, Vec<usize>) {
    let mut starts = vec![0_usize; parents.len() + 1];
    for &parent in parents.iter().filter(|&&parent| parent != NO_PARENT) {
        starts[parent + 1] += 1;
    }
    for node in 0..parents.len() {
        starts[node + 1] += starts[node];
    }
    let mut next_slots = starts.clone();
    let mut children = vec![0; starts[parents.len()]];
    for (node, &parent) in parents.iter().enumerate() {
        if parent != NO_PARENT {
            children[next_slots[parent]] = node;
            next_slots[parent] += 1;
        }
    }
    (starts, children)
}

/// Returns the nodes in breadth-first order, so that each parent precedes its children.
fn breadth_first_order(parents: &[usize], starts: &[usize], children: &[usize]) -> Vec<usize> {
    let mut order: Vec<usize> = (0..parents.len())
        .filter(|&node| parents[node] == NO_PARENT)
        .collect();
    let mut index = 0;
    while let Some(&node) = order.get(index) {
        order.extend_from_slice(&children[starts[node]..starts[node + 1]]);
        index += 1;
    }
    order
}

#[cfg(test)]
mod tests {
    use super::{Layout, Rect, Size, Tidy};

    const SIZE: Size = Size {
        width: 140.0,
        height: 46.0,
    };

    fn overlaps(rect: &Rect, other: &Rect) -> bool {
        rect.x < other.x + other.width
            && other.x < rect.x + rect.width
            && rect.y < other.y + other.height
            && other.y < rect.y + rect.height
    }

    #[test]
    fn owners_are_centred_above_their_dependents_without_overlaps() {
        let edges = [(0, 1), (0, 2), (1, 3), (1, 4), (2, 5), (2, 4)];
        let placement = Tidy.place(&[SIZE; 6], &edges);
        for (node, rect) in placement.nodes.iter().enumerate() {
            assert!(placement.nodes[..node].iter().all(|other| !overlaps(rect, other)));
        }
        for &(owner, dependent) in &edges {
            assert!(placement.nodes[owner].y < placement.nodes[dependent].y);
        }
        let centre_x = |rect: &Rect| rect.x + rect.width / 2.0;
        let children_centre = f64::midpoint(centre_x(&placement.nodes[3]), centre_x(&placement.nodes[4]));
        assert!((centre_x(&placement.nodes[1]) - children_centre).abs() < 1e-9);
    }

    #[test]
    fn cycles_self_references_and_long_chains_are_placed() {
        let placement = Tidy.place(&[SIZE; 3], &[(0, 1), (1, 2), (2, 0), (1, 1)]);
        assert!(!overlaps(&placement.nodes[0], &placement.nodes[1]));
        assert!(!overlaps(&placement.nodes[1], &placement.nodes[2]));
        let chain: Vec<(usize, usize)> = (1..50_000).map(|node| (node - 1, node)).collect();
        let placement = Tidy.place(&vec![SIZE; 50_000], &chain);
        assert!(placement.nodes[49_999].y > placement.nodes[0].y);
    }

    #[test]
    fn a_long_row_of_dependents_is_wrapped() {
        let edges: Vec<(usize, usize)> = (1..=100).map(|node| (0, node)).collect();
        let bounds = Tidy.place(&vec![SIZE; 101], &edges).bounds();
        assert!(bounds.width < 2_600.0, "{}", bounds.width);
    }
}
