//! The simulation driver: the [`World`], its schedules and its [`History`].

#[doc(hidden)]
pub mod admission;
mod agents;
mod apply;
#[doc(hidden)]
pub mod client;
mod command;
mod detach;
mod discovery;
mod discovery_state;
mod dump;
mod event_log;
mod eviction;
mod gap_notes;
mod history;
mod injected_failures;
mod manager;
mod metrics;
mod monitors;
mod nodes;
mod pod_queries;
mod pod_start;
mod reached;
mod reconcile;
mod revisions;
mod schedule;
mod scheduled_jobs;
mod system_namespaces;
mod throttle;
#[doc(hidden)]
pub mod ties;
pub mod unfinished;
mod workers;
mod workloads;
mod world;

pub(crate) use crate::model::*;
pub use crate::model::{
    Action, Actor, Agent, Call, Command, Config, Decision, DrainOptions, Effect, EventLoss, EventReason,
    EventRecord, Fault, Flags, Identity, InformerId, InjectedError, Item, Knowledge, Latency, NodeAction,
    NodeEffect, NodeFault, NodeFlags, NodesConfig, QueueName, QueueReason, Rate, ReferenceClass,
    RefusedCalls, Rejected, Rule, Step, Watcher, WorkerId, WorkloadEffect, WorkloadEffectKind, ZoneKey,
    ZoneState,
};
pub(crate) use discovery_state::DiscoveryState;
pub use history::{BranchId, History, HistoryError};
pub use schedule::Schedule;
pub(crate) use throttle::Throttle;
pub use world::World;

#[doc(hidden)]
pub mod internal {
    pub use super::history::HistoryLimits;
    pub use super::metrics::{Metrics, QueueMetrics};
    pub use crate::model::{
        ControlleeExpectations, DeploymentEvent, DueReason, EXPECTATIONS_TIMEOUT, Effects, ExpectationsCheck,
        Gaps, GraphChange, GraphChangeKind, Line, LineValue, NamespaceDecision, NodeChoice, NodeId,
        NodeSwitches, PodEvent, PodId, PodKey, Random, ReferenceClassReason, RefusedVerb, ResyncOutcome,
        SkipReason, WorkloadEvent, ZoneOrder,
    };
}
