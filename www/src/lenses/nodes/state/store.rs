use super::options::Changes;
use super::{
    FaultKind, FaultPlan, FaultTarget, LoadedScenario, MAX_SECONDS, Options, Preset, Report, RunRequest,
    Settings, TimedRequest, has_nodes,
};
use crate::cluster::Source;
use crate::state::{LensSource, LensState};
use crate::ui::StepCommand;
use kubeloupe_core::object::Time;
use kubeloupe_formats::scenario::{Topology, Until};
use serde_json::Value;
use std::rc::Rc;

/// The labels of the two runs.
pub const SIDES: [&str; 2] = ["A", "B"];
/// A run continues for at least this long after the user acts, which is enough for a default toleration to expire.
const MINUTES_AFTER_ACTION: i64 = 7;

#[derive(Clone)]
pub struct NodesState {
    pub source: LensSource,
    pub options: Options,
    pub minor: u32,
    /// The open cluster.
    pub cluster: Option<Rc<Source>>,
    /// Increases whenever the scenario must be loaded again.
    pub generation: u32,
    /// The number of saved states that have been opened.
    pub openings: u32,
    pub loaded: Option<Rc<LoadedScenario>>,
    /// Why the scenario could not be loaded or run.
    pub error: Option<String>,
    pub playing: bool,
    /// Where the last step forward started, unless the shown time has jumped since.
    pub stepped_from: Option<Time>,
    pub(super) cursor: Time,
    /// Whether the user has asked for a step that is not simulated yet.
    pub(super) awaits_step: bool,
    /// The latest report of each run. It stays visible until a newer run reaches the shown time.
    results: [Option<(RunRequest, Report)>; 2],
    /// Whether a link or the tab's storage has chosen the source.
    is_restored: bool,
}

pub enum Msg {
    /// The simulated version or the open cluster changed.
    ClusterChanged {
        minor: u32,
        source: Option<Rc<Source>>,
        is_sample: bool,
    },
    Open(Box<LensState<Options>>),
    Preset(Preset),
    Generate(Topology),
    UseCluster,
    Replaces(bool),
    /// Adds a fault at the shown time. It replaces a preset's faults if they are unchanged and none has started.
    Inject(FaultKind, FaultTarget),
    AddFault(FaultPlan),
    RemoveFault(usize),
    /// Adds the scenario actions of a kubectl command at the shown time.
    Request(Vec<Value>),
    RemoveRequest(usize),
    /// Restores the scenario's faults and duration, and discards the user's commands.
    StartOver,
    /// Sets the duration in seconds.
    Until(i64),
    /// Changes the settings of the run that is shown.
    Set(Settings),
    Compare(bool),
    Show(usize),
    Loaded(u32, Result<Rc<LoadedScenario>, String>),
    Reported(usize, RunRequest, Report),
    Failed(String),
    Seek(Time),
    Step(StepCommand),
}

impl NodesState {
    pub fn new(minor: u32) -> Self {
        NodesState {
            source: LensSource::Preset(Preset::DEFAULT.slug.to_owned()),
            options: Options::default(),
            minor,
            cluster: None,
            generation: 0,
            openings: 0,
            loaded: None,
            error: None,
            playing: false,
            stepped_from: None,
            cursor: Time::START,
            awaits_step: false,
            results: [None, None],
            is_restored: false,
        }
    }

    #[must_use]
    pub fn after(&self, msg: Msg) -> Self {
        let mut next = self.clone();
        next.update(msg);
        if next.load_inputs() != self.load_inputs() {
            next.generation += 1;
            (next.loaded, next.error, next.results) = Default::default();
        }
        next
    }

    /// The state for links and reloads. The position is in nanoseconds.
    pub fn saved(&self) -> LensState<Options> {
        LensState {
            source: self.source.clone(),
            position: self.cursor.0 as u64,
            options: self.options.clone(),
        }
    }

    pub fn preset(&self) -> Option<Preset> {
        match &self.source {
            LensSource::Preset(slug) => Preset::find(slug),
            _ => None,
        }
    }

