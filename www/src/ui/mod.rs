//! Components and hooks that all lenses share. They know nothing about the app's state.

#[cfg(test)]
mod browser_tests;
pub mod chart;
mod dock;
mod drawer;
mod focus;
mod icon;
mod job;
mod menu;
mod playback;
mod progress;
mod prompt;
mod segments;
mod select;
mod speed;
mod stage;
mod step_bar;
mod terms;

pub use dock::{Dock, use_rest};
pub use drawer::{Drawer, DrawerButton};
pub use icon::{Icon, Shape};
pub use job::{Job, JobSlot, TimeSlicer, now_ms, paint, use_job};
pub use menu::{Menu, MenuButton, MenuItem};
pub use playback::prefers_reduced_motion;
pub use progress::Progress;
pub use prompt::{Prompt, PromptEntry};
pub use segments::{Segment, Segments};
pub use select::Select;
pub use speed::Speed;
pub use stage::{Activation, Playhead, Stage, use_playhead};
pub use step_bar::{StepBar, StepCommand};
pub use terms::{Glossary, Terms};

/// The language of the page.
#[yew::hook]
pub fn use_lang() -> kubeloupe_formats::text::Lang {
    yew::use_context().unwrap_or_default()
}
