//! Deletion events. `extract` finds them in a step, `key_steps` picks the important ones, and `caption` and `end_event`
//! describe them. `attempts` and `affected` store data from across the run, which the picture needs to draw a single
//! step.

mod affected;
mod attempts;
mod caption;
mod end_event;
mod event;
mod extract;
mod key_steps;
mod switched_off;

pub(crate) use affected::{ObjectRecord, is_visible_write};
pub(crate) use attempts::{Check, verb_name};
pub(super) use event::{NAMES, full_name};
pub(crate) use extract::finalizers;
pub use key_steps::KeySteps;
pub(crate) use switched_off::switched_off_controller;
