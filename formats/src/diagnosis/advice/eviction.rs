//! Explains why pods have not been evicted from a node that is not ready. The controller manager's flags are not in a
//! dump, so their defaults are assumed.

use super::Context;
use crate::diagnosis::cause::{Message, message, short_duration};
use crate::snapshot::view::{FIELD_PARSING_COST, array_items, str_or_empty};
use kubeloupe_core::Map;
use kubeloupe_core::controllers::kinds::{NODE, POD};
use kubeloupe_core::job::WorkBudget;
use kubeloupe_core::nodes::{
    NodeFlags, ZoneKey, ZoneState, names_if_comparison_operators_enabled, tolerated_for,
};
use kubeloupe_core::object::{Duration, Facts, Name, Object, Taint, Time};
use kubeloupe_core::workloads::controller_of;
use std::sync::Arc;

/// A pod that remains on a failed node.
pub(in crate::diagnosis) struct UnevictedPod {
    pub(in crate::diagnosis) pod: Arc<Object>,
    pub(in crate::diagnosis) node: Arc<Object>,
    /// The ID of the rule that explains why the pod remains.
    pub(in crate::diagnosis) rule: &'static str,
    pub(in crate::diagnosis) reason: Message,
    /// Whether the pod tolerates the node's taints without a time limit.
    pub(super) tolerates_indefinitely: bool,
}

/// The numbers of ready and not ready nodes in each zone.
type ZoneNodeCounts = Map<ZoneKey, [u32; 2]>;

/// Finds the [`UnevictedPod`]s, by node. Skips DaemonSet pods and mirror pods, which are meant to stay on their node.
pub(in crate::diagnosis) async fn find_unevicted_pods(
    cx: &Context<'_>,
    work_budget: &mut WorkBudget,
) -> Map<Name, Vec<UnevictedPod>> {
    let (mut zones, mut failed_nodes) = (ZoneNodeCounts::default(), Map::default());
    for node in cx.input.list(NODE) {
        work_budget.record_work(FIELD_PARSING_COST).await;
        let is_failed = matches!(
            cx.input.ready_condition(node)["status"].as_str(),
            Some("False" | "Unknown")
        );
        if !node
            .meta
            .labels
            .iter()
            .any(|label| label.0 == Name::EXCLUDE_DISRUPTION)
        {
            zones.entry(ZoneKey::of(node)).or_default()[usize::from(is_failed)] += 1;
        }
        if is_failed {
            failed_nodes.insert(node.meta.name, node);
        }
    }
    let mut pods_by_node: Map<Name, Vec<UnevictedPod>> = Map::default();
    for pod in cx.input.list(POD) {
        work_budget.record_work(1).await;
        if let Facts::Pod(facts) = &pod.facts
            && let Some(&node) = failed_nodes.get(&facts.node)
            && !facts.phase.is_finished()
            && !controller_of(pod)
                .is_some_and(|owner| ["DaemonSet", "Node"].contains(&cx.input.text(owner.kind)))
            && cx
                .baseline
                .world()
                .api()
                .get(&pod.key())
                .is_some_and(|stored_pod| {
                    stored_pod.meta.uid == pod.meta.uid && !stored_pod.meta.is_deleting()
                })
        {
            let (rule, (reason, tolerates_indefinitely)) = match reason_if_tainted(cx, pod, node) {
                Some(reason) => ("TE-5", reason),
                None => (
                    "ZN-3",
                    (
                        reason_if_untainted(&zones, node, cx.input.text(facts.node)),
                        false,
                    ),
                ),
            };
            pods_by_node.entry(facts.node).or_default().push(UnevictedPod {
                pod: pod.clone(),
                node: node.clone(),
                rule,
                reason,
                tolerates_indefinitely,
            });
        }
    }
    pods_by_node
}

