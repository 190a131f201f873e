//! The ReplicaSet controller.

mod controller;
mod driver;
mod handlers;
mod manage;
mod status;
mod sync;

pub use crate::model::PodEvent;
pub use controller::{ControllerEvent, ReplicaSetConfig, ReplicaSetController};
pub use sync::SyncAction;
