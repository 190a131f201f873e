//! The ReplicaSet controller.

mod controller;
mod handlers;
mod manage;
mod status;
mod sync;

pub use crate::model::PodEvent;
pub use controller::{ReplicaSetConfig, ReplicaSetController, Told};
pub use sync::{Deed, View};
