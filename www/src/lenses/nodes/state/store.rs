use super::options::Changes;
use super::{FaultPlan, Fleet, Options, Place, Preset, RunRequest, Settings, TimeSeries};
use crate::cluster::Source;
use crate::state::{LensSource, LensState};
use crate::ui::{Speed, StepCommand};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::scenario::{Topology, Until};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The labels of the two runs.
pub const SIDES: [&str; 2] = ["A", "B"];
/// The virtual time between two positions of the step bar.
pub const TICK: Duration = Duration::from_millis(100);

#[derive(Clone, PartialEq)]
pub struct NodesState {
    pub source: LensSource,
    pub options: Options,
    pub minor: u32,
    /// The open cluster.
    pub cluster: Option<Rc<Source>>,
    /// Increases whenever the fleet must be loaded again.
    pub generation: u32,
    pub fleet: Option<Rc<Fleet>>,
    /// Why the fleet could not be loaded.
    pub error: Option<String>,
    /// The latest samples of each run. They stay visible until a newer run reaches the cursor.
    results: [Option<(RunRequest, Rc<TimeSeries>)>; 2],
    cursor: Time,
    pub playing: bool,
    pub speed: Speed,
    /// The selected nodes.
    pub chosen: Rc<BTreeSet<usize>>,
    /// The zone that the fault buttons apply to, or `None` for all zones.
    pub zone: Option<usize>,
}

pub enum Msg {
    /// The simulated version or the open cluster changed.
    Shell(u32, Option<Rc<Source>>),
    Open(Box<LensState<Options>>),
    Preset(Preset),
    Generate(Topology),
    UseCluster,
    Replaces(bool),
    Add(FaultPlan),
    Remove(usize),
    Until(i64),
    /// Changes the settings of the run that is shown.
    Set(Settings),
    Compare(bool),
    Show(usize),
    Loaded(u32, Result<Rc<Fleet>, String>),
    Sampled(usize, RunRequest, Rc<TimeSeries>),
    Seek(Time),
    Step(StepCommand),
    /// Seeks to the next fault or zone state change.
    NextZoneEvent,
    Choose(usize),
    ChooseNone,
    Zone(Option<usize>),
}

impl NodesState {
    pub fn new(minor: u32) -> Self {
        NodesState {
            source: LensSource::Preset(Preset::DEFAULT.slug.to_owned()),
            options: Options::default(),
            minor,
            cluster: None,
            generation: 0,
            fleet: None,
            error: None,
            results: [None, None],
            cursor: Time::from_secs(Preset::DEFAULT.opens_at),
            playing: false,
            speed: Speed::at(7),
            chosen: Rc::default(),
            zone: Some(1),
        }
    }

    #[must_use]
    pub fn after(&self, msg: Msg) -> Self {
        let mut next = self.clone();
        next.update(msg);
        if next.fleet_inputs() != self.fleet_inputs() {
            next.generation += 1;
            (next.fleet, next.error, next.results, next.chosen) = Default::default();
        }
        next
    }

