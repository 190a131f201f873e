//! The picture of more objects than the painter draws. Similar objects are grouped, and the user pans and zooms.

mod component;
mod input;
mod pen;
mod surface;

pub use component::Canvas;
pub use surface::Surface;
