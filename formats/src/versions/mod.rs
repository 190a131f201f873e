//! Reports the differences between Kubernetes minor versions, as JSON or text. Each difference is a [`Switch`].

mod table;
pub(crate) mod version_choice;

pub use crate::dump::inference::InferredVersion;
pub use crate::dump::minor::parse_minor;
pub use crate::versions::version_choice::VersionChoice;
pub use table::{changes_text, table_text};

use crate::text::{Lang, describe_switch};
use crate::wire::json::to_json;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::versions::Switch;
use kubeloupe_core::versions::internal::{
    EnabledVersions, Evidence, FIXED_SWITCHES, FixedSwitch, Part, RELEASE_CANDIDATE,
};
use serde::Serialize;
use std::collections::BTreeMap;

/// A behaviour that differs between two minor versions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct VersionChange {
    /// The name of the switch.
    pub switch: &'static str,
    /// Whether the switch is on in the target version.
    pub on: bool,
    /// 1 if the change affects which objects survive, or what is evicted and when. 2 if it affects only requests,
    /// retries, status codes, Events or messages.
    pub priority: u32,
    /// The affected component; see `part_id`.
    pub part: &'static str,
    /// The ids of the affected rules, such as `GC-12`.
    pub rules: &'static [&'static str],
    /// The feature gate that controls it.
    pub gate: Option<&'static str>,
    /// The first patch release with the behaviour, unless that is the `.0` release.
    pub patch: Option<&'static str>,
    /// Whether the behaviour is simulated.
    pub simulated: bool,
    /// The behaviour in the source version.
    pub before: &'static str,
    /// The behaviour in the target version.
    pub after: &'static str,
}

/// Lists the changes from 1.`from` to 1.`to`, ordered by priority.
pub fn version_changes(from: u32, to: u32, lang: Lang) -> Vec<VersionChange> {
    let mut changes = Vec::new();
    for priority in [1, 2] {
        for (range, row) in switch_rows(lang) {
            let on = is_on_in_version(range, to);
            if row.priority == priority && on != is_on_in_version(range, from) {
                changes.push(VersionChange {
                    switch: row.switch,
                    on,
                    priority,
                    part: row.part,
                    rules: row.rules,
                    gate: row.gate,
                    patch: row.patch,
                    simulated: row.simulated,
                    before: if on { row.off } else { row.on },
                    after: if on { row.on } else { row.off },
                });
            }
        }
    }
    changes
}

fn is_on_in_version(range: EnabledVersions, minor: u32) -> bool {
    match range {
        EnabledVersions::Since(first) => minor >= first,
        EnabledVersions::Until(last) => minor <= last,
        EnabledVersions::None => false,
    }
}

/// A note that the simulation of 1.`minor` was compared only with a release candidate. Returns `None` for other
/// versions.
pub fn release_candidate_note(minor: u32, lang: Lang) -> Option<String> {
    let (_, candidate) = RELEASE_CANDIDATE.filter(|(candidate_minor, _)| *candidate_minor == minor)?;
    Some(tr!(
        lang,
        versions_release_candidate_note,
        minor = minor,
        candidate = candidate
    ))
}

/// One row of the table of switches.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SwitchReport {
    /// The name of the switch.
    pub switch: &'static str,
    /// The first version in which it is on, such as `1.34`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The last version in which it is on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// See [`VersionChange::priority`].
    pub priority: u32,
    /// The affected component; see `part_id`.
    pub part: &'static str,
    /// The ids of the affected rules.
    pub rules: &'static [&'static str],
    /// The feature gate that controls it.
    pub gate: Option<&'static str>,
    /// The first patch release with the behaviour, unless that is the `.0` release.
    pub patch: Option<&'static str>,
    /// Whether the behaviour is simulated.
    pub simulated: bool,
    /// Whether the change in behaviour predates 1.29, the oldest version that was compared with the upstream source.
    pub older: bool,
    /// The behaviour while the switch is off.
    pub off: &'static str,
    /// The behaviour while the switch is on.
    pub on: &'static str,
}

/// Describes every switch.
pub fn switch_table(lang: Lang) -> Vec<SwitchReport> {
    switch_rows(lang).into_iter().map(|(_, row)| row).collect()
}

/// Every [`Switch`] and [`FixedSwitch`] (which users cannot override), with the versions in which it is on.
fn switch_rows(lang: Lang) -> Vec<(EnabledVersions, SwitchReport)> {
    let version_text = |minor: u32| Some(format!("1.{minor}"));
    let mut rows = Vec::new();
    for &switch in Switch::ALL {
        let (since, until) = match switch.enabled_versions() {
            EnabledVersions::Since(first) => (version_text(first), None),
            EnabledVersions::Until(last) => (None, version_text(last)),
            EnabledVersions::None => (None, None),
        };
        let row = SwitchReport {
            switch: switch.name(),
            since,
            until,
            priority: switch.priority().number(),
            part: part_id(switch.part()),
            rules: switch.rules(),
            gate: switch.gate().map(|gate| gate.name()),
            patch: switch.patch(),
            simulated: switch.is_simulated(),
            older: switch.evidence() == Evidence::Older,
            off: describe_switch(switch, false, lang),
            on: describe_switch(switch, true, lang),
        };
        rows.push((switch.enabled_versions(), row));
    }
    for fixed in FIXED_SWITCHES {
        let (off, on) = describe_fixed_switch(fixed.switch, lang);
        let row = SwitchReport {
            switch: fixed.name,
            since: version_text(fixed.since),
            until: None,
            priority: fixed.priority.number(),
            part: part_id(fixed.part),
            rules: fixed.rules,
            gate: None,
            patch: None,
            simulated: fixed.simulated,
            older: false,
            off,
            on,
        };
        rows.push((EnabledVersions::Since(fixed.since), row));
    }
    rows
}