    fn fleet_inputs(&self) -> impl PartialEq {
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
            Msg::Shell(minor, cluster) => (self.minor, self.cluster) = (minor, cluster),
            Msg::Open(state) => {
                self.open(state.source, Time(state.position.try_into().unwrap_or(i64::MAX)));
                self.options = state.options;
            }
            Msg::Preset(preset) => {
                self.open(
                    LensSource::Preset(preset.slug.to_owned()),
                    Time::from_secs(preset.opens_at),
                );
                self.options = preset.options();
            }
            Msg::Generate(topology) => {
                if self.preset().is_none() {
                    self.update(Msg::Preset(Preset::DEFAULT));
                }
                self.options.generate = Some(topology);
            }
            Msg::UseCluster if self.source == LensSource::Cluster => {}
            Msg::UseCluster => {
                (self.source, self.cursor) = (LensSource::Cluster, Time::START);
                (self.options.faults, self.options.generate) = (None, None);
            }
            Msg::Replaces(replaces) => self.options.replaces = replaces,
            Msg::Add(_) | Msg::Remove(_) if self.fleet.is_none() => {}
            Msg::Add(fault) => {
                let faults = self.options.faults.insert(self.faults());
                faults.insert(faults.partition_point(|other| other.at <= fault.at), fault);
            }
            Msg::Remove(index) => {
                let kept = self
                    .faults()
                    .into_iter()
                    .enumerate()
                    .filter(|(other, _)| *other != index);
                self.options.faults = Some(kept.map(|(_, fault)| fault).collect());
            }
            Msg::Until(seconds) => self.options.until = Some(seconds),
            Msg::Set(settings) => {
                self.options.changes[self.options.side] = Changes::between(self.base_settings(), settings)
            }
            Msg::Compare(compares) => {
                (self.options.compares, self.options.side) = (compares, usize::from(compares));
                (self.options.changes[1], self.results[1]) = Default::default();
                if compares {
                    self.options.changes[1] = self.options.changes[0].clone();
                    self.results[1] = self.results[0].clone();
                }
            }
            Msg::Show(side) => self.options.side = side,
            Msg::Loaded(generation, _) if generation != self.generation => {}
            Msg::Loaded(_, Err(error)) => self.error = Some(error),
            Msg::Loaded(_, Ok(fleet)) => {
                self.zone = self.zone.filter(|&zone| zone < fleet.zones.len());
                self.fleet = Some(fleet);
            }
            Msg::Sampled(side, request, series) => {
                let is_useful = series.complete
                    || series.end >= self.cursor
                    || self.results[side].as_ref().is_none_or(|old| old.0 == request);
                if is_useful && self.request(side).as_ref() == Some(&request) {
                    self.results[side] = Some((request, series));
                }
            }
            Msg::Seek(at) => self.cursor = at.min(self.until()),
            Msg::Step(command) => self.step(command),
            Msg::NextZoneEvent => self.jump(TimeSeries::next_turn),
            Msg::Choose(node) => {
                let chosen = Rc::make_mut(&mut self.chosen);
                if !chosen.remove(&node) {
                    chosen.insert(node);
                }
            }
            Msg::ChooseNone => self.chosen = Rc::default(),
            Msg::Zone(zone) => (self.zone, self.chosen) = (zone, Rc::default()),
        }
    }

    fn open(&mut self, source: LensSource, cursor: Time) {
        (self.source, self.options, self.cursor, self.playing) = (source, Options::default(), cursor, false);
    }

    fn step(&mut self, command: StepCommand) {
        let (cursor, until) = (self.cursor(), self.until());
        let ticks = |count: usize| Duration(TICK.0.saturating_mul(count as i64));
        match command {
            StepCommand::Start => self.jump(|_, _| Time::START),
            StepCommand::End => self.jump(|_, _| until),
            StepCommand::Back => self.jump(TimeSeries::previous_event),
            StepCommand::Next => self.jump(TimeSeries::next_event),
            StepCommand::Seek(position) => self.cursor = Time::START + ticks(position),
            StepCommand::Tick(count) => {
                let simulated = self
                    .current(self.options.side)
                    .map_or(cursor, |series| if series.complete { until } else { series.end });
                self.cursor = (cursor + ticks(count)).min(simulated.max(cursor));
            }
            StepCommand::Play(true) if cursor >= until => (self.cursor, self.playing) = (Time::START, true),
            StepCommand::Play(playing) => self.playing = playing,
            StepCommand::Speed(speed) => self.speed = speed,
        }
    }

    fn jump(&mut self, target: impl Fn(&TimeSeries, Time) -> Time) {
        if let Some(series) = self.series(self.options.side) {
            (self.cursor, self.playing) = (target(series, self.cursor()), false);
        }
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

    /// The faults that the user can remove, without those whose nodes do not exist.
    pub fn faults(&self) -> Vec<FaultPlan> {
        let Some(fleet) = &self.fleet else {
            return Vec::new();
        };
        let faults = self
            .options
            .faults
            .as_ref()
            .unwrap_or(&fleet.preset_faults)
            .iter();
        faults
            .filter(|fault| !fault.place.nodes(fleet).is_empty())
            .copied()
            .collect()
    }

    /// The settings of the scenario.
    pub fn base_settings(&self) -> Settings {
        self.fleet.as_ref().map_or_else(
            || Settings::of(self.minor),
            |fleet| Settings::from_config(&fleet.scenario.config),
        )
    }

    /// The settings of the run that is shown.
    pub fn settings(&self) -> Settings {
        self.options.changes[self.options.side].apply(self.base_settings())
    }

    /// The end of the run, unless it continues until it is quiescent. A later fault extends it.
    pub fn planned_end(&self) -> Option<Time> {
        match (self.options.until, self.fleet.as_ref()?.scenario.until) {
            (Some(seconds), _) => Some(Time::from_secs(seconds)),
            (None, Until::Time(until)) => Some(until),
            (None, Until::Quiescent) => None,
        }
        .map(|until| {
            self.options
                .faults
                .iter()
                .flatten()
                .map(|fault| fault.at)
                .fold(until, Time::max)
        })
    }

    /// The end of the timeline.
    pub fn until(&self) -> Time {
        let simulated = || (0..2).filter_map(|side| Some(self.series(side)?.end)).max();
        self.planned_end().or_else(simulated).unwrap_or_default()
    }

    pub fn cursor(&self) -> Time {
        self.cursor.min(self.until())
    }

    pub fn request(&self, side: usize) -> Option<RunRequest> {
        Some(RunRequest {
            fleet: self
                .fleet
                .clone()
                .filter(|_| side == 0 || self.options.compares)?,
            settings: self.options.changes[side].apply(self.base_settings()),
            faults: self.faults(),
            until: self.planned_end().map_or(Until::Quiescent, Until::Time),
        })
    }

    /// The samples to draw, which can be those of earlier settings.
    pub fn series(&self, side: usize) -> Option<&Rc<TimeSeries>> {
        self.results[side]
            .as_ref()
            .filter(|_| side == 0 || self.options.compares)
            .map(|(_, series)| series)
    }

    /// The samples of the current settings.
    pub fn current(&self, side: usize) -> Option<&Rc<TimeSeries>> {
        let (request, series) = self.results[side].as_ref()?;
        (*request == self.request(side)?).then_some(series)
    }

    pub fn is_complete(&self, side: usize) -> bool {
        self.current(side).is_some_and(|series| series.complete)
    }

    /// What the fault buttons apply to.
    pub fn places(&self) -> Vec<Place> {
        if self.chosen.is_empty() {
            return vec![self.zone.map_or(Place::All, Place::Zone)];
        }
        self.chosen.iter().copied().map(Place::Node).collect()
    }
}
