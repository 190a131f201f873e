//! Renders a forecast as plain text or Markdown: the totals, then the owner tree, then the assumptions.

use super::acceptance::{accept_flag, describe_unused_patterns};
use super::outages::{describe_outages, outage_title};
use super::report::{cascade_id, rejected_targets};
use super::summary::{Summary, TotalKind, abbreviated_list, assumptions, headline, warnings};
use super::symbol::outcome_symbol;
use super::tree::{Row, format_rounded_time, tree_rows};
use super::verdict::{HarmVerdict, explain_verdict, verdict_label};
use crate::dump::Note;
use crate::dump::note::NotListed;
use crate::escape::{escape_markdown, sanitize};
use crate::text::skipped_input::SkippedInput;
use crate::text::{Lang, describe_notes};
use crate::wire::reference::object_display_name;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::{Impact, ObjectOutcome};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Object;
use std::sync::Arc;

/// The maximum number of tree rows in Markdown; issue trackers truncate long comments.
const MAX_MARKDOWN_ROWS: usize = 200;

/// The maximum number of warnings or assumptions that are listed.
const MAX_SENTENCES: usize = 20;

/// Renders the forecasts of one deletion, one per cascading policy. The report describes the first policy, and says
/// only whether another one has a different verdict.
pub(super) fn render(targets: &[Arc<Object>], impacts: &[Impact], lang: Lang, markdown: bool) -> String {
    let mut writer = ReportWriter {
        text: String::new(),
        lang,
        markdown,
    };
    let Some(first_impact) = impacts.first() else {
        return writer.text;
    };
    let is_drain = !first_impact.drains.is_empty();
    if targets.is_empty() && !is_drain {
        writer.write_paragraph("", tr!(lang, forecast_no_targets));
        writer.write_section(
            tr!(lang, forecast_warnings),
            warnings(first_impact, lang).into_iter(),
        );
        return writer.text;
    }
    let target_names: Vec<String> = targets
        .iter()
        .map(|object| object_display_name(&first_impact.cluster, object))
        .collect();
    let minor = first_impact.cluster.minor.to_string();
    let title = if is_drain {
        let nodes = abbreviated_list(
            &super::drains::display_names(first_impact, &first_impact.targets()),
            lang,
        );
        tr!(
            lang,
            drain_title,
            nodes = nodes,
            minor = minor,
            flags = super::drains::drain_flags(first_impact)
        )
    } else {
        let objects = abbreviated_list(&target_names, lang);
        tr!(
            lang,
            forecast_title,
            objects = objects,
            minor = minor,
            cascade = policy_id(first_impact)
        )
    };
    writer.write_paragraph("## ", &title);
    let (verdict, reasons) = explain_verdict(first_impact, lang);
    writer.write_paragraph(
        "",
        &tr!(
            lang,
            harm_verdict,
            verdict = verdict_label(verdict, first_impact, lang),
            reasons = reasons
        ),
    );
    if is_drain {
        writer.write_list(super::describe_drains(first_impact, lang).into_iter());
        writer.end_block();
    }
    // The verdict and the sections below say the same as these lines.
    let repeated_labels = [tr!(lang, outage_headline), tr!(lang, limit_headline)];
    let mut totals = headline(first_impact, lang);
    totals.retain(|(label, value)| {
        (value != "0" || *label == TotalKind::ObjectsDeleted.label(lang)) && !repeated_labels.contains(label)
    });
    // Lasting harm comes before interruptions.
    let has_outages = !first_impact.outages.is_empty();
    let interrupted = tr!(lang, service_interrupted);
    let (interruptions, totals): (Vec<_>, Vec<_>) = totals
        .into_iter()
        .partition(|(label, _)| has_outages && *label == interrupted);
    writer.write_list(
        totals
            .iter()
            .map(|(label, value)| tr!(lang, common_labelled, label = label, text = value)),
    );
    if let Some(sentence) = describe_other_policies(impacts, lang) {
        writer.write_paragraph("", &sentence);
    }
    writer.write_limited_section(
        outage_title(lang),
        describe_outages(first_impact, lang).into_iter().collect(),
        usize::MAX,
    );
    writer.write_limited_section(
        interrupted,
        interruptions.into_iter().map(|(_, text)| text).collect(),
        usize::MAX,
    );
    writer.write_section(
        tr!(lang, forecast_warnings),
        request_warnings(targets, first_impact, lang)
            .into_iter()
            .chain(warnings(first_impact, lang)),
    );
    if let Some(flag) = accept_flag(first_impact).filter(|_| verdict == HarmVerdict::CannotTell) {
        writer.write_paragraph("", tr!(lang, limit_accept));
        // The line starts with `--accept`, so it cannot close the fence.
        writer.text += &match markdown {
            true => format!("\n```text\n{flag}\n```\n"),
            false => format!("  {flag}\n"),
        };
    }
    // The expected end comes first.
    writer.write_tree(
        tr!(lang, forecast_tree_title_if_finalized),
        &tree_rows(first_impact, &first_impact.if_finalized, lang),
    );
    writer.write_tree(
        match is_drain {
            true => tr!(lang, drain_tree_title),
            false => tr!(lang, forecast_tree_title_built_in),
        },
        &tree_rows(first_impact, &first_impact.forecast.verdicts, lang),
    );
    let in_verdict = describe_unused_patterns(first_impact, lang);
    writer.write_section(
        tr!(lang, common_assumptions),
        assumptions(first_impact, lang)
            .into_iter()
            .filter(|sentence| Some(sentence) != in_verdict.as_ref()),
    );
    let unrelated_count = first_impact
        .forecast
        .verdicts
        .iter()
        .filter(|verdict| {
            !first_impact.is_relevant(verdict)
                && !matches!(
                    verdict.fate,
                    ObjectOutcome::Kept | ObjectOutcome::Created | ObjectOutcome::Changed
                )
        })
        .count();
    if unrelated_count > 0 {
        writer.write_paragraph(
            "",
            &tr!(
                lang,
                forecast_unrelated_objects,
                count = unrelated_count.to_string()
            ),
        );
    }
    writer.text
}

