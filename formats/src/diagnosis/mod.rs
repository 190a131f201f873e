//! Diagnoses a cluster: findings, their root causes, and advice that has been simulated.
//!
//! The core reports what each object waits for. `roots` and `grouping` turn that into causes, `advice` adds evidence and
//! remedies, `run` simulates the remedies, and `vetting` removes those that are not justified or do not work.

mod advice;
mod cause;
mod cause_report;
mod command;
mod data_loss;
mod finalizer;
mod finding_fixes;
mod graph;
mod grouping;
mod page;
mod report;
mod roots;
mod run;
mod vetting;
mod words;

pub use cause_report::{CauseReport, EffectsReport, StepReport};
pub use command::word as shell_word;
pub use finalizer::{KnownFinalizer, known_finalizer, known_finalizers};
pub use report::{AdvisedFix, FullReport};
pub use report::{EditReport, FinalizerReport, FindingReport, FixReport, LinkReport, OwnerReport, Report};
pub use run::{DiagnosisOptions, DiagnosisRun};

use crate::forecast::Forecaster;
use crate::text::Lang;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Coverage, Diagnosis, Edit, Finding, Fix};
use kubeloupe_core::analyse::{Cascade, ForecastLimits, ForecastRun, Question};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;

/// A diagnosis with the words for it.
#[derive(Clone, Debug)]
pub struct Findings {
    cluster: Cluster,
    diagnosis: Diagnosis,
    grouping: grouping::Grouping,
    /// For each fix of each finding.
    origins: Vec<Vec<finding_fixes::Origins>>,
    at_stake: data_loss::DataAtStake,
    /// Whether the input has timestamps after the time of the snapshot.
    is_early: bool,
    obstacles: Vec<crate::snapshot::obstacles::Obstacle>,
    options: DiagnosisOptions,
}

impl Findings {
    /// Looks for what is wrong in a dump.
    pub fn new(forecaster: &Forecaster) -> Self {
        DiagnosisRun::new(
            forecaster.settled(),
            DiagnosisOptions::new(Coverage::Dump, Some(forecaster.epoch())),
        )
        .finish()
    }

    /// The same for a world, as it is now.
    pub fn of_world(world: &World) -> Self {
        let nothing = Question {
            delete: Vec::new(),
            cascade: Cascade::ApiDefault,
        };
        let mut run = ForecastRun::new(world, nothing, Set::default(), ForecastLimits::default());
        while !run.advance(u64::MAX) {}
        Self::of_run(&run, Coverage::Cluster)
    }

    /// The same from a run in which nothing was asked and that is over.
    pub fn of_run(run: &ForecastRun, coverage: Coverage) -> Self {
        DiagnosisRun::new(run.clone(), DiagnosisOptions::new(coverage, None)).finish()
    }

    /// Strings, kinds, version.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The diagnosis.
    pub fn diagnosis(&self) -> &Diagnosis {
        &self.diagnosis
    }

    /// Whether anything is wrong, rather than unknown.
    pub fn is_anything_wrong(&self) -> bool {
        self.diagnosis.findings.iter().any(Finding::is_wrong)
    }

    /// Plain text, grouped by root cause.
    pub fn text(&self, lang: Lang) -> String {
        page::render(self, false, lang)
    }

    /// The same as Markdown.
    pub fn markdown(&self, lang: Lang) -> String {
        page::render(self, true, lang)
    }

    /// What is wrong with the object of a finding.
    pub fn describe(&self, finding: &Finding, lang: Lang) -> String {
        let stranded = self
            .grouping
            .stranded
            .get(&finding.object.key())
            .filter(|_| finding.problem == grouping::STRANDED);
        stranded.map_or_else(
            || crate::text::problem(finding, &self.cluster, lang),
            |why| why.text(lang),
        )
    }

    /// The index of the most urgent cause of a finding.
    pub fn cause_of(&self, finding: usize) -> Option<usize> {
        self.grouping
            .causes
            .iter()
            .position(|cause| cause.findings.contains(&finding))
    }

    /// The edits that play a step of a cause in a simulation; `None` if the step cannot be played.
    pub fn fix(&self, cause: usize, step: usize) -> Option<Fix> {
        let remedy = self
            .grouping
            .causes
            .get(cause)?
            .remedies
            .get(step.checked_sub(1)?)?;
        (remedy.trial.is_some() && remedy.stand_in.is_none()).then(|| remedy.fix())
    }

    fn now(&self) -> Option<String> {
        Some(self.options.epoch?.timestamp(Time::START))
    }

    /// The command that makes an edit, or what to do where none does.
    pub fn command(&self, edit: &Edit, lang: Lang) -> String {
        report::what_to_do(&self.cluster, edit, lang)
    }
}
