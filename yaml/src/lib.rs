//! Converts a YAML document to a byte stream of events, and reads that stream.
//!
//! The YAML parser is large, and JSON input does not need it. With bytes as the interface, the parser can be a separate
//! WebAssembly module that loads on demand. Native builds use the same byte stream, so they behave like WebAssembly
//! builds.
//!
//! Documents are read as kubectl reads them: scalars follow YAML 1.1, keys become strings, and the last of several
//! equal keys wins. Aliases and merge keys are expanded within the given [`Bounds`].
//!
//! A stream ends with [`Event::Fault`] if the document is invalid, and otherwise with [`Event::End`]. After that,
//! [`Events::duplicate_keys`] lists the keys that were repeated.
//!
//! # Example
//!
//! ```
//! # #[cfg(feature = "parser")] {
//! use kubeloupe_yaml::{Bounds, Event, Events, Request, events};
//!
//! let bounds = Bounds { depth: 64, aliases: 100, expansion: 10_000 };
//! // `refusal` is set only to find the position of a node that the caller rejected.
//! let bytes = events("kind: Pod", Request { bounds, refusal: None });
//!
//! let mut reader = Events::new(&bytes);
//! for expected in [Event::Mapping, Event::Text("kind"), Event::Text("Pod"), Event::Close, Event::End] {
//!     assert_eq!(reader.read(), Ok(expected));
//! }
//! # }
//! ```
//!
//! # Features
//!
//! Reading with [`Events`] needs no feature.
//!
//! - `parser` adds `events`, which parses YAML in this program.
//! - `external-parser` adds `set_external_parser` and `parse`, which register and call a parser that JavaScript provides.

#[cfg(feature = "parser")]
mod builder;
mod event;
#[cfg(feature = "external-parser")]
mod external;
#[cfg(feature = "parser")]
mod mapping;
#[cfg(feature = "parser")]
mod parsers;
mod request;
#[cfg(feature = "parser")]
mod scalar;

pub use event::{DecodeError, Event, Events, Fault};
#[cfg(feature = "external-parser")]
pub use external::{parse, set_external_parser};
#[cfg(feature = "parser")]
pub use parsers::events;
pub use request::{Bounds, RejectedNode, Request};
