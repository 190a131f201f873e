//! Diagnoses a cluster. A finding is a problem with one object. Findings are grouped by root cause, and each cause
//! has remedies, which are simulated before they are offered.
//!
//! `kubeloupe_core` reports what each object waits for. The modules `roots` and `grouping` turn that into causes,
//! `advice` adds evidence and remedies, `run` simulates the remedies, and `vetting` removes those that are not
//! justified or do not work.

mod advice;
mod cause;
mod cause_report;
mod command;
mod data_loss;
mod finding_fixes;
mod graph;
mod grouping;
mod ids;
mod render;
mod report;
mod roots;
mod run;
mod side_effects;
mod summary;
mod unfinished;
mod vetting;

pub(crate) use crate::forecast::finalizer::known_finalizer;
#[cfg(test)]
pub(crate) use report::{AdvisedFix, FinalizerReport, FixReport};
pub(crate) use unfinished::{UnfinishedRollout, describe_remaining_objects};

use crate::forecast::Forecaster;
use crate::text::Lang;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::{Coverage, Diagnosis, Edit, Finding, Fix};
use kubeloupe_core::analyse::internal::{ForecastLimits, ForecastQuery, ForecastRun};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::cause_report::{CauseReport, StepReport};
    pub use super::report::{FindingReport, FullReport, Report};
    pub use super::run::{DiagnosisOptions, DiagnosisRun};
    pub use crate::escape::shell_word;
}

/// The result of a diagnosis, with its root causes and advice.
#[derive(Clone, Debug)]
pub struct Findings {
    cluster: Cluster,
    diagnosis: Diagnosis,
    grouping: grouping::Grouping,
    /// For each fix of each finding, the remedies that it is made of.
    fix_origins: Vec<Vec<finding_fixes::RemedyIndexes>>,
    data_at_risk: data_loss::DataAtRisk,
    /// Whether the input has timestamps after the time of the snapshot.
    has_future_timestamps: bool,
    /// Rollouts are checked only in a snapshot.
    checks_rollouts: bool,
    /// Blockers that the input reveals but no simulated controller models, such as a failing webhook.
    obstacles: Vec<crate::snapshot::obstacles::Obstacle>,
    options: DiagnosisOptions,
}

impl Findings {
    /// Diagnoses a dump.
    pub fn new(forecaster: &Forecaster) -> Self {
        DiagnosisRun::new(
            forecaster.start_baseline(),
            DiagnosisOptions::new(Coverage::Dump, Some(forecaster.epoch())),
        )
        .finish()
    }

    /// Whether any finding is a problem, as opposed to one that cannot be verified.
    pub fn is_anything_wrong(&self) -> bool {
        self.diagnosis.findings.iter().any(Finding::is_confirmed)
    }

    /// The report as plain text, grouped by root cause.
    pub fn text(&self, lang: Lang) -> String {
        render::render(self, false, lang)
    }

    /// The report as Markdown, grouped by root cause.
    pub fn markdown(&self, lang: Lang) -> String {
        render::render(self, true, lang)
    }
}

#[doc(hidden)]
impl Findings {
    /// Diagnoses the current state of a simulated cluster.
    pub fn of_world(world: &World) -> Self {
        let empty_query = ForecastQuery {
            delete: Vec::new(),
            cascade: Cascade::ApiDefault,
        };
        let mut run = ForecastRun::new(world, empty_query, Set::default(), ForecastLimits::default());
        while !run.advance(u64::MAX) {}
        Self::of_run(&run, Coverage::Cluster)
    }

    /// Diagnoses a finished run in which no deletion was requested.
    pub fn of_run(run: &ForecastRun, coverage: Coverage) -> Self {
        DiagnosisRun::new(run.clone(), DiagnosisOptions::new(coverage, None)).finish()
    }

    /// The interned strings, kinds and version that the findings refer to.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub fn diagnosis(&self) -> &Diagnosis {
        &self.diagnosis
    }

    /// Describes a finding's problem in one sentence.
    pub fn describe(&self, finding: &Finding, lang: Lang) -> String {
        if let Some(rollout) = self.grouping.stalled_rollouts.get(&finding.object.key())
            && finding.problem == grouping::STALLED_ROLLOUT_PROBLEM
        {
            return rollout.text(lang);
        }
        let non_eviction_reason = self
            .grouping
            .non_eviction_reasons
            .get(&finding.object.key())
            .filter(|_| grouping::is_remaining_pod(&finding.problem));
        non_eviction_reason.map_or_else(
            || crate::text::problem(finding, &self.cluster, lang),
            |reason| reason.text(lang),
        )
    }

    /// The index of the most urgent cause of a finding.
    pub fn cause_of(&self, finding_index: usize) -> Option<usize> {
        self.grouping
            .causes
            .iter()
            .position(|cause| cause.finding_indexes.contains(&finding_index))
    }

    /// The edits that simulate a step of a cause. Returns `None` if the step cannot be simulated, as is the case for
    /// step 0, the read-only confirmation.
    pub fn fix(&self, cause_index: usize, step_index: usize) -> Option<Fix> {
        let remedy = self
            .grouping
            .causes
            .get(cause_index)?
            .remedies
            .get(step_index.checked_sub(1)?)?;
        (remedy.trial_result.is_some() && remedy.simulated_only_deletions.is_empty()).then(|| remedy.to_fix())
    }

    /// The time of the snapshot in RFC 3339 format, if it is known.
    fn snapshot_timestamp(&self) -> Option<String> {
        Some(self.options.epoch?.timestamp(Time::START))
    }

    /// The command that applies an edit, or instructions if there is no such command.
    pub fn command(&self, edit: &Edit, lang: Lang) -> String {
        report::command_or_instructions(&self.cluster, edit, lang)
    }
}