/// Explains why the pod remains on a tainted node, and returns whether it tolerates the taint indefinitely. Returns
/// `None` if the node lifecycle controller has not added a NoExecute taint to the node.
fn reason_if_tainted(cx: &Context<'_>, pod: &Object, node: &Object) -> Option<(Message, bool)> {
    let fields = cx.input.fields(node);
    let is_failure_taint = |key: &str| {
        [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE]
            .map(|name| cx.input.text(name))
            .contains(&key)
    };
    let taint = array_items(&fields["spec"]["taints"])
        .iter()
        .find(|taint| taint["effect"] == "NoExecute" && is_failure_taint(str_or_empty(&taint["key"])))?;
    let (node_name, taint_key) = (cx.input.text(node.meta.name), str_or_empty(&taint["key"]));
    let (Facts::Pod(facts), Facts::Node(node_facts)) = (&pod.facts, &node.facts) else {
        return Some((
            message!(
                advice_not_evicted_tolerations_unknown,
                node = node_name,
                taint = taint_key
            ),
            false,
        ));
    };
    let Some(detail) = facts
        .detail
        .as_ref()
        .filter(|detail| !detail.tolerations.is_empty())
    else {
        return Some((
            message!(
                advice_not_evicted_tolerations_unknown,
                node = node_name,
                taint = taint_key
            ),
            false,
        ));
    };
    let taints: Vec<Taint> = node_facts
        .taints
        .iter()
        .filter(|taint| taint.effect == Name::NO_EXECUTE)
        .copied()
        .collect();
    let toleration_limit = tolerated_for(
        &detail.tolerations,
        &taints,
        names_if_comparison_operators_enabled(cx.input.cluster),
    )
    .unwrap_or_default();
    // `Time::START` is the time of the snapshot.
    let pod_age = pod
        .meta
        .creation_timestamp
        .map_or(Duration(i64::MAX), |creation_time| Time::START - creation_time);
    let elapsed = cx
        .options
        .elapsed_since(&taint["timeAdded"])
        .unwrap_or_default()
        .min(pod_age);
    match toleration_limit.0.saturating_sub(elapsed.0) {
        _ if toleration_limit < Duration::ZERO => Some((
            message!(
                advice_not_evicted_tolerates_taint,
                node = node_name,
                taint = taint_key
            ),
            true,
        )),
        remaining @ 0.. => Some((
            message!(
                advice_not_evicted_toleration_pending,
                node = node_name,
                taint = taint_key,
                duration = short_duration(Duration(remaining))
            ),
            false,
        )),
        remaining => Some((
            message!(
                advice_not_evicted_toleration_expired,
                node = node_name,
                taint = taint_key,
                duration = short_duration(Duration(remaining.saturating_neg()))
            ),
            false,
        )),
    }
}

/// Explains why the node lifecycle controller has not tainted the node yet.
fn reason_if_untainted(zones: &ZoneNodeCounts, node: &Object, node_name: &str) -> Message {
    let flags = NodeFlags::DEFAULT;
    let zone_state = |&[ready, failed]: &[u32; 2]| ZoneState::from_counts(ready, failed, &flags);
    let counts @ [ready, failed] = zones.get(&ZoneKey::of(node)).copied().unwrap_or_default();
    match zone_state(&counts) {
        _ if zones
            .values()
            .all(|counts| zone_state(counts) == ZoneState::FullDisruption) =>
        {
            message!(advice_not_evicted_all_zones_down, node = node_name)
        }
        ZoneState::PartialDisruption if flags.reduced_rate(ready + failed) == 0.0 => message!(
            advice_not_evicted_zone_rate_zero,
            node = node_name,
            not_ready_count = failed,
            count = ready + failed
        ),
        ZoneState::PartialDisruption => message!(
            advice_not_evicted_zone_rate_reduced,
            node = node_name,
            not_ready_count = failed,
            count = ready + failed
        ),
        _ => message!(advice_not_evicted_taint_queued, node = node_name),
    }
}
