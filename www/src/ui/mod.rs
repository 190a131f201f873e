//! Components and hooks that all lenses share. They know nothing about the app's state.

mod icon;
mod job;
mod playback;
mod progress;
mod select;
mod speed;
mod step_bar;

pub use icon::{Icon, Shape};
pub use job::{Job, TimeSlicer, now_ms, paint, use_job};
pub use progress::Progress;
pub use select::Select;
pub use speed::Speed;
pub use step_bar::{StepBar, StepCommand};

/// The language of the page.
#[yew::hook]
pub fn use_lang() -> kubeloupe_formats::text::Lang {
    yew::use_context().unwrap_or_default()
}
pub mod chart;
