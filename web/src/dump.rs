//! Loads a dump, and starts forecasts and diagnoses on it.

use crate::Sources;
use crate::diagnosis::DiagnosisHandle;
use crate::error::{input_error, internal_error, invalid_option_error, js_error, selection_error};
use crate::forecast::ForecastHandle;
use crate::memory::reserve_headroom;
use crate::options::CommandOptions;
use crate::sources::budget_bytes;
use crate::value::to_js;
use kubeloupe_core::analyse::diagnosis::Coverage;
use kubeloupe_core::analyse::internal::Caveat;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::sim::Config;
use kubeloupe_core::slices::{Job, WorkBudget};
use kubeloupe_formats::LoadError;
use kubeloupe_formats::diagnosis::internal::{DiagnosisOptions, DiagnosisRun};
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::{Dump, Note};
use kubeloupe_formats::forecast::internal::{Selection, SelectionError, built_in_cluster, parse_cascade};
use kubeloupe_formats::forecast::provenance::Provenance;
use kubeloupe_formats::forecast::{Asking, Forecaster, Preparation};
use kubeloupe_formats::live::{Access, LiveSnapshot};
use kubeloupe_formats::result::SkippedInput;
use kubeloupe_formats::scenario::application::Application;
use kubeloupe_formats::text::{Lang, describe_notes};
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A larger input is always read as a dump.
const MAX_COPIED_BYTES: usize = 64 << 20;

/// A cluster dump, or manifests on an assumed cluster. Call `advance` until it is loaded, then start forecasts or diagnoses.
#[wasm_bindgen]
pub struct DumpHandle {
    stage: Stage,
    options: CommandOptions,
    /// A copy of the input, kept only while it may turn out to be manifests, because a stream can be read only once.
    copy: Option<Sources>,
    /// Where the input came from, whether it is complete, and the Kubernetes version inferred from it.
    provenance: Provenance,
    bytes_read: u64,
    object_count: usize,
    /// The controller steps taken so far.
    steps: u64,
}

enum Stage {
    Reading(Box<DumpReader<'static>>),
    /// All input is read, and the objects are being combined into a [`Dump`].
    Assembling(Job<(Cluster, Result<Dump, LoadError>)>),
    /// The objects are being loaded into the simulated cluster, and its controllers are starting.
    Preparing(Box<Preparation>),
    Ready(Rc<Forecaster>),
    /// An input was invalid.
    Failed,
}

#[wasm_bindgen]
impl DumpHandle {
    /// Starts reading `dumps`, and takes ownership of them.
    #[wasm_bindgen(constructor)]
    pub fn new(dumps: Sources, options: &CommandOptions) -> Result<Self, JsValue> {
        if let Some(minor) = options.version.minor {
            snapshot_config(options, minor)?;
        }
        let copy = (dumps.held_bytes() <= MAX_COPIED_BYTES).then(|| dumps.clone());
        let mut reader = dumps.into_dump_reader(built_in_cluster(options.version.minor()), options.now);
        if let Some(namespace) = &options.default_namespace {
            reader.set_default_namespace(namespace);
        }
        Ok(DumpHandle {
            stage: Stage::Reading(Box::new(reader)),
            options: options.clone(),
            copy,
            provenance: Provenance::default(),
            bytes_read: 0,
            object_count: 0,
            steps: 0,
        })
    }