    /// Whether the ReplicaSet controller runs on a preset or the open cluster.
    pub fn replaces_pods(&self) -> bool {
        let default = || self.preset().is_some_and(|preset| preset.topology().replica_sets);
        self.options.replaces.unwrap_or_else(default)
    }

    /// The faults that the user can remove, without those whose nodes do not exist.
    pub fn faults(&self) -> Vec<FaultPlan> {
        let Some(loaded) = &self.loaded else {
            return Vec::new();
        };
        let faults = self
            .options
            .faults
            .as_ref()
            .unwrap_or(&loaded.preset_faults)
            .iter();
        faults
            .filter(|fault| !fault.target.nodes(&loaded.roster).is_empty())
            .copied()
            .collect()
    }

    /// The settings of the scenario.
    pub fn base_settings(&self) -> Settings {
        match &self.loaded {
            Some(loaded) => Settings::from_config(&loaded.scenario.config),
            None => Settings::of(self.minor),
        }
    }

    pub fn settings_of(&self, side: usize) -> Settings {
        self.options.changes[side].apply(self.base_settings())
    }

    /// The settings of the run that is shown.
    pub fn settings(&self) -> Settings {
        self.settings_of(self.options.side)
    }

    /// The end of the run, unless it continues until it is quiescent. A later fault extends it.
    pub fn planned_end(&self) -> Option<Time> {
        let until = match (self.options.until, self.loaded.as_ref()?.scenario.until) {
            (Some(seconds), _) => Time::from_secs(seconds),
            (None, Until::Time(until)) => until,
            (None, Until::Quiescent) => return None,
        };
        Some(
            self.options
                .faults
                .iter()
                .flatten()
                .map(|fault| fault.at)
                .fold(until, Time::max),
        )
    }

    pub fn request(&self, side: usize) -> Option<RunRequest> {
        Some(RunRequest {
            loaded: self
                .loaded
                .clone()
                .filter(|_| side == 0 || self.options.compares)?,
            settings: self.settings_of(side),
            faults: self.faults(),
            requests: self.options.requests.clone(),
            until: self.planned_end().map_or(Until::Quiescent, Until::Time),
        })
    }

    /// The report to draw, which can be that of earlier settings.
    pub fn report(&self, side: usize) -> Option<&Report> {
        self.results[side]
            .as_ref()
            .map(|result| &result.1)
            .filter(|_| side == 0 || self.options.compares)
    }

    /// The report of the current settings.
    pub fn current_report(&self, side: usize) -> Option<&Report> {
        let (request, report) = self.results[side].as_ref()?;
        (*request == self.request(side)?).then_some(report)
    }

    pub fn is_complete(&self, side: usize) -> bool {
        self.current_report(side).is_some_and(|report| report.is_complete)
    }

    fn load_inputs(&self) -> impl PartialEq {
        let cluster = self
            .cluster
            .as_ref()
            .filter(|_| self.source == LensSource::Cluster);
        (
            &self.source,
            self.minor,
            cluster,
            self.options.generate,
            self.options.replaces,
        )
    }