/// Appends to a text or Markdown report the notes about input that was skipped. Forbidden resources are omitted,
/// because [`Provenance`](crate::forecast::provenance::Provenance) reports them.
pub fn with_skipped_input(
    report: String,
    notes: &[Note],
    cluster: &Cluster,
    lang: Lang,
    markdown: bool,
) -> String {
    let reports_skipped_input = |note: &&Note| {
        !matches!(
            note,
            Note::NotRead {
                why: NotListed::Forbidden,
                ..
            }
        ) && SkippedInput::from_note(note, cluster).is_some()
    };
    let skipped_input_notes: Vec<Note> = notes.iter().filter(reports_skipped_input).cloned().collect();
    if skipped_input_notes.is_empty() {
        return report;
    }
    let mut writer = ReportWriter {
        text: format!("{}\n", report.trim_end()),
        lang,
        markdown,
    };
    writer.write_section(
        tr!(lang, forecast_skipped_input),
        describe_notes(&skipped_input_notes, cluster, lang).into_iter(),
    );
    writer.text
}

/// Names the policies whose verdict differs from that of the first, if there are any.
fn describe_other_policies(impacts: &[Impact], lang: Lang) -> Option<String> {
    let [first, others @ ..] = impacts else {
        return None;
    };
    let label = |impact: &Impact| verdict_label(Summary::of(impact).verdict, impact, lang);
    let own_label = others.first().map(|_| label(first))?;
    let differences = Vec::from_iter(others.iter().filter_map(|impact| {
        let verdict = Some(label(impact)).filter(|other| *other != own_label)?;
        Some(tr!(
            lang,
            forecast_policy_verdict,
            policy = policy_id(impact),
            verdict = verdict
        ))
    }));
    (!differences.is_empty()).then(|| {
        tr!(
            lang,
            forecast_other_policies,
            verdicts = differences.join(lang.comma())
        )
    })
}

