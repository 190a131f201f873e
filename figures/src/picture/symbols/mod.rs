//! The symbols that all pictures share. Stored objects are light, and whatever acts is dark. Red, amber and green mean
//! state, which a shape or a word always repeats. `docs/pictures.md` opens with the sheet of these symbols.
//!
//! The puzzles and the app draw with this module. It is not a stable API.

mod actor;
mod glyph;
mod object;
mod place;
mod pod;
mod shapes;
#[cfg(test)]
mod sheet;

pub use actor::{Check, Mark, darken, draw_actor, draw_actor_title, draw_server, draw_well};
pub(crate) use actor::{draw_menu_button, menu_button_width};
pub use glyph::Glyph;
pub use object::{BoxMetrics, ObjectSymbol, StateLabel, draw_finalizer};
pub(crate) use object::{finalizer_width, fit_kind, reference_stroke, relation_stroke};
pub(crate) use place::{
    NodeSymbol, TAB_HEIGHT, draw_heartbeat, draw_namespace, draw_tab, draw_zone, tab_width,
};
pub(crate) use pod::DrawPod;
pub use shapes::{Pill, centred_line, draw_arrowhead};
pub(crate) use shapes::{draw_arrow, draw_bar, draw_circle, draw_tag};

use super::Ink;

/// A foreground colour and its background colour.
pub type Colours = (Ink, Ink);
pub(crate) const GOOD: Colours = (Ink::Kept, Ink::KeptBg);
pub(crate) const PAUSED: Colours = (Ink::Waiting, Ink::WaitingBg);
pub(crate) const WARNING: Colours = (Ink::Stuck, Ink::StuckBg);
pub(crate) const BAD: Colours = (Ink::Deleted, Ink::DeletedBg);
pub(crate) const NEUTRAL: Colours = (Ink::Heading, Ink::Sunk);
pub const REQUEST: Colours = (Ink::OnAccent, Ink::Accent);
pub const REFUSAL: Colours = BAD;
pub const WATCH_EVENT: Colours = (Ink::OnAccent, Ink::Orphaned);

/// How much wider bold text is than regular text.
pub(crate) const BOLD_WIDTH_FACTOR: f64 = 1.1;
