//! Forecasts a deletion under each requested cascading policy.

use super::limits::open_limits;
use super::render::{render, with_skipped_input};
use super::report::{Report, build_report, cascade_id};
use super::{Forecaster, HarmVerdict, Selector, Summary, TargetError};
use crate::dump::Note;
use crate::text::Lang;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Caveat, Forecast, Impact, ImpactRun, ObjectOutcome};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Object, ObjectKey};
use kubeloupe_core::sim::DrainOptions;
use std::sync::{Arc, OnceLock};

/// The forecasts for one deletion, one per cascading policy.
#[derive(Clone, Debug)]
pub struct DeletionAnalysis {
    cluster: Cluster,
    targets: Vec<Arc<Object>>,
    /// One forecast per policy, each with its warnings and assumptions, and the outcomes once operators remove their
    /// finalizers.
    impacts: Vec<Impact>,
    /// A copy of [`Impact::forecast`] for each of `impacts`, made on first use.
    forecasts: OnceLock<Vec<Forecast>>,
    notes: Vec<Note>,
}

impl DeletionAnalysis {
    /// Forecasts the deletion of `targets`, in this order, under each of `cascades`. A target is
    /// `KIND[.GROUP]/[NAMESPACE/]NAME`. Without a namespace, it is looked up in `namespace`, or else in all of them.
    pub fn new(
        forecaster: &Forecaster,
        targets: &[String],
        namespace: Option<&str>,
        cascades: &[Cascade],
    ) -> Result<Self, TargetError> {
        let mut run = Asking::new(forecaster, targets, namespace, cascades)?;
        while !run.advance(forecaster, u64::MAX) {}
        Ok(run.finish(forecaster))
    }

    /// Whether data is or may be destroyed under any of the policies; see `Summary::loses_data`.
    pub fn loses_data(&self) -> bool {
        self.impacts.iter().any(|impact| Summary::of(impact).loses_data())
    }

    /// Whether something stops working under any of the policies: a workload is left without a ready pod, a Job fails,
    /// or a workload still refers to a deleted object.
    pub fn causes_outage(&self) -> bool {
        self.impacts.iter().any(|impact| !impact.outages.is_empty())
    }

    /// Whether a target, or an object that the deletion reaches, is stuck under any of the policies, either before or
    /// after operators remove their finalizers.
    pub fn leaves_stuck(&self) -> bool {
        !self.policies_meeting_condition("stuck").is_empty()
    }

    /// `DeletionAnalysis::report` as JSON, with `summary`, `ifFinalized`, `warnings` and `assumptions` in each
    /// forecast.
    pub fn json(&self) -> String {
        let mut json = String::new();
        let last_chunk = self.json_chunks(&mut |chunk| json.push_str(chunk));
        json + &last_chunk
    }

    /// The report as plain text.
    pub fn text(&self, lang: Lang) -> String {
        let report = render(&self.targets, &self.impacts, lang, false);
        with_skipped_input(report, &self.notes, &self.cluster, lang, false)
    }

    /// The report as Markdown.
    pub fn markdown(&self, lang: Lang) -> String {
        let report = impact_markdown(&self.targets, &self.impacts, lang);
        with_skipped_input(report, &self.notes, &self.cluster, lang, true)
    }
}

#[doc(hidden)]
impl DeletionAnalysis {
    /// The interned strings, kinds and version that the forecasts refer to.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The forecasts, in the order of the policies.
    pub fn forecasts(&self) -> &[Forecast] {
        self.forecasts.get_or_init(|| {
            self.impacts
                .iter()
                .map(|impact| impact.forecast.clone())
                .collect()
        })
    }

    /// The forecasts, in the order of the policies. Each has its warnings and assumptions, and the outcomes once
    /// operators remove their finalizers.
    pub fn impacts(&self) -> &[Impact] {
        &self.impacts
    }

