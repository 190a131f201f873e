//! The table as JSON.

use super::ZoneTable;
use super::gate::{Condition, Gate};
use super::patch::{NoPatch, Patch};
use super::row::{Column, Outcome, Row};
use super::summary::join;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde::Serialize;

/// What a report has besides the table.
#[derive(Default)]
pub struct ReportOptions {
    /// For each row and column, the result of [`ZoneTable::offer`]. It is empty if no patches were asked for.
    pub offers: Vec<[Result<Patch, NoPatch>; 2]>,
    pub gate: Gate,
    /// Whether text and Markdown list the assumptions, instead of counting them.
    pub lists_assumptions: bool,
}

/// The worst that the failure of any one zone does to each workload, and what an upgrade of the nodes does to it.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ZoneReport {
    /// Version of the format.
    kubeloupe: &'static str,
    /// The simulated minor version, such as `1.37`.
    kubernetes: String,
    /// The answer in a few sentences.
    summary: String,
    /// The zones, each of which was failed.
    zones: Vec<String>,
    /// The worst comes first. Jobs and DaemonSets come last.
    workloads: Vec<ZoneWorkload>,
    /// The files that could hold a workload, and were not read. A name is empty if it is unknown.
    unread: Vec<String>,
    /// What the results assume and leave out.
    assumptions: Vec<String>,
    /// Warnings about the input.
    notes: Vec<String>,
}

/// The worst result of one workload.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ZoneWorkload {
    /// `Kind namespace/name`.
    #[serde(rename = "ref")]
    reference: String,
    /// Its file and line, or its Helm template.
    source: Option<String>,
    /// All workloads that are judged together with it, including itself. The numbers and the results are those of all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    together: Option<Vec<String>>,
    #[cfg_attr(
        test,
        ts(type = "'down' | 'interrupted' | 'degraded' | 'stayed-up' | 'unready' | 'unknown'")
    )]
    result: &'static str,
    /// The zone whose failure does the most harm, or `null` if no failure costs the workload a Pod.
    zone: Option<String>,
    /// Whether the scheduler's rules forbid all its Pods in one zone.
    spread_required: bool,
    /// The id of what can be changed, such as `only-pod` or `no-rule`, or of the reason why the result is unknown.
    cause: &'static str,
    /// The id of what the replacements wait for, as in the results of a scenario.
    wait: Option<&'static str>,
    /// The number of Pods that work after that zone has failed.
    working: usize,
    /// The lowest number of working Pods while any zone fails.
    lowest: usize,
    desired: usize,
    /// For how long no Pod works, if the workload comes back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    down_for: Option<String>,
    /// The result and the cause in words.
    message: String,
    /// What can be done, in one sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
    /// The conditions of `--fail-on` that it meets.
    #[cfg_attr(
        test,
        ts(type = "Array<'outage' | 'interruption' | 'degraded' | 'not-simulated' | 'unsafe' | 'upgrade'>")
    )]
    conditions: Vec<&'static str>,
    /// What `--fail-on` makes of it, if it meets one of the chosen conditions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'failed' | 'accepted' | 'unchanged'"))]
    gate: Option<&'static str>,
    upgrade: ZoneUpgrade,
    /// A change that improves the result. Patches are simulated only on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    patch: Option<ZonePatch>,
    /// Why no patch is offered, although one was asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    no_patch: Option<String>,
}

/// What an upgrade of the nodes does to one workload.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ZoneUpgrade {
    #[cfg_attr(
        test,
        ts(type = "'stayed-up' | 'interrupted' | 'down' | 'blocked' | 'unknown'")
    )]
    result: &'static str,
    /// The id of the reason, such as `budget`, `no-budget` or `strict-budget`.
    cause: &'static str,
    /// The lowest number of working Pods.
    lowest: usize,
    /// The PodDisruptionBudgets that select its Pods.
    budgets: Vec<String>,
    /// The result and the cause in words.
    message: String,
    /// What can be done, in one sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
    /// A change that improves the result. Patches are simulated only on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    patch: Option<ZonePatch>,
    /// Why no patch is offered, although one was asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    no_patch: Option<String>,
}

