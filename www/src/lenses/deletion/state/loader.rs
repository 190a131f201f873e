//! Loads the cluster of a document in the background, and replaces the open one with it.
//!
//! The open cluster stays usable until then, and remains if loading fails.

use super::BATCH_STEPS;
use super::forecast::ForecastStore;
use super::playback::PlaybackStore;
use super::workspace::WorkspaceStore;
use crate::browser::{load_yaml, needs_yaml};
use crate::cluster::Source;
use crate::lenses::deletion::model::Workspace;
use crate::state::{Busy, Lens, ScenarioPreview, Setup};
use crate::store::{Activity, ClusterStore, DocumentStore, Origin, ShellStore, Stores};
use crate::ui::{Job, JobSlot, paint};
use kubeloupe_core::analyse::Cascade;

use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::Editor;
use kubeloupe_formats::scenario::Scenario;
use serde_json::Value;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;
use web_sys::{AbortController, AbortSignal};

/// A cluster that is ready to replace the open one.
pub struct LoadedCluster {
    setup: Setup,
    scenario: Option<Arc<Scenario>>,
    source: Rc<Source>,
    workspace: Option<Workspace>,
}

pub struct Loader {
    pub shell: Rc<ShellStore>,
    pub(super) cluster: Rc<ClusterStore>,
    pub(super) workspace: Rc<WorkspaceStore>,
    pub(super) forecast: Rc<ForecastStore>,
    pub(super) playback: Rc<PlaybackStore>,
    pub(super) document: Rc<DocumentStore>,
    job: JobSlot,
    /// The changed setup of the open document that is being loaded, and whether it gets a workspace.
    reloading: RefCell<Option<(Setup, bool)>>,
    /// The document to return to if that fails.
    loaded_editor: RefCell<Option<Editor<Setup>>>,
    /// The object to select afterwards, as the target of a scenario action.
    pub(super) focus: RefCell<Option<Value>>,
    /// The version that the user chose while something was loading.
    pending_minor: Cell<Option<u32>>,
    requests: RefCell<Option<AbortController>>,
}

