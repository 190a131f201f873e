//! A scenario and the user's changes to it, played with and without expectations.

use super::{RunView, UserAction};
use crate::state::{LensSource, LensState, ScenarioSource};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Fault, HistoryError};
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::versions::Switch;
use kubeloupe_core::workloads::EXPECTATIONS_TIMEOUT;
use kubeloupe_engine::workloads::{Recording, Sample};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::{
    Scenario, TimedAction, Until, parse_duration, read_unbound_action, with_actions,
};
use kubeloupe_formats::{Source, limits::Limits, text::Lang};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Without expectations, a controller with a stale cache may create and delete Pods forever.
pub const MAX_STEPS: u64 = 40_000;
const MAX_EDITS: usize = 200;
/// How long a scenario with a fixed end continues after a user action.
const FOLLOW_UP: Duration = Duration::from_secs(40);

/// What a link carries besides the source and the position. `None` keeps the scenario's own setting.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Options {
    /// The `namespace/name` of the ReplicaSet to show.
    pub replica_set: String,
    /// Omits the run without expectations.
    pub single: bool,
    pub consistency: Option<bool>,
    pub step_by_request: Option<bool>,
    pub edits: Vec<Edit>,
}

/// A user action and where on the timeline it was taken.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Edit {
    /// `None` once a changed setting has renumbered the steps.
    position: Option<usize>,
    /// In nanoseconds.
    time: i64,
    action: UserAction,
}

/// What the lens's controls ask for.
pub enum Command {
    /// Opens a source without the user's changes, showing this ReplicaSet.
    Open(LensSource, String),
    /// Plays the same source with other options.
    Configure(Options),
    Act(UserAction),
    Seek(usize),
}

/// A position to show once it has been simulated.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    Position(usize),
    /// The last position up to this time.
    Time(Time),
    /// Where every run has performed this many of the scenario's actions.
    Acted(usize),
    /// Where expectations make the most difference.
    Highlight,
}

/// The origin of one of the scenario's actions.
#[derive(Clone)]
enum Origin {
    /// The index among the file's actions, ordered by time.
    File(usize),
    User(Value),
    Wait,
}

pub struct Comparison {
    pub source: LensSource,
    pub file: ScenarioSource,
    pub options: Options,
    pub session: Session<Recording>,
    /// Each run at the position. The runs' own worlds move on while they are simulated.
    pub views: Vec<RunView>,
    origins: Vec<Origin>,
    /// How many of the edits the runs contain.
    applied: usize,
    target: Option<Target>,
}

impl Comparison {
    pub fn new(
        source: LensSource,
        file: ScenarioSource,
        options: Options,
        target: Target,
        lang: Lang,
    ) -> Result<Self, String> {
        check_edits(options.edits.len(), lang)?;
        let mut scenario = file.read(lang)?;
        scenario.max_steps = scenario.max_steps.min(MAX_STEPS);
        if let Some(on) = options.step_by_request {
            scenario.config.set_step_by_request(on);
        }
        if let Some(on) = options.consistency {
            let switch = Switch::RsConsistencyStore;
            scenario
                .config
                .overrides
                .set(switch, on && switch.is_on_in(scenario.config.minor));
        }
        let run = |scenario: Scenario| {
            let world = scenario.world(scenario.seed);
            let recording = Recording::new(&world, options.replica_set.clone());
            Run::new(world, recording).playing(scenario.into())
        };
        let origins = (0..scenario.actions.len()).map(Origin::File).collect();
        let mut session = Session::new(run(scenario.clone()));
        if !options.single {
            session = session.with(run(without_expectations(scenario)));
        }
        Ok(Comparison {
            source,
            file,
            options,
            views: views(&session),
            session,
            origins,
            applied: 0,
            target: Some(target),
        })
    }

    /// Simulates a few steps. Returns whether all work is done.
    pub fn advance(&mut self) -> Result<bool, HistoryError> {
        // Discarded steps leave interned names behind, and names are ordered by age. Finishing the runs before each edit
        // makes that order independent of when the user clicked.
        if self.session.advance(4)? && self.has_pending_edit() {
            self.apply(self.options.edits[self.applied].clone())?;
            self.applied += 1;
        }
        self.show_target()?;
        Ok(self.is_complete())
    }

    pub fn is_complete(&self) -> bool {
        self.session.is_complete() && !self.has_pending_edit()
    }

    pub fn seek(&mut self, position: usize) -> Result<(), HistoryError> {
        self.target = Some(Target::Position(position));
        self.show_target()
    }

