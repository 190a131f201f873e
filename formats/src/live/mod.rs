//! Reads a live cluster through its API, using only GET requests. By default, only metadata is requested.
//!
//! This module opens no connections. The caller takes requests from a [`LiveReader`], sends them, and passes the
//! responses back.

mod access;
mod address;
mod discovery;
mod error;
mod listing;
mod options;
mod reader;
mod reply;
mod request;
mod resource;
mod retry;

pub use access::Access;
pub use address::{Base, InvalidNamespace, Namespace};
pub use error::LiveError;
pub use options::LiveOptions;
pub use reader::{LiveReader, LiveSnapshot, Progress};
pub use reply::Reply;
pub use request::{Request, RequestId};
