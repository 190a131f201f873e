//! Former names of items in [`crate::picture`].

use crate::picture::{
    EdgeStyle, MIN_DETAIL_SCALE, MIN_TEXT_SCALE, NodeStyle, Point, Rect, ReferenceStatus, Size, Tone,
    find_root, pack_grid, pack_rows, preferred_row_width,
};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;

#[doc(hidden)]
#[deprecated(note = "renamed to `PathSegment`")]
pub use crate::picture::PathSegment as Piece;

#[doc(hidden)]
#[deprecated(note = "renamed to `EdgeStyle`")]
pub type EdgeLook = EdgeStyle;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeStyle`")]
pub type NodeLook = NodeStyle;

#[doc(hidden)]
#[deprecated(note = "renamed to `MIN_TEXT_SCALE`")]
pub const READABLE: f64 = MIN_TEXT_SCALE;

#[doc(hidden)]
#[deprecated(note = "renamed to `MIN_DETAIL_SCALE`")]
pub const SPOT: f64 = MIN_DETAIL_SCALE;

#[doc(hidden)]
#[deprecated(note = "renamed to `preferred_row_width`")]
pub fn good_width(sizes: impl Iterator<Item = Size>, gap: f64) -> f64 {
    preferred_row_width(sizes, gap)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `pack_rows`")]
pub fn in_rows(sizes: &[Size], rows: &[Option<u32>], width: f64, gap: f64) -> (Vec<Point>, Vec<u32>, Size) {
    pack_rows(sizes, rows, width, gap)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `pack_grid`")]
pub fn in_grid(sizes: &[Size], gap: f64) -> (Vec<Point>, Size) {
    pack_grid(sizes, gap)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `find_root`")]
pub fn leader(parents: &mut [usize], index: usize) -> usize {
    find_root(parents, index)
}

impl Rect {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `intersects`")]
    pub fn meets(&self, other: &Rect) -> bool {
        self.intersects(other)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `union`")]
    #[must_use]
    pub fn with(&self, other: &Rect) -> Rect {
        self.union(other)
    }
}

impl ReferenceStatus<'_> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `style`")]
    pub fn look(&self, lang: Lang) -> EdgeStyle {
        self.style(lang)
    }
}

impl Tone {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `css_class`")]
    pub fn word(self) -> &'static str {
        self.css_class()
    }
}

impl NodeStyle {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_object`")]
    pub fn of(world: &World, object: &Object) -> Self {
        Self::from_object(world, object)
    }
}
