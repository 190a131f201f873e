//! The state of the lens, and what derives from it.

use super::{FaultTarget, LoadedScenario, Report, RunRequest, ScriptedAction, ShownRun, TableState};
use crate::cluster::Source;
use crate::lenses::automatic_actions;
use crate::state::{ClusterDocument, NodeOptions, NodeSettings, Plan, Start};
use crate::store::{DocumentStore, OpenDocument};
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::{Operation, RunMoment, SkippedAction, UserAction};
use kubeloupe_engine::lenses::code::TracedLine;
use kubeloupe_engine::lenses::nodes::{WorkloadResult, run_end};
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

/// The labels of the two runs.
pub const SIDES: [&str; 2] = ["A", "B"];

#[derive(Clone)]
pub struct NodesState {
    pub(super) store: Rc<DocumentStore>,
    pub open: OpenDocument,
    /// Increases whenever the scenario must be loaded again.
    pub generation: u32,
    /// Increases when the results are discarded although the runs are the same.
    pub restarts: u32,
    pub loaded: Option<Rc<LoadedScenario>>,
    /// Why the lens cannot show the cluster.
    pub error: Option<String>,
    pub skipped: Vec<SkippedAction>,
    /// Increases when the user jumps to a time outside the dock, which pauses playback.
    pub jumps: u32,
    /// Where the last step forward started, unless the shown time has jumped since.
    pub stepped_from: Option<Time>,
    /// The line of the shown time's code at which the user has stopped in the Code tab.
    pub line: Option<TracedLine>,
    /// The run up to the latest command.
    pub shown_run: Rc<RefCell<Option<ShownRun>>>,
    pub table: TableState,
    /// See [`Plan::of_start`].
    pub(super) plan: Option<Plan>,
    pub(super) cursor: Time,
    /// The document's moment when this lens last showed or changed it.
    pub(super) moment: RunMoment,
    /// The latest time that another lens or a link has asked for.
    pub(super) requested_time: Time,
    /// When the two runs first differ and how, as seen from each run and in each language.
    pub(super) differences: [Option<(Time, [String; 2])>; 2],
    /// Whether the user has asked for a step that is not simulated yet.
    pub(super) awaits_step: bool,
    /// The latest report of each run. It stays visible until a newer run reaches the shown time.
    pub(super) results: [Option<(RunRequest, Report)>; 2],
}

impl NodesState {
    pub fn new(store: Rc<DocumentStore>, open: OpenDocument) -> Self {
        NodesState {
            plan: Plan::of_start(&open.document.scenario.start),
            open,
            generation: 0,
            restarts: 0,
            loaded: None,
            error: None,
            skipped: Vec::new(),
            jumps: 0,
            stepped_from: None,
            line: None,
            shown_run: Rc::default(),
            table: TableState::default(),
            cursor: store.moment().time,
            moment: store.moment(),
            requested_time: store.moment().time,
            differences: [None, None],
            awaits_step: false,
            results: [None, None],
            store,
        }
    }

    pub fn document(&self) -> &ClusterDocument {
        &self.open.document
    }

    pub fn options(&self) -> &NodeOptions {
        &self.document().scenario.settings.nodes
    }

    /// The cluster, if it is observed. The lens then simulates only its Nodes and Pods.
    pub fn observed(&self) -> Option<&Rc<Source>> {
        self.open
            .cluster
            .source
            .as_ref()
            .filter(|_| self.open.cluster.scenario.is_none())
    }

    /// The observed cluster, if only its Nodes and Pods are simulated.
    pub fn partial(&self) -> Option<&Rc<Source>> {
        self.observed().filter(|_| self.document().scenario.is_partial())
    }

    /// The cluster that an edit starts from, if it is built or generated.
    pub fn plan(&self) -> Option<&Plan> {
        self.plan.as_ref()
    }

    /// Whether the ReplicaSet controller runs on an observed cluster.
    pub fn replaces_pods(&self) -> bool {
        self.options().replaces == Some(true)
    }

    /// The scenario's own actions that the user has not removed, each with its indexes.
    pub fn own_actions(&self) -> impl Iterator<Item = &(ScriptedAction, Range<usize>)> {
        let all = self.loaded.iter().flat_map(|loaded| &loaded.scripted);
        all.filter(|(_, indexes)| !self.document().skips(indexes.start))
    }

    /// The times of the scenario's own faults, and of the user's.
    pub fn fault_times(&self) -> impl Iterator<Item = Time> {
        let is_fault = |action: &&UserAction| {
            action
                .requests()
                .iter()
                .any(|request| request["fault"].is_object())
        };
        let own = self.own_actions().filter_map(|(action, _)| match action {
            ScriptedAction::Fault(fault) => Some(fault.at),
            ScriptedAction::Other(_) => None,
        });
        own.chain(
            self.document()
                .actions
                .iter()
                .filter(is_fault)
                .map(UserAction::time),
        )
    }

