//! The drains that a run leaves unfinished.

use kubeloupe_core::controllers::eviction::{Drain, DrainEnd, EvictionOutcome};
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;
use std::sync::Arc;

/// Each Pod of a drain whose last eviction was refused, with the budget that has refused it.
pub(super) fn refused_pods<'a>(
    world: &'a World,
    drain: &'a Drain,
) -> impl Iterator<Item = (&'a Arc<Object>, &'a Arc<Object>)> {
    drain.pods.iter().filter_map(|pod| {
        let answer = pod
            .last_answer
            .filter(|answer| answer.outcome == EvictionOutcome::Refused)?;
        let stored = world
            .api()
            .get(&pod.key)
            .filter(|stored| stored.meta.uid == pod.uid)?;
        Some((stored, world.api().get(&answer.budget?.key)?))
    })
}

/// Says why a drain has not emptied its node, if it still waits, or has failed and left the node cordoned.
pub(super) fn describe_unfinished_drain(world: &World, lang: Lang) -> Option<String> {
    let (drains, names) = (world.drains(), &world.cluster().names);
    let is_unfinished = |&(index, drain): &(usize, &Drain)| {
        let node = world.api().get(&drain.node).map(|node| &node.facts);
        let is_cordoned = matches!(node, Some(Facts::Node(node)) if node.unschedulable);
        let has_failed = |(end, _)| !matches!(end, DrainEnd::Drained | DrainEnd::Stopped);
        drain.end.is_none_or(|end| has_failed(end) && is_cordoned)
            && drains[index + 1..].iter().all(|later| later.node != drain.node)
    };
    let (_, drain) = drains.iter().enumerate().find(is_unfinished)?;
    let (node, waits) = (names.text(drain.node.name), drain.end.is_none());
    let first = tr!(lang, event_end_drain, node = node, waits = waits);
    let Some((pod, budget)) = refused_pods(world, drain).next() else {
        return Some(first);
    };
    let (pod, budget) = (names.text(pod.meta.name), names.text(budget.meta.name));
    let second = tr!(lang, event_end_drain_budget, budget = budget, pod = pod);
    Some(tr!(lang, event_sentences, first = first, second = second))
}