    /// Adds an action at the position. Later steps are simulated again, and upcoming actions keep their times.
    pub fn act(&mut self, action: UserAction, lang: Lang) -> Result<(), String> {
        check_edits(self.options.edits.len() + 1, lang)?;
        // The position is about to change if an earlier action has not been shown yet.
        let is_busy = self.has_pending_edit() || matches!(self.target, Some(Target::Acted(_)));
        let position = (!is_busy).then(|| self.session.position());
        self.options.edits.push(Edit {
            position,
            time: self.views[0].time.0,
            action,
        });
        self.target = None;
        Ok(())
    }

    /// The same source and user actions, at the same time, with other settings.
    pub fn reconfigured(&self, mut options: Options, minor: u32, lang: Lang) -> Result<Self, String> {
        options.edits.iter_mut().for_each(|edit| edit.position = None);
        let file = ScenarioSource {
            minor: Some(minor),
            ..self.file.clone()
        };
        let target = self.target.unwrap_or(Target::Time(self.views[0].time));
        Comparison::new(self.source.clone(), file, options, target, lang)
    }

    pub fn scenario(&self) -> &Scenario {
        scenario_of(self.session.primary())
    }

    /// How many of the scenario's actions at least one run has performed.
    pub fn actions_done(&self) -> usize {
        self.session
            .runs()
            .iter()
            .map(|run| run.actions_done(run.position()))
            .max()
            .unwrap_or(0)
    }

    /// The counts of a run at a position of the timeline.
    pub fn sample(&self, run: usize, position: usize) -> Sample {
        self.session.runs()[run].recorder.samples[self.session.run_position(run, position)]
    }

    pub fn state(&self) -> LensState<Options> {
        let position = match self.target {
            Some(Target::Position(position)) => position,
            _ => self.session.position(),
        };
        LensState {
            source: self.source.clone(),
            position: position as u64,
            options: self.options.clone(),
        }
    }

    /// The run with expectations as a scenario file.
    pub fn export(&self) -> String {
        let (text, scenario, options) = (self.file.written(), self.scenario(), &self.options);
        let changed = !options.edits.is_empty() || options.consistency.or(options.step_by_request).is_some();
        let source = Source {
            name: &self.file.name,
            bytes: text.as_bytes(),
        };
        let Some(mut file) = with_actions(source, Vec::new()).filter(|_| changed) else {
            return text;
        };
        let mut original: Vec<&Value> = file["actions"].as_array().into_iter().flatten().collect();
        sort_by_key(&mut original, |entry| {
            let seconds = Duration((entry["at"].as_f64().unwrap_or(0.0) * 1e9).round() as i64);
            entry["at"].as_str().and_then(parse_duration).unwrap_or(seconds)
        });
        let entries = self.origins.iter().filter_map(|origin| match origin {
            Origin::File(index) => original.get(*index).copied(),
            Origin::User(entry) => Some(entry),
            Origin::Wait => None,
        });
        file["actions"] = entries.cloned().collect();
        file["stepByRequest"] = scenario.config.steps_by_request().into();
        file["switches"]["rs_consistency_store"] =
            scenario.config.switches().has(Switch::RsConsistencyStore).into();
        if let Until::Time(end) = scenario.until {
            file["until"] = end.to_string().into();
        }
        format!("{file:#}")
    }

    fn has_pending_edit(&self) -> bool {
        self.applied < self.options.edits.len()
    }

    fn apply(
        &mut self,
        Edit {
            position,
            time,
            action,
        }: Edit,
    ) -> Result<(), HistoryError> {
        let position = self.find(position.map_or(Target::Time(Time(time)), Target::Position));
        self.session.seek(position.unwrap_or(usize::MAX))?;
        self.views = views(&self.session);
        let (mut at, done) = (self.views[0].time.max(Time(time)), self.actions_done());
        let upcoming = &self.scenario().actions[done..];
        let (replaced, origins) = match action {
            UserAction::Cancel(index) if (done..self.origins.len()).contains(&index) => {
                (index..index + 1, Vec::new())
            }
            UserAction::Wait => {
                at = at + EXPECTATIONS_TIMEOUT + Duration::from_secs(1);
                let index = done + upcoming.partition_point(|timed| timed.at <= at);
                (index..index, vec![Origin::Wait])
            }
            _ => (done..done, self.entries(&action, at)),
        };
        // Each run has its own names, so each reads the entries itself.
        let mut scenarios = Vec::new();
        for run in self.session.runs_mut() {
            let mut scenario = scenario_of(run).clone();
            let world = run.world_mut()?;
            let actions = origins.iter().map(|origin| {
                let Origin::User(entry) = origin else {
                    return Some(Action::Fault(Fault::Sleep(at)));
                };
                let text = entry.to_string();
                let source = Source {
                    name: "action",
                    bytes: text.as_bytes(),
                };
                read_unbound_action(source, world, scenario.epoch, Limits::default()).ok()
            });
            // Only a damaged link has an unreadable action.
            let Some(actions) = actions.collect::<Option<Vec<_>>>() else {
                return Ok(());
            };
            scenario.actions.splice(
                replaced.clone(),
                actions.into_iter().map(|action| TimedAction { at, action }),
            );
            if let Until::Time(end) = &mut scenario.until {
                *end = (at + FOLLOW_UP).max(*end);
            }
            scenarios.push(Arc::new(scenario));
        }
        if !origins.is_empty() && matches!(self.target, None | Some(Target::Acted(_))) {
            self.target = Some(Target::Acted(replaced.start + origins.len()));
        }
        self.origins.splice(replaced, origins);
        self.session.truncate()?;
        self.session
            .runs_mut()
            .iter_mut()
            .zip(scenarios)
            .try_for_each(|(run, scenario)| run.amend(scenario))
    }

