//! Renders a diagnosis as plain text or Markdown.

use super::cause::short_duration;
use super::ids::{OUTCOMES, outcome_mark};
use super::report::{awaited_resources, deleted_for_s};
use super::{CauseReport, Findings};
use crate::forecast::sanitize;
use crate::reference::reference;
use crate::text::{Lang, assumption, outcome};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Outcome, Problem};
use kubeloupe_core::object::{Duration, Time};

// How many entries of each list are printed. The JSON report has all of them.
const MAX_CAUSES: usize = 50;
const MAX_FINDINGS: usize = 8;
const MAX_COMMANDS: usize = 10;
const MAX_ASSUMPTIONS: usize = 10;

/// Escapes every line, so that text from the input never becomes markup or a terminal control sequence.
struct ReportWriter {
    text: String,
    markdown: bool,
    lang: Lang,
}

impl ReportWriter {
    fn line(&mut self, (plain, markdown): (&str, &str), line: &str) {
        self.text.push_str(if self.markdown { markdown } else { plain });
        for c in sanitize(line).chars() {
            if self.markdown && "\\`*_{}[]<>#|~!&".contains(c) {
                self.text.push('\\');
            }
            self.text.push(c);
        }
        self.text.push('\n');
    }

    /// Adds a line that counts the entries that are not shown, if there are any.
    fn omitted(&mut self, style: (&str, &str), total: usize, shown: usize) {
        if total > shown {
            self.line(
                style,
                &tr!(
                    self.lang,
                    diagnosis_more_in_json,
                    count = (total - shown).to_string()
                ),
            );
        }
    }

