//! Renders a diagnosis as plain text or Markdown.

use super::cause::short_duration;
use super::ids::outcome_symbol;
use super::report::seconds_since_deletion;
use super::{CauseReport, Findings};
use crate::forecast::sanitize;
use crate::text::{Lang, assumption, outcome};
use crate::wire::epoch::Epoch;
use crate::wire::reference::object_display_name;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::Problem;
use kubeloupe_core::analyse::internal::Assumption;
use kubeloupe_core::object::{Duration, Time};

// How many entries of each list are printed. The JSON report has all of them.
const MAX_CAUSES: usize = 50;
const MAX_FINDINGS: usize = 8;
const MAX_COMMANDS: usize = 10;
const MAX_ASSUMPTIONS: usize = 10;

/// Two sentences that end in this many equal characters say the same.
const QUOTE_CHARS: usize = 40;

/// Escapes every line, so that text from the input never becomes markup or a terminal control sequence.
struct ReportWriter {
    text: String,
    markdown: bool,
    lang: Lang,
}

impl ReportWriter {
    fn write_line(&mut self, (text_prefix, markdown_prefix): (&str, &str), content: &str) {
        self.text.push_str(if self.markdown {
            markdown_prefix
        } else {
            text_prefix
        });
        for c in sanitize(content).chars() {
            if self.markdown && "\\`*_{}[]<>#|~!&".contains(c) {
                self.text.push('\\');
            }
            self.text.push(c);
        }
        self.text.push('\n');
    }

    /// Adds a line that counts the entries that are not shown, if there are any.
    fn write_omitted_count(&mut self, prefixes: (&str, &str), total: usize, limit: usize) {
        if total > limit {
            self.write_line(
                prefixes,
                &tr!(
                    self.lang,
                    diagnosis_more_in_json,
                    count = (total - limit).to_string()
                ),
            );
        }
    }

    fn write_commands(&mut self, command_lines: &[String]) {
        let printed_commands = &command_lines[..command_lines.len().min(MAX_COMMANDS)];
        if !self.markdown {
            printed_commands
                .iter()
                .for_each(|command| self.write_line(("       ", ""), command));
        } else if !printed_commands.is_empty() {
            // Every line starts with `kubectl`, so none can close the fence.
            self.text
                .push_str(&format!("\n```sh\n{}\n```\n", printed_commands.join("\n")));
        }
        self.write_omitted_count(DETAIL, command_lines.len(), MAX_COMMANDS);
    }
}

/// Prefixes in plain text and in Markdown.
const TITLE: (&str, &str) = ("", "# ");
const PARAGRAPH: (&str, &str) = ("\n", "\n");
const SECTION: (&str, &str) = ("\n", "\n## ");
const STEP: (&str, &str) = ("   ", "\n");
const ITEM: (&str, &str) = ("     ", "- ");
const DETAIL: (&str, &str) = ("     ", "\n");