    /// The cascading policies under which `condition` is met. `condition` is a value of the CLI's `--fail-on` option:
    /// `data-loss`, `stuck`, `outage`, `interruption`, `not-simulated` or `unsafe`.
    pub fn policies_meeting_condition(&self, condition: &str) -> Vec<&'static str> {
        let meets_condition = |impact: &&Impact| match condition {
            "data-loss" => Summary::of(impact).loses_data(),
            "stuck" => {
                super::drains::has_stuck_drain(impact)
                    || impact
                        .relevant_verdicts()
                        .any(|verdict| verdict.fate == ObjectOutcome::Stuck)
            }
            "outage" => !impact.outages.is_empty(),
            "interruption" => super::services::has_interruption(impact),
            "not-simulated" => !open_limits(impact).is_empty(),
            "unsafe" => Summary::of(impact).verdict != HarmVerdict::NoHarmFound,
            _ => false,
        };
        let impacts = self.impacts.iter().filter(meets_condition);
        impacts
            // `question` is the delete request that the forecast is for.
            .map(|impact| cascade_id(impact.forecast.question.cascade))
            .collect()
    }

    /// Streams [`DeletionAnalysis::json`] without holding it in memory. `on_chunk` is called with each chunk but the
    /// last, which is returned.
    pub fn json_chunks(&self, on_chunk: &mut dyn FnMut(&str)) -> String {
        crate::wire::json::to_json_chunks(&self.full_report(), on_chunk)
    }

    /// The data of [`DeletionAnalysis::json`], for other serializers.
    pub fn full_report(&self) -> impl serde::Serialize {
        let base_report = build_report(&self.cluster, &self.targets, &[], &self.notes);
        super::impact_report::build_document(base_report, &self.targets, &self.impacts)
    }

    /// Inserts `notes` before the notes about the input.
    #[must_use]
    pub fn with_notes(mut self, notes: Vec<Note>) -> Self {
        self.notes.splice(0..0, notes);
        self
    }

    /// Adds warnings and assumptions ([`Caveat`]s) that hold under every policy.
    #[must_use]
    pub fn with_caveats(mut self, caveats: &[Caveat]) -> Self {
        for impact in &mut self.impacts {
            impact.caveats.extend_from_slice(caveats);
        }
        self
    }

    /// Treats the deletion of these custom kinds as harmless, unless it is known to destroy data.
    #[must_use]
    pub fn assuming_harmless(mut self, forecaster: &Forecaster, names: &[String]) -> Self {
        let cluster = forecaster.cluster();
        for name in names {
            let mut kinds = super::kinds_named(cluster, forecaster.short_names(), name);
            kinds.retain(|kind| cluster.kinds.get(*kind).custom);
            for impact in &mut self.impacts {
                impact.harmless_kinds.extend_from_slice(&kinds);
                impact
                    .unknown_harmless_kinds
                    .extend(kinds.is_empty().then(|| name.clone()));
            }
        }
        self
    }

    /// Accepts limits, each given as `LIMIT:KIND/NAMESPACE/NAME`. A final `*` matches any text.
    #[must_use]
    pub fn accepting(mut self, patterns: &[String]) -> Self {
        for impact in &mut self.impacts {
            impact.accepted_limits.extend_from_slice(patterns);
        }
        self
    }

    /// What was assumed, generated or skipped while the input was read.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }

    /// The structured report.
    pub fn report(&self) -> Report {
        build_report(&self.cluster, &self.targets, &self.impacts, &self.notes)
    }
}

/// Computes a [`DeletionAnalysis`] a few steps at a time, so that the caller can show progress.
#[derive(Clone, Debug)]
pub struct Asking {
    targets: Vec<ObjectKey>,
    /// The policies that remain to be simulated, in reverse order.
    remaining_cascades: Vec<Cascade>,
    /// The nodes to drain in turn, instead of deleting `targets`.
    drained_nodes: Vec<ObjectKey>,
    drain_options: DrainOptions,
    /// The JSON of `--pod-selector`, or nothing.
    pod_selector: String,
    skip_wait_s: u32,
    current_run: Option<ImpactRun>,
    impacts: Vec<Impact>,
}

impl Asking {
    /// Takes the same arguments as [`DeletionAnalysis::new`].
    pub fn new(
        forecaster: &Forecaster,
        targets: &[String],
        namespace: Option<&str>,
        cascades: &[Cascade],
    ) -> Result<Self, TargetError> {
        let keys = targets
            .iter()
            .map(|target| forecaster.resolve_target(target, namespace));
        Ok(Self::of_keys(keys.collect::<Result<_, _>>()?, cascades))
    }

    /// Takes up to `steps` steps. Returns whether every policy has been simulated.
    pub fn advance(&mut self, forecaster: &Forecaster, steps: u64) -> bool {
        if let Some(run) = &mut self.current_run {
            if let Some(impact) = run.advance(steps, Some(forecaster.baseline())) {
                self.impacts.push(impact);
                self.current_run = None;
            }
        } else if let Some(cascade) = self.remaining_cascades.pop() {
            if let Some(impact) = self.reuse_background_forecast(forecaster, cascade) {
                self.impacts.push(impact);
                return self.remaining_cascades.is_empty();
            }
            let mut run = forecaster
                .start_run(&self.targets, cascade)
                .draining(&self.drained_nodes);
            if let Some(previous) = self.impacts.last() {
                run = run.with_names(previous.cluster.names.clone());
            }
            let run = run
                .with_drain_options(self.drain_options, &self.pod_selector)
                .skipping_wait_after(self.skip_wait_s);
            self.current_run = Some(ImpactRun::new(run));
        }
        self.current_run.is_none() && self.remaining_cascades.is_empty()
    }