    fn commands(&mut self, commands: &[String]) {
        let shown = &commands[..commands.len().min(MAX_COMMANDS)];
        if !self.markdown {
            shown
                .iter()
                .for_each(|command| self.line(("       ", ""), command));
        } else if !shown.is_empty() {
            // Every line starts with `kubectl`, so none can close the fence.
            self.text
                .push_str(&format!("\n```sh\n{}\n```\n", shown.join("\n")));
        }
        self.omitted(DETAIL, commands.len(), MAX_COMMANDS);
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
    let [minor, objects, deleting] =
        [cluster.minor as usize, diagnosis.objects, diagnosis.deleting].map(|number| number.to_string());
    writer.line(
        TITLE,
        &tr!(
            lang,
            diagnosis_title,
            minor = minor,
            objects = objects,
            terminating = deleting
        ),
    );
    for line in findings.summary(lang) {
        writer.line(PARAGRAPH, &line);
    }
    let counts = OUTCOMES.into_iter().filter_map(|counted| {
        let count = diagnosis
            .findings
            .iter()
            .filter(|finding| finding.outcome == counted)
            .count();
        (count > 0).then(|| format!("{} {} {count}", outcome_mark(counted), outcome(counted, lang)))
    });
    if !diagnosis.findings.is_empty() {
        writer.line(PARAGRAPH, &counts.collect::<Vec<_>>().join("  "));
    }
    for (index, cause) in findings.causes(lang).enumerate().take(MAX_CAUSES) {
        writer.line(SECTION, &format!("{}. {}", index + 1, cause.what));
        add_cause(&mut writer, findings, &cause);
    }
    writer.omitted(PARAGRAPH, findings.grouping.causes.len(), MAX_CAUSES);

    let time = findings
        .now()
        .filter(|_| !diagnosis.findings.is_empty())
        .map(|now| tr!(lang, diagnosis_assumes_time, time = now));
    let assumed: Set<_> = diagnosis
        .findings
        .iter()
        .flat_map(|finding| &finding.assumes)
        .collect();
    let lines = assumed
        .iter()
        .take(MAX_ASSUMPTIONS)
        .map(|assumed| assumption(assumed, &cluster.names, &cluster.kinds, lang));
    for (index, line) in time.into_iter().chain(lines).enumerate() {
        if index == 0 {
            writer.line(SECTION, tr!(lang, common_assumptions));
        }
        writer.line(("   ", "- "), &line);
    }
    writer.omitted(STEP, assumed.len(), MAX_ASSUMPTIONS);
    writer.text
}

fn add_cause(writer: &mut ReportWriter, findings: &Findings, cause: &CauseReport) {
    let lang = writer.lang;
    for line in &cause.evidence {
        writer.line(STEP, line);
    }
    writer.line(
        STEP,
        &tr!(lang, diagnosis_affected, count = cause.findings.len().to_string()),
    );
    for finding in cause
        .findings
        .iter()
        .take(MAX_FINDINGS)
        .map(|index| &findings.diagnosis.findings[*index])
    {
        let mut details = vec![outcome(finding.outcome, lang).to_owned()];
        let since = deleted_for_s(&finding.object).filter(|seconds| *seconds > 0);
        details.extend(since.map(|seconds| {
            tr!(
                lang,
                diagnosis_terminating_for,
                duration = short_duration(Duration::from_secs(seconds))
            )
        }));
        details.extend(finding.at.map(|at| {
            // Qualify the forecast: the object may still exist only because the garbage collector is not working.
            if matches!(finding.problem, Problem::Reference { .. }) {
                return tr!(lang, diagnosis_if_collector_works).to_owned();
            }
            tr!(
                lang,
                diagnosis_expected_in,
                duration = short_duration(at + Duration::from_millis(999) - Time::START)
            )
        }));
        let (object, what) = (
            reference(&findings.cluster, &finding.object),
            findings.describe(finding, lang),
        );
        writer.line(
            ITEM,
            &format!(
                "{} {object} ({}): {what}",
                outcome_mark(finding.outcome),
                details.join(lang.comma())
            ),
        );
    }
    writer.omitted(ITEM, cause.findings.len(), MAX_FINDINGS);
    for step in &cause.steps {
        writer.line(
            STEP,
            &tr!(lang, common_labelled, label = step.label(lang), text = step.what),
        );
        // Warnings come before the commands, so that they are read first.
        for line in step.cautions(lang).chain(step.notes.iter().cloned()) {
            writer.line(ITEM, &line);
        }
        writer.commands(&step.commands);
    }
}

impl Findings {
    /// The overall result, and the warnings that apply to all findings.
    pub fn summary(&self, lang: Lang) -> Vec<String> {
        let (diagnosis, causes) = (&self.diagnosis, &self.grouping.causes);
        let is_normal = |id| ["in-progress", "finalizing", "incomplete-input"].contains(&id);
        let result = if diagnosis.objects == 0 {
            tr!(lang, diagnosis_nothing_read).to_owned()
        } else if causes.is_empty() {
            tr!(lang, diagnosis_no_problems).to_owned()
        } else if !self.is_anything_wrong() {
            tr!(lang, diagnosis_no_problems_verified).to_owned()
        } else if self.options.time_is_known && causes.iter().all(|cause| is_normal(cause.id)) {
            tr!(lang, diagnosis_nothing_stuck).to_owned()
        } else {
            tr!(
                lang,
                diagnosis_causes_found,
                causes = causes.len().to_string(),
                findings = diagnosis.findings.len().to_string()
            )
        };
        let mut lines = vec![result];
        if let Some(namespace) = self
            .options
            .namespace
            .as_ref()
            .filter(|_| self.grouping.hidden > 0)
        {
            lines.push(tr!(
                lang,
                diagnosis_findings_elsewhere,
                namespace = namespace,
                count = self.grouping.hidden.to_string()
            ));
        }
        if !self.options.time_is_known && causes.iter().any(|cause| cause.outcome == Outcome::Slow) {
            lines.push(tr!(lang, diagnosis_time_unknown).to_owned());
        }
        lines.extend(
            self.has_future_timestamps
                .then(|| tr!(lang, diagnosis_time_too_early).to_owned()),
        );
        if !diagnosis.waits_for_monitors.is_empty() {
            lines.push(tr!(
                lang,
                diagnosis_collector_not_started,
                resources = awaited_resources(&self.cluster, diagnosis).join(lang.comma())
            ));
        }
        lines
    }
}
