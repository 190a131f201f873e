//! *Agents* are simplified, timer-driven actors: the scheduler, kubelets, controllers of custom finalizers, and CRD
//! cleanup.
//!
//! Like the controllers, they observe watch events and send API requests.

mod crd_cleanup;
mod finalizer_controller;
mod interface;
mod kubelet;
mod pod_start;
mod scheduler;
mod timers;

pub(crate) use scheduler::{PLACEHOLDER_NODE, Placement};
pub(crate) use timers::Agents;
pub(crate) use timers::{Awaited, StartConstraints};
