//! The interface between the simulation driver and the controllers.

mod interface;
mod manager;

pub(crate) use interface::{Context, Controller, Workers};
pub(crate) use manager::Manager;
