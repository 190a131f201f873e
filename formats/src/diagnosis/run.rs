//! Computes a diagnosis in slices.

use super::advice::Context;
use super::advice::nodes::LEASE;
use super::cause::RootCause;
use super::data_loss::DataAtStake;
use super::{Findings, finding_fixes, grouping, vetting};
use crate::epoch::{Epoch, parse_timestamp};
use crate::forecast::Forecaster;
use crate::snapshot::obstacles::{self, Obstacle};
use crate::snapshot::view::View;
use crate::text::Lang;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::ForecastRun;
use kubeloupe_core::analyse::diagnosis::{Coverage, Edit, Finding, Trial};
use kubeloupe_core::object::{Duration, Time};

/// What is known about the input of a diagnosis.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct DiagnosisOptions {
    /// Whether the input is the whole cluster.
    pub coverage: Coverage,
    /// The wall-clock time of the snapshot.
    pub epoch: Option<Epoch>,
    /// Whether `epoch` was given or measured. A Lease in the input has the same effect.
    pub time_is_known: bool,
    /// Limits the findings to this namespace and what its objects wait for.
    pub namespace: Option<String>,
}

impl DiagnosisOptions {
    /// Options for all namespaces.
    pub fn new(coverage: Coverage, epoch: Option<Epoch>) -> Self {
        DiagnosisOptions {
            coverage,
            epoch,
            time_is_known: coverage == Coverage::Cluster,
            namespace: None,
        }
    }

    /// The time from a timestamp field to the snapshot.
    pub(super) fn since(&self, timestamp: &serde_json::Value) -> Option<Duration> {
        Some(Time::START - self.epoch?.time(parse_timestamp(timestamp.as_str()?).ok()??))
    }

    /// An error message if there is no object to diagnose. An empty report would look like a healthy cluster.
    pub fn check(&self, input: &Forecaster, lang: Lang) -> Option<String> {
        if input.objects().next().is_none() {
            return Some(tr!(lang, diagnosis_nothing_read).to_owned());
        }
        let namespace = self.namespace.as_ref()?;
        let is_known = input
            .objects()
            .any(|object| grouping::is_in(input.cluster(), object, namespace));
        (!is_known).then(|| tr!(lang, diagnosis_no_such_namespace, namespace = namespace))
    }
}

/// Runs the controllers to the end, groups the findings by root cause, and simulates every fix.
#[derive(Clone, Debug)]
pub struct DiagnosisRun {
    baseline: ForecastRun,
    options: DiagnosisOptions,
    obstacles: Option<Vec<Obstacle>>,
    findings: Option<Findings>,
    /// The indexes of the cause and the remedy that are being simulated.
    trial: Option<(usize, usize, Trial)>,
}

impl DiagnosisRun {
    /// `baseline` is a run without a question, finished or not.
    pub fn new(baseline: ForecastRun, options: DiagnosisOptions) -> Self {
        DiagnosisRun {
            baseline,
            options,
            obstacles: None,
            findings: None,
            trial: None,
        }
    }

    /// Diagnoses a later state of the same simulation. It keeps the evidence that the simulated controllers overwrite.
    pub fn after(baseline: ForecastRun, earlier: &Findings) -> Self {
        DiagnosisRun {
            obstacles: Some(earlier.obstacles.clone()),
            ..Self::new(baseline, earlier.options.clone())
        }
    }

    /// The number of steps of the baseline.
    pub fn steps(&self) -> u64 {
        self.baseline.steps()
    }

    /// Does all remaining work.
    pub fn finish(mut self) -> Findings {
        loop {
            if let Some(findings) = self.advance(u64::MAX) {
                return findings;
            }
        }
    }

