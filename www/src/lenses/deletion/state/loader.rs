//! Reads inputs into a workspace in the background, and replaces the open one with it.
//!
//! The open cluster stays usable until then, and remains if loading fails.

use super::BATCH_STEPS;
use super::forecast::ForecastStore;
use super::playback::{History, PlaybackStore};
use super::workspace::{Replacement, WorkspaceStore};
use crate::browser::{BlobChunks, load_sample, load_yaml, needs_yaml};
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{DumpParser, ParsedDump, RunStart, Workspace};
use crate::state::{Busy, Inputs, ScenarioPreview, ScenarioSource};
use crate::store::ClusterStore;
use crate::store::{Activity, ShellStore};
use crate::ui::{Job, JobSlot, paint};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::job::WorkBudget;
use kubeloupe_core::sim::Schedule;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{AbortController, AbortSignal};

/// The number of bytes that are parsed between two checks for the end of a time slice.
const BATCH_BYTES: usize = 16 << 10;

pub struct Loader {
    pub shell: Rc<ShellStore>,
    pub(super) cluster: Rc<ClusterStore>,
    pub(super) workspace: Rc<WorkspaceStore>,
    pub(super) forecast: Rc<ForecastStore>,
    pub(super) playback: Rc<PlaybackStore>,
    job: JobSlot,
    /// The version that the user chose while something was loading.
    pending_minor: Cell<Option<u32>>,
    requests: RefCell<Option<AbortController>>,
}

impl Loader {
    pub(super) fn new(
        shell: &Rc<ShellStore>,
        workspace: &Rc<WorkspaceStore>,
        forecast: &Rc<ForecastStore>,
        playback: &Rc<PlaybackStore>,
    ) -> Self {
        Loader {
            shell: shell.clone(),
            cluster: workspace.cluster.clone(),
            workspace: workspace.clone(),
            forecast: forecast.clone(),
            playback: playback.clone(),
            job: JobSlot::default(),
            pending_minor: Cell::new(None),
            requests: RefCell::default(),
        }
    }

    pub fn is_running(&self) -> bool {
        self.job.is_running()
    }

    /// Cancels what is being loaded, and runs `load` instead.
    pub fn start(
        self: &Rc<Self>,
        busy: Busy,
        load: impl AsyncFnOnce(&Loader, &mut Job) -> Option<()> + 'static,
    ) {
        self.stop();
        self.show_progress(busy);
        let loader = self.clone();
        self.job.start(async move |mut job| {
            load(&loader, &mut job).await;
            job.ensure_active()?;
            loader.stop();
            loader.set_version(loader.pending_minor.take()?);
            Some(())
        });
    }

    pub fn cancel(&self) {
        self.stop();
        self.pending_minor.take();
        if let Some(source) = self.cluster.source() {
            self.cluster.set_minor(source.cluster.minor);
        }
    }

    fn stop(&self) {
        self.job.cancel();
        if let Some(requests) = self.requests.take() {
            requests.abort();
        }
        self.shell.set_progress(Activity::Loading, None);
    }

    /// A signal that aborts requests when loading ends.
    pub fn abort_signal(&self) -> Option<AbortSignal> {
        let controller = AbortController::new().ok()?;
        Some(self.requests.borrow_mut().insert(controller).signal())
    }

    pub fn show_progress(&self, busy: Busy) {
        self.shell.set_progress(Activity::Loading, Some(busy));
    }

    pub fn or_report<T>(&self, result: Result<T, String>) -> Option<T> {
        result.map_err(|problem| self.shell.report(problem)).ok()
    }

    /// Loads the YAML parser, or reports that it is unavailable.
    pub async fn require_yaml(&self, job: &Job) -> Option<()> {
        let is_loaded = load_yaml().await;
        job.ensure_active()?;
        if !is_loaded {
            self.shell.set_sheet(None);
            self.shell
                .report(tr!(self.shell.language(), open_yaml_unavailable));
        }
        is_loaded.then_some(())
    }

    /// The version for inputs that do not state one. A version that was inferred from one dump does not apply to the next.
    pub fn default_minor(&self) -> u32 {
        let state = self.cluster.state();
        match &state.source {
            Some(source) if source.inferred_version.is_some() => self.shell.preferred_minor(),
            _ => state.minor,
        }
    }

    /// Parses a dump. Without `minor`, the version is inferred if possible.
    pub async fn read(&self, job: &mut Job, inputs: Inputs, minor: Option<u32>) -> Option<Workspace> {
        paint().await;
        let lang = self.shell.language();
        let inputs = load_sample(inputs, lang).await;
        job.ensure_active()?;
        let inputs = self.or_report(inputs)?;
        let mut chunks = BlobChunks::new(&inputs.files);
        let mut parser = DumpParser::new(inputs, minor.unwrap_or_else(|| self.default_minor()), lang);
        loop {
            let supplied = match parser.wanted() {
                Some(index) => chunks.next(index, lang).await.map(|chunk| parser.supply(chunk)),
                None => Ok(()),
            };
            let result = supplied.and_then(|()| parser.advance(BATCH_BYTES));
            let yielded = job.checkpoint().await?;
            if result.is_err() && parser.lacks_yaml() {
                self.require_yaml(job).await?;
                parser.resume();
                continue;
            }
            let progress = self.or_report(result)?;
            if progress.done {
                break;
            }
            if yielded {
                self.show_progress(Busy::Reading(progress.read, progress.added));
            }
        }
        if minor.is_none() {
            parser.infer_version();
        }
        let read = job
            .run(parser.finish_in_slices(&mut WorkBudget::default()))
            .await?;
        self.index(job, self.or_report(read)?).await
    }