/// A change that was simulated in all zones, and in an upgrade.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ZonePatch {
    /// The kubectl commands that make the change.
    commands: Vec<String>,
    /// The changed fields as YAML. Each line starts with `+`, `-` or a space.
    diff: Vec<String>,
    /// The `result` beside which it is offered, after the change.
    result: &'static str,
    spread_required: bool,
    /// What must be true for the change to be safe.
    condition: String,
    cost: String,
}

impl Row {
    fn result_id(&self, column: Column) -> &'static str {
        match column {
            Column::Zone => self.zone_result_id(),
            Column::Upgrade => self.upgrade_result_id(),
        }
    }
}

impl ZoneTable {
    pub fn report(&self, options: &ReportOptions, lang: Lang) -> ZoneReport {
        let (headline, others) = self.headline(lang);
        let summary = [tr!(lang, node_step_sentence, title = headline), others];
        ZoneReport {
            kubeloupe: "v1",
            kubernetes: format!("1.{}", self.world.cluster().minor),
            summary: join(summary.into_iter().chain(self.describe_unread(lang)), lang),
            zones: self.zones.clone(),
            workloads: Vec::from_iter((0..self.rows.len()).map(|index| self.entry(index, options, lang))),
            unread: self.unread.clone(),
            assumptions: self.assumptions(lang),
            notes: self.notes(lang),
        }
    }

    fn entry(&self, index: usize, options: &ReportOptions, lang: Lang) -> ZoneWorkload {
        let (row, worst) = (&self.rows[index], self.rows[index].zone.worst.as_ref());
        let [zone, upgrade] = Column::ALL.map(|column| {
            let (cell, offer) = (row.cell(column, 1, lang), options.offers.get(index));
            let offer = offer.map(|offers| offers[column as usize].as_ref());
            let patch = offer.and_then(Result::ok).map(|patch| ZonePatch {
                commands: patch.commands.clone(),
                diff: patch.diff.clone(),
                result: patch.after.result_id(column),
                spread_required: patch.after.is_spread_required(),
                condition: patch.condition(lang),
                cost: patch.cost(lang),
            });
            ZoneUpgrade {
                result: row.result_id(column),
                cause: match column {
                    _ if row.is_idle() => "idle",
                    Column::Zone => row.zone_risk(),
                    Column::Upgrade => row.upgrade_risk(),
                },
                lowest: row.finding(column).lowest,
                budgets: row
                    .budgets
                    .iter()
                    .map(|budget| budget.object.to_string())
                    .collect(),
                message: tr!(lang, zones_message, result = cell.result, cause = cell.cause),
                remedy: Some(cell.remedy).filter(|remedy| !remedy.is_empty()),
                patch,
                no_patch: offer.and_then(|offer| offer.err()?.describe(lang)),
            }
        });
        ZoneWorkload {
            reference: row.object.to_string(),
            source: row.source.clone(),
            together: (!row.together.is_empty())
                .then(|| row.together.iter().map(ObjectRef::to_string).collect()),
            result: zone.result,
            zone: row.zone().map(str::to_owned),
            spread_required: row.is_spread_required(),
            cause: zone.cause,
            wait: worst
                .map(|worst| &worst.cause)
                .or(row.unstarted.as_ref())
                .map(|cause| cause.id()),
            working: worst.map_or(row.ready, |worst| worst.working),
            lowest: zone.lowest,
            desired: row.wanted,
            down_for: worst
                .filter(|_| row.zone.outcome == Outcome::Interrupted)
                .map(|worst| worst.down_for.to_string()),
            message: zone.message,
            remedy: zone.remedy,
            conditions: Condition::met_by(row).map(Condition::id).collect(),
            gate: options.gate.mark(row).map(|mark| mark.id()),
            upgrade,
            patch: zone.patch,
            no_patch: zone.no_patch,
        }
    }
}