    /// Returns the forecasts of the policies that have been simulated.
    pub fn finish(mut self, forecaster: &Forecaster) -> DeletionAnalysis {
        for impact in &mut self.impacts {
            super::operators::add_removed_operators(impact);
            super::unread::mark_forbidden_volumes(&mut impact.caveats, forecaster.notes());
            if forecaster.is_assumed && !self.drained_nodes.is_empty() {
                let resources = super::assumed_cluster::operated_resources(forecaster);
                (impact.simulation_limits)
                    .extend((!resources.is_empty()).then_some(("operator-pods", resources)));
            }
            if forecaster.notes().iter().any(Note::is_missing_input) {
                impact.simulation_limits.push((
                    "incomplete-input",
                    [&self.targets[..], &self.drained_nodes].concat(),
                ));
            }
        }
        let stored_object = |key: &ObjectKey| forecaster.world().api().get(key).cloned();
        DeletionAnalysis {
            targets: self.targets.iter().filter_map(stored_object).collect(),
            cluster: self
                .impacts
                .last()
                .map_or(forecaster.cluster(), |impact| &impact.cluster)
                .clone(),
            impacts: self.impacts,
            forecasts: OnceLock::new(),
            notes: forecaster.notes().to_vec(),
        }
    }
}

#[doc(hidden)]
impl Asking {
    /// Like [`Self::new`], for targets that are already resolved.
    pub fn of_keys(keys: Vec<ObjectKey>, cascades: &[Cascade]) -> Self {
        Asking {
            targets: keys,
            remaining_cascades: cascades.iter().rev().copied().collect(),
            drained_nodes: Vec::new(),
            drain_options: DrainOptions::FORECAST,
            pod_selector: String::new(),
            skip_wait_s: 0,
            current_run: None,
            impacts: Vec::new(),
        }
    }

    /// Forecasts `kubectl drain --ignore-daemonsets --delete-emptydir-data` for each of these Nodes in turn, until one
    /// drain does not succeed. A Node is given as `NAME` or `node/NAME`.
    pub fn of_drains(forecaster: &Forecaster, nodes: &[String]) -> Result<Self, TargetError> {
        let mut run = Self::of_keys(Vec::new(), &[Cascade::ApiDefault]);
        for node in nodes {
            let name = node
                .strip_prefix("node/")
                .or(node.strip_prefix("nodes/"))
                .unwrap_or(node);
            let key = forecaster.resolve_target(&format!("node/{name}"), None)?;
            run.drained_nodes
                .extend((!run.drained_nodes.contains(&key)).then_some(key));
        }
        Ok(run)
    }

    /// Replaces the flags of the drains.
    #[must_use]
    pub fn with_drain_options(mut self, options: DrainOptions, pod_selector: Option<&Selector<'_>>) -> Self {
        self.drain_options = options;
        self.pod_selector = pod_selector.map_or_else(String::new, |selector| {
            crate::wire::json::to_json(&selector.to_json())
        });
        self
    }

    /// Sets the flag `--skip-wait-for-delete-timeout` of the drains.
    #[must_use]
    pub fn skipping_wait_after(mut self, seconds: u32) -> Self {
        self.skip_wait_s = seconds;
        self
    }

    /// Copies the forecast for background deletion as the forecast for the API's default policy, if every target
    /// defaults to background deletion.
    fn reuse_background_forecast(&self, forecaster: &Forecaster, cascade: Cascade) -> Option<Impact> {
        let is_background = |impact: &&Impact| impact.forecast.question.cascade == Cascade::Background;
        let background = self.impacts.iter().find(is_background)?;
        if cascade != Cascade::ApiDefault
            || !self
                .targets
                .iter()
                .all(|key| forecaster.defaults_to_background(key))
        {
            return None;
        }
        let mut impact = background.clone();
        impact.forecast.question.cascade = cascade;
        impact.cluster.names = self.impacts.last()?.cluster.names.clone();
        Some(impact)
    }

    /// The number of steps taken so far, over all policies.
    pub fn steps(&self) -> u64 {
        let finished_steps: u64 = self.impacts.iter().map(|impact| impact.forecast.steps).sum();
        finished_steps + self.current_run.as_ref().map_or(0, ImpactRun::steps)
    }
}

/// The forecasts as Markdown, with the warnings and assumptions, and the outcomes once operators remove their
/// finalizers.
pub fn impact_markdown(targets: &[Arc<Object>], impacts: &[Impact], lang: Lang) -> String {
    render(targets, impacts, lang, true)
}

/// Parses the value of `--cascade`. No value selects all policies; an unknown value returns `None`.
pub fn parse_cascade(value: Option<&str>) -> Option<Vec<Cascade>> {
    match value {
        None => Some(Cascade::ALL.to_vec()),
        Some(value) => {
            let found = Cascade::ALL
                .into_iter()
                .find(|cascade| cascade_id(*cascade) == value)?;
            Some(vec![found])
        }
    }
}