impl Loader {
    pub(super) fn new(
        stores: &Stores,
        workspace: &Rc<WorkspaceStore>,
        forecast: &Rc<ForecastStore>,
        playback: &Rc<PlaybackStore>,
    ) -> Self {
        Loader {
            shell: stores.shell.clone(),
            document: stores.document.clone(),
            reloading: RefCell::default(),
            loaded_editor: RefCell::default(),
            focus: RefCell::default(),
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
            let has_failed = load(&loader, &mut job).await.is_none();
            job.ensure_active()?;
            if has_failed && loader.reloading.borrow().is_some() {
                loader.cancel();
                return None;
            }
            loader.stop();
            loader.sync();
            loader.set_version(loader.pending_minor.take()?);
            Some(())
        });
    }

    /// Stops loading, and takes back the changes that have not been loaded.
    pub fn cancel(&self) {
        if self.reloading.borrow().is_some()
            && let Some(editor) = self.loaded_editor.borrow().clone()
        {
            self.document.change_silently(|current| *current = editor);
        }
        self.stop();
        self.pending_minor.take();
        if let Some(source) = self.cluster.source() {
            self.cluster.set_minor(source.cluster.minor);
        }
    }

    fn stop(&self) {
        self.job.cancel();
        self.reloading.take();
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

    /// Reads the scenario of a setup. An observed cluster has none.
    pub async fn start_cluster(&self, job: &mut Job, setup: &Setup) -> Option<Option<Arc<Scenario>>> {
        if setup.file().is_some_and(|file| !file.is_example()) {
            paint().await;
            job.ensure_active()?;
        }
        if setup.file().is_some_and(|file| needs_yaml(&file)) {
            self.require_yaml(job).await?;
        }
        Some(self.or_report(setup.read(self.shell.language()))?.map(Arc::new))
    }

    /// Indexes a cluster. A scenario gets a workspace only if it `needs_workspace`, because the other lenses use none.
    pub async fn index(
        &self,
        job: &mut Job,
        setup: Setup,
        scenario: Option<Arc<Scenario>>,
        needs_workspace: bool,
    ) -> Option<LoadedCluster> {
        self.show_progress(Busy::WarmingUp);
        let (budget, file) = (&mut WorkBudget::default(), setup.file());
        let workspace = match &scenario {
            None => job.run(Workspace::in_slices(setup.observed()?, budget)).await?,
            Some(read) => {
                let name = match &file {
                    Some(file) if read.title.is_empty() => file.name.to_string(),
                    _ => read.title.clone(),
                };
                if !needs_workspace {
                    let source = job
                        .run(Source::of_scenario(name, read, &read.cluster, budget))
                        .await?
                        .into();
                    return Some(LoadedCluster {
                        setup,
                        scenario,
                        source,
                        workspace: None,
                    });
                }
                let configured = setup.settings.configure(read);
                let mut preview = file.map(|file| ScenarioPreview::new(file, configured.clone()));
                while let Some(run) = &mut preview
                    && !run.advance(BATCH_STEPS.into())
                {
                    if job.checkpoint().await? {
                        self.show_progress(Busy::RunningAhead(run.steps()));
                    }
                }
                job.checkpoint().await?;
                job.run(Workspace::of_scenario(
                    name,
                    &configured,
                    preview.map(ScenarioPreview::finish),
                    budget,
                ))
                .await?
            }
        };
        let workspace = self.prepare(job, workspace).await?;
        Some(LoadedCluster {
            setup,
            scenario,
            source: workspace.source().clone(),
            workspace: Some(workspace),
        })
    }

    /// Starts the controllers, forecasts what happens without a deletion, and diagnoses the result.
    async fn prepare(&self, job: &mut Job, mut workspace: Workspace) -> Option<Workspace> {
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

    /// Replaces the open cluster. Without `origin`, it belongs to the same document, and keeps the selection and the
    /// previewed deletion.
    pub fn install(&self, loaded: LoadedCluster, origin: Option<Origin>) {
        let LoadedCluster {
            setup,
            scenario,
            source,
            workspace,
        } = loaded;
        let (before, catalog) = (
            self.cluster.source().filter(|_| origin.is_none()),
            &source.catalog,
        );
        let carry = |id| catalog.carried(&before.as_ref()?.catalog, id);
        let targets = self
            .forecast
            .state()
            .targets
            .iter()
            .copied()
            .filter_map(carry)
            .collect();
        let focus = self.focus.take().and_then(|target| catalog.find_target(&target));
        let selected = focus.or(self.workspace.selected().and_then(carry));
        let plays_file = setup.file().is_some();
        if origin.is_some() {
            self.forecast.set_cascade(Cascade::Background);
        }
        self.playback.reset();
        self.workspace.replace(workspace);
        self.cluster.replace(setup, scenario, source, origin);
        self.workspace.select(selected);
        self.forecast.reset();
        if !plays_file || self.document.get().scenario.settings.omits_file_actions {
            self.forecast.plan(targets);
        }
    }

    /// Loads whatever the lens that is shown lacks of the open document, and then plays it.
    pub fn sync(self: &Rc<Self>) {
        let (setup, cluster) = (self.document.get().scenario.clone(), self.cluster.state());
        let is_opening = self.is_running() && self.reloading.borrow().is_none();
        let Some(loaded) = cluster.setup.as_ref().filter(|_| !is_opening) else {
            return;
        };
        self.workspace.set_positions(setup.positions.clone());
        let needs_workspace = self.shell.state().lens == Lens::Deletion;
        let suffices = |other: &Setup, has_workspace: bool| {
            let has_same_flags = other.settings.collector == setup.settings.collector
                && (cluster.scenario.is_none()
                    || other.settings.controller_flags() == setup.settings.controller_flags());
            other.starts_like(&setup) && (!needs_workspace || has_workspace && has_same_flags)
        };
        if suffices(loaded, self.workspace.is_loaded()) {
            self.stop();
            self.loaded_editor.replace(Some(self.document.editor()));
            return self.playback.follow();
        } else if self
            .reloading
            .borrow()
            .as_ref()
            .is_some_and(|(other, has_workspace)| suffices(other, *has_workspace))
        {
            return;
        }

        let (known, next) = (
            cluster.scenario.clone().filter(|_| loaded.starts_like(&setup)),
            setup.clone(),
        );
        self.start(Busy::WarmingUp, async move |loader, job| {
            let scenario = match known {
                Some(scenario) => Some(scenario),
                None => loader.start_cluster(job, &next).await?,
            };
            loader.install(loader.index(job, next, scenario, needs_workspace).await?, None);
            Some(())
        });
        self.reloading.replace(Some((setup, needs_workspace)));
    }

    /// Simulates the open cluster under the rules of another version.
    pub fn set_version(self: &Rc<Self>, minor: u32) {
        let state = self.cluster.state();
        if state.minor == minor
            && state
                .source
                .as_ref()
                .is_none_or(|source| source.cluster.minor == minor)
        {
            return;
        }
        self.cluster.set_minor(minor);
        self.shell.set_preferred_minor(minor);
        if self.is_running() && self.reloading.borrow().is_none() {
            return self.pending_minor.set(Some(minor));
        }
        self.document
            .change(|editor| editor.edit_all_versions(|setup| setup.minor = Some(minor)));
    }

    /// Frees the open document.
    pub(super) fn clear(&self) {
        self.cancel();
        self.loaded_editor.take();
        self.document.clear();
    }
}
