//! A diagnosis as plain text or Markdown.

use super::cause::short;
use super::report::{deleted_for_s, monitors};
use super::words::{OUTCOMES, outcome_mark};
use super::{CauseReport, Findings};
use crate::forecast::harmless;
use crate::reference::reference;
use crate::text::{Lang, assumption, outcome};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::Outcome;
use kubeloupe_core::object::{Duration, Time};

/// How many of each are printed. The JSON report has all of them.
const CAUSES: usize = 50;
const FINDINGS: usize = 8;
const COMMANDS: usize = 10;
const ASSUMPTIONS: usize = 10;

/// Text from the input never becomes markup or a terminal control sequence.
struct Page {
    text: String,
    markdown: bool,
    lang: Lang,
}

impl Page {
    fn line(&mut self, (plain, markdown): (&str, &str), line: &str) {
        self.text.push_str(if self.markdown { markdown } else { plain });
        for one in harmless(line).chars() {
            if self.markdown && "\\`*_{}[]<>#|~!&".contains(one) {
                self.text.push('\\');
            }
            self.text.push(one);
        }
        self.text.push('\n');
    }

    fn more(&mut self, style: (&str, &str), total: usize, shown: usize) {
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
        let shown = &commands[..commands.len().min(COMMANDS)];
        if !self.markdown {
            shown
                .iter()
                .for_each(|command| self.line(("       ", ""), command));
        } else if !shown.is_empty() {
            // Every line starts with `kubectl`, so none can close the fence.
            self.text
                .push_str(&format!("\n```sh\n{}\n```\n", shown.join("\n")));
        }
        self.more(DETAIL, commands.len(), COMMANDS);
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
    let mut page = Page {
        text: String::new(),
        markdown,
        lang,
    };
    let [minor, objects, deleting] =
        [cluster.minor as usize, diagnosis.objects, diagnosis.deleting].map(|one| one.to_string());
    page.line(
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
        page.line(PARAGRAPH, &line);
    }
    let counts = OUTCOMES.into_iter().filter_map(|one| {
        let count = diagnosis
            .findings
            .iter()
            .filter(|finding| finding.outcome == one)
            .count();
        (count > 0).then(|| format!("{} {} {count}", outcome_mark(one), outcome(one, lang)))
    });
    if !diagnosis.findings.is_empty() {
        page.line(PARAGRAPH, &counts.collect::<Vec<_>>().join("  "));
    }
    for (index, cause) in findings.causes(lang).enumerate().take(CAUSES) {
        page.line(SECTION, &format!("{}. {}", index + 1, cause.what));
        add_cause(&mut page, findings, &cause);
    }
    page.more(PARAGRAPH, findings.grouping.causes.len(), CAUSES);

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
        .take(ASSUMPTIONS)
        .map(|one| assumption(one, &cluster.names, &cluster.kinds, lang));
    for (index, line) in time.into_iter().chain(lines).enumerate() {
        if index == 0 {
            page.line(SECTION, tr!(lang, common_assumptions));
        }
        page.line(("   ", "- "), &line);
    }
    page.more(STEP, assumed.len(), ASSUMPTIONS);
    page.text
}

fn add_cause(page: &mut Page, findings: &Findings, cause: &CauseReport) {
    let lang = page.lang;
    for line in &cause.evidence {
        page.line(STEP, line);
    }
    page.line(
        STEP,
        &tr!(lang, diagnosis_affected, count = cause.findings.len().to_string()),
    );
    for finding in cause
        .findings
        .iter()
        .take(FINDINGS)
        .map(|index| &findings.diagnosis.findings[*index])
    {
        let mut details = vec![outcome(finding.outcome, lang).to_owned()];
        let since = deleted_for_s(&finding.object).filter(|seconds| *seconds > 0);
        details.extend(since.map(|seconds| {
            tr!(
                lang,
                diagnosis_terminating_for,
                duration = short(Duration::from_secs(seconds))
            )
        }));
        details.extend(finding.at.map(|at| {
            tr!(
                lang,
                diagnosis_expected_in,
                duration = short(at + Duration::from_millis(999) - Time::START)
            )
        }));
        let (object, what) = (
            reference(&findings.cluster, &finding.object),
            findings.describe(finding, lang),
        );
        page.line(
            ITEM,
            &format!(
                "{} {object} ({}): {what}",
                outcome_mark(finding.outcome),
                details.join(lang.comma())
            ),
        );
    }
    page.more(ITEM, cause.findings.len(), FINDINGS);
    for step in &cause.steps {
        page.line(
            STEP,
            &tr!(lang, common_labelled, label = step.label(lang), text = step.what),
        );
        // Warnings come before the commands, so that they are read first.
        for line in step.cautions(lang).chain(step.notes.iter().cloned()) {
            page.line(ITEM, &line);
        }
        page.commands(&step.commands);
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
            self.is_early
                .then(|| tr!(lang, diagnosis_time_too_early).to_owned()),
        );
        if !diagnosis.waits_for_monitors.is_empty() {
            lines.push(tr!(
                lang,
                diagnosis_collector_not_started,
                resources = monitors(&self.cluster, diagnosis).join(lang.comma())
            ));
        }
        lines
    }
}
