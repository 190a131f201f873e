//! Geometry, graph layouts and drawing, shared by the interactive app and by figures.
//!
//! Drawing code writes to a [`Pen`]. A [`Group`] is a pen that records [`Shape`]s, which become SVG elements, an SVG
//! file or JSON. The app also has a pen for a canvas.

mod drawing;
mod edge;
mod ink;
mod layered;
mod layout;
mod measure;
mod motion;
mod node;
mod pack;
mod pen;
mod positions;
mod route;
mod status;
mod svg;
pub mod symbols;
mod synchronize;
mod tidy;
mod tone;

pub(crate) use drawing::{Dial, is_default};
pub use drawing::{Drawing, Group, Shape};
pub use edge::{EdgeStyle, label_point};
pub use ink::Ink;
pub use layered::Layered;
pub(crate) use layout::Placement;
pub use layout::{Layout, Point, Rect, Size};
pub(crate) use measure::MONO_WIDTH;
pub use measure::{fit, text_width, wrap};
pub(crate) use measure::{fit_among, fit_phrase};
pub(crate) use motion::Keyframe;
pub use motion::{Clip, Transition};
pub use node::{Label, NodeStyle, Row, badge};
pub use pack::{find_root, pack_grid, pack_rows, preferred_row_width};
pub use pen::{Anchor, Line, PathSegment, Pen, Stroke};
pub(crate) use positions::{add_position, anchors};
pub use route::route;
pub use status::{ReferenceStatus, grace_percent};
pub(crate) use svg::escape_xml;
pub use svg::svg_file;
pub(crate) use synchronize::synchronize;
pub use tidy::Tidy;
pub use tone::Tone;

/// The smallest zoom factor at which text is drawn.
pub const MIN_TEXT_SCALE: f64 = 0.5;
/// Below this zoom factor, boxes are plain rectangles and edges are straight.
pub const MIN_DETAIL_SCALE: f64 = 0.16;