    fn update(&mut self, msg: Msg) {
        match msg {
            Msg::ClusterChanged {
                minor,
                source,
                is_sample,
            } => {
                self.minor = minor;
                self.follow_cluster(source, is_sample);
            }
            Msg::Open(state) => {
                self.open(state.source, state.options);
                // Discard the results even if the run is the same: its captions may predate the loading of a
                // language.
                (self.results, self.openings) = (Default::default(), self.openings + 1);
                (self.cursor, self.is_restored) = (Time(state.position.try_into().unwrap_or(i64::MAX)), true);
            }
            Msg::Preset(preset) => self.open(LensSource::Preset(preset.slug.to_owned()), preset.options()),
            Msg::Generate(topology) => {
                if self.preset().is_none() {
                    self.update(Msg::Preset(Preset::DEFAULT));
                }
                self.options.generate = Some(topology);
            }
            Msg::UseCluster if self.source == LensSource::Cluster => {}
            Msg::UseCluster => self.open(LensSource::Cluster, Options::default()),
            Msg::Replaces(replaces) => self.options.replaces = Some(replaces),
            Msg::Inject(..) | Msg::AddFault(_) | Msg::RemoveFault(_) if self.loaded.is_none() => {}
            Msg::Inject(kind, target) => {
                let at = self.extend_run();
                if self.faults().iter().all(|fault| fault.at > at) {
                    self.options.faults.get_or_insert_default();
                }
                self.update(Msg::AddFault(FaultPlan { at, kind, target }));
            }
            Msg::AddFault(fault) => {
                let faults = self.options.faults.insert(self.faults());
                faults.insert(faults.partition_point(|other| other.at <= fault.at), fault);
            }
            Msg::RemoveFault(index) => remove(self.options.faults.insert(self.faults()), index),
            Msg::Request(actions) => {
                for action in actions {
                    let at = self.extend_run().0;
                    self.options.requests.push(TimedRequest { at, action });
                }
            }
            Msg::RemoveRequest(index) => remove(&mut self.options.requests, index),
            Msg::StartOver => {
                (self.options.faults, self.options.requests, self.options.until) = Default::default();
                self.step(StepCommand::Start);
            }
            Msg::Until(seconds) => self.options.until = Some(seconds),
            Msg::Set(settings) => {
                self.options.changes[self.options.side] = Changes::between(self.base_settings(), settings);
            }
            Msg::Compare(compares) => {
                (self.options.compares, self.options.side) = (compares, usize::from(compares));
                (self.options.changes[1], self.results[1]) = match compares {
                    true => (self.options.changes[0].clone(), self.results[0].clone()),
                    false => Default::default(),
                };
            }
            Msg::Show(side) => self.options.side = side,
            Msg::Loaded(generation, _) if generation != self.generation => {}
            Msg::Loaded(_, Ok(loaded)) => self.loaded = Some(loaded),
            Msg::Loaded(_, Err(error)) | Msg::Failed(error) => {
                (self.error, self.results) = (Some(error), [None, None])
            }
            Msg::Reported(side, request, report) => self.accept_report(side, request, report),
            Msg::Seek(time) => self.seek(time.min(self.until())),
            Msg::Step(command) => self.step(command),
        }
    }

    fn open(&mut self, source: LensSource, options: Options) {
        (self.source, self.options, self.playing) = (source, options, false);
        self.seek(Time::START);
    }

    /// Shows a dump with Nodes once the user opens it, and a sample once the open cluster has no Nodes.
    fn follow_cluster(&mut self, cluster: Option<Rc<Source>>, is_sample: bool) {
        let previous = std::mem::replace(&mut self.cluster, cluster.clone());
        // An edit or another version replaces the source too, and a restored cluster can arrive after the lens's state.
        let is_new = |cluster: &Rc<Source>| {
            previous
                .as_ref()
                .map_or(!self.is_restored, |old| old.name != cluster.name)
        };
        let Some(cluster) = cluster.filter(is_new) else {
            return;
        };
        if !is_sample && cluster.controllers.is_some() && has_nodes(&cluster) {
            self.open(LensSource::Cluster, Options::default());
        } else if self.source == LensSource::Cluster {
            self.update(Msg::Preset(Preset::DEFAULT));
        }
    }

    /// Leaves time for the effects of an action at the shown time, which it returns.
    fn extend_run(&mut self) -> Time {
        let cursor = self.cursor();
        let seconds = (cursor.0 / Time::from_secs(60).0 + 1 + MINUTES_AFTER_ACTION) * 60;
        if self
            .planned_end()
            .is_some_and(|end| end < Time::from_secs(seconds))
        {
            self.options.until = Some(seconds.min(MAX_SECONDS));
        }
        self.seek(cursor);
        cursor
    }

    fn accept_report(&mut self, side: usize, request: RunRequest, report: Report) {
        let is_useful = report.is_complete
            || report.history.end() >= self.cursor
            || self.results[side].as_ref().is_none_or(|old| old.0 == request);
        if is_useful && self.request(side).as_ref() == Some(&request) {
            (self.results[side], self.error) = (Some((request, report)), None);
            if self.awaits_step {
                self.step_forward();
            }
        }
    }
}

fn remove<T>(items: &mut Vec<T>, index: usize) {
    if index < items.len() {
        items.remove(index);
    }
}