    /// Builds and prepares the workspace of a parsed dump.
    pub async fn index(&self, job: &mut Job, read: ParsedDump) -> Option<Workspace> {
        self.show_progress(Busy::WarmingUp);
        let workspace = job.run(read.into_workspace(&mut WorkBudget::default())).await?;
        self.prepare(job, workspace).await
    }

    pub async fn parse_scenario(&self, job: &mut Job, file: ScenarioSource) -> Option<ScenarioPreview> {
        paint().await;
        job.ensure_active()?;
        if needs_yaml(&file) {
            self.require_yaml(job).await?;
        }
        self.or_report(file.preview(self.shell.language()))
    }

    /// Runs a scenario once, and prepares its workspace.
    pub async fn run_scenario(&self, job: &mut Job, mut run: ScenarioPreview) -> Option<Workspace> {
        while !run.advance(BATCH_STEPS.into()) {
            if job.checkpoint().await? {
                self.show_progress(Busy::RunningAhead(run.steps()));
            }
        }
        job.checkpoint().await?;
        self.prepare(job, Workspace::from_scenario(run.finish())).await
    }

    /// Starts the controllers, forecasts what happens without a deletion, and diagnoses the result.
    pub async fn prepare(&self, job: &mut Job, mut workspace: Workspace) -> Option<Workspace> {
        self.show_progress(Busy::WarmingUp);
        while !workspace.warm_up(BATCH_STEPS) {
            job.checkpoint().await?;
        }
        let mut run = workspace.forecast(&[], Cascade::Background);
        while run.unshare() || !run.advance(BATCH_STEPS.into()) {
            if job.checkpoint().await? {
                self.show_progress(Busy::Forecasting(run.steps()));
            }
        }
        job.run(workspace.set_baseline(&run, &mut WorkBudget::default()))
            .await?;
        let mut diagnosis = workspace.diagnose(run);
        while workspace.findings().is_none() {
            if let Some(findings) = diagnosis.advance(BATCH_STEPS.into()) {
                workspace.set_findings(findings);
            }
            job.checkpoint().await?;
        }
        Some(workspace)
    }

    /// Replaces the open workspace. Returns the targets of the planned deletion that still exist, with their new ids.
    pub fn install(&self, workspace: Workspace, replacement: Replacement) -> Vec<ObjectId> {
        self.playback.reset();
        match replacement {
            Replacement::Opened(_) => self
                .playback
                .change_history(|history| *history = History::default()),
            // Other rules take other steps, so only the edits can still be undone.
            Replacement::Reconfigured => self.playback.change_history(|history| {
                history.retain(|change, document| {
                    (document.scenario.start, document.actions) = (
                        document.scenario.start.filter(|start| *start == RunStart::File),
                        Vec::new(),
                    );
                    change.edits_initial_state() || change.is_layout()
                })
            }),
            Replacement::Edited => {}
        }
        let (before, forecast) = (self.cluster.source(), self.forecast.state());
        let targets = forecast.targets.iter();
        let targets = targets
            .filter_map(|&id| replacement.map_id(before.as_ref()?, workspace.source(), id))
            .collect();
        if matches!(replacement, Replacement::Opened(_)) {
            self.forecast.set_cascade(Cascade::Background);
            self.playback.use_schedule(Schedule::Fair);
        }
        self.workspace.replace(workspace, replacement);
        self.forecast.reset();
        targets
    }

    /// Loads the open cluster again under the rules of another version.
    pub fn set_version(self: &Rc<Self>, minor: u32) {
        let state = self.cluster.state();
        let is_loaded = state
            .source
            .as_ref()
            .is_none_or(|source| source.cluster.minor == minor);
        if state.minor == minor && is_loaded {
            return;
        }
        self.cluster.set_minor(minor);
        self.shell.set_preferred_minor(minor);
        if self.is_running() {
            return self.pending_minor.set(Some(minor));
        }
        let Some(file) = self
            .workspace
            .read(|workspace| workspace.scenario_file().cloned())
            .flatten()
        else {
            return self.reconfigure(|workspace| workspace.with_minor(minor));
        };
        self.start(Busy::WarmingUp, async move |loader, job| {
            let minor = Some(minor);
            let run = loader
                .parse_scenario(job, ScenarioSource { minor, ..file })
                .await?;
            let workspace = loader.run_scenario(job, run).await?;
            let before = loader.forecast.state();
            let targets = loader.install(workspace, Replacement::Reconfigured);
            if before.plays_scenario {
                loader.playback.play_scenario();
            } else {
                loader.forecast.set_scenario(before.scenario.clone(), false);
                loader.forecast.plan(targets);
            }
            Some(())
        });
    }

    /// Loads the open cluster again with other controllers.
    pub fn set_controllers(self: &Rc<Self>, controllers: ControllerSet) {
        let minor = self.cluster.state().minor;
        self.reconfigure(|workspace| {
            let workspace = workspace.with_controllers(controllers);
            // This can interrupt a change of version.
            if workspace.source().cluster.minor == minor {
                workspace
            } else {
                workspace.with_minor(minor)
            }
        });
    }

    fn reconfigure(self: &Rc<Self>, change: impl FnOnce(&Workspace) -> Workspace) {
        let Some(workspace) = self.workspace.read(change) else {
            return;
        };
        self.start(Busy::WarmingUp, async move |loader, job| {
            paint().await;
            job.ensure_active()?;
            let workspace = loader.prepare(job, workspace).await?;
            loader
                .forecast
                .plan(loader.install(workspace, Replacement::Reconfigured));
            Some(())
        });
    }
}
