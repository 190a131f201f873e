//! Components and hooks that all lenses share. They know nothing about the app's state.

pub mod chart;
mod drawer;
mod flag_slider;
mod focus;
mod icon;
mod job;
mod menu;
mod motion;
mod panel;
mod progress;
mod scroll;
mod segments;
mod select;
mod stage;
mod step_list;
mod terms;
mod timeline;

pub use drawer::Drawer;
pub use flag_slider::FlagSlider;
pub use focus::{focus, use_borrowed_focus};
pub use icon::{Icon, Shape};
pub use job::{Job, JobSlot, TimeSlicer, now_ms, paint, use_job};
pub use menu::{Menu, MenuButton, MenuItem, command_line};
pub use motion::{Motion, use_motion};
pub use panel::{PanelState, PanelTab, SidePanel};
pub use progress::Progress;
pub use scroll::reveal;
pub use segments::{Segment, Segments};
pub use select::Select;
pub use stage::{Activation, Playhead, Stage, use_playhead};
pub use step_list::{OperationRow, StepList, StepRow, StepTarget};
pub use terms::{Glossary, Terms};
pub use timeline::{Move, StepCommand, Timeline};

/// The language of the page.
#[yew::hook]
pub fn use_lang() -> kubeloupe_formats::text::Lang {
    yew::use_context().unwrap_or_default()
}

pub fn prefers_reduced_motion() -> bool {
    let query =
        web_sys::window().and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
    query.is_some_and(|query| query.matches())
}
