//! The order in which a ReplicaSet deletes surplus pods (upstream: `ActivePodsWithRanks`).

use crate::Map;
use crate::object::{Facts, Name, Names, Object, PodFacts, PodPhase, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Ordering;

/// A candidate for deletion (RS-20).
#[derive(Clone, Debug)]
pub struct RankedPod {
    pub pod: Arc<Object>,
    /// The number of active pods on the same node, counting the pods of every ReplicaSet that has the same controller
    /// as this pod's ReplicaSet (RS-22).
    pub rank: u32,
}

/// The settings for comparing pods.
#[derive(Clone, Copy, Debug)]
pub struct Ranking<'a> {
    pub names: &'a Names,
    /// The time from which ages are measured. If `None`, timestamps are compared exactly instead of by `age_bucket`.
    pub now: Option<Time>,
    /// The `PodDeletionCost` feature gate.
    pub deletion_cost: bool,
    /// Whether sidecar restarts break ties (1.32 and later).
    pub sidecar_restarts: bool,
    /// The interned condition type `Ready`.
    pub ready: Name,
}

/// Whether the pod is neither finished nor being deleted (RS-12).
pub fn is_active(pod: &Object) -> bool {
    !pod.meta.is_deleting() && !pod_facts(pod).is_some_and(|facts| facts.phase.is_finished())
}

/// Whether the pod is being deleted and has not finished (RS-12).
pub fn is_terminating(pod: &Object) -> bool {
    pod.meta.is_deleting() && !pod_facts(pod).is_some_and(|facts| facts.phase.is_finished())
}

/// The Pod's `spec` and `status` fields that the controllers read, or `None` if the object is not a Pod.
pub(super) fn pod_facts(pod: &Object) -> Option<&PodFacts> {
    match &pod.facts {
        Facts::Pod(facts) => Some(facts),
        _ => None,
    }
}

/// Returns when the pod became ready: `None` if it is not ready, and `Some(None)` if the condition has no transition
/// time. Only the first condition of type `ready_condition_type` counts.
pub fn ready_since(pod: &Object, ready_condition_type: Name) -> Option<Option<Time>> {
    let condition = pod_facts(pod)?.detail.as_ref()?.condition(ready_condition_type)?;
    (condition.status == crate::object::ConditionStatus::True).then_some(condition.last_transition)
}

/// For each of `pods`, counts the active pods in `related_pods` that are on the same node (RS-22).
pub fn ranks<'r>(pods: &[Arc<Object>], related_pods: impl IntoIterator<Item = &'r Arc<Object>>) -> Vec<u32> {
    let node_of = |pod: &Object| pod_facts(pod).map_or(Name::EMPTY, |facts| facts.node);
    let mut pods_per_node: Map<Name, u32> = Map::default();
    for pod in related_pods {
        if is_active(pod) {
            *pods_per_node.entry(node_of(pod)).or_default() += 1;
        }
    }
    let rank_of = |pod: &Arc<Object>| pods_per_node.get(&node_of(pod)).copied().unwrap_or(0);
    pods.iter().map(rank_of).collect()
}

/// Lists up to this length use insertion sort, as in Go. This reproduces upstream's order even where the comparison is
/// not transitive.
const INSERTION_SORT_MAX_LEN: usize = 12;

/// Sorts pods into deletion order. The comparison is not transitive, so the standard library's sorts could panic.
pub fn sort(ranking: &Ranking<'_>, pods: &mut Vec<RankedPod>) {
    if pods.len() <= INSERTION_SORT_MAX_LEN {
        for end in 1..pods.len() {
            let mut index = end;
            while index > 0 && ranking.compare(&pods[index], &pods[index - 1]) == Ordering::Less {
                pods.swap(index, index - 1);
                index -= 1;
            }
        }
        return;
    }
    let mut right = pods.split_off(pods.len() / 2);
    sort(ranking, pods);
    sort(ranking, &mut right);
    let mut merged = Vec::with_capacity(pods.len() + right.len());
    let (mut left, mut right) = (pods.drain(..).peekable(), right.into_iter().peekable());
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        let next = if ranking.compare(b, a) == Ordering::Less {
            right.next()
        } else {
            left.next()
        };
        merged.extend(next);
    }
    merged.extend(left);
    merged.extend(right);
    *pods = merged;
}

