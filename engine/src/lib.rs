//! Interactive simulations, shared by the app and the npm package.
//!
//! A [`Run`] plays a scenario and can return to any of its steps. A [`Session`] puts one or more runs on a common
//! timeline. A view supplies a [`Recorder`], which collects the data that it draws.
//!
//! Nothing here reads a clock or blocks: the caller advances a session in slices, and cancels it by dropping it.
//!
//! ```
//! use kubeloupe_engine::{Run, Session};
//! use kubeloupe_formats::{Source, limits::Limits, scenario::read_scenario};
//!
//! let bytes = br#"{"kubeloupe": "v1",
//!   "objects": [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "shop", "name": "a"}}],
//!   "actions": [{"delete": {"kind": "ConfigMap", "namespace": "shop", "name": "a"}}]}"#;
//! let source = Source { name: "example.json", bytes };
//! let scenario = read_scenario(source, &mut |_| Ok(Vec::new()), Limits::default()).unwrap();
//!
//! let mut session = Session::new(Run::from_scenario(scenario.into(), ()));
//! while !session.advance(100)? {}
//! session.seek(session.length())?;
//! assert_eq!(session.primary().world().api().objects().count(), 0);
//! session.seek(0)?;
//! assert_eq!(session.primary().world().api().objects().count(), 1);
//! # Ok::<(), kubeloupe_core::sim::HistoryError>(())
//! ```

#[macro_use]
extern crate kubeloupe_formats;

mod compat;
pub mod events;
pub mod examples;
pub mod figure;
pub mod glossary;
pub mod kubectl;
mod lens;
pub mod lesson;
pub mod nodes;
pub mod picture;
mod recorder;
mod run;
mod scenario_file;
mod session;
pub mod text;
pub mod view;
pub mod workloads;
pub mod yaml;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use lens::Lens;
pub use recorder::{RecordedStep, Recorder};
pub use run::{Branch, Run};
pub use scenario_file::ScenarioFile;
pub use session::Session;
