//! Kubernetes objects and their kinds. An object consists of its metadata and its [`Facts`]: the `spec` and `status`
//! fields that the controllers read.

mod api_status;
mod authorship;
mod builtin;
mod condition_status;
mod contents;
mod deployment;
mod discovery;
mod duration;
mod facts;
mod fields;
mod generated_names;
mod kind;
mod lease;
mod list;
mod meta;
mod name;
mod namespace_condition;
mod node;
mod pod_detail;
mod pod_template;
mod replica_set;
mod revision;
mod selector;
mod sync_error;
mod time;
mod timestamp;
mod workload_condition;

pub use builtin::builtin_kinds;
pub use condition_status::ConditionStatus;
pub use deployment::{
    DeploymentFacts, DeploymentSpec, DeploymentStatus, IntOrPercent, Strategy, StrategyKind,
};
pub use discovery::{DiscoveryFailure, GroupError, GroupFailure};
pub use facts::{CrdFacts, Facts, IpAddressFacts, NamespaceFacts, NamespacePhase, PodFacts, PodPhase};
pub(crate) use generated_names::GeneratedPod;
pub use kind::{DefaultPolicy, Kind, KindId, KindSource, Kinds, Scope, ServedVersion};
pub use lease::LeaseFacts;
pub use list::List;
pub use meta::{Object, ObjectKey, ObjectMeta, OwnerReference};
pub use name::{Name, Names};
pub use namespace_condition::NamespaceCondition;
pub use node::{NodeCondition, NodeFacts, Taint};
pub use pod_detail::{PodCondition, PodDetail, Toleration, TolerationOperator};
pub use pod_template::PodTemplate;
pub use replica_set::{ReplicaSetFacts, ReplicaSetSpec, ReplicaSetStatus};
pub use revision::{RevisionFacts, RevisionOwnerFacts, RevisionOwnerSpec, RevisionOwnerStatus};
pub use selector::{Expression, LabelSelector, Operator};
pub use time::{Duration, Time};
pub(crate) use timestamp::parse_api_time;
pub use workload_condition::WorkloadCondition;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::api_status::{Cause, CauseReason, Field, Reason, Status};
    pub use super::authorship::Authorship;
    pub use super::contents::{Contents, Manifest};
    pub use super::duration::parse_duration;
    pub use super::fields::merge_fields;
    pub use super::generated_names::{GeneratedNames, Suffix};
    pub use super::namespace_condition::{
        ConditionMessage, ContentFailure, ContentFault, FinalizerCount, ResourceCount,
    };
    pub use super::sync_error::{ApiError, CannotAdopt, Stale, SyncError};
    pub use super::timestamp::{Timestamp, format_api_time};
    pub use super::workload_condition::{Message, Subject};
}
