//! The picture of owners and dependents: what is in it, where it stands, how it is drawn. Nothing here knows Yew.

mod arrange;
mod camera;
mod fingers;
mod glide;
mod label;
mod look;
mod node;
mod paint;
mod picture;
mod prepare;
mod scene;
mod settle;
#[cfg(test)]
mod tests;

pub use arrange::{Arrangement, Arranging, LAYERED_MOST};
pub use camera::Camera;
pub use fingers::Fingers;
pub use glide::{Glide, Standing};
pub use kubeloupe_engine::picture::{Ink, Label, Line, PathSegment, Pen, Point, Rect, Size, Stroke, Tone};
pub use label::{box_size, label};
pub use look::{EdgeLooks, Look, Tally, tone};
pub use node::{Common, Group, Node};
pub use paint::{Part, draw, draw_frame, draw_heading, draw_node, drawn_edges};
pub use picture::{Edge, MOST_NODES, Making, PART, Picture, Subject, Way};
pub use prepare::{Prepared, Preparing, Wish, carried};
pub use scene::{Heading, Scene};
pub use settle::settle;
