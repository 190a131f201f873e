//! Renders a forecast as plain text or Markdown: the totals, then the owner tree, then the assumptions.

use super::columns::Columns;
use super::escape::{escape_markdown, sanitize};
use super::mark::mark;
use super::outages::{outage_title, outages, stopped_objects};
use super::report::{cascade_id, refused};
use super::summary::{
    Summary, Total, abbreviated_list, assumptions, finally_stuck, headline, warnings,
    warnings_with_pod_names_from,
};
use super::tree::{Row, rounded, rows};
use crate::dump::Note;
use crate::dump::note::NotListed;
use crate::reference::reference;
use crate::skipped_input::SkippedInput;
use crate::text::{Lang, describe_notes};
use kubeloupe_core::analyse::{Fate, Impact};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Object;
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// The maximum number of tree rows in Markdown; issue trackers truncate long comments.
const MAX_MARKDOWN_ROWS: usize = 200;

/// The maximum number of warnings or assumptions that are listed.
const MAX_SENTENCES: usize = 20;

/// Renders the forecasts of one deletion, one per cascading policy. The title and the totals describe the first policy.
pub(super) fn render(delete: &[Arc<Object>], impacts: &[Impact], lang: Lang, markdown: bool) -> String {
    let mut writer = ReportWriter {
        text: String::new(),
        lang,
        markdown,
    };
    let Some(first) = impacts.first() else {
        return writer.text;
    };
    if delete.is_empty() {
        writer.paragraph("", tr!(lang, forecast_no_targets));
        writer.section(tr!(lang, forecast_warnings), warnings(first, lang).into_iter());
        return writer.text;
    }
    let targets: Vec<String> = delete
        .iter()
        .map(|object| reference(&first.cluster, object))
        .collect();
    writer.paragraph(
        "## ",
        &tr!(
            lang,
            forecast_title,
            objects = abbreviated_list(&targets, lang),
            minor = first.cluster.minor.to_string(),
            cascade = policy(first)
        ),
    );
    writer.list(
        headline(first, lang)
            .iter()
            .map(|(label, value)| tr!(lang, common_labelled, label = label, text = value)),
    );
    writer.section(
        outage_title(lang),
        merge_policy_sentences(impacts, lang, &|impact| outages(impact, lang)),
    );
    let all_warnings = |impact: &Impact| {
        [
            request_problems(delete, impact, lang),
            warnings_with_pod_names_from(impact, first, lang),
        ]
        .concat()
    };
    writer.section(
        tr!(lang, forecast_warnings),
        merge_policy_sentences(impacts, lang, &all_warnings),
    );
    if impacts.len() > 1 {
        writer.comparison(impacts);
    }
    for group in same_outcomes(impacts) {
        let (impact, policies) = (
            group[0],
            group.iter().map(|impact| policy(impact)).collect::<Vec<_>>(),
        );
        writer.tree(
            &tr!(
                lang,
                forecast_tree_built_in,
                policies = policies.join(lang.comma())
            ),
            &rows(impact, &impact.forecast.verdicts, lang),
        );
        writer.tree(
            &tr!(
                lang,
                forecast_tree_if_finalized,
                policies = policies.join(lang.comma())
            ),
            &rows(impact, &impact.if_finalized, lang),
        );
    }
    writer.section(
        tr!(lang, common_assumptions),
        impacts.iter().flat_map(|impact| assumptions(impact, lang)),
    );
    let unrelated = first
        .forecast
        .verdicts
        .iter()
        .filter(|verdict| {
            !first.is_relevant(verdict) && !matches!(verdict.fate, Fate::Kept | Fate::Created | Fate::Changed)
        })
        .count();
    if unrelated > 0 {
        writer.paragraph("", &tr!(lang, forecast_unrelated, count = unrelated.to_string()));
    }
    writer.text
}