    /// Does part of the work: it reads about `budget` kilobytes of input or, once the input is read, takes up to
    /// `budget` controller steps. Returns whether the dump is ready.
    ///
    /// After an error with the code `yaml`, load the YAML parser and call this again.
    pub fn advance(&mut self, budget: u32) -> Result<bool, JsValue> {
        reserve_headroom();
        if let Stage::Reading(reader) = &mut self.stage {
            let progress = reader.advance(budget_bytes(budget));
            let progress = progress.map_err(|error| input_error(&error, self.options.lang))?;
            self.bytes_read = progress.read;
            self.object_count = progress.objects;
            if reader.has_stored_content() || progress.read > MAX_COPIED_BYTES as u64 {
                self.copy = None;
            }
            if !progress.done {
                return Ok(false);
            }
            if self.options.version.minor.is_none() {
                self.provenance.inferred_version = reader.infer_version();
            }
            let inferred_minor = self
                .provenance
                .inferred_version
                .as_ref()
                .map(|version| version.minor);
            if let Some(copy) = self.copy.take().filter(|_| reader.has_object_without_uid())
                && let Some(preparation) = prepare_manifests(&copy, &self.options, inferred_minor)
                    .map_err(|error| input_error(&error, self.options.lang))?
            {
                self.provenance.assumed_cluster = true;
                self.stage = Stage::Preparing(Box::new(preparation));
            }
        }
        self.stage = match std::mem::replace(&mut self.stage, Stage::Failed) {
            Stage::Reading(reader) => Stage::Assembling(Job::new(async {
                reader.finish_in_slices(&mut WorkBudget::default()).await
            })),
            Stage::Assembling(mut job) => match job.advance() {
                None => Stage::Assembling(job),
                Some((cluster, dump)) => {
                    let dump = dump.map_err(|error| input_error(&error, self.options.lang))?;
                    self.object_count = dump.objects.len();
                    let config = snapshot_config(&self.options, cluster.minor)?;
                    Stage::Preparing(Box::new(Preparation::new(cluster, dump, config)))
                }
            },
            Stage::Preparing(mut preparation) => {
                let done = preparation.advance(u64::from(budget));
                self.steps = preparation.steps();
                if done {
                    let forecaster = preparation.finish();
                    // For a live cluster, `access` says what was not read.
                    self.provenance.incomplete = self.provenance.access.is_none()
                        && forecaster.notes().iter().any(Note::is_missing_input);
                    Stage::Ready(Rc::new(forecaster))
                } else {
                    Stage::Preparing(preparation)
                }
            }
            stage => stage,
        };
        Ok(matches!(self.stage, Stage::Ready(_)))
    }

    /// The index of the streamed input whose next chunk is needed, if any.
    #[wasm_bindgen(js_name = wanted)]
    pub fn awaited_source(&self) -> Option<usize> {
        match &self.stage {
            Stage::Reading(reader) => reader.awaited_source(),
            Stage::Assembling(_) | Stage::Preparing(_) | Stage::Ready(_) | Stage::Failed => None,
        }
    }

    /// Supplies the next chunk of the input that `awaited_source` returned. An empty chunk marks the end of that input.
    pub fn supply(&mut self, chunk: &[u8]) {
        if let Stage::Reading(reader) = &mut self.stage {
            if let Some((copy, index)) = self.copy.as_mut().zip(reader.awaited_source()) {
                copy.append_to_streamed(index, chunk);
            }
            reader.supply(chunk);
        }
    }

    /// The number of input bytes read so far, before decompression.
    #[wasm_bindgen(js_name = bytes)]
    pub fn bytes_read(&self) -> f64 {
        self.bytes_read as f64
    }

    /// The number of objects read so far.
    #[wasm_bindgen(js_name = objects)]
    pub fn object_count(&self) -> usize {
        self.object_count
    }

    /// The number of controller steps taken so far.
    pub fn steps(&self) -> f64 {
        self.steps as f64
    }

    /// Notes on what was assumed, synthesized or skipped while the input was read, one per line.
    #[wasm_bindgen(js_name = remarks)]
    pub fn notes(&self, language: &str) -> Result<String, JsValue> {
        let forecaster = self.forecaster()?;
        let lang = Lang::of_tag(language);
        let mut notes = self.options.version.ineffective_settings();
        // Omit the note for each resource that the user is forbidden to list, because `Provenance::describe` lists them
        // all in one sentence.
        let forbidden = self
            .provenance
            .access
            .as_ref()
            .map_or(&[][..], |access| &access.forbidden);
        let is_in_provenance = |note: &Note| matches!(note, Note::NotRead { what: resource, .. } if forbidden.contains(resource));
        notes.extend(
            forecaster
                .notes()
                .iter()
                .filter(|note| !is_in_provenance(note))
                .cloned(),
        );
        let mut lines = describe_notes(&notes, forecaster.cluster(), lang);
        lines.extend(self.provenance.describe(lang));
        Ok(lines.join("\n"))
    }