fn policy_id(impact: &Impact) -> &'static str {
    // `question` is the delete request that the forecast is for.
    cascade_id(impact.forecast.question.cascade)
}

/// Warnings about rejected deletions, targets that were already terminating, and a simulation that did not finish.
fn request_warnings(targets: &[Arc<Object>], impact: &Impact, lang: Lang) -> Vec<String> {
    let forecast = &impact.forecast;

    let already_terminating = targets
        .iter()
        .filter(|object| object.meta.is_deleting() && forecast.unchanged.contains(&object.key()));
    let unfinished_warning = (!forecast.quiescent).then(|| {
        tr!(
            lang,
            forecast_simulation_unfinished,
            duration = format_rounded_time(forecast.end)
        )
    });
    rejected_targets(targets, forecast)
        .map(|object| {
            tr!(
                lang,
                forecast_deletion_rejected,
                object = object_display_name(&impact.cluster, object)
            )
        })
        .chain(already_terminating.map(|object| {
            tr!(
                lang,
                forecast_already_terminating,
                object = object_display_name(&impact.cluster, object),
                cascade = policy_id(impact)
            )
        }))
        .chain(unfinished_warning)
        .collect()
}

struct ReportWriter {
    text: String,
    lang: Lang,
    markdown: bool,
}

impl ReportWriter {
    fn write_line(&mut self, markdown_prefix: &str, plain_prefix: &str, content: &str) {
        self.text += &if self.markdown {
            format!("{markdown_prefix}{}\n", escape_markdown(content))
        } else {
            format!("{plain_prefix}{}\n", sanitize(content))
        };
    }

    fn write_paragraph(&mut self, markdown_prefix: &str, text: &str) {
        self.end_block();
        self.write_line(markdown_prefix, "", text);
        if self.markdown && !markdown_prefix.is_empty() {
            self.end_block();
        }
    }

    /// Leaves one empty line after the text so far.
    fn end_block(&mut self) {
        if !self.text.is_empty() && !self.text.ends_with("\n\n") {
            self.text.push('\n');
        }
    }

    fn write_list(&mut self, lines: impl Iterator<Item = String>) {
        if self.markdown {
            self.end_block();
        }
        lines.for_each(|line| self.write_line("- ", "  ", &line));
    }

    /// Adds a line that counts the entries beyond `limit`, if there are any.
    fn write_omitted_count(&mut self, total: usize, limit: usize) {
        if total > limit {
            self.write_line(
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

    fn write_section(&mut self, title: &str, sentences: impl Iterator<Item = String>) {
        self.write_limited_section(title, sentences.collect(), MAX_SENTENCES);
    }

    fn write_limited_section(&mut self, title: &str, sentences: Set<String>, limit: usize) {
        if !sentences.is_empty() {
            self.write_paragraph("### ", title);
            self.write_list(sentences.iter().take(limit).cloned());
            self.write_omitted_count(sentences.len(), limit);
        }
    }

    fn write_tree(&mut self, title: &str, rows: &[Row]) {
        if rows.is_empty() {
            return;
        }
        self.write_paragraph("### ", title);
        let limit = if self.markdown {
            MAX_MARKDOWN_ROWS
        } else {
            usize::MAX
        };
        for row in rows.iter().take(limit) {
            let indent = "  ".repeat(row.depth);
            let line = if row.explanation.is_empty() {
                tr!(
                    self.lang,
                    common_labelled,
                    label = row.label,
                    text = row.outcome_text
                )
            } else {
                tr!(
                    self.lang,
                    forecast_row_with_reason,
                    object = row.label,
                    outcome = row.outcome_text,
                    reason = row.explanation
                )
            };
            self.write_line(
                &format!("{indent}- "),
                &format!("  {indent}{} ", outcome_symbol(row.outcome_kind)),
                &line,
            );
        }
        self.write_omitted_count(rows.len(), limit);
    }
}