/// Appends to a text or Markdown report the notes about input that was skipped. Forbidden resources are omitted,
/// because [`Provenance`](crate::provenance::Provenance) reports them.
#[doc(hidden)]
pub fn with_skipped_input(
    report: String,
    notes: &[Note],
    cluster: &Cluster,
    lang: Lang,
    markdown: bool,
) -> String {
    let is_skipped = |note: &&Note| {
        !matches!(
            note,
            Note::NotRead {
                why: NotListed::Forbidden,
                ..
            }
        ) && SkippedInput::of_note(note, cluster).is_some()
    };
    let skipped: Vec<Note> = notes.iter().filter(is_skipped).cloned().collect();
    if skipped.is_empty() {
        return report;
    }
    let mut writer = ReportWriter {
        text: format!("{}\n", report.trim_end()),
        lang,
        markdown,
    };
    writer.section(
        tr!(lang, forecast_skipped_input),
        describe_notes(&skipped, cluster, lang).into_iter(),
    );
    writer.text
}

/// Collects the `sentences` of all cascading policies, without duplicates. A sentence that holds for only some policies
/// is prefixed with their names, unless it already mentions `--cascade`.
fn merge_policy_sentences(
    impacts: &[Impact],
    lang: Lang,
    sentences: &dyn Fn(&Impact) -> Vec<String>,
) -> impl Iterator<Item = String> {
    let mut policies: Map<String, Set<&str>> = Map::new();
    for impact in impacts {
        for warning in sentences(impact) {
            policies.entry(warning).or_default().insert(policy(impact));
        }
    }
    policies.into_iter().map(move |(warning, policies)| {
        if policies.len() == impacts.len() || warning.contains("--cascade") {
            return warning;
        }
        let policies = policies.into_iter().collect::<Vec<_>>().join(lang.comma());
        tr!(
            lang,
            forecast_warning_of_policies,
            policies = policies,
            warning = warning
        )
    })
}

fn policy(impact: &Impact) -> &'static str {
    cascade_id(impact.forecast.question.cascade)
}

/// Groups the cascading policies whose outcomes differ only in timing.
fn same_outcomes(impacts: &[Impact]) -> Vec<Vec<&Impact>> {
    let mut groups: Map<_, Vec<&Impact>> = Map::new();
    for impact in impacts {
        let fates = impact.caused().map(|verdict| {
            (
                verdict.fate,
                (verdict.fate != Fate::Created).then_some(verdict.object.meta.uid),
            )
        });
        groups
            .entry((impact.if_finalized.len(), fates.collect::<Vec<_>>()))
            .or_default()
            .push(impact);
    }
    groups.into_values().collect()
}

/// Warnings about rejected deletions, targets that were already terminating, and a simulation that did not finish.
fn request_problems(delete: &[Arc<Object>], impact: &Impact, lang: Lang) -> Vec<String> {
    let forecast = &impact.forecast;

    let unchanged = delete
        .iter()
        .filter(|object| object.meta.is_deleting() && forecast.unchanged.contains(&object.key()));
    let cut_off =
        (!forecast.quiescent).then(|| tr!(lang, forecast_cut_off, duration = rounded(forecast.end)));
    refused(delete, forecast)
        .map(|object| {
            tr!(
                lang,
                forecast_deletion_refused,
                object = reference(&impact.cluster, object)
            )
        })
        .chain(unchanged.map(|object| {
            tr!(
                lang,
                forecast_already_terminating,
                object = reference(&impact.cluster, object),
                cascade = policy(impact)
            )
        }))
        .chain(cut_off)
        .collect()
}

struct ReportWriter {
    text: String,
    lang: Lang,
    markdown: bool,
}

impl ReportWriter {
    fn line(&mut self, markup: &str, indent: &str, line: &str) {
        self.text += &if self.markdown {
            format!("{markup}{}\n", escape_markdown(line))
        } else {
            format!("{indent}{}\n", sanitize(line))
        };
    }

