//! The ReplicaSet and Deployment controllers, the revision history of StatefulSets and DaemonSets, and their shared
//! parts: caches, expectations, slow start and adoption.

mod cache;
mod claim;
mod consistency;
pub mod deployment;
mod driver;
mod expectations;
pub mod history;
mod interface;
mod key;
mod manager;
mod payload;
mod ranking;
pub mod replica_set;
pub(super) mod replication_controller;
mod setup;
mod slow_start;
mod sync_context;
mod sync_queue;

pub use crate::model::{
    ControlleeExpectations, EXPECTATIONS_TIMEOUT, ExpectationsCheck, PodKey, WorkloadEffect,
    WorkloadEffectKind, WorkloadEvent,
};
pub use crate::object::internal::{ApiError, CannotAdopt, Stale, SyncError};
pub use cache::{Collection, WorkloadCache};
pub use claim::{Claim, Claimer, controller_of, controller_reference, release_patch};
pub use consistency::ConsistencyStore;
pub use expectations::{Expectations, TrackingExpectations};
pub use key::key_of;
pub(crate) use key::split_key;
pub(crate) use manager::WorkloadContext;
pub use manager::{QUEUES, Workloads};
pub use payload::Payload;
pub use ranking::{RankedPod, Ranking, is_active, is_terminating, ranks, ready_since, sort};
pub(crate) use slow_start::SLOW_START_INITIAL_BATCH;
pub use slow_start::SlowStart;
pub use sync_context::{Pending, ResponseBatch, Stop, SyncContext};
