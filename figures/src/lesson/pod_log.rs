//! Collects the Pods that a lesson's simulations create, so that its references to them can be resolved.

use kubeloupe_core::sim::World;
use kubeloupe_formats::scenario::pod_names::CreatedPod;
use std::cell::RefCell;

thread_local! {
    /// The Pods of each simulation. It is `None` outside [`collect`].
    static RUNS: RefCell<Option<Vec<Vec<CreatedPod>>>> = const { RefCell::new(None) };
}

/// Returns the result of `work`, and the Pods of the worlds that it has recorded, starting with the last world.
pub(super) fn collect<T>(work: impl FnOnce() -> T) -> (T, Vec<CreatedPod>) {
    RUNS.set(Some(Vec::new()));
    let result = work();
    (
        result,
        RUNS.take().into_iter().flatten().rev().flatten().collect(),
    )
}

pub(super) fn record(world: &World, default_namespace: impl FnOnce() -> String) {
    RUNS.with_borrow_mut(|runs| {
        let Some(runs) = runs else { return };
        let (mut pods, namespace) = (CreatedPod::all_in(world), default_namespace());
        pods.iter_mut()
            .for_each(|pod| pod.is_in_default_namespace = pod.namespace == namespace);
        runs.push(pods);
    });
}