    fn paragraph(&mut self, markup: &str, text: &str) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        self.line(markup, "", text);
        if self.markdown && !markup.is_empty() {
            self.text.push('\n');
        }
    }

    fn list(&mut self, lines: impl Iterator<Item = String>) {
        lines.for_each(|line| self.line("- ", "  ", &line));
    }

    /// Adds a line that counts the entries beyond `limit`, if there are any.
    fn omitted(&mut self, total: usize, limit: usize) {
        if total > limit {
            self.line(
                "- ",
                "  ",
                &tr!(
                    self.lang,
                    forecast_lines_omitted,
                    count = (total - limit).to_string()
                ),
            );
        }
    }

    fn section(&mut self, title: &str, sentences: impl Iterator<Item = String>) {
        let sentences: Set<String> = sentences.collect();
        if !sentences.is_empty() {
            self.paragraph("### ", title);
            self.list(sentences.iter().take(MAX_SENTENCES).cloned());
            self.omitted(sentences.len(), MAX_SENTENCES);
        }
    }

    /// Adds a table that compares the policies. A count that changes once operators remove their finalizers is shown as
    /// `before → after`.
    fn comparison(&mut self, impacts: &[Impact]) {
        let mut columns = Columns::default();
        let mut add =
            |label: &str, cells: Vec<String>| columns.cells([vec![label.to_owned()], cells].concat());
        add(
            "--cascade",
            impacts.iter().map(|impact| policy(impact).to_owned()).collect(),
        );
        let summaries: Vec<_> = impacts.iter().map(Summary::of).collect();
        if summaries.iter().any(|summary| !summary.claims_at_risk.is_empty()) {
            let cells = summaries
                .iter()
                .map(|summary| summary.claims_at_risk.len().to_string());
            add(tr!(self.lang, forecast_volumes_at_risk), cells.collect());
        }
        let counts: Vec<_> = summaries
            .iter()
            .map(|summary| (summary.built_in.counts(), summary.if_finalized.counts()))
            .collect();
        for (line, &(label, _)) in counts[0].0.iter().enumerate() {
            let cells = counts.iter().zip(impacts).map(|((now, later), impact)| {
                let now = now[line].1;
                let finally = if label == Total::ObjectsStuck {
                    finally_stuck(impact)
                } else {
                    now + later[line].1
                };
                if finally == now {
                    now.to_string()
                } else {
                    format!("{now} → {finally}")
                }
            });
            let cells: Vec<String> = cells.collect();
            if cells.iter().any(|cell| cell != "0") {
                add(label.text(self.lang), cells);
            }
        }
        if impacts.iter().any(|impact| !impact.outages.is_empty()) {
            let cells = impacts
                .iter()
                .map(|impact| stopped_objects(impact).len().to_string());
            add(tr!(self.lang, outage_headline), cells.collect());
        }
        add(
            tr!(self.lang, forecast_duration),
            impacts
                .iter()
                .map(|impact| rounded(impact.forecast.end))
                .collect(),
        );
        self.text.push('\n');
        if self.markdown {
            columns.write_markdown(&mut self.text)
        } else {
            columns.write_to(&mut self.text)
        }
    }

    fn tree(&mut self, title: &str, rows: &[Row]) {
        if rows.is_empty() {
            return;
        }
        self.paragraph("### ", title);
        let limit = if self.markdown {
            MAX_MARKDOWN_ROWS
        } else {
            usize::MAX
        };
        for row in rows.iter().take(limit) {
            let indent = "  ".repeat(row.depth);
            let line = if row.explanation.is_empty() {
                tr!(self.lang, common_labelled, label = row.label, text = row.outcome)
            } else {
                tr!(
                    self.lang,
                    forecast_row_explained,
                    object = row.label,
                    outcome = row.outcome,
                    reason = row.explanation
                )
            };
            self.line(
                &format!("{indent}- "),
                &format!("  {indent}{} ", mark(row.fate)),
                &line,
            );
        }
        self.omitted(rows.len(), limit);
    }
}
