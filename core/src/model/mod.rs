//! Types shared by the controllers and the simulation driver: actions, effects, configuration and digests.

mod action;
mod config;
mod digest;
mod digest_facts;
mod digest_workloads;
mod due;
mod effect;
mod random;
mod step;

pub use action::{Action, Agent, Fault, InformerId, Injected, QueueName, Watcher, WorkerId};
pub use config::Config;
pub use digest::Digester;
pub use due::DueReason;
pub use effect::{
    Actor, Call, ClassReason, Decision, Effect, Effects, EventReason, EventRecord, Item, NamespaceDecision,
    ReferenceClass, Rule, Why,
};
pub use random::Random;
pub use step::{Rejected, Step};