/// The behaviour before and after the change.
fn describe_fixed_switch(switch: FixedSwitch, lang: Lang) -> (&'static str, &'static str) {
    match switch {
        FixedSwitch::SchedulerScoresBalanceChange => (
            tr!(lang, switch_scheduler_scores_balance_change_off),
            tr!(lang, switch_scheduler_scores_balance_change_on),
        ),
        FixedSwitch::NodeHealthForgotten => (
            tr!(lang, switch_node_health_forgotten_off),
            tr!(lang, switch_node_health_forgotten_on),
        ),
        FixedSwitch::DeploymentStatusAfterFailedScale => (
            tr!(lang, switch_deployment_status_after_failed_scale_off),
            tr!(lang, switch_deployment_status_after_failed_scale_on),
        ),
        FixedSwitch::StatefulsetParallelDeletesFirst => (
            tr!(lang, switch_statefulset_parallel_deletes_first_off),
            tr!(lang, switch_statefulset_parallel_deletes_first_on),
        ),
        FixedSwitch::StatefulsetCanonicalPodNames => (
            tr!(lang, switch_statefulset_canonical_pod_names_off),
            tr!(lang, switch_statefulset_canonical_pod_names_on),
        ),
        FixedSwitch::StatefulsetMaxUnavailableByPartition => (
            tr!(lang, switch_statefulset_max_unavailable_by_partition_off),
            tr!(lang, switch_statefulset_max_unavailable_by_partition_on),
        ),
        FixedSwitch::StatefulsetRecreateStrategy => (
            tr!(lang, switch_statefulset_recreate_strategy_off),
            tr!(lang, switch_statefulset_recreate_strategy_on),
        ),
    }
}

/// [`version_changes`] as single-line JSON.
pub fn changes_json(from: u32, to: u32, lang: Lang) -> String {
    to_json(&version_changes(from, to, lang))
}

/// [`switch_table`] as single-line JSON.
pub fn table_json(lang: Lang) -> String {
    to_json(&switch_table(lang))
}

/// The switches that differ from the defaults of the cluster's version.
pub(crate) fn overridden_switches(cluster: &Cluster) -> BTreeMap<&'static str, bool> {
    let differences = cluster.overrides.differences(cluster.minor);
    differences
        .map(|setting| (setting.switch.name(), setting.on))
        .collect()
}

/// The id of a component in text and JSON reports.
pub(crate) fn part_id(part: Part) -> &'static str {
    match part {
        Part::GarbageCollector => "garbagecollector",
        Part::Namespaces => "namespace",
        Part::ApiServer => "apiserver",
        Part::Nodes => "nodelifecycle",
        Part::TaintEviction => "tainteviction",
        Part::Workloads => "workloads",
        Part::Informers => "informers",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downgrade_swaps_before_and_after() {
        let [upgrade] = &version_changes(32, 33, Lang::En)
            .into_iter()
            .filter(|change| change.switch == "namespace_pods_first")
            .collect::<Vec<_>>()[..]
        else {
            panic!("expected exactly one change")
        };
        assert!(upgrade.on && upgrade.simulated && upgrade.priority == 1);
        assert_eq!(upgrade.gate, Some("OrderedNamespaceDeletion"));
        assert!(
            upgrade.after.contains("pods are deleted first"),
            "{}",
            upgrade.after
        );
        let downgrade = version_changes(33, 32, Lang::En);
        let downgrade = downgrade.iter().find(|change| change.switch == upgrade.switch);
        let downgrade = downgrade.expect("the downgrade has the same change");
        assert_eq!(
            (downgrade.before, downgrade.after),
            (upgrade.after, upgrade.before)
        );
        assert!(version_changes(37, 37, Lang::Zh).is_empty());
    }

    #[test]
    fn every_switch_is_described_in_both_languages() {
        for (english, chinese) in switch_table(Lang::En).iter().zip(switch_table(Lang::Zh)) {
            assert_ne!(english.on, english.off, "{}", english.switch);
            assert_ne!(chinese.on, chinese.off, "{}", english.switch);
            for text in [english.on, english.off] {
                assert!(
                    text.is_ascii() && text.ends_with('.'),
                    "{}: {text}",
                    english.switch
                );
            }
            for text in [chinese.on, chinese.off] {
                let has_chinese = text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
                assert!(has_chinese && text.ends_with('。'), "{}: {text}", english.switch);
            }
        }
    }
}