pub(super) fn render(findings: &Findings, markdown: bool, lang: Lang) -> String {
    let (cluster, diagnosis) = (&findings.cluster, &findings.diagnosis);
    let mut writer = ReportWriter {
        text: String::new(),
        markdown,
        lang,
    };
    let [minor, object_count, terminating_count] =
        [cluster.minor as usize, diagnosis.objects, diagnosis.deleting].map(|number| number.to_string());
    let title = tr!(
        lang,
        diagnosis_title,
        minor = minor,
        object_count = object_count,
        terminating_count = terminating_count
    );
    if markdown {
        writer.write_line(TITLE, &title);
    }
    let causes = Vec::from_iter(findings.causes(lang).take(MAX_CAUSES));
    let headings = Vec::from_iter(
        (1..)
            .zip(&causes)
            .map(|(number, cause)| format!("{number}. {}", cause.what)),
    );
    let all_clear = findings.all_clear(lang);
    let lists_causes = all_clear.is_none() && causes.len() > 1;
    for line in findings.version_caveat(lang).into_iter().chain(all_clear) {
        writer.write_line(PARAGRAPH, &line);
    }
    // A single cause is not listed, because its heading comes first anyway.
    if lists_causes {
        writer.text.push('\n');
        headings
            .iter()
            .for_each(|heading| writer.write_line(("", ""), heading));
    }
    let warnings = findings.warnings(lang);
    let (opening_warnings, closing_warnings) =
        warnings.split_at(if causes.len() == 1 { 0 } else { warnings.len() });
    opening_warnings
        .iter()
        .for_each(|line| writer.write_line(PARAGRAPH, line));
    for (heading, cause) in headings.iter().zip(&causes) {
        writer.write_line(SECTION, heading);
        write_cause(&mut writer, findings, cause);
    }
    writer.write_omitted_count(PARAGRAPH, findings.grouping.causes.len(), MAX_CAUSES);
    closing_warnings
        .iter()
        .for_each(|line| writer.write_line(PARAGRAPH, line));

    // An input without timestamps gets the default epoch, which says nothing about the cluster.
    let has_time = findings.options.time_is_known || findings.options.epoch != Some(Epoch::DEFAULT);
    let time_assumption = findings
        .snapshot_timestamp()
        .filter(|_| has_time && !diagnosis.findings.is_empty())
        .map(|timestamp| tr!(lang, diagnosis_snapshot_time, time = timestamp));
    let finalizer_causes = findings
        .grouping
        .causes
        .iter()
        .take(MAX_CAUSES)
        .filter(|cause| cause.id == "finalizer");
    let stated_assumptions: Set<_> = finalizer_causes
        .flat_map(|cause| &cause.finalizers)
        .map(|name| Assumption::FinalizerStays(*name))
        .collect();
    let assumptions: Set<_> = diagnosis
        .findings
        .iter()
        .flat_map(|finding| &finding.assumes)
        .filter(|assumption| !stated_assumptions.contains(*assumption))
        .collect();
    let lines = assumptions
        .iter()
        .take(MAX_ASSUMPTIONS)
        .map(|item| assumption(item, &cluster.names, &cluster.kinds, lang));
    for (index, line) in time_assumption.into_iter().chain(lines).enumerate() {
        if index == 0 {
            writer.write_line(SECTION, tr!(lang, common_assumptions));
        }
        writer.write_line(("   ", "- "), &line);
    }
    writer.write_omitted_count(STEP, assumptions.len(), MAX_ASSUMPTIONS);
    if !markdown {
        writer.write_line(PARAGRAPH, &title);
    }
    writer.text.trim_start().to_owned()
}

fn write_cause(writer: &mut ReportWriter, findings: &Findings, cause: &CauseReport) {
    let lang = writer.lang;
    let descriptions = cause.findings.iter().take(MAX_FINDINGS);
    let descriptions = Vec::from_iter(
        descriptions.map(|index| findings.describe(&findings.diagnosis.findings[*index], lang)),
    );
    for line in &cause.evidence {
        // A finding can quote the same condition or budget.
        let ending = line
            .char_indices()
            .rev()
            .nth(QUOTE_CHARS)
            .map_or(&line[..], |(start, _)| &line[start..]);
        if !descriptions
            .iter()
            .any(|description| description.contains(ending))
        {
            writer.write_line(STEP, line);
        }
    }
    for (index, description) in cause.findings.iter().zip(descriptions) {
        let finding = &findings.diagnosis.findings[*index];
        let mut details = vec![outcome(finding.outcome, lang).to_owned()];
        let terminating_seconds = seconds_since_deletion(&finding.object).filter(|seconds| *seconds > 0);
        details.extend(terminating_seconds.map(|seconds| {
            tr!(
                lang,
                diagnosis_terminating_for,
                duration = short_duration(Duration::from_secs(seconds))
            )
        }));
        details.extend(finding.at.map(|outcome_time| {
            // Qualify the forecast: the object may still exist only because the garbage collector is not working.
            if matches!(finding.problem, Problem::Reference { .. }) {
                return tr!(lang, diagnosis_if_collector_works).to_owned();
            }
            tr!(
                lang,
                diagnosis_expected_in,
                duration = short_duration(outcome_time + Duration::from_millis(999) - Time::START)
            )
        }));
        let object = object_display_name(&findings.cluster, &finding.object);
        writer.write_line(
            ITEM,
            &format!(
                "{} {object} ({}): {description}",
                outcome_symbol(finding.outcome),
                details.join(lang.comma())
            ),
        );
    }
    writer.write_omitted_count(ITEM, cause.findings.len(), MAX_FINDINGS);
    for step in &cause.steps {
        writer.write_line(
            STEP,
            &tr!(lang, common_labelled, label = step.label(lang), text = step.what),
        );
        // Warnings come before the commands, so that they are read first.
        for line in step.cautions(lang).chain(step.notes.iter().cloned()) {
            writer.write_line(ITEM, &line);
        }
        writer.write_commands(&step.commands);
    }
}
