//! The overall result of a diagnosis, and the warnings that apply to all of it.

use super::Findings;
use super::grouping::{REFUSED_EVICTION_PROBLEM, STALLED_ROLLOUT_PROBLEM, is_remaining_pod};
use super::report::awaited_resources;
use crate::text::Lang;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Finding, Outcome, Problem};
use kubeloupe_core::versions::internal::COMPARED_MINORS;

#[doc(hidden)]
impl Findings {
    /// What should have happened by now and has not.
    fn answer(&self, lang: Lang) -> String {
        let count = |is_counted: &dyn Fn(&Finding) -> bool| {
            let findings = self
                .diagnosis
                .findings
                .iter()
                .filter(|finding| finding.is_confirmed() && is_counted(finding));
            Set::from_iter(findings.map(|finding| finding.object.key())).len()
        };
        let is_deletion = |finding: &Finding| {
            matches!(finding.problem, Problem::Terminating | Problem::Follows(_))
                && !is_remaining_pod(&finding.problem)
                && finding.problem != STALLED_ROLLOUT_PROBLEM
        };
        let stuck = count(&|finding| is_deletion(finding) && finding.outcome == Outcome::Stuck);
        let unfinished = count(&is_deletion) - stuck;
        let refused = count(&|finding| finding.problem == REFUSED_EVICTION_PROBLEM);
        let overdue = self.grouping.overdue_pod_count;
        let remaining =
            count(&|finding| is_remaining_pod(&finding.problem)).saturating_sub(refused + overdue);
        let stalled = count(&|finding| finding.problem == STALLED_ROLLOUT_PROBLEM);
        let invalid =
            count(&|finding| !matches!(finding.problem, Problem::Terminating | Problem::Follows(_)));
        let sentences = [
            (stuck, tr!(lang, diagnosis_stuck, count = stuck)),
            (overdue, tr!(lang, diagnosis_overdue_pods, count = overdue)),
            (refused, tr!(lang, diagnosis_refused_pods, count = refused)),
            (remaining, tr!(lang, diagnosis_remaining_pods, count = remaining)),
            (stalled, tr!(lang, diagnosis_stalled_rollouts, count = stalled)),
            (invalid, tr!(lang, diagnosis_invalid_references, count = invalid)),
            (unfinished, tr!(lang, diagnosis_unfinished, count = unfinished)),
            (1, tr!(lang, diagnosis_next).to_owned()),
        ];
        let sentences = sentences.into_iter().filter(|(count, _)| *count > 0);
        Vec::from_iter(sentences.map(|(_, sentence)| sentence)).join(if lang == Lang::En { " " } else { "" })
    }

    /// The overall result, and the warnings that apply to all findings.
    pub fn summary(&self, lang: Lang) -> Vec<String> {
        let mut result = self.all_clear(lang).unwrap_or_else(|| self.answer(lang));
        if let Some(caveat) = self.version_caveat(lang) {
            result = tr!(lang, common_sentences, first = caveat, second = result);
        }
        [result].into_iter().chain(self.warnings(lang)).collect()
    }

    /// Says which version was simulated in place of the cluster's own, if any.
    pub(super) fn version_caveat(&self, lang: Lang) -> Option<String> {
        let (minor, simulated) = (self.cluster.minor, *COMPARED_MINORS.start());
        (minor < simulated).then(|| {
            tr!(
                lang,
                diagnosis_approximated_version,
                minor = minor.to_string(),
                simulated = simulated.to_string()
            )
        })
    }

    /// The overall result, unless there is a problem to act on.
    pub(super) fn all_clear(&self, lang: Lang) -> Option<String> {
        let causes = &self.grouping.causes;
        let is_benign_cause = |id| ["in-progress", "finalizing", "incomplete-input"].contains(&id);
        let unchecked = self.grouping.unchecked_rollouts;
        let no_problems = if unchecked.lacks_time {
            tr!(lang, diagnosis_no_problems_rollouts_lack_time)
        } else if unchecked.lacks_objects {
            tr!(lang, diagnosis_no_problems_rollouts_lack_objects)
        } else if self.checks_rollouts {
            tr!(lang, diagnosis_no_problems_with_rollouts)
        } else {
            tr!(lang, diagnosis_no_problems)
        };
        if self.diagnosis.objects == 0 {
            Some(tr!(lang, diagnosis_no_objects_read).to_owned())
        } else if causes.is_empty() {
            Some(no_problems.to_owned())
        } else if !self.is_anything_wrong() {
            Some(tr!(
                lang,
                diagnosis_no_problems_some_unchecked,
                sentence = no_problems
            ))
        } else {
            (self.options.time_is_known && causes.iter().all(|cause| is_benign_cause(cause.id)))
                .then(|| tr!(lang, diagnosis_nothing_stuck).to_owned())
        }
    }

    /// The warnings that apply to all findings.
    pub(super) fn warnings(&self, lang: Lang) -> Vec<String> {
        let (diagnosis, causes, mut lines) = (&self.diagnosis, &self.grouping.causes, Vec::new());
        if let Some(namespace) = self
            .options
            .namespace
            .as_ref()
            .filter(|_| self.grouping.omitted_count > 0)
        {
            lines.push(tr!(
                lang,
                diagnosis_findings_elsewhere,
                namespace = namespace,
                count = self.grouping.omitted_count.to_string()
            ));
        }
        if !self.options.time_is_known && causes.iter().any(|cause| cause.outcome == Outcome::Slow) {
            lines.push(tr!(lang, diagnosis_time_unknown).to_owned());
        }
        if self.grouping.unchecked_rollouts.lacks_time {
            lines.push(tr!(lang, diagnosis_pod_age_unknown).to_owned());
        }
        lines.extend(
            self.has_future_timestamps
                .then(|| tr!(lang, diagnosis_future_timestamps).to_owned()),
        );
        // The garbage collector does not start until it can list every resource.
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