    /// The simulated version, such as `1.37`.
    #[wasm_bindgen(js_name = kubernetes)]
    pub fn kubernetes_version(&self) -> Result<String, JsValue> {
        Ok(format!("1.{}", self.forecaster()?.cluster().minor))
    }

    /// The parts of the input that were skipped.
    #[wasm_bindgen(js_name = leftOutValue)]
    pub fn skipped_input_value(&self) -> Result<JsValue, JsValue> {
        let forecaster = self.forecaster()?;
        to_js(&SkippedInput::of_notes(forecaster.notes(), forecaster.cluster()))
    }

    /// The parts of the input that were skipped, as JSON.
    #[wasm_bindgen(js_name = leftOut)]
    pub fn skipped_input_json(&self) -> Result<String, JsValue> {
        let forecaster = self.forecaster()?;
        Ok(SkippedInput::list_json(&SkippedInput::of_notes(
            forecaster.notes(),
            forecaster.cluster(),
        )))
    }

    /// Starts a forecast of draining these Nodes in turn.
    pub fn drain(&self, nodes: Vec<String>) -> Result<ForecastHandle, JsValue> {
        let forecaster = self.forecaster()?;
        let run = Asking::of_drains(forecaster, &nodes).map_err(|error| {
            selection_error(
                &SelectionError::Target(error),
                forecaster.notes(),
                self.options.lang,
            )
        })?;
        self.forecast_handle(run, Vec::new())
    }

    /// Starts a forecast of deleting `targets` (`KIND[.GROUP]/[NAMESPACE/]NAME`), in the given order.
    ///
    /// `cascade` is `background`, `foreground`, `orphan` or `default`. Without it, each policy is simulated.
    pub fn forecast(
        &self,
        targets: Vec<String>,
        namespace: Option<String>,
        cascade: Option<String>,
    ) -> Result<ForecastHandle, JsValue> {
        self.forecast_selection(targets, namespace, cascade, None, Sources::new(), false)
    }

    /// Like `forecast`, with the targets also selected by label or by manifest.
    #[wasm_bindgen(js_name = select)]
    pub fn forecast_selection(
        &self,
        targets: Vec<String>,
        namespace: Option<String>,
        cascade: Option<String>,
        selector: Option<String>,
        manifests: Sources,
        ignore_not_found: bool,
    ) -> Result<ForecastHandle, JsValue> {
        let manifests = manifests.as_sources();
        let selection = Selection {
            targets: &targets,
            namespace: namespace.as_deref(),
            selector: selector.as_deref(),
            manifests: &manifests,
            ignore_not_found,
            ..Selection::default()
        };
        self.start_forecast(selection, cascade)
    }

    /// Starts a forecast of `helm uninstall` for the release whose manifest is `manifests`.
    #[wasm_bindgen(js_name = uninstall)]
    pub fn forecast_uninstall(
        &self,
        namespace: Option<String>,
        cascade: Option<String>,
        manifests: Sources,
        ignore_not_found: bool,
    ) -> Result<ForecastHandle, JsValue> {
        let manifests = manifests.as_sources();
        let selection = Selection {
            namespace: namespace.as_deref(),
            manifests: &manifests,
            helm_uninstall: true,
            ignore_not_found,
            ..Selection::default()
        };
        self.start_forecast(selection, cascade)
    }

    /// Starts a search for stuck objects, objects that will be deleted, and invalid owner references.
    pub fn diagnose(&self) -> Result<DiagnosisHandle, JsValue> {
        self.diagnose_in(None)
    }

