//! The hooks that read the shared stores.

use super::lenses::LensRequests;
use super::{ClusterState, ShellState, Stores, use_observed};
use crate::state::Busy;
use std::rc::Rc;
use yew::prelude::*;

/// The handle for changing the stores. It never causes a render.
#[hook]
pub fn use_stores() -> Stores {
    use_context().expect("the root component provides the stores")
}

#[hook]
pub fn use_shell() -> Rc<ShellState> {
    let stores = use_stores();
    use_observed(&stores.shell.state)
}

/// The progress of the most important background work.
#[hook]
pub fn use_busy() -> Option<Busy> {
    let stores = use_stores();
    let progress = use_observed(&stores.shell.progress);
    progress.iter().find_map(|busy| *busy)
}

#[hook]
pub fn use_cluster() -> Rc<ClusterState> {
    let stores = use_stores();
    use_observed(&stores.cluster.state)
}

/// The latest request to each lens.
#[hook]
pub fn use_lens_requests() -> Rc<LensRequests> {
    let stores = use_stores();
    use_observed(&stores.lenses.requests)
}
