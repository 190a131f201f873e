//! Readers and reports for `kubeloupe-core`.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`dump`] | Reads the output of `kubectl get`, as JSON or YAML. |
//! | [`scenario`] | Reads and runs scenario files. |
//! | [`forecast`] | Reports what a deletion would do. |
//! | [`diagnosis`] | Reports why objects are stuck, and how to fix them. |
//! | [`template`] | Reads the pod templates in files. |
//! | [`text`] | Formats messages in English and Simplified Chinese. |
//!
//! The crate opens no files or connections. You pass bytes in a [`Source`]. Invalid input, or input that exceeds the
//! [`limits`], returns a [`LoadError`] with its location.
//!
//! # Example
//!
//! Run a scenario in which a finalizer blocks a deletion:
//!
//! ```
//! use kubeloupe_formats::Source;
//! use kubeloupe_formats::limits::Limits;
//! use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};
//!
//! let bytes = br#"{
//!   "kubeloupe": "v1",
//!   "objects": [{
//!     "apiVersion": "v1",
//!     "kind": "ConfigMap",
//!     "metadata": { "name": "settings", "namespace": "shop", "finalizers": ["example.com/hold"] }
//!   }],
//!   "actions": [{ "delete": { "kind": "ConfigMap", "namespace": "shop", "name": "settings" } }],
//!   "expect": { "objects": [{ "ref": "ConfigMap shop/settings", "fate": "stuck" }] }
//! }"#;
//!
//! // The loader supplies the dumps that a scenario lists under `files`. This one lists none.
//! let mut loader = |name: &str| Err(format!("{name} is not available"));
//! let scenario = read_scenario(Source { name: "hold.json", bytes }, &mut loader, Limits::default())?;
//!
//! let result = run_scenario(&scenario, RunOptions::default());
//! assert!(result.quiescent);
//! assert!(result.expectations[0].ok);
//! # Ok::<(), kubeloupe_formats::LoadError>(())
//! ```
//!
//! # Features
//!
//! `yaml`, on by default, links the YAML parser. The WebAssembly builds turn it off and load the parser on demand.

#[macro_use]
#[doc(hidden)]
pub mod catalogue;
pub mod diagnosis;
#[doc(hidden)]
pub mod dot;
pub mod dump;
#[doc(hidden)]
pub mod error;
mod escape;
pub mod forecast;
#[doc(hidden)]
pub mod input;
mod kind_lookup;
pub mod limits;
#[doc(hidden)]
pub mod live;
#[doc(hidden)]
pub mod manifest;
#[doc(hidden)]
pub mod privacy;
#[doc(hidden)]
pub mod result;
pub mod scenario;
mod short_names;
#[doc(hidden)]
pub mod snapshot;
#[doc(hidden)]
pub mod survival;
pub mod template;
pub mod text;
#[doc(hidden)]
pub mod title;
#[cfg(test)]
mod typescript;
#[doc(hidden)]
pub mod versions;
#[doc(hidden)]
pub mod wire;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use crate::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use error::{Expected, Found, LoadError, Place, Problem, Vocabulary, Warning, WarningKind};
pub use input::Source;
