//! The planned deletion with its forecasts, and the findings.

use super::BATCH_STEPS;
use super::workspace::WorkspaceStore;
use crate::cluster::{ObjectId, Outcomes};
use crate::lenses::deletion::model::{IndexedFindings, RevisedForecast, RevisionRun, Workspace};
use crate::state::{Busy, OpenScenario, ScenarioSource};
use crate::store::{Activity, Observable, ShellStore};
use crate::ui::{Job, JobSlot};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ImpactRun;
use kubeloupe_core::slices::WorkBudget;
use std::cell::Cell;
use std::rc::Rc;

/// The forecast for each policy, in the order of [`Cascade::ALL`]. `None` until it has been computed.
pub type PolicyForecasts = [Option<Rc<Outcomes>>; 4];

#[derive(Clone, Debug)]
pub struct ForecastState {
    /// The objects whose deletion is planned.
    pub targets: Rc<Vec<ObjectId>>,
    pub cascade: Cascade,
    pub policies: PolicyForecasts,
    /// The user cancelled the forecasts that are missing.
    pub cancelled: bool,
    /// The findings of the cluster as it was opened.
    pub original_findings: Option<Rc<IndexedFindings>>,
    /// The outcomes and findings after the user's actions during playback.
    pub revised: Option<Rc<RevisedForecast>>,
    /// The scenario file that the cluster comes from.
    pub scenario: Option<Rc<OpenScenario>>,
    /// Whether the scenario's actions are played, instead of a planned deletion.
    pub plays_scenario: bool,
}

impl ForecastState {
    fn new(cascade: Cascade) -> Self {
        ForecastState {
            targets: Rc::default(),
            cascade,
            policies: PolicyForecasts::default(),
            cancelled: false,
            original_findings: None,
            revised: None,
            scenario: None,
            plays_scenario: false,
        }
    }

    /// The scenario, if it is played.
    pub fn played(&self) -> Option<&Rc<OpenScenario>> {
        self.scenario.as_ref().filter(|_| self.plays_scenario)
    }

    pub fn played_file(&self) -> Option<&ScenarioSource> {
        self.played().map(|played| &played.scenario_file)
    }

    /// The outcomes of the played scenario, or of the planned deletion with the selected policy.
    pub fn planned(&self) -> Option<&Rc<Outcomes>> {
        let played = self.played().map(|scenario| &scenario.outcomes);
        played.or(self.policies[self.cascade as usize].as_ref())
    }

    /// The outcomes, including the effects of the user's actions.
    pub fn outcomes(&self) -> Option<&Rc<Outcomes>> {
        let revised = self.revised.as_ref().map(|revised| &revised.outcomes);
        revised.or(self.planned())
    }

    /// The findings that remain after the user's actions, once they have been computed.
    pub fn findings(&self) -> Option<&Rc<IndexedFindings>> {
        let revised = self.revised.as_ref().map(|revised| &revised.findings);
        revised.unwrap_or(&self.original_findings).as_ref()
    }
}

pub struct ForecastStore {
    pub(super) state: Observable<ForecastState>,
    shell: Rc<ShellStore>,
    workspace: Rc<WorkspaceStore>,
    forecasting: JobSlot,
    revising: JobSlot,
    diagnosing: JobSlot,
    shows_findings: Cell<bool>,
    /// The revision whose diagnosis waits until findings are shown.
    undiagnosed: Cell<Option<RevisionRun>>,
}

impl ForecastStore {
    pub(super) fn new(shell: &Rc<ShellStore>, workspace: &Rc<WorkspaceStore>) -> Self {
        ForecastStore {
            state: Observable::new(ForecastState::new(Cascade::Background)),
            shell: shell.clone(),
            workspace: workspace.clone(),
            forecasting: JobSlot::default(),
            revising: JobSlot::default(),
            diagnosing: JobSlot::default(),
            shows_findings: Cell::new(false),
            undiagnosed: Cell::new(None),
        }
    }

    pub fn state(&self) -> Rc<ForecastState> {
        self.state.get()
    }

    /// Discards everything but the policy, and takes the findings of the open cluster.
    pub fn reset(&self) {
        self.stop_forecasting();
        self.revising.cancel();
        self.diagnosing.cancel();
        self.undiagnosed.take();
        let findings = self.workspace.read(|workspace| workspace.findings().cloned());
        self.state.update(|state| {
            *state = ForecastState::new(state.cascade);
            state.original_findings = findings.flatten();
        });
    }

    /// Forecasts the deletion of `targets` with every policy.
    pub fn plan(self: &Rc<Self>, mut targets: Vec<ObjectId>) {
        let Some(source) = self.workspace.cluster.source() else {
            return;
        };
        let catalog = &source.catalog;
        targets.retain(|&id| catalog.has_id(id) && !catalog.is_created(id) && !catalog.is_absent(id));
        self.state.update(|state| {
            state.targets = Rc::new(targets);
            state.policies = PolicyForecasts::default();
            state.plays_scenario = false;
        });
        self.resume();
    }

    pub fn set_cascade(&self, cascade: Cascade) {
        self.state.update(|state| state.cascade = cascade);
    }

    pub fn set_scenario(&self, scenario: Option<Rc<OpenScenario>>, is_played: bool) {
        if is_played {
            self.stop_forecasting();
        }
        self.state.update(|state| {
            (state.scenario, state.plays_scenario) = (scenario, is_played);
            if is_played {
                (state.targets, state.policies) = Default::default();
            }
        });
    }

