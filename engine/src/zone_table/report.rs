//! The table as JSON, text and Markdown, and the conditions on which a pipeline fails.

use super::ZoneTable;
use super::patch::{NoPatch, Patch};
use super::row::{Outcome, Row};
use crate::lenses::events::join_sentences;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::error::imported::ImportNote;
use kubeloupe_formats::forecast::internal::{escape_markdown, sanitize};
use kubeloupe_formats::text::internal::describe_note;
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::wire::reference::ObjectRef;
use serde::Serialize;

/// For each row, the result of [`ZoneTable::offer`]. It is empty if no patches were asked for.
pub(super) type Offers = [Result<Patch, NoPatch>];

/// The worst that the failure of any one zone does to each workload.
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
    /// `Kind namespace/name`. It is empty for a part of the input that could not be read.
    #[serde(rename = "ref")]
    reference: String,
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
        ts(type = "Array<'outage' | 'interruption' | 'degraded' | 'not-simulated' | 'unsafe'>")
    )]
    conditions: Vec<&'static str>,
    /// A change that improves the result. Patches are simulated only on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    patch: Option<ZonePatch>,
    /// Why no patch is offered, although one was asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    no_patch: Option<String>,
}

/// A change to a Deployment that was simulated in all zones, and after a rollout.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ZonePatch {
    /// The kubectl commands that make the change.
    commands: Vec<String>,
    /// The changed fields as YAML. Each line starts with `+`, `-` or a space.
    diff: Vec<String>,
    /// The workload's `result` after the change.
    result: &'static str,
    spread_required: bool,
    /// What must be true for the change to be safe.
    condition: String,
    cost: String,
}

/// A value of `--fail-on`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Condition {
    Outage,
    Interruption,
    Degraded,
    NotSimulated,
    Unsafe,
}

impl Condition {
    const ALL: [Self; 5] = [
        Self::Outage,
        Self::Interruption,
        Self::Degraded,
        Self::NotSimulated,
        Self::Unsafe,
    ];

    fn id(self) -> &'static str {
        ["outage", "interruption", "degraded", "not-simulated", "unsafe"][self as usize]
    }

    fn is_met_by(self, row: &Row) -> bool {
        match self {
            _ if row.is_auxiliary() => self == Self::Unsafe && row.outcome == Outcome::NeverStarted,
            Self::Outage => row.outcome == Outcome::Down,
            Self::Interruption => row.loses_all_pods(),
            Self::Degraded => row.loses_all_pods() || row.outcome == Outcome::Degraded,
            Self::NotSimulated => row.outcome == Outcome::Unknown,
            Self::Unsafe if row.relies_on_assumed_nodes() => true,
            // A spread StatefulSet always lacks the Pods of the failed zone, and cannot do better.
            Self::Unsafe => !(matches!(row.outcome, Outcome::Safe | Outcome::Degraded) && row.is_protected()),
        }
    }
}

impl ZoneTable {
    pub fn report(&self, offers: &Offers, lang: Lang) -> ZoneReport {
        let workloads = self.rows.iter().enumerate().map(|(index, row)| {
            let (offer, worst) = (offers.get(index), row.worst.as_ref());
            let conditions = Condition::ALL
                .into_iter()
                .filter(|condition| condition.is_met_by(row));
            ZoneWorkload {
                reference: if row.object == ObjectRef::default() {
                    String::new()
                } else {
                    row.object.to_string()
                },
                result: row.result_id(),
                zone: row.zone().map(str::to_owned),
                spread_required: row.is_spread_required(),
                cause: row.risk(),
                wait: worst
                    .map(|worst| &worst.cause)
                    .or(row.unstarted.as_ref())
                    .map(|cause| cause.id()),
                working: worst.map_or(row.ready, |worst| worst.working),
                desired: row.wanted,
                down_for: worst
                    .filter(|_| row.outcome == Outcome::Interrupted)
                    .map(|worst| worst.down_for.to_string()),
                message: tr!(
                    lang,
                    zones_message,
                    result = row.result(1, lang),
                    cause = row.cause(1, lang)
                ),
                remedy: Some(row.remedy(1, lang)).filter(|remedy| !remedy.is_empty()),
                conditions: conditions.map(Condition::id).collect(),
                patch: offer
                    .and_then(|offer| offer.as_ref().ok())
                    .map(|patch| ZonePatch {
                        commands: patch.commands.clone(),
                        diff: patch.diff.clone(),
                        result: patch.after.result_id(),
                        spread_required: patch.after.is_spread_required(),
                        condition: patch.condition(lang),
                        cost: patch.cost(lang),
                    }),
                no_patch: offer.and_then(|offer| offer.as_ref().err()?.describe(lang)),
            }
        });
        let ((headline, others), [assumptions, notes]) =
            (self.headline(lang), self.assumptions_and_notes(lang));
        ZoneReport {
            kubeloupe: "v1",
            kubernetes: format!("1.{}", self.world.cluster().minor),
            summary: join_sentences(tr!(lang, node_step_sentence, title = headline), &others, lang),
            zones: self.zones.clone(),
            workloads: workloads.collect(),
            assumptions,
            notes,
        }
    }

