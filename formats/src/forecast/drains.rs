//! Reports the drains of a forecast.

use super::tree::format_rounded_time;
use crate::escape::shell_word;
use crate::input::selector::selector_text;
use crate::text::{Lang, describe_holds};
use crate::wire::reference::key_display_name;
use kubeloupe_core::analyse::drains::DrainResult;
use kubeloupe_core::analyse::internal::Impact;
use kubeloupe_core::controllers::eviction::{Hold, PodFilter};
use kubeloupe_core::object::{Duration, Name, ObjectKey, Time};
use serde::Serialize;

/// What `kubectl drain` does to one node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastDrain"))]
pub(crate) struct DrainReport {
    /// The name of the Node.
    node: String,
    /// `blocked` waits forever, `refused` evicts nothing, and `failed` exits after an eviction that is not retried.
    /// `unknown` is blocked in the simulation, but depends on something that is not simulated.
    #[cfg_attr(
        test,
        ts(type = r#""drained" | "blocked" | "refused" | "failed" | "not-started" | "unknown""#)
    )]
    end: &'static str,
    /// How long kubectl runs, or `null` if it does not exit.
    time: Option<String>,
    /// The pods whose eviction is accepted.
    evicted: Vec<String>,
    /// The evicted pods whose `emptyDir` volumes are discarded.
    discards_empty_dir: Vec<String>,
    /// The pods that keep the drain from succeeding.
    held: Vec<HeldPodReport>,
}

/// A pod that a drain does not remove.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastHeldPod"))]
struct HeldPodReport {
    #[serde(rename = "ref")]
    reference: String,
    /// `budget`, `several-budgets`, `terminating` or `unmanaged`. Later releases may add values.
    reason: &'static str,
    /// The PodDisruptionBudgets that hold the pod.
    budgets: Vec<String>,
    /// The budget's pods that are not ready.
    unready: Vec<String>,
}

pub(super) fn display_names(impact: &Impact, keys: &[ObjectKey]) -> Vec<String> {
    keys.iter()
        .map(|key| key_display_name(&impact.cluster, *key))
        .collect()
}

fn result_id(result: DrainResult) -> &'static str {
    match result {
        DrainResult::Drained => "drained",
        DrainResult::Blocked => "blocked",
        DrainResult::Refused => "refused",
        DrainResult::Failed => "failed",
        DrainResult::NotStarted => "not-started",
        DrainResult::Unknown => "unknown",
    }
}

pub(crate) fn drain_reports(impact: &Impact) -> Vec<DrainReport> {
    let held_pod = |(pod, hold): &(ObjectKey, Hold)| {
        let (reason, budgets, unready) = match hold {
            Hold::Budget(budget) => (
                "budget",
                std::slice::from_ref(&budget.status.key),
                &budget.unready_pods[..],
            ),
            Hold::SeveralBudgets(budgets) => ("several-budgets", &budgets[..], &[][..]),
            Hold::Terminating => ("terminating", &[][..], &[][..]),
            Hold::Filter(
                PodFilter::DaemonSet
                | PodFilter::MissingDaemonSet(_)
                | PodFilter::Mirror
                | PodFilter::EmptyDir
                | PodFilter::Unmanaged,
            ) => ("unmanaged", &[][..], &[][..]),
        };
        HeldPodReport {
            reference: key_display_name(&impact.cluster, *pod),
            reason,
            budgets: display_names(impact, budgets),
            unready: display_names(impact, unready),
        }
    };
    let reports = impact.drains.iter().map(|drain| DrainReport {
        node: impact.cluster.names.text(drain.node.name).to_owned(),
        end: result_id(drain.result),
        time: drain.duration.map(|duration| duration.to_string()),
        evicted: display_names(impact, &drain.evicted),
        discards_empty_dir: display_names(impact, &drain.discarded),
        held: drain.holds.iter().map(held_pod).collect(),
    });
    reports.collect()
}

/// Whether a drain is known not to succeed.
pub(super) fn has_stuck_drain(impact: &Impact) -> bool {
    impact.drains.iter().any(|drain| drain.result.is_stuck())
}

/// The flags of `kubectl drain` that the forecast assumes.
pub(super) fn drain_flags(impact: &Impact) -> String {
    let options = impact.drain_options;
    let flags = [
        (options.ignore_daemon_sets, " --ignore-daemonsets"),
        (options.delete_empty_dir_data, " --delete-emptydir-data"),
        (options.force, " --force"),
        (options.disable_eviction, " --disable-eviction"),
    ];
    let mut text = "kubectl drain".to_owned();
    text.extend(
        flags
            .into_iter()
            .filter(|(is_set, _)| *is_set)
            .map(|(_, flag)| flag),
    );
    if options.pod_selector != Name::EMPTY {
        let selector = selector_text(impact.cluster.names.text(options.pod_selector));
        text += &format!(" --pod-selector={}", shell_word(&selector));
    }
    text.extend(
        options
            .grace_period_s
            .map(|seconds| format!(" --grace-period={seconds}")),
    );
    text.extend((options.timeout > Duration::ZERO).then(|| format!(" --timeout={}", options.timeout)));
    let skip_wait_s = impact.drain_skip_wait_s;
    text.extend((skip_wait_s > 0).then(|| format!(" --skip-wait-for-delete-timeout={skip_wait_s}")));
    text
}

/// For each drain, a sentence on how it ends, followed by what holds it and what it discards.
pub fn describe_drains(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    for drain in &impact.drains {
        sentences.push(tr!(
            lang,
            drain_end,
            end = result_id(drain.result),
            node = impact.cluster.names.text(drain.node.name),
            duration = format_rounded_time(Time::START + drain.duration.unwrap_or_default()),
            count = drain.evicted.len(),
            request = if impact.drain_options.disable_eviction {
                "delete"
            } else {
                "evict"
            }
        ));
        let has_selector = impact.drain_options.pod_selector != Name::EMPTY;
        if has_selector && drain.result == DrainResult::Drained && drain.evicted.is_empty() {
            sentences.push(tr!(lang, drain_selects_nothing).to_owned());
        }
        let timeout = impact.drain_options.timeout;
        if timeout > Duration::ZERO && drain.duration >= Some(timeout) && drain.result != DrainResult::Drained
        {
            sentences.push(tr!(lang, drain_timeout, duration = timeout.to_string()));
        }
        sentences.extend(describe_holds(&impact.cluster, &drain.holds, lang));
        if !drain.discarded.is_empty() {
            let pods = display_names(impact, &drain.discarded).join(lang.comma());
            sentences.push(tr!(lang, drain_discards, pods = pods));
        }
    }
    sentences
}
