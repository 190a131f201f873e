//! Explains why pods have not been evicted from a failed or tainted node. The controller manager's flags are not in a
//! dump, so their defaults are assumed.

use super::Context;
use super::nodes::LEASE;
use crate::diagnosis::cause::{Message, message, short_duration};
use crate::snapshot::view::{FIELD_PARSING_COST, array_items, str_or_empty};
use kubeloupe_core::Map;
use kubeloupe_core::controllers::internal::kinds::{NODE, POD};
use kubeloupe_core::controllers::node_lifecycle::{
    NodeFlags, ZoneKey, ZoneState, names_if_comparison_operators_enabled, tolerated_for,
};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, Object, Taint, Time, Toleration};
use kubeloupe_core::slices::WorkBudget;
use std::sync::Arc;

/// A pod that remains on a failed node, or on one whose NoExecute taint it does not tolerate.
pub(in crate::diagnosis) struct UnevictedPod {
    pub(in crate::diagnosis) pod: Arc<Object>,
    pub(in crate::diagnosis) node: Arc<Object>,
    /// The ID of the rule that explains why the pod remains.
    pub(in crate::diagnosis) rule: &'static str,
    pub(in crate::diagnosis) reason: Message,
    /// Whether the pod tolerates the node's taints without a time limit.
    pub(super) tolerates_indefinitely: bool,
    /// Whether a working controller would have acted by now.
    pub(in crate::diagnosis) is_overdue: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Outlook {
    Expected,
    Overdue,
    Never,
}

/// How much later than its default settings allow a controller may act, before that counts as overdue.
const TOLERANCE: Duration = Duration::from_secs(60);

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
        let is_failed = is_failed(cx, node);
        if !node
            .meta
            .labels
            .iter()
            .any(|label| label.0 == Name::EXCLUDE_DISRUPTION)
        {
            zones.entry(ZoneKey::of(node)).or_default()[usize::from(is_failed)] += 1;
        }
        let is_tainted = matches!(&node.facts, Facts::Node(facts) if facts.taints.iter().any(|taint| taint.effect == Name::NO_EXECUTE));
        if is_failed || is_tainted || cx.baseline.world().is_kubelet_down(node.meta.name) {
            failed_nodes.insert(node.meta.name, (node, is_failed));
        }
    }
    let mut pods_by_node: Map<Name, Vec<UnevictedPod>> = Map::default();
    for pod in cx.input.list(POD) {
        work_budget.record_work(1).await;
        if let Facts::Pod(facts) = &pod.facts
            && let Some(&(node, is_failed)) = failed_nodes.get(&facts.node)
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
            let name = cx.input.text(facts.node);
            let (rule, (reason, outlook)) = match reason_if_tainted(cx, pod, node, is_failed) {
                Some(reason) => ("TE-5", reason),
                None if is_failed => ("ZN-3", reason_if_untainted(cx, &zones, node)),
                None if is_lease_overdue(cx, node) => (
                    "ZN-3",
                    (
                        message!(advice_not_evicted_still_ready, node = name),
                        Outlook::Overdue,
                    ),
                ),
                None => continue,
            };
            pods_by_node.entry(facts.node).or_default().push(UnevictedPod {
                pod: pod.clone(),
                node: node.clone(),
                rule,
                reason,
                tolerates_indefinitely: outlook == Outlook::Never,
                is_overdue: outlook == Outlook::Overdue,
            });
        }
    }
    pods_by_node
}

/// Whether the node has a Ready condition that is not true. Where node controllers are simulated, the node's facts are
/// newer than its fields.
pub(super) fn is_failed(cx: &Context<'_>, node: &Object) -> bool {
    if let Facts::Node(facts) = &node.facts
        && let Some(ready) = facts
            .conditions
            .iter()
            .find(|condition| condition.kind == Name::READY)
    {
        return ready.status != ConditionStatus::True;
    }
    matches!(
        cx.input.ready_condition(node)["status"].as_str(),
        Some("False" | "Unknown")
    )
}

/// Whether the node's Lease expired so long ago that its Ready condition should have changed.
fn is_lease_overdue(cx: &Context<'_>, node: &Object) -> bool {
    let lease = cx
        .input
        .get_by_name(LEASE, "kube-node-lease", cx.input.text(node.meta.name));
    let age = lease.and_then(|lease| {
        cx.options
            .elapsed_since(&cx.input.fields(lease)["spec"]["renewTime"])
    });
    cx.baseline.world().is_kubelet_down(node.meta.name) && age > Some(Duration(2 * TOLERANCE.0))
}

