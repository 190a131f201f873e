//! Geometry types and the [`Layout`] trait.

/// A point in CSS pixels. `x` grows to the right and `y` downwards.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

/// An axis-aligned rectangle whose top left corner is at `x` and `y`.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// The result of a [`Layout`].
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Placement {
    /// The rectangle of each node, in input order.
    pub nodes: Vec<Rect>,
    /// The points of each edge, from the owner to the dependent.
    pub edges: Vec<Vec<Point>>,
}

/// A graph layout algorithm.
pub trait Layout {
    /// Places nodes of these sizes. Each edge is a pair of node indexes: the owner, then the dependent.
    fn place(&self, sizes: &[Size], edges: &[(usize, usize)]) -> Placement;
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Self {
        Point { x, y }
    }
}

impl Rect {
    pub const fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Rect { x, y, width, height }
    }

    pub(crate) fn right(&self) -> f64 {
        self.x + self.width
    }

    pub(crate) fn bottom(&self) -> f64 {
        self.y + self.height
    }

    pub(crate) fn centre(&self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// The same size, with its corner at the origin.
    pub(crate) fn at_origin(&self) -> Rect {
        Rect::new(0.0, 0.0, self.width, self.height)
    }

    /// Returns the rectangle with a margin added on every side.
    #[must_use]
    pub fn expanded(&self, margin: f64) -> Rect {
        Rect::new(
            self.x - margin,
            self.y - margin,
            self.width + 2.0 * margin,
            self.height + 2.0 * margin,
        )
    }

    /// Whether `point` is inside the rectangle or on its border.
    pub fn contains(&self, point: Point) -> bool {
        (self.x..=self.x + self.width).contains(&point.x)
            && (self.y..=self.y + self.height).contains(&point.y)
    }

    /// Whether the rectangles overlap or touch.
    pub fn intersects(&self, other: &Rect) -> bool {
        self.x <= other.x + other.width
            && other.x <= self.x + self.width
            && self.y <= other.y + other.height
            && other.y <= self.y + self.height
    }

    /// Whether `other` is entirely inside this rectangle.
    pub fn covers(&self, other: &Rect) -> bool {
        self.x <= other.x
            && self.y <= other.y
            && other.x + other.width <= self.x + self.width
            && other.y + other.height <= self.y + self.height
    }

    /// Returns the smallest rectangle that contains both.
    #[must_use]
    pub fn union(&self, other: &Rect) -> Rect {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Rect {
            x,
            y,
            width: (self.x + self.width).max(other.x + other.width) - x,
            height: (self.y + self.height).max(other.y + other.height) - y,
        }
    }
}

impl Placement {
    /// Returns the bounding box of all nodes and edges.
    pub fn bounds(&self) -> Rect {
        let mut corners = self
            .nodes
            .iter()
            .flat_map(|node| {
                [
                    Point { x: node.x, y: node.y },
                    Point {
                        x: node.x + node.width,
                        y: node.y + node.height,
                    },
                ]
            })
            .chain(self.edges.iter().flatten().copied());
        let Some(first) = corners.next() else {
            return Rect::default();
        };
        let (min_corner, max_corner) = corners.fold((first, first), |(min_corner, max_corner), point| {
            (
                Point {
                    x: min_corner.x.min(point.x),
                    y: min_corner.y.min(point.y),
                },
                Point {
                    x: max_corner.x.max(point.x),
                    y: max_corner.y.max(point.y),
                },
            )
        });
        Rect {
            x: min_corner.x,
            y: min_corner.y,
            width: max_corner.x - min_corner.x,
            height: max_corner.y - min_corner.y,
        }
    }

    /// Translates all nodes and edges.
    pub fn shift(&mut self, offset: Point) {
        for node in &mut self.nodes {
            node.x += offset.x;
            node.y += offset.y;
        }
        for point in self.edges.iter_mut().flatten() {
            point.x += offset.x;
            point.y += offset.y;
        }
    }
}
