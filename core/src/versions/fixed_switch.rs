//! The differences between versions that users cannot override.

use super::{Part, Priority};

/// A behaviour that differs between minor versions. Unlike a [`Switch`](super::Switch), it cannot be overridden. It is
/// a separate type because `Switch` is exhaustive and cannot gain variants.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FixedSwitch {
    /// The node lifecycle controller deletes the health entry of a removed node.
    NodeHealthForgotten,
    /// A Deployment writes its status even if scaling a ReplicaSet failed, and an error while scaling down fails the
    /// sync.
    DeploymentStatusAfterFailedScale,
    /// A `Parallel` StatefulSet deletes surplus pods before it creates missing ones.
    StatefulsetParallelDeletesFirst,
    /// A pod belongs to a StatefulSet only if its ordinal has no leading zeros.
    StatefulsetCanonicalPodNames,
    /// A StatefulSet's `maxUnavailable` applies only to the pods at or above the partition.
    StatefulsetMaxUnavailableByPartition,
    /// The gate StatefulSetRecreateStrategy is on by default.
    StatefulsetRecreateStrategy,
    /// The scheduler scores how a pod changes the balance of a node's CPU and memory, and not the resulting balance.
    SchedulerScoresBalanceChange,
}

/// One row of the table of fixed switches.
#[derive(Debug)]
pub struct FixedSwitchRow {
    pub switch: FixedSwitch,
    pub name: &'static str,
    /// The first minor version with the behaviour.
    pub since: u32,
    /// Whether the switch changes outcomes, such as which objects are deleted, or only requests.
    pub priority: Priority,
    /// The component whose behaviour the switch changes.
    pub part: Part,
    /// The ids of the rules in `docs/rules` that the switch affects.
    pub rules: &'static [&'static str],
    pub simulated: bool,
}

const fn row(
    switch: FixedSwitch,
    name: &'static str,
    since: u32,
    priority: Priority,
    part: Part,
    rules: &'static [&'static str],
) -> FixedSwitchRow {
    FixedSwitchRow {
        switch,
        name,
        since,
        priority,
        part,
        rules,
        simulated: true,
    }
}

/// One row for each [`FixedSwitch`], in the order of its variants.
#[rustfmt::skip]
pub const FIXED_SWITCHES: &[FixedSwitchRow] = {
    use {FixedSwitch::*, Part::*, Priority::*};
    &[
        row(NodeHealthForgotten, "node_health_forgotten", 38, Outcome, Nodes, &["NL-5"]),
        row(DeploymentStatusAfterFailedScale, "deployment_status_after_failed_scale", 38, Requests, Workloads, &["DP-8", "DP-9"]),
        row(StatefulsetParallelDeletesFirst, "statefulset_parallel_deletes_first", 38, Outcome, Workloads, &["CTL-4"]),
        row(StatefulsetCanonicalPodNames, "statefulset_canonical_pod_names", 38, Outcome, Workloads, &[]),
        FixedSwitchRow {
            simulated: false,
            ..row(StatefulsetMaxUnavailableByPartition, "statefulset_max_unavailable_by_partition", 38, Outcome, Workloads, &[])
        },
        row(StatefulsetRecreateStrategy, "statefulset_recreate_strategy", 38, Outcome, Workloads, &["CTL-5"]),
        row(SchedulerScoresBalanceChange, "scheduler_scores_balance_change", 36, Outcome, Workloads, &[]),
    ]
};

impl FixedSwitch {
    pub fn is_on_in(self, minor: u32) -> bool {
        minor >= FIXED_SWITCHES[self as usize].since
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::versions::Switch;

    #[test]
    fn rows_are_in_variant_order_and_share_no_name_with_a_switch() {
        for (index, row) in FIXED_SWITCHES.iter().enumerate() {
            assert_eq!(row.switch as usize, index, "{}", row.name);
            assert_eq!(Switch::named(row.name), None);
            assert!(row.switch.is_on_in(row.since) && !row.switch.is_on_in(row.since - 1));
        }
    }
}
