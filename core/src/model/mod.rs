//! Types shared by the controllers and the simulation driver: actions, effects, configuration and digests.

mod action;
mod api;
mod command;
mod config;
mod controller;
mod decision;
mod digest;
mod digest_nodes;
mod digest_workloads;
mod due_reason;
mod effect;
mod gc;
mod knowledge;
mod line;
mod nodes;
mod queue;
mod random;
mod step;
mod workloads;

pub use action::{Action, Agent, EventLoss, Fault, InformerId, InjectedError, QueueName, Watcher, WorkerId};
pub use api::{
    Body, Change, Cluster, Create, DeleteOptions, Finalize, JsonBody, NamespaceStatus, OwnerDirective,
    OwnerPatch, Patch, PatchForm, Policy, Request, Response, Target, Update, Verb, WatchEvent,
};
pub use command::{Command, DrainOptions};
pub use config::{Config, Flags, Latency};
pub use controller::{ControllerId, ControllerSet};
pub use decision::{Decision, NamespaceDecision, ReferenceClass, ReferenceClassReason};
pub(crate) use digest::Digester;
pub use due_reason::DueReason;
pub use effect::{Actor, Call, Effect, Effects, EventReason, EventRecord, Rule};
pub(crate) use gc::RestMapper;
pub use gc::{GraphChange, GraphChangeKind, Identity, NodeId, ResyncOutcome};
pub use knowledge::{Gaps, Knowledge};
pub use line::{Line, LineValue};
pub use nodes::{
    NodeAction, NodeChoice, NodeEffect, NodeFault, NodeFlags, NodeSwitches, NodesConfig, PodId, Rate,
    RefusedCalls, RefusedVerb, SkipReason, ZoneKey, ZoneOrder, ZoneState,
};
pub use queue::{Item, QueueReason};
pub use random::Random;
pub use step::{Rejected, Step};
pub use workloads::{
    ControlleeExpectations, DeploymentEvent, EXPECTATIONS_TIMEOUT, ExpectationsCheck, PodEvent, PodKey,
    WorkloadEffect, WorkloadEffectKind, WorkloadEvent,
};
