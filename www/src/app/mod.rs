//! The shell around the lenses: the top bar, dialogs and start-up.

mod busy_strip;
mod cluster_form;
mod controller_picker;
mod embed_panel;
mod find_box;
mod help_sheet;
mod listener;
mod notes_sheet;
mod open_sheet;
mod opening;
mod problem_notice;
mod root;
mod rule_sheet;
mod share_sheet;
mod top_bar;
mod version_sheet;
mod workbench;

pub use listener::Listener;
pub use opening::Opening;
pub use root::{App, Props as AppProps};
