//! Sentences about what keeps a pod on a node that is drained.

use super::Lang;
use crate::wire::reference::key_display_name;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::eviction::{Budget, Hold, PodFilter};
use kubeloupe_core::object::ObjectKey;

/// The number of objects that a sentence names.
const MAX_NAMES: usize = 3;

fn names(cluster: &Cluster, keys: &[ObjectKey], lang: Lang) -> String {
    let listed = keys
        .iter()
        .take(MAX_NAMES)
        .map(|key| key_display_name(cluster, *key));
    let listed = Vec::from_iter(listed).join(lang.comma());
    match keys.len().saturating_sub(MAX_NAMES) {
        0 => listed,
        count => tr!(lang, common_and_more, names = listed, count = count.to_string()),
    }
}

/// Why a budget allows no disruption.
fn describe_budget(cluster: &Cluster, budget: &Budget, lang: Lang) -> String {
    let (status, name) = (budget.status, key_display_name(cluster, budget.status.key));
    let (healthy, desired) = (status.healthy, status.desired_healthy);
    if status.has_failed || desired == 0 {
        tr!(lang, drain_budget_failed, budget = name)
    } else if budget.unready_pods.is_empty() {
        tr!(
            lang,
            drain_budget_tight,
            budget = name,
            healthy = healthy,
            desired = desired
        )
    } else {
        let unready = names(cluster, &budget.unready_pods, lang);
        tr!(
            lang,
            drain_budget_unready,
            budget = name,
            healthy = healthy,
            desired = desired,
            unready = unready
        )
    }
}

/// Says why `pods` stay on their node.
pub fn describe_hold(cluster: &Cluster, pods: &[ObjectKey], hold: &Hold, lang: Lang) -> String {
    let pods = names(cluster, pods, lang);
    match hold {
        Hold::Budget(budget) => tr!(
            lang,
            drain_hold_budget,
            pods = pods,
            reason = describe_budget(cluster, budget, lang)
        ),
        Hold::SeveralBudgets(budgets) => tr!(
            lang,
            drain_hold_several_budgets,
            pods = pods,
            budgets = names(cluster, budgets, lang)
        ),
        Hold::Terminating => tr!(lang, drain_hold_terminating, pods = pods),
        Hold::Filter(PodFilter::DaemonSet) => tr!(lang, drain_hold_daemon_set, pods = pods),
        Hold::Filter(PodFilter::EmptyDir) => tr!(lang, drain_hold_empty_dir, pods = pods),
        Hold::Filter(_) => tr!(lang, drain_hold_unmanaged, pods = pods),
    }
}

/// One sentence for each distinct reason.
pub fn describe_holds(cluster: &Cluster, holds: &[(ObjectKey, Hold)], lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    for (index, (_, hold)) in holds.iter().enumerate() {
        if holds[..index].iter().all(|(_, earlier)| earlier != hold) {
            let pods = holds
                .iter()
                .filter(|(_, other)| other == hold)
                .map(|(pod, _)| *pod);
            sentences.push(describe_hold(cluster, &Vec::from_iter(pods), hold, lang));
        }
    }
    sentences
}