    /// Computes the forecasts that are missing, starting with the selected policy.
    pub fn resume(self: &Rc<Self>) {
        self.state.update(|state| state.cancelled = false);
        let store = self.clone();
        self.forecasting.start(async move |mut job| {
            while let Some(cascade) = store.next_missing() {
                let targets = store.state().targets.clone();
                let mut run = ImpactRun::new(
                    store
                        .workspace
                        .read(|workspace| workspace.forecast(&targets, cascade))?,
                );
                let outcomes = loop {
                    if job.checkpoint().await? {
                        let progress = Busy::Forecasting(run.steps());
                        store.shell.set_progress(Activity::Forecast, Some(progress));
                    }
                    let advance = |workspace: &Workspace| workspace.advance(&mut run, BATCH_STEPS.into());
                    if let Some(outcomes) = store.workspace.read(advance)? {
                        break Rc::new(outcomes);
                    }
                };
                store.state.update(|state| {
                    state.policies[cascade as usize] = Some(outcomes.clone());
                    // Without a target, the policy makes no difference.
                    if targets.is_empty() {
                        state.policies.fill(Some(outcomes));
                    }
                });
            }
            store.stop_forecasting();
            Some(())
        });
    }

    fn next_missing(&self) -> Option<Cascade> {
        let state = self.state();
        let mut order = [state.cascade].into_iter().chain(Cascade::ALL);
        order.find(|&cascade| state.policies[cascade as usize].is_none())
    }

    pub fn cancel(&self) {
        if self.forecasting.is_running() {
            self.stop_forecasting();
            self.state.update(|state| state.cancelled = true);
        }
    }

    fn stop_forecasting(&self) {
        self.forecasting.cancel();
        self.shell.set_progress(Activity::Forecast, None);
    }

    /// Forecasts the deletion of `target` without planning it, and publishes the results after each policy.
    pub async fn preview(
        &self,
        job: &mut Job,
        target: ObjectId,
        from_position: bool,
        publish: &dyn Fn(PolicyForecasts),
    ) -> Option<()> {
        let (start, question) = self
            .workspace
            .write(|workspace| workspace.preview_start(target, from_position))??;
        // The baseline tells the effects of this deletion from those of earlier steps.
        let mut baseline = None;
        if from_position {
            let mut run = start.clone();
            while !run.advance(BATCH_STEPS.into()) {
                job.checkpoint().await?;
            }
            baseline = Some(
                job.run(run.baseline_in_slices(&mut WorkBudget::default()))
                    .await?,
            );
        }
        let mut policies = PolicyForecasts::default();
        for cascade in Cascade::ALL {
            let mut question = question.clone();
            question.cascade = cascade;
            let mut run = ImpactRun::new(start.with_query(question));
            let advance = |workspace: &Workspace, run: &mut ImpactRun| match &baseline {
                None => workspace.advance(run, BATCH_STEPS.into()),
                baseline => run
                    .advance(BATCH_STEPS.into(), baseline.as_ref())
                    .map(|impact| Outcomes::new(&workspace.source().catalog, impact)),
            };
            while policies[cascade as usize].is_none() {
                job.checkpoint().await?;
                let outcomes = self.workspace.read(|workspace| advance(workspace, &mut run))?;
                policies[cascade as usize] = outcomes.map(Rc::new);
            }
            publish(policies.clone());
        }
        Some(())
    }

    /// Replaces the findings of the open cluster with the same ones, written in the languages that are loaded now.
    pub fn diagnose_again(self: &Rc<Self>) {
        let store = self.clone();
        self.diagnosing.start(async move |mut job| {
            let workspace = &store.workspace;
            let mut run = workspace.read(|workspace| workspace.forecast(&[], Cascade::Background))?;
            while run.unshare() || !run.advance(BATCH_STEPS.into()) {
                job.checkpoint().await?;
            }
            let mut diagnosis = workspace.write(|workspace| workspace.diagnose(run))?;
            let findings = loop {
                job.checkpoint().await?;
                if let Some(findings) = diagnosis.advance(BATCH_STEPS.into()) {
                    break findings;
                }
            };
            workspace.write(|workspace| workspace.set_findings(findings));
            let findings = workspace.read(|workspace| workspace.findings().cloned())?;
            store.state.update(|state| state.original_findings = findings);
            store.revise();
            Some(())
        });
    }

    /// Recomputes the outcomes for the current run, if the user has acted in it.
    pub fn revise(self: &Rc<Self>) {
        match self.workspace.read(Workspace::start_revision).flatten() {
            Some(run) => self.continue_revision(run),
            None => self.clear_revision(),
        }
    }

    /// Says whether anything on screen needs the findings. A run is diagnosed only then.
    pub fn set_shows_findings(self: &Rc<Self>, is_shown: bool) {
        self.shows_findings.set(is_shown);
        if is_shown && let Some(run) = self.undiagnosed.take() {
            self.continue_revision(run);
        }
    }

    fn continue_revision(self: &Rc<Self>, mut run: RevisionRun) {
        let store = self.clone();
        self.undiagnosed.take();
        self.revising.start(async move |mut job| {
            loop {
                let diagnoses = store.shows_findings.get();
                if let Some(revised) = store
                    .workspace
                    .read(|workspace| run.advance(workspace, BATCH_STEPS, diagnoses))?
                {
                    store.state.update(|state| state.revised = Some(Rc::new(revised)));
                    store.undiagnosed.set((!diagnoses).then_some(run));
                    return Some(());
                }
                job.checkpoint().await?;
            }
        });
    }

    pub fn clear_revision(&self) {
        self.revising.cancel();
        self.undiagnosed.take();
        if self.state().revised.is_some() {
            self.state.update(|state| state.revised = None);
        }
    }
}
