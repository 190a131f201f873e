//! Updates to a pod's spec (upstream: `ValidatePodUpdate`).

use super::tolerations::add_default_tolerations;
use crate::object::{Facts, Name, PodFacts, Toleration};
use alloc::sync::Arc;

const DEFAULT_GRACE_PERIOD_S: i64 = 30;

/// Applies the tolerations and the `pod-deletion-cost` annotation of the request `body`. Returns `None` if the update
/// is forbidden: it changes the node or the grace period, or removes a toleration.
///
/// Scenario files may omit most fields of a pod. So a body without a node keeps the stored node, and a body with no
/// node, no tolerations and the default grace period keeps the whole stored spec.
pub(super) fn apply_spec_update(
    stored: &PodFacts,
    body: &PodFacts,
    adds_default_tolerations: bool,
) -> Option<Facts> {
    let mut pod = stored.clone();
    let has_spec = body.node != Name::EMPTY
        || body.termination_grace_period_s != DEFAULT_GRACE_PERIOD_S
        || !tolerations(body).is_empty();
    let mut defaulted_facts = Facts::Pod(body.clone());
    if adds_default_tolerations {
        add_default_tolerations(&mut defaulted_facts);
    }
    if let (Facts::Pod(defaulted_body), true) = (&defaulted_facts, has_spec) {
        let is_valid = [Name::EMPTY, stored.node].contains(&body.node)
            && body.termination_grace_period_s == stored.termination_grace_period_s
            && tolerations(stored)
                .iter()
                .all(|old| is_preserved(old, tolerations(defaulted_body)));
        if !is_valid {
            return None;
        }
        let new_tolerations = tolerations(defaulted_body);
        if new_tolerations != tolerations(stored) {
            Arc::make_mut(pod.detail.get_or_insert_default()).tolerations =
                new_tolerations.iter().copied().collect();
        }
    }
    let deletion_cost = |pod: &PodFacts| pod.detail.as_ref().map_or(0, |detail| detail.deletion_cost);
    if deletion_cost(body) != deletion_cost(stored) {
        Arc::make_mut(pod.detail.get_or_insert_default()).deletion_cost = deletion_cost(body);
    }
    Some(Facts::Pod(pod))
}

pub(super) fn tolerations(pod: &PodFacts) -> &[Toleration] {
    pod.detail.as_deref().map_or(&[], |detail| &detail.tolerations)
}

/// Whether `new_tolerations` contains the toleration `old`. Only its `tolerationSeconds` may differ (upstream:
/// `validateOnlyAddedTolerations`).
fn is_preserved(old: &Toleration, new_tolerations: &[Toleration]) -> bool {
    new_tolerations.iter().any(|new| {
        *new == Toleration {
            seconds: new.seconds,
            ..*old
        }
    })
}
