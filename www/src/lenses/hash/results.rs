//! The values that are derived from the lens's state while it renders.

use super::state::{CompareWith, Comparison, HashState, HashedTemplate, Panel};
use kubeloupe_formats::template::internal::RevisionComparison;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub struct Results {
    /// The selected workload's hash. If that cannot be computed, the previous one stays.
    pub hashed: Rc<HashedTemplate>,
    /// The comparison that the user chose, or the default of the Compare page.
    pub comparison: Option<Rc<Comparison>>,
    /// The comparison with the previous revision. If there is one, it is the default of the Compare page.
    pub revisions: Option<Rc<RevisionComparison>>,
}

/// Returns `None` until the first workload is read.
#[hook]
pub fn use_results(state: &HashState) -> Option<Results> {
    let count = state.collision_count();
    let last_hashed = use_mut_ref(|| None);
    let computed = use_memo(
        (state.workload().cloned(), state.minor, count),
        |(workload, minor, count)| {
            HashedTemplate::new(workload.as_ref()?, *minor, *count)
                .ok()
                .map(Rc::new)
        },
    );
    if computed.is_some() || state.workloads.is_empty() {
        last_hashed.replace((*computed).clone());
    }
    let hashed: Option<Rc<HashedTemplate>> = last_hashed.borrow().clone();

    let needs_default = state.panel == Panel::Compare && state.compare_with.is_none();
    let revisions = use_memo(
        needs_default.then(|| (state.workloads.clone(), state.selected)),
        |selection| {
            let (workloads, selected) = selection.as_ref()?;
            let objects: Vec<_> = workloads
                .iter()
                .map(|workload| (&workload.object, &workload.lineage))
                .collect();
            RevisionComparison::with_previous(&objects, *selected).map(Rc::new)
        },
    );

    let is_compared = state.compare_with.is_some() || (needs_default && revisions.is_none());
    let (workload, minor) = match state.second_side() {
        CompareWith::Workload(index) => (state.workloads.get(index), state.minor),
        CompareWith::Version(minor) => (state.workload(), minor),
    };
    let sides = (
        hashed.clone(),
        workload.filter(|_| is_compared).cloned(),
        minor,
        count,
    );
    let comparison = use_memo(sides, |(first, workload, minor, count)| {
        let second = HashedTemplate::new(workload.as_ref()?, *minor, *count).ok()?;
        Some(Rc::new(Comparison::new(first.clone()?, Rc::new(second))))
    });
    Some(Results {
        hashed: hashed?,
        comparison: (*comparison).clone(),
        revisions: (*revisions).clone(),
    })
}