impl Ranking<'_> {
    /// Returns `Less` if `left` is deleted before `right`.
    pub fn compare(&self, left: &RankedPod, right: &RankedPod) -> Ordering {
        let (Some(left_facts), Some(right_facts)) = (pod_facts(&left.pod), pod_facts(&right.pod)) else {
            return Ordering::Equal;
        };
        let is_assigned = |facts: &PodFacts| facts.node != Name::EMPTY;
        let ready_time = |pod: &RankedPod| ready_since(&pod.pod, self.ready);
        let (left_ready_time, right_ready_time) = (ready_time(left), ready_time(right));
        is_assigned(left_facts)
            .cmp(&is_assigned(right_facts))
            .then_with(|| phase_ordinal(left_facts.phase).cmp(&phase_ordinal(right_facts.phase)))
            .then_with(|| left_ready_time.is_some().cmp(&right_ready_time.is_some()))
            .then_with(|| {
                self.deletion_cost_of(left_facts)
                    .cmp(&self.deletion_cost_of(right_facts))
            })
            .then_with(|| right.rank.cmp(&left.rank))
            .then_with(|| match (left_ready_time, right_ready_time) {
                (Some(left_since), Some(right_since)) => {
                    self.compare_age(left_since, right_since, &left.pod, &right.pod)
                }
                _ => Ordering::Equal,
            })
            .then_with(|| self.restart_counts(right).cmp(&self.restart_counts(left)))
            .then_with(|| {
                let creation_time = |pod: &RankedPod| pod.pod.meta.creation_timestamp;
                self.compare_age(creation_time(left), creation_time(right), &left.pod, &right.pod)
            })
    }

    fn deletion_cost_of(&self, facts: &PodFacts) -> i32 {
        let cost = facts.detail.as_ref().map_or(0, |detail| detail.deletion_cost);
        if self.deletion_cost { cost } else { 0 }
    }

    /// The restart counts of regular containers and of sidecars.
    fn restart_counts(&self, pod: &RankedPod) -> (i32, i32) {
        let detail = pod_facts(&pod.pod).and_then(|facts| facts.detail.as_ref());
        detail.map_or((0, 0), |detail| {
            let sidecar_restart_count = if self.sidecar_restarts {
                detail.sidecar_restarts
            } else {
                0
            };
            (detail.restarts, sidecar_restart_count)
        })
    }

    /// Orders a missing time first, then the more recent one. Ages in the same `age_bucket` are ordered by UID.
    fn compare_age(
        &self,
        left: Option<Time>,
        right: Option<Time>,
        left_pod: &Object,
        right_pod: &Object,
    ) -> Ordering {
        if left == right {
            return Ordering::Equal;
        }
        let (Some(left), Some(right)) = (left, right) else {
            return left.is_some().cmp(&right.is_some());
        };
        let Some(now) = self.now else {
            return right.cmp(&left);
        };
        age_bucket(now, left)
            .cmp(&age_bucket(now, right))
            .then_with(|| self.names.compare(left_pod.meta.uid, right_pod.meta.uid))
    }
}

fn phase_ordinal(phase: PodPhase) -> u8 {
    match phase {
        PodPhase::Running => 2,
        PodPhase::Unknown => 1,
        PodPhase::Pending | PodPhase::Succeeded | PodPhase::Failed => 0,
    }
}

/// Returns `log2` of the age in nanoseconds, rounded down, or -1 if the age is not positive.
///
/// Reproduces upstream's `float64` rounding, which gives 2^50 - 1 the same result as 2^50.
pub(crate) fn age_bucket(now: Time, timestamp: Time) -> i32 {
    let age = (now - timestamp).0;
    if age <= 0 {
        return -1;
    }
    #[expect(
        clippy::cast_precision_loss,
        reason = "upstream also converts to float64 first"
    )]
    let age = age as f64;
    let bits = age.to_bits();
    let exponent = i32::try_from(bits >> 52).unwrap_or(0) - 1023;
    // Just below a power of two, the logarithm is about `exponent + 1 - gap / ln 2`, where `gap` is the relative
    // distance to that power. Between 32 and 64, `f64` values are 2^-47 apart, so a small enough gap makes the
    // logarithm round up to `exponent + 1`. `gap_ulps` is that distance in units in the last place, and 693 / 1000
    // approximates ln 2.
    let gap_ulps = (1_u64 << 52) - (bits & ((1 << 52) - 1));
    let rounds_up = (32..63).contains(&exponent) && gap_ulps * 1000 <= 32 * 693;
    exponent + i32::from(rounds_up)
}