    /// All assumptions, including those for the manifests, and the other notes about the input.
    fn assumptions_and_notes(&self, lang: Lang) -> [Vec<String>; 2] {
        let is_assumption = |note: &Note| matches!(note.imported(), Some(ImportNote::Assumed(_)));
        let (assumed, others): (Vec<_>, Vec<_>) =
            self.scenario.notes.iter().cloned().partition(is_assumption);
        let (cluster, mut assumptions) = (&self.scenario.cluster, self.assumptions(lang));
        assumptions.extend(assumed.iter().map(|note| describe_note(note, cluster, lang)));
        [assumptions, describe_notes(&others, cluster, lang)]
    }

    /// The lines about a row's patch, and its commands.
    fn describe_offer<'o>(
        &self,
        index: usize,
        offers: &'o Offers,
        lang: Lang,
    ) -> Option<(String, &'o [String])> {
        match offers.get(index)? {
            Ok(patch) => {
                let text = tr!(
                    lang,
                    zones_patch_report,
                    result = patch.result(lang),
                    cost = patch.cost(lang),
                    condition = patch.condition(lang)
                );
                Some((text, &patch.commands))
            }
            Err(reason) => Some((reason.describe(lang)?, &[])),
        }
    }

    /// The report for a terminal.
    pub fn text(&self, offers: &Offers, lang: Lang) -> String {
        let (headline, others) = self.headline(lang);
        let mut lines = Vec::from_iter([headline, others].into_iter().filter(|line| !line.is_empty()));
        for group in self.groups(lang) {
            let names = Vec::from_iter(group.rows.iter().map(|row| row.1.as_str())).join(lang.comma());
            lines.extend([
                String::new(),
                tr!(lang, zones_row, names = names, result = group.result),
            ]);
            let details = [group.subject, group.cause, group.remedy].into_iter();
            lines.extend(
                details
                    .filter(|line| !line.is_empty())
                    .map(|line| format!("  {line}")),
            );
            let mut offered = Vec::from_iter(
                group
                    .rows
                    .iter()
                    .filter_map(|row| self.describe_offer(row.0, offers, lang)),
            );
            offered.dedup();
            for (text, commands) in offered {
                lines.push(format!("  {text}"));
                lines.extend(commands.iter().map(|command| format!("    {command}")));
            }
        }
        let titles = [tr!(lang, zones_assumptions), tr!(lang, zones_notes)];
        for (title, items) in titles
            .into_iter()
            .zip(self.assumptions_and_notes(lang))
            .filter(|list| !list.1.is_empty())
        {
            lines.extend([String::new(), title.to_owned()]);
            lines.extend(items.iter().map(|item| format!("  - {item}")));
        }
        Vec::from_iter(lines.iter().map(|line| sanitize(line))).join("\n")
    }

    /// The report for a ticket or a pull request.
    pub fn markdown(&self, offers: &Offers, lang: Lang) -> String {
        let (headline, others) = self.headline(lang);
        let mut blocks = vec![format!("### {headline}"), others];
        let mut rows = vec![
            Self::column_titles(lang).map(str::to_owned),
            ["---"; 4].map(str::to_owned),
        ];
        for group in self.groups(lang) {
            let names = Vec::from_iter(group.rows.iter().map(|row| code_span(&row.1))).join(lang.comma());
            let [subject, result, cause, remedy] =
                [group.subject, group.result, group.cause, group.remedy].map(|text| plain_text(&text));
            let workloads = if subject.is_empty() {
                names
            } else {
                format!("{names} ({subject})")
            };
            rows.push([workloads, format!("**{result}**"), cause, remedy]);
        }
        blocks.push(Vec::from_iter(rows.iter().map(|cells| format!("| {} |", cells.join(" | ")))).join("\n"));
        for index in 0..self.rows.len() {
            let Some((text, commands)) = self.describe_offer(index, offers, lang) else {
                continue;
            };
            blocks.extend([
                format!("#### {}", code_span(&self.name(index, lang))),
                plain_text(&text),
            ]);
            // No text can end an indented block early.
            blocks.push(
                Vec::from_iter(
                    commands
                        .iter()
                        .map(|command| format!("    {}", sanitize(command))),
                )
                .join("\n"),
            );
        }
        let titles = [tr!(lang, zones_assumptions), tr!(lang, zones_notes)];
        for (title, items) in titles
            .into_iter()
            .zip(self.assumptions_and_notes(lang))
            .filter(|list| !list.1.is_empty())
        {
            let items = Vec::from_iter(items.iter().map(|item| format!("- {}", plain_text(item))));
            blocks.extend([format!("#### {title}"), items.join("\n")]);
        }
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n\n") + "\n"
    }

    /// The workload, the result, the cause and the remedy.
    pub fn column_titles(lang: Lang) -> [&'static str; 4] {
        [
            tr!(lang, zones_column_workload),
            tr!(lang, zones_column_result),
            tr!(lang, zones_column_cause),
            tr!(lang, zones_column_remedy),
        ]
    }
}

/// Escapes Markdown, and what GitHub would turn into a link.
fn plain_text(text: &str) -> String {
    escape_markdown(text)
        .replace("www.", "www\\.")
        .replace("://", "\\://")
}

/// A name as code, which no renderer turns into a link, a mention or an emoji.
fn code_span(name: &str) -> String {
    match sanitize(name) {
        name if name.contains(['`', '|', '\\']) => plain_text(&name),
        name => format!("`{name}`"),
    }
}
