//! The simulated API server: storage, admission, validation and request handling.

mod crd;
mod create;
mod delete;
mod generate_name;
mod heartbeat;
mod injected_failure;
mod ip_address;
mod labels;
pub(crate) mod namespace;
mod node_facts;
mod pod_update;
mod put;
mod quota;
mod references;
mod server;
mod store;
#[doc(hidden)]
pub mod tolerations;
mod update;
mod validation;

use crate::object::Name;
use alloc::sync::Arc;

pub use crate::model::{
    Body, Change, Cluster, Create, DeleteOptions, Finalize, NamespaceStatus, OwnerDirective, OwnerPatch,
    Patch, PatchForm, Policy, Request, Response, Target, Update, Verb, WatchEvent,
};
pub use crate::object::internal::{Cause, CauseReason, Field, Reason, Status};
pub(crate) use heartbeat::Heartbeat;
pub(crate) use injected_failure::InjectedFailure;
pub use server::ApiServer;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::injected_failure::FailingRequest;
    pub use super::validation::NameForm;
    pub use crate::model::JsonBody;
}

/// Interns a string. The string table is shared between clones of a simulation, so it is copied only if the string is
/// new.
pub(crate) fn intern(cluster: &mut Cluster, text: &str) -> Name {
    match cluster.names.find(text) {
        Some(name) => name,
        None => Arc::make_mut(&mut cluster.names).intern(text),
    }
}
