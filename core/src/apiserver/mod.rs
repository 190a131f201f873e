//! The API server: its store, validation, and the DELETE protocol.

mod address;
mod create;
mod definition;
mod delete;
mod heartbeat;
mod hold;
mod labels;
mod namespace;
mod node_facts;
mod put;
mod quota;
mod references;
mod server;
mod store;
mod tolerations;
mod update;
mod validation;

use crate::object::Name;
use alloc::sync::Arc;

pub use crate::model::{
    Body, Change, Cluster, Create, DeleteOptions, Finalize, NamespaceStatus, OwnerDirective, OwnerPatch,
    Patch, PatchForm, Policy, Request, Response, Target, Verb, WatchEvent,
};
pub use crate::object::{Cause, CauseReason, Field, Reason, Status};
pub use heartbeat::Heartbeat;
pub use hold::Held;
pub(crate) use hold::Hold;
pub use server::ApiServer;
pub use validation::NameForm;

/// The name of `text`. Strings that are known already are found without touching what other worlds share.
pub(crate) fn intern(cluster: &mut Cluster, text: &str) -> Name {
    match cluster.names.find(text) {
        Some(name) => name,
        None => Arc::make_mut(&mut cluster.names).intern(text),
    }
}
