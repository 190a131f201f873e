//! *Agents* are simplified, timer-driven actors: the scheduler, kubelets, controllers of custom finalizers, and CRD
//! cleanup.
//!
//! Like the controllers, they observe watch events and send API requests.

mod interface;
mod timers;

pub(crate) use timers::{Agents, Awaited};
