//! Interactive simulations, shared by the web app and the npm package.
//!
//! A [`Run`] plays a scenario and can return to any of its steps. A [`Session`] puts one or more runs on a common
//! timeline. Each of the app's views supplies a [`Recorder`], which collects the data that the view draws.
//!
//! [`kubectl`] turns a command into scenario actions. The modules that are hidden from this documentation exist for the
//! app and the npm package, and can change at any time.
//!
//! Nothing here reads a clock or blocks: the caller advances a session a few steps at a time, and cancels it by
//! dropping it.
//!
//! ```
//! use kubeloupe_engine::{Run, Session};
//! use kubeloupe_formats::{Source, limits::Limits, scenario::read_scenario};
//!
//! let bytes = br#"{"kubeloupe": "v2", "start": "listed",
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

#[doc(hidden)]
pub mod budget;
#[doc(hidden)]
pub mod document;
#[doc(hidden)]
pub mod examples;
#[doc(hidden)]
pub mod glossary;
pub mod kubectl;
#[doc(hidden)]
pub mod lenses;
mod recorder;
mod run;
#[doc(hidden)]
pub mod scenario_file;
mod session;
#[doc(hidden)]
pub mod text;
#[doc(hidden)]
pub mod view;
#[doc(hidden)]
pub mod yaml;
#[doc(hidden)]
pub mod zone_table;

/// The ids and variables of this crate's messages in `locales`.
#[doc(hidden)]
pub mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use recorder::{RecordedStep, Recorder};
pub use run::Run;
pub use session::Session;

/// The examples of the manual.
#[cfg(doctest)]
#[doc = include_str!("../../docs/rust.md")]
mod manual {}
