//! Deletion events. `extract` finds them in a step, `key_steps` picks the important ones, `series` groups those that
//! repeat, and `caption` and `end_event` describe them. `attempts` and `affected` store data from across the run, which
//! the deletion view needs to draw a single step.

mod affected;
mod attempts;
mod caption;
mod disabled_controller;
mod end_event;
mod event;
mod extract;
mod key_steps;
mod series;
mod stale_graph;

pub(crate) use affected::{ObjectRecord, is_visible_write};
pub(crate) use attempts::{Operation, http_method};
pub(crate) use disabled_controller::awaited_disabled_controller;
pub(super) use event::{NAMES, full_name};
pub(crate) use extract::finalizers;
pub use key_steps::KeySteps;