    /// Like `diagnose`, limited to one namespace. Fails if the input has no objects, or none in that namespace.
    #[wasm_bindgen(js_name = diagnoseIn)]
    pub fn diagnose_in(&self, namespace: Option<String>) -> Result<DiagnosisHandle, JsValue> {
        let (forecaster, lang) = (self.forecaster()?, self.options.lang);
        // `access` is set only for a live cluster, which counts as complete because discovery reports all its kinds.
        let coverage = if self.provenance.access.is_some() {
            Coverage::Cluster
        } else {
            Coverage::Dump
        };
        let mut diagnosis_options = DiagnosisOptions::new(coverage, Some(forecaster.epoch()));
        diagnosis_options.time_is_known |= self.options.now.is_some();
        diagnosis_options.namespace = namespace;
        if let Some(empty_input_message) = diagnosis_options.empty_input_message(forecaster, lang) {
            let notes = self.notes(if lang == Lang::Zh { "zh" } else { "en" })?;
            let details = notes.lines().take(if self.object_count() == 0 { 3 } else { 0 });
            return Err(js_error(
                &details.fold(empty_input_message, |message, line| format!("{message} {line}")),
                "input",
            ));
        }
        Ok(DiagnosisHandle {
            // A diagnosis is based on the baseline run, which simulates the cluster without deleting anything.
            run: DiagnosisRun::new(forecaster.start_baseline(), diagnosis_options),
            forecaster: forecaster.clone(),
            findings: None,
            provenance: self.provenance.clone(),
        })
    }
}

/// Returns `None` if the files must be read as a dump.
fn prepare_manifests(
    files: &Sources,
    options: &CommandOptions,
    inferred_minor: Option<u32>,
) -> Result<Option<Preparation>, LoadError> {
    let Some(mut application) = Application::read(&files.as_input_files())? else {
        return Ok(None);
    };
    if let Some(namespace) = &options.default_namespace {
        application.set_default_namespace(namespace);
    }
    let mut version = options.version.clone();
    version.minor = version.minor.or(inferred_minor);
    Preparation::of_application(application, &version, options.controllers)
}

/// The simulator configuration for a dump or a live cluster of Kubernetes 1.`minor`.
fn snapshot_config(options: &CommandOptions, minor: u32) -> Result<Config, JsValue> {
    let mut config = Config::for_snapshot(options.controllers);
    let mut version = options.version.clone();
    version.minor = Some(minor);
    version
        .configure(&mut config)
        .map_err(|error| input_error(&error, options.lang))?;
    Ok(config)
}

impl DumpHandle {
    pub(crate) fn from_live(
        snapshot: LiveSnapshot,
        access: Access,
        options: &CommandOptions,
    ) -> Result<Self, JsValue> {
        let config = snapshot_config(options, snapshot.cluster.minor)?;
        let provenance = Provenance {
            access: Some(access),
            ..Provenance::default()
        };
        let listed_kinds = snapshot.listed.into_iter().collect();
        Ok(DumpHandle {
            bytes_read: 0,
            object_count: snapshot.dump.objects.len(),
            steps: 0,
            stage: Stage::Preparing(Box::new(Preparation::with_listed_kinds(
                snapshot.cluster,
                snapshot.dump,
                &listed_kinds,
                config,
            ))),
            options: options.clone(),
            copy: None,
            provenance,
        })
    }

    fn start_forecast<'a>(
        &'a self,
        mut selection: Selection<'a>,
        cascade: Option<String>,
    ) -> Result<ForecastHandle, JsValue> {
        let cascades = parse_cascade(cascade.as_deref()).ok_or_else(|| {
            invalid_option_error(
                "cascade",
                &cascade.unwrap_or_default(),
                &["background", "foreground", "orphan", "default"],
                self.options.lang,
            )
        })?;
        let forecaster = self.forecaster()?;
        selection.access = self.provenance.access.as_ref();
        let (target_keys, caveats) = selection
            .resolve_with_caveats(forecaster)
            .map_err(|error| selection_error(&error, forecaster.notes(), self.options.lang))?;
        self.forecast_handle(Asking::of_keys(target_keys, &cascades), caveats)
    }

    fn forecast_handle(&self, run: Asking, caveats: Vec<Caveat>) -> Result<ForecastHandle, JsValue> {
        Ok(ForecastHandle {
            forecaster: self.forecaster()?.clone(),
            analysis_run: Some(run),
            analysis: None,
            harmless_kinds: Vec::new(),
            accepted_limits: Vec::new(),
            caveats,
            version_notes: self.options.version.ineffective_settings(),
            provenance: self.provenance.clone(),
        })
    }

    fn forecaster(&self) -> Result<&Rc<Forecaster>, JsValue> {
        match &self.stage {
            Stage::Ready(forecaster) => Ok(forecaster),
            _ => Err(internal_error("the dump has not finished loading")),
        }
    }
}
