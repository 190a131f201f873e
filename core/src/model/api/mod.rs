//! Requests, responses and watch events.

mod cluster;
mod request;
mod response;
mod watch;

pub use cluster::Cluster;
pub use request::{
    Create, DeleteOptions, Finalize, JsonBody, NamespaceStatus, OwnerDirective, OwnerPatch, Patch, PatchForm,
    Policy, Request, Target, Update, Verb,
};
pub use response::{Body, Response};
pub use watch::{Change, WatchEvent};
