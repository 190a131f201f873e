//! The drains that a run leaves unfinished.

use crate::lenses::events::join_sentences;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::eviction::{Budget, Drain, DrainEnd, EvictionOutcome, Hold};
use kubeloupe_core::object::{Facts, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_hold;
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

/// A drain that still waits, or that has failed and left its node cordoned.
pub struct UnfinishedDrain<'w> {
    world: &'w World,
    index: usize,
}

impl<'w> UnfinishedDrain<'w> {
    pub fn of(world: &'w World) -> Option<Self> {
        let drains = world.drains();
        let is_unfinished = |&(index, drain): &(usize, &Drain)| {
            let node = world.api().get(&drain.node).map(|node| &node.facts);
            let is_cordoned = matches!(node, Some(Facts::Node(node)) if node.unschedulable);
            let has_failed = |(end, _)| !matches!(end, DrainEnd::Drained | DrainEnd::Stopped);
            drain.end.is_none_or(|end| has_failed(end) && is_cordoned)
                && drains[index + 1..].iter().all(|later| later.node != drain.node)
        };
        let (index, _) = drains.iter().enumerate().find(is_unfinished)?;
        Some(UnfinishedDrain { world, index })
    }

    /// Says that the drain has not emptied its node.
    pub fn state(&self, lang: Lang) -> String {
        let (drain, names) = (&self.world.drains()[self.index], &self.world.cluster().names);
        let budget = refused_pods(self.world, drain)
            .next()
            .map(|(_, budget)| budget.meta.name);
        let waits = if budget.is_some() { "blocked" } else { "waits" };
        tr!(
            lang,
            eviction_drain_end,
            end = drain.end.map_or(waits, |(end, _)| end_id(end)),
            node = names.text(drain.node.name),
            budget = budget.map_or("", |budget| names.text(budget))
        )
    }

    /// Says what holds the first of its remaining Pods. It can be empty.
    pub fn cause(&self, lang: Lang) -> String {
        let holds = self.world.clone().drain_holds(self.index);
        let cause = holds
            .first()
            .map(|(pod, hold)| describe_blocker(self.world.cluster(), *pod, hold, lang));
        cause.unwrap_or_default()
    }

    pub fn describe(&self, lang: Lang) -> String {
        join_sentences(self.state(lang), &self.cause(lang), lang)
    }
}

/// Why a drain cannot evict a Pod.
pub fn describe_blocker(cluster: &Cluster, pod: ObjectKey, hold: &Hold, lang: Lang) -> String {
    match hold {
        Hold::Budget(Budget {
            status, unready_pods, ..
        }) if !status.has_failed && status.desired_healthy > 0 => tr!(
            lang,
            eviction_refused,
            name = cluster.names.text(pod.name),
            budget = cluster.names.text(status.key.name),
            healthy = status.healthy,
            desired = status.desired_healthy,
            unready_count = unready_pods.len(),
            unready = unready_pods
                .first()
                .map_or("", |pod| cluster.names.text(pod.name))
        ),
        _ => describe_hold(cluster, &[pod], hold, lang),
    }
}

/// The detail of the event `drainEnded`.
pub fn end_id(end: DrainEnd) -> &'static str {
    match end {
        DrainEnd::Drained => "drained",
        DrainEnd::Rejected => "refused",
        DrainEnd::Failed => "failed",
        DrainEnd::TimedOut => "timedOut",
        DrainEnd::Stopped => "stopped",
    }
}
