//! Requests, responses and watch events.

mod cluster;
mod request;
mod response;
mod watch;

pub use cluster::Cluster;
pub use request::{
    Create, DeleteOptions, Finalize, NamespaceStatus, OwnerDirective, OwnerPatch, Patch, PatchForm, Policy,
    Request, Target, Verb,
};
pub use response::{Body, Response};
pub use watch::{Change, WatchEvent};