    fn entries(&self, action: &UserAction, at: Time) -> Vec<Origin> {
        let run = self.session.primary();
        let Some(set) = run.recorder.focused(run.world()) else {
            return Vec::new();
        };
        let pods = self
            .views
            .iter()
            .filter_map(|view| Some(view.sets.first()?.counts.stored as usize))
            .max();
        let mut entries = action.entries(
            &run.world().cluster().names,
            set,
            pods.unwrap_or(0),
            self.applied + 1,
        );
        entries
            .iter_mut()
            .for_each(|entry| entry["at"] = at.to_string().into());
        entries.into_iter().map(Origin::User).collect()
    }

    fn show_target(&mut self) -> Result<(), HistoryError> {
        let Some(target) = self.target.filter(|_| !self.has_pending_edit()) else {
            return Ok(());
        };
        if let Some(position) = self
            .find(target)
            .or(self.session.is_complete().then_some(usize::MAX))
        {
            self.target = None;
            self.session.seek(position)?;
            self.views = views(&self.session);
        }
        Ok(())
    }

    /// `None` if the target is beyond the known steps.
    fn find(&self, target: Target) -> Option<usize> {
        let session = &self.session;
        match target {
            Target::Position(position) => (position <= session.length()).then_some(position),
            Target::Time(time) => session
                .find(|at| session.time(at) > time)
                .map(|at| at.saturating_sub(1)),
            Target::Acted(count) => session.find(|at| {
                let mut runs = session.runs().iter().enumerate();
                runs.all(|(index, run)| run.actions_done(session.run_position(index, at)) >= count)
            }),
            Target::Highlight => session.is_complete().then(|| self.highlight().unwrap_or(0)),
        }
    }

    /// Where the run without expectations has the most extra Pods; else the first failed sync; else the first wait.
    fn highlight(&self) -> Option<usize> {
        let session = &self.session;
        let mut positions = 0..=session.length();
        let excess =
            |&at: &usize| self.sample(self.views.len() - 1, at).surplus() - self.sample(0, at).surplus();
        let worst = positions
            .clone()
            .rev()
            .max_by_key(excess)
            .filter(|at| excess(at) > 0);
        let failed = session.primary().recorder.syncs.iter().find(|sync| sync.failed);
        worst
            .or_else(|| self.timeline_position(failed?.start))
            .or_else(|| positions.find(|&at| self.sample(0, at).add > 0 || self.sample(0, at).del > 0))
    }

    /// The start, the end and the key events of every run.
    pub fn key_positions(&self) -> BTreeSet<usize> {
        let session = &self.session;
        let keys = session.runs().iter().enumerate().flat_map(|(index, run)| {
            let own = run.recorder.timeline.key_positions();
            own.filter_map(move |own| session.find(|at| session.run_position(index, at) >= own))
        });
        keys.chain([0, session.length()]).collect()
    }

    /// Converts a position of the run with expectations.
    pub fn timeline_position(&self, own: usize) -> Option<usize> {
        self.session.find(|at| self.session.run_position(0, at) >= own)
    }
}

fn scenario_of(run: &Run<Recording>) -> &Scenario {
    run.scenario().expect("every run plays a scenario")
}

fn views(session: &Session<Recording>) -> Vec<RunView> {
    let time = session.time(session.position());
    session.runs().iter().map(|run| RunView::new(run, time)).collect()
}

fn check_edits(count: usize, lang: Lang) -> Result<(), String> {
    if count > MAX_EDITS {
        return Err(tr!(lang, ex_too_many_actions, count = MAX_EDITS));
    }
    Ok(())
}

fn without_expectations(mut scenario: Scenario) -> Scenario {
    scenario.config.expectations = false;
    scenario.config.overrides.set(Switch::RsConsistencyStore, false);
    for timed in &mut scenario.actions {
        if let Action::Fault(Fault::Expectations(on)) = &mut timed.action {
            *on = false;
        }
    }
    scenario
}