    /// The settings of the scenario.
    pub fn base_settings(&self) -> NodeSettings {
        match &self.loaded {
            Some(loaded) => NodeSettings::from_config(&loaded.scenario.config),
            None => NodeSettings::of(self.open.cluster.minor),
        }
    }

    pub fn settings_of(&self, side: usize) -> NodeSettings {
        self.options().changes[side].apply(self.base_settings())
    }

    /// The settings of the run that is shown.
    pub fn settings(&self) -> NodeSettings {
        self.settings_of(self.options().side)
    }

    /// The end of the run, unless it continues until it is quiescent. A later action extends it.
    pub fn planned_end(&self) -> Option<Time> {
        let actions = self
            .document()
            .actions
            .iter()
            .filter(|action| !matches!(action.operation, Operation::Skip(_)));
        let times = actions.map(UserAction::time);
        let shown = self.requested_time.min(run_end::LATEST);

        match (self.options().until, self.loaded.as_ref()?.scenario.until) {
            (Some(seconds), _) => Some(times.fold(Time::from_secs(seconds), Time::max)),
            (None, Until::Time(until)) => Some(times.fold(until.max(shown), |end, time| {
                end.max(time).max(run_end::after_action(time))
            })),
            (None, Until::Quiescent) => None,
        }
    }

    /// Whether the run continues past its planned end as [`run_end`] decides. It does not if the user has chosen its
    /// duration, or has opened a file with its own end and added nothing.
    pub(super) fn can_postpone_end(&self) -> bool {
        let (document, start) = (self.document(), &self.document().scenario.start);
        let is_own_file = matches!(**start, Start::File(_)) && start.preset().is_none();
        self.options().until.is_none() && (!is_own_file || !document.actions.is_empty())
    }

    pub fn first_difference(&self) -> Option<&(Time, [String; 2])> {
        self.differences[self.options().side]
            .as_ref()
            .filter(|_| (0..2).all(|side| self.is_complete(side)))
    }

    pub fn request(&self, side: usize) -> Option<RunRequest> {
        let loaded = self
            .loaded
            .clone()
            .filter(|_| side == 0 || self.options().compares)?;
        let start = &*self.document().scenario.start;
        Some(RunRequest {
            follows_workloads: self.plan.is_none() && start.preset().is_none(),
            settings: self.settings_of(side),
            actions: automatic_actions(self.document()),
            until: self.planned_end().map_or(Until::Quiescent, Until::Time),
            can_postpone_end: self.can_postpone_end(),
            loaded,
        })
    }

    /// The report to draw, which can be that of earlier settings.
    pub fn report(&self, side: usize) -> Option<&Report> {
        let result = self.results[side].as_ref();
        result
            .map(|result| &result.1)
            .filter(|_| side == 0 || self.options().compares)
    }

    /// The nodes of a target at the shown time, at which a relabelled Node is in its new zone.
    pub fn nodes_of(&self, target: FaultTarget) -> Option<Vec<usize>> {
        let (history, time) = (&self.report(self.options().side)?.history, self.cursor());
        let in_zone =
            |zone| (0..history.roster.nodes.len()).filter(move |&node| history.zone_at(node, time) == zone);
        Some(match target {
            FaultTarget::Zone(zone) => in_zone(zone).collect(),
            FaultTarget::First { zone, count } => in_zone(zone).take(count).collect(),
            FaultTarget::All | FaultTarget::Node(_) => target.nodes(&history.roster).collect(),
        })
    }

    /// The workloads of the run that is shown, each with its result.
    pub fn lanes(&self, lang: Lang) -> impl Iterator<Item = (ObjectRef, WorkloadResult)> {
        let results = self
            .report(self.options().side)
            .map(|report| report.history.workload_results(lang));
        results.into_iter().flatten().map(|lane| {
            (
                ObjectRef {
                    kind: lane.kind.clone(),
                    namespace: lane.namespace.clone(),
                    name: lane.name.clone(),
                    uid: None,
                },
                lane,
            )
        })
    }

    /// The report of the current settings.
    pub fn current_report(&self, side: usize) -> Option<&Report> {
        let (request, report) = self.results[side].as_ref()?;
        (*request == self.request(side)?).then_some(report)
    }

    pub fn is_complete(&self, side: usize) -> bool {
        self.current_report(side).is_some_and(|report| report.is_complete)
    }
}