/// Explains why the pod remains on a node with a NoExecute taint. On a failed node, only the node lifecycle controller's
/// taints count. On any other, only an overdue eviction is reported.
fn reason_if_tainted(
    cx: &Context<'_>,
    pod: &Object,
    node: &Object,
    is_failed: bool,
) -> Option<(Message, Outlook)> {
    let fields = cx.input.fields(node);
    let failure_keys = [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE].map(|name| cx.input.text(name));
    let is_relevant = |key: &str| !is_failed || failure_keys.contains(&key);
    let dumped_taint = array_items(&fields["spec"]["taints"])
        .iter()
        .find(|taint| taint["effect"] == "NoExecute" && is_relevant(str_or_empty(&taint["key"])))
        .map(|taint| {
            (
                str_or_empty(&taint["key"]),
                cx.options.elapsed_since(&taint["timeAdded"]),
            )
        });
    // A taint that the simulation added is only in the node's facts.
    let (key, taint_age) = dumped_taint.or_else(|| {
        let Facts::Node(facts) = &node.facts else {
            return None;
        };
        let mut taints = facts
            .taints
            .iter()
            .filter(|taint| taint.effect == Name::NO_EXECUTE);
        Some((
            taints.find_map(|taint| Some(cx.input.text(taint.key)).filter(|key| is_relevant(key)))?,
            None,
        ))
    })?;
    let name = cx.input.text(node.meta.name);
    let (Some(tolerations), Facts::Node(node_facts)) = (known_tolerations(pod), &node.facts) else {
        let reason = message!(advice_not_evicted_tolerations_unknown, node = name, taint = key);
        return is_failed.then_some((reason, Outlook::Expected));
    };
    let mut taints: Vec<Taint> = node_facts.taints.to_vec();
    taints.retain(|taint| taint.effect == Name::NO_EXECUTE);
    let limit = tolerated_for(
        tolerations,
        &taints,
        names_if_comparison_operators_enabled(cx.input.cluster),
    );
    // `Time::START` is the time of the snapshot.
    let pod_age = pod
        .meta
        .creation_timestamp
        .map_or(Duration(i64::MAX), |time| Time::START - time);
    let elapsed = taint_age.map(|elapsed| elapsed.min(pod_age));
    let remaining = limit
        .unwrap_or_default()
        .0
        .saturating_sub(elapsed.unwrap_or_default().0);
    let duration = short_duration(Duration(remaining.saturating_abs()));
    let outlook = if remaining < -TOLERANCE.0 {
        Outlook::Overdue
    } else {
        Outlook::Expected
    };
    let found = match limit {
        Some(limit) if limit < Duration::ZERO => (
            message!(advice_not_evicted_tolerates_taint, node = name, taint = key),
            Outlook::Never,
        ),
        // `kubectl taint` does not set `timeAdded`, and such a pod goes within milliseconds.
        None if elapsed.is_none() => (
            message!(advice_not_evicted_untolerated, node = name, taint = key),
            Outlook::Overdue,
        ),
        None => (
            message!(
                advice_not_evicted_untolerated_since,
                node = name,
                taint = key,
                duration = duration
            ),
            outlook,
        ),
        Some(_) if remaining >= 0 => (
            message!(
                advice_not_evicted_toleration_pending,
                node = name,
                taint = key,
                duration = duration
            ),
            outlook,
        ),
        Some(_) => (
            message!(
                advice_not_evicted_toleration_expired,
                node = name,
                taint = key,
                duration = duration
            ),
            outlook,
        ),
    };
    (is_failed || found.1 == Outlook::Overdue && cx.is_snapshot()).then_some(found)
}

/// Admission gives every pod two tolerations, so a pod without any was not dumped whole.
fn known_tolerations(pod: &Object) -> Option<&[Toleration]> {
    let Facts::Pod(facts) = &pod.facts else {
        return None;
    };
    Some(&facts.detail.as_ref()?.tolerations[..]).filter(|tolerations| !tolerations.is_empty())
}

/// Explains why the node lifecycle controller has not tainted the node.
fn reason_if_untainted(cx: &Context<'_>, zones: &ZoneNodeCounts, node: &Object) -> (Message, Outlook) {
    let (flags, name) = (NodeFlags::DEFAULT, cx.input.text(node.meta.name));
    let zone_state = |&[ready, failed]: &[u32; 2]| ZoneState::from_counts(ready, failed, &flags);
    let counts @ [ready, failed] = zones.get(&ZoneKey::of(node)).copied().unwrap_or_default();
    let is_reduced = zone_state(&counts) == ZoneState::PartialDisruption;
    let elapsed = cx
        .options
        .elapsed_since(&cx.input.ready_condition(node)["lastTransitionTime"]);
    // The node may be the last of its zone's queue.
    let longest_wait = Duration::from_secs(i64::from(failed) * if is_reduced { 100 } else { 10 });
    let reason = if zones
        .values()
        .all(|counts| zone_state(counts) == ZoneState::FullDisruption)
    {
        message!(advice_not_evicted_all_zones_down, node = name)
    } else if is_reduced && flags.reduced_rate(ready + failed) == 0.0 {
        message!(
            advice_not_evicted_zone_rate_zero,
            node = name,
            not_ready_count = failed,
            count = ready + failed
        )
    } else if let Some(elapsed) =
        elapsed.filter(|elapsed| cx.is_snapshot() && elapsed.0 > longest_wait.0 + TOLERANCE.0)
    {
        let reason = message!(
            advice_not_evicted_taint_overdue,
            node = name,
            duration = short_duration(elapsed),
            not_ready_count = failed,
            count = ready + failed
        );
        return (reason, Outlook::Overdue);
    } else if is_reduced {
        message!(
            advice_not_evicted_zone_rate_reduced,
            node = name,
            not_ready_count = failed,
            count = ready + failed
        )
    } else {
        message!(advice_not_evicted_taint_queued, node = name)
    };
    (reason, Outlook::Expected)
}
