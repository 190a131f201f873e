//! Types shared by the controllers and the simulation driver: actions, effects, configuration and digests.

mod action;
mod api;
mod config;
mod digest;
mod digest_facts;
mod digest_workloads;
mod due;
mod effect;
mod gc;
mod nodes;
mod random;
mod step;
mod workloads;

pub use action::{Action, Agent, Fault, InformerId, Injected, QueueName, Watcher, WorkerId};
pub use api::{
    Body, Change, Cluster, Create, DeleteOptions, Finalize, NamespaceStatus, OwnerDirective, OwnerPatch,
    Patch, PatchForm, Policy, Request, Response, Target, Verb, WatchEvent,
};
pub use config::Config;
pub use digest::Digester;
pub use due::DueReason;
pub use effect::{
    Actor, Call, ClassReason, Decision, Effect, Effects, EventReason, EventRecord, Item, NamespaceDecision,
    ReferenceClass, Rule, Why,
};
pub use gc::{GraphChange, GraphChangeKind, Identity, NodeId, RestMapper, Round};
pub use nodes::{
    NodeAction, NodeChoice, NodeEffect, NodeFault, NodeFlags, NodeSwitches, NodesConfig, PodId, Rate,
    RefusedCalls, RefusedVerb, SkipReason, ZoneKey, ZoneOrder, ZoneState,
};
pub use random::Random;
pub use step::{Rejected, Step};
pub use workloads::{
    DeploymentEvent, EXPECTATIONS_TIMEOUT, Expected, PodEvent, PodKey, Verdict, WorkloadEffect,
    WorkloadEvent, WorkloadWhat,
};
