//! Deletion events. `extract` finds them in a step, `key_steps` picks the important ones, and `caption` and `closing`
//! describe them.

mod caption;
mod closing;
mod event;
mod extract;
mod key_steps;

pub(super) use event::{NAMES, full_name};
pub use key_steps::KeySteps;