    /// Takes up to `steps` steps, and returns the result when there is one. Do not call it again after that.
    pub fn advance(&mut self, steps: u64) -> Option<Findings> {
        let Some(findings) = &mut self.findings else {
            self.findings = self.baseline.advance(steps).then(|| self.analyse());
            return None;
        };
        let causes = &mut findings.grouping.causes;
        if let Some((cause, remedy, trial)) = &mut self.trial {
            let result = trial.advance(&self.baseline, steps)?;
            let (cause, simulated) = (&mut causes[*cause], *remedy);
            let fix = cause.remedies[simulated].fix();
            // Forcing often makes the same requests as the controller that it replaces.
            for same in cause.remedies.iter_mut().filter(|one| one.fix() == fix) {
                same.trial = Some(result.clone());
            }
            let api = self.baseline.world().api();
            vetting::after_trial(cause, |key| {
                api.get(&key).is_some_and(|one| !one.meta.is_deleting())
            });
        }
        self.trial = causes.iter().enumerate().find_map(|(number, cause)| {
            let remedy = cause
                .remedies
                .iter()
                .position(|one| one.trial.is_none() && !one.fix().edits.is_empty())?;
            Some((
                number,
                remedy,
                Trial::new(
                    &self.baseline,
                    &cause.remedies[remedy].fix(),
                    related(causes, number, &findings.diagnosis.findings),
                ),
            ))
        });
        if self.trial.is_some() {
            return None;
        }
        findings.origins = finding_fixes::assign(&mut findings.diagnosis.findings, causes);
        self.findings.take()
    }

    fn analyse(&mut self) -> Findings {
        let (run, cluster) = (&self.baseline, self.baseline.found());
        let listed = run
            .world()
            .gaps()
            .map(|gaps| gaps.listed.clone())
            .unwrap_or_default();
        let view = View::new(&cluster, run.objects(), &listed);
        let mut options = self.options.clone();
        // Kubelets and leaders renew their Leases every few seconds. An older Lease is abandoned, and is no clock.
        let mut ages = view
            .list(LEASE)
            .filter_map(|lease| self.options.since(&view.fields(lease)["spec"]["renewTime"]));
        options.time_is_known |= ages.any(|age| age <= Duration::from_secs(20));
        drop(ages);
        // A scenario has its own clock.
        options.time_is_known |= !run.world().config().is_snapshot();
        let is_input = self.obstacles.is_none() && run.world().config().is_snapshot();
        let obstacles = if is_input {
            obstacles::find(&view)
        } else {
            self.obstacles.take().unwrap_or_default()
        };
        let mut diagnosis = run.diagnosis(options.coverage);
        let cx = Context {
            view,
            run,
            options: &options,
            obstacles: &obstacles,
            inventories: Default::default(),
        };
        let mut grouping = grouping::group(&cx, &mut diagnosis.findings);
        let view = &cx.view;
        vetting::before_trials(view, &diagnosis.findings, &mut grouping.causes, cx.is_snapshot());
        let at_stake = DataAtStake::new(view);
        let is_early = is_input
            && view.objects().any(|one| {
                one.meta
                    .creation_timestamp
                    .max(one.meta.deletion_timestamp.filter(|_| one.meta.grace_is_over()))
                    > Some(Time::from_secs(5))
            });
        Findings {
            cluster: cluster.clone(),
            diagnosis,
            grouping,
            origins: Vec::new(),
            at_stake,
            is_early,
            obstacles,
            options,
        }
    }
}

/// The edits that end the other causes that block the same objects, including the finalizers of operators that are
/// still working.
fn related(causes: &[RootCause], own: usize, findings: &[Finding]) -> Vec<Edit> {
    let shared: Set<_> = causes[own]
        .findings
        .iter()
        .map(|index| findings[*index].object.key())
        .collect();
    let related = causes.iter().filter(|cause| {
        cause
            .findings
            .iter()
            .any(|index| shared.contains(&findings[*index].object.key()))
    });
    let mut related: Vec<&RootCause> = related.collect();
    // A webhook refuses the other edits.
    kubeloupe_core::sorted::sort_by_key(&mut related, |cause| cause.id != "webhook");
    let is_own = |cause: &RootCause| std::ptr::eq(cause, &causes[own]) && cause.id != "webhook";
    related
        .into_iter()
        .filter(|cause| !is_own(cause))
        .flat_map(|cause| cause.resolution.iter().cloned())
        .collect()
}
