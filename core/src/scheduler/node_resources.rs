//! The plugins NodeResourcesFit and NodeResourcesBalancedAllocation (upstream: `noderesources`).

use super::node_info::{NodeInfo, PodRules};
use super::{FilterFailure, MAX_SCORE};
use crate::object::Name;
use crate::versions::FixedSwitch;
use alloc::vec::Vec;

/// Upstream: `fitsRequest`.
pub(super) fn filter(pod: &PodRules, node: &NodeInfo) -> Vec<FilterFailure> {
    let check = |&(resource, amount): &(Name, i64)| {
        let allocatable = node.allocatable.as_ref()?.get(resource);
        match amount > allocatable {
            true => Some(FilterFailure::ExceedsNode(resource)),
            false => (amount > allocatable.saturating_sub(node.requested.get(resource)))
                .then_some(FilterFailure::Insufficient(resource)),
        }
    };
    pod.requests.iter().filter_map(check).collect()
}

/// Upstream: `leastResourceScorer`. `scored` are the names of CPU and memory.
pub(super) fn least_allocated(pod: &PodRules, node: &NodeInfo, scored: [Name; 2]) -> i64 {
    let scores = scored.map(|resource| {
        let requested = node
            .non_zero_requested
            .get(resource)
            .saturating_add(pod.non_zero_requests.get(resource));
        let capacity = capacity(node, resource)?;
        let free = capacity - requested.clamp(0, capacity);
        Some((i128::from(free) * i128::from(MAX_SCORE) / i128::from(capacity)) as i64)
    });
    scores.iter().flatten().sum::<i64>() / scores.iter().flatten().count().max(1) as i64
}

/// Upstream: `balancedResourceScorer`, which skips a pod that requests neither resource.
pub(super) fn balanced_allocation(pod: &PodRules, node: &NodeInfo, scored: [Name; 2], minor: u32) -> i64 {
    let requests = scored.map(|resource| {
        pod.requests
            .iter()
            .find(|request| request.0 == resource)
            .map_or(0, |request| request.1)
    });
    let balance = |added: [i64; 2]| {
        let [cpu, memory] = [0, 1].map(|index| {
            let requested = node.requested.get(scored[index]).saturating_add(added[index]);
            Some((requested as f64 / capacity(node, scored[index])? as f64).min(1.0))
        });
        let deviation = cpu
            .zip(memory)
            .map_or(0.0, |(cpu, memory)| ((cpu - memory) / 2.0).abs());
        ((1.0 - deviation) * MAX_SCORE as f64) as i64
    };
    if requests == [0; 2] {
        0
    } else if FixedSwitch::SchedulerScoresBalanceChange.is_on_in(minor) {
        MAX_SCORE / 2 + (MAX_SCORE / 2 + balance(requests) - balance([0; 2])) / 2
    } else {
        balance(requests)
    }
}

/// `None` if the node states no amount.
fn capacity(node: &NodeInfo, resource: Name) -> Option<i64> {
    Some(node.allocatable.as_ref()?.get(resource)).filter(|amount| (1..i64::MAX).contains(amount))
}
